#include "api/http/server/signing_secret_check.h"

#include <memory>
#include <optional>
#include <vector>

#include "absl/strings/str_join.h"
#include "base/log.h"
#include "cluster/settings.h"
#include "services/auth/door_key.h"
#include "services/runtime/handover.h"

namespace paxledger {
namespace {

constexpr int64_t kCompareEveryUs = 5'000'000;

void ReportMismatches(ApiContext& context, const std::vector<NeighbourAnswer>& replies) {
  const std::string own = DescribeSigningSecret(context);
  const std::shared_ptr<const FleetView> fleet = FleetOf(context);
  std::vector<std::string> different;
  for (const NeighbourAnswer& reply : replies) {
    const std::string theirs = reply.said.value_or("");
    if (theirs.empty() || theirs == own) continue;
    for (const NodeEntry& node : fleet->directory.nodes) {
      if (node.number == reply.node) different.push_back(node.name);
    }
  }
  Gauge& mismatches = context.metrics.gauge("paxledger_signing_secret_mismatches");
  const auto count = static_cast<int64_t>(different.size());
  if (count > mismatches.value()) {
    Log(LogLevel::kWarn, "api",
        "the signing secret differs between nodes, so short-lived tokens and webhooks fail on some of them: "
        "give every node the same signing_secret_file, and restart the nodes that you change")
        .With("nodes", absl::StrJoin(different, " "));
  }
  mismatches.Set(count);
}

}  // namespace

std::string DescribeSigningSecret(const ApiContext& context) {
  return std::string(kSigningSecretQuestion)
      .append(context.door_key == nullptr ? "" : context.door_key->id());
}

Task<int64_t> CompareSigningSecrets(ApiContext& context) {
  Answer<std::vector<NeighbourAnswer>> pending(context.queue);
  context.service.AskNeighbours(std::string(kSigningSecretQuestion), std::nullopt,
                                Deadline{context.clock.MonotonicMicros() + kCompareEveryUs},
                                pending.Callback());
  const std::optional<std::vector<NeighbourAnswer>> replies = co_await pending;
  if (replies.has_value()) ReportMismatches(context, *replies);
  co_return kCompareEveryUs;
}

}  // namespace paxledger
