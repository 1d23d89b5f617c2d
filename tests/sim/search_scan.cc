#include "tests/sim/search_scan.h"

#include <algorithm>
#include <map>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "tests/sim/amounts.h"

namespace paxledger::sim {
namespace {

bool Fits(const SearchFilters& filters, const Transfer& transfer, Amount amount) {
  const std::string& follows = transfer.of.empty() ? transfer.extras->plan : transfer.of;
  const bool account = filters.account.empty() || filters.account == transfer.debit_account ||
                       filters.account == transfer.credit_account;
  return transfer.kind != TransferKind::kExpire && account &&
         (filters.follows.empty() || filters.follows == follows) &&
         amount >= filters.amount_min.value_or(0) && amount <= filters.amount_max.value_or(amount);
}

/// By id, whether it must be found.
std::map<std::string, bool> Scan(const JournalFold& fold, const DaysHeard::Found& found,
                                 const std::set<std::string>& refused_by_rest) {
  const SearchRequest& request = found.request;
  const SearchFilters& filters = request.filters;
  std::map<std::string, bool> ids;
  const auto sought = [strict = fold.any_strict()](const Transfer& transfer) {
    return strict || transfer.kind != TransferKind::kCancel;
  };
  if (request.collection == Collection::kRefused) {
    for (const auto& [body, known_at_home, account, voted] : fold.Refusals()) {
      if (found.at_rest && known_at_home && !refused_by_rest.contains(body->id))
        Mark("search.declined_during_the_last_search");
      for (size_t i = 0; i < body->transfers.size(); ++i) {
        const Transfer& transfer = body->transfers[i];
        if (sought(transfer) && Fits(filters, transfer, transfer.amount))
          ids[NameOfTransfer(*body, i)] = known_at_home && refused_by_rest.contains(body->id);
      }
    }
    return ids;
  }
  for (const auto& [id, carried] : fold.transfers()) {
    const Transfer& transfer = carried.transfer();
    const Date date = fold.DateOf(carried);
    const Amount amount = carried.moved.posted != 0 ? carried.moved.posted : transfer.amount;
    const bool dated = date >= filters.from.value_or(kDateMin) && date <= filters.until.value_or(kDateMax);
    if (transfer.kind != TransferKind::kPlan && sought(transfer) && dated && Fits(filters, transfer, amount))
      ids[id] = true;
  }
  return ids;
}

}  // namespace

std::string CheckSearch(const JournalFold& fold, const DaysHeard::Found& found,
                        const std::set<std::string>& refused_by_rest) {
  const SearchFilters& filters = found.request.filters;
  const std::string name = absl::StrCat("a search (collection ", static_cast<int>(found.request.collection),
                                        ", account '", filters.account, "', follows '", filters.follows,
                                        "', amounts from ", ShowAmount(filters.amount_min.value_or(0)),
                                        filters.from.has_value() ? ", by date" : "", ")");
  std::map<std::string, bool> due = Scan(fold, found, refused_by_rest);
  for (const std::string& id : found.transfers) {
    if (due.erase(id) == 0) return absl::StrCat(name, " finds ", id, " twice, or where a scan does not");
  }
  std::erase_if(due, [](const auto& missed) { return !missed.second; });
  if (!found.at_rest || due.empty()) return "";
  return absl::StrCat(name, " misses ", due.begin()->first, ", which a scan finds");
}

}  // namespace paxledger::sim
