// What can be said of the logs once nothing is in doubt any more.
#include <algorithm>

#include "absl/strings/str_cat.h"
#include "tests/sim/journal_fold.h"

namespace paxledger::sim {

void JournalFold::CheckEnd() const {
  std::map<std::string, std::string> winner;  // by id: the body's digest
  for (const auto& [number, transaction] : committed_) {
    auto [known, first] = winner.try_emplace(transaction.id, transaction.digest.hex());
    if (!first) fail_(absl::StrCat("two bodies of transaction ", transaction.id, " have an effect"));
    CheckAtomicity(number, transaction);
    CheckTime(number, transaction);
    const Transfer& only = bodies_.at(number).transfers.front();
    if (only.amount_mode == AmountMode::kUpTo && transaction.amount != only.amount &&
        !at_a_limit_.contains(number))
      fail_(absl::StrCat("transaction ", transaction.id, " moved less than its accounts could bear"));
  }
  CheckSettings();
  CheckFollowUpsFollow();
  CheckDays();
  for (const auto& [number, decision] : decisions_) {
    if (decision.kind == DecisionKind::kRefused) CheckRefusal(number, decision);
  }
}

void JournalFold::CheckAtomicity(BodyNo number, const Committed& transaction) const {
  for (const std::string& account : AccountsOf(bodies_.at(number))) {
    auto at = effects_.find(account);
    bool done =
        at != effects_.end() && std::any_of(at->second.begin(), at->second.end(),
                                            [number](const Effect& effect) { return effect.of == number; });
    if (!done) {
      fail_(absl::StrCat("transaction ", transaction.id, " has effects, but none on account ", account));
    }
  }
}

void JournalFold::CheckTime(BodyNo number, const Committed& transaction) const {
  LogTime latest;
  for (const ShardBooks& books : books_) {
    auto voted = books.prepared.find({number, transaction.attempt});
    if (voted != books.prepared.end()) latest = std::max(latest, voted->second.at);
  }
  if (latest == LogTime{} || latest == transaction.at) return;
  fail_(absl::StrCat("transaction ", transaction.id, " was committed at ", transaction.at.value,
                     ", but its latest vote is of ", latest.value));
}

// So that statements and events tell of a transfer before they tell what became of it.
void JournalFold::CheckFollowUpsFollow() const {
  std::map<std::string, LogTime> times;
  for (const auto& [number, transaction] : committed_) times[transaction.id] = transaction.at;
  for (const auto& [number, transaction] : committed_) {
    const Transfer& transfer = bodies_.at(number).transfers.front();
    auto original = times.find(transfer.of.substr(0, transfer.of.find('~')));
    if (!FollowsUp(transfer.kind) || (original != times.end() && original->second < transaction.at)) continue;
    fail_(absl::StrCat("transaction ", transaction.id, " is not committed after ", transfer.of,
                       ", which it follows up"));
  }
}

// transactions.md rule 14: settings come into force while nothing is in doubt on their account.
void JournalFold::CheckSettings() const {
  for (const auto& [account, effects] : effects_) {
    const AccountFacts& facts = accounts_.at(account);
    if (facts.settings.eras().size() == 1) continue;
    for (const Effect& effect : effects) {
      if (IsAboutPlan(bodies_.at(effect.of).transfers.front().kind)) continue;  // it reserves nothing
      const std::string& id = committed_.at(effect.of).id;
      if (facts.settings.ChangedWithin(effect.voted, effect.done))
        fail_(
            absl::StrCat("account ", account, " was changed while transaction ", id, " was in doubt on it"));
      const SettingsFold::Era& era = facts.settings.At(effect.voted);
      if (!era.certain) continue;
      const Transaction& body = bodies_.at(effect.of);
      for (const Transfer& t : body.transfers) {
        if (t.kind == TransferKind::kVoid || t.kind == TransferKind::kExpire) continue;
        const Frozen frozen = era.settings.frozen;
        const bool debits =
            t.debit_account == account && (frozen == Frozen::kDebits || frozen == Frozen::kBoth);
        const bool credits =
            t.credit_account == account && (frozen == Frozen::kCredits || frozen == Frozen::kBoth);
        const bool closed =
            era.settings.closed && (t.debit_account == account || t.credit_account == account);
        if (debits || credits || closed)
          fail_(absl::StrCat("transaction ", id, " moved money of account ", account,
                             ", which was frozen or closed"));
      }
    }
  }
}

// --- refusals -------------------------------------------------------------------------------------------------------

void JournalFold::CheckRefusal(TryNo number, const Decision& decision) const {
  auto known = bodies_.find(number.first);
  if (known == bodies_.end() || decision.transfer >= known->second.transfers.size()) {
    fail_("a transaction was refused that no log holds");
    return;
  }
  // With `up_to`, the credit account can be the cause.
  if (decision.refusal == Outcome::kInsufficientFunds && decision.transfer == 0 &&
      met_overdue_hold_.contains(number) && known->second.transfers.front().amount_mode != AmountMode::kUpTo)
    fail_(absl::StrCat("transaction ", known->second.id,
                       " was declined while a hold on its account was overdue"));
  if (RefusalHolds(number, decision)) return;
  fail_(absl::StrCat("transaction ", known->second.id, " was refused (",
                     ToAbsl(OutcomeCode(decision.refusal)), ", transfer ", decision.transfer,
                     ") for a reason that was never true"));
}

bool JournalFold::RefusalHolds(TryNo number, const Decision& decision) const {
  const Transfer& transfer = bodies_.at(number.first).transfers[decision.transfer];
  switch (decision.refusal) {
    case Outcome::kSameAccount:
      return transfer.debit_account == transfer.credit_account;
    case Outcome::kInsufficientFunds:
      return LimitCanFail(number, transfer.debit_account, decision.transfer) ||
             (transfer.amount_mode == AmountMode::kUpTo && LimitCanFail(number, transfer.credit_account, 0));
    case Outcome::kCreditLimitExceeded:
      return LimitCanFail(number, transfer.credit_account, decision.transfer);
    case Outcome::kAccountClosed:
    case Outcome::kAccountFrozen:
      return SettingsRefuse(number, transfer, decision.refusal);
    case Outcome::kConditionFailed:
      return ConditionCanFail(number, decision.transfer);
    case Outcome::kPendingExpired:
    case Outcome::kAmountExceedsPending:
      return FollowUpCanFail(number, transfer, decision.refusal);
    case Outcome::kAlreadyResolved:
      return ResolvesHold(transfer.kind) ? FollowUpCanFail(number, transfer, decision.refusal)
                                         : PlanCanFail(number, transfer, decision.refusal);
    case Outcome::kDayIsOver:
      return PlanCanFail(number, transfer, decision.refusal);
    case Outcome::kAlreadyReversed:
    case Outcome::kRefundExceedsPayment:
      return RefundCanFail(number, transfer, decision);
    case Outcome::kPeriodClosed:
      return GateCanRefuse(number, transfer, *decision.figures);
    case Outcome::kSpendingLimitExceeded:
      return SpendingCanFail(number, decision);
    case Outcome::kNotPending:
    case Outcome::kNotPosted:
      return OriginalIsUnfit(transfer);
    case Outcome::kDatedBeforePayment: {
      const auto payment = transfers_.find(transfer.of);
      return payment != transfers_.end() &&
             periods_.days().NamedBy(transfer).value_or(kDateMax) < DateOf(payment->second);
    }
    case Outcome::kCommitted:
    case Outcome::kDebitAccountNotFound:
    case Outcome::kCreditAccountNotFound:
    case Outcome::kAssetMismatch:
    case Outcome::kAmountOverflow:
    case Outcome::kAccountNotEmpty:
    case Outcome::kHeldAsOne:
    case Outcome::kUnexpectedAmount:
    case Outcome::kSharesExceedAmount:
    case Outcome::kAlreadySettled:
      break;  // the clients give no reason for these, or they stand in no log
  }
  return false;
}

// Clients follow up only transfers of the right kind, but some do not wait to hear that those were committed.
bool JournalFold::OriginalIsUnfit(const Transfer& transfer) const {
  const std::string original = transfer.of.substr(0, transfer.of.find('~'));
  return std::ranges::none_of(committed_, [&](const auto& one) { return one.second.id == original; });
}

std::string JournalFold::AccountAtFault(const Transaction& body, const Decision& decision) const {
  const Transfer& transfer = body.transfers[decision.transfer];
  if (decision.refusal == Outcome::kCreditLimitExceeded) return transfer.credit_account;
  if (decision.refusal == Outcome::kConditionFailed && transfer.conditions.size() == 1)
    return transfer.conditions.front().account;
  if (decision.refusal == Outcome::kSpendingLimitExceeded && decision.figures->side.has_value())
    return decision.figures->side == Side::kDebit ? transfer.debit_account : transfer.credit_account;
  if (decision.refusal != Outcome::kInsufficientFunds) return "";
  const bool either = transfer.amount_mode == AmountMode::kUpTo &&
                      SpecOf(transfer.credit_account).limit == LimitRule::kCreditsMustNotExceedDebits;
  return either ? "" : transfer.debit_account;
}

bool JournalFold::FollowUpCanFail(TryNo number, const Transfer& transfer, Outcome refusal) const {
  auto found = follow_up_sights_.find(number);
  if (found == follow_up_sights_.end()) return false;
  const FollowUpSight& sight = found->second;
  if (!sight.hold.has_value()) return false;
  const HoldFold::Hold& hold = *sight.hold;
  const bool over = hold.expires_at != LogTime{} && sight.at >= hold.expires_at;
  if (refusal == Outcome::kPendingExpired) return over;
  if (refusal == Outcome::kAlreadyResolved) return hold.ended.has_value();
  return !hold.ended.has_value() && transfer.amount > hold.remaining;
}

bool JournalFold::SettingsRefuse(TryNo number, const Transfer& transfer, Outcome refusal) const {
  auto refuses = [&](const std::string& account, Frozen side) {
    auto sight = sights_.find({number, account});
    if (sight == sights_.end()) return false;
    const SettingsFold::Era& era = sight->second.account->settings.At(sight->second.at);
    if (!era.certain) return true;
    if (refusal == Outcome::kAccountClosed) return era.settings.closed;
    return era.settings.frozen == side || era.settings.frozen == Frozen::kBoth;
  };
  return refuses(transfer.debit_account, Frozen::kDebits) ||
         refuses(transfer.credit_account, Frozen::kCredits);
}

JournalFold::Balance JournalFold::EffectOn(const std::string& account, BodyNo number, size_t i) const {
  const Transfer& transfer = bodies_.at(number).transfers[i];
  Moved moved{transfer.amount, 0, 0};
  // What takes the amount that is there fails where there is none.
  if (transfer.amount_mode == AmountMode::kUpTo) moved.posted = 1;
  if (transfer.kind == TransferKind::kHold) moved = {0, transfer.amount, 0};
  if (auto known = moved_.find({number, i}); known != moved_.end()) moved = known->second;
  const Amount held = moved.held - moved.released;
  Balance effect;
  if (transfer.debit_account == account) effect = {{moved.posted, 0}, {held, 0}};
  if (transfer.credit_account == account) effect = {{0, moved.posted}, {0, held}};
  return effect;
}

bool JournalFold::ConditionCanFail(TryNo number, uint32_t transfer) const {
  const Transaction& body = bodies_.at(number.first);
  for (const Condition& condition : body.transfers[transfer].conditions) {
    auto sight = sights_.find({number, condition.account});
    if (sight == sights_.end()) continue;
    Balance balance = sight->second.balance;
    for (uint32_t i = 0; i < transfer; ++i) balance.Add(EffectOn(condition.account, number.first, i));
    if (!ConditionHolds(condition, sight->second.account->spec.normal_side, balance)) return true;
  }
  return false;
}

// In some order of what was in doubt when the try was judged and committed in the end.
bool JournalFold::LimitCanFail(TryNo number, const std::string& account, uint32_t transfer) const {
  auto at = sights_.find({number, account});
  if (at == sights_.end()) return false;
  const Sight& sight = at->second;
  const SettingsFold::Era& era = sight.account->settings.At(sight.at);
  if (!era.certain) return true;
  const bool debits = era.settings.limit == LimitRule::kDebitsMustNotExceedCredits;
  Balance sums = sight.balance;
  for (const TryNo& doubt : sight.in_doubt) {
    auto decided = decisions_.find(doubt);
    if (decided == decisions_.end() || decided->second.kind != DecisionKind::kCommitted) continue;
    Balance effect;
    for (size_t i = 0; i < bodies_.at(doubt.first).transfers.size(); ++i)
      effect.Add(EffectOn(account, doubt.first, i));
    // Those that leave the account less than it had.
    const Sums& posted = effect.posted;
    const Amount spent = debits ? posted.debits + effect.held.debits : posted.credits + effect.held.credits;
    const Amount earned = debits ? posted.credits : posted.debits;
    const Amount less = spent - earned;
    if (less != 0 && less >> 127 == 0) sums.Add(effect);
  }
  for (uint32_t i = 0; i <= transfer; ++i) sums.Add(EffectOn(account, number.first, i));
  if (const Transfer& t = bodies_.at(number.first).transfers[transfer];
      t.kind == TransferKind::kReverse && t.amount == 0)
    (t.debit_account == account ? sums.posted.debits : sums.posted.credits) +=
        refunds_.Left(t, ShardOf(account), sight.at);
  return CrossesLimit(era.settings, sums);
}

}  // namespace paxledger::sim
