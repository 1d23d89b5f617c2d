#include "api/v1/common/recorded_requests.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/same_request.h"
#include "base/status/cause.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

// Each body is looked for in the journal, on the strand: so many at a time, so that payments pass between them.
constexpr size_t kReadAtOnce = 16;

using Reads = std::vector<absl::StatusOr<TransferRead>>;

/// Asks `ask(i, done)` for each of `count` at once. nullopt: the server stops.
template <class T, class AskOne>
Task<std::optional<std::vector<absl::StatusOr<T>>>> AskAll(ApiContext& context, size_t count, AskOne ask) {
  using Answers = std::vector<absl::StatusOr<T>>;
  struct Gathered {  // on the node's strand
    Answers answers;
    size_t open = 0;
    absl::AnyInvocable<void(Answers)> done;
  };
  Answer<Answers> answer(context.queue);
  auto gathered = std::make_shared<Gathered>(Gathered{Answers(count), count, answer.Callback()});
  for (size_t i = 0; i < count; ++i) {
    ask(i, [gathered, i](absl::StatusOr<T> one) {
      gathered->answers[i] = std::move(one);
      if (--gathered->open == 0) gathered->done(std::move(gathered->answers));
    });
  }
  std::optional<Answers> answers = co_await answer;
  co_return answers;
}

Task<std::optional<Reads>> ReadSome(ApiContext& context, std::vector<LedgerKey> keys, Deadline deadline) {
  return AskAll<TransferRead>(context, keys.size(), [&context, keys, deadline](size_t i, auto done) {
    context.service.ReadTransaction(keys[i], "", deadline, std::move(done));
  });
}

RecordedRequest Compare(absl::StatusOr<TransferRead> read, const Transaction& asked) {
  RecordedRequest recorded;
  if (absl::IsNotFound(read.status())) return recorded;
  if (!read.ok()) {
    recorded.unread = read.status();
    return recorded;
  }
  if (read->transaction.transfers.empty()) return recorded;  // no shard ever saw its body
  recorded.differs_at = DifferencesOf(*read, asked);
  if (recorded.differs_at.empty()) recorded.same = std::move(read->transaction);
  recorded.outcome = std::move(read->result);
  return recorded;
}

TransactionResult NotComparable(const absl::Status& unread) {
  TransactionResult result;
  result.state = TransactionState::kUnavailable;
  result.reason = absl::StrCat(
      "the id was used before, and the server cannot check right now whether it was for the same request (",
      unread.message(), ")");
  result.cause = CauseOf(unread);
  return result;
}

using Results = std::vector<TransactionResult>;

TransactionResult ResultOf(absl::StatusOr<TransactionResult> tried) {
  if (tried.ok()) return *std::move(tried);
  TransactionResult result;
  const bool is_full = tried.status().code() == absl::StatusCode::kResourceExhausted;
  result.state = is_full ? TransactionState::kOverloaded : TransactionState::kUnavailable;
  const bool is_late = absl::IsDeadlineExceeded(tried.status());
  result.Explain(is_late ? absl::DeadlineExceededError("the request timed out") : tried.status());
  return result;
}

Task<std::optional<Results>> TryOutAll(ApiContext& context, TransactionBatch transactions,
                                       Deadline deadline) {
  Results results;
  const auto try_out = [&](size_t i, auto done) {
    context.service.TryOut(transactions[results.size() + i].Own(), deadline, std::move(done));
  };
  while (results.size() < transactions.size()) {
    const size_t count = std::min(limits::kBegunPerTurn, transactions.size() - results.size());
    auto tried = co_await AskAll<TransactionResult>(context, count, try_out);
    if (!tried.has_value()) co_return std::nullopt;
    for (absl::StatusOr<TransactionResult>& one : *tried) results.push_back(ResultOf(std::move(one)));
  }
  co_return results;
}

Task<std::optional<Results>> ExecuteAll(ApiContext& context, TransactionBatch transactions, LogTime after,
                                        Deadline deadline) {
  const size_t count = transactions.size();
  const int64_t began_us = context.clock.MonotonicMicros();
  context.intake.Begin(count);
  Answer<Results> answer(context.queue);
  context.service.Execute(std::move(transactions), after, deadline, answer.Callback());
  std::optional<Results> results = co_await answer;
  if (!results.has_value()) co_return std::nullopt;
  const auto in_doubt = std::count_if(results->begin(), results->end(), [](const TransactionResult& result) {
    return result.state == TransactionState::kInDoubt;
  });
  context.intake.End(count, count - static_cast<size_t>(in_doubt), began_us, context.clock.MonotonicMicros());
  co_return results;
}

Task<std::optional<Results>> ExecuteOnce(ApiContext& context, TransactionBatch transactions, Terms terms) {
  if (terms.effect == Terms::Effect::kDryRun)
    return TryOutAll(context, std::move(transactions), terms.deadline);
  return ExecuteAll(context, std::move(transactions), terms.after, terms.deadline);
}

}  // namespace

Terms TermsOf(const Call& call) {
  return {call.dry_run ? Terms::Effect::kDryRun : Terms::Effect::kReal, call.after, call.deadline};
}

std::vector<std::string> MayKnow(const Call& call, std::vector<std::string> differs_at) {
  if (!call.permit.scopes().Has(Scope::kTransfersRead)) differs_at.clear();
  return differs_at;
}

Task<std::optional<std::vector<RecordedRequest>>> FindRecorded(ApiContext& context,
                                                               std::vector<Transaction> asked,
                                                               Deadline deadline) {
  std::vector<RecordedRequest> all;
  while (all.size() < asked.size()) {
    const size_t first = all.size();
    const size_t last = std::min(first + kReadAtOnce, asked.size());
    if (deadline.Passed(context.clock.MonotonicMicros())) {
      RecordedRequest unknown;
      unknown.unread = absl::DeadlineExceededError("the request timed out");
      all.resize(asked.size(), unknown);
      break;
    }
    std::vector<LedgerKey> keys;
    for (size_t i = first; i < last; ++i) keys.push_back({asked[i].ledger, asked[i].id});
    std::optional<Reads> reads = co_await ReadSome(context, std::move(keys), deadline);
    if (!reads.has_value()) co_return std::nullopt;
    for (size_t i = first; i < last; ++i) all.push_back(Compare(std::move((*reads)[i - first]), asked[i]));
  }
  co_return all;
}

Task<std::optional<Executed>> SettleConflicts(ApiContext& context, Executed executed, Terms terms) {
  executed.differs_at.resize(executed.results.size());
  std::vector<size_t> items;
  std::vector<Transaction> asked;
  for (size_t i = 0; i < executed.results.size(); ++i) {
    if (executed.results[i].state != TransactionState::kConflict) continue;
    items.push_back(i);
    asked.push_back(executed.transaction(i));
  }
  if (items.empty()) co_return executed;
  std::optional<std::vector<RecordedRequest>> recorded =
      co_await FindRecorded(context, std::move(asked), terms.deadline);
  if (!recorded.has_value()) co_return std::nullopt;

  std::vector<size_t> same_items;
  std::vector<Transaction> same;
  std::vector<TransactionResult> outcomes;
  for (size_t k = 0; k < items.size(); ++k) {
    RecordedRequest& found = (*recorded)[k];
    if (!found.unread.ok()) executed.results[items[k]] = NotComparable(found.unread);
    executed.differs_at[items[k]] = std::move(found.differs_at);
    if (!found.same.has_value()) continue;
    same_items.push_back(items[k]);
    same.push_back(*std::move(found.same));
    outcomes.push_back(std::move(found.outcome));
  }
  if (same.empty()) co_return executed;
  std::vector<Transaction> as_recorded = executed.transactions.Own();
  for (size_t k = 0; k < same.size(); ++k) as_recorded[same_items[k]] = same[k];
  executed.transactions = std::move(as_recorded);
  std::optional<Results> results = co_await ExecuteOnce(context, std::move(same), terms);
  if (!results.has_value()) co_return std::nullopt;
  for (size_t k = 0; k < same_items.size(); ++k) {
    // A ledger that it names may have been created since, which gives the same words other bytes.
    const bool stands =
        (*results)[k].state == TransactionState::kConflict && outcomes[k].state == TransactionState::kRefused;
    executed.results[same_items[k]] = std::move(stands ? outcomes[k] : (*results)[k]);
  }
  co_return executed;
}

Task<std::optional<Executed>> ExecuteAsMeant(ApiContext& context, std::vector<Transaction> transactions,
                                             Terms terms) {
  Executed executed{std::move(transactions), {}, {}};
  std::optional<Results> results = co_await ExecuteOnce(context, executed.transactions, terms);
  if (!results.has_value()) co_return std::nullopt;
  executed.results = *std::move(results);
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), terms);
  co_return settled;
}

}  // namespace paxledger
