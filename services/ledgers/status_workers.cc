#include "services/ledgers/status_workers.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "services/auth/access_list.h"
#include "services/runtime/peer_call.h"

namespace paxledger {
namespace {

constexpr int64_t kStatusRoundUs = 1'000'000;
constexpr PeerCall<std::monostate, uint64_t> kFingerprintCall{
    [](const std::monostate&) { return std::string(StatusRefresher::kQuestion); }, ParseUint64};

}  // namespace

Task<int64_t> StatusRefresher::RunOnce() {
  const int64_t began_us = node_.clock().MonotonicMicros();
  // A node that starts does not know the level yet.
  if (node_.fleet()->directory.nodes.empty()) co_return kStatusRoundUs / 20;
  if (!node_.IsActive(Feature::kLedgerStatus)) {
    gate_.Renew(began_us);
  } else {
    const absl::Status read = co_await store_.Refresh(Deadline{began_us + 3 * kStatusRoundUs});
    if (read.ok()) {
      has_copy_ = true;
    } else if (!absl::IsCancelled(read)) {
      co_await RenewWithPeers();
      co_return has_copy_ ? kStatusRoundUs / 2 : kStatusRoundUs / 20;
    }
  }
  co_return std::max(kStatusRoundUs / 20, began_us + kStatusRoundUs - node_.clock().MonotonicMicros());
}

std::string StatusRefresher::Reply() const { return has_copy_ ? std::to_string(gate_.fingerprint()) : ""; }

// One shard without a majority must not stop the payments of all others. A suspension is confirmed only after all nodes of a majority of data
// centres have it, so a copy that equals those of a majority lacks no confirmed suspension.
Task<void> StatusRefresher::RenewWithPeers() {
  const int64_t asked_at_us = node_.clock().MonotonicMicros();
  const uint64_t own = gate_.fingerprint();
  const absl::StatusOr<PeerReplies<uint64_t>> replies = co_await CallPeers(
      node_, kFingerprintCall, std::monostate(), std::nullopt, Deadline{asked_at_us + kStatusRoundUs});
  if (!replies.ok()) co_return;
  const auto heard_if = [own](std::optional<uint64_t> copy) { return copy == own ? copy : std::nullopt; };
  std::vector<HeardAccess> heard{
      {node_.fleet()->self.data_centre, has_copy_ ? std::optional(own) : std::nullopt}};
  for (const PeerReply<uint64_t>& reply : *replies)
    heard.push_back({reply.data_centre, heard_if(reply.response)});
  if (NodesConfirm(own, heard)) gate_.Renew(asked_at_us);
}

Task<int64_t> SuspensionConfirmer::RunOnce() {
  std::vector<StoredStatus> suspending;
  for (const auto& [ledger, stored] : store_.unfinished()) {
    if (stored.status.is_suspending()) suspending.push_back(stored);
  }
  std::erase_if(waits_, [this](const auto& wait) { return !store_.unfinished().contains(wait.first); });
  for (const StoredStatus& stored : suspending) co_await TryToConfirm(stored);
  co_return kStatusRoundUs;
}

Task<void> SuspensionConfirmer::TryToConfirm(StoredStatus stored) {
  const absl::StatusOr<std::vector<NodeProgress>> nodes =
      co_await store_.AskNodes(stored, node_.DefaultDeadline());
  if (!nodes.ok() || !IsKnownToMajority(*nodes)) co_return;
  const int64_t now_us = node_.clock().MonotonicMicros();
  Wait& wait = waits_[stored.status.ledger];
  if (wait.version != stored.version) wait = {stored.version, now_us + kSilentNodeWaitUs};
  const auto count = [&](NodeProgress::Step step) {
    return std::ranges::count(*nodes, step, &NodeProgress::step);
  };
  const auto silent = count(NodeProgress::Step::kSilent);
  if (count(NodeProgress::Step::kWriting) != 0 || (silent != 0 && now_us < wait.until_us)) co_return;
  const absl::StatusOr<bool> confirmed = co_await store_.Confirm(&stored, node_.DefaultDeadline());
  if (confirmed.value_or(false))
    Log(LogLevel::kInfo, "ledgers", "confirmed the suspension of a ledger")
        .With("ledger", stored.status.ledger)
        .With("silent_nodes", static_cast<uint64_t>(silent));
}

}  // namespace paxledger
