#include "ledger/formats/request_fields.h"

#include "absl/strings/str_cat.h"
#include "base/json/json_time.h"
#include "ledger/formats/settlement_json.h"
#include "ledger/formats/shard_names.h"
#include "ledger/settlement.h"

namespace paxledger {

void AddRequestNotes(JsonFields& to, const Transfer& transfer) {
  to.TextIfAny("code", transfer.code).TextIfAny("reference", transfer.reference);
  if (!transfer.metadata.empty()) to.Json("metadata", transfer.metadata);
  if (transfer.effective_at_us != 0) AddTime(to, "effective_at", transfer.effective_at_us);
  AddRequestFields(to, *transfer.extras);
  to.TextIfAny("subject", transfer.extras->personal.subject);
}

void AddTransferRequest(JsonFields& to, const Transfer& transfer, std::string_view share) {
  if (transfer.extras->settlement->figures.has_value())
    return AddTransferRequest(to, AsRequested(transfer), share);
  to.TextIfAny("name", transfer.extras->name);
  to.TextIfAny("debit_account", transfer.debit_account).Text("credit_account", transfer.credit_account);
  to.TextIfAny("debit_ledger", transfer.debit_ledger).TextIfAny("credit_ledger", transfer.credit_ledger);
  share.empty() ? to.Amount("amount", transfer.amount) : to.Json("share", share);
  to.TextIfAny("asset", transfer.asset);
  if (transfer.kind == TransferKind::kHold)
    to.Flag("pending", true).Number("timeout_seconds", transfer.timeout_us / 1'000'000);
  if (transfer.amount_mode != AmountMode::kExact)
    to.Text("amount_mode", NameOfAmountMode(transfer.amount_mode));
  if (transfer.amount_mode == AmountMode::kSettle) AddSettlementTerms(to, *transfer.extras->settlement);
  if (!transfer.conditions.empty()) to.List("conditions", transfer.conditions, AppendCondition);
  AddRequestNotes(to, transfer);
}

void AddRateAndBounds(JsonFields& to, const ShareRule& rule) {
  to.Text("rate", RateText(rule.rate));
  if (rule.fixed != 0) to.Amount("fixed", rule.fixed);
  if (rule.min != 0) to.Amount("min", rule.min);
  if (rule.max != kTransferAmountMax) to.Amount("max", rule.max);
  if (rule.rounding != Rounding::kHalfUp) to.Text("round", RoundingName(rule.rounding));
}

void AddReplacedAccounts(JsonFields& to, const PaidFor& replaced) {
  if (replaced.is_replaced)
    to.Text("paid_for", replaced.account).TextIfAny("paid_for_ledger", ClientsName(replaced.ledger));
  to.TextIfAny("received_for", replaced.recipient)
      .TextIfAny("received_for_ledger", ClientsName(replaced.recipient_ledger));
}

std::string_view NameOfCustomerRole(CustomerRole role) {
  constexpr std::string_view kNames[] = {"", "pays", "receives", "none"};
  return kNames[static_cast<size_t>(role)];
}

void AppendCondition(const Condition& condition, std::string* out) {
  JsonFields to(out);
  to.Text("account", condition.account);
  JsonFields(to.Value(condition.figure == BalanceKind::kAvailable ? "available" : "balance"))
      .Amount(condition.comparison == Comparison::kAtLeast ? "gte" : "lte", condition.amount);
}

std::string_view NameOfAmountMode(AmountMode mode) {
  constexpr std::string_view kNames[] = {"exact", "up_to", "settle"};
  return kNames[static_cast<size_t>(mode)];
}

std::string_view NameOfLimitRule(LimitRule limit) {
  constexpr std::string_view kNames[] = {"none", "debits_must_not_exceed_credits",
                                         "credits_must_not_exceed_debits"};
  return kNames[static_cast<size_t>(limit)];
}

std::string_view NameOfSide(Side side) { return side == Side::kDebit ? "debit" : "credit"; }

void AddRequestedExtras(JsonFields& to, const AccountExtras& extras) {
  if (const SpendingLimits& limits = extras.spending; limits.any()) {
    JsonFields spending(to.Value("spending"));
    for (const auto& [name, limit] : {std::pair("payment", limits.payment), std::pair("day", limits.day),
                                      std::pair("month", limits.month)}) {
      if (limit.has_value()) spending.Amount(name, *limit);
    }
  }
  if (extras.low_balance.has_value()) to.Amount("low_balance", *extras.low_balance);
  to.TextIfAny("subject", extras.personal.subject);
}

void AppendAccountClass(const AccountClass& one, std::string* out) {
  JsonFields to(out);
  to.Text("match", one.match).Text("type", AccountTypeName(one.type)).TextIfAny("name", one.name);
  if (const std::optional<AccountSpec>& spec = one.open_on_first_credit) {
    JsonFields(to.Value("open_on_first_credit"))
        .Text("asset", spec->asset)
        .Text("normal_side", NameOfSide(spec->normal_side))
        .Text("limit", NameOfLimitRule(spec->limit))
        .Amount("overdraft", spec->overdraft);
  }
  if (one.clears_within_hours.has_value()) to.Number("clears_within_hours", *one.clears_within_hours);
  if (const ClassRequirements& require = one.require; require.any()) {
    JsonFields required(to.Value("require"));
    if (require.asset.has_value()) required.Text("asset", *require.asset);
    if (require.normal_side.has_value()) required.Text("normal_side", NameOfSide(*require.normal_side));
    if (require.limit.has_value()) required.Text("limit", NameOfLimitRule(*require.limit));
  }
  if (one.pays_refunds) to.Flag("pays_refunds", true);
  to.TextIfAny("overdrawn_as", one.overdrawn_as);
}

void AddChartFields(JsonFields& to, const Chart& chart) {
  const FiscalYear& year = chart.fiscal_year();
  to.Flag("strict", chart.strict());
  if (year.starts.has_value()) to.Text("year_starts", year.starts->Text());
  to.TextIfAny("closing_code", year.closing_code).List("classes", chart.classes(), AppendAccountClass);
}

void AddLedgerSettings(JsonFields& to, const LedgerRules& rules) {
  const Calendar& calendar = rules.calendar;
  to.Text("time_zone", calendar.zone.empty() ? "UTC" : calendar.zone);
  to.Text("day_ends", absl::StrCat(absl::Dec(calendar.ends_minute / 60, absl::kZeroPad2), ":",
                                   absl::Dec(calendar.ends_minute % 60, absl::kZeroPad2)));
  const SearchRules& search = rules.search;
  JsonFields(to.Value("search"))
      .TextList("metadata", search.metadata)
      .Flag("reference", search.reference)
      .Flag("amount", search.amount)
      .Flag("refused", search.refused);
}

}  // namespace paxledger
