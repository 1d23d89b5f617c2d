#include "audit/reconcile/register.h"

#include <algorithm>
#include <utility>

#include "absl/container/flat_hash_map.h"
#include "absl/strings/str_cat.h"
#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_files.h"
#include "base/digest.h"
#include "base/text/fields.h"

namespace paxledger::audit {

namespace {

/// Transfers of two ledgers can have the same id.
std::string KeyOfLine(const MoneyLine& line) {
  return absl::StrCat(line.id, " ", line.registered.committed_at_us);
}

bool AnyLine(const Worksheet& sheet, const LineGroup& group,
             absl::FunctionRef<bool(const MoneyLine&)> holds) {
  return std::ranges::any_of(group.here, [&](size_t line) { return holds(sheet.here[line]); }) ||
         std::ranges::any_of(group.there, [&](size_t line) { return holds(sheet.there[line]); });
}

/// Such a group is in every worksheet until it ends, because its line can cease to exist.
bool HasBalanceLine(const Worksheet& sheet, const LineGroup& group) {
  return AnyLine(sheet, group, [](const MoneyLine& line) { return !line.is_payment(); });
}

LineGroup UngroupedLines(const Worksheet& sheet) {
  LineGroup open;
  for (const auto side : {&LineGroup::here, &LineGroup::there}) {
    const std::vector<size_t> groups = GroupsOf(sheet, side);
    for (size_t line = 0; line < groups.size(); ++line) {
      if (groups[line] == kInNoGroup) (open.*side).push_back(line);
    }
  }
  return open;
}

DayRange PeriodsOf(const RegisterState& state) {
  DayRange days;
  for (const RegisteredStatement& statement : state.statements) days.Add(statement.period);
  return days;
}

/// For a line that has no name in the newest worksheet. It does not depend on other lines, so it stays the same after more decisions.
std::string LastingNameOf(const MoneyLine& line) {
  constexpr uint64_t kFirst = 100'000'000;
  return absl::StrCat(line.is_payment() ? "c" : "b", kFirst + Checksum64(line.id) % (9 * kFirst));
}

/// Copies lines into the worksheet of a statement, and names those that are not its own.
class EntryBuilder {
 public:
  EntryBuilder(const Worksheet& from, Worksheet* entry) : from_(from), entry_(*entry) {
    for (size_t line = 0; line < entry->there.size(); ++line) own_[entry->there[line].id] = line;
  }

  bool HasOwnLine(const LineGroup& group) const {
    return std::ranges::any_of(group.there,
                               [this](size_t line) { return own_.contains(from_.there[line].id); });
  }

  LineGroup Copy(LineGroup lines) {
    for (size_t& line : lines.here)
      entry_.here.push_back(from_.here[std::exchange(line, entry_.here.size())]);
    for (size_t& line : lines.there) {
      if (const auto own = own_.find(from_.there[line].id); own != own_.end()) {
        entry_.there[own->second].registered = from_.there[std::exchange(line, own->second)].registered;
        continue;
      }
      MoneyLine& copy =
          entry_.there.emplace_back(CopyBankLine(from_, std::exchange(line, entry_.there.size()), &entry_));
      copy.name = lines.is_hidden     ? ""
                  : copy.is_payment() ? absl::StrCat("c", ++carried_)
                                      : absl::StrCat("b", ++balance_lines_);
    }
    return lines;
  }

 private:
  const Worksheet& from_;
  Worksheet& entry_;
  absl::flat_hash_map<std::string, size_t> own_;
  size_t carried_ = 0;
  size_t balance_lines_ = 0;
};

}  // namespace

DayRange SettledDays(const Worksheet& sheet) {
  DayRange days;
  for (const LineGroup& group : sheet.groups) {
    if (!group.settled() || HasBalanceLine(sheet, group)) continue;
    for (const size_t line : group.here) days.Add(sheet.here[line].day);
    for (const size_t line : group.there) days.Add(sheet.there[line].day);
  }
  return days;
}

void AddReasons(const std::vector<LineDecision>& decisions, Worksheet* sheet) {
  for (LineGroup& group : sheet->groups) {
    const auto found = std::ranges::lower_bound(decisions, group.decision, {}, &LineDecision::number);
    if (found != decisions.end() && found->number == group.decision)
      std::tie(group.who, group.why, group.at_us) = std::tie(found->who, found->why, found->at_us);
  }
}

Register::Register(RegisterStore& store, const Worksheet& newest) : store_(store) {
  bank_days_[0].insert(newest.state.bank_days.begin(), newest.state.bank_days.end());
  for (const auto& [key, sum] : newest.state.claims.chain_days) {
    bank_days_[key.first][key.second] = sum;
    bank_days_[0][key.second].Add(WideAmount() - sum);
  }
  sheet_.state = newest.state;
  DayRange due = PeriodsOf(sheet_.state);
  due.Add(DayRange{sheet_.state.claims.first_due_day, sheet_.state.claims.last_due_day});
  std::tie(sheet_.state.claims.first_due_day, sheet_.state.claims.last_due_day) =
      std::tie(due.first, due.last);
  sheet_.state.elsewhere.timing = {};
  sheet_.account = newest.account;
  sheet_.since_day = newest.since_day;
  sheet_.last_day = newest.last_day;
  Copy(newest, UngroupedLines(newest));
  for (const LineGroup& group : newest.groups) {
    if (group.kind == LineGroup::Kind::kOfEarlier) {
      for (const size_t line : group.there) seen_.insert(KeyOfLine(newest.there[line]));
      continue;
    }
    sheet_.groups.push_back(Copy(newest, group));
    if (newest.state.exists) stored_.insert(IdentityOf(sheet_.groups.back()));
  }
}

LineGroup Register::Copy(const Worksheet& from, LineGroup lines) {
  for (size_t& line : lines.here)
    seen_.insert(KeyOfLine(sheet_.here.emplace_back(from.here[std::exchange(line, sheet_.here.size())])));
  for (size_t& line : lines.there)
    seen_.insert(KeyOfLine(
        sheet_.there.emplace_back(CopyBankLine(from, std::exchange(line, sheet_.there.size()), &sheet_))));
  return lines;
}

std::string Register::IdentityOf(const LineGroup& group) const {
  std::string identity = absl::StrCat(static_cast<int>(group.kind), " ", group.decision);
  for (const size_t line : group.here)
    absl::StrAppend(&identity, " ", sheet_.here[line].id, " ", sheet_.here[line].day);
  for (const size_t line : group.there) absl::StrAppend(&identity, " ", sheet_.there[line].id);
  return identity;
}

absl::Status Register::Load(DayRange days) {
  const auto covers = [days](const DayRange& loaded) {
    return loaded.Has(days.first) && loaded.Has(days.last);
  };
  if (days.empty() || !sheet_.state.exists || std::ranges::any_of(loaded_, covers)) return absl::OkStatus();
  loaded_.push_back(days);
  return store_.ForEachEarlier(sheet_.state.first_entry, days, [&](const Worksheet& entry) {
    SettledTotals loaded;
    for (const LineGroup& group : entry.groups) {
      if (!group.settled() || HasBalanceLine(entry, group) ||
          !AnyLine(entry, group, [days](const MoneyLine& line) { return days.Has(line.day); }) ||
          AnyLine(entry, group, [this](const MoneyLine& line) { return seen_.contains(KeyOfLine(line)); }))
        continue;
      if (group.kind == LineGroup::Kind::kOfEarlier) {
        for (const size_t line : group.there) seen_.insert(KeyOfLine(entry.there[line]));
        continue;
      }
      LineGroup& copy = sheet_.groups.emplace_back(Copy(entry, group));
      stored_.insert(IdentityOf(copy));
      copy.is_hidden = true;
      for (const size_t line : copy.there) {
        sheet_.there[line].name.clear();
        sheet_.there[line].carried = true;
      }
      AddSettled(entry, group, &loaded);
    }
    SettledTotals& elsewhere = sheet_.state.elsewhere;
    elsewhere = {elsewhere.explained - loaded.explained, elsewhere.tolerated - loaded.tolerated};
  });
}

absl::Status Register::CatchUp() {
  RegisterState& state = sheet_.state;
  const absl::StatusOr<RegisterStore::Decisions> decisions =
      store_.ReadDecisions(state.decisions_seen, state.exists ? kAllDays : DayRange{INT64_MAX, 0});
  if (absl::Status loaded = decisions.ok() ? Load(decisions->undone) : decisions.status(); !loaded.ok())
    return loaded;
  state.decisions_seen = decisions->newest;
  for (std::span<const LineDecision> rest = decisions->list; !rest.empty();) {
    const auto withdrawal = std::ranges::find(rest, "withdraw", &LineDecision::action);
    ApplyDecisions({rest.begin(), withdrawal}, &sheet_, &not_applied_);
    if (withdrawal == rest.end()) break;
    Withdraw(*withdrawal);
    rest = {withdrawal + 1, rest.end()};
  }
  return absl::OkStatus();
}

void Register::Withdraw(const LineDecision& decision) {
  RegisterState& state = sheet_.state;
  const std::optional<uint64_t> file =
      decision.there.empty() ? std::nullopt : ParseUint64(decision.there.front());
  if (!file.has_value()) return;
  EndFiles({*file}, &state);
  ForgetUnusedAccounts(&state.claims);
  const LineSources sources(state);
  Remove([&sources](const MoneyLine& line) { return line.is_payment() && sources.Of(line).empty(); });
  if (decision.there.back() != kRelease) return;
  const DayRange due = PeriodsOf(state);
  std::tie(state.claims.first_due_day, state.claims.last_due_day) = std::tie(due.first, due.last);
}

void Register::CatchUpWithChecks() {
  // Only the ids of the register's own lines have a space.
  const auto is_own = [](const std::string& id) { return id.find(' ') != std::string::npos; };
  std::erase_if(not_applied_,
                [&](const LineDecision& one) { return std::ranges::none_of(one.there, is_own); });
  ApplyDecisions(std::exchange(not_applied_, {}), &sheet_, &not_applied_);
}

void Register::AddBankLine(MoneyLine line) {
  if (line.is_payment()) bank_days_[line.registered.chain][line.day].Add(SignedAmountOf(line));
  seen_.insert(KeyOfLine(line));
  sheet_.there.push_back(std::move(line));
}

void Register::Remove(absl::FunctionRef<bool(const MoneyLine&)> is_removed) {
  const std::vector<size_t> groups = GroupsOf(sheet_, &LineGroup::there);
  std::vector<size_t> numbers;
  std::set<size_t> listed;  // groups whose transfers a removed line names
  size_t kept = 0;
  for (MoneyLine& line : sheet_.there) {
    const size_t group = groups[numbers.size()];
    numbers.push_back(is_removed(line) ? kInNoGroup : kept++);
    if (numbers.back() != kInNoGroup) {
      if (&line != &sheet_.there[numbers.back()]) sheet_.there[numbers.back()] = std::move(line);
    } else if (line.is_payment()) {
      bank_days_[line.registered.chain][line.day].Add(WideAmount() - SignedAmountOf(line));
      line.registered = {};
      line.name.clear();
      line.carried = true;
      if (group != kInNoGroup && sheet_.groups[group].settled() && listed.insert(group).second) {
        for (const size_t ours : sheet_.groups[group].here)
          line.registered.rejected.push_back(sheet_.here[ours].id);
      }
      removed_.push_back(std::move(line));
    }
  }
  sheet_.there.resize(kept);
  for (LineGroup& group : sheet_.groups) {
    for (size_t& line : group.there) line = numbers[line];
  }
  std::erase_if(sheet_.groups,
                [](const LineGroup& group) { return std::ranges::count(group.there, kInNoGroup) > 0; });
}

void Register::AddRemovedLines(Worksheet* to) const {
  if (removed_.empty()) return;
  absl::flat_hash_set<std::string> present;
  for (const MoneyLine& line : to->there) present.insert(line.id);
  Worksheet removed;
  removed.there = removed_;
  removed.uploads = sheet_.uploads;
  for (size_t line = 0; line < removed.there.size(); ++line) {
    if (!present.insert(removed.there[line].id).second) continue;
    to->groups.push_back({LineGroup::Kind::kOfEarlier, "", {}, {to->there.size()}});
    to->there.push_back(CopyBankLine(removed, line, to));
  }
}

Worksheet Register::MakeView(const Worksheet& newest) && {
  const auto head = [](auto& sheet) {
    return std::tie(sheet.ledger, sheet.account, sheet.read_at_us, sheet.opening, sheet.closing,
                    sheet.follows, sheet.mapping, sheet.reading, sheet.skipped, sheet.findings);
  };
  head(sheet_) = head(newest);
  if (newest.own_upload != 0) {
    sheet_.uploads.push_back(newest.uploads[newest.own_upload - 1]);
    sheet_.own_upload = sheet_.uploads.size();
  }
  const std::vector<size_t> groups = GroupsOf(sheet_, &LineGroup::there);
  for (size_t i = 0; i < groups.size(); ++i) {
    MoneyLine& line = sheet_.there[i];
    if (line.name.empty() && (groups[i] == kInNoGroup || !sheet_.groups[groups[i]].is_hidden))
      line.name = LastingNameOf(line);
  }
  for (const LineGroup& group : newest.groups) {
    for (size_t i = 0; group.kind == LineGroup::Kind::kOfEarlier && i < group.there.size(); ++i)
      removed_.push_back(CopyBankLine(newest, group.there[i], &sheet_));
  }
  AddRemovedLines(&sheet_);
  return std::move(sheet_);
}

Worksheet Register::MakeEntry(Worksheet statement) {
  statement.state = sheet_.state;
  statement.state.exists = true;
  BankDays all_days;
  statement.state.claims.chain_days.clear();
  for (const auto& [chain, days] : bank_days_) {
    for (const auto& [day, sum] : days) {
      all_days[day].Add(sum);
      if (chain != 0 && sum != WideAmount()) statement.state.claims.chain_days.push_back({{chain, day}, sum});
    }
  }
  statement.state.bank_days.assign(all_days.begin(), all_days.end());
  EntryBuilder entry(sheet_, &statement);
  LineGroup open = UngroupedLines(sheet_);
  // One that was settled must stay, or the worksheet that has its old group would be the newest that has it.
  std::erase_if(open.here, [this](size_t number) {
    const MoneyLine& line = sheet_.here[number];
    return line.day < sheet_.state.ledger.days.first && !sheet_.IsDue(line) && !line.registered.was_settled &&
           !line.registered.is_offered;
  });
  entry.Copy(std::move(open));
  for (LineGroup& group : sheet_.groups) {
    const bool is_shown = !group.settled() || entry.HasOwnLine(group) || HasBalanceLine(sheet_, group);
    if (!is_shown && stored_.contains(IdentityOf(group))) {
      AddSettled(sheet_, group, &statement.state.elsewhere);
      continue;
    }
    group.is_hidden = !is_shown && (group.is_hidden || group.kind == LineGroup::Kind::kDecided);
    for (const size_t line : group.here) sheet_.here[line].registered.was_settled |= group.settled();
    statement.groups.push_back(entry.Copy(group));
  }
  AddRemovedLines(&statement);
  return statement;
}

}  // namespace paxledger::audit
