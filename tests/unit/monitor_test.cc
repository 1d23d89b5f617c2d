#include "api/monitor/monitor.h"

#include <gtest/gtest.h>

#include "base/metric_catalog.h"

namespace paxledger {
namespace {

constexpr int64_t kSecond = 1'000'000;

TEST(Monitor, EachRuleNamesAMetric) {
  ASSERT_FALSE(AlertRules().empty());
  for (const AlertRule& rule : AlertRules()) EXPECT_NE(FindMetric(rule.metric), nullptr) << rule.name;
}

TEST(Monitor, AnAlertFiresOnceItHasHeldWithoutABreak) {
  Metrics metrics;
  Monitor monitor(metrics);
  const auto look = [&](int64_t at_s, int64_t quorum) -> std::string {
    metrics.gauge("paxledger_quorum").Set(quorum);
    monitor.Look(at_s * kSecond);
    return monitor.alerts().empty() ? "none" : monitor.alerts()[0].firing ? "firing" : "pending";
  };
  EXPECT_EQ(look(0, 0), "pending");
  EXPECT_EQ(look(5, 1), "none");
  EXPECT_EQ(look(10, 0), "pending");
  EXPECT_EQ(look(20, 0), "firing");
}

TEST(Monitor, KeepsADayByMinutes) {
  Metrics metrics;
  Monitor monitor(metrics);
  for (int64_t minute = 0; minute < 1500; ++minute) {
    for (int64_t took_us : {100'000, 100'001, 1'000'001, 99'000'000})
      metrics.durations(R"(paxledger_request_seconds{class="payment"})").Record(took_us);
    metrics.counter("paxledger_requests_unknown_total").Add();
    monitor.Look(minute * 60 * kSecond);
  }
  const MinuteFigures oldest = monitor.minutes().front();
  EXPECT_EQ(oldest.from_us, 3600 * kSecond);
  EXPECT_EQ(oldest.payments.answered, 4U);
  EXPECT_EQ(oldest.payments.over_100_ms, 3U);
  EXPECT_EQ(oldest.payments.over_1_s, 2U);
  EXPECT_EQ(oldest.payments.WithinUs(50), 250'000);
  EXPECT_EQ(oldest.payments.WithinUs(99), 60 * kSecond);
  EXPECT_EQ(PaymentFigures().WithinUs(50), 0);
  EXPECT_EQ(oldest.payments.unknown, 1U);
  EXPECT_EQ(oldest.seconds, 1);
  EXPECT_EQ(metrics.gauge("paxledger_payments_bad_permille").value(), 750);
}

}  // namespace
}  // namespace paxledger
