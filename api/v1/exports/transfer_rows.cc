#include "api/v1/exports/transfer_rows.h"

#include <algorithm>
#include <array>
#include <utility>

#include "api/v1/exports/day_journal.h"
#include "api/v1/responses/render.h"
#include "base/json/json_member.h"
#include "base/text/csv.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

// Every field that a posted transfer can have. New ones go at the end, because scripts count columns.
constexpr auto kCsvColumns = std::to_array<std::string_view>({"id",
                                                              "committed_at",
                                                              "debit_account",
                                                              "credit_account",
                                                              "amount",
                                                              "asset",
                                                              "code",
                                                              "reference",
                                                              "metadata",
                                                              "status",
                                                              "kind",
                                                              "transaction_id",
                                                              "ledger",
                                                              "debit_ledger",
                                                              "credit_ledger",
                                                              "effective_at",
                                                              "effective_date",
                                                              "concerns",
                                                              "follows",
                                                              "original",
                                                              "refunded_amount",
                                                              "refundable_amount",
                                                              "reversed_by",
                                                              "amount_mode",
                                                              "min_balance",
                                                              "conditions",
                                                              "force",
                                                              "over_capture",
                                                              "held_as_one",
                                                              "plan",
                                                              "subject",
                                                              "personal_sealed",
                                                              "pending",
                                                              "timeout_seconds",
                                                              "refusal",
                                                              "shards",
                                                              "sandbox",
                                                              "type",
                                                              "author",
                                                              "original_code",
                                                              "original_reference",
                                                              "name",
                                                              "over_refund",
                                                              "paid_for",
                                                              "paid_for_ledger",
                                                              "until",
                                                              "reserve",
                                                              "recorded_amount",
                                                              "settlement",
                                                              "of_settlement",
                                                              "customer",
                                                              "received_for",
                                                              "received_for_ledger",
                                                              "min_amount",
                                                              "fee",
                                                              "recorded_fee",
                                                              "advice",
                                                              "approved_by"});

constexpr int64_t kSilenceMaxUs = 2'000'000;

size_t ColumnNamed(std::string_view name) {
  return static_cast<size_t>(std::ranges::find(kCsvColumns, name) - kCsvColumns.begin());
}

std::string CsvHeader() {
  std::string line;
  for (const std::string_view column : kCsvColumns) line.append(line.empty() ? "" : ",").append(column);
  return line + "\r\n";
}

/// Objects and lists become JSON text.
absl::Status AppendCsvRow(JsonValue transfer, std::string* out) {
  std::array<std::string_view, kCsvColumns.size()> cells;
  for (auto member = transfer.begin(); member != transfer.end(); ++member) {
    const size_t column = ColumnNamed((*member).text());
    if (column == cells.size()) return absl::InternalError("a field of a transfer has no column");
    const JsonValue value = *++member;
    if (value.kind() != JsonKind::kNull) cells[column] = value.text();
  }
  // A spreadsheet cannot group by a member of `original`.
  if (const std::optional<JsonValue> original = JsonMember(transfer, "original")) {
    cells[ColumnNamed("original_code")] = JsonMemberText(*original, "code");
    cells[ColumnNamed("original_reference")] = JsonMemberText(*original, "reference");
  }
  for (size_t i = 0; i < cells.size(); ++i) {
    if (i > 0) out->push_back(',');
    AppendCsvField(out, cells[i]);
  }
  out->append("\r\n");
  return absl::OkStatus();
}

}  // namespace

TransferRowsExport::TransferRowsExport(ApiContext& context, Slots::Slot slot, BooksReader books,
                                       TransferRowsRequest request)
    : ExportStream(context, std::move(slot)),
      api_(context),
      books_(std::move(books)),
      request_(std::move(request)),
      has_more_accounts_(request_.account.empty()),
      held_back_(request_.format == RowsFormat::kCsv ? CsvHeader() : ""),
      written_at_us_(context.clock.MonotonicMicros()) {
  if (!request_.account.empty()) accounts_.push_back(request_.account);
  request_.scopes.Add({Scope::kTransfersRead});  // an export shows its transfers
}

void TransferRowsExport::ShowProgress(std::string* out) {
  if (api_.clock.MonotonicMicros() < written_at_us_ + kSilenceMaxUs) return;
  written_at_us_ = api_.clock.MonotonicMicros();
  if (held_back_.empty()) {
    out->push_back(request_.format == RowsFormat::kCsv ? '\n' : ' ');
    return;
  }
  out->push_back(held_back_.front());
  held_back_.erase(0, 1);
}

Task<absl::StatusOr<ExportStream::Step>> TransferRowsExport::Continue(std::string* out) {
  if (lines_.empty() && accounts_.empty() && !has_more_accounts_) {
    out->append(held_back_);
    co_return Step::kLast;
  }
  Task<absl::Status> step = !lines_.empty()     ? WriteRows(out)
                            : accounts_.empty() ? ReadAccounts()
                                                : ReadLines();
  const absl::Status done = co_await std::move(step);
  if (!done.ok()) co_return done;
  co_return Step::kMore;
}

Task<absl::Status> TransferRowsExport::ReadAccounts() {
  if (const std::optional<TransferRowsRequest::Days> days = request_.days; days.has_value()) {
    const DaysRequest request{.ledger = {},
                              .of = DaysRequest::Of::kAccounts,
                              .from = days->first,
                              .through = days->last,
                              .after = last_account_,
                              .only_moved = true};
    const absl::StatusOr<DaysPage> moved = co_await books_.ReadDays(request);
    if (!moved.ok()) co_return moved.status();
    for (const DatedAccount& account : moved->accounts) {
      if (account.before != account.through) accounts_.push_back(account.id);
    }
    last_account_ = moved->next;
    has_more_accounts_ = moved->has_more;
    co_return absl::OkStatus();
  }
  const absl::StatusOr<AccountPage> page = co_await books_.ReadAccounts(last_account_);
  if (!page.ok()) co_return page.status();
  for (const AccountRow& row : page->accounts) {
    if (row.account.opened_at <= books_.at()) accounts_.push_back(row.key.id);
    last_account_ = row.key.id;
  }
  has_more_accounts_ = page->has_more;
  co_return absl::OkStatus();
}

Task<absl::Status> TransferRowsExport::ReadLines() {
  absl::StatusOr<StatementPage> page;
  if (const std::optional<TransferRowsRequest::Days> days = request_.days; days.has_value()) {
    const DayLinesRequest request{{}, accounts_.front(), days->first, days->last, {}, after_};
    absl::StatusOr<DayLinesPage> lines = co_await books_.ReadDayLines(request);
    if (!lines.ok()) co_return lines.status();
    page = std::move(lines->page);
  } else {
    const std::optional<LineKey> after = after_.has_value() ? std::optional(after_->key) : std::nullopt;
    page = co_await books_.ReadLines(accounts_.front(), request_.from, after);
    if (!page.ok()) co_return page.status();
  }
  after_.reset();
  if (page->has_more && !page->lines.empty()) after_ = PlaceAfter(page->lines.back());
  if (!after_.has_value()) accounts_.pop_front();
  for (StatementLine& line : page->lines) {
    if (!request_.account.empty() || !IsToldByOtherAccount(line)) lines_.push_back(std::move(line));
  }
  co_return absl::OkStatus();
}

Task<absl::Status> TransferRowsExport::WriteRows(std::string* out) {
  std::vector<LedgerKey> keys;
  std::vector<size_t> key_of_line;
  for (const StatementLine& line : lines_) {
    LedgerKey key{line.ledger.empty() ? books_.ledger() : line.ledger, line.line.key.transaction};
    if (keys.empty() || keys.back() != key) {
      if (keys.size() == limits::kBegunPerTurn) break;
      keys.push_back(std::move(key));
    }
    key_of_line.push_back(keys.size() - 1);
  }
  absl::StatusOr<std::vector<TransferRead>> reads = co_await books_.ReadTransactions(std::move(keys));
  if (!reads.ok()) co_return reads.status();
  for (TransferRead& read : *reads) {
    NameAssets(read.result, &read.transaction);
    ShowIn(books_.ledger(), &read.transaction);
  }
  for (const size_t key : key_of_line) {
    if (key >= reads->size()) break;
    if (absl::Status written = WriteRow((*reads)[key], lines_.front().line.key.transfer, out); !written.ok())
      co_return written;
    lines_.pop_front();
  }
  written_at_us_ = api_.clock.MonotonicMicros();
  co_return absl::OkStatus();
}

absl::Status TransferRowsExport::WriteRow(const TransferRead& read, size_t transfer, std::string* out) {
  if (read.result.state != TransactionState::kCommitted || transfer >= read.transaction.transfers.size())
    return absl::UnavailableError("the transaction of a statement line could not be read");
  std::string json;
  AppendTransfer(&json, read, transfer, request_.scopes);
  if (request_.is_sandbox) json.insert(json.size() - 1, ",\"sandbox\":true");
  out->append(std::exchange(held_back_, {}));
  if (request_.format == RowsFormat::kCsv) {
    if (absl::Status parsed = document_.ParseRecord(json); !parsed.ok()) return parsed;
    return AppendCsvRow(document_.root(), &held_back_);
  }
  // Metadata is kept as the client wrote it. A line break in valid JSON is only white space.
  std::ranges::replace_if(json, [](char c) { return c == '\n' || c == '\r'; }, ' ');
  held_back_ = json + "\n";
  return absl::OkStatus();
}

}  // namespace paxledger
