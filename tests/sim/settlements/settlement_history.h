#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace paxledger::sim {

/// What the responses said about one account. Times are in microseconds.
struct SettlementHistory {
  /// An amount at its commit time. It is negative for a debit.
  struct Line {
    int64_t at = 0;
    int64_t amount = 0;
  };
  struct Settlement {
    std::string id;
    std::string previous;
    int64_t at = 0;
    int64_t until = 0;
    int64_t amount = 0;
    int64_t brought_forward = 0;
    int64_t credits = 0;
    int64_t debits = 0;
    int64_t reserved = 0;
    int64_t carried_forward = 0;
    bool has_reserve = false;  // of a tenth of all credits
    int64_t listed_lines = 0;  // in the statement of the settlement
    bool reserves_net = false;
  };

  std::vector<Line> earned;
  std::vector<Line> given_back;  // by rejected and returned payouts
  std::vector<Settlement> settlements;
};

/// Checks that each earned line is in exactly one settlement, that nothing was paid twice, and that nothing is left to pay.
/// The last settlement must come after all lines, and have neither a reserve nor a cap.
void CheckSettlements(SettlementHistory history);

}  // namespace paxledger::sim
