#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "services/ledgers/status_store.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Reads the statuses every second, and so renews the lease under which this node starts writes.
class StatusRefresher : public Worker {
 public:
  /// What it asks other nodes when it cannot read the statuses.
  static constexpr std::string_view kQuestion = "F";

  StatusRefresher(NodeClient& node, StatusStore& store, WriteGate& gate)
      : node_(node), store_(store), gate_(gate) {}

  Task<int64_t> RunOnce() override;
  /// The reply to `kQuestion`: the fingerprint of this node's copy.
  std::string Reply() const;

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
