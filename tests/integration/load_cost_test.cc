// What a transfer costs in things that can be counted, for several loads, and the most that each may cost: so it shows when a change makes transfers
// dearer, whatever the machine. Three data centres on the simulator's ports.
#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <new>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cluster/capacity.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace {
std::atomic<uint64_t> allocations;
}

void* operator new(std::size_t size) {
  allocations.fetch_add(1, std::memory_order_relaxed);
  void* room = std::malloc(size);
  if (room == nullptr) std::abort();
  return room;
}
void operator delete(void* room) noexcept { std::free(room); }
void operator delete(void* room, std::size_t) noexcept { std::free(room); }

namespace paxledger {
namespace {

constexpr uint32_t kAccounts = 200;

struct Load {
  const char* name;
  LedgerPlacement placement;
  size_t in_request;        // transfers
  size_t requests;          // one after the other
  bool hot;                 // one account is in all
  bool is_distant = false;  // the owner's vote is sent too (consensus.md rule 3)
  bool is_remote =
      false;  // each data centre has two nodes, and the coordinator does not host the first account
};

/// Of the whole cluster, for one transfer.
struct Cost {
  double entries = 0;
  double messages = 0;
  double bytes_sent = 0;
  double syncs = 0;
  double allocations = 0;
};

/// The most that a load may cost.
struct Limits {
  Cost newest;
  Cost older;  // below format level 13
};

struct LoadedCluster {
  explicit LoadedCluster(const Load& load)
      : ledger_(load.placement == LedgerPlacement::kTogether ? TogetherName("main", ShellCluster::kShards)
                                                             : "main"),
        cluster_(1, load.is_remote ? 2 : 1),
        host_(cluster_.HostIn(1, ShardOfAccount(ledger_, "a0", ShellCluster::kShards))),
        via_(load.is_remote && host_ == 1 ? 4 : 1) {
    std::vector<OpenAccountRequest> accounts;
    for (uint32_t i = 0; i < kAccounts; ++i) {
      accounts.push_back({{ledger_, absl::StrCat("a", i)}, {}});
      accounts.back().spec.asset = "USD/2";
    }
    bool opened = false;
    cluster_.node(1).OpenAccounts(std::move(accounts), cluster_.In(1, absl::Seconds(5)),
                                  [&](const std::vector<OpenAccountResult>&) { opened = true; });
    EXPECT_TRUE(cluster_.RunUntil([&] { return opened; }));
    if (load.is_distant) cluster_.FixTimes(absl::Milliseconds(3), absl::Microseconds(500));
    cluster_.RunFor(absl::Seconds(load.is_distant ? 45 : 5));
  }

  std::vector<Transaction> NextRequest(const Load& load, uint64_t* sent) const {
    std::vector<Transaction> transactions;
    for (size_t i = 0; i < load.in_request; ++i, ++*sent) {
      const uint64_t debit = *sent * 7919 % kAccounts;
      const uint64_t credit = load.hot ? 0 : (debit + 1 + *sent % (kAccounts - 1)) % kAccounts;
      transactions.push_back(Payment(absl::StrCat("payment-", *sent),
                                     absl::StrCat("a", debit == credit ? 1 : debit),
                                     absl::StrCat("a", credit), 5));
      transactions.back().ledger = ledger_;
    }
    return transactions;
  }

  void Pay(uint32_t via, std::vector<Transaction> transactions) {
    for (const TransactionResult& result : cluster_.Execute(via, std::move(transactions)))
      EXPECT_EQ(result.state, TransactionState::kCommitted);
  }

  struct Counts {
    uint64_t entries, messages, bytes, syncs, allocations;
  };
  Counts CountsNow() {
    uint64_t syncs = 0;
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) syncs += cluster_.Syncs(id);
    uint64_t entries = 0;
    for (uint32_t id = 1; id <= cluster_.nodes(); id += ShellCluster::kDataCentres)
      entries += cluster_.Metric(id, "paxledger_log_entries_total");
    return {entries, cluster_.network().messages(), cluster_.network().bytes(), syncs, allocations.load()};
  }

  std::string ledger_;
  ShellCluster cluster_;
  uint32_t host_;
  uint32_t via_;
};

struct LoadCost : public testing::TestWithParam<std::pair<Load, Limits>>, public LoadedCluster {
  LoadCost() : LoadedCluster(GetParam().first) {}
};

TEST_P(LoadCost, IsWithinItsLimits) {
  const auto& [load, limits] = GetParam();
  const Cost& most = IsActive(Feature::kPipeline, TestLevel()) ? limits.newest : limits.older;
  uint64_t sent = 0;
  Pay(via_, NextRequest(load, &sent));  // what is learnt once
  const uint64_t warm = sent;
  const Counts before = CountsNow();
  for (size_t i = 0; i < load.requests; ++i) Pay(via_, NextRequest(load, &sent));
  const Counts after = CountsNow();
  const auto each = [transfers = static_cast<double>(sent - warm)](uint64_t from, uint64_t to) {
    return static_cast<double>(to - from) / transfers;
  };
  const Cost cost{each(before.entries, after.entries), each(before.messages, after.messages),
                  each(before.bytes, after.bytes), each(before.syncs, after.syncs),
                  each(before.allocations, after.allocations)};
  std::printf("%s: entries %.3f, messages %.3f, bytes sent %.0f, syncs %.3f, allocations %.1f\n", load.name,
              cost.entries, cost.messages, cost.bytes_sent, cost.syncs, cost.allocations);
  EXPECT_LE(cost.entries, most.entries);
  EXPECT_LE(cost.messages, most.messages);
  EXPECT_LE(cost.bytes_sent, most.bytes_sent);
  EXPECT_LE(cost.syncs, most.syncs);
  EXPECT_LE(cost.allocations, most.allocations);
  if (load.is_remote) return;
  // `ledgerctl capacity` plans for distant data centres.
  if (load.placement != LedgerPlacement::kTogether || (load.in_request == 1 && !load.is_distant)) return;
  const Capacity planned =
      PlanCapacity({.transfers = 1, .batched_percent = load.in_request > 1 ? 100.0 : 0.0}, {}, {});
  EXPECT_NEAR(planned.wire_bytes_per_second, cost.bytes_sent, cost.bytes_sent / 10)
      << "as `ledgerctl capacity` has it";
}

TEST(RemoteBatch, CostsTheHostNoMoreThanALocalOne) {
  if (!IsActive(Feature::kPipeline, TestLevel())) GTEST_SKIP() << "each item has its own watch at this level";
  const Load load{"remote", LedgerPlacement::kTogether, 1000, 10, false, false, true};
  LoadedCluster world(load);
  uint64_t counted = 0;
  uint64_t of_host = 0;
  for (uint32_t id = 1; id <= world.cluster_.nodes(); ++id) {
    world.cluster_.strand(id).set_after_work([&, id] {
      const uint64_t before = std::exchange(counted, allocations.load());
      if (id == world.host_) of_host += counted - before;
    });
  }
  uint64_t sent = 0;
  const auto host_allocations = [&](uint32_t via) {
    world.Pay(via, world.NextRequest(load, &sent));
    of_host = 0;
    for (size_t i = 0; i < load.requests; ++i) {
      std::vector<Transaction> request = world.NextRequest(load, &sent);
      counted = allocations.load();
      world.Pay(via, std::move(request));
    }
    return static_cast<double>(of_host) / static_cast<double>(load.requests * load.in_request);
  };
  const double local = host_allocations(world.host_);
  const uint64_t sent_locally = sent;
  const auto messages = [&] {
    const char* name = "paxledger_node_messages_sent_total";
    return world.cluster_.Metric(world.host_, name) + world.cluster_.Metric(world.via_, name);
  };
  const uint64_t messages_before = messages();
  const double remote = host_allocations(world.via_);
  const double per_transfer =
      static_cast<double>(messages() - messages_before) / static_cast<double>(sent - sent_locally);
  std::printf("allocations on the host: local %.1f, remote %.1f; watch messages %.4f\n", local, remote,
              per_transfer);
  EXPECT_LE(remote, 1.1 * local);
  EXPECT_LE(per_transfer, 0.02) << "four messages for each convoy of 250";
}

// A tenth above what was counted.
INSTANTIATE_TEST_SUITE_P(
    Loads, LoadCost,
    testing::Values(
        std::pair{Load{"one at a time, together", LedgerPlacement::kTogether, 1, 400, false},
                  Limits{{1.1, 4.5, 830, 3.4, 223}, {1.1, 8.9, 1480, 3.4, 310}}},
        std::pair{Load{"one at a time, together, distant", LedgerPlacement::kTogether, 1, 400, false, true},
                  Limits{{1.1, 8.9, 1480, 3.4, 310}, {1.1, 8.9, 1480, 3.4, 310}}},
        std::pair{Load{"one at a time, spread", LedgerPlacement::kSpread, 1, 400, false},
                  Limits{{2.6, 20.7, 3530, 6, 630}, {2.6, 23.2, 3950, 6, 735}}},
        std::pair{Load{"batches, together", LedgerPlacement::kTogether, 1000, 10, false},
                  Limits{{0.003, 0.014, 170, 0.007, 8}, {0.003, 0.018, 170, 0.007, 12}}},
        std::pair{Load{"batches, spread", LedgerPlacement::kSpread, 1000, 10, false},
                  Limits{{0.009, 0.077, 985, 0.017, 69}, {0.009, 0.091, 985, 0.017, 76}}},
        std::pair{Load{"batches, together, remote", LedgerPlacement::kTogether, 1000, 10, false, false, true},
                  Limits{{0.002, 0.024, 335, 0.005, 12}, {0.003, 0.036, 425, 0.007, 69}}},
        std::pair{Load{"batches, spread, remote", LedgerPlacement::kSpread, 1000, 12, false, false, true},
                  Limits{{0.009, 0.114, 1285, 0.027, 77}, {0.01, 0.15, 1410, 0.03, 147}}},
        std::pair{Load{"batches, together, one hot account", LedgerPlacement::kTogether, 1000, 10, true},
                  Limits{{0.003, 0.014, 170, 0.007, 8}, {0.003, 0.018, 170, 0.007, 12}}}),
    [](const auto& test) {
      std::string name;
      for (const char* c = test.param.first.name; *c != '\0'; ++c)
        if (std::isalnum(static_cast<unsigned char>(*c)) != 0) name.push_back(*c);
      return name;
    });

}  // namespace
}  // namespace paxledger
