#include "txn/shard/plan_times.h"

#include <algorithm>

#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

constexpr int64_t kTriesOfDay = 24;

}  // namespace

PlanTries PlanTimes(const Calendar& calendar, PlanTries::Days days) {
  PlanTries plan;
  plan.due_at = plan.next_at = std::clamp(calendar.BeginOf(days.first), LogTime{1}, LogTime{kLogTimeMaxUs});
  plan.until = std::min(calendar.EndOf(days.last), LogTime{kLogTimeMaxUs});
  plan.every_us = calendar.day_us / kTriesOfDay;
  return plan;
}

PlanTries Rescheduled(const PlanTries& plan, const Calendar& before, const Calendar& now) {
  const int64_t half_day_us = before.day_us / 2;
  const PlanTries::Days days = plan.days.has_value()
                                   ? *plan.days
                                   : PlanTries::Days{before.DateOf(LogTime{plan.due_at.value + half_day_us}),
                                                     before.DateOf(LogTime{plan.until.value - half_day_us})};
  PlanTries moved = PlanTimes(now, days);
  moved.days = days;
  moved.tries = plan.tries;
  moved.refusal = plan.refusal;
  // A day that the calendar skips still gets one try.
  moved.until = std::min(std::max(moved.until, moved.TimeOfTry(2)), LogTime{kLogTimeMaxUs});
  moved.next_at = std::min(moved.TimeOfTry(plan.tries + 1), moved.until);
  return moved;
}

}  // namespace paxledger
