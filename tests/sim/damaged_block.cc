#include "tests/sim/damaged_block.h"

#include "base/check.h"
#include "replication/recovery/readable_rows.h"
#include "replication/recovery/row_source.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger::sim {

namespace {

struct UnreadableBlock {
  Table table;
  std::string first;
  std::string last;
};

class CursorUpToDamage : public EngineCursor {
 public:
  explicit CursorUpToDamage(std::unique_ptr<EngineCursor> rows) : rows_(std::move(rows)) {}
  bool valid() const override { return rows_->valid(); }
  std::string_view key() const override { return rows_->key(); }
  std::string_view value() const override { return rows_->value(); }
  void Next() override { rows_->Next(); }
  absl::Status status() const override {
    return valid() ? absl::OkStatus() : absl::DataLossError("bad checksum");
  }

 private:
  std::unique_ptr<EngineCursor> rows_;
};

class DamagedEngine : public SimEngine {
 public:
  DamagedEngine(Scheduler& scheduler, SimExecutor& strand, SimDisk& disk, UnreadableBlock block)
      : SimEngine(scheduler, strand, disk, {}, 0), block_(std::move(block)) {}

  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override {
    if (table == block_.table && key >= block_.first && key <= block_.last)
      return absl::DataLossError("bad checksum");
    return SimEngine::Get(table, key);
  }

  std::unique_ptr<EngineCursor> Scan(Table table, std::string_view begin, std::string_view end) override {
    if (table != block_.table || begin > block_.last || end <= block_.first)
      return SimEngine::Scan(table, begin, end);
    return std::make_unique<CursorUpToDamage>(SimEngine::Scan(table, begin, block_.first));
  }

 private:
  UnreadableBlock block_;
};

std::string NameOfBlock(const UnreadableBlock& block) {
  if (block.table == Table::kTables && KindOfRow(block.first) == TableRow::kIdPage) return "damaged id page";
  if (block.table == Table::kHistory && KindOfRow(block.first) == TableRow::kIdBlock)
    return "damaged id block";
  return "damaged block of " + std::string(TableName(block.table));
}

}  // namespace

std::string DamageBlockAndRepair(SimCluster& cluster, uint32_t machine, Random& random) {
  SimDisk& disk = cluster.disk(machine);
  const bool of_log = cluster.lost(machine) && random.Chance(2, 3);
  const Table table = of_log ? Table::kLog : kMachineTables[random.Below(std::size(kMachineTables))];
  const Rows& rows = disk.rows(table);
  if (rows.empty()) return "";
  const auto key_at = [&rows](size_t number) {
    return std::next(rows.begin(), static_cast<std::ptrdiff_t>(std::min(number, rows.size() - 1)))->first;
  };
  const size_t first = random.Below(rows.size());
  const UnreadableBlock block{table, key_at(first), key_at(first + random.Below(of_log ? 64 : 4))};

  SimExecutor strand(cluster.scheduler(), machine);
  DamagedEngine damaged(cluster.scheduler(), strand, disk, block);
  Rows copy[kTableCount];
  absl::StatusOr<LostRows> lost =
      CopyReadableRows(damaged, {.shards = cluster.shards(), .first_members = 3},
                       [&copy](Table into, std::string_view key, std::string_view value) {
                         copy[static_cast<size_t>(into)].emplace(key, value);
                         return absl::OkStatus();
                       });
  Check(lost.ok(), "a damaged block can be repaired");
  disk.Replace(copy);
  disk.Append(std::move(lost->marks));
  disk.MakeReadable(1);
  disk.MakeDurable(1);
  return NameOfBlock(block);
}

}  // namespace paxledger::sim
