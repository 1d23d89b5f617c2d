#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "services/runtime/node_client.h"
#include "services/runtime/worker.h"
#include "services/tracing/tracer.h"

namespace paxledger {

/// Sends waiting spans to the collector, and the log lines of traced requests to the other nodes.
class TraceFlusher : public Worker {
 public:
  TraceFlusher(NodeClient& node, Tracer& tracer) : node_(node), tracer_(tracer) {}

  Task<int64_t> RunOnce() override {
    if (std::string lines = tracer_.Flush(); !lines.empty())
      node_.service().AskNeighbours(std::move(lines), std::nullopt,
                                    DeadlineAfter(node_.clock(), absl::Seconds(1)),
                                    [](const std::vector<NeighbourAnswer>&) {});
    co_return 0;
  }

 private:
  NodeClient& node_;
  Tracer& tracer_;
};

}  // namespace paxledger
