#include "tests/sim/spending_fold.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "absl/strings/str_cat.h"
#include "tests/sim/amounts.h"

namespace paxledger::sim {

void SpendingFold::Add(const Carried& carried) {
  const Transfer& transfer = carried.transfer();
  const Moved& moved = carried.moved;
  Line line{carried, 0, 0, carried.voted.at};
  if (transfer.kind == TransferKind::kMove || transfer.kind == TransferKind::kHold)
    line.spent = moved.posted + moved.held;
  if (moved.released != 0) {
    line.freed = moved.released - moved.posted;
    const auto hold =
        std::ranges::find_if(lines_, [&](const Line& l) { return l.carried.id == transfer.of; });
    if (hold != lines_.end()) line.counts_at = hold->counts_at;
  }
  lines_.push_back(std::move(line));
}

Amount SpendingFold::Spent(LogTime begin, int64_t position) const {
  Amount sum = 0;
  for (const Line& line : lines_) {
    if (line.counts_at >= begin && line.carried.done < position) sum += line.spent - line.freed;
  }
  return sum;
}

Amount SpendingFold::SpentWith(LogTime begin, int64_t voted) const {
  Amount sum = Spent(begin, voted);
  for (const Line& line : lines_) {
    const bool open = line.carried.voted.position <= voted && line.carried.done >= voted;
    if (open && line.counts_at >= begin) sum += line.spent;
  }
  return sum;
}

Amount SpendingFold::SpentInFirstWindow(LogTime begin, int64_t position) const {
  Amount sum = 0;
  for (const Line& line : lines_) {
    const Moved& moved = line.carried.moved;
    if (line.carried.done >= position) continue;
    sum += line.carried.committed_at >= begin ? moved.held + moved.posted : moved.held - moved.released;
  }
  return sum;
}

std::string SpendingFold::CheckEnd(const SettingsFold& settings, const BusinessDays& days) const {
  for (const Line& line : lines_) {
    const Moment voted = line.carried.voted;
    const SettingsFold::Era& era = settings.At(voted.position);
    const SpendingLimits& limits = era.settings.extras->spending;
    if (line.spent == 0 || !era.certain || !limits.any()) continue;
    Amount payment = 0;
    for (const Line& other : lines_) payment += other.carried.body == line.carried.body ? other.spent : 0;
    const Date today = days.At(voted.at);
    for (const auto& [name, limit, spent] :
         {std::tuple("payment", limits.payment, payment),
          std::tuple("day", limits.day, SpentWith(days.Day(today).begin, voted.position)),
          std::tuple("month", limits.month, SpentWith(days.Month(today).begin, voted.position))}) {
      if (!limit.has_value() || spent <= *limit) continue;
      return absl::StrCat("spends above its limit for a ", name, " with ", line.carried.id, " on ",
                          DateText(today), ": ", ShowAmount(spent), " of ", ShowAmount(*limit));
    }
  }
  return "";
}

}  // namespace paxledger::sim
