#include "txn/orders/order_reader.h"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/status/cause.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/share_payers.h"
#include "ledger/payments/standby_legs.h"
#include "ledger/transfer_type.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

using TransferIds = std::set<std::string, std::less<>>;

void SortByCommit(std::vector<TransferRead>* reads) {
  std::ranges::sort(*reads, {}, [](const TransferRead& read) {
    return std::tie(read.result.committed_at, read.transaction.id);
  });
}

/// The transactions that last followed up the holds of which something was captured.
std::vector<std::string> LastOfCaptured(const TransferRead& order) {
  std::set<std::string> ids;
  for (size_t i = 0; i < order.transaction.transfers.size(); ++i) {
    const FollowUp* row = RowOfTransfer(order, i);
    const bool captured =
        row != nullptr && order.transaction.transfers[i].kind == TransferKind::kHold && row->posted != 0;
    if (captured && !row->last.starts_with('!')) ids.emplace(TransactionPart(row->last));
  }
  return {ids.begin(), ids.end()};
}

void AddTransferIds(const TransferRead& read, TransferIds* ids) {
  for (const Transfer& leg : read.transaction.transfers) ids->insert(leg.id);
}

/// One refund can return the legs of several captures, so what follows it need not concern each of them. `reads` are in commit order.
void KeepDescendants(TransferIds reached, std::vector<TransferRead>* reads) {
  std::vector<TransferRead> kept;
  for (TransferRead& read : *reads) {
    bool descends = false;
    for (const Transfer& leg : read.transaction.transfers) {
      if (!reached.contains(FollowedId(leg)) && !reached.contains(leg.extras->plan)) continue;
      reached.insert(leg.id);
      descends = true;
    }
    if (descends) kept.push_back(std::move(read));
  }
  *reads = std::move(kept);
}

absl::Status TooManyRelated() {
  return absl::InvalidArgumentError(absl::StrCat(
      "this request would read more than ", limits::kRelatedMax,
      " captures, voids, adjustments and refunds. In a list, use a smaller limit, or leave out related"));
}

}  // namespace

Task<absl::StatusOr<TransferRead>> OrderReader::ReadFirstOrder(LedgerKey key, Deadline deadline) {
  for (;;) {
    absl::StatusOr<TransferRead> earlier = co_await parts_.transactions.Read(key, {}, deadline);
    if (!earlier.ok()) co_return earlier;
    if (earlier->result.state != TransactionState::kCommitted || !CheckReadable(*earlier).ok())
      co_return absl::UnavailableError("the order of the transaction could not be read");
    key.id = FollowedTransaction(earlier->transaction);
    if (!key.id.empty()) continue;
    AddStandbyLegs(&*earlier);
    co_return earlier;
  }
}

Task<absl::StatusOr<std::optional<SharePayers>>> OrderReader::ReadPayersFrom(LedgerKey key,
                                                                             Deadline deadline) {
  const absl::StatusOr<TransferRead> order = co_await ReadFirstOrder(std::move(key), deadline);
  if (absl::IsNotFound(order.status())) co_return std::nullopt;
  if (!order.ok()) co_return order.status();
  co_return PayersOfShares(order->transaction);
}

Task<absl::Status> OrderReader::AddPayers(OrderState* state, Deadline deadline) {
  if (!NeedsPayersOfOrder(state->order)) co_return absl::OkStatus();
  const LedgerKey followed{state->order.transaction.ledger, state->order.transaction.derived->order};
  absl::StatusOr<std::optional<SharePayers>> payers = co_await ReadPayersFrom(followed, deadline);
  if (payers.ok()) state->payers_of_shares = *payers;
  co_return payers.status();
}

Task<absl::StatusOr<OrderState>> OrderReader::ReadHolds(LedgerKey key, ReadScope scope) {
  absl::StatusOr<TransferRead> order = co_await parts_.follow_ups.ReadTransaction(std::move(key), {}, scope);
  if (!order.ok()) co_return order.status();
  AddStandbyLegs(&*order);
  co_return OrderState{*std::move(order), {}};
}

Task<absl::StatusOr<OrderState>> OrderReader::ReadWithCaptures(LedgerKey key, ReadScope scope) {
  bool has_lookups = IsActive(Feature::kIndexRuns, node_.level());
  std::vector<std::optional<FollowUp>> holds_before;
  for (; !scope.Passed(node_.now_us()); scope = node_.NewScope(scope)) {
    absl::StatusOr<OrderState> state = co_await ReadHolds(key, scope);
    if (!state.ok() || HasAllCaptures(*state)) co_return state;
    absl::StatusOr<std::vector<TransferRead>> captures =
        co_await ReadAll(key.ledger, LastOfCaptured(state->order), scope);
    if (!captures.ok()) co_return captures.status();
    state->captures = *std::move(captures);
    if (HasAllCaptures(*state)) co_return state;
    Mark("order.captures_searched");
    // Until FirstEntryBackfill has ended, only the search index has captures from before format level 13.
    if (std::exchange(holds_before, state->order.follow_ups) == state->order.follow_ups) has_lookups = false;
    Task<absl::StatusOr<std::vector<std::string>>> finding =
        has_lookups ? FindCaptures(&state->order, scope) : FindFollowers(&state->order, scope);
    absl::StatusOr<std::vector<std::string>> ids = co_await std::move(finding);
    if (!ids.ok()) co_return ids.status();
    captures = co_await ReadAll(key.ledger, *std::move(ids), scope);
    if (!captures.ok()) co_return captures.status();
    state->captures = *std::move(captures);
    if (HasAllCaptures(*state)) co_return state;  // else a capture came between the reads
  }
  co_return absl::UnavailableError("the transaction kept changing while it was read");
}

Task<absl::StatusOr<TransferRead>> OrderReader::ReadWithTotals(LedgerKey key, Deadline deadline) {
  absl::StatusOr<OrderState> state = co_await ReadWithCaptures(key, node_.NewScope(deadline));
  if (state.ok()) {
    const absl::Status has_payers = co_await AddPayers(&*state, deadline);
    if (!has_payers.ok()) co_return has_payers;
    AddTotals(&*state);
  } else if (absl::IsFailedPrecondition(state.status())) {
    state = co_await ReadHolds(std::move(key), deadline);
  }
  if (!state.ok()) co_return state.status();
  DropUnusedStandbyLegs(&state->order);
  co_return std::move(state->order);
}

Task<absl::StatusOr<RelatedPage>> OrderReader::ReadRelated(RelatedRequest request, Deadline deadline) {
  std::set<std::string> found;
  RelatedPage page;
  absl::StatusOr<std::vector<TransferRead>> followed =
      co_await ReadAll(request.ledger, request.transactions, deadline);
  if (!followed.ok()) co_return followed.status();
  TransferIds roots;
  for (const TransferRead& read : *followed) AddTransferIds(read, &roots);
  while (followed.ok() && !followed->empty()) {
    std::vector<std::string> next;
    for (const TransferRead& read : *followed) {
      const absl::StatusOr<std::vector<std::string>> ids = co_await FindFollowers(&read, deadline);
      if (!ids.ok()) co_return ids.status();
      for (const std::string& id : *ids) {
        if (found.insert(id).second) next.push_back(id);
      }
      if (found.size() > limits::kRelatedMax) co_return TooManyRelated();
    }
    followed = co_await ReadAll(request.ledger, std::move(next), deadline);
    if (followed.ok()) page.transactions.insert(page.transactions.end(), followed->begin(), followed->end());
  }
  if (!followed.ok()) co_return followed.status();
  SortByCommit(&page.transactions);
  KeepDescendants(std::move(roots), &page.transactions);
  if (!request.payers_of.empty() && !page.transactions.empty()) {
    const LedgerKey key{request.ledger, request.payers_of};
    absl::StatusOr<std::optional<SharePayers>> payers = co_await ReadPayersFrom(key, deadline);
    if (!payers.ok()) co_return payers.status();
    page.payers = *std::move(payers);
  }
  if (!request.query.has_value()) co_return page;
  absl::StatusOr<std::set<std::string>> matches =
      co_await parts_.searcher.Matching(*request.query, &page.transactions, deadline);
  if (!matches.ok()) co_return matches.status();
  page.matches = *std::move(matches);
  co_return page;
}

Task<absl::StatusOr<std::vector<std::string>>> OrderReader::FindCaptures(const TransferRead* order,
                                                                         ReadScope scope) {
  const Transaction& body = order->transaction;
  std::set<ShardId> shards;
  for (const Transfer& leg : body.transfers)
    shards.insert(ShardOfAccount(DebitKey(body, leg).ledger, leg.debit_account, node_.shards()));
  std::set<std::string> ids;
  for (const ShardId shard : shards) {
    LookupQuestion question{shard, {body.ledger, LookupKind::kCaptures, body.id, {}, limits::kPageItemsMax}};
    for (bool more = true; more;) {
      const absl::StatusOr<LookupAnswer> found = co_await AskShard(node_, shard, question, scope);
      if (!found.ok()) co_return found.status();
      for (const LineKey& place : found->places) ids.insert(place.transaction);
      if (ids.size() > limits::kRelatedMax) co_return TooManyRelated();
      more = found->places.size() == question.range.limit;
      if (more) question.range.after = found->places.back();
    }
  }
  co_return std::vector<std::string>(ids.begin(), ids.end());
}

Task<absl::StatusOr<std::vector<std::string>>> OrderReader::FindFollowers(const TransferRead* read,
                                                                          Deadline deadline) {
  std::set<std::string> ids;
  // The only booked leg has the transaction's id, and its standby legs have numbers.
  std::set<bool> has_number;
  for (size_t i = 0; i < read->follow_ups.size(); ++i) {
    const FollowUp* row = RowOfTransfer(*read, i);
    if (row != nullptr && !row->last.empty())
      has_number.insert(LegId(read->transaction, i) != read->transaction.id);
  }
  for (const bool numbered : has_number) {
    SearchRequest request;
    request.ledger = read->transaction.ledger;
    (numbered ? request.filters.follows_legs_of : request.filters.follows) = read->transaction.id;
    request.limit = limits::kPageItemsMax;
    for (bool more = true; more;) {
      SearchPage page;
      const absl::StatusOr<std::vector<SearchHit>> hits =
          co_await parts_.searcher.FindHits(request, deadline, &page);
      if (absl::IsOutOfRange(hits.status())) co_return AsUnavailable(hits.status());
      if (!hits.ok()) co_return hits.status();
      for (const SearchHit& hit : *hits) ids.insert(hit.id);
      if (ids.size() > limits::kRelatedMax) co_return TooManyRelated();
      more = page.has_more;
      request.place = std::move(page.next);
    }
  }
  co_return std::vector<std::string>(ids.begin(), ids.end());
}

Task<absl::StatusOr<std::vector<TransferRead>>> OrderReader::ReadAll(std::string ledger,
                                                                     std::vector<std::string> ids,
                                                                     ReadScope scope) {
  std::vector<LedgerKey> keys;
  keys.reserve(ids.size());
  for (std::string& id : ids) keys.push_back({ledger, std::move(id)});
  absl::StatusOr<std::vector<TransferRead>> all =
      co_await parts_.follow_ups.ReadMany(std::move(keys), 8 * limits::kListPageBytesMax, scope);
  if (!all.ok()) co_return all.status();
  if (all->size() < ids.size())
    co_return absl::InvalidArgumentError(
        "the transactions that follow up those of this request are too large to read at once");
  std::vector<TransferRead> reads = *std::move(all);
  // Each of them is known to be decided.
  if (std::ranges::any_of(reads, [](const TransferRead& read) {
        return read.result.state == TransactionState::kInDoubt || read.transaction.id.empty();
      }))
    co_return absl::UnavailableError("the outcome of a related transaction could not be read");
  SortByCommit(&reads);
  co_return reads;
}

}  // namespace paxledger
