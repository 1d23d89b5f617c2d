#pragma once

#include <cstddef>
#include <string_view>

namespace paxledger {

struct MetricSpec {
  std::string_view name;  // after "paxledger_"
  std::string_view unit;
  std::string_view help;
  size_t series_max =
      1;  // of one process, a histogram's buckets counted as one; no label holds what a client chose
};

/// By its whole name, without labels. nullptr: not declared, which tests/integration/fleet_test.py allows of none.
const MetricSpec* FindMetric(std::string_view name);

}  // namespace paxledger
