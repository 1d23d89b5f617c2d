#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "tests/sim/carried.h"
#include "tests/sim/hold_fold.h"
#include "tests/sim/period_fold.h"
#include "tests/sim/plan_fold.h"
#include "tests/sim/refund_fold.h"
#include "tests/sim/settings_fold.h"
#include "tests/sim/spending_fold.h"
#include "txn/shard/command.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {

/// The checker's own books: what the chosen commands of all shards add up to, by other code than the product's. Of the
/// product it takes how an Execute ended; all else follows from the logs:
///   - decisions on one try never differ, wherever they are written
///   - an id has an effect at most once in each shard, and at most one body of it has any
///   - no limit is crossed after any transfer, with what is pending counted, and none moves money that conditions or a frozen or
///     closed account keep from it; what needs the exact value of an account finds it unchanged (rules 6, 14, 15)
///   - holds and reversals are as tests/sim/hold_fold says; refunds, plans, periods and limits on spending as their folds do
///   - nothing that is dated into a closed period is committed with a vote from behind a gate
///   - a transaction is committed at the latest of its votes (rule 9)
///   - in the end a transaction has its effect on all of its accounts or on none, and every refusal was true: the rule was
///     broken in some order of what was then in doubt
/// Owns:    a copy of all that was done, for the check of serializability at the end.
class JournalFold {
 public:
  using Fail = std::function<void(std::string what)>;
  /// How the product says that an Execute ended in the entry at `index`; nullopt: not there.
  using Claim = std::function<std::optional<Decision>(const Try& of, LogIndex index)>;
  struct Sums {
    Amount debits = 0;
    Amount credits = 0;
    void Add(const Sums& other) {
      debits += other.debits;
      credits += other.credits;
    }
    friend bool operator==(const Sums&, const Sums&) = default;
  };
  /// Pending sums count modulo 2^128.
  struct Balance {
    Sums posted;
    Sums held;
    void Add(const Balance& other) {
      posted.Add(other.posted);
      held.Add(other.held);
    }
    friend bool operator==(const Balance&, const Balance&) = default;
  };
  /// A transaction body, by number.
  using BodyNo = uint32_t;
  /// What a transaction did to an account. Positions count the commands of the account's shard log.
  struct Effect {
    BodyNo of = 0;
    int64_t voted = 0;
    int64_t done = 0;
    Sums sums;  // posted
  };
  struct Committed {
    std::string id;
    Digest digest;
    uint32_t attempt = 1;
    LogTime at;
    Amount amount = 0;  // where the body does not say it
  };

  /// `ledger`: the only one in use, as the books call it.
  JournalFold(uint32_t shards, Fail fail, std::string ledger = "main")
      : shards_(shards),
        ledger_(std::move(ledger)),
        books_(shards),
        fail_(std::move(fail)),
        holds_([this](std::string what) { fail_(std::move(what)); }),
        periods_(shards, ShardOfRules(ledger_, shards)) {}
  JournalFold(const JournalFold&) = delete;
  JournalFold& operator=(const JournalFold&) = delete;

  /// The next entry of the shard's log begins: reckons its timestamp (rule 9). Without it no time is checked.
  void BeginEntry(ShardId shard, int64_t stamp_us, const std::vector<TxnCommand>& commands,
                  uint32_t level = 1);
  /// Takes in the next command of the shard's log.
  void Add(ShardId shard, LogIndex index, const TxnCommand& command, const Claim& claim);

  /// What is on the account up to here; nullptr: it was not opened.
  const Balance* BalanceOf(const std::string& account) const;
  /// The sum over all accounts of the shard but the clearing ones, and those, by counterpart.
  const Balance& SumOf(ShardId shard) const { return books_[shard.value].all; }
  const std::map<uint32_t, Balance>& ClearingOf(ShardId shard) const { return books_[shard.value].clearing; }
  /// Accounts whose settings may have changed since they were told; and what they are now.
  const std::set<std::string>& unsettled(ShardId shard) const { return books_[shard.value].unsettled; }
  void Settle(ShardId shard, const std::string& account, const Account& now);
  /// nullptr: it was not opened.
  const SettingsFold* SettingsOfAccount(const std::string& account) const;
  const HoldFold& holds() const { return holds_; }
  /// nullptr: no log held it up to here.
  const Transaction* BodyOf(const Try& of) const;
  /// By account, in the order of its log.
  const std::map<std::string, std::vector<Effect>>& effects() const { return effects_; }
  /// Whatever had an effect somewhere.
  const std::map<BodyNo, Committed>& committed() const { return committed_; }

  const Transaction& BodyOf(BodyNo number) const { return bodies_.at(number); }
  std::vector<std::string> Accounts() const;
  /// As it was opened.
  const AccountSpec& SpecOf(const std::string& account) const { return accounts_.at(account).spec; }

  /// What orders a line of the account among those of its commit time (transactions.md rule 20): the position of its vote, or 0 for a
  /// line from before level 7.
  int64_t OrderOf(const std::string& account, const Effect& effect) const;
  /// The side whose lines a statement lists last, because the transaction would otherwise seem to pass the account's limit.
  std::optional<Side> DeferredSide(const std::string& account, const Transaction& body) const;
  /// Whether the shard followed level 7 at that time.
  bool IsStrict(ShardId shard, LogTime at) const { return at >= books_[shard.value].strict_since; }
  bool any_strict() const {
    return std::ranges::any_of(books_,
                               [](const ShardBooks& books) { return books.clock >= books.strict_since; });
  }

  // Where the ledger has rules.
  const PeriodFold& periods() const { return periods_; }
  const PlanFold& plans() const { return plans_; }
  /// By id, as the shards of their debit accounts carried them out.
  const std::map<std::string, Carried>& transfers() const { return transfers_; }
  Date DateOf(const Carried& carried) const;
  struct Refusal {
    const Transaction* body;
    bool known_at_home;     // false: it was decided without its body there
    std::string account{};  // whose balance declined it; empty: none did, or it is not certain which
    int64_t voted = 0;      // in the log of that account
  };
  std::vector<Refusal> Refusals() const;

  /// When nothing is in doubt any more.
  void CheckEnd() const;

 private:
  using TryNo = std::pair<BodyNo, uint32_t>;  // with the attempt
  struct AccountFacts {
    AccountSpec spec;
    Balance balance;
    std::set<TryNo> in_doubt;
    SettingsFold settings;
    SpendingFold spending{};
  };
  /// An account as a Prepare or Execute found it.
  struct Sight {
    const AccountFacts* account;
    int64_t at;
    Balance balance;
    std::vector<TryNo> in_doubt;
  };
  /// A hold as its arbiter found it.
  struct FollowUpSight {
    std::optional<HoldFold::Hold> hold;
    LogTime at;
  };
  struct ShardBooks {
    int64_t commands = 0;
    LogTime clock;
    LogTime strict_since{INT64_MAX};
    uint32_t level = 1;
    std::vector<Moment> entries;  // each with the position before its first command
    std::map<TryNo, Moment> prepared;
    std::set<TryNo> resolved;            // before any Prepare
    std::map<std::string, BodyNo> done;  // by id
    Balance all;
    std::map<uint32_t, Balance> clearing;
    std::set<std::string> unsettled;
  };
  BodyNo NumberOf(const Try& of);
  void Begin(ShardId shard, const Try& of, const Transaction& body);
  void Execute(ShardId shard, LogIndex index, const ExecuteCommand& command, const Claim& claim);
  void Finish(ShardId shard, LogIndex index, const FinishCommand& command);
  void Note(LogIndex index, const Try& of, const Decision& decision);
  void Post(ShardId shard, LogIndex index, const Try& of, const Moment& voted, const Decision& decision);
  /// What the transfer does, by the shard's own books.
  Moved Carry(ShardId shard, BodyNo number, size_t transfer, const Moment& voted, Amount decided);
  void PostTo(ShardId shard, const std::string& account, const Balance& moved);
  void CheckLimit(ShardId shard, LogIndex index, const std::string& account) const;
  void CheckExact(BodyNo number, uint32_t attempt, ShardId shard);
  void CheckConditions(ShardId shard, const std::string& by, const Transfer& transfer);
  void Leave(ShardId shard, TryNo number);
  void CheckAtomicity(BodyNo number, const Committed& transaction) const;
  void CheckTime(BodyNo number, const Committed& transaction) const;
  void CheckSettings() const;
  void CheckFollowUpsFollow() const;
  void CheckRefusal(TryNo number, const Decision& decision) const;
  bool RefusalHolds(TryNo number, const Decision& decision) const;
  bool FollowUpCanFail(TryNo number, const Transfer& transfer, Outcome refusal) const;
  bool OriginalIsUnfit(const Transfer& transfer) const;
  std::string AccountAtFault(const Transaction& body, const Decision& decision) const;
  bool SettingsRefuse(TryNo number, const Transfer& transfer, Outcome refusal) const;
  bool ConditionCanFail(TryNo number, uint32_t transfer) const;
  bool LimitCanFail(TryNo number, const std::string& account, uint32_t transfer) const;
  /// What the transfer did to the account, if it did anything; else what it would do.
  Balance EffectOn(const std::string& account, BodyNo number, size_t transfer) const;
  ShardId ShardOf(const std::string& account) const;

  // tests/sim/journal_fold_days.cc
  void Complain(std::string wrong) const;
  void CheckGate(ShardId shard, const Transaction& body, const Moment& voted) const;
  void Keep(const Carried& carried);
  void KeepRefusal(ShardId shard, const Try& of, const Decision& decision);
  void CheckDays() const;
  /// In the account's shard; nullptr: there was none.
  const Moment* VoteOn(TryNo number, const std::string& account) const;
  bool RefundCanFail(TryNo number, const Transfer& refund, const Decision& decision) const;
  bool PlanCanFail(TryNo number, const Transfer& transfer, Outcome refusal) const;
  bool GateCanRefuse(TryNo number, const Transfer& transfer, const RefusalFigures& figures) const;
  bool SpendingCanFail(TryNo number, const Decision& decision) const;

  uint32_t shards_;
  std::string ledger_;
  std::vector<ShardBooks> books_;
  Fail fail_;
  HoldFold holds_;
  PeriodFold periods_;
  PlanFold plans_;
  RefundFold refunds_;
  std::set<std::string> in_parts_;  // payments of which a part was refunded
  std::map<std::string, Carried> transfers_;
  std::map<std::string, AccountFacts> accounts_;
  std::map<std::pair<std::string, Digest>, BodyNo> numbers_;
  std::map<BodyNo, Transaction> bodies_;
  /// The attempts of a derived transaction can have different transfers. `bodies_` gets those of the attempt that ends it.
  std::map<TryNo, Transaction> expansions_;
  std::set<std::pair<std::string, ShardId>> netted_refunds_;
  std::map<TryNo, Decision> decisions_;
  std::map<std::pair<TryNo, std::string>, Sight> sights_;  // by try and account
  std::map<TryNo, FollowUpSight> follow_up_sights_;
  std::set<TryNo> met_overdue_hold_;  // on the debit account of their first transfer
  /// By the last command that the shard voted on. The digest does not cover it, so two senders of one body can differ.
  std::map<std::pair<BodyNo, ShardId>, bool> ignores_expiry_;
  std::map<std::string, std::vector<Effect>> effects_;
  std::map<BodyNo, Committed> committed_;
  std::map<std::pair<BodyNo, size_t>, Moved> moved_;  // by transfer
  std::set<BodyNo> at_a_limit_;                       // whose accounts could not have borne more
};

/// Where doors keep keys, approvals and notes of access. The fold passes over what happens there.
bool IsBookOfTheDoor(std::string_view ledger);

/// The rules of accounts, again.
bool CrossesLimit(const AccountSettings& settings, const JournalFold::Balance& balance);
bool ConditionHolds(const Condition& condition, Side normal_side, const JournalFold::Balance& balance);
std::string NameOfTransfer(const Transaction& body, size_t transfer);
/// Of the transfers and conditions of `body`, each once.
std::vector<std::string> AccountsOf(const Transaction& body);

}  // namespace paxledger::sim
