#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/chart_rules.h"
#include "audit/fold/decisions.h"
#include "audit/fold/facts.h"
#include "audit/fold/findings.h"
#include "audit/fold/ids.h"
#include "audit/fold/indexes/index_check.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/payments/declared_orders.h"
#include "audit/fold/payments/holds.h"
#include "audit/fold/payments/orders.h"
#include "audit/fold/payments/plans.h"
#include "audit/fold/payments/reversals.h"
#include "audit/fold/payments/settlements.h"
#include "audit/fold/periods.h"
#include "audit/fold/rules.h"
#include "audit/fold/spending.h"
#include "audit/report/report.h"
#include "base/digest.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// A second opinion on the books: adds the journals of all shards up, by rules written for it alone, and checks whatever must
/// hold (report.h, `Check`). Of what the replica says an entry did it believes only which Executes and changes of accounts came into
/// force; what they did it reckons itself, and compares.
///
/// Memory:  ledgers, closed periods, open holds and what is in flight; accounts and ids are stored. For that, and for findings
///          that name both sides, entries should come in the order of `TimeOf` over all shards.
/// Owns:    all but the book of ids, which it borrows, and which must be empty or of the fold that is loaded.
/// Threads: one.
/// Units:   log time in microseconds since the Unix epoch; amounts in the minor units of their asset.
/// Errors:  none: what is wrong with the books is a finding. Shards that are named must be below the number of shards.
class Fold {
 public:
  Fold(uint32_t shards, IdBook& ids);
  Fold(const Fold&) = delete;
  Fold& operator=(const Fold&) = delete;

  /// Before the first entry of any shard: the closed periods whose reports are to be made again.
  void Foresee(std::vector<PeriodRecord> periods) { periods_.Foresee(std::move(periods)); }
  /// The last entry that was added.
  LogIndex at(ShardId shard) const { return shards_[shard.value]->at; }
  /// Of the last entry that was added.
  int64_t clock_us(ShardId shard) const { return shards_[shard.value]->clock_us; }
  /// Of the next entry of the shard.
  int64_t TimeOf(ShardId shard, const JournalValue& value) const;
  /// The next entry of the shard. `value`: what is read of it; `readable`: whether it could be.
  void Add(ShardId shard, const JournalEntry& entry, const JournalValue& value);
  void AddUnreadable(ShardId shard, const JournalEntry& entry);
  /// The replica has no more entries of the shard, though it says that it applied them.
  void NoteEnd(const PageHead& head);
  /// The journal of the shard is not read any further, nor judged by what others say of it.
  void Lose(ShardId shard) { decisions_.Lose(shard); }
  /// The replica says where it stood: compared as soon as the fold is there.
  void Expect(const PageHead& head);
  /// `page` follows the account `after`, and is of the index that the shard stands at.
  void Compare(const AccountsPage& page, std::string_view after);
  std::vector<std::string> LedgersWithChart(ShardId shard) const;
  /// `page` is of the index that the shard stands at. False: it is of other rules than the ledger had there.
  bool CompareClasses(std::string_view ledger, const ClassSumsPage& page);
  /// The report's figures are only those of the ledger that clients call so. The checks still cover everything.
  void ReportOnly(std::string ledger) { only_ledger_ = std::move(ledger); }
  /// For the check of its indexes.
  ReplayedShard Replayed(ShardId shard);
  const std::set<std::string>& left_out() const { return findings_.left_out(); }
  uint64_t skipped_periods() const { return periods_.skipped(); }

  uint64_t transfers() const { return transfers_; }
  uint64_t findings() const { return findings_.total(); }
  /// About how much memory is taken by transactions that are not finished in all of their shards.
  size_t in_flight_bytes() const { return tries_bytes_ + decisions_.bytes(); }

  /// So that another fold goes on from here, with the same ids. Findings are left out.
  /// Format:  docs/formats.md#audit-checkpoint
  std::string Save();
  /// Into a fold that is new. False: it is not of as many shards, or damaged; the fold is of no use then.
  [[nodiscard]] bool Load(std::string_view saved);

  /// All but who was asked, and when.
  void Report(AuditReport* report);

 private:
  struct Shard {
    Shard(ShardId id, uint32_t shards, AssetNames& assets, Findings& findings, TableCache& cache)
        : shard(id),
          books(id, assets, findings, cache),
          holds(id, findings, cache),
          orders(findings),
          rules(shards),
          spending(id, findings, cache),
          settlements(id, findings, cache),
          sums(id, shards, cache) {}
    /// No vote that is in doubt, or yet to come, is earlier.
    int64_t OldestVote() const;
    ShardId shard;
    LogIndex from;  // where this run began
    LogIndex at;
    int64_t clock_us = 0;
    Digest chain;
    uint64_t transfers = 0;
    ShardBooks books;
    OpenHolds holds;
    OpenOrders orders;
    ShardRules rules;
    Spending spending;
    Settlements settlements;
    IndexSums sums;
    std::map<Digest, OpenTry> tries;
    std::map<LogIndex, PageHead> expected;  // the nearest, and the newest
    bool chain_broken = false;
  };
  /// A transaction that takes effect in a shard.
  struct Effect {
    const Body& body;
    std::string key;
    Digest digest;
    int64_t committed_at_us = 0;
    int64_t voted_at_us = 0;
    Amount decided = 0;
    const RowTransaction* claim = nullptr;
    ByRules by_rules;

    IndexSums::Committed ForIndexes() const;
  };

  void Begin(Shard& shard, const JournalEntry& entry, int64_t at_us);
  void End(Shard& shard);
  void Judge(Shard& shard, const PageHead& head);
  void Apply(Shard& shard, const Command& command);
  void Execute(Shard& shard, const Command& command);
  void Prepare(Shard& shard, const Command& command);
  void Cancel(Shard& shard, const Command& command);
  void Finish(Shard& shard, const Command& command);
  /// Of a body that is voted on in the current entry.
  ByRules JudgeByRules(Shard& shard, const Body& body);
  void OpenAccount(Shard& shard, const Command& command);
  void ChangeAccount(Shard& shard, const Command& command);
  /// For an OpenAccount or ChangeAccount that took effect on a ledger of annotations.
  void Annotate(Shard& shard, const Command& command);
  void SetRules(Shard& shard, const Command& command);
  std::vector<Periods::Standing> Standings() const;
  OpenTry Take(Shard& shard, std::map<Digest, OpenTry>::iterator open);
  /// What the replica says of the transaction whose body is there; nullptr: that it did nothing.
  const RowTransaction* Claimed(LogIndex body_at, uint32_t command);
  /// The shards of all accounts, ascending.
  std::vector<ShardId> ShardsOf(const Body& body) const;
  /// `participants`, ascending, are all that the transaction concerns: else it counts as nothing.
  bool Concerns(const Body& body, const std::vector<ShardId>& participants) const;
  bool IsReported(std::string_view ledger) const {
    return only_ledger_.empty() || ClientsName(ledger) == only_ledger_;
  }
  void ReportInFlight(const std::vector<int64_t>& clocks, AuditReport* report);

  void Post(Shard& shard, const Effect& effect);
  /// Posts legs that are held as one. Their accounts have only the net pending, and their limits hold for the whole.
  void PostAsOne(Shard& shard, const Effect& effect, size_t* claimed);
  /// Posts other legs. The limit holds only for the whole if they are a refund, or if the account began beyond it.
  void PostInOrder(Shard& shard, const Effect& effect, size_t* claimed);
  void PostTransfer(Shard& shard, const Effect& effect, uint32_t number, size_t* claimed);
  Moved Carry(Shard& shard, const Effect& effect, uint32_t number, const OpenHolds::Here& here);
  /// One side of a transfer, as it was posted.
  struct Leg {
    const BodyTransfer& transfer;
    std::string_view key;
    const FoldedAccount& account;
    Side side = Side::kDebit;
    Moved moved;
    int64_t held_at_us = 0;  // when the hold that it resolves was voted on
    std::string_view Ledger() const {
      return side == Side::kDebit ? transfer.debit_ledger : transfer.credit_ledger;
    }
  };
  void CountSpending(Shard& shard, const Effect& effect, const Leg& leg);
  void CountByDay(Shard& shard, const Effect& effect, const Leg& leg, uint32_t number,
                  FoldedAccount& account);
  void CountFlow(Shard& shard, const BodyTransfer& transfer, const FlowBook::Movement& flow, Amount posted);
  /// In the shard of the account that is credited, which the payment debited. `moved` is what the transfer itself did.
  void FollowPayment(const Effect& effect, const BodyTransfer& transfer, const Movement& moved);
  /// Follows what a transfer does to the refundable amount of payments, as far as this shard has their debit accounts.
  void FollowRefunds(const Shard& shard, const Effect& effect, const BodyTransfer& transfer,
                     const Movement& accounts, const Moved& moved);
  /// In the shard of the debit account.
  void FollowPlan(const Effect& effect, const BodyTransfer& transfer, const Movement& wished);
  void CheckClaim(const Effect& effect, uint32_t number, Side side, const Moved& moved,
                  FoldedAccount& account, size_t* claimed);

  AssetNames assets_;
  Findings findings_;
  Decisions decisions_;
  Reversals reversals_;
  Plans plans_;
  Periods periods_;
  FlowBook flows_;
  TableCache cache_;
  StoredTable<LedgerFacts> ledger_facts_;  // by the name that clients use
  ChartRules chart_rules_;
  DeclaredOrders declared_orders_{findings_, cache_};
  std::vector<std::unique_ptr<Shard>> shards_;
  uint64_t transfers_ = 0;
  size_t tries_bytes_ = 0;
  std::string only_ledger_;
  // Of the entry that is being added.
  Place place_;
  uint64_t level_ = 1;
  EntryRow row_;
  std::vector<uint8_t> taken_;  // by transaction of the row
  size_t first_left_ = 0;
  std::map<std::string, ShardBooks::NetPosting>
      checked_on_net_;  // by PostInOrder, of the transaction that it posts
};

}  // namespace paxledger::audit
