#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "txn/shard/body_judge.h"
#include "txn/shard/command_resolver.h"
#include "txn/shard/command_view.h"
#include "txn/shard/shard_machine.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// Applies commands to a shard: transactions.md rules 1-5, 14, 16 and 18.
/// Owns:    nothing but scratch room. Borrows the state and the observer.
/// Threads: the node's strand.
class Applier {
 public:
  Applier(ShardState& state, ShardObserver& observer)
      : state_(state), observer_(observer), resolver_(state), judge_(state) {}

  /// Applies the commands of the entry at `index`, whose timestamp is `at`. What makes no sense for this shard
  /// (an account of another one, participants that are not the body's) counts as nothing, on all replicas
  /// alike.
  void Apply(std::span<const CommandView> commands, LogIndex index, LogTime at);

  /// Before the commands of the shard's first entry of level 7, whose timestamp is `at`.
  void BeginStrictOrder(LogTime at);
  /// After the commands of an entry; `before`: the time of the one before it.
  void EndEntry(LogTime before, LogTime at);

  /// See ShardMachine::PrefetchId.
  void PrefetchId(std::string_view ledger, std::string_view id);
  /// See ShardMachine::KnowsId.
  bool KnowsId(std::string_view ledger, std::string_view id);

  /// See ShardMachine::TryOut.
  std::optional<Vote> TryOut(const CommandView& prepare, LogTime now);
  std::optional<Vote> TryOutChange(const CommandView& change);
  /// See ShardMachine::FindVote.
  std::optional<Vote> FindVote(const Try& of);

 private:
  /// The attempt that the current command is about.
  struct Attempt {
    const Digest& digest;
    LogIndex body_at;
    uint32_t body_command = 0;
    LogTime voted_at;  // 0: it is an Execute, and decided by this entry
  };
  /// What this shard knows of an id and digest.
  struct Standing {
    OpenTry* open = nullptr;
    std::optional<IdRecord> record;  // of an earlier attempt, where one is open
    bool bound_elsewhere = false;    // this shard is the id's home, and bound it to another digest (rule 1)
    RowHint hint = RowHint::kPossible;
  };
  void Apply(const ResolvedCommand& resolved);
  void OpenAccount(const CommandView& command);
  void ChangeAccount(const CommandView& command);
  void SetRules(const CommandView& command);
  void Fence(const CommandView& command);
  ChangeResult Change(CachedAccount& cached, const CommandView& command);
  /// What is to come of a change of the account as it stands; kDone may be without effect.
  ChangeResult JudgeChange(CachedAccount& cached, const CommandView& command) const;
  /// Execute, Prepare and Resolve: all three begin an attempt, or join one.
  void BeginAttempt(const ResolvedCommand& resolved);
  /// Judges the body and records what comes of it: an open try, or for an Execute the end of the transaction.
  void CastVote(const CommandView& command, RowHint hint);
  /// The try of the current command, without a vote.
  OpenTry NewTry(const CommandView& command, RowHint hint) const;
  void Open(OpenTry&& opened);
  void Finish(const CommandView& command);

  /// Makes this id or account that of the current command.
  void Select(const ResolvedCommand& resolved);
  Standing Look(const Digest& digest);
  /// Of an id whose home is here: no attempt may begin any more (rule 22).
  bool IsCancelled();
  std::optional<Vote> Told(const Standing& standing, const Digest& digest, uint32_t attempt) const;
  bool Fits(const OpenTry& open, const CommandView& command) const;

  std::vector<Blocker> Blockers(const Verdict& verdict) const;
  /// Books the legs of a committed try, whose reservations are released, and carries out its claims.
  void PostLegs(Booking& booking, const Attempt& attempt, const Decision& decision);
  void PostLeg(const ReservedLeg& reserved, const Leg& leg, const Digest& digest, LogTime committed_at);
  void OpenCreditedAccounts(Booking& booking, LogTime at);
  /// Carries out a claim of a committed try of the transaction `id`.
  void ApplyClaim(const Claim& claim, std::string_view id, const Attempt& attempt, const Decision& decision);
  /// Tells of the balances that fell below their thresholds; `watched`: those that were not below before.
  void NoteLowBalances(std::span<const CachedAccount* const> watched, std::string_view by);
  /// A try of a plan counts as refused, whoever refused it (corrections.md rule 7).
  void NoteRefusedPlan(const Booking& t, const Decision& decision);
  /// Of a hold or a plan whose debit account is here.
  /// Adds the event of a closed period or of a system row, which the cluster stores as the metadata of an account.
  void NoteRecord(std::string_view ledger, const std::string& metadata);
  Notice NoticeOf(EventType type, std::string_view key);
  /// nullopt: the command gives the account its first limits on spending, and was made on another day.
  std::optional<SpendingWindows> WindowsAfter(const CachedAccount& cached, const CommandView& command) const;
  void EndLegs(OpenTry& open, const Decision& decision);
  void EndTry(OpenTry& open, const Decision& decision);
  void Record(const IdRecord& record, uint32_t body_command, RowHint hint, ReplicaId made_by);

  ShardState& state_;
  ShardObserver& observer_;
  LogIndex index_;
  LogTime at_;
  HashedKey key_;  // of the current command
  std::string_view ledger_;
  bool is_home_ = false;
  ByteBuffer asked_key_;
  CommandResolver resolver_;
  BodyJudge judge_;
};

}  // namespace paxledger
