#include "txn/shard/account_log/account_block.h"

#include <optional>
#include <utility>

#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

absl::Status AccountBlockReader::Read(EngineReader& engine, ShardId shard, uint64_t number) {
  records_.clear();
  absl::StatusOr<std::optional<std::string>> read =
      engine.Get(Table::kHistory, NumberedRowKey(shard, TableRow::kAccountBlock, number));
  if (!read.ok()) return read.status();
  block_ = std::move(*read).value_or("");
  if (block_.starts_with(kAccountBlockVersion)) {
    PackedRowReader rows(std::string_view(block_).substr(1));
    while (records_.size() <= kAccountBlockRecordsMax && rows.Next())
      records_.push_back({rows.key(), rows.value()});
    if (rows.ok() && records_.size() <= kAccountBlockRecordsMax) return absl::OkStatus();
  }
  return absl::DataLossError("a block of the account log is damaged or missing");
}

}  // namespace paxledger
