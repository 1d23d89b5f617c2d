#pragma once

#include <string>
#include <string_view>

#include "base/bytes.h"
#include "ledger/account.h"

namespace paxledger {

/// The account that would have paid a refund, if the request had not named another one in `paid_by` (orders.md rule 5).
/// Format:  docs/internals/formats.md#canonical-encoding
struct PaidFor {
  std::string account;
  std::string ledger;  // empty: that of the transaction
  /// The amount of the pending refund that the transfer is or changes; otherwise 0. The account's shard has no row of that hold.
  Amount held = 0;

  std::string_view LedgerOr(std::string_view own) const { return ledger.empty() ? own : ledger; }
  friend bool operator==(const PaidFor&, const PaidFor&) = default;
};

void WritePaidFor(ByteWriter& out, const PaidFor& paid_for);
PaidFor ReadPaidFor(ByteReader& in);

}  // namespace paxledger
