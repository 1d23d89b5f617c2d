#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/slice.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

// Names in a store, of docs/internals/formats.md#archive: `{cluster}/{writer}/start.json`, `…/progress/{number}.json`,
// and slices as `…/{number}`, or `…/{first}-{last}` where several were joined. `{cluster}/drills/{time}.json`
// says how a drill ended, and `{cluster}/snapshots/` holds snapshots. Each name is written once.

/// The content of `…/newest.json`. Earlier releases kept their progress in that object. This text makes them
/// report a later format, where they would otherwise overlook the writer.
inline constexpr char kFormatMarker[] = "{\n \"format\": 2\n}\n";
/// How many of its newest progress documents a writer keeps, and a reader tries.
inline constexpr size_t kProgressKept = 8;

std::string StartName(std::string_view cluster_id, std::string_view writer);
std::string NewestName(std::string_view cluster_id, std::string_view writer);
std::string SliceName(std::string_view cluster_id, std::string_view writer, uint64_t first, uint64_t last);

/// `number` counts from 1. Later documents sort first, so that the newest is at the start of a listing.
std::string ProgressName(std::string_view cluster_id, std::string_view writer, uint64_t number);
/// An object with this name tells readers to treat the object `slice_name` as missing.
std::string DamageMarkerName(std::string_view slice_name);

/// Makes all readers treat the object as missing, so the next writer copies its entries again. A marker works where deleting is forbidden.
[[nodiscard]] absl::Status StoreDamageMarker(ObjectStore& store, const std::string& slice_name);

/// Adds the name of the object to an error. If the object is damaged, `DamagedSliceOf` then returns that name.
absl::Status SliceError(const std::string& name, const absl::Status& status);
std::string DamagedSliceOf(const absl::Status& status);

/// Errors: those of the store and of `ReadSliceHead`
[[nodiscard]] absl::StatusOr<SliceHead> FetchSliceHead(ObjectStore& store, const std::string& name);

/// An object with one slice, or several that were joined.
struct SliceObject {
  uint64_t first = 0;
  uint64_t last = 0;
  uint64_t bytes = 0;
};

/// Those among the objects of a writer, by number, except those marked as damaged. A joined object comes
/// before its parts.
std::vector<SliceObject> SlicesOf(const std::vector<StoredObject>& objects);
/// Leaves out the objects that a joined one contains. `slices` is in the order of `SlicesOf`.
std::vector<SliceObject> WithoutJoinedParts(const std::vector<SliceObject>& slices);

/// A point in the journals of a backup, and where to continue reading after it. The default is the beginning.
struct JournalPosition {
  std::vector<Mark> shards;
  /// By writer: its slices below this number hold no entry after `shards`. A missing writer has the number 1.
  std::map<std::string, uint64_t> slices;

  uint64_t NextSliceOf(const std::string& writer) const;
  /// The number of entries up to this point.
  uint64_t entries() const;
  friend bool operator==(const JournalPosition&, const JournalPosition&) = default;
};

/// What one process wrote.
struct WriterView {
  std::string writer;
  Standing start;
  Standing newest;
  std::vector<SliceObject> slices;  // by number; those that were joined may still be there alone too
  uint64_t first_missing = 0;       // number of the first slice that is not there; 0: all are
  Standing before_gap{};            // its `shards` and `complete_at_us` just before that slice

  /// How far it goes without a gap.
  const Standing& covered() const { return first_missing == 0 ? newest : before_gap; }
};

/// What a store has of a cluster.
struct BackupListing {
  std::string cluster_id;
  std::vector<WriterView> writers;   // by name, so by age, as far as their clocks agree
  std::vector<std::string> damaged;  // writers of which nobody knows what they have, and why
  std::vector<Mark> whole;           // by shard: all entries up to there are in it
  std::vector<Mark> newest;          // by shard: the last one that any writer had
  BooksId books;
  std::string main_ledger;  // see Standing
  uint64_t bytes = 0;
  bool end_is_unknown = false;  // the last writer is among `damaged`, so the backup may go on after `newest`

  JournalPosition from{};  // where the listing starts

  bool has_hole() const;
  /// All that there was then can be read; 0: not known.
  int64_t complete_at_us() const;
};

/// Reads names and documents in the clear, no slice.
/// Errors: those of the store; kDataLoss  two writers saw different histories
[[nodiscard]] absl::StatusOr<BackupListing> ReadListing(ObjectStore& store, const std::string& cluster_id);
/// Like `ReadListing`, but lists only the slices from shortly before `from`, and assumes that earlier ones are
/// intact. With `until`, the listing also ends shortly after that position, and only its slices are meaningful.
/// The objects in `ignored` count as missing.
/// Errors: as above; kDataLoss also if the backup ends before `from`
[[nodiscard]] absl::StatusOr<BackupListing> ReadListingFrom(ObjectStore& store, const std::string& cluster_id,
                                                            const JournalPosition& from,
                                                            const JournalPosition* until = nullptr,
                                                            const std::set<std::string>& ignored = {});
/// Returns `BackupListing::books` without listing any slice.
/// Errors: those of the store
[[nodiscard]] absl::StatusOr<BooksId> ReadBooksId(ObjectStore& store, const std::string& cluster_id);
/// The ids of all clusters that have one.
[[nodiscard]] absl::StatusOr<std::vector<std::string>> ListBackups(ObjectStore& store);
/// The one that is wanted; the only one where that is empty.
/// Errors: kNotFound  there is none; kInvalidArgument  not of that id, or there are several
[[nodiscard]] absl::StatusOr<std::string> ChooseBackup(ObjectStore& store, const std::string& wanted);

}  // namespace paxledger::backup
