#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/sim/plan.h"

namespace paxledger::sim {

/// What a whole cluster sent during one load, idle traffic included.
struct LoadCounts {
  std::string name;
  double seconds = 0;
  uint64_t transfers = 0;
  uint64_t messages = 0;
  uint64_t bytes = 0;
  /// The highest part that a node had of the messages to and from its data centre's nodes.
  double busiest_share = 0;
};

struct ScaleReport {
  Plan plan;
  std::vector<LoadCounts> loads;  // idle, singles and batches
  uint64_t in_flight_at_loss = 0;
  uint64_t transfers_after_loss = 0;
  int64_t longest_wait_us = 0;  // of a request, with its retries
  uint64_t transfers_checked = 0;

  std::string Text() const;
  std::string Json() const;
};

/// Runs a cluster of the size in `options`, with a `together` ledger on every shard and clients that use all nodes. It counts the traffic
/// of each load. Then a data centre is lost for good while clients pay, also across shards.
/// A check fails unless every transfer commits, every balance is the sum of the acknowledged transfers, and the audit passes.
ScaleReport RunScale(const SimOptions& options);

}  // namespace paxledger::sim
