#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/fold/fold.h"
#include "audit/fold/ids.h"
#include "audit/fold/journal_format.h"
#include "audit/report/report.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// A page that is wanted of a data centre.
struct PageWish {
  PagePart part = PagePart::kJournal;
  ShardId shard;
  LogIndex from;      // kJournal
  std::string after;  // kAccounts: the ledger key that the page follows; sums of classes: their ledger
};

/// Where the pages of docs/formats.md#audit-pages come from: the HTTPS door of a data centre, or a node itself.
class PageSource {
 public:
  virtual ~PageSource() = default;
  /// One page for each wish, in their order. May wait; tries again what may be tried again.
  /// Errors of a page: kUnimplemented  the source keeps no sums of classes
  virtual std::vector<absl::StatusOr<std::string>> Read(const std::vector<PageWish>& wishes) = 0;
  /// Lets a moment pass, since what was answered is not what was asked for yet.
  virtual void Pause() = 0;
};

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
  };

  absl::Status Begin(std::string_view saved);
  /// Folds every lane up to where it is wanted.
  void FoldUp();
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
};

}  // namespace paxledger::audit
