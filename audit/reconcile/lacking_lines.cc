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

bool HasLine(const FileRecord& record, const MoneyLine& line) {
  return line.registered.sources.empty() ? line.registered.file == record.file
                                         : std::ranges::count(line.registered.sources, record.token) > 0;
}

bool LacksLine(const FileRecord& record, const MoneyLine& line) {
  return !HasLine(record, line) && !line.registered.sources.empty() &&
         std::ranges::count(line.registered.sources, LineSources::kUnknown) == 0;
}

struct ComparedFile {
  const FileRecord& record;
  const files::Claims& span;
  bool is_earlier = false;  // it was uploaded first
  KnownBalances balances = KnownBalances::kAgree;
};

struct Lack {
  std::vector<const MoneyLine*> lines{};
  bool is_certain = false;  // a balance of the file is then wrong
};

/// The lines of `other` that `file` must have too, but lacks. `lines` are those of the days that both have.
Lack FindLack(const ComparedFile& file, const ComparedFile& other,
              const std::vector<const MoneyLine*>& lines) {
  const files::Claims& span = file.span;
  const bool is_download = span.finality == files::Finality::kLatest;
  const bool continues = span.opening != span.closing && other.span.opening != other.span.closing &&
                         (span.opening == other.span.closing || span.closing == other.span.opening);
  if (continues || (!IsWholeStatement(span) && !is_download)) return {};
  Lack lack;
  bool shares_line = false;
  bool has_running_balance = false;
  bool has_own_line = false;
  for (const MoneyLine* line : lines) {
    if (!HasLine(other.record, *line)) {
      has_own_line = has_own_line || HasLine(file.record, *line);
    } else if (LacksLine(file.record, *line)) {
      lack.lines.push_back(line);
    } else {
      shares_line = true;
      has_running_balance = line->registered.balance != 0;
    }
  }
  // A download from before the other's last rows.
  const bool ends_earlier =
      is_download &&
      (file.is_earlier || (has_running_balance && !has_own_line && file.balances == KnownBalances::kAgree));
  // Several files can share the first or the last day, unless they are versions of one statement.
  const bool is_version = span.opening.has_value() && span.closing.has_value() &&
                          span.opening == other.span.opening && span.first_day == other.span.first_day &&
                          span.page == other.span.page &&
                          (span.number.has_value() ? span.number == other.span.number : shares_line);
  std::erase_if(lack.lines, [&](const MoneyLine* line) {
    return (line->day == span.first_day && !is_version) ||
           (line->day == span.last_day && (!is_version || ends_earlier));
  });
  WideAmount sum;
  for (const MoneyLine* line : lack.lines) sum.Add(SignedAmountOf(*line));
  lack.is_certain = sum != WideAmount() && (!is_download || (is_version && has_running_balance));
  return lack;
}

FileFault FaultOf(const Lack& lack, const FileRecord& lacking, const FileRecord& having,
                  const Worksheet& sheet) {
  const MoneyLine& first = *lack.lines.front();
  return {
      .check = files::CheckName::kConsistent,
      .message = files::Cat("the file of reconciliation ", lacking.id, " lacks the line of ",
                            BalanceText(sheet, SignedAmountOf(first)), " on ", files::DayText(first.day),
                            lack.lines.size() > 1 ? files::Cat(" and ", lack.lines.size() - 1, " more") : "",
                            ", which that of ", having.id, " has"),
      .is_only_strict = !lack.is_certain};
}

}  // namespace

std::vector<FileFault> FindLackingLines(const FileRecord& added, KnownBalances balances,
                                        const Worksheet& sheet) {
  std::vector<FileFault> faults;
  const std::optional<files::Claims> own = SpanOf(added);
  if (!own.has_value()) return faults;
  std::multimap<int64_t, const MoneyLine*> by_day;
  for (const FileRecord& other : sheet.state.claims.files) {
    const std::optional<files::Claims> span = other.chain == added.chain ? SpanOf(other) : std::nullopt;
    if (!span.has_value() || !DaysOf(*span).Overlaps(DaysOf(*own))) continue;
    if (by_day.empty()) {
      for (const MoneyLine& line : sheet.there) by_day.emplace(line.day, &line);
    }
    std::vector<const MoneyLine*> lines;
    for (auto at = by_day.lower_bound(std::max(DaysOf(*span).first, DaysOf(*own).first));
         at != by_day.end() && at->first <= std::min(DaysOf(*span).last, DaysOf(*own).last); ++at)
      lines.push_back(at->second);
    if (const Lack lack = FindLack({added, *own, false, balances}, {other, *span}, lines);
        !lack.lines.empty()) {
      faults.emplace_back(FaultOf(lack, added, other, sheet)).other = other.token;
    } else if (const Lack earlier = FindLack({other, *span, true}, {added, *own}, lines);
               !earlier.lines.empty()) {
      faults.emplace_back(FaultOf(earlier, other, added, sheet)).other = other.token;
    }
  }
  return faults;
}

}  // namespace paxledger::audit
