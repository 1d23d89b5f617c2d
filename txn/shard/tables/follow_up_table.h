#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer.h"
#include "replication/store/engine.h"
#include "txn/shard/pending/hold_index.h"
#include "txn/shard/pending/key_set.h"
#include "txn/shard/pending/open_hold_cache.h"
#include "txn/shard/state/shard_values.h"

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
    Boxed<PaidFor> paid_for{};  // kHold
    // From level 14 on.
    bool advice = false;   // kHold, and with `reopens`
    bool cancels = false;  // kVoid: an adjustment lowers the leg to 0, so no advice can capture it later
    friend bool operator==(const Terms&, const Terms&) = default;
  };
  Boxed<Terms> terms{};
  friend bool operator==(const Claim&, const Claim&) = default;
};

/// The follow-ups of one shard, by the ledger key of the transfer that was followed up. They are on disk for ever: a
/// hold is resolved once, and a transfer reversed once.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state, #state-digest
class FollowUpTable {
 public:
  /// `memory` and `cached_max` are those of the OpenHoldCache.
  FollowUpTable(ShardId shard, uint32_t shards, Engine& engine, MultisetDigest& digest,
                const RulesTable& rules, AccountCache& accounts, StateMemory* memory, size_t cached_max)
      : shard_(shard),
        engine_(engine),
        digest_(digest),
        rules_(rules),
        cache_(memory, cached_max),
        holds_(shard, shards, engine, rules, accounts),
        plans_(shard, StateRow::kPlanByDay, engine, rules),
        plans_by_time_(shard, StateRow::kPlanDue, engine),
        plans_by_account_(shard, StateRow::kPlanByAccount, engine) {}

  /// The shard has applied an entry of level 13. Before that, `holds` and `plans` are only in memory, and are rebuilt at each start.
  bool stores_indexes() const { return stores_indexes_; }
  void StoreIndexes() { stores_indexes_ = true; }

  /// nullptr: none. Good until the next call. A damaged row stops the process.
  const FollowUp* Find(std::string_view key);
  /// `Find` will not read the disk.
  bool IsInMemory(std::string_view key) const;
  /// Caches the row of an open hold that is known to be current, unless that is in memory already.
  void Offer(std::string_view key, std::string_view row);
  /// How many open holds came from the disk.
  uint64_t loads() const { return loads_; }
  /// Of the hold that the last `Apply` has opened.
  void NoteOrigin(std::string_view key, const HoldOrigin& origin);
  /// nullopt: it is not in memory.
  std::optional<HoldOrigin> FindOrigin(std::string_view key) const;
  /// Whether any transfer of `ledger` has a row. Rows are never removed. A read error stops the process.
  bool HasRowOf(std::string_view ledger) const;
  /// What `claim` makes of the transfer; `by` is the id of its transaction.
  void Apply(const Claim& claim, std::string_view by, LogTime at = {});
  /// The try of a plan that `claim` is of was refused. kMayLapse: no other is in doubt. True: it was the last.
  enum class Lapse : uint8_t { kMayLapse, kStaysOpen };
  bool RefusePlan(const Claim& claim, Outcome refusal, Lapse lapse);
  DueQueue& plans() { return plans_; }
  HoldIndex& holds() { return holds_; }
  /// From now on open plans are also kept by their accounts, as level 7 needs. `IndexPlans` adds those that are there already.
  void KeepPlansByAccount() { keeps_plans_by_account_ = true; }
  void IndexPlans();
  /// The ledger keys of the open plans that debit or credit the account with this ledger key.
  std::vector<std::string> PlansOn(std::string_view account, size_t limit) const;
  /// Gives the open plans that debit accounts of `ledger` the times of its new calendar. From level 13, that changes only
  /// rows from before level 7: `Find` derives the times of the others.
  void Reschedule(std::string_view ledger, const Calendar& before, const Calendar& now);

  /// Visits the open holds whose ledger keys begin with `prefix` and are above `prefix + after`, until `visit` returns false.
  void ForEachHold(const std::string& prefix, std::string_view after,
                   absl::FunctionRef<bool(std::string_view, const FollowUp&)> visit) const;
  /// The open holds of the transaction that has this ledger key and several transfers.
  std::vector<FollowUp> OpenLegs(std::string_view transaction);
  /// The rows of such a transaction's legs, by ledger key. With many legs, that is cheaper than `Find` for each.
  absl::flat_hash_map<std::string, FollowUp> AllLegs(std::string_view transaction) const;
  size_t open_holds() const { return open_holds_; }

  /// The rows that the next checkpoint will write.
  size_t unwritten();
  /// Begins a checkpoint of all that changed since the last call. It stays in memory until `RowsWritten`.
  void BeginRows(EngineBatch* batch);
  /// Adds up to `budget` of its rows. True: the batch has them all.
  bool AddRows(size_t budget, EngineBatch* batch);
  void RowsWritten();
  [[nodiscard]] absl::Status Recover();
  /// Adds what a row, of an open hold or not, is of the state digest.
  static void AddRow(std::string_view key, std::string_view value, MultisetDigest* digest);

 private:
  struct ChangedRow {
    FollowUp row;
    std::optional<StateRow> replaces;  // the kind of the transfer's earlier row
    HoldOrigin origin{};
  };

  const ChangedRow* FindChanged(std::string_view key) const;
  const ChangedRow* ReadRow(std::string_view key);
  const FollowUp* FindStored(std::string_view key);
  void Put(std::string_view key, FollowUp now);
  void Index(StoredKeySet::Change change, std::string_view key, const FollowUp& row);
  std::array<StoredKeySet*, 5> KeySets();
  absl::Status RebuildIndexes();
  /// Adds the rows of an open plan to `plans_by_account_`, or removes those of one that has ended.
  void IndexPlan(std::string_view key, const FollowUp& plan);

  ShardId shard_;
  Engine& engine_;
  MultisetDigest& digest_;
  const RulesTable& rules_;
  RowChanges<ChangedRow> changes_;
  OpenHoldCache cache_;  // counts only for keys that `changes_` lacks
  uint64_t loads_ = 0;
  size_t open_holds_ = 0;
  HoldIndex holds_;
  DueQueue plans_;
  StoredKeySet plans_by_time_;  // for releases before level 13
  StoredKeySet plans_by_account_;
  bool keeps_plans_by_account_ = false;
  bool stores_indexes_ = false;
  std::string count_row_;  // as it was last written
  // One command asks for the same transfer several times.
  std::string found_key_;
  const ChangedRow* found_ = nullptr;
  ChangedRow* last_put_ = nullptr;
  ChangedRow loaded_;  // from the cache or the disk
  ByteBuffer scratch_;
  FollowUp rescheduled_;  // the last plan whose times `Find` derived
};

void WriteFollowUp(ByteWriter& out, const FollowUp& follow_up);
FollowUp ReadFollowUp(ByteReader& in);
void WriteClaim(ByteWriter& out, const Claim& claim);
Claim ReadClaim(ByteReader& in);

}  // namespace paxledger
