#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/books_reader.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/exports/day_journal.h"
#include "api/v1/exports/export_statement.h"
#include "api/v1/exports/export_stream.h"
#include "api/v1/exports/transfer_rows.h"
#include "base/level.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

struct ExportQuery {
  std::optional<audit::JournalFormat> journal;  // nullopt: `rows`, or else camt.053
  std::optional<RowsFormat> rows;
  std::string account;  // empty: all
  LogTime from;
  LogTime until;  // 0: now
  DateRange days;
  std::vector<FieldError> errors;
};

void ReadFormat(const Call& call, ExportQuery* query) {
  const std::string* format = call.Parameter("format");
  const std::string name = format == nullptr ? "" : *format;
  if (name == "hledger") {
    query->journal = audit::JournalFormat::kHledger;
  } else if (name == "ledger") {
    query->journal = audit::JournalFormat::kLedger;
  } else if (name == "beancount") {
    query->journal = audit::JournalFormat::kBeancount;
  } else if (name == "csv" || name == "ndjson") {
    query->rows = name == "csv" ? RowsFormat::kCsv : RowsFormat::kNdjson;
  } else if (name != "camt.053") {
    query->errors.push_back(
        WrongParameter("format", "must be csv, ndjson, hledger, ledger, beancount or camt.053"));
  } else if (call.Parameter("account") == nullptr) {
    query->errors.push_back(
        WrongParameter("account", "is missing: a camt.053 statement covers exactly one account"));
  }
}

ExportQuery ReadExportQuery(const Call& call) {
  ExportQuery query;
  ReadFormat(call, &query);
  query.from = ReadTimeParameter(call, "from", &query.errors).value_or(LogTime{});
  query.until = ReadTimeParameter(call, "until", &query.errors).value_or(LogTime{});
  if (query.until != LogTime{} && query.from > query.until)
    query.errors.push_back(WrongParameter("from", "is later than the end of the export"));
  query.days = ReadDateRange(call, &query.errors);
  if (NamesDates(call))
    RefuseBeside(call, "from_date or until_date, which select by business day instead of commit time",
                 {"from", "until"}, &query.errors);
  if (const std::string* account = call.Parameter("account")) {
    query.account = *account;
    if (!IsLongId(query.account))
      query.errors.push_back(WrongParameter("account", "must be the id of an account"));
  }
  return query;
}

Task<absl::StatusOr<audit::Camt053Head>> ReadHead(BooksReader& books, AccountRow account, LogTime from) {
  audit::Camt053Head head;
  head.ledger = account.key.ledger;
  head.account = account.key.id;
  head.asset = account.account.spec.asset;
  head.from_us = from == LogTime{} ? account.account.opened_at.value : from.value;
  head.until_us = books.at().value;
  absl::StatusOr<audit::PostedSums> opening =
      co_await books.ReadSums(head.account, LogTime{head.from_us - 1});
  if (!opening.ok()) co_return opening.status();
  absl::StatusOr<audit::PostedSums> closing = co_await books.ReadSums(head.account, books.at());
  if (!closing.ok()) co_return closing.status();
  head.opening = *opening;
  head.closing = *closing;
  co_return head;
}

HttpResponse Streamed(std::string_view content_type, LogTime at, std::shared_ptr<ExportStream> stream) {
  HttpResponse response;
  response.content_type = content_type;
  response.AddHeader("Consistency-Token", EncodeConsistencyToken(at));
  response.stream = std::move(stream);
  return response;
}

HttpResponse StreamStatement(ApiContext& context, Slots::Slot slot, BooksReader books,
                             audit::Camt053Head head, std::string_view path) {
  audit::Camt053Writer writer(std::move(head));
  absl::Status fits = writer.Fits();
  if (!fits.ok()) return RenderFieldErrors({WrongParameter("format", std::string(fits.message()))}, path);
  const LogTime at = books.at();
  return Streamed(
      "application/xml", at,
      std::make_shared<StatementExport>(context, std::move(slot), std::move(books), std::move(writer)));
}

HttpResponse StreamRows(ApiContext& context, const Call& call, Slots::Slot slot, BooksReader books,
                        TransferRowsRequest request) {
  request.scopes = call.permit.scopes();
  request.is_sandbox = context.ledgers.Generation(call.ledger) != 0;
  const std::string_view type =
      request.format == RowsFormat::kCsv ? "text/csv; charset=utf-8" : "application/x-ndjson";
  const LogTime at = books.at();
  return Streamed(
      type, at,
      std::make_shared<TransferRowsExport>(context, std::move(slot), std::move(books), std::move(request)));
}

/// Without a first day, a statement begins with the day of its first line, or with its last day if it has none.
Task<absl::StatusOr<audit::Camt053Head>> ReadHeadOfDays(BooksReader& books, DaysRequest request,
                                                        DatedAccount account) {
  Date first = request.from;
  if (first == kDateMin) {
    const absl::StatusOr<DayLinesPage> lines =
        co_await books.ReadDayLines({{}, account.id, kDateMin, request.through});
    if (!lines.ok()) co_return lines.status();
    first = lines->page.lines.empty() ? request.through : lines->page.lines.front().date.value_or(first);
  }
  const Calendar& calendar = books.rules().calendar;
  co_return audit::Camt053Head{books.ledger(),
                               account.id,
                               account.asset,
                               calendar.BeginOf(first).value,
                               calendar.EndOf(request.through).value - 1,
                               {account.before.debits, account.before.credits},
                               {account.through.debits, account.through.credits},
                               audit::ExportedDays{first.value, request.through.value},
                               books.at().value};
}

Task<HttpResponse> ExportDays(ApiContext& context, const Call& call, ExportQuery query, Slots::Slot slot,
                              BooksReader books) {
  const Date today = books.rules().calendar.DateOf(std::max(books.at(), LogTime{context.clock.WallMicros()}));
  DaysRequest request{{},
                      query.account.empty() ? DaysRequest::Of::kAccounts : DaysRequest::Of::kAccount,
                      query.days.from.value_or(kDateMin),
                      query.days.until.value_or(today),
                      {},
                      query.account};
  if (request.from > request.through)
    co_return RenderFieldErrors({WrongParameter("from_date", "is after today: give an until_date too")},
                                call.path);
  const auto problem = [&call](const absl::Status& status) {
    return ReadProblem(absl::IsAlreadyExists(status)
                           ? absl::UnavailableError("the ledger's calendar is being changed")
                           : status,
                       ApiCode::kAccountNotFound, call.path);
  };
  absl::StatusOr<DaysPage> page = co_await books.ReadDays(request);
  if (!page.ok()) co_return problem(page.status());
  if (query.rows.has_value()) {
    co_return StreamRows(
        context, call, std::move(slot), std::move(books),
        {*query.rows, query.account, {}, TransferRowsRequest::Days{request.from, request.through}});
  }
  if (!query.journal.has_value()) {
    absl::StatusOr<audit::Camt053Head> head = co_await ReadHeadOfDays(books, request, page->accounts.front());
    if (!head.ok()) co_return problem(head.status());
    co_return StreamStatement(context, std::move(slot), std::move(books), *std::move(head), call.path);
  }
  const LogTime at = books.at();
  co_return Streamed(
      "text/plain; charset=utf-8", at,
      std::make_shared<DayJournalExport>(context, std::move(slot), std::move(books), *query.journal,
                                         std::move(request), *std::move(page)));
}

Task<HttpResponse> OpenExport(ApiContext& context, const Call& call) {
  ExportQuery query = ReadExportQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  if (std::optional<HttpResponse> refused =
          NamesDates(call) ? RequireFeature(Feature::kCorrections, context, call) : std::nullopt)
    co_return *std::move(refused);
  const FieldError in_future =
      query.until == LogTime{}
          ? WrongParameter("from", "is later than the end of the export")
          : WrongParameter("until", "is in the future: omit it to export everything up to now");
  const LogTime latest = std::max(query.from, query.until);
  std::optional<HttpResponse> early = co_await AwaitTime(context, call, latest, in_future);
  if (early.has_value()) co_return *std::move(early);
  Slots::Slot slot = context.exports.Take(ClaimantOf(call));
  if (slot == nullptr)
    co_return ProblemAt(ApiCode::kOverloaded, call.path,
                        "too many exports are running: retry this one later");
  absl::StatusOr<LogTime> at = co_await BooksReader::Close(context, call.ledger, query.until, call.deadline);
  // The clocks of the shards may trail the one that `from` was taken of.
  if (at.ok() && *at < query.from)
    at = co_await BooksReader::Close(context, call.ledger, query.from, call.deadline);
  if (!at.ok()) co_return ProblemOfReadAt(at.status(), ApiCode::kLedgerNotFound, call, in_future);
  absl::StatusOr<LedgerRules> rules = LedgerRules{};
  if (context.node.IsActive(Feature::kCorrections))
    rules =
        co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{call.ledger}, call.deadline);
  if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
  BooksReader books(context, call.ledger, *at, *std::move(rules));
  if (NamesDates(call)) {
    HttpResponse response =
        co_await ExportDays(context, call, std::move(query), std::move(slot), std::move(books));
    co_return response;
  }
  std::optional<AccountRow> account;
  if (!query.account.empty()) {
    const LedgerKey key{call.ledger, query.account};
    absl::StatusOr<AccountRead> read =
        co_await context.node.Ask(&AccountService::ReadAccount, key, ReadMode::kSnapshot, *at, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
    if (!read->account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
    account = AccountRow{key, *read->account};
  }
  if (query.rows.has_value())
    co_return StreamRows(context, call, std::move(slot), std::move(books),
                         {*query.rows, query.account, query.from});
  if (!query.journal.has_value()) {
    absl::StatusOr<audit::Camt053Head> head = co_await ReadHead(books, *std::move(account), query.from);
    if (!head.ok()) co_return ReadProblem(head.status(), ApiCode::kAccountNotFound, call.path);
    co_return StreamStatement(context, std::move(slot), std::move(books), *std::move(head), call.path);
  }
  JournalRequest request{*query.journal, query.from, std::move(account)};
  co_return Streamed(
      "text/plain; charset=utf-8", *at,
      std::make_shared<JournalExport>(context, std::move(slot), std::move(books), std::move(request)));
}

}  // namespace

Task<HttpResponse> GetExport(ApiContext& context, Call call) {
  HttpResponse response = co_await OpenExport(context, call);
  if (response.stream == nullptr) co_return response;
  const absl::StatusOr<NodeReport> report =
      co_await context.node.Ask(&AuditService::Report, std::vector<LogIndex>());
  if (!report.ok() || !report->archive.configured) co_return response;
  // An outage of the archive is better reported as a 503 than as a 200 that breaks off.
  const absl::Status begun = co_await static_cast<ExportStream&>(*response.stream).Prefetch();
  if (!begun.ok()) co_return ReadProblem(begun, ApiCode::kAccountNotFound, call.path);
  co_return response;
}

}  // namespace paxledger
