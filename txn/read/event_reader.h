#pragma once

#include <cstddef>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/strong_id.h"
#include "txn/context/event_requests.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/read/feed_watch.h"
#include "txn/write/body_reader.h"
#include "txn/write/settler.h"

namespace paxledger {

/// The feed of committed transactions over the outboxes of all shards, hosted here or not. A local ledger (ShardMachine::IsLocalLedger)
/// needs only its own shard and the shard of periods and approvals. Its position on the others is `QueuePosition{}`.
/// Threads: the node's strand, which it gives up between a few events.
class EventReader {
 public:
  EventReader(NodeContext& node, Settler& settler) : node_(node), settler_(settler) {}

  /// See HistoryService::ReadEvents.
  Task<absl::StatusOr<EventsPage>> Read(EventsRequest request);
  void EndWaits() { watch_.End(); }
  /// Of the outbox of one shard, which is hosted here; its events without participants and with those assets
  /// only that the client named.
  /// Errors: kOutOfRange, kUnavailable
  Task<absl::StatusOr<OutboxPage>> ReadHere(OutboxQuestion question, ReadScope scope);

 private:
  /// What was read of one shard's outbox and not yet taken.
  struct Ahead {
    ShardId shard;
    QueuePosition next{};  // behind `events`
    std::vector<CommittedEvent> events{};
    size_t taken = 0;
    size_t bytes = 0;
    bool has_begun = false;
    bool over = false;  // there was no more...
    bool cut = false;   // ...or too much of other ledgers, which is behind `next` now
    bool empty() const { return taken == events.size(); }
  };
  /// One page of a feed while it is being merged.
  struct Merging {
    const EventsRequest& request;
    std::optional<ReadScope> barriers;  // nullopt: the shards are read as they are
    EventsPage page{};
    std::vector<Ahead> shards{};
    size_t begun = 0;              // of `shards`
    size_t bytes = 0;              // read ahead by all of them
    bool is_local_ledger = false;  // see OutboxPage
    /// The time of each shard's next event, and the shard's index in `shards`.
    std::set<std::pair<LogTime, size_t>> heads{};

    /// Adds the next event of that shard to `heads`. Above `bytes_max`, it drops the shard's events, which are read again in their turn.
    void Enqueue(size_t index, size_t bytes_max);
  };

  Task<absl::StatusOr<EventsPage>> Merge(EventsRequest request, std::optional<ReadScope> barriers);
  /// Reads the first events of every shard that can have any.
  Task<absl::Status> Begin(Merging* merging);
  /// Runs the barriers of those of `merging->shards` that have not begun.
  Task<absl::Status> Confirm(const Merging* merging);
  /// Reads from those of `merging->shards` that have not begun, several at a time.
  Task<absl::Status> BeginInParallel(Merging* merging);
  Task<absl::Status> BeginInTurn(Merging* merging);
  /// Reads on where everything was taken; says in the page where the first reading began.
  Task<absl::Status> Refill(Merging* merging, Ahead* ahead);
  /// Adds what the bodies do not say.
  Task<void> Complete(std::vector<CommittedEvent>* events);

  /// Adds the event to the page if it is wanted. Gives its size, about.
  Task<absl::StatusOr<size_t>> Tell(const OutboxEvent* event, const OutboxQuestion* question,
                                    BodyReader* bodies, OutboxPage* page);
  Task<absl::StatusOr<OutboxPage>> FeedHere(OutboxQuestion question);

  // A span is read in two steps: all shards say how far it should go, then each gives what it has up to there.
  Task<absl::StatusOr<EventsPage>> ReadSpan(EventsRequest request, EventSpan span);
  /// The first step, for `shards`. Adds their pages to `parts`.
  Task<absl::Status> LookAt(std::vector<ShardId> shards, OutboxQuestion question, const EventsPage* page,
                            std::vector<OutboxPage>* parts);
  /// Whether the span should go as far as `look` of this shard says.
  bool MovesSpanEnd(ShardId shard, const EventsRequest& request, const EventSpan& span,
                    const OutboxPage& look);
  /// Whether a span may end at `until` while the shard of closed periods keeps its earlier time.
  Task<absl::StatusOr<bool>> MaySkipPeriods(const EventsRequest* request, LogTime until);
  /// The second step, for `shards`. Adds their pages to `parts`.
  Task<absl::Status> TakeFrom(std::vector<ShardId> shards, const EventsRequest* request,
                              OutboxQuestion question, const EventsPage* page,
                              std::vector<OutboxPage>* parts);
  /// All pages of one shard, in `taken`.
  Task<absl::Status> TakeAll(OutboxQuestion question, OutboxPage* taken);
  absl::StatusOr<OutboxPage> LookHere(const OutboxQuestion& question);
  Task<absl::StatusOr<OutboxPage>> TakeHere(OutboxQuestion question, Deadline deadline);
  /// The same on a shard that can have only notices of the ledger. It writes nothing unless it may have some.
  Task<absl::StatusOr<OutboxPage>> TakeNoticesHere(OutboxQuestion question, Deadline deadline);
  /// A time up to which the outbox has all that it will ever have of the ledger: `until`, unless something earlier is in doubt.
  Task<absl::StatusOr<LogTime>> CloseHere(const OutboxQuestion* question, Deadline deadline);
  EventsPage Owe(LogTime after);

  NodeContext& node_;
  Settler& settler_;
  FeedWatch watch_{node_};
};

}  // namespace paxledger
