#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/level.h"
#include "base/status/cause.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/refusal.h"
#include "ledger/settlement.h"
#include "ledger/share_rules.h"
#include "ledger/transfer.h"
#include "txn/context/try_times.h"
#include "txn/shard/state/shard_values.h"

/// Requests that change accounts or book transactions, and their results.
namespace paxledger {

struct OpenAccountRequest {
  LedgerKey key;
  AccountSpec spec;
};

/// New settings for an account, made of those that it had at `version`: whoever changed it meanwhile wins.
struct ChangeAccountRequest {
  LedgerKey key;
  uint64_t version = 0;
  AccountSettings settings;
  std::optional<SpendingOrigin> base{};  // the node adds it
};

struct ChangeAccountResult {
  /// kDone, kNotFound, kOtherVersion (nothing happened: read it again), or kRefused.
  ChangeStatus status = ChangeStatus::kNotFound;
  Outcome refusal = Outcome::kCommitted;
  Account account;                       // as it is here now; not where it was not found
  std::optional<LedgerKey> open_plan{};  // kRefused: it cannot be closed because of this scheduled transfer
};

struct OpenAccountResult {
  /// kUnavailable, kResourceExhausted: nothing happened. kDeadlineExceeded: unknown; ask again with the same fields.
  absl::Status failure;
  OpenStatus status = OpenStatus::kOpened;
  Account account;                   // as it is here now
  std::string unmet_requirements{};  // kRequirementNotMet: which ones, for people
};

enum class TransactionState : uint8_t {
  kCommitted,
  kRefused,      // final
  kConflict,     // the id holds another body; final
  kInDoubt,      // outcome unknown: 202, `recovery_token` leads to it
  kContended,    // nothing happened; may be tried again (transactions.md rule 7)
  kUnavailable,  // nothing happened: no majority is heard, or disks are full
  kOverloaded,   // nothing happened: queues are full
  kCancelled,    // of a read: nothing happened under the id, and nothing will (rule 22)
  kInvalid,      // nothing happened: no shard could decode the request
};

struct TransactionResult {
  TransactionState state = TransactionState::kInDoubt;
  Outcome refusal = Outcome::kCommitted;
  uint32_t transfer = 0;  // where refused: the transfer that broke the rule
  LogTime committed_at;   // where committed
  Amount moved =
      0;  // where committed, and the body does not say it (`up_to`, the rest of a hold): what was moved
  std::vector<ShardId> shards;  // participants
  bool replayed = false;        // the id had this outcome before the call
  std::string recovery_token;   // where in doubt: opaque (rule 18), URL-safe
  std::string reason;  // where nothing happened and there is more to say than the state does; for people
  /// Where decided, and some transfer named no asset: the assets of the accounts, one for each transfer; empty strings where
  /// an account does not exist.
  std::vector<std::string> assets;
  Boxed<RefusalFigures> figures{};  // where refused, and they were kept
  Boxed<TryTimes> times{};
  bool unrecorded = false;     // of a refusal: it is not stored under the id, as that of a dry run is not
  Cause cause = Cause::kNone;  // of `reason`, for programs
  Boxed<SettlementTerms> settlement{};  // with its figures; of a committed one that was alone in its call

  void Explain(const absl::Status& failure) {
    reason = std::string(failure.message());
    cause = CauseOf(failure);
  }
};

/// Turns the request for a settlement into what `result` says was booked. Leaves other transactions alone.
inline void ShowSettled(const TransactionResult& result, Transaction* transaction) {
  if (!result.settlement.any() || !IsSettlement(*transaction)) return;
  transaction->transfers.front().extras.Edit().settlement = result.settlement;
  SetSettledAmount(result.moved, &transaction->transfers.front());
}

/// The payment or hold that began a chain of captures, voids and refunds.
struct Original {
  std::string id;  // empty: there is none
  std::string reference;
  std::string code;
  std::string metadata;
  std::string latest_code{};  // of the nearest capture or refund on the way to it that has a code
  friend bool operator==(const Original&, const Original&) = default;
};

/// The totals of a transaction in one asset (orders.md rule 3).
struct OrderTotals {
  std::string asset;
  WideAmount total;
  WideAmount held;
  WideAmount captured;
  WideAmount refunded;
  WideAmount refundable;
};

/// What one leg of a transaction has moved, and how much of that was refunded or is pending as a refund.
struct LegTotals {
  Amount captured = 0;
  Amount refunded = 0;  // more than `captured` only after `over_refund`
  Amount refundable() const { return refunded < captured ? captured - refunded : 0; }
};

/// How much some transfers move in one ledger and asset (orders.md rule 12).
struct MovedAmount {
  Amount net = 0;  // the sum of the accounts' net outflows
  Amount max = 0;  // the same, or more if a later request by leg could make it more
  friend bool operator==(const MovedAmount&, const MovedAmount&) = default;
};
using MovedAmounts = std::map<std::pair<std::string, std::string>,
                              MovedAmount>;  // by the clients' name of the ledger, and asset

/// An approved request without an id is booked under this prefix and the approval's id.
inline constexpr std::string_view kApprovedIdPrefix = "approval-";

struct TransferRead {
  Transaction transaction;
  TransactionResult result;
  /// Of a committed transaction: what became of each of its transfers, as many as it has; nullopt: nothing, or not a hold.
  std::vector<std::optional<FollowUp>> follow_ups;
  std::vector<Original> originals{};    // one for each transfer, or none if no transfer follows another
  std::vector<OrderTotals> totals{};    // only from PaymentService::ReadOrder
  std::vector<LegTotals> leg_totals{};  // one for each transfer, if there are `totals`
};

/// About what a transaction takes in memory, or as JSON.
inline size_t RoughBytes(const Transaction& transaction) {
  size_t bytes = 256;
  for (const Transfer& transfer : transaction.transfers) bytes += 512 + transfer.metadata.size();
  return bytes;
}

/// Posts, voids or adjusts a hold, voids a plan, or reverses a posted transfer (transactions.md rules 12 and 13).
struct FollowUpRequest {
  std::string ledger;
  std::string of;                           // a transfer's id: "{transaction}", or "{transaction}~{n}"
  TransferKind kind = TransferKind::kPost;  // kPost, kVoid, kReverse, kAdjust
  std::string
      id;  // of the new transaction; empty: one is made of `stem`, and doing the same again is a replay
  std::string stem;   // unique, where `id` is empty
  Amount amount = 0;  // kPost, where 0 is all that is held; kReverse: a part
  std::string code;
  std::string reference;
  std::string metadata;
  bool keeps_rest = false;  // kPost, with an amount
  bool rest = false;        // kReverse: what the parts before have left
  /// `of` is a transaction, and all its transfers are followed up as one. Those that `amounts` names by so much; by 0: not at all.
  /// `amount` is then a part of its total.
  bool of_transaction = false;
  bool only_named = false;  // the transfers that `amounts` does not name are left alone
  bool force = false;
  bool over_capture = false;
  bool pending = false;  // kReverse: the refund is a hold
  std::map<std::string, Amount> amounts{};
  int64_t effective_at_us = 0;  // kPost, kReverse
  std::optional<Date> effective_on{};
  std::optional<Date> concerns{};
  /// Whether two texts of metadata mean the same; null: only equal bytes do.
  bool (*same_metadata)(std::string_view, std::string_view) = nullptr;
  std::optional<int64_t> timeout_us{};  // of a pending refund, or the new one of a kAdjust
  std::optional<Amount> expected{};     // kAdjust
  Author author{};
  std::optional<MovedAmounts> ceiling{};  // it has no effect while it would move more than this
  uint32_t level = kLevelMax;             // the cluster's format level; the node sets it
  bool timers_paused = false;             // likewise
  // Of the refund of a transaction. Legs are given by name or id.
  bool over_refund = false;  // it may exceed what is refundable
  std::set<std::string> keep{};
  std::map<std::string, std::string> paid_by{};  // the account that pays in place of the leg's credit account

  bool has_refund_options() const { return !keep.empty() || !paid_by.empty() || over_refund; }

  /// It needs an id of its own: done again it would be another one.
  bool refunds_in_part() const {
    return kind == TransferKind::kReverse && (amount != 0 || rest || of_transaction || pending);
  }
  /// It needs an id for the same reason, or because it can follow an equal request.
  bool needs_id() const { return refunds_in_part() || keeps_rest || kind == TransferKind::kAdjust; }
  /// Only a derived transaction can carry it out.
  bool needs_derivation() const {
    if (has_refund_options()) return true;
    return of_transaction && (kind != TransferKind::kReverse || amount != 0 || rest || only_named || pending);
  }
};

/// The follow-up and its outcome. Where it is refused the transaction is as it was asked for.
struct FollowUpResult {
  Transaction transaction;
  TransactionResult result;
  std::optional<FollowUp>
      original{};  // of one part: how what it follows up stands now, where that could be read
  std::vector<Original> originals{};  // as in TransferRead, where they could be read
};

/// What a capture or refund would book now, if the balances allowed it.
struct FollowUpPreview {
  MovedAmounts moves;  // empty: it would be declined or replayed
  std::string order;  // of a refund: the transaction that began the payment, which is not one of its captures
  MovedAmounts paid;  // by that transaction, with what it still holds
  bool is_open = false;  // it holds something, so it can still be raised
};

/// Captures and voids of holds or of held transactions, each with an id.
struct HoldBatchRequest {
  std::string ledger;
  std::vector<FollowUpRequest> items;
  bool own_ledger_only = false;  // an item whose hold has an account in another ledger gets kPermissionDenied
};

struct HoldBatchResult {
  std::vector<absl::StatusOr<FollowUpResult>> items;  // errors as of PaymentService::ExecuteFollowUp
};

/// An account that a transfer draws from.
struct FundingSource {
  std::string account;  // in the transaction's ledger
  Amount most = kTransferAmountMax;
  SourceReach reach = SourceReach::kBalance;
};

/// A transaction in which some legs have a name, a share rule in place of an amount, or sources in place of a debit account.
struct SourcedRequest {
  Transaction transaction;
  std::vector<std::vector<FundingSource>>
      sources;  // one list for each transfer; empty: it names its debit account
  bool dry_run = false;
  ShareRules rules{};  // empty, or one for each transfer; the amount of a transfer with a rule is not used
};

}  // namespace paxledger
