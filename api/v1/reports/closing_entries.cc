#include "api/v1/reports/closing_entries.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "base/status/cause.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_terms.h"
#include "ledger/transfer_type.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

/// Adds up closing entries. A transaction must come after the one that it follows.
class ClosingSums {
 public:
  /// Borrows the query.
  explicit ClosingSums(const ClosingQuery& query) : query_(query) {}

  /// Adds the legs that are closing entries. Returns whether any of them is new.
  bool Add(const TransferRead& read) {
    const Transaction& transaction = read.transaction;
    if (transaction.ledger != query_.ledger || read.result.state != TransactionState::kCommitted ||
        read.result.committed_at > query_.at)
      return false;
    const size_t known = concerns_.size();
    const Date commit_day = query_.calendar.DateOf(read.result.committed_at);
    for (size_t number = 0; number < transaction.transfers.size(); ++number) {
      const Transfer& transfer = transaction.transfers[number];
      const auto followed = concerns_.find(FollowedId(transfer));
      if (followed == concerns_.end() && transfer.code != query_.chart.fiscal_year().closing_code) continue;
      const Date date = NamedDate(transfer, query_.calendar).value_or(commit_day);
      const Date concerns =
          transfer.extras->concerns.value_or(followed == concerns_.end() ? date : followed->second);
      const bool is_new = concerns_.emplace(LegId(transaction, number), concerns).second;
      if (is_new && MovesMoney(TypeOfTransfer(transfer)) && date >= query_.from && date <= query_.through &&
          concerns <= query_.concerns_through)
        AddAmount(read, number);
    }
    return concerns_.size() > known;
  }

  GroupSums Take() { return std::move(sums_); }

 private:
  void AddAmount(const TransferRead& read, size_t number) {
    const Transfer& transfer = read.transaction.transfers[number];
    const std::string& asset = transfer.asset.empty() && number < read.result.assets.size()
                                   ? read.result.assets[number]
                                   : transfer.asset;
    if (const LedgerKey debit = DebitKey(read.transaction, transfer); debit.ledger == query_.ledger)
      sums_[ClassKey(query_.chart, debit.id, asset)].debits_posted.Add(AmountOf(read, number));
    if (const LedgerKey credit = CreditKey(read.transaction, transfer); credit.ledger == query_.ledger)
      sums_[ClassKey(query_.chart, credit.id, asset)].credits_posted.Add(AmountOf(read, number));
  }

  const ClosingQuery& query_;
  std::map<std::string, Date, std::less<>> concerns_;  // the day that each closing entry belongs to, by id
  GroupSums sums_;
};

bool HasFollowers(const TransferRead& read) {
  return std::ranges::any_of(read.follow_ups, [](const std::optional<FollowUp>& row) {
    return row.has_value() && !row->last.empty();
  });
}

Task<absl::Status> AddClosingPage(ApiContext& context, const TransferPage* page, Deadline deadline,
                                  ClosingSums* sums) {
  for (const TransferRead* listed : TransactionsOf(page->transfers)) {
    const TransferRead& read = *listed;
    if (!sums->Add(read) || !HasFollowers(read)) continue;
    RelatedRequest request;
    request.ledger = read.transaction.ledger;
    request.transactions.push_back(read.transaction.id);
    const absl::StatusOr<RelatedPage> related =
        co_await context.node.Ask(&HistoryService::ReadRelated, std::move(request), deadline);
    if (absl::IsInvalidArgument(related.status())) co_return AsUnavailable(related.status());
    if (!related.ok()) co_return related.status();
    for (const TransferRead& follower : related->transactions) sums->Add(follower);
  }
  co_return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<GroupSums>> SumClosingEntries(ApiContext& context, ClosingQuery query,
                                                  Deadline deadline) {
  ClosingSums sums(query);
  TransferListRequest request;
  request.ledger = query.ledger;
  request.code = query.chart.fiscal_year().closing_code;
  request.limit = limits::kPageItemsMax;
  for (bool more = true; more;) {
    if (deadline.Passed(context.clock.MonotonicMicros()))
      co_return absl::DeadlineExceededError("not all closing entries were read in time");
    const absl::StatusOr<TransferPage> page =
        co_await context.node.Ask(&HistoryService::ListTransfers, request, deadline);
    if (!page.ok()) co_return page.status();
    const absl::Status added = co_await AddClosingPage(context, &*page, deadline, &sums);
    if (!added.ok()) co_return added;
    more = page->has_more && page->next.committed_at <= query.at;
    request.after = page->next;
  }
  co_return sums.Take();
}

}  // namespace paxledger
