#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "backup/writer/upkeep.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

/// Writes the slices of one process. Whatever failed may be called again with the same.
/// Borrows: the store.
/// Threads: one.
class SliceWriter {
 public:
  /// `writer`: a name that no other process has or had, later than all before it. `start`: for each shard, where it goes on.
  SliceWriter(ObjectStore& store, std::string cluster_id, std::string writer,
              std::vector<Recipient> recipients, std::vector<Mark> start);

  /// Before all else.
  [[nodiscard]] absl::Status Begin();
  /// Stores what was cut, and then says that it is there, and with it all that there was at `complete_at_us`. Where this fails the slice is
  /// kept, and `Finish` goes on with it.
  [[nodiscard]] absl::Status Write(Slice slice, int64_t now_us, int64_t complete_at_us);
  /// Goes on with what failed; nothing to do is fine.
  [[nodiscard]] absl::Status Finish();
  /// Says that all that there was at `at_us` is in the slices.
  [[nodiscard]] absl::Status NoteComplete(int64_t at_us);

  /// Looks whether the store still has what it took. False: not all of it; begin anew with another writer, from where the backup is whole.
  /// Errors: kUnavailable  it has nothing at all any more, as where the disk of a folder is not mounted
  [[nodiscard]] absl::StatusOr<bool> CheckStored();
  /// After a check: see JoinSlices.
  [[nodiscard]] absl::StatusOr<bool> Join() const { return upkeep_->Join(store_); }

  /// To check on another thread: give `unchecked()` to `upkeep()` there, and pass the same value to
  /// `NoteChecked` if the check succeeds. Call `unchecked` only after `Finish` has succeeded.
  Unchecked unchecked() const { return {unchecked_, standing_.shards, progress_number_}; }
  const std::shared_ptr<Upkeep>& upkeep() const { return upkeep_; }
  void NoteChecked(const Unchecked& checked);

  void set_books(BooksId books) { standing_.books = std::move(books); }
  void set_main_ledger(const std::string& placement) { standing_.main_ledger = placement; }
  const Standing& standing() const { return standing_; }
  uint64_t stored_bytes() const { return stored_bytes_; }

 private:
  absl::Status WriteStanding();

  ObjectStore& store_;
  std::string cluster_id_;
  std::string writer_;
  std::vector<Recipient> recipients_;
  Standing standing_;                   // as it was said last, or will be by `Finish`
  std::string object_;                  // sealed, and not stored yet
  bool said_ = true;                    // `standing_` is in the store
  std::string progress_;                // the next progress document, once its upload has been tried
  uint64_t progress_number_ = 0;        // of the last one that was stored
  std::vector<SliceObject> unchecked_;  // since the last check
  std::shared_ptr<Upkeep> upkeep_;
  uint64_t stored_bytes_ = 0;
};

}  // namespace paxledger::backup
