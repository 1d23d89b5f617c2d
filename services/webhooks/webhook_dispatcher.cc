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
constexpr int64_t kWatchesApartUs = 100'000;
constexpr int64_t kDownUs = 2 * kSecondUs;     // before a sender is taken for dead
constexpr int64_t kStaggerUs = 3 * kSecondUs;  // between the nodes that would take its place
constexpr int64_t kTermUsMin = 5 * kSecondUs;  // two nodes that do not hear each other take turns no faster
constexpr int64_t kOwedMarginUs = 60 * kSecondUs;

}  // namespace

WebhookDispatcher::WebhookDispatcher(const WebhookDependencies& context)
    : context_(context),
      pool_(std::make_shared<SenderPool>(
          RequestSlots(context.outbound == nullptr ? 0 : context.outbound->under_way_max()))) {}

Task<absl::Status> WebhookDispatcher::ReadRows(Deadline deadline) {
  const auto take_lease = [this](SystemRow<Lease> row) {
    const std::string id = std::string(kHookRows) + row.id.substr(kLeaseRows.size());
    unsettled_.insert(id);
    known_[id].lease = std::move(row);
  };
  const auto take_subscription = [this](SystemRow<Subscription> row) {
    Known& known = known_[*unsettled_.insert(row.id).first];
    known.subscription = std::move(row);
  };
  // The subscriptions are read last, so a lease without an open one is of a webhook that has ended.
  for (bool has_leases = false; !has_leases;) {
    has_leases = !known_.empty();
    absl::StatusOr<LogIndex> next = leases_read_;
    if (has_leases)
      next =
          co_await context_.store.leases.Follow(std::string(kLeaseRows), leases_read_, take_lease, deadline);
    if (!next.ok()) co_return next.status();
    leases_read_ = *next;
    next = co_await context_.store.subscriptions.Follow(std::string(kHookRows), subscriptions_read_,
                                                        take_subscription, deadline);
    if (!next.ok()) co_return next.status();
    subscriptions_read_ = *next;
    if (known_.empty()) break;
  }
  co_return absl::OkStatus();
}

// At any level: a node that was away does not know yet that the cluster has webhooks.
Task<void> WebhookDispatcher::Look() {
  look_at_us_ = INT64_MAX;
  const int64_t asked_us = context_.node.clock().MonotonicMicros();
  const Deadline deadline{asked_us + limits::kRequestTimeoutDefaultUs};
  // A webhook that is made after this reading is owed nothing earlier.
  const int64_t owed_after_us = context_.node.clock().WallMicros() - kOwedMarginUs;
  const absl::Status read = co_await ReadRows(deadline);
  absl::StatusOr<ClusterReport> cluster = ClusterReport();
  if (read.ok() && !known_.empty()) cluster = co_await context_.node.Ask(&ClusterService::ReadCluster);
  if (read.ok() && cluster.ok()) {
    if (std::exchange(peers_up_, cluster->peers_up) != cluster->peers_up) {
      for (const auto& [id, known] : known_) unsettled_.insert(id);
    }
    const std::shared_ptr<const FleetView> fleet = context_.node.fleet();
    // A node that starts does not know the settings yet.
    pool_->is_closed = fleet->is_closed || (context_.node.has_cluster() && fleet->directory.nodes.empty());
    pool_->confirmed_us = asked_us;
    std::erase_if(unsettled_, [&](const std::string& id) { return Settle(id, *cluster); });
    EventsRequest owed;
    owed.owed_after = LogTime{by_owed_time_.empty() ? owed_after_us
                                                    : std::min(owed_after_us, by_owed_time_.begin()->first)};
    const absl::StatusOr<EventsPage> kept =
        co_await context_.node.Ask(&HistoryService::ReadEvents, std::move(owed));
    if (kept.ok()) context_.metrics.gauge("paxledger_webhook_kept_percent").Set(kept->kept_percent);
    pool_->skips_others = kept.ok() && kept->skips_others;
    context_.metrics.gauge("paxledger_webhooks_expired").Set(std::ssize(expired_));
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

bool WebhookDispatcher::Settle(const std::string& id, const ClusterReport& cluster) {
  Known& known = known_[id];
  const std::optional<Subscription>& subscription = known.subscription.value;
  by_owed_time_.erase({known.owed_after_us, id});
  if (subscription.has_value()) expired_.erase(id);
  if (subscription.has_value() && subscription->status == Subscription::Status::kExpired) expired_.insert(id);
  if (!subscription.has_value() || subscription->has_ended()) {
    senders_.Remove(id);
    known_.erase(id);
    return true;
  }
  WebhookSender::Rows rows{id, known.subscription.version, *subscription, known.lease.version,
                           LeaseOf(*subscription, known.lease.value)};
  known.owed_after_us = WithReplay(rows.subscription, rows.lease).position.delivered_until_us();
  by_owed_time_.emplace(known.owed_after_us, id);
  // A copy for a drill tells nobody of its payments.
  const bool is_settled =
      context_.origin.drill || senders_.Hear(rows) || Assign(std::move(rows), cluster, &known.free_since_us);
  if (is_settled) known.free_since_us.reset();
  return is_settled;
}

bool WebhookDispatcher::Assign(WebhookSender::Rows rows, const ClusterReport& cluster,
                               std::optional<int64_t>* free_since_us) {
  const ReplicaId holder{static_cast<uint16_t>(rows.lease.node)};
  const bool is_mine = holder == cluster.self;
  if (context_.door_key == nullptr || context_.outbound == nullptr ||
      context_.door_key->id() != rows.subscription.door_key) {
    if (is_mine) tasks_.Spawn(GiveUp(std::move(rows)));
    return !is_mine;
  }
  if (rows.subscription.status != Subscription::Status::kActive ||
      context_.draining.load(std::memory_order_relaxed))
    return true;
  if (pool_->is_closed) return false;
  if (!is_mine) {
    if (std::ranges::count(cluster.peers_up, holder) > 0) return true;
    if (!MayTake(rows, cluster, free_since_us->emplace(free_since_us->value_or(pool_->confirmed_us))))
      return false;
  }
  senders_.Add(rows.id, rows.subscription,
               std::make_shared<WebhookSender>(context_, tasks_, rows, cluster.self, pool_));
  return true;
}

Task<void> WebhookDispatcher::WatchEvents() {
  watch_at_us_ = INT64_MAX;
  const int64_t asked_us = context_.node.clock().MonotonicMicros();
  const ChangesRequest request{"", events_read_};
  absl::StatusOr<ChangesPage> changes =
      co_await context_.node.Ask(&HistoryService::ReadChanges, request, Deadline{asked_us + kSecondUs});
  watch_at_us_ = asked_us + kWatchesApartUs;
  if (!changes.ok()) co_return;
  senders_.NoteEvents(*changes);
  events_read_ = std::move(changes->next);
}

Task<void> WebhookDispatcher::GiveUp(WebhookSender::Rows rows) {
  rows.lease.left_by = std::exchange(rows.lease.node, 0);
  const Deadline deadline{context_.node.clock().MonotonicMicros() + kSecondUs};
  const absl::StatusOr<bool> written =
      co_await context_.store.leases.Put(LeaseRowId(rows.id), rows.lease_version, rows.lease, deadline);
  (void)written;  // the next look tries again
}

void WebhookDispatcher::Turn() {
  const int64_t now_us = context_.node.clock().MonotonicMicros();
  if (now_us >= look_at_us_) tasks_.Spawn(Look());
  if (now_us >= watch_at_us_ && senders_.size() != 0) tasks_.Spawn(WatchEvents());
  if (context_.draining.load(std::memory_order_relaxed)) senders_.WakeAll();
  pool_->slots.set_webhooks(senders_.size());
  for (std::string& ended : senders_.Turn(now_us)) unsettled_.insert(std::move(ended));
  const int64_t wall_us = context_.node.clock().WallMicros();
  const int64_t oldest_us = std::min(wall_us, senders_.oldest_us());
  context_.metrics.gauge("paxledger_webhook_backlog_seconds").Set((wall_us - oldest_us) / kSecondUs);
  context_.metrics.gauge("paxledger_webhook_dead_letters").Set(static_cast<int64_t>(senders_.dead_letters()));
  context_.metrics.gauge("paxledger_webhooks_sent_here").Set(static_cast<int64_t>(senders_.size()));
}

Task<int64_t> WebhookDispatcher::RunOnce() {
  Turn();
  co_return senders_.size() == 0 ? kSecondUs / 4 : kTurnsApartUs;
}

}  // namespace paxledger
