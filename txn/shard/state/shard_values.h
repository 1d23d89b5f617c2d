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

enum class FollowUpStatus : uint8_t {
  kHeld = 1,      // a hold, open at least in part
  kPosted = 2,    // a hold of which something was posted, and nothing is held any more
  kVoided = 3,    // a hold that was given up
  kExpired = 4,   // a hold whose time ran out
  kReversed = 5,  // a posted transfer that was moved back
  kRefunded = 6,  // one of which a part was
  kPlanned = 7,   // a plan that is open; one that was given up is kVoided
  kExecuted = 8,
  kLapsed = 9,  // its last try was refused
};

/// When a plan is tried (corrections.md rule 7).
struct PlanTries {
  LogTime due_at;  // 0: it is no plan
  LogTime until;   // no try is due from then on
  int64_t every_us = 0;
  uint32_t tries = 0;  // the last one that was refused...
  Outcome refusal = Outcome::kCommitted;
  LogTime next_at;  // ...and when the one after it is due
  /// The business days that `due_at` and `until` were computed from. Recorded from level 7 on.
  struct Days {
    Date first;
    Date last;
    friend bool operator==(const Days&, const Days&) = default;
  };
  std::optional<Days> days{};

  LogTime TimeOfTry(uint32_t number) const { return LogTime{due_at.value + every_us * (number - 1)}; }
  friend bool operator==(const PlanTries&, const PlanTries&) = default;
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

/// A refund of a payment was undone. The days before that still have the refund (corrections.md rule 5).
struct UndoneRefund {
  LogTime at;       // in the latest business day on which one was undone; 0: none was
  Amount room = 0;  // what refunds with an earlier date may still take
  friend bool operator==(const UndoneRefund&, const UndoneRefund&) = default;
};

/// What became of a hold, a plan, or a transfer that was reversed, as the shard of one of its accounts knows it
/// (transactions.md rules 12 and 13). Of a payment that was refunded in parts the amounts are: paid, refundable, refunded.
struct FollowUp {
  FollowUpStatus status = FollowUpStatus::kHeld;
  Amount held = 0;       // at first
  Amount remaining = 0;  // held now
  Amount posted = 0;     // of what was held
  LogTime
      expires_at;  // of a hold; 0: never. The credit account's shard has 0, or from level 13 a time that is not earlier
  // Of a hold, as ledger keys.
  std::string debit_account;
  std::string credit_account;
  std::string last;      // the transaction that followed it up last; empty: none did
  LogTime counted_at{};  // of a hold, where an account here had limits on spending: when it was voted on
  LogTime notice_at{};   // of a hold, on its debit account's shard: when an event says that it will expire
  PlanTries plan{};
  Boxed<UndoneRefund> undone{};  // of a payment, from level 13 on
  // Of a hold, as in TransferExtras.
  bool as_one = false;
  std::string payment{};
  Amount payment_amount = 0;
  Boxed<PaidFor> paid_for{};
  friend bool operator==(const FollowUp&, const FollowUp&) = default;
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
