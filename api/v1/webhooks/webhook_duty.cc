// Which webhooks this node sends, and what its outboxes must keep for all of them.
#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "api/v1/common/ask_service.h"
#include "api/v1/webhooks/webhook_sender.h"
#include "base/digest.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kTurnsApartUs = 25'000;
constexpr int64_t kDownUs = 2 * kSecondUs;     // before a sender is taken for dead
constexpr int64_t kStaggerUs = 3 * kSecondUs;  // between the nodes that would take its place
constexpr int64_t kTermUsMin = 5 * kSecondUs;  // two nodes that do not hear each other take turns no faster
constexpr int64_t kOwedMarginUs = 60 * kSecondUs;

}  // namespace

/// A lease has no end: it is taken over when its node is not heard, so a webhook with nothing to send writes nothing. Two senders at once
/// make doubles and no more (see Schedule).
struct Webhooks {
  struct Survey {
    std::vector<WebhookSender::Rows> open;
    int64_t owed_after_us = 0;
    int64_t expired = 0;
  };

  explicit Webhooks(ApiContext& of) : context(of) {}
  Webhooks(const Webhooks&) = delete;
  Webhooks& operator=(const Webhooks&) = delete;
  ~Webhooks() { tasks.Abandon(); }

  Task<void> Look();
  Task<absl::StatusOr<Survey>> ReadRows(Deadline deadline);
  void Assign(std::vector<WebhookSender::Rows> open, const ClusterReport& cluster, int64_t asked_us);
  bool MayTake(const WebhookSender::Rows& rows, const ClusterReport& cluster, int64_t free_since_us) const;
  Task<void> GiveUp(WebhookSender::Rows rows);
  void Turn();

  ApiContext& context;
  TaskGroup tasks;
  std::map<std::string, std::shared_ptr<WebhookSender>> senders;  // by row
  std::map<std::string, int64_t> free_since;                      // likewise: monotonic
  int64_t look_at_us = 0;
  std::shared_ptr<RequestSlots> slots = std::make_shared<RequestSlots>();
};

Task<absl::StatusOr<std::vector<AccessRow>>> ListAllRows(ApiContext& context, std::string prefix,
                                                         Deadline deadline) {
  std::vector<AccessRow> rows;
  for (bool more = true; more;) {
    std::string after = rows.empty() ? "" : rows.back().id;
    absl::StatusOr<AccessRowPage> page =
        co_await ListAccessRows(context, prefix, std::move(after), limits::kPageItemsMax, deadline);
    if (!page.ok()) co_return page.status();
    more = page->has_more && !page->rows.empty();
    for (AccessRow& row : page->rows) rows.push_back(std::move(row));
  }
  co_return rows;
}

Task<absl::StatusOr<Webhooks::Survey>> Webhooks::ReadRows(Deadline deadline) {
  // A webhook that is made after this reading is owed nothing earlier.
  Survey survey{{}, context.clock.WallMicros() - kOwedMarginUs};
  absl::StatusOr<std::vector<AccessRow>> hooks =
      co_await ListAllRows(context, std::string(kHookRows), deadline);
  if (!hooks.ok()) co_return hooks.status();
  for (AccessRow& row : *hooks) {
    std::optional<Subscription> subscription = DecodeSubscription(row.json);
    if (!subscription.has_value()) continue;
    if (subscription->status == Subscription::Status::kExpired) ++survey.expired;
    if (!subscription->has_ended()) survey.open.push_back({std::move(row), *std::move(subscription), 0, {}});
  }
  if (survey.open.empty()) co_return survey;
  const absl::StatusOr<std::vector<AccessRow>> leases =
      co_await ListAllRows(context, std::string(kLeaseRows), deadline);
  if (!leases.ok()) co_return leases.status();
  for (WebhookSender::Rows& rows : survey.open) {
    const std::string id = LeaseRowId(rows.hook.id);
    const auto found = std::ranges::lower_bound(*leases, id, {}, &AccessRow::id);
    const bool is_there = found != leases->end() && found->id == id;
    rows.lease_version = is_there ? found->version : 0;
    rows.lease = LeaseOf(rows.subscription, is_there ? DecodeLease(found->json) : std::nullopt);
    survey.owed_after_us = std::min(survey.owed_after_us,
                                    WithReplay(rows.subscription, rows.lease).position.delivered_until_us());
  }
  co_return survey;
}

// At any level: a node that was away does not know yet that the cluster has webhooks.
Task<void> Webhooks::Look() {
  look_at_us = INT64_MAX;
  const int64_t asked_us = context.clock.MonotonicMicros();
  const Deadline deadline{asked_us + limits::kRequestTimeoutDefaultUs};
  absl::StatusOr<Survey> survey = co_await ReadRows(deadline);
  if (survey.ok() && context.origin.drill) survey->open.clear();  // a copy tells nobody of its payments
  absl::StatusOr<ClusterReport> cluster = ClusterReport();
  if (survey.ok() && !survey->open.empty()) cluster = co_await Ask(context, &LedgerService::ReadCluster);
  if (survey.ok() && cluster.ok()) {
    Assign(std::move(survey->open), *cluster, asked_us);
    EventsRequest owed;
    owed.owed_after = LogTime{survey->owed_after_us};
    const absl::StatusOr<EventsPage> kept =
        co_await Ask(context, &LedgerService::ReadEvents, std::move(owed));
    if (kept.ok()) context.metrics.gauge("paxledger_webhook_kept_percent").Set(kept->kept_percent);
    context.metrics.gauge("paxledger_webhooks_expired").Set(survey->expired);
  }
  look_at_us = asked_us + kSecondUs;
}

bool Webhooks::MayTake(const WebhookSender::Rows& rows, const ClusterReport& cluster,
                       int64_t free_since_us) const {
  const Lease& lease = rows.lease;
  // All nodes draw the same order, and each webhook another.
  const auto lot = [&](ReplicaId node) {
    return std::pair(node.value == lease.left_by,
                     PlacementHash64(absl::StrCat(rows.hook.id, " ", lease.term, " ", node.value)));
  };
  const int64_t before =
      std::ranges::count_if(cluster.peers_up, [&](ReplicaId peer) { return lot(peer) < lot(cluster.self); });
  if (lease.node != 0 && context.clock.WallMicros() - lease.taken_us < kTermUsMin) return false;
  return context.clock.MonotonicMicros() - free_since_us >=
         (lease.node == 0 ? 0 : kDownUs) + before * kStaggerUs;
}

void Webhooks::Assign(std::vector<WebhookSender::Rows> open, const ClusterReport& cluster, int64_t asked_us) {
  std::map<std::string, std::shared_ptr<WebhookSender>> kept;
  std::map<std::string, int64_t> free;
  for (WebhookSender::Rows& rows : open) {
    const std::string id = rows.hook.id;
    if (const auto found = senders.find(id); found != senders.end()) {
      found->second->Hear(rows, asked_us);
      kept.insert(*found);
      continue;
    }
    const ReplicaId holder{static_cast<uint16_t>(rows.lease.node)};
    const bool is_mine = holder == cluster.self;
    if (context.door_key == nullptr || context.outbound == nullptr ||
        context.door_key->id() != rows.subscription.door_key) {
      if (is_mine) tasks.Spawn(GiveUp(std::move(rows)));
      continue;
    }
    if (rows.subscription.status != Subscription::Status::kActive ||
        context.draining.load(std::memory_order_relaxed))
      continue;
    if (!is_mine) {
      if (std::ranges::count(cluster.peers_up, holder) > 0) continue;
      const auto before = free_since.find(id);
      free[id] = before == free_since.end() ? asked_us : before->second;
      if (!MayTake(rows, cluster, free[id])) continue;
      free.erase(id);
    }
    kept.emplace(id, std::make_shared<WebhookSender>(context, tasks, std::move(rows), cluster.self, slots));
  }
  for (const auto& [id, sender] : senders) {
    if (!kept.contains(id)) sender->Stop();
  }
  senders = std::move(kept);
  free_since = std::move(free);
}

Task<void> Webhooks::GiveUp(WebhookSender::Rows rows) {
  rows.lease.left_by = std::exchange(rows.lease.node, 0);
  AccessRow row{LeaseRowId(rows.hook.id), rows.lease_version, EncodeRow(rows.lease)};
  const Deadline deadline{context.clock.MonotonicMicros() + kSecondUs};
  const absl::StatusOr<bool> written = co_await WriteAccessRow(context, std::move(row), deadline);
  (void)written;  // the next look tries again
}

void Webhooks::Turn() {
  if (context.clock.MonotonicMicros() >= look_at_us) tasks.Spawn(Look());
  std::erase_if(senders, [](const auto& one) { return one.second->is_over(); });
  slots->set_webhooks(senders.size());
  const int64_t wall_us = context.clock.WallMicros();
  int64_t oldest_us = wall_us;
  size_t dead_letters = 0;
  for (const auto& [id, sender] : senders) {
    sender->Turn();
    oldest_us = std::min(oldest_us, sender->oldest_us().value_or(wall_us));
    dead_letters += sender->dead_letters();
  }
  context.metrics.gauge("paxledger_webhook_backlog_seconds").Set((wall_us - oldest_us) / kSecondUs);
  context.metrics.gauge("paxledger_webhook_dead_letters").Set(static_cast<int64_t>(dead_letters));
  context.metrics.gauge("paxledger_webhooks_sent_here").Set(static_cast<int64_t>(senders.size()));
}

Task<int64_t> SendWebhooks(ApiContext& context) {
  if (context.service.fleet() == nullptr) co_return kSecondUs;
  if (context.webhooks == nullptr) context.webhooks = std::make_shared<Webhooks>(context);
  context.webhooks->Turn();
  co_return context.webhooks->senders.empty() ? kSecondUs / 4 : kTurnsApartUs;
}

}  // namespace paxledger
