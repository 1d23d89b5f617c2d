#include "api/v1/exports/export_stream.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "base/status/cause.h"

namespace paxledger {

namespace {

constexpr size_t kPieceBytes = 128 << 10;
constexpr int64_t kPieceUs = 500'000;  // a piece is sent after this time, however small it is

}  // namespace

audit::AccountName ExportedAccount(const BooksReader& books, std::string_view id) {
  const Chart& chart = books.rules().chart;
  if (chart.empty()) return {books.ledger(), id};
  const AccountClass* of = chart.ClassOf(id);
  static_assert(static_cast<int>(audit::ExportedType::kExpense) == static_cast<int>(AccountType::kExpense));
  return {books.ledger(), id,
          of == nullptr ? audit::ExportedType::kNoClass : static_cast<audit::ExportedType>(of->type)};
}

bool IsToldByOtherAccount(const StatementLine& line) {
  return line.line.side == Side::kCredit && line.counterpart_ledger.empty();
}

void BeginJournal(const BooksReader& books, std::string_view account, const audit::JournalWriter& writer,
                  std::string* out) {
  writer.Begin(absl::StrCat("ledger ", books.ledger(), account.empty() ? "" : ", account ", ToAbsl(account)),
               books.at().value, out);
  if (!books.rules().chart.empty()) writer.DeclareTypes(out);
}

audit::ExportedTransfer ExportedLine(const BooksReader& books, const StatementLine& line,
                                     std::string_view account, std::string_view asset) {
  const audit::AccountName own = ExportedAccount(books, account);
  const audit::ExportedType foreign =
      books.rules().chart.empty() ? audit::ExportedType::kNoChart : audit::ExportedType::kOfOtherLedger;
  const audit::AccountName other =
      line.counterpart_ledger.empty()
          ? ExportedAccount(books, line.counterpart)
          : audit::AccountName{line.counterpart_ledger, line.counterpart, foreign};
  const bool debited = line.line.side == Side::kDebit;
  audit::ExportedTransfer transfer;
  transfer.id = line.transfer_id;
  transfer.debit_account = debited ? own : other;
  transfer.credit_account = debited ? other : own;
  transfer.amount = line.line.amount;
  transfer.asset = asset;
  transfer.committed_at_us = line.line.key.committed_at.value;
  transfer.effective_at_us = line.effective_at_us;
  if (line.effective_on.has_value()) transfer.effective_day = line.effective_on->value;
  const LogTime dated =
      line.effective_at_us != 0 ? LogTime{line.effective_at_us} : line.line.key.committed_at;
  transfer.business_day = line.effective_on.value_or(books.rules().calendar.DateOf(dated)).value;
  if (line.concerns.has_value()) transfer.concerns = line.concerns->value;
  const Original& original = *line.original;
  const std::string& inherited = original.latest_code.empty() ? original.code : original.latest_code;
  transfer.code = line.code.empty() ? inherited : line.code;
  transfer.reference = line.reference;
  transfer.name = line.name;
  transfer.original_id = original.id;
  transfer.original_reference = original.reference;
  return transfer;
}

Task<bool> ExportStream::TakeTurn() {
  if (context_.exports.is_awaited()) slot_.reset();
  if (slot_ != nullptr) co_return true;
  Answer<Slots::Slot> turn(context_.queue);
  context_.exports.Await(claimant_, turn.Callback());
  std::optional<Slots::Slot> slot = co_await turn;
  if (slot.has_value()) slot_ = *std::move(slot);
  co_return slot_ != nullptr;
}

void ExportStream::ExplainFailure(std::string_view cause, std::string* out) const {
  absl::StrAppend(
      out, "; the export failed: ", absl::StrReplaceAll(ToAbsl(cause), {{"\n", " "}, {"\r", " "}}), "\n");
}

Task<absl::Status> ExportStream::Fill(int64_t span_us) {
  const int64_t until_us = context_.clock.MonotonicMicros() + span_us;
  do {
    absl::StatusOr<Step> step = absl::UnavailableError("this node is shutting down");
    if (!context_.draining.load(std::memory_order_relaxed)) step = co_await Continue(&piece_);
    if (!step.ok()) {
      state_ = State::kBroken;
      piece_.clear();
      const std::string_view cause = ToStd(step.status().message());
      if (CauseOf(step.status()) == Cause::kArchiveUnavailable) ExplainFailure(cause, &piece_);
      co_return step.status();
    }
    if (*step == Step::kLast) state_ = State::kWhole;
  } while (state_ == State::kGoesOn && piece_.size() < kPieceBytes &&
           context_.clock.MonotonicMicros() < until_us);
  if (state_ == State::kGoesOn && piece_.empty()) ShowProgress(&piece_);
  co_return absl::OkStatus();
}

Task<absl::Status> ExportStream::Prefetch() {
  begun_ = true;
  return Fill(kPieceUs);
}

Task<std::optional<std::string>> ExportStream::Next() {
  while (piece_.empty() && state_ == State::kGoesOn) {
    const bool has_turn = co_await TakeTurn();
    if (!has_turn) state_ = State::kBroken;
    if (!has_turn) co_return std::nullopt;
    // The head goes at once.
    const absl::Status filled = co_await Fill(std::exchange(begun_, true) ? kPieceUs : 0);
    filled.IgnoreError();  // `state_` has it
  }
  if (piece_.empty()) co_return std::nullopt;
  co_return std::exchange(piece_, {});
}

Task<absl::StatusOr<ExportStream::Step>> JournalExport::Continue(std::string* out) {
  if (part_ == Part::kHead) {
    BeginJournal(books_, request_.account.has_value() ? request_.account->key.id : "", writer_, out);
    NextPart();
    co_return Step::kMore;
  }
  if (!account_.has_value()) {
    absl::Status moved = co_await NextAccount();
    if (!moved.ok()) co_return moved;
    if (!account_.has_value()) NextPart();
    if (part_ != Part::kEnd) co_return Step::kMore;
    out->append(kEndOfJournal);
    co_return Step::kLast;
  }
  absl::Status written = co_await WriteAccount(out);
  if (!written.ok()) co_return written;
  co_return Step::kMore;
}

void JournalExport::NextPart() {
  part_ = static_cast<Part>(static_cast<uint8_t>(part_) + 1);
  if (part_ == Part::kBalances && writer_.ChecksByDate()) part_ = Part::kEnd;
  accounts_.clear();
  next_account_ = 0;
  more_accounts_ = true;
  if (!request_.account.has_value()) return;
  accounts_.push_back(*request_.account);
  more_accounts_ = false;
}

Task<absl::Status> JournalExport::NextAccount() {
  while (!account_.has_value()) {
    if (next_account_ < accounts_.size()) {
      const AccountRow& row = accounts_[next_account_++];
      // Others were opened since; a page may hold nothing else.
      if (row.account.opened_at <= books_.at()) account_ = row;
      continue;
    }
    if (!more_accounts_) break;
    std::string after = accounts_.empty() ? std::string() : accounts_.back().key.id;
    absl::StatusOr<AccountPage> page = co_await books_.ReadAccounts(std::move(after));
    if (!page.ok()) co_return page.status();
    accounts_ = std::move(page->accounts);
    next_account_ = 0;
    more_accounts_ = page->has_more;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> JournalExport::WriteAccount(std::string* out) {
  switch (part_) {
    case Part::kHead:
    case Part::kEnd:
      break;
    case Part::kAccounts:
      writer_.DeclareAccount(ExportedAccount(books_, account_->key.id), account_->account.opened_at.value,
                             out);
      account_.reset();
      break;
    case Part::kTransfers: {
      absl::Status written = co_await WriteTransfers(out);
      if (!written.ok()) co_return written;
      if (after_.has_value()) break;
      if (writer_.ChecksByDate()) WriteBalance(sums_, out);
      account_.reset();
      break;
    }
    case Part::kBalances: {
      absl::StatusOr<audit::PostedSums> sums = co_await books_.ReadSums(account_->key.id, books_.at());
      if (!sums.ok()) co_return sums.status();
      WriteBalance(*sums, out);
      account_.reset();
      break;
    }
  }
  co_return absl::OkStatus();
}

void JournalExport::WriteBalance(const audit::PostedSums& sums, std::string* out) const {
  writer_.AssertBalance(ExportedAccount(books_, account_->key.id), account_->account.spec.asset, sums,
                        books_.at().value, out);
}

Task<absl::Status> JournalExport::WriteTransfers(std::string* out) {
  const std::string& asset = account_->account.spec.asset;
  if (!after_.has_value()) sums_ = {};
  if (!after_.has_value() && request_.from > LogTime{}) {
    absl::StatusOr<audit::PostedSums> before =
        co_await books_.ReadSums(account_->key.id, LogTime{request_.from.value - 1});
    if (!before.ok()) co_return before.status();
    sums_ = *before;
    if (before->debits != before->credits) {
      writer_.BringForward(ExportedAccount(books_, account_->key.id), asset, *before, request_.from.value,
                           out);
    }
  }
  absl::StatusOr<StatementPage> page = co_await books_.ReadLines(account_->key.id, request_.from, after_);
  if (!page.ok()) co_return page.status();
  for (const StatementLine& line : page->lines) {
    if (request_.account.has_value() || !IsToldByOtherAccount(line))
      writer_.AddTransfer(ExportedLine(books_, line, account_->key.id, asset), out);
  }
  after_.reset();
  if (page->lines.empty()) co_return absl::OkStatus();
  const LedgerLine& last = page->lines.back().line;
  sums_ = {last.debits_after, last.credits_after};
  if (page->has_more) after_ = last.key;
  co_return absl::OkStatus();
}

}  // namespace paxledger
