#pragma once

#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "txn/shard/command.h"

namespace paxledger {

/// What an event says happened. Those from kRefused on stand in the outbox by number: stable, and never reused.
enum class EventType : uint8_t {
  kPayment = 0,
  kHold = 1,
  kHoldReleased = 2,  // voided or expired
  kRefund = 3,
  kPlan = 4,
  kPlanVoided = 5,
  kRefused = 6,
  kBalanceLow = 7,
  kHoldExpiring = 8,
  kPlanLapsed = 9,
  kPeriodClosed = 10,
  kHoldAdjusted = 11,  // a committed transaction, as the first six are
};
inline constexpr EventType kLastEventType = EventType::kHoldAdjusted;

/// The event of a committed transfer.
EventType EventTypeOf(TransferKind kind);
/// The same of a `Transfer` or a view of one. The capture of a pending refund is a refund.
EventType EventTypeOfTransfer(const auto& transfer) {
  const bool refunds = transfer.kind == TransferKind::kPost && !transfer.extras->payment.empty();
  return refunds ? EventType::kRefund : EventTypeOf(transfer.kind);
}

/// An event that is no committed transaction. Fields that its type does not have are empty.
/// Format:  docs/formats.md#outbox
struct Notice {  // NOLINT(clang-analyzer-optin.performance.Padding): few are in memory at a time
  EventType type = EventType::kPayment;
  std::string id;               // the hold or the plan; kBalanceLow: the transaction that lowered it
  std::string debit_account{};  // ledger keys; of kBalanceLow the one account
  std::string credit_account{};
  std::string asset{};
  Amount amount = 0;     // that is held or planned; kBalanceLow: the threshold
  LogTime expires_at{};  // kHoldExpiring
  Totals totals{};       // kBalanceLow: the posted ones, with the side that they are read on
  Side normal_side = Side::kCredit;
  Decision decision{};   // kRefused, kPlanLapsed
  std::string period{};  // kPeriodClosed: see `PeriodIn`
  friend bool operator==(const Notice&, const Notice&) = default;
};

void WriteNotice(ByteWriter& out, const Notice& notice);
Notice ReadNotice(ByteReader& in);

}  // namespace paxledger
