#include "txn/context/history_reader.h"

#include <memory>
#include <optional>
#include <utility>

#include "txn/context/node_context.h"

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
  return Read(shard, deadline, [this, shard, scan, lines_max] {
    return node_.machine(shard).StepStatement(*scan, lines_max);
  });
}

absl::StatusOr<SharedBytes> HistoryReader::ReadEntry(ShardId shard, LogIndex index) {
  if (!node_.replica().Hosts(shard)) return StateWasReplaced();
  absl::StatusOr<std::optional<std::string>> value =
      node_.machine(shard).archive().Find(Series::kJournal, index.value);
  if (!value.ok()) return value.status();
  if (!value->has_value()) return ArchiveUnavailable("the segment does not have the journal entry");
  return std::make_shared<const std::string>(**std::move(value));
}

absl::Status HistoryReader::CheckCanVote(std::span<const ShardId> shards, std::string_view prepare) {
  constexpr int64_t kRecentUs = 10'000'000;
  for (const ShardId shard : shards) {
    if (!node_.Hosts(shard) || node_.machine(shard).archive().archived_through() == LogIndex{}) continue;
    ShardMachine& machine = node_.machine(shard);
    const uint64_t misses = machine.line_sums().misses();
    (void)machine.TryOut(prepare);
    if (machine.line_sums().misses() == misses) continue;
    const absl::Status failure = cache_.RecentFailure(kRecentUs);
    return failure.ok() ? ArchiveUnavailable("the account's earlier spending could not be read in time")
                        : failure;
  }
  return absl::OkStatus();
}

void HistoryReader::PrefetchEntry(ShardId shard, LogIndex index) {
  if (index <= node_.replica().Status(shard).pruned) cache_.Prefetch(ReadEntry(shard, index).status());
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
