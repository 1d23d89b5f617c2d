#include "tests/sim/period_fold.h"

#include <algorithm>

#include "absl/strings/str_cat.h"

namespace paxledger::sim {

void PeriodFold::SetRules(ShardId shard, Moment now, const LedgerRules& rules) {
  Gates& gates = shards_[shard.value];
  const std::optional<Date> before = ClosedThrough(shard, INT64_MAX);
  const bool next = shard == first_ ? rules.version == gates.version + 1 : rules.version > gates.version;
  if (!next || rules.closed_through < before) return;
  if (shard == first_ && gates.version == 0) days_ = BusinessDays(rules.calendar);
  if (rules.closed_through.has_value() && rules.closed_through != before) {
    if (now.at < days_.Day(*rules.closed_through).end) return;
    gates.by_day[*rules.closed_through] = now;
  }
  gates.version = rules.version;
}

std::optional<Date> PeriodFold::ClosedThrough(ShardId shard, int64_t position) const {
  std::optional<Date> through;
  for (const auto& [day, gate] : shards_[shard.value].by_day) {
    if (gate.position < position) through = day;
  }
  return through;
}

std::optional<LogTime> PeriodFold::CutOf(Date through) const {
  LogTime cut;
  for (const Gates& gates : shards_) {
    const auto first = gates.by_day.lower_bound(through);
    if (first == gates.by_day.end()) return std::nullopt;
    cut = std::max(cut, first->second.at);
  }
  return cut;
}

std::string PeriodFold::CheckEnd() const {
  Date from = kDateMin;
  for (const auto& [through, period] : periods_) {
    const std::string name = absl::StrCat("the period through ", DateText(through));
    const std::optional<LogTime> cut = CutOf(through);
    if (!cut.has_value()) return name + " is closed, and a shard has no gate";
    if (period.cut != *cut)
      return absl::StrCat(name, " is cut at ", period.cut.value, ", but its latest gate is of ", cut->value);
    if (period.from != from || period.ends_at != days_.Day(through).end)
      return name + " does not begin with the end of the one before, or end with its day";
    from = Date{through.value + 1};
  }
  for (const auto& [through, gate] : shards_[first_.value].by_day) {
    if (!periods_.contains(through)) return absl::StrCat("the gate of ", DateText(through), " has no period");
  }
  return "";
}

}  // namespace paxledger::sim
