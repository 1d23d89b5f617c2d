#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/follow_up.h"
#include "ledger/outcome.h"
#include "ledger/paid_for.h"
#include "ledger/rules.h"

/// What the machine of a shard says, as plain values.
namespace paxledger {

enum class OpenStatus : uint8_t {
  kOpened = 0,
  kExists = 1,
  kExistsWithOtherFields = 2,
  kWithoutClass = 3,       // the ledger's chart is strict, and nothing was proposed
  kRequirementNotMet = 4,  // its class requires other settings, and nothing was proposed
};

enum class ChangeStatus : uint8_t {
  kDone = 0,  // the account has these settings
  kNotFound = 1,
  kOtherVersion = 2,  // than the command was made for: nothing changed
  kRefused = 3,
  kInDoubt = 4,  // a gate stands on the account; to be sent again when the blockers are settled
};

/// The command that set one version of a chart.
struct ChartCommand {
  LogIndex entry;
  uint32_t command = 0;
  LogTime at;
};

/// The rules of a ledger on one shard.
struct KeptRules {
  LedgerRules rules;
  LogTime gate_at;                     // when they first had their `closed_through` there
  std::vector<ChartCommand> charts{};  // by version, from 1; only on the shard that gives out versions
};

/// Where a posting stands: the log entry that made it, and its number there, from 0. The same on every replica.
struct PostingPlace {
  LogIndex index;  // 0: nowhere
  uint32_t slot = 0;
  friend constexpr bool operator==(PostingPlace, PostingPlace) = default;
};

/// The lines of one account, as its row keeps them.
struct PostingChain {
  PostingPlace newest;
  uint64_t lines = 0;
  LogTime latest;          // the latest commit time of a line; 0: there is none
  LogTime indexed_until;   // the column of the newest cell of the index; 0: there is none
  uint32_t unindexed = 0;  // lines since that cell
  Amount exempt = 0;       // the sum of Leg::exempt over all lines
  friend bool operator==(const PostingChain&, const PostingChain&) = default;
};

/// Where a shard voted on a transaction: a command of a log entry.
struct VotePosition {
  LogIndex entry;  // 0: not used for ordering
  uint32_t command = 0;
  friend auto operator<=>(const VotePosition&, const VotePosition&) = default;
};

/// The order of statements and lists (transactions.md rule 20): commit time, the vote in the account's shard, then the transfer. Lines
/// committed before level 7 have no vote position, so they are ordered by id.
struct LineKey {
  LogTime committed_at;
  std::string transaction;
  uint32_t transfer = 0;
  VotePosition vote{};
  std::string ledger{};   // in a list: the ledger that owns the id, if that is not the listed one
  bool deferred = false;  // see Posting

  /// `transfer` and `deferred` as one number that sorts as they do.
  static constexpr uint32_t kDeferredRank = 4096;
  uint32_t rank() const { return transfer | (deferred ? kDeferredRank : 0); }
  void set_rank(uint32_t rank) {
    transfer = rank & ~kDeferredRank;
    deferred = (rank & kDeferredRank) != 0;
  }
  friend bool operator==(const LineKey&, const LineKey&) = default;
  friend auto operator<=>(const LineKey& a, const LineKey& b) {
    return std::tie(a.committed_at, a.vote, a.transaction, a.deferred, a.transfer, a.ledger) <=>
           std::tie(b.committed_at, b.vote, b.transaction, b.deferred, b.transfer, b.ledger);
  }
};

/// One line of a statement, but for what only the body says.
struct LedgerLine {
  LineKey key;
  Side side = Side::kDebit;
  Amount amount = 0;
  // Posted totals of the account with this line and all before it, in the order of the statement.
  Amount debits_after = 0;
  Amount credits_after = 0;
  LogIndex body_at;
  uint32_t command = 0;
  PostingPlace place;
};

enum class LineOrder : uint8_t { kOldestFirst, kNewestFirst };

struct AccountRow {
  LedgerKey key;
  Account account;
  PostingChain chain{};  // of its lines; only where it was listed by the machine
};

/// Sums over the accounts of one shard; posted debits and credits are equal at every index (transactions.md rule 16).
struct AssetTotals {
  std::string asset;
  Totals totals;
};

struct ClearingTotals {
  ShardId counterpart;
  std::string asset;
  Totals totals;
};

struct DigestsAtIndex {
  LogIndex index;
  Digest journal;  // hash chain over the chosen values
  Digest state;
};

}  // namespace paxledger
