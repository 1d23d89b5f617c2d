#include "api/v1/requests/transfer_fields.h"

#include <algorithm>
#include <array>
#include <optional>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/extras_fields.h"
#include "api/v1/requests/settlement_fields.h"
#include "base/json/json_member.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/formats/request_fields.h"
#include "ledger/limits.h"
#include "ledger/settlement.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr auto kReadOnly =
    std::to_array<std::string_view>({"status",          "refusal",         "transaction_id",
                                     "committed_at",    "shards",          "kind",
                                     "follows",         "expires_at",      "reversed_by",
                                     "resolved_by",     "posted_amount",   "remaining_amount",
                                     "dry_run",         "refunded_amount", "refundable_amount",
                                     "refusal_figures", "personal_sealed", "plan",
                                     "due_at",          "tries",           "last_refusal",
                                     "original",        "held_as_one"});

void ReadAmountMode(BodyFields& fields, JsonValue value, AmountMode* out) {
  for (const AmountMode mode : {AmountMode::kExact, AmountMode::kUpTo, AmountMode::kSettle}) {
    if (!value.is_string() || value.text() != NameOfAmountMode(mode)) continue;
    *out = mode;
    return;
  }
  fields.Wrong("amount_mode", R"(must be "exact", "up_to" or "settle")");
}

void AccountLedger(BodyFields& fields, std::string_view name, JsonValue value, std::string_view ledger,
                   std::string* out) {
  if (value.kind() == JsonKind::kNull) return;
  if (!value.is_string() || !IsId(value.text())) return fields.Wrong(name, "must be the name of a ledger");
  // The path's own may be named or left out: the body is the same.
  if (value.text() != ledger) *out = value.text();
}

// --- conditions -----------------------------------------------------------------------------------------------------

/// `{"gte":"100","lte":"500"}`; appended in this order, however it is written, so that the body stays the same.
void ReadBounds(BodyFields& fields, std::string_view name, JsonValue value, BalanceKind figure,
                std::vector<Condition>* out) {
  if (!value.is_object()) return fields.Wrong(name, R"(must be an object such as {"gte":"100"})");
  const BodyPath path{fields.path(), name, std::nullopt};
  BodyFields bounds(&path, fields.errors());
  std::optional<Amount> at_least, at_most;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view bound = (*at).text();
    ++at;
    if (bound == "gte") {
      bounds.AmountOrZero(bound, *at, &at_least.emplace(0));
    } else if (bound == "lte") {
      bounds.AmountOrZero(bound, *at, &at_most.emplace(0));
    } else {
      bounds.Unknown(bound);
    }
  }
  if (value.begin() == value.end()) fields.Wrong(name, "needs gte, lte or both");
  if (at_least.has_value()) out->push_back({"", figure, Comparison::kAtLeast, *at_least});
  if (at_most.has_value()) out->push_back({"", figure, Comparison::kAtMost, *at_most});
}

void ReadCondition(JsonValue value, const BodyPath& path, std::vector<FieldError>* errors,
                   std::vector<Condition>* out) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  std::string account;
  bool names_account = false;
  std::optional<JsonValue> available, balance;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "account") {
      names_account = true;
      fields.LongId(name, *at, &account);
    } else if (name == "available") {
      available = *at;
    } else if (name == "balance") {
      balance = *at;
    } else {
      fields.Unknown(name);
    }
  }
  if (!names_account) fields.Wrong("account", "is missing");
  if (!available.has_value() && !balance.has_value())
    fields.Wrong("available", "is missing: a condition needs available or balance");
  const size_t first = out->size();
  if (available.has_value()) ReadBounds(fields, "available", *available, BalanceKind::kAvailable, out);
  if (balance.has_value()) ReadBounds(fields, "balance", *balance, BalanceKind::kBalance, out);
  for (size_t i = first; i < out->size(); ++i) (*out)[i].account = account;
}

void Conditions(BodyFields& fields, JsonValue value, std::vector<Condition>* out) {
  if (!value.is_array()) return fields.Wrong("conditions", "must be an array");
  const BodyPath array{fields.path(), "conditions", std::nullopt};
  size_t index = 0;
  for (JsonValue item : value) {
    const BodyPath path{&array, {}, index++};
    ReadCondition(item, path, fields.errors(), out);
    if (out->size() <= limits::kConditionsPerTransferMax) continue;
    return fields.Wrong("conditions", absl::StrCat("must have at most ", limits::kConditionsPerTransferMax,
                                                   " bounds in total"));
  }
}

// --- the transfer ---------------------------------------------------------------------------------------------------

enum class TransferPlace : uint8_t { kAlone, kInTransaction };

struct Seen {
  bool debit_account = false;
  bool credit_account = false;
  bool amount = false;
  bool timeout = false;
  bool sources = false;
  std::optional<bool> pending;
  std::optional<JsonValue> share;
};

void ReadReach(BodyFields& fields, std::string_view name, JsonValue value, SourceReach* out) {
  bool is_set = false;
  fields.Flag(name, value, &is_set);
  if (!is_set) return;
  if (*out != SourceReach::kBalance)
    return fields.Wrong("unlimited", "cannot be combined with overdraft: leave one of them out");
  *out = name == "overdraft" ? SourceReach::kOverdraft : SourceReach::kUnlimited;
}

void ReadSource(JsonValue value, const BodyPath& path, std::vector<FieldError>* errors, FundingSource* out) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "account") {
      fields.LongId(name, *at, &out->account);
    } else if (name == "max") {
      fields.AmountOrZero(name, *at, &out->most);
    } else if (name == "overdraft" || name == "unlimited") {
      ReadReach(fields, name, *at, &out->reach);
    } else {
      fields.Unknown(name);
    }
  }
  if (out->account.empty()) fields.Missing("account");
}

void ReadSources(BodyFields& fields, JsonValue value, std::vector<FundingSource>* out) {
  if (out == nullptr)
    return fields.Wrong("sources",
                        "is only for the legs of a transaction: send the transfer to /transactions");
  const std::string rule = absl::StrCat("must be an array of 1 to ", limits::kSourcesMax,
                                        R"( objects such as {"account":"promo"})");
  if (!value.is_array() || value.begin() == value.end()) return fields.Wrong("sources", rule);
  const BodyPath array{fields.path(), "sources", std::nullopt};
  for (JsonValue item : value) {
    if (out->size() == limits::kSourcesMax) return fields.Wrong("sources", rule);
    const BodyPath path{&array, {}, out->size()};
    ReadSource(item, path, fields.errors(), &out->emplace_back());
  }
}

void ReadField(BodyFields& fields, std::string_view name, JsonValue value, std::string_view ledger,
               Transfer* out, Seen* seen) {
  if (name == "debit_account") {
    seen->debit_account = true;
    return fields.LongId(name, value, &out->debit_account);
  }
  if (name == "credit_account") {
    seen->credit_account = true;
    return fields.LongId(name, value, &out->credit_account);
  }
  if (name == "amount") {
    seen->amount = true;
    return fields.PositiveAmount(name, value, &out->amount);
  }
  if (name == "asset") {
    if (value.kind() != JsonKind::kNull) fields.Asset(name, value, &out->asset);
    return;
  }
  if (name == "code") return fields.Text(name, value, limits::kCodeCharactersMax, &out->code);
  if (name == "reference") return fields.Text(name, value, limits::kReferenceCharactersMax, &out->reference);
  if (name == "metadata") return fields.Metadata(value, &out->metadata);
  if (name == "effective_at") return ReadEffectiveAt(fields, value, &out->effective_at_us);
  if (name == "pending") return fields.Flag(name, value, &seen->pending.emplace());
  if (name == "timeout_seconds") {
    seen->timeout = true;
    return ReadTimeoutSeconds(fields, value, &out->timeout_us);
  }
  if (name == "amount_mode") return ReadAmountMode(fields, value, &out->amount_mode);
  if (name == "conditions") return Conditions(fields, value, &out->conditions);
  if (name == "debit_ledger") return AccountLedger(fields, name, value, ledger, &out->debit_ledger);
  if (name == "credit_ledger") return AccountLedger(fields, name, value, ledger, &out->credit_ledger);
  if (std::find(kReadOnly.begin(), kReadOnly.end(), name) != kReadOnly.end())
    return fields.Wrong(name, kReadOnlyField);
  if (!ReadSettlementField(fields, name, value, out) && !ReadTransferExtra(fields, name, value, out))
    fields.Unknown(name);
}

void CheckPlan(BodyFields& fields, const Transfer& plan, TransferPlace place) {
  const TransferExtras& extras = *plan.extras;
  if (place == TransferPlace::kInTransaction)
    return fields.Wrong("execute_on", "is only for single transfers: send the transfer on its own");
  if (plan.kind == TransferKind::kHold || plan.amount_mode == AmountMode::kUpTo || !plan.conditions.empty())
    fields.Wrong("execute_on",
                 "is for a plain transfer of an exact amount: leave pending, amount_mode and conditions out");
  if (plan.effective_at_us != 0 || extras.effective_on.has_value())
    fields.Wrong("execute_on",
                 "cannot be combined with effective_at or effective_date: a scheduled transfer is dated the "
                 "day on which it is executed");
  if (!extras.retry_until.has_value()) return;
  const int32_t days = extras.retry_until->value - extras.execute_on.value_or(kDateMin).value;
  if (days < 0 || days > limits::kPlanDaysMax)
    fields.Wrong("retry_until",
                 absl::StrCat("must be execute_on, or up to ", limits::kPlanDaysMax, " days later"));
}

void CheckExtras(BodyFields& fields, Transfer* transfer, TransferPlace place) {
  const TransferExtras& extras = *transfer->extras;
  CheckPersonal(fields, extras.personal);
  if (extras.effective_on.has_value() && transfer->effective_at_us != 0)
    fields.Wrong("effective_date", "cannot be given together with effective_at");
  if (extras.notice_us != 0 &&
      (transfer->kind != TransferKind::kHold || extras.notice_us >= transfer->timeout_us))
    fields.Wrong("notice_seconds", "is for holds, and must be below their timeout_seconds");
  const bool up_to = transfer->amount_mode == AmountMode::kUpTo;
  if (extras.min_balance.has_value() && !up_to) fields.Wrong("min_balance", "needs amount_mode: up_to");
  if (extras.force && (up_to || extras.execute_on.has_value()))
    fields.Wrong(extras.advice ? "advice" : "force",
                 "cannot be combined with amount_mode: up_to or with execute_on");
  if (extras.execute_on.has_value()) {
    CheckPlan(fields, *transfer, place);
    transfer->kind = TransferKind::kPlan;
  } else if (extras.retry_until.has_value()) {
    fields.Wrong("retry_until", "is for scheduled transfers: set execute_on, or leave it out");
  }
}

/// What each field allows by itself, but not together.
void CheckTogether(BodyFields& fields, const Transfer& transfer, TransferPlace place) {
  const bool holds = transfer.kind == TransferKind::kHold;
  if (transfer.timeout_us > 0 && !holds)
    fields.Wrong("timeout_seconds", "is for holds: set pending to true, or leave it out");
  if (transfer.amount_mode != AmountMode::kExact && place == TransferPlace::kInTransaction) {
    fields.Wrong(
        "amount_mode",
        absl::StrCat(
            ToAbsl(NameOfAmountMode(transfer.amount_mode)),
            " is only for single transfers: send the transfer on its own, or specify the exact amount"));
  } else if (transfer.amount_mode == AmountMode::kSettle || transfer.extras->settlement.any()) {
    CheckSettlementFields(fields, transfer);
  }
}

/// `sources` is null for a transfer that is alone.
Seen ReadFields(BodyFields& fields, JsonValue value, std::string_view ledger, Transfer* out,
                std::vector<FundingSource>* sources) {
  Seen seen;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "id" && sources == nullptr) {
      fields.LongId(name, *at, &out->id);
    } else if (name == "id") {
      fields.Wrong(name, "is generated from the transaction's id, as {transaction}~{n}: leave it out");
    } else if (name == "sources") {
      seen.sources = true;
      ReadSources(fields, *at, sources);
    } else if (sources == nullptr && (name == "name" || name == "share")) {
      fields.Wrong(name, "is only for the legs of a transaction: send the transfer to /transactions");
    } else if (name == "name") {
      fields.Id(name, *at, &out->extras.Edit().name);
    } else if (name == "share") {
      seen.share = *at;
    } else if (sources != nullptr && name == "amount" && JsonMember(value, "name").has_value()) {
      seen.amount = true;
      fields.AmountOrZero(name, *at, &out->amount);
    } else {
      ReadField(fields, name, *at, ledger, out, &seen);
    }
  }
  if (!seen.debit_account && !seen.sources) fields.Wrong("debit_account", "is missing");
  if (!seen.credit_account) fields.Wrong("credit_account", "is missing");
  if (seen.amount && seen.share.has_value()) fields.Wrong("share", "replaces amount: leave one of them out");
  if (!seen.amount && !seen.share.has_value()) fields.Wrong("amount", "is missing");
  if (seen.pending.value_or(false)) out->kind = TransferKind::kHold;
  if (out->extras->advice) out->extras.Edit().force = true;
  return seen;
}

void Inherit(BodyFields& fields, const Transfer& shared, const Seen& seen, Transfer* leg) {
  for (std::string Transfer::* text : {&Transfer::code, &Transfer::reference, &Transfer::metadata}) {
    if ((leg->*text).empty()) leg->*text = shared.*text;
  }
  if (leg->effective_at_us == 0 && !leg->extras->effective_on.has_value()) {
    leg->effective_at_us = shared.effective_at_us;
    if (shared.extras->effective_on.has_value())
      leg->extras.Edit().effective_on = shared.extras->effective_on;
  }
  if (shared.extras->concerns.has_value() && !leg->extras->concerns.has_value())
    leg->extras.Edit().concerns = shared.extras->concerns;
  if (shared.kind == TransferKind::kHold) {
    if (!seen.pending.value_or(true))
      fields.Wrong("pending", "cannot be false, because the transaction is held as one");
    if (seen.timeout && leg->timeout_us != shared.timeout_us)
      fields.Wrong("timeout_seconds",
                   "differs from that of the transaction, whose legs expire together: leave it out");
    leg->kind = TransferKind::kHold;
  }
  if (leg->kind == TransferKind::kHold && !seen.timeout) leg->timeout_us = shared.timeout_us;
}

}  // namespace

void ReadTimeoutSeconds(BodyFields& fields, JsonValue value, int64_t* out_us) {
  constexpr uint64_t kMax = limits::kHoldTimeoutMaxUs / 1'000'000;
  const std::optional<uint64_t> seconds = value.is_number() ? ParseUint64(value.raw()) : std::nullopt;
  if (!seconds.has_value() || *seconds > kMax) {
    return fields.Wrong("timeout_seconds",
                        absl::StrCat("must be an integer from 0 (never expires) to ", kMax));
  }
  *out_us = static_cast<int64_t>(*seconds) * 1'000'000;
}

bool ReadSharedField(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out) {
  constexpr auto kShared =
      std::to_array<std::string_view>({"reference", "code", "metadata", "effective_date", "effective_at",
                                       "concerns", "pending", "timeout_seconds"});
  if (std::ranges::count(kShared, name) == 0) return false;
  Seen seen;
  ReadField(fields, name, value, "", out, &seen);
  if (seen.pending.value_or(false)) out->kind = TransferKind::kHold;
  return true;
}

void ReadTransfer(JsonValue value, const BodyPath& path, std::string_view ledger, Transfer* out,
                  std::vector<FieldError>* errors) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  ReadFields(fields, value, ledger, out, nullptr);
  CheckTogether(fields, *out, TransferPlace::kAlone);
  if (out->extras.any()) CheckExtras(fields, out, TransferPlace::kAlone);
  if (out->amount_mode == AmountMode::kSettle) MakeSettlement(*out->extras->settlement, out);
}

void ReadLeg(JsonValue value, const BodyPath& path, std::string_view ledger, const Transfer& shared,
             LegOutput out, std::vector<FieldError>* errors) {
  if (!value.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  Transfer& leg = *out.transfer;
  const Seen seen = ReadFields(fields, value, ledger, &leg, out.sources);
  *out.share = seen.share;
  Inherit(fields, shared, seen, &leg);
  if (seen.sources && (seen.debit_account || !leg.debit_ledger.empty() || leg.extras->force))
    fields.Wrong("sources", "cannot be combined with debit_account, debit_ledger, force or advice");
  CheckTogether(fields, leg, TransferPlace::kInTransaction);
  if (leg.extras.any()) CheckExtras(fields, &leg, TransferPlace::kInTransaction);
}

}  // namespace paxledger
