#include "audit/reconcile/register_update.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_join.h"
#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/bank_lines.h"
#include "audit/reconcile/limits.h"
#include "audit/reconcile/matching.h"
#include "audit/reconcile/register_proof.h"
#include "audit/reconcile/stored_rules.h"
#include "base/digest.h"
#include "files/cells/mapping.h"

namespace paxledger::audit {

namespace {

RegisteredStatement SummaryOf(const Worksheet& statement) {
  const DayRange days{statement.first_day, statement.last_day};
  RegisteredStatement summary{.period = days, .days = days};
  const std::optional<WideAmount> opening = ParseBalance(statement, statement.opening);
  const std::optional<WideAmount> closing = ParseBalance(statement, statement.closing);
  summary.has_balances = closing.has_value() || (opening.has_value() && !days.empty());
  if (!summary.has_balances) return summary;
  WideAmount moved;
  for (const MoneyLine& line : statement.there) {
    if (days.Has(line.day)) moved.Add(SignedAmountOf(line));
  }
  summary.opening = opening.value_or(closing.value_or(WideAmount()) - moved);
  summary.closing = closing.value_or(summary.opening + moved);
  return summary;
}

/// Transfers are due from the first day of any statement to the last, and stay due when a statement leaves.
void SetDueDays(int64_t today, Worksheet* sheet) {
  RegisterClaims& claims = sheet->state.claims;
  DayRange due;
  due.Add(DayRange{claims.first_due_day, std::min(claims.last_due_day, today)});
  for (const RegisteredStatement& one : sheet->state.statements) due.Add(one.period);
  std::tie(claims.first_due_day, claims.last_due_day) = std::tie(due.first, due.last);
  if (due.empty()) due.Add(today);
  std::tie(sheet->since_day, sheet->state.until_day) = std::tie(due.first, due.last);
}

void MarkCarriedTransfers(Worksheet* sheet) {
  for (MoneyLine& line : sheet->here) {
    const bool is_due =
        line.registered.is_always_due || DayRange{sheet->since_day, sheet->state.until_day}.Has(line.day);
    line.carried = is_due && !(DayRange{sheet->first_day, sheet->last_day}.Has(line.day) &&
                               line.day >= sheet->since_day);
  }
}

/// The last worksheet of a release without registers has the open items, and all matches from its first day on.
void StartFromChain(Worksheet* last) {
  last->opening.clear();  // it may have lines of the statement before it
  last->state.statements = {SummaryOf(*last)};
  BankDays days;
  for (const MoneyLine& line : last->there) days[line.day].Add(SignedAmountOf(line));
  last->state.bank_days.assign(days.begin(), days.end());
  for (MoneyLine& line : last->here) line.registered.is_always_due = last->IsDue(line);
  for (LineGroup& group : last->groups) {
    group.is_hidden = true;
    if (group.kind == LineGroup::Kind::kOfEarlier) group.kind = LineGroup::Kind::kMatched;
  }
}

ptrdiff_t BalanceProblemsOf(const Worksheet& entry) {
  return std::ranges::count_if(entry.there, [](const MoneyLine& line) {
    return line.registered.kind == RegisteredLine::Kind::kMissingStatement ||
           line.registered.kind == RegisteredLine::Kind::kBalanceDifference;
  });
}

class RegisterUpdate {
 public:
  RegisterUpdate(const ReconcileOptions& options, const Worksheet& newest, RegisterStore& store,
                 AccountPostings& postings)
      : options_(options),
        store_(store),
        postings_(postings),
        register_(store, newest),
        sheet_(register_.sheet()),
        state_(sheet_.state) {}

  absl::StatusOr<Worksheet> Run(Worksheet statement) {
    sheet_.asset = statement.asset;
    sheet_.account = statement.account;
    KeepOptions(statement);
    absl::Status status = register_.CatchUp();
    for (MoneyLine& line : sheet_.there) line.carried = true;
    if (status.ok()) status = AddStatement(&statement);
    const absl::StatusOr<WideAmount> balance =
        status.ok() ? AddTransfers(postings_, DaysToRead(statement), register_) : status;
    status = balance.ok() ? MatchOpenItems() : balance.status();
    if (status.ok()) status = ProveRegister(*balance, register_);
    if (status.ok() && options_.is_alone) status = ApplyEarlierDecisions();
    if (!status.ok()) return status;
    // Transfers from before the first statement are no longer carried along once no payout can include them.
    if (state_.until_day > sheet_.since_day + kPayoutDays) state_.ledger.days.first = sheet_.since_day;
    statement.since_day = sheet_.since_day;
    statement.read_at_us = state_.ledger.read_at_us;
    Worksheet entry = register_.MakeEntry(std::move(statement));
    if (std::max(entry.here.size(), entry.there.size()) > 2 * limits::kReconciliationRowsMax)
      return absl::FailedPreconditionError(
          "earlier statements left too many lines open. Resolve them, or reconcile this statement on its own "
          "(alone=true)");
    return entry;
  }

 private:
  void KeepOptions(const Worksheet& statement) {
    state_.transit_days = options_.transit_days;
    state_.is_alone = options_.is_alone;
    state_.is_opposite = options_.is_opposite;
    const std::vector<std::string> fields = TransferFieldsOf(options_.rules);
    state_.claims.fields_key = fields.empty() ? 0 : Checksum64(absl::StrJoin(fields, "\n"));
    const files::Mapping mapping = files::Mapping::Parse(statement.mapping).value_or(files::Mapping());
    state_.claims.options = {
        .tolerance = options_.tolerance,
        .days_apart = options_.days_apart,
        .days_before = options_.days_apart + (options_.group_by.empty() ? 0 : kPayoutDays),
        .through = options_.through.value_or(0),
        .group_by = options_.group_by,
        .time_zone = std::string(mapping.Get("time-zone")),
        .is_strict = options_.is_strict,
        .shows_proof = !options_.has_file};
    for (const MatchingRule& rule : options_.rules.list) {
      const DayRange days = rule.days.value_or(DayRange{-options_.days_apart, options_.days_apart});
      const bool spans_days = !rule.group_by.empty() && rule.group_by != "date";
      state_.claims.options.days_before =
          std::max(state_.claims.options.days_before, days.last + (spans_days ? kPayoutDays : 0));
      days_after_ = std::max(days_after_, -days.first);
    }
  }

  /// Returns the period of the file.
  absl::StatusOr<DayRange> AddFile(Worksheet* statement) {
    RegisteredStatement summary = SummaryOf(*statement);
    summary.file = options_.file;
    if (summary.period.empty() && (options_.first_day || options_.last_day || options_.is_alone)) {
      const int64_t last = options_.last_day.value_or(options_.today);
      summary.days = summary.period = {options_.first_day.value_or(options_.is_alone ? 0 : last), last};
      if (statement->findings.empty())
        summary.file += static_cast<uint64_t>(last);  // all empty files are alike
    }
    summary.period = {options_.first_day.value_or(summary.period.first),
                      options_.last_day.value_or(summary.period.last)};
    state_.file = summary.file;
    state_.claims.options.shows_proof = summary.has_balances;
    if (options_.replaces.has_value()) {
      const auto old = std::ranges::find(state_.statements, *options_.replaces, &RegisteredStatement::file);
      if (absl::Status loaded = register_.Load(old == state_.statements.end() ? DayRange() : old->days);
          !loaded.ok())
        return loaded;
      EndFiles({*options_.replaces}, &state_);
      ForgetUnusedAccounts(&state_.claims);
    }
    NewFile file{summary, RecordFile(summary.file, options_.id, options_.naming, statement, &state_)};
    absl::StatusOr<absl::flat_hash_set<std::string>> added =
        AddBankLines(std::move(file), statement, register_);
    if (!added.ok()) return added.status();
    added_ = *std::move(added);
    return summary.period;
  }

  absl::Status AddStatement(Worksheet* statement) {
    state_.file = 0;
    const absl::StatusOr<DayRange> period = options_.has_file ? AddFile(statement) : DayRange();
    if (!period.ok()) return period.status();
    ForgetUnusedAccounts(&state_.claims);
    MarkListedAccounts(options_.bank_accounts, options_.naming.key, &state_.claims);
    SetDueDays(options_.today, &sheet_);
    sheet_.first_day = statement->first_day = period->empty() ? state_.until_day : period->first;
    sheet_.last_day = statement->last_day = period->empty() ? state_.until_day : period->last;
    return absl::OkStatus();
  }

  DayRange DaysToRead(const Worksheet& statement) const {
    DayRange days{statement.first_day, statement.last_day};
    for (const MoneyLine& line : statement.there) {
      days.Add(line.day);
      days.Add(line.value_day);
    }
    days = {days.first - state_.claims.options.days_before, days.last + days_after_};
    days.Add(DayRange{sheet_.since_day, state_.until_day});
    for (const RegisteredStatement& one : state_.statements)
      days.Add(std::max(one.period.last, one.days.last));
    return days;
  }

  /// A match that this file made under the options of that time.
  bool IsOfEarlierAttempt(const LineGroup& group) const {
    const auto is_own = [this](size_t line) {
      return !sheet_.there[line].carried && sheet_.there[line].registered.file == state_.file;
    };
    const auto is_carried = [this](size_t line) { return sheet_.here[line].carried; };
    return group.kind == LineGroup::Kind::kMatched && group.settings_version == 0 &&
           std::ranges::all_of(group.there, is_own) &&
           (group.rule == "tolerance" || std::ranges::none_of(group.here, is_carried));
  }

  absl::Status MatchOpenItems() {
    // A stored rule must know the recent transfers, because a line may name one that is already matched.
    const DayRange recent{sheet_.first_day - state_.claims.options.days_before, sheet_.last_day};
    if (absl::Status loaded = register_.Load(options_.rules.list.empty() ? DayRange() : recent); !loaded.ok())
      return loaded;
    MarkCarriedTransfers(&sheet_);
    // A line of this file that was explained may have its transfer by now.
    std::vector<LineDecision> explained;
    std::erase_if(sheet_.groups, [&](const LineGroup& group) {
      const bool is_tried_again = group.kind == LineGroup::Kind::kDecided && group.here.empty() &&
                                  group.there.size() == 1 && !sheet_.there[group.there.front()].carried &&
                                  added_.empty();
      if (is_tried_again)
        explained.push_back(
            {group.rule, {}, {sheet_.there[group.there.front()].id}, "", "", 0, group.decision});
      return is_tried_again || !group.settled() || IsOfEarlierAttempt(group);
    });
    Match(options_.days_apart, &sheet_, options_.tolerance, options_.rules);
    ApplyDecisions(explained, &sheet_);
    if (absl::Status applied = ApplyEarlierDecisions(); !applied.ok() || options_.is_alone) return applied;
    return OfferEarlierTransfers(postings_, register_);
  }

  /// A decision may be older than its lines are in this register: it was made outside of it, or before a file was read again.
  absl::Status ApplyEarlierDecisions() {
    if (added_.empty() && state_.exists) return absl::OkStatus();
    absl::StatusOr<RegisterStore::Decisions> decisions = store_.ReadDecisions(0, sheet_.Days());
    if (!decisions.ok()) return decisions.status();
    std::erase_if(decisions->list, [this](const LineDecision& decision) {
      const bool has_new_line =
          std::ranges::any_of(decision.there, [this](const std::string& id) { return added_.contains(id); });
      return decision.number > state_.decisions_seen || (state_.exists && !has_new_line);
    });
    ApplyDecisions(decisions->list, &sheet_);
    return absl::OkStatus();
  }

  const ReconcileOptions& options_;
  RegisterStore& store_;
  AccountPostings& postings_;
  Register register_;
  Worksheet& sheet_;
  RegisterState& state_;
  absl::flat_hash_set<std::string> added_;    // bank lines
  int64_t days_after_ = options_.days_apart;  // how long after its statement a transfer can be dated
};

}  // namespace

absl::StatusOr<Worksheet> ReconcileStatement(Worksheet statement, const ReconcileOptions& options,
                                             Worksheet newest, RegisterStore& store,
                                             AccountPostings& postings) {
  statement.state.is_opposite = newest.state.is_opposite = options.is_opposite;
  if (!newest.state.exists && !newest.asset.empty()) StartFromChain(&newest);
  absl::StatusOr<Worksheet> reversed;
  if (const std::optional<files::Number>& balance = statement.stated.if_reversed; balance.has_value()) {
    Worksheet other = statement;
    other.opening = other.closing = balance->Text();
    for (files::Claims& claims : other.stated.statements) claims.opening = claims.closing = balance;
    reversed = RegisterUpdate(options, newest, store, postings).Run(std::move(other));
    if (!reversed.ok()) return reversed;
  }
  RegisterUpdate update(options, std::exchange(newest, {}), store, postings);
  absl::StatusOr<Worksheet> entry = update.Run(std::move(statement));
  if (entry.ok() && reversed.ok() && BalanceProblemsOf(*reversed) < BalanceProblemsOf(*entry))
    return reversed;
  return entry;
}

absl::StatusOr<Worksheet> ReviewRegister(const Worksheet& newest, const ReviewOptions& options,
                                         RegisterStore& store) {
  Register current(store, newest);
  Worksheet& sheet = current.sheet();
  RegisterState& state = sheet.state;
  const int64_t last_day = state.ledger.days.last;
  absl::Status status = current.CatchUp();
  if (status.ok()) status = current.Load({state.proof_day + 1, last_day + 2});
  if (!status.ok()) return status;
  WideAmount ledger_balance = state.ledger_balance;
  for (const MoneyLine& line : sheet.here) {
    if (line.day > state.proof_day && line.day <= last_day) ledger_balance.Add(SignedAmountOf(line));
  }
  LastOptions& last = state.claims.options;
  last.is_strict = options.is_strict.value_or(last.is_strict);
  last.through = options.through.value_or(last.through);
  last.shows_proof = last.shows_proof || !newest.closing.empty();
  // An earlier release did not store its options.
  if (state.brought_forward != WideAmount())
    last.days_before = std::max(last.days_before, sheet.since_day - state.ledger.earliest_day);
  sheet.asset = newest.asset;
  SetDueDays(state.until_day, &sheet);
  sheet.last_day = std::min(newest.last_day, state.until_day);
  sheet.first_day = std::min(newest.first_day, sheet.last_day);
  if (state.claims.first_due_day > state.claims.last_due_day) sheet.since_day = state.until_day + 1;
  MarkCarriedTransfers(&sheet);
  const std::vector<size_t> groups = GroupsOf(sheet, &LineGroup::here);
  for (size_t i = 0; i < groups.size(); ++i) {
    const bool was_due = DayRange{newest.since_day, newest.state.until_day}.Has(sheet.here[i].day);
    if (groups[i] == kInNoGroup && was_due && !sheet.IsDue(sheet.here[i])) sheet.released.push_back(i);
  }
  if (status = ProveRegister(ledger_balance, current); !status.ok()) return status;
  const bool is_withdrawn = state.file != 0 && FindRecord(state.claims, state.file) == nullptr &&
                            FindRecord(newest.state.claims, state.file) != nullptr;
  Worksheet view = std::move(current).MakeView(newest);
  if (is_withdrawn)
    view.reading.emplace_back("this statement was withdrawn, so the result shows the account without it");
  return view;
}

}  // namespace paxledger::audit
