#include <algorithm>
#include <cstddef>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "ops/backup/archive_writer.h"

namespace paxledger::backup {
namespace {

constexpr uint64_t kJoinedMax = 64 << 20;
constexpr int kLevels = 2;  // joined ones are joined once more

int LevelOf(const SliceObject& object, size_t at_once) {
  const uint64_t count = object.last - object.first + 1;
  return count < at_once ? 0 : count < at_once * at_once ? 1 : kLevels;
}

/// Reads objects of a writer one after the other: each slice must name the one before it.
class SliceChain {
 public:
  SliceChain(Store& store, std::string cluster_id, std::string writer)
      : store_(store), cluster_id_(std::move(cluster_id)), writer_(std::move(writer)) {}

  /// Appends the slices of the next one. What is damaged is removed, so that it is missed and copied again.
  absl::Status Read(const SliceObject& from, std::vector<std::string>* slices) {
    const std::string name = SliceName(cluster_id_, writer_, from.first, from.last);
    const absl::StatusOr<std::string> object = store_.Get(name);
    if (absl::IsNotFound(object.status())) return absl::DataLossError(absl::StrCat(name, " is missing"));
    if (!object.ok()) return object.status();
    const absl::StatusOr<std::vector<std::string_view>> parts = SplitObject(*object);
    uint64_t number = from.first;
    bool good = parts.ok() && parts->size() == from.last - from.first + 1;
    for (size_t i = 0; good && i < parts->size(); ++i) {
      const absl::StatusOr<SliceHead> head = ReadSliceHead((*parts)[i]);
      good = head.ok() && head->number == number++ && (last_.none() || head->before == last_);
      last_ = Sha256((*parts)[i]);
      slices->emplace_back((*parts)[i]);
    }
    if (good) return absl::OkStatus();
    if (absl::Status removed = store_.Remove(name); !removed.ok()) return removed;
    return absl::DataLossError(absl::StrCat(name, " is damaged"));
  }

 private:
  Store& store_;
  std::string cluster_id_;
  std::string writer_;
  Digest last_;
};

bool Contains(const SliceObject& outer, const SliceObject& inner) {
  return outer.first <= inner.first && inner.last <= outer.last &&
         (outer.first != inner.first || outer.last != inner.last);
}

/// Neighbours of one size; none: there are not enough.
std::vector<SliceObject> NextRun(const std::vector<SliceObject>& slices, uint64_t last, size_t at_once) {
  for (int level = 0; level < kLevels; ++level) {
    std::vector<SliceObject> run;
    uint64_t bytes = 0;
    for (const SliceObject& slice : slices) {
      if (slice.last > last || LevelOf(slice, at_once) != level) continue;
      const bool fits =
          run.empty() || (slice.first == run.back().last + 1 && bytes + slice.bytes <= kJoinedMax);
      if (!fits) {
        run.clear();
        bytes = 0;
      }
      run.push_back(slice);
      bytes += slice.bytes;
      if (run.size() == at_once) return run;
    }
  }
  return {};
}

absl::Status StoreJoined(Store& store, const std::string& name, const std::string& object) {
  if (absl::Status put = store.Put(name, object); !put.ok()) return put;
  const absl::StatusOr<std::string> read = store.Get(name);
  if (!read.ok()) return read.status();
  return *read == object ? absl::OkStatus()
                         : absl::UnavailableError(
                               absl::StrCat(name, " was read back with different content than was written"));
}

}  // namespace

absl::StatusOr<bool> JoinSlices(Store& store, const std::string& cluster_id, const std::string& writer,
                                const std::vector<SliceObject>& slices, uint64_t last, size_t at_once) {
  // What a join left that ended before it removed them is joined again, to the same, and compared by that.
  std::vector<SliceObject> open;
  std::copy_if(slices.begin(), slices.end(), std::back_inserter(open), [&](const SliceObject& slice) {
    return std::none_of(slices.begin(), slices.end(),
                        [&](const SliceObject& other) { return Contains(slice, other); });
  });
  const std::vector<SliceObject> run = NextRun(open, last, at_once);
  if (run.empty()) return false;
  SliceChain chain(store, cluster_id, writer);
  std::vector<std::string> parts;
  for (const SliceObject& slice : run) {
    if (absl::Status read = chain.Read(slice, &parts); !read.ok()) return read;
  }
  const std::string name = SliceName(cluster_id, writer, run.front().first, run.back().last);
  if (absl::Status stored = StoreJoined(store, name, JoinObjects(parts)); !stored.ok()) return stored;
  for (const SliceObject& slice : run) {
    absl::Status removed = store.Remove(SliceName(cluster_id, writer, slice.first, slice.last));
    if (!removed.ok()) return removed;
  }
  return true;
}

}  // namespace paxledger::backup
