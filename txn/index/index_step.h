#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "replication/core/envelope.h"
#include "txn/context/node_context.h"
#include "txn/index/day_index.h"
#include "txn/index/index_head.h"
#include "txn/index/posted_lines.h"
#include "txn/shard/journal/decoded_entry.h"

namespace paxledger {

/// An index, as it stands on the disk or is to be begun.
struct IndexLane {
  IndexName name;
  LedgerRules rules;
  IndexHead head;
  bool anew = false;           // rows that are there are of another edition
  uint32_t level = kLevelMax;  // whose words it has

  /// Entries up to `target`, transactions that were in doubt, or full blocks wait for it.
  bool HasWork(LogIndex target) const;
};

/// Takes indexes of one kind that stand at the same entry some way further, and writes what came of it in one batch.
/// Threads: the node's strand, which it gives up again and again.
class IndexStep {
 public:
  /// Borrows the lanes.
  IndexStep(NodeContext& node, ShardId shard, const std::vector<IndexLane*>& lanes);

  /// Not beyond `target`, which is applied. After an error nothing was written.
  /// Errors: kUnavailable  the shard's rows are replaced or gone, or nobody had an entry; kDataLoss
  Task<absl::Status> Run(LogIndex target);

 private:
  struct Lane {
    IndexLane* of;
    std::string prefix;
    DayRows days;
    std::set<std::string> accounts{};  // that got their first document in this step
    std::optional<ClassDayChanges> classes{};
  };
  struct Entry {
    LogIndex index;
    DecodedEntry decoded;
  };

  /// A Prepare whose Finish has not been read yet.
  struct Waiting {
    IndexHead::Undecided place;
    SharedBytes value;
    std::string_view command;  // in `value`
  };

  enum class Finish : uint8_t { kNotReached, kReached };

  Lane* LaneOf(std::string_view ledger);
  /// Counts work, and says whether the strand is to be given up.
  bool Tired(size_t work);
  Task<absl::Status> Rest();
  Task<absl::Status> Write();

  Task<absl::Status> AddLines(LogIndex index);
  void AddLine(const PostedLine& line);
  Task<absl::Status> AddSums();
  absl::Status BeginClasses();
  Task<absl::Status> WriteClasses();

  Task<absl::Status> Read(LogIndex index, Entry* entry);
  Task<absl::Status> CatchUpWords();
  Task<absl::Status> AddWords(LogIndex index);
  /// Of `command_`, which is in `from`. False: it is none that this shard indexes. From level 7 on a Prepare waits until the index reaches its
  /// Finish, so that all replicas give documents the same numbers, which cursors hold.
  bool AddTransaction(Lane& lane, const Waiting& from, Finish finish = Finish::kNotReached);
  /// `command_` is a Finish.
  void AddFinished();
  /// The transfers of `command_` that this shard indexes for the lane's ledger, by number, as that ledger sees them.
  std::map<size_t, TransferView> TransfersFor(const Lane& lane) const;
  /// Those whose ledgers `command_` is about.
  std::vector<Lane*> LanesOfCommand();
  Task<absl::Status> AddAccount(Lane* of, LogIndex index, LogTime at);

  NodeContext& node_;
  const ShardId shard_;
  const uint64_t generation_;
  std::map<std::string, Lane, std::less<>> lanes_;  // by ledger
  std::map<std::pair<Digest, Lane*>, Waiting> waiting_;
  const IndexKind kind_;
  LogIndex at_;
  LogTime clock_;
  EngineBatch batch_;
  PostedLines lines_;
  std::unique_ptr<EngineSnapshot> rows_;  // that the sums by class are added to
  CommandView command_;                   // that is being indexed
  size_t work_ = 0;
  size_t rested_at_ = 0;
};

}  // namespace paxledger
