#include "backup/writer/archived_entries.h"

#include "absl/strings/numbers.h"
#include "absl/strings/str_split.h"
#include "backup/format/writer_gaps.h"
#include "txn/segments/segment_format.h"

namespace paxledger::backup {

absl::Status ArchivedEntries::Open(const HistoryArchive& archive, const std::string& cluster_id,
                                   ShardId shard) {
  archive_ = &archive;
  const std::string folder = SegmentFolder(cluster_id, shard);
  const absl::StatusOr<std::vector<StoredObject>> objects = archive.store->List(folder);
  if (!objects.ok()) return objects.status();
  for (const StoredObject& object : *objects) {
    const std::vector<std::string> parts =
        absl::StrSplit(object.name.substr(folder.size()), absl::ByAnyChar("-."));
    LogIndex first;
    LogIndex last;
    if (parts.size() != 3 || !absl::SimpleAtoi(parts[0], &first.value) ||
        !absl::SimpleAtoi(parts[1], &last.value))
      continue;
    unread_.insert({first, {last, object.name}});
    last_ = std::max(last_, last);
  }
  return absl::OkStatus();
}

absl::StatusOr<SharedBytes> ArchivedEntries::Read(LogIndex index) {
  while (!entries_.contains(index)) {
    if (unread_.empty() || unread_.begin()->first > index) return SharedBytes();
    const Object object = unread_.extract(unread_.begin()).mapped();
    if (object.last < index) continue;
    const absl::StatusOr<SegmentRows> rows = FetchNamedSegment(*archive_->store, object.name, archive_->keys);
    if (IsMissingOrDamaged(rows.status())) continue;
    if (!rows.ok()) return rows.status();
    entries_.clear();
    for (const HistoryRow& row :
         ParseHistoryRows(RowsOf(*rows, Series::kJournal)).value_or(std::vector<HistoryRow>()))
      entries_[LogIndex{row.number}] = std::make_shared<const std::string>(row.value);
  }
  return entries_[index];
}

}  // namespace paxledger::backup
