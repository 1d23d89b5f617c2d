// What a transaction that takes effect does to the accounts of a shard.
#include <algorithm>
#include <map>
#include <string>

#include "absl/strings/str_cat.h"
#include "audit/fold/fold.h"

namespace paxledger::audit {
namespace {

/// `{transaction}`, or `{transaction}~{n}` of several.
std::string TransferKey(const Body& body, uint32_t number) {
  std::string key = KeyOf(body.ledger, body.id);
  if (body.transfers.size() > 1) absl::StrAppend(&key, "~", number);
  return key;
}

std::string LineText(uint64_t transfer, Side side, Amount amount) {
  return absl::StrCat("transfer ", transfer, side == Side::kDebit ? ", debit " : ", credit ",
                      AmountText(amount));
}

/// What a transfer of a refund with `paid_by` does, for a shard that has neither of its accounts, and so no hold.
Moved MovedElsewhere(const BodyTransfer& transfer) {
  if (transfer.kind == TransferKind::kReverse) return {transfer.amount, 0, 0};
  if (transfer.kind == TransferKind::kHold) return {0, transfer.amount, 0};
  if (transfer.kind == TransferKind::kAdjust) return {};
  const Amount captured = transfer.amount == 0 ? transfer.paid_for_held : transfer.amount;
  return {transfer.kind == TransferKind::kPost ? captured : 0, 0, transfer.paid_for_held};
}

/// What a transfer posts that no spending limit counts because of an advice. The part that an ordinary hold covered stays counted.
Amount ExemptPart(const BodyTransfer& transfer, const Moved& moved) {
  if (transfer.of_advice || (transfer.advice && !transfer.payment.empty())) return moved.posted;
  return transfer.advice ? moved.posted - std::min(moved.posted, moved.released) : 0;
}

}  // namespace

IndexSums::Committed Fold::Effect::ForIndexes() const {
  return {body, committed_at_us, voted_at_us, decided, claim};
}

void Fold::Post(Shard& shard, const Effect& effect) {
  if (Sha256(effect.body.digested) != effect.digest) {
    findings_.Add(Check::kJournalWhole, place_, effect.key,
                  absl::StrCat("the body of transaction ", NameOfKey(effect.key),
                               " in the journal does not match its digest"));
  }
  if (effect.committed_at_us < effect.voted_at_us) {
    findings_.Add(Check::kTimeMonotonic, place_, effect.key,
                  absl::StrCat("transaction ", NameOfKey(effect.key), " was committed before its vote"),
                  absl::StrCat(effect.voted_at_us), absl::StrCat(effect.committed_at_us));
  }
  if (effect.claim != nullptr && effect.claim->committed_at_us != effect.committed_at_us) {
    findings_.Add(
        Check::kTimeMonotonic, place_, effect.key,
        absl::StrCat("the replica has a different commit time for transaction ", NameOfKey(effect.key)),
        absl::StrCat(effect.committed_at_us), absl::StrCat(effect.claim->committed_at_us));
  }
  if (effect.by_rules.behind_gate) {
    findings_.Add(
        Check::kTimeMonotonic, place_, effect.key,
        absl::StrCat("transaction ", NameOfKey(effect.key), " is dated in a closed period, and shard ",
                     shard.shard.value, " voted on it after its period lock"));
  }
  chart_rules_.CheckPayers(place_, effect.body, effect.voted_at_us);
  for (const auto& [key, opens] : effect.by_rules.opens) {
    if (shard.books.Find(key) == nullptr) shard.books.OpenByCredit(effect.committed_at_us, key, opens);
  }
  size_t claimed = effect.claim == nullptr ? 0 : effect.claim->first_posting;
  if (effect.body.transfers.front().as_one) {
    PostAsOne(shard, effect, &claimed);
  } else {
    PostInOrder(shard, effect, &claimed);
  }
  IndexSums::Committed indexed = effect.ForIndexes();
  // An Execute has no recorded decision, which would say what a capture of the whole hold took.
  const BodyTransfer& first = effect.body.transfers.front();
  if (first.kind == TransferKind::kPost && first.amount == 0 && effect.claim != nullptr &&
      claimed > effect.claim->first_posting)
    indexed.decided = row_.postings[effect.claim->first_posting].amount;
  shard.sums.AddTransaction(indexed);
  shard.orders.Follow(place_, effect.key, effect.body, shard.holds, shard.books);
  declared_orders_.Add(place_, effect.key, effect.body, [&](uint64_t other) {
    return other == shard.shard.value ||
           (other < shards_.size() && shards_[other]->tries.contains(effect.digest));
  });
  if (effect.claim != nullptr && claimed != effect.claim->postings_end) {
    findings_.Add(
        Check::kTransactionsBalance, place_, effect.key,
        absl::StrCat("the replica posted more lines than transaction ", NameOfKey(effect.key), " has"),
        absl::StrCat(claimed - effect.claim->first_posting),
        absl::StrCat(effect.claim->postings_end - effect.claim->first_posting));
  }
}

void Fold::PostInOrder(Shard& shard, const Effect& effect, size_t* claimed) {
  const std::vector<BodyTransfer>& transfers = effect.body.transfers;
  for (size_t i = 0; transfers.size() > 1 && i < transfers.size(); ++i) {
    const BodyTransfer& transfer = transfers[i];
    for (const std::string& key : {KeyOf(transfer.debit_ledger, transfer.debit_account),
                                   KeyOf(transfer.credit_ledger, transfer.credit_account)}) {
      const FoldedAccount* account = shard.books.Find(key);
      if (account == nullptr ||
          (transfer.kind != TransferKind::kReverse && !ShardBooks::IsBeyondLimit(*account)))
        continue;
      checked_on_net_[key].before = account->totals;
      checked_on_net_[key].forced = checked_on_net_[key].forced || transfer.force;
    }
  }
  for (uint32_t i = 0; i < transfers.size(); ++i) PostTransfer(shard, effect, i, claimed);
  for (const auto& [key, posting] : checked_on_net_) shard.books.PostNet(place_, key, effect.key, posting);
  checked_on_net_.clear();
}

void Fold::PostAsOne(Shard& shard, const Effect& effect, size_t* claimed) {
  const Body& body = effect.body;
  const std::string_view first = body.transfers.front().of;
  const std::string order = first.empty() ? effect.key : KeyOf(body.ledger, first.substr(0, first.find('~')));
  std::map<std::string, ShardBooks::NetPosting> accounts;
  for (const BodyTransfer& transfer : body.transfers) {
    for (const std::string& key : {KeyOf(transfer.debit_ledger, transfer.debit_account),
                                   KeyOf(transfer.credit_ledger, transfer.credit_account)}) {
      const FoldedAccount* account = shard.books.Find(key);
      if (account == nullptr) continue;
      accounts[key].before = account->totals;
      accounts[key].forced = accounts[key].forced || transfer.force;
    }
  }
  OpenHolds::Flows before = shard.holds.FlowsOf(order);
  for (uint32_t i = 0; i < body.transfers.size(); ++i) PostTransfer(shard, effect, i, claimed);
  OpenHolds::Flows after = shard.holds.FlowsOf(order);
  for (auto& [key, posting] : accounts) {
    posting.debits_pending = after[key].Net(Side::kDebit) - before[key].Net(Side::kDebit);
    posting.credits_pending = after[key].Net(Side::kCredit) - before[key].Net(Side::kCredit);
    shard.books.PostNet(place_, key, effect.key, posting);
  }
}

void Fold::PostTransfer(Shard& shard, const Effect& effect, uint32_t number, size_t* claimed) {
  const BodyTransfer& transfer = effect.body.transfers[number];
  const auto shards = static_cast<uint32_t>(shards_.size());
  const std::string debit = KeyOf(transfer.debit_ledger, transfer.debit_account);
  const std::string credit = KeyOf(transfer.credit_ledger, transfer.credit_account);
  const ShardId debit_shard = ShardOfAccount(debit, shards);
  const ShardId credit_shard = ShardOfAccount(credit, shards);
  const bool debit_here = debit_shard == shard.shard;
  const bool credit_here = credit_shard == shard.shard;
  if (!debit_here && !credit_here) {
    if (!transfer.received_for_account.empty())
      FollowRefunds(shard, effect, transfer, {debit, credit, 0}, MovedElsewhere(transfer));
    return;
  }
  const FoldedAccount* known = shard.books.Find(debit_here ? debit : credit);
  const OpenHolds::Here here{debit_here,
                             effect.voted_at_us,
                             effect.key,
                             known == nullptr ? 0 : known->asset,
                             effect.committed_at_us,
                             effect.body.ignores_expiry};
  const int64_t held_at_us =
      !transfer.of.empty() ? shard.holds.VotedAt(KeyOf(effect.body.ledger, transfer.of)) : 0;
  const Moved moved = Carry(shard, effect, number, here);
  auto post = [&](Side side, const std::string& key, ShardId other) {
    FoldedAccount* account = shard.books.Post(
        place_, {key, effect.key, side, moved, transfer.force || checked_on_net_.contains(key),
                 transfer.as_one, transfer.advice});
    if (account == nullptr) return;
    if (!transfer.asset.empty() && assets_.Name(account->asset) != transfer.asset) {
      findings_.Add(
          Check::kTransactionsBalance, place_, effect.key,
          absl::StrCat("a transfer was posted to account ", NameOfKey(key), ", which has a different asset"),
          std::string(transfer.asset), assets_.Name(account->asset));
    }
    CheckClaim(effect, number, side, moved, *account, claimed);
    const Leg leg{transfer, key, *account, side, moved, held_at_us};
    CountSpending(shard, effect, leg);
    shard.settlements.Add(place_,
                          {effect.body, transfer, key, *account, side, moved, effect.committed_at_us});
    CountByDay(shard, effect, leg, number, *account);
    if (other == shard.shard) return;
    shard.books.PostClearing(place_, other, account->asset, Other(side), moved);
    decisions_.Half(place_, effect.digest, {number, side, shard.shard, other, account->asset, moved});
  };
  if (debit_here) post(Side::kDebit, debit, credit_shard);
  if (credit_here) post(Side::kCredit, credit, debit_shard);
  FollowRefunds(shard, effect, transfer, {debit, credit, 0}, moved);
  if (!debit_here || effect.body.ledger == kNotesLedger) return;
  FollowPlan(effect, transfer, {debit, credit, transfer.amount});
  const FlowBook::Movement flow{
      here.asset,     moved.posted + moved.held, effect.committed_at_us,  effect.body.ledger,
      effect.body.id, transfer.debit_account,    transfer.credit_account, transfer.reference};
  CountFlow(shard, transfer, flow, moved.posted);
  if (moved.posted == 0) return;
  if (transfer.kind != TransferKind::kReverse || transfer.payment.empty())
    reversals_.Posted(place_, TransferKey(effect.body, number), {debit, credit, moved.posted});
}

void Fold::CountFlow(Shard& shard, const BodyTransfer& transfer, const FlowBook::Movement& flow,
                     Amount posted) {
  const auto count = [&](FlowBook& flows, uint64_t& transfers) {
    ++transfers;
    if (transfer.force && flow.amount != 0) transfer.advice ? flows.AddAdvice(flow) : flows.AddForced(flow);
    if (posted != 0) flows.Add(flow);
  };
  ++transfers_;
  count(flows_, shard.transfers);
  for (const std::string_view ledger : {transfer.debit_ledger, transfer.credit_ledger}) {
    LedgerFacts& facts = ledger_facts_[ClientsName(ledger)];
    count(facts.flows, facts.transfers[shard.shard]);
    if (transfer.debit_ledger == transfer.credit_ledger) break;
  }
}

// A payment is followed in the shard of the account that it debited.
void Fold::FollowRefunds(const Shard& shard, const Effect& effect, const BodyTransfer& transfer,
                         const Movement& accounts, const Moved& moved) {
  const bool reverses = transfer.kind == TransferKind::kReverse;
  if (!reverses && transfer.payment.empty()) return;
  const bool undoes = reverses && !transfer.payment.empty();
  const auto is_here = [&](std::string_view account) {
    return ShardOfAccount(account, static_cast<uint32_t>(shards_.size())) == shard.shard;
  };
  const auto replaced = [&](std::string_view ledger, std::string_view account, std::string_view own) {
    return account.empty() ? std::string(own) : KeyOf(ledger.empty() ? effect.body.ledger : ledger, account);
  };
  // The payment had these accounts, also if its refund has others.
  const std::string payer = replaced(transfer.received_for_ledger, transfer.received_for_account,
                                     undoes ? accounts.debit : accounts.credit);
  const std::string payee = replaced(transfer.paid_for_ledger, transfer.paid_for_account,
                                     undoes ? accounts.credit : accounts.debit);
  if (undoes && is_here(accounts.credit))
    FollowPayment(effect, transfer, {accounts.debit, accounts.credit, moved.posted});
  if (!is_here(payer)) return;
  if (reverses && !undoes) return FollowPayment(effect, transfer, {payee, payer, moved.posted});
  const std::string key = KeyOf(effect.body.ledger, transfer.payment);
  const Movement payment{payer, payee, transfer.payment_amount};
  if (transfer.kind == TransferKind::kHold)
    return reversals_.Refunded(place_, effect.key, key, {payment, moved.held});
  const Amount restored = reverses ? moved.posted : moved.released - std::min(moved.released, moved.posted);
  if (restored != 0) reversals_.Restored(place_, effect.key, key, {payment, restored});
}

void Fold::FollowPayment(const Effect& effect, const BodyTransfer& transfer, const Movement& moved) {
  const std::string payment = KeyOf(effect.body.ledger, transfer.of);
  if (transfer.paid == 0)
    return reversals_.Reversed(place_, effect.key, payment, {moved.credit, moved.debit, moved.amount});
  reversals_.Refunded(place_, effect.key, payment,
                      {{moved.credit, moved.debit, transfer.paid},
                       moved.amount,
                       transfer.TakesRest(),
                       !transfer.payment.empty(),
                       transfer.over_refund && transfer.force});
}

void Fold::FollowPlan(const Effect& effect, const BodyTransfer& transfer, const Movement& wished) {
  if (transfer.kind == TransferKind::kPlan) {
    plans_.Made(effect.key, transfer, wished, effect.by_rules);
  } else if (transfer.kind == TransferKind::kCancel) {
    plans_.Voided(place_, effect.key, KeyOf(effect.body.ledger, transfer.of));
  } else if (!transfer.plan.empty()) {
    plans_.CarriedOut(place_, effect.key, KeyOf(effect.body.ledger, transfer.plan),
                      {wished, transfer.plan_try, effect.voted_at_us, effect.by_rules});
  }
}

void Fold::CountSpending(Shard& shard, const Effect& effect, const Leg& leg) {
  const Thresholds& limits = *leg.account.settings.thresholds;
  if (leg.account.normal_side != Other(leg.side)) return;
  const Moved& moved = leg.moved;
  const bool is_advice_hold =
      leg.transfer.of_advice || (leg.transfer.advice && leg.transfer.kind == TransferKind::kHold);
  if (const Amount exempt = ExemptPart(leg.transfer, moved); exempt != 0)
    shard.spending.AddAdvice(leg.key, exempt, effect.committed_at_us);
  if (!leg.transfer.payment.empty() || is_advice_hold)
    return shard.spending.ChangeUncountedHolds(leg.key, moved);
  if (!limits.LimitSpending()) return;
  if (moved.released > moved.posted)
    shard.spending.Free(leg.key, leg.held_at_us, moved.released - moved.posted);
  // A capture was counted as its hold, but for what it takes beyond that. Refunds neither count nor give room.
  const Amount taken = moved.posted + moved.held;
  if (taken <= moved.released || leg.transfer.kind == TransferKind::kReverse || leg.transfer.advice) return;
  const Spending::Payment payment{
      leg.key, effect.key, effect.digest, taken - moved.released, effect.voted_at_us, leg.transfer.force};
  if (shard.spending.Spend(place_, payment, limits, shard.rules.DaysOf(leg.Ledger())))
    shard.spending.Forget(leg.key, std::min(shard.OldestVote(), effect.voted_at_us));
}

void Fold::CountByDay(Shard& shard, const Effect& effect, const Leg& leg, uint32_t number,
                      FoldedAccount& account) {
  const Amount posted = leg.moved.posted;
  if (posted == 0) return;
  const bool debit = leg.side == Side::kDebit;
  const Totals& totals = account.totals;
  if (totals.debits_posted - (debit ? posted : 0) == totals.credits_posted - (debit ? 0 : posted))
    account.nonzero_since_us = effect.committed_at_us;
  const BodyTransfer& transfer = leg.transfer;
  const int64_t at_us = transfer.effective_at_us != 0 ? transfer.effective_at_us : effect.committed_at_us;
  Day day = shard.sums.DayOf(leg.Ledger(), transfer, effect.committed_at_us);
  if (!transfer.effective_on.has_value()) day = periods_.WithinPeriod(leg.Ledger(), at_us, day);
  shard.sums.AddLine(effect.ForIndexes(), number, leg.side, posted, day);
  (debit ? account.weighted_debits : account.weighted_credits) +=
      static_cast<uint64_t>(day - kFirstDay + 1) * static_cast<uint64_t>(posted);
}

Moved Fold::Carry(Shard& shard, const Effect& effect, uint32_t number, const OpenHolds::Here& here) {
  const BodyTransfer& transfer = effect.body.transfers[number];
  const std::string of = KeyOf(effect.body.ledger, transfer.of);
  if (transfer.up_to && (effect.decided == 0 || effect.decided > transfer.amount)) {
    findings_.Add(
        Check::kTransactionsBalance, place_, effect.key,
        absl::StrCat("transaction ", NameOfKey(effect.key), " moved either nothing or more than its maximum"),
        absl::StrCat("up to ", AmountText(transfer.amount)), AmountText(effect.decided));
  }
  const Amount amount = transfer.up_to ? effect.decided : transfer.amount;
  switch (transfer.kind) {
    case TransferKind::kMove:
      return Moved{amount, 0, 0};
    case TransferKind::kHold:
      return shard.holds.Open(place_, here, TransferKey(effect.body, number), transfer, amount);
    case TransferKind::kAdjust:
    case TransferKind::kPost:
    case TransferKind::kVoid:
    case TransferKind::kExpire: {
      const Moved moved = shard.holds.Change(place_, here, of, transfer, effect.decided);
      if (here.debit) shard.orders.Count(of, moved);
      return moved;
    }
    case TransferKind::kReverse:
      return Moved{transfer.TakesRest() ? effect.decided : transfer.amount, 0, 0};
    case TransferKind::kPlan:
    case TransferKind::kCancel:
      break;
  }
  return Moved{};
}

// The replica's lines show what it did, and what it made of its accounts.
void Fold::CheckClaim(const Effect& effect, uint32_t number, Side side, const Moved& moved,
                      FoldedAccount& account, size_t* claimed) {
  if (effect.claim == nullptr || moved.posted == 0) return;
  if (*claimed >= effect.claim->postings_end) {
    findings_.Add(Check::kTransactionsBalance, place_, effect.key,
                  absl::StrCat("the replica left out a line of transaction ", NameOfKey(effect.key)),
                  LineText(number, side, moved.posted), "nothing");
    return;
  }
  const RowPosting& line = row_.postings[(*claimed)++];
  if (line.transfer != number || line.side != side || line.amount != moved.posted) {
    findings_.Add(Check::kTransactionsBalance, place_, effect.key,
                  absl::StrCat("the replica posted a wrong line for transaction ", NameOfKey(effect.key)),
                  LineText(number, side, moved.posted), LineText(line.transfer, line.side, line.amount));
  }
  const Amount exempt = account.normal_side == side ? 0 : ExemptPart(effect.body.transfers[number], moved);
  if (account.normal_side.has_value() && line.exempt != exempt) {
    findings_.Add(Check::kLimitsHold, place_, effect.key,
                  absl::StrCat("the replica exempts a wrong part of transaction ", NameOfKey(effect.key),
                               " from spending limits"),
                  AmountText(exempt), AmountText(line.exempt));
  }
  const Totals& totals = account.totals;
  if (account.reported ||
      (line.debits_posted == totals.debits_posted && line.credits_posted == totals.credits_posted))
    return;
  account.reported = true;
  findings_.Add(
      Check::kTotalsEqualFold, place_, effect.key, "the totals of an account do not match its journal",
      absl::StrCat("debits ", AmountText(totals.debits_posted), ", credits ",
                   AmountText(totals.credits_posted)),
      absl::StrCat("debits ", AmountText(line.debits_posted), ", credits ", AmountText(line.credits_posted)));
}

}  // namespace paxledger::audit
