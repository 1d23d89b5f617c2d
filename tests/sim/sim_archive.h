#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/random.h"
#include "tests/sim/scheduler.h"
#include "tests/sim/write_once_store.h"
#include "txn/segments/archive_workers.h"

namespace paxledger::sim {

struct ArchiveProfile {
  bool on = false;
  int64_t keep_local_us = 0;
  int64_t delay_us = 0;  // before history is archived
  size_t segment_bytes = 0;
  size_t block_bytes = 0;
  size_t cache_bytes = 0;
  int64_t latency_us_max = 0;
  /// Of the calls. Each begins an outage, returns damaged bytes, or acknowledges an object that it has lost or damaged.
  uint32_t faults_per_thousand = 0;
};

/// An object store that all machines share, and that outlives a cluster.
class SimObjectStore : public WriteOnceStore {
 public:
  explicit SimObjectStore(uint64_t seed) : random_(seed) {}

  absl::Status Put(const std::string& name, std::string_view bytes) override;
  absl::StatusOr<std::string> GetRange(const std::string& name, uint64_t offset, uint64_t bytes) override;

  /// `scheduler` must be alive until `Heal`.
  void StartFaults(const Scheduler& scheduler, uint32_t per_thousand);
  void Heal() { scheduler_ = nullptr; }
  bool faulty() const { return scheduler_ != nullptr; }
  /// As an operator who deletes the objects of a retired cluster.
  void RemoveFolder(const std::string& folder);

 private:
  enum class Fault : uint8_t { kNone, kDown, kDamage, kLoss };
  Fault Draw();
  void Damage(std::string* bytes);

  Random random_;
  std::map<std::string, std::string> objects_;
  const Scheduler* scheduler_ = nullptr;
  uint32_t per_thousand_ = 0;
  int64_t down_until_us_ = 0;
};

/// The workers of one process. A job runs after a random delay, so the process may die before or after its effect.
class SimArchiveWorkers : public ArchiveWorkers {
 public:
  SimArchiveWorkers(SimObjectStore& store, Executor& strand, int64_t latency_us_max, uint64_t seed)
      : store_(store), strand_(strand), latency_us_max_(latency_us_max), random_(seed) {}

  void Run(Lane lane, absl::AnyInvocable<void(ObjectStore&)> job, absl::AnyInvocable<void()> done) override;
  /// For checkers, which read between two events: jobs complete inside `Run`.
  void set_immediate(bool immediate) { immediate_ = immediate; }
  bool idle() const { return running_ == 0; }

 private:
  absl::Duration Latency();

  SimObjectStore& store_;
  Executor& strand_;
  int64_t latency_us_max_;
  Random random_;
  bool immediate_ = false;
  size_t running_ = 0;
};

}  // namespace paxledger::sim
