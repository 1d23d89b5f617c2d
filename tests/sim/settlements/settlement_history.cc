#include "tests/sim/settlements/settlement_history.h"

#include <algorithm>

#include "base/check.h"

namespace paxledger::sim {
namespace {

struct LineSums {
  int64_t count = 0;
  int64_t credits = 0;
  int64_t debits = 0;
  int64_t net() const { return credits - debits; }
};

LineSums SumLines(const std::vector<SettlementHistory::Line>& lines, int64_t after, int64_t until) {
  LineSums sums;
  for (const SettlementHistory::Line& line : lines) {
    if (line.at <= after || line.at > until) continue;
    ++sums.count;
    sums.credits += std::max<int64_t>(line.amount, 0);
    sums.debits += std::max<int64_t>(-line.amount, 0);
  }
  return sums;
}

}  // namespace

void CheckSettlements(SettlementHistory history) {
  std::ranges::sort(history.settlements, {}, &SettlementHistory::Settlement::until);
  SettlementHistory::Settlement previous;
  int64_t paid = 0;
  for (const SettlementHistory::Settlement& one : history.settlements) {
    Check(one.until > previous.until && one.previous == previous.id,
          "each settlement continues the one before it");
    const LineSums covered = SumLines(history.earned, previous.until, one.until);
    Check(one.credits == covered.credits && one.debits == covered.debits && one.listed_lines == covered.count,
          "a settlement covers exactly the lines of its range");
    const int64_t unpaid = SumLines(history.earned, 0, previous.until).net() - paid;
    Check(one.brought_forward <= unpaid + SumLines(history.given_back, 0, one.at).credits,
          "a settlement does not bring forward what is pending or paid");
    Check(one.brought_forward >= unpaid + SumLines(history.given_back, 0, one.until - 1).credits,
          "a settlement brings forward what came back before its cut");
    const int64_t due = one.brought_forward + covered.net();
    const LineSums window = SumLines(history.earned, 0, one.until);
    const int64_t reserve =
        one.has_reserve ? std::max<int64_t>(0, one.reserves_net ? window.net() : window.credits) / 10 : 0;
    Check(one.reserved == std::clamp<int64_t>(due, 0, reserve), "a settlement withholds its reserve");
    Check(one.amount == due - one.reserved - one.carried_forward &&
              one.amount <= std::max<int64_t>(due - one.reserved, 0),
          "a settlement pays no more than is due");
    paid += one.amount;
    previous = one;
  }
  const int64_t left = SumLines(history.earned, 0, INT64_MAX).net() - paid +
                       SumLines(history.given_back, 0, INT64_MAX).credits;
  Check(left == previous.carried_forward && left <= 0, "the last settlement leaves nothing but a debt");
}

}  // namespace paxledger::sim
