#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "ledger/chart.h"
#include "ledger/group_totals.h"

namespace paxledger {

struct CachedAccount;

/// Accounts of one asset that are summed together. For a class, `name` is its pattern; for accounts without a class it is empty.
struct GroupKey {
  std::string name;
  std::string asset;
  friend auto operator<=>(const GroupKey&, const GroupKey&) = default;
};
using GroupSums = std::map<GroupKey, GroupTotals>;

GroupKey ClassKey(const Chart& chart, std::string_view account, std::string_view asset);

/// The current sums of each class of a ledger's chart, over the accounts of one shard (accounting.md rule 4). They are this replica's own,
/// only in memory and in no digest.
/// Threads: the node's strand.
class ClassTotals {
 public:
  struct OfLedger {
    Chart chart;
    bool complete =
        false;  // `sums` has the accounts as they were at `Track`, and not only their changes since
    GroupSums sums;
  };

  /// Starts again from zero, and adds every later change of an account. Call it between entries.
  OfLedger& Track(std::string_view ledger, Chart chart);
  /// nullptr: the ledger is not tracked. Good until the next `Track` of it.
  const OfLedger* Find(std::string_view ledger) const;

  /// An entry has changed the account's totals from `before`; nullptr: it has opened the account.
  void Changed(CachedAccount& account, const Totals* before);
  bool empty() const { return ledgers_.empty(); }

 private:
  std::map<std::string, OfLedger, std::less<>> ledgers_;
  uint32_t epoch_ = 0;  // counts the calls of `Track`, each of which outdates what accounts have looked up
};

}  // namespace paxledger
