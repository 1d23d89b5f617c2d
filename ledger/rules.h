#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bytes.h"
#include "ledger/calendar.h"
#include "ledger/chart.h"

namespace paxledger {

/// What the transfers and accounts of a ledger can be found by.
struct SearchRules {
  std::vector<std::string> metadata;  // names of members, ascending
  bool reference = false;             // its words
  bool amount = false;
  bool refused = false;  // refusals are found too, and keep their figures

  bool any() const { return !metadata.empty() || reference || amount || refused; }
  friend bool operator==(const SearchRules&, const SearchRules&) = default;
};

/// What holds for a ledger as a whole. One shard gives the versions out, and all others take them over (corrections.md rule 4).
/// Format:  docs/internals/formats.md#ledger-rules
struct LedgerRules {
  uint64_t version = 0;  // 0: nobody has set any
  Calendar calendar;
  std::optional<Date> closed_through;
  SearchRules search;
  uint64_t chart_version = 0;  // 0: nobody has set a chart
  Chart chart{};
  friend bool operator==(const LedgerRules&, const LedgerRules&) = default;
};

/// As much as a shard needs that has no account of the ledger: where the closed days end, and whether refusals keep their figures.
LedgerRules ForOtherShards(const LedgerRules& rules);

void WriteLedgerRules(ByteWriter& out, const LedgerRules& rules);
LedgerRules ReadLedgerRules(ByteReader& in);

}  // namespace paxledger
