// transactions.md rule 19 on whole nodes: wall clocks go wrong in every way that the nodes can detect, while clients pay.
#include <cstdlib>
#include <string>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "replication/core/limits.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr int kRounds = 12;
constexpr int64_t kHourUs = int64_t{3'600} * 1'000'000;
constexpr int64_t kToleranceUs = 2 * limits::kClockSkewMaxUs;

class Clocks {
 public:
  explicit Clocks(uint64_t seed) : cluster_(seed), random_(seed) {
    cluster_.Fund(payer_, 1'000'000);
    cluster_.Open(payee_);
    Transaction hold = Payment("hold", payer_, payee_, 7);
    hold.transfers.front().kind = TransferKind::kHold;
    hold.transfers.front().timeout_us = kHourUs;
    Check(cluster_.Execute(1, {hold}).front().state == TransactionState::kCommitted, "a hold is placed");
  }

  void Play() {
    for (int round = 0; round < kRounds; ++round) {
      const auto wrong = static_cast<uint32_t>(random_.Between(1, 7));  // a bit for each node
      const int64_t offset_us = random_.Between(2 * kHourUs, 240 * kHourUs);
      if (round % 4 == 0) StepForward(wrong, offset_us);
      if (round % 4 == 1) RestartAhead(wrong, offset_us);
      if (round % 4 == 2) Set(wrong, -offset_us);
      if (round % 4 == 3) StepOften(wrong);
      Pay();
      Set(7, 0);
      cluster_.RunFor(absl::Seconds(1));
      const int64_t off_us = Pay().value - TrueTime();
      Check(std::abs(off_us) <= kToleranceUs, "the ledger has the true time once the clocks are right again");
    }
    Check(cluster_.Read(1, payer_)->account->totals.debits_pending == 7, "a hold does not expire early");
    absl::PrintF("%d payments; %d steps withheld\n", payments_, cluster_.Hits("clock.step_withheld"));
  }

 private:
  static bool Has(uint32_t nodes, uint32_t id) { return (nodes >> (id - 1) & 1) != 0; }
  int64_t TrueTime() const { return SimClock::kEpochUs + cluster_.now_us(); }

  void Set(uint32_t nodes, int64_t offset_us) {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) {
      if (Has(nodes, id)) cluster_.clock(id).set_offset_us(offset_us);
    }
  }

  /// The nodes poll their time source at different moments.
  void StepForward(uint32_t nodes, int64_t offset_us) {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) {
      if (Has(nodes, id)) cluster_.clock(id).set_offset_us(offset_us);
      cluster_.RunFor(absl::Microseconds(random_.Between(0, 300'000)));
    }
  }

  /// No single step is above the allowed skew.
  void StepOften(uint32_t nodes) {
    for (int64_t step = 1; step <= 20; ++step) {
      Set(nodes, step * limits::kClockSkewMaxUs * 9 / 10);
      cluster_.RunFor(absl::Milliseconds(100));
    }
  }

  /// One after another, or two at once while the third runs on.
  void RestartAhead(uint32_t nodes, int64_t offset_us) {
    const bool together = nodes != 7 && random_.Chance(1, 2);
    // With all clocks ahead, a greeting from the future does not look to the others as if they had been suspended (consensus.md rule 22).
    Set(together ? 7 : nodes, offset_us);
    cluster_.RunFor(absl::Milliseconds(300));
    for (uint32_t id = 1; together && id <= cluster_.nodes(); ++id) {
      if (Has(nodes, id)) cluster_.Kill(id);
    }
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) {
      if (!Has(nodes, id)) continue;
      if (!together) cluster_.Kill(id);
      cluster_.StartNode(id);
      if (!together) cluster_.RunFor(absl::Seconds(2));
    }
    cluster_.RunFor(absl::Seconds(3));
  }

  /// Through each node in turn. Returns the time of the last payment.
  LogTime Pay() {
    LogTime last;
    for (uint32_t i = 0; i < 2 * cluster_.nodes(); ++i) {
      const TransactionResult paid =
          cluster_.Pay(1 + i % cluster_.nodes(), absl::StrCat("pay-", ++payments_), payer_, payee_, 1);
      Check(paid.state == TransactionState::kCommitted, "payments go on while clocks are wrong");
      last = paid.committed_at;
      for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard) {
        Check(cluster_.MachineOf(ShardId{shard}).clock().value <= TrueTime() + kToleranceUs,
              "the time of a shard does not run ahead of the true time");
      }
      cluster_.RunFor(absl::Milliseconds(100));
    }
    return last;
  }

  ShellCluster cluster_;
  Random random_;
  const std::string payer_ = AccountOn(ShardId{0});
  const std::string payee_ = AccountOn(ShardId{1});
  int payments_ = 0;
};

}  // namespace

void PlayClocks(uint64_t seed) { Clocks(seed).Play(); }

}  // namespace paxledger::sim
