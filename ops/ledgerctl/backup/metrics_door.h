#pragma once

#include <functional>
#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "base/metrics/metrics.h"

namespace paxledger {

/// Answers every HTTP request with the metrics of a program that runs for long.
/// Owns:    a port and a thread.
/// Borrows: the metrics.
class MetricsDoor {
 public:
  /// `refresh` is called before each answer, on the door's thread.
  /// Errors: kInvalidArgument  not HOST:PORT, or the port is taken
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<MetricsDoor>> Open(const std::string& address,
                                                                         const Metrics& metrics,
                                                                         std::function<void()> refresh);
  ~MetricsDoor();
  MetricsDoor(const MetricsDoor&) = delete;
  MetricsDoor& operator=(const MetricsDoor&) = delete;

 private:
  struct Listener;
  explicit MetricsDoor(std::unique_ptr<Listener> listener);
  std::unique_ptr<Listener> listener_;
};

}  // namespace paxledger
