#include "txn/shard/account_log/account_log_check.h"

#include <optional>
#include <string>

#include "base/bulk/hashed_key.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {

absl::Status AccountLogCheck::ReadBlock(EngineReader& rows, MultisetDigest* digest) {
  AccountBlockReader block;
  absl::Status status = block.Read(rows, shard_, --unread_.end);
  for (size_t left = block.records().size(); left > 0 && status.ok(); --left) {
    const auto& [key, record] = block.records()[left - 1];
    if (!seen_.emplace(HashedKey(key).hash, Checksum64(key)).second) continue;
    const absl::StatusOr<std::optional<std::string>> read =
        rows.Get(Table::kState, StateRowKey(shard_, StateRow::kAccount, key));
    if (!read.ok()) return read.status();
    const std::optional<std::string>& row = *read;
    if (!row.has_value()) return absl::DataLossError("an account of the account log has no row");
    status = AccountCache::RemoveRow(key, *row, digest);
    status.Update(AccountCache::AddRow(key, record, digest));
  }
  return status;
}

}  // namespace paxledger
