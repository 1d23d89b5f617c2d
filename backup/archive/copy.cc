#include "backup/archive/copy.h"

#include "txn/segments/segment_format.h"

namespace paxledger::backup {

absl::StatusOr<bool> CopySegment(const HistoryArchive& from, ObjectStore& to, const ClusterSegment& segment) {
  const auto check_copy = [&] { return FetchSegment(to, segment.shard, segment.record, from.keys).status(); };
  if (check_copy().ok()) return false;
  const std::string name = SegmentObjectName(segment.shard, segment.record);
  const absl::StatusOr<std::string> object =
      ReadOriginal(*from.store, name, [&]() -> absl::StatusOr<std::string> {
        absl::StatusOr<std::string> bytes = from.store->Get(name);
        if (!bytes.ok()) return bytes;
        if (absl::Status intact = DecodeSegment(*bytes, segment.record, from.keys).status(); !intact.ok())
          return intact;
        return bytes;
      });
  absl::Status status = object.ok() ? to.Put(name, *object) : object.status();
  if (status.ok()) status = check_copy();
  if (!status.ok()) return status;
  return true;
}

}  // namespace paxledger::backup
