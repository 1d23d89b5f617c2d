#pragma once

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "ops/ledgerd/setup/setup_folder.h"

/// Runs the steps of server_steps.sh on the nodes' servers, through the `ssh` program.
/// Errors: kUnavailable         a server cannot be reached, or a node is not ready in time
///         kFailedPrecondition  a node's files are incomplete, or a step failed; the server has printed why
///         kInternal            `ssh` cannot be started
namespace paxledger {

struct DeployOptions {
  std::string ssh_user;      // anyone but root needs sudo
  std::string backup_url;    // empty: nothing is restored
  std::string backup_key;    // the key itself
  bool replace = false;      // move the data of the restored cluster's predecessor aside
  bool full_replay = false;  // ignore the backup's snapshots
  bool overwrite = false;    // replace files that differ on a server
  bool start = true;
  absl::Duration wait;  // for the nodes to be ready
  std::string ca_file;  // verifies their HTTPS certificates
};

/// Checks all servers before it changes any. Then installs the files, restores the backup, and starts the nodes.
[[nodiscard]] absl::Status DeployNodes(const SetupFolder& folder, const std::vector<SetupNode>& nodes,
                                       const DeployOptions& options);

/// Stops and disables the service on each server that can be reached and belongs to the folder's cluster.
[[nodiscard]] absl::Status StopNodes(const SetupFolder& folder, const std::vector<SetupNode>& nodes,
                                     const std::string& ssh_user);

}  // namespace paxledger
