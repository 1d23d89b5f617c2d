#pragma once

#include <condition_variable>
#include <functional>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "absl/status/status.h"
#include "base/metrics/metrics.h"
#include "cluster/node_config.h"
#include "services/auth/auth.h"

namespace paxledger {

std::vector<ApiKey> KeysOf(const NodeConfig& config);

/// Follows `api_keys` in a node's configuration file while the node runs, so that a key that is taken out is refused a second later.
/// Other settings go to `set_on_change`. A file that cannot be read, is wrong or half written changes nothing: the keys
/// that were known stay, the log says why, and `paxledger_api_keys_unread` is 1 until it is mended.
/// Owns:    its thread, from `Start` on. Borrows the metrics.
class KeyWatch {
 public:
  /// Takes the keys over, or says what is wrong with them.
  using Replace = std::function<absl::Status(const std::vector<ApiKey>&)>;

  KeyWatch(std::string config_path, Replace replace, Metrics& metrics);
  /// Told of each text of the file that is sound, on the watch's thread. Before `Start`.
  void set_on_change(std::function<void(const NodeConfig&)> on_change) { on_change_ = std::move(on_change); }
  /// Looks each second.
  void Start();
  /// One look at the file. Not beside `Start`.
  void Look();

 private:
  void Run(const std::stop_token& stop);
  absl::Status Follow();
  void NoteChange(std::vector<ApiKey> keys);

  const std::string config_path_;
  const Replace replace_;
  std::function<void(const NodeConfig&)> on_change_;
  Gauge& known_;
  Gauge& unread_;
  Counter& changes_;
  std::string seen_;   // the file as it was when its keys were taken over
  std::string wrong_;  // what the log was told last; empty: all is well
  std::vector<ApiKey> keys_;
  bool begun_ = false;
  std::mutex mutex_;
  std::condition_variable_any stopped_;
  std::jthread thread_;
};

}  // namespace paxledger
