#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "txn/index/day_tail.h"
#include "txn/index/index_head.h"
#include "txn/index/row_overlay.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

struct IndexPass;

/// One index of one ledger, with its tail: the part that no run has written yet.
struct LedgerIndex {
  IndexName name;
  std::string prefix;
  IndexHead head;                              // its position is that of the pass, if there is one
  std::shared_ptr<const LedgerRules> rules{};  // of its edition
  uint32_t level = kLevelMax;                  // whose words it has
  RowOverlay rows{};
  std::shared_ptr<DayTail> day_tail{};
  size_t tail_bytes = 0;
  IndexPass* pass = nullptr;  // null: the shard has not reached its rules again after a restart
};

/// Indexes that are at the same position, and so read the journal together.
struct IndexPass {
  JournalPosition position;
  std::map<std::string, std::vector<LedgerIndex*>, std::less<>> ledgers{};
  std::set<std::string> undecided{};  // ledgers whose search index may wait for a Finish
  absl::Status failure{};             // of its last step
};

/// The indexes of one shard: which ones exist, where they are in the journal, and what is not written yet (ADR 0057).
/// Threads: the event loop. While the worker reads it, only `Request` and `Discard` may change it.
class IndexSet {
 public:
  IndexSet(ShardId shard, uint32_t shards, EngineReader& rows)
      : shard_(shard), shards_(shards), rows_(rows) {}

  /// Reads the stored heads. Errors: kDataLoss
  [[nodiscard]] absl::Status Load();
  /// The next update starts the index, even if the ledger's rules do not call for it.
  void Request(const IndexName& name);
  /// The index is not found any more, and the next update starts it again.
  void Discard(const IndexName& name);
  /// Whether `Request` or `Discard` named an index of this kind for a ledger from `first.ledger` up to before `end`.
  bool HasRequest(const IndexName& first, const std::string& end) const {
    const auto found = requested_.lower_bound(first);
    return found != requested_.end() && found->kind == first.kind && found->ledger < end;
  }
  bool NeedsUpdate(const ShardMachine& machine, uint32_t level) const;
  /// Starts and ends indexes, as the rules of their ledgers require.
  void Update(ShardMachine& machine, uint32_t level);

  /// The editions that can be read. A search index may have two.
  std::vector<const LedgerIndex*> Find(const IndexName& name) const;

  /// By position. None is empty.
  std::list<IndexPass>& passes() { return passes_; }
  /// The tail or the head of the index has changed.
  void NoteChange(LedgerIndex& index);
  /// A pass that reaches the next one merges with it. Returns the pass to go on with.
  std::list<IndexPass>::iterator Advance(std::list<IndexPass>::iterator pass, JournalPosition position);

  /// Indexes whose rows must be deleted, each with the key from which rows are left.
  std::map<IndexName, std::string>& obsolete() { return obsolete_; }
  void NoteDeleted(const IndexName& name);

  size_t tail_bytes() const { return tail_bytes_; }
  bool has_unwritten() const { return has_moved_ || !changed_.empty(); }
  /// Since the last run, an index has started.
  bool has_new_index() const { return has_new_index_; }
  struct Run {
    EngineBatch batch;
    std::vector<IndexName> damaged;  // the batch marks them as obsolete
  };
  void PrepareRun();
  /// All tails with their heads and the shared position. The worker calls it.
  Run MakeRun() const;
  using Tails = std::vector<std::pair<RowOverlay, std::shared_ptr<DayTail>>>;
  /// Call it once the run can be read.
  Tails TakeWrittenTails();

 private:
  struct Wanted {
    IndexName name;
    std::shared_ptr<const LedgerRules> rules;
    uint64_t edition;
  };

  void UpdateLedger(ShardMachine& machine, const std::string& ledger);
  void UpdateIndex(ShardMachine& machine, const Wanted& wanted);
  /// True: it can serve until the wanted edition is built.
  bool KeepOldEdition(LedgerIndex& index, const Wanted& wanted);
  void Start(ShardMachine& machine, const IndexName& name, const Wanted& wanted);
  void Join(LedgerIndex& index, std::shared_ptr<const LedgerRules> rules);
  void Remove(const IndexName& name);
  std::string SharedPositionKey() const;

  const ShardId shard_;
  const uint32_t shards_;
  EngineReader& rows_;
  uint32_t level_ = 0;
  uint64_t rules_seen_ = 0;
  std::map<IndexName, LedgerIndex> indexes_;
  std::list<IndexPass> passes_;
  const IndexPass* shared_ = nullptr;  // whose position the last run wrote as the shared one
  std::set<IndexName> requested_;
  std::set<IndexName> discarded_;
  std::set<std::string> outdated_;  // ledgers that the next update looks at
  std::map<IndexName, std::string> obsolete_;
  std::set<IndexName> emptied_;  // a scan for their rows would step over every deleted one
  std::set<IndexName> changed_;  // the next run writes their heads
  size_t tail_bytes_ = 0;
  bool has_moved_ = false;
  bool has_new_index_ = false;
};

}  // namespace paxledger
