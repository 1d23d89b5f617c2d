#include "audit/fold/payments/plans.h"

#include <algorithm>
#include <optional>
#include <string>

#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

// No ledger has such a name. They are two rows, since an audit that is not saved must leave those of the last one as they are.
std::string MadeKey(std::string_view plan) { return std::string(1, '\4').append(plan); }
std::string EndedKey(std::string_view plan) { return std::string(1, '\5').append(plan); }

const char* Verb(IdFate::Kind how) { return how == IdFate::Kind::kCarriedOut ? "carried out" : "voided"; }

}  // namespace

// The figure has the microseconds between tries in its lower half. Its upper half has the first and the last day, counted from 1, if
// the plan follows the calendar.
void Plans::Made(std::string_view plan, const BodyTransfer& transfer, const Movement& requested,
                 const ByRules& rules) {
  auto figure = static_cast<Uint128>(rules.every_us);
  if (rules.follows_calendar) {
    figure |= static_cast<Uint128>(transfer.execute_on - kFirstDay + 1) << 64;
    figure |= static_cast<Uint128>(transfer.retry_until.value_or(transfer.execute_on) - kFirstDay + 1) << 96;
  }
  ids_.Put(MadeKey(plan), {IdFate::Kind::kPlanned, HeadOf(requested), rules.due_at_us, figure});
}

void Plans::Time(std::string_view plan, const BusinessDays& days, int64_t voted_at_us, ByRules* payment) {
  const std::optional<IdFate> made = ids_.Find(MadeKey(plan));
  if (!made.has_value()) return;
  if (made->figure >> 64 == 0) {
    // An older plan follows a change of calendar only if that came after the upgrade, so its time is not known then.
    if (days.DayAround(made->at_us).since_us != made->at_us) payment->due_at_us = 1;
    return;
  }
  const auto day = [&made](int shift) {
    return static_cast<Day>(made->figure >> shift & UINT32_MAX) - 1 + kFirstDay;
  };
  TimePlan(days, day(64), payment);
  payment->too_late = voted_at_us >= std::max(days.EndOf(day(96)), payment->due_at_us + payment->every_us);
}

std::optional<IdFate> Plans::End(const Place& place, std::string_view by, std::string_view plan,
                                 IdFate::Kind how) {
  const std::string said = absl::StrCat("scheduled transfer ", NameOfKey(plan), " was ", Verb(how));
  if (const std::optional<IdFate> ended = ids_.Find(EndedKey(plan))) {
    findings_.Add(Check::kHoldsResolvedOnce, place, by,
                  ended->kind == how ? absl::StrCat(said, " twice")
                                     : absl::StrCat(said, " after it was ", Verb(ended->kind)));
  } else {
    ids_.Put(EndedKey(plan), {how, 0, place.at_us});
  }
  const std::optional<IdFate> made = ids_.Find(MadeKey(plan));
  if (!made.has_value())
    findings_.Add(Check::kHoldsResolvedOnce, place, by, absl::StrCat(said, ", but was never created"));
  return made;
}

void Plans::CarriedOut(const Place& place, std::string_view by, std::string_view plan,
                       const Payment& payment) {
  const std::optional<IdFate> made = End(place, by, plan, IdFate::Kind::kCarriedOut);
  if (!made.has_value()) return;
  if (made->body != HeadOf(payment.moved)) {
    findings_.Add(Check::kHoldsResolvedOnce, place, by,
                  absl::StrCat("scheduled transfer ", NameOfKey(plan),
                               " was carried out with a different amount or different accounts"));
  }
  ByRules times = payment.by_rules;
  if (times.too_late) {
    findings_.Add(
        Check::kHoldsResolvedOnce, place, by,
        absl::StrCat("scheduled transfer ", NameOfKey(plan), " was carried out after its last day"));
  }
  if (times.due_at_us == 0) times = {false, made->at_us, static_cast<int64_t>(made->figure)};
  const int64_t due_at_us = times.due_at_us + times.every_us * static_cast<int64_t>(payment.number - 1);
  if (payment.voted_at_us >= due_at_us) return;
  findings_.Add(Check::kHoldsResolvedOnce, place, by,
                absl::StrCat("scheduled transfer ", NameOfKey(plan), " was carried out before it was due"),
                absl::StrCat(due_at_us), absl::StrCat(payment.voted_at_us));
}

void Plans::Voided(const Place& place, std::string_view by, std::string_view plan) {
  End(place, by, plan, IdFate::Kind::kVoided);
}

}  // namespace paxledger::audit
