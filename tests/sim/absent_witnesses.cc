#include "tests/sim/absent_witnesses.h"

#include <algorithm>
#include <utility>

namespace paxledger::sim {

void AbsentWitnesses::Next() {
  Later(random_.Between(100'000, 800'000), [this] { Sound() && !resumes_ ? Round() : Next(); });
}

bool AbsentWitnesses::Sound() {
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (cluster_.usable(machine) && !cluster_.serving(machine)) return false;
  }
  return cluster_.DisksAreSure();
}

AbsentWitnesses::Copy AbsentWitnesses::CopyDisk() {
  auto copy = std::make_shared<std::array<Rows, kTableCount>>();
  for (int i = 0; i < kTableCount; ++i) {
    (*copy)[static_cast<size_t>(i)] = cluster_.disk(machine_).rows(static_cast<Table>(i));
  }
  return copy;
}

void AbsentWitnesses::Halve() {
  std::vector<uint32_t> others;
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (machine != machine_ && cluster_.usable(machine)) others.push_back(machine);
  }
  for (size_t i = others.size(); i > 1; --i) std::swap(others[i - 1], others[random_.Below(i)]);
  const auto middle = others.begin() + static_cast<std::ptrdiff_t>(others.size() / 2);
  first_.assign(others.begin(), middle);
  second_.assign(middle, others.end());
}

void AbsentWitnesses::BeforeResumed() {
  resumes_ = true;
  Heal();
  Halve();
  Part(first_, From::kAll);
}

void AbsentWitnesses::OnResumed() {
  Heal();
  Part(second_, From::kAll);
  Later(random_.Between(500'000, 3'000'000), [this] {
    Heal();
    resumes_ = false;
  });
}

void AbsentWitnesses::Round() {
  Halve();
  early_ = CopyDisk();
  awaits_end_ = true;
  skips_newest_ = random_.Chance(1, 4);
  if (skips_newest_) Part(first_, From::kAll);
  Later(random_.Between(0, skips_newest_ ? 1'000'000 : 200'000), [this] {
    if (!cluster_.serving(machine_)) return;  // it ended meanwhile
    if (random_.Chance(3, 4)) return cluster_.Drain(machine_);
    cluster_.Crash(machine_, SimNetwork::Death::kReset);
    OnEnd();
  });
}

void AbsentWitnesses::OnEnd() {
  const bool in_round = std::exchange(awaits_end_, false);
  if (random_.Chance(3, 4)) cluster_.memory(machine_).Forget();
  if (!in_round) return Boot(random_.Between(1'000, 300'000));
  last_ = skips_newest_ ? early_ : CopyDisk();
  if (skips_newest_) return PutBack();
  const int64_t boot_us = random_.Between(1'000, 300'000);
  Boot(boot_us);
  // Those who are away may still have answered its first questions, or not.
  const int64_t away_us = std::max<int64_t>(0, boot_us + random_.Between(-100'000, 300'000));
  Later(away_us, [this] { Part(first_, From::kAll); });
  // Or they may take it for lost, and have gathered promises of the others when they are away.
  if (random_.Chance(1, 2)) {
    Later(std::max<int64_t>(0, away_us - random_.Between(0, 900'000)),
          [this] { Part(first_, From::kMachine); });
  }
  if (random_.Chance(1, 2)) {
    Later(boot_us + random_.Between(50'000, 500'000), [this] { cluster_.TellTheTruthOf(machine_); });
  }
  if (random_.Chance(1, 4)) {
    Later(boot_us + random_.Between(1'000, 300'000), [this] {
      if (cluster_.running(machine_)) cluster_.Crash(machine_, SimNetwork::Death::kReset);
      cluster_.memory(machine_).Forget();
      Boot(1'000);
    });
  }
  const int64_t put_back_us = boot_us + random_.Between(300'000, 2'000'000);
  Later(put_back_us - random_.Between(0, 300'000), [this] { SlowDisk(); });
  Later(put_back_us, [this] { PutBack(); });
}

// Whoever waits for it has gathered promises that he must forget.
void AbsentWitnesses::SlowDisk() {
  const uint32_t machine = random_.Chance(1, 2) ? first_.front() : second_.front();
  DiskTrouble& trouble = cluster_.disk(machine).trouble();
  trouble.slow_until_us = cluster_.scheduler().now_us() + random_.Between(0, 500'000);
  trouble.slow_us_max = 1'000'000;
}

void AbsentWitnesses::Boot(int64_t delay_us) {
  Later(delay_us, [this] {
    if (cluster_.usable(machine_) && !cluster_.running(machine_)) cluster_.Boot(machine_);
  });
}

void AbsentWitnesses::PutBack() {
  if (resumes_) return Next();
  cluster_.Resume(machine_);
  if (cluster_.running(machine_)) cluster_.Crash(machine_, SimNetwork::Death::kReset);
  Rows rows[kTableCount];
  const Copy& copy = random_.Chance(3, 4) ? last_ : early_;
  std::copy(copy->begin(), copy->end(), rows);
  cluster_.SetBack(machine_, rows);
  if (random_.Chance(3, 4)) cluster_.memory(machine_).Forget();
  count_();
  const int64_t boot_us = random_.Between(1'000, 100'000);
  Boot(boot_us);
  Heal();
  // Sometimes all answer the copy, and only do not hear each other.
  const From from = random_.Chance(2, 3) ? From::kAll : From::kOthers;
  Later(std::max<int64_t>(0, boot_us + random_.Between(-100'000, 300'000)),
        [this, from] { Part(second_, from); });
  if (stops_copies_) {
    Later(boot_us + 150'000, [this] {
      if (cluster_.serving(machine_) && !cluster_.draining(machine_)) cluster_.Drain(machine_);
    });
  }
  Later(boot_us + random_.Between(500'000, 2'000'000) + (stops_copies_ ? 4'000'000 : 0), [this] {
    Heal();
    Next();
  });
}

void AbsentWitnesses::Part(const std::vector<uint32_t>& away, From from) {
  const auto is_away = [&](uint32_t machine) {
    return std::find(away.begin(), away.end(), machine) != away.end();
  };
  for (uint32_t one : away) {
    for (uint32_t other = 1; other <= cluster_.size(); ++other) {
      if (is_away(other) || (from == From::kMachine && other != machine_)) continue;
      if (from == From::kOthers && other == machine_) continue;
      cluster_.network().Cut(one, other);
      cluster_.network().Cut(other, one);
    }
  }
}

void AbsentWitnesses::Heal() { cluster_.network().HealAll(); }

}  // namespace paxledger::sim
