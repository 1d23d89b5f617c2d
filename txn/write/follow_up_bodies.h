#pragma once

#include <cstdint>
#include <optional>

#include "absl/status/statusor.h"
#include "txn/context/requests.h"

namespace paxledger {

/// What a request for a follow-up comes to before it is done.
struct FollowUpBody {
  Transaction transaction;
  Outcome refusal = Outcome::kCommitted;  // else: of what was asked for, which can never be done...
  uint32_t transfer = 0;                  // ...because of this one
  LogTime original_at;                    // when what is followed up was committed
};

/// Of the request and of what can never change, so the same through every door (corrections.md rules 2 and 3). `original` is decided;
/// `calendar`, of its ledger, is looked at only where the request has a date.
/// Errors: kNotFound         the transaction has no such transfer
///         kInvalidArgument  nothing of it is to be refunded
absl::StatusOr<FollowUpBody> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                             const Calendar& calendar, uint32_t shards);

}  // namespace paxledger
