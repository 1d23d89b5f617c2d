#include "backup/writer/slice_writer.h"

#include <utility>

#include "base/check.h"

namespace paxledger::backup {

SliceWriter::SliceWriter(ObjectStore& store, std::string cluster_id, std::string writer,
                         std::vector<Recipient> recipients, std::vector<Mark> start)
    : store_(store),
      cluster_id_(std::move(cluster_id)),
      writer_(std::move(writer)),
      recipients_(std::move(recipients)),
      upkeep_(std::make_shared<Upkeep>(cluster_id_, writer_)) {
  standing_.shards = std::move(start);
  standing_.checked = standing_.shards;
}

absl::Status SliceWriter::Begin() {
  if (absl::Status put = store_.Put(StartName(cluster_id_, writer_), StandingJson(standing_)); !put.ok())
    return put;
  if (absl::Status written = WriteStanding(); !written.ok()) return written;
  return store_.Put(NewestName(cluster_id_, writer_), kFormatMarker);
}

absl::Status SliceWriter::WriteStanding() {
  const std::string current = StandingJson(standing_);
  for (said_ = false; !said_;) {
    // An upload that failed may have been stored, so its name is only ever tried with the same content.
    if (progress_.empty()) progress_ = current;
    absl::Status put = store_.Put(ProgressName(cluster_id_, writer_, progress_number_ + 1), progress_);
    if (!put.ok()) return put;
    ++progress_number_;
    said_ = std::exchange(progress_, {}) == current;
  }
  return absl::OkStatus();
}

absl::Status SliceWriter::Write(Slice slice, int64_t now_us, int64_t complete_at_us) {
  Check(object_.empty(), "one slice after the other");
  SliceHead& head = slice.head;
  head.writer = writer_;
  head.number = standing_.slice.number + 1;
  head.before = standing_.slice_hash;
  head.made_at_us = now_us;
  head.complete_at_us = complete_at_us;
  object_ = SealSlice(slice, recipients_);
  for (const ShardPart& part : head.parts) standing_.shards[part.shard.value] = part.to;
  standing_.slice = std::move(head);
  standing_.slice_hash = Sha256(object_);
  standing_.complete_at_us = complete_at_us;
  said_ = false;
  return Finish();
}

absl::Status SliceWriter::Finish() {
  if (!object_.empty()) {
    const uint64_t number = standing_.slice.number;
    if (absl::Status put = store_.Put(SliceName(cluster_id_, writer_, number, number), object_); !put.ok())
      return put;
    unchecked_.push_back({number, number, object_.size()});
    stored_bytes_ += object_.size();
    object_ = std::string();
  }
  return said_ ? absl::OkStatus() : WriteStanding();
}

absl::Status SliceWriter::NoteComplete(int64_t at_us) {
  Check(object_.empty(), "complete only with all slices");
  standing_.complete_at_us = at_us;
  return WriteStanding();
}

absl::StatusOr<bool> SliceWriter::CheckStored() {
  const Unchecked work = unchecked();
  absl::StatusOr<bool> intact = upkeep_->Check(store_, work.slices);
  if (intact.ok() && *intact) NoteChecked(work);
  return intact;
}

void SliceWriter::NoteChecked(const Unchecked& checked) {
  if (checked.slices.empty()) return;
  standing_.checked_number = checked.slices.back().last;
  standing_.checked = checked.reach;
  std::erase_if(unchecked_,
                [this](const SliceObject& slice) { return slice.last <= standing_.checked_number; });
  said_ = false;
}

}  // namespace paxledger::backup
