#include "api/v1/exports/day_journal.h"

namespace paxledger {

DayLinesRequest::Place PlaceAfter(const StatementLine& line) {
  return {line.date.value_or(kDateMin), line.line.key, {line.line.debits_after, line.line.credits_after}};
}

// Earlier revenue and expenses stay behind in "brought forward", as retained earnings. So the journal's income statement is that of its days.
audit::PostedSums DayJournalExport::OpeningOf(const DatedAccount& account) const {
  const audit::ExportedType type = ExportedAccount(books_, account.id).type;
  const bool is_of_income = type == audit::ExportedType::kRevenue || type == audit::ExportedType::kExpense;
  if (is_of_income && is_whole_ledger()) return {};
  return {account.before.debits, account.before.credits};
}

void DayJournalExport::WriteOwedToOtherLedgers(std::string* out) const {
  for (const auto& [asset, net] : opening_debits_) {
    const bool owes = !IsNegative(net);
    for (WideAmount left = owes ? net : WideAmount{} - net; left != WideAmount{};) {
      const Uint128 part = left.high == 0 ? left.low : ~Uint128{0};  // an entry holds no more
      writer_.BringForward({"all", "earlier", audit::ExportedType::kOfOtherLedger}, asset,
                           owes ? audit::PostedSums{0, part} : audit::PostedSums{part, 0}, 0, out);
      left = left - WideAmount(part);
    }
  }
}

Task<absl::StatusOr<bool>> DayJournalExport::WriteTransfers(const DatedAccount* account, std::string* out) {
  if (const audit::PostedSums opening = OpeningOf(*account);
      !after_.has_value() && opening.debits != opening.credits)
    writer_.BringForward(ExportedAccount(books_, account->id), account->asset, opening, 0, out);
  if (account->before == account->through) co_return true;
  const DayLinesRequest request{
      {}, account->id, accounts_.from, accounts_.through, {}, std::exchange(after_, {})};
  const absl::StatusOr<DayLinesPage> lines = co_await books_.ReadDayLines(request);
  if (!lines.ok()) co_return lines.status();
  for (const StatementLine& line : lines->page.lines) {
    if (!is_whole_ledger() || !IsToldByOtherAccount(line))
      writer_.AddTransfer(ExportedLine(books_, line, account->id, account->asset), out);
  }
  if (lines->page.has_more) after_ = PlaceAfter(lines->page.lines.back());
  co_return !after_.has_value();
}

Task<absl::StatusOr<ExportStream::Step>> DayJournalExport::Continue(std::string* out) {
  if (part_ == Part::kHead) {
    BeginJournal(books_, is_whole_ledger() ? "" : accounts_.account, writer_, out);
    part_ = Part::kAccounts;
  } else if (next_ < page_.accounts.size()) {
    const DatedAccount& account = page_.accounts[next_];
    const audit::AccountName name = ExportedAccount(books_, account.id);
    absl::StatusOr<bool> is_done = true;
    if (part_ == Part::kAccounts) {
      writer_.DeclareAccount(name, 0, out);
      opening_debits_[account.asset].Add(WideAmount(account.before.debits) -
                                         WideAmount(account.before.credits));
    }
    if (part_ == Part::kTransfers) is_done = co_await WriteTransfers(&account, out);
    if (part_ == Part::kBalances) {
      const audit::PostedSums opening = OpeningOf(account);
      writer_.AssertBalance(name, account.asset,
                            {opening.debits + (account.through.debits - account.before.debits),
                             opening.credits + (account.through.credits - account.before.credits)},
                            0, out);
    }
    if (!is_done.ok()) co_return is_done.status();
    if (*is_done) ++next_;
  } else if (page_.has_more) {
    accounts_.after = page_.next;
    absl::StatusOr<DaysPage> page = co_await books_.ReadDays(accounts_);
    if (!page.ok()) co_return page.status();
    page_ = *std::move(page);
    next_ = 0;
  } else if (part_ == Part::kBalances) {
    out->append(kEndOfJournal);
    co_return Step::kLast;
  } else {
    if (part_ == Part::kAccounts && is_whole_ledger() && !books_.rules().chart.empty())
      WriteOwedToOtherLedgers(out);
    part_ = part_ == Part::kAccounts ? Part::kTransfers : Part::kBalances;
    page_ = first_page_;
    next_ = 0;
  }
  co_return Step::kMore;
}

}  // namespace paxledger
