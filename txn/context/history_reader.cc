#include "txn/context/history_reader.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "base/async/join.h"
#include "txn/context/node_context.h"
#include "txn/shard/archive/line_links.h"

namespace paxledger {
namespace {

absl::Status StateWasReplaced() {
  return absl::UnavailableError("the shard moved to another node meanwhile");
}

}  // namespace

HistoryReader::HistoryReader(NodeContext& node)
    : node_(node),
      cache_(node.options().archive, *node.ports().executor, *node.ports().clock, *node.ports().metrics) {}

Task<absl::Status> HistoryReader::Load(ShardId shard, absl::Status miss, Deadline deadline) {
  const uint64_t generation = node_.machine(shard).generation();
  const bool answered = node_.Hosts(shard);
  const absl::Status loaded = co_await cache_.Load(std::move(miss), deadline);
  const bool same = node_.replica().Serves(shard) && node_.machine(shard).generation() == generation;
  if (!same || (answered && !node_.Hosts(shard))) co_return StateWasReplaced();
  co_return loaded;
}

Task<absl::StatusOr<std::string>> HistoryReader::ReadEntryRow(ShardId shard, LogIndex index,
                                                              Deadline deadline) {
  return Read(shard, deadline, [this, shard, index] { return node_.machine(shard).ReadEntryRow(index); });
}

Task<absl::StatusOr<StatementScan::Progress>> HistoryReader::StepStatement(ShardId shard, StatementScan* scan,
                                                                           size_t lines_max,
                                                                           Deadline deadline) {
  const auto step = [this, shard, scan, lines_max] {
    return node_.machine(shard).StepStatement(*scan, lines_max);
  };
  absl::StatusOr<StatementScan::Progress> progress = step();
  if (progress.ok() || !SegmentCache::IsMiss(progress.status())) co_return progress;
  const uint64_t generation = node_.machine(shard).generation();
  const size_t lines = std::min(lines_max, scan->lines_ahead());
  co_await FetchAhead(shard, Series::kEntryRows,
                      FollowLineLinks(*node_.ports().engine, shard, scan->next_line(), lines), deadline);
  if (!node_.Hosts(shard) || node_.machine(shard).generation() != generation) co_return StateWasReplaced();
  // Only one line, so that the next miss fetches ahead again.
  const auto one_line = [this, shard, scan] { return node_.machine(shard).StepStatement(*scan, 1); };
  progress = co_await Read(shard, deadline, one_line);
  co_return progress;
}

absl::StatusOr<SharedBytes> HistoryReader::ReadEntry(ShardId shard, LogIndex index) {
  if (!node_.replica().Hosts(shard)) return StateWasReplaced();
  absl::StatusOr<std::optional<std::string>> value =
      node_.machine(shard).archive().Find(Series::kJournal, index.value);
  if (!value.ok()) return value.status();
  if (!value->has_value()) return ArchiveUnavailable("the segment does not have the journal entry");
  return std::make_shared<const std::string>(**std::move(value));
}

namespace {

/// The expiry of an order reads its request, which may be archived.
bool WaitsForOverdueOrder(ShardMachine& machine, std::string_view prepare) {
  const auto vote = [&] { (void)machine.TryOut(prepare); };
  return std::ranges::any_of(machine.FollowUpsOf(machine.holds().RequestedBy(vote)),
                             [](const auto& hold) { return hold.second.as_one; });
}

}  // namespace

absl::Status HistoryReader::CheckCanVote(std::span<const ShardId> shards, std::string_view prepare) {
  constexpr int64_t kRecentUs = 10'000'000;
  for (const ShardId shard : shards) {
    if (!node_.Hosts(shard) || node_.machine(shard).archive().archived_through() == LogIndex{}) continue;
    ShardMachine& machine = node_.machine(shard);
    const uint64_t misses = machine.line_sums().misses();
    absl::Status failure = cache_.RecentFailure(kRecentUs);
    if (!failure.ok() && WaitsForOverdueOrder(machine, prepare)) return failure;
    (void)machine.TryOut(prepare);
    if (machine.line_sums().misses() == misses) continue;
    return failure.ok() ? ArchiveUnavailable("the account's earlier spending could not be read in time")
                        : failure;
  }
  return absl::OkStatus();
}

Task<void> HistoryReader::FetchAhead(ShardId shard, Series series, std::vector<LogIndex> entries,
                                     Deadline deadline) {
  if (!node_.Hosts(shard)) co_return;
  const LogIndex pruned = series == Series::kJournal ? node_.replica().Status(shard).pruned
                                                     : node_.machine(shard).archive().pruned_through();
  std::erase_if(entries, [pruned](LogIndex index) { return index > pruned; });
  entries.erase(std::unique(entries.begin(), entries.end()), entries.end());
  entries.resize(std::min(entries.size(), cache_.blocks_ahead_max()));
  if (entries.size() < 2) co_return;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (const LogIndex index : entries) all.Spawn(FetchRow(shard, series, index, deadline));
  const absl::Status fetched = co_await all.Done();
  (void)fetched;
}

Task<absl::Status> HistoryReader::FetchRow(ShardId shard, Series series, LogIndex index, Deadline deadline) {
  const auto find = [&] { return node_.machine(shard).archive().Find(series, index.value); };
  const absl::StatusOr<std::optional<std::string>> row = co_await Read(shard, deadline, find);
  co_return row.status();
}

void HistoryReader::FetchEntry(ShardId shard, LogIndex index, Deadline deadline,
                               absl::AnyInvocable<void(absl::StatusOr<SharedBytes>)> done) {
  node_.tasks().Spawn(DeliverEntry(shard, index, deadline, std::move(done)));
}

Task<void> HistoryReader::DeliverEntry(ShardId shard, LogIndex index, Deadline deadline,
                                       absl::AnyInvocable<void(absl::StatusOr<SharedBytes>)> done) {
  const auto read = [&] { return ReadEntry(shard, index); };
  absl::StatusOr<SharedBytes> value = co_await Read(shard, deadline, read);
  done(std::move(value));
}

}  // namespace paxledger
