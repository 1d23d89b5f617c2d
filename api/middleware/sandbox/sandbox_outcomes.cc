// The outcomes that a test asks for are real ones: a refusal is recorded under its id, and the token of a 202 leads to what the books
// know. So every API server tells the same later, without knowing what was asked for.
#include <utility>

#include "api/middleware/sandbox/sandbox.h"
#include "api/middleware/sandbox/sandbox_outcome.h"
#include "api/v1/common/handlers.h"
#include "api/v1/requests/same_request.h"
#include "services/tracing/trace.h"
#include "txn/shard/limits.h"
#include "txn/write/recovery_token.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {
namespace {

using Kind = SandboxOutcome::Kind;

SandboxOutcome RequestedOf(const Call& call) {
  return ParseSandboxOutcome(call.sandbox_outcome).value_or(SandboxOutcome{});
}

bool IsFinal(const TransactionResult& result) {
  return result.state == TransactionState::kCommitted || result.state == TransactionState::kRefused;
}

/// As of a first attempt whose time is long over, so that a read with its token settles it at once.
TransactionResult InDoubt(ApiContext& context, const Transaction& transaction) {
  const Transaction recorded = context.service.AsRecorded(transaction);
  TransactionResult result;
  result.shards = Participants(recorded, context.service.shards());
  const Try first{{recorded.ledger, recorded.id}, TransactionDigest(recorded), 1};
  result.recovery_token =
      EncodeRecoveryToken({first, result.shards, context.clock.WallMicros() - 2 * limits::kRecoveryGraceUs});
  return result;
}

/// A staged refusal holds its id with other bytes than the request has, so the books call a repetition a conflict.
Task<std::optional<Executed>> ExecuteOrRepeat(ApiContext& context, std::vector<Transaction> transactions,
                                              Terms terms) {
  std::optional<Executed> executed = co_await ExecuteAsMeant(context, std::move(transactions), terms);
  if (!executed.has_value()) co_return std::nullopt;
  for (size_t i = 0; i < executed->results.size(); ++i) {
    TransactionResult& result = executed->results[i];
    if (result.state != TransactionState::kConflict || !executed->differs_at[i].empty()) continue;
    const Transaction& asked = executed->transaction(i);
    const LedgerKey key{asked.ledger, asked.id};
    absl::StatusOr<TransferRead> read =
        co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), terms.deadline);
    if (absl::IsCancelled(read.status())) co_return std::nullopt;
    if (!read.ok()) {
      if (absl::IsNotFound(read.status())) continue;
      result.state = TransactionState::kUnavailable;
      result.Explain(read.status());
    } else if (read->result.state == TransactionState::kRefused && !read->transaction.transfers.empty() &&
               DifferencesOf(*read, asked).empty()) {
      result = std::move(read->result);
      result.replayed = true;
    }
  }
  co_return executed;
}

/// Those whose id is new are refused; the others end as they would without the request.
Task<std::optional<Executed>> ExecuteRefused(ApiContext& context, std::vector<Transaction> transactions,
                                             SandboxOutcome request, Terms terms) {
  const Outcome refusal = request.refusal.value_or(Outcome::kDebitAccountNotFound);
  for (Transaction& transaction : transactions) StageRefusal(refusal, &transaction);
  std::optional<Executed> executed = co_await ExecuteAsMeant(context, std::move(transactions), terms);
  if (!executed.has_value()) co_return std::nullopt;
  std::vector<size_t> items;
  std::vector<Transaction> taken;
  std::vector<Transaction> unstaged = executed->transactions.Own();
  for (size_t i = 0; i < executed->results.size(); ++i) {
    Transaction& transaction = unstaged[i];
    TransactionResult& result = executed->results[i];
    if (request.kind == Kind::kInDoubt && IsFinal(result)) result = InDoubt(context, transaction);
    TellStaged(UnstageRefusal(&transaction), &result);
    if (result.state != TransactionState::kConflict) continue;
    items.push_back(i);
    taken.push_back(transaction);
  }
  std::optional<Executed> again = Executed{};
  if (!taken.empty()) again = co_await ExecuteOrRepeat(context, std::move(taken), terms);
  if (!again.has_value()) co_return std::nullopt;
  for (size_t k = 0; k < items.size(); ++k) {
    unstaged[items[k]] = again->transaction(k);
    executed->results[items[k]] = std::move(again->results[k]);
    executed->differs_at[items[k]] = std::move(again->differs_at[k]);
  }
  executed->transactions = std::move(unstaged);
  co_return executed;
}

/// As if they were lost on their way to the shards. One whose id is taken ends as it would without the request.
Task<std::optional<Executed>> ExecuteLost(ApiContext& context, std::vector<Transaction> transactions,
                                          Terms terms) {
  Executed executed;
  executed.differs_at.resize(transactions.size());
  for (Transaction& transaction : transactions) {
    const LedgerKey key{transaction.ledger, transaction.id};
    const absl::StatusOr<TransferRead> read =
        co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), terms.deadline);
    if (absl::IsNotFound(read.status()) ||
        (read.ok() && read->result.state == TransactionState::kContended)) {
      executed.results.push_back(InDoubt(context, transaction));
      continue;
    }
    if (absl::IsCancelled(read.status())) co_return std::nullopt;
    if (!read.ok()) {
      TransactionResult& unread = executed.results.emplace_back();
      unread.state = TransactionState::kUnavailable;
      unread.Explain(read.status());
      continue;
    }
    std::vector<Transaction> alone(1, transaction);
    std::optional<Executed> one = co_await ExecuteOrRepeat(context, std::move(alone), terms);
    if (!one.has_value()) co_return std::nullopt;
    transaction = one->transaction(0);
    executed.differs_at[executed.results.size()] = std::move(one->differs_at.front());
    executed.results.push_back(std::move(one->results.front()));
  }
  executed.transactions = std::move(transactions);
  co_return executed;
}

Task<std::optional<Executed>> ExecuteHidden(ApiContext& context, std::vector<Transaction> transactions,
                                            Terms terms) {
  std::optional<Executed> executed = co_await ExecuteOrRepeat(context, std::move(transactions), terms);
  if (!executed.has_value()) co_return std::nullopt;
  for (size_t i = 0; i < executed->results.size(); ++i) {
    TransactionResult& result = executed->results[i];
    // A refusal that is told again may be a staged one, which no token of this body leads to.
    const bool is_old_refusal = result.state == TransactionState::kRefused && result.replayed;
    if (IsFinal(result) && !is_old_refusal) result = InDoubt(context, executed->transaction(i));
  }
  co_return executed;
}

Task<std::optional<Executed>> ExecuteAsAsked(ApiContext& context, const Call& call,
                                             std::vector<Transaction> transactions) {
  const Terms terms = TermsOf(call);
  if (!context.ledgers.IsSandbox(call.ledger)) return ExecuteAsMeant(context, std::move(transactions), terms);
  const SandboxOutcome request = RequestedOf(call);
  if (request.refusal.has_value()) return ExecuteRefused(context, std::move(transactions), request, terms);
  if (request.kind == Kind::kInDoubtAborted) return ExecuteLost(context, std::move(transactions), terms);
  if (request.kind == Kind::kInDoubt) return ExecuteHidden(context, std::move(transactions), terms);
  return ExecuteOrRepeat(context, std::move(transactions), terms);
}

}  // namespace

Task<std::optional<Executed>> ExecuteCall(ApiContext& context, const Call& call,
                                          std::vector<Transaction> transactions) {
  NoteHandover(call.trace);
  std::optional<Executed> executed = co_await ExecuteAsAsked(context, call, std::move(transactions));
  if (!executed.has_value()) co_return std::nullopt;
  if (executed->results.size() == 1) {
    NoteTries(call.trace, executed->transaction(0).id, executed->results.front());
  } else {
    NoteBatch(call.trace, executed->results);
  }
  co_return executed;
}

void HideOutcome(ApiContext& context, const Call& call, const Transaction& transaction,
                 TransactionResult* result) {
  if (result->state == TransactionState::kCommitted && RequestedOf(call).kind == Kind::kInDoubt)
    *result = InDoubt(context, transaction);
}

}  // namespace paxledger
