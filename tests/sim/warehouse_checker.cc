#include "tests/sim/warehouse_checker.h"

#include <deque>
#include <map>
#include <utility>

#include "base/random.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "tests/unit/warehouse/export_world.h"

namespace paxledger::sim {

namespace {

using PostedTotals = std::map<std::string, std::pair<Amount, Amount>>;  // by account

/// Replays the journal of a host that has all of it. An export needs one more entry, which the cluster must not get.
bool CopyShard(SimCluster& cluster, ShardId shard, TestShard* copy) {
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    if (!cluster.counts(machine) || !cluster.hosts(machine, shard)) continue;
    Node& node = *cluster.node(machine);
    while (copy->journal.size() < node.machine(shard).applied().value) {
      const absl::StatusOr<SharedBytes> value =
          node.replica().ReadEntry(shard, LogIndex{copy->journal.size() + 1});
      if (!value.ok()) break;
      copy->journal.push_back(**value);
      copy->level = PeekEnvelope(**value).level;
    }
    if (copy->journal.size() < node.machine(shard).applied().value) continue;
    copy->Replay();
    return true;
  }
  return false;
}

absl::Status CheckExport(warehouse::MachineSource& source, const PostedTotals& expected, Random& random) {
  warehouse::MemoryDestination destination;
  destination.loses_responses = random.Chance(1, 2);
  source.page_items = 1 + random.Below(40);
  absl::Status status = Export(source, destination, 10 + random.Below(100));
  if (status.ok()) status = destination.Verify(source);
  if (!status.ok()) return status;
  PostedTotals totals;
  for (const boost::json::object& row : destination.Rows(warehouse::kAccountChanges))
    totals[JsonText(row, "account")];
  for (const boost::json::object& row : destination.Rows(warehouse::kStatementLines)) {
    auto& [debits, credits] = totals[JsonText(row, "account")];
    (JsonText(row, "side") == "debit" ? debits : credits) += JsonAmount(row, "amount");
  }
  return totals == expected ? absl::OkStatus()
                            : absl::DataLossError("its lines do not add up to the accounts");
}

}  // namespace

std::string CheckWarehouse(SimCluster& cluster, uint64_t seed) {
  std::deque<TestShard> copies;
  warehouse::MachineSource source;
  std::map<std::string, PostedTotals> ledgers;
  for (ShardId shard; shard.value < cluster.shards(); ++shard.value) {
    TestShard& copy = copies.emplace_back(shard, cluster.shards());
    if (!CopyShard(cluster, shard, &copy)) return absl::StrCat("the export cannot read shard ", shard.value);
    source.shards.push_back({copy.machine.get(), &copy.journal});
    source.moment = std::max(source.moment, copy.machine->clock());
    for (const AccountRow& row : copy.machine->ListAllAccounts("", SIZE_MAX)) {
      if (row.key.ledger.empty() || row.key.ledger.starts_with('!') || row.key.id.starts_with('!')) continue;
      ledgers[row.key.ledger][row.key.id] = {row.account.totals.debits_posted,
                                             row.account.totals.credits_posted};
    }
  }
  for (TestShard& copy : copies) copy.Apply({CloseCommand{source.moment}});
  Random random(seed);
  for (const auto& [ledger, totals] : ledgers) {
    source.ledger = ledger;
    if (const absl::Status status = CheckExport(source, totals, random); !status.ok())
      return absl::StrCat("the export of ledger ", ledger, " is wrong: ", status.message());
  }
  return "";
}

}  // namespace paxledger::sim
