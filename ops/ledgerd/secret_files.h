#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "base/metrics/metrics.h"
#include "cluster/node_config.h"

namespace paxledger {

/// Finds private keys and secrets that every user of the machine can read or write. Access by the file's
/// group is allowed, because packages and Kubernetes give the node its files that way.
/// Owns:    its thread, from `Start` on: the key file of a mirror may be on a network disk that hangs.
class SecretFileCheck {
 public:
  explicit SecretFileCheck(const NodeConfig& config);

  /// Looks each second, and sets `paxledger_secret_file_exposed`. Borrows the metrics.
  void Start(Metrics& metrics);
  /// Logs a warning for each exposed file, unless this object has already reported it in the same state.
  /// Not beside `Start`.
  void Look();

 private:
  struct SecretFile {
    std::string setting;
    std::string path;
    std::string reported{};  // mode and version of the file while it is exposed, else empty
  };
  void Publish(Metrics& metrics) const;

  std::vector<SecretFile> files_;
  std::mutex mutex_;
  std::condition_variable_any stopped_;
  std::jthread thread_;
};

}  // namespace paxledger
