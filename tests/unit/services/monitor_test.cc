#include "services/alerts/monitor.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "base/metrics/metric_catalog.h"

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

bool Fires(const Monitor& monitor, std::string_view name) {
  return std::ranges::any_of(
      monitor.alerts(), [name](const OpenAlert& alert) { return alert.rule->name == name && alert.firing; });
}

TEST(Monitor, ANodeThatNoBackupWriterReportsToRaisesAnAlert) {
  Metrics metrics;
  Monitor monitor(metrics);
  int64_t at_s = 0;
  for (; at_s < 300; ++at_s) monitor.Look(at_s * kSecond);
  EXPECT_FALSE(Fires(monitor, "BackupMissing"));
  for (; at_s < 340; ++at_s) monitor.Look(at_s * kSecond);
  EXPECT_TRUE(Fires(monitor, "BackupMissing"));
  monitor.NoteBackup("vault", {at_s * kSecond, at_s * kSecond});
  monitor.Look(at_s * kSecond);
  EXPECT_TRUE(monitor.alerts().empty());
}

TEST(Monitor, AHealthyWriterDoesNotHideAChangedHistory) {
  Metrics metrics;
  Monitor monitor(metrics);
  monitor.NoteBackup("first", {0, kSecond, "", true});
  monitor.NoteBackup("second", {kSecond, kSecond});
  monitor.Look(kSecond);
  EXPECT_TRUE(Fires(monitor, "BackupHistoryChanged"));
  monitor.NoteBackup("first", {kSecond, kSecond});
  monitor.Look(2 * kSecond);
  EXPECT_FALSE(Fires(monitor, "BackupHistoryChanged"));
}

TEST(Monitor, WarnsTwoWeeksBeforeALargeDiskIsFull) {
  constexpr int64_t kGib = int64_t{1} << 30;
  Metrics metrics;
  Monitor monitor(metrics);
  metrics.gauge("paxledger_disk_min_free_bytes").Set(kGib / 2);
  int64_t minute = 0;
  int64_t free_bytes = 2000 * kGib;
  const auto use_100_gib_a_day = [&](int64_t hours) {
    for (const int64_t end = minute + 60 * hours; minute < end; ++minute) {
      free_bytes -= 100 * kGib / 1440;
      metrics.gauge("paxledger_disk_free_bytes").Set(free_bytes);
      monitor.Look(minute * 60 * kSecond);
    }
  };
  use_100_gib_a_day(108);
  EXPECT_EQ(metrics.gauge("paxledger_disk_days_left").value(), 15);
  EXPECT_FALSE(Fires(monitor, "DiskLow"));
  use_100_gib_a_day(48);
  EXPECT_EQ(metrics.gauge("paxledger_disk_days_left").value(), 13);
  EXPECT_TRUE(Fires(monitor, "DiskLow"));
  EXPECT_FALSE(Fires(monitor, "DiskAlmostFull"));
  free_bytes += 2000 * kGib;
  use_100_gib_a_day(1);
  EXPECT_FALSE(Fires(monitor, "DiskLow"));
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
