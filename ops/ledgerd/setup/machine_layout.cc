#include "ops/ledgerd/setup/machine_layout.h"

#include <algorithm>
#include <cstdio>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "base/node_name.h"

namespace paxledger {
namespace {

constexpr uint32_t kDiskReserveMibPerNode = 512;  // the default of min_free_mib

uint32_t Scaled(uint32_t value, uint32_t numerator, uint32_t denominator) {
  return static_cast<uint32_t>(std::min<uint64_t>(uint64_t{value} * numerator / denominator, UINT32_MAX));
}

/// Another node's path would be shared with it, or be inside its data directory. A relative path is in the node's own folder.
void UseOwnPath(const NodeSpec& spec, const NodeSpec& model, std::string (*default_of)(const NodeSpec&),
                std::string& path) {
  if (!path.starts_with('/')) return;
  if (path != default_of(model))
    std::printf("warning: %s uses %s, but %s gets %s. To change that, edit its ledgerd.json\n",
                model.name.c_str(), path.c_str(), spec.name.c_str(), default_of(spec).c_str());
  path = default_of(spec);
}

}  // namespace

uint32_t InstanceNumber(const NodeSpec& spec) {
  absl::string_view rest = spec.name;
  uint32_t number = 0;
  const bool numbered = !spec.machine.empty() && absl::ConsumePrefix(&rest, spec.machine + "-") &&
                        absl::SimpleAtoi(rest, &number) && rest == absl::StrCat(number);
  return numbered ? number : 0;
}

uint32_t PortOffset(const NodeSpec& spec) { return std::max(InstanceNumber(spec), 1u) - 1; }

absl::StatusOr<std::vector<NodeSpec>> DivideMachine(const NodeSpec& only, uint32_t count) {
  if (count == 1) return std::vector{only};
  if (const std::string last = absl::StrCat(only.name, "-", count); !IsNodeName(last))
    return absl::InvalidArgumentError(
        absl::StrCat("the node name \"", last, "\" is longer than 32 characters. Choose a shorter name"));
  const uint32_t low = std::min(only.https_port, only.peer_port);
  const uint32_t high = std::max(only.https_port, only.peer_port);
  if (low + count > high || high + count - 1 > UINT16_MAX)
    return absl::InvalidArgumentError(absl::StrCat(
        count, " nodes on a host need ", count, " consecutive ports from ", low, ", and from ", high,
        ". These ranges must not overlap or exceed 65535. Change --https-port or --peer-port"));
  std::vector<NodeSpec> specs;
  for (uint32_t offset = 0; offset < count; ++offset) {
    specs.push_back({absl::StrCat(only.name, "-", offset + 1), only.data_centre, only.host,
                     static_cast<uint16_t>(only.https_port + offset),
                     static_cast<uint16_t>(only.peer_port + offset), only.name, count});
  }
  return specs;
}

bool SharePort(const NodeSpec& one, const NodeSpec& other) {
  const auto uses = [&](uint16_t port) { return port == other.https_port || port == other.peer_port; };
  return one.host == other.host && (uses(one.https_port) || uses(one.peer_port));
}

std::string UnitOf(const NodeSpec& spec) {
  return InstanceNumber(spec) == 0 ? "paxledger" : "paxledger@" + spec.name;
}

std::string ConfigFolderOf(const NodeSpec& spec) {
  return InstanceNumber(spec) == 0 ? "/etc/paxledger" : "/etc/paxledger/" + spec.name;
}

std::string DefaultDataDir(const NodeSpec& spec) {
  return InstanceNumber(spec) == 0 ? "/var/lib/paxledger" : "/var/lib/paxledger-nodes/" + spec.name;
}

std::string DefaultMasterKeyFile(const NodeSpec& spec) {
  return absl::StrCat("/var/lib/paxledger-keys/", InstanceNumber(spec) == 0 ? "" : spec.name + ".",
                      "master.key");
}

void FitToMachine(const NodeSpec& spec, const NodeSpec& model, uint32_t machine_memory_mib,
                  cluster::NodeDocument& config) {
  if (UnitOf(spec) != UnitOf(model)) {
    UseOwnPath(spec, model, DefaultDataDir, *config.mutable_data_dir());
    UseOwnPath(spec, model, DefaultMasterKeyFile, *config.mutable_master_key_file());
  }
  const uint32_t now = spec.nodes_on_machine;
  const uint32_t before = model.nodes_on_machine;
  config.set_machine(spec.machine);
  config.set_nodes_on_machine(now == 1 ? 0 : now);
  config.set_memory_mib(machine_memory_mib != 0 ? machine_memory_mib / now
                                                : Scaled(config.memory_mib(), before, now));
  config.set_memory_budget_mib(Scaled(config.memory_budget_mib(), before, now));
  if (now == before) return;
  // All nodes see the same free space, and each still finishes its writes after the disk has reached the reserve.
  config.set_min_free_mib(config.min_free_mib() == 0 ? kDiskReserveMibPerNode * now
                                                     : Scaled(config.min_free_mib(), now, before));
}

}  // namespace paxledger
