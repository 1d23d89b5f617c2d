#include "audit/reconcile/ledger_lines.h"

#include <algorithm>
#include <set>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "audit/reconcile/limits.h"
#include "files/cells/day.h"

namespace paxledger::audit {

namespace {

constexpr int64_t kDatedAheadDays =
    31;  // a transfer that was committed longer before the first statement is not looked for
constexpr int64_t kOutstandingDays = 90;
constexpr size_t kOfferedMax = 1000;

int64_t EarliestCommit(int64_t day) {
  return std::max<int64_t>(day - kDatedAheadDays, 0) * files::kDayMicros;
}

/// A transfer that the register has only gets its current day and metadata.
void MergeTransfers(std::vector<MoneyLine> lines, Worksheet* sheet) {
  absl::flat_hash_map<std::pair<std::string, int64_t>, size_t> known;
  for (size_t i = 0; i < sheet->here.size(); ++i)
    known[{sheet->here[i].id, sheet->here[i].registered.committed_at_us}] = i;
  for (MoneyLine& line : lines) {
    line.registered.fields_key = sheet->state.claims.fields_key;
    auto found = known.find(std::pair(line.id, line.registered.committed_at_us));
    if (found == known.end()) found = known.find(std::pair(line.id, int64_t{0}));
    if (found == known.end()) {
      sheet->here.push_back(std::move(line));
    } else {
      sheet->here[found->second].registered.fields = std::move(line.registered.fields);
      sheet->here[found->second].registered.fields_key = line.registered.fields_key;
      sheet->here[found->second].batch_id = line.batch_id;
      sheet->here[found->second].day = sheet->here[found->second].value_day = line.day;
      sheet->here[found->second].registered.import_key = line.registered.import_key;
      sheet->here[found->second].registered.is_offered = line.registered.is_offered;
    }
  }
}

using TransferKeys = std::set<std::pair<int64_t, std::string>>;  // commit time and id

/// After a change of calendar or grouping: the open transfers, and the settled ones that can cross the day of the proof. Also those that
/// lack a field which a stored rule now reads.
absl::StatusOr<TransferKeys> FindStaleTransfers(AccountPostings& postings, int64_t last_day, Register& in) {
  RegisterState& state = in.sheet().state;
  const absl::StatusOr<std::string> reading = postings.DescribeReading();
  if (!reading.ok()) return reading.status();
  const bool has_changed = std::exchange(state.ledger.reading, *reading) != *reading;
  const DayRange days{std::min(state.proof_day, state.until_day) - 2, last_day};
  if (absl::Status loaded = in.Load(has_changed ? days : DayRange()); !loaded.ok()) return loaded;
  TransferKeys stale;
  for (const MoneyLine& line : in.sheet().here) {
    const bool lacks_fields =
        state.claims.fields_key != 0 && line.registered.fields_key != state.claims.fields_key;
    if ((has_changed || lacks_fields) && line.registered.committed_at_us != 0)
      stale.emplace(line.registered.committed_at_us, line.id);
  }
  return stale;
}

}  // namespace

absl::StatusOr<WideAmount> AddTransfers(AccountPostings& postings, DayRange days, Register& into) {
  Worksheet& sheet = into.sheet();
  LedgerPosition& position = sheet.state.ledger;
  const LedgerPosition before = position;
  position.days.Add(days.first);
  position.days.Add(days.last);

  position.resume_at_us = INT64_MAX;
  const bool goes_back = days.first < before.days.first;
  int64_t from_us = goes_back ? EarliestCommit(days.first) : before.resume_at_us;
  if (!before.days.empty()) from_us = std::min(from_us, before.resume_at_us);
  if (goes_back) position.earliest_day = INT32_MAX;
  const absl::StatusOr<TransferKeys> stale = FindStaleTransfers(postings, before.days.last, into);
  if (!stale.ok()) return stale.status();
  if (!stale->empty()) from_us = std::min(from_us, stale->begin()->first);

  std::vector<MoneyLine> lines;
  DayRange early;
  DayRange late;
  WideAmount after_last_day;
  WideAmount turnover;
  const size_t lines_max = limits::kReconciliationRowsMax * (sheet.state.exists ? 2 : 1);
  const absl::StatusOr<AccountPostings::End> end = postings.Read(from_us, [&](MoneyLine line) {
    const int64_t at_us = line.registered.committed_at_us;
    turnover.Add(line.amount);
    position.earliest_day = std::min(position.earliest_day, line.day);
    if (line.day > position.days.last) {
      after_last_day.Add(SignedAmountOf(line));
      position.resume_at_us = std::min(position.resume_at_us, at_us);
    }
    const bool is_stale = stale->contains({at_us, line.id});
    if (!position.days.Has(line.day) && !is_stale) return absl::OkStatus();
    if (at_us <= before.read_at_us && !is_stale) {
      // Another time zone can move a transfer by a day, so the register may have one near the ends of its days, or may not.
      if (line.day < before.days.last && (!goes_back || line.day > before.days.first))
        return absl::OkStatus();
      for (const int64_t day : {line.day - 1, line.day + 1})
        (line.day >= before.days.last ? late : early).Add(day);
    }
    lines.push_back(std::move(line));
    if (lines.size() <= lines_max) return absl::OkStatus();
    return absl::FailedPreconditionError(
        absl::StrCat("the account has more than ", limits::kReconciliationRowsMax,
                     " lines in the period. Choose a shorter period",
                     sheet.state.exists ? ", or reconcile this statement on its own (alone=true)" : ""));
  });
  if (!end.ok()) return end.status();
  if (goes_back && turnover != WideAmount(end->debits) + end->credits) position.earliest_day = INT32_MIN;
  position.read_at_us = end->at_us;
  position.resume_at_us = std::min(position.resume_at_us, end->at_us + 1);
  for (const DayRange& uncertain : {early, late}) {
    if (absl::Status loaded = into.Load(uncertain); !loaded.ok()) return loaded;
  }
  MergeTransfers(std::move(lines), &sheet);
  return WideAmount(end->credits) - end->debits - after_last_day;
}

absl::Status OfferEarlierTransfers(AccountPostings& postings, Register& into) {
  Worksheet& sheet = into.sheet();
  const DayRange days{sheet.since_day - kOutstandingDays, sheet.state.ledger.days.first - 1};
  if (sheet.state.ledger.earliest_day > days.last || sheet.last_day > sheet.since_day + kOutstandingDays)
    return absl::OkStatus();
  std::set<WideAmount> amounts;
  const std::vector<size_t> groups = GroupsOf(sheet, &LineGroup::there);
  for (size_t line = 0; line < groups.size(); ++line) {
    if (groups[line] == kInNoGroup && sheet.there[line].is_payment())
      amounts.insert(SignedAmountOf(sheet.there[line]));
  }
  if (amounts.empty()) return absl::OkStatus();
  std::vector<MoneyLine> lines;
  const absl::StatusOr<AccountPostings::End> end =
      postings.Read(EarliestCommit(days.first), [&](MoneyLine line) {
        line.registered.is_offered = days.Has(line.day) && amounts.contains(SignedAmountOf(line));
        if (line.registered.is_offered) lines.push_back(std::move(line));
        if (lines.size() == 2 * kOfferedMax) lines.erase(lines.begin(), lines.begin() + kOfferedMax);
        return absl::OkStatus();
      });
  if (absl::Status loaded = end.ok() ? into.Load(days) : end.status(); !loaded.ok()) return loaded;
  MergeTransfers(std::move(lines), &sheet);
  return absl::OkStatus();
}

}  // namespace paxledger::audit
