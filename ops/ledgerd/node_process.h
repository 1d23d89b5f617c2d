#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "cluster/node_config.h"
#include "ops/ledgerd/node_exit.h"

namespace paxledger {

/// Why a node cannot run, or not go on.
struct Failure {
  NodeExit code = NodeExit::kOk;
  std::string text;
};

/// All layers of one node put together: engine, transport, consensus, transactions, HTTPS door.
/// Owns:    all of it, and the thread of the strand; the engine and the door have threads of their own.
/// Threads: one caller, which is none of those.
class NodeProcess {
 public:
  /// `setup.self` has its number; `heard` is the directory that was heard on the way to it. `descriptors_max`: what this process may
  /// have open. `on_failure` is called once where the node cannot go on, on a thread of its own; `failure` says why.
  NodeProcess(NodeSetup setup, Directory heard, uint64_t descriptors_max, std::function<void()> on_failure);
  ~NodeProcess();
  NodeProcess(const NodeProcess&) = delete;
  NodeProcess& operator=(const NodeProcess&) = delete;

  /// Locks and opens the data directory, takes both ports, recovers, greets the peers under a new
  /// incarnation. A failure leaves nothing running.
  std::optional<Failure> Start();
  /// Lets the clients in, after `Start`.
  void Open();
  /// Set once the node cannot go on.
  std::optional<Failure> failure() const;
  /// Says "not ready", and returns when load balancers have had time to hear it.
  void GiveNotice();
  /// Answers the requests in flight, hands the shards over and writes checkpoints; a few seconds at most,
  /// then it is as if the node was killed, which loses nothing.
  void Drain();
  /// Ends all threads. Does nothing the second time.
  void Stop();

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace paxledger
