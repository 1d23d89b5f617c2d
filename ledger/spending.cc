#include "ledger/spending.h"

#include <algorithm>
#include <array>
#include <optional>

#include "base/planted.h"

namespace paxledger {
namespace {

/// With another calendar the new window may have begun before the old one ended.
void Renew(SpendingWindow* window, LogTime since, LogTime until) {
  *window = SpendingWindow{std::max(since, window->until), until, 0, 0, 0};
}

struct Rule {
  Bound bound;
  std::optional<Amount> limit;
  SpendingWindow window;
};

std::array<Rule, 3> RulesOf(const SpendingLimits& limits, const SpendingWindows& windows) {
  return {Rule{Bound::kPayment, limits.payment, {}}, Rule{Bound::kDay, limits.day, windows.day},
          Rule{Bound::kMonth, limits.month, windows.month}};
}

Amount Beyond(Amount limit, const WideAmount& used) {
  return used.high == 0 && used.low < limit ? limit - used.low : 0;
}

}  // namespace

SpendingWindows WindowsAt(SpendingWindows windows, const Calendar& calendar, LogTime at) {
  if (at < windows.day.until && at < windows.month.until) return windows;
  const Date today = calendar.DateOf(at);
  if (at >= windows.day.until) Renew(&windows.day, calendar.BeginOf(today), calendar.EndOf(today));
  if (at >= windows.month.until)
    Renew(&windows.month, calendar.BeginOf(FirstOfMonth(today)), calendar.BeginOf(FirstOfNextMonth(today)));
  return windows;
}

std::optional<SpendingWindows> FirstWindows(const Account& account, const SpendingOrigin& base,
                                            const Calendar& calendar, LogTime at) {
  SpendingWindows windows = WindowsAt({}, calendar, at);
  const bool debits = SpendingSide(account) == Side::kDebit;
  const Amount posted = debits ? account.totals.debits_posted : account.totals.credits_posted;
  const Amount pending = debits ? account.totals.debits_pending : account.totals.credits_pending;
  if (windows.day.since != base.day_since || windows.month.since != base.month_since ||
      std::max(base.posted_before_day, base.posted_before_month) > posted)
    return std::nullopt;
  windows.day.spent = posted - base.posted_before_day + pending;
  windows.month.spent = posted - base.posted_before_month + pending;
  return windows;
}

SpendingJudgement JudgeSpending(const SpendingLimits& limits, const SpendingWindows& windows,
                                WideAmount earlier, Amount amount) {
  SpendingJudgement result;
  for (const auto& [bound, limit, window] : RulesOf(limits, windows)) {
    if (!limit.has_value()) continue;
    WideAmount best = earlier;
    best.Add(window.spent - std::min(window.spent, window.freed));
    if (amount > Beyond(*limit, best)) {
      result.judgement = Judgement::kFails;
      result.figures.bound = bound;
      result.figures.limit = *limit;
      result.figures.left = Beyond(*limit, best);
      result.figures.resets_at = window.until;
      return result;
    }
    WideAmount worst = earlier;
    worst.Add(window.spent);
    if (!Bug("limit.doubt_not_counted")) worst.Add(window.in_doubt);
    if (amount > Beyond(*limit, worst)) result.judgement = Judgement::kInDoubt;
  }
  return result;
}

Amount SpendingRoom(const SpendingLimits& limits, const SpendingWindows& windows, Amount wanted) {
  for (const Rule& rule : RulesOf(limits, windows)) {
    if (rule.limit.has_value()) wanted = std::min(wanted, Beyond(*rule.limit, {0, rule.window.spent}));
  }
  return wanted;
}

}  // namespace paxledger
