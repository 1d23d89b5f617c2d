#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "ledger/outcome.h"
#include "tests/sim/business_days.h"
#include "tests/sim/carried.h"

namespace paxledger::sim {

/// The plans, as the shards of their debit accounts tell them (corrections.md rules 6 and 7): one is made before its day is over,
/// and ends once, by its void or by a payment that is as it was planned, neither early nor after its last day.
class PlanFold {
 public:
  struct Planned {
    Transfer transfer;
    ShardId shard;
    LogTime due_at;
    LogTime until;
    int64_t hour_us = 0;
    std::optional<Carried> ended_by{};
    int64_t last_try_refused = INT64_MAX;  // the position
  };

  /// A plan, its void, or its payment. Returns what is wrong with it, or nothing. The shard has followed level 7 since `strict_since`.
  std::string Add(const Carried& carried, const BusinessDays& days, LogTime strict_since = LogTime{});
  void Refused(const Transfer& payment, Outcome refusal, int64_t position);

  /// It had ended, or may have lapsed, before the command at `position`.
  bool WasOver(const std::string& plan, int64_t position) const;
  /// One that is due before `time` and not over; empty: there is none.
  std::string AnyOpen(LogTime time) const;
  const std::map<std::string, Planned>& all() const { return plans_; }

 private:
  std::map<std::string, Planned> plans_;
};

}  // namespace paxledger::sim
