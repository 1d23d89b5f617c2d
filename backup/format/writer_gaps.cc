#include "backup/format/writer_gaps.h"

#include <algorithm>
#include <set>

#include "absl/strings/str_cat.h"

namespace paxledger::backup {

namespace {

absl::StatusOr<SliceHead> HeadOfObject(ObjectStore& store, const std::string& cluster_id,
                                       const WriterView& writer, const SliceObject& object) {
  absl::StatusOr<SliceHead> head =
      FetchSliceHead(store, SliceName(cluster_id, writer.writer, object.first, object.last));
  const auto is_known = [&](const ShardPart& part) { return part.shard.value < writer.newest.shards.size(); };
  if (head.ok() && (head->number != object.last || !std::ranges::all_of(head->parts, is_known)))
    return absl::DataLossError("the head of a slice is damaged");
  return head;
}

absl::Status AddUnannounced(ObjectStore& store, const std::string& cluster_id, WriterView* writer) {
  Standing& newest = writer->newest;
  for (const SliceObject& object : writer->slices) {
    if (object.first != newest.slice.number + 1) continue;
    absl::StatusOr<SliceHead> head = HeadOfObject(store, cluster_id, *writer, object);
    if (!head.ok()) return IsMissingOrDamaged(head.status()) ? absl::OkStatus() : head.status();
    // Earlier releases said how the main ledger is placed only after the slice with its first account.
    if (head->complete_at_us == 0 && newest.main_ledger.empty()) break;
    for (const ShardPart& part : head->parts) newest.shards[part.shard.value] = part.to;
    newest.complete_at_us = std::max(newest.complete_at_us, head->complete_at_us);
    newest.slice = *std::move(head);
  }
  return absl::OkStatus();
}

/// Goes back from the slice `gap` until it has seen each shard. At a damaged head, it moves `gap` there and returns that error.
absl::Status ReadBackFromGap(ObjectStore& store, const std::string& cluster_id, uint64_t* gap,
                             WriterView* writer) {
  const Standing& newest = writer->newest;
  const bool is_after_check = *gap > newest.checked_number && !newest.checked.empty();
  Standing& reach = writer->before_gap = {};
  reach.shards = is_after_check ? newest.checked : writer->start.shards;
  std::set<uint32_t> unseen;
  for (uint32_t shard = 0; shard < reach.shards.size(); ++shard) {
    if (reach.shards[shard].index != newest.shards[shard].index) unseen.insert(shard);
  }
  const std::vector<SliceObject> objects = WithoutJoinedParts(writer->slices);
  for (auto object = objects.rbegin(); object != objects.rend() && !unseen.empty(); ++object) {
    if (object->last >= *gap) continue;
    const absl::StatusOr<SliceHead> head = HeadOfObject(store, cluster_id, *writer, *object);
    if (IsMissingOrDamaged(head.status())) *gap = object->first;
    if (!head.ok()) return head.status();
    reach.complete_at_us = std::max(reach.complete_at_us, head->complete_at_us);
    for (const ShardPart& part : head->parts) {
      if (unseen.erase(part.shard.value) != 0) reach.shards[part.shard.value] = part.to;
    }
    if (is_after_check && object->last <= newest.checked_number) break;
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status FindReach(ObjectStore& store, const std::string& cluster_id, WriterView* writer) {
  if (writer->first_missing == 0) return AddUnannounced(store, cluster_id, writer);
  for (uint64_t gap = writer->first_missing;;) {
    absl::Status read = ReadBackFromGap(store, cluster_id, &gap, writer);
    if (!IsMissingOrDamaged(read)) return read;
  }
}

absl::StatusOr<Standing> DeriveStart(ObjectStore& store, const std::string& cluster_id,
                                     const WriterView& writer) {
  const absl::StatusOr<FolderListing> listed =
      store.ListFolder(absl::StrCat(cluster_id, "/", writer.writer, "/"), kAllObjects);
  if (!listed.ok()) return listed.status();
  Standing start;
  start.shards = writer.newest.shards;
  uint64_t last = 0;
  for (const SliceObject& object : WithoutJoinedParts(SlicesOf(listed->objects))) {
    if (object.first > last + 1) break;
    last = object.last;
    const absl::StatusOr<SliceHead> head = HeadOfObject(store, cluster_id, writer, object);
    if (!head.ok()) return head.status();
    for (const ShardPart& part : head->parts) {
      if (part.from.index < start.shards[part.shard.value].index) start.shards[part.shard.value] = part.from;
    }
  }
  if (last < writer.newest.slice.number) return absl::DataLossError("a slice is missing");
  return start;
}

}  // namespace paxledger::backup
