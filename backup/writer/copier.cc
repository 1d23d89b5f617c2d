#include "backup/writer/copier.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "base/status/cause.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::backup {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr size_t kSliceBytes = 16 << 20;
constexpr int64_t kRestUs = kSecondUs;        // for an endpoint or a store that did not help
constexpr int64_t kDoubtUs = 10 * kSecondUs;  // then the history was changed
constexpr int64_t kHeadsEveryUs = 60 * kSecondUs;
constexpr int64_t kNoteEveryUs = 10 * kSecondUs;
constexpr int64_t kCheckEveryUs = 10 * kSecondUs;
// Only a page shows that a journal was replaced by another of the same length, so idle shards are still read in rotation.
constexpr size_t kIdleShardsPerRound = 16;

bool MayPass(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status);
}

}  // namespace

Copier::Copier(JournalSource& source, ObjectStore& store, Clock& clock, CopierOptions options)
    : source_(source), store_(store), clock_(clock), options_(std::move(options)) {}

absl::StatusOr<int64_t> Copier::WaitForServer(const absl::Status& why) {
  // A node that is being stopped may say anything; keys that never were let in will not be later.
  if (!MayPass(why) && complete_at_us_ == 0) return why;
  trouble_ = std::string(why.message());
  if (copy_.has_value()) copy_->Pause();
  source_.TakeAnother();
  return kRestUs;
}

absl::StatusOr<int64_t> Copier::WaitForStore(const absl::Status& why) {
  // Keys that are exchanged while it runs may be let in again; those that never were will not.
  const bool worked = complete_at_us_ > 0 || stored_bytes() > 0;
  if (absl::IsAlreadyExists(why)) {
    // Somebody else took one of this writer's names. A new writer has new names.
    ReplaceWriter();
  } else if (!MayPass(why) && !(worked && absl::IsPermissionDenied(why))) {
    return why;
  }
  trouble_ = std::string(why.message());
  return kRestUs;
}

absl::StatusOr<int64_t> Copier::Turn() {
  if (!writer_.has_value()) return Begin();
  if (absl::Status finished = writer_->Finish(); !finished.ok()) return WaitForStore(finished);
  const int64_t now_us = clock_.MonotonicMicros();
  const absl::StatusOr<bool> stored = LookAfter(now_us);
  if (!stored.ok()) return WaitForStore(stored.status());
  if (!*stored) {
    ReplaceWriter();
    return 0;
  }
  if (copy_->gathered_bytes() >= kSliceBytes) {
    if (absl::Status cut = Cut(writer_->standing().complete_at_us); !cut.ok()) return WaitForStore(cut);
  }
  while (shard_ < copy_->shards() && MaySkip(ShardId{shard_})) ++shard_;
  return shard_ < copy_->shards() ? ReadNext() : EndRound();
}

bool Copier::MaySkip(ShardId shard) const {
  const size_t rounds_apart = (copy_->shards() + kIdleShardsPerRound - 1) / kIdleShardsPerRound;
  const auto end = ends_.find(shard);
  return end != ends_.end() && end->second == copy_->marks()[shard.value].index &&
         doubted_us_[shard.value] == 0 && (shard.value + rounds_) % rounds_apart != 0;
}

absl::StatusOr<int64_t> Copier::Begin() {
  // Only the head of the page is needed. The first entries may be in an archive that cannot be read.
  constexpr LogIndex kAfterAllEntries{uint64_t{1} << 62};
  const absl::StatusOr<std::string> bytes = source_.ReadPage(ShardId{0}, kAfterAllEntries);
  if (!bytes.ok()) return WaitForServer(bytes.status());
  const absl::StatusOr<JournalPage> page = ParseJournalPage(*bytes);
  if (!page.ok()) return page.status();
  if (!cluster_id_.empty() && cluster_id_ != page->head.cluster_id)
    return absl::AbortedError(
        absl::StrCat("the endpoints now belong to a different cluster: ", ToAbsl(page->head.cluster_id)));
  if (page->head.shards == 0 || page->head.shards > limits::kShardsMax)
    return absl::DataLossError(absl::StrCat("the node reported an invalid shard count: ", page->head.shards));
  const absl::StatusOr<BooksId> books = source_.ReadBooks();
  if (!books.ok()) return WaitForServer(books.status());
  if (books->drill)
    return absl::FailedPreconditionError(
        "this cluster was restored as a drill, and cannot be backed up: give the endpoints of the production "
        "cluster");
  cluster_id_ = page->head.cluster_id;
  absl::StatusOr<BackupListing> listing = ReadListing(store_, cluster_id_);
  if (!listing.ok()) return WaitForStore(listing.status());
  found_complete_at_us_ = listing->complete_at_us();
  listing->whole.resize(page->head.shards);
  writer_name_ = options_.name_writer();
  copy_.emplace(cluster_id_, listing->whole, listing->main_ledger);
  writer_.emplace(store_, cluster_id_, writer_name_, options_.recipients, listing->whole);
  writer_->set_books(*books);
  writer_->set_main_ledger(listing->main_ledger);
  if (absl::Status begun = writer_->Begin(); !begun.ok()) {
    writer_.reset();
    return WaitForStore(begun);
  }
  doubted_us_.assign(copy_->shards(), 0);
  shard_ = static_cast<uint32_t>(copy_->shards());
  round_whole_ = false;
  round_began_us_ = clock_.MonotonicMicros() - options_.every_us;
  next_check_us_ = clock_.MonotonicMicros() + kCheckEveryUs;
  return 0;
}

absl::StatusOr<int64_t> Copier::ReadNext() {
  const ShardId shard{shard_};
  absl::StatusOr<std::string> page = source_.ReadPage(shard, copy_->next(shard));
  if (CauseOf(page.status()) == Cause::kArchiveUnavailable && copy_->SkipOverlap(shard)) return 0;
  if (!page.ok()) {
    // The others are copied all the same.
    round_whole_ = false;
    ++shard_;
    return WaitForServer(page.status());
  }
  const size_t bytes = page->size();
  const uint64_t before = copy_->marks()[shard_].index.value;
  const absl::StatusOr<JournalCopy::Taken> taken = copy_->Take(shard, *std::move(page));
  if (!taken.ok()) return taken.status();
  if (*taken == JournalCopy::Taken::kBehind || *taken == JournalCopy::Taken::kOther)
    return Doubt(shard, *taken);
  const uint64_t entries = copy_->marks()[shard_].index.value - before;
  copied_entries_ += entries;
  copied_bytes_ += entries > 0 ? bytes : 0;
  if (entries > 0 || *taken == JournalCopy::Taken::kAll) doubted_us_[shard_] = 0;
  if (*taken == JournalCopy::Taken::kAll) ++shard_;
  return entries == 0 ? 0 : static_cast<int64_t>(bytes * uint64_t{kSecondUs} / options_.bytes_per_second);
}

absl::StatusOr<int64_t> Copier::Doubt(ShardId shard, JournalCopy::Taken why) {
  const int64_t now_us = clock_.MonotonicMicros();
  int64_t& since_us = doubted_us_[shard.value];
  const Mark& last = copy_->marks()[shard.value];
  const bool other = why == JournalCopy::Taken::kOther;
  const std::optional<JournalSource::Hearsay> hearsay = source_.AskAll(shard, last);
  // A replica that is only late has heard of more.
  if (!hearsay.has_value() || hearsay->same || (!other && hearsay->heard)) {
    since_us = 0;
  } else if (since_us == 0) {
    since_us = now_us;
  } else if (now_us - since_us >= kDoubtUs) {
    return absl::AbortedError(absl::StrCat("the cluster's history has changed: the backup has ",
                                           last.index.value, " entries of shard ", shard.value,
                                           other ? ", but the cluster has different entries in their place"
                                                 : ", but the cluster does not have the last of them"));
  }
  trouble_ = absl::StrCat("shard ", shard.value, ": the replica that responded ",
                          other ? "has entries that differ from" : "is behind", " the backup");
  copy_->Pause();
  source_.TakeAnother();
  round_whole_ = false;
  ++shard_;
  return 0;
}

absl::StatusOr<int64_t> Copier::EndRound() {
  const int64_t now_us = clock_.MonotonicMicros();
  if (round_whole_) {
    if (copy_->gathered_bytes() > 0) {
      if (absl::Status cut = Cut(round_at_us_); !cut.ok()) return WaitForStore(cut);
      noted_us_ = now_us;
    } else if (now_us - noted_us_ >= kNoteEveryUs) {
      if (absl::Status noted = writer_->NoteComplete(round_at_us_); !noted.ok()) return WaitForStore(noted);
      noted_us_ = now_us;
    }
    complete_at_us_ = round_at_us_;
    trouble_.clear();
  } else if (copy_->gathered_bytes() > 0) {
    if (absl::Status cut = Cut(writer_->standing().complete_at_us); !cut.ok()) return WaitForStore(cut);
  }
  const int64_t next_us = round_began_us_ + options_.every_us;
  if (now_us < next_us) {
    round_whole_ = false;  // said once
    return next_us - now_us;
  }
  if (heads_us_ == 0 || now_us - heads_us_ >= kHeadsEveryUs) {
    absl::StatusOr<std::string> heads = source_.ReadTreeHeads();
    if (heads.ok()) copy_->Keep(*std::move(heads));
    heads_us_ = now_us;
  }
  copy_->Pause();
  shard_ = 0;
  round_whole_ = true;
  round_began_us_ = now_us;
  round_at_us_ = clock_.WallMicros();
  ++rounds_;
  // Until one round has compared every journal with the backup, no shard is skipped.
  if (copy_->shards() > kIdleShardsPerRound && complete_at_us_ != 0) ends_ = source_.ReadJournalEnds();
  return 0;
}

absl::Status Copier::Cut(int64_t complete_at_us) {
  // Announced first, because readers also use a slice whose progress document is lost.
  if (writer_->standing().main_ledger != copy_->main_ledger()) {
    writer_->set_main_ledger(copy_->main_ledger());
    if (absl::Status noted = writer_->NoteComplete(writer_->standing().complete_at_us); !noted.ok())
      return noted;
  }
  return writer_->Write(copy_->Cut(), clock_.WallMicros(), complete_at_us);
}

void Copier::ReplaceWriter() {
  check_ = {};
  check_error_.clear();
  store_is_gone_ = false;
  if (writer_.has_value()) stored_bytes_ += writer_->stored_bytes();
  writer_.reset();
}

absl::StatusOr<bool> Copier::LookAfter(int64_t now_us) {
  if (!check_.valid() && now_us >= next_check_us_) {
    checking_ = writer_->unchecked();
    const bool background = options_.upkeep_store != nullptr;
    check_ = std::async(background ? std::launch::async : std::launch::deferred,
                        [store = background ? options_.upkeep_store : &store_, upkeep = writer_->upkeep(),
                         work = checking_] { return upkeep->Run(*store, work); });
  }
  if (check_.valid() && check_.wait_for(std::chrono::seconds(0)) != std::future_status::timeout) {
    const absl::StatusOr<bool> intact = check_.get();
    if (intact.ok() && !*intact) return false;
    if (intact.ok()) writer_->NoteChecked(checking_);
    store_is_gone_ = writer_->upkeep()->found_nothing();
    check_error_ = intact.ok()
                       ? ""
                       : absl::StrCat("the check of the stored objects failed: ", intact.status().message());
    next_check_us_ = now_us + (intact.ok() ? kCheckEveryUs : kRestUs);
  }
  if (store_is_gone_) return absl::UnavailableError(check_error_);
  return true;
}

}  // namespace paxledger::backup
