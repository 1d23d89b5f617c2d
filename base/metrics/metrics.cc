#include "base/metrics/metrics.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/metrics/metric_catalog.h"

namespace paxledger {
namespace {

template <class Map>
auto& Find(Map& map, std::string_view name) {
  auto it = map.find(name);
  if (it == map.end()) {
    it = map.emplace(std::string(name), std::make_unique<typename Map::mapped_type::element_type>()).first;
  }
  return *it->second;
}

std::string_view Family(std::string_view name) { return name.substr(0, name.find('{')); }

/// With all digits: a sum that is rounded to six stands still for minutes, and its rate with it.
std::string Seconds(uint64_t micros) {
  return absl::StrCat(micros / 1'000'000, ".", absl::Dec(micros % 1'000'000, absl::kZeroPad6));
}

void AppendType(std::string_view name, std::string_view type, std::string_view* last, std::string* out) {
  if (Family(name) == *last) return;
  *last = Family(name);
  if (const MetricSpec* spec = FindMetric(*last))
    absl::StrAppend(out, "# HELP ", ToAbsl(*last), " ", ToAbsl(spec->help), " [", ToAbsl(spec->unit), "]\n");
  absl::StrAppend(out, "# TYPE ", ToAbsl(*last), " ", ToAbsl(type), "\n");
}

void AppendDurations(std::string_view name, const DurationHistogram& histogram, std::string* out) {
  const absl::string_view family = ToAbsl(Family(name));
  const absl::string_view labels =
      ToAbsl(name.substr(family.size(), name.size() - family.size() - 1));  // left open
  const auto& bounds = DurationHistogram::kBoundsUs;
  uint64_t below = 0;
  for (size_t i = 0; i <= bounds.size(); ++i) {
    below += histogram.bucket(i);
    const std::string bound = i < bounds.size() ? absl::StrCat(static_cast<double>(bounds[i]) / 1e6) : "+Inf";
    absl::StrAppend(out, family, "_bucket", labels, ",le=\"", bound, "\"} ", below, "\n");
  }
  absl::StrAppend(out, family, "_sum", labels, "} ", Seconds(histogram.sum_micros()), "\n");
  absl::StrAppend(out, family, "_count", labels, "} ", below, "\n");
}

}  // namespace

void LatencyHistogram::Record(int64_t micros) {
  int i = 0;
  while (i < kBuckets - 1 && micros > BoundMicros(i)) ++i;
  buckets_[i].fetch_add(1, std::memory_order_relaxed);
  count_.fetch_add(1, std::memory_order_relaxed);
  sum_.fetch_add(static_cast<uint64_t>(micros < 0 ? 0 : micros), std::memory_order_relaxed);
}

void DurationHistogram::Record(int64_t micros) {
  buckets_[static_cast<size_t>(std::ranges::lower_bound(kBoundsUs, micros) - kBoundsUs.begin())].Add();
  sum_.Add(static_cast<uint64_t>(std::max<int64_t>(micros, 0)));
}

uint64_t DurationHistogram::Above(int64_t bound_us) const {
  uint64_t above = buckets_.back().value();
  for (size_t i = 0; i < kBoundsUs.size(); ++i) above += kBoundsUs[i] > bound_us ? bucket(i) : 0;
  return above;
}

Counter& Metrics::counter(std::string_view name) {
  std::lock_guard lock(mutex_);
  return Find(counters_, name);
}
Gauge& Metrics::gauge(std::string_view name) {
  std::lock_guard lock(mutex_);
  return Find(gauges_, name);
}
LatencyHistogram& Metrics::latency(std::string_view name) {
  std::lock_guard lock(mutex_);
  return Find(latencies_, name);
}
DurationHistogram& Metrics::durations(std::string_view name) {
  std::lock_guard lock(mutex_);
  return Find(durations_, name);
}

std::vector<int64_t> Metrics::Values(std::string_view family) const {
  std::lock_guard lock(mutex_);
  std::vector<int64_t> values;
  const auto gather = [&](const auto& series) {
    for (auto at = series.lower_bound(family); at != series.end() && at->first.starts_with(family); ++at) {
      if (Family(at->first) == family) values.push_back(static_cast<int64_t>(at->second->value()));
    }
  };
  gather(counters_);
  gather(gauges_);
  return values;
}

std::string Metrics::Render() const {
  std::lock_guard lock(mutex_);
  std::string out;
  std::string_view last;
  for (const auto& [name, counter] : counters_) {
    AppendType(name, "counter", &last, &out);
    absl::StrAppend(&out, name, " ", counter->value(), "\n");
  }
  for (const auto& [name, gauge] : gauges_) {
    AppendType(name, "gauge", &last, &out);
    absl::StrAppend(&out, name, " ", gauge->value(), "\n");
  }
  for (const auto& [name, histogram] : latencies_) {
    AppendType(name, "histogram", &last, &out);
    uint64_t below = 0;
    for (int i = 0; i < LatencyHistogram::kBuckets - 1; ++i) {
      below += histogram->bucket(i);
      absl::StrAppend(&out, name, "_bucket{le=\"",
                      static_cast<double>(LatencyHistogram::BoundMicros(i)) / 1e6, "\"} ", below, "\n");
    }
    // Read last: counts grow while we render, and +Inf may not be less than the buckets before it.
    uint64_t all = histogram->count();
    absl::StrAppend(&out, name, "_bucket{le=\"+Inf\"} ", all < below ? below : all, "\n");
    absl::StrAppend(&out, name, "_sum ", Seconds(histogram->sum_micros()), "\n");
    absl::StrAppend(&out, name, "_count ", all < below ? below : all, "\n");
  }
  for (const auto& [name, histogram] : durations_) {
    AppendType(name, "histogram", &last, &out);
    AppendDurations(name, *histogram, &out);
  }
  return out;
}

}  // namespace paxledger
