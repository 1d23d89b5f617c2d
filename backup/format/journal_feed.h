#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

/// An entry of a journal, with where the journal stands behind it.
struct CopiedEntry {
  ShardId shard;
  Mark mark;
  std::string_view value;  // good until the next one
  Digest state;            // of the replica that was read, behind this entry; none: it was not told there
};

/// Takes what a backup has.
class JournalSink {
 public:
  virtual ~JournalSink() = default;
  /// Before the entries of a slice.
  virtual absl::Status Begin(const Slice& /*slice*/) { return absl::OkStatus(); }
  virtual absl::Status Take(const CopiedEntry& entry) = 0;
};

/// The entries in a slice that go on from `marks`, which it takes along; others are left out.
/// Errors: kDataLoss  a page cannot be read; those of `take`
[[nodiscard]] absl::Status ReadEntries(const Slice& slice, std::vector<Mark>* marks,
                                       absl::FunctionRef<absl::Status(const CopiedEntry&)> take);

/// Gives all entries of a backup up to `cut`, each shard's in their order, the shards' mixed.
/// Errors: those of the store and of `sink`
///         kPermissionDenied  it was written for other keys
///         kDataLoss          something is missing or damaged in all writers, or leads elsewhere than to `cut`
[[nodiscard]] absl::Status FeedJournal(ObjectStore& store, const BackupListing& listing,
                                       const std::vector<Identity>& identities, const std::vector<Mark>& cut,
                                       JournalSink& sink);

/// Like `FeedJournal`, but gives only the entries after `from`, and reads no slice before that position.
[[nodiscard]] absl::Status FeedJournalFrom(ObjectStore& store, const BackupListing& listing,
                                           const std::vector<Identity>& identities,
                                           const JournalPosition& from, const std::vector<Mark>& cut,
                                           JournalSink& sink);

/// The position of `marks`, which are at or after `from`. It reads the heads of the slices in between. A head
/// that cannot be read only makes later reads start earlier than they need to.
JournalPosition AdvancePosition(ObjectStore& store, const BackupListing& listing, const JournalPosition& from,
                                std::vector<Mark> marks);

/// `ObjectStore::Get` that waits up to five minutes for a store that is unavailable.
[[nodiscard]] absl::StatusOr<std::string> GetWithRetries(ObjectStore& store, const std::string& name);

/// Reads an object of a writer. As the errors of `FeedJournal`, with its name.
[[nodiscard]] absl::StatusOr<std::vector<Slice>> ReadSlices(ObjectStore& store, const std::string& name,
                                                            const std::vector<Identity>& identities);

}  // namespace paxledger::backup
