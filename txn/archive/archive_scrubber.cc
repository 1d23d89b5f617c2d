#include "txn/archive/archive_scrubber.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "base/status/cause.h"
#include "txn/archive/segment_check.h"
#include "txn/archive/segment_writer.h"

namespace paxledger {

ArchiveScrubber::ArchiveScrubber(NodeContext& node, const Registrar& registrar,
                                 std::function<int64_t()> period_s)
    : node_(node), registrar_(registrar), period_s_(std::move(period_s)) {}

void ArchiveScrubber::Look() {
  const ArchiveOptions& options = node_.options().archive;
  if (options.workers == nullptr || options.scrub_every_us == 0 || running_) return;
  if (looked_at_us_ == 0 || looked_at_us_ > node_.wall_us()) looked_at_us_ = node_.wall_us();
  const int64_t period_us = period_s_() * 1'000'000;
  if (node_.wall_us() - looked_at_us_ <
      std::min(options.scrub_every_us, period_us > 0 ? period_us : INT64_MAX))
    return;
  AddDue(period_us);
  pending_.merge(node_.history().cache().TakeFailedSegments());
  running_ = !pending_.empty();
  if (running_) node_.tasks().Spawn(CheckPending());
}

void ArchiveScrubber::AddDue(int64_t period_us) {
  const int64_t since_us = std::exchange(looked_at_us_, node_.wall_us());
  if (period_us == 0) return;
  for (const ShardId shard : node_.HostedShards()) {
    for (const SegmentRecord& segment : node_.machine(shard).archive().segments()) {
      // Each replica has another phase.
      const auto phase_us =
          static_cast<int64_t>(ReadBigEndian64(segment.name.view()) * node_.options().self.value %
                               static_cast<uint64_t>(period_us));
      if ((since_us + phase_us) / period_us != (looked_at_us_ + phase_us) / period_us)
        pending_.emplace(shard, segment.through);
    }
  }
}

Task<void> ArchiveScrubber::CheckPending() {
  const std::set<Place> places = pending_;
  for (const Place& place : places) {
    const absl::Status read = co_await Verify(place);
    if (absl::IsUnavailable(read)) break;
    if (!IsObjectDefect(read)) continue;
    const absl::StatusOr<SegmentRepairAnswer> repaired = co_await Repair({place.first, place.second, ""});
    repaired.IgnoreError();  // the segment is then still pending
  }
  running_ = false;
}

Task<absl::Status> ArchiveScrubber::Verify(Place place) {
  const ArchiveOptions& options = node_.options().archive;
  if (options.workers == nullptr)
    co_return absl::UnavailableError("the node's configuration has no `archive`");
  const ShardId shard = place.first;
  const SegmentRecord segment =
      node_.Hosts(shard) ? node_.machine(shard).archive().EndingAt(place.second) : SegmentRecord{};
  absl::Status read = absl::AbortedError("the shard is not served by this node now");
  if (!segment.name.none()) {
    auto job = [shard, segment, keys = options.keys](ObjectStore& store) {
      return FetchSegment(store, shard, segment, *keys).status();
    };
    read = co_await RunInBackground(*options.workers, *node_.ports().executor, std::move(job));
    node_.counter("paxledger_archive_scrubbed_segments_total").Add();
  }
  pending_.insert(place);
  if (read.ok() || segment.name.none()) {
    pending_.erase(place);
    damaged_.erase(place);
  } else if (!IsObjectDefect(read)) {
    node_.counter("paxledger_archive_read_failures_total").Add();
  } else if (damaged_.emplace(place, std::string(read.message())).second) {
    Log(LogLevel::kWarn, "archive",
        "an object of the archive is missing or damaged: run `ledgerctl archive repair`")
        .With("object", SegmentObjectName(shard, segment))
        .With("why", ToStd(read.message()));
  }
  node_.ports().metrics->gauge("paxledger_archive_damaged_segments").Set(std::ssize(damaged_));
  co_return read;
}

void ArchiveScrubber::AddTo(ArchiveReport* report) const {
  if (damaged_.empty()) return;
  absl::StrAppend(&report->last_error, report->last_error.empty() ? "" : "; ",
                  "missing or damaged objects: ", damaged_.size(), ". Run `ledgerctl archive repair`");
}

Task<absl::StatusOr<SegmentListAnswer>> ArchiveScrubber::List(SegmentListQuestion question,
                                                              Deadline deadline) {
  const ShardId shard = question.shard;
  const int64_t end_us = (node_.now_us() + deadline.monotonic_us) / 2;
  SegmentListAnswer answer;
  for (LogIndex after = question.after;;) {
    if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard is not served by this node now");
    const ArchiveCatalog& catalog = node_.machine(shard).archive();
    answer.has_more = after < catalog.archived_through();
    if (!answer.has_more || answer.segments.size() >= question.limit ||
        (!answer.segments.empty() && node_.now_us() >= end_us))
      co_return answer;
    const SegmentRecord segment(catalog.SegmentsAfter(after).front());
    after = segment.through;
    ListedSegment listed{EncodeArchiveCommand(segment), SegmentObjectName(shard, segment), ""};
    // A restored cluster that has the history does not use the old cluster's object, and may have no archive at all.
    const bool is_used =
        after <= catalog.pruned_through() ||
        (segment.cluster_id == node_.options().cluster_id && node_.options().archive.workers != nullptr);
    if (!is_used) continue;
    if (question.verify) {
      const absl::Status read = co_await Verify({shard, after});
      listed.error = std::string(read.message());
    } else if (const auto known = damaged_.find({shard, after}); known != damaged_.end()) {
      listed.error = known->second;
    }
    answer.segments.push_back(std::move(listed));
  }
}

Task<absl::StatusOr<SegmentRepairAnswer>> ArchiveScrubber::Repair(SegmentRepairQuestion question) {
  const ShardId shard = question.shard;
  const absl::Status moved = absl::UnavailableError("the shard is not served by this node now");
  if (node_.options().archive.workers == nullptr)
    co_return SegmentRepairAnswer{"", "the node's configuration has no `archive`"};
  absl::Status status = co_await Verify({shard, question.through});
  if (!node_.Hosts(shard)) co_return moved;
  const SegmentRecord old = node_.machine(shard).archive().EndingAt(question.through);
  if (old.name.none()) co_return SegmentRepairAnswer{"", "no segment ends at that entry"};
  if (status.ok()) co_return SegmentRepairAnswer{SegmentObjectName(shard, old), ""};

  SegmentWriter writer(node_, registrar_);
  if (question.record.empty()) {
    if (old.through <= node_.machine(shard).archive().pruned_through())
      co_return SegmentRepairAnswer{
          "",
          absl::StrCat("the node has deleted this history, and cannot read its object: ", status.message())};
    status = co_await writer.Write(shard, {old.through, old});
  } else {
    const SegmentRecord segment = DecodeSegmentRecord(question.record).value_or(SegmentRecord{});
    const auto history = [](const SegmentRecord& of) {
      return std::tie(of.after, of.through, of.chain, of.until, of.transfers);
    };
    if (segment.replaces != old.name || history(segment) != history(old))
      co_return SegmentRepairAnswer{"", "the record does not describe a replacement for that segment"};
    status = co_await writer.Adopt(shard, segment);
  }
  if (absl::IsDataLoss(status)) co_return SegmentRepairAnswer{"", std::string(status.message())};
  if (status.ok()) status = co_await Verify({shard, question.through});
  if (!status.ok() || !node_.Hosts(shard)) co_return status.ok() ? moved : AsUnavailable(status);
  co_return SegmentRepairAnswer{
      SegmentObjectName(shard, node_.machine(shard).archive().EndingAt(question.through)), ""};
}

}  // namespace paxledger
