#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "absl/status/status.h"
#include "base/level.h"
#include "services/access_log/refusal_sums.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/id_maker.h"
#include "services/runtime/node_client.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Writes the access journal. An entry is a transfer of 1 from its caller's account to the journal's account, in a ledger that no client
/// can name, with the text as its reference. So entries are in the hash chain and the Merkle tree, and statements list them.
/// As a worker, it writes the counts of rejected requests and the entries that were postponed.
/// Threads: that of the client.
class AccessLog : public Worker {
 public:
  AccessLog(NodeClient& node, RefusalSums& backlog, const BooksOrigin& origin, IdMaker& ids)
      : node_(node), backlog_(backlog), origin_(origin), ids_(ids) {}

  /// The accounts whose statements list all entries, and those of one caller.
  static LedgerKey AccountOfAll();
  static LedgerKey AccountOf(std::string_view caller);

  /// False below the format level of access, in a restore drill, and without a cluster. Then no request needs approval either.
  bool is_enabled() const {
    return node_.has_cluster() && node_.IsActive(Feature::kAccess) && !origin_.drill;
  }
  /// After an error, the request must not run.
  Task<absl::Status> Record(const LoggedRequest& request, Deadline deadline);
  /// A command to the cluster may be what gives shard 0 its majority back. So this waits only briefly, and then postpones the entry.
  /// Errors: kCancelled  the server is shutting down
  Task<absl::Status> RecordClusterCommand(const LoggedRequest& request, Deadline deadline);

  Task<int64_t> RunOnce() override;

 private:
  template <class Subject>
  AccessNote NewNote(const Subject& subject);
  Task<absl::Status> OpenAccounts(const std::vector<AccessNote>& notes, Deadline deadline);
  Task<absl::Status> Write(const std::vector<AccessNote>& notes, Deadline deadline);
  void Postpone(const AccessNote& note);

  NodeClient& node_;
  RefusalSums& backlog_;
  const BooksOrigin& origin_;
  IdMaker& ids_;
  absl::flat_hash_set<std::string> open_;  // accounts that are known to exist
};

}  // namespace paxledger
