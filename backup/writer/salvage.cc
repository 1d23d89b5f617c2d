#include "backup/writer/salvage.h"

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/format/next_mark.h"
#include "backup/writer/archived_entries.h"
#include "base/async/asio_executor.h"
#include "cluster/node_identity.h"
#include "replication/driver/log_store.h"
#include "replication/store/read_only_engine.h"
#include "txn/shard/audit_pages.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::backup {
namespace {

constexpr size_t kSliceBytes = 16 << 20;

/// What the disks have of one shard.
class LeftLog {
 public:
  explicit LeftLog(ShardId shard) : shard_(shard) {}

  absl::Status Add(Engine& engine, const Genesis& genesis, std::vector<ReplicaId> first_members) {
    const LogStore store(engine);
    const absl::StatusOr<LogIndex> chosen = store.ReadChosenThrough(shard_);
    const absl::StatusOr<std::optional<LogGap>> gap = store.ReadGap(shard_);
    if (!chosen.ok() || !gap.ok()) return chosen.ok() ? gap.status() : chosen.status();
    const absl::StatusOr<JournalFloor> floor = store.ReadFloor(shard_);
    if (!floor.ok()) return floor.status();
    // As at the start of a node: the stored index lags, and the entry after a floor is chosen.
    const LogIndex known = floor->through == LogIndex{} ? *chosen : std::max(*chosen, Next(floor->through));
    const LogIndex begun_at =
        genesis.restored.has_value() ? genesis.restored->shards[shard_.value].index : LogIndex{};
    absl::StatusOr<RecoveredLog> log = store.Recover(
        shard_,
        {known, known, *gap, GenesisDigest(genesis), {begun_at, std::move(first_members)}, floor->through});
    if (!log.ok()) return log.status();
    disks_.push_back({store, *gap, *std::move(log)});
    return absl::OkStatus();
  }

  /// Null: these disks do not tell, or contradict each other.
  SharedBytes Chosen(LogIndex index) const {
    SharedBytes known;
    std::optional<size_t> majority;  // the members are known up to the end of a chosen window
    for (const Disk& disk : disks_) {
      if (disk.log.chosen < index && index.value <= disk.log.chosen.value + disk.log.window)
        majority = disk.log.members.majority();
      SharedBytes value = ChosenOn(disk, index);
      if (value != nullptr && known != nullptr && *value != *known) return nullptr;
      if (value != nullptr) known = std::move(value);
    }
    if (known != nullptr) return known;
    std::map<Ballot, size_t> votes;
    for (const Disk& disk : disks_) {
      for (const RecoveredLog::Row& row : disk.log.above) {
        if (row.index == index && row.value != nullptr && ++votes[row.record.accepted] == majority)
          return row.value;
      }
    }
    return nullptr;
  }
  /// False: a disk has another entry there.
  bool Agrees(const Mark& mark) const {
    return std::all_of(disks_.begin(), disks_.end(), [&](const Disk& disk) {
      const SharedBytes value = ChosenOn(disk, mark.index);
      return value == nullptr || Sha256(mark.chain_before.view(), Sha256(*value).view()) == mark.chain;
    });
  }
  bool HasLostAfter(LogIndex index) const {
    return std::ranges::any_of(
        disks_, [&](const Disk& disk) { return std::max(disk.log.chosen, disk.log.damaged) > index; });
  }

  /// The accepted value with the highest ballot, which is the one that a new proposer would complete.
  SharedBytes Accepted(LogIndex index) const {
    const RecoveredLog::Row* best = nullptr;
    for (const Disk& disk : disks_) {
      if (disk.log.chosen >= index) return nullptr;
      for (const RecoveredLog::Row& row : disk.log.above) {
        if (row.index == index && row.value != nullptr &&
            (best == nullptr || best->record.accepted < row.record.accepted))
          best = &row;
      }
    }
    return best == nullptr ? nullptr : best->value;
  }

  bool HasRequestAfter(LogIndex index) const {
    bool found = false;
    for (const Disk& disk : disks_) {
      for (const RecoveredLog::Row& row : disk.log.above) {
        if (row.index <= index || row.value == nullptr) continue;
        NextMark({}, *row.value, [&found](const CommandView& command) {
          found = found || (command.kind != CommandKind::kFinish && command.kind != CommandKind::kClose);
        });
      }
    }
    return found;
  }

 private:
  struct Disk {
    LogStore store;
    std::optional<LogGap> gap;
    RecoveredLog log;
  };
  SharedBytes ChosenOn(const Disk& disk, LogIndex index) const {
    if (index > disk.log.chosen || (disk.gap.has_value() && disk.gap->Contains(index))) return nullptr;
    return disk.store.ReadValue(shard_, index).value_or(nullptr);
  }

  ShardId shard_;
  std::vector<Disk> disks_;
};

/// What follows `from`, as much as a slice holds; without parts: there is nothing.
absl::StatusOr<Slice> NextSlice(absl::FunctionRef<absl::StatusOr<SharedBytes>(LogIndex)> read,
                                const PageOrigin& origin, const Mark& from) {
  Mark to = from;
  std::string entries;

  while (entries.size() < kSliceBytes) {
    const absl::StatusOr<SharedBytes> value = read(Next(to.index));
    if (!value.ok()) return value.status();
    if (*value == nullptr) break;
    to = NextMark(to, **value);
    AppendJournalEntry(**value, "", &entries);
  }
  Slice slice;
  if (to == from) return slice;
  slice.head.cluster_id = origin.cluster_id;
  slice.head.parts = {{origin.shard, from, to}};
  AppendJournalHead(origin, {to.index, to.chain, Digest{}}, LogTime{to.clock_us}, Next(from.index),
                    &slice.pages.emplace_back());
  slice.pages.back().append(entries);
  return slice;
}

absl::Status SalvageShard(const LeftLog& log, const PageOrigin& origin, const SalvageOptions& options,
                          SliceWriter& writer, int64_t now_us, Salvaged* salvaged) {
  ArchivedEntries archived;
  if (options.archive != nullptr) {
    if (absl::Status opened = archived.Open(*options.archive, std::string(origin.cluster_id), origin.shard);
        !opened.ok())
      return opened;
  }
  const auto read = [&](LogIndex index) -> absl::StatusOr<SharedBytes> {
    if (SharedBytes value = log.Chosen(index); value != nullptr) return value;
    if (index <= archived.last()) return archived.Read(index);
    return options.include_undecided ? log.Accepted(index) : nullptr;
  };
  const Mark& mark = writer.standing().shards[origin.shard.value];
  const LogIndex before = mark.index;
  for (;;) {
    absl::StatusOr<Slice> slice = NextSlice(read, origin, mark);
    if (!slice.ok()) return slice.status();
    if (slice->head.parts.empty()) break;
    // Nobody knows what the disks that are lost had.
    if (absl::Status written = writer.Write(*std::move(slice), now_us, /*complete_at_us=*/0); !written.ok())
      return written;
  }
  salvaged->entries += mark.index.value - before.value;
  if (log.HasLostAfter(mark.index) || archived.last() > mark.index) {
    ++salvaged->unreadable;
  } else if (log.HasRequestAfter(mark.index)) {
    ++salvaged->undecided;
  }
  return absl::OkStatus();
}

absl::StatusOr<std::vector<std::unique_ptr<Engine>>> OpenAll(const std::vector<std::string>& data_dirs,
                                                             Executor& executor) {
  std::vector<std::unique_ptr<Engine>> engines;
  std::set<Incarnation> processes;
  for (const std::string& data_dir : data_dirs) {
    absl::StatusOr<std::unique_ptr<Engine>> engine = OpenReadOnlyEngine(data_dir, executor);
    if (!engine.ok()) return engine.status();
    const absl::StatusOr<std::vector<Incarnation>> lineage = LogStore(**engine).ReadLineage();
    if (!lineage.ok()) return lineage.status();
    // Its votes would count twice.
    for (Incarnation process : *lineage) {
      if (!processes.insert(process).second)
        return absl::InvalidArgumentError(absl::StrCat(
            data_dir, " is a copy of another data directory in the list: give only the newer one"));
    }
    engines.push_back(*std::move(engine));
  }
  return engines;
}

}  // namespace

absl::StatusOr<Salvaged> Salvage(const Genesis& genesis, const std::vector<std::string>& data_dirs,
                                 SliceWriter& writer, int64_t now_us, const SalvageOptions& options) {
  // A cluster that was restored from this backup has the same entries up to its cut, and others behind it. Each of its disks names it.
  for (const std::string& data_dir : data_dirs) {
    const absl::StatusOr<std::optional<NodeIdentity>> identity = ReadNodeIdentity(data_dir);
    if (!identity.ok()) return identity.status();
    if (identity->has_value() ? (*identity)->cluster_id != genesis.cluster_id : genesis.restored.has_value())
      return absl::DataLossError(
          absl::StrCat(data_dir, " does not belong to cluster ", genesis.cluster_id, "; nothing was added"));
  }
  boost::asio::io_context context{1};
  AsioExecutor executor(context);
  const absl::StatusOr<std::vector<std::unique_ptr<Engine>>> engines = OpenAll(data_dirs, executor);
  if (!engines.ok()) return engines.status();
  const std::vector<std::vector<ReplicaId>> placement = CreationPlacement(genesis);
  const std::vector<Mark>& marks = writer.standing().shards;
  std::vector<LeftLog> logs;
  for (uint32_t shard = 0; shard < genesis.shards; ++shard) {
    LeftLog& log = logs.emplace_back(ShardId{shard});
    for (const std::unique_ptr<Engine>& engine : *engines) {
      if (absl::Status added = log.Add(*engine, genesis, placement[shard]); !added.ok()) return added;
    }
    if (!log.Agrees(marks[shard]))
      return absl::DataLossError(absl::StrCat("a disk's entry ", marks[shard].index.value, " of shard ",
                                              shard,
                                              " differs from the backup, so the disk belongs to a different "
                                              "cluster or history; nothing was added"));
  }
  Salvaged salvaged;
  for (uint32_t shard = 0; shard < genesis.shards; ++shard) {
    const PageOrigin origin{genesis.cluster_id, "salvaged", genesis.shards, ShardId{shard}};
    if (absl::Status added = SalvageShard(logs[shard], origin, options, writer, now_us, &salvaged);
        !added.ok())
      return added;
  }
  return salvaged;
}

}  // namespace paxledger::backup
