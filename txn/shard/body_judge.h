#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "txn/shard/command_resolver.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/shard_state.h"
#include "txn/shard/tables/account_cache.h"
#include "txn/shard/tables/follow_up_table.h"
#include "txn/shard/tables/try_table.h"

namespace paxledger {

/// By the ledger key of an account, and its side.
using SumsBySide = std::map<std::pair<std::string, Side>, WideAmount>;

/// What a shard thinks of a body.
struct Verdict {
  VoteKind kind = VoteKind::kPrepared;  // or kRefused, kBlocked
  Outcome refusal = Outcome::kCommitted;
  uint32_t transfer = 0;  // kRefused: that breaks the rule
  // kBlocked: what is in doubt on these accounts is in the way, and these tries.
  std::vector<CachedAccount*> blocked_on;
  std::vector<const OpenTry*> blocked_by;
  Amount amount = 0;      // kPrepared: see Vote
  Uint128 expansion = 0;  // see Vote
  /// kPrepared, of transfers that change holds: what each does to its accounts. `counts_at` is the hold's FollowUp::counted_at.
  std::vector<Leg> changes;
  /// kPrepared, of legs that are held as one: how the pending total of one side of an account changes.
  struct NetChange {
    CachedAccount* account = nullptr;
    Side side = Side::kDebit;
    Amount held = 0;
    Amount released = 0;
  };
  std::vector<NetChange> nets;
  std::vector<Claim> claims;                      // of what is followed up, and of a plan; see OpenTry
  Boxed<RefusalFigures> figures;                  // kRefused
  std::optional<SumsBySide> covered;              // BodyJudge::StillCovered, once a leg has needed it
  std::map<const CachedAccount*, OwnLegs> whole;  // what all transfers do to each account, likewise

  /// `by`: null where waiting for nobody in particular may help.
  void Block(const OpenTry* by) {
    kind = VoteKind::kBlocked;
    if (by != nullptr) blocked_by.push_back(by);
  }
  void BlockOn(CachedAccount* account) {
    kind = VoteKind::kBlocked;
    blocked_on.push_back(account);
  }
};

/// Judges the transfers of a transaction over the accounts of one shard, and says what they do to them
/// (transactions.md rules 6, 8, 12, 13, 15).
/// Owns:    scratch room. Borrows the state.
/// Threads: the node's strand.
class BodyJudge {
 public:
  explicit BodyJudge(ShardState& state) : state_(state) {}

  /// Finds the accounts of the body of `command`, which the functions below are then about; false: it is not for this shard, or
  /// not for these participants.
  bool Locate(const ResolvedCommand& resolved);
  /// `at`: the timestamp of the entry.
  Verdict Judge(const CommandView& command, LogTime at);
  /// Gives `booking` the legs of a body that was judged kPrepared, and the claims of its holds; moves the windows on that they count in.
  void Reserve(const CommandView& command, const Verdict& verdict, LogTime at, Booking* booking);

 private:
  /// A side of a transfer, and where its account lives.
  struct SideAt {
    ShardId shard;
    CachedAccount* account = nullptr;  // nullptr: elsewhere, or not found
    std::string_view key{};
  };
  struct TransferAt {
    SideAt debit;
    SideAt credit;
    const SideAt& On(Side side) const { return side == Side::kDebit ? debit : credit; }
  };
  struct ConditionAt {
    size_t transfer;
    const ConditionView* condition;
    SideAt side;
  };

  SideAt LocateSide(const ResolvedAccount& account);
  bool Here(const SideAt& side) const { return side.shard == state_.shard; }
  /// A spending window of the body needs a sum over archived lines that the log does not have.
  bool LacksLineSums() const;
  bool Kept(const CachedAccount& account) const;
  Judgement JudgeConditions(size_t transfer, Verdict* verdict);
  void JudgeTransfers(const CommandView& command, Verdict* verdict);
  /// With the earlier transfers of the transaction counted.
  LocalTransfer Localize(const CommandView& command, size_t i) const;
  void JudgeOne(const CommandView& command, size_t i, Amount amount, Verdict* verdict);
  /// Of a transfer that is alone and takes what is there.
  void FindRoom(const CommandView& command, Verdict* verdict);
  void ForgetOwnLegs();
  /// What transfer `i` does to its debit account.
  static Leg LegOf(const CommandView& command, size_t i, const Verdict& verdict);
  /// Returns Leg::counts_at for one side of the transfer.
  LogTime Count(const TransferView& transfer, const SideAt& side, Side of, const Leg& leg, LogTime at);
  static void FundFromEarlierLegs(Booking* booking);
  /// Of a hold or a plan.
  Claim ClaimOfOwn(const CommandView& command, size_t i) const;
  Claim ClaimOfHold(const CommandView& command, size_t i, LogTime at) const;

  // follow_up_judge.cc
  void JudgeHoldChanges(const CommandView& command, Verdict* verdict);
  void JudgeHoldChange(const CommandView& command, size_t i, Verdict* verdict);
  Claim ClaimOfChange(const CommandView& command, size_t i, const FollowUp& hold, const Leg& change) const;
  /// The hold that transfer `i` may change; nullopt: `verdict` says why not, or no account of it is here.
  std::optional<FollowUp> FindOpenHold(const CommandView& command, size_t i, Verdict* verdict);
  /// Whether this shard has the row of the payment that transfer `i` refunds, or makes refundable again.
  bool KeepsPaymentRow(const CommandView& command, size_t i) const;
  /// Whether the debit account of the payment that a refund or its undoing concerns is on this shard.
  bool DecidesForPayment(const CommandView& command, size_t i) const;
  /// Claims the payment that transfer `i` makes `amount` refundable again of.
  /// `backdated`: see JudgeRefundDate.
  void ClaimRestored(const CommandView& command, size_t i, Amount amount, Verdict* verdict,
                     Amount backdated = 0);
  /// False: the hold's source may not pay `increase` more.
  bool JudgeSource(const CommandView& command, size_t i, const FollowUp& hold, Amount increase,
                   Verdict* verdict);
  /// A time in the business day of transfer `i`.
  LogTime DatedAt(const CommandView& command, size_t i) const;
  /// What a refund of `amount` takes of the payment's UndoneRefund::room. nullopt: it does not fit, and `verdict` says so.
  std::optional<Amount> JudgeRefundDate(const CommandView& command, size_t i, Amount amount,
                                        Verdict* verdict);
  void JudgeReversal(const CommandView& command, Verdict* verdict);
  /// What the part moves; nullopt: `verdict` says why there is no more to judge.
  std::optional<Amount> ClaimPart(const CommandView& command, size_t i, Verdict* verdict);
  /// True: the transfer of that key is in doubt here, or something that follows it up.
  bool BlockByClaimantOrOwn(const std::string& key, Verdict* verdict) const;

  // order_judge.cc
  /// False: the state is not the one that the derived body was computed from, or may not stay so.
  bool JudgeGuards(const CommandView& command, Verdict* verdict);
  /// Checks the balance limits of legs that are held as one, on each account's net.
  void JudgeNets(const CommandView& command, Verdict* verdict);
  /// Whether a transfer that the limit on `side` does not allow with `own` is excused by the rest of its transaction (rule 8).
  bool PassesOnNet(const CommandView& command, CachedAccount* account, const OwnLegs& own, Side side,
                   Verdict* verdict);
  /// Blocks a body that would move more than Submission::max_amount.
  void JudgeMaxAmount(const CommandView& command, Verdict* verdict) const;
  struct AccountFlow;
  std::vector<AccountFlow> FlowsOf(const CommandView& command, const Verdict& verdict);
  void JudgeNet(const CommandView& command, const AccountFlow& flow, Side side, Verdict* verdict);
  /// Gives `booking`, which has its netted legs, the changes of the pending totals.
  void ReserveNets(const Verdict& verdict, Booking* booking) const;

  // settlement_judge.cc
  void JudgeSettlement(const CommandView& command, Verdict* verdict);
  /// Blocks a settlement that was not calculated from the account as it is. False: its cut-off is not later than the account's last.
  bool JudgeSettledAccount(const TransferView& settlement, CachedAccount* account, Verdict* verdict);
  /// Transfer `i` is a settlement or follows one, and does `leg` to each of its accounts.
  void ReserveSettlement(const CommandView& command, size_t i, const Leg& leg, Booking* booking) const;

  // overdue_judge.cc
  /// Blocks a verdict that a hold may have caused which has timed out, and is still open (rule 23).
  void JudgeOverdueHolds(const CommandView& command, Verdict* verdict);
  /// The sides of accounts whose holds the verdict depends on.
  std::vector<std::pair<const CachedAccount*, Side>> SidesThatCount(const CommandView& command,
                                                                    const Verdict& verdict) const;

  // opening_judge.cc
  /// Gives the sides whose accounts are missing here those that the body opens. False: a try in doubt may open one of them.
  bool FindOpenings(const CommandView& command, Verdict* verdict);

  // plan_judge.cc
  void JudgePlan(const CommandView& command, Verdict* verdict);
  /// False: `verdict` says why there is no more to judge.
  bool ClaimPlan(const CommandView& command, Verdict* verdict);

  // bounds_judge.cc. False: refused. `Refuse` and `JudgeSpendingOf` come before the transfer is among its accounts' own legs.
  void Refuse(const CommandView& command, size_t i, Outcome refusal, Verdict* verdict) const;
  bool JudgeDate(const CommandView& command, size_t i, Verdict* verdict) const;
  bool JudgeSpendingOf(const CommandView& command, size_t i, Amount amount, Verdict* verdict) const;
  /// What the payment that a body captures or adjusts amounts to, without the body's increases (orders.md rule 8).
  SumsBySide StillCovered(const CommandView& command) const;
  /// Blocks a forced transfer that may break a limit on which a try in doubt relies. `own` includes the transfer.
  void JudgeForced(const TransferView& transfer, CachedAccount* account, const OwnLegs& own, Side side,
                   Verdict* verdict) const;
  /// Blocks a body that would be prepared, if its order with what is in doubt decides whether a balance falls below its threshold.
  void JudgeLowBalances(const CommandView& command, Verdict* verdict);
  /// The transfer counts against limits that the account has.
  static bool Spends(const TransferView& transfer, const CachedAccount* account, Side side);

  static std::string KeyOf(std::string_view ledger, std::string_view id);

  ShardState& state_;
  LogTime at_;
  std::vector<TransferAt> located_;
  std::vector<ConditionAt> conditions_;
  std::vector<CachedAccount*> guarded_;  // by the body that was judged last
  std::vector<Opening> openings_;        // likewise
  bool lacks_account_ = false;           // the body names an account of this shard that does not exist
};

}  // namespace paxledger
