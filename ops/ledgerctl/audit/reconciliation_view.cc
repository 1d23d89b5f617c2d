#include "ops/ledgerctl/audit/reconciliation_view.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "absl/status/status.h"
#include "base/json/exact_json.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/claims/checks.h"
#include "ledger/limits.h"
#include "ops/ledgerctl/cli/await_job.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

using Object = boost::json::object;

void AddSide(const std::vector<Object>& lines, size_t i, uint32_t scale, std::vector<std::string>* row) {
  if (i >= lines.size()) return row->resize(row->size() + 3);
  std::string name;
  for (const char* field : {"transfer_id", "reference", "text"})
    name = name.empty() ? JsonText(lines[i], field) : name;
  if (JsonTrue(lines[i], "text_erased")) name = "(erased)";
  row->push_back(files::Clipped(name, limits::kTransactionIdBytesMax));
  if (!lines[i].contains("date")) return row->resize(row->size() + 2);
  row->push_back(JsonText(lines[i], "date"));
  row->push_back((JsonText(lines[i], "side") == "debit" ? "-" : "") +
                 FormatDecimal(JsonAmount(lines[i], "amount"), scale));
}

/// Of a group, a pair, or a line alone.
std::vector<Object> SideOf(const Object& entry, std::string_view side) {
  if (side == "here" && entry.contains("was_matched_with")) {
    std::vector<Object> transfers;
    for (const boost::json::value& id : JsonArray(entry, "was_matched_with"))
      transfers.push_back({{"transfer_id", id}});
    return transfers;
  }
  if (entry.contains(side))
    return entry.at(side).is_array() ? JsonObjects(entry, side)
                                     : std::vector<Object>(1, JsonObject(entry, side));
  return std::vector<Object>(entry.contains("transfer_id") == (side == "here") ? 1 : 0, entry);
}

/// Says how many rows there are.
uint64_t AddRows(const Object& result, std::string_view kind, uint64_t max, TextTable* table) {
  const uint32_t scale = AssetScale(JsonText(result, "asset")).value_or(0);
  uint64_t rows = 0;
  std::vector<Object> entries = JsonObjects(result, kind);
  for (const char* matches : {"matched", "groups"}) {
    for (const boost::json::value& match : JsonArray(result, matches)) {
      if (kind == "tolerance" && match.is_object() && match.get_object().contains("difference"))
        entries.push_back(match.get_object());
    }
  }
  for (const Object& entry : entries) {
    const std::vector<Object> theirs = SideOf(entry, "there"), ours = SideOf(entry, "here");
    for (size_t i = 0; i < std::max(theirs.size(), ours.size()); ++i) {
      if (++rows > max) continue;
      std::vector<std::string> row = {std::string(i == 0 ? kind : "  and")};
      if (i == 0 && JsonTrue(entry, "ambiguous")) row.front() += " (ambiguous)";
      AddSide(theirs, i, scale, &row);
      AddSide(ours, i, scale, &row);
      row.push_back(i < theirs.size() && kind != "dropped" ? NameOfLine(theirs[i]) : "");
      table->Add(std::move(row));
    }
  }
  return rows;
}

void PrintProof(const Object& proof) {
  if (proof.empty()) return;
  TextTable table({"on " + JsonText(proof, "date"), "amount"});
  for (const auto& term : proof) {
    std::string name(term.key());
    const std::string amount = JsonText(proof, name);
    if (name == "date" ||
        (!name.ends_with("_balance") && amount.find_first_not_of("0.") == std::string::npos))
      continue;
    std::ranges::replace(name, '_', ' ');
    table.Add({name, amount});
  }
  WriteTable(table);
  Say("\n");
}

void PrintChecks(const Object& result) {
  std::vector<files::CheckResult> checks;
  for (const Object& one : JsonObjects(result, "checks")) {
    using enum files::CheckResult::Status;
    const auto name = std::ranges::find(files::kCheckNames, JsonText(one, "name"));
    const std::string status = JsonText(one, "status");
    if (name != files::kCheckNames.end())
      checks.push_back({static_cast<files::CheckName>(name - files::kCheckNames.begin()),
                        status == "passed"   ? kPassed
                        : status == "failed" ? kFailed
                                             : kNotPossible,
                        JsonText(one, "reason")});
  }
  for (const std::string& line : files::DescribeChecks(checks)) Say("%s\n", line);
  if (const std::string day = JsonText(result, "covered_through"); !day.empty())
    Say("statements cover the account through %s\n", day);
}

void Print(const Object& result, uint64_t max) {
  for (const char* told : {"reading", "skipped"}) {
    for (const boost::json::value& line : JsonArray(result, told))
      Complain("%s: %s\n", told, line.is_string() ? line.get_string().c_str() : "");
  }
  TextTable table({"result", "theirs", "date", "amount", "ours", "date", "amount", "line"});
  uint64_t most = 0;
  for (const char* kind : {"differing", "missing_here", "missing_there", "suggested", "proposed",
                           "in_transit", "tolerance", "dropped", "released"})
    most = std::max(most, AddRows(result, kind, max, &table));
  if (most > 0) {
    WriteTable(table);
    Say("%s\n", most > max ? "more lines are not shown: use --max 0 to show all" : "");
  }
  PrintProof(JsonObject(result, "proof"));
  PrintChecks(result);
  for (const boost::json::value& finding : JsonArray(result, "findings"))
    Say("%s\n", finding.is_string() ? finding.get_string().c_str() : "");
  const auto count = [&](const char* name) {
    return Grouped(static_cast<uint64_t>(JsonInteger(JsonObject(result, "counts"), name)));
  };
  Say("%s to %s: %s matched, %s differing, %s missing from the ledger, %s missing from the statement\n",
      JsonText(result, "first_day"), JsonText(result, "last_day"), count("matched"), count("differing"),
      count("missing_here"), count("missing_there"));
  if (count("proposed") != "0")
    Say("%s proposed (by amount and date only, or by a rule that is not certain)\n", count("proposed"));
  if (count("suggested") != "0") Say("%s with a fee to book\n", count("suggested"));
  if (result.contains("dropped"))
    Say("%s lines left the register with a replaced or withdrawn file\n",
        Grouped(JsonArray(result, "dropped").size()));
  if (result.contains("superseded_by"))
    Say("a later reconciliation has the account's open items: %s\n", JsonText(result, "superseded_by"));
  if (count("decided") != "0") Say("%s decided by a person\n", count("decided"));
  if (result.contains("follows"))
    Say("includes the open items of reconciliation %s\n", JsonText(result, "follows"));
  if (JsonTrue(result, "dry_run")) Say("dry run: nothing was stored\n");
  if (result.contains("id"))
    Say("%s %s\n",
        !JsonTrue(result, "explained") ? "to resolve open items: ledgerctl audit decide" : "saved as",
        JsonText(result, "id"));
}

}  // namespace

std::vector<Flag> WithResultFlags(std::vector<Flag> own) {
  own.push_back({"max", "LINES", "20", "show at most this many lines of each kind; 0 shows all"});
  own.push_back({"csv", "FILE", "", "write the result to this file as CSV"});
  own.push_back({"html", "FILE", "", "write the result to this file as HTML"});
  return own;
}

absl::Status CheckResultFlags(const Arguments& arguments) {
  const absl::StatusOr<uint64_t> max = arguments.GetNumber("max", 0, UINT32_MAX);
  if (max.ok() && *max > 0 && arguments.Given("max") && arguments.Given("json"))
    return absl::InvalidArgumentError("--max cannot be combined with --json, which always prints all lines");
  return max.status();
}

std::string ReconciliationPath(std::string_view id, std::string_view ledger) {
  if (const size_t tilde = id.find('~'); tilde != std::string_view::npos) ledger = id.substr(tilde + 1);
  return files::Cat(ledger.empty() ? "/v1" : "/v1/ledgers/", UrlEncode(ledger), "/audit/reconciliations/",
                    UrlEncode(id));
}

std::string AccountReconciliationPath(const LedgerKey& account) {
  return files::Cat("/v1/ledgers/", UrlEncode(account.ledger), "/accounts/", UrlEncode(account.id),
                    "/reconciliation");
}

absl::StatusOr<Object> ReconcileAgain(Client& client, const LedgerKey& account, const std::string& query) {
  const ClientAnswer started = CallAtLiveEndpoint(
      client, {.method = HttpMethod::kPost,
               .target = AccountReconciliationPath(account) + (query.empty() ? "" : "?" + query.substr(1)),
               .body = "{}",
               .repeat = Repeat::kNever});
  const absl::StatusOr<Object> job = ReadObject(started);
  return job.ok()
             ? AwaitJob(client, {ReconciliationPath(JsonText(*job, "id")), started.endpoint, "reconciling"})
             : job;
}

std::string NameOfLine(const Object& line) {
  return line.contains("name") ? JsonText(line, "name") : files::Cat(JsonInteger(line, "line"));
}

ExitCode ShowReconciliation(std::string_view name, const Arguments& arguments, Client& client,
                            const Object& job, const std::string& path) {
  const Object& result = JsonObject(job, "result");
  const uint64_t max = arguments.GetNumber("max", 0, UINT32_MAX).value_or(0);
  arguments.Given("json") ? WriteJson(ExactJsonText(result)) : Print(result, max == 0 ? UINT64_MAX : max);
  if (job.contains("expires_at") && !arguments.Given("json"))
    Say("The text of this statement will be erased at %s.\n", JsonText(job, "expires_at"));
  for (const char* form : {"csv", "html"}) {
    if (!arguments.Given(form)) continue;
    ClientAnswer answer = client.Call(
        {.target = path, .accept = files::Cat("text/", form), .server_deadline = absl::Seconds(30)});
    absl::Status status = AnswerStatus(answer);
    if (status.ok()) status = WriteSpool(arguments.Get(form), files::Spool(std::move(answer.body)));
    if (!status.ok()) return ReportFailure(name, status);
  }
  const auto open = {"differing", "missing_here", "missing_there", "proposed", "suggested", "findings"};
  return std::ranges::all_of(open, [&](const char* kind) { return JsonArray(result, kind).empty(); })
             ? ExitCode::kOk
             : ExitCode::kDifference;
}

}  // namespace paxledger
