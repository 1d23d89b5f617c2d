#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "base/json/json_fields.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/transfer_type.h"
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
  kHoldAdjusted = 11,    // a committed transaction, as the first six are
  kRefundReversed = 12,  // likewise
  kApprovalRequested = 13,
  kApprovalFinished = 14,
  kAnnotated = 15,
};
inline constexpr EventType kLastEventType = EventType::kAnnotated;

inline bool IsAboutApproval(EventType type) {
  return type == EventType::kApprovalRequested || type == EventType::kApprovalFinished;
}

/// The event of a committed transaction of that type.
EventType EventTypeOf(TransferType type);

/// The ledger whose accounts are the system rows. It is in shard 0, and no client can name it (ADR 0030).
inline constexpr std::string_view kBookOfAccess = "!access!0000";

/// An event that the write of a system row adds to a ledger's feed, in the same log entry. From level 13 on.
struct RowEvent {
  std::string ledger;  // its stored name
  EventType type = EventType::kApprovalRequested;
};
/// It must be the row's first member.
void AddRowEvent(JsonFields& row, const RowEvent& event);
std::optional<RowEvent> RowEventIn(std::string_view row);

/// An event that is no committed transaction. Fields that its type does not have are empty.
/// Format:  docs/internals/formats.md#outbox
struct Notice {  // NOLINT(clang-analyzer-optin.performance.Padding): few are in memory at a time
  EventType type = EventType::kPayment;
  std::string id;               // the hold or the plan; kBalanceLow, kAnnotated: the transaction
  std::string debit_account{};  // ledger keys; of kBalanceLow the one account
  std::string credit_account{};
  std::string asset{};
  Amount amount = 0;     // that is held or planned; kBalanceLow: the threshold
  LogTime expires_at{};  // kHoldExpiring
  Totals totals{};       // kBalanceLow: the posted ones, with the side that they are read on
  Side normal_side = Side::kCredit;
  Decision decision{};  // kRefused, kPlanLapsed
  std::string
      record{};  // kPeriodClosed: see `PeriodIn`; of a RowEvent: the row; kAnnotated: an AnnotationRecord
  friend bool operator==(const Notice&, const Notice&) = default;
};

void WriteNotice(ByteWriter& out, const Notice& notice);
Notice ReadNotice(ByteReader& in);

}  // namespace paxledger
