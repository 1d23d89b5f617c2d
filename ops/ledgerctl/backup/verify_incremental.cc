#include "ops/ledgerctl/backup/verify_incremental.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "base/memory_limit.h"
#include "ops/backup/snapshots/catalog.h"
#include "ops/backup/snapshots/reread.h"
#include "ops/backup/snapshots/upload.h"
#include "ops/backup/snapshots/verify_state.h"
#include "ops/ledgerctl/backup/verify_audit.h"
#include "ops/ledgerctl/backup/verify_replay.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

// The unit in which old slices are read again.
constexpr uint64_t kRangeBytes = 64 << 20;

/// Passes entries on, and divides them into ranges. After `interval`, it ends the feed with kCancelled.
class RangeRecorder : public backup::JournalSink {
 public:
  RangeRecorder(backup::JournalSink& sink, std::vector<backup::Mark> from, absl::Duration interval)
      : sink_(sink), marks_(std::move(from)), stop_at_(absl::Now() + interval) {}

  absl::Status Begin(const backup::Slice& slice) override {
    if (!ranges_.empty() && absl::Now() >= stop_at_) return absl::CancelledError();
    return sink_.Begin(slice);
  }
  absl::Status Take(const backup::CopiedEntry& entry) override {
    if (ranges_.empty() || ranges_.back().bytes >= kRangeBytes) ranges_.push_back({{marks_, {}}, 0});
    ranges_.back().end.shards[entry.shard.value] = marks_[entry.shard.value] = entry.mark;
    ranges_.back().bytes += entry.value.size();
    return sink_.Take(entry);
  }
  /// Their positions lack the slice numbers.
  const std::vector<backup::VerifiedRange>& ranges() const { return ranges_; }

 private:
  backup::JournalSink& sink_;
  std::vector<backup::Mark> marks_;
  absl::Time stop_at_;
  std::vector<backup::VerifiedRange> ranges_;
};

/// One run of `VerifyIncrementally`.
class IncrementalRun {
 public:
  IncrementalRun(const BackupSource& source, const IncrementalOptions& options, backup::VerifyState& state,
                 VerifyResult& result)
      : source_(source),
        options_(options),
        state_(state),
        progress_(state.progress()),
        result_(result),
        counts_(result.incremental.emplace()),
        open_store_([&source] { return backup::OpenStore(source.url); }) {}

  absl::Status Run() {
    if (absl::Status found = FindCutAndKeys(); !found.ok()) return found;
    if (absl::Status opened = OpenBooks(); !opened.ok()) return opened;
    if (LacksAuditCheckpoint()) return StateError("the auditor's checkpoint is missing");
    if (absl::Status replayed = Replay(); !replayed.ok() || !result_.passed()) return replayed;
    absl::Status audited = AuditRestoredData(*books_, state_.audit_folder(), options_.save_every, &result_);
    if (!audited.ok() || !result_.passed() || progress_.ranges.empty()) return audited;
    absl::StatusOr<backup::SnapshotContents> contents = books_->PrepareSnapshot();
    if (!contents.ok()) return contents.status();
    if (absl::Status committed = Commit(); !committed.ok()) return committed;
    if (archive_.has_hole()) result_.AddIncomplete(kHoleFinding);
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
    for (int listing = 1;; ++listing) {
      if (absl::Status found = FindCut(); !found.ok() || !options_.write_snapshot) return found;
      keys_ = backup::CurrentKeys(*source_.store, archive_, source_.identities);
      if (!absl::IsNotFound(keys_.status()) || listing == kListingsMax) return absl::OkStatus();
    }
  }

  /// An audit from the first entry needs history that the state may have dropped.
  bool LacksAuditCheckpoint() const {
    std::error_code error;
    if (std::filesystem::exists(state_.audit_folder() + "/checkpoint", error)) return false;
    for (ShardId shard; shard.value < cut_.size(); ++shard.value) {
      if (books_->IsPruned(shard)) return true;
    }
    return false;
  }

  absl::Status FindCut() {
    const backup::JournalPosition verified = progress_.position();
    result_.entries = verified.entries();
    earlier_ranges_ = progress_.ranges.size();
    absl::StatusOr<backup::ArchiveCut> found =
        backup::FindCutFrom(*source_.store, source_.cluster_id, source_.identities, verified, std::nullopt);
    if (!found.ok()) return found.status();
    archive_ = std::move(found->archive);
    cut_ = std::move(found->cut.shards);
    result_.until_us = found->cut.at_us;
    if (verified.shards.empty()) return absl::OkStatus();
    const auto is_known = [&](const backup::WriterView& writer) {
      return verified.slices.contains(writer.writer);
    };
    if (std::ranges::none_of(archive_.writers, is_known) || verified.shards.size() != cut_.size())
      return StateError("the state belongs to another backup of this cluster");
    for (size_t shard = 0; shard < cut_.size(); ++shard) {
      const backup::Mark& mark = verified.shards[shard];
      if (archive_.whole[shard].index < mark.index)
        return absl::DataLossError(absl::StrCat("entry ", archive_.whole[shard].index.value + 1, " of shard ",
                                                shard,
                                                " was verified earlier, but is missing from the backup"));
      // Both cuts are consistent, so their union is too.
      if (cut_[shard].index < mark.index) cut_[shard] = mark;
    }
    return absl::OkStatus();
  }

  absl::Status OpenBooks() {
    const absl::StatusOr<std::string> data_dir = state_.BeginWork();
    if (!data_dir.ok()) return data_dir.status();
    const auto give_up = [folder = state_.path()] {
      Complain(
          "ledgerctl backup verify: cannot write to %s: put --state on a working disk with enough free "
          "space\n",
          folder);
      ::_exit(static_cast<int>(ExitCode::kUsage));
    };
    absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> books =
        backup::BuiltBooks::Open({.folder = *data_dir,
                                  .cluster_id = source_.cluster_id,
                                  .shards = static_cast<uint32_t>(cut_.size()),
                                  .books = archive_.books.id,
                                  .memory_bytes = MemoryLimit() / 2,
                                  .on_disk_failure = give_up});
    if (absl::IsResourceExhausted(books.status())) return books.status();
    if (!books.ok()) return StateError(books.status().message());
    books_ = *std::move(books);
    const std::vector<backup::Mark> marks = progress_.position().shards;
    for (uint32_t shard = 0; shard < marks.size(); ++shard) {
      if (books_->ChainOf(ShardId{shard}) != marks[shard].chain)
        return StateError("the database does not match the progress file");
    }
    return absl::OkStatus();
  }

  absl::Status Commit() {
    absl::Status closed = books_->Close();
    books_.reset();
    if (!closed.ok()) return absl::InternalError(closed.message());
    return state_.Commit();
  }

  /// Ends with a commit, so that the audit's checkpoint is never ahead of the committed database.
  absl::Status Replay() {
    const uint64_t entries_before = result_.entries;
    ComparingReplay replay(result_, cut_.size(),
                           backup::JournalPosition{cut_, {}}.entries() - entries_before);
    for (bool more = true; more;) {
      backup::JournalPosition position = progress_.position();
      position.shards.resize(cut_.size());
      replay.set_books(*books_);
      RangeRecorder recorder(replay, position.shards, options_.save_every);
      absl::Status fed =
          backup::FeedJournalFrom(*source_.store, archive_, source_.identities, position, cut_, recorder);
      counts_.new_entries = result_.entries - entries_before;
      more = absl::IsCancelled(fed);
      if (!more && !fed.ok()) return fed;
      if (!result_.passed()) return absl::OkStatus();
      if (recorder.ranges().empty()) break;
      for (const backup::VerifiedRange& range : recorder.ranges()) {
        position = backup::AdvancePosition(*source_.store, archive_, position, range.end.shards);
        progress_.ranges.push_back({position, range.bytes});
      }
      progress_.snapshot_is_current = false;
      books_->Finish();
      if (absl::Status committed = Commit(); !committed.ok()) return committed;
      if (absl::Status opened = OpenBooks(); !opened.ok()) return opened;
    }
    for (const backup::Mark& mark : cut_)
      result_.last_entry_us = std::max(result_.last_entry_us, mark.clock_us);
    return absl::OkStatus();
  }

  absl::Status Reread() {
    for (size_t i = 0; i < earlier_ranges_; ++i) counts_.stored_bytes += progress_.ranges[i].bytes;
    for (const backup::SnapshotFile& file : progress_.files) counts_.stored_bytes += file.bytes();
    const backup::RereadOptions options{source_.cluster_id, source_.identities, options_.reread_bytes / 2};
    const absl::StatusOr<uint64_t> slices =
        backup::RereadSlices(*source_.store, options, earlier_ranges_, &progress_);
    if (absl::IsDataLoss(slices.status())) {
      result_.AddIncomplete(std::string(slices.status().message()));
    } else if (!slices.ok()) {
      return slices.status();
    }
    absl::StatusOr<backup::RereadChunksResult> chunks =
        backup::RereadSnapshot(open_store_, options, &progress_);
    if (!chunks.ok()) return chunks.status();
    counts_.reread_bytes = slices.value_or(0) + chunks->bytes;
    counts_.snapshot_damage = std::move(chunks->damaged);
    return state_.SaveProgress();
  }

  absl::Status WriteSnapshot(backup::SnapshotContents contents) {
    if (!progress_.snapshot.empty() && progress_.snapshot_is_current) {
      counts_.snapshot = progress_.snapshot;
      return absl::OkStatus();
    }
    if (!keys_.ok()) return keys_.status();
    absl::StatusOr<std::vector<backup::SnapshotFile>> files =
        backup::PlanSnapshotFiles(state_.committed_data_dir(), progress_.files);
    if (!files.ok()) return StateError(files.status().message());
    progress_.files = *std::move(files);
    progress_.snapshot.clear();
    const backup::ChunkUpload upload{open_store_, source_.cluster_id, state_.committed_data_dir(), *keys_,
                                     [this] { return state_.SaveProgress(); }};
    const absl::StatusOr<uint64_t> uploaded = backup::UploadChunks(upload, &progress_.files);
    if (absl::IsInternal(uploaded.status())) return StateError(uploaded.status().message());
    if (!uploaded.ok()) return uploaded.status();
    const backup::SnapshotManifest manifest{source_.cluster_id, absl::ToUnixMicros(absl::Now()),
                                            progress_.position(), std::move(contents), progress_.files};
    const std::string name = backup::ManifestName(manifest);
    if (absl::Status put = source_.store->Put(name, backup::EncryptManifest(manifest, *keys_)); !put.ok())
      return put;
    counts_.snapshot = progress_.snapshot = name;
    counts_.uploaded_bytes = *uploaded;
    progress_.snapshot_is_current = true;
    return state_.SaveProgress();
  }

  const BackupSource& source_;
  const IncrementalOptions& options_;
  backup::VerifyState& state_;
  backup::VerifyProgress& progress_;
  VerifyResult& result_;
  IncrementalResult& counts_;
  backup::StoreOpener open_store_;
  backup::ArchiveView archive_;
  std::vector<backup::Mark> cut_;
  absl::StatusOr<std::vector<backup::Identity>> keys_;  // for a new snapshot
  size_t earlier_ranges_ = 0;                           // those that this run has not read
  std::unique_ptr<backup::BuiltBooks> books_;           // the working copy
};

}  // namespace

absl::Status VerifyIncrementally(const BackupSource& source, const IncrementalOptions& options,
                                 VerifyResult* result) {
  const absl::StatusOr<std::unique_ptr<backup::VerifyState>> state =
      backup::VerifyState::Open(options.state_folder, source.cluster_id);
  if (!state.ok()) return state.status();
  return IncrementalRun(source, options, **state, *result).Run();
}

}  // namespace paxledger
