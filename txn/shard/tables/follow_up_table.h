#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "replication/store/engine.h"
#include "txn/shard/state/shard_values.h"
#include "txn/shard/tables/key_set.h"
#include "txn/shard/tables/plan_queue.h"

namespace paxledger {

/// What a try does, once it is committed, to the life of a transfer: of its own hold or plan, or of the one that it follows up.
struct Claim {
  TransferKind kind = TransferKind::kHold;
  uint32_t transfer = 0;  // its number in the body
  std::string key;        // ledger key of the hold, or of the transfer that is followed up
  Amount held =
      0;  // kHold, kPlan, kAdjust: how much; kPost, kVoid, kExpire: what of it is released; a part: what was paid...
  Amount posted = 0;   // ...and what of that is posted, or given back
  LogTime expires_at;  // kHold, on its debit account's shard
  std::string debit_account;
  std::string credit_account;
  LogTime counted_at{};  // kHold: as in FollowUp
  LogTime notice_at{};
  PlanTries plan{};  // kPlan; of a kMove that carries one out, in `tries` which try it is
  /// What level 8 added (orders.md).
  struct Terms {
    bool as_one = false;  // kHold: these three as in FollowUp
    std::string payment;
    Amount payment_amount = 0;
    std::optional<int64_t>
        timeout_us;  // kHold, kAdjust, on the debit account's shard: counts from the commit; 0: never
    int64_t notice_us = 0;
    bool restores = false;  // kReverse: `posted` becomes refundable again
    bool numbered =
        false;  // of a derived body with several transfers: the row names the transfer, and not its transaction
    // From level 13 on.
    bool reopens = false;  // kPost, kAdjust: the claim first opens a hold of 0, as that of a kHold would
    /// kReverse. With `restores`, `at` is the date of the undoing. Otherwise `room` is what the refund takes of FollowUp::undone.
    UndoneRefund undone{};
    friend bool operator==(const Terms&, const Terms&) = default;
  };
  Boxed<Terms> terms{};
  friend bool operator==(const Claim&, const Claim&) = default;
};

/// The follow-ups of one shard, by the ledger key of the transfer that was followed up. Open holds are in memory, the others on
/// disk, for ever: a hold is resolved once, and a transfer reversed once.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state, #state-digest
class FollowUpTable {
 public:
  FollowUpTable(ShardId shard, Engine& engine, MultisetDigest& digest)
      : shard_(shard),
        engine_(engine),
        digest_(digest),
        plans_(shard, engine),
        plans_by_account_(shard, StateRow::kPlanByAccount, engine) {}

  /// nullptr: none. Good until the next call. A damaged row stops the process.
  const FollowUp* Find(std::string_view key);
  /// Whether any transfer of `ledger` has a row. Rows are never removed. A read error stops the process.
  bool HasRowOf(std::string_view ledger) const;
  /// What `claim` makes of the transfer; `by` is the id of its transaction.
  void Apply(const Claim& claim, std::string_view by, LogTime at = {});
  /// The try of a plan that `claim` is of was refused. kMayLapse: no other is in doubt. True: it was the last.
  enum class Lapse : uint8_t { kMayLapse, kStaysOpen };
  bool RefusePlan(const Claim& claim, Outcome refusal, Lapse lapse);
  /// Open plans whose next try is due at `now` or before, the earliest first.
  std::vector<std::string> DuePlans(LogTime now, size_t limit) { return plans_.Due(now, limit); }
  /// From now on open plans are also kept by their accounts, as level 7 needs. `IndexPlans` adds those that are there already.
  void KeepPlansByAccount() { keeps_plans_by_account_ = true; }
  void IndexPlans();
  /// The ledger keys of open plans with an account whose ledger key, followed by a zero byte, begins with `prefix`.
  std::vector<std::string> PlansOn(std::string_view prefix, size_t limit) const;
  /// Gives the open plans that debit accounts of `ledger` the times of its new calendar. Takes time in proportion to their number.
  void Reschedule(std::string_view ledger, const Calendar& before, const Calendar& now);
  /// Takes the open holds whose notices are due at `now` or before; gives those that were not yet at `before`.
  std::vector<std::string> TakeNotices(LogTime before, LogTime now);
  /// The earliest after `now`; 0: none.
  LogTime NextNotice(LogTime now) const;
  /// Open holds on either side of an account, by ledger key above `after`.
  std::vector<std::string> HoldsOn(std::string_view account, std::string_view after, size_t limit) const;

  /// The open holds of the transaction that has this ledger key and several transfers. Good until the next change.
  std::vector<const FollowUp*> OpenLegs(std::string_view transaction) const;

  /// Open holds that expire at `now` or before, the earliest first.
  std::vector<std::string> ExpiredHolds(LogTime now, size_t limit,
                                        const std::pair<LogTime, std::string>& after = {}) const;
  /// Ids of open holds of `ledger` that are wanted, above `after`, in order.
  std::vector<std::string> OpenHolds(std::string_view ledger, std::string_view after, size_t limit,
                                     const std::function<bool(const FollowUp&)>& wanted) const;
  /// Open holds of other ledgers on accounts of `ledger`, by id and then by their own ledger, above `after`.
  std::vector<LedgerKey> ForeignHolds(std::string_view ledger, const LedgerKey& after, size_t limit) const;
  size_t open_holds() const { return open_.size(); }

  /// Adds the rows of all that changed since the last call. They stay in memory until `RowsWritten`.
  void AppendRows(EngineBatch* batch);
  void RowsWritten() {
    writing_.clear();
    plans_.RowsWritten();
    plans_by_account_.RowsWritten();
  }
  /// Loads the open holds.
  [[nodiscard]] absl::Status Recover();
  /// Adds what a row, of an open hold or not, is of the state digest.
  static void AddRow(std::string_view key, std::string_view value, MultisetDigest* digest);

 private:
  void Put(std::string_view key, const FollowUp* before, FollowUp now);
  /// A hold of `open_` enters the orders that it is found in, or leaves them.
  void Enter(const std::string& key, const FollowUp& hold);
  void Leave(const std::string& key, const FollowUp& hold);
  /// Adds the rows of an open plan to `plans_by_account_`, or removes those of one that has ended.
  void IndexPlan(std::string_view key, const FollowUp& plan);
  Digest ElementOf(std::string_view key, const FollowUp& follow_up) const;

  ShardId shard_;
  Engine& engine_;
  MultisetDigest& digest_;
  std::map<std::string, FollowUp, std::less<>> open_;
  std::set<std::pair<LogTime, std::string>> expirations_;
  std::set<std::pair<LogTime, std::string>> notices_;
  std::set<std::pair<std::string_view, std::string_view>> by_account_;  // point into `open_`
  PlanQueue plans_;
  StoredKeySet plans_by_account_;
  bool keeps_plans_by_account_ = false;
  std::set<std::array<std::string_view, 3>>
      foreign_;                     // the account's ledger, id, the hold's ledger; point into `open_`
  std::set<std::string> changed_;   // open holds whose row is older
  std::set<std::string> closed_;    // holds that may have a row as open ones
  std::set<std::string> reopened_;  // open again, and may still have the row of an ended hold
  std::map<std::string, FollowUp, std::less<>> ended_;    // since the last checkpoint
  std::map<std::string, FollowUp, std::less<>> writing_;  // by the checkpoint under way
  FollowUp loaded_;                                       // the answer of `Find` where it came from disk
};

void WriteFollowUp(ByteWriter& out, const FollowUp& follow_up);
FollowUp ReadFollowUp(ByteReader& in);
void WriteClaim(ByteWriter& out, const Claim& claim);
Claim ReadClaim(ByteReader& in);

}  // namespace paxledger
