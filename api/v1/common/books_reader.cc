#include "api/v1/common/books_reader.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "api/middleware/overload/background.h"
#include "txn/index/index_head.h"
#include "txn/shard/archive/history_block.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr int kAttemptsMax = 4;
constexpr size_t kAccountsPerPage = 256;  // each with its metadata
constexpr size_t kItemsBesidePayments = 64;
constexpr size_t kArchivedLinesMin = 8;

Deadline NextDeadline(ApiContext& context) { return context.node.DefaultDeadline(); }

bool MayTryAgain(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsDeadlineExceeded(status) || absl::IsResourceExhausted(status);
}

}  // namespace

Task<absl::StatusOr<LogTime>> BooksReader::Close(ApiContext& context, std::string ledger, LogTime at,
                                                 Deadline deadline) {
  absl::StatusOr<TrialBalance> closed =
      co_await context.node.Ask(&HistoryService::ReadMoment, std::move(ledger),
                                at == LogTime{} ? std::nullopt : std::optional(at), deadline);
  if (!closed.ok()) co_return closed.status();
  co_return closed->at;
}

Task<bool> BooksReader::GiveWay() {
  BackgroundPace* pace = context_.background;
  const int64_t rest_us =
      pace == nullptr ? 0 : pace->RestAfter(context_.clock.MonotonicMicros() - rested_us_);
  if (rest_us > 0) {
    Answer<bool> woken(context_.queue);
    pace->WakeAfter(rest_us, woken.Callback());
    co_await woken;  // where the server stops, the read that follows says so
  }
  rested_us_ = context_.clock.MonotonicMicros();
  co_return rest_us > 0;
}

Task<absl::StatusOr<AccountPage>> BooksReader::ReadAccounts(std::string after) {
  const bool rested = co_await GiveWay();
  const size_t limit = rested ? kItemsBesidePayments : kAccountsPerPage;
  for (int attempt = 1;; ++attempt) {
    absl::StatusOr<AccountPage> page =
        co_await context_.node.Ask(&AccountService::ListAccounts, ledger_, "", after, limit,
                                   ReadMode::kSnapshot, NextDeadline(context_));
    if (page.ok() || attempt == kAttemptsMax || !MayTryAgain(page.status())) co_return page;
  }
}

Task<absl::StatusOr<StatementPage>> BooksReader::ReadLines(std::string account, LogTime from,
                                                           std::optional<LineKey> after) {
  StatementRequest request;
  request.account = {ledger_, std::move(account)};
  request.from = from;
  request.until = at_;
  request.after = std::move(after);
  request.limit = limits::kPageItemsMax;
  absl::StatusOr<StatementPage> page = co_await Read(std::move(request));
  co_return page;
}

Task<absl::StatusOr<audit::PostedSums>> BooksReader::ReadSums(std::string account, LogTime until) {
  StatementRequest request;
  request.account = {ledger_, std::move(account)};
  request.until = until;
  request.order = LineOrder::kNewestFirst;
  absl::StatusOr<StatementPage> page = co_await Read(std::move(request));
  if (!page.ok()) co_return page.status();
  if (page->lines.empty()) co_return audit::PostedSums{};
  const LedgerLine& last = page->lines.front().line;
  co_return audit::PostedSums{last.debits_after, last.credits_after};
}

Task<absl::StatusOr<std::vector<TransferRead>>> BooksReader::ReadTransactions(std::vector<LedgerKey> keys) {
  co_await GiveWay();
  for (int attempt = 1;; ++attempt) {
    absl::StatusOr<std::vector<TransferRead>> reads =
        co_await context_.node.Ask(&HistoryService::ReadTransactions, keys, NextDeadline(context_));
    if (reads.ok() || attempt == kAttemptsMax || !MayTryAgain(reads.status())) co_return reads;
  }
}

Task<absl::StatusOr<DaysPage>> BooksReader::ReadDays(DaysRequest request) {
  const bool rested = co_await GiveWay();
  request.ledger = ledger_;
  request.cut = std::max(at_, LogTime{1});
  request.edition = EditionOf(IndexKind::kDays, rules_);
  request.limit = rested ? kItemsBesidePayments : kAccountsPerPage;
  for (int attempt = 1;; ++attempt) {
    absl::StatusOr<DaysPage> page =
        co_await context_.node.Ask(&AccountingService::ReadDays, request, NextDeadline(context_));
    if (page.ok() || attempt == kAttemptsMax || !MayTryAgain(page.status())) co_return page;
  }
}

Task<absl::StatusOr<DayLinesPage>> BooksReader::ReadDayLines(DayLinesRequest request) {
  const bool rested = co_await GiveWay();
  request.ledger = ledger_;
  request.cut = std::max(at_, LogTime{1});
  request.edition = EditionOf(IndexKind::kDays, rules_);
  request.limit = rested ? kItemsBesidePayments : limits::kPageItemsMax;
  request.only_lines = true;
  for (int attempt = 1;; ++attempt) {
    request.limit = std::min(request.limit, lines_max_);
    absl::StatusOr<DayLinesPage> page =
        co_await context_.node.Ask(&AccountingService::ReadDayLines, request, NextDeadline(context_));
    AdaptPageSize(page.status());
    if (page.ok() || attempt == kAttemptsMax || !MayTryAgain(page.status())) co_return page;
  }
}

// Each archived line can cost a request to the store, so a full page may never fit in one deadline.
void BooksReader::AdaptPageSize(const absl::Status& read) {
  if (IsArchiveUnavailable(read) || absl::IsDeadlineExceeded(read))
    lines_max_ = std::max(std::min(lines_max_, limits::kPageItemsMax) / 8, kArchivedLinesMin);
}

Task<absl::StatusOr<StatementPage>> BooksReader::Read(StatementRequest request) {
  const bool rested = co_await GiveWay();
  if (rested) request.limit = std::min(request.limit, kItemsBesidePayments);
  ReadMode mode = ReadMode::kLocal;
  for (int attempt = 1;; ++attempt) {
    request.limit = std::min(request.limit, lines_max_);
    absl::StatusOr<StatementPage> page = co_await context_.node.Ask(&HistoryService::ReadStatement, request,
                                                                    mode, at_, NextDeadline(context_));
    AdaptPageSize(page.status());
    // A replica may have passed the moment and still hold something in doubt that was begun before it.
    const bool whole = page.ok() && page->closed_until >= request.until;
    if (whole || (!page.ok() && !MayTryAgain(page.status()))) co_return page;
    if (attempt == kAttemptsMax)
      co_return page.ok()
          ? absl::UnavailableError("the outcome of a transaction in the requested period is still unknown")
          : page.status();
    mode = ReadMode::kStrong;
  }
}

}  // namespace paxledger
