#include "services/alerts/monitor.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/time_zones.h"
#include "cluster/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kMinuteUs = 60 * kSecondUs;
constexpr size_t kLooksLately = 10;
constexpr int64_t kDiskSamplesApartUs = 10 * kMinuteUs;
constexpr size_t kDiskSamplesKept = 24 * 6 + 1;
constexpr int64_t kDiskDaysMax = 3650;

}  // namespace

int64_t PaymentFigures::WithinUs(uint64_t percent) const {
  const uint64_t all = std::accumulate(by_duration.begin(), by_duration.end(), uint64_t{0});
  if (all == 0) return 0;
  uint64_t within = 0;
  for (size_t i = 0; i < DurationHistogram::kBoundsUs.size(); ++i) {
    within += by_duration.at(i);
    if (100 * within >= percent * all) return DurationHistogram::kBoundsUs.at(i);
  }
  return limits::kRequestTimeoutMaxUs;
}

void Monitor::Look(int64_t now_us) {
  std::lock_guard lock(mutex_);
  Count(now_us);
  Derive(now_us);
  ForecastDisk(now_us);
  DeriveBackup(now_us);
  DeriveArchive(now_us);
  Judge(now_us);
}

int64_t Monitor::Sum(std::string_view metric) const {
  const std::vector<int64_t> values = metrics_.Values(metric);
  return std::accumulate(values.begin(), values.end(), int64_t{0});
}

void Monitor::Count(int64_t now_us) {
  const DurationHistogram& times = metrics_.durations(R"(paxledger_request_seconds{class="payment"})");
  const PaymentFigures before = totals_.back();
  PaymentFigures now{times.count(), times.Above(kSecondUs / 10), times.Above(kSecondUs),
                     metrics_.counter(R"(paxledger_requests_failed_total{class="payment"})").value(),
                     metrics_.counter("paxledger_requests_unknown_total").value()};
  for (size_t i = 0; i < now.by_duration.size(); ++i) now.by_duration.at(i) = times.bucket(i);
  if (totals_.size() > kLooksLately) totals_.pop_front();
  totals_.push_back(now);

  const int64_t from_us = now_us - now_us % kMinuteUs;
  if (minutes_.empty() || minutes_.back().from_us != from_us) minutes_.push_back({from_us});
  if (minutes_.size() > kMinutesKept) minutes_.pop_front();
  MinuteFigures& minute = minutes_.back();
  for (auto figure : {&PaymentFigures::answered, &PaymentFigures::over_100_ms, &PaymentFigures::over_1_s,
                      &PaymentFigures::failed, &PaymentFigures::unknown})
    minute.payments.*figure += now.*figure - before.*figure;
  for (size_t i = 0; i < now.by_duration.size(); ++i)
    minute.payments.by_duration.at(i) += now.by_duration.at(i) - before.by_duration.at(i);
  ++minute.seconds;
  const auto transactions = static_cast<uint64_t>(Sum("paxledger_transactions_total"));
  minute.transactions += transactions - std::exchange(transactions_, transactions);
  if (Sum("paxledger_quorum") == 0) ++minute.seconds_without_quorum;
  minute.lag_entries = std::max(minute.lag_entries, Sum("paxledger_lag_entries"));
  minute.disk_free_bytes = Sum("paxledger_disk_free_bytes");
}

void Monitor::Derive(int64_t now_us) {
  metrics_.gauge(R"(paxledger_tzdata_info{version=")" + TzdataVersion() + R"("})").Set(1);
  const auto lately = [this](auto figure) {
    return static_cast<int64_t>(totals_.back().*figure - totals_.front().*figure);
  };
  // Which failed ones were late too is not known, and none is to count twice.
  const int64_t bad = std::max(lately(&PaymentFigures::over_100_ms), lately(&PaymentFigures::failed));
  metrics_.gauge("paxledger_payments_bad_permille")
      .Set(1000 * bad / std::max<int64_t>(lately(&PaymentFigures::answered), 1));
  if (const int64_t reserve = Sum("paxledger_disk_min_free_bytes"); reserve > 0)
    metrics_.gauge("paxledger_disk_reserves_free").Set(Sum("paxledger_disk_free_bytes") / reserve);
  std::vector<int64_t> expiries = metrics_.Values("paxledger_certificate_expires_timestamp_seconds");
  std::erase(expiries, 0);
  if (!expiries.empty())
    metrics_.gauge("paxledger_certificate_left_seconds").Set(std::ranges::min(expiries) - now_us / kSecondUs);
}

void Monitor::DeriveArchive(int64_t now_us) {
  const std::vector<int64_t> failures = metrics_.Values("paxledger_archive_read_failures_total");
  if (failures.empty()) return;  // the node has no archive
  if (std::exchange(archive_failures_, failures.front()) != failures.front())
    archive_failing_until_us_ = now_us + kMinuteUs;
  metrics_.gauge("paxledger_archive_reads_failing").Set(now_us < archive_failing_until_us_ ? 1 : 0);
}

// A shorter history is not extrapolated to a day: the write-ahead log grows fast after every start.
void Monitor::ForecastDisk(int64_t now_us) {
  const int64_t free_bytes = Sum("paxledger_disk_free_bytes");
  if (free_bytes == 0 && disk_samples_.empty()) return;  // not measured yet
  if (disk_samples_.empty() || now_us - disk_samples_.back().at_us >= kDiskSamplesApartUs ||
      now_us < disk_samples_.back().at_us)
    disk_samples_.push_back({now_us, free_bytes});
  if (disk_samples_.size() > kDiskSamplesKept) disk_samples_.pop_front();
  // From the peak, so that the forecast starts again when the volume is enlarged.
  const int64_t used_bytes =
      std::ranges::max(disk_samples_, {}, &DiskSample::free_bytes).free_bytes - free_bytes;
  const int64_t usable_bytes = std::max<int64_t>(free_bytes - Sum("paxledger_disk_min_free_bytes"), 0);
  metrics_.gauge("paxledger_disk_days_left")
      .Set(std::min(usable_bytes / std::max<int64_t>(used_bytes, 1), kDiskDaysMax));
}

void Monitor::DeriveBackup(int64_t now_us) {
  // Counted in looks, which a step of the wall clock does not change.
  metrics_.gauge("paxledger_backup_unreported_seconds").Set(backups_.empty() ? ++looks_ : 0);
  if (backups_.empty()) return;
  int64_t newest_us = 0;
  bool history_changed = false;
  for (const auto& [writer, report] : backups_) {
    newest_us = std::max(newest_us, report.complete_at_us);
    history_changed = history_changed || report.history_changed;
  }
  metrics_.gauge("paxledger_backup_history_changed").Set(history_changed ? 1 : 0);
  metrics_.gauge("paxledger_backup_newest_age_seconds")
      .Set(std::max<int64_t>(now_us - newest_us, 0) / kSecondUs);
}

void Monitor::Judge(int64_t now_us) {
  const std::vector<OpenAlert> before = std::exchange(alerts_, {});
  for (const AlertRule& rule : AlertRules()) {
    for (int64_t value : metrics_.Values(rule.metric)) {
      if ((value <=> rule.bound) != (rule.sign <=> 0)) continue;
      const auto open = std::ranges::find(before, &rule, &OpenAlert::rule);
      const int64_t since_us = open == before.end() ? now_us : std::min(open->since_us, now_us);
      alerts_.push_back({&rule, since_us, value, now_us - since_us >= rule.for_s * kSecondUs});
      break;
    }
  }
}

void Monitor::NoteBackup(const std::string& writer, BackupReport report) {
  std::lock_guard lock(mutex_);
  backups_[writer] = std::move(report);
  if (backups_.size() > limits::kBackupWritersMax)
    backups_.erase(
        std::ranges::min_element(backups_, {}, [](const auto& one) { return one.second.told_at_us; }));
}

std::vector<OpenAlert> Monitor::alerts() const {
  std::lock_guard lock(mutex_);
  return alerts_;
}

std::deque<MinuteFigures> Monitor::minutes() const {
  std::lock_guard lock(mutex_);
  return minutes_;
}

std::map<std::string, BackupReport> Monitor::backups() const {
  std::lock_guard lock(mutex_);
  return backups_;
}

}  // namespace paxledger
