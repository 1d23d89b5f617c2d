#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/json/json_objects.h"
#include "ledger/payments/order_terms.h"
#include "ledger/transfer.h"

namespace paxledger::backup {

/// A committed transaction of a backup.
struct RecordedTransaction {
  Transaction transaction;
  int64_t at_us = 0;
  std::vector<Amount> amounts{};        // that each transfer moved or held
  std::vector<std::string> original{};  // see RequestOf
  std::vector<std::string>
      legs{};                 // of a request on an order: the leg of the order that each transfer acts on
  OrderTerms terms{};         // of the order that it adjusts
  std::string first_order{};  // in a copy: where the chain of transactions that it follows begins
};

/// Whether the request's amounts depend on the state, as with `up_to`, `settle`, `rest` or sources, and the response shows other amounts than the recorded ones.
bool WouldMoveOtherAmounts(const RecordedTransaction& recorded, const boost::json::object& dry_run);

/// kSkip is only for a refund: it is booked without the share rules and guards of its order, which needs the scope transfers:force.
enum class Guards : uint8_t { kApply, kSkip };
/// The same transaction with a request that states the recorded amounts.
Transaction WithRecordedAmounts(const RecordedTransaction& recorded, Guards guards = Guards::kApply);

}  // namespace paxledger::backup
