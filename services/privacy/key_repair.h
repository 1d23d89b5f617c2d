#pragma once

#include <atomic>
#include <cstdint>
#include <optional>

#include "services/privacy/vault.h"
#include "services/runtime/node_client.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Copies the keys and erasures that this node has missed from the other nodes.
class KeyRepair : public Worker {
 public:
  KeyRepair(NodeClient& node, Vault& vault, const std::atomic<bool>& draining)
      : node_(node), vault_(vault), draining_(draining) {}
  Task<int64_t> RunOnce() override;

 private:
  NodeClient& node_;
  Vault& vault_;
  const std::atomic<bool>& draining_;
  std::optional<SubjectId> erasures_read_to_;
};

}  // namespace paxledger
