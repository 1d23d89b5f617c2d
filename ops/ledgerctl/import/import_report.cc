#include "ops/ledgerctl/import/import_report.h"

#include <algorithm>
#include <map>
#include <string_view>

#include "absl/strings/str_format.h"
#include "base/limits.h"
#include "base/text/csv.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/payments/posting.h"
#include "files/rows/reader.h"
#include "files/rows/rejects.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

using enum RowOutcome::Kind;
constexpr uint64_t kKeptOfAKind = 250, kToldOfAKind = 10, kRowsPreviewed = 5;
constexpr size_t kAccountsPreviewed = 20;

std::string_view NameOf(RowOutcome::Kind kind) {
  constexpr std::string_view kNames[] = {"accepted", "already_there", "skipped",
                                         "refused",  "in_doubt",      "unknown"};
  return kNames[static_cast<size_t>(kind)];
}

void TellTable(const TextTable& table) {
  const std::string text = table.Render();
  for (std::string_view line : files::Split(text, "\n")) Complain("  %s\n", line);
}

}  // namespace

ImportReport::ImportReport(const files::File& file, std::string rejects_path, std::string report_path)
    : file_(file),
      rejects_path_(std::move(rejects_path)),
      report_path_(std::move(report_path)),
      rejects_(file.table.spool().Another()),
      report_(rejects_.Another()) {
  rejects_.Append(files::RejectsHeader(file));
  report_.Append("row,line,id,outcome,code,why\r\n");
}

void ImportReport::Reject(const files::Payment& payment, const RowOutcome& outcome) {
  files::Reject reject = files::RejectOf(
      file_, payment, outcome.of_fee ? files::Part::kFee : files::Part::kPayment, outcome.code, outcome.why);
  std::string& refused = outcome.of_fee ? reject.next_fee_id : reject.next_id;
  if (outcome.id_spent) refused = files::AgainId(refused);
  rejects_.Append(files::RejectLine(file_, reject));
}

void ImportReport::Add(const files::Payment& payment, const RowOutcome& outcome) {
  ++result_.rows;
  result_.accepted += outcome.kind <= kAlreadyThere;
  result_.replayed += outcome.replayed;
  result_.failed += outcome.kind == kUnknown;
  if (outcome.kind == kRefused) ++result_.refused[outcome.code];
  if (++counts_[static_cast<size_t>(outcome.kind)] <= kKeptOfAKind && outcome.kind >= kSkipped)
    first_.emplace_back(payment, outcome);
  if (outcome.kind >= kRefused && !rejects_path_.empty()) Reject(payment, outcome);
  if (report_path_.empty()) return;
  std::string line = files::Cat(payment.number, ",", payment.line);
  for (std::string_view cell :
       std::array<std::string_view, 4>{payment.id, NameOf(outcome.kind), outcome.code, outcome.why})
    AppendCsvField(&line.append(","), cell);
  report_.Append(line + "\r\n");
}

absl::Status ImportReport::Write() const {
  absl::Status status;
  if (!rejects_path_.empty()) status.Update(WriteSpool(rejects_path_, rejects_));
  if (!report_path_.empty()) status.Update(WriteSpool(report_path_, report_));
  return status;
}

void ImportReport::AddTo(JsonFields& to) const {
  to.Number("rows", result_.rows)
      .Number("accepted", result_.accepted)
      .Number("refused", result_.refused_total());
  {
    JsonFields refused(to.Value("refused_by_code"));
    for (const auto& [code, count] : result_.refused) refused.Number(code, count);
  }
  to.Number("failed", result_.failed).Number("replayed", result_.replayed).Number("retried", result_.retried);
  to.Number("accounts_opened", result_.accounts_opened)
      .Number("accounts_existing", result_.accounts_existing)
      .Number("funded", result_.funded);
  to.Json("seconds", absl::StrFormat("%.3f", result_.seconds));
  for (RowOutcome::Kind kind : {kAlreadyThere, kSkipped, kInDoubt}) to.Number(NameOf(kind), count(kind));
  to.Text("file", file_.name)
      .Text("mapping", file_.mapping.Text())
      .TextList("reading", files::Describe(file_));
  to.List("not_posted", first_, [](const auto& row, std::string* out) {
    const auto& [payment, outcome] = row;
    JsonFields(out)
        .Number("row", payment.number)
        .Number("line", payment.line)
        .Text("id", files::Clipped(payment.id, limits::kLongIdBytesMax))
        .Text("outcome", NameOf(outcome.kind))
        .Text("code", outcome.code)
        .Text("why", outcome.why);
  });
}

void ImportReport::TellRows() const {
  for (RowOutcome::Kind kind : {kSkipped, kRefused, kInDoubt, kUnknown}) {
    const std::string_view name = kind == kInDoubt ? "in doubt" : NameOf(kind);
    uint64_t told = 0;
    for (const auto& [payment, outcome] : first_) {
      if (outcome.kind == kind && ++told <= kToldOfAKind) Complain("%s: %s\n", name, outcome.why);
    }
    if (told > kToldOfAKind)
      Complain("%s: %s more; --report FILE lists them all\n", name, Grouped(count(kind) - kToldOfAKind));
  }
  if (count(kInDoubt) > 0)
    Complain("check the rows in doubt; to book them as new payments, add --take-doubtful\n");
  if (std::ranges::any_of(first_, [](const auto& row) { return row.second.id_spent; }))
    Complain(
        "a decline is final for its id: fix the cause, then import the file that --rejects writes, which "
        "gives declined transfers new ids\n");
}

void ImportReport::PrintTable() const {
  TextTable table({"outcome", "rows"});
  table.Add({"accepted", Grouped(result_.accepted)});
  for (const auto& [kind, name] : {std::pair(kAlreadyThere, "  of these already there"),
                                   std::pair(kSkipped, "skipped"), std::pair(kInDoubt, "in doubt")}) {
    if (count(kind) > 0) table.Add({name, Grouped(count(kind))});
  }
  for (const auto& [code, count] : result_.refused) table.Add({"refused " + code, Grouped(count)});
  table.Add({"outcome unknown", Grouped(result_.failed)});
  table.Add({"total", Grouped(result_.rows)});
  WriteTable(table);
  const double rate = result_.seconds > 0 ? static_cast<double>(result_.rows) / result_.seconds : 0;
  Say("\n%s replayed, %s retried; %s accounts created, %s already existed; %s funded; %.1f s, %s rows/s\n",
      Grouped(result_.replayed), Grouped(result_.retried), Grouped(result_.accounts_opened),
      Grouped(result_.accounts_existing), Grouped(result_.funded), result_.seconds,
      Grouped(static_cast<uint64_t>(rate)));
}

void TellReading(const files::File& file) {
  const char* indent = "";
  for (const std::string& line : files::Describe(file)) Complain("%s%s\n", std::exchange(indent, "  "), line);
  for (const auto& [name, value] : file.mapping.values()) {
    if (file.table.statements.empty() || file.given.Has(name)) Complain("    %s = %s\n", name, value);
  }
}

absl::Status Preview(const files::File& file, const files::PaymentList& list) {
  const uint32_t scale = AssetScale(file.mapping.Get("asset")).value_or(0);
  const std::string code(file.Code());
  TextTable first({"at", "day", "from", "to", code, "reference"}),
      sums({"account", code + " in", code + " out"});
  std::map<std::string, std::array<files::Number, 2>> accounts;
  std::array<files::Number, 2> others;
  uint64_t payments = 0, back = 0;
  std::string time_fault;
  const auto add = [&](const files::Payment& payment, const std::string& debit, const std::string& credit,
                       files::Int128 units) {
    if (units == 0) return;
    const auto of = [&](const std::string& id) -> auto& {
      return accounts.size() < kAccountsPreviewed || accounts.contains(id) ? accounts[id] : others;
    };
    const std::string &from = units > 0 ? debit : credit, &to = units > 0 ? credit : debit;
    const files::Number amount(units > 0 ? units : -units, scale);
    of(to)[0] += amount;
    of(from)[1] += amount;
    if (payments <= kRowsPreviewed)
      first.Add({files::Cat("line ", payment.line), file.Has(files::kDate) ? files::DayText(payment.day) : "",
                 from, to, amount.Text(scale), files::Clipped(payment.reference, 40)});
  };
  absl::Status status;
  list.ForEach(files::PaymentList::Order::kOfFile, [&](const files::Payment& payment) {
    if (payment.cause == "no_fee_account") status = files::Question(file.name, ": ", payment.why);
    if (payment.standing != files::Standing::kPayment) return status.ok();
    ++payments;
    back += payment.amount < 0;
    if (time_fault.empty()) time_fault = payment.time_fault;
    add(payment, payment.debit, payment.credit, payment.amount);
    add(payment, payment.credit, payment.fee_account, payment.fee);
    return true;
  });
  if (!status.ok()) return status;
  for (const auto& [id, sum] : accounts) sums.Add({id, sum[0].Text(scale), sum[1].Text(scale)});
  if (others != decltype(others)()) sums.Add({"(all others)", others[0].Text(scale), others[1].Text(scale)});
  for (const TextTable* table : {&first, &sums}) {
    if (payments > 0) TellTable(*table);
  }
  const files::Balances& balances = list.balances();
  Complain("  %s of %s rows are payments%s%s%s\n", Grouped(payments), Grouped(list.size()),
           back > 0 ? "; " + Grouped(back) + " have a minus sign and go in the opposite direction" : "",
           balances.newest_first ? "; the newest row is first" : "",
           balances.opening.has_value() && balances.closing.has_value() && balances.findings.empty()
               ? "; the file's balances add up"
               : "");
  if (!time_fault.empty()) Complain("  %s\n", time_fault);
  for (const std::string& finding : list.checks().findings) Complain("  %s\n", finding);
  for (const std::string& line : files::DescribeChecks(list.checks().results)) Complain("  %s\n", line);
  return file.table.spool().status();
}

}  // namespace paxledger
