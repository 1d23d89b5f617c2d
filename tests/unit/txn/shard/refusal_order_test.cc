// The order of the rules is part of the contract (ledger/outcome.h): of any two that one transfer breaks, the first names the
// outcome. Every pair is broken that can be; the others are listed with the reason why not.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/checks.h"
#include "ledger/outcome.h"
#include "tests/unit/txn/shard/test_shards.h"

namespace paxledger {
namespace {

constexpr Amount kAmount = 1000;
constexpr Amount kHeld = 60;
constexpr int64_t kTimeoutUs = 1'000'000;

/// A transfer that is about to be sent, and accounts as it will meet them. They may have seen much, and are empty.
class Situation {
 public:
  Situation(uint32_t shards, TransferKind kind) : shards_(shards) {
    for (const std::string& account : {payer_, payee_, bank_, savings()}) Open(account, "USD/2");
    Open(euros(), "EUR/2");
    transfer = Pay("sent", payer_, payee_, kAmount).transfers.front();
    transfer.kind = kind;
  }

  bool ResolvesAHold() const { return ResolvesHold(transfer.kind); }
  bool IsExact() const { return !ResolvesAHold() && transfer.amount_mode == AmountMode::kExact; }
  bool HasOneAccount() const { return transfer.debit_account == transfer.credit_account; }
  const Account* Debit() { return shards_.Find(transfer.debit_account); }
  const Account* Credit() { return shards_.Find(transfer.credit_account); }
  /// What became of the transfer that this one follows up, as its arbiter knows it (transactions.md rules 12 and 13).
  std::optional<FollowUp> Followed() {
    const bool reverses = transfer.kind == TransferKind::kReverse;
    TestShard& arbiter = shards_.Of(reverses ? transfer.credit_account : transfer.debit_account);
    return arbiter.machine->FindFollowUp({"main", transfer.of}).follow_up;
  }
  bool IsHeld() {
    const std::optional<FollowUp> followed = Followed();
    return ResolvesAHold() && followed.has_value() && followed->status == FollowUpStatus::kHeld;
  }
  int64_t now_us() const { return now_us_; }

  // What leads to a refusal. Where an earlier step forbids it, nothing happens.
  void Change(const std::string& account, void (*change)(AccountSettings&)) {
    const Account* found = shards_.Find(account);
    if (found == nullptr) return;
    AccountSettings settings = SettingsOf(*found);
    change(settings);
    const LogTime gate_until{now_us_ + kTimeoutUs};  // a close is valid only until then
    shards_.Of(account).Apply({ChangeAccountCommand{{"main", account}, found->version, settings, gate_until}},
                              now_us_);
  }
  /// So much passes through the account that `kAmount` more is too much, and little is not.
  void FillUp(const std::string& account) {
    for (Amount amount : {kTransferAmountMax, kTransferAmountMax - kAmount / 2}) {
      Commit(Pay("", bank_, account, amount));
      Commit(Pay("", account, bank_, amount));
    }
  }
  /// The transfer is to end a hold between its accounts.
  void Hold(TransferKind next) {
    Transaction hold = Pay("", transfer.debit_account, transfer.credit_account, kHeld);
    hold.transfers.front().kind = TransferKind::kHold;
    hold.transfers.front().timeout_us = kTimeoutUs;
    Follow(next, Commit(std::move(hold)), 0);
  }
  void Void() { Commit(FollowUpOf(TransferKind::kVoid, transfer.of, 0)); }
  void Wait() { now_us_ += 2 * kTimeoutUs; }
  /// The transfer is to reverse one that was reversed before.
  void Reverse() {
    const std::string paid = Commit(Pay("", transfer.credit_account, transfer.debit_account, 1));
    Commit(FollowUpOf(TransferKind::kReverse, paid, 1));
    Follow(TransferKind::kReverse, paid, kAmount);
  }
  void Follow(TransferKind kind, std::string of, Amount amount) {
    transfer.kind = kind;
    transfer.of = std::move(of);
    transfer.amount = amount;
    transfer.amount_mode = AmountMode::kExact;
  }

  /// The code that the client gets.
  std::string Send() {
    const Decision decision = shards_.Run({"main", "sent", {transfer}}, now_us_);
    if (decision.kind == DecisionKind::kAborted) return "blocked";
    return std::string(OutcomeCode(decision.refusal));
  }

  std::string no_payer() const { return On(0, "no-payer"); }
  std::string no_payee() const { return On(1, "no-payee"); }
  std::string euros() const { return On(1, "euros"); }
  std::string savings() const { return On(1, "savings"); }

  Transfer transfer;

 private:
  /// With two shards the transfer is between them.
  std::string On(uint32_t shard, const std::string& stem) const {
    return AccountOn(ShardId{shard % shards_.count()}, shards_.count(), stem);
  }
  void Open(const std::string& account, std::string asset) {
    shards_.Of(account).Apply({paxledger::Open(account, Unlimited(std::move(asset)))}, now_us_);
  }
  Transaction FollowUpOf(TransferKind kind, std::string of, Amount amount) const {
    Transaction next = Pay("", transfer.debit_account, transfer.credit_account, amount);
    next.transfers.front().kind = kind;
    next.transfers.front().of = std::move(of);
    return next;
  }
  /// Its id.
  std::string Commit(Transaction body) {
    body.id = body.transfers.front().id = "before-" + std::to_string(++commits_);
    shards_.Run(body, now_us_);
    return body.id;
  }

  TestShards shards_;
  const std::string payer_ = On(0, "payer");
  const std::string payee_ = On(1, "payee");
  const std::string bank_ = On(0, "bank");
  int commits_ = 0;
  int64_t now_us_ = 1'000;
};

struct Rule {
  Outcome refusal;
  /// By the words of the rule, whatever others are broken.
  bool (*is_broken)(Situation&);
  std::vector<void (*)(Situation&)> ways;
};

void Close(AccountSettings& settings) { settings.closed = true; }
void Freeze(AccountSettings& settings) { settings.frozen = Frozen::kBoth; }
void LimitDebits(AccountSettings& settings) { settings.limit = LimitRule::kDebitsMustNotExceedCredits; }
void LimitCredits(AccountSettings& settings) { settings.limit = LimitRule::kCreditsMustNotExceedDebits; }

using S = Situation;

/// In their order.
const std::vector<Rule> kRules = {
    {Outcome::kSameAccount,
     [](S& s) { return !s.ResolvesAHold() && s.HasOneAccount(); },
     {[](S& s) { s.transfer.credit_account = s.transfer.debit_account; },
      [](S& s) { s.transfer.debit_account = s.transfer.credit_account; }}},
    {Outcome::kDebitAccountNotFound,
     [](S& s) { return !s.ResolvesAHold() && s.Debit() == nullptr; },
     {[](S& s) { s.transfer.debit_account = s.no_payer(); }}},
    {Outcome::kCreditAccountNotFound,
     [](S& s) { return !s.ResolvesAHold() && s.Credit() == nullptr; },
     {[](S& s) { s.transfer.credit_account = s.no_payee(); }}},
    {Outcome::kAssetMismatch,
     [](S& s) {
       if (s.ResolvesAHold()) return false;
       const Account* debit = s.Debit();
       const Account* credit = s.Credit();
       const std::string& named = s.transfer.asset;
       const bool differ = debit != nullptr && credit != nullptr && debit->spec.asset != credit->spec.asset;
       return differ || (!named.empty() && ((debit != nullptr && debit->spec.asset != named) ||
                                            (credit != nullptr && credit->spec.asset != named)));
     },
     {[](S& s) { s.transfer.asset = "EUR/2"; }, [](S& s) { s.transfer.credit_account = s.euros(); }}},
    {Outcome::kAccountClosed,
     [](S& s) {
       return !s.ResolvesAHold() &&
              ((s.Debit() != nullptr && s.Debit()->closed) || (s.Credit() != nullptr && s.Credit()->closed));
     },
     {[](S& s) { s.Change(s.transfer.debit_account, Close); },
      [](S& s) { s.Change(s.transfer.credit_account, Close); }}},
    {Outcome::kAccountFrozen,
     [](S& s) {
       return s.transfer.kind != TransferKind::kVoid &&
              ((s.Debit() != nullptr && IsFrozen(*s.Debit(), Side::kDebit)) ||
               (s.Credit() != nullptr && IsFrozen(*s.Credit(), Side::kCredit)));
     },
     {[](S& s) { s.Change(s.transfer.debit_account, Freeze); },
      [](S& s) { s.Change(s.transfer.credit_account, Freeze); }}},
    {Outcome::kNotPending,
     [](S& s) { return s.ResolvesAHold() && !s.Followed().has_value(); },
     {[](S& s) { s.Follow(TransferKind::kPost, "nothing", 0); },
      [](S& s) { s.Follow(TransferKind::kVoid, "nothing", 0); }}},
    {Outcome::kPendingExpired,
     [](S& s) { return s.IsHeld() && s.Followed()->expires_at.value <= s.now_us(); },
     {[](S& s) {
        s.Hold(TransferKind::kPost);
        s.Wait();
      },
      [](S& s) {
        s.Hold(TransferKind::kVoid);
        s.Wait();
      }}},
    {Outcome::kAmountExceedsPending,
     [](S& s) {
       return s.transfer.kind == TransferKind::kPost && s.IsHeld() &&
              s.transfer.amount > s.Followed()->remaining;
     },
     {[](S& s) {
       if (!s.IsHeld()) s.Hold(TransferKind::kPost);
       s.transfer.amount = kHeld + 1;
     }}},
    {Outcome::kConditionFailed,
     [](S& s) { return !FollowsUp(s.transfer.kind) && !s.transfer.conditions.empty(); },
     {[](S& s) {
       s.transfer.conditions = {{s.savings(), BalanceKind::kAvailable, Comparison::kAtLeast, 1}};
     }}},
    {Outcome::kInsufficientFunds,
     [](S& s) {
       return !s.ResolvesAHold() && !s.HasOneAccount() && s.Debit() != nullptr &&
              s.Debit()->spec.limit == LimitRule::kDebitsMustNotExceedCredits;
     },
     {[](S& s) { s.Change(s.transfer.debit_account, LimitDebits); },
      [](S& s) {
        s.Change(s.transfer.debit_account, LimitDebits);
        s.transfer.kind = TransferKind::kMove;
        s.transfer.amount_mode = AmountMode::kUpTo;
      }}},
    {Outcome::kCreditLimitExceeded,
     [](S& s) {
       return s.IsExact() && !s.HasOneAccount() && s.Credit() != nullptr &&
              s.Credit()->spec.limit == LimitRule::kCreditsMustNotExceedDebits;
     },
     {[](S& s) { s.Change(s.transfer.credit_account, LimitCredits); }}},
    {Outcome::kAmountOverflow,
     [](S& s) {
       constexpr Amount kMost = ~Amount{0} - kAmount;
       return s.IsExact() && ((s.Debit() != nullptr && s.Debit()->totals.debits_posted > kMost) ||
                              (s.Credit() != nullptr && s.Credit()->totals.credits_posted > kMost));
     },
     {[](S& s) { s.FillUp(s.transfer.debit_account); }, [](S& s) { s.FillUp(s.transfer.credit_account); }}},
    {Outcome::kAlreadyResolved,
     [](S& s) {
       const std::optional<FollowUp> followed = s.Followed();
       return s.ResolvesAHold() && followed.has_value() && followed->status == FollowUpStatus::kVoided;
     },
     {[](S& s) {
        s.Hold(TransferKind::kPost);
        s.Void();
      },
      [](S& s) {
        s.Hold(TransferKind::kVoid);
        s.Void();
      }}},
    {Outcome::kAlreadyReversed,
     [](S& s) { return s.transfer.kind == TransferKind::kReverse && s.Followed().has_value(); },
     {[](S& s) { s.Reverse(); }}},
};

struct Impossible {
  std::vector<Outcome> one;
  std::vector<Outcome> other;
  const char* why;
};

const std::vector<Impossible>& ImpossiblePairs() {
  using enum Outcome;
  static const std::vector<Outcome> kOfHolds = {kNotPending, kPendingExpired, kAmountExceedsPending,
                                                kAlreadyResolved};
  static const std::vector<Outcome> kOfMoves = {
      kSameAccount,     kDebitAccountNotFound, kCreditAccountNotFound, kAssetMismatch, kAccountClosed,
      kConditionFailed, kInsufficientFunds,    kCreditLimitExceeded,   kAmountOverflow};
  static const std::vector<Outcome> kOfTransfers = [] {
    std::vector<Outcome> all = {kAccountFrozen, kAlreadyReversed};
    all.insert(all.end(), kOfHolds.begin(), kOfHolds.end());
    all.insert(all.end(), kOfMoves.begin(), kOfMoves.end());
    return all;
  }();
  static const std::vector<Impossible> kPairs = {
      {{kAccountNotEmpty}, kOfTransfers, "it refuses a change of an account, never a transfer"},
      {{kNotPosted}, kOfTransfers, "the gateway says it of the original's record, and sends no transfer"},
      {{kNotPosted}, {kAccountNotEmpty}, "neither is said of a transfer"},
      {kOfHolds, kOfMoves, "the hold was judged by these when it was made, and its end is not"},
      {kOfHolds, {kAlreadyReversed}, "what ends a hold reverses nothing"},
      {{kNotPending}, {kPendingExpired, kAmountExceedsPending, kAlreadyResolved}, "there is no hold"},
      {{kAlreadyResolved}, {kPendingExpired, kAmountExceedsPending}, "nothing is held any more"},
      {{kAlreadyReversed}, {kConditionFailed}, "a reversal has no conditions"},
      {{kSameAccount}, {kInsufficientFunds, kCreditLimitExceeded}, "what the account gives it also gets"},
      {{kDebitAccountNotFound}, {kInsufficientFunds}, "there is no account that could lack them"},
      {{kCreditAccountNotFound}, {kCreditLimitExceeded}, "there is no account that could have a limit"},
  };
  return kPairs;
}

/// How often the pair is listed.
size_t TimesExcluded(Outcome a, Outcome b) {
  auto has = [](const std::vector<Outcome>& list, Outcome rule) {
    return std::ranges::count(list, rule) > 0;
  };
  return static_cast<size_t>(std::ranges::count_if(ImpossiblePairs(), [&](const Impossible& pair) {
    return (has(pair.one, a) && has(pair.other, b)) || (has(pair.one, b) && has(pair.other, a));
  }));
}

std::vector<Outcome> BrokenRules(Situation& situation) {
  std::vector<Outcome> broken;
  for (const Rule& rule : kRules) {
    if (rule.is_broken(situation)) broken.push_back(rule.refusal);
  }
  return broken;
}

/// On how many shards, and what kind of transfer it is where the rules leave that open.
class RefusalOrder : public testing::TestWithParam<std::pair<uint32_t, TransferKind>> {
 protected:
  static Situation Fresh() { return {GetParam().first, GetParam().second}; }
  /// Breaks both rules in every way there is, and sends the transfer; returns in how many ways both were broken.
  static int SendAll(const Rule& first, const Rule& second) {
    int sent = 0;
    for (auto* break_first : first.ways) {
      for (auto* break_second : second.ways) {
        // What was frozen holds nothing, what is held is not closed, and so on: one order may do what the other cannot.
        for (auto [one, other] :
             {std::pair(break_first, break_second), std::pair(break_second, break_first)}) {
          Situation situation = Fresh();
          one(situation);
          other(situation);
          const std::vector<Outcome> broken = BrokenRules(situation);
          const bool both = !broken.empty() && broken.front() == first.refusal &&
                            std::ranges::count(broken, second.refusal) > 0;
          if (!both) continue;
          ++sent;
          EXPECT_EQ(situation.Send(), OutcomeCode(first.refusal))
              << "and not " << OutcomeCode(second.refusal);
        }
      }
    }
    return sent;
  }
};

TEST_P(RefusalOrder, ARuleThatIsBrokenAloneIsNamed) {
  EXPECT_EQ(Fresh().Send(), "committed");
  for (const Rule& rule : kRules) {
    for (auto* break_rule : rule.ways) {
      Situation situation = Fresh();
      break_rule(situation);
      EXPECT_EQ(BrokenRules(situation), std::vector{rule.refusal}) << OutcomeCode(rule.refusal);
      EXPECT_EQ(situation.Send(), OutcomeCode(rule.refusal));
    }
  }
}

TEST_P(RefusalOrder, OfAnyTwoBrokenRulesTheFirstIsNamed) {
  std::vector<Outcome> refusals;
  // Those of refunds in parts, periods, limits and plans come after all of these: corrections_core_test.cc.
  for (uint8_t number = 1; number <= static_cast<uint8_t>(Outcome::kNotPosted); ++number)
    refusals.push_back(*OutcomeFromNumber(number));
  auto rule_of = [](Outcome refusal) { return std::ranges::find(kRules, refusal, &Rule::refusal); };
  for (size_t a = 0; a < refusals.size(); ++a) {
    for (size_t b = a + 1; b < refusals.size(); ++b) {
      const auto first = rule_of(refusals[a]);
      const auto second = rule_of(refusals[b]);
      const bool broken = first != kRules.end() && second != kRules.end() && SendAll(*first, *second) > 0;
      EXPECT_EQ(TimesExcluded(refusals[a], refusals[b]), broken ? 0u : 1u)
          << OutcomeCode(refusals[a]) << " and " << OutcomeCode(refusals[b])
          << (broken ? " can both be broken" : " were not both broken; say once why they cannot be");
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Transfers, RefusalOrder,
                         testing::Values(std::pair(1u, TransferKind::kMove),
                                         std::pair(1u, TransferKind::kHold),
                                         std::pair(2u, TransferKind::kMove),
                                         std::pair(2u, TransferKind::kHold)),
                         [](const auto& info) {
                           return std::string(info.param.second == TransferKind::kMove ? "Moves" : "Holds") +
                                  (info.param.first == 1 ? "OnOneShard" : "BetweenTwoShards");
                         });

}  // namespace
}  // namespace paxledger
