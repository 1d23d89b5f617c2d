#include "audit/reconcile/register_update.h"

#include <algorithm>
#include <utility>

#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/bank_lines.h"
#include "audit/reconcile/limits.h"
#include "audit/reconcile/matching.h"
#include "audit/reconcile/statement_gaps.h"

namespace paxledger::audit {

namespace {

RegisteredStatement SummaryOf(const Worksheet& statement) {
  const DayRange days{statement.first_day, statement.last_day};
  RegisteredStatement summary{.period = days, .days = days};
  const std::optional<WideAmount> closing = ParseBalance(statement, statement.closing);
  if (!closing.has_value()) return summary;
  summary.has_balances = true;
  summary.opening = summary.closing = *closing;
  for (const MoneyLine& line : statement.there) {
    if (days.Has(line.day)) summary.opening = summary.opening - SignedAmountOf(line);
  }
  summary.opening = ParseBalance(statement, statement.opening).value_or(summary.opening);
  return summary;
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
    state_.file = options_.file;
    state_.transit_days = options_.transit_days;
    state_.is_alone = options_.is_alone;
    state_.is_opposite = options_.is_opposite;
    absl::Status status = register_.CatchUp();
    if (status.ok()) status = AddStatement(&statement);
    const absl::StatusOr<WideAmount> balance =
        status.ok() ? AddTransfers(postings_, DaysToRead(statement), register_) : status;
    status = balance.ok() ? MatchOpenItems() : balance.status();
    if (status.ok()) status = CompareBalances(*balance, !statement.closing.empty());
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
  absl::Status AddStatement(Worksheet* statement) {
    RegisteredStatement summary = SummaryOf(*statement);
    summary.file = options_.file;
    if (summary.period.empty() && (options_.first_day || options_.last_day || options_.is_alone)) {
      const int64_t last = options_.last_day.value_or(options_.today);
      summary.days = summary.period = {options_.first_day.value_or(options_.is_alone ? 0 : last), last};
      summary.file += static_cast<uint64_t>(last);  // all empty files are alike
    }
    summary.period = {options_.first_day.value_or(summary.period.first),
                      options_.last_day.value_or(summary.period.last)};
    state_.file = summary.file;
    absl::StatusOr<absl::flat_hash_set<std::string>> added = AddBankLines(summary, statement, register_);
    if (!added.ok()) return added.status();
    added_ = *std::move(added);
    DayRange due;
    for (const RegisteredStatement& one : state_.statements)
      due = {std::min(due.first, one.period.first), std::max(due.last, one.period.last)};
    if (due.empty()) due.Add(options_.today);
    const DayRange period = summary.period.empty() ? DayRange{due.last, due.last} : summary.period;
    sheet_.first_day = statement->first_day = period.first;
    sheet_.last_day = statement->last_day = period.last;
    sheet_.since_day = due.first;
    state_.until_day = due.last;
    return absl::OkStatus();
  }

  /// How long before its statement a transfer can be dated.
  int64_t DaysBefore() const { return options_.days_apart + (options_.group_by.empty() ? 0 : kPayoutDays); }

  DayRange DaysToRead(const Worksheet& statement) const {
    DayRange days{statement.first_day, statement.last_day};
    for (const MoneyLine& line : statement.there) {
      days.Add(line.day);
      days.Add(line.value_day);
    }
    days = {days.first - DaysBefore(), days.last + options_.days_apart};
    days.Add(sheet_.since_day);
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
    return group.kind == LineGroup::Kind::kMatched && std::ranges::all_of(group.there, is_own) &&
           (group.rule == "tolerance" || std::ranges::none_of(group.here, is_carried));
  }

  absl::Status MatchOpenItems() {
    for (MoneyLine& line : sheet_.here) {
      const bool is_due =
          line.registered.is_always_due || DayRange{sheet_.since_day, state_.until_day}.Has(line.day);
      line.carried = is_due && !DayRange{sheet_.first_day, sheet_.last_day}.Has(line.day);
    }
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
    Match(options_.days_apart, &sheet_, options_.tolerance);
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

  void ReplaceBalanceLines(RegisteredLine::Kind kind, std::vector<MoneyLine> lines) {
    register_.Remove([&](const MoneyLine& line) {
      return line.registered.kind == kind &&
             std::erase_if(lines, [&](const MoneyLine& current) { return current.id == line.id; }) == 0;
    });
    for (MoneyLine& line : lines) register_.AddBankLine(std::move(line));
  }

  /// `ledger_balance` is that at the end of the register's last day.
  absl::Status CompareBalances(WideAmount ledger_balance, bool shows_proof) {
    using enum RegisteredLine::Kind;
    const std::optional<BankBalances> found = FollowBalances(sheet_, register_.bank_days());
    const BankBalances bank = found.value_or(BankBalances());
    state_.has_balances = found.has_value();
    ReplaceBalanceLines(kMissingStatement, bank.gaps);
    // The unexplained difference is the same on every day, and the last day needs no settled lines.
    const int64_t last_day = state_.ledger.days.last;
    state_.proof_day = shows_proof && state_.has_balances ? bank.latest_day : last_day;
    if (absl::Status loaded = register_.Load({state_.proof_day + 1, last_day + 2}); !loaded.ok())
      return loaded;
    state_.bank_balance =
        bank.latest + SumOfDays(register_.bank_days(), bank.latest_day + 1, state_.proof_day);
    for (const MoneyLine& line : sheet_.here) {
      if (line.day > state_.proof_day && line.day <= last_day)
        ledger_balance = ledger_balance - SignedAmountOf(line);
    }
    state_.ledger_balance = ledger_balance;
    state_.brought_forward = {};
    WideAmount bank_has_more = WideAmount() - UnexplainedDifference(sheet_);
    const std::vector<size_t> groups = GroupsOf(sheet_, &LineGroup::there);
    for (size_t line = 0; line < groups.size() && state_.has_balances; ++line) {
      if (sheet_.there[line].registered.kind == kBalanceDifference && groups[line] != kInNoGroup)
        bank_has_more.Add(SignedAmountOf(sheet_.there[line]));
    }
    if (bank_has_more == bank.initial && state_.ledger.earliest_day >= sheet_.since_day - DaysBefore())
      state_.brought_forward = std::exchange(bank_has_more, {});
    std::vector<MoneyLine> difference;
    if (bank_has_more != WideAmount()) {
      difference.push_back(MakeBalanceLine(kBalanceDifference, "balance", bank_has_more,
                                           std::min(sheet_.since_day, state_.proof_day)));
      difference.back().text = "the difference between the balances";
    }
    ReplaceBalanceLines(kBalanceDifference, std::move(difference));
    return options_.is_alone && state_.has_balances ? ApplyEarlierDecisions() : absl::OkStatus();
  }

  const ReconcileOptions& options_;
  RegisterStore& store_;
  AccountPostings& postings_;
  Register register_;
  Worksheet& sheet_;
  RegisterState& state_;
  absl::flat_hash_set<std::string> added_;  // bank lines
};

}  // namespace

absl::StatusOr<Worksheet> ReconcileStatement(Worksheet statement, const ReconcileOptions& options,
                                             Worksheet newest, RegisterStore& store,
                                             AccountPostings& postings) {
  statement.state.is_opposite = newest.state.is_opposite = options.is_opposite;
  if (!newest.state.exists && !newest.asset.empty()) StartFromChain(&newest);
  absl::StatusOr<Worksheet> reversed;
  if (!statement.balance_if_reversed.empty()) {
    Worksheet other = statement;
    other.opening = other.closing = statement.balance_if_reversed;
    reversed = RegisterUpdate(options, newest, store, postings).Run(std::move(other));
    if (!reversed.ok()) return reversed;
  }
  RegisterUpdate update(options, std::exchange(newest, {}), store, postings);
  absl::StatusOr<Worksheet> entry = update.Run(std::move(statement));
  if (entry.ok() && reversed.ok() && BalanceProblemsOf(*reversed) < BalanceProblemsOf(*entry))
    return reversed;
  return entry;
}

}  // namespace paxledger::audit
