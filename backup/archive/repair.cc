#include "backup/archive/repair.h"

#include <algorithm>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "backup/replay/replayer.h"
#include "base/json/json_fields.h"
#include "base/json/json_objects.h"
#include "clients/cpp/src/answer_status.h"
#include "replication/store/packed_rows.h"
#include "txn/segments/local_history.h"
#include "txn/segments/segment_rows.h"

namespace paxledger::backup {

namespace {

// A node counts up when the store loses or damages an upload.
constexpr uint64_t kUploadAttemptsTried = 4;

/// Without a replacement, the node checks the object, and writes one itself if it has to.
absl::Status RequestRepair(Client& client, const ClusterSegment& segment, const std::string& replacement,
                           std::optional<size_t> endpoint = std::nullopt) {
  ClientRequest request{.method = HttpMethod::kPut,
                        .target = absl::StrCat("/v1/cluster/archive/", segment.shard.value),
                        .timeout = absl::Seconds(60),
                        .server_deadline = absl::Seconds(30),
                        .only = endpoint};
  JsonFields(&request.body)
      .Number("last_entry", segment.record.through.value)
      .TextIfAny("record", absl::Base64Escape(replacement));
  return AnswerStatus(client.Call(std::move(request)));
}

/// It may raise `events_from` of the segment.
absl::StatusOr<SegmentRows> RebuildRows(Replayer& replayer, ShardId shard, const SegmentRecord& previous,
                                        SegmentRecord* segment) {
  ShardMachine& machine = replayer.machine(shard);
  if (machine.applied() < segment->through || !machine.converted() || previous.through != segment->after)
    return absl::FailedPreconditionError(
        absl::StrCat("the backup has this shard only up to entry ", machine.applied().value));
  if (machine.outbox().was_trimmed() && machine.outbox().head().batch > Next(segment->after))
    segment->events_from =
        std::max(segment->events_from, std::min(machine.outbox().head().batch, Next(segment->through)));
  CollectedHistory history{shard, previous, *segment, {}};
  for (size_t series = 0; series < kSeriesCount; ++series) {
    const EngineBatch::DeleteRange range =
        LocalRowsOf(shard, static_cast<Series>(series), previous, *segment);
    std::string& page = history.pages[series].emplace_back();
    const std::unique_ptr<EngineCursor> rows = replayer.engine().Scan(range.table, range.begin, range.end);
    for (; rows->valid(); rows->Next()) AppendPackedRow(&page, rows->key(), rows->value());
    if (!rows->status().ok()) return rows->status();
  }
  absl::StatusOr<SegmentRows> rows = AssembleRows(&history);
  if (rows.ok() && history.segment.chain != segment->chain)
    return absl::FailedPreconditionError("the backup has another history: check --cluster");
  return rows;
}

/// The same rows give the same object, and snapshots in the backup know it by its name. False: the key is lost, or the store keeps the damaged one.
bool RestoreUnderSameName(const HistoryArchive& archive, const ClusterSegment& segment,
                          const SegmentRows& rows) {
  for (uint64_t attempt = 0; attempt < kUploadAttemptsTried; ++attempt) {
    for (const std::string& key : archive.keys) {
      SegmentRecord record = segment.record;
      const std::string object = EncodeSegment(rows, {key, ArchiveOptions().block_bytes, attempt}, &record);
      if (record.name == segment.record.name)
        return archive.store->Put(SegmentObjectName(segment.shard, record), object).ok() &&
               FetchSegment(*archive.store, segment.shard, record, archive.keys).ok();
    }
  }
  return false;
}

struct SegmentUploader {
  Client& client;
  const HistoryArchive& archive;
  std::string cluster_id;

  absl::Status Repair(Replayer& replayer, const SegmentRecord& previous,
                      const ClusterSegment& segment) const {
    SegmentRecord record = segment.record;
    const absl::StatusOr<SegmentRows> rows = RebuildRows(replayer, segment.shard, previous, &record);
    if (!rows.ok()) return rows.status();
    if (RestoreUnderSameName(archive, segment, *rows)) return RequestRepair(client, segment, "");
    record.cluster_id = cluster_id;
    record.replaces = segment.record.name;
    const std::string object =
        EncodeSegment(*rows, {archive.keys.front(), ArchiveOptions().block_bytes, 0}, &record);
    if (absl::Status put = archive.store->Put(SegmentObjectName(segment.shard, record), object); !put.ok())
      return put;
    return RequestRepair(client, segment, EncodeArchiveCommand(record));
  }
};

}  // namespace

absl::Status RepairFromReplicas(Client& client, std::vector<ClusterSegment>* segments) {
  for (ClusterSegment& segment : *segments) {
    for (size_t endpoint = 0; endpoint < client.endpoints() && !segment.error.empty(); ++endpoint) {
      absl::Status repaired = RequestRepair(client, segment, "", endpoint);
      if (absl::IsPermissionDenied(repaired)) return repaired;
      if (repaired.ok()) segment.error.clear();
    }
  }
  return absl::OkStatus();
}

absl::Status RepairFromBackup(Client& client, const RepairSource& source, const HistoryArchive& archive,
                              std::vector<ClusterSegment>* segments) {
  ReplayerOptions options = ToolOptions(source.listing, source.workspace.folder + "/books", source.workspace);
  options.hosted.clear();
  std::vector<Mark> until(options.shards);
  for (const ClusterSegment& segment : *segments) {
    if (segment.error.empty()) continue;
    if (segment.shard.value >= options.shards)
      return absl::InvalidArgumentError("the backup belongs to another cluster");
    options.hosted.insert(segment.shard);
    until[segment.shard.value] = source.listing.whole[segment.shard.value];
  }
  if (options.hosted.empty()) return absl::OkStatus();
  const absl::StatusOr<boost::json::object> status = ReadObject(client.Call({.target = "/v1/audit/status"}));
  if (!status.ok()) return status.status();

  const absl::StatusOr<std::unique_ptr<Replayer>> opened = Replayer::Open(options);
  if (!opened.ok()) return opened.status();
  Replayer& replayer = **opened;
  RunProgress progress{"replay", 0, JournalPosition{until, {}}.entries()};
  absl::Status replayed =
      replayer.Replay({source.backup, source.listing, {}, until}, {.after_entry = [&](const CopiedEntry&) {
                        ++progress.done;
                        source.workspace.show_progress(progress);
                      }});
  source.workspace.show_progress({});
  if (!replayed.ok()) return replayed;
  replayer.Finish();
  for (const ShardId shard : options.hosted) {
    while (replayer.machine(shard).ContinueConversion()) replayer.Finish();
  }

  const SegmentUploader uploader{client, archive, JsonText(*status, "cluster_id")};
  SegmentRecord previous;
  for (ClusterSegment& segment : *segments) {
    if (segment.record.after == LogIndex{}) previous = {};
    if (!segment.error.empty())
      segment.error = std::string(uploader.Repair(replayer, previous, segment).message());
    previous = segment.record;
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
