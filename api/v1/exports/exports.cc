#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/books_reader.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/exports/export_statement.h"
#include "api/v1/exports/export_stream.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

struct ExportQuery {
  std::optional<audit::JournalFormat> journal;  // nullopt: camt.053
  std::string account;                          // empty: all
  LogTime from;
  LogTime until;  // 0: now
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
  } else if (name != "camt.053") {
    query->errors.push_back(WrongParameter("format", "must be hledger, ledger, beancount or camt.053"));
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

}  // namespace

Task<HttpResponse> GetExport(ApiContext& context, Call call) {
  ExportQuery query = ReadExportQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  const FieldError in_future =
      query.until == LogTime{}
          ? WrongParameter("from", "is later than the end of the export")
          : WrongParameter("until", "is in the future: omit it to export everything up to now");
  const LogTime latest = std::max(query.from, query.until);
  std::optional<HttpResponse> early = co_await AwaitTime(context, call, latest, in_future);
  if (early.has_value()) co_return *std::move(early);
  Slots::Slot slot = context.exports.Take();
  if (slot == nullptr)
    co_return ProblemAt(ApiCode::kOverloaded, call.path,
                        "too many exports are running: retry this one later");
  absl::StatusOr<LogTime> at = co_await BooksReader::Close(context, call.ledger, query.until, call.deadline);
  // The clocks of the shards may trail the one that `from` was taken of.
  if (at.ok() && *at < query.from)
    at = co_await BooksReader::Close(context, call.ledger, query.from, call.deadline);
  if (!at.ok()) co_return ProblemOfReadAt(at.status(), ApiCode::kLedgerNotFound, call, in_future);
  BooksReader books(context, call.ledger, *at);
  std::optional<AccountRow> account;
  if (!query.account.empty()) {
    const LedgerKey key{call.ledger, query.account};
    absl::StatusOr<AccountRead> read =
        co_await context.node.Ask(&LedgerService::ReadAccount, key, ReadMode::kSnapshot, *at, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
    if (!read->account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
    account = AccountRow{key, *read->account};
  }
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

}  // namespace paxledger
