#include "backup/format/listing.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/strings/cord.h"
#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "backup/format/writer_gaps.h"
#include "base/bytes.h"
#include "base/status/cause.h"

namespace paxledger::backup {
namespace {

constexpr absl::string_view kStart = "start.json";
constexpr absl::string_view kNewest = "newest.json";
constexpr absl::string_view kProgress = "progress/";
constexpr absl::string_view kDamageSuffix = ".damaged.json";
constexpr uint64_t kProgressNumberMax = 9'999'999'999;
constexpr char kDamagedSlicePayload[] = "paxledger/damaged-slice";
constexpr int kProgressListings = 3;
// A joined object holds up to this many slices, and its name starts with the first of them.
constexpr uint64_t kJoinedSlicesMax = 4096;
// More than the search for a restore point looks back.
constexpr int64_t kLookBackUs = 60'000'000;

/// The part of the journals whose slices are listed.
struct ListedRange {
  const JournalPosition& from;
  const JournalPosition* until;
  const std::set<std::string>& ignored;
};

bool IsWriterFolder(const std::string& name) { return name != "drills" && name != "snapshots"; }

std::string NameOf(std::string_view cluster_id, std::string_view writer, absl::string_view rest) {
  return absl::StrCat(ToAbsl(cluster_id), "/", ToAbsl(writer), "/", rest);
}

/// False: it is no slice.
bool ReadNumbers(absl::string_view name, SliceObject* slice) {
  const std::vector<absl::string_view> numbers = absl::StrSplit(name, '-');
  if (numbers.size() > 2 || !absl::SimpleAtoi(numbers.front(), &slice->first) ||
      !absl::SimpleAtoi(numbers.back(), &slice->last))
    return false;
  return slice->first > 0 && slice->first <= slice->last;
}

/// The first number from `next` to `last` that no object has; 0: none.
uint64_t FirstMissing(const std::vector<SliceObject>& slices, uint64_t next, uint64_t last) {
  for (const SliceObject& slice : slices) {
    if (slice.first > next) break;
    next = std::max(next, slice.last + 1);
  }
  return next <= last ? next : 0;
}

absl::StatusOr<Standing> ReadDocument(ObjectStore& store, const std::string& name) {
  const absl::StatusOr<std::string> json = store.Get(name);
  if (!json.ok()) return json.status();
  if (*json == kFormatMarker) return absl::NotFoundError("the writer's progress documents are missing");
  return ReadStanding(*json, name);
}

/// The newest progress document that can be read, if there is one. Damaged ones are noted in `listing`.
absl::StatusOr<std::optional<Standing>> ReadProgress(ObjectStore& store, const std::string& writer,
                                                     BackupListing* listing) {
  // A running writer removes old documents, so one that was listed may be gone.
  for (int listings = 0; listings < kProgressListings; ++listings) {
    const absl::StatusOr<FolderListing> listed =
        store.ListFolder(NameOf(listing->cluster_id, writer, kProgress), kProgressKept);
    if (!listed.ok()) return listed.status();
    bool removed = false;
    for (const StoredObject& object : listed->objects) {
      if (!absl::EndsWith(object.name, ".json")) continue;
      absl::StatusOr<Standing> standing = ReadDocument(store, object.name);
      if (standing.ok()) return std::optional<Standing>(*std::move(standing));
      if (!IsMissingOrDamaged(standing.status())) return standing.status();
      if (absl::IsNotFound(standing.status())) {
        removed = true;
      } else {
        listing->damaged.push_back(absl::StrCat(writer, ": ", standing.status().message()));
      }
    }
    if (!removed) break;
  }
  return std::optional<Standing>();
}

/// How far a writer of any release has come. Nothing: it never finished starting.
absl::StatusOr<std::optional<Standing>> ReadNewest(ObjectStore& store, const std::string& writer,
                                                   BackupListing* listing) {
  const std::string name = NewestName(listing->cluster_id, writer);
  // Looked up first, because a writer stores this object after its first progress document.
  const absl::StatusOr<std::vector<StoredObject>> started = store.Find({name});
  if (!started.ok()) return started.status();
  absl::StatusOr<std::optional<Standing>> progress = ReadProgress(store, writer, listing);
  if (!progress.ok() || progress->has_value() || started->empty()) return progress;
  absl::StatusOr<Standing> standing = ReadDocument(store, name);
  if (!standing.ok()) return standing.status();
  return std::optional<Standing>(*std::move(standing));
}

/// Lists at least the objects of a writer whose first slice has a number from `first` to `last`.
absl::StatusOr<std::vector<StoredObject>> ListNumbers(ObjectStore& store, const std::string& folder,
                                                      uint64_t first, uint64_t last) {
  // A store lists by prefix, so the range is widened to at most ten blocks of numbers with a common prefix.
  constexpr uint64_t kBlocksMax = 10;
  uint64_t block = 1000;
  int digits = 7;
  for (; last / block - first / block >= kBlocksMax && digits > 1; --digits) block *= 10;
  std::vector<StoredObject> objects;
  for (uint64_t number = first / block; number <= last / block; ++number) {
    const absl::StatusOr<std::vector<StoredObject>> listed =
        store.List(absl::StrFormat("%s%0*d", folder, digits, number));
    if (!listed.ok()) return listed.status();
    objects.insert(objects.end(), listed->begin(), listed->end());
  }
  return objects;
}

int64_t NewestTime(const std::vector<Mark>& marks) {
  int64_t at_us = 0;
  for (const Mark& mark : marks) at_us = std::max(at_us, mark.clock_us);
  return at_us;
}

bool IsOutside(const WriterView& writer, const ListedRange& range) {
  const bool before = range.from.NextSliceOf(writer.writer) > writer.newest.slice.number &&
                      NewestTime(writer.newest.shards) + kLookBackUs < NewestTime(range.from.shards);
  if (before || range.until == nullptr) return before;
  return std::ranges::equal(writer.start.shards, range.until->shards,
                            [](const Mark& start, const Mark& end) { return start.index >= end.index; });
}

/// Sets `slices` and `first_missing`, and returns the size of the listed objects.
absl::StatusOr<uint64_t> ListSlices(ObjectStore& store, const std::string& folder, const ListedRange& range,
                                    WriterView* writer) {
  const uint64_t next = range.from.NextSliceOf(writer->writer);
  const uint64_t first = next - std::min(next, kJoinedSlicesMax);
  uint64_t last = std::min(writer->newest.slice.number, kProgressNumberMax);
  if (range.until != nullptr)
    last = std::min(last, range.until->NextSliceOf(writer->writer) + kJoinedSlicesMax);
  std::vector<StoredObject> objects;
  if (first == 0 && last == writer->newest.slice.number) {
    absl::StatusOr<FolderListing> listed = store.ListFolder(folder, kAllObjects);
    if (!listed.ok()) return listed.status();
    objects = std::move(listed->objects);
  } else {
    absl::StatusOr<std::vector<StoredObject>> listed =
        ListNumbers(store, folder, std::min(first, last), last);
    if (!listed.ok()) return listed.status();
    objects = *std::move(listed);
  }
  std::erase_if(objects, [&](const StoredObject& object) { return range.ignored.contains(object.name); });
  writer->slices = SlicesOf(objects);
  writer->first_missing = FirstMissing(writer->slices, next, last);
  uint64_t bytes = 0;
  for (const StoredObject& object : objects) bytes += object.bytes;
  return bytes;
}

/// Adds a writer to `listing`, or nothing if it never finished starting.
absl::Status ReadWriter(ObjectStore& store, const std::string& name, const ListedRange& range,
                        BackupListing* listing) {
  absl::StatusOr<std::optional<Standing>> newest = ReadNewest(store, name, listing);
  if (!newest.ok() || !newest->has_value()) return newest.status();
  WriterView writer{name, {}, **std::move(newest), {}, 0};
  // A store with versions reads the first version only of a name that it has listed.
  const std::string start_name = StartName(listing->cluster_id, name);
  if (const auto found = store.Find({start_name}); !found.ok()) return found.status();
  absl::StatusOr<Standing> start = ReadDocument(store, start_name);
  if (IsMissingOrDamaged(start.status())) {
    absl::StatusOr<Standing> derived = DeriveStart(store, listing->cluster_id, writer);
    if (!IsMissingOrDamaged(derived.status())) {
      listing->damaged.push_back(absl::StrCat(name, ": ", start.status().message()));
      start = std::move(derived);
    }
  }
  if (!start.ok()) return start.status();
  writer.start = *std::move(start);
  if (!IsOutside(writer, range)) {
    // Listed after the progress was read, so every slice that it names is there by now. A listing can overlook
    // slices that are being joined, so a gap gets a second look.
    const std::string folder = NameOf(listing->cluster_id, name, "");
    absl::StatusOr<uint64_t> bytes = ListSlices(store, folder, range, &writer);
    if (bytes.ok() && writer.first_missing != 0) bytes = ListSlices(store, folder, range, &writer);
    if (!bytes.ok()) return bytes.status();
    listing->bytes += *bytes;
  }
  const size_t shards = listing->newest.empty() ? writer.start.shards.size() : listing->newest.size();
  const bool fits = writer.start.shards.size() == shards && writer.newest.shards.size() == shards &&
                    (writer.newest.checked.empty() || writer.newest.checked.size() == shards);
  if (!fits) return absl::DataLossError("the writer's metadata files do not match each other");
  if (absl::Status found = FindReach(store, listing->cluster_id, &writer); !found.ok()) return found;
  listing->newest.resize(shards);
  listing->writers.push_back(std::move(writer));
  return absl::OkStatus();
}

/// Whether other writers hold everything that a damaged writer last reported.
bool IsCovered(ObjectStore& store, const std::string& writer, const BackupListing& listing) {
  BackupListing own;
  own.cluster_id = listing.cluster_id;
  const absl::StatusOr<std::optional<Standing>> newest = ReadNewest(store, writer, &own);
  return newest.ok() && newest->has_value() && own.damaged.empty() &&
         std::ranges::equal((*newest)->shards, listing.whole,
                            [](const Mark& a, const Mark& b) { return a.index <= b.index; });
}

absl::StatusOr<bool> HasWriter(ObjectStore& store, const std::string& cluster_id) {
  const absl::StatusOr<FolderListing> listed = store.ListFolder(cluster_id + "/", kAllObjects);
  if (!listed.ok()) return listed.status();
  for (const std::string& writer : listed->folders) {
    const absl::StatusOr<std::vector<StoredObject>> found = store.Find({NewestName(cluster_id, writer)});
    if (!found.ok()) return found.status();
    if (!found->empty()) return true;
    if (!IsWriterFolder(writer)) continue;
    // That object may be lost. A second progress document shows too that the writer started.
    const absl::StatusOr<FolderListing> progress = store.ListFolder(NameOf(cluster_id, writer, kProgress), 2);
    if (!progress.ok()) return progress.status();
    if (progress->objects.size() == 2) return true;
  }
  return false;
}

/// Goes on from `whole` with what the writers have, as far as they do.
absl::Status Extend(const BackupListing& listing, size_t shard, Mark* whole) {
  for (bool again = true; again;) {
    again = false;
    for (const WriterView& writer : listing.writers) {
      const Mark& from = writer.start.shards[shard];
      const Mark& to = writer.covered().shards[shard];
      if (from.index > whole->index || to.index < whole->index) continue;
      const bool differs = (from.index == whole->index && from.chain != whole->chain) ||
                           (to.index == whole->index && to.chain != whole->chain);
      if (differs) {
        return absl::DataLossError(absl::StrCat("writer ", writer.writer, " copied a journal of shard ",
                                                shard, " that differs at index ", whole->index.value,
                                                " from the previous writer's copy"));
      }
      again = again || to.index > whole->index;
      if (to.index > whole->index || to.clock_us > whole->clock_us) *whole = to;
    }
  }
  return absl::OkStatus();
}

}  // namespace

std::string StartName(std::string_view cluster_id, std::string_view writer) {
  return NameOf(cluster_id, writer, kStart);
}
std::string NewestName(std::string_view cluster_id, std::string_view writer) {
  return NameOf(cluster_id, writer, kNewest);
}
std::string SliceName(std::string_view cluster_id, std::string_view writer, uint64_t first, uint64_t last) {
  const std::string numbers =
      first == last ? absl::StrFormat("%010d", first) : absl::StrFormat("%010d-%010d", first, last);
  return NameOf(cluster_id, writer, numbers);
}

std::string ProgressName(std::string_view cluster_id, std::string_view writer, uint64_t number) {
  return NameOf(cluster_id, writer, absl::StrFormat("%s%010d.json", kProgress, kProgressNumberMax - number));
}

std::string DamageMarkerName(std::string_view slice_name) {
  return absl::StrCat(ToAbsl(slice_name), kDamageSuffix);
}

absl::Status StoreDamageMarker(ObjectStore& store, const std::string& slice_name) {
  return store.Put(DamageMarkerName(slice_name), "{}\n");
}

absl::Status SliceError(const std::string& name, const absl::Status& status) {
  absl::Status named(status.code(), absl::StrCat(name, ": ", status.message()));
  if (absl::IsDataLoss(status) && CauseOf(status) != Cause::kNewerFormat)
    named.SetPayload(kDamagedSlicePayload, absl::Cord(name));
  return named;
}

std::string DamagedSliceOf(const absl::Status& status) {
  return std::string(status.GetPayload(kDamagedSlicePayload).value_or(absl::Cord()));
}

absl::StatusOr<SliceHead> FetchSliceHead(ObjectStore& store, const std::string& name) {
  absl::StatusOr<SliceHead> head;
  // Only a cluster with very many shards has a head that needs the second size.
  for (const size_t bytes : {size_t{64} << 10, size_t{1} << 20}) {
    const absl::StatusOr<std::string> start = store.GetStart(name, bytes);
    if (!start.ok()) return start.status();
    head = ReadSliceHead(*start);
    if (head.ok()) return head;
  }
  return SliceError(name, head.status());
}

uint64_t JournalPosition::NextSliceOf(const std::string& writer) const {
  const auto found = slices.find(writer);
  return found == slices.end() ? 1 : found->second;
}

uint64_t JournalPosition::entries() const {
  uint64_t count = 0;
  for (const Mark& mark : shards) count += mark.index.value;
  return count;
}

bool BackupListing::has_hole() const {
  return end_is_unknown || !std::equal(whole.begin(), whole.end(), newest.begin(), newest.end(),
                                       [](const Mark& a, const Mark& b) { return a.index == b.index; });
}

int64_t BackupListing::complete_at_us() const {
  int64_t at = 0;
  for (const WriterView& writer : writers) at = std::max(at, writer.newest.complete_at_us);
  return has_hole() ? 0 : at;
}

std::vector<SliceObject> SlicesOf(const std::vector<StoredObject>& objects) {
  std::vector<SliceObject> slices;
  std::set<std::pair<uint64_t, uint64_t>> damaged;
  for (const StoredObject& object : objects) {
    absl::string_view name = absl::string_view(object.name).substr(object.name.rfind('/') + 1);
    const bool marker = absl::ConsumeSuffix(&name, kDamageSuffix);
    SliceObject slice{0, 0, object.bytes};
    if (!ReadNumbers(name, &slice)) continue;
    if (marker) {
      damaged.emplace(slice.first, slice.last);
    } else {
      slices.push_back(slice);
    }
  }
  std::erase_if(slices,
                [&](const SliceObject& slice) { return damaged.contains({slice.first, slice.last}); });
  std::sort(slices.begin(), slices.end(), [](const SliceObject& a, const SliceObject& b) {
    return a.first != b.first ? a.first < b.first : a.last > b.last;
  });
  return slices;
}

std::vector<SliceObject> WithoutJoinedParts(const std::vector<SliceObject>& slices) {
  std::vector<SliceObject> outer;
  for (const SliceObject& slice : slices) {
    if (outer.empty() || slice.last > outer.back().last) outer.push_back(slice);
  }
  return outer;
}

absl::StatusOr<BackupListing> ReadListing(ObjectStore& store, const std::string& cluster_id) {
  return ReadListingFrom(store, cluster_id, JournalPosition{});
}

absl::StatusOr<BackupListing> ReadListingFrom(ObjectStore& store, const std::string& cluster_id,
                                              const JournalPosition& from, const JournalPosition* until,
                                              const std::set<std::string>& ignored) {
  BackupListing listing;
  listing.cluster_id = cluster_id;
  const absl::StatusOr<FolderListing> listed = store.ListFolder(cluster_id + "/", kAllObjects);
  if (!listed.ok()) return listed.status();
  std::vector<std::string> unreadable;
  for (const std::string& name : listed->folders) {
    if (!IsWriterFolder(name)) continue;
    absl::Status read = ReadWriter(store, name, {from, until, ignored}, &listing);
    if (!read.ok() || (!listing.writers.empty() && listing.writers.back().writer == name))
      listing.end_is_unknown = !read.ok();
    if (read.ok()) continue;
    if (!IsMissingOrDamaged(read)) return read;
    listing.damaged.push_back(absl::StrCat(name, ": ", read.message()));
    unreadable.push_back(name);
  }
  for (const WriterView& writer : listing.writers) {
    for (size_t shard = 0; shard < listing.newest.size(); ++shard) {
      if (writer.newest.shards[shard].index > listing.newest[shard].index)
        listing.newest[shard] = writer.newest.shards[shard];
    }
    if (!writer.newest.books.id.empty()) listing.books = writer.newest.books;
    if (!writer.newest.main_ledger.empty()) listing.main_ledger = writer.newest.main_ledger;
  }
  const bool reaches = std::ranges::equal(from.shards, listing.newest,
                                          [](const Mark& a, const Mark& b) { return a.index <= b.index; });
  if (!from.shards.empty() && !reaches)
    return absl::DataLossError("the backup no longer has entries that it had when it was verified");
  listing.from = from;
  listing.whole = from.shards;
  listing.whole.resize(listing.newest.size());
  for (size_t shard = 0; shard < listing.whole.size(); ++shard) {
    if (absl::Status extended = Extend(listing, shard, &listing.whole[shard]); !extended.ok())
      return extended;
  }
  const auto covered = [&](const std::string& name) { return IsCovered(store, name, listing); };
  if (listing.end_is_unknown && std::ranges::all_of(unreadable, covered)) listing.end_is_unknown = false;
  return listing;
}

absl::StatusOr<BooksId> ReadBooksId(ObjectStore& store, const std::string& cluster_id) {
  BackupListing listing;
  listing.cluster_id = cluster_id;
  const absl::StatusOr<FolderListing> listed = store.ListFolder(cluster_id + "/", kAllObjects);
  if (!listed.ok()) return listed.status();
  for (const std::string& name : listed->folders) {
    if (!IsWriterFolder(name)) continue;
    const absl::StatusOr<std::optional<Standing>> newest = ReadNewest(store, name, &listing);
    if (!newest.ok() && !IsMissingOrDamaged(newest.status())) return newest.status();
    if (newest.ok() && newest->has_value() && !(*newest)->books.id.empty()) listing.books = (*newest)->books;
  }
  return listing.books;
}

absl::StatusOr<std::vector<std::string>> ListBackups(ObjectStore& store) {
  const absl::StatusOr<FolderListing> listed = store.ListFolder("", kAllObjects);
  if (!listed.ok()) return listed.status();
  std::vector<std::string> clusters;
  for (const std::string& folder : listed->folders) {
    const absl::StatusOr<bool> is_backup = HasWriter(store, folder);
    if (!is_backup.ok()) return is_backup.status();
    if (*is_backup) clusters.push_back(folder);
  }
  return clusters;
}

absl::StatusOr<std::string> ChooseBackup(ObjectStore& store, const std::string& wanted) {
  const absl::StatusOr<std::vector<std::string>> clusters = ListBackups(store);
  if (!clusters.ok()) return clusters.status();
  if (clusters->empty()) {
    const std::string warning = store.listing_warning();
    return absl::NotFoundError(absl::StrCat("there is no backup", warning.empty() ? "" : "; ", warning));
  }
  if (wanted.empty() && clusters->size() == 1) return clusters->front();
  for (const std::string& cluster : *clusters) {
    if (cluster == wanted) return cluster;
  }
  return absl::InvalidArgumentError(
      absl::StrCat("--cluster must be one of the clusters that have a backup in this store: ",
                   absl::StrJoin(*clusters, ", ")));
}

}  // namespace paxledger::backup
