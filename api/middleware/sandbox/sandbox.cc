// What stands around every call that is about a sandbox: its mark, the answers that need no books, and the end of all that was begun
// before an emptying.
#include "api/middleware/sandbox/sandbox.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "api/middleware/overload/background.h"
#include "api/middleware/sandbox/sandbox_outcome.h"
#include "audit/export/sandbox_mark.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "txn/shard/limits.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {

namespace {

using Kind = SandboxOutcome::Kind;

// A server that goes out of service does not stand in a longer wait.
constexpr int64_t kLateSliceUs = 250'000;

/// Of a list of what is in the books, rather than of something that an emptying leaves.
bool HasCursorOfBooks(RouteId route) {
  return route == RouteId::kListAccounts || route == RouteId::kListPostings ||
         route == RouteId::kListTransfers || route == RouteId::kListTransactions ||
         route == RouteId::kTrialBalanceAccounts || route == RouteId::kListEvents ||
         route == RouteId::kListPeriods || route == RouteId::kListHolds || route == RouteId::kReadBalances ||
         route == RouteId::kListAccountTotals || route == RouteId::kListUnclearedAccounts;
}

/// Stands before each such cursor.
std::string CursorMark(uint64_t generation) { return absl::StrCat("g", generation, "-"); }

/// False: it is of other books. What has no mark is left for the handler to refuse.
bool UnmarkCursor(uint64_t generation, std::string* cursor) {
  const size_t dash = cursor->find('-');
  if (!cursor->starts_with('g') || dash == std::string::npos) return true;
  const std::optional<uint64_t> of = ParseUint64(std::string_view(*cursor).substr(1, dash - 1));
  if (!of.has_value()) return true;
  cursor->erase(0, dash + 1);
  return *of == generation;
}

bool UnmarkCursors(uint64_t generation, Call* call) {
  if (call->wants_event_stream && !call->last_event_id.empty()) {
    const bool fits = UnmarkCursor(generation, &call->last_event_id);
    if (call->route == RouteId::kListEvents) return fits;  // then the parameter is not looked at
  }
  return std::ranges::all_of(call->query, [generation](QueryParameter& parameter) {
    return parameter.name != "cursor" || UnmarkCursor(generation, &parameter.value);
  });
}

/// A page has its cursor behind its items, whose metadata may have a member of that name.
void MarkNextCursor(uint64_t generation, std::string* page) {
  constexpr std::string_view kMember = R"("next_cursor":)";
  const size_t at = page->rfind(kMember);
  if (at != std::string::npos && (*page)[at + kMember.size()] == '"')
    page->insert(at + kMember.size() + 1, CursorMark(generation));
}

HttpResponse Emptied(std::string_view path) {
  return ProblemAt(ApiCode::kCursorExpired, path,
                   "the sandbox was emptied after this cursor was issued. Start again without a cursor");
}

/// Events, an export or a period's report, for as long as the sandbox has the books with which they began.
class SandboxStream : public BodyStream {
 public:
  enum class Comment : uint8_t { kNone, kFirst };  // that says that it is of a sandbox
  SandboxStream(ApiContext& context, Comment comment, std::string ledger, uint64_t generation,
                std::shared_ptr<BodyStream> stream)
      : context_(context),
        comment_(comment),
        ledger_(std::move(ledger)),
        generation_(generation),
        stream_(std::move(stream)) {}

  bool whole() const override { return !cut_ && stream_->whole(); }
  bool is_endless() const override { return stream_->is_endless(); }
  void Rest() override { stream_->Rest(); }

  Task<std::optional<std::string>> Next() override {
    if (cut_) co_return std::nullopt;
    std::optional<std::string> piece = co_await stream_->Next();
    if (!piece.has_value()) co_return std::nullopt;
    const Deadline deadline = context_.node.DefaultDeadline();
    const absl::StatusOr<bool> known = co_await context_.ledgers.Exists(ledger_, deadline);
    cut_ = !known.ok() || context_.ledgers.Generation(ledger_) != generation_;
    if (cut_) co_return std::nullopt;
    co_return Marked(*std::move(piece));
  }

 private:
  std::string Marked(std::string piece) {
    if (is_endless()) {
      // No line of an event's data begins so.
      const std::string marked = absl::StrCat("\nid: ", CursorMark(generation_));
      return absl::StrReplaceAll("\n" + piece, {{"\nid: ", marked}}).substr(1);
    }
    if (std::exchange(comment_, Comment::kNone) == Comment::kNone) return piece;
    return audit::MarkedAsSandbox(std::move(piece));
  }

  ApiContext& context_;
  Comment comment_;
  const std::string ledger_;
  const uint64_t generation_;
  const std::shared_ptr<BodyStream> stream_;
  bool cut_ = false;
};

HttpResponse WrongOutcome(const Call& call, std::string_view reason) {
  return RenderFieldErrors(
      {{ApiCode::kInvalidField, FieldPlace::kHeader, "Sandbox-Outcome", std::string(reason)}}, call.path);
}

/// The answer where the request is all that there is to do, or cannot be met.
std::optional<HttpResponse> AnswerAtOnce(const Call& call, const SandboxOutcome& request) {
  constexpr std::string_view kAsked =
      "error simulated by the Sandbox-Outcome header; this attempt had no effect. Retry the request";
  if (request.kind == Kind::kUnavailable)
    return ProblemAt(ApiCode::kUnavailable, call.path, std::string(kAsked));
  if (request.kind == Kind::kOverloaded)
    return ProblemAt(ApiCode::kOverloaded, call.path, std::string(kAsked));
  if (request.kind == Kind::kLate || request == SandboxOutcome{}) return std::nullopt;
  const RouteId route = call.route;
  const bool pays = route == RouteId::kPostTransfer || route == RouteId::kPostTransaction ||
                    route == RouteId::kPostTransfers;
  const bool follows_up = call.spec->handler == PostFollowUp && request == SandboxOutcome{Kind::kInDoubt};
  if (!call.dry_run && (pays || follows_up)) return std::nullopt;
  return WrongOutcome(
      call,
      "is not supported for this request. Every request supports unavailable, overloaded and "
      "late. Except in a dry run, a single capture, void or refund also supports in_doubt, and new "
      "transfers, transactions and batches of transfers support all outcomes");
}

Task<void> Linger(ApiContext& context, int64_t until_us) {
  while (context.background != nullptr && !context.draining.load(std::memory_order_relaxed)) {
    const int64_t left_us = until_us - context.clock.MonotonicMicros();
    if (left_us <= 0) break;
    Answer<bool> rested(context.queue);
    context.background->WakeAfter(std::min(left_us, kLateSliceUs), rested.Callback());
    const std::optional<bool> woken = co_await rested;
    if (!woken.has_value()) break;
  }
}

Task<HttpResponse> HandleUsually(ApiContext& context, Call call) {
  const Handler handler = IsSupervised(call) ? Supervise : call.spec->handler;
  return handler(context, std::move(call));
}

Task<HttpResponse> HandleInBooks(ApiContext& context, Call call, uint64_t generation) {
  const std::optional<SandboxOutcome> request =
      call.sandbox_outcome.empty() ? SandboxOutcome{} : ParseSandboxOutcome(call.sandbox_outcome);
  if (!request.has_value()) co_return WrongOutcome(call, kSandboxOutcomeForms);
  if (std::optional<HttpResponse> answer = AnswerAtOnce(call, *request)) co_return *std::move(answer);
  const bool lists = HasCursorOfBooks(call.route);
  if (lists && !UnmarkCursors(generation, &call)) co_return Emptied(call.path);
  const int64_t due_us = context.clock.MonotonicMicros() + 1000 * request->late_ms;
  const std::string ledger = call.ledger;
  const std::string path = call.path;
  const RouteId route = call.route;
  HttpResponse response = co_await HandleUsually(context, std::move(call));
  if (response.stream != nullptr) {
    // A period's report is signed JSON. CSV and NDJSON have no comments, so their rows have a field instead.
    const bool has_comments = route == RouteId::kExport && (response.content_type.starts_with("text/plain") ||
                                                            response.content_type == "application/xml");
    const auto comment = has_comments ? SandboxStream::Comment::kFirst : SandboxStream::Comment::kNone;
    response.stream =
        std::make_shared<SandboxStream>(context, comment, ledger, generation, std::move(response.stream));
  } else if (lists) {
    MarkNextCursor(generation, &response.body);
  }
  if (route == RouteId::kListEvents && response.stream == nullptr && response.status == 200) {
    // It may have waited for events while the sandbox was emptied.
    const Deadline deadline = context.node.DefaultDeadline();
    const absl::StatusOr<bool> known = co_await context.ledgers.Exists(ledger, deadline);
    if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, path);
    if (context.ledgers.Generation(ledger) != generation) co_return Emptied(path);
  }
  co_await Linger(context, due_us);
  co_return response;
}

}  // namespace

bool IsForSandboxesOnly(const Permit& permit) {
  return permit.principal != nullptr && permit.principal->sandboxes_only;
}

void MarkAsSandbox(HttpResponse* response) { response->AddHeader("Sandbox", "true"); }

std::optional<HttpResponse> RefuseStagedOutcome(const Call& call) {
  const SandboxOutcome request = ParseSandboxOutcome(call.sandbox_outcome).value_or(SandboxOutcome{});
  if (!request.refusal.has_value() && request.kind != Kind::kInDoubtAborted) return std::nullopt;
  return WrongOutcome(call,
                      "is not supported for a transaction with sources, names or shares, which supports "
                      "unavailable, overloaded, late and in_doubt");
}

bool MayBeOfSandbox(const Call& call) {
  return !call.sandbox_outcome.empty() || call.ledger.starts_with(kSandboxPrefix);
}

Task<HttpResponse> InSandbox(ApiContext& context, Call call) {
  const uint64_t generation = context.ledgers.Generation(call.ledger);  // `Handle` has just read it
  if (generation != 0) {
    HttpResponse response = co_await HandleInBooks(context, std::move(call), generation);
    MarkAsSandbox(&response);
    co_return response;
  }
  if (!call.ledger.empty() && IsForSandboxesOnly(call.permit))
    co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  if (!call.sandbox_outcome.empty())
    co_return WrongOutcome(call,
                           "is only allowed in requests to a sandbox ledger; the request was not processed");
  HttpResponse response = co_await HandleUsually(context, std::move(call));
  co_return response;
}

}  // namespace paxledger
