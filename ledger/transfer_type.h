#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "ledger/transfer.h"

/// What a transfer or a transaction did, as every reader reports it (orders.md rule 11).
namespace paxledger {

/// In order of precedence: a transaction has the first type that any of its transfers has.
enum class TransferType : uint8_t {
  kRefundReversal,  // undoes a refund
  kRefund,          // also the capture of a pending refund
  kCapture,
  kPayment,
  kHold,  // also a pending refund
  kAdjustment,
  kExpiry,
  kVoid,
  kScheduled,
  kScheduledVoid,
};

inline std::string_view TypeName(TransferType type) {
  constexpr std::array<std::string_view, 10> kNames = {
      "refund_reversal", "refund", "capture", "payment",   "hold",
      "adjustment",      "expiry", "void",    "scheduled", "scheduled_void"};
  return kNames[static_cast<size_t>(type)];
}

inline bool MovesMoney(TransferType type) { return type <= TransferType::kPayment; }

/// Of a `Transfer` or a view of one.
TransferType TypeOfTransfer(const auto& transfer) {
  const bool names_payment = !transfer.extras->payment.empty();
  switch (transfer.kind) {
    case TransferKind::kMove:
      return TransferType::kPayment;
    case TransferKind::kHold:
      return TransferType::kHold;
    case TransferKind::kPost:
      return names_payment ? TransferType::kRefund : TransferType::kCapture;
    case TransferKind::kVoid:
      return TransferType::kVoid;
    case TransferKind::kExpire:
      return TransferType::kExpiry;
    case TransferKind::kReverse:
      return names_payment ? TransferType::kRefundReversal : TransferType::kRefund;
    case TransferKind::kPlan:
      return TransferType::kScheduled;
    case TransferKind::kCancel:
      return TransferType::kScheduledVoid;
    case TransferKind::kAdjust:
      return TransferType::kAdjustment;
  }
  return TransferType::kPayment;
}

/// Of one or more transfers. A capture that voids a waived leg is a capture.
TransferType TypeOfTransaction(auto&& transfers) {
  TransferType type = TransferType::kScheduledVoid;
  for (const auto& transfer : transfers) type = std::min(type, TypeOfTransfer(transfer));
  return type;
}

/// The type of any transfer that follows `followed` and moves money.
inline TransferType TypeOfPostingAfter(const Transfer& followed) {
  if (followed.kind == TransferKind::kHold && !IsPendingRefund(followed)) return TransferType::kCapture;
  return TypeOfTransfer(followed) == TransferType::kRefund ? TransferType::kRefundReversal
                                                           : TransferType::kRefund;
}

/// The transaction that this one captures, voids, adjusts or refunds. Empty if there is none.
inline std::string_view FollowedTransaction(const Transaction& transaction) {
  if (transaction.derived.any() || transaction.transfers.empty()) return transaction.derived->order;
  return TransactionPart(FollowedId(transaction.transfers.front()));  // all of them follow one transaction
}

}  // namespace paxledger
