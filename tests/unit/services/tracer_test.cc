#include "services/tracing/tracer.h"

#include <gtest/gtest.h>

#include <memory>
#include <utility>
#include <vector>

#include "base/json/json_document.h"
#include "base/log.h"
#include "services/http_client/outbound.h"
#include "services/tracing/collector_headers.h"
#include "services/tracing/request_lines.h"
#include "txn/context/write_requests.h"

namespace paxledger {
namespace {

constexpr char kSampled[] = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
constexpr int64_t kSecond = 1'000'000;

struct HandClock : Clock {
  int64_t WallMicros() override { return now_us + 1000 * kSecond; }
  int64_t MonotonicMicros() override { return now_us; }
  int64_t now_us = kSecond;
};

struct HeldOutbound : Outbound {
  void Send(OutboundRequest request, absl::AnyInvocable<void(OutboundAnswer)> then) override {
    bodies.push_back(std::move(request.body));
    done = std::move(then);
  }
  absl::Status CheckUrl(std::string_view) const override { return absl::OkStatus(); }
  std::vector<std::string> bodies;
  absl::AnyInvocable<void(OutboundAnswer)> done;
};

class Tracing : public testing::Test {
 protected:
  Tracing() { SetLogLevel(LogLevel::kError); }
  void Start(std::string endpoint, uint32_t one_in) {
    tracer_ = std::make_unique<Tracer>(TracerOptions{std::move(endpoint), "", "dc1", "dc1", one_in},
                                       outbound_, clock_, metrics_);
  }
  void Serve(std::string_view traceparent, int status = 201, int64_t took_us = 0,
             std::string_view route = "/v1/ledgers", std::string_view key = "shop") {
    const Trace trace = tracer_->Begin(traceparent);
    clock_.now_us += took_us;
    tracer_->End(trace, {"POST", route, "request-1", status, key});
  }
  std::vector<RequestLine> Told() {
    return DecodeRequestLines(tracer_->Flush()).value_or(std::vector<RequestLine>{});
  }
  uint64_t Spans(const std::string& end) {
    return metrics_.counter("paxledger_spans_total{end=\"" + end + "\"}").value();
  }

  HandClock clock_;
  Metrics metrics_;
  HeldOutbound outbound_;
  std::unique_ptr<Tracer> tracer_;
};

TEST(TraceParent, IgnoresWhatTheStandardSaysTo) {
  const std::string good = kSampled;
  EXPECT_EQ(TraceParent::Parse(good).value_or(TraceParent{}).Text(), good);
  EXPECT_EQ(TraceParent::Parse("cc" + good.substr(2) + "-more"), TraceParent::Parse(good));
  for (const std::string& bad :
       {good + "-more", "ff" + good.substr(2), "cc" + good.substr(2) + "x", good.substr(1),
        "00-4BF" + good.substr(6), "00-" + std::string(32, '0') + good.substr(35),
        good.substr(0, 36) + std::string(16, '0') + "-01"})
    EXPECT_FALSE(TraceParent::Parse(bad).has_value()) << bad;
}

TEST_F(Tracing, WithoutACollectorOnlyTroubleIsTold) {
  Start("", 1);
  EXPECT_EQ(tracer_->Begin(kSampled).traceparent(), kSampled);
  EXPECT_EQ(tracer_->Begin("").traceparent(), "");
  Serve(kSampled);
  Serve("", 503, 0, "/readyz");
  Serve("", 503, 0, "/v1/ledgers", "");
  Serve("", 200, 5 * kSecond, "/v1/ledgers/{ledger}/events");
  EXPECT_TRUE(Told().empty());
  Serve("", 503);
  Serve("", 201, 2 * kSecond);
  const std::vector<RequestLine> told = Told();
  ASSERT_EQ(told.size(), 2U);
  EXPECT_EQ(told[0].why, "failed");
  EXPECT_EQ(told[1], (RequestLine{"slow", "request-1", "", "dc1", "shop", "POST /v1/ledgers", "", "", 201,
                                  2 * kSecond}));
  EXPECT_TRUE(outbound_.bodies.empty());
}

TEST_F(Tracing, SpansThatTheCollectorRejectsDoNotCountAsSent) {
  Start("http://collector.test/", 0);
  for (const char* count : {"2", "\"1\"", "99"}) {
    for (int i = 0; i < 5; ++i) Serve(kSampled);
    tracer_->Flush();
    outbound_.done(
        {.status = 200, .body = std::string(R"({"partialSuccess":{"rejectedSpans":)") + count + "}}"});
    clock_.now_us += kSecond;
  }
  EXPECT_EQ(Spans("refused"), 2U + 1U + 5U);
  EXPECT_EQ(Spans("sent"), 3U + 4U);
}

TEST_F(Tracing, KeepsATracestateOnlyWithAValidTraceparent) {
  Start("http://collector.test/", 0);
  EXPECT_EQ(tracer_->Begin(kSampled, " a=1 ,, b@c=x y").tracestate, "a=1,b@c=x y");
  EXPECT_EQ(tracer_->Begin("nonsense", "a=1").tracestate, "");
  for (const char* malformed : {"a", "=1", "a=", "a=1=2", "a=1,b=\xFF"})
    EXPECT_EQ(CleanTracestate(malformed), "") << malformed;
  const std::string member = "a=" + std::string(250, 'x');
  EXPECT_EQ(CleanTracestate(member + "," + member + "," + member + ",b=1"), member + "," + member);
}

TEST(CollectorHeaders, AcceptsFilesAsPeopleSaveThemAndKeepsSecretsOutOfErrors) {
  EXPECT_EQ(ParseCollectorHeaders("\xEF\xBB\xBF# vendor\r\n\r\nAuthorization:  Bearer a:b \r\nx-team :7")
                .value_or(""),
            "Authorization: Bearer a:b\r\nx-team: 7\r\n");
  for (const char* wrong : {"secret", "a b: secret", "Host: secret", "a: secret\rb: c", "secret:"}) {
    const absl::Status status = ParseCollectorHeaders(wrong).status();
    EXPECT_TRUE(absl::IsInvalidArgument(status)) << wrong;
    EXPECT_EQ(status.message().find("secret"), absl::string_view::npos);
  }
}

TEST_F(Tracing, DrawsAboutOneInSoMany) {
  Start("http://collector.test/", 100);
  int drawn = 0;
  for (int i = 0; i < 100'000; ++i) drawn += tracer_->Begin("").own.sampled() ? 1 : 0;
  EXPECT_NEAR(drawn, 1000, 250);  // eight deviations
}

TEST_F(Tracing, SampledRequestsLeaveRoomForFailedOnes) {
  Start("http://collector.test/", 0);
  for (int i = 0; i < 100; ++i) Serve(kSampled);
  for (int i = 0; i < 100; ++i) Serve("", 500);
  EXPECT_EQ(Told().size(), 20U);
  outbound_.done({200});
  EXPECT_EQ(Spans("sent"), 50U);
  EXPECT_EQ(metrics_.counter("paxledger_traces_passed_over_total").value(), 150U);
}

TEST_F(Tracing, AnOutageCostsSpansBeyondTheQueueAndFewRequests) {
  Start("http://collector.test/", 0);
  for (int second = 0; second < 100; ++second, clock_.now_us += kSecond) {
    for (int i = 0; i < 25; ++i) Serve(kSampled);
    tracer_->Flush();
    if (outbound_.done != nullptr) std::exchange(outbound_.done, nullptr)({0, OutboundFailure::kConnection});
  }
  EXPECT_EQ(Spans("dropped"), 2500U - 2048U);
  EXPECT_EQ(outbound_.bodies.size(), 7U);  // after 0, 2, 6, 14, 30, 62 and 94 s
  clock_.now_us += 32 * kSecond;
  tracer_->Flush();
  outbound_.done({200});
  EXPECT_EQ(Spans("sent"), 2048U);
}

TEST_F(Tracing, WhatTheCollectorCallsWrongIsNotSentAgain) {
  Start("http://collector.test/", 0);
  Serve(kSampled);
  tracer_->Flush();
  outbound_.done({400});
  clock_.now_us += 60 * kSecond;
  tracer_->Flush();
  EXPECT_EQ(outbound_.bodies.size(), 1U);
  EXPECT_EQ(Spans("refused"), 1U);
}

TEST_F(Tracing, ABlockedTryLastsUntilTheNext) {
  using enum TryTimes::Kind;
  Start("http://collector.test/", 0);
  Trace trace = tracer_->Begin(kSampled);
  NoteHandover(&trace);
  TransactionResult result;
  result.state = TransactionState::kCommitted;
  result.times = Boxed(TryTimes{kSecond + 10,
                                kSecond + 90,
                                ShardId{3},
                                {{kSecond + 10, 1, {}, kTry},
                                 {kSecond + 20, 1, ShardId{3}, kVote, 3},
                                 {kSecond + 30, 1, {}, kBlocked},
                                 {kSecond + 70, 2, {}, kTry}},
                                "pay-0"});
  clock_.now_us += 100;
  NoteTries(&trace, "pay-1", result);
  tracer_->End(trace, {"POST", "/v1/x", "request-1", 201, "shop"});
  tracer_->Flush();
  const std::string& body = outbound_.bodies.at(0);
  JsonDocument json;
  EXPECT_TRUE(json.Parse(body).ok()) << body;
  for (const char* part :
       {R"("blocked","kind":1,"startTimeUnixNano":"1001000030000","endTimeUnixNano":"1001000070000")",
        R"("try","kind":1,"startTimeUnixNano":"1001000070000","endTimeUnixNano":"1001000090000")",
        R"("vote","kind":1,"startTimeUnixNano":"1001000010000","endTimeUnixNano":"1001000020000")",
        R"({"key":"paxledger.blocked_by","value":{"stringValue":"pay-0"}})"})
    EXPECT_NE(body.find(part), std::string::npos) << part << " in " << body;
}

}  // namespace
}  // namespace paxledger
