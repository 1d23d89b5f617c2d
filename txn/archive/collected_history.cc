#include "txn/archive/collected_history.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "replication/store/packed_rows.h"
#include "txn/segments/local_history.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

constexpr size_t kHistoryPageBytes = size_t{1} << 20;

std::optional<HistoryRow> LastRow(const std::vector<std::string>& pages) {
  if (pages.empty()) return std::nullopt;
  HistoryRow last;
  for (PackedRowReader rows(pages.back()); rows.Next();) last = {NumberOfKey(rows.key()), rows.value()};
  return last;
}

// Each page has its own snapshot, because files that are ingested while one is open are rewritten later.
Task<absl::Status> CollectSeries(NodeContext* node, Series series, size_t bytes_max,
                                 CollectedHistory* history) {
  EngineBatch::DeleteRange range = LocalRowsOf(history->shard, series, history->previous, history->segment);
  std::vector<std::string>& pages = history->pages[static_cast<size_t>(series)];
  for (size_t bytes = 0; !range.begin.empty() && range.begin < range.end;) {
    if (bytes >= bytes_max) {
      history->segment.through = LogIndex{LastRow(pages)->number};
      break;
    }
    const Completion<absl::StatusOr<EnginePage>> read(*node->ports().executor);
    node->ports().engine->Snapshot()->Read(
        range.table, range.begin, range.end, std::min(kHistoryPageBytes, bytes_max),
        [read](absl::StatusOr<EnginePage> page) { read.Set(std::move(page)); });
    absl::StatusOr<EnginePage> page = co_await read;
    if (!page.ok()) co_return page.status();
    bytes += page->rows.size();
    if (!page->rows.empty()) pages.push_back(std::move(page->rows));
    range.begin = std::move(page->next);
  }
  co_return absl::OkStatus();
}

absl::Status CountTransfers(CollectedHistory* history) {
  const std::optional<HistoryRow> last = LastRow(history->pages[static_cast<size_t>(Series::kEntryRows)]);
  if (!last.has_value()) return absl::OkStatus();
  const absl::StatusOr<EntryRow> row = DecodeEntryRow(LogIndex{last->number}, last->value);
  if (row.ok()) history->segment.transfers = row->transfers;
  return row.status();
}

bool HasRows(NodeContext& node, ShardId shard, LogIndex after, LogIndex last) {
  if (!node.Hosts(shard) || node.machine(shard).archive().pruned_through() > after) return false;
  const std::optional<HeldThrough> held = node.replica().HeldAt(shard, node.options().self);
  return node.replica().Status(shard).pruned <= after && held.has_value() && held->whole >= last;
}

}  // namespace

Task<absl::StatusOr<CollectedHistory>> CollectHistory(NodeContext* node, ShardId shard,
                                                      SegmentRecord previous, LogIndex last,
                                                      size_t bytes_max) {
  const auto not_here = [] {
    return absl::UnavailableError("this node does not have all of the segment's history");
  };
  if (!HasRows(*node, shard, previous.through, last)) co_return not_here();
  const uint64_t generation = node->machine(shard).generation();
  CollectedHistory history{shard, previous, {}, {}};
  history.segment.after = previous.through;
  history.segment.through = last;
  history.segment.transfers = previous.transfers;
  absl::Status status = co_await CollectSeries(node, Series::kJournal, bytes_max, &history);
  if (status.ok()) status = co_await CollectSeries(node, Series::kEntryRows, bytes_max, &history);
  if (status.ok()) status = CountTransfers(&history);
  if (status.ok()) status = co_await CollectSeries(node, Series::kLeafTiles, SIZE_MAX, &history);
  if (status.ok()) status = co_await CollectSeries(node, Series::kEvents, SIZE_MAX, &history);
  if (!HasRows(*node, shard, previous.through, last) || node->machine(shard).generation() != generation)
    co_return not_here();
  if (!status.ok()) co_return status;
  const Outbox& outbox = node->machine(shard).outbox();
  if (outbox.was_trimmed() && outbox.head().batch > Next(previous.through))
    history.segment.events_from = std::min(outbox.head().batch, Next(history.segment.through));
  co_return history;
}

Task<bool> AwaitCheckpoint(NodeContext* node, ShardId shard) {
  if (!node->Hosts(shard)) co_return false;
  const uint64_t generation = node->machine(shard).generation();
  const Completion<bool> written(*node->ports().executor);
  node->machine(shard).Checkpoint([written] { written.Set(true); });
  const bool done = co_await written;
  co_return done && node->Hosts(shard) && node->machine(shard).generation() == generation;
}

}  // namespace paxledger
