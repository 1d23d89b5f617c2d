#include "txn/orders/settlement_writer.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/async/join.h"
#include "base/status/cause.h"
#include "ledger/settlement.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr absl::Duration kSettlementRetryPause = absl::Milliseconds(20);

SettlementCut CutOf(const Transaction& settlement) {
  const Transfer& transfer = settlement.transfers.front();
  const SettlementTerms& terms = *transfer.extras->settlement;
  return {DebitKey(settlement, transfer), terms.until,
          LogTime{std::max<int64_t>(terms.until.value - terms.reserve.window_us, 0)}, terms.reserve.of_net};
}

TransactionResult NotCalculated(const absl::Status& failure) {
  TransactionResult result;
  result.state = absl::IsInvalidArgument(failure)     ? TransactionState::kInvalid
                 : absl::IsResourceExhausted(failure) ? TransactionState::kOverloaded
                                                      : TransactionState::kUnavailable;
  result.Explain(failure);
  return result;
}

}  // namespace

SettlementWriter::SettlementWriter(NodeContext& node, Coordinator& coordinator, DryRun& dry_run,
                                   TransactionReader& reader)
    : node_(node), coordinator_(coordinator), dry_run_(dry_run), reader_(reader) {
  coordinator_.set_settlement_expander(
      [this](Transaction settlement, Deadline deadline) { return Expand(std::move(settlement), deadline); });
}

Task<std::vector<TransactionResult>> SettlementWriter::Execute(std::vector<Transaction> transactions,
                                                               LogTime after, Deadline deadline) {
  const LedgerKey first{transactions.front().ledger, transactions.front().id};
  const std::vector<absl::Status> statuses = co_await Calculate(transactions, deadline);
  std::vector<Transaction> ready;
  ready.reserve(transactions.size());
  for (size_t i = 0; i < transactions.size(); ++i) {
    if (statuses[i].ok()) ready.push_back(std::move(transactions[i]));
  }
  const Completion<std::vector<TransactionResult>> done(*node_.ports().executor);
  coordinator_.Execute(std::move(ready), after, deadline,
                       [done](std::vector<TransactionResult> all) { done.Set(std::move(all)); });
  std::vector<TransactionResult> executed = co_await done;
  std::vector<TransactionResult> results;
  results.reserve(statuses.size());
  size_t next = 0;
  for (const absl::Status& status : statuses)
    results.push_back(status.ok() ? std::move(executed[next++]) : NotCalculated(status));
  if (results.size() != 1) co_return results;
  TransactionResult shown = co_await WithRecordedFigures(first, std::move(results.front()), deadline);
  results.front() = std::move(shown);
  co_return results;
}

Task<absl::StatusOr<TransactionResult>> SettlementWriter::TryOut(Transaction settlement, Deadline deadline) {
  const LedgerKey key{settlement.ledger, settlement.id};
  for (;;) {
    const absl::StatusOr<Expansion> expansion = co_await Expand(settlement, deadline);
    if (!expansion.ok()) co_return NotCalculated(expansion.status());
    absl::StatusOr<TransactionResult> tried = co_await dry_run_.Run(expansion->transaction, deadline);
    if (!tried.ok()) co_return tried;
    if (tried->replayed) {
      TransactionResult recorded = co_await WithRecordedFigures(key, *std::move(tried), deadline);
      co_return recorded;
    }
    if (tried->state == TransactionState::kCommitted)
      tried->settlement = expansion->transaction.transfers.front().extras->settlement;
    if (tried->state != TransactionState::kContended || deadline.Passed(node_.now_us())) co_return tried;
    co_await SleepFor(*node_.ports().executor, kSettlementRetryPause);
  }
}

Task<std::vector<absl::Status>> SettlementWriter::Calculate(std::span<Transaction> transactions,
                                                            Deadline deadline) {
  std::vector<absl::Status> statuses(transactions.size());
  std::map<ShardId, std::vector<size_t>> by_shard;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < transactions.size(); ++i) {
    if (!IsSettlement(transactions[i])) continue;
    co_await YieldIfDue(*node_.ports().executor);
    const SettlementCut cut = CutOf(transactions[i]);
    if (node_.IsAhead(cut.until)) {
      statuses[i] = absl::InvalidArgumentError("the cut-off is in the future");
      continue;
    }
    const ShardId shard = ShardOfAccount(cut.account.ledger, cut.account.id, node_.shards());
    std::vector<size_t>& items = by_shard[shard];
    items.push_back(i);
    if (items.size() == limits::kAccountsAskedMax)
      all.Spawn(CalculateOn(shard, std::exchange(items, {}), transactions, statuses, deadline));
  }
  for (auto& [shard, items] : by_shard) {
    if (!items.empty()) all.Spawn(CalculateOn(shard, std::move(items), transactions, statuses, deadline));
  }
  const absl::Status ended = co_await all.Done();
  (void)ended;  // each item has its own status
  co_return statuses;
}

Task<absl::Status> SettlementWriter::CalculateOn(ShardId shard, std::vector<size_t> items,
                                                 std::span<Transaction> transactions,
                                                 std::span<absl::Status> statuses, Deadline deadline) {
  SettlementsQuestion question{shard};
  question.cuts.reserve(items.size());
  for (const size_t i : items) question.cuts.push_back(CutOf(transactions[i]));
  // A client's clock may be slightly ahead (transactions.md rule 19).
  const LogTime latest = std::ranges::max_element(question.cuts, {}, &SettlementCut::until)->until;
  absl::Status status = co_await node_.SleepUntil(latest, deadline);
  SettlementsAnswer answer;
  if (status.ok()) status = co_await AskShard(node_, shard, std::move(question), deadline, &answer);
  // The request is valid by this node's clock, so another host may accept it.
  if (absl::IsInvalidArgument(status)) status = absl::UnavailableError(status.message());
  if (status.ok() && answer.bases.size() != items.size())
    status = absl::UnavailableError("another node sent a response that does not match the request");
  for (size_t k = 0; k < items.size(); ++k) {
    statuses[items[k]] = status;
    if (status.ok()) CalculateSettlement(std::move(answer.bases[k]), &transactions[items[k]]);
  }
  co_return status;
}

Task<absl::StatusOr<Expansion>> SettlementWriter::Expand(Transaction settlement, Deadline deadline) {
  const std::span<Transaction> alone(&settlement, 1);
  const std::vector<absl::Status> statuses = co_await Calculate(alone, deadline);
  // The coordinator would take kAborted for the end of the request.
  if (absl::IsAborted(statuses.front())) co_return absl::UnavailableError(statuses.front().message());
  if (!statuses.front().ok()) co_return statuses.front();
  co_return Expansion{std::move(settlement), {}, {}};
}

Task<TransactionResult> SettlementWriter::WithRecordedFigures(LedgerKey key, TransactionResult result,
                                                              Deadline deadline) {
  if (result.state != TransactionState::kCommitted) co_return result;
  const absl::StatusOr<TransferRead> read = co_await reader_.Read(std::move(key), {}, deadline);
  if (read.ok() && read->result.state == TransactionState::kCommitted && IsSettlement(read->transaction)) {
    result.settlement = read->transaction.transfers.front().extras->settlement;
  } else if (result.replayed && CauseOf(read.status()) == Cause::kArchiveUnavailable) {
    result = NotCalculated(read.status());  // an earlier request booked it, so this one had no effect
  } else {
    result.state = TransactionState::kInDoubt;  // a response without the figures would differ from its replay
    result.moved = 0;
  }
  co_return result;
}

}  // namespace paxledger
