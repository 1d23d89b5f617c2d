#include "tests/sim/faults.h"

#include <algorithm>
#include <utility>

#include "tests/sim/damaged_block.h"
#include "tests/sim/failover/grey_failure.h"

namespace paxledger::sim {

void Faults::Start() {
  started_ = true;
  Every(plan_.crash_every_us, "crash", &Faults::Crash);
  Every(plan_.pause_every_us, "pause", &Faults::Pause);
  Every(plan_.cut_every_us, "one-way cut", &Faults::CutLink);
  Every(plan_.partition_every_us, "partition", &Faults::Partition);
  Every(plan_.reset_every_us, "reset", &Faults::ResetConnection);
  Every(plan_.grey_failure_every_us, "grey failure", &Faults::FailLinks);
  Every(plan_.clock_jump_every_us, "clock jump", &Faults::JumpClock);
  Every(plan_.wrong_source_every_us, "clock days ahead", &Faults::FollowWrongSource);
  Every(plan_.slow_disk_every_us, "slow disk", &Faults::SlowDisk);
  Every(plan_.full_disk_every_us, "full disk", &Faults::FullDisk);
  Every(plan_.failing_write_every_us, "failing write", &Faults::FailingWrite);
  Every(plan_.hand_over_every_us, "hand-over", &Faults::HandOver);
  Every(plan_.move_every_us, "shard moved", &Faults::MoveShard);
  Every(plan_.node_state_every_us, "node drained", &Faults::ChangeNodeState);
  Every(plan_.planned_restart_every_us, "planned restart", &Faults::PlannedRestart);
  FailingReads();
  CrashHostLater();
  Every(plan_.set_back_every_us, "disk copied", &Faults::CopyDisk);
  Every(plan_.damaged_block_every_us, "stop for a repair", &Faults::DamageBlock);
  if (plan_.clock_skew_us_max > 0) {
    for (uint32_t m = 1; m <= cluster_.size(); ++m) {
      SetClock(m, random_.Between(-plan_.clock_skew_us_max, plan_.clock_skew_us_max));
    }
  }
  if (plan_.witnesses_absent) {
    absent_.emplace(cluster_, OldCopy(), copies_.Next(),
                    [this] { Count("old copy where witnesses are absent"); });
    absent_->Start();
  }
  if (plan_.loss != Plan::Loss::kNone) Later(plan_.loss_at_us, [this] { LoseMachine(); });
  if (plan_.loss == Plan::Loss::kRestoredDisk) Later(plan_.loss_at_us / 3, [this] { TakeImage(); });
}

// A kind of its own in every second seed whose disks are in trouble at all.
void Faults::FailingReads() {
  const bool troubled =
      plan_.slow_disk_every_us + plan_.full_disk_every_us + plan_.failing_write_every_us > 0;
  if (stopped_ || !troubled || (!reads_fail_ && reads_.Chance(1, 2))) return;
  if (std::exchange(reads_fail_, true)) {
    const auto machine = static_cast<uint32_t>(1 + reads_.Below(cluster_.size()));
    DiskTrouble& trouble = cluster_.disk(machine).trouble();
    trouble.reads_fail_until_us = cluster_.scheduler().now_us() + reads_.Between(100'000, 3'000'000);
    trouble.forgotten = &struck_["read error that the library forgets"];
  }
  Later(reads_.Between(1'000'000, 10'000'000), [this] { FailingReads(); });
}

void Faults::Every(int64_t interval_us, const char* name, Act act) {
  if (interval_us == 0) return;
  Later(random_.Between(interval_us / 2, interval_us * 3 / 2), [this, interval_us, name, act] {
    if (stopped_) return;
    ++struck_[name];
    (this->*act)();
    Every(interval_us, name, act);
  });
}

Faults::Fate Faults::OnRequest(uint32_t machine) {
  if (!started_ || stopped_ || !random_.Chance(plan_.gateway_dies_per_thousand, 1000)) return Fate::kLives;
  ++struck_["gateway dies"];
  CrashSoon(machine, 2 * plan_.network.delay_us_max + plan_.disk.sync_us_max);
  return Fate::kDies;
}

void Faults::OnIngested(uint32_t machine) {
  if (!started_ || stopped_ || !random_.Chance(plan_.ingester_dies_per_thousand, 1000)) return;
  ++struck_["dies after a file"];
  CrashSoon(machine, plan_.disk.sync_us_max);
}

void Faults::CrashSoon(uint32_t machine, int64_t within_us) {
  Later(random_.Between(0, within_us), [this, machine] {
    if (!stopped_) CrashMachine(machine);
  });
}

void Faults::Crash() { CrashMachine(AnyMachine()); }

void Faults::CrashMachine(uint32_t machine) {
  if (!cluster_.running(machine)) return;
  cluster_.Crash(machine, random_.Chance(2, 3) ? SimNetwork::Death::kReset : SimNetwork::Death::kSilent);
  if (copies_.Chance(plan_.reboots_per_hundred, 100)) {
    ++struck_["reboot"];
    cluster_.memory(machine).Forget();
  }
  // Sometimes it comes back before its peers have noticed.
  BootLater(machine, random_.Chance(1, 4) ? random_.Between(100, 5'000) : UpTo(plan_.down_us_max));
}

std::vector<uint32_t> Faults::OnHostOf(uint32_t machine) const {
  if (machine > plan_.founders()) return {machine};
  const uint32_t place = (machine - 1) % plan_.nodes_per_data_centre;
  const uint32_t first = machine - place % plan_.nodes_per_host;
  const uint32_t end = std::min(first + plan_.nodes_per_host, machine - place + plan_.nodes_per_data_centre);
  std::vector<uint32_t> machines;
  for (uint32_t other = first; other < end; ++other) machines.push_back(other);
  return machines;
}

void Faults::CrashHostLater() {
  if (plan_.host_crash_every_us == 0) return;
  Later(hosts_.Between(plan_.host_crash_every_us / 2, plan_.host_crash_every_us * 3 / 2), [this] {
    if (stopped_) return;
    CrashHost();
    CrashHostLater();
  });
}

// As in a power cut: no connection is closed, and nothing in memory survives.
void Faults::CrashHost() {
  constexpr int64_t kStartSpreadUs = 50'000;
  ++struck_["host crash"];
  const int64_t down_us = hosts_.Between(plan_.down_us_max / 20, plan_.down_us_max);
  for (const uint32_t machine : OnHostOf(1 + static_cast<uint32_t>(hosts_.Below(plan_.founders())))) {
    cluster_.memory(machine).Forget();
    if (!cluster_.running(machine)) continue;
    cluster_.Crash(machine, SimNetwork::Death::kSilent);
    BootLater(machine, down_us + hosts_.Between(0, kStartSpreadUs));
  }
}

void Faults::SetClock(uint32_t machine, int64_t offset_us) {
  const std::vector<uint32_t> machines = OnHostOf(machine);
  if (machines.size() > 1 && !stopped_) ++struck_["clock of a host set"];
  for (const uint32_t other : machines) cluster_.clock(other).set_offset_us(offset_us);
}

void Faults::BootLater(uint32_t machine, int64_t delay_us) {
  Later(delay_us, [this, machine] {
    if (!stopped_ && cluster_.usable(machine) && !cluster_.running(machine)) cluster_.Boot(machine);
  });
}

void Faults::Stop() {
  stopped_ = true;
  if (absent_.has_value()) absent_->Stop();
}

void Faults::OnEnd(uint32_t machine) {
  if (absent_.has_value() && machine == OldCopy()) return absent_->OnEnd();
  if (copies_.Chance(plan_.reboots_per_hundred, 100)) {
    ++struck_["reboot after an end"];
    cluster_.memory(machine).Forget();
  }
  // What a node noted as it stopped vouches for its disk, and for no copy of that.
  if (plan_.set_back_every_us > 0 && machine == OldCopy() && copies_.Chance(1, 2)) CopyDisk();
  BootLater(machine, random_.Between(50'000, 1'000'000));
}

void Faults::Pause() {
  uint32_t machine = AnyMachine();
  cluster_.Pause(machine);
  Later(UpTo(plan_.pause_us_max), [this, machine] { cluster_.Resume(machine); });
}

void Faults::CutFor(uint32_t from, uint32_t to, int64_t delay_us, int64_t duration_us) {
  Later(delay_us, [this, from, to] {
    if (stopped_) return;
    cluster_.scheduler().Note(EventKind::kFault, to, from, "does not hear");
    cluster_.network().Cut(from, to);
  });
  Later(delay_us + duration_us, [this, from, to] {
    cluster_.scheduler().Note(EventKind::kFault, to, from, "hears again");
    cluster_.network().Heal(from, to);
  });
}

void Faults::CutLink() {
  uint32_t from = AnyMachine();
  uint32_t to = AnyMachine();
  if (from != to) CutFor(from, to, 0, UpTo(plan_.cut_us_max));
}

void Faults::Partition() {
  if (random_.Chance(1, 3)) {
    Swizzle();
    return;
  }
  // A data centre, or one machine of several there.
  uint32_t picked = AnyMachine();
  bool several = cluster_.size() > plan_.data_centres;
  bool whole = several && random_.Chance(1, 2);
  auto alone = [&](uint32_t machine) {
    return machine == picked || (whole && cluster_.DataCentreOf(machine) == cluster_.DataCentreOf(picked));
  };
  int64_t duration_us = UpTo(plan_.cut_us_max);
  for (uint32_t inside = 1; inside <= cluster_.size(); ++inside) {
    for (uint32_t other = 1; alone(inside) && other <= cluster_.size(); ++other) {
      if (alone(other)) continue;
      CutFor(inside, other, 0, duration_us);
      CutFor(other, inside, 0, duration_us);
    }
  }
}

void Faults::Swizzle() {
  // A random set of links, clogged one by one and freed in another order.
  for (uint32_t from = 1; from <= cluster_.size(); ++from) {
    for (uint32_t to = 1; to <= cluster_.size(); ++to) {
      if (from == to || random_.Chance(1, 2)) continue;
      CutFor(from, to, random_.Between(0, plan_.cut_us_max / 2), UpTo(plan_.cut_us_max));
    }
  }
}

void Faults::ResetConnection() {
  uint32_t a = AnyMachine();
  uint32_t b = AnyMachine();
  if (a != b) cluster_.network().Reset(a, b);
}

void Faults::FailLinks() {
  GreyFailure failure{kLinkFaults[random_.Below(kLinkFaults.size())], AnyMachine(), {}};
  const bool hits_all = random_.Chance(1, 2);
  for (uint32_t peer = 1; peer <= cluster_.size(); ++peer) {
    if (peer != failure.victim && (hits_all || random_.Chance(1, 2))) failure.peers.push_back(peer);
  }
  ++struck_[std::string(NameOf(failure.fault))];
  failure.Begin(cluster_.network());
  Later(UpTo(plan_.cut_us_max), [this, failure] { failure.End(cluster_.network()); });
}

void Faults::JumpClock() {
  uint32_t machine = AnyMachine();
  int64_t offset_us = random_.Between(-plan_.clock_jump_us_max, plan_.clock_jump_us_max);
  cluster_.scheduler().Note(EventKind::kFault, machine, 0, "clock jumps to offset",
                            static_cast<uint64_t>(offset_us));
  SetClock(machine, offset_us);
}

// Always the same machine: a majority that restarts with wrong clocks cannot know it. Its next jump ends this.
void Faults::FollowWrongSource() {
  constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;
  const uint32_t machine = OldCopy();
  const int64_t offset_us = random_.Between(kDayUs, 30 * kDayUs);
  cluster_.scheduler().Note(EventKind::kFault, machine, 0, "clock jumps to offset",
                            static_cast<uint64_t>(offset_us));
  SetClock(machine, offset_us);
}

void Faults::SlowDisk() {
  uint32_t machine = AnyMachine();
  DiskTrouble& trouble = cluster_.disk(machine).trouble();
  trouble.slow_until_us = cluster_.scheduler().now_us() + UpTo(plan_.slow_disk_us_max);
  trouble.slow_us_max = plan_.slow_sync_us_max;
  cluster_.scheduler().Note(EventKind::kFault, machine, 0, "its disk is slow until, by",
                            static_cast<uint64_t>(trouble.slow_until_us),
                            static_cast<uint64_t>(trouble.slow_us_max));
}

void Faults::FullDisk() {
  uint32_t machine = AnyMachine();
  DiskTrouble& trouble = cluster_.disk(machine).trouble();
  trouble.full_until_us = cluster_.scheduler().now_us() + UpTo(plan_.full_disk_us_max);
  cluster_.scheduler().Note(EventKind::kFault, machine, 0, "its disk is full until",
                            static_cast<uint64_t>(trouble.full_until_us));
}

void Faults::FailingWrite() { cluster_.disk(AnyMachine()).trouble().next_write_fails = true; }

void Faults::HandOver() {
  uint32_t machine = AnyMachine();
  if (cluster_.serving(machine)) cluster_.HandOver(machine);
}

void Faults::MoveShard() {
  uint32_t via = AnyMachine();
  ShardId shard{static_cast<uint32_t>(random_.Below(cluster_.shards()))};
  uint32_t to = AnyMachine();
  if (!cluster_.serving(via)) return;
  if (plan_.queues_moves && hosts_.Chance(1, 2) &&
      HasAutomaticPlacement(cluster_.node(via)->registrar().directory().level))
    return cluster_.Wish(via, Rebalance{{{shard, cluster_.NameOf(to)}}});
  cluster_.Wish(via, PinShard{shard, cluster_.NameOf(to)});
}

void Faults::ChangeNodeState() {
  uint32_t via = AnyMachine();
  SetNodeState change{cluster_.NameOf(AnyMachine())};
  change.state = random_.Chance(1, 2) ? NodeState::kDraining : NodeState::kActive;
  if (cluster_.serving(via)) cluster_.Wish(via, std::move(change));
}

void Faults::PlannedRestart() {
  uint32_t machine = AnyMachine();
  if (cluster_.serving(machine)) cluster_.Drain(machine);
}

// --- what a machine does not come back from -------------------------------------------------------------------------

void Faults::TakeImage() {
  if (stopped_) return;
  victim_ = AnyMachine();
  cluster_.Resume(victim_);
  if (cluster_.running(victim_)) CrashMachine(victim_);
  cluster_.disk(victim_).CopyRowsTo(image_);
  image_life_ = cluster_.life(victim_);
}

void Faults::LoseMachine() {
  if (stopped_) return;
  if (victim_ == 0) victim_ = AnyMachine();
  if (!cluster_.usable(victim_)) return;  // it was removed
  cluster_.Resume(victim_);
  cluster_.Lose(victim_);
  switch (plan_.loss) {
    case Plan::Loss::kNone:
      break;
    case Plan::Loss::kDeath:
      ++struck_["death for good"];
      cluster_.Crash(victim_, random_.Chance(1, 2) ? SimNetwork::Death::kReset : SimNetwork::Death::kSilent);
      cluster_.Scrap(victim_);
      break;
    case Plan::Loss::kEmptiedDisk:
    case Plan::Loss::kRestoredDisk:
      SwapDisk();
      break;
    case Plan::Loss::kRot:
      cluster_.disk(victim_).trouble().rots = true;
      Every(plan_.rot_every_us, "flipped bit", &Faults::Rot);
      break;
  }
  on_loss(victim_);
  if (++losses_ < plan_.losses) LoseAnother();
}

void Faults::LoseAnother() {
  Later(1'000'000, [this] {
    if (stopped_) return;
    if (!cluster_.IsReplaced(victim_) || !cluster_.IsSound()) return LoseAnother();
    victim_ = 0;
    image_life_ = 0;
    LoseMachine();
  });
}

void Faults::SwapDisk() {
  cluster_.Crash(victim_, SimNetwork::Death::kReset);
  // Peers can only tell an old image from the disk that they knew where each has met a later life than the one that it was
  // taken after (consensus.md rule 1); of any other restored image an operator must beware himself.
  bool known = image_life_ > 0;
  for (uint32_t peer = 1; peer <= cluster_.size(); ++peer) {
    if (peer != victim_ && cluster_.life_met(victim_, peer) <= image_life_) known = false;
  }
  if (!known) {
    for (Rows& rows : image_) rows.clear();
  }
  ++struck_[known ? "restored disk" : "emptied disk"];
  cluster_.scheduler().Note(EventKind::kFault, victim_, 0,
                            known ? "its disk is an old image" : "its disk is empty");
  cluster_.disk(victim_).Replace(image_);
  cluster_.Boot(victim_);
}

uint32_t Faults::OldCopy() {
  if (copied_ == 0) copied_ = static_cast<uint32_t>(1 + copies_.Below(cluster_.size()));
  return copied_;
}

void Faults::CopyDisk() {
  const uint32_t machine = OldCopy();
  if (!cluster_.serving(machine) && cluster_.running(machine)) return;
  auto copy = std::make_shared<std::array<Rows, kTableCount>>();
  for (int i = 0; i < kTableCount; ++i) {
    (*copy)[static_cast<size_t>(i)] = cluster_.disk(machine).rows(static_cast<Table>(i));
  }
  Later(copies_.Between(1'000, plan_.copy_age_us_max), [this, machine, copy] { PutBack(machine, copy); });
}

void Faults::PutBack(uint32_t machine, std::shared_ptr<std::array<Rows, kTableCount>> copy) {
  if (stopped_ || !cluster_.usable(machine)) return;
  cluster_.Resume(machine);
  if (cluster_.running(machine)) cluster_.Crash(machine, SimNetwork::Death::kReset);
  Rows rows[kTableCount];
  std::move(copy->begin(), copy->end(), rows);
  cluster_.SetBack(machine, rows);
  const bool remembers = copies_.Chance(1, 2);
  if (!remembers) cluster_.memory(machine).Forget();
  ++struck_[remembers ? "disk set back" : "disk set back in a new machine"];
  BootLater(machine, copies_.Between(100, 500'000));
}

// A node ends before it uses a damaged block, so finding one is a crash.
void Faults::DamageBlock() {
  const uint32_t machine = victim_ != 0 ? victim_ : OldCopy();
  if (!cluster_.running(machine) || (plan_.loss != Plan::Loss::kNone && victim_ == 0)) return;
  CrashMachine(machine);
  if (const std::string damaged = DamageBlockAndRepair(cluster_, machine, random_); !damaged.empty())
    Count(damaged);
}

void Faults::Rot() { cluster_.disk(victim_).FlipBit(random_); }

void Faults::StopAndHeal() {
  Stop();
  cluster_.network().Calm();
  cluster_.network().HealAll();
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    DiskTrouble& trouble = cluster_.disk(machine).trouble();
    trouble.slow_until_us = trouble.full_until_us = trouble.reads_fail_until_us = 0;
    trouble.next_write_fails = false;
    SetClock(machine, random_.Between(-20'000, 20'000));
    cluster_.Resume(machine);
    bool comes_back = cluster_.usable(machine) && !cluster_.lost(machine);
    if (comes_back && !cluster_.running(machine)) cluster_.Boot(machine);
  }
}

}  // namespace paxledger::sim
