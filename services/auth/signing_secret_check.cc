#include "services/auth/signing_secret_check.h"

#include <memory>
#include <optional>

#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "base/log.h"

namespace paxledger {

Task<int64_t> SigningSecretCheck::RunOnce() {
  constexpr int64_t kCompareEveryUs = 5'000'000;
  const Deadline deadline{node_.clock().MonotonicMicros() + kCompareEveryUs};
  const absl::StatusOr<std::vector<NeighbourAnswer>> replies = co_await node_.Ask(
      &LedgerService::AskNeighbours, std::string(kQuestion), std::optional<ReplicaId>(), deadline);
  if (replies.ok()) ReportMismatches(*replies);
  co_return kCompareEveryUs;
}

void SigningSecretCheck::ReportMismatches(const std::vector<NeighbourAnswer>& replies) {
  const std::shared_ptr<const FleetView> fleet = node_.fleet();
  std::vector<std::string> different;
  for (const NeighbourAnswer& reply : replies) {
    const std::string theirs = reply.said.value_or("");
    if (theirs.empty() || theirs == reply_) continue;
    for (const NodeEntry& node : fleet->directory.nodes) {
      if (node.number == reply.node) different.push_back(node.name);
    }
  }
  Gauge& mismatches = metrics_.gauge("paxledger_signing_secret_mismatches");
  const auto count = static_cast<int64_t>(different.size());
  if (count > mismatches.value()) {
    Log(LogLevel::kWarn, "api",
        "the signing secret differs between nodes, so short-lived tokens and webhooks fail on some of them: "
        "give every node the same signing_secret_file, and restart the nodes that you change")
        .With("nodes", absl::StrJoin(different, " "));
  }
  mismatches.Set(count);
}

}  // namespace paxledger
