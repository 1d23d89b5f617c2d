#include "ops/ledgerctl/import/request_line.h"

#include <algorithm>
#include <initializer_list>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/account_change.h"
#include "api/v1/requests/parse.h"
#include "base/check.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

using FieldErrors = std::vector<FieldError>;
using MemberNames = std::initializer_list<std::string_view>;

constexpr size_t kErrorsNamedMax = 5, kNameBytesShownMax = 200;

bool IsOneOf(std::string_view name, MemberNames names) { return std::ranges::count(names, name) > 0; }

/// The members of `object` for which `keep(name, value)` is true, as they are written.
template <class Keep>
std::string SelectMembers(JsonValue object, Keep keep) {
  std::string out;
  {
    JsonFields to(&out);
    for (auto at = object.begin(); at != object.end(); ++at) {
      const std::string_view name = (*at).text();
      if (const JsonValue value = *++at; keep(name, value)) to.Json(name, value.raw());
    }
  }
  return out;
}

std::string OnlyMembers(JsonValue object, MemberNames names) {
  return SelectMembers(object, [&](std::string_view name, JsonValue) { return IsOneOf(name, names); });
}

std::string WithoutMembers(JsonValue object, MemberNames names) {
  return SelectMembers(object, [&](std::string_view name, JsonValue) { return !IsOneOf(name, names); });
}

/// `text` was built from the members of a valid document.
JsonValue Reparse(std::string_view text, JsonDocument* json) {
  Check(json->ParseRecord(text).ok(), "a selection of valid members is valid JSON");
  return json->root();
}

ParsedAccountChange ChangeOf(const std::string& text) {
  JsonDocument json;
  return ParseAccountChange(Reparse(text, &json));
}

FieldErrors ReadAccountLine(JsonValue body, std::string_view ledger, ImportLine* line) {
  line->body = WithoutMembers(body, {"frozen", "status"});
  JsonDocument json;
  ParsedAccount parsed = ParseAccount(Reparse(line->body, &json), ledger);
  const ParsedAccountChange state = ChangeOf(OnlyMembers(body, {"frozen", "status"}));
  parsed.errors.insert(parsed.errors.end(), state.errors.begin(), state.errors.end());
  line->id = std::move(parsed.account.key.id);
  line->freezes = state.change.frozen.value_or(Frozen::kNone) != Frozen::kNone;
  line->closes = state.change.closed.value_or(false);
  line->has_personal = JsonMember(body, "personal").has_value();
  line->change = SelectMembers(body, [&](std::string_view name, JsonValue) {
    return !IsOneOf(name, {"id", "asset", "normal_side"}) && (name != "status" || !line->closes);
  });
  line->change.insert(1, line->change == "{}" ? R"("force":true)" : R"("force":true,)");
  return std::move(parsed.errors);
}

void AddAccountUse(const std::string& ledger, const std::string& id, AccountUse::Check check,
                   ImportLine* line) {
  using enum AccountUse::Check;
  if (id.empty()) return;  // a leg with sources has no debit account
  line->depends_on_balances = line->depends_on_balances || check != kNone;
  if (ledger.empty()) {
    line->accounts.push_back({id, check});
  } else {
    line->accounts.push_back({absl::StrCat(ledger, "/", id), check == kNone ? kNone : kAlways});
  }
}

std::optional<PlainAdvice> PlainAdviceOf(const Transfer& transfer) {
  using enum PlainAdvice::Dating;
  const TransferExtras& extras = *transfer.extras;
  if (!extras.advice || transfer.kind != TransferKind::kMove || transfer.amount_mode != AmountMode::kExact ||
      transfer.amount > UINT64_MAX || !transfer.conditions.empty() || !transfer.debit_ledger.empty() ||
      !transfer.credit_ledger.empty() || !extras.personal.subject.empty())
    return std::nullopt;
  if (extras.effective_on.has_value()) return PlainAdvice{kDay, extras.effective_on->value, transfer.asset};
  return PlainAdvice{transfer.effective_at_us == 0 ? kNone : kTime, transfer.effective_at_us, transfer.asset};
}

FieldErrors ReadPaymentLine(JsonValue body, ParsedTransaction parsed, ImportLine* line) {
  using enum AccountUse::Check;
  line->id = std::move(parsed.transaction.id);
  line->body = body.raw();
  for (const Transfer& leg : parsed.transaction.transfers) {
    const bool is_forced = leg.extras->force, is_exact = leg.amount_mode == AmountMode::kExact;
    AddAccountUse(leg.debit_ledger, leg.debit_account, !is_exact ? kAlways : (is_forced ? kNone : kDebit),
                  line);
    AddAccountUse(leg.credit_ledger, leg.credit_account, is_forced ? kNone : kCredit, line);
    for (const Condition& condition : leg.conditions) AddAccountUse("", condition.account, kAlways, line);
  }
  if (line->kind == ImportLine::Kind::kTransfer)
    line->plain_advice = PlainAdviceOf(parsed.transaction.transfers.front());
  for (const auto& sources : parsed.sources) {
    for (const auto& source : sources) AddAccountUse("", source.account, kAlways, line);
  }
  return std::move(parsed.errors);
}

FieldErrors ReadRefundLine(JsonValue body, ImportLine* line) {
  const std::optional<JsonValue> of = JsonMember(body, "of");
  line->of = of.has_value() && of->is_string() ? of->text() : "";
  line->body = WithoutMembers(body, {"of"});
  JsonDocument json;
  const bool is_of_leg = line->of.find('~') != std::string::npos;
  ParsedFollowUp parsed = ParseFollowUp(Reparse(line->body, &json), TransferKind::kReverse,
                                        is_of_leg ? FollowUpOf::kTransfer : FollowUpOf::kTransaction);
  line->id = std::move(parsed.request.id);
  line->depends_on_balances = !parsed.request.force;
  if (!TransactionOfTransfer(line->of).has_value())
    parsed.errors.push_back({.name = "/of", .reason = "must be the id of the payment to refund"});
  return std::move(parsed.errors);
}

absl::Status Describe(std::string_view key, const FieldErrors& errors) {
  std::string text;
  for (size_t i = 0; i < std::min(errors.size(), kErrorsNamedMax); ++i) {
    const std::string& name = errors[i].name;
    absl::StrAppend(&text, i == 0 ? "/" : "; /", ToAbsl(key),
                    name.size() <= kNameBytesShownMax ? name : "/(a long name)", " ", errors[i].reason);
  }
  return absl::InvalidArgumentError(text);
}

}  // namespace

absl::StatusOr<ImportLine> ParseRequestLine(std::string_view text, std::string_view ledger,
                                            JsonDocument* json) {
  using enum ImportLine::Kind;
  // A line has one level more than its body, and a batch has two more.
  const bool fits_in_batch = json->Parse(text, limits::kJsonDepthMax - 1).ok();
  if (!fits_in_batch) {
    if (absl::Status valid = json->Parse(text, limits::kJsonDepthMax + 1); !valid.ok()) return valid;
  }
  const JsonValue root = json->root();
  auto at = root.begin();
  const std::string_view key = root.is_object() && at != root.end() ? (*at).text() : "";
  if (!IsOneOf(key, {"account", "transfer", "transaction", "refund"}) || ++(++at) != root.end()) {
    return absl::InvalidArgumentError(
        R"(a line must be a JSON object with one key: "account", "transfer", "transaction" or "refund")");
  }
  const JsonValue body = *++root.begin();
  if (!body.is_object()) return Describe(key, {{.name = "", .reason = "must be an object"}});
  if (body.raw().size() > limits::kTransactionBytesMax) {
    return Describe(
        key,
        {{.name = "", .reason = absl::StrCat("must have at most ", limits::kTransactionBytesMax, " bytes")}});
  }
  ImportLine line{.fits_in_batch = fits_in_batch};
  FieldErrors errors;
  if (key == "account") {
    errors = ReadAccountLine(body, ledger, &line);
  } else if (key == "refund") {
    line.kind = kRefund;
    errors = ReadRefundLine(body, &line);
  } else {
    line.kind = key == "transfer" ? kTransfer : kTransaction;
    errors = ReadPaymentLine(
        body, line.kind == kTransfer ? ParseTransfer(body, ledger) : ParseTransaction(body, ledger), &line);
  }
  const auto is_about_id = [](const FieldError& error) { return error.name == "/id"; };
  if (line.id.empty() && std::ranges::none_of(errors, is_about_id))
    errors.push_back(
        {.name = "/id", .reason = "is missing: each line needs an id, so that it is booked once"});
  if (!errors.empty()) return Describe(key, errors);
  return line;
}

absl::StatusOr<AccountDifferences> CompareWithAccount(const ImportLine& line, std::string_view account) {
  JsonDocument shown, creation, change;
  if (!shown.ParseRecord(account).ok() || JsonMemberText(shown.root(), "asset").empty())
    return absl::InvalidArgumentError("the response is not an account");
  const ParsedAccountChange current =
      ChangeOf(OnlyMembers(shown.root(), {"limit", "overdraft", "frozen", "status", "metadata", "spending",
                                          "low_balance", "subject"}));
  if (!current.errors.empty())
    return absl::InvalidArgumentError("the response has an unknown value at " + current.errors.front().name);
  const AccountSettings settings = ChangeSettings({}, current.change).settings;

  AccountDifferences differences{.needs_closing = line.closes && !settings.closed};
  const JsonValue created = Reparse(line.body, &creation), wanted = Reparse(line.change, &change);
  for (const std::string_view name : {"asset", "normal_side"}) {
    const std::string_view value = JsonMemberText(created, name);
    if (!value.empty() && value != JsonMemberText(shown.root(), name)) differences.fixed.emplace_back(name);
  }
  for (auto at = wanted.begin(); at != wanted.end(); ++(++at)) {
    const std::string_view name = (*at).text();
    if (name != "personal" &&
        ChangeSettings(settings, ChangeOf(OnlyMembers(wanted, {name})).change).settings != settings)
      differences.changeable.emplace_back(name);
  }
  return differences;
}

}  // namespace paxledger
