#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"

namespace paxledger::audit {

/// What an audit looks for. Reports name each by a fixed word (`CheckName`).
enum class Check : uint8_t {
  kJournalWhole,         // each entry is there and can be read, and the hash chain over them is the replica's
  kTransactionsBalance,  // postings sum to zero, per transaction, and per shard and asset at every index
  kTotalsEqualFold,      // what the replica says of its accounts is what its journal adds up to
  kLimitsHold,           // after every posting
  kIdsUnique,            // an id has one effect, of one body
  kHoldsResolvedOnce,    // and transfers are reversed once
  kOutcomesAgree,        // all participants of a transaction say the same of it
  kTransactionsFinish,   // what was voted on or committed is finished everywhere, or it is young
  kClearingPairs,        // clearing accounts of two shards mirror each other, but for what is in flight
  kTimeMonotonic,        // log time only grows
  kReplicasAgree,        // data centres have equal digests at equal indexes
  kIndexesMatch,         // balances and statements by day, lookups and search are as the journal says
};

enum class Verdict : uint8_t {
  kPass,
  kFail,        // there is a finding
  kIncomplete,  // no finding, but something could not be looked at: the report says what
};

/// One thing that is wrong.
struct Finding {
  Check check = Check::kJournalWhole;
  ShardId shard;
  LogIndex index;                // 0: none in particular
  std::vector<std::string> ids;  // transactions or accounts, as "{ledger}/{id}"
  std::string expected;          // by the fold, or by most data centres
  std::string found;
  std::string data_centre;
  std::string text;  // one sentence for people
};

struct ShardFacts {
  ShardId shard;
  LogIndex from;   // what was folded by this run...
  LogIndex until;  // ...up to here
  int64_t clock_us = 0;
  Digest journal;  // hash chain at `until`
  uint64_t transfers = 0;
  uint64_t accounts = 0;
};

/// How far a data centre was behind the newest index seen, and whether it agreed.
struct ReplicaFacts {
  std::string data_centre;
  ShardId shard;
  LogIndex applied;
  LogIndex compared_at;  // 0: no index was common
  bool agrees = true;
  int64_t lag_us = 0;
};

/// An operator said that the disk of a node was the newest there was, and nobody could confirm it.
struct TrustedDiskFacts {
  std::string node;
  uint64_t write = 0;  // the last one to the disk
  int64_t at_us = 0;
};

struct AssetFacts {
  std::string ledger;
  std::string asset;  // "USD/2": amounts are in units of 10^-2
  uint64_t accounts = 0;
  WideAmount debits_posted{};
  WideAmount credits_posted{};
  WideAmount held{};     // pending debits
  int64_t as_of_us = 0;  // the newest entry that was read in the shards that have accounts of the ledger
};

/// What moved in one hour of log time.
struct FlowFacts {
  std::string asset;
  int64_t hour_us = 0;  // its beginning
  uint64_t transfers = 0;
  WideAmount amount{};
};

/// A transaction that was voted on, and not finished in all of its shards when the journals were read.
struct InFlight {
  std::string ledger;
  std::string id;
  std::vector<ShardId> waiting_for;  // the shards that have not finished it
  int64_t age_us = 0;
};

struct HoldFacts {
  std::string asset;
  std::string age;  // "under an hour", "under a day", ...
  uint64_t holds = 0;
  WideAmount amount{};
};

struct LargeTransfer {
  std::string ledger;
  std::string id;
  std::string debit_account;
  std::string credit_account;
  std::string asset;
  Uint128 amount = 0;
  int64_t committed_at_us = 0;
  std::string reference{};
};

/// The accounts of one class of a ledger's chart.
struct ClassFacts {
  std::string ledger;
  std::string match;  // empty, as the next two, for the accounts without a class
  std::string name;
  std::string type;
  std::string asset;
  uint64_t accounts = 0;
  WideAmount debit_balances{};
  WideAmount credit_balances{};
};

/// An account that has not returned to zero in the time that its class allows. One of its balances is 0.
struct UnclearedFacts {
  std::string ledger;
  std::string id;
  std::string asset;
  Uint128 debit_balance = 0;
  Uint128 credit_balance = 0;
  int64_t since_us = 0;
  int64_t age_us = 0;
};

/// How much of the indexes was compared with the journal.
struct IndexFacts {
  std::set<std::string> data_centres;  // empty: nothing
  uint64_t rows = 0;
  uint64_t scanned_rows = 0;  // all, or this audit's share of the rotation
  uint64_t new_rows = 0;      // since the last audit, if they were checked apart from that
};

/// What an audit found, and the figures that people ask for with it. Everything but `made_at_us`, `seconds`,
/// `ordered_by` and `trusted_disks` follows from the journals.
struct AuditReport {
  std::string cluster_id;
  std::string data_centre;  // whose journals were read
  int64_t made_at_us = 0;
  double seconds = 0;
  Verdict verdict = Verdict::kIncomplete;
  std::vector<std::string> not_checked;  // and why
  uint64_t findings_total = 0;           // `findings` holds the first of each check
  std::vector<Finding> findings;
  std::vector<ShardFacts> shards;
  std::vector<ReplicaFacts> replicas;
  std::vector<TrustedDiskFacts> trusted_disks;
  std::vector<AssetFacts> assets;
  std::vector<FlowFacts> flows;
  std::vector<InFlight> in_flight;
  std::vector<HoldFacts> holds;
  std::vector<LargeTransfer> largest;  // by asset, largest first
  uint64_t forced_total = 0;           // transfers that skipped the limits
  std::vector<LargeTransfer> forced;   // the newest of them, newest first
  uint64_t advice_total = 0;           // advices, which are not among the forced transfers
  uint64_t access_notes = 0;           // of the access journal; no other figure counts them
  std::string ordered_by{};            // the name of a key, or of a token's bearer; empty: no node was asked
  std::string ledger{};                // that the figures are of; empty: all
  std::vector<ClassFacts> classes{};
  uint64_t uncleared_total = 0;
  std::vector<UnclearedFacts> uncleared{};  // the oldest of them, oldest first
  IndexFacts indexes{};
  bool incremental = false;  // only the entries since an earlier audit were replayed
  std::string builds_on{};   // if so, the previous passed report in the same store; empty: there is none
};

/// Removes from the report of one ledger what its findings and transactions in flight say about others. The verdict stays.
void HideOtherLedgers(AuditReport* report);

/// The newest entry that was read; 0: there is none.
int64_t BalancesAt(const AuditReport& report);
/// Of each asset over all ledgers, by its name; `ledger` is empty.
std::vector<AssetFacts> TotalsByAsset(const AuditReport& report);

/// "journal_whole", ...
std::string_view CheckName(Check check);
std::string_view VerdictName(Verdict verdict);

}  // namespace paxledger::audit
