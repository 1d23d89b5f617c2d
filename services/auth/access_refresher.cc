#include "services/auth/access_refresher.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/level.h"
#include "base/text/fields.h"
#include "services/runtime/peer_call.h"

namespace paxledger {

namespace {

constexpr int64_t kRoundUs = 1'000'000;
constexpr int64_t kEndingUs = int64_t{14} * 86'400'000'000;
constexpr PeerCall<std::monostate, uint64_t> kLastChangeCall{
    [](const std::monostate&) { return std::string(AccessRefresher::kQuestion); }, ParseUint64};

}  // namespace

AccessRefresher::AccessRefresher(NodeClient& node, AccessStore& store, Keyring& keyring,
                                 const BooksOrigin& origin, Metrics& metrics)
    : node_(node), store_(store), keyring_(keyring), origin_(origin), metrics_(metrics) {
  if (node_.has_cluster()) keyring_.FollowCluster();
}

Task<int64_t> AccessRefresher::RunOnce() {
  const int64_t began_us = node_.clock().MonotonicMicros();
  if (!read_at_us_.has_value()) read_at_us_ = began_us;
  // A node that starts does not know the level yet.
  if (node_.has_cluster() && node_.fleet()->directory.nodes.empty()) co_return kRoundUs / 20;
  node_.fleet()->is_closed ? keyring_.Close() : keyring_.Open();
  if (!node_.has_cluster() || !node_.IsActive(Feature::kAccess)) {
    // No other node can have changed anything.
    keyring_.Confirm(began_us);
    read_at_us_ = began_us;
  } else {
    if (keyring_.list() == nullptr) keyring_.WithdrawConfirmation();
    const absl::StatusOr<AccessStore::Head> head = co_await store_.Read(Deadline{began_us + 3 * kRoundUs});
    if (head.ok()) {
      read_at_us_ = began_us;
      if (!origin_.drill) co_await store_.RecordUses(Deadline{began_us + kRoundUs});
    } else if (!absl::IsCancelled(head.status()) && !absl::IsDataLoss(head.status())) {
      co_await ConfirmWithPeers();
    }
  }
  SetGauges();
  co_return std::max(kRoundUs / 20, began_us + kRoundUs - node_.clock().MonotonicMicros());
}

std::string AccessRefresher::Reply() const {
  const std::shared_ptr<const AccessList> list = keyring_.list();
  return list == nullptr ? "" : std::to_string(list->complete_through);
}

// One shard without a majority must not stop the payments of all others.
Task<void> AccessRefresher::ConfirmWithPeers() {
  const std::shared_ptr<const AccessList> list = keyring_.list();
  if (list == nullptr) co_return;
  const int64_t asked_at_us = node_.clock().MonotonicMicros();
  const absl::StatusOr<PeerReplies<uint64_t>> replies = co_await CallPeers(
      node_, kLastChangeCall, std::monostate(), std::nullopt, Deadline{asked_at_us + kRoundUs});
  if (!replies.ok()) co_return;
  const std::shared_ptr<const FleetView> fleet = node_.fleet();
  std::vector<HeardAccess> heard{{fleet->self.data_centre, list->complete_through}};
  for (const NodeEntry& node : fleet->directory.nodes) {
    if (node.state != NodeState::kGone) heard.push_back({node.data_centre, std::nullopt});
  }
  for (const PeerReply<uint64_t>& reply : *replies) heard.push_back({reply.data_centre, reply.response});
  if (NodesConfirm(list->complete_through, heard)) keyring_.Confirm(asked_at_us);
}

void AccessRefresher::SetGauges() {
  const int64_t now_us = node_.clock().WallMicros();
  const Keyring::Ends ends = keyring_.FindEnds(now_us, now_us + kEndingUs);
  metrics_.gauge("paxledger_api_key_next_end_seconds").Set(ends.next_us / 1'000'000);
  metrics_.gauge("paxledger_api_keys_ending").Set(ends.soon);
  metrics_.gauge("paxledger_access_unread_seconds")
      .Set((node_.clock().MonotonicMicros() - *read_at_us_) / 1'000'000);
}

}  // namespace paxledger
