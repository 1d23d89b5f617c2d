#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/core/state_machine.h"
#include "txn/shard/account_log/account_log_check.h"
#include "txn/shard/id_store/id_store_check.h"
#include "txn/shard/state/checkpoint.h"
#include "txn/shard/tables/id_filter.h"

namespace paxledger {

/// Sums the state digest of a checkpoint anew from its rows, and holds it against the one that its head names: a state of which a row was
/// altered, whatever its checksums say, spreads to nobody.
/// Format:  docs/formats.md#state-digest
class StateRowsCheck : public RowsCheck {
 public:
  StateRowsCheck(ShardId shard, std::string cluster_id, StateMemory* memory = nullptr)
      : shard_(shard), digest_(std::move(cluster_id)), ids_(memory) {}

  // RowsCheck
  void Add(Table table, std::string_view key, std::string_view value) override;
  bool wants_rows() const override { return status_.ok() && !account_log_.done(); }
  void Reread(EngineReader& rows) override { status_ = account_log_.ReadBlock(rows, &digest_); }
  absl::Status End() const override;

  /// All ids that have a row; once.
  IdFilter TakeIds() { return std::move(ids_); }

 private:
  absl::Status AddState(std::string_view key, std::string_view value);
  absl::Status AddIds(Table table, std::string_view key, std::string_view value);

  ShardId shard_;
  MultisetDigest digest_;
  IdFilter ids_;
  std::optional<CheckpointHead> head_;
  std::optional<IdStoreCheck> store_;
  AccountLogCheck account_log_{shard_, {}};
  absl::Status status_;
};

}  // namespace paxledger
