#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "absl/status/statusor.h"
#include "txn/context/ledger_requests.h"
#include "txn/index/business_day_cache.h"
#include "txn/index/search/words.h"

namespace paxledger {

/// Applies the filters of a search, except those on annotations, to committed transactions that were found in another way.
class LegFilter {
 public:
  /// Borrows `request` and `rules`.
  LegFilter(const SearchRequest& request, const LedgerRules& rules, uint32_t level);

  /// Errors: those of `RangesOf`. The filter cannot be used then.
  const absl::Status& status() const { return ranges_.status(); }
  /// The numbers of the transfers that match, ascending.
  std::vector<size_t> MatchingLegs(const TransferRead& read);

 private:
  const SearchRequest& request_;
  const SearchRules search_;
  const uint32_t level_;
  const absl::StatusOr<std::vector<WordRange>> ranges_;
  BusinessDayCache days_;
  DocumentWords words_;
};

}  // namespace paxledger
