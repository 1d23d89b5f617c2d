#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "absl/time/time.h"
#include "base/clock.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

class ShellCluster;

/// A ShellCluster as API servers see it, for tests of handlers: the headers of nodes and those of handlers use some names for different things.
class NodesBehindServers {
 public:
  NodesBehindServers(uint64_t seed, uint32_t level);
  ~NodesBehindServers();

  LedgerService& node(uint32_t id);
  Clock& clock(uint32_t id);
  int64_t now_us() const;
  void RunFor(absl::Duration time);
  bool RunUntil(const std::function<bool()>& condition, absl::Duration time);
  void Kill(uint32_t id);
  void StartNode(uint32_t id);

  void Fund(std::string id, Amount amount);
  TransactionResult Pay(uint32_t via, std::string id, std::string from, std::string to, Amount amount);
  int64_t Balance(uint32_t via, std::string id);

 private:
  std::unique_ptr<ShellCluster> cluster_;
};

}  // namespace paxledger
