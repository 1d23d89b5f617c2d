#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/metrics/metrics.h"
#include "cluster/limits.h"

namespace paxledger {

/// One of alerts.yaml.
struct AlertRule {
  std::string_view name;
  std::string_view severity;
  std::string_view summary;
  std::string_view metric;
  int sign = 0;  // of the metric less the bound, while it holds
  int64_t bound = 0;
  int64_t for_s = 0;
};
std::span<const AlertRule> AlertRules();

struct OpenAlert {
  const AlertRule* rule = nullptr;
  int64_t since_us = 0;
  int64_t value = 0;
  bool firing = false;  // it has held for as long as its rule asks
};

/// Requests that move money, each by itself.
struct PaymentFigures {
  uint64_t answered = 0;
  uint64_t over_100_ms = 0;
  uint64_t over_1_s = 0;
  uint64_t failed = 0;
  uint64_t unknown = 0;  // of the failed ones
  std::array<uint64_t, DurationHistogram::kBoundsUs.size() + 1> by_duration{};

  /// The least bound of a bucket within which so many percent were answered; 0: none was.
  int64_t WithinUs(uint64_t percent) const;
};

struct MinuteFigures {
  int64_t from_us = 0;
  PaymentFigures payments{};
  uint64_t transactions = 0;  // those of batches too
  int64_t seconds = 0;        // in which it was looked at
  int64_t seconds_without_quorum = 0;
  int64_t lag_entries = 0;      // the most
  int64_t disk_free_bytes = 0;  // at its end
};

struct BackupReport {
  int64_t complete_at_us = 0;  // all that was confirmed before is in it
  int64_t told_at_us = 0;
  std::string trouble{};
  bool history_changed = false;  // the cluster no longer has entries that this writer copied
};

/// What a node says of itself to whoever has no Prometheus: open alerts, a day of figures, what backup writers told it. In memory: a restart
/// begins anew.
/// Borrows: the metrics, to which it adds what follows from others.
/// Threads: any.
/// Units:   microseconds of the wall clock.
class Monitor {
 public:
  static constexpr size_t kMinutesKept = 1440;

  explicit Monitor(Metrics& metrics) : metrics_(metrics) {}

  /// Once a second.
  void Look(int64_t now_us);
  /// Of more than limits::kBackupWritersMax the one that was silent for longest is forgotten.
  void NoteBackup(const std::string& writer, BackupReport report);

  std::vector<OpenAlert> alerts() const;
  /// Oldest first; the last is not over yet.
  std::deque<MinuteFigures> minutes() const;
  std::map<std::string, BackupReport> backups() const;

 private:
  void Count(int64_t now_us);
  void Derive(int64_t now_us);
  void ForecastDisk(int64_t now_us);
  void DeriveBackup(int64_t now_us);
  void DeriveArchive(int64_t now_us);
  void Judge(int64_t now_us);
  int64_t Sum(std::string_view metric) const;

  Metrics& metrics_;
  mutable std::mutex mutex_;
  std::deque<PaymentFigures> totals_{PaymentFigures{}};  // at the last looks
  uint64_t transactions_ = 0;
  int64_t archive_failures_ = 0;
  int64_t archive_failing_until_us_ = 0;
  std::deque<MinuteFigures> minutes_;
  std::vector<OpenAlert> alerts_;
  std::map<std::string, BackupReport> backups_;
  struct DiskSample {
    int64_t at_us = 0;
    int64_t free_bytes = 0;
  };
  std::deque<DiskSample> disk_samples_;  // of the last day, oldest first
  int64_t looks_ = 0;
};

}  // namespace paxledger
