#include "audit/reconcile/lacking_lines.h"

#include <algorithm>
#include <map>
#include <optional>

#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_files.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {
namespace {

/// The claims of a whole file. nullopt: it has several accounts, or no days.
std::optional<files::Claims> SpanOf(const FileRecord& record) {
  if (record.statements.empty() || record.statements.front().first != record.statements.back().first)
    return std::nullopt;
  files::Claims span = record.statements.back().second;
  const files::Claims& first = record.statements.front().second;
  span.first_day = first.first_day.has_value() ? first.first_day : first.last_day;
  std::tie(span.opening, span.number, span.opens_midway) =
      std::tie(first.opening, first.number, first.opens_midway);
  return span.first_day.has_value() && span.last_day.has_value() ? std::optional(span) : std::nullopt;
}

DayRange DaysOf(const files::Claims& span) { return {span.first_day.value_or(0), span.last_day.value_or(0)}; }

bool IsWholeStatement(const files::Claims& span) {
  return span.finality == files::Finality::kFinal && span.covers_its_period() && !span.opens_midway;
}

/// The days on which the file `span` must have every line of the file `other`.
DayRange SharedDays(const files::Claims& span, const files::Claims& other) {
  const bool continues = span.opening != span.closing && other.opening != other.closing &&
                         (span.opening == other.closing || span.closing == other.opening);
  if (continues || (!IsWholeStatement(span) && span.finality != files::Finality::kLatest)) return {};
  // Several files can share the first or the last day, unless they are versions of one statement.
  const bool is_version = IsWholeStatement(span) && IsWholeStatement(other) &&
                          span.opening == other.opening && span.number.has_value() &&
                          span.number == other.number && span.page == other.page;
  const int64_t margin = is_version ? 0 : 1;
  return {std::max(DaysOf(span).first + margin, DaysOf(other).first),
          std::min(DaysOf(span).last - margin, DaysOf(other).last)};
}

bool HasLine(const FileRecord& record, const MoneyLine& line) {
  return line.registered.sources.empty() ? line.registered.file == record.file
                                         : std::ranges::count(line.registered.sources, record.token) > 0;
}

bool LacksLine(const FileRecord& record, const MoneyLine& line) {
  return !HasLine(record, line) && !line.registered.sources.empty() &&
         std::ranges::count(line.registered.sources, LineSources::kUnknown) == 0;
}

}  // namespace

std::vector<FileFault> FindLackingLines(const FileRecord& added, const Worksheet& sheet) {
  std::vector<FileFault> faults;
  const std::optional<files::Claims> own = SpanOf(added);
  if (!own.has_value()) return faults;
  std::multimap<int64_t, const MoneyLine*> by_day;
  const auto compare = [&](const FileRecord& lacking, const files::Claims& span, const FileRecord& having,
                           DayRange days) {
    if (days.empty()) return false;
    for (size_t i = by_day.empty() ? 0 : SIZE_MAX; i < sheet.there.size(); ++i)
      by_day.emplace(sheet.there[i].day, &sheet.there[i]);
    std::vector<const MoneyLine*> lines;
    WideAmount sum;
    for (auto at = by_day.lower_bound(days.first); at != by_day.end() && at->first <= days.last; ++at) {
      if (!HasLine(having, *at->second) || !LacksLine(lacking, *at->second)) continue;
      sum.Add(SignedAmountOf(*lines.emplace_back(at->second)));
    }
    if (lines.empty()) return false;
    faults.push_back({files::CheckName::kConsistent,
                      files::Cat("the file of reconciliation ", lacking.id, " lacks the line of ",
                                 BalanceText(sheet, SignedAmountOf(*lines.front())), " on ",
                                 files::DayText(lines.front()->day),
                                 lines.size() > 1 ? files::Cat(" and ", lines.size() - 1, " more") : "",
                                 ", which that of ", having.id, " has"),
                      &lacking == &added ? having.token : lacking.token,
                      sum == WideAmount() || !IsWholeStatement(span)});
    return true;
  };
  for (const FileRecord& other : sheet.state.claims.files) {
    const std::optional<files::Claims> span = other.chain == added.chain ? SpanOf(other) : std::nullopt;
    if (span.has_value() && !compare(added, *own, other, SharedDays(*own, *span)))
      compare(other, *span, added, SharedDays(*span, *own));
  }
  return faults;
}

}  // namespace paxledger::audit
