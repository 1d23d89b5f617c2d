#include "ops/backup/archive_writer.h"

#include <algorithm>
#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/planted.h"

namespace paxledger::backup {

ArchiveWriter::ArchiveWriter(Store& store, std::string cluster_id, std::string writer,
                             std::vector<Recipient> recipients, std::vector<Mark> start)
    : store_(store),
      cluster_id_(std::move(cluster_id)),
      writer_(std::move(writer)),
      recipients_(std::move(recipients)) {
  standing_.shards = std::move(start);
  standing_.checked = standing_.shards;
}

absl::Status ArchiveWriter::Begin() {
  if (absl::Status put = store_.Put(StartName(cluster_id_, writer_), StandingJson(standing_)); !put.ok())
    return put;
  return WriteStanding();
}

absl::Status ArchiveWriter::WriteStanding() {
  absl::Status put = store_.Put(NewestName(cluster_id_, writer_), StandingJson(standing_));
  said_ = put.ok();
  return put;
}

absl::Status ArchiveWriter::Write(Slice slice, int64_t now_us, int64_t complete_at_us) {
  Check(object_.empty(), "one slice after the other");
  SliceHead& head = slice.head;
  head.writer = writer_;
  head.number = standing_.slice.number + 1;
  head.before = standing_.slice_hash;
  head.made_at_us = now_us;
  object_ = SealSlice(slice, recipients_);
  for (const ShardPart& part : head.parts) standing_.shards[part.shard.value] = part.to;
  standing_.slice = std::move(head);
  standing_.slice_hash = Sha256(object_);
  standing_.complete_at_us = complete_at_us;
  said_ = false;
  return Finish();
}

absl::Status ArchiveWriter::Finish() {
  if (!object_.empty()) {
    const uint64_t number = standing_.slice.number;
    if (absl::Status put = store_.Put(SliceName(cluster_id_, writer_, number, number), object_); !put.ok())
      return put;
    unchecked_.push_back({number, object_.size()});
    stored_bytes_ += object_.size();
    object_ = std::string();
  }
  return said_ ? absl::OkStatus() : WriteStanding();
}

absl::Status ArchiveWriter::NoteComplete(int64_t at_us) {
  Check(object_.empty(), "complete only with all slices");
  standing_.complete_at_us = at_us;
  return WriteStanding();
}

absl::StatusOr<bool> ArchiveWriter::CheckStored() {
  if (unchecked_.empty()) return true;
  const absl::StatusOr<std::vector<StoredObject>> objects =
      store_.List(absl::StrCat(cluster_id_, "/", writer_, "/"));
  if (!objects.ok()) return objects.status();
  std::map<std::string, uint64_t> bytes;
  for (const StoredObject& object : *objects) bytes[object.name] = object.bytes;
  stored_ = SlicesOf(*objects);
  // The newest document and slices were written again since.
  const bool none_left = stored_.empty() || stored_.front().first > standing_.checked_number;
  if (standing_.checked_number > 0 && none_left)
    return absl::UnavailableError(
        "everything that this writer stored is missing: check that the right disk is mounted");
  if (!bytes.contains(StartName(cluster_id_, writer_))) return false;
  for (const Stored& slice : unchecked_) {
    if (Bug("backup.loss_unseen")) break;
    const auto found = bytes.find(SliceName(cluster_id_, writer_, slice.number, slice.number));
    if (found == bytes.end() || found->second != slice.bytes) return false;
  }
  standing_.checked_number = unchecked_.back().number;
  standing_.checked = standing_.shards;
  unchecked_.clear();
  said_ = false;
  return true;
}

}  // namespace paxledger::backup
