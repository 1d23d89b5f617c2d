#include "services/jobs/reconciliation_job.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/balance_proof.h"
#include "audit/reconcile/register_checks.h"
#include "audit/reconcile/register_update.h"
#include "audit/reconcile/retention.h"
#include "audit/reconcile/statement_lines.h"
#include "audit/reconcile/stored_rules.h"
#include "base/json/json_member.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/profiles/profile.h"
#include "services/jobs/statement_postings.h"

namespace paxledger {

namespace {

constexpr int kRivalsMax = 8;
constexpr size_t kFeeLookupsMax = 200;  // in one run

/// Those that neither the request nor the settings give.
audit::RunOptions DefaultOptions(const ReconciliationRequest& request, const audit::Worksheet& newest) {
  if (request.has_file)
    return {.days_apart_max = request.days_apart_max,
            .transit_days = request.transit_days,
            .tolerance = request.tolerance,
            .group_by = request.group_by};
  const audit::LastOptions& last = newest.state.claims.options;
  return {.is_strict = last.is_strict,
          .days_apart_max = last.days_apart,
          .transit_days = newest.state.transit_days,
          .tolerance = FormatDecimal(last.tolerance, AssetScale(request.asset).value_or(0)),
          .group_by = last.group_by};
}

absl::StatusOr<audit::ReconcileOptions> OptionsOf(const ReconciliationRequest& request,
                                                  const audit::Worksheet& newest, Clock& clock) {
  audit::RunOptions run = request.settings.options;
  run.FillFrom(DefaultOptions(request, newest));
  const std::string text = run.tolerance.value_or("");
  const absl::StatusOr<Uint128> tolerance =
      ParseDecimal(text.empty() ? "0" : text, AssetScale(request.asset).value_or(0));
  if (!tolerance.ok())
    return files::Question("the tolerance must be an amount of ", request.asset, ", not ",
                           files::Quoted(text));
  audit::ReconcileOptions options{*tolerance, static_cast<int64_t>(run.days_apart_max.value_or(0)),
                                  static_cast<int64_t>(run.transit_days.value_or(0)),
                                  run.group_by.value_or("")};
  if (request.from > LogTime{}) options.first_day = request.from.value / kDayUs;
  if (request.until > LogTime{}) options.last_day = request.until.value / kDayUs;
  options.today = clock.WallMicros() / kDayUs;
  options.is_opposite = request.has_file ? request.format.perspective == audit::Perspective::kOpposite
                                         : newest.state.is_opposite;
  options.is_alone = request.chain == audit::KeptReconciliations::Chain::kAlone;
  options.is_strict = run.is_strict.value_or(false);
  options.has_file = request.has_file;
  options.through =
      request.has_file || request.through.has_value() ? request.through : newest.state.claims.options.through;
  options.id = request.id;
  options.bank_accounts = request.settings.bank_accounts;
  options.rules = request.settings.rules;
  return options;
}

/// A shared mapping, or else a built-in one.
absl::StatusOr<files::Mapping> FindMapping(audit::Archive& archive, const std::string& name) {
  std::optional<absl::StatusOr<files::Mapping>> found;
  absl::Status walked = archive.Walk("mappings", [&](const audit::Card& card) {
    const absl::StatusOr<std::string> record = archive.Load(card);
    if (!record.ok()) found = record.status();
    if (JsonDocument json;
        record.ok() && json.Parse(*record).ok() && JsonMemberText(json.root(), "name") == name)
      found = files::Mapping::Parse(JsonMemberText(json.root(), "text"));
    return !found.has_value();
  });
  if (!walked.ok()) return walked;
  if (found.has_value()) return *std::move(found);
  const auto built_in =
      std::ranges::find(files::BuiltInProfiles(), files::Folded(name), &files::BuiltInProfile::name);
  if (built_in != files::BuiltInProfiles().end()) return files::Mapping::Parse(built_in->text);
  return files::Question(
      "the account's settings name the mapping ", files::Quoted(name),
      ", but no shared or built-in mapping has that name. Share it, or change the settings");
}

absl::StatusOr<audit::Worksheet> ReadStatement(ReconciliationRequest& request, audit::Archive& archive) {
  absl::StatusOr<audit::Worksheet> statement = audit::Worksheet();
  absl::StatusOr<files::Mapping> mapping = request.mapping.value_or(audit::MappingOf(request.format));
  if (request.has_file && !request.settings.mapping.empty()) {
    const absl::StatusOr<files::Mapping> given =
        std::exchange(mapping, FindMapping(archive, request.settings.mapping));
    for (const auto& [name, value] : given->values()) {
      if (absl::Status set = mapping.ok() ? mapping->Set(name, value) : mapping.status(); !set.ok())
        return set;
    }
  }
  if (!mapping.ok()) return mapping.status();
  if (request.has_file)
    statement = audit::ReadStatementLines(files::Spool(std::exchange(request.csv, {})), *std::move(mapping),
                                          request.asset, request.format.perspective);
  if (!statement.ok()) return statement;
  if (request.retention_s != 0) audit::MarkAsUpload({request.id}, &*statement);
  std::tie(statement->ledger, statement->account, statement->asset) =
      std::tie(request.account.ledger, request.account.id, request.asset);
  return statement;
}

/// Completes what depends on the stored register.
absl::Status PrepareRun(const ReconciliationRequest& request, const audit::Worksheet& newest,
                        audit::UploadCipher& cipher, audit::Worksheet* statement,
                        audit::ReconcileOptions* options) {
  statement->follows = newest.follows;
  if (!request.has_file) {
    if (!newest.state.exists)
      return files::Unreadable("no statement of this account has been reconciled yet");
    const std::string& zone = newest.state.claims.options.time_zone;
    statement->mapping = zone.empty() ? "" : "time-zone = " + zone;
    statement->first_day = INT32_MAX;
  }
  const auto names_account = [](const files::Claims& claims) { return !claims.account.empty(); };
  const bool has_account = std::ranges::any_of(statement->stated.statements, names_account);
  options->naming.hides = has_account && request.retention_s != 0 && !request.dry_run;
  if (!options->naming.hides &&
      std::ranges::none_of(newest.state.claims.accounts, &audit::KnownAccount::is_keyed))
    return absl::OkStatus();
  absl::StatusOr<std::string> key = cipher.KeyOfBankAccounts();
  options->naming.key = key.value_or("");
  return key.status();
}

/// For each fee that the worksheet suggests, how many of its ids are known to be declined.
std::map<std::string, uint64_t> SuggestedFees(const audit::Worksheet& sheet) {
  std::map<std::string, uint64_t> fees;
  for (const audit::LineGroup& group : sheet.groups) {
    if (!group.fee_account.empty())
      fees[audit::FeeTransferId(sheet.account, sheet.there, group.there)] = group.fees_declined;
  }
  return fees;
}

/// A decline stays with its id, so a fee that was suggested before and declined needs the next id. It gets that only once the decline is
/// recorded, so at most one of its ids is ever booked.
absl::Status SkipDeclinedFees(const std::map<std::string, uint64_t>& earlier, StatementPostings& postings,
                              audit::Worksheet* sheet) {
  size_t lookups = 0;
  for (audit::LineGroup& group : sheet->groups) {
    const auto fee = group.fee_account.empty()
                         ? earlier.end()
                         : earlier.find(audit::FeeTransferId(sheet->account, sheet->there, group.there));
    if (fee == earlier.end()) continue;
    for (group.fees_declined = fee->second; ++lookups <= kFeeLookupsMax; ++group.fees_declined) {
      const absl::StatusOr<bool> is_declined = postings.IsDeclined(
          group.fees_declined == 0 ? fee->first : files::Cat(fee->first, ".", group.fees_declined));
      if (!is_declined.ok()) return is_declined.status();
      if (!*is_declined) break;
    }
  }
  return absl::OkStatus();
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
  std::ranges::move(audit::OpenFindings(sheet, books.request.id), std::back_inserter(sheet.findings));
  books.checks = audit::ChecksOf(sheet);
  if (sheet.state.has_balances && (sheet.state.claims.options.shows_proof || !sheet.closing.empty()))
    books.proof = audit::ProveBalance(sheet);
  const std::vector<size_t> groups = audit::GroupsOf(sheet, &audit::LineGroup::there);
  const WideAmount unexplained = audit::UnexplainedDifference(sheet);
  for (size_t number = 0; number < groups.size(); ++number) {
    const audit::MoneyLine& line = sheet.there[number];
    const bool is_current = line.registered.kind != audit::RegisteredLine::Kind::kBalanceDifference ||
                            audit::SignedAmountOf(line) + unexplained == WideAmount();
    if (!line.is_payment() && groups[number] == audit::kInNoGroup && is_current)
      books.balance_items.push_back(number);
    if (sheet.state.exists && groups[number] != audit::kInNoGroup &&
        sheet.groups[groups[number]].kind == Kind::kOfEarlier)
      books.dropped.push_back(number);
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

SuggestedTransfer SuggestionFor(const ReconciledBooks& books, const audit::LineGroup& group) {
  const WideAmount missing =
      audit::SumOf(books.there.lines, group.there) - audit::SumOf(books.here, group.here);
  const std::string& account = books.request.account.id;
  SuggestedTransfer transfer{audit::FeeTransferId(account, books.there.lines, group.there), group.fee_account,
                             account, (missing.is_negative() ? WideAmount() - missing : missing).low,
                             books.there.lines[group.there.back()].day};
  if (group.fees_declined > 0) transfer.id += files::Cat(".", group.fees_declined);
  if (missing.is_negative()) std::swap(transfer.debit_account, transfer.credit_account);
  return transfer;
}

absl::StatusOr<ReconciledBooks> ReconcileBooks(LedgerService& service, Clock& clock,
                                               audit::UploadCipher& cipher, ReconciliationRequest request,
                                               audit::JobRun& run) {
  const uint64_t file = Checksum64(request.csv);
  audit::Archive archive(service, clock, run);
  audit::KeptReconciliations kept(archive, cipher);
  absl::StatusOr<audit::Worksheet> statement = ReadStatement(request, archive);
  if (!statement.ok()) return statement.status();
  const absl::StatusOr<uint64_t> replaced =
      request.replaces.empty() ? 0 : kept.FileOf(request.replaces, request.account);
  if (!replaced.ok()) return replaced.status();
  for (int attempt = 1;; ++attempt) {
    audit::KeptReconciliations::OfAccount stored(kept, request.account);
    absl::StatusOr<audit::Worksheet> newest = LoadRegister(request, stored);
    absl::StatusOr<audit::ReconcileOptions> options =
        newest.ok() ? OptionsOf(request, *newest, clock) : newest.status();
    if (absl::Status ready =
            options.ok() ? PrepareRun(request, *newest, cipher, &*statement, &*options) : options.status();
        !ready.ok())
      return ready;
    options->file = file;
    if (*replaced != 0) options->replaces = *replaced;
    StatementPostings postings(service, clock, run, *statement, options->group_by,
                               audit::TransferFieldsOf(options->rules));
    const std::map<std::string, uint64_t> fees = SuggestedFees(*newest);
    absl::StatusOr<audit::Worksheet> sheet =
        audit::ReconcileStatement(*statement, *options, *std::move(newest), stored, postings);
    if (absl::Status done = sheet.ok() ? SkipDeclinedFees(fees, postings, &*sheet) : sheet.status();
        !done.ok())
      return done;
    if (request.retention_s != 0)
      sheet->uploads[sheet->own_upload - 1].expires_at_us =
          clock.WallMicros() + static_cast<int64_t>(request.retention_s) * 1'000'000;
    audit::Worksheet shown = *sheet;
    if (absl::Status decided = kept.AddDecisions(&shown); !decided.ok()) return decided;
    ReconciledBooks books = BooksOf(request.dry_run ? "" : request.id, std::move(shown));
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
