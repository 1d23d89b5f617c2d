#include "ops/backup/archive.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"

namespace paxledger::backup {
namespace {

constexpr absl::string_view kStart = "start.json";
constexpr absl::string_view kNewest = "newest.json";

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

/// The first number up to `last` that no object has; 0: none.
uint64_t FirstMissing(const std::vector<SliceObject>& slices, uint64_t last) {
  uint64_t next = 1;
  for (const SliceObject& slice : slices) {
    if (slice.first > next) break;
    next = std::max(next, slice.last + 1);
  }
  return next <= last ? next : 0;
}

absl::StatusOr<Standing> ReadDocument(Store& store, const std::string& name) {
  const absl::StatusOr<std::string> json = store.Get(name);
  if (!json.ok()) return json.status();
  return ReadStanding(*json, name);
}

/// Goes on from `whole` with what the writers have, as far as they do.
absl::Status Extend(const ArchiveView& archive, size_t shard, Mark* whole) {
  for (bool again = true; again;) {
    again = false;
    for (const WriterView& writer : archive.writers) {
      const Mark& from = writer.start.shards[shard];
      const Mark& to = writer.covered()[shard];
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

const std::vector<Mark>& WriterView::covered() const {
  if (first_missing == 0) return newest.shards;
  return first_missing > newest.checked_number && !newest.checked.empty() ? newest.checked : start.shards;
}

bool ArchiveView::has_hole() const {
  return !std::equal(whole.begin(), whole.end(), newest.begin(), newest.end(),
                     [](const Mark& a, const Mark& b) { return a.index == b.index; });
}

int64_t ArchiveView::complete_at_us() const {
  int64_t at = 0;
  for (const WriterView& writer : writers) at = std::max(at, writer.newest.complete_at_us);
  return has_hole() ? 0 : at;
}

std::vector<SliceObject> SlicesOf(const std::vector<StoredObject>& objects) {
  std::vector<SliceObject> slices;
  for (const StoredObject& object : objects) {
    SliceObject slice{0, 0, object.bytes};
    if (ReadNumbers(absl::string_view(object.name).substr(object.name.rfind('/') + 1), &slice))
      slices.push_back(slice);
  }
  std::sort(slices.begin(), slices.end(),
            [](const SliceObject& a, const SliceObject& b) { return a.first < b.first; });
  return slices;
}

absl::StatusOr<ArchiveView> ReadArchive(Store& store, const std::string& cluster_id) {
  ArchiveView archive;
  archive.cluster_id = cluster_id;
  absl::StatusOr<std::vector<StoredObject>> objects = store.List(cluster_id + "/");
  if (!objects.ok()) return objects.status();
  for (const StoredObject& object : *objects) {
    const std::vector<std::string> parts = absl::StrSplit(object.name, '/');
    if (parts.size() != 3 || parts[2] != kNewest) continue;
    const std::string& name = parts[1];
    absl::StatusOr<Standing> start = ReadDocument(store, StartName(cluster_id, name));
    absl::StatusOr<Standing> newest = ReadDocument(store, NewestName(cluster_id, name));
    absl::Status read = start.ok() ? newest.status() : start.status();
    const bool unknown = absl::IsNotFound(read) || absl::IsDataLoss(read);
    if (!read.ok() && !unknown) return read;
    const size_t shards = archive.newest.empty() && read.ok() ? start->shards.size() : archive.newest.size();
    const bool fits = read.ok() && start->shards.size() == shards && newest->shards.size() == shards &&
                      (newest->checked.empty() || newest->checked.size() == shards);
    if (!fits) {
      archive.damaged.push_back(absl::StrCat(
          name, ": ", read.ok() ? "the writer's metadata files do not match each other" : read.message()));
      continue;
    }
    archive.newest.resize(shards);
    archive.writers.push_back({name, *std::move(start), *std::move(newest), {}, 0});
  }
  // Listed once more: a writer goes on meanwhile, and what it says that it has is there by now.
  objects = store.List(cluster_id + "/");
  if (!objects.ok()) return objects.status();
  std::map<std::string, std::vector<StoredObject>> by_writer;
  for (StoredObject& object : *objects) {
    const std::vector<std::string> parts = absl::StrSplit(object.name, '/');
    archive.bytes += object.bytes;
    if (parts.size() == 3) by_writer[parts[1]].push_back(std::move(object));
  }
  for (WriterView& writer : archive.writers) {
    writer.slices = SlicesOf(by_writer[writer.writer]);
    writer.first_missing = FirstMissing(writer.slices, writer.newest.slice.number);
    for (size_t shard = 0; shard < archive.newest.size(); ++shard) {
      if (writer.newest.shards[shard].index > archive.newest[shard].index)
        archive.newest[shard] = writer.newest.shards[shard];
    }
    if (!writer.newest.books.id.empty()) archive.books = writer.newest.books;
    if (!writer.newest.main_ledger.empty()) archive.main_ledger = writer.newest.main_ledger;
  }
  archive.whole.resize(archive.newest.size());
  for (size_t shard = 0; shard < archive.whole.size(); ++shard) {
    if (absl::Status extended = Extend(archive, shard, &archive.whole[shard]); !extended.ok())
      return extended;
  }
  return archive;
}

absl::StatusOr<std::vector<std::string>> ListArchives(Store& store) {
  const absl::StatusOr<std::vector<StoredObject>> objects = store.List("");
  if (!objects.ok()) return objects.status();
  std::set<std::string> clusters;
  for (const StoredObject& object : *objects) {
    const std::vector<std::string> parts = absl::StrSplit(object.name, '/');
    if (parts.size() == 3 && parts[2] == kNewest) clusters.insert(parts[0]);
  }
  return std::vector<std::string>(clusters.begin(), clusters.end());
}

absl::StatusOr<std::string> ChooseArchive(Store& store, const std::string& wanted) {
  const absl::StatusOr<std::vector<std::string>> clusters = ListArchives(store);
  if (!clusters.ok()) return clusters.status();
  if (clusters->empty()) return absl::NotFoundError("there is no backup");
  if (wanted.empty() && clusters->size() == 1) return clusters->front();
  for (const std::string& cluster : *clusters) {
    if (cluster == wanted) return cluster;
  }
  return absl::InvalidArgumentError(
      absl::StrCat("--cluster must be one of the clusters that have a backup in this store: ",
                   absl::StrJoin(*clusters, ", ")));
}

}  // namespace paxledger::backup
