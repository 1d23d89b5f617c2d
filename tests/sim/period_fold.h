#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "ledger/rules.h"
#include "tests/sim/business_days.h"
#include "tests/sim/carried.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger::sim {

/// The gates that each shard has put up, and the periods that were closed (corrections.md rules 8 and 9). Days begin as the first
/// rules of the ledger say: no client here moves them.
class PeriodFold {
 public:
  /// `first`: the shard that gives out the versions.
  PeriodFold(uint32_t shards, ShardId first) : first_(first), shards_(shards) {}

  void SetRules(ShardId shard, Moment now, const LedgerRules& rules);
  /// The first entry of a period stands.
  void Close(const ClosedPeriod& period) { periods_.try_emplace(period.through, period); }

  bool has_rules() const { return shards_[first_.value].version != 0; }
  const BusinessDays& days() const { return days_; }
  /// As the shard had it before the command at `position`.
  std::optional<Date> ClosedThrough(ShardId shard, int64_t position) const;
  /// The latest of the first gates; nullopt: a shard has none.
  std::optional<LogTime> CutOf(Date through) const;
  const std::map<Date, ClosedPeriod>& closed() const { return periods_; }
  /// A gate stands whose period has no entry yet.
  bool is_closing() const {
    const std::map<Date, Moment>& gates = shards_[first_.value].by_day;
    return !gates.empty() && !periods_.contains(gates.rbegin()->first);
  }
  /// When nothing is under way. Returns what is wrong, or nothing.
  std::string CheckEnd() const;

 private:
  struct Gates {
    uint64_t version = 0;
    std::map<Date, Moment> by_day;
  };

  ShardId first_;
  std::vector<Gates> shards_;
  BusinessDays days_{Calendar{}};
  std::map<Date, ClosedPeriod> periods_;
};

}  // namespace paxledger::sim
