#include "services/ledgers/status_workers.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/level.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "services/runtime/peer_call.h"

namespace paxledger {
namespace {

constexpr int64_t kStatusRoundUs = 1'000'000;

std::string AskForCopy(const uint64_t& fingerprint) {
  return std::string(StatusRefresher::kQuestion) + std::to_string(fingerprint);
}

constexpr PeerCall<uint64_t, std::vector<WriteGate::Change>> kCopyCall{AskForCopy, DecodeStatusCopy};

}  // namespace

std::string EncodeStatusCopy(const std::vector<WriteGate::Change>& copy) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(1);
  for (const WriteGate::Change& one : copy) {
    out.Bytes(one.ledger);
    out.Varint(one.version);
    out.U8(static_cast<uint8_t>(one.access.state));
    out.Bytes(one.access.writer);
  }
  return bytes;
}

std::optional<std::vector<WriteGate::Change>> DecodeStatusCopy(std::string_view bytes) {
  ByteReader in(bytes);
  if (in.U8() != 1) return std::nullopt;
  std::vector<WriteGate::Change> copy;
  while (in.ok() && in.remaining() > 0) {
    WriteGate::Change& one = copy.emplace_back();
    one.ledger = in.Bytes();
    one.version = in.Varint();
    one.access.state = static_cast<LedgerState>(in.U8());
    one.access.writer = in.Bytes();
    if (!IsId(one.ledger) || one.access.state > LedgerState::kDeleted) return std::nullopt;
  }
  if (!in.AtEnd()) return std::nullopt;
  return copy;
}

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

std::string StatusRefresher::Reply(std::string_view question) const {
  if (!has_copy_) return "";
  if (question == AskForCopy(gate_.fingerprint())) return EncodeStatusCopy({});
  return EncodeStatusCopy(gate_.List());
}

// One shard without a majority must not stop the payments of all others. A suspension is confirmed only after all nodes of a majority of data
// centres have it, so the copies of another majority, taken together, lack no confirmed suspension.
Task<void> StatusRefresher::RenewWithPeers() {
  const int64_t asked_at_us = node_.clock().MonotonicMicros();
  absl::StatusOr<PeerReplies<std::vector<WriteGate::Change>>> replies = co_await CallPeers(
      node_, kCopyCall, gate_.fingerprint(), std::nullopt, Deadline{asked_at_us + kStatusRoundUs});
  if (!replies.ok()) co_return;
  std::set<std::string> all{node_.fleet()->self.data_centre};
  std::set<std::string> heard = has_copy_ ? all : std::set<std::string>();
  for (PeerReply<std::vector<WriteGate::Change>>& reply : *replies) {
    all.insert(reply.data_centre);
    if (!reply.response.has_value()) continue;
    heard.insert(reply.data_centre);
    gate_.Install(*std::move(reply.response));
  }
  if (2 * heard.size() <= all.size()) co_return;
  has_copy_ = true;
  gate_.Renew(asked_at_us);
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
