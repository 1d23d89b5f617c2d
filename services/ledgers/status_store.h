#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/ledgers/ledger_status.h"
#include "services/system_tables/system_table.h"

namespace paxledger {

/// A status with the version of its row. 0: the ledger has none, and is active.
struct StoredStatus {
  LedgerStatus status;
  uint64_t version = 0;
};

/// How far one node is with a change of a status.
struct NodeProgress {
  enum class Step : uint8_t { kSilent, kWriting, kDrained };  // kSilent also if it could not read the change
  std::string name;
  std::string data_centre;
  Step step = Step::kSilent;
};

/// Whether all nodes of a majority of data centres have the change. From then on, a node that lacks it cannot renew its lease.
bool IsKnownToMajority(std::span<const NodeProgress> nodes);

/// Stores the statuses of ledgers, and keeps the node's `WriteGate` up to date with what it reads.
/// Errors:  those of `SystemTable`; kDataLoss if a row cannot be decoded.
/// Threads: that of the rows.
class StatusStore {
 public:
  /// The first byte of the question that `AskNodes` sends.
  static constexpr std::string_view kQuestion = "L";

  StatusStore(NodeClient& node, SystemRows& rows, WriteGate& gate);

  Task<absl::StatusOr<StoredStatus>> Read(std::string ledger, Deadline deadline);
  Task<absl::StatusOr<std::vector<StoredStatus>>> ReadAll(Deadline deadline);
  /// Writes the status if its row still has that version, and then advances the version. False: another writer was first.
  Task<absl::StatusOr<bool>> Write(StoredStatus* stored, Deadline deadline);

  /// Reads what has changed, and renews the lease.
  Task<absl::Status> Refresh(Deadline deadline);
  /// By ledger, as of the last `Refresh`: the suspensions that are not confirmed, and the deletions that are not finished.
  const std::map<std::string, StoredStatus>& unfinished() const { return unfinished_; }

  /// Makes every node read the change, and returns how far each is, including this one. It waits at most a second.
  Task<absl::StatusOr<std::vector<NodeProgress>>> AskNodes(StoredStatus stored, Deadline deadline);
  Task<std::string> Reply(std::string question);
  /// Marks a suspension as confirmed, once no node can propose a write. It first settles what was proposed earlier.
  /// False: the status has changed.
  Task<absl::StatusOr<bool>> Confirm(StoredStatus* stored, Deadline deadline);

 private:
  NodeProgress::Step StepHere(std::string_view ledger, uint64_t version) const;

  NodeClient& node_;
  WriteGate& gate_;
  SystemTable<LedgerStatus> table_;
  LogIndex read_until_;
  std::map<std::string, StoredStatus> unfinished_;
};

}  // namespace paxledger
