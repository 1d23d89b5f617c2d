#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/digest.h"
#include "ledger/payments/expansion.h"
#include "ledger/transaction_batch.h"
#include "txn/context/write_requests.h"
#include "txn/shard/command.h"

namespace paxledger {

/// One call of Coordinator::Execute. Its results are given to `done` when the last is there.
struct CallAnswers {
  using Done = absl::AnyInvocable<void(std::vector<TransactionResult>)>;
  CallAnswers(TransactionBatch transactions, Done then)
      : bodies(std::move(transactions)),
        results(bodies.size()),
        answered(bodies.size()),
        open(bodies.size()),
        done(std::move(then)) {}

  const TransactionBatch bodies;
  std::vector<TransactionResult> results;
  std::vector<uint8_t> answered;
  size_t open;
  Done done;
  int64_t timeout_us = 0;  // set if its transactions wait for their turn

  /// The first answer to an item counts.
  void Answer(size_t item, TransactionResult&& result) {
    if (answered[item] != 0) return;
    answered[item] = 1;
    results[item] = std::move(result);
    if (--open == 0) done(std::move(results));
  }
};

/// Who waits for a transaction.
struct AnswerPlace {
  std::shared_ptr<CallAnswers> batch;
  size_t item = 0;
};

/// Computes a derived transaction from the current state (orders.md rule 4). kAborted ends the request without a further attempt.
using Expander = std::function<Task<absl::StatusOr<Expansion>>()>;

/// A transaction that a gateway has taken on.
/// Units:   times are of the monotonic clock.
struct TransactionOrder {
  TransactionRef body() const { return caller.batch->bodies[caller.item]; }

  AnswerPlace caller;
  Digest digest;
  std::vector<ShardId> participants;
  LogTime after;
  int64_t began_us = 0;
  int64_t deadline_us = 0;
  size_t weight = 0;  // in the pace of batches; 0: it did not wait for its turn
  Decline decline{};
  std::shared_ptr<const Expander> expand{};  // null: every attempt has the same body
};

/// When the commands of an attempt were handed over, and for how long that is enough.
struct Sending {
  int64_t at_us = 0;
  uint64_t peer_losses = 0;  // see NodeContext
  int64_t patience_us = 0;
  bool voted = false;   // a vote came since, or only another node can tell
  ReplicaId made_by{};  // of the home's vote; see Vote
};

inline constexpr int64_t kFinishPatienceUs = 500'000;  // a lazy Finish may wait for company

}  // namespace paxledger
