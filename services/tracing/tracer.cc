#include "services/tracing/tracer.h"

#include <algorithm>
#include <atomic>
#include <iterator>
#include <mutex>
#include <optional>
#include <random>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/log.h"
#include "services/http_client/outbound.h"
#include "services/tracing/request_lines.h"
#include "services/tracing/spans.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
// Of the sampled, and as many of the slow and the failed, so that neither crowds out the other.
constexpr uint32_t kTracesPerSecond = 25;
constexpr uint32_t kLinesPerSecond = 10;
constexpr size_t kSpansMax = 2048;
constexpr size_t kReasonBytesMax = 200;
constexpr int64_t kPauseMaxUs = 32 * kSecondUs;
constexpr int64_t kSendTimeoutUs = 10 * kSecondUs;

/// Counts within each second of the clock.
struct Allowance {
  int64_t second = -1;
  uint32_t taken = 0;

  /// Which one of its second this is, from 1.
  uint32_t Take(int64_t now_us) {
    if (std::exchange(second, now_us / kSecondUs) != now_us / kSecondUs) taken = 0;
    return ++taken;
  }
};

/// The spans that the collector has not got. A request that is under way may outlive the tracer, and keeps this.
struct Backlog {
  explicit Backlog(Metrics& metrics)
      : sent(metrics.counter(R"(paxledger_spans_total{end="sent"})")),
        dropped(metrics.counter(R"(paxledger_spans_total{end="dropped"})")),
        refused(metrics.counter(R"(paxledger_spans_total{end="refused"})")) {}

  void Add(std::vector<std::string> more) {
    const std::lock_guard lock(mutex);
    if (spans.size() + more.size() > kSpansMax) return dropped.Add(more.size());
    std::ranges::move(more, std::back_inserter(spans));
  }

  void Settle(const OutboundAnswer& answer) {
    const int status = answer.status;
    const bool taken = status >= 200 && status < 300;
    // As the protocol has it; what is refused otherwise would be refused again.
    const bool again = status == 0 || status == 429 || (status >= 502 && status <= 504);
    const std::lock_guard lock(mutex);
    if (!taken && !failing && answer.failure != OutboundFailure::kStopped) {
      Log(LogLevel::kWarn, "trace", "cannot export spans to the collector")
          .With("status", status)
          .With("failure", FailureName(answer.failure));
    }
    failing = !taken;
    const size_t count = std::exchange(under_way, 0);
    const int64_t asked_us =
        std::clamp<int64_t>(answer.retry_after_s, 0, kPauseMaxUs / kSecondUs) * kSecondUs;
    pause_us = again ? std::clamp(2 * pause_us, asked_us, kPauseMaxUs) : kSecondUs;
    if (again) return;
    const RejectedSpans rejected = taken ? ReadRejectedSpans(answer.body) : RejectedSpans{count};
    const uint64_t lost = std::min<uint64_t>(rejected.count, count);
    if (taken && lost > 0 && !rejecting) {
      Log(LogLevel::kWarn, "trace", "the collector rejected some spans")
          .With("spans", lost)
          .With("why", rejected.message.substr(0, kReasonBytesMax));
    }
    rejecting = lost > 0;
    refused.Add(lost);
    sent.Add(count - lost);
    spans.erase(spans.begin(), spans.begin() + static_cast<std::ptrdiff_t>(count));
  }

  Counter& sent;
  Counter& dropped;
  Counter& refused;
  std::mutex mutex;  // guards the rest
  std::vector<std::string> spans;
  size_t under_way = 0;  // the first so many
  std::optional<int64_t> sent_at_us;
  int64_t pause_us = kSecondUs;
  bool failing = false;
  bool rejecting = false;
};

uint64_t MachineSeed() {
  std::random_device device;
  return uint64_t{device()} << 32 | device();
}

}  // namespace

class Tracer::Parts {
 public:
  Parts(TracerOptions options, Outbound& outbound, Clock& clock, Metrics& metrics)
      : options_(std::move(options)),
        outbound_(outbound),
        clock_(clock),
        passed_over_(metrics.counter("paxledger_traces_passed_over_total")),
        backlog_(std::make_shared<Backlog>(metrics)) {}

  Trace Begin(std::string_view traceparent, std::string_view tracestate) {
    Trace trace;
    trace.clock = &clock_;
    trace.began_us = clock_.MonotonicMicros();
    trace.exports = !options_.endpoint.empty();
    const std::optional<TraceParent> given = TraceParent::Parse(traceparent);
    trace.own = given.value_or(TraceParent{});
    if (!trace.exports) return trace;
    if (given.has_value() && !tracestate.empty()) trace.tracestate = CleanTracestate(tracestate);
    const uint64_t number = begun_.fetch_add(1, std::memory_order_relaxed);
    if (!given.has_value()) trace.own = {MixedId(high_seed_ + number), MixedId(low_seed_ + number)};
    trace.parent_span = std::exchange(trace.own.span, MixedId(span_seed_ + number));
    // By a hash, so that a client whose requests repeat in a pattern is not seen from one side only.
    const bool drawn = options_.one_in != 0 && (trace.own.span >> 1) % options_.one_in == 0;
    trace.own.flags = trace.own.sampled() || drawn ? 1 : 0;
    return trace;
  }

  void End(const Trace& trace, const RequestEnd& end) {
    const int64_t now_us = clock_.MonotonicMicros();
    const std::string_view why = WhyKept(trace, end, now_us);
    if (why.empty()) return;
    uint32_t place = 0;
    {
      const std::lock_guard lock(mutex_);
      place = (why == kSampled ? sampled_ : troubled_).Take(now_us);
    }
    if (place > kTracesPerSecond) return passed_over_.Add();
    if (trace.exports) backlog_->Add(RenderSpans(trace, end, {now_us, clock_.WallMicros()}));
    if (place > kLinesPerSecond) return;
    RequestLine line{std::string(why),
                     std::string(end.request_id),
                     trace.own.span == 0 ? std::string() : trace.own.trace_id(),
                     options_.node,
                     std::string(end.key),
                     absl::StrCat(ToAbsl(end.method), " ", ToAbsl(end.route)),
                     trace.transaction,
                     ShardsText(trace.shards),
                     static_cast<uint16_t>(end.status),
                     static_cast<uint64_t>(now_us - trace.began_us)};
    LogRequest(line);
    const std::lock_guard lock(mutex_);
    if (untold_.size() < kRequestLinesMax) untold_.push_back(std::move(line));
  }

  std::string Flush() {
    Send();
    const std::lock_guard lock(mutex_);
    return untold_.empty() ? std::string() : EncodeRequestLines(std::exchange(untold_, {}));
  }

 private:
  static constexpr std::string_view kSampled = "sampled";

  /// Empty: it is not.
  static std::string_view WhyKept(const Trace& trace, const RequestEnd& end, int64_t now_us) {
    // Probes fail by design, and strangers shall not fill logs.
    if (!end.route.starts_with("/v1/") || end.key.empty() || end.status == 401) return "";
    if (end.status >= 500 || trace.in_doubt) return "failed";
    const bool waits_by_design = end.route.ends_with("/events");
    if (now_us - trace.began_us > Trace::kSlowUs && !waits_by_design) return "slow";
    return trace.exports && trace.own.sampled() ? kSampled : "";
  }

  void Send() {
    OutboundRequest request;
    {
      Backlog& backlog = *backlog_;
      const std::lock_guard lock(backlog.mutex);
      if (backlog.spans.empty() || backlog.under_way > 0) return;
      const int64_t now_us = clock_.MonotonicMicros();
      if (backlog.sent_at_us.has_value() && now_us < *backlog.sent_at_us + backlog.pause_us) return;
      backlog.sent_at_us = now_us;
      backlog.under_way = backlog.spans.size();
      request.body = RenderExport(options_, backlog.spans);
    }
    request.method = "POST";
    request.url = options_.endpoint;
    request.headers = "Content-Type: application/json\r\n" + options_.headers;
    request.reach = Reach::kOperators;
    request.ca_file = options_.ca_file;
    request.timeout_us = kSendTimeoutUs;
    outbound_.Send(std::move(request),
                   [backlog = backlog_](const OutboundAnswer& answer) { backlog->Settle(answer); });
  }

  const TracerOptions options_;
  Outbound& outbound_;
  Clock& clock_;
  Counter& passed_over_;
  const std::shared_ptr<Backlog> backlog_;
  const uint64_t high_seed_ = MachineSeed();
  const uint64_t low_seed_ = MachineSeed();
  const uint64_t span_seed_ = MachineSeed();
  std::atomic<uint64_t> begun_ = 0;
  std::mutex mutex_;  // guards the rest
  Allowance sampled_;
  Allowance troubled_;
  std::vector<RequestLine> untold_;
};

Tracer::Tracer(TracerOptions options, Outbound& outbound, Clock& clock, Metrics& metrics)
    : parts_(std::make_unique<Parts>(std::move(options), outbound, clock, metrics)) {}
Tracer::~Tracer() = default;

Trace Tracer::Begin(std::string_view traceparent, std::string_view tracestate) {
  return parts_->Begin(traceparent, tracestate);
}
void Tracer::End(const Trace& trace, const RequestEnd& end) { parts_->End(trace, end); }
std::string Tracer::Flush() { return parts_->Flush(); }

bool LogRequestsOfNeighbour(std::string_view news) {
  const std::optional<std::vector<RequestLine>> lines = DecodeRequestLines(news);
  if (!lines.has_value()) return false;
  for (const RequestLine& line : *lines) LogRequest(line);
  return true;
}

}  // namespace paxledger
