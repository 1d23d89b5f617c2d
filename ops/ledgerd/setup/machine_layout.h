#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "cluster/node_config.pb.h"

/// How the nodes of one machine share it: their names, ports, folders, systemd units, memory and disk reserve (ADR 0064).
namespace paxledger {

struct NodeSpec {
  std::string name;
  std::string data_centre;
  std::string host;
  uint16_t https_port = 7101;
  uint16_t peer_port = 7201;
  std::string machine{};  // empty: a machine of its own
  uint32_t nodes_on_machine = 1;
};

/// K for the node MACHINE-K, which runs as an instance of paxledger@.service. 0 for a node that runs as paxledger.service.
uint32_t InstanceNumber(const NodeSpec& spec);

/// How far the node's ports are above the first ports of its machine.
uint32_t PortOffset(const NodeSpec& spec);

/// Replaces the only node of a machine by `count` nodes with consecutive ports. The machine gets that node's name.
/// Errors: kInvalidArgument  the names are too long, or the ports overlap or exceed 65535
[[nodiscard]] absl::StatusOr<std::vector<NodeSpec>> DivideMachine(const NodeSpec& only, uint32_t count);

bool SharePort(const NodeSpec& one, const NodeSpec& other);

std::string UnitOf(const NodeSpec& spec);
std::string ConfigFolderOf(const NodeSpec& spec);
std::string DefaultDataDir(const NodeSpec& spec);
std::string DefaultMasterKeyFile(const NodeSpec& spec);

/// Adapts the configuration of the node `model` to the node `spec`. `machine_memory_mib` is for all nodes of the machine together; with 0,
/// they get as much as those of the model's machine. Prints a warning for each path of the model that cannot be kept.
void FitToMachine(const NodeSpec& spec, const NodeSpec& model, uint32_t machine_memory_mib,
                  cluster::NodeDocument& config);

}  // namespace paxledger
