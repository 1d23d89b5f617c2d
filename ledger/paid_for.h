#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"
#include "ledger/account.h"

namespace paxledger {

/// The accounts of a payment whose refund has other accounts, because the request had `paid_by` (orders.md rule 5).
/// Format:  docs/internals/formats.md#canonical-encoding
struct PaidFor {
  std::string account;  // that the payment credited, and that would have paid the refund
  std::string ledger;   // empty: that of the transaction
  /// The amount of the pending refund that the transfer is or changes; otherwise 0. The account's shard has no row of that hold.
  Amount held = 0;
  // From level 14 on.
  bool is_replaced = true;  // false: `account` pays the refund itself, and only the recipient is replaced
  std::string recipient{};  // that would have received the refund; empty: it is not replaced
  std::string recipient_ledger{};

  std::string_view LedgerOr(std::string_view own) const { return ledger.empty() ? own : ledger; }
  std::string_view RecipientLedgerOr(std::string_view own) const {
    return recipient_ledger.empty() ? own : recipient_ledger;
  }
  friend bool operator==(const PaidFor&, const PaidFor&) = default;
};

void WritePaidFor(ByteWriter& out, const PaidFor& paid_for);
PaidFor ReadPaidFor(ByteReader& in);

}  // namespace paxledger
