#include "ledger/payments/stored_request.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/json/canonical_json.h"
#include "base/json/json_member.h"
#include "base/planted.h"
#include "base/text/fields.h"
#include "ledger/formats/request_fields.h"
#include "ledger/formats/shard_names.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

std::string CanonicalMetadata(const std::string& metadata) {
  JsonDocument document;
  if (metadata.empty() || !document.Parse(metadata).ok()) return metadata;
  std::string canonical;
  AppendCanonicalJson(&canonical, document.root());
  return canonical;
}

void AppendShareRule(const ShareRule& rule, const std::vector<Transfer>& legs, std::string* out) {
  JsonFields to(out);
  const auto append_name = [&legs](size_t leg, std::string* name) {
    AppendJsonString(name, legs[leg].extras->name);
  };
  if (rule.of.size() == 1) {
    to.Text("of", legs[rule.of.front()].extras->name);
  } else {
    to.List("of", rule.of, append_name);
  }
  if (rule.is_rest) {
    to.Flag("rest", true);
  } else if (rule.amount.has_value()) {
    to.Amount("amount", *rule.amount);
  } else {
    if (!rule.less.empty()) to.List("less", rule.less, append_name);
    AddRateAndBounds(to, rule);
  }
}

void AppendCustomer(const std::vector<Transfer>& legs, std::string* out) {
  JsonFields to(out);
  for (const CustomerRole role : {CustomerRole::kPays, CustomerRole::kReceives}) {
    std::vector<std::string> names;
    for (const Transfer& leg : legs) {
      if (leg.extras->customer == role) names.push_back(leg.extras->name);
    }
    if (!names.empty()) to.TextList(NameOfCustomerRole(role), names);
  }
}

void AppendSource(const FundingSource& source, std::string* out) {
  JsonFields to(out);
  to.Text("account", source.account);
  if (source.most != kTransferAmountMax) to.Amount("max", source.most);
  if (source.reach == SourceReach::kOverdraft) to.Flag("overdraft", true);
  if (source.reach == SourceReach::kUnlimited) to.Flag("unlimited", true);
}

void AppendRequest(const SourcedRequest& request, std::string* text) {
  const Transfer& first = request.transaction.transfers.front();
  JsonFields whole(text);
  if (first.extras->as_one)
    whole.Flag("pending", true).Number("timeout_seconds", first.timeout_us / 1'000'000);
  if (IsDeclared(request.transaction)) AppendCustomer(request.transaction.transfers, whole.Value("customer"));
  size_t next = 0;
  whole.List("transfers", request.transaction.transfers, [&](Transfer leg, std::string* out) {
    leg.metadata = CanonicalMetadata(leg.metadata);
    if (leg.extras->as_one) leg.kind = TransferKind::kMove;
    for (std::string* ledger : {&leg.debit_ledger, &leg.credit_ledger}) {
      if (ledger->starts_with(kOutOfReach)) ledger->erase(0, kOutOfReach.size());
      ledger->resize(ClientsName(*ledger).size());
    }
    std::string share;
    if (next < request.rules.size() && request.rules[next].has_value())
      AppendShareRule(*request.rules[next], request.transaction.transfers, &share);
    JsonFields to(out);
    AddTransferRequest(to, leg, share);
    if (const std::vector<FundingSource>& sources = request.sources[next++]; !sources.empty())
      to.List("sources", sources, AppendSource);
  });
}

void AddRefundOptions(JsonFields& to, const FollowUpRequest& request) {
  if (!request.keep.empty())
    to.TextList("keep", std::vector<std::string>(request.keep.begin(), request.keep.end()));
  if (request.over_refund) to.Flag("over_refund", true);
  if (!request.only.empty())
    to.TextList("only", std::vector<std::string>(request.only.begin(), request.only.end()));
  if (request.recorded) to.Flag("recorded", true);
  if (request.paid_by.empty()) return;
  JsonFields accounts(to.Value("paid_by"));
  for (const auto& [leg, account] : request.paid_by) accounts.Text(leg, account);
}

/// Calls `visit(name, value)` for each member, if `object` is an object.
void ForEachMember(JsonValue object, const auto& visit) {
  if (!object.is_object()) return;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    visit(name, *++at);
  }
}

void ForEachItem(const std::optional<JsonValue>& array, const auto& visit) {
  if (!array.has_value() || !array->is_array()) return;
  for (const JsonValue item : *array) visit(item);
}

std::string_view TextOf(JsonValue value) {
  return value.is_string() || value.is_number() ? value.text() : "";
}

// One for each type of ForEachRequestField. A flag is stored only if it is true.
void ReadValue(JsonValue /*value*/, bool* flag) { *flag = true; }
void ReadValue(JsonValue value, std::optional<Amount>* amount) { *amount = ParseAmount(TextOf(value)); }
void ReadValue(JsonValue value, std::optional<Date>* date) {
  if (const std::optional<int64_t> begin_us = ParseTime(std::string(TextOf(value)) + "T00:00:00Z"))
    *date = Date{static_cast<int32_t>(*begin_us / kDayUs)};
}
void ReadValue(JsonValue value, int64_t* duration_us) {
  constexpr uint64_t kSecondsMax = limits::kHoldTimeoutMaxUs / 1'000'000;
  *duration_us =
      static_cast<int64_t>(std::min(ParseUint64(TextOf(value)).value_or(0), kSecondsMax)) * 1'000'000;
}

/// A field of AddRequestNotes. Other names are ignored.
void ReadNote(std::string_view name, JsonValue value, Transfer* transfer) {
  if (name == "code") transfer->code = TextOf(value);
  if (name == "reference") transfer->reference = TextOf(value);
  if (name == "metadata") transfer->metadata = value.raw();
  if (name == "effective_at") transfer->effective_at_us = ParseTime(TextOf(value)).value_or(0);
  if (name == "subject") transfer->extras.Edit().personal.subject = TextOf(value);
  ForEachRequestField([&](std::string_view field, auto member) {
    if (name == field) ReadValue(value, &(transfer->extras.Edit().*member));
  });
}

Condition ReadCondition(JsonValue text) {
  Condition condition{std::string(JsonMemberText(text, "account"))};
  ForEachMember(text, [&](std::string_view figure, JsonValue bound) {
    ForEachMember(bound, [&](std::string_view comparison, JsonValue amount) {
      condition.figure = figure == "balance" ? BalanceKind::kBalance : BalanceKind::kAvailable;
      condition.comparison = comparison == "lte" ? Comparison::kAtMost : Comparison::kAtLeast;
      condition.amount = ParseAmount(TextOf(amount)).value_or(0);
    });
  });
  return condition;
}

Transfer ReadLeg(JsonValue text) {
  Transfer leg;
  ForEachMember(text, [&leg](std::string_view name, JsonValue value) {
    if (name == "name") leg.extras.Edit().name = TextOf(value);
    if (name == "debit_account") leg.debit_account = TextOf(value);
    if (name == "credit_account") leg.credit_account = TextOf(value);
    if (name == "debit_ledger") leg.debit_ledger = TextOf(value);
    if (name == "credit_ledger") leg.credit_ledger = TextOf(value);
    if (name == "amount") leg.amount = ParseAmount(TextOf(value)).value_or(0);
    if (name == "asset") leg.asset = TextOf(value);
    if (name == "pending") leg.kind = TransferKind::kHold;
    if (name == "timeout_seconds") ReadValue(value, &leg.timeout_us);
    if (name == "amount_mode" && TextOf(value) == NameOfAmountMode(AmountMode::kUpTo))
      leg.amount_mode = AmountMode::kUpTo;
    if (name == "conditions")
      ForEachItem(value, [&leg](JsonValue one) { leg.conditions.push_back(ReadCondition(one)); });
    ReadNote(name, value, &leg);
  });
  return leg;
}

FundingSource ReadSource(JsonValue text) {
  FundingSource source{std::string(JsonMemberText(text, "account")),
                       ParseAmount(JsonMemberText(text, "max")).value_or(kTransferAmountMax)};
  if (JsonMember(text, "overdraft").has_value()) source.reach = SourceReach::kOverdraft;
  if (JsonMember(text, "unlimited").has_value()) source.reach = SourceReach::kUnlimited;
  return source;
}

using Positions = std::map<std::string_view, size_t>;

/// `names` is one name or a list of them. False: one of them is not known.
bool ReadPositions(const std::optional<JsonValue>& names, const Positions& known, std::vector<size_t>* out) {
  bool knows_all = true;
  const auto add = [&](JsonValue name) {
    const auto leg = known.find(TextOf(name));
    knows_all = knows_all && leg != known.end();
    if (leg != known.end()) out->push_back(leg->second);
  };
  names.has_value() && names->is_string() ? add(*names) : ForEachItem(names, add);
  return knows_all;
}

/// nullopt: it names no earlier leg.
std::optional<ShareRule> ReadRule(JsonValue share, const Positions& earlier) {
  ShareRule rule{.of = {}};
  if (!ReadPositions(JsonMember(share, "of"), earlier, &rule.of) || rule.of.empty() ||
      !ReadPositions(JsonMember(share, "less"), earlier, &rule.less))
    return std::nullopt;
  rule.rate = ParseRate(JsonMemberText(share, "rate")).value_or(Rate{});
  rule.fixed = ParseAmount(JsonMemberText(share, "fixed")).value_or(0);
  rule.max = ParseAmount(JsonMemberText(share, "max")).value_or(kTransferAmountMax);
  rule.min = std::min(rule.max, ParseAmount(JsonMemberText(share, "min")).value_or(0));
  rule.rounding = ParseRounding(JsonMemberText(share, "round")).value_or(Rounding::kHalfUp);
  rule.is_rest = JsonMember(share, "rest").has_value();
  rule.amount = ParseAmount(JsonMemberText(share, "amount"));
  return rule;
}

void ReadCustomer(JsonValue customer, const Positions& positions, std::vector<Transfer>* legs) {
  for (Transfer& leg : *legs) leg.extras.Edit().customer = CustomerRole::kNone;
  for (const CustomerRole role : {CustomerRole::kPays, CustomerRole::kReceives}) {
    std::vector<size_t> listed;
    ReadPositions(JsonMember(customer, NameOfCustomerRole(role)), positions, &listed);
    for (const size_t leg : listed) (*legs)[leg].extras.Edit().customer = role;
  }
}

}  // namespace

std::string RequestText(const SourcedRequest& request) {
  std::string text;
  AppendRequest(request, &text);
  return text;
}

std::string RequestText(const FollowUpRequest& request) {
  Transfer notes;
  notes.code = request.code;
  notes.reference = request.reference;
  notes.metadata = CanonicalMetadata(request.metadata);
  notes.effective_at_us = request.effective_at_us;
  notes.extras.Edit().effective_on = request.effective_on;
  notes.extras.Edit().concerns = request.concerns;
  notes.extras.Edit().force = request.force;
  notes.extras.Edit().advice = request.advice;
  std::string text;
  {
    JsonFields to(&text);
    AddRequestNotes(to, notes);
    if (request.amount != 0) to.Amount("amount", request.amount);
    if (request.keeps_rest) to.Flag("final", false);
    if (request.rest) to.Flag("rest", true);
    if (request.over_capture) to.Flag("over_capture", true);
    if (request.pending) to.Flag("pending", true);
    if (request.timeout_us.has_value()) to.Number("timeout_seconds", *request.timeout_us / 1'000'000);
    if (request.expected.has_value()) to.Amount("expected_amount", *request.expected);
    if (request.only_named || request.takes_others) to.Text("others", request.only_named ? "none" : "all");
    AddRefundOptions(to, request);
    if (!request.amounts.empty()) {
      JsonFields amounts(to.Value("transfers"));
      for (const auto& [id, amount] : request.amounts) amounts.Amount(id, amount);
    }
  }
  return text;
}

std::optional<SourcedRequest> ReadOrderRequest(const Derivation& derived) {
  JsonDocument document;
  // The transaction's metadata is stored in each leg, two levels deeper than it was sent.
  if (derived.action != TransferKind::kMove || !document.ParseRecord(derived.request).ok())
    return std::nullopt;
  const bool is_held = JsonMember(document.root(), "pending").has_value();
  int64_t timeout_us = 0;
  if (const std::optional<JsonValue> timeout = JsonMember(document.root(), "timeout_seconds"))
    ReadValue(*timeout, &timeout_us);
  SourcedRequest request;
  std::vector<Transfer>& legs = request.transaction.transfers;
  Positions earlier;
  ForEachItem(JsonMember(document.root(), "transfers"), [&](JsonValue text) {
    Transfer& leg = legs.emplace_back(ReadLeg(text));
    if (is_held) {
      leg.kind = TransferKind::kHold;
      leg.timeout_us = timeout_us;
      leg.extras.Edit().as_one = true;
    }
    std::vector<FundingSource>& sources = request.sources.emplace_back();
    ForEachItem(JsonMember(text, "sources"),
                [&sources](JsonValue source) { sources.push_back(ReadSource(source)); });
    const std::optional<JsonValue> share = JsonMember(text, "share");
    request.rules.emplace_back(share.has_value() ? ReadRule(*share, earlier) : std::nullopt);
    if (const std::string_view name = JsonMemberText(text, "name"); !name.empty())
      earlier.emplace(name, legs.size() - 1);
  });
  if (const std::optional<JsonValue> customer = JsonMember(document.root(), "customer"))
    ReadCustomer(*customer, earlier, &legs);
  return legs.empty() ? std::nullopt : std::optional(std::move(request));
}

std::optional<FollowUpRequest> ReadFollowUpRequest(const Derivation& derived) {
  JsonDocument document;
  if (derived.action == TransferKind::kMove || !document.ParseRecord(derived.request).ok())
    return std::nullopt;
  FollowUpRequest request;
  request.of = derived.order;
  request.of_transaction = true;
  request.kind = derived.action;
  Transfer notes;
  ForEachMember(document.root(), [&](std::string_view name, JsonValue value) {
    if (name == "amount") request.amount = ParseAmount(TextOf(value)).value_or(0);
    if (name == "final") request.keeps_rest = true;
    if (name == "rest") request.rest = true;
    if (name == "over_capture") request.over_capture = true;
    if (name == "pending") request.pending = true;
    if (name == "timeout_seconds") ReadValue(value, &request.timeout_us.emplace());
    if (name == "expected_amount") ReadValue(value, &request.expected);
    if (name == "others") (TextOf(value) == "all" ? request.takes_others : request.only_named) = true;
    if (name == "recorded") request.recorded = true;
    if (name == "only") ForEachItem(value, [&](JsonValue leg) { request.only.emplace(TextOf(leg)); });
    if (name == "over_refund") request.over_refund = true;
    if (name == "keep") ForEachItem(value, [&](JsonValue leg) { request.keep.emplace(TextOf(leg)); });
    if (name == "paid_by")
      ForEachMember(value, [&](std::string_view leg, JsonValue account) {
        request.paid_by.emplace(leg, TextOf(account));
      });
    const bool misreads = name == "metadata" && Bug("order.request_searched_as_text");
    if (name == "transfers" || misreads)
      ForEachMember(misreads ? JsonMember(value, "transfers").value_or(value) : value,
                    [&](std::string_view leg, JsonValue amount) {
                      request.amounts.emplace(leg, ParseAmount(TextOf(amount)).value_or(0));
                    });
    ReadNote(name, value, &notes);
  });
  request.code = std::move(notes.code);
  request.reference = std::move(notes.reference);
  request.metadata = std::move(notes.metadata);
  request.effective_at_us = notes.effective_at_us;
  request.effective_on = notes.extras->effective_on;
  request.concerns = notes.extras->concerns;
  request.force = notes.extras->force;
  request.advice = notes.extras->advice;
  return request;
}

std::vector<std::string> ReferencesOfComputedLegs(const Derivation& derived) {
  std::vector<std::string> references;
  if (derived.request.find(R"("reference")") == std::string::npos) return references;
  SourcedRequest request = ReadOrderRequest(derived).value_or(SourcedRequest{});
  for (size_t i = 0; i < request.rules.size(); ++i) {
    Transfer& leg = request.transaction.transfers[i];
    if (!leg.reference.empty() && (!leg.extras->name.empty() || request.rules[i].has_value()))
      references.push_back(std::move(leg.reference));
  }
  return references;
}

void AddStoredFields(JsonFields& to, const Derivation& derived) {
  JsonDocument document;
  if (!document.ParseRecord(derived.request).ok()) return;
  ForEachMember(document.root(),
                [&to](std::string_view name, JsonValue value) { to.Json(name, value.raw()); });
}

std::vector<std::string> DifferingFields(const Derivation& one, const Derivation& other) {
  JsonDocument first;
  JsonDocument second;
  if (!first.ParseRecord(one.request).ok() || !second.ParseRecord(other.request).ok()) return {};
  std::set<std::string> names;
  const auto compare = [&names](JsonValue request, JsonValue with) {
    ForEachMember(request, [&](std::string_view name, JsonValue value) {
      const std::optional<JsonValue> same = JsonMember(with, name);
      if (!same.has_value() || same->raw() != value.raw()) names.emplace(name);
    });
  };
  compare(first.root(), second.root());
  compare(second.root(), first.root());
  return {names.begin(), names.end()};
}

}  // namespace paxledger
