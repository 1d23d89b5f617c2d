#include "services/tracing/spans.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "txn/shard/command.h"

namespace paxledger {
namespace {

constexpr int kKindInternal = 1;
constexpr int kKindServer = 2;

class Attributes {
 public:
  /// Left out where it is empty.
  Attributes& Text(std::string_view key, std::string_view text) {
    return text.empty() ? *this : Add(key, "stringValue", text);
  }
  Attributes& Number(std::string_view key, int64_t number) {
    return Add(key, "intValue", absl::StrCat(number));
  }
  std::string json() const { return absl::StrCat("[", items_, "]"); }

 private:
  Attributes& Add(std::string_view key, std::string_view type, std::string_view value) {
    if (!items_.empty()) items_.push_back(',');
    JsonFields to(&items_);
    JsonFields(to.Text("key", key).Value("value")).Text(type, value);
    return *this;
  }

  std::string items_;
};

std::string_view VoteName(VoteKind vote) {
  switch (vote) {
    case VoteKind::kPrepared:
      return "prepared";
    case VoteKind::kRefused:
      return "refused";
    case VoteKind::kBlocked:
      return "blocked";
    case VoteKind::kConflict:
      return "conflict";
    case VoteKind::kResolved:
      return "resolved";
    case VoteKind::kSuperseded:
      return "superseded";
    case VoteKind::kFinished:
      return "finished";
  }
  return "";
}

struct Span {
  std::string name;
  uint64_t parent = 0;
  int64_t from_us = 0;
  int64_t until_us = 0;
  Attributes attributes{};
  bool failed = false;
};

class SpanList {
 public:
  SpanList(const Trace& trace, EndTime at)
      : own_(trace.own), tracestate_(trace.tracestate), offset_us_(at.wall_us - at.monotonic_us) {}

  /// Gives its id. The first is the request's own.
  uint64_t Add(const Span& span) {
    const uint64_t id = spans_.empty() ? own_.span : MixedId(own_.span + spans_.size());
    const int kind = spans_.empty() ? kKindServer : kKindInternal;
    JsonFields to(&spans_.emplace_back());
    to.Text("traceId", own_.trace_id()).Text("spanId", SpanIdText(id)).TextIfAny("traceState", tracestate_);
    if (span.parent != 0) to.Text("parentSpanId", SpanIdText(span.parent));
    to.Text("name", span.name).Number("kind", kind);
    to.Text("startTimeUnixNano", Nanos(span.from_us));
    to.Text("endTimeUnixNano", Nanos(std::max(span.from_us, span.until_us)));
    to.Json("attributes", span.attributes.json());
    if (span.failed) to.Json("status", R"({"code":2})");
    return id;
  }
  std::vector<std::string> Take() { return std::move(spans_); }

 private:
  std::string Nanos(int64_t monotonic_us) const { return absl::StrCat(monotonic_us + offset_us_, "000"); }

  TraceParent own_;
  std::string_view tracestate_;
  int64_t offset_us_;
  std::vector<std::string> spans_;
};

void AddTries(const Trace& trace, SpanList& spans) {
  const TryTimes& times = *trace.times;
  uint64_t try_span = trace.own.span;
  int64_t try_us = times.began_us;
  for (auto step = times.steps.begin(); step != times.steps.end(); ++step) {
    const auto next = std::find_if(step + 1, times.steps.end(), [](const TryTimes::Step& later) {
      return later.kind != TryTimes::Kind::kVote;
    });
    Span span{"", trace.own.span, step->at_us, next == times.steps.end() ? times.answered_us : next->at_us};
    switch (step->kind) {
      case TryTimes::Kind::kTry:
        span.name = "try";
        span.attributes.Number("paxledger.attempt", step->attempt)
            .Number("paxledger.home", times.home.value)
            .Text("paxledger.shards", ShardsText(trace.shards));
        try_span = spans.Add(span);
        try_us = step->at_us;
        break;
      case TryTimes::Kind::kVote:
        span = Span{"vote", try_span, try_us, step->at_us};
        span.attributes.Number("paxledger.shard", step->shard.value)
            .Text("paxledger.vote", VoteName(static_cast<VoteKind>(step->vote)));
        spans.Add(span);
        break;
      case TryTimes::Kind::kBlocked:
        span.name = "blocked";
        span.attributes.Text("paxledger.blocked_by", times.blocker);
        spans.Add(span);
        break;
    }
  }
}

}  // namespace

std::vector<std::string> RenderSpans(const Trace& trace, const RequestEnd& end, EndTime at) {
  SpanList spans(trace, at);
  Span request{absl::StrCat(ToAbsl(end.method), " ", ToAbsl(end.route)), trace.parent_span, trace.began_us,
               at.monotonic_us};
  request.failed = end.status >= 500 || trace.in_doubt;
  request.attributes.Text("http.request.method", end.method)
      .Text("http.route", end.route)
      .Number("http.response.status_code", end.status)
      .Text("paxledger.request_id", end.request_id)
      .Text("paxledger.transaction_id", trace.transaction)
      .Text("paxledger.outcome", trace.outcome);
  if (trace.items > 0) request.attributes.Number("paxledger.items", static_cast<int64_t>(trace.items));
  const uint64_t own = spans.Add(request);
  const TryTimes& times = *trace.times;
  if (times.began_us == 0) return spans.Take();
  if (trace.handed_us != 0) spans.Add({"queue", own, trace.handed_us, times.began_us});
  AddTries(trace, spans);
  spans.Add({"answer", own, times.answered_us, at.monotonic_us});
  return spans.Take();
}

RejectedSpans ReadRejectedSpans(std::string_view response) {
  RejectedSpans rejected;
  JsonDocument document;
  if (!document.Parse(response).ok()) return rejected;
  const std::optional<JsonValue> partial = JsonMember(document.root(), "partialSuccess");
  if (!partial.has_value()) return rejected;
  // A 64-bit integer may be a number or a string.
  if (const std::optional<JsonValue> count = JsonMember(*partial, "rejectedSpans"))
    rejected.count = ParseUint64(count->text()).value_or(0);
  if (const std::optional<JsonValue> message = JsonMember(*partial, "errorMessage"))
    rejected.message = message->text();
  return rejected;
}

std::string RenderExport(const TracerOptions& options, std::span<const std::string> spans) {
  Attributes resource;
  resource.Text("service.name", "paxledger")
      .Text("service.instance.id", options.node)
      .Text("paxledger.data_centre", options.data_centre);
  std::string body = absl::StrCat(R"({"resourceSpans":[{"resource":{"attributes":)", resource.json(),
                                  R"(},"scopeSpans":[{"scope":{"name":"paxledger"},"spans":)");
  AppendJsonArray(&body, spans, [](const std::string& span, std::string* out) { out->append(span); });
  body.append("}]}]}");
  return body;
}

}  // namespace paxledger
