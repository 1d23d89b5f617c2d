#include "warehouse/windows/bookings.h"

#include <array>

#include "audit/proof/proof.h"
#include "base/json/json_fields.h"
#include "base/merkle.h"
#include "base/text/fields.h"
#include "ledger/encoding.h"
#include "ledger/formats/request_fields.h"
#include "ledger/formats/settlement_json.h"
#include "ledger/transfer_type.h"
#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

// By Frozen and LimitRule.
constexpr std::array<std::string_view, 4> kFrozenNames = {"none", "debits", "credits", "both"};
constexpr std::array<std::string_view, 3> kLimitNames = {"none", "debits_must_not_exceed_credits",
                                                         "credits_must_not_exceed_debits"};

std::string_view SideName(Side side) { return side == Side::kDebit ? "debit" : "credit"; }

std::string DateOrEmpty(std::optional<Date> date) { return date.has_value() ? DateText(*date) : ""; }

void AddPerson(JsonFields& to, std::string_view name, const Author& who) {
  if (!who.caller.empty())
    JsonFields(to.Value(name)).Text("caller", who.caller).TextIfAny("person", who.person);
}

/// The request's fields that few transfers have, under their names in the API. Empty if it has none.
std::string OptionsOf(const Transfer& transfer, const Booking& booking) {
  const bool up_to = transfer.amount_mode == AmountMode::kUpTo;
  const Boxed<Submission>& submission = booking.transaction.submission;
  if (!transfer.extras.any() && !submission.any() && !up_to && transfer.timeout_us == 0 &&
      transfer.conditions.empty())
    return "";
  std::string json;
  {
    JsonFields to(&json);
    TransferExtras extras = *transfer.extras;
    extras.effective_on = extras.concerns = std::nullopt;  // they have columns
    AddRequestFields(to, extras);
    if (extras.new_timeout_us.has_value() || transfer.timeout_us != 0)
      to.Number("timeout_seconds", extras.new_timeout_us.value_or(transfer.timeout_us) / 1'000'000);
    if (up_to) to.Text("amount_mode", "up_to").Amount("amount", transfer.amount);
    if (!transfer.conditions.empty()) to.List("conditions", transfer.conditions, AppendCondition);
    if (extras.over_capture) to.Flag("over_capture", true);
    if (extras.over_refund) to.Flag("over_refund", true);
    to.TextIfAny("customer", NameOfCustomerRole(extras.customer));
    if (const std::optional<PaidFor>& replaced = extras.paid_for) AddReplacedAccounts(to, *replaced);
    if (const auto original = booking.originals.find(transfer.id); original != booking.originals.end())
      to.Json("original", original->second);
    if (extras.expected.has_value()) to.Amount("expected_amount", *extras.expected);
    if (transfer.amount_mode == AmountMode::kSettle) {
      to.Text("amount_mode", "settle").Amount("amount", extras.settlement->max_amount);
      AddSettlementTerms(to, *extras.settlement);
      AddSettlementFigures(to, transfer);
    }
    to.TextIfAny("of_settlement", extras.of_settlement->id).TextIfAny("plan", extras.plan);
    if (!extras.payment.empty() && transfer.kind != TransferKind::kReverse) to.Flag("pending_refund", true);
    if (extras.reopens.has_value()) to.TextIfAny("drawn_for", extras.reopens->drawn_for);
    if (extras.unbooked) to.Flag("leg_was_zero", true);
    AddPerson(to, "author", submission->author);
    AddPerson(to, "approved_by", submission->approved_by);
  }
  return json == "{}" ? "" : json;
}

/// The values that a transfer's row and its statement lines share.
struct TransferNames {
  std::string_view ledger;
  std::string_view debit_ledger;
  std::string_view credit_ledger;
  std::string_view committed_at;
};

void WriteTransfer(const Booking& booking, uint32_t number, const TransferNames& names, ShardId shard,
                   Window* window) {
  const Transfer& transfer = booking.transaction.transfers[number];
  const BookedTransfer& booked = booking.transfers[number];
  RowWriter& row = window->rows[kTransfers];
  row.Integer(window->head.number).Integer(++window->head.position.transfers);
  row.Text(names.ledger).Text(transfer.id).Text(booking.transaction.id).Integer(number);
  row.Plain(TypeName(TypeOfTransfer(transfer))).Flag(booked.posted).Plain(names.committed_at);
  row.Text(names.debit_ledger)
      .Text(transfer.debit_account)
      .Text(names.credit_ledger)
      .Text(transfer.credit_account);
  row.Text(*booked.asset)
      .Money(booked.amount)
      .Text(transfer.code)
      .Text(transfer.reference)
      .Json(transfer.metadata);
  row.Plain(transfer.effective_at_us == 0 ? "" : TimeText(LogTime{transfer.effective_at_us}));
  row.Plain(DateOrEmpty(transfer.extras->effective_on)).Plain(DateOrEmpty(transfer.extras->concerns));
  row.Text(FollowedId(transfer));
  ResolvesHold(transfer.kind) ? row.Flag(!transfer.keeps_rest) : row.Null();
  row.Flag(transfer.extras->as_one)
      .Text(transfer.extras->personal.subject)
      .Json(OptionsOf(transfer, booking));
  row.Integer(shard.value);
  booked.leaf.has_value() ? row.Integer(*booked.leaf) : row.Null();
  row.Plain(booking.digest.hex()).Text(transfer.extras->name);
}

void WriteLine(const Transfer& transfer, const BookedTransfer& booked, Side side, const TransferNames& names,
               Window* window) {
  const bool debit = side == Side::kDebit;
  AccountState& account = *(debit ? booked.debit : booked.credit);
  (debit ? account.debits : account.credits) += booked.amount;
  AssetSums& sums = window->sums[*account.asset];
  (debit ? sums.debits : sums.credits).Add(booked.amount);
  const bool grows_by_credits = account.normal_side == Side::kCredit;
  SignedAmount balance(grows_by_credits ? account.credits : account.debits);
  balance -= grows_by_credits ? account.debits : account.credits;
  std::string digits;
  balance.AppendTo(&digits);

  RowWriter& row = window->rows[kStatementLines];
  row.Integer(window->head.number).Integer(++window->head.position.lines);
  row.Text(debit ? transfer.debit_account : transfer.credit_account).Text(*account.asset);
  row.Text(names.ledger)
      .Text(transfer.id)
      .Plain(names.committed_at)
      .Plain(SideName(side))
      .Money(booked.amount);
  row.Text(debit ? names.credit_ledger : names.debit_ledger);
  row.Text(debit ? transfer.credit_account : transfer.debit_account);
  row.Money(account.debits).Money(account.credits).Plain(digits);
}

std::string_view LedgerOr(const std::string& ledger, const Transaction& transaction) {
  return ClientsName(ledger.empty() ? transaction.ledger : ledger);
}

}  // namespace

void WriteBooking(const Booking& booking, ShardId shard, Window* window) {
  const std::string committed_at = TimeText(booking.at);
  const Transaction& transaction = booking.transaction;
  for (const bool deferred : {false, true}) {
    for (uint32_t number = 0; number < booking.transfers.size(); ++number) {
      const Transfer& transfer = transaction.transfers[number];
      const BookedTransfer& booked = booking.transfers[number];
      const TransferNames names{ClientsName(transaction.ledger), LedgerOr(transfer.debit_ledger, transaction),
                                LedgerOr(transfer.credit_ledger, transaction), committed_at};
      if (booked.has_row && !deferred) WriteTransfer(booking, number, names, shard, window);
      for (const Side side : {Side::kDebit, Side::kCredit}) {
        const bool has_line =
            booked.posted && (side == Side::kDebit ? booked.debit : booked.credit) != nullptr;
        if (has_line && booked.deferred[static_cast<size_t>(side)] == deferred)
          WriteLine(transfer, booked, side, names, window);
      }
    }
  }
}

void WriteAccountChange(const AccountChange& change, Window* window) {
  const AccountSettings& settings = change.settings;
  const AccountExtras& extras = *settings.extras;
  RowWriter& row = window->rows[kAccountChanges];
  row.Integer(window->head.number).Text(change.id).Integer(change.version).Plain(TimeText(change.at));
  row.Text(*change.account->asset).Plain(SideName(change.account->normal_side));
  row.Plain(settings.closed ? "closed" : "open").Plain(kFrozenNames.at(static_cast<size_t>(settings.frozen)));
  row.Plain(kLimitNames.at(static_cast<size_t>(settings.limit))).Money(settings.overdraft);
  for (const std::optional<Amount>& amount :
       {extras.spending.payment, extras.spending.day, extras.spending.month, extras.low_balance})
    amount.has_value() ? row.Money(*amount) : row.Null();
  row.Text(extras.personal.subject).Json(settings.metadata);
}

void WriteAnnotationChange(const AnnotationChange& change, Window* window) {
  const AnnotationRecord& record = change.record;
  RowWriter& row = window->rows[kAnnotationChanges];
  row.Integer(window->head.number).Text(record.transaction.id).Integer(record.version);
  row.Plain(TimeText(change.at)).Text(record.author.caller).Text(record.author.person);
  row.Json(record.annotations);
}

Digest LeafHashOf(const Transaction& transaction, uint32_t number, const BookedTransfer& booked, LogTime at,
                  const Digest& digest) {
  const Transfer& transfer = transaction.transfers[number];
  return merkle::LeafHash(
      audit::LeafBytes({std::string(ClientsName(transaction.ledger)), transaction.id, number,
                        std::string(LedgerOr(transfer.debit_ledger, transaction)), transfer.debit_account,
                        std::string(LedgerOr(transfer.credit_ledger, transaction)), transfer.credit_account,
                        *booked.asset, booked.amount, at.value, digest}));
}

}  // namespace paxledger::warehouse
