#include "replication/recovery/readable_rows.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/status/cause.h"
#include "replication/driver/log_row.h"
#include "replication/driver/log_store.h"
#include "replication/recovery/catch_up.h"
#include "replication/recovery/row_source.h"
#include "replication/rollback_guard/disk_trust.h"

namespace paxledger {

namespace {

// Lost entries are fetched one by one. Beyond this, a rejoin is faster.
constexpr uint64_t kLostEntriesMax = 200'000;

class ReadableRows {
 public:
  ReadableRows(Engine& damaged, const RowCopyOptions& options, CopiedRowSink sink)
      : engine_(damaged), store_(damaged), options_(options), sink_(sink) {}

  absl::StatusOr<LostRows> Copy() {
    absl::Status status = CopyAll(Table::kMeta, *engine_.Scan(Table::kMeta, "", ""));
    if (absl::IsDataLoss(status)) return WithContext("the node's own metadata is damaged", status);
    for (ShardId shard; status.ok() && shard.value < options_.shards; ++shard.value)
      status = CopyLogAndCheckState(shard);
    for (const Table table : kMachineTables) {
      for (ShardId shard; status.ok() && shard.value < options_.shards; ++shard.value) {
        if (!lost_.states.contains(shard)) status = CopyAll(table, *ScanShard(table, shard));
      }
    }
    if (!status.ok()) return status;
    if (lost_.votes) DiskTrust::AddVotesLost(lost_.marks);
    return std::move(lost_);
  }

 private:
  static std::string PrefixOf(uint32_t shard) {
    return LogKey(ShardId{shard}, LogIndex{}).substr(0, sizeof(shard));
  }

  std::unique_ptr<EngineCursor> ScanShard(Table table, ShardId shard) {
    return engine_.Scan(table, PrefixOf(shard.value), PrefixOf(shard.value + 1));
  }

  absl::Status CopyAll(Table table, EngineCursor& rows) {
    for (; rows.valid(); rows.Next()) {
      if (absl::Status taken = sink_(table, rows.key(), rows.value()); !taken.ok()) return taken;
    }
    return rows.status();
  }

  bool IsStateReadable(ShardId shard) {
    return std::ranges::all_of(kMachineTables, [&](Table table) {
      const std::unique_ptr<EngineCursor> rows = ScanShard(table, shard);
      while (rows->valid()) rows->Next();
      return rows->exhausted();
    });
  }

  absl::Status CopyLogAndCheckState(ShardId shard) {
    const absl::StatusOr<LogIndex> chosen = store_.ReadChosenThrough(shard);
    const absl::StatusOr<JournalFloor> floor = store_.ReadFloor(shard);
    const absl::StatusOr<std::optional<LogGap>> gap = store_.ReadGap(shard);
    const absl::StatusOr<Configuration> changed =
        store_.ReadConfiguration(shard, chosen.value_or(LogIndex{}), {});
    for (const absl::Status& read : {chosen.status(), floor.status(), gap.status(), changed.status()}) {
      if (!read.ok()) return read;
    }
    if (absl::Status copied = CopyLog(shard, Next(floor->through), *chosen, *gap); !copied.ok())
      return copied;
    const bool loses_state = options_.drop_all_states || !IsStateReadable(shard);
    const bool is_pruned = floor->through != LogIndex{};
    const bool has_peers = (changed->members.empty() ? options_.first_members : changed->members.size()) > 1;
    if (!has_peers && (lost_.votes || lost_.entries > 0 || (loses_state && is_pruned)))
      return absl::FailedPreconditionError(absl::StrCat("shard ", shard.value, " has no other replica"));
    if (!loses_state) return absl::OkStatus();
    lost_.states.insert(shard);
    // Without the mark, the node replays its own journal. A shard without entries has no snapshot to copy.
    if (has_peers && (*chosen != LogIndex{} || is_pruned)) CatchUp::AddStateLost(shard, lost_.marks);
    return absl::OkStatus();
  }

  absl::Status CopyLog(ShardId shard, LogIndex next, LogIndex chosen, const std::optional<LogGap>& gap) {
    for (;; next = Next(next)) {
      const std::unique_ptr<EngineCursor> rows =
          engine_.Scan(Table::kLog, LogKey(shard, next), PrefixOf(shard.value + 1));
      for (; rows->valid(); rows->Next()) {
        if (absl::Status taken = sink_(Table::kLog, rows->key(), rows->value()); !taken.ok()) return taken;
        next = Next(IndexOfLogKey(rows->key()));
      }
      if (rows->exhausted()) return absl::OkStatus();
      if (gap.has_value() && gap->Contains(next)) next = Next(gap->last);
      // A scan can fail for the sake of other rows.
      const std::string key = LogKey(shard, next);
      if (const std::optional<std::string> row = engine_.Get(Table::kLog, key).value_or(std::nullopt)) {
        if (absl::Status taken = sink_(Table::kLog, key, *row); !taken.ok()) return taken;
      } else if (next > chosen) {
        // Nobody knows how many records followed. Without them, the log is that of an older copy of the disk.
        Mark("repair.last_votes_lost");
        lost_.votes = true;
        return absl::OkStatus();
      } else if (++lost_.entries > kLostEntriesMax) {
        return absl::DataLossError(
            absl::StrCat("more than ", kLostEntriesMax, " journal entries cannot be read"));
      }
    }
  }

  Engine& engine_;
  LogStore store_;
  RowCopyOptions options_;
  CopiedRowSink sink_;
  LostRows lost_;
};

}  // namespace

absl::StatusOr<LostRows> CopyReadableRows(Engine& damaged, const RowCopyOptions& options,
                                          CopiedRowSink sink) {
  return ReadableRows(damaged, options, sink).Copy();
}

}  // namespace paxledger
