#include <algorithm>
#include <cstddef>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/writer/upkeep.h"
#include "base/digest.h"

namespace paxledger::backup {
namespace {

constexpr uint64_t kJoinedMax = 64 << 20;
constexpr int kLevels = 2;  // joined ones are joined once more

int LevelOf(const SliceObject& object, size_t at_once) {
  const uint64_t count = object.last - object.first + 1;
  return count < at_once ? 0 : count < at_once * at_once ? 1 : kLevels;
}

/// Returns kDataLoss once the marker is stored.
absl::Status MarkDamaged(ObjectStore& store, const std::string& name) {
  if (absl::Status put = StoreDamageMarker(store, name); !put.ok()) return put;
  return absl::DataLossError(absl::StrCat(name, " is damaged"));
}

/// Reads objects of a writer one after the other: each slice must name the one before it.
class SliceChain {
 public:
  SliceChain(ObjectStore& store, std::string cluster_id, std::string writer)
      : store_(store), cluster_id_(std::move(cluster_id)), writer_(std::move(writer)) {}

  /// Appends the slices of the next one. What is damaged is marked, so that it is missed and copied again.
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
      good = head.ok() && head->number == number++;
      if (good && !last_.none() && head->before != last_) {
        good = false;
        // Either end of a broken link may be the damaged one.
        absl::Status marked = i == 0 ? MarkDamaged(store_, last_name_) : absl::OkStatus();
        if (!marked.ok() && !absl::IsDataLoss(marked)) return marked;
      }
      last_ = Sha256((*parts)[i]);
      slices->emplace_back((*parts)[i]);
    }
    last_name_ = name;
    return good ? absl::OkStatus() : MarkDamaged(store_, name);
  }

 private:
  ObjectStore& store_;
  std::string cluster_id_;
  std::string writer_;
  Digest last_;
  std::string last_name_;
};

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

absl::Status StoreJoined(ObjectStore& store, const std::string& name, const std::string& object) {
  // An earlier attempt may have stored it. A second upload could become a second locked version.
  const absl::StatusOr<std::vector<StoredObject>> earlier = store.Find({name});
  if (!earlier.ok()) return earlier.status();
  if (earlier->empty()) {
    if (absl::Status put = store.Put(name, object); !put.ok()) return put;
  }
  const absl::StatusOr<std::string> read = store.Get(name);
  if (!read.ok()) return read.status();
  return *read == object ? absl::OkStatus() : MarkDamaged(store, name);
}

}  // namespace

absl::StatusOr<bool> JoinSlices(ObjectStore& store, const std::string& cluster_id, const std::string& writer,
                                const std::vector<SliceObject>& slices, uint64_t last, size_t at_once,
                                SliceObject* joined) {
  // What a join left that ended before it removed them is joined again, to the same, and compared by that.
  std::vector<SliceObject> open;
  for (size_t i = 0; i < slices.size(); ++i) {
    const bool has_parts = i + 1 < slices.size() && slices[i + 1].last <= slices[i].last;
    if (!has_parts) open.push_back(slices[i]);
  }
  const std::vector<SliceObject> run = NextRun(open, last, at_once);
  if (run.empty()) return false;
  std::vector<std::string> names;
  for (const SliceObject& slice : run)
    names.push_back(SliceName(cluster_id, writer, slice.first, slice.last));
  // This also lets a store with versions find the originals of objects that were hidden since the check.
  const absl::StatusOr<std::vector<StoredObject>> found = store.Find(names);
  if (!found.ok()) return found.status();
  if (found->size() < names.size())
    return absl::DataLossError(absl::StrCat("a slice from ", names.front(), " on is missing"));
  SliceChain chain(store, cluster_id, writer);
  std::vector<std::string> parts;
  for (const SliceObject& slice : run) {
    if (absl::Status read = chain.Read(slice, &parts); !read.ok()) return read;
  }
  const std::string object = JoinObjects(parts);
  const std::string name = SliceName(cluster_id, writer, run.front().first, run.back().last);
  if (absl::Status stored = StoreJoined(store, name, object); !stored.ok()) return stored;
  if (joined != nullptr) *joined = {run.front().first, run.back().last, object.size()};
  for (const std::string& part : names) {
    absl::Status removed = store.Remove(part);
    if (absl::IsPermissionDenied(removed)) break;
    if (!removed.ok()) return removed;
  }
  return true;
}

}  // namespace paxledger::backup
