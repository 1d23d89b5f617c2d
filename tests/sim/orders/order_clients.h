#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/random.h"
#include "tests/sim/sim_api.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/ledger_names.h"

namespace paxledger::sim {

/// One request to the ledger `main`, which may be sent many times.
struct OrderRequest {
  std::string path;  // below the ledger
  std::string body;  // empty: it is a GET
  bool may_force = true;
  std::optional<HttpResponse> outcome{};  // the first final response
  int in_flight = 0;
  bool is_put = false;
  bool is_patch = false;
  std::string if_match{};
};

/// A cluster with an API on each node, and the clients that use them. All final responses to one request must agree.
class OrderClients {
 public:
  OrderClients(uint64_t seed, LedgerPlacement placement);

  ShellCluster& cluster() { return cluster_; }
  /// Sends it once, through a living node. It must outlive this.
  void Send(OrderRequest* request);
  /// Sends them until each has its outcome.
  void Finish(const std::vector<OrderRequest*>& requests);
  /// Likewise, but several times and at once, while a node may die or be cut off.
  void Race(const std::vector<OrderRequest*>& requests, Random& random);
  HttpResponse Call(std::string path, std::string body = "");
  void Kill(uint32_t id);
  void Start(uint32_t id);
  /// Waits until everything is decided, and audits the journals.
  void CheckAudit();

 private:
  struct Server {
    std::unique_ptr<LedgerNames> names;
    std::unique_ptr<SimApi> api;
    std::vector<OrderRequest*> open;
  };
  void Serve(uint32_t id);

  const LedgerPlacement placement_;
  Random random_;
  ShellCluster cluster_;
  std::map<uint32_t, Server> servers_;
  std::vector<std::unique_ptr<OrderRequest>> calls_;
};

}  // namespace paxledger::sim
