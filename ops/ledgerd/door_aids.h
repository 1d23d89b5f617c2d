#pragma once

#include <memory>

#include "absl/status/status.h"
#include "api/http/server/server.h"
#include "cluster/node_config.h"
#include "services/auth/door_key.h"
#include "services/auth/token_verifier.h"
#include "services/http_client/outbound.h"
#include "services/tracing/tracer.h"

namespace paxledger {

/// What an API server needs to deal with others, as the node's file has it: its key, the issuers of tokens, and the client that calls them,
/// receivers of webhooks and the collector of traces. It must outlive the server.
class DoorAids {
 public:
  /// Makes them, and enters them in `options`. Borrows service, clock and metrics.
  /// Errors: kInvalidArgument, kNotFound  a file or an address of the configuration cannot be used
  [[nodiscard]] absl::Status Lend(const NodeSetup& setup, const ClusterService& service, Clock& clock,
                                  Metrics& metrics, ApiServerOptions* options);
  /// Once the server has stopped.
  void Stop();

 private:
  std::unique_ptr<DoorKey> key_;
  std::unique_ptr<Outbound> outbound_;
  std::unique_ptr<TokenVerifier> tokens_;
  std::unique_ptr<Tracer> tracer_;
};

}  // namespace paxledger
