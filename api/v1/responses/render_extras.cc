#include "api/v1/responses/render_extras.h"

#include <algorithm>
#include <array>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_annotations.h"
#include "base/text/fields.h"
#include "ledger/formats/refund_details.h"
#include "ledger/formats/request_fields.h"
#include "ledger/formats/settlement_json.h"
#include "services/approvals/approval.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

// By EventType and by Bound.
constexpr std::array<std::string_view, static_cast<size_t>(kLastEventType) + 1> kEventTypes = {
    "payment",
    "hold",
    "hold_released",
    "refund",
    "plan",
    "plan_voided",
    "refused",
    "balance_low",
    "hold_expiring",
    "plan_lapsed",
    "period_closed",
    "hold_adjusted",
    "refund_reversed",
    "approval_requested",
    "approval_finished",
    "annotated"};
constexpr std::array<std::string_view, 5> kRules = {"", "overdraft", "payment", "day", "month"};

void AddPersonal(JsonFields& to, const Personal& personal) {
  to.TextIfAny("subject", personal.subject)
      .TextIfAny("personal_sealed", absl::WebSafeBase64Escape(personal.sealed));
}

void AddAmountOrNull(JsonFields& to, std::string_view name, const std::optional<Amount>& amount) {
  if (amount.has_value()) {
    to.Amount(name, *amount);
  } else {
    to.Json(name, "null");
  }
}

}  // namespace

void AddDate(JsonFields& to, std::string_view name, std::optional<Date> date) {
  if (date.has_value()) to.Text(name, DateText(*date));
}

void AddTransferExtras(JsonFields& to, const TransferExtras& extras) {
  AddRequestFields(to, extras);
  to.TextIfAny("name", extras.name);
  if (extras.over_capture) to.Flag("over_capture", true);
  if (extras.over_refund) to.Flag("over_refund", true);
  to.TextIfAny("customer", NameOfCustomerRole(extras.customer));
  if (const std::optional<PaidFor>& replaced = extras.paid_for) AddReplacedAccounts(to, *replaced);
  if (extras.as_one) to.Flag("held_as_one", true);
  if (extras.expected.has_value()) to.Amount("expected_amount", *extras.expected);
  if (extras.settlement.any()) AddSettlementTerms(to, *extras.settlement);
  to.TextIfAny("of_settlement", extras.of_settlement->id).TextIfAny("plan", extras.plan);
  AddPersonal(to, extras.personal);
}

void AddOriginal(JsonFields& to, const Original& original) {
  if (original.id.empty()) return;
  JsonFields fields(to.Value("original"));
  fields.Text("id", original.id)
      .TextOrNull("reference", original.reference)
      .TextOrNull("code", original.code);
  AddMetadata(fields, original.metadata);
  fields.TextIfAny("latest_code", original.latest_code);
}

void AddAccountExtras(JsonFields& to, const AccountExtras& extras, const SpendingWindows& windows,
                      LogTime now) {
  if (extras.spending.any()) {
    JsonFields limits(to.Value("spending"));
    AddAmountOrNull(limits, "payment", extras.spending.payment);
    AddAmountOrNull(limits, "day", extras.spending.day);
    AddAmountOrNull(limits, "month", extras.spending.month);
  }
  if (extras.spending.any() && now != LogTime{}) {
    const auto spent = [now](const SpendingWindow& window) { return now < window.until ? window.spent : 0; };
    JsonFields(to.Value("spent")).Amount("day", spent(windows.day)).Amount("month", spent(windows.month));
  }
  if (extras.low_balance.has_value()) to.Amount("low_balance", *extras.low_balance);
  AddPersonal(to, extras.personal);
}

void AddRefunds(JsonFields& to, const FollowUp& payment) {
  if (payment.held != 0)
    to.Amount("refunded_amount", payment.posted).Amount("refundable_amount", payment.remaining);
}

void AddRules(JsonFields& to, const LedgerRules& rules) {
  if (rules.version == 0) return;
  AddLedgerSettings(to, rules);
  to.TextOrNull("closed_through", rules.closed_through.has_value() ? DateText(*rules.closed_through) : "");
}

void AddPeriod(JsonFields& to, const ClosedPeriod& period) {
  to.Text("ledger", ClientsName(period.ledger))
      .TextOrNull("from", period.from == kDateMin ? "" : DateText(period.from));
  to.Text("through", DateText(period.through)).Text("status", "closed");
  AddTime(to, "ends_at", period.ends_at.value);
  AddTime(to, "cut", period.cut.value);
  to.Text("report_sha256", period.report.hex());
}

std::string FiguresOf(const TransferRead& record, Scopes may) {
  const TransactionResult& result = record.result;
  if (result.state != TransactionState::kRefused || !result.figures.any()) return "";
  const RefusalFigures& figures = *result.figures;
  std::string object;
  {
    JsonFields to(&object);
    AddTime(to, "refused_at", figures.at.value);
    bool is_foreign = false;  // the account at fault is of another ledger
    if (figures.side.has_value() && result.transfer < record.transaction.transfers.size()) {
      const Transfer& transfer = record.transaction.transfers[result.transfer];
      const bool debit = figures.side == Side::kDebit;
      is_foreign = !(debit ? transfer.debit_ledger : transfer.credit_ledger).empty();
      // The accounts of a follow-up are those of a transfer, which its sender need not know.
      if (FollowedId(transfer).empty() || may.Has(Scope::kTransfersRead))
        to.Text("account", debit ? transfer.debit_account : transfer.credit_account)
            .TextIfAny("account_ledger", debit ? transfer.debit_ledger : transfer.credit_ledger);
    }
    if (figures.bound == Bound::kPeriod) {
      AddDate(to, "closed_through", figures.closed_through);
      AddDate(to, "first_open", Next(figures.closed_through));
    } else if (figures.bound == Bound::kRefund) {
      const RefundDetails details = DetailsOfRefund(figures, record.transaction);
      if (may.Has(Scope::kTransfersRead))
        to.Amount("paid", details.paid)
            .Amount("refunded", details.refunded)
            .Amount("refundable", details.refundable);
    } else if (figures.bound != Bound::kNone) {
      to.Text("rule", kRules[static_cast<size_t>(figures.bound)]);
      if (may.Has(Scope::kAccountsRead) && (!is_foreign || may.Has(Scope::kAllLedgers)))
        to.Amount("limit", figures.limit).Amount("left", figures.left);
      if (figures.resets_at != LogTime{}) AddTime(to, "resets_at", figures.resets_at.value);
    }
  }
  return object;
}

void AddAccountKey(JsonFields& to, std::string_view name, std::string_view ledger_name, std::string_view key,
                   std::string_view ledger) {
  const size_t zero = key.find('\0');
  to.Text(name, key.substr(zero + 1));
  if (const std::string_view its = ClientsName(key.substr(0, zero)); its != ledger) to.Text(ledger_name, its);
}

std::string_view NameOf(EventType type) { return kEventTypes[static_cast<size_t>(type)]; }

std::optional<EventType> EventTypeNamed(std::string_view name) {
  const auto* found = std::ranges::find(kEventTypes, name);
  return found == kEventTypes.end() ? std::nullopt
                                    : std::optional(static_cast<EventType>(found - kEventTypes.begin()));
}

void AddNotice(JsonFields& to, const Notice& notice, std::string_view ledger) {
  if (IsAboutApproval(notice.type))
    return Approval::Decode(notice.record).value_or(Approval{}).AppendEvent(to.Value("approval"));
  if (notice.type == EventType::kAnnotated)
    return AddAnnotatedEvent(to, DecodeAnnotationRecord(notice.record).value_or(AnnotationRecord{}));
  if (notice.type == EventType::kPeriodClosed) {
    JsonFields period(to.Value("period"));
    return AddPeriod(period, PeriodIn(notice.record).value_or(ClosedPeriod{}));
  }
  if (notice.type == EventType::kBalanceLow) {
    AddAccountKey(to, "account", "account_ledger", notice.debit_account, ledger);
    const bool credit = notice.normal_side == Side::kCredit;
    SignedAmount balance(credit ? notice.totals.credits_posted : notice.totals.debits_posted);
    balance -= credit ? notice.totals.debits_posted : notice.totals.credits_posted;
    std::string digits;
    balance.AppendTo(&digits);
    to.Text("asset", notice.asset)
        .Amount("threshold", notice.amount)
        .Text("balance", digits)
        .Text("transaction_id", notice.id);
    return;
  }
  to.Text("transfer_id", notice.id);
  AddAccountKey(to, "debit_account", "debit_ledger", notice.debit_account, ledger);
  AddAccountKey(to, "credit_account", "credit_ledger", notice.credit_account, ledger);
  to.Text("asset", notice.asset).Amount("amount", notice.amount);
  if (notice.type == EventType::kHoldExpiring) return AddTime(to, "expires_at", notice.expires_at.value);
  to.Text("refusal", OutcomeCode(notice.decision.refusal));
}

}  // namespace paxledger
