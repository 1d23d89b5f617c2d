#include "services/jobs/statement_postings.h"

#include <map>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/reconcile/statement_lines.h"
#include "base/json/json_document.h"
#include "base/level.h"
#include "cluster/settings.h"
#include "files/cells/zone.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr int kAttemptsMax = 4;
constexpr uint64_t kWhole = 1000;  // progress is in thousandths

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

/// The strings and numbers of a JSON object.
std::map<std::string, std::string> ScalarFields(const std::string& metadata) {
  std::map<std::string, std::string> fields;
  JsonDocument json;
  if (metadata.empty() || !json.Parse(metadata).ok() || !json.root().is_object()) return fields;
  for (auto member = json.root().begin(); member != json.root().end(); ++member) {
    const std::string_view name = (*member).text();
    if (const JsonValue value = *++member; value.is_string() || value.is_number())
      fields.emplace(name, value.text());
  }
  return fields;
}

}  // namespace

StatementPostings::StatementPostings(LedgerService& service, Clock& clock, audit::JobRun& run,
                                     const audit::Worksheet& statement, std::string group_by,
                                     std::vector<std::string> fields)
    : service_(service),
      clock_(clock),
      run_(run),
      account_{statement.ledger, statement.account},
      group_by_(std::move(group_by)),
      fields_(std::move(fields)) {
  // Where each row names its own zone, the ledger's days are those of UTC.
  const files::Mapping mapping = files::Mapping::Parse(statement.mapping).value_or(files::Mapping());
  zone_ = files::LoadZone(mapping.Get("time-zone")).value_or(absl::UTCTimeZone());
}

absl::StatusOr<StatementPostings::End> StatementPostings::FindEnd() {
  if (end_.has_value()) return *end_;
  const absl::StatusOr<Calendar> calendar = ReadLedgerCalendar(service_, clock_, account_.ledger, run_);
  if (!calendar.ok()) return calendar.status();
  calendar_ = *calendar;
  StatementRequest request;
  request.account = account_;
  request.order = LineOrder::kNewestFirst;
  const absl::StatusOr<StatementPage> page = ReadPage(service_, clock_, request, run_);
  if (!page.ok()) return page.status();
  if (page->lines.empty()) return end_.emplace();
  const LedgerLine& last = page->lines.front().line;
  return end_.emplace(End{last.debits_after, last.credits_after, last.key.committed_at.value});
}

absl::StatusOr<std::string> StatementPostings::DescribeReading() {
  if (const absl::StatusOr<End> end = FindEnd(); !end.ok()) return end.status();
  return absl::StrCat(calendar_.zone, " ", calendar_.ends_minute, " ", zone_.name(), " ", group_by_);
}

absl::StatusOr<bool> StatementPostings::IsDeclined(const std::string& id) {
  const Deadline deadline{clock_.MonotonicMicros() + limits::kRequestTimeoutDefaultUs};
  const std::optional<absl::StatusOr<TransferRead>> read = run_.Await<absl::StatusOr<TransferRead>>(
      [&](auto done) { service_.ReadTransaction({account_.ledger, id}, "", deadline, std::move(done)); });
  if (!read.has_value()) return absl::CancelledError("the server is shutting down");
  if (read->ok())
    return (*read)->result.state == TransactionState::kRefused ||
           (*read)->result.state == TransactionState::kCancelled;
  if (absl::IsNotFound(read->status())) return false;
  return read->status();
}

audit::MoneyLine StatementPostings::ToMoneyLine(const StatementLine& line) const {
  audit::MoneyLine made{line.reference.empty() ? line.original->reference : line.reference,
                        line.line.side == Side::kDebit ? audit::Flow::kDebit : audit::Flow::kCredit,
                        line.line.amount, BusinessDay(line, calendar_, zone_), line.transfer_id};
  if (made.reference.empty()) made.reference = made.id;
  made.registered.committed_at_us = line.line.key.committed_at.value;
  std::map<std::string, std::string> fields = ScalarFields(line.metadata);
  // A refund is in a later payout than its payment, but a capture is the payment itself.
  if (line.type == TransferType::kCapture) fields.merge(ScalarFields(line.original->metadata));
  for (const std::string& name : fields_) {
    const auto found = name == "code" ? fields.end() : fields.find(name.substr(name.find('.') + 1));
    const std::string& code = line.code.empty() ? line.original->code : line.code;
    if (name == "code" ? !code.empty() : found != fields.end())
      made.registered.fields.emplace_back(name, name == "code" ? code : found->second);
  }
  if (fields.empty()) return made;
  made.bank_id = fields["bank_id"];
  made.registered.import_key = audit::ImportKeyOf(made.day, fields["text"], fields["counterparty"]);
  if (!group_by_.empty()) made.batch_id = fields[group_by_];
  return made;
}

absl::StatusOr<StatementPostings::End> StatementPostings::Read(
    int64_t from_us, absl::FunctionRef<absl::Status(audit::MoneyLine)> visit) {
  absl::StatusOr<End> end = FindEnd();
  if (!end.ok() || from_us > end->at_us) return end;
  StatementRequest request{account_,
                           LogTime{from_us},
                           LogTime{end->at_us},
                           LineOrder::kOldestFirst,
                           std::nullopt,
                           limits::kPageItemsMax,
                           true};
  for (;;) {
    const absl::StatusOr<StatementPage> page = ReadPage(service_, clock_, request, run_);
    if (!page.ok()) return page.status();
    for (const StatementLine& line : page->lines) {
      if (absl::Status taken = visit(ToMoneyLine(line)); !taken.ok()) return taken;
    }
    if (!page->has_more || page->lines.empty()) return end;
    const LineKey& last = request.after.emplace(page->lines.back().line.key);
    const auto passed = static_cast<Uint128>(last.committed_at.value - from_us);
    run_.Progress(static_cast<uint64_t>(passed * kWhole / static_cast<Uint128>(end->at_us + 1 - from_us)),
                  kWhole);
  }
}

}  // namespace paxledger
