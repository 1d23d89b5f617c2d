#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/cursors.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/transfers/settlements.h"
#include "base/level.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

constexpr int64_t kHeartbeatUs = 10'000'000;
// A stream reads one page after the other, and a round trip before each would delay its events.
constexpr int64_t kStreamCurrentWithinUs = 1'000'000;
constexpr size_t kStreamPageEvents = 200;
// A slow reader keeps its page in memory, so many streams get shorter pages.
constexpr size_t kStreamPageEventsMin = 16;
constexpr size_t kEventsInAllStreams = 64 * kStreamPageEvents;
// A stream may be left by whoever opened it, unseen: a program that stands still takes heartbeats for hours. So where another is refused
// for want of a slot, one that ran this long ends; who still reads it comes back and goes on where it was.
constexpr int64_t kStreamLeaseUs = 300'000'000;

HttpResponse EventsProblem(const absl::Status& status, std::string_view path) {
  if (absl::IsOutOfRange(status)) {
    return ProblemAt(ApiCode::kCursorExpired, path,
                     "some events after this cursor are no longer retained. Start again with start=oldest, "
                     "and read the missing transfers from the account statements");
  }
  return ReadProblem(status, ApiCode::kNotFound, path);
}

/// Where the books went back to, a cursor of before may be behind them. nullopt: it is not.
std::optional<HttpResponse> BehindTheBooks(const ApiContext& context, const EventsQuery& query,
                                           std::string_view path) {
  if (!query.era.has_value() || *query.era == context.origin.era) return std::nullopt;
  Problem problem{KindOf(ApiCode::kBooksRestored), "", std::string(path), {}};
  if (*query.era != context.origin.era_before || context.origin.cuts.empty()) {
    problem.detail =
        "the cursor does not match this cluster's data: either the cluster was restored more than once since "
        "the cursor was issued, or the cursor comes from a later restore. Start again with start=oldest";
    return RenderProblem(problem);
  }
  std::vector<QueuePosition> there = query.request.from;
  for (size_t shard = 0; shard < there.size(); ++shard)
    there[shard] = std::min(there[shard], QueuePosition{Next(context.origin.cuts.back().last[shard]), 0});
  if (there == query.request.from) return std::nullopt;
  problem.detail =
      "the cluster was restored from a backup, and some events before this cursor are no longer in the "
      "ledger. Undo their effects in your system, then continue from next_cursor";
  problem.next_cursor = EncodeEventsCursor(
      {query.request.ledger, std::move(there), context.origin.era, query.request.filter.cross_ledger});
  return RenderProblem(problem);
}

EventFilter ReadEventFilter(const Call& call, std::vector<FieldError>* errors) {
  EventFilter filter;
  if (const std::string* account = call.Parameter("account")) {
    filter.account = *account;
    if (!IsLongId(*account)) errors->push_back(WrongParameter("account", "must be the id of an account"));
  }
  const std::string* types = call.Parameter("types");
  if (types == nullptr) return filter;
  std::string known = "must be all, or a comma-separated list of these types:";
  for (int type = 0; type <= static_cast<int>(kLastEventType); ++type)
    absl::StrAppend(&known, " ", ToAbsl(NameOf(static_cast<EventType>(type))));
  for (absl::string_view name : absl::StrSplit(*types, ',')) {
    if (name == "all") {
      filter.types |= EventFilter::kAllTypes;
      continue;
    }
    const std::optional<EventType> type = EventTypeNamed(ToStd(name));
    if (!type.has_value()) {
      errors->push_back(WrongParameter("types", known));
      break;
    }
    filter.types |= 1U << static_cast<int>(*type);
  }
  return filter;
}

/// One page, for which it waits up to `wait_us`. nullopt: the server stops.
Task<std::optional<absl::StatusOr<EventsPage>>> AwaitEvents(ApiContext& context, EventsRequest request,
                                                            int64_t wait_us) {
  const int64_t until_us = context.clock.MonotonicMicros() + wait_us;
  while (true) {
    request.wait = Deadline{until_us};
    Answer<absl::StatusOr<EventsPage>> answer(context.queue);
    context.service.ReadEvents(request, answer.Callback());
    std::optional<absl::StatusOr<EventsPage>> page = co_await answer;
    const bool over = !page.has_value() || !page->ok() || !(*page)->events.empty() ||
                      context.draining.load(std::memory_order_relaxed) ||
                      context.clock.MonotonicMicros() >= until_us;
    if (page.has_value() && page->ok()) (*page)->era = context.origin.era;
    if (over) co_return page;
    request.start = EventsRequest::Start::kPositions;
    request.from = std::move((*page)->next);
  }
}

/// Events as they come, as Server-Sent Events. The next page is read when the one before is on its way, so a slow reader holds
/// back nothing but itself.
class EventStream : public BodyStream {
 public:
  EventStream(ApiContext& context, Slots::Slot slot, EventsRequest request, Scopes may)
      : context_(context),
        form_{request.filter, may, context.origin.cuts},
        claimant_(Slots::HolderOf(slot)),
        slot_(std::move(slot)),
        request_(std::move(request)),
        lease_until_us_(context.clock.MonotonicMicros() + kStreamLeaseUs) {}

  bool is_endless() const override { return true; }
  void Rest() override { slot_.reset(); }

  Task<std::optional<std::string>> Next() override {
    if (over_ || context_.draining.load(std::memory_order_relaxed)) co_return std::nullopt;
    if (slot_ == nullptr) slot_ = context_.event_streams.Take(claimant_);
    const bool is_due =
        context_.clock.MonotonicMicros() >= lease_until_us_ && context_.event_streams.IsWantedFrom(claimant_);
    if (slot_ == nullptr || is_due) co_return std::nullopt;
    std::optional<absl::StatusOr<EventsPage>> page =
        co_await AwaitEvents(context_, request_, begun_ ? kHeartbeatUs : 0);
    if (!page.has_value()) co_return std::nullopt;
    if (!page->ok()) {
      // The status line is long gone: the reader learns of it by an event, comes back, and gets the answer proper.
      over_ = true;
      co_return absl::StrCat("event: problem\ndata: ", EventsProblem(page->status(), "").body, "\n\n");
    }
    if ((*page)->events.empty() && context_.draining.load(std::memory_order_relaxed)) co_return std::nullopt;
    request_.start = EventsRequest::Start::kPositions;
    request_.from = (*page)->next;
    std::string piece = std::exchange(begun_, true) ? "" : "retry: 1000\n\n";
    piece.append(RenderEventStream(request_.ledger, **page, form_));
    co_return piece;
  }

 private:
  ApiContext& context_;
  const EventsForm form_;
  const Claimant claimant_;
  Slots::Slot slot_;
  EventsRequest request_;
  const int64_t lease_until_us_;
  bool begun_ = false;
  bool over_ = false;
};

}  // namespace

Task<HttpResponse> GetPostings(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  if ((NamesDates(call) || HasKeptCursor(call)) && call.Parameter("settlement") == nullptr) {
    HttpResponse by_day = co_await GetPostingsByDay(context, std::move(call));
    co_return by_day;
  }
  StatementQuery query = ReadStatementQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  if (!query.settlement.empty()) {
    HttpResponse covered = co_await GetSettlementLines(context, std::move(call), std::move(query));
    co_return covered;
  }
  absl::StatusOr<StatementPage> page = co_await context.node.Ask(
      &HistoryService::ReadStatement, query.request, call.mode, call.after, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kAccountNotFound, call.path);
  const size_t items = page->lines.size();
  auto render = [mode = call.mode, request = std::move(query.request), lines = *std::move(page)] {
    HttpResponse rendered = RenderStatement(request, lines);
    if (lines.closed_until.value > 0)
      rendered.AddHeader("Consistency-Token", EncodeConsistencyToken(lines.closed_until));
    AddStaleness(mode, lines.staleness_us, &rendered);
    return rendered;
  };
  HttpResponse response = co_await RenderLargePage(context, call, items, std::move(render));
  co_return response;
}

Task<HttpResponse> GetEvents(ApiContext& context, Call call) {
  EventsQuery query = ReadEventsQuery(call, context.service.shards());
  EventsForm form{ReadEventFilter(call, &query.errors), call.permit.scopes(), context.origin.cuts};
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  form.filter.cross_ledger = query.cross_ledger.value_or(context.node.IsActive(Feature::kStrictOrder));
  if (form.filter.types > EventFilter::kAllTypes) {
    if (std::optional<HttpResponse> refused = RequireFeature(Feature::kOrderTerms, context, call))
      co_return *std::move(refused);
  }
  // A cursor proves the level, though this node may not have heard of it yet.
  if (form.filter.cross_ledger && call.Parameter("cross_ledger") != nullptr) {
    if (std::optional<HttpResponse> refused = RequireFeature(Feature::kStrictOrder, context, call))
      co_return *std::move(refused);
  }
  query.request.filter = form.filter;
  if (call.mode != ReadMode::kLocal) query.request.current_within_us = 0;
  if (form.filter.types != 0 || !form.filter.account.empty()) {
    if (std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call))
      co_return *std::move(refused);
  }
  if (std::optional<HttpResponse> behind = BehindTheBooks(context, query, call.path); behind.has_value())
    co_return *std::move(behind);
  if (!call.wants_event_stream) {
    std::optional<absl::StatusOr<EventsPage>> page =
        co_await AwaitEvents(context, std::move(query.request), query.wait_us);
    if (!page.has_value()) co_return AbandonedProblem(call.path);
    if (!page->ok()) co_return EventsProblem(page->status(), call.path);
    size_t items = 0;
    for (const CommittedEvent& event : (*page)->events)
      items += std::max<size_t>(event.transaction.transfers.size(), 1);
    auto render = [ledger = call.ledger, mode = call.mode, form, events = **std::move(page)] {
      HttpResponse rendered = RenderEvents(ledger, events, form);
      AddStaleness(mode, events.staleness_us, &rendered);
      return rendered;
    };
    HttpResponse rendered = co_await RenderLargePage(context, call, items, std::move(render));
    co_return rendered;
  }
  Slots::Slot slot = context.event_streams.Take(ClaimantOf(call));
  if (slot == nullptr)
    co_return ProblemAt(ApiCode::kOverloaded, call.path,
                        "too many event streams are open: retry at another data centre, or retry later");
  // Where the cursor is of no use, that is told before a stream is begun.
  EventsRequest first = query.request;
  first.limit = 1;
  std::optional<absl::StatusOr<EventsPage>> probe = co_await AwaitEvents(context, std::move(first), 0);
  if (!probe.has_value()) co_return AbandonedProblem(call.path);
  if (!probe->ok()) co_return EventsProblem(probe->status(), call.path);
  query.request.limit =
      std::min(query.request.limit, std::clamp(kEventsInAllStreams / context.event_streams.taken(),
                                               kStreamPageEventsMin, kStreamPageEvents));
  query.request.start = EventsRequest::Start::kPositions;
  query.request.from = std::move((*probe)->from);
  if (query.request.current_within_us.has_value()) query.request.current_within_us = kStreamCurrentWithinUs;
  HttpResponse response;
  AddStaleness(call.mode, (*probe)->staleness_us, &response);
  response.content_type = "text/event-stream";
  // nginx would gather events until a buffer is full.
  response.AddHeader("X-Accel-Buffering", "no");
  response.stream =
      std::make_shared<EventStream>(context, std::move(slot), std::move(query.request), form.may);
  co_return response;
}

}  // namespace paxledger
