#include "tests/sim/checkpoint_checker.h"

#include <memory>
#include <optional>
#include <source_location>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "replication/recovery/row_source.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger::sim {
namespace {

class DiskReader : public EngineReader {
 public:
  explicit DiskReader(const SimDisk& disk) : disk_(disk) {}

  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override {
    const auto row = disk_.rows(table).find(std::string(key));
    return row == disk_.rows(table).end() ? std::nullopt : std::optional(row->second);
  }
  std::unique_ptr<EngineCursor> Scan(Table, std::string_view, std::string_view) override {
    CheckFailed("a check of rows rereads single rows", std::source_location::current());
  }

 private:
  const SimDisk& disk_;
};

absl::Status CheckShard(const SimDisk& disk, ShardId shard, const ShardMachine& machine) {
  if (!disk.rows(Table::kState).contains(StateRowKey(shard, StateRow::kHead, {}))) return absl::OkStatus();
  const std::unique_ptr<RowsCheck> check = machine.CheckRows();
  for (const Table table : kMachineTables) {
    for (const auto& [key, value] : disk.rows(table)) {
      if (ReadBigEndian32(key) == shard.value) check->Add(table, key, value);
    }
  }
  for (DiskReader rows(disk); check->wants_rows();) check->Reread(rows);
  return check->End();
}

}  // namespace

std::string CheckCheckpoints(SimCluster& cluster) {
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    for (ShardId shard; cluster.counts(machine) && shard.value < cluster.shards(); ++shard.value) {
      Node& node = *cluster.node(machine);
      if (!node.Hosts(shard) || cluster.altered(machine, shard)) continue;
      const absl::Status status = CheckShard(cluster.disk(machine), shard, node.machine(shard));
      if (!status.ok())
        return absl::StrCat("machine ", machine, " has a wrong checkpoint of shard ", shard.value, ": ",
                            status.message());
    }
  }
  return {};
}

}  // namespace paxledger::sim
