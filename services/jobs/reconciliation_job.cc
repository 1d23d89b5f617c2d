#include "services/jobs/reconciliation_job.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/limits.h"
#include "audit/reconcile/matching.h"
#include "audit/reconcile/retention.h"
#include "audit/reconcile/statement_lines.h"
#include "base/level.h"
#include "cluster/settings.h"
#include "files/cells/zone.h"
#include "replication/core/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr int kAttemptsMax = 4;
constexpr int64_t kDatedAheadDays =
    31;                            // a transfer that was committed longer before the period is not looked for
constexpr uint64_t kWhole = 1000;  // progress is told in thousandths of the period

int64_t DayOf(LogTime at) { return at.value / kDayUs; }

absl::StatusOr<StatementPage> ReadPage(LedgerService& service, Clock& clock, const StatementRequest& request,
                                       audit::JobRun& run) {
  for (int attempt = 1;; ++attempt) {
    const Deadline deadline{clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
    std::optional<absl::StatusOr<StatementPage>> page =
        run.Await<absl::StatusOr<StatementPage>>([&](auto done) {
          service.ReadStatement(request, ReadMode::kStrong, LogTime{}, deadline, std::move(done));
        });
    if (!page.has_value()) return absl::CancelledError("the server is shutting down");
    const bool passing = absl::IsUnavailable(page->status()) || absl::IsDeadlineExceeded(page->status());
    if (!passing || attempt == kAttemptsMax) return *std::move(page);
  }
}

absl::StatusOr<Calendar> ReadLedgerCalendar(LedgerService& service, Clock& clock, const std::string& ledger,
                                            audit::JobRun& run) {
  const std::shared_ptr<const FleetView> fleet = service.fleet();
  if (fleet != nullptr && !IsActive(Feature::kCorrections, fleet->directory.level)) return Calendar{};
  for (int attempt = 1;; ++attempt) {
    const Deadline deadline{clock.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
    const std::optional<absl::StatusOr<LedgerRules>> rules = run.Await<absl::StatusOr<LedgerRules>>(
        [&](auto done) { service.ChangeRules({ledger}, deadline, std::move(done)); });
    if (!rules.has_value()) return absl::CancelledError("the server is shutting down");
    if (rules->ok()) return (*rules)->calendar;
    if (attempt == kAttemptsMax) return rules->status();
  }
}

/// A ledger without a calendar of its own goes by the statement's zone. Midnight in UTC then stands for a day without a time.
int64_t BusinessDay(const StatementLine& line, const Calendar& calendar, const absl::TimeZone& zone) {
  if (line.effective_on.has_value()) return line.effective_on->value;
  const int64_t at_us = line.effective_at_us != 0 ? line.effective_at_us : line.line.key.committed_at.value;
  if (!calendar.shifts.empty()) return calendar.DateOf(LogTime{at_us}).value;
  return at_us % kDayUs == 0 ? at_us / kDayUs
                             : absl::ToCivilDay(absl::FromUnixMicros(at_us), zone) - absl::CivilDay();
}

/// Which of the account's lines are wanted, by their business days.
struct Wanted {
  int64_t first_day = 0, last_day = 0;
  // And what was dated back into earlier statements since they were reconciled.
  int64_t since_day = 0, since_us = INT64_MAX;
};

// The days may be those of the statement's zone, which no index knows, so all that was committed since is read.
absl::Status ReadBooks(LedgerService& service, Clock& clock, const Wanted& wanted, audit::JobRun& run,
                       audit::Worksheet* sheet) {
  StatementRequest request;
  request.account = {sheet->ledger, sheet->account};
  request.from =
      LogTime{std::clamp<int64_t>((wanted.first_day - kDatedAheadDays) * kDayUs, 0, wanted.since_us)};
  request.limit = limits::kPageItemsMax;
  const std::string zone_name(
      files::Mapping::Parse(sheet->mapping).value_or(files::Mapping()).Get("time-zone"));
  // Where each row names its own zone, the ledger's days are those of UTC.
  const absl::TimeZone zone = files::LoadZone(zone_name).value_or(absl::UTCTimeZone());
  const absl::StatusOr<Calendar> calendar = ReadLedgerCalendar(service, clock, sheet->ledger, run);
  if (!calendar.ok()) return calendar.status();
  const int64_t soon_us = clock.WallMicros() + limits::kClockSkewMaxUs;
  std::optional<int64_t> end_us;
  for (bool more = true; more;) {
    absl::StatusOr<StatementPage> page = ReadPage(service, clock, request, run);
    if (!page.ok()) return page.status();
    // The time of the account's shard may be ahead of the wall clock.
    end_us = end_us.value_or(std::max(soon_us, page->closed_until.value));
    for (StatementLine& line : page->lines) {
      const LogTime at = line.line.key.committed_at;
      if (at.value > *end_us) return absl::OkStatus();
      sheet->read_at_us = std::max(sheet->read_at_us, at.value);
      const int64_t day = BusinessDay(line, *calendar, zone);
      if (day > wanted.last_day || day < (at.value > wanted.since_us ? wanted.since_day : wanted.first_day))
        continue;
      const audit::Flow flow = line.line.side == Side::kDebit ? audit::Flow::kDebit : audit::Flow::kCredit;
      if (line.reference.empty()) line.reference = line.original->reference;
      sheet->here.push_back({line.reference.empty() ? line.transfer_id : std::move(line.reference), flow,
                             line.line.amount, day, line.transfer_id});
    }
    if (sheet->here.size() > limits::kReconciliationRowsMax * (sheet->follows.empty() ? 1 : 2)) {
      return absl::FailedPreconditionError(absl::StrCat(
          "the account has more than ", limits::kReconciliationRowsMax,
          " lines in the period. Choose a shorter period",
          sheet->follows.empty() ? "" : ", or reconcile this statement on its own (alone=true)"));
    }
    more = page->has_more && !page->lines.empty();
    if (!more) break;
    request.after = std::move(page->lines.back().line.key);
    const auto passed = static_cast<Uint128>(request.after->committed_at.value - request.from.value);
    run.Progress(
        static_cast<uint64_t>(passed * kWhole / static_cast<Uint128>(*end_us + 1 - request.from.value)),
        kWhole);
  }
  return absl::OkStatus();
}

absl::Status AddOurSide(LedgerService& service, Clock& clock, int64_t apart, audit::KeptReconciliations& kept,
                        audit::JobRun& run, audit::Worksheet* sheet) {
  Wanted wanted{sheet->first_day - apart, sheet->last_day + apart};
  for (const audit::MoneyLine& line : sheet->there) {
    wanted.first_day = std::min(wanted.first_day, line.value_day - apart);
    wanted.last_day = std::max(wanted.last_day, line.value_day + apart);
  }
  sheet->since_day = sheet->first_day;
  if (sheet->follows.empty()) return ReadBooks(service, clock, wanted, run, sheet);
  const absl::StatusOr<audit::Worksheet> before = kept.Load(sheet->follows);
  if (!before.ok()) return before.status();
  sheet->since_day = before->since_day;
  sheet->read_at_us = before->read_at_us;
  absl::Status read = ReadBooks(
      service, clock, {before->first_day, wanted.last_day, before->since_day - apart, before->read_at_us},
      run, sheet);
  audit::CarryOver(*before, sheet);
  if (std::max(sheet->here.size(), sheet->there.size()) > 2 * limits::kReconciliationRowsMax)
    return absl::FailedPreconditionError(
        "earlier statements left too many lines open. Resolve them, or reconcile this statement on its own "
        "(alone=true)");
  return read;
}

}  // namespace

bool ReconciledBooks::explained() const {
  return result.differing.empty() && result.missing_here.empty() && result.missing_there.empty() &&
         sheet.findings.empty() && std::ranges::all_of(sheet.groups, &audit::LineGroup::settled);
}

ReconciledBooks BooksOf(std::string id, audit::Worksheet sheet) {
  using Kind = audit::LineGroup::Kind;
  ReconciledBooks books;
  books.request.id = std::move(id);
  books.request.account = {sheet.ledger, sheet.account};
  books.request.asset = sheet.asset;
  books.first_day = sheet.first_day;
  books.last_day = sheet.last_day;
  books.result = sheet.Summary();
  books.here = std::exchange(sheet.here, {});
  books.there.lines = std::exchange(sheet.there, {});
  for (const audit::MoneyLine& line : books.here) books.transfer_ids.push_back(line.id);
  for (const audit::MoneyLine& line : books.there.lines) books.there.line_in_file.push_back(line.line);
  std::erase_if(sheet.groups, [](const audit::LineGroup& group) {
    return group.kind == Kind::kMatched ? group.here.size() == group.there.size()
                                        : group.kind == Kind::kDiffering || group.kind == Kind::kOfEarlier;
  });
  books.sheet = std::move(sheet);
  return books;
}

absl::StatusOr<ReconciledBooks> ReconcileBooks(LedgerService& service, Clock& clock,
                                               audit::UploadCipher& cipher, ReconciliationRequest request,
                                               audit::JobRun& run) {
  using Chain = audit::KeptReconciliations::Chain;
  absl::StatusOr<audit::Worksheet> sheet = audit::ReadStatementLines(
      files::Spool(std::exchange(request.csv, {})),
      request.mapping.value_or(audit::MappingOf(request.format)), request.asset, request.format.perspective);
  if (!sheet.ok()) return sheet.status();
  if (request.retention_s != 0) audit::MarkAsUpload({request.id}, &*sheet);
  sheet->ledger = request.account.ledger;
  sheet->account = request.account.id;
  if (sheet->first_day > sheet->last_day) {
    sheet->first_day = 0;
    sheet->last_day = clock.WallMicros() / kDayUs;
    request.chain = Chain::kAlone;
  }
  if (request.from > LogTime{}) sheet->first_day = DayOf(request.from);
  if (request.until > LogTime{}) sheet->last_day = DayOf(request.until);
  audit::Archive archive(service, clock, run);
  audit::KeptReconciliations kept(archive, cipher);
  absl::Status status = request.chain == Chain::kJoins ? kept.FindBefore(&*sheet) : absl::OkStatus();
  const auto apart = static_cast<int64_t>(request.days_apart_max);
  if (status.ok()) status = AddOurSide(service, clock, apart, kept, run, &*sheet);
  if (!status.ok()) return status;
  audit::Match(apart, &*sheet);
  if (request.chain == Chain::kJoins) status = kept.CheckNext(&*sheet);
  if (request.retention_s != 0) {
    sheet->uploads[sheet->own_upload - 1].expires_at_us =
        clock.WallMicros() + static_cast<int64_t>(request.retention_s) * 1'000'000;
  }
  audit::KeptJob job{{}, request.digest};
  job.job.id = request.id;
  job.job.created_at_us = request.created_at_us;
  if (!status.ok()) return status;
  // Storing is the last step that can fail, so that a failed job has stored nothing.
  const absl::StatusOr<std::vector<audit::LineDecision>> decisions = kept.FindDecisions(*sheet);
  if (!decisions.ok()) return decisions.status();
  if (!request.id.empty()) status = kept.Keep(job, request.who, *sheet, request.chain);
  if (!status.ok()) return status;
  if (!decisions->empty()) audit::ApplyDecisions(*decisions, &*sheet);
  ReconciledBooks books = BooksOf(request.id, *std::move(sheet));
  books.request = std::move(request);
  return books;
}

}  // namespace paxledger
