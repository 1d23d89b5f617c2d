#include "txn/archive/segment_check.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/mark.h"
#include "base/status/cause.h"
#include "txn/archive/collected_history.h"

namespace paxledger {
namespace {

constexpr size_t kDefectBytesMax = 1024;  // as in node.proto

/// Replicas trimmed their events at different points before format level 12. So only those from `events_from` on are compared.
bool IsSameHistory(const SegmentRows& ours, const SegmentRows& theirs, LogIndex events_from) {
  for (const Series series : {Series::kJournal, Series::kEntryRows, Series::kLeafTiles}) {
    if (RowsOf(ours, series) != RowsOf(theirs, series)) return false;
  }
  const auto events = [events_from](const SegmentRows& rows) {
    std::vector<HistoryRow> kept =
        ParseHistoryRows(RowsOf(rows, Series::kEvents)).value_or(std::vector<HistoryRow>());
    std::erase_if(kept, [events_from](const HistoryRow& row) { return row.number < events_from.value; });
    return kept;
  };
  return events(ours) == events(theirs);
}

/// What a new object is compared with: this node's rows, or else the object that it replaces.
struct SegmentComparison {
  ShardId shard;
  SegmentRecord previous;
  SegmentRecord segment;
  std::optional<CollectedHistory> local;
  SegmentRecord replaced;
  std::shared_ptr<const ArchiveKeys> keys;

  absl::StatusOr<SegmentAnswer> operator()(ObjectStore& store) {
    const absl::StatusOr<SegmentRows> fetched = FetchSegment(store, shard, segment, *keys);
    if (IsObjectDefect(fetched.status()))
      return SegmentAnswer{std::string(fetched.status().message().substr(0, kDefectBytesMax))};
    if (!fetched.ok()) return AsUnavailable(fetched.status());
    if (!ContinuesChain(*fetched, previous, segment))
      return SegmentAnswer{"its journal does not match the hash chain"};
    const absl::StatusOr<SegmentRows> known =
        local.has_value() ? AssembleRows(&*local) : FetchSegment(store, shard, replaced, *keys);
    const bool old_object_lost =
        !local.has_value() && (IsObjectDefect(known.status()) || absl::IsPermissionDenied(known.status()));
    if (old_object_lost) return SegmentAnswer{};
    if (!known.ok()) return AsUnavailable(known.status());
    const SegmentRecord& expected = local.has_value() ? local->segment : replaced;
    const bool same = expected.transfers == segment.transfers && expected.until == segment.until &&
                      IsSameHistory(*known, *fetched, std::max(expected.events_from, segment.events_from));
    return SegmentAnswer{same ? "" : "it differs from the history of the node that read it back"};
  }
};

/// Makes sure that the rows up to `through` are on this disk, in their final form.
Task<absl::Status> AwaitRows(NodeContext* node, ShardId shard, LogIndex through, Deadline deadline) {
  if (node->machine(shard).applied() < through) {
    const absl::StatusOr<LogIndex> reached = co_await node->replica().ReadBarrier(shard, deadline);
    if (!reached.ok()) co_return AsUnavailable(reached.status());
  }
  bool usable = node->Hosts(shard);
  if (usable && (node->machine(shard).checkpointed() < through || !node->machine(shard).converted()))
    usable = co_await AwaitCheckpoint(node, shard);
  if (!usable || node->machine(shard).checkpointed() < through || !node->machine(shard).converted())
    co_return absl::UnavailableError("the node is still catching up, or converting its history");
  co_return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<SegmentAnswer>> VerifySegment(NodeContext* node, SegmentQuestion question,
                                                  Deadline deadline) {
  const ArchiveOptions& options = node->options().archive;
  const ShardId shard = question.shard;
  const std::optional<SegmentRecord> segment = DecodeSegmentRecord(question.record);
  if (!segment.has_value() || segment->cluster_id != node->options().cluster_id)
    co_return absl::InvalidArgumentError("the record of the segment is malformed");
  if (options.workers == nullptr)
    co_return absl::UnavailableError("the node's configuration has no `archive`");
  const absl::Status ready = co_await AwaitRows(node, shard, segment->through, deadline);
  if (!ready.ok()) co_return ready;
  if (node->machine(shard).archive().archived_through() < segment->after) {
    const absl::StatusOr<LogIndex> reached = co_await node->replica().ReadBarrier(shard, deadline);
    if (!reached.ok() || !node->Hosts(shard))
      co_return absl::UnavailableError("the node is still catching up");
  }
  const ArchiveCatalog& catalog = node->machine(shard).archive();
  SegmentComparison comparison{shard,        catalog.EndingAt(segment->after),   *segment,
                               std::nullopt, catalog.EndingAt(segment->through), options.keys};
  if (comparison.previous.through != segment->after)
    co_return absl::UnavailableError("the segment continues no other");
  const bool pruned =
      std::max(catalog.pruned_through(), node->replica().Status(shard).pruned) >= segment->through;
  if (pruned &&
      (segment->replaces != comparison.replaced.name || segment->chain != comparison.replaced.chain))
    co_return absl::UnavailableError("another object has been recorded for the segment");
  if (!pruned) {
    absl::StatusOr<CollectedHistory> local =
        co_await CollectHistory(node, shard, comparison.previous, segment->through, SIZE_MAX);
    if (!local.ok()) co_return AsUnavailable(local.status());
    comparison.local = *std::move(local);
  }
  absl::StatusOr<SegmentAnswer> answer =
      co_await RunInBackground(*options.workers, *node->ports().executor, std::move(comparison));
  if (answer.ok() && !answer->defect.empty()) Mark("archive.read_back_failed");
  co_return answer;
}

}  // namespace paxledger
