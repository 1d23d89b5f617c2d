#include "backup/format/journal_feed.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <optional>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "backup/format/next_mark.h"
#include "base/status/cause.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::backup {
namespace {

constexpr std::chrono::minutes kPatience{5};
constexpr std::chrono::seconds kPause{5};

/// Explains a slice that none of the keys opens. Its time tells the operator which key to look for.
absl::Status MissingKey(std::string_view slice, const std::vector<Identity>& identities,
                        const absl::Status& cause) {
  const absl::StatusOr<SliceHead> head = ReadSliceHead(slice);
  if (!head.ok()) return head.status();
  std::string keys;
  for (const Identity& identity : identities)
    absl::StrAppend(&keys, keys.empty() ? "" : ", ", identity.recipient().text());
  return absl::PermissionDeniedError(
      absl::StrCat(cause.message(), ". It was written at ", audit::TimeText(head->made_at_us),
                   ", and --identity has only the private keys for ", keys,
                   ". If the backup key was rotated, put the old and the new "
                   "private keys in one file and pass that file. If it was not, the object is damaged: see "
                   "`ledgerctl backup mark-damaged`"));
}

/// True if the writer has the next entry of a shard that has not reached the cut.
bool GoesOn(const WriterView& writer, const std::vector<Mark>& marks, const std::vector<Mark>& cut) {
  for (size_t shard = 0; shard < marks.size(); ++shard) {
    const LogIndex at = marks[shard].index;
    if (at < cut[shard].index && writer.start.shards[shard].index <= at &&
        writer.newest.shards[shard].index > at)
      return true;
  }
  return false;
}

/// The objects of a writer from the slice `next` up to the first that is missing, each slice once.
std::vector<SliceObject> ObjectsFrom(const WriterView& writer, uint64_t next) {
  std::vector<SliceObject> objects;
  for (const SliceObject& object : writer.slices) {
    if (object.last < next) continue;  // in a joined one too
    if (object.first > next) break;
    next = object.last + 1;
    objects.push_back(object);
  }
  return objects;
}

std::vector<std::string> NamesOf(const BackupListing& listing, const WriterView& writer, uint64_t next) {
  std::vector<std::string> names;
  for (const SliceObject& object : ObjectsFrom(writer, next))
    names.push_back(SliceName(listing.cluster_id, writer.writer, object.first, object.last));
  return names;
}

/// False also if the head of the object cannot be read.
bool EndsAtOrBefore(ObjectStore& store, const std::string& name, const std::vector<Mark>& marks) {
  const absl::StatusOr<SliceHead> head = FetchSliceHead(store, name);
  return head.ok() && std::ranges::all_of(head->parts, [&](const ShardPart& part) {
           return part.shard.value < marks.size() && part.to.index <= marks[part.shard.value].index;
         });
}

absl::Status WrongChain(size_t shard, LogIndex index) {
  return absl::DataLossError(absl::StrCat("the journal of shard ", shard,
                                          " does not have the expected checksum at entry ", index.value));
}

/// Checks the shards that have no entry between `from` and `cut`.
absl::Status CheckStart(const std::vector<Mark>& from, const std::vector<Mark>& cut) {
  for (size_t shard = 0; shard < cut.size(); ++shard) {
    if (from[shard].index >= cut[shard].index && from[shard].chain != cut[shard].chain)
      return WrongChain(shard, cut[shard].index);
  }
  return absl::OkStatus();
}

/// Fetches and opens an object while the one before it is worked on.
class AheadReader {
 public:
  AheadReader(ObjectStore& store, std::vector<std::string> names, const std::vector<Identity>& identities)
      : store_(store), names_(std::move(names)), identities_(identities) {
    Begin();
  }
  /// Nothing: that was all.
  std::optional<absl::StatusOr<std::vector<Slice>>> Next() {
    if (!slices_.valid()) return std::nullopt;
    absl::StatusOr<std::vector<Slice>> slices = slices_.get();
    Begin();
    return slices;
  }

 private:
  void Begin() {
    if (next_ == names_.size()) return;
    slices_ = std::async(std::launch::async,
                         [this, name = names_[next_++]] { return ReadSlices(store_, name, identities_); });
  }

  ObjectStore& store_;
  std::vector<std::string> names_;
  const std::vector<Identity>& identities_;
  size_t next_ = 0;
  std::future<absl::StatusOr<std::vector<Slice>>> slices_;  // waited for before all else goes
};

}  // namespace

absl::Status ReadEntries(const Slice& slice, std::vector<Mark>* marks,
                         absl::FunctionRef<absl::Status(const CopiedEntry&)> take) {
  for (const std::string& bytes : slice.pages) {
    const absl::StatusOr<JournalPage> page = ParseJournalPage(bytes);
    if (!page.ok()) return page.status();
    if (page->head.shard.value >= marks->size())
      return absl::DataLossError("a journal page belongs to a shard that the cluster did not have");
    Mark& mark = (*marks)[page->head.shard.value];
    LogIndex index = page->first;
    for (const JournalPage::Entry& entry : page->entries) {
      if (index == Next(mark.index)) {
        mark = NextMark(mark, entry.value);
        if (absl::Status taken = take({page->head.shard, mark, entry.value,
                                       index == page->head.applied ? page->head.state : Digest{}});
            !taken.ok())
          return taken;
      }
      index = Next(index);
    }
  }
  return absl::OkStatus();
}

absl::StatusOr<std::string> GetWithRetries(ObjectStore& store, const std::string& name) {
  absl::StatusOr<std::string> object = store.Get(name);
  // A restore of an hour is not given up for a store that is busy for a moment.
  const auto give_up_at = std::chrono::steady_clock::now() + kPatience;
  while (absl::IsUnavailable(object.status()) && std::chrono::steady_clock::now() < give_up_at) {
    std::this_thread::sleep_for(kPause);  // tidy:allow(sleep) there is nothing to wait for
    object = store.Get(name);
  }
  return object;
}

absl::StatusOr<std::vector<Slice>> ReadSlices(ObjectStore& store, const std::string& name,
                                              const std::vector<Identity>& identities) {
  const absl::StatusOr<std::string> object = GetWithRetries(store, name);
  if (!object.ok()) return object.status();
  const absl::StatusOr<std::vector<std::string_view>> parts = SplitObject(*object);
  if (!parts.ok()) return SliceError(name, parts.status());
  std::vector<Slice> slices;
  for (std::string_view part : *parts) {
    absl::StatusOr<Slice> slice = OpenSlice(part, identities);
    if (absl::IsPermissionDenied(slice.status()))
      return SliceError(name, MissingKey(part, identities, slice.status()));
    if (!slice.ok()) return SliceError(name, slice.status());
    slices.push_back(*std::move(slice));
  }
  return slices;
}

absl::Status FeedJournal(ObjectStore& store, const BackupListing& listing,
                         const std::vector<Identity>& identities, const std::vector<Mark>& cut,
                         JournalSink& sink) {
  return FeedJournalFrom(store, listing, identities, JournalPosition{}, cut, sink);
}

absl::Status FeedJournalFrom(ObjectStore& store, const BackupListing& listing,
                             const std::vector<Identity>& identities, const JournalPosition& from,
                             const std::vector<Mark>& cut, JournalSink& sink) {
  std::vector<Mark> marks = from.shards;
  marks.resize(cut.size());
  if (absl::Status checked = CheckStart(marks, cut); !checked.ok()) return checked;
  auto take_until_cut = [&](const CopiedEntry& entry) {
    const Mark& end = cut[entry.shard.value];
    if (entry.mark.index > end.index) return absl::OkStatus();
    if (entry.mark.index == end.index && entry.mark.chain != end.chain)
      return WrongChain(entry.shard.value, end.index);
    return sink.Take(entry);
  };
  int looks_again = 10;
  BackupListing now = listing;
  absl::Status fault = absl::OkStatus();  // the last; it counts only if no other writer has what is behind it
  for (std::vector<Mark> before; before != marks;) {
    before = marks;
    for (const WriterView& writer : now.writers) {
      if (!GoesOn(writer, marks, cut)) continue;
      AheadReader ahead(store, NamesOf(now, writer, from.NextSliceOf(writer.writer)), identities);
      while (GoesOn(writer, marks, cut)) {
        const std::optional<absl::StatusOr<std::vector<Slice>>> slices = ahead.Next();
        if (!slices.has_value()) break;
        if (!slices->ok()) {
          fault = slices->status();
          if (!absl::IsDataLoss(fault) && !absl::IsNotFound(fault)) return fault;
          break;
        }
        for (const Slice& slice : **slices) {
          if (absl::Status begun = sink.Begin(slice); !begun.ok()) return begun;
          if (absl::Status read = ReadEntries(slice, &marks, take_until_cut); !read.ok()) return read;
        }
      }
    }
    // Whoever still writes joins small objects to one meanwhile.
    if (!absl::IsNotFound(fault) || --looks_again < 0) continue;
    absl::StatusOr<BackupListing> again = ReadListingFrom(store, listing.cluster_id, from);
    if (!again.ok()) return again.status();
    now = *std::move(again);
    fault = absl::OkStatus();
    before.clear();
  }
  for (size_t shard = 0; shard < cut.size(); ++shard) {
    if (marks[shard].index >= cut[shard].index) continue;
    return WithMessage(absl::IsDataLoss(fault) ? fault : absl::DataLossError(""),
                       absl::StrCat("entry ", marks[shard].index.value + 1, " of shard ", shard,
                                    " is missing from the backup", fault.ok() ? "" : "; ", fault.message()));
  }
  return absl::OkStatus();
}

JournalPosition AdvancePosition(ObjectStore& store, const BackupListing& listing, const JournalPosition& from,
                                std::vector<Mark> marks) {
  JournalPosition position{std::move(marks), {}};
  for (const WriterView& writer : listing.writers) {
    uint64_t& next = position.slices[writer.writer] = from.NextSliceOf(writer.writer);
    if (std::ranges::equal(writer.newest.shards, position.shards,
                           [](const Mark& end, const Mark& mark) { return end.index <= mark.index; })) {
      next = std::max(next, writer.newest.slice.number + 1);
      continue;
    }
    for (const SliceObject& object : ObjectsFrom(writer, next)) {
      const std::string name = SliceName(listing.cluster_id, writer.writer, object.first, object.last);
      if (!EndsAtOrBefore(store, name, position.shards)) break;
      next = object.last + 1;
    }
  }
  return position;
}

}  // namespace paxledger::backup
