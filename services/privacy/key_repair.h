#pragma once

#include <cstdint>
#include <optional>

#include "services/privacy/vault.h"
#include "services/runtime/node_client.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Copies the keys and erasures that this node has missed from the other nodes.
class KeyRepair : public Worker {
 public:
  KeyRepair(NodeClient& node, Vault& vault) : node_(node), vault_(vault) {}
  Task<int64_t> RunOnce() override;

 private:
  NodeClient& node_;
  Vault& vault_;
  std::optional<SubjectId> erasures_read_to_;
};

}  // namespace paxledger
