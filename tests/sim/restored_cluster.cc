#include "tests/sim/restored_cluster.h"

#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "tests/sim/archive_checker.h"
#include "tests/sim/audit_checker.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {
namespace {

constexpr uint32_t kMachines = 3;
constexpr int64_t kRestoreUs = 600'000'000;  // between the last entry and the new start
constexpr int64_t kPatienceUs = 90'000'000;
constexpr int64_t kLookUs = 20'000;

Plan PlanAfter(const Plan& old) {
  Plan plan;
  plan.data_centres = kMachines;
  plan.shards = old.shards;
  plan.together = old.together;
  plan.checkpoint_commands = old.checkpoint_commands;
  plan.archive = old.archive;
  return plan;
}

class RestoredCluster {
 public:
  RestoredCluster(const Plan& old, uint64_t seed)
      : plan_(PlanAfter(old)), random_(seed), cluster_(plan_, random_.Next()) {
    cluster_.on_recovered = cluster_.on_work = cluster_.on_death = cluster_.on_ingested = [](uint32_t) {};
    cluster_.on_end = [this](uint32_t machine) { failure_ = absl::StrCat("machine ", machine, " ended"); };
    cluster_.on_failure = [this](std::string what) { failure_ = std::move(what); };
  }

  std::string Run(const std::vector<std::vector<std::string>>& journals, int64_t last_us,
                  std::shared_ptr<SimObjectStore> store) {
    cluster_.BeginWith(journals, std::move(store));
    for (uint32_t machine = 1; machine <= kMachines; ++machine) {
      cluster_.clock(machine).set_offset_us(last_us + kRestoreUs - SimClock::kEpochUs);
      cluster_.Boot(machine);
    }
    if (!failure_.empty()) return failure_;
    if (cluster_.node(1)->registrar().directory().version != 0)
      return "the nodes are those of the old cluster";
    if (!AtRest()) Mark("backup.in_flight_at_the_cut");
    Await([this] { return Serving(); }, "it does not start");
    if (failure_.empty()) CrashInTheFirstEntry(static_cast<uint32_t>(1 + random_.Below(kMachines)));
    if (failure_.empty()) Pay();
    Await([this] { return AtRest(); }, "what was in flight is never decided, or replicas differ");
    if (plan_.archive.on) RetireOldArchive();
    return failure_.empty() ? CheckAudit(cluster_) : failure_;
  }

 private:
  void RunFor(int64_t us) { cluster_.scheduler().RunUntil(cluster_.scheduler().now_us() + us); }
  void Await(const std::function<bool()>& condition, const char* complaint) {
    const int64_t end_us = cluster_.scheduler().now_us() + kPatienceUs;
    while (failure_.empty() && !condition()) {
      if (cluster_.scheduler().now_us() >= end_us) failure_ = complaint + Standing();
      RunFor(kLookUs);
    }
  }
  std::string Standing() {
    std::string text;
    for (uint32_t machine = 1; machine <= kMachines; ++machine) {
      absl::StrAppend(&text, "; machine ", machine);
      for (uint32_t shard = 0; shard < plan_.shards && cluster_.serving(machine); ++shard) {
        const ShardMachine& books = cluster_.node(machine)->machine(ShardId{shard});
        absl::StrAppend(&text, " ", shard, ":", books.applied().value, " (", books.in_doubt(), " in doubt)");
      }
    }
    for (uint32_t shard = 0; shard < plan_.shards && cluster_.serving(1); ++shard) {
      for (const InDoubt& doubt : cluster_.node(1)->machine(ShardId{shard}).AllReserved())
        absl::StrAppend(&text, "; shard ", shard, " holds attempt ", doubt.vote.of.attempt, VotesOn(doubt));
    }
    return text;
  }
  std::string VotesOn(const InDoubt& doubt) {
    std::string text;
    for (ShardId shard : doubt.participants) {
      const std::optional<Vote> vote = cluster_.node(1)->machine(shard).FindVote(doubt.vote.of);
      absl::StrAppend(&text, ", shard ", shard.value, vote.has_value() ? " has" : " has no vote");
      if (!vote.has_value()) continue;
      absl::StrAppend(&text, " vote kind ", static_cast<int>(vote->kind), " of attempt ", vote->of.attempt,
                      " with decision kind ", static_cast<int>(vote->finished.kind));
    }
    return text;
  }
  bool Serving() {
    for (uint32_t machine = 1; machine <= kMachines; ++machine) {
      if (!cluster_.serving(machine) || !cluster_.node(machine)->replica().HasQuorum()) return false;
    }
    return cluster_.DisksAreSure();
  }
  bool AtRest() {
    for (uint32_t shard = 0; shard < plan_.shards; ++shard) {
      const DigestsAtIndex first = cluster_.node(1)->machine(ShardId{shard}).digests();
      for (uint32_t machine = 1; machine <= kMachines; ++machine) {
        const ShardMachine& books = cluster_.node(machine)->machine(ShardId{shard});
        if (books.in_doubt() > 0 || books.digests().journal != first.journal ||
            books.digests().state != first.state)
          return false;
      }
    }
    return true;
  }

  /// The replay gave every machine the whole history. Once that is archived again, nothing depends on the old cluster's objects.
  void RetireOldArchive() {
    Await([this] { return IsArchiveSettled(cluster_) && AtRest(); }, "its history is not archived");
    cluster_.store()->RemoveFolder(SimCluster::kFirstId);
    if (failure_.empty()) failure_ = LoadArchivedHistory(cluster_);
  }

  void ProposeEverywhere(uint32_t machine) {
    const std::string command = EncodeTxnCommand(CloseCommand{LogTime{cluster_.clock(machine).WallMicros()}});
    cluster_.Enter(machine, [this, command](SimCluster::Gate gate) {
      for (uint32_t shard = 0; shard < plan_.shards; ++shard)
        gate.node.replica().Submit(ShardId{shard}, MachineId::kTxn, command, Urgency::kNow, 0).IgnoreError();
    });
  }
  /// One peer hears the proposal, the disk of its maker does not, and the next process there proposes to the other peer.
  void CrashInTheFirstEntry(uint32_t machine) {
    const uint32_t hears = 1 + machine % kMachines;
    const uint32_t deaf = 1 + hears % kMachines;
    cluster_.network().Cut(machine, deaf);
    cluster_.network().Cut(hears, deaf);
    DiskTrouble& trouble = cluster_.disk(machine).trouble();
    trouble.slow_until_us = cluster_.scheduler().now_us() + kLookUs;
    trouble.slow_us_max = 50 * kLookUs;
    ProposeEverywhere(machine);
    RunFor(kLookUs);
    cluster_.Crash(machine, SimNetwork::Death::kReset);
    cluster_.network().Cut(hears, machine);
    cluster_.network().Heal(machine, deaf);
    cluster_.Boot(machine);
    Await([&] { return cluster_.serving(machine) && cluster_.node(machine)->replica().HasQuorum(); },
          "it does not start again");
    if (!failure_.empty()) return;
    ProposeEverywhere(machine);
    RunFor(random_.Between(1, kLookUs));
    cluster_.network().Heal(hears, machine);
    cluster_.network().Heal(hears, deaf);
    Await([this] { return Serving(); }, "it does not come together again");
  }

  void Pay() {
    cluster_.Enter(1, [this](SimCluster::Gate gate) {
      std::vector<OpenAccountRequest> accounts = {{{"main", "new-a"}, {}}, {{"main", "new-b"}, {}}};
      for (OpenAccountRequest& account : accounts) account.spec.asset = "USD/2";
      const Deadline deadline = DeadlineAfter(cluster_.clock(1), absl::Seconds(30));
      gate.service.OpenAccounts(
          std::move(accounts), deadline, [this, gate, deadline](const std::vector<OpenAccountResult>&) {
            Transaction payment{"main", "after-the-restore", {}};
            Transfer& transfer = payment.transfers.emplace_back();
            transfer.debit_account = "new-a";
            transfer.credit_account = "new-b";
            transfer.amount = 1;
            gate.service.Execute({payment}, LogTime{}, deadline,
                                 [this](const std::vector<TransactionResult>& results) {
                                   paid_ = results.front().state == TransactionState::kCommitted;
                                 });
          });
    });
    Await([this] { return paid_; }, "no payment is taken");
  }

  Plan plan_;
  Random random_;
  SimCluster cluster_;
  bool paid_ = false;
  std::string failure_;
};

}  // namespace

std::string CheckRestoredCluster(const SimCluster& old, const std::vector<std::vector<std::string>>& journals,
                                 int64_t last_us, uint64_t seed) {
  const std::string wrong = RestoredCluster(old.plan(), seed).Run(journals, last_us, old.store());
  return wrong.empty() ? wrong : absl::StrCat("in the cluster of the restored books: ", wrong);
}

}  // namespace paxledger::sim
