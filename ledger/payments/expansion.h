#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "absl/functional/function_ref.h"
#include "base/strong_id.h"
#include "ledger/payments/decline.h"
#include "ledger/transfer.h"

namespace paxledger {

/// The body of one attempt at a request. A derived one has the values that it was computed from among its guards.
struct Expansion {
  Transaction transaction;
  Decline decline{};  // where what was asked for cannot be done
  LogTime after{};    // it is to be committed later than this
  /// Of a refund that names no date, by transfer: the date of the payment, which the body has if that lay ahead when it was made.
  struct PaymentDate {
    int64_t effective_at_us = 0;
    std::optional<Date> effective_on;
    friend bool operator==(const PaymentDate&, const PaymentDate&) = default;
  };
  std::vector<PaymentDate> payment_dates{};
};

/// The shard of an account, which is all that the rules know of the cluster.
using ShardOf = absl::FunctionRef<ShardId(const LedgerKey&)>;

}  // namespace paxledger
