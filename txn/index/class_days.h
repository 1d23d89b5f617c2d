#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "ledger/calendar.h"
#include "ledger/chart.h"
#include "ledger/group_totals.h"
#include "replication/store/engine.h"
#include "txn/context/balance_requests.h"
#include "txn/shard/audit_pages.h"
#include "txn/shard/state/entry_row.h"

/// The sums of a chart's classes by business day, and the accounts that have not cleared (accounting.md rules 6 and 7).
/// Errors: kDataLoss  a row is damaged
/// Format:  docs/internals/formats.md#class-sums
namespace paxledger {

/// A line of an account, as the index needs it.
struct ClassLine {
  std::string_view account;
  std::string_view asset;
  Date date;
  Date commit_day;
  LogTime committed_at;
  PostingPlace place;
  const Posting& posting;
};

/// Turns lines into changes of the rows. Give it the lines in the order of the log, with no gap after those that `rows` has.
class ClassDayChanges {
 public:
  /// Borrows `rows`.
  static absl::StatusOr<ClassDayChanges> Begin(EngineReader& rows, std::string prefix, Chart chart);

  void Add(const ClassLine& line);
  /// For a reader: of lines that `rows` has already, takes off those that were committed after `cut`. The last one must be the last of `rows`.
  void TakeOff(const ClassLine& line, LogTime cut);
  /// Does about `work` of what the lines have left to do. True: nothing is left, and the functions below may be called.
  absl::StatusOr<bool> Settle(size_t work);

  /// Adds the changes of the days from `from` through `through`.
  void AddTo(Date from, Date through, GroupSums* sums) const;
  absl::Status Write(EngineBatch* batch);

 private:
  static constexpr size_t kBuckets = 256;
  /// An account with lines of other days than the open one.
  struct Redated {
    const AccountClass* of = nullptr;
    std::string asset;
    std::map<Date, GroupTotals> days;  // the changes of its debits and credits
    WideAmount balance;                // debits less credits, with all of them
  };
  using DayKey = std::tuple<const AccountClass*, std::string, Date>;

  ClassDayChanges(EngineReader& rows, std::string prefix, Chart chart);
  GroupTotals& ChangeOf(const AccountClass* of, std::string_view asset, Date date);
  Redated& RedatedOf(const ClassLine& line, const AccountClass* of);
  void NoteClearing(const ClassLine& line, const WideAmount& before, const WideAmount& after);
  /// The balance with which the account began each day on which it has a row, from `first` on.
  absl::StatusOr<std::map<Date, WideAmount>> OpeningBalances(std::string_view account, Date first);
  /// Returns how many days that took.
  absl::StatusOr<size_t> Redate(const std::string& account, Redated changes);
  absl::Status WriteSums(EngineBatch* batch);
  absl::Status WriteUncleared(EngineBatch* batch);

  EngineReader& rows_;
  std::string prefix_;
  Chart chart_;
  // Stored in the index. Every account with a line after `open_since_` has a row for `open_day_`.
  Date open_day_ = kDateMin;
  PostingPlace open_since_;
  std::array<Date, kBuckets>
      latest_ahead_;  // by a hash of the account: the latest date of a line that was in the future
  Date latest_of_all_ = kDateMin;

  std::map<std::string, WideAmount> openings_;  // rows to write, by key
  absl::flat_hash_map<std::string, Redated> redated_;
  std::vector<std::string> unsettled_;  // the keys of `redated_`
  std::map<DayKey, GroupTotals, std::less<>> changes_;
  std::map<std::string, UnclearedAccount, std::less<>> uncleared_;  // `since` 0: as its row has it
};

/// Reads the index. Borrows the rows.
class ClassDayReader {
 public:
  ClassDayReader(EngineReader& rows, std::string prefix) : rows_(rows), prefix_(std::move(prefix)) {}

  /// The posted totals at the end of the day.
  absl::StatusOr<GroupTotals> Through(const GroupKey& group, Date date);
  /// The first group after `after` that has a line; nullopt: there is none. An empty key is before all.
  absl::StatusOr<std::optional<GroupKey>> NextGroup(const GroupKey& after);
  absl::StatusOr<ClassDaysDigest::Group> DigestOf(const GroupKey& group);
  /// Up to `limit` accounts after `after`, by id.
  absl::StatusOr<std::vector<UnclearedAccount>> Uncleared(std::string_view after, size_t limit);

 private:
  EngineReader& rows_;
  std::string prefix_;
};

}  // namespace paxledger
