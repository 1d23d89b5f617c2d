#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/ledgers/status_store.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Format:  docs/internals/formats.md#ledger-statuses
std::string EncodeStatusCopy(const std::vector<WriteGate::Change>& copy);
std::optional<std::vector<WriteGate::Change>> DecodeStatusCopy(std::string_view bytes);

/// Reads the statuses every second, and so renews the lease under which this node starts writes.
class StatusRefresher : public Worker {
 public:
  /// Begins what it asks other nodes when it cannot read the statuses.
  static constexpr std::string_view kQuestion = "F";

  StatusRefresher(NodeClient& node, StatusStore& store, WriteGate& gate)
      : node_(node), store_(store), gate_(gate) {}

  Task<int64_t> RunOnce() override;
  /// This node's copy, unless the asking node has an equal one.
  std::string Reply(std::string_view question) const;

 private:
  Task<void> RenewWithPeers();

  NodeClient& node_;
  StatusStore& store_;
  WriteGate& gate_;
  bool has_copy_ = false;  // a node that never read the statuses is no witness of them
};

/// Confirms suspensions. Unlike a request, it can also wait until a silent node is unable to write.
class SuspensionConfirmer : public Worker {
 public:
  SuspensionConfirmer(NodeClient& node, StatusStore& store) : node_(node), store_(store) {}

  Task<int64_t> RunOnce() override;

 private:
  struct Wait {
    uint64_t version = 0;
    int64_t until_us = 0;  // monotonic
  };

  Task<void> TryToConfirm(StoredStatus stored);

  NodeClient& node_;
  StatusStore& store_;
  std::map<std::string, Wait> waits_;  // by ledger
};

}  // namespace paxledger
