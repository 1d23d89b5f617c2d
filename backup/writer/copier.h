#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "backup/writer/journal_copy.h"
#include "backup/writer/slice_writer.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

/// The cluster, as a backup reads it: one of its endpoints at a time.
class JournalSource {
 public:
  virtual ~JournalSource() = default;
  /// Asks once.
  /// Errors: kUnavailable, kDeadlineExceeded  it does not answer, or refuses work now
  ///         others                           it will not answer later either
  [[nodiscard]] virtual absl::StatusOr<std::string> ReadPage(ShardId shard, LogIndex from) = 0;
  /// Errors: as of `ReadPage`
  [[nodiscard]] virtual absl::StatusOr<BooksId> ReadBooks() = 0;
  /// What `GET /v1/audit/tree-heads` answers.
  /// Errors: as of `ReadPage`
  [[nodiscard]] virtual absl::StatusOr<std::string> ReadTreeHeads() = 0;
  /// The last entry that each shard has applied, from one request. A shard that is missing is not known.
  virtual std::map<ShardId, LogIndex> ReadJournalEnds() { return {}; }
  /// From now on asks the next one.
  virtual void TakeAnother() = 0;
  /// What all of its replicas that can be asked say of the last entry that was copied.
  struct Hearsay {
    bool heard = false;  // one has heard of an entry there, or behind it
    bool same = false;   // one has the same journal up to there
  };
  /// Nothing: they cannot know, since no majority is in touch.
  virtual std::optional<Hearsay> AskAll(ShardId shard, const Mark& last) = 0;
};

struct CopierOptions {
  std::vector<Recipient> recipients;
  int64_t every_us = 1'000'000;
  uint64_t bytes_per_second = 32 << 20;  // of journals, at most
  /// A name that no writer had, later than all before.
  std::function<std::string()> name_writer;
  /// A second connection to the same store. Stored objects are checked and joined through it on another
  /// thread, so that copying goes on meanwhile. Null: `Turn` does that work itself. Borrowed.
  ObjectStore* upkeep_store = nullptr;
};

/// Copies the journals of a cluster to a store, for ever. Every call of `Turn` does one thing and may wait for the cluster or the store, neither
/// of which waits for it.
/// Borrows: endpoint, store, clock.
/// Threads: one.
class Copier {
 public:
  Copier(JournalSource& source, ObjectStore& store, Clock& clock, CopierOptions options);

  /// Gives how many microseconds nothing is to be done for.
  /// Errors: kAborted  the cluster no longer has what was copied: nothing is written any more
  ///         others    what waiting does not mend
  [[nodiscard]] absl::StatusOr<int64_t> Turn();

  const std::string& cluster_id() const { return cluster_id_; }
  /// All that there was then is in the store; 0: not known yet.
  int64_t complete_at_us() const { return complete_at_us_; }
  /// The same of what earlier writers left; 0: none ever came so far, or the store was not read yet.
  int64_t found_complete_at_us() const { return found_complete_at_us_; }
  uint64_t copied_entries() const { return copied_entries_; }
  uint64_t copied_bytes() const { return copied_bytes_; }
  uint64_t stored_bytes() const {
    return stored_bytes_ + (writer_.has_value() ? writer_->stored_bytes() : 0);
  }
  /// What it waits for; empty: all is well.
  const std::string& trouble() const { return trouble_.empty() ? check_error_ : trouble_; }

 private:
  absl::StatusOr<int64_t> Begin();
  absl::StatusOr<int64_t> ReadNext();
  absl::StatusOr<int64_t> EndRound();
  /// Whether this round needs no page of the shard, because it has no new entry.
  bool MaySkip(ShardId shard) const;
  /// Notes that the endpoint could not help with the shard.
  absl::StatusOr<int64_t> Doubt(ShardId shard, JournalCopy::Taken why);
  absl::StatusOr<int64_t> WaitForServer(const absl::Status& why);
  absl::StatusOr<int64_t> WaitForStore(const absl::Status& why);
  /// Looks after what was stored; false: some of it is lost.
  absl::StatusOr<bool> LookAfter(int64_t now_us);
  /// Drops the writer. The next one starts where the backup is complete.
  void ReplaceWriter();
  absl::Status Cut(int64_t complete_at_us);

  JournalSource& source_;
  ObjectStore& store_;
  Clock& clock_;
  CopierOptions options_;

  std::string cluster_id_;
  std::string writer_name_;
  std::optional<JournalCopy> copy_;
  std::optional<SliceWriter> writer_;
  uint32_t shard_ = 0;                // that is read now
  int64_t round_at_us_ = 0;           // by the wall clock, when the first shard of this round was asked
  int64_t round_began_us_ = 0;        // the same by the monotonic clock, like all below
  bool round_whole_ = true;           // every shard so far was read to its end
  std::vector<int64_t> doubted_us_;   // by shard, since when; 0: not
  std::map<ShardId, LogIndex> ends_;  // of the journals, when this round began
  uint64_t rounds_ = 0;
  int64_t heads_us_ = 0;  // when tree heads were read last
  int64_t noted_us_ = 0;
  int64_t next_check_us_ = 0;
  int64_t complete_at_us_ = 0;
  int64_t found_complete_at_us_ = 0;
  uint64_t copied_entries_ = 0;
  uint64_t copied_bytes_ = 0;
  uint64_t stored_bytes_ = 0;  // by writers before this one
  std::string trouble_;
  std::string check_error_;                  // why the last check failed; empty: it did not
  bool store_is_gone_ = false;               // see Upkeep::found_nothing; nothing is copied meanwhile
  Unchecked checking_;                       // what `check_` works on
  std::future<absl::StatusOr<bool>> check_;  // valid while a check runs; its destructor waits for the check
};

}  // namespace paxledger::backup
