#include "services/webhooks/webhook_sender.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/digest.h"
#include "base/log.h"
#include "replication/core/limits.h"
#include "services/runtime/node_client.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kUnconfirmedUsMax = 5 * kSecondUs;
constexpr int64_t kStoresApartUs = 5 * kSecondUs;
constexpr int64_t kReadsApartUs = 250'000;
// It still looks without being told of an event, ever more rarely, because the replica that it read may have lagged.
constexpr int64_t kIdlePauseUsMax = 4096 * kSecondUs;
constexpr int64_t kSlowAfterUs = 2 * kSecondUs;
// Above this for all webhooks of the node, each reads only a few events ahead.
constexpr size_t kPoolBytesMax = 64 << 20;
constexpr size_t kFewEvents = 8;
constexpr int64_t kFoundTogetherUs = 100'000;
constexpr size_t kEventsOfRead = 256;
constexpr uint32_t kRestoreRejectionsMax = 8;  // about a minute
// A position is moved past so many events of others: outboxes keep what is behind it, and the next sender looks through all that.
constexpr uint64_t kPassedMax = 50'000;
// That holds for the outboxes of shards without its ledger too, whose events it does not count.
constexpr int64_t kUnmovedUsMax = 3600 * kSecondUs;

// By Schedule::Answer.
constexpr std::array<std::string_view, 4> kRequestMetrics = {
    R"(paxledger_webhook_requests_total{end="received"})",
    R"(paxledger_webhook_requests_total{end="refused"})", R"(paxledger_webhook_requests_total{end="failed"})",
    R"(paxledger_webhook_requests_total{end="away"})"};

}  // namespace

WebhookSender::WebhookSender(const WebhookDependencies& context, TaskGroup& tasks, Rows rows, ReplicaId self,
                             std::shared_ptr<SenderPool> pool)
    : context_(context),
      tasks_(tasks),
      options_(context.options),
      self_(self),
      pool_(std::move(pool)),
      rows_(std::move(rows)),
      restores_announced_(rows_.lease.restores),
      restore_pace_(options_.faster_for_tests),
      trouble_(rows_.lease.trouble),
      trouble_since_us_(rows_.lease.trouble_since_us),

      moved_us_(now_us()) {}

std::optional<int64_t> WebhookSender::oldest_us() const {
  return schedule_ == nullptr ? std::nullopt : schedule_->oldest_us();
}

size_t WebhookSender::dead_letters() const { return letters_.size(); }

void WebhookSender::Hear(const Rows& rows) {
  if (rows.version > rows_.version && leaving_ == Leaving::kStays) leaving_ = Leaving::kChanged;
  if (!taken_) return;
  const bool lost = rows.lease.term != rows_.lease.term || rows.lease.node != self_.value;
  if (rows.lease_version > rows_.lease_version && lost) over_ = true;
}

void WebhookSender::NoteEvent() {
  pause_us_ = 0;
  read_at_us_ = std::min(read_at_us_, last_read_us_ + kReadsApartUs);
}

std::optional<int64_t> WebhookSender::IdleUntil() const {
  const bool is_busy = over_ || schedule_ == nullptr || leaving_ != Leaving::kStays || reading_ || keeping_ ||
                       !owed_.empty() || restores_announced_ < context_.origin.cuts.size();
  if (is_busy) return std::nullopt;
  return has_news_ ? std::min(read_at_us_, store_at_us_) : read_at_us_;
}

void WebhookSender::Turn() {
  if (over_) return;
  const int64_t turn_us = now_us();
  if (schedule_ != nullptr && leaving_ == Leaving::kStays &&
      (context_.draining.load(std::memory_order_relaxed) ||
       schedule_->pace().IsHopeless(context_.node.clock().WallMicros()) ||
       restore_pace_.IsHopeless(context_.node.clock().WallMicros())))
    leaving_ = Leaving::kHandsOver;
  const bool leaves = leaving_ != Leaving::kStays;
  const bool is_quiet =
      schedule_ == nullptr || schedule_->pace().under_way() + restore_pace_.under_way() == 0;
  const bool is_due = leaves ? is_quiet : schedule_ == nullptr || (has_news_ && turn_us >= store_at_us_);
  if (is_due && !keeping_ && turn_us >= keep_at_us_) tasks_.Spawn(Keep(shared_from_this()));
  if (leaves || schedule_ == nullptr || pool_->is_closed || turn_us - pool_->confirmed_us > kUnconfirmedUsMax)
    return;
  if (AnnounceRestores()) Send();
  pool_->owed_bytes += schedule_->open_bytes() - std::exchange(owed_bytes_, schedule_->open_bytes());
  const bool has_room =
      schedule_->wants_more() && (pool_->owed_bytes < kPoolBytesMax || owed_.size() < kFewEvents);
  if (!reading_ && turn_us >= read_at_us_ && has_room) tasks_.Spawn(Read(shared_from_this()));
}

// --- sending --------------------------------------------------------------------------------------------------------

void WebhookSender::Post(OutboundRequest request,
                         absl::AnyInvocable<void(WebhookSender&, const OutboundAnswer&)> on_answer) {
  pool_->slots.Take(rows_.id);
  auto finish = [pool = pool_, slow_at_us = now_us() + kSlowAfterUs, webhook = rows_.id,
                 sender = weak_from_this(),
                 then = std::move(on_answer)](const OutboundAnswer& answer) mutable {
    pool->slots.Release(webhook);
    const Self alive = sender.lock();
    if (alive == nullptr) return;
    alive->receiver_ =
        alive->now_us() < slow_at_us ? RequestSlots::Receiver::kQuick : RequestSlots::Receiver::kSlow;
    then(*alive, answer);
  };
  context_.outbound->Send(std::move(request), [queue = context_.node.queue(),
                                               later = std::move(finish)](OutboundAnswer answer) mutable {
    queue->Post([now = std::move(later), said = std::move(answer)]() mutable { now(said); });
  });
}

void WebhookSender::Send() {
  const int64_t wall_us = context_.node.clock().WallMicros();
  for (Schedule::Message& message : schedule_->Take(wall_us, pool_->slots.Room(rows_.id, receiver_))) {
    std::vector<const OwedEvent*> events;
    events.reserve(message.events.size());
    for (EventKey key : message.events) events.push_back(&owed_.at(key));
    OutboundRequest request = RequestOf(*context_.door_key, rows_.subscription, events, message.skipped,
                                        wall_us, context_.origin.cuts);
    Post(std::move(request),
         [sent = std::move(message)](WebhookSender& sender, const OutboundAnswer& answer) {
           sender.OnAnswer(sent, answer);
         });
  }
}

void WebhookSender::OnAnswer(const Schedule::Message& message, const OutboundAnswer& answer) {
  const Schedule::Answer meaning = MeaningOf(answer);
  const int64_t wall_us = context_.node.clock().WallMicros();
  context_.metrics.counter(kRequestMetrics[static_cast<size_t>(meaning)]).Add();
  schedule_->OnAnswer(message, meaning, std::clamp<int64_t>(answer.retry_after_s, 0, INT32_MAX) * kSecondUs,
                      wall_us);
  has_news_ = true;
  if (meaning == Schedule::Answer::kReceived) {
    context_.metrics.counter("paxledger_webhook_events_total").Add(message.events.size());
    for (EventKey key : message.events) {
      owed_.erase(key);
      refusals_.erase(key);
      if (letters_.contains(key)) received_letters_.insert(key);
    }
  } else {
    trouble_ = TroubleOf(answer);
    for (EventKey key : message.events) refusals_[key] = trouble_;
    if (trouble_since_us_ == 0) trouble_since_us_ = wall_us;
  }
  if (answer.status == 410 && leaving_ == Leaving::kStays) leaving_ = Leaving::kGone;
  // While the server stops, nothing may begin to wait.
  if (!context_.draining.load(std::memory_order_relaxed)) Turn();
}

bool WebhookSender::AnnounceRestores() {
  const std::vector<BooksCut>& restores = context_.origin.cuts;
  while (restores_announced_ < restores.size() && restores[restores_announced_].tag == 0)
    ++restores_announced_;
  if (restores_announced_ >= restores.size()) {
    // Stored first: a notice that another sender repeated after new events would seem to undo them.
    has_news_ = has_news_ || (rows_.lease.restores < restores_announced_ && !keeping_);
    return rows_.lease.restores >= restores.size() || restores.back().tag == 0;
  }
  const int64_t wall_us = context_.node.clock().WallMicros();
  if (restore_pace_.under_way() > 0 || restore_pace_.Room(wall_us) == 0 ||
      pool_->slots.Room(rows_.id, receiver_) == 0)
    return false;
  restore_epoch_ = restore_pace_.Sent();
  Post(RestoreRequestOf(*context_.door_key, rows_.subscription, restores[restores_announced_], wall_us),
       [](WebhookSender& sender, const OutboundAnswer& answer) { sender.OnRestoreAnswer(answer); });
  return false;
}

void WebhookSender::OnRestoreAnswer(const OutboundAnswer& answer) {
  const Schedule::Answer meaning = MeaningOf(answer);
  const int64_t wall_us = context_.node.clock().WallMicros();
  context_.metrics.counter(kRequestMetrics[static_cast<size_t>(meaning)]).Add();
  has_news_ = true;
  // A receiver that cannot handle the notice must still get its payments. An outage does not count as that.
  const bool rejected = meaning == Schedule::Answer::kRefused || answer.status == 500;
  if (meaning == Schedule::Answer::kReceived ||
      (rejected && ++restore_rejections_ >= kRestoreRejectionsMax)) {
    if (rejected)
      Log(LogLevel::kWarn, "webhooks",
          "the receiver rejects the notice of the restore; tell its owner which events were undone")
          .With("ledger", rows_.subscription.ledger)
          .With("webhook", rows_.subscription.id)
          .With("status", answer.status);
    restore_pace_.OnAnswered(restore_epoch_, wall_us);
    restore_rejections_ = 0;
    ++restores_announced_;
    store_at_us_ = 0;
    return;
  }
  restore_pace_.OnAway(restore_epoch_, std::clamp<int64_t>(answer.retry_after_s, 0, INT32_MAX) * kSecondUs,
                       wall_us);
  trouble_ = TroubleOf(answer);
  if (trouble_since_us_ == 0) trouble_since_us_ = wall_us;
  if (answer.status == 410 && leaving_ == Leaving::kStays) leaving_ = Leaving::kGone;
}

// --- reading --------------------------------------------------------------------------------------------------------

Task<absl::StatusOr<EventsPage>> WebhookSender::ReadSpan(EventSpan span, std::vector<QueuePosition> from) {
  const Subscription& subscription = rows_.subscription;
  EventsRequest request{subscription.ledger,
                        EventsRequest::Start::kPositions,
                        std::move(from),
                        pool_->owed_bytes < kPoolBytesMax ? kEventsOfRead : kFewEvents,
                        Soon(),
                        subscription.filter(),
                        span};
  return context_.node.Ask(&HistoryService::ReadEvents, std::move(request));
}

bool WebhookSender::Expires(int64_t gone_until_us) {
  if (gone_until_us <= rows_.lease.reached_us) return false;
  gone_until_us_ = gone_until_us;
  leaving_ = Leaving::kExpired;
  return true;
}

Task<void> WebhookSender::Read(Self /*self*/) {
  reading_ = true;
  EventSpan span{LogTime{schedule_->read_through().whole_until_us()}};
  const bool sees_all = pool_->skips_others || std::ranges::count(next_, QueuePosition{}) == 0;
  const bool moves_on = passed_ >= kPassedMax ||
                        (!sees_all && now_us() - moved_us_ >= kUnmovedUsMax / options_.faster_for_tests);
  if (moves_on) span.at_least = LogTime{context_.node.clock().WallMicros() - limits::kClockSkewMaxUs};
  last_read_us_ = now_us();
  pause_us_ = std::clamp(16 * pause_us_, kSecondUs, pool_->skips_others ? kIdlePauseUsMax : kSecondUs);
  read_at_us_ = now_us() + pause_us_;
  absl::StatusOr<EventsPage> page = co_await ReadSpan(span, next_);
  reading_ = false;
  if (!page.ok()) {
    pause_us_ = 0;
    read_at_us_ = now_us() + kSecondUs;
    co_return;
  }
  if (page->latest > page->until || page->gone_until != LogTime{}) NoteEvent();
  if (page->gone_until != LogTime{}) {
    next_.clear();
    if (!Expires(page->gone_until.value)) schedule_->ReadUntil(page->gone_until.value);
    co_return;
  }
  next_ = std::move(page->next);
  for (const CommittedEvent& event : page->events) {
    OwedEvent owed = context_.render(rows_.subscription, event, context_.origin.cuts);
    if (schedule_->Add(owed.order)) owed_.insert_or_assign(KeyOf(event), std::move(owed));
  }
  if (page->until > span.after) schedule_->ReadUntil(page->until.value);
  if (page->has_more) pause_us_ = read_at_us_ = 0;
  passed_ += page->passed;
  if (moves_on && page->until > span.after) {
    passed_ = 0;
    moved_us_ = now_us();
    has_news_ = true;
  }
  if (!context_.draining.load(std::memory_order_relaxed)) Turn();
}

Task<absl::StatusOr<int64_t>> WebhookSender::Find(std::vector<EventKey> keys) {
  int64_t gone_until_us = 0;
  LogTime after;
  std::vector<QueuePosition> from;
  for (size_t next = 0; next < keys.size();) {
    const LogTime at{keys[next].at_us};
    if (after.value < at.value - 1) from.clear();
    after = LogTime{at.value - 1};
    const EventSpan span{after, LogTime{std::min(keys.back().at_us, at.value + kFoundTogetherUs)}, at};
    absl::StatusOr<EventsPage> page = co_await ReadSpan(span, std::move(from));
    if (!page.ok()) co_return page.status();
    from = std::move(page->next);
    if (page->gone_until != LogTime{}) {
      gone_until_us = std::max(gone_until_us, page->gone_until.value);
      from.clear();
      ++next;
      continue;
    }
    if (page->until == after && !page->has_more)
      co_return absl::UnavailableError("a shard on this node has not caught up yet");
    for (const CommittedEvent& event : page->events) {
      if (std::ranges::binary_search(keys, KeyOf(event)))
        owed_.insert_or_assign(KeyOf(event),
                               context_.render(rows_.subscription, event, context_.origin.cuts));
    }
    after = page->until;
    while (next < keys.size() && keys[next].at_us <= after.value) ++next;
  }
  co_return gone_until_us;
}

// --- rows -----------------------------------------------------------------------------------------------------------

Task<void> WebhookSender::Keep(Self /*self*/) {
  keeping_ = true;
  absl::Status kept;
  if (leaving_ != Leaving::kStays) {
    kept = co_await End();
  } else if (schedule_ == nullptr) {
    kept = co_await Begin();
  } else {
    kept = co_await Store();
  }
  keeping_ = false;
  if (kept.ok()) co_return;
  has_news_ = true;
  keep_at_us_ = now_us() + kSecondUs;
  Log(LogLevel::kDebug, "webhooks", "cannot read or write the webhook's state")
      .With("webhook", rows_.subscription.id)
      .With("why", ToStd(kept.message()));
}

Task<absl::Status> WebhookSender::Begin() {
  if (rows_.lease_version == 0) {
    // The dispatcher forgets the lease of an earlier webhook with this id.
    const absl::StatusOr<SystemRow<Lease>> row =
        co_await context_.store.leases.Get(LeaseRowId(rows_.id), Soon());
    over_ = over_ || !row.ok() || row->value.value_or(Lease()).created_us == rows_.subscription.created_us;
    if (over_) co_return row.status();
    rows_.lease_version = row->version;
    rows_.lease = LeaseOf(rows_.subscription, row->value);
  }
  if (!taken_) {
    Lease lease = WithReplay(rows_.subscription, rows_.lease);
    lease.node = self_.value;
    lease.taken_us = context_.node.clock().WallMicros();
    ++lease.term;
    // Whoever changes a webhook has mended something.
    if (std::exchange(lease.revision, rows_.version) != rows_.version) {
      for (DeliveryPosition::Beside& one : lease.position.beside) one.due_us = 0;
    }
    absl::Status written = co_await WriteLease(std::move(lease));
    taken_ = written.ok();
    over_ = !taken_;
    if (over_) co_return written;
    Log(LogLevel::kInfo, "webhooks", "this node now delivers the webhook")
        .With("ledger", rows_.subscription.ledger)
        .With("webhook", rows_.subscription.id)
        .With("term", rows_.lease.term);
  }
  absl::Status loaded = co_await Load();
  co_return loaded;
}

Task<absl::Status> WebhookSender::Load() {
  // After the lease: a dead letter is written before its event leaves the position.
  const absl::StatusOr<std::vector<SystemRow<DeadLetter>>> rows =
      co_await context_.store.dead_letters.ListAll(DeadRowsOf(rows_.subscription), Soon());
  if (!rows.ok()) co_return rows.status();
  const DeliveryPosition& position = rows_.lease.position;
  std::vector<EventKey> keys;
  keys.reserve(position.beside.size());
  for (const DeliveryPosition::Beside& one : position.beside) keys.push_back(one.key);
  const absl::StatusOr<int64_t> gone_until_us = co_await Find(std::exchange(keys, {}));
  if (!gone_until_us.ok()) co_return gone_until_us.status();
  if (Expires(*gone_until_us)) co_return absl::OkStatus();
  letters_.clear();
  for (const SystemRow<DeadLetter>& row : *rows) {
    const std::optional<DeadLetter>& letter = row.value;
    if (!letter.has_value() || letter->status == DeadLetter::Status::kReceived) continue;
    letters_.emplace(letter->key, *letter);
    if (letter->status == DeadLetter::Status::kReplaying) keys.push_back(letter->key);
  }
  const absl::StatusOr<int64_t> revived = co_await Find(keys);
  if (!revived.ok()) co_return revived.status();
  const Subscription& subscription = rows_.subscription;
  const Schedule::Rules rules{subscription.max_events, subscription.hold_for_s * kSecondUs,
                              options_.faster_for_tests};
  schedule_ = std::make_unique<Schedule>(rules, position.through, Checksum64(context_.ids.RequestId()));
  for (const DeliveryPosition::Beside& one : position.beside) {
    // Else its ledger was emptied.
    if (const auto found = owed_.find(one.key); found != owed_.end())
      schedule_->Restore(found->second.order, one);
  }
  for (const auto& [key, one] : letters_) schedule_->NoteDead({key, one.accounts});
  for (EventKey key : keys) {
    if (const auto found = owed_.find(key); found != owed_.end()) schedule_->Revive(found->second.order);
  }
  has_news_ = !keys.empty() || letters_.size() != rows_.lease.dead_letters;
  co_return absl::OkStatus();
}

Task<absl::Status> WebhookSender::Store() {
  has_news_ = false;
  store_at_us_ = now_us() + std::max(kStoresApartUs / options_.faster_for_tests, kSecondUs);
  absl::Status letters = co_await WriteLetters();
  if (!letters.ok()) co_return letters;
  const bool is_troubled = schedule_->is_troubled() || restore_pace_.is_probing();
  if (refusals_.empty() && !is_troubled) trouble_since_us_ = 0;
  Lease lease = rows_.lease;
  lease.position = schedule_->position();
  lease.restores = restores_announced_;
  lease.dead_letters = static_cast<uint32_t>(letters_.size());
  lease.trouble = is_troubled ? trouble_ : "";
  lease.trouble_since_us = is_troubled ? trouble_since_us_ : 0;
  if (leaving_ == Leaving::kHandsOver) lease.left_by = std::exchange(lease.node, 0);
  if (EncodeRow(lease) == EncodeRow(rows_.lease)) co_return absl::OkStatus();
  absl::Status written = co_await WriteLease(std::move(lease));
  co_return written;
}

Task<absl::Status> WebhookSender::WriteLease(Lease lease) {
  const std::string id = LeaseRowId(rows_.id);
  const absl::StatusOr<bool> written =
      co_await context_.store.leases.Put(id, rows_.lease_version, lease, Soon());
  if (!written.ok()) co_return written.status();
  if (*written) {
    ++rows_.lease_version;
    rows_.lease = std::move(lease);
    co_return absl::OkStatus();
  }
  // Another sender, or a write of this one that was thought to have failed.
  const absl::StatusOr<SystemRow<Lease>> now = co_await context_.store.leases.Get(id, Soon());
  if (!now.ok()) co_return now.status();
  std::optional<Lease> stored = now->value;
  if (taken_ && stored.has_value() && stored->term == lease.term && stored->node == self_.value) {
    rows_.lease_version = now->version;
    rows_.lease = *std::move(stored);
  } else {
    over_ = true;
  }
  co_return absl::AbortedError("the lease was changed concurrently");
}

Task<absl::Status> WebhookSender::WriteLetters() {
  std::vector<DeadLetter> changed;
  for (const auto& [key, one] : letters_) {
    const bool received = received_letters_.contains(key);
    if (!received && (one.status != DeadLetter::Status::kReplaying || owed_.contains(key))) continue;
    DeadLetter& letter = changed.emplace_back(one);
    letter.status = received ? DeadLetter::Status::kReceived : DeadLetter::Status::kDead;
    if (!received) letter.trouble = "no_longer_kept";
  }
  for (DeadLetter& letter : changed) {
    absl::Status written = co_await WriteLetter(std::move(letter));
    if (!written.ok()) co_return written;
  }
  const std::vector<EventKey> dying = schedule_->Dying();
  for (EventKey key : dying) {
    // Then it keeps its place beside the position, which comes to wait for it.
    if (letters_.size() >= options_.dead_letters_max && !letters_.contains(key)) continue;
    const OwedEvent& owed = owed_.at(key);
    DeadLetter letter{key,
                      DeadLetter::Status::kDead,
                      owed.type,
                      owed.transaction,
                      refusals_[key],
                      context_.node.clock().WallMicros(),
                      owed.order.accounts,
                      owed.ledger};
    letter.accounts.resize(std::min(letter.accounts.size(), DeadLetter::kAccountsMax));
    absl::Status written = co_await WriteLetter(std::move(letter));
    if (!written.ok()) co_return written;
    Log(LogLevel::kWarn, "webhooks", "stopped retrying an event; it is now a dead letter")
        .With("ledger", rows_.subscription.ledger)
        .With("webhook", rows_.subscription.id)
        .With("event", EventId(key, context_.origin.cuts));
    schedule_->Buried(key);
    owed_.erase(key);
    refusals_.erase(key);
  }
  co_return absl::OkStatus();
}

Task<absl::Status> WebhookSender::WriteLetter(DeadLetter letter) {
  const EventKey key = letter.key;
  const absl::StatusOr<SystemRow<DeadLetter>> row =
      co_await context_.store.dead_letters.Get(DeadRowsOf(rows_.subscription) + DeadLetterId(key), Soon());
  if (!row.ok()) co_return row.status();
  const absl::StatusOr<bool> written =
      co_await context_.store.dead_letters.Put(row->id, row->version, letter, Soon());
  if (!written.ok()) co_return written.status();
  if (!*written) co_return absl::AbortedError("a dead letter was changed concurrently");
  if (letter.status == DeadLetter::Status::kReceived) {
    letters_.erase(key);
    received_letters_.erase(key);
  } else {
    letters_.insert_or_assign(key, std::move(letter));
  }
  co_return absl::OkStatus();
}

Task<absl::Status> WebhookSender::End() {
  if (schedule_ != nullptr) {
    absl::Status stored = co_await Store();
    if (!stored.ok()) co_return stored;
  }
  if (leaving_ == Leaving::kGone || leaving_ == Leaving::kExpired) {
    Subscription ended = rows_.subscription;
    ended.status = leaving_ == Leaving::kGone ? Subscription::Status::kGone : Subscription::Status::kExpired;
    ended.gone_until_us = gone_until_us_;
    // Where it was changed meanwhile, the next term finds out anew.
    const absl::StatusOr<bool> written =
        co_await context_.store.subscriptions.Put(rows_.id, rows_.version, ended, Soon());
    if (!written.ok()) co_return written.status();
    if (*written)
      Log(LogLevel::kWarn, "webhooks", "a webhook has ended")
          .With("ledger", ended.ledger)
          .With("webhook", ended.id)
          .With("status", NameOf(ended.status));
  }
  over_ = true;
  co_return absl::OkStatus();
}

}  // namespace paxledger
