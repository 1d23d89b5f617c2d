#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/runtime/node_client.h"
#include "txn/shard/placement.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {

/// Which ledgers exist, and which of them are sandboxes. Each ledger except `main` has an entry: an account of `kBookOfLedgers`. So
/// creating a ledger is idempotent, replicated and listed like opening an account. The entry's asset gives the placement, or marks a sandbox.
/// Errors:  those of reading an account.
/// Threads: that of the client.
class LedgerCatalog {
 public:
  explicit LedgerCatalog(NodeClient& node) : node_(node) {}

  static LedgerKey EntryOf(std::string_view ledger) {
    return {std::string(kBookOfLedgers), std::string(ledger)};
  }

  /// A strong read. nullopt: the ledger has no entry.
  Task<absl::StatusOr<std::optional<Account>>> ReadEntry(std::string ledger, Deadline deadline);
  Task<absl::StatusOr<bool>> Exists(std::string ledger, Deadline deadline);
  /// Whether `Exists` needs no read. It always does for a sandbox, which another node may have emptied.
  bool IsCached(const std::string& ledger) const { return permanent_.contains(ledger); }

  /// The latest generation of a sandbox that `Exists` has seen. 0: it is not a sandbox.
  uint64_t Generation(std::string_view ledger) const;
  bool IsSandbox(std::string_view ledger) const {
    return ledger.starts_with(kSandboxPrefix) && Generation(ledger) != 0;
  }
  /// Starts the generation after that of `entry`, unless another request has done so.
  /// Errors: after kDeadlineExceeded it may have started
  Task<absl::Status> EmptySandbox(std::string id, Account entry, Deadline deadline);

 private:
  NodeClient& node_;
  absl::flat_hash_set<std::string> permanent_ = {std::string(kMainLedger)};
  absl::flat_hash_map<std::string, uint64_t> generations_;
};

}  // namespace paxledger
