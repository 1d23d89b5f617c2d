#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/fold/fold.h"
#include "audit/fold/ids.h"
#include "audit/fold/indexes/index_check.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/page_source.h"
#include "audit/report/report.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// Reads the journals of all shards side by side, in the order of time, folds them, and compares the result with the accounts. Believes
/// a page only what the fold can check.
/// Threads: one.
class Auditor {
 public:
  /// What may be in flight at once, as Fold counts it. Sound books have a few seconds' worth.
  static constexpr size_t kInFlightBytesMax = 256 << 20;

  struct Progress {
    uint64_t entries = 0;  // folded
    uint64_t of = 0;       // as far as is known
    uint64_t findings = 0;
  };
  Auditor(PageSource& source, IdBook& ids, std::function<void(const Progress&)> progress,
          size_t in_flight_bytes_max = kInFlightBytesMax)
      : source_(source),
        ids_(ids),
        progress_(std::move(progress)),
        in_flight_bytes_max_(in_flight_bytes_max) {}

  /// All of a report but `made_at_us` and `seconds`. What could not be read is said there. `saved`: where an earlier run ended, with the
  /// same ids; empty: from the first entry.
  /// Errors: kFailedPrecondition  what was saved is of another cluster, or damaged; an entry has a newer format level
  ///         kUnavailable, ...    nothing could be read
  absl::StatusOr<AuditReport> Run(std::string_view saved = {});
  /// Before `Run`. See Fold::ReportOnly.
  void ReportOnly(std::string ledger) { report_.ledger = std::move(ledger); }
  /// Before `Run`: checks the indexes only in the source's own data centre.
  void SkipOtherDataCentres() { checks_others_ = false; }
  /// Before `Run`: how many older index rows an audit that builds on another one checks at least.
  void set_rotation_rows(uint64_t rows) { rotation_rows_ = rows; }
  /// After `Run`: whether it built on `saved`. It starts again if a ledger's history has other days or search words since then.
  bool resumed() const { return resumed_; }
  /// After a run that passed: for the next one.
  std::string Save() const;

 private:
  /// One shard's journal, a page at a time.
  struct Lane {
    ShardId shard;
    LogIndex until;  // as far as it is wanted
    bool lost = false;
    std::string bytes;  // of `page`
    JournalPage page;
    size_t next = 0;
    bool ready = false;  // the next entry is read
    bool readable = false;
    JournalValue value;
    int64_t at_us = 0;
    std::set<std::string> data_centres;  // whose indexes are checked
  };

  absl::Status Begin(std::string_view saved);
  /// Folds every lane up to where it is wanted.
  void FoldUp();
  /// Folds the entries that have been read, in the order of time. Returns true if it stopped because a lane needs its next page or was lost.
  bool FoldPages();
  void Refill();
  /// The next page of each.
  void Read(const std::vector<Lane*>& lanes);
  void Take(Lane& lane, absl::StatusOr<std::string> bytes);
  void Ready(Lane& lane);
  void Lose(Lane& lane, std::string why);
  void Lose(Lane& lane, const absl::Status& why);
  void LoseAll(const std::string& why);
  bool IsOf(const Lane& lane, const PageHead& head) const;
  void CompareAccounts(Lane& lane);
  void CompareClasses(Lane& lane);
  absl::Status CompareClasses(Lane& lane, const PageWish& wish);
  /// Lets every lane go on to where the replica is now.
  void CatchUp();
  void Aim();
  /// The closed periods that the replica has, so that their lines can be summed as they come.
  absl::Status Foresee();
  void NoteSource(const PageHead& head);
  void ShowProgress();
  // In indexes/auditor_indexes.cc.
  /// Has each shard finish what is in flight, and learns the rules that its indexes are made by. False: the saved sums are of other rules.
  bool PrepareIndexes();
  std::vector<IndexList> ListReplicas(const Lane& lane);
  void CompareIndexes();
  void LeaveOut(const std::string& data_centre);

  PageSource& source_;
  IdBook& ids_;
  std::function<void(const Progress&)> progress_;
  size_t in_flight_bytes_max_;
  std::unique_ptr<Fold> fold_;
  std::string cluster_id_;
  std::vector<Lane> lanes_;
  AuditReport report_;
  absl::Status level_check_;
  uint64_t entries_ = 0;
  uint64_t rotation_rows_ = 50'000;
  std::set<std::string> unreachable_;  // data centres
  std::set<std::string> left_out_;     // for `not_checked`, without making the audit incomplete
  bool checks_others_ = true;
  bool resumed_ = false;
};

}  // namespace paxledger::audit
