#include "audit/reconcile/worksheet.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "base/digest.h"

namespace paxledger::audit {
namespace {

using Kind = LineGroup::Kind;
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
    LineGroup made{Kind::kDecided, decision.action, {}, {}, decision.who, decision.why,
                   decision.at_us, decision.number};
    if (!Find(ours_, decision.here, &made.here) || !Find(theirs_, decision.there, &made.there)) return false;
    const auto is_check = [this](size_t line) {
      return sheet_.there[line].registered.kind == RegisteredLine::Kind::kFailedCheck;
    };
    if (decision.action == "match" && (SumOf(sheet_.here, made.here) != SumOf(sheet_.there, made.there) ||
                                       std::ranges::any_of(made.there, is_check)))
      return false;
    std::set<size_t> touched;
    for (size_t line : made.here) touched.insert(here_[line]);
    for (size_t line : made.there) touched.insert(there_[line]);
    const bool reopens = decision.action == "reopen", parts = reopens || decision.action == "reject";
    if (touched.empty() || (touched.erase(kInNoGroup) > 0 && parts)) return false;
    for (size_t group : touched) {
      if (reopens != sheet_.groups[group].settled() || sheet_.groups[group].kind == Kind::kOfEarlier)
        return false;
    }
    for (const size_t group : touched) {
      // One pair is enough to keep the rules from making the same group again.
      const LineGroup& old = sheet_.groups[group];
      if (parts && old.kind != Kind::kDecided && !old.there.empty())
        sheet_.there[old.there.front()].registered.rejected.push_back(
            old.here.empty() ? "" : sheet_.here[old.here.front()].id);
    }
    for (size_t group : touched) Assign(std::exchange(sheet_.groups[group], {}), kInNoGroup);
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

std::string FeeIdPrefix(std::string_view account) {
  return absl::StrCat("fee-", absl::Hex(static_cast<uint32_t>(Checksum64(account)), absl::kZeroPad8), "-");
}

WideAmount SumOf(const std::vector<MoneyLine>& lines, std::span<const size_t> numbers) {
  WideAmount sum;
  for (size_t number : numbers) sum.Add(SignedAmountOf(lines[number]));
  return sum;
}

Reconciliation Worksheet::Summary() const {
  Reconciliation result;
  for (const LineGroup& group : groups) {
    if (group.is_hidden || group.here.size() != 1 || group.there.size() != 1) continue;
    const LinePair pair{group.here.front(), group.there.front(), MatchedBy::kReference, group.rule,
                        group.settings_version};
    if (group.kind == Kind::kMatched) result.matched.push_back(pair);
    if (group.kind == Kind::kDiffering) result.differing.push_back(pair);
  }
  const auto place = [this](size_t line) {
    return std::pair(there[line].carried ? UINT64_MAX : there[line].line, line);
  };
  for (std::vector<LinePair>* pairs : {&result.matched, &result.differing})
    std::ranges::sort(*pairs, {}, [&](const LinePair& pair) { return place(pair.there); });
  const std::vector<size_t> ours = GroupsOf(*this, &LineGroup::here),
                            theirs = GroupsOf(*this, &LineGroup::there);
  for (size_t i = 0; i < here.size(); ++i) {
    if (ours[i] == kInNoGroup && IsDue(here[i])) result.missing_there.push_back(i);
  }
  for (size_t i = 0; i < there.size(); ++i) {
    if (theirs[i] == kInNoGroup && there[i].is_payment()) result.missing_here.push_back(i);
  }
  std::ranges::sort(result.missing_here, {}, place);
  return result;
}

std::vector<size_t> GroupsOf(const Worksheet& sheet, std::vector<size_t> LineGroup::* side) {
  std::vector<size_t> groups((side == &LineGroup::here ? sheet.here : sheet.there).size(), kInNoGroup);
  for (size_t group = 0; group < sheet.groups.size(); ++group) {
    for (size_t line : sheet.groups[group].*side) groups[line] = group;
  }
  return groups;
}

MoneyLine CopyBankLine(const Worksheet& from, size_t number, Worksheet* to) {
  MoneyLine line = from.there[number];
  if (line.upload == 0) return line;
  const Upload& upload = from.uploads[line.upload - 1];
  line.upload = static_cast<size_t>(std::ranges::find(to->uploads, upload) - to->uploads.begin()) + 1;
  if (line.upload > to->uploads.size()) to->uploads.push_back(upload);
  return line;
}

DayRange Worksheet::Days() const {
  DayRange days{first_day, last_day};
  for (const std::vector<MoneyLine>* side : {&here, &there}) {
    for (const MoneyLine& line : *side) days.Add(line.day);
  }
  return days;
}

size_t ApplyDecisions(std::span<const LineDecision> decisions, Worksheet* sheet,
                      std::vector<LineDecision>* left) {
  if (decisions.empty()) return 0;
  Decider decider(sheet);
  size_t failed = 0;
  for (const LineDecision& decision : decisions) {
    if (decider.Apply(decision)) continue;
    ++failed;
    if (left != nullptr) left->push_back(decision);
  }
  std::erase_if(sheet->groups,
                [](const LineGroup& group) { return group.here.empty() && group.there.empty(); });
  return failed;
}

}  // namespace paxledger::audit
