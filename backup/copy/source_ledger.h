#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "backup/copy/copied_transaction.h"
#include "backup/copy/spool.h"
#include "backup/replay/recorded_change.h"
#include "backup/replay/replayed_ledgers.h"
#include "ledger/rules.h"

namespace paxledger::backup {

/// One ledger of a replayed backup, in the order in which a copy needs it. Its memory does not grow with its history, or with other ledgers.
/// Errors: kDataLoss  a row is damaged; those of Spool and of the visitors. Borrows the replayer.
class SourceLedger {
 public:
  /// Leaves out the transactions up to `after_us`, except those that are still open.
  /// Errors: also kNotFound  the ledger has no account
  [[nodiscard]] static absl::StatusOr<SourceLedger> Read(Replayer& replayed, const std::string& ledger,
                                                         int64_t after_us, const Workspace& workspace);

  const LedgerRules& rules() const { return rules_; }
  /// A closed period has kept the days of an earlier calendar.
  bool has_earlier_calendar() const { return has_earlier_calendar_; }
  /// Its creation, its closed periods, and its controls except erasures as they are at the end, in the order of time.
  const std::vector<RecordedChange>& changes() const { return changes_; }
  uint64_t transfers() const { return transfers_; }
  uint64_t accounts() const { return accounts_; }

  /// Valid until the next call.
  const Account* FindAccount(const std::string& id) { return replayed_->FindAccount({stored_name_, id}); }
  /// What the account, which must exist, has spent in the day and month of `at`.
  [[nodiscard]] absl::StatusOr<SpendingWindows> WindowsOf(const std::string& id, LogTime at);
  [[nodiscard]] absl::Status ForEachAccount(absl::FunctionRef<absl::Status(const AccountRow&)> take);

  using TakeTransaction = absl::FunctionRef<absl::Status(SourceTransaction)>;
  /// All that are on its accounts or have its ids, by commit time. A scheduled transfer comes only when it was paid, under its own id.
  [[nodiscard]] absl::Status ForEachTransaction(TakeTransaction take);
  /// The holds and scheduled transfers that are open at the end, each transfer alone, with the amount that it has left.
  [[nodiscard]] absl::Status ForEachOpen(TakeTransaction take);
  /// The ids under which nothing was booked, and nothing may be: a kCancelledId for each. Then the last annotations of each transaction.
  [[nodiscard]] absl::Status ForEachIdAndAnnotation(
      absl::FunctionRef<absl::Status(const RecordedChange&)> take);
  [[nodiscard]] absl::Status ForEachErasure(absl::FunctionRef<absl::Status(RecordedChange)> take);

 private:
  SourceLedger(Replayer& replayed, std::string name, Spool spool)
      : replayed_(&replayed), name_(std::move(name)), spool_(std::move(spool)) {}

  bool Concerns(const Booked& booked) const;
  void AddPart(std::span<const Booked> part, int64_t after_us);
  void AddIfOpen(const Booked& booked);
  void AddChange(RecordedChange change);
  void AddSpendingLimits(SourceTransaction* source);
  absl::Status Complete(const std::string& stored_ledger, SourceTransaction* source);

  Replayer* replayed_;
  std::string name_;
  std::string stored_name_;
  Spool spool_;
  LedgerRules rules_;
  bool has_earlier_calendar_ = false;
  bool has_closed_period_ = false;
  bool has_spending_limits_ = false;
  std::vector<RecordedChange> changes_;
  uint64_t transfers_ = 0;
  uint64_t accounts_ = 0;
};

}  // namespace paxledger::backup
