#include "tests/sim/plan_fold.h"

#include <algorithm>
#include <tuple>

#include "absl/strings/str_cat.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kHoursOfDay = 24;

auto Substance(const Transfer& t) {
  return std::tie(t.debit_account, t.credit_account, t.amount, t.code, t.reference, t.metadata);
}

}  // namespace

std::string PlanFold::Add(const Carried& carried, const BusinessDays& days, LogTime strict_since) {
  const Transfer& transfer = carried.transfer();
  if (transfer.kind == TransferKind::kPlan) {
    const Date day = transfer.extras->execute_on.value_or(kDateMin);
    const LogTime until = days.Day(transfer.extras->retry_until.value_or(day)).end;
    plans_.try_emplace(carried.id, Planned{transfer, carried.shard, days.Day(day).begin, until,
                                           days.table().day_us / kHoursOfDay});
    if (carried.voted.at < days.Day(day).end) return "";
    return absl::StrCat("plan ", carried.id, " is made for a day that is over");
  }
  const bool pays = transfer.kind == TransferKind::kMove;
  const std::string& name = pays ? transfer.extras->plan : transfer.of;
  const auto known = plans_.find(name);
  if (known == plans_.end()) return absl::StrCat(carried.id, " ends plan ", name, ", which nobody made");
  Planned& plan = known->second;
  if (plan.ended_by.has_value())
    return absl::StrCat("plan ", name, " is ended by ", plan.ended_by->id, " and by ", carried.id);
  plan.ended_by = carried;
  if (!pays) return "";
  if (carried.voted.at.value < plan.due_at.value + plan.hour_us * (transfer.extras->plan_try - 1))
    return absl::StrCat("plan ", name, " is carried out before its time, by ", carried.id);
  if (carried.voted.at >= std::max(plan.until, strict_since))
    return absl::StrCat("plan ", name, " is paid after its last day, by ", carried.id);
  if (Substance(transfer) != Substance(plan.transfer))
    return absl::StrCat(carried.id, " is another payment than was planned by ", name);
  return "";
}

void PlanFold::Refused(const Transfer& payment, Outcome refusal, int64_t position) {
  const auto known = plans_.find(payment.extras->plan);
  if (known == plans_.end()) return;
  Planned& plan = known->second;
  if (refusal == Outcome::kDayIsOver ||
      plan.due_at.value + plan.hour_us * payment.extras->plan_try >= plan.until.value)
    plan.last_try_refused = std::min(plan.last_try_refused, position);
}

bool PlanFold::WasOver(const std::string& name, int64_t position) const {
  const auto known = plans_.find(name);
  if (known == plans_.end()) return false;
  const Planned& plan = known->second;
  return plan.last_try_refused < position || (plan.ended_by.has_value() && plan.ended_by->done < position);
}

std::string PlanFold::AnyOpen(LogTime time) const {
  for (const auto& [name, plan] : plans_) {
    if (plan.due_at < time && !WasOver(name, INT64_MAX)) return name;
  }
  return "";
}

}  // namespace paxledger::sim
