#include "backup/verify/incremental.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "backup/snapshots/catalog.h"
#include "backup/snapshots/reread.h"
#include "backup/snapshots/upload.h"
#include "backup/snapshots/verify_state.h"
#include "backup/verify/replay_check.h"
#include "backup/verify/restored_audit.h"

namespace paxledger::backup {
namespace {

// The unit in which old slices are read again.
constexpr uint64_t kRangeBytes = 64 << 20;

/// Extends `hooks` to divide the entries after `marks` into `ranges`, whose positions lack the slice numbers. After `stop_at`, they end the
/// replay with kCancelled.
ReplayHooks RecordingRanges(ReplayHooks hooks, std::vector<Mark> marks, absl::Time stop_at,
                            std::vector<VerifiedRange>* ranges) {
  hooks.before_slice = [ranges, stop_at, next = std::move(hooks.before_slice)](const Slice& slice) {
    return !ranges->empty() && absl::Now() >= stop_at ? absl::CancelledError() : next(slice);
  };
  hooks.before_entry = [ranges, marks = std::move(marks)](const CopiedEntry& entry) mutable {
    if (ranges->empty() || ranges->back().bytes >= kRangeBytes) ranges->push_back({{marks, {}}, 0});
    ranges->back().end.shards[entry.shard.value] = marks[entry.shard.value] = entry.mark;
    ranges->back().bytes += entry.value.size();
  };
  return hooks;
}

/// One run of `VerifyIncrementally`.
class IncrementalRun {
 public:
  IncrementalRun(const BackupSource& source, const IncrementalOptions& options, VerifyState& state,
                 VerifyResult& result)
      : source_(source),
        options_(options),
        state_(state),
        progress_(state.progress()),
        result_(result),
        counts_(result.incremental.emplace()),
        open_store_([&source] { return OpenStore(source.url); }) {}

  absl::Status Run() {
    if (absl::Status found = FindCutAndKeys(); !found.ok()) return found;
    if (absl::Status opened = OpenReplayer(); !opened.ok()) return opened;
    if (LacksAuditCheckpoint()) return StateError("the auditor's checkpoint is missing");
    if (absl::Status replayed = Replay(); !replayed.ok() || !result_.passed()) return replayed;
    absl::Status audited = AuditRestoredData(
        *replayer_,
        {source_.cluster_id, state_.audit_folder(), options_.save_every, options_.workspace.show_progress},
        &result_);
    if (!audited.ok() || !result_.passed() || progress_.ranges.empty()) return audited;
    absl::StatusOr<SnapshotContents> contents = replayer_->PrepareSnapshot();
    if (!contents.ok()) return contents.status();
    counts_.archive_objects = contents->archive_objects;
    if (absl::Status committed = Commit(); !committed.ok()) return committed;
    if (listing_.has_hole()) result_.AddIncomplete(kHoleFinding);
    // A damaged old slice fails the run, but makes a snapshot of the verified data all the more valuable.
    if (absl::Status read = Reread(); !read.ok()) return read;
    return options_.write_snapshot ? WriteSnapshot(*std::move(contents)) : absl::OkStatus();
  }

 private:
  absl::Status StateError(absl::string_view problem) const {
    return absl::InternalError(
        absl::StrCat(problem, ": delete ", state_.path(), " to verify from the first entry"));
  }

  /// The writer soon merges and deletes the newest slice, which shows the current keys. So it is read right after the listing.
  absl::Status FindCutAndKeys() {
    constexpr int kListingsMax = 3;
    for (int attempt = 1;; ++attempt) {
      if (absl::Status found = FindCut(); !found.ok() || !options_.write_snapshot) return found;
      keys_ = CurrentKeys(*source_.store, listing_, source_.identities);
      if (!absl::IsNotFound(keys_.status()) || attempt == kListingsMax) return absl::OkStatus();
    }
  }

  /// An audit from the first entry needs history that the state may have dropped.
  bool LacksAuditCheckpoint() const {
    std::error_code error;
    if (std::filesystem::exists(state_.audit_folder() + "/checkpoint", error)) return false;
    for (ShardId shard; shard.value < cut_.size(); ++shard.value) {
      if (replayer_->machine(shard).archive().pruned_through() != LogIndex{}) return true;
    }
    return false;
  }

  absl::Status FindCut() {
    const JournalPosition verified = progress_.position();
    result_.entries = verified.entries();
    earlier_ranges_ = progress_.ranges.size();
    absl::StatusOr<ListedCut> found =
        FindCutFrom(*source_.store, source_.cluster_id, source_.identities, verified, std::nullopt);
    if (!found.ok()) return found.status();
    listing_ = std::move(found->listing);
    cut_ = std::move(found->cut.shards);
    result_.until_us = found->cut.at_us;
    if (verified.shards.empty()) return absl::OkStatus();
    const auto is_known = [&](const WriterView& writer) { return verified.slices.contains(writer.writer); };
    if (std::ranges::none_of(listing_.writers, is_known) || verified.shards.size() != cut_.size())
      return StateError("the state belongs to another backup of this cluster");
    for (size_t shard = 0; shard < cut_.size(); ++shard) {
      const Mark& mark = verified.shards[shard];
      if (listing_.whole[shard].index < mark.index)
        return absl::DataLossError(absl::StrCat("entry ", listing_.whole[shard].index.value + 1, " of shard ",
                                                shard,
                                                " was verified earlier, but is missing from the backup"));
      // Both cuts are consistent, so their union is too.
      if (cut_[shard].index < mark.index) cut_[shard] = mark;
    }
    return absl::OkStatus();
  }

  absl::Status OpenReplayer() {
    const absl::StatusOr<std::string> data_dir = state_.BeginWork();
    if (!data_dir.ok()) return data_dir.status();
    absl::StatusOr<std::unique_ptr<Replayer>> replayer =
        Replayer::Open(ToolOptions(listing_, *data_dir, options_.workspace));
    if (absl::IsResourceExhausted(replayer.status())) return replayer.status();
    if (!replayer.ok()) return StateError(replayer.status().message());
    replayer_ = *std::move(replayer);
    const std::vector<Mark> marks = progress_.position().shards;
    for (uint32_t shard = 0; shard < marks.size(); ++shard) {
      if (replayer_->machine(ShardId{shard}).journal() != marks[shard].chain)
        return StateError("the database does not match the progress file");
    }
    return absl::OkStatus();
  }

  absl::Status Commit() {
    absl::Status closed = replayer_->Close();
    replayer_.reset();
    if (!closed.ok()) return absl::InternalError(closed.message());
    return state_.Commit();
  }

  /// Ends with a commit, so that the audit's checkpoint is never ahead of the committed database.
  absl::Status Replay() {
    const uint64_t entries_before = result_.entries;
    ReplayCheck check(result_, options_.workspace, JournalPosition{cut_, {}}.entries() - entries_before);
    for (bool more = true; more;) {
      JournalPosition position = progress_.position();
      position.shards.resize(cut_.size());
      std::vector<VerifiedRange> ranges;
      absl::Status fed = replayer_->Replay({source_, listing_, position, cut_},
                                           RecordingRanges(check.HooksFor(*replayer_), position.shards,
                                                           absl::Now() + options_.save_every, &ranges));
      counts_.new_entries = result_.entries - entries_before;
      more = absl::IsCancelled(fed);
      if (!more && !fed.ok()) return fed;
      if (!result_.passed()) return absl::OkStatus();
      if (ranges.empty()) break;
      for (const VerifiedRange& range : ranges) {
        position = AdvancePosition(*source_.store, listing_, position, range.end.shards);
        progress_.ranges.push_back({position, range.bytes});
      }
      progress_.snapshot_is_current = false;
      replayer_->Finish();
      if (absl::Status committed = Commit(); !committed.ok()) return committed;
      if (absl::Status opened = OpenReplayer(); !opened.ok()) return opened;
    }
    for (const Mark& mark : cut_) result_.last_entry_us = std::max(result_.last_entry_us, mark.clock_us);
    return absl::OkStatus();
  }

  absl::Status Reread() {
    for (size_t i = 0; i < earlier_ranges_; ++i) counts_.stored_bytes += progress_.ranges[i].bytes;
    for (const SnapshotFile& file : progress_.files) counts_.stored_bytes += file.bytes();
    const RereadOptions options{source_.cluster_id, source_.identities, options_.reread_bytes / 2};
    const absl::StatusOr<uint64_t> slices =
        RereadSlices(*source_.store, options, earlier_ranges_, &progress_);
    if (absl::IsDataLoss(slices.status())) {
      result_.AddIncomplete(std::string(
          ExplainDamagedSlice(*source_.store, source_.cluster_id, {}, slices.status()).message()));
    } else if (!slices.ok()) {
      return slices.status();
    }
    absl::StatusOr<RereadChunksResult> chunks = RereadSnapshot(open_store_, options, &progress_);
    if (!chunks.ok()) return chunks.status();
    counts_.reread_bytes = slices.value_or(0) + chunks->bytes;
    counts_.snapshot_damage = std::move(chunks->damaged);
    return state_.SaveProgress();
  }

  absl::Status WriteSnapshot(SnapshotContents contents) {
    if (!progress_.snapshot.empty() && progress_.snapshot_is_current) {
      counts_.snapshot = progress_.snapshot;
      return absl::OkStatus();
    }
    if (!keys_.ok()) return keys_.status();
    absl::StatusOr<std::vector<SnapshotFile>> files =
        PlanSnapshotFiles(state_.committed_data_dir(), progress_.files);
    if (!files.ok()) return StateError(files.status().message());
    progress_.files = *std::move(files);
    progress_.snapshot.clear();
    const ChunkUpload upload{open_store_, source_.cluster_id, state_.committed_data_dir(), *keys_,
                             [this] { return state_.SaveProgress(); }};
    const absl::StatusOr<uint64_t> uploaded = UploadChunks(upload, &progress_.files);
    if (absl::IsInternal(uploaded.status())) return StateError(uploaded.status().message());
    if (!uploaded.ok()) return uploaded.status();
    const SnapshotManifest manifest{source_.cluster_id, absl::ToUnixMicros(absl::Now()), progress_.position(),
                                    std::move(contents), progress_.files};
    const std::string name = ManifestName(manifest);
    if (absl::Status put = source_.store->Put(name, EncryptManifest(manifest, *keys_)); !put.ok()) return put;
    counts_.snapshot = progress_.snapshot = name;
    counts_.uploaded_bytes = *uploaded;
    progress_.snapshot_is_current = true;
    return state_.SaveProgress();
  }

  const BackupSource& source_;
  const IncrementalOptions& options_;
  VerifyState& state_;
  VerifyProgress& progress_;
  VerifyResult& result_;
  IncrementalResult& counts_;
  StoreOpener open_store_;
  BackupListing listing_;
  std::vector<Mark> cut_;
  absl::StatusOr<std::vector<Identity>> keys_;  // for a new snapshot
  size_t earlier_ranges_ = 0;                   // those that this run has not read
  std::unique_ptr<Replayer> replayer_;          // the working copy
};

}  // namespace

absl::Status VerifyIncrementally(const BackupSource& source, const IncrementalOptions& options,
                                 VerifyResult* result) {
  const absl::StatusOr<std::unique_ptr<VerifyState>> state =
      VerifyState::Open(options.workspace.folder, source.cluster_id);
  if (!state.ok()) return state.status();
  return IncrementalRun(source, options, **state, *result).Run();
}

}  // namespace paxledger::backup
