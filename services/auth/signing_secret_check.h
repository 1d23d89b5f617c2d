#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/metrics/metrics.h"
#include "services/auth/door_key.h"
#include "services/runtime/peer_call.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Counts, and logs, the reachable nodes whose signing secret differs from this node's.
class SigningSecretCheck : public Worker {
 public:
  /// What it asks other nodes. Earlier releases reply with an empty string.
  static constexpr std::string_view kQuestion = "S";

  /// `secret` is null if this node has none.
  SigningSecretCheck(NodeClient& node, const DoorKey* secret, Metrics& metrics)
      : node_(node),
        metrics_(metrics),
        reply_(std::string(kQuestion).append(secret == nullptr ? "" : secret->id())) {}

  Task<int64_t> RunOnce() override;
  /// The reply to `kQuestion`: "S", then the fingerprint of this node's secret.
  const std::string& Reply() const { return reply_; }

 private:
  void ReportMismatches(const PeerReplies<std::string>& replies);

  NodeClient& node_;
  Metrics& metrics_;
  const std::string reply_;
};

}  // namespace paxledger
