#include "audit/reconcile/worksheet.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/strings/str_cat.h"

namespace paxledger::audit {
namespace {

using Kind = LineGroup::Kind;
constexpr size_t kInNone = SIZE_MAX;

/// By line, the number of its group.
std::vector<size_t> GroupsOf(const Worksheet& sheet, std::vector<size_t> LineGroup::* side) {
  std::vector<size_t> groups((side == &LineGroup::here ? sheet.here : sheet.there).size(), kInNone);
  for (size_t group = 0; group < sheet.groups.size(); ++group) {
    for (size_t line : sheet.groups[group].*side) groups[line] = group;
  }
  return groups;
}

/// Appends a line of `before` to the other party's lines of `sheet`.
MoneyLine& CopyTheirLine(const Worksheet& before, size_t number, Worksheet* sheet) {
  MoneyLine& line = sheet->there.emplace_back(before.there[number]);
  if (line.upload == 0) return line;
  const Upload& upload = before.uploads[line.upload - 1];
  line.upload = static_cast<size_t>(std::ranges::find(sheet->uploads, upload) - sheet->uploads.begin()) + 1;
  if (line.upload > sheet->uploads.size()) sheet->uploads.push_back(upload);
  return line;
}

class Decider {
 public:
  explicit Decider(Worksheet* sheet)
      : sheet_(*sheet),
        here_(GroupsOf(*sheet, &LineGroup::here)),
        there_(GroupsOf(*sheet, &LineGroup::there)) {
    for (size_t i = 0; i < sheet->here.size(); ++i) ours_[sheet->here[i].id] = i;
    for (size_t i = 0; i < sheet->there.size(); ++i) theirs_[sheet->there[i].id] = i;
  }

  bool Apply(const LineDecision& decision) {
    LineGroup made{Kind::kDecided, decision.action, {}, {}, decision.who, decision.why, decision.at_us};
    if (!Find(ours_, decision.here, &made.here) || !Find(theirs_, decision.there, &made.there)) return false;
    if (decision.action == "match" && SumOf(sheet_.here, made.here) != SumOf(sheet_.there, made.there))
      return false;
    std::set<size_t> touched;
    for (size_t line : made.here) touched.insert(here_[line]);
    for (size_t line : made.there) touched.insert(there_[line]);
    const bool reopens = decision.action == "reopen", parts = reopens || decision.action == "reject";
    if (touched.empty() || (touched.erase(kInNone) > 0 && parts)) return false;
    for (size_t group : touched) {
      if (reopens ? sheet_.groups[group].kind != Kind::kDecided : sheet_.groups[group].settled())
        return false;
    }
    for (size_t group : touched) Assign(std::exchange(sheet_.groups[group], {}), kInNone);
    if (parts) return true;
    Assign(made, sheet_.groups.size());
    sheet_.groups.push_back(std::move(made));
    return true;
  }

 private:
  using Numbers = absl::flat_hash_map<std::string_view, size_t>;

  static bool Find(const Numbers& numbers, const std::vector<std::string>& ids, std::vector<size_t>* lines) {
    for (const std::string& id : std::set(ids.begin(), ids.end())) {
      if (!numbers.contains(id)) return false;
      lines->push_back(numbers.at(id));
    }
    return true;
  }
  void Assign(const LineGroup& lines, size_t group) {
    for (size_t line : lines.here) here_[line] = group;
    for (size_t line : lines.there) there_[line] = group;
  }

  Worksheet& sheet_;
  std::vector<size_t> here_, there_;
  Numbers ours_, theirs_;
};

}  // namespace

WideAmount SumOf(const std::vector<MoneyLine>& lines, std::span<const size_t> numbers) {
  WideAmount sum;
  for (size_t number : numbers) sum.Add(SignedAmountOf(lines[number]));
  return sum;
}

Reconciliation Worksheet::Summary() const {
  Reconciliation result;
  for (const LineGroup& group : groups) {
    if (group.here.size() != 1 || group.there.size() != 1) continue;
    const LinePair pair{group.here.front(), group.there.front(), MatchedBy::kReference, group.rule};
    if (group.kind == Kind::kMatched) result.matched.push_back(pair);
    if (group.kind == Kind::kDiffering) result.differing.push_back(pair);
  }
  for (std::vector<LinePair>* pairs : {&result.matched, &result.differing})
    std::ranges::sort(*pairs, {}, &LinePair::there);
  const std::vector<size_t> ours = GroupsOf(*this, &LineGroup::here),
                            theirs = GroupsOf(*this, &LineGroup::there);
  for (size_t i = 0; i < here.size(); ++i) {
    if (ours[i] == kInNone && IsDue(here[i])) result.missing_there.push_back(i);
  }
  for (size_t i = 0; i < there.size(); ++i) {
    if (theirs[i] == kInNone) result.missing_here.push_back(i);
  }
  return result;
}

void CarryOver(const Worksheet& before, Worksheet* sheet) {
  const bool balances = !before.closing.empty() && !sheet->opening.empty();
  if (balances && before.closing != sheet->opening && before.last_day < sheet->first_day)
    sheet->findings.push_back(absl::StrCat("this statement opens with a balance of ", sheet->opening,
                                           ", but the previous statement closed with ", before.closing,
                                           ": a statement is missing"));
  const bool adjoins = Adjoins(*sheet, before.opening, before.closing, before.last_day);
  const int64_t earliest = std::min(sheet->first_day, before.first_day);
  sheet->first_day = std::max(sheet->first_day, before.first_day);
  absl::flat_hash_set<std::string> again, known;
  for (const MoneyLine& line : sheet->there) again.insert(line.id);
  const auto is_again = [&](size_t line) { return !adjoins && again.contains(before.there[line].id); };
  std::vector<bool> stays;
  for (const LineGroup& group : before.groups)
    stays.push_back(group.settled() && std::ranges::none_of(group.there, is_again));
  const auto is_open = [&](size_t group) { return group == kInNone || !stays[group]; };

  for (const MoneyLine& line : before.here) known.insert(line.id);
  std::erase_if(sheet->here, [&](const MoneyLine& line) { return known.contains(line.id); });
  const std::vector<size_t> ours = GroupsOf(before, &LineGroup::here),
                            theirs = GroupsOf(before, &LineGroup::there);
  for (size_t i = 0; i < before.here.size(); ++i) {
    const MoneyLine& line = before.here[i];
    const bool due = before.IsDue(line) && line.day <= sheet->last_day;
    if (is_open(ours[i]) && (due || line.day >= earliest || ours[i] != kInNone))
      sheet->here.emplace_back(line).carried = due;
  }
  size_t carried = 0;
  for (size_t i = 0; i < before.there.size(); ++i) {
    if (!is_open(theirs[i]) || is_again(i) || before.there[i].day > sheet->last_day) continue;
    MoneyLine& line = CopyTheirLine(before, i, sheet);
    line.carried = true;
    line.name = absl::StrCat("c", ++carried);
    if (again.contains(line.id)) line.id += line.name;
  }
  // The next statement reads the books from this one's first day, and must know what is taken there.
  for (size_t i = 0; i < before.groups.size(); ++i) {
    const LineGroup& group = before.groups[i];
    if (!stays[i] || std::ranges::none_of(
                         group.here, [&](size_t line) { return before.here[line].day >= sheet->first_day; }))
      continue;
    LineGroup& kept = sheet->groups.emplace_back(LineGroup{Kind::kOfEarlier});
    for (size_t line : group.here) {
      kept.here.push_back(sheet->here.size());
      sheet->here.push_back(before.here[line]);
    }
    for (size_t line : group.there) {
      if (again.contains(before.there[line].id)) continue;
      kept.there.push_back(sheet->there.size());
      CopyTheirLine(before, line, sheet).name.clear();
    }
  }
}

void HoldAgainstNext(const Worksheet& next, Worksheet* sheet) {
  if (!sheet->closing.empty() && !next.opening.empty() && sheet->closing != next.opening &&
      next.first_day <= sheet->last_day + kAdjoiningDays)
    sheet->findings.push_back(absl::StrCat("this statement closes with a balance of ", sheet->closing,
                                           ", but the next statement opened with ", next.opening,
                                           ": a statement is missing"));
  absl::flat_hash_set<std::string_view> taken;
  for (const LineGroup& group : next.groups) {
    // What it took over from an earlier attempt at this period is the same line of the bank.
    const bool own = std::ranges::any_of(group.there, [&](size_t line) { return !next.there[line].carried; });
    if (!group.settled() || group.kind == Kind::kOfEarlier || !own) continue;
    for (size_t line : group.here) taken.insert(next.here[line].id);
  }
  for (const LineGroup& group : sheet->groups) {
    const auto twice =
        std::ranges::find_if(group.here, [&](size_t line) { return taken.contains(sheet->here[line].id); });
    if (group.kind != Kind::kMatched || twice == group.here.end()) continue;
    sheet->findings.push_back(
        absl::StrCat("transfer ", sheet->here[*twice].id,
                     " was matched in the next statement too: reconcile that statement again"));
    return;
  }
}

size_t ApplyDecisions(std::span<const LineDecision> decisions, Worksheet* sheet) {
  Decider decider(sheet);
  size_t left = 0;
  for (const LineDecision& decision : decisions) left += !decider.Apply(decision);
  std::erase_if(sheet->groups,
                [](const LineGroup& group) { return group.here.empty() && group.there.empty(); });
  return left;
}

}  // namespace paxledger::audit
