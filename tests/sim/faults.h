#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/random.h"
#include "tests/sim/absent_witnesses.h"
#include "tests/sim/plan.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Does to a cluster what the plan says, until it is told to stop; then it heals what it broke, but for a data centre that
/// died for good.
class Faults {
 public:
  Faults(SimCluster& cluster, const Plan& plan, uint64_t seed)
      : cluster_(cluster), plan_(plan), random_(seed), copies_(~seed + 1), reads_(~seed), hosts_(~seed + 2) {}
  void Start();
  void StopAndHeal();
  void Stop();
  /// The machine has just taken a request, or will in a moment: it may be its last.
  enum class Fate : uint8_t { kLives, kDies };
  Fate OnRequest(uint32_t machine);
  /// The machine has just ingested a file.
  void OnIngested(uint32_t machine);
  /// The process on the machine has ended of itself.
  void OnEnd(uint32_t machine);
  /// `OldCopy` will be resumed from a snapshot in a moment, and then it is.
  void BeforeResumed() {
    if (absent_.has_value()) absent_->BeforeResumed();
  }
  void OnResumed() {
    if (absent_.has_value()) absent_->OnResumed();
  }
  /// Told of the machine whose disk was lost.
  std::function<void(uint32_t machine)> on_loss = [](uint32_t) {};
  /// The machine whose disk goes back in time: where those of a majority do, what was confirmed is nowhere any more.
  uint32_t OldCopy();
  /// Of other kinds of fault, by whoever lets them strike.
  void Count(const std::string& kind) { ++struck_[kind]; }
  void BootLater(uint32_t machine, int64_t delay_us);
  /// How often each kind of fault struck.
  const std::map<std::string, uint64_t>& struck() const { return struck_; }

 private:
  using Act = void (Faults::*)();
  void Every(int64_t interval_us, const char* name, Act act);
  void Crash();
  void CrashMachine(uint32_t machine);
  void CrashSoon(uint32_t machine, int64_t within_us);
  /// The machines that share a host with `machine`, and itself.
  std::vector<uint32_t> OnHostOf(uint32_t machine) const;
  void CrashHostLater();
  void CrashHost();
  /// Of all machines on its host.
  void SetClock(uint32_t machine, int64_t offset_us);
  void Pause();
  void CutLink();
  void Partition();
  void Swizzle();
  void ResetConnection();
  void FailLinks();
  void JumpClock();
  void FollowWrongSource();
  void SlowDisk();
  void FullDisk();
  void FailingWrite();
  void FailingReads();
  void HandOver();
  void MoveShard();
  void ChangeNodeState();
  void PlannedRestart();
  void LoseMachine();
  void LoseAnother();
  void TakeImage();
  void SwapDisk();
  void Rot();
  void DamageBlock();
  void CopyDisk();
  void PutBack(uint32_t machine, std::shared_ptr<std::array<Rows, kTableCount>> copy);
  uint32_t AnyMachine() { return 1 + static_cast<uint32_t>(random_.Below(cluster_.size())); }
  int64_t UpTo(int64_t most_us) { return random_.Between(most_us / 20, most_us); }
  template <class Work>
  void Later(int64_t delay_us, Work work) {
    cluster_.scheduler().After(delay_us, EventKind::kFault, nullptr, std::move(work));
  }
  void CutFor(uint32_t from, uint32_t to, int64_t delay_us, int64_t duration_us);

  SimCluster& cluster_;
  const Plan& plan_;
  Random random_;
  Random copies_;            // of its own, and so is the next
  Random reads_;             // of its own, so that what a seed does besides is as it was
  Random hosts_;             // likewise
  uint32_t copied_ = 0;      // whose disk goes back in time; 0: none yet
  bool reads_fail_ = false;  // now and then, in this seed
  bool started_ = false;
  bool stopped_ = false;
  uint32_t victim_ = 0;  // of the loss; 0: none yet
  uint32_t losses_ = 0;
  Rows image_[kTableCount];  // its disk as it was...
  uint64_t image_life_ = 0;  // ...after this life; 0: no image
  std::optional<AbsentWitnesses> absent_;
  std::map<std::string, uint64_t> struck_;
};

}  // namespace paxledger::sim
