#include "txn/index/search/leg_filter.h"

#include <string>

#include "ledger/encoding.h"
#include "ledger/payments/order_terms.h"
#include "txn/read/transfer_lister.h"

namespace paxledger {
namespace {

/// No index is read, so only the filters whose words depend on the settings need them.
SearchRules WithAmounts(SearchRules search) {
  search.amount = true;
  return search;
}

}  // namespace

LegFilter::LegFilter(const SearchRequest& request, const LedgerRules& rules, uint32_t level)
    : request_(request),
      search_(WithAmounts(rules.search)),
      level_(level),
      ranges_(RangesOf(request.filters, request.collection, search_, level)),
      days_(rules.calendar) {}

std::vector<size_t> LegFilter::MatchingLegs(const TransferRead& read) {
  // Standby legs follow the booked ones. No index has them, and they cannot be encoded.
  Transaction booked = read.transaction;
  while (!booked.transfers.empty() && IsStandby(booked.transfers.back())) booked.transfers.pop_back();
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, booked);
  ByteReader in(bytes);
  TransactionView body;
  ReadTransaction(in, &body);
  std::vector<size_t> legs;
  for (size_t i = 0; i < body.transfers.size(); ++i) {
    TransferView& leg = body.transfers[i];
    if (request_.collection !=
        (leg.kind == TransferKind::kPlan ? Collection::kPlans : Collection::kTransfers))
      continue;
    if (booked.ledger != request_.ledger) leg = AsForeign(leg, booked.ledger);
    const SearchedTransfer searched{leg, request_.ledger, days_.DateOf(leg, read.result.committed_at),
                                    booked.transfers.size() == 1 ? read.result.moved : 0};
    if (MatchesAllRanges(words_.Of(searched, search_, level_), *ranges_) &&
        request_.status.value_or(ListedStatus(read, i)) == ListedStatus(read, i))
      legs.push_back(i);
  }
  return legs;
}

}  // namespace paxledger
