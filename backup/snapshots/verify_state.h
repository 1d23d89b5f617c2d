#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/listing.h"
#include "backup/snapshots/manifest.h"
#include "base/digest.h"

namespace paxledger::backup {

/// A part of the journals that has been replayed. It starts where the previous range ends.
struct VerifiedRange {
  JournalPosition end;
  uint64_t bytes = 0;  // of its entries
  friend bool operator==(const VerifiedRange&, const VerifiedRange&) = default;
};

/// What `ledgerctl backup verify --state` remembers between runs.
struct VerifyProgress {
  std::vector<VerifiedRange> ranges;  // the database is at the end of the last one
  uint64_t next_range = 0;            // the next one to read again
  uint64_t pass_end = 0;              // the current pass over the ranges ends before this one
  Digest last_chunk;                  // the last one that was read again
  std::string snapshot;               // the name of the manifest of `files`; empty until it is stored
  std::vector<SnapshotFile> files;    // of the last snapshot, or of the one that is being uploaded
  bool snapshot_is_current = false;   // no entry was replayed after it

  JournalPosition position() const { return ranges.empty() ? JournalPosition{} : ranges.back().end; }
  friend bool operator==(const VerifyProgress&, const VerifyProgress&) = default;
};

std::string EncodeProgress(const VerifyProgress& progress);
/// Errors: kDataLoss  it is damaged, or of a later format
[[nodiscard]] absl::StatusOr<VerifyProgress> DecodeProgress(std::string_view bytes);

/// The state folder of one backup. It holds a committed database with its progress, which no run ever opens. A
/// run changes a working copy made of hard links, and commits it with a rename. So a run that fails or is killed
/// leaves the last commit intact.
/// Owns:    a lock on the folder.
/// Threads: one.
/// Errors:  kResourceExhausted  no space
///          kInternal           the folder is in use, damaged, or cannot be written
/// Format:  docs/internals/backup-snapshots.md
class VerifyState {
 public:
  /// Uses the subfolder `cluster_id` of `folder`, and creates both if they are missing.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<VerifyState>> Open(const std::string& folder,
                                                                         const std::string& cluster_id);
  ~VerifyState();
  VerifyState(const VerifyState&) = delete;
  VerifyState& operator=(const VerifyState&) = delete;

  /// Creates the working copy, and returns its data directory. That does not exist before the first commit.
  [[nodiscard]] absl::StatusOr<std::string> BeginWork();
  /// Makes the working copy, which must be closed, the committed database, and saves `progress` with it.
  [[nodiscard]] absl::Status Commit();
  /// Saves `progress` for the committed database.
  [[nodiscard]] absl::Status SaveProgress() const;

  VerifyProgress& progress() { return progress_; }
  const std::string& path() const { return path_; }
  std::string committed_data_dir() const { return GenerationPath(generation_) + "/data"; }
  /// The auditor's folder. The audit is never ahead of the committed database.
  std::string audit_folder() const { return path_ + "/audit"; }

 private:
  VerifyState(std::string path, int lock) : path_(std::move(path)), lock_(lock) {}
  absl::Status Load();
  std::string GenerationPath(uint64_t generation) const;
  std::string work_path() const { return path_ + "/work"; }

  std::string path_;
  int lock_;
  bool locked_ = false;
  uint64_t generation_ = 0;  // of the committed database; 0: there is none
  VerifyProgress progress_;
};

}  // namespace paxledger::backup
