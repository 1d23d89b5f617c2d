#include "audit/fold/payments/settlements.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/payments/share_rules.h"

namespace paxledger::audit {
namespace {

constexpr size_t kFailedNamedMax = 20;

Amount AtMost(const WideAmount& amount, Amount most) {
  if (amount.is_negative()) return 0;
  return amount.high != 0 ? most : std::min(amount.low, most);
}

/// Rounded down.
Amount ReserveOf(Amount credits, const BodySettlement& terms) {
  const Amount whole = credits / terms.reserve_denominator;
  const Amount rest = credits - whole * terms.reserve_denominator;
  return whole * terms.reserve_numerator + rest * terms.reserve_numerator / terms.reserve_denominator;
}

std::string FiguresText(const SettledFigures& figures, Amount amount) {
  const bool in_debt = figures.brought_forward.is_negative();
  std::string text = absl::StrCat(
      "amount ", AmountText(amount), ", previous ", figures.previous.empty() ? "none" : figures.previous,
      " until ", figures.after_us, ", brought forward ", in_debt ? "-" : "",
      (in_debt ? WideAmount{} - figures.brought_forward : figures.brought_forward).Text(), ", credits ",
      AmountText(figures.credits), ", debits ", AmountText(figures.debits), ", reserved ",
      AmountText(figures.reserved));
  if (figures.fee != 0) absl::StrAppend(&text, ", fee ", AmountText(figures.fee));
  for (const auto& [id, returned] : figures.failed)
    absl::StrAppend(&text, ", failed ", id, " with ", AmountText(returned));
  return text;
}

/// What the settlement pays if it can take `gross` from its account. `fee` gets the part that is its fee.
Amount PayoutOf(const BodySettlement& terms, Amount gross, Amount* fee) {
  *fee = terms.recorded_fee;
  if (terms.recorded_amount.has_value()) return *terms.recorded_amount;
  const Amount due = terms.fee_account.empty() ? 0 : ValueOf(terms.fee, gross, terms.fee.round);
  if (due >= gross || gross - due < terms.min_amount) return 0;
  *fee = due;
  return gross - due;
}

void CountFailure(std::string_view id, Amount came_back, Amount undone, FailedSettlements* failed) {
  auto entry = std::ranges::find(*failed, id, &FailedSettlements::value_type::first);
  if (entry == failed->end() && failed->size() < kFailedNamedMax) entry = failed->emplace(entry, id, 0);
  if (entry == failed->end()) return;
  entry->second = AtMost(WideAmount(entry->second) + came_back - undone, ~Amount{0});
  if (entry->second == 0) failed->erase(entry);
}

std::string MemberKey(std::string_view account, std::string_view transfer) {
  return std::string(account).append(1, '\0').append(transfer.substr(0, transfer.find('~')));
}

HistoryAccount InHistory(const Settlements::Posted& posted) {
  const BodyTransfer& transfer = posted.transfer;
  return {posted.side == Side::kDebit ? transfer.debit_ledger : transfer.credit_ledger,
          posted.account.history_number};
}

}  // namespace

Settlements::Settlements(ShardId shard, Findings& findings, TableCache& cache)
    : findings_(findings),
      earned_(shard, cache),
      accounts_(cache, TablePrefix(StateTable::kSettledAccounts, shard.value)),
      members_(cache, TablePrefix(StateTable::kSettlementMembers, shard.value)) {}

void Settlements::BeginEntry(LogIndex index, int64_t clock_us, const JournalValue& value) {
  earned_.BeginEntry(index, clock_us);
  for (const Command& command : value.commands) {
    const std::vector<BodyTransfer>& transfers = command.body.transfers;
    if (!transfers.empty() && transfers.front().settlement.any())
      earned_.IndexByAccount(transfers.front().debit_ledger);
  }
}

void Settlements::Add(const Place& place, const Posted& posted) {
  const BodyTransfer& transfer = posted.transfer;
  const bool settles = posted.side == Side::kDebit && transfer.settlement.any();
  const bool follows = !transfer.of_settlement.empty() && transfer.settled_side == posted.side;
  const std::string_view ledger = InHistory(posted).ledger;
  if (posted.account.history_number == 0) posted.account.history_number = earned_.NewNumber(ledger);
  if (follows || (!transfer.of.empty() && earned_.IsIndexed(ledger))) CheckLink(place, posted);
  if (settles || follows) {
    Settled& settled = accounts_[posted.key];
    members_[MemberKey(posted.key, posted.body.id)].settlement =
        settles ? posted.body.id : transfer.of_settlement;
    AddOwn(posted, &settled);
    if (settles) CheckSettlement(place, posted, &settled);
  } else if (posted.moved.posted != 0 &&
             !earned_.Add(InHistory(posted), posted.committed_at_us, posted.side, posted.moved.posted)) {
    findings_.Add(Check::kTransactionsBalance, place, KeyOf(posted.body.ledger, posted.body.id),
                  absl::StrCat("account ", NameOfKey(posted.key),
                               " gained a line before the cut-off of a settlement that does not cover it"));
  }
}

// The transfer that it follows may be finished here later, so only the settlement itself has to be known.
void Settlements::CheckLink(const Place& place, const Posted& posted) {
  const BodyTransfer& transfer = posted.transfer;
  const std::string_view named = transfer.settled_side == posted.side ? transfer.of_settlement : "";
  // A settlement is in the ledger of its account.
  if (named.empty() && posted.key.substr(0, posted.key.find('\0')) != posted.body.ledger) return;
  std::string known = members_.Get(MemberKey(posted.key, transfer.of)).settlement;
  if (known.empty() && !named.empty()) known = members_.Get(MemberKey(posted.key, named)).settlement;
  if (known == named) return;
  const std::string transaction = KeyOf(posted.body.ledger, posted.body.id);
  findings_.Add(
      Check::kTransactionsBalance, place, transaction,
      absl::StrCat("transaction ", NameOfKey(transaction), " does not name the settlement that it follows"),
      known, std::string(named));
}

void Settlements::AddOwn(const Posted& posted, Settled* settled) {
  const Moved& moved = posted.moved;
  const std::string_view followed = posted.transfer.of_settlement;
  if (posted.side == Side::kCredit) {
    settled->own.credits += moved.posted;
    return CountFailure(followed, moved.posted, 0, &settled->failed);
  }
  settled->own.debits += moved.posted;
  settled->pending += moved.held - moved.released;
  const Amount captured = std::min(moved.posted, moved.released);
  if (!followed.empty())
    CountFailure(followed, moved.released - captured, moved.posted - captured, &settled->failed);
}

std::optional<SideSums> Settlements::EarnedAt(const Posted& posted, const Settled& settled, int64_t at_us) {
  if (at_us < posted.account.opened_at_us) return SideSums{};
  const std::optional<SideSums> later = earned_.SumAfter(InHistory(posted), at_us);
  if (!later.has_value()) return std::nullopt;
  const Totals& totals = posted.account.totals;
  return SideSums{totals.debits_posted - settled.own.debits - later->debits,
                  totals.credits_posted - settled.own.credits - later->credits};
}

void Settlements::CheckSettlement(const Place& place, const Posted& posted, Settled* settled) {
  const BodySettlement& terms = *posted.transfer.settlement;
  const Amount amount = posted.transfer.amount;
  const std::string transaction = KeyOf(posted.body.ledger, posted.body.id);
  if (terms.until_us <= settled->cut_us || terms.until_us >= posted.committed_at_us) {
    findings_.Add(Check::kTransactionsBalance, place, transaction,
                  absl::StrCat("the cut-off of settlement ", NameOfKey(transaction),
                               " is not between the last one and its own commit"),
                  absl::StrCat("after ", settled->cut_us), absl::StrCat(terms.until_us));
  }
  const SideSums& covered = settled->covered;
  const std::optional<SideSums> until = EarnedAt(posted, *settled, terms.until_us);
  const std::optional<SideSums> window = EarnedAt(posted, *settled, terms.until_us - terms.reserve_window_us);
  if (!window.has_value() || !until.has_value())
    findings_.LeaveOut("the lines of settlements that reach back to an audit of an earlier release");
  const SideSums earned = until.value_or(
      SideSums{covered.debits + terms.figures.debits, covered.credits + terms.figures.credits});

  const WideAmount paid_before =
      WideAmount(settled->pending) + settled->own.debits - settled->own.credits - amount;
  SettledFigures expected{settled->last,
                          settled->cut_us,
                          WideAmount(covered.credits) - covered.debits - paid_before,
                          earned.credits - covered.credits,
                          earned.debits - covered.debits,
                          0,
                          std::exchange(settled->failed, {})};
  const WideAmount due = WideAmount(earned.credits) - earned.debits - paid_before;
  if (terms.reserve_denominator != 0) {
    const SideSums before = window.value_or(earned);
    const Amount spent = terms.reserves_net ? earned.debits - before.debits : 0;
    const Amount recent = AtMost(WideAmount(earned.credits - before.credits) - spent, ~Amount{0});
    expected.reserved = AtMost(due, window.has_value() ? ReserveOf(recent, terms) : terms.figures.reserved);
  }
  const Totals& totals = posted.account.totals;
  // Legs that are held as one become pending only after the last of them.
  const WideAmount available = WideAmount(totals.credits_posted) - totals.debits_posted -
                               totals.debits_pending + (posted.transfer.as_one ? 0 : amount);
  const Amount payable =
      PayoutOf(terms, AtMost(available, AtMost(due - expected.reserved, terms.max_amount)), &expected.fee);
  if (expected != terms.figures || amount != payable) {
    findings_.Add(Check::kTransactionsBalance, place, transaction,
                  absl::StrCat("settlement ", NameOfKey(transaction), " does not match the lines of account ",
                               NameOfKey(posted.key)),
                  FiguresText(expected, payable), FiguresText(terms.figures, amount));
  }
  settled->last = posted.body.id;
  settled->cut_us = terms.until_us;
  settled->covered = earned;
  earned_.Close(InHistory(posted), terms.until_us);
}

void Settlements::Settled::Write(ByteWriter& out) const {
  out.Bytes(last);
  out.I64(cut_us);
  for (const Amount amount : {covered.debits, covered.credits, own.debits, own.credits, pending})
    out.U128(amount);
  for (const auto& [id, amount] : failed) {
    out.Bytes(id);
    out.U128(amount);
  }
}

void Settlements::Settled::Read(ByteReader& in) {
  last = in.Bytes();
  cut_us = in.I64();
  for (Amount* amount : {&covered.debits, &covered.credits, &own.debits, &own.credits, &pending})
    *amount = in.U128();
  while (in.ok() && in.remaining() > 0) {
    const std::string_view id = in.Bytes();
    failed.emplace_back(id, in.U128());
  }
}

}  // namespace paxledger::audit
