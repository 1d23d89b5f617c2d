#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <vector>

namespace paxledger {

/// A number that only grows.
class Counter {
 public:
  void Add(uint64_t n = 1) { value_.fetch_add(n, std::memory_order_relaxed); }
  uint64_t value() const { return value_.load(std::memory_order_relaxed); }

 private:
  std::atomic<uint64_t> value_{0};
};

/// A number that goes up and down.
class Gauge {
 public:
  void Set(int64_t v) { value_.store(v, std::memory_order_relaxed); }
  void Add(int64_t n) { value_.fetch_add(n, std::memory_order_relaxed); }
  int64_t value() const { return value_.load(std::memory_order_relaxed); }

 private:
  std::atomic<int64_t> value_{0};
};

/// Counts of durations in buckets of powers of two, from 64 us to 8.4 s.
class LatencyHistogram {
 public:
  static constexpr int kBuckets = 18;
  /// Upper bound of bucket `i` in microseconds.
  static constexpr int64_t BoundMicros(int i) { return int64_t{64} << i; }
  void Record(int64_t micros);
  uint64_t bucket(int i) const { return buckets_[i].load(std::memory_order_relaxed); }
  uint64_t count() const { return count_.load(std::memory_order_relaxed); }
  uint64_t sum_micros() const { return sum_.load(std::memory_order_relaxed); }

 private:
  std::atomic<uint64_t> buckets_[kBuckets]{};
  std::atomic<uint64_t> count_{0};
  std::atomic<uint64_t> sum_{0};
};

/// Counts of durations in buckets of 1, 2.5 and 5 of each decade, so that "within 100 ms" and "within 1 s" can be read off.
class DurationHistogram {
 public:
  static constexpr std::array<int64_t, 16> kBoundsUs = {
      100,    250,     500,     1'000,   2'500,     5'000,     10'000,    25'000,
      50'000, 100'000, 250'000, 500'000, 1'000'000, 2'500'000, 5'000'000, 10'000'000};
  void Record(int64_t micros);
  /// Of the buckets whose bound is above `bound_us`.
  uint64_t Above(int64_t bound_us) const;
  uint64_t count() const { return Above(0); }
  /// The one after the last bound has the rest.
  uint64_t bucket(size_t i) const { return buckets_[i].value(); }
  uint64_t sum_micros() const { return sum_.value(); }

 private:
  std::array<Counter, kBoundsUs.size() + 1> buckets_;
  Counter sum_;
};

/// The metrics of one node, named as Prometheus names them. Metrics live as long as the registry.
/// Threads: any.
class Metrics {
 public:
  /// `name` may carry labels: `paxledger_requests_total{code="201"}`. The same name gives the same metric.
  Counter& counter(std::string_view name);
  Gauge& gauge(std::string_view name);
  LatencyHistogram& latency(std::string_view name);
  /// `name` carries labels.
  DurationHistogram& durations(std::string_view name);
  /// Of each series of the counter or gauge with this name.
  std::vector<int64_t> Values(std::string_view family) const;
  /// The Prometheus text format, version 0.0.4, with the help texts of metric_catalog.h.
  std::string Render() const;

 private:
  mutable std::mutex mutex_;
  std::map<std::string, std::unique_ptr<Counter>, std::less<>> counters_;
  std::map<std::string, std::unique_ptr<Gauge>, std::less<>> gauges_;
  std::map<std::string, std::unique_ptr<LatencyHistogram>, std::less<>> latencies_;
  std::map<std::string, std::unique_ptr<DurationHistogram>, std::less<>> durations_;
};

}  // namespace paxledger
