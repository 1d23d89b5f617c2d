#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/str_format.h"
#include "tests/sim/fleet_scenes.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kReadCostUs = 2'000;  // so a host answers 500 a second
constexpr int64_t kOverloadS = 10;
constexpr int64_t kRecoveryS = 5;

/// Time stands still while a simulated node works, so each read that it has done keeps it from the next for a while.
void ChargeForReads(ShellCluster& cluster, uint32_t host) {
  cluster.strand(host).set_after_work([&cluster, host, charged = uint64_t{0}]() mutable {
    const uint64_t reads = cluster.Metric(host, R"(paxledger_reads_total{mode="local"})");
    const auto fresh = static_cast<int64_t>(reads - std::exchange(charged, reads));
    if (fresh == 0) return;
    cluster.strand(host).Pause();
    cluster.scheduler().After(fresh * kReadCostUs, EventKind::kFault, nullptr,
                              [&cluster, host] { cluster.Resume(host); });
  });
}

}  // namespace

void PlayOverload(uint64_t seed) {
  ShellCluster cluster(seed, 2);
  const ShardId shard{0};
  const LedgerKey account{"main", AccountOn(shard)};
  cluster.Fund(account.id, 1);
  cluster.RunFor(absl::Seconds(2));
  std::vector<uint32_t> gateways;
  for (uint32_t dc = 1; dc <= ShellCluster::kDataCentres; ++dc) {
    ChargeForReads(cluster, cluster.HostIn(dc, shard));
    gateways.push_back(cluster.HostIn(dc, ShardId{1}));
  }
  const auto repeats = [&] {
    uint64_t sum = 0;
    for (uint32_t gateway : gateways)
      sum += cluster.Metric(gateway, "paxledger_remote_questions_asked_again_total");
    return sum;
  };
  int64_t last_bad_s = -1;
  double attempts_max = 1;
  for (int64_t second = 0; second < kOverloadS + 2 * kRecoveryS; ++second) {
    const int64_t each = kSecondUs / kReadCostUs * (second < kOverloadS ? 200 : 60) / 100;
    const uint64_t before = repeats();
    for (int64_t i = 0; i < each; ++i) {
      for (uint32_t gateway : gateways) {
        cluster.node(gateway).ReadAccount(account, ReadMode::kLocal, {},
                                          cluster.In(gateway, absl::Seconds(1)),
                                          [&last_bad_s, second](absl::StatusOr<AccountRead> read) {
                                            if (!read.ok()) last_bad_s = std::max(last_bad_s, second);
                                          });
      }
      cluster.RunFor(absl::Microseconds(kSecondUs / each));
    }
    attempts_max =
        std::max(attempts_max, 1 + static_cast<double>(repeats() - before) / static_cast<double>(3 * each));
  }
  cluster.RunFor(absl::Seconds(2));
  absl::PrintF("at most %.2f attempts a request in any second; all in time %d s after the overload\n",
               attempts_max, last_bad_s + 1 - kOverloadS);
  Check(last_bad_s >= 0, "twice the capacity is an overload");
  Check(attempts_max <= 1.2, "repeats do not multiply an overload");
  Check(last_bad_s < kOverloadS + kRecoveryS, "an overload does not outlive its cause");
}

}  // namespace paxledger::sim
