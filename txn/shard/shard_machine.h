#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/posting.h"
#include "replication/core/state_machine.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_catalog.h"
#include "txn/shard/archive/line_sums.h"
#include "txn/shard/changes/change_log.h"
#include "txn/shard/command.h"
#include "txn/shard/limits.h"
#include "txn/shard/state/entry_row.h"
#include "txn/shard/state/shard_values.h"
#include "txn/shard/state/state_memory.h"
#include "txn/shard/tables/account_snapshot.h"
#include "txn/shard/tables/class_totals.h"
#include "txn/shard/tables/fence_table.h"
#include "txn/shard/tables/first_entries.h"
#include "txn/shard/tables/follow_up_table.h"
#include "txn/shard/tables/outbox.h"
#include "txn/shard/tables/recent_changes.h"
#include "txn/shard/tables/rules_table.h"
#include "txn/shard/tables/settlement_table.h"
#include "txn/shard/tables/statement_scan.h"
#include "txn/shard/tables/transfer_index.h"
#include "txn/shard/tables/transfer_tree.h"

namespace paxledger {

struct CommandView;

struct ChangeResult {
  ChangeStatus status = ChangeStatus::kNotFound;
  Outcome refusal = Outcome::kCommitted;  // kRefused
  std::vector<Blocker> blockers;          // kInDoubt
};

/// Learns what entries did, as they are applied. Called inside Apply: must not call the machine or the replica back; a
/// `Completion` or an executor's `Post` is the way.
/// Threads: the node's strand.
class ShardObserver {
 public:
  virtual ~ShardObserver() = default;
  /// After each Prepare, Execute (kRefused or kFinished; kPrepared never), Resolve and Finish: the vote as it stands.
  virtual void OnVote(ShardId shard, const Vote& vote) = 0;
  /// False: nobody here waits for a vote on this body, and it need not be told.
  virtual bool Awaits(const Digest& /*digest*/) const { return true; }
  /// The committed transaction with that digest changed the totals of the account with that ledger key.
  virtual void OnPosted(std::string_view /*account*/, const Digest& /*transaction*/) {}
  /// After each FenceCommand, whether it had an effect or not; `at` is the time that it names.
  virtual void OnFenced(std::string_view /*account*/, LogTime /*at*/) {}
  virtual void OnOpened(ShardId shard, const LedgerKey& key, const AccountSpec& asked, OpenStatus status) = 0;
  /// After each ChangeAccount: of the command that was made for `version`.
  virtual void OnChanged(ShardId shard, const LedgerKey& key, uint64_t version,
                         const ChangeResult& result) = 0;
  /// After each entry. `at` is the shard's clock.
  virtual void OnApplied(ShardId shard, LogIndex index, LogTime at) = 0;
};

struct ShardMachineOptions {
  ShardId shard;
  uint32_t shards = 0;
  std::string cluster_id;                         // keys the state digest
  uint32_t checkpoint_commands = 16384;           // commands between two checkpoints
  size_t cached_accounts_max = 50'000;            // clean accounts kept in memory, where there is no `memory`
  std::shared_ptr<StateMemory> memory = nullptr;  // of all shards of the node
  /// From format level 12, events are trimmed only if a test has changed this.
  uint64_t events_kept_min = limits::kEventsKeptMin;
  uint64_t events_owed_max = Outbox::kOwedMax;
  SegmentSource* segments = nullptr;  // null: pruned history is unavailable
};

/// A try in doubt: not yet finished here.
struct InDoubt {
  Vote vote;
  std::vector<ShardId> participants;
  int64_t deadline_us = 0;
  std::vector<Leg> legs;  // what it reserved on the account that was asked for
};

/// Where the body of a transaction stands, and how it ended here.
struct TransactionRecord {
  Try of;
  std::vector<ShardId> participants;  // empty for a transaction that is finished: recompute from the body
  LogIndex body_at;                   // the entry that holds its Execute or Prepare; 0: only Resolve was seen
  std::optional<Decision> decision;   // nullopt: in doubt
  /// Wall clock, where in doubt: until then its gateway cares for it. 0: nobody does, because it was resolved or is
  /// finished.
  int64_t deadline_us = 0;
  bool conflict = false;  // the id belongs to another body, or was cancelled
};

/// The ledger of one shard on one replica: a fold over its journal (transactions.md rules 1-6, 8, 9, 16, 18), with accounts
/// cached over the engine's kState table, the index of ids on disk, and checkpoints.
/// Only entries change its tables. Other code gets them read-only, and changes what is local to the replica through the methods here.
/// Owns:    its rows in kState and kTables. Borrows engine and observer.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state
class ShardMachine : public StateMachine {
 public:
  ShardMachine(ShardMachineOptions options, Engine& engine, ShardObserver& observer);
  ~ShardMachine() override;

  /// Reads the newest checkpoint; an empty store is a shard at index 0.
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status Recover();

  // StateMachine
  LogIndex applied() const override;
  void Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) override;
  bool ReadAhead(std::string_view value, absl::AnyInvocable<void()> done) override;
  void Release(absl::AnyInvocable<void()> done) override;
  absl::Status Reload(RowsCheck* seen) override;
  Digest journal() const override;
  void Checkpoint(absl::AnyInvocable<void()> done) override;
  absl::StatusOr<CheckpointMark> CheckpointIn(EngineSnapshot& rows) const override;
  std::unique_ptr<RowsCheck> CheckRows() const override;

  /// Whether rows from before format level 11 still have to move. If so, it goes on moving them, even if no entry is applied.
  bool ContinueConversion();

  /// All history is in the layout of format level 11, which a checkpoint after an entry of that level begins.
  bool converted() const;
  /// The index of the newest durable checkpoint.
  LogIndex checkpointed() const;
  /// The index of the newest durable checkpoint that lacked no lookups (see `lookups_missing_until`).
  LogIndex lookups_checkpointed() const;
  /// Both are replaced when `generation` changes. A read of history that the catalog calls pruned may fail with kUnavailable; see
  /// HistoryReader.
  const ArchiveCatalog& archive() const;
  const LineSums& line_sums() const;
  /// See ArchiveCatalog::Prune and LineSums::TakeWanted.
  void PruneHistory(LogIndex through, EngineBatch* batch);
  std::vector<LineRange> TakeWantedLineSums();
  absl::StatusOr<LineSum> SumLines(const LineRange& range);

  /// `KnowsId` or `FindVote` will be called soon for this id.
  void PrefetchId(std::string_view ledger, std::string_view id);
  /// False: `FindVote` finds nothing for any try of the id.
  bool KnowsId(std::string_view ledger, std::string_view id);

  LogTime clock() const;
  /// The time of the shard's first entry of level 7; 0: it has had none.
  LogTime strict_since() const;
  FenceTable::Fences FencesOn(const LedgerKey& account) const;
  const FenceTable& fences() const;
  /// The spending windows that a payment from the account would meet at `at`. The account exists, and has limits.
  absl::StatusOr<SpendingWindows> WindowsOf(const LedgerKey& account, LogTime at);
  /// nullptr: no such account. The pointer is good until the next call.
  const Account* FindAccount(const LedgerKey& key) { return FindAccount(key.ledger, key.id); }
  const Account* FindAccount(std::string_view ledger, std::string_view id);
  /// A copy, with the chain of its lines.
  std::optional<AccountRow> FindAccountRow(const LedgerKey& key);
  /// Both are replaced when `generation` changes.
  const SettlementTable& settlements() const;
  const StatementTable& statements() const;
  /// Reservations in doubt on the account, oldest first.
  std::vector<InDoubt> InDoubtOn(const LedgerKey& account) const;
  /// Tries in doubt that would open accounts of the ledger whose ids begin with `prefix`.
  std::vector<InDoubt> OpeningsOf(std::string_view ledger, std::string_view prefix) const;
  /// The vote recorded for the try, or what a Prepare of it would be told without recording (kSuperseded, kFinished,
  /// kConflict); nullopt: nothing is known of it here.
  std::optional<Vote> FindVote(const Try& of);
  /// The records of an id, newest attempt only, one per digest. At its home the one that the id is bound to comes first, and
  /// all others are conflicts.
  std::vector<TransactionRecord> FindTransaction(const LedgerKey& key);
  /// Of a transaction that is one open hold, if this shard has that in memory. It is much cheaper than `FindTransaction`.
  std::optional<HoldOrigin> FindHoldOrigin(const LedgerKey& key) const;
  /// Accounts of `ledger` whose id is above `after` and starts with `prefix`, in order of id, without clearing accounts.
  std::vector<AccountRow> ListAccounts(std::string_view ledger, std::string_view prefix,
                                       std::string_view after, size_t limit);
  AccountSnapshot SnapshotAccounts(const AccountSnapshot::Range& range) const;
  /// Both are replaced when `generation` changes.
  const ClassTotals& class_totals() const;
  const RecentChanges& recent_changes() const;
  /// See ClassTotals::Track, with the ledger's chart, and RecentChanges::Watch.
  ClassTotals::OfLedger& TrackClassTotals(std::string_view ledger);
  void WatchChanges(std::string_view ledger, LogTime now);
  /// Accounts of all ledgers whose ledger keys are above `after`, in order of key, clearing accounts included.
  std::vector<AccountRow> ListAllAccounts(std::string_view after, size_t limit);
  /// What the entry at `index` did here, as docs/formats.md#statement-rows has it; empty: nothing.
  /// Errors: kDataLoss  its row is damaged
  absl::StatusOr<std::string> ReadEntryRow(LogIndex index) const;
  /// A walk through the lines of an account; nullopt: no such account. `range` must end at `ClosedUntil` or before. It goes on by
  /// `StepStatement`, whatever happens in between.
  std::optional<StatementScan> ScanStatement(const LedgerKey& account, StatementRange range);
  /// The same of an account that was listed in this very turn of the strand, without reading its row once more.
  StatementScan ScanListed(const AccountRow& listed, StatementRange range) const;
  /// See StatementScan::Step.
  absl::StatusOr<StatementScan::Progress> StepStatement(StatementScan& scan, size_t lines_max);
  /// All tries in doubt that reserve something, oldest first.
  std::vector<InDoubt> AllReserved() const;
  /// What will be posted to the account from here on is committed later than this.
  LogTime ClosedUntil(const LedgerKey& account) const;
  /// Committed transactions whose home is this shard.
  const Outbox& outbox() const;
  /// What will be added to it of the ledger from here on has a later time than this. No ledger: of any.
  LogTime OutboxClosedUntil(std::string_view ledger) const;
  /// False if no hold or scheduled transfer of the ledger was ever booked here, and none is in doubt.
  bool MayHaveNoticesOf(std::string_view ledger) const;
  /// See Outbox::Owe; it holds for states that are read later, too.
  void OweEventsAfter(LogTime after);
  /// Of the TransferTree, which has the committed transfers that debit accounts of this shard.
  uint64_t tree_size() const;
  absl::StatusOr<Digest> Subtree(uint32_t level, uint64_t number);
  /// The number in the tree of the transfer that made a line, a debit.
  /// Errors: kDataLoss  a row is damaged or missing
  absl::StatusOr<uint64_t> LeafOf(const LedgerLine& line);
  /// Tries in doubt whose deadline plus grace lies before `now_us`: the oldest of them, a thousand at most.
  std::vector<InDoubt> Overdue(int64_t now_us) const;

  /// What became of a transfer, and the tries in doubt that may change that: its own, or one that follows it up.
  struct FollowUpNow {
    std::optional<FollowUp> follow_up;
    std::vector<InDoubt> doubts;
  };
  FollowUpNow FindFollowUp(const LedgerKey& transfer);
  /// Appends what became of each of these transfers, which belong to one transaction.
  void AppendFollowUps(std::span<const LedgerKey> legs, std::vector<std::optional<FollowUp>>* rows);
  std::vector<InDoubt> DoubtsAbout(const LedgerKey& transfer) const;
  /// See TransferIndex::Find. Open holds and plans are in order of id, which stands as the transaction; their commit times are 0. A hold of
  /// another ledger is found by the shards of both its accounts.
  std::vector<LineKey> FindTransfers(const TransferIndex::Range& range) const;
  /// Tries in doubt that may change what `FindTransfers` answers.
  std::vector<InDoubt> DoubtsOf(const TransferIndex::Range& range) const;
  /// The last entry whose transactions lack the lookups of level 7; 0: there is none. `AddMissingLookups` gives those that it committed
  /// here theirs, and the entry before it is the last then.
  LogIndex lookups_missing_until() const;
  struct MissingLookups {
    std::string transaction;  // ledger key
    LogTime committed_at;
    VotePosition vote;
    std::vector<Lookup> lookups;
  };
  /// Returns how many rows wait for a checkpoint.
  size_t AddMissingLookups(const std::vector<MissingLookups>& of_entry);
  /// Gives a command from before level 13 the lookups of its captures, if it committed. Returns the same.
  size_t AddMissingCaptures(const CommandView& command, LogIndex index);
  /// Tries in doubt of transactions of the ledger whose home is this shard, and of other ledgers on its accounts here. No ledger: all.
  std::vector<InDoubt> DoubtsAtHome(std::string_view ledger) const;
  /// All three are replaced when `generation` changes.
  const HoldIndex& holds() const;
  const DueQueue& plans() const;
  const ChangeLog& changes() const;
  size_t open_holds() const;
  /// The rows of the transfers that have these ledger keys.
  std::vector<std::pair<LedgerKey, FollowUp>> FollowUpsOf(const std::vector<std::string>& keys);
  /// Open holds on either side of an account of this shard, in the order of their keys, behind `after`.
  std::vector<std::pair<LedgerKey, FollowUp>> HoldsOn(const LedgerKey& account, const LedgerKey& after,
                                                      size_t limit);
  const RulesTable& rules() const;
  /// It is replaced when `generation` changes.
  const FirstEntries& first_entries() const;
  /// Gives FirstEntries the entry at its `unknown_until`: each Prepare, and then all its ledgers.
  void NoteOlderPrepare(const CommandView& prepare);
  void NoteOlderEntry(const std::set<std::string_view>& ledgers);
  /// No entry up to this one concerns the ledger.
  JournalPosition PositionBefore(std::string_view ledger);
  /// True only if this is the shard of a `together` ledger that no transaction across shards has named so far. This shard votes on every
  /// transaction of the ledger, so no other shard has a committed transfer, hold or scheduled transfer of it.
  bool IsLocalLedger(std::string_view ledger) const;
  /// Writes a large batch of the shard's rows that belong to no checkpoint. It takes effect after all earlier writes, and before a `Release`
  /// ends. One at a time.
  void IngestDerivedRows(EngineBatch batch, absl::AnyInvocable<void()> done);
  /// Differs once its rows may be removed or replaced: whoever keeps rows beside them writes no more of what he read before.
  /// 0: they are being so.
  uint64_t generation() const { return generation_ % 2 == 0 ? 0 : generation_; }
  /// What the shard would vote on this Prepare now; nothing is recorded. nullopt: it is not for this shard. A ChangeAccount is
  /// judged alike: kPrepared, kRefused or kBlocked; nullopt: the account has another version, or is not there.
  /// The vote is cast at `now` if that is past the shard's clock, which stands still while no entry is applied.
  std::optional<Vote> TryOut(std::string_view command, LogTime now = {});

  size_t in_doubt() const;
  std::vector<AssetTotals> TotalsByAsset() const;
  std::vector<ClearingTotals> Clearing() const;
  DigestsAtIndex digests() const;
  /// Of a recent index (the last 4096 or so).
  std::optional<DigestsAtIndex> DigestsAt(LogIndex index) const;

 private:
  class State;
  ShardMachineOptions options_;
  std::unique_ptr<State> state_;
  uint64_t generation_ = 1;  // even from `Release` to `Reload`
  LogTime events_owed_after_;
  using Callbacks = std::vector<absl::AnyInvocable<void()>>;
  std::shared_ptr<Callbacks> after_ingest_ =
      std::make_shared<Callbacks>();  // empty: no derived rows are being written
};

}  // namespace paxledger
