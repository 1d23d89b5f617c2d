#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "clients/cpp/client.h"

/// Reads the progress of the history archive from every node of a cluster.
namespace paxledger {

/// See `ShardArchive` in api/openapi.yaml.
struct ShardArchiveProgress {
  uint32_t shard = 0;
  uint64_t applied = 0;
  uint64_t archived_through = 0;
  std::string archived_until;
  uint64_t pruned_through = 0;
  uint64_t segments = 0;
  uint64_t bytes = 0;
  bool due = false;
};

struct NodeArchiveProgress {
  std::string name;           // the endpoint, if the node did not give its name
  absl::Status failure;       // if not OK, only `name` is known
  uint32_t format_level = 0;  // 0: the node runs a release without an archive
  bool configured = false;
  std::string last_error;
  std::vector<ShardArchiveProgress> shards;  // those that the node hosts
};

/// Asks the endpoints of the command line, and the other nodes of the cluster at the addresses that they announce.
class ArchivePoller {
 public:
  /// Errors: kInvalidArgument  the connection flags are wrong
  [[nodiscard]] static absl::StatusOr<ArchivePoller> Create(const Arguments& arguments);

  /// One result for each node. A node without a known address counts as unreachable.
  std::vector<NodeArchiveProgress> Poll();
  void Pause(absl::Duration span);

 private:
  std::unique_ptr<Client> client_;
  std::vector<std::string> members_;  // the names of the cluster's nodes; empty if no node listed them
};

/// Why the cluster archives nothing, and what to do about it. Empty if it does archive, or if no node responded.
std::string WhyNothingIsArchived(const std::vector<NodeArchiveProgress>& nodes);
/// A warning if only some nodes have an archive; otherwise empty.
std::string WarnOfPartialArchive(const std::vector<NodeArchiveProgress>& nodes);

}  // namespace paxledger
