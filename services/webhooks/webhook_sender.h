#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/metrics/metrics.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/id_maker.h"
#include "services/webhooks/messages.h"
#include "services/webhooks/options.h"
#include "services/webhooks/request_slots.h"
#include "services/webhooks/schedule.h"
#include "services/webhooks/webhook_store.h"

namespace paxledger {

/// What a node needs to deliver webhooks. All of it must outlive the deliveries.
struct WebhookDependencies {
  NodeClient& node;
  WebhookStore& store;
  Metrics& metrics;
  IdMaker& ids;
  const BooksOrigin& origin;
  const std::atomic<bool>& draining;
  WebhookOptions options;
  const DoorKey* door_key;  // without both of these, the node leaves the webhooks to others
  Outbound* outbound;
  /// Renders an event as the API shows it.
  OwedEvent (*render)(const Subscription&, const CommittedEvent&, std::span<const BooksCut> restores);
};

/// What the senders of a node share.
struct SenderPool {
  RequestSlots slots;
  /// When the last read of all leases began, on the monotonic clock. Without one for some seconds nothing is sent: another node may have
  /// taken over.
  int64_t confirmed_us = 0;
  bool is_closed = false;     // the cluster is, so events wait
  bool skips_others = false;  // see EventsPage
  size_t owed_bytes = 0;
};

/// One term of one webhook on this node: takes the lease, reads what is owed, sends it, stores how far that has come. Any change of the
/// subscription ends the term, once nothing is under way; the next begins at what was stored.
/// Owns:    the events that are owed. Borrows its dependencies, and the group of its tasks, each of which keeps it alive.
/// Threads: that of the context.
class WebhookSender : public std::enable_shared_from_this<WebhookSender> {
 public:
  /// The rows as they were read.
  struct Rows {
    std::string id;  // of the subscription's row
    uint64_t version = 0;
    Subscription subscription;
    uint64_t lease_version = 0;
    Lease lease;
  };

  WebhookSender(const WebhookDependencies& context, TaskGroup& tasks, Rows rows, ReplicaId self,
                std::shared_ptr<SenderPool> pool);
  WebhookSender(const WebhookSender&) = delete;
  WebhookSender& operator=(const WebhookSender&) = delete;
  ~WebhookSender() { pool_->owed_bytes -= owed_bytes_; }

  /// One of its rows has changed.
  void Hear(const Rows& rows);
  /// Its ledger may have a new event.
  void NoteEvent();
  /// The monotonic time until which it needs no `Turn`, unless one of those two is called. nullopt: it is busy.
  std::optional<int64_t> IdleUntil() const;
  /// Begins what is due.
  void Turn();

  /// The webhook has ended.
  void Stop() { over_ = true; }

  bool is_over() const { return over_; }
  /// See Schedule::oldest_us.
  std::optional<int64_t> oldest_us() const;
  size_t dead_letters() const;

 private:
  using Self = std::shared_ptr<WebhookSender>;
  /// Why the term ends.
  enum class Leaving : uint8_t { kStays, kChanged, kHandsOver, kGone, kExpired };

  void Send();
  /// `on_answer` runs on the context's thread, unless this sender is gone by then.
  void Post(OutboundRequest request,
            absl::AnyInvocable<void(WebhookSender&, const OutboundAnswer&)> on_answer);
  void OnAnswer(const Schedule::Message& message, const OutboundAnswer& answer);
  /// Tells the receiver of each restore, in order. Events wait until this returns true.
  bool AnnounceRestores();
  void OnRestoreAnswer(const OutboundAnswer& answer);

  Task<void> Read(Self self);
  Task<absl::StatusOr<EventsPage>> ReadSpan(EventSpan span, std::vector<QueuePosition> from);
  /// Puts the events of these keys, which ascend, into `owed_`. Gives the time up to which some of them are gone, or 0.
  Task<absl::StatusOr<int64_t>> Find(std::vector<EventKey> keys);
  /// False where they were delivered before, and only a replay went back to them.
  bool Expires(int64_t gone_until_us);

  /// All that writes rows, one thing at a time.
  Task<void> Keep(Self self);
  Task<absl::Status> Begin();
  Task<absl::Status> Load();
  Task<absl::Status> Store();
  Task<absl::Status> WriteLease(Lease lease);
  Task<absl::Status> WriteLetters();
  Task<absl::Status> WriteLetter(DeadLetter letter);
  Task<absl::Status> End();

  int64_t now_us() const { return context_.node.clock().MonotonicMicros(); }
  Deadline Soon() const { return context_.node.DefaultDeadline(); }

  const WebhookDependencies& context_;
  TaskGroup& tasks_;
  const WebhookOptions options_;
  const ReplicaId self_;
  const std::shared_ptr<SenderPool> pool_;
  size_t owed_bytes_ = 0;  // as counted in the pool
  RequestSlots::Receiver receiver_ = RequestSlots::Receiver::kQuick;
  Rows rows_;  // the lease as it was last written
  bool taken_ = false;
  std::unique_ptr<Schedule> schedule_;  // null until all that the last sender left was read
  std::map<EventKey, OwedEvent> owed_;
  std::map<EventKey, DeadLetter> letters_;    // that were not received
  std::set<EventKey> received_letters_;       // whose rows do not say so yet
  std::map<EventKey, std::string> refusals_;  // the last answers to what is owed
  uint32_t restores_announced_ = 0;           // see Lease::restores
  Pace restore_pace_;
  uint64_t restore_epoch_ = 0;
  uint32_t restore_rejections_ = 0;
  std::string trouble_;
  int64_t trouble_since_us_ = 0;
  int64_t gone_until_us_ = 0;

  std::vector<QueuePosition> next_;  // see EventsRequest::span
  uint64_t passed_ = 0;              // events of any ledger since the position was stored
  bool has_news_ = false;            // for the lease
  bool reading_ = false;
  bool keeping_ = false;
  Leaving leaving_ = Leaving::kStays;
  bool over_ = false;
  // Monotonic.
  int64_t last_read_us_ = 0;
  int64_t read_at_us_ = 0;
  int64_t keep_at_us_ = 0;  // after a failure
  int64_t store_at_us_ = 0;
  int64_t pause_us_ = 0;  // between reads; grows while they find nothing
  int64_t moved_us_ = 0;  // the position, without an event
};

}  // namespace paxledger
