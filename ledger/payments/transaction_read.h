#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "base/status/cause.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/follow_up.h"
#include "ledger/outcome.h"
#include "ledger/payments/try_times.h"
#include "ledger/refusal.h"
#include "ledger/transfer.h"

/// A recorded transaction, its outcome, and what became of its transfers.
namespace paxledger {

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

struct TransferRead {
  Transaction transaction;
  TransactionResult result;
  /// Of a committed transaction: what became of each of its transfers, as many as it has; nullopt: nothing, or not a hold.
  std::vector<std::optional<FollowUp>> follow_ups;
  std::vector<Original> originals{};    // one for each transfer, or none if no transfer follows another
  std::vector<OrderTotals> totals{};    // only from PaymentService::ReadOrder
  std::vector<LegTotals> leg_totals{};  // one for each transfer, if there are `totals`
};

}  // namespace paxledger
