#include "services/webhooks/webhook_dispatcher.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger {

namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kTurnsApartUs = 25'000;
constexpr int64_t kDownUs = 2 * kSecondUs;     // before a sender is taken for dead
constexpr int64_t kStaggerUs = 3 * kSecondUs;  // between the nodes that would take its place
constexpr int64_t kTermUsMin = 5 * kSecondUs;  // two nodes that do not hear each other take turns no faster
constexpr int64_t kOwedMarginUs = 60 * kSecondUs;

}  // namespace

Task<absl::StatusOr<WebhookDispatcher::Survey>> WebhookDispatcher::ReadRows(Deadline deadline) {
  // A webhook that is made after this reading is owed nothing earlier.
  Survey survey{{}, context_.node.clock().WallMicros() - kOwedMarginUs};
  absl::StatusOr<std::vector<SystemRow<Subscription>>> hooks =
      co_await context_.store.subscriptions.ListAll(std::string(kHookRows), deadline);
  if (!hooks.ok()) co_return hooks.status();
  for (SystemRow<Subscription>& row : *hooks) {
    std::optional<Subscription>& subscription = row.value;
    if (!subscription.has_value()) continue;
    if (subscription->status == Subscription::Status::kExpired) ++survey.expired;
    if (!subscription->has_ended())
      survey.open.push_back({row.id, row.version, *std::move(subscription), 0, {}});
  }
  if (survey.open.empty()) co_return survey;
  const absl::StatusOr<std::vector<SystemRow<Lease>>> leases =
      co_await context_.store.leases.ListAll(std::string(kLeaseRows), deadline);
  if (!leases.ok()) co_return leases.status();
  for (WebhookSender::Rows& rows : survey.open) {
    const std::string id = LeaseRowId(rows.id);
    const auto found = std::ranges::lower_bound(*leases, id, {}, &SystemRow<Lease>::id);
    const bool is_there = found != leases->end() && found->id == id;
    rows.lease_version = is_there ? found->version : 0;
    rows.lease = LeaseOf(rows.subscription, is_there ? found->value : std::nullopt);
    survey.owed_after_us = std::min(survey.owed_after_us,
                                    WithReplay(rows.subscription, rows.lease).position.delivered_until_us());
  }
  co_return survey;
}

// At any level: a node that was away does not know yet that the cluster has webhooks.
Task<void> WebhookDispatcher::Look() {
  look_at_us_ = INT64_MAX;
  const int64_t asked_us = context_.node.clock().MonotonicMicros();
  const Deadline deadline{asked_us + limits::kRequestTimeoutDefaultUs};
  absl::StatusOr<Survey> survey = co_await ReadRows(deadline);
  if (survey.ok() && context_.origin.drill) survey->open.clear();  // a copy tells nobody of its payments
  absl::StatusOr<ClusterReport> cluster = ClusterReport();
  if (survey.ok() && !survey->open.empty())
    cluster = co_await context_.node.Ask(&ClusterService::ReadCluster);
  if (survey.ok() && cluster.ok()) {
    Assign(std::move(survey->open), *cluster, asked_us);
    EventsRequest owed;
    owed.owed_after = LogTime{survey->owed_after_us};
    const absl::StatusOr<EventsPage> kept =
        co_await context_.node.Ask(&HistoryService::ReadEvents, std::move(owed));
    if (kept.ok()) context_.metrics.gauge("paxledger_webhook_kept_percent").Set(kept->kept_percent);
    context_.metrics.gauge("paxledger_webhooks_expired").Set(survey->expired);
  }
  look_at_us_ = asked_us + kSecondUs;
}

bool WebhookDispatcher::MayTake(const WebhookSender::Rows& rows, const ClusterReport& cluster,
                                int64_t free_since_us) const {
  const Lease& lease = rows.lease;
  // All nodes draw the same order, and each webhook another.
  const auto lot = [&](ReplicaId node) {
    return std::pair(node.value == lease.left_by,
                     PlacementHash64(absl::StrCat(rows.id, " ", lease.term, " ", node.value)));
  };
  const int64_t before =
      std::ranges::count_if(cluster.peers_up, [&](ReplicaId peer) { return lot(peer) < lot(cluster.self); });
  if (lease.node != 0 && context_.node.clock().WallMicros() - lease.taken_us < kTermUsMin) return false;
  return context_.node.clock().MonotonicMicros() - free_since_us >=
         (lease.node == 0 ? 0 : kDownUs) + before * kStaggerUs;
}

void WebhookDispatcher::Assign(std::vector<WebhookSender::Rows> open, const ClusterReport& cluster,
                               int64_t asked_us) {
  std::map<std::string, std::shared_ptr<WebhookSender>> kept;
  std::map<std::string, int64_t> free;
  for (WebhookSender::Rows& rows : open) {
    const std::string id = rows.id;
    if (const auto found = senders_.find(id); found != senders_.end()) {
      found->second->Hear(rows, asked_us);
      kept.insert(*found);
      continue;
    }
    const ReplicaId holder{static_cast<uint16_t>(rows.lease.node)};
    const bool is_mine = holder == cluster.self;
    if (context_.door_key == nullptr || context_.outbound == nullptr ||
        context_.door_key->id() != rows.subscription.door_key) {
      if (is_mine) tasks_.Spawn(GiveUp(std::move(rows)));
      continue;
    }
    if (rows.subscription.status != Subscription::Status::kActive ||
        context_.draining.load(std::memory_order_relaxed))
      continue;
    if (!is_mine) {
      if (std::ranges::count(cluster.peers_up, holder) > 0) continue;
      const auto before = free_since_.find(id);
      free[id] = before == free_since_.end() ? asked_us : before->second;
      if (!MayTake(rows, cluster, free[id])) continue;
      free.erase(id);
    }
    kept.emplace(id,
                 std::make_shared<WebhookSender>(context_, tasks_, std::move(rows), cluster.self, slots_));
  }
  for (const auto& [id, sender] : senders_) {
    if (!kept.contains(id)) sender->Stop();
  }
  senders_ = std::move(kept);
  free_since_ = std::move(free);
}

Task<void> WebhookDispatcher::GiveUp(WebhookSender::Rows rows) {
  rows.lease.left_by = std::exchange(rows.lease.node, 0);
  const Deadline deadline{context_.node.clock().MonotonicMicros() + kSecondUs};
  const absl::StatusOr<bool> written =
      co_await context_.store.leases.Put(LeaseRowId(rows.id), rows.lease_version, rows.lease, deadline);
  (void)written;  // the next look tries again
}

void WebhookDispatcher::Turn() {
  if (context_.node.clock().MonotonicMicros() >= look_at_us_) tasks_.Spawn(Look());
  std::erase_if(senders_, [](const auto& one) { return one.second->is_over(); });
  slots_->set_webhooks(senders_.size());
  const int64_t wall_us = context_.node.clock().WallMicros();
  int64_t oldest_us = wall_us;
  size_t dead_letters = 0;
  for (const auto& [id, sender] : senders_) {
    sender->Turn();
    oldest_us = std::min(oldest_us, sender->oldest_us().value_or(wall_us));
    dead_letters += sender->dead_letters();
  }
  context_.metrics.gauge("paxledger_webhook_backlog_seconds").Set((wall_us - oldest_us) / kSecondUs);
  context_.metrics.gauge("paxledger_webhook_dead_letters").Set(static_cast<int64_t>(dead_letters));
  context_.metrics.gauge("paxledger_webhooks_sent_here").Set(static_cast<int64_t>(senders_.size()));
}

Task<int64_t> WebhookDispatcher::RunOnce() {
  Turn();
  co_return senders_.empty() ? kSecondUs / 4 : kTurnsApartUs;
}

}  // namespace paxledger
