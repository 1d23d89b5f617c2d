#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "base/random.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// An older copy of a disk starts just where nobody is who heard its last votes (consensus.md rules 22 to 25), again and again: one half of the other machines is away
/// while the newest disk votes, the other half when the copy does. Before that the process may have been stopped as planned, so that one
/// of them holds a note for it.
class AbsentWitnesses {
 public:
  /// `machine`: whose disk it is. `count` is called for each copy that starts.
  AbsentWitnesses(SimCluster& cluster, uint32_t machine, uint64_t seed, std::function<void()> count)
      : cluster_(cluster),
        machine_(machine),
        random_(seed),
        stops_copies_(seed % 64 == 0),
        count_(std::move(count)) {}
  void Start() { Next(); }
  void Stop() { stopped_ = true; }
  /// The process on the machine has ended of itself.
  void OnEnd();
  /// The machine will be resumed from a snapshot in a moment, and then it is: likewise among those who heard least of it.
  void BeforeResumed();
  void OnResumed();

 private:
  using Copy = std::shared_ptr<std::array<Rows, kTableCount>>;
  Copy CopyDisk();
  void Next();
  void Halve();
  void Round();
  void Boot(int64_t delay_us);
  void SlowDisk();
  void PutBack();
  /// Whom they do not hear: all that are not away, or of those the machine, or the others.
  enum class From : uint8_t { kAll, kMachine, kOthers };
  void Part(const std::vector<uint32_t>& away, From from);
  void Heal();
  bool Sound();
  template <class Work>
  void Later(int64_t delay_us, Work work) {
    cluster_.scheduler().After(delay_us, EventKind::kFault, nullptr, [this, work] {
      if (!stopped_) work();
    });
  }

  SimCluster& cluster_;
  const uint32_t machine_;
  Random random_;
  const bool stops_copies_;  // as planned, while they wait for answers
  std::function<void()> count_;
  std::vector<uint32_t> first_;   // away while the newest disk votes
  std::vector<uint32_t> second_;  // away while the copy does
  Copy early_;                    // while the process ran
  Copy last_;                     // of the disk of the process that ended
  bool awaits_end_ = false;
  bool skips_newest_ = false;  // in this round only the copy starts
  bool resumes_ = false;       // and no round begins
  bool stopped_ = false;
};

}  // namespace paxledger::sim
