#include "services/auth/signing_secret_check.h"

#include <memory>
#include <optional>
#include <variant>

#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "base/log.h"

namespace paxledger {
namespace {

constexpr PeerCall<std::monostate, std::string> kFingerprintCall{
    [](const std::monostate&) { return std::string(SigningSecretCheck::kQuestion); },
    [](std::string_view bytes) { return bytes.empty() ? std::nullopt : std::optional<std::string>(bytes); }};

}  // namespace

Task<int64_t> SigningSecretCheck::RunOnce() {
  constexpr int64_t kCompareEveryUs = 5'000'000;
  const Deadline deadline{node_.clock().MonotonicMicros() + kCompareEveryUs};
  const absl::StatusOr<PeerReplies<std::string>> replies =
      co_await CallPeers(node_, kFingerprintCall, std::monostate(), std::nullopt, deadline);
  if (replies.ok()) ReportMismatches(*replies);
  co_return kCompareEveryUs;
}

void SigningSecretCheck::ReportMismatches(const PeerReplies<std::string>& replies) {
  const std::shared_ptr<const FleetView> fleet = node_.fleet();
  std::vector<std::string> different;
  for (const PeerReply<std::string>& reply : replies) {
    if (reply.response.value_or(reply_) == reply_) continue;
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
