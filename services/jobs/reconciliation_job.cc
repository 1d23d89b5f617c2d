#include "services/jobs/reconciliation_job.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_update.h"
#include "audit/reconcile/retention.h"
#include "audit/reconcile/statement_lines.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "services/jobs/statement_postings.h"

namespace paxledger {

namespace {

constexpr int kRivalsMax = 8;

absl::StatusOr<audit::ReconcileOptions> OptionsOf(const ReconciliationRequest& request, Clock& clock) {
  const absl::StatusOr<Uint128> tolerance = ParseDecimal(request.tolerance.empty() ? "0" : request.tolerance,
                                                         AssetScale(request.asset).value_or(0));
  if (!tolerance.ok())
    return files::Question("the tolerance must be an amount of ", request.asset, ", not ",
                           files::Quoted(request.tolerance));
  audit::ReconcileOptions options{*tolerance, static_cast<int64_t>(request.days_apart_max),
                                  static_cast<int64_t>(request.transit_days), request.group_by};
  if (request.from > LogTime{}) options.first_day = request.from.value / kDayUs;
  if (request.until > LogTime{}) options.last_day = request.until.value / kDayUs;
  options.today = clock.WallMicros() / kDayUs;
  options.file = Checksum64(request.csv);
  options.is_opposite = request.format.perspective == audit::Perspective::kOpposite;
  options.is_alone = request.chain == audit::KeptReconciliations::Chain::kAlone;
  return options;
}

/// Returns an empty worksheet if the register starts here.
absl::StatusOr<audit::Worksheet> LoadRegister(const ReconciliationRequest& request,
                                              audit::KeptReconciliations::OfAccount& stored) {
  absl::StatusOr<audit::Worksheet> newest =
      request.chain == audit::KeptReconciliations::Chain::kAlone ? audit::Worksheet() : stored.LoadNewest();
  if (!newest.ok()) return newest;
  // A sandbox that was emptied has a new account under the old name.
  if (newest->state.exists && newest->state.ledger.opened_at_us != request.opened_at.value)
    newest = audit::Worksheet();
  if (!newest->state.exists) newest->state.first_entry = stored.size() + 1;
  newest->state.ledger.opened_at_us = request.opened_at.value;
  return newest;
}

}  // namespace

size_t ReconciledBooks::open_items() const {
  return result.differing.size() + result.missing_here.size() + result.missing_there.size() +
         sheet.findings.size() +
         static_cast<size_t>(std::ranges::count(sheet.groups, false, &audit::LineGroup::settled));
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
  const auto is_in_transit = [&sheet](size_t line) { return sheet.IsInTransit(sheet.here[line]); };
  std::ranges::copy_if(books.result.missing_there, std::back_inserter(books.in_transit), is_in_transit);
  std::erase_if(books.result.missing_there, is_in_transit);
  std::ranges::move(audit::BalanceFindings(sheet), std::back_inserter(sheet.findings));
  if (sheet.state.has_balances && !sheet.closing.empty()) books.proof = audit::ProveBalance(sheet);
  const std::vector<size_t> groups = audit::GroupsOf(sheet, &audit::LineGroup::there);
  const WideAmount unexplained = audit::UnexplainedDifference(sheet);
  for (size_t number = 0; number < groups.size(); ++number) {
    const audit::MoneyLine& line = sheet.there[number];
    const bool is_current = line.registered.kind == audit::RegisteredLine::Kind::kMissingStatement ||
                            audit::SignedAmountOf(line) + unexplained == WideAmount();
    if (!line.is_payment() && groups[number] == audit::kInNoGroup && is_current)
      books.balance_items.push_back(number);
  }
  books.here = std::exchange(sheet.here, {});
  books.there.lines = std::exchange(sheet.there, {});
  for (const audit::MoneyLine& line : books.here) books.transfer_ids.push_back(line.id);
  for (const audit::MoneyLine& line : books.there.lines) books.there.line_in_file.push_back(line.line);
  std::erase_if(sheet.groups, [](const audit::LineGroup& group) {
    if (group.is_hidden) return true;
    return group.kind == Kind::kMatched ? group.here.size() == 1 && group.there.size() == 1
                                        : group.kind == Kind::kDiffering || group.kind == Kind::kOfEarlier;
  });
  books.sheet = std::move(sheet);
  return books;
}

absl::StatusOr<ReconciledBooks> ReconcileBooks(LedgerService& service, Clock& clock,
                                               audit::UploadCipher& cipher, ReconciliationRequest request,
                                               audit::JobRun& run) {
  const absl::StatusOr<audit::ReconcileOptions> options = OptionsOf(request, clock);
  if (!options.ok()) return options.status();
  absl::StatusOr<audit::Worksheet> statement = audit::ReadStatementLines(
      files::Spool(std::exchange(request.csv, {})),
      request.mapping.value_or(audit::MappingOf(request.format)), request.asset, request.format.perspective);
  if (!statement.ok()) return statement.status();
  if (request.retention_s != 0) audit::MarkAsUpload({request.id}, &*statement);
  statement->ledger = request.account.ledger;
  statement->account = request.account.id;
  audit::Archive archive(service, clock, run);
  audit::KeptReconciliations kept(archive, cipher);
  for (int attempt = 1;; ++attempt) {
    audit::KeptReconciliations::OfAccount stored(kept, request.account);
    absl::StatusOr<audit::Worksheet> newest = LoadRegister(request, stored);
    if (!newest.ok()) return newest.status();
    statement->follows = newest->follows;
    StatementPostings postings(service, clock, run, *statement, request.group_by);
    absl::StatusOr<audit::Worksheet> sheet =
        audit::ReconcileStatement(*statement, *options, *std::move(newest), stored, postings);
    if (!sheet.ok()) return sheet.status();
    if (request.retention_s != 0)
      sheet->uploads[sheet->own_upload - 1].expires_at_us =
          clock.WallMicros() + static_cast<int64_t>(request.retention_s) * 1'000'000;
    audit::Worksheet shown = *sheet;
    if (absl::Status decided = kept.AddDecisions(&shown); !decided.ok()) return decided;
    ReconciledBooks books = BooksOf(request.id, std::move(shown));
    books.request = request;
    if (request.id.empty() || request.dry_run) return books;
    audit::KeptJob job{{}, request.digest, {}, books.open_items()};
    job.job.id = request.id;
    job.job.created_at_us = request.created_at_us;
    absl::Status saved =
        kept.Keep(job, request.who, *sheet, options->is_alone ? std::nullopt : std::optional(stored.size()));
    if (saved.ok()) return books;
    if (!absl::IsAborted(saved) || attempt == kRivalsMax) return saved;
  }
}

}  // namespace paxledger
