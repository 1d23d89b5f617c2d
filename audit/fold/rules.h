#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/fold/calendar.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "base/bytes.h"

namespace paxledger::audit {

/// What the rules of a shard made of a body when it was voted on. They may be others by the time it is finished.
struct ByRules {
  bool behind_gate = false;       // it is dated into a period that was closed there
  int64_t due_at_us = 0;          // of a plan, or of the plan that it pays; 0: as it was when that was made
  int64_t every_us = 0;           // between its tries
  bool follows_calendar = false;  // a plan of level 7, whose times change with the calendar
  bool too_late = false;          // it pays such a plan after its last day
  std::vector<std::pair<std::string, FirstCredit>> opens{};  // accounts of the shard, by ledger key
};

/// Sets `due_at_us` and `every_us` for a plan whose first day is `day`.
void TimePlan(const BusinessDays& days, Day day, ByRules* plan);

/// The rules of ledgers as one shard took them over, and when it first had each closing (corrections.md rules 4 and 8).
class ShardRules {
 public:
  struct Gate {
    Day through = 0;
    int64_t ends_at_us = 0;
    int64_t at_us = 0;
  };

  explicit ShardRules(uint32_t shards) : shards_(shards) {}

  /// The calendar that the ledger had before, where it has another one now.
  std::optional<BusinessDays> Set(const Place& place, std::string_view ledger, const Rules& rules);
  /// Good until the next `Set`.
  const BusinessDays& DaysOf(std::string_view ledger) const;
  /// Likewise; all of version 0 where the ledger has no rules.
  const Rules& Of(std::string_view ledger) const;
  /// Those that have ever had a chart.
  std::vector<std::string> LedgersWithChart() const;

  ByRules Judge(const Body& body) const;
  /// The first one that closed the day; nullptr: it is open here. Good until the next `Set`.
  const Gate* GateOf(std::string_view ledger, Day day) const;
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in, uint8_t version);

 private:
  struct Kept {
    Rules rules;
    std::vector<Gate> gates;  // ascending
  };
  bool IsClosed(std::string_view ledger, const BodyTransfer& transfer) const;

  uint32_t shards_;
  std::map<std::string, Kept, std::less<>> ledgers_;
  Rules none_;
};

}  // namespace paxledger::audit
