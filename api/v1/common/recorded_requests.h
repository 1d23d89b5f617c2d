#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "api/v1/common/handlers.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "ledger/transaction_batch.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// What stands under the id of a request that the service called a conflict.
struct RecordedRequest {
  /// It is the same request in other bytes: executed as it was recorded it is a replay, or goes on where the first one was left.
  std::optional<Transaction> same;
  TransactionResult outcome;            // of that one, as it was read
  std::vector<std::string> differs_at;  // else, see `DifferencesOf`; may be empty
  absl::Status unread;                  // not ok: nobody can say which it is now
};

/// `differs_at`, as far as the client's key may read what was recorded.
std::vector<std::string> MayKnow(const Call& call, std::vector<std::string> differs_at);

/// By item, in the order of `asked`. nullopt: the server stops.
Task<std::optional<std::vector<RecordedRequest>>> FindRecorded(ApiContext& context,
                                                               std::vector<Transaction> asked,
                                                               Deadline deadline);

/// How transactions are executed.
struct Terms {
  enum class Effect : uint8_t { kReal, kDryRun };
  Effect effect = Effect::kReal;
  LogTime after;  // of the Consistency-Token
  Deadline deadline;
};
Terms TermsOf(const Call& call);

/// Transactions on their way to their outcomes.
struct Executed {
  const Transaction& transaction(size_t item) const { return transactions.items()[item]; }

  TransactionBatch transactions;  // where it was the same request in other bytes, as it was recorded
  std::vector<TransactionResult> results;
  std::vector<std::vector<std::string>> differs_at;  // of those in conflict
};

/// Executes them, or tries them out, where a request whose id was recorded with the same meaning has the outcome of what was recorded. nullopt: the server
/// stops.
Task<std::optional<Executed>> ExecuteAsMeant(ApiContext& context, std::vector<Transaction> transactions,
                                             Terms terms);
/// The same for results that are there already.
Task<std::optional<Executed>> SettleConflicts(ApiContext& context, Executed executed, Terms terms);

}  // namespace paxledger
