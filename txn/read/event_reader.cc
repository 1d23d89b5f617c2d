#include "txn/read/event_reader.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/async/join.h"
#include "base/level.h"
#include "base/mark.h"
#include "ledger/limits.h"
#include "replication/core/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {
namespace {

constexpr size_t kReadAheadMin = 4;
constexpr size_t kReadAheadMax = 64;
// These two bound the memory of a feed's page, whatever the number of shards.
constexpr size_t kShardsAskedAtOnce = 32;
constexpr size_t kReadAheadBytesMax = 4 << 20;
// Of one shard, where all that was read is of other ledgers, which may go on for as long as these are busy.
constexpr size_t kSkippedReadsMax = 1000;
// Of spans, on one shard.
constexpr size_t kReadAtOnce = 256;
constexpr size_t kLookedAtMax = 2048;
constexpr size_t kSpanBytesMax = 4 << 20;
constexpr int64_t kLeftToGatewayUs = 500'000;
// A span ends at the time of some shard, which transactions.md rule 9 keeps near the clocks of all.
constexpr int64_t kAheadUsMax = 4 * limits::kClockSkewMaxUs;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

Deadline Soon(NodeContext& node) { return Deadline{node.now_us() + limits::kRequestTimeoutDefaultUs}; }

/// The shard of kBookOfPeriods and kBookOfAccess.
ShardId ShardOfRecords(uint32_t shards) { return ShardOfAccount(kBookOfPeriods, "", shards); }

bool WantsRecords(const EventFilter& filter) {
  return filter.Has(EventType::kPeriodClosed) || filter.HasApprovals();
}

/// The shard of a `together` ledger comes first.
std::vector<ShardId> ShardsThatTell(std::string_view ledger, const EventFilter& filter, uint32_t shards) {
  std::vector<ShardId> telling = ShardsOfLedger(filter.ledgers.empty() ? ledger : "", shards);
  if (WantsRecords(filter) && std::ranges::find(telling, ShardOfRecords(shards)) == telling.end())
    telling.push_back(ShardOfRecords(shards));
  return telling;
}

bool WantsHoldNotices(const EventFilter& filter) {
  return filter.Has(EventType::kHoldExpiring) || filter.Has(EventType::kPlanLapsed);
}

/// The notices of a hold or a scheduled transfer come from the shard of its debit account. That account may be in another ledger, and
/// so on any shard.
std::vector<ShardId> ShardsWithNoticesOnly(const EventsRequest& request, uint32_t shards) {
  std::vector<ShardId> others;
  if (!WantsHoldNotices(request.filter)) return others;
  const std::vector<ShardId> telling = ShardsThatTell(request.ledger, request.filter, shards);
  for (uint32_t shard = 0; shard < shards && telling.size() < shards; ++shard) {
    if (std::ranges::find(telling, ShardId{shard}) == telling.end()) others.push_back(ShardId{shard});
  }
  return others;
}

bool HasNoticesOnly(const OutboxQuestion& question, uint32_t shards) {
  return question.filter.ledgers.empty() && !IsShardOfLedger(question.shard, question.ledger, shards) &&
         !(WantsRecords(question.filter) && question.shard == ShardOfRecords(shards));
}

/// A cursor does not keep the filter, so a feed follows the shard of records with any filter.
bool IsAlwaysRead(ShardId shard, std::string_view ledger, uint32_t shards) {
  return IsShardOfLedger(shard, ledger, shards) || shard == ShardOfRecords(shards);
}

/// Whether the ledger was local when the positions were made, or may be so if there are none.
bool MayBeLocal(const EventsRequest& request, uint32_t shards) {
  if (!IsTogetherName(request.ledger)) return false;
  if (request.start != EventsRequest::Start::kPositions) return true;
  for (ShardId shard; shard.value < shards; ++shard.value) {
    if (request.from[shard.value] != QueuePosition{} && !IsAlwaysRead(shard, request.ledger, shards))
      return false;
  }
  return true;
}

std::vector<CommittedEvent> InOrder(std::vector<OutboxPage>* parts, LogTime until) {
  std::vector<CommittedEvent> events;
  for (OutboxPage& part : *parts) {
    for (CommittedEvent& event : part.events) {
      if (event.ordered_at <= until) events.push_back(std::move(event));
    }
  }
  std::ranges::sort(events, {}, [](const CommittedEvent& event) {
    return std::tie(event.ordered_at, event.shard, event.at);
  });
  return events;
}

QueuePosition Behind(QueuePosition at) { return {at.batch, at.item + 1}; }

/// Moves a position that has no event after it past the archived entries. Otherwise a reader that is up to date would need the archive to
/// find the next event of a quiet shard.
QueuePosition PastArchive(ShardMachine& machine, QueuePosition from) {
  const LogIndex archived = machine.archive().archived_through();
  if (archived == LogIndex{} || from < machine.outbox().tail()) return from;
  return std::max(from, QueuePosition{Next(archived), 0});
}

/// Empty if the question is about several ledgers.
std::string OnlyLedger(const OutboxQuestion& question) {
  return question.filter.ledgers.empty() ? question.ledger : "";
}

bool IsAbout(const OutboxQuestion& question, std::string_view ledger) {
  if (question.filter.ledgers.empty()) return ledger == question.ledger;
  if (ledger.starts_with('!') || IsSandboxName(ledger) != IsSandboxName(question.ledger)) return false;
  return std::ranges::any_of(question.filter.ledgers, [name = ClientsName(ledger)](std::string_view pattern) {
    return pattern.ends_with('*') ? name.starts_with(pattern.substr(0, pattern.size() - 1)) : name == pattern;
  });
}

/// Whether it needs the body to say more.
bool MayBeWanted(const OutboxEvent& event, const OutboxQuestion& question) {
  if (!IsAbout(question, event.ledger)) return false;
  if (!event.notice.any()) return true;
  const Notice& notice = *event.notice;
  if (!question.filter.Has(notice.type)) return false;
  if (question.filter.account.empty() || notice.type == EventType::kRefused) return true;
  std::string key;
  AppendLedgerKey(&key, event.ledger, question.filter.account);
  return notice.debit_account == key || notice.credit_account == key;
}

bool IsWanted(const OutboxEvent& event, const TransactionView& body, const EventFilter& filter) {
  if (body.ledger != event.ledger && !filter.cross_ledger) return false;
  if (!event.notice.any()) return filter.Select(body, event.ledger).has_value();
  return std::ranges::any_of(body.transfers, [&](const TransferView& transfer) {
    return filter.Concerns(transfer, body.ledger, event.ledger);
  });
}

}  // namespace

Task<absl::StatusOr<EventsPage>> EventReader::Read(EventsRequest request) {
  if (request.owed_after.has_value()) co_return Owe(*request.owed_after);
  if (const std::optional<EventSpan> span = request.span; span.has_value()) {
    absl::StatusOr<EventsPage> in_order = co_await ReadSpan(std::move(request), *span);
    co_return in_order;
  }
  bool positions = request.start == EventsRequest::Start::kPositions;
  if (positions && request.from.size() != node_.shards())
    co_return absl::InvalidArgumentError("there must be a position for each shard");
  std::optional<FeedWatch::Waiter> waiter;
  if (!request.wait.Passed(node_.now_us())) waiter.emplace(watch_, request.ledger);
  if (waiter.has_value() && request.current_within_us.has_value()) watch_.WatchForLag(request.wait);
  for (uint64_t doubts = UINT64_MAX;;) {
    std::optional<ReadScope> barriers;
    // Events that end a wait need no new barrier, but the absence of events does.
    const bool is_in_doubt = std::exchange(doubts, watch_.doubts()) != watch_.doubts();
    if (request.current_within_us.has_value() && (is_in_doubt || request.wait.Passed(node_.now_us()))) {
      const int64_t now_us = node_.now_us();
      barriers = node_.NewScope(Deadline{now_us + FeedWatch::kLagMaxUs}, now_us - *request.current_within_us);
    }
    const uint64_t losses = node_.peer_losses();
    absl::StatusOr<EventsPage> page = co_await Merge(request, barriers);
    // A shard may have moved meanwhile.
    if (absl::IsUnavailable(page.status()) && node_.peer_losses() != losses)
      page = co_await Merge(request, barriers);
    if (!page.ok() || !page->events.empty() || !waiter.has_value() || request.wait.Passed(node_.now_us()) ||
        watch_.has_ended())
      co_return page;
    // What was there is of other ledgers.
    request.start = EventsRequest::Start::kPositions;
    request.from = page->next;
    if (page->has_more) continue;
    co_await waiter->Wait(request.wait);
    // The event may be of a later generation, whose name only the caller can find.
    if (IsSandboxName(request.ledger)) waiter.reset();
  }
}

Task<absl::StatusOr<OutboxPage>> EventReader::ReadHere(OutboxQuestion question, ReadScope scope) {
  const Deadline deadline = scope;
  // Another host may have run the barrier of this request.
  if (question.step == OutboxQuestion::Step::kFeed && scope.known_index != LogIndex{}) {
    const absl::Status reached = co_await node_.Reach(question.shard, scope);
    if (!reached.ok()) co_return reached;
  }
  if (!node_.Hosts(question.shard)) co_return MovedAway();
  if (question.step == OutboxQuestion::Step::kLook) {
    const auto look = [&] { return LookHere(question); };
    absl::StatusOr<OutboxPage> looked = co_await node_.history().Read(question.shard, deadline, look);
    co_return looked;
  }
  if (question.step == OutboxQuestion::Step::kTake) {
    const auto take =
        HasNoticesOnly(question, node_.shards()) ? &EventReader::TakeNoticesHere : &EventReader::TakeHere;
    absl::StatusOr<OutboxPage> taken = co_await (this->*take)(std::move(question), deadline);
    co_return taken;
  }
  absl::StatusOr<OutboxPage> page = co_await FeedHere(std::move(question));
  co_return page;
}

Task<absl::StatusOr<OutboxPage>> EventReader::FeedHere(OutboxQuestion question) {
  const Outbox& outbox = node_.machine(question.shard).outbox();
  OutboxPage page;
  page.is_local_ledger = node_.machine(question.shard).IsLocalLedger(question.ledger);
  page.until = node_.machine(question.shard).clock();
  page.from = question.from;
  const bool was_local =
      page.from == QueuePosition{} && !IsAlwaysRead(question.shard, question.ledger, node_.shards());
  if (question.start == EventsRequest::Start::kOldest || was_local) page.from = outbox.head();
  if (question.start == EventsRequest::Start::kNewest) page.from = outbox.tail();
  page.next = page.from = PastArchive(node_.machine(question.shard), page.from);
  // Another data centre may have been ahead of this one.
  if (page.from >= outbox.tail()) co_return page;
  // Events are kept for ever from this level on. A feed must not read through years of other ledgers' events, or need their archive.
  if (IsActive(Feature::kArchive, node_.level()) && HasNoticesOnly(question, node_.shards()) &&
      !(WantsHoldNotices(question.filter) &&
        node_.machine(question.shard).MayHaveNoticesOf(question.ledger))) {
    page.next = outbox.tail();
    co_return page;
  }
  // A position from before a trimmed event stays an error.
  if (page.from >= outbox.head())
    page.next = std::max(
        page.from,
        std::min(
            outbox.tail(),
            QueuePosition{Next(node_.machine(question.shard).PositionBefore(question.ledger).index), 0}));
  page.next = outbox.Skip(question.ledger, page.next);
  if (page.next == outbox.tail()) co_return page;
  const auto read = [&] { return outbox.Read(page.next, question.limit); };
  absl::StatusOr<std::vector<OutboxEvent>> events =
      co_await node_.history().Read(question.shard, Soon(node_), read);
  if (!events.ok()) co_return events.status();
  page.has_more = events->size() == question.limit;
  BodyReader bodies(node_, question.shard);
  size_t bytes = 0;
  for (const OutboxEvent& event : *events) {
    if (bytes >= limits::kEventsPageBytesMax) {
      page.has_more = true;
      break;
    }
    page.next = Behind(event.at);
    if (!MayBeWanted(event, question)) continue;
    const absl::StatusOr<size_t> told = co_await Tell(&event, &question, &bodies, &page);
    if (!told.ok()) co_return told.status();
    bytes += *told;
  }
  co_return page;
}

Task<absl::StatusOr<size_t>> EventReader::Tell(const OutboxEvent* event, const OutboxQuestion* question,
                                               BodyReader* bodies, OutboxPage* page) {
  CommittedEvent told{question->shard, event->at, event->committed_at, {},
                      event->moved,    {},        event->notice,       event->ordered_at};
  if (!question->filter.ledgers.empty()) told.ledger = event->ledger;
  if (event->body_at == LogIndex{}) {
    page->events.push_back(std::move(told));
    co_return size_t{0};
  }
  absl::StatusOr<const TransactionView*> body = bodies->Read(event->body_at, event->command);
  if (absl::IsUnavailable(body.status()) || absl::IsDataLoss(body.status())) {
    absl::Status fetched = co_await bodies->Fetch(event->body_at, Soon(node_));
    if (!fetched.ok()) co_return fetched;
    body = bodies->Read(event->body_at, event->command);
  }
  if (!body.ok()) co_return body.status();
  if (!IsWanted(*event, **body, question->filter)) co_return size_t{0};
  told.transaction = (*body)->Own();
  const size_t bytes = RoughBytes(told.transaction);
  page->events.push_back(std::move(told));
  co_await YieldIfDue(*node_.ports().executor);
  co_return bytes;
}

Task<absl::Status> EventReader::Refill(Merging* merging, Ahead* ahead) {
  const EventsRequest& request = merging->request;
  EventsPage& page = merging->page;
  const size_t even_part = 2 * request.limit / (IsTogetherName(request.ledger) ? 1 : node_.shards());
  for (size_t skipped = 0; ahead->empty() && !ahead->over; ++skipped) {
    if (skipped > 0) co_await LetOthersRun(*node_.ports().executor);
    const bool first = !std::exchange(ahead->has_begun, true);
    OutboxQuestion question;
    question.shard = ahead->shard;
    question.ledger = request.ledger;
    question.filter = request.filter;
    question.start = first ? request.start : EventsRequest::Start::kPositions;
    bool given = first && request.start == EventsRequest::Start::kPositions;
    question.from = given ? request.from[ahead->shard.value] : ahead->next;
    question.limit = static_cast<uint32_t>(skipped > 0 ? kReadAheadMax
                                                       : std::clamp(even_part, kReadAheadMin, kReadAheadMax));
    ReadScope scope = merging->barriers.value_or(Deadline{});
    scope.monotonic_us = Soon(node_).monotonic_us;
    absl::StatusOr<OutboxPage> read = co_await AskShard(node_, ahead->shard, std::move(question), scope);
    if (!read.ok()) co_return read.status();
    if (first) {
      page.staleness_us = std::max(page.staleness_us, node_.wall_us() - read->until.value);
      page.from[ahead->shard.value] = read->from;
      page.next[ahead->shard.value] = read->from;
      merging->is_local_ledger = merging->is_local_ledger || read->is_local_ledger;
    }
    ahead->events = std::move(read->events);
    ahead->taken = 0;
    merging->bytes -= std::exchange(ahead->bytes, 0);
    for (const CommittedEvent& event : ahead->events) ahead->bytes += RoughBytes(event.transaction);
    merging->bytes += ahead->bytes;
    ahead->next = read->next;
    ahead->cut = read->has_more && ahead->empty() && skipped == kSkippedReadsMax;
    ahead->over = !read->has_more || ahead->cut;
    // What was of other ledgers is behind us.
    if (ahead->empty()) page.next[ahead->shard.value] = ahead->next;
  }
  co_return absl::OkStatus();
}

void EventReader::Merging::Enqueue(size_t index, size_t bytes_max) {
  Ahead& ahead = shards[index];
  if (ahead.empty()) return;
  heads.emplace(ahead.events[ahead.taken].committed_at, index);
  if (bytes <= bytes_max) return;
  Mark("feed.read_ahead_dropped");
  bytes -= ahead.bytes;
  ahead = {.shard = ahead.shard, .next = ahead.events[ahead.taken].at, .has_begun = true};
}

Task<absl::Status> EventReader::BeginInTurn(Merging* merging) {
  while (merging->begun < merging->shards.size()) {
    const size_t index = merging->begun++;
    const absl::Status read = co_await Refill(merging, &merging->shards[index]);
    if (!read.ok()) {
      merging->begun = merging->shards.size();
      co_return read;
    }
    merging->Enqueue(index, kReadAheadBytesMax);
  }
  co_return absl::OkStatus();
}

Task<absl::Status> EventReader::Confirm(const Merging* merging) {
  if (!merging->barriers.has_value()) co_return absl::OkStatus();
  const ReadScope scope = *merging->barriers;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = merging->begun; i < merging->shards.size(); ++i)
    all.Spawn(node_.ReachAnywhere(merging->shards[i].shard, scope));
  const absl::Status reached = co_await all.Done();
  if (reached.ok()) co_return reached;
  Mark("feed.behind");
  co_return absl::UnavailableError(
      absl::StrCat("this node cannot confirm that it has the latest events (", reached.message(),
                   "). Continue with the same cursor at another endpoint, or ask with consistency=local"));
}

Task<absl::Status> EventReader::BeginInParallel(Merging* merging) {
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < kShardsAskedAtOnce && merging->begun < merging->shards.size(); ++i)
    all.Spawn(BeginInTurn(merging));
  const absl::Status failure = co_await all.Done();
  co_return failure;
}

Task<absl::Status> EventReader::Begin(Merging* merging) {
  const std::string& ledger = merging->request.ledger;
  const bool is_parallel = IsActive(Feature::kTenants, node_.level());
  const bool may_be_local = is_parallel && MayBeLocal(merging->request, node_.shards());
  if (may_be_local) {
    for (const ShardId shard : std::set{ShardOfRules(ledger, node_.shards()), ShardOfRecords(node_.shards())})
      merging->shards.push_back({shard});
    absl::Status read = co_await Confirm(merging);
    if (read.ok()) read = co_await BeginInParallel(merging);
    if (!read.ok() || merging->is_local_ledger) co_return read;
  }
  for (ShardId shard; shard.value < node_.shards(); ++shard.value) {
    if (!may_be_local || !IsAlwaysRead(shard, ledger, node_.shards())) merging->shards.push_back({shard});
  }
  const absl::Status confirmed = co_await Confirm(merging);
  if (!confirmed.ok()) co_return confirmed;
  Task<absl::Status> reading = is_parallel ? BeginInParallel(merging) : BeginInTurn(merging);
  const absl::Status failure = co_await std::move(reading);
  co_return failure;
}

Task<absl::StatusOr<EventsPage>> EventReader::Merge(EventsRequest request,
                                                    std::optional<ReadScope> barriers) {
  Merging merging{request, barriers};
  EventsPage& page = merging.page;
  page.from.resize(node_.shards());
  page.next.resize(node_.shards());
  absl::Status read = co_await Begin(&merging);
  for (size_t bytes = 0; read.ok() && !merging.heads.empty();) {
    page.has_more = page.events.size() == request.limit || bytes >= limits::kEventsPageBytesMax;
    if (page.has_more) break;
    const size_t index = merging.heads.extract(merging.heads.begin()).value().second;
    Ahead& earliest = merging.shards[index];
    if (earliest.empty()) read = co_await Refill(&merging, &earliest);  // its events were dropped
    if (earliest.empty()) continue;
    CommittedEvent& event = earliest.events[earliest.taken++];
    event.shard = earliest.shard;
    page.next[earliest.shard.value] = Behind(event.at);
    bytes += RoughBytes(event.transaction);
    page.events.push_back(std::move(event));
    if (earliest.empty()) read = co_await Refill(&merging, &earliest);
    // A higher bound, or a shard that was just read again would be dropped after each event.
    merging.Enqueue(index, 2 * kReadAheadBytesMax);
  }
  if (!read.ok()) co_return read;
  page.has_more = page.has_more || std::ranges::any_of(merging.shards, &Ahead::cut);
  co_await Complete(&page.events);
  co_return std::move(page);
}

Task<void> EventReader::Complete(std::vector<CommittedEvent>* events) {
  std::vector<LedgerKey> unknown;
  for (const CommittedEvent& event : *events) {
    for (LedgerKey& key : UnknownAssets(node_, event.transaction)) unknown.push_back(std::move(key));
  }
  std::sort(unknown.begin(), unknown.end());
  unknown.erase(std::unique(unknown.begin(), unknown.end()), unknown.end());
  Deadline deadline{node_.now_us() + limits::kRequestTimeoutDefaultUs};
  while (!unknown.empty()) {
    // As many as one question may name.
    size_t left = unknown.size() - std::min(unknown.size(), limits::kTransfersPerTransactionMax);
    auto some = unknown.begin() + static_cast<std::ptrdiff_t>(left);
    std::vector<LedgerKey> asked(std::make_move_iterator(some), std::make_move_iterator(unknown.end()));
    unknown.erase(some, unknown.end());
    co_await node_.remote().LearnAssets(std::move(asked), Freshness::kApplied, deadline);
  }
  for (CommittedEvent& event : *events) {
    if (event.transaction.transfers.empty()) continue;
    event.participants = Participants(event.transaction, node_.shards());
    std::vector<std::string> assets = UnnamedAssets(node_, event.transaction);
    for (size_t i = 0; i < assets.size(); ++i) {
      if (event.transaction.transfers[i].asset.empty()) event.transaction.transfers[i].asset = assets[i];
    }
  }
}

// --- spans ----------------------------------------------------------------------------------------------------------

EventsPage EventReader::Owe(LogTime after) {
  EventsPage page;
  page.skips_others =
      IsActive(Feature::kTenants, node_.level()) && node_.options().events_kept_for_tests == 0;
  for (ShardId shard : node_.HostedShards()) {
    node_.machine(shard).OweEventsAfter(after);
    page.kept_percent = std::max(page.kept_percent, node_.machine(shard).outbox().kept_percent());
  }
  return page;
}

Task<absl::StatusOr<EventsPage>> EventReader::ReadSpan(EventsRequest request, EventSpan span) {
  const std::vector<ShardId> telling = ShardsThatTell(request.ledger, request.filter, node_.shards());
  const std::vector<ShardId> others = ShardsWithNoticesOnly(request, node_.shards());
  EventsPage page;
  page.next = std::move(request.from);
  page.next.resize(node_.shards());
  page.until = span.after;
  // Few shards may have all of the events.
  const size_t part =
      std::clamp<size_t>(request.limit / std::min<size_t>(telling.size(), 4), 1, limits::kPageItemsMax);
  OutboxQuestion question{{},
                          request.ledger,
                          EventsRequest::Start::kPositions,
                          {},
                          static_cast<uint32_t>(part),
                          request.filter,
                          OutboxQuestion::Step::kLook,
                          span.after,
                          std::min(span.until, LogTime{kLogTimeMaxUs})};  // other nodes take no later time
  const bool may_be_local = !others.empty() && IsActive(Feature::kTenants, node_.level());
  std::vector<ShardId> shards = telling;
  if (!may_be_local) shards.insert(shards.end(), others.begin(), others.end());
  std::vector<OutboxPage> parts;
  absl::Status failure = co_await LookAt(shards, question, &page, &parts);
  if (failure.ok() && may_be_local && !parts.front().is_local_ledger) {
    shards.insert(shards.end(), others.begin(), others.end());
    failure = co_await LookAt(others, question, &page, &parts);
  }
  if (!failure.ok()) co_return failure;
  LogTime latest = std::min(span.at_least, LogTime{node_.wall_us()});
  for (size_t i = 0; i < shards.size(); ++i) {
    page.next[shards[i].value] = parts[i].next;
    page.passed += parts[i].passed;
    page.gone_until = std::max(page.gone_until, parts[i].gone_until);
    page.has_more = page.has_more || parts[i].cut;
    if (MovesSpanEnd(shards[i], request, span, parts[i])) latest = std::max(latest, parts[i].until);
    if (parts[i].cut) question.until = std::min(question.until, parts[i].until);
  }
  page.latest = latest;
  question.until = std::min(question.until, latest);
  // Rule 19: the time of one ledger must not raise the shards of all others.
  if (!request.filter.ledgers.empty() && node_.IsAhead(question.until)) {
    question.until = LogTime{node_.wall_us()};
    page.has_more = false;
  }
  if (page.gone_until != LogTime{} || question.until <= span.after) co_return page;
  question.step = OutboxQuestion::Step::kTake;
  question.limit = static_cast<uint32_t>(kReadAtOnce);
  parts.clear();
  failure = co_await TakeFrom(telling, &request, question, &page, &parts);
  if (!failure.ok()) co_return failure;
  // Only now: each hold that was committed within the span is finished at its home, so its debit account's shard has voted on it.
  question.until = std::ranges::min_element(parts, {}, &OutboxPage::until)->until;
  if (!others.empty() && !(may_be_local && parts.front().is_local_ledger))
    failure = co_await TakeFrom(others, &request, question, &page, &parts);
  if (!failure.ok()) co_return failure;
  page.until = std::max(span.after, std::ranges::min_element(parts, {}, &OutboxPage::until)->until);
  page.has_more = page.has_more && page.until > span.after;
  page.events = InOrder(&parts, page.until);
  co_await Complete(&page.events);
  co_return page;
}

Task<absl::Status> EventReader::LookAt(std::vector<ShardId> shards, OutboxQuestion question,
                                       const EventsPage* page, std::vector<OutboxPage>* parts) {
  size_t next = parts->size();
  parts->resize(next + shards.size());
  JoinAll looks(node_.tasks(), *node_.ports().executor);
  for (const ShardId shard : shards) {
    question.shard = shard;
    question.from = page->next[shard.value];
    looks.Spawn(AskShard(node_, shard, question, Soon(node_), &(*parts)[next++]));
  }
  const absl::Status failure = co_await looks.Done();
  co_return failure;
}

// Rule 19: a time that is ahead raises the ledger's shards only if it is the time of an event on one of them, or they are ahead already.
bool EventReader::MovesSpanEnd(ShardId shard, const EventsRequest& request, const EventSpan& span,
                               const OutboxPage& look) {
  if (!node_.IsAhead(look.until) || !request.filter.ledgers.empty()) return true;
  return look.passed < kLookedAtMax &&
         (node_.IsAhead(span.after) || IsShardOfLedger(shard, request.ledger, node_.shards()));
}

// A period that is closed later has a gate after `until`, and raises the shard of periods to that gate before its entry is written.
Task<absl::StatusOr<bool>> EventReader::MaySkipPeriods(const EventsRequest* request, LogTime until) {
  // An approval gets the time of that shard, so a span must not end after it.
  if (!node_.IsAhead(until) || request->filter.HasApprovals()) co_return false;
  if (!request->filter.Has(EventType::kPeriodClosed)) co_return true;
  const ShardId shard = ShardOfRules(request->ledger, node_.shards());
  const absl::StatusOr<KeptRules> kept =
      co_await AskShard(node_, shard, RulesQuestion{shard, request->ledger}, Soon(node_));
  if (!kept.ok()) co_return kept.status();
  co_return !node_.IsAhead(kept->gate_at);
}

Task<absl::Status> EventReader::TakeFrom(std::vector<ShardId> shards, const EventsRequest* request,
                                         OutboxQuestion question, const EventsPage* page,
                                         std::vector<OutboxPage>* parts) {
  const absl::StatusOr<bool> skips_periods = co_await MaySkipPeriods(request, question.until);
  if (!skips_periods.ok()) co_return skips_periods.status();
  size_t next = parts->size();
  parts->resize(next + shards.size());
  JoinAll takes(node_.tasks(), *node_.ports().executor);
  for (const ShardId shard : shards) {
    question.shard = shard;
    question.from = page->next[shard.value];
    if (node_.IsAhead(question.until)) {
      const bool skips = HasNoticesOnly(question, node_.shards()) ||
                         (*skips_periods && !IsShardOfLedger(shard, request->ledger, node_.shards()));
      question.if_ahead = skips ? OutboxQuestion::IfAhead::kSkip : OutboxQuestion::IfAhead::kRaise;
    }
    takes.Spawn(TakeAll(question, &(*parts)[next++]));
  }
  const absl::Status failure = co_await takes.Done();
  co_return failure;
}

Task<absl::Status> EventReader::TakeAll(OutboxQuestion question, OutboxPage* taken) {
  size_t bytes = 0;
  for (bool more = true; more && question.until > question.after;) {
    absl::StatusOr<OutboxPage> page = co_await AskShard(node_, question.shard, question, Soon(node_));
    if (!page.ok()) co_return page.status();
    more = page->has_more;
    taken->is_local_ledger = page->is_local_ledger;
    question.from = page->next;
    question.until = std::min(question.until, page->until);
    for (CommittedEvent& event : page->events) {
      event.shard = question.shard;
      bytes += RoughBytes(event.transaction);
      taken->events.push_back(std::move(event));
    }
    if (bytes < kSpanBytesMax) continue;
    // Long transactions: half of them are enough for now.
    std::ranges::sort(taken->events, {}, &CommittedEvent::ordered_at);
    question.until = std::min(question.until, taken->events[(taken->events.size() - 1) / 2].ordered_at);
    std::erase_if(taken->events,
                  [&](const CommittedEvent& event) { return event.ordered_at > question.until; });
    bytes /= 2;
  }
  taken->until = question.until;
  co_return absl::OkStatus();
}

absl::StatusOr<OutboxPage> EventReader::LookHere(const OutboxQuestion& question) {
  ShardMachine& machine = node_.machine(question.shard);
  const Outbox& outbox = machine.outbox();
  OutboxPage page;
  if (HasNoticesOnly(question, node_.shards()) && !machine.MayHaveNoticesOf(question.ledger)) return page;
  page.is_local_ledger = machine.IsLocalLedger(question.ledger);
  page.next = page.from = question.from;
  // An empty span only asks whether events were trimmed.
  if (question.until <= question.after && !outbox.was_trimmed()) return page;
  if (page.from < outbox.head()) {
    const absl::StatusOr<Outbox::Place> place = outbox.Seek(question.after);
    if (!place.ok()) return place.status();
    page.from = place->from;
    page.gone_until = std::min(place->gone_until, machine.clock());
  }
  page.next = page.from = PastArchive(machine, page.from);
  size_t wanted = 0;
  size_t looked = 0;
  LogTime seen = question.after;
  for (QueuePosition from = page.from; from < outbox.tail() && !page.cut;) {
    from = outbox.Skip(OnlyLedger(question), from);
    if (wanted == 0) page.next = from;
    if (from == outbox.tail()) break;
    const absl::StatusOr<Outbox::TimedEvents> read = outbox.ReadTimed(from, kReadAtOnce);
    if (!read.ok()) return read.status();
    if (read->events.empty()) break;
    for (const OutboxEvent& event : read->events) {
      page.cut = wanted == question.limit || looked == kLookedAtMax;
      if (page.cut) break;
      from = Behind(event.at);
      seen = std::max(seen, event.ordered_at);
      ++looked;
      if (event.ordered_at > question.after && MayBeWanted(event, question)) {
        ++wanted;
        page.until = std::max(page.until, event.ordered_at);
      } else if (wanted == 0) {
        // An outbox is in the order of finishing: the next look begins at the first that is owed, not behind the last that was taken.
        page.next = from;
        ++page.passed;
      }
    }
  }
  if (page.cut && wanted == 0) page.until = seen;
  return page;
}

Task<absl::StatusOr<LogTime>> EventReader::CloseHere(const OutboxQuestion* question, Deadline deadline) {
  const ShardId shard = question->shard;
  if (question->if_ahead == OutboxQuestion::IfAhead::kSkip) co_return question->until;
  if (node_.machine(shard).clock() < question->until) {
    absl::Status raised = co_await node_.RaiseClock(shard, question->until, deadline);
    if (!raised.ok()) co_return raised;
  }
  const LogTime closed = node_.machine(shard).OutboxClosedUntil(OnlyLedger(*question));
  if (closed >= question->until || closed.value + kLeftToGatewayUs > node_.wall_us()) co_return closed;
  // Its gateway may be dead, and recovery would wait for its deadline.
  std::vector<InDoubt> doubts = node_.machine(shard).DoubtsAtHome(OnlyLedger(*question));
  std::erase_if(doubts, [&](const InDoubt& doubt) {
    return doubt.vote.kind != VoteKind::kPrepared || doubt.vote.at > question->until;
  });
  const absl::Status finished =
      co_await settler_.FinishDecided(shard, std::move(doubts), Deadline{node_.now_us() + kLeftToGatewayUs});
  (void)finished;  // the span ends before what is left
  if (!node_.Hosts(shard)) co_return MovedAway();
  co_return node_.machine(shard).OutboxClosedUntil(OnlyLedger(*question));
}

Task<absl::StatusOr<OutboxPage>> EventReader::TakeNoticesHere(OutboxQuestion question, Deadline deadline) {
  const absl::Status reached = co_await node_.Reach(question.shard, deadline);
  if (!reached.ok()) co_return reached;
  if (!node_.Hosts(question.shard)) co_return MovedAway();
  const ShardMachine& machine = node_.machine(question.shard);
  if (!machine.MayHaveNoticesOf(question.ledger)) {
    OutboxPage none;
    none.until = question.until;
    co_return none;
  }
  if (question.from == QueuePosition{}) {  // the look came before the ledger's first hold here
    const absl::StatusOr<Outbox::Place> place = machine.outbox().Seek(question.after);
    if (!place.ok()) co_return place.status();
    question.from = place->from;
  }
  // Rule 19: a webhook does not spread a time that is ahead to a shard of another ledger.
  if (node_.IsAhead(machine.clock())) question.if_ahead = OutboxQuestion::IfAhead::kRaise;
  absl::StatusOr<OutboxPage> taken = co_await TakeHere(std::move(question), deadline);
  co_return taken;
}

Task<absl::StatusOr<OutboxPage>> EventReader::TakeHere(OutboxQuestion question, Deadline deadline) {
  if (question.if_ahead == OutboxQuestion::IfAhead::kReject &&
      question.until.value > node_.wall_us() + kAheadUsMax)
    co_return absl::InvalidArgumentError("the time range ends in the future");
  // Before the outbox is read: what is finished meanwhile is later.
  const absl::StatusOr<LogTime> closed = co_await CloseHere(&question, deadline);
  if (!closed.ok()) co_return closed.status();
  OutboxPage page;
  page.from = page.next = question.from;
  page.until = std::min(*closed, question.until);
  // A Prepare that this shard applies later commits after `page.until`, and its notices are later still.
  page.is_local_ledger = node_.machine(question.shard).IsLocalLedger(question.ledger);
  const Outbox& outbox = node_.machine(question.shard).outbox();
  page.next = outbox.Skip(OnlyLedger(question), page.from);
  if (page.until <= question.after || page.next >= outbox.tail()) co_return page;
  const auto read_timed = [&] { return outbox.ReadTimed(page.next, question.limit); };
  const absl::StatusOr<Outbox::TimedEvents> read =
      co_await node_.history().Read(question.shard, deadline, read_timed);
  if (!read.ok()) co_return read.status();
  page.has_more = read->events.size() == question.limit && read->closed < page.until;
  BodyReader bodies(node_, question.shard);
  size_t bytes = 0;
  for (const OutboxEvent& event : read->events) {
    if (bytes >= limits::kEventsPageBytesMax) {
      page.has_more = true;
      break;
    }
    page.next = Behind(event.at);
    if (event.ordered_at <= question.after || event.ordered_at > page.until || !MayBeWanted(event, question))
      continue;
    const absl::StatusOr<size_t> told = co_await Tell(&event, &question, &bodies, &page);
    if (!told.ok()) co_return told.status();
    bytes += *told;
  }
  if (page.has_more) co_await LetOthersRun(*node_.ports().executor);
  co_return page;
}

}  // namespace paxledger
