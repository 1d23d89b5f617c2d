// corrections.md rule 9: the node that closes a period dies, and nobody asks again.
#include <optional>
#include <utility>

#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kDayUs = int64_t{86'400} * 1'000'000;

PeriodsPage PeriodsSeenBy(ShellCluster& cluster, uint32_t id) {
  std::optional<absl::StatusOr<PeriodsPage>> page;
  cluster.node(id).ListPeriods({"main"}, cluster.In(id, absl::Seconds(10)),
                               [&](absl::StatusOr<PeriodsPage> done) { page = std::move(done); });
  cluster.RunUntil([&] { return page.has_value(); });
  const absl::StatusOr<PeriodsPage> listed = page.value_or(absl::UnknownError("none"));
  Check(listed.ok(), "periods are listed");
  return *listed;
}

}  // namespace

void PlayAbandonedClosing(uint64_t seed) {
  ShellCluster cluster(seed, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, kLevelMax);
  const auto dies = static_cast<uint32_t>(1 + seed % 3);
  const uint32_t lives = 1 + dies % 3;
  cluster.Fund(AccountOn(ShardId{0}), 100);
  const Date through = Calendar{}.DateOf(LogTime{cluster.clock(dies).WallMicros() - 2 * kDayUs});
  cluster.node(dies).ClosePeriod({"main", through}, cluster.In(dies, absl::Seconds(10)),
                                 [](const absl::StatusOr<CloseResult>&) {});
  const ShardId shard = ShardOfRules("main", ShellCluster::kShards);
  const auto begun = [&] {
    return cluster.node(dies).machine(shard).rules().Of("main").rules.closed_through == through;
  };
  Check(cluster.RunUntil(begun), "the closing begins");
  cluster.Kill(dies);
  cluster.RunFor(absl::Seconds(1));
  Check(PeriodsSeenBy(cluster, lives).closing == through, "the node died before it wrote the report");
  cluster.RunFor(absl::Seconds(60));
  const PeriodsPage later = PeriodsSeenBy(cluster, lives);
  Check(!later.closing.has_value() && later.periods.size() == 1,
        "the other nodes end a closing whose node died");
}

}  // namespace paxledger::sim
