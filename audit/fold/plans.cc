#include "audit/fold/plans.h"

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

void Plans::Made(std::string_view plan, const Movement& wished, const ByRules& rules) {
  ids_.Put(MadeKey(plan),
           {IdFate::Kind::kPlanned, HeadOf(wished), rules.due_at_us, static_cast<Uint128>(rules.every_us)});
}

std::optional<IdFate> Plans::End(const Place& place, std::string_view by, std::string_view plan,
                                 IdFate::Kind how) {
  const std::string said = absl::StrCat("plan ", NameOfKey(plan), " was ", Verb(how));
  if (const std::optional<IdFate> ended = ids_.Find(EndedKey(plan))) {
    findings_.Add(Check::kHoldsResolvedOnce, place, by,
                  ended->kind == how ? absl::StrCat(said, " twice")
                                     : absl::StrCat(said, " after it was ", Verb(ended->kind)));
  } else {
    ids_.Put(EndedKey(plan), {how, 0, place.at_us});
  }
  const std::optional<IdFate> made = ids_.Find(MadeKey(plan));
  if (!made.has_value())
    findings_.Add(Check::kHoldsResolvedOnce, place, by, absl::StrCat(said, ", and never made"));
  return made;
}

void Plans::CarriedOut(const Place& place, std::string_view by, std::string_view plan,
                       const Payment& payment) {
  const std::optional<IdFate> made = End(place, by, plan, IdFate::Kind::kCarriedOut);
  if (!made.has_value()) return;
  if (made->body != HeadOf(payment.moved)) {
    findings_.Add(
        Check::kHoldsResolvedOnce, place, by,
        absl::StrCat("plan ", NameOfKey(plan), " was carried out with another amount, or other accounts"));
  }
  const int64_t due_at_us = made->at_us + static_cast<int64_t>(made->figure * (payment.number - 1));
  if (payment.voted_at_us >= due_at_us) return;
  findings_.Add(Check::kHoldsResolvedOnce, place, by,
                absl::StrCat("plan ", NameOfKey(plan), " was carried out before its time"),
                absl::StrCat(due_at_us), absl::StrCat(payment.voted_at_us));
}

void Plans::Voided(const Place& place, std::string_view by, std::string_view plan) {
  End(place, by, plan, IdFate::Kind::kVoided);
}

}  // namespace paxledger::audit
