#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/work_thread.h"
#include "base/metrics/metrics.h"
#include "services/privacy/key_store.h"

namespace paxledger {

/// The keys that one node keeps, and its mirror of them, with the threads that wait for their disks.
/// Threads: any, and nobody waits here but in `Open`. Callbacks run on its own threads; they are dropped with it.
class Vault {
 public:
  /// With a mirror, `metrics` gets the gauges `paxledger_key_mirror_*`. It must outlive the vault.
  Vault(KeyStorePaths store, std::optional<KeyStorePaths> mirror, Metrics* metrics = nullptr);

  /// Errors: as of a KeyStore. A mirror that fails stops no node: it is logged, and tried again.
  [[nodiscard]] absl::Status Open();

  /// `done` once they are durable here; tombstones also in the mirror.
  void Keep(KeyEntries entries, absl::AnyInvocable<void(absl::Status)> done);
  void WithStore(absl::AnyInvocable<void(KeyStore&)> work);
  /// Sealing and opening, which wait for no disk.
  void Compute(absl::AnyInvocable<void()> work) { cipher_thread_.Post(std::move(work)); }
  /// Answers a `KeyQuestion` of another node.
  void Answer(std::string_view question, absl::AnyInvocable<void(std::string)> reply);
  /// Begins to give store and mirror each what the other has.
  void Reflect();
  /// Whether a node with other keys asked since the last call.
  bool TakeHeardOfOthers() { return heard_of_others_.exchange(false); }

 private:
  absl::StatusOr<KeyAnswer> Look(const KeyQuestion& question);
  absl::Status Exchange();

  KeyStore store_;
  const std::unique_ptr<KeyStore> mirror_;  // null: there is none
  std::atomic<bool> heard_of_others_ = false;
  std::atomic<bool> reflecting_ = false;
  std::atomic<size_t> waiting_for_mirror_ = 0;
  bool mirror_failed_ = false;  // of the mirror's thread
  Gauge* mirror_failing_ = nullptr;
  Gauge* mirror_age_ = nullptr;
  /// When the last successful exchange began. Before the first one, when the node started.
  std::atomic<std::chrono::steady_clock::time_point> mirror_current_at_{std::chrono::steady_clock::now()};
  WorkThread cipher_thread_;
  WorkThread mirror_thread_;  // its disk may be far away, and hang
  WorkThread store_thread_;   // posts to the one before, so it ends first
};

}  // namespace paxledger
