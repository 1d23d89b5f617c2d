#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/host_port.h"
#include "cluster/genesis.h"
#include "cluster/node_config.pb.h"
#include "ops/ledgerd/setup/machine_layout.h"

/// The folder in which an operator keeps the files of a cluster (docs/operating/production.md). It has one subfolder for each node, and
/// no other record of them. Nothing here overwrites a key or a configuration, so an interrupted call can be repeated.
/// Errors: kFailedPrecondition  the folder's content does not allow the call
///         others               a file cannot be read or written
namespace paxledger {

using FileContents = std::map<std::string, std::string>;  // by name

struct SetupNode {
  NodeSpec spec;
  cluster::NodeDocument config;
  FileContents files;  // without the key files for personal data, which must never be copied
};

struct SetupFolder {
  std::string path;
  Genesis genesis;
  std::vector<SetupNode> nodes;  // sorted by name

  const SetupNode* Find(const std::string& name) const;
  /// In that data centre, the node of that name, or else one on that host, or else the first. Otherwise any. The folder must have a node.
  const SetupNode& ClosestTo(const NodeSpec& spec) const;
};

struct NodeFileOptions {
  int days = 0;  // lifetime of certificates
  std::optional<std::vector<std::string>>
      https_names;                  // besides the node's host; default: those of the earlier certificate
  std::string listen;               // default: chosen by the kind of host
  bool local = false;               // a first node keeps its data in its own folder
  uint32_t machine_memory_mib = 0;  // for all nodes of a host together; default: as on the model's host
};

[[nodiscard]] absl::StatusOr<SetupFolder> ReadSetupFolder(const std::string& path);

/// Creates the secrets of a new cluster, and returns the model from which its first node is made.
[[nodiscard]] absl::StatusOr<SetupNode> CreateSecrets(const SetupFolder& folder,
                                                      const NodeFileOptions& options);

/// Fails if a node's folder lacks its signing key or the signing secret.
[[nodiscard]] absl::Status CheckSecrets(const SetupFolder& folder);

/// Copies the CA and the secrets of `old`, which a restored cluster keeps.
[[nodiscard]] absl::Status CopySecrets(const SetupFolder& old, const SetupFolder& folder);

/// Writes the missing files of a node, with the configuration and the secrets of `model`. Without ca.key, it prints which certificates
/// the operator must provide.
[[nodiscard]] absl::Status WriteNode(SetupFolder& folder, const NodeSpec& spec, const SetupNode& model,
                                     const NodeFileOptions& options);

/// Issues new certificates for the node's keys. An HTTPS certificate from another CA stays.
[[nodiscard]] absl::Status RenewNode(const SetupFolder& folder, const SetupNode& node,
                                     const NodeFileOptions& options);

/// Writes env.sh, which points ledgerctl at the folder's nodes.
[[nodiscard]] absl::Status WriteEnvironment(const SetupFolder& folder);

std::string EndpointOf(const NodeSpec& spec);

}  // namespace paxledger
