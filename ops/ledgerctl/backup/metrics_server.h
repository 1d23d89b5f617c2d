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
class MetricsServer {
 public:
  /// `refresh` is called before each answer, on the endpoint's thread.
  /// Errors: kInvalidArgument  not HOST:PORT, or the port is taken
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<MetricsServer>> Open(const std::string& address,
                                                                           const Metrics& metrics,
                                                                           std::function<void()> refresh);
  ~MetricsServer();
  MetricsServer(const MetricsServer&) = delete;
  MetricsServer& operator=(const MetricsServer&) = delete;

 private:
  struct Listener;
  explicit MetricsServer(std::unique_ptr<Listener> listener);
  std::unique_ptr<Listener> listener_;
};

}  // namespace paxledger
