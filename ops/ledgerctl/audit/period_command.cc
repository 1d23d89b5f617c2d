#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/audit/proof_file.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/refusal_words.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl period";
constexpr char kHelp[] = R"(Close accounting periods and verify their reports.

Usage: ledgerctl period COMMAND [flags]

A DATE is a business day of the ledger, such as 2026-03-31. See docs/guides/period-close.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, the item was not found, or a file could not be read
  2  the command line is wrong
  3  the period is still closing: run the command again
  4  no node could process the request
  5  verification FAILED
)";

std::vector<Flag> PeriodFlags() {
  return WithConnectionFlags({
      {"wait", "DURATION", "2m", "how long to wait for the report; the close continues after that"},
      {"key", "FILE", "", "the data centres' public keys (PEM); without it, the signer is not checked"},
      {"report", "FILE", "", "the output of `period report --json` (default: fetch it)"},
      {"period", "FILE", "", "the output of `period get --json` (default: fetch it)"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
}

std::string PathOf(const Arguments& arguments) {
  return absl::StrCat(LedgerPath(arguments), "/periods/", UrlEncode(arguments.positional()[1]));
}

absl::StatusOr<std::string> AskReport(const Arguments& arguments, Client& client) {
  std::string report;
  absl::Status read =
      AnswerStatus(client.Call({.target = PathOf(arguments) + "/report",
                                .repeat = Repeat::kNever,
                                .timeout = absl::Minutes(10),
                                .server_deadline = absl::Seconds(20),
                                .on_piece = [&](std::string_view piece) { report += piece; }}));
  if (!read.ok()) return read;
  return report;
}

ExitCode PrintPeriod(const Arguments& arguments, const ClientAnswer& answer) {
  const absl::StatusOr<boost::json::object> period = ReadObject(answer);
  if (!period.ok()) return ReportFailure(kName, period.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  TextTable table({"ledger", JsonText(*period, "ledger")});
  for (const char* name : {"from", "through", "status", "ends_at", "cut", "report_sha256"}) {
    if (const std::string text = JsonText(*period, name); !text.empty()) table.Add({name, text});
  }
  if (period->contains("signature"))
    table.Add({"signed by", JsonText(JsonObject(*period, "signature"), "data_centre")});
  WriteTable(table);
  return ExitCode::kOk;
}

ExitCode Close(const Arguments& arguments, Client& client) {
  const absl::StatusOr<absl::Duration> wait = arguments.GetDuration("wait");
  if (!wait.ok()) return ReportUsage(kName, wait.status());
  ClientRequest request{
      .method = HttpMethod::kPost, .target = LedgerPath(arguments) + "/periods", .timeout = *wait};
  JsonFields(&request.body).Text("through", arguments.positional()[1]);
  const ClientAnswer answer = client.Call(std::move(request));
  if (absl::IsDeadlineExceeded(answer.failure)) {
    Complain("%s: it is not known yet whether the period is closed (%s): run the same command again\n", kName,
             answer.failure.message());
    return ExitCode::kUnfinished;
  }
  const ExitCode code = PrintPeriod(arguments, answer);
  const std::string figures =
      FiguresInWords(ParseJsonObject(answer.body).value_or(boost::json::object()), "");
  if (!figures.empty()) Complain("%s: %s\n", kName, figures);
  return code;
}

ExitCode List(const Arguments& arguments, Client& client) {
  TextTable table({"from", "through", "status", "report sha256"});
  return ShowList(kName, arguments, client, {LedgerPath(arguments) + "/periods", "", "", 100}, &table,
                  [&](const boost::json::object& period, const auto&) {
                    table.Add({JsonText(period, "from"), JsonText(period, "through"),
                               JsonText(period, "status"), JsonText(period, "report_sha256")});
                  });
}

ExitCode PrintReport(const Arguments& arguments, Client& client) {
  const absl::StatusOr<std::string> bytes = AskReport(arguments, client);
  if (!bytes.ok()) return ReportFailure(kName, bytes.status());
  if (arguments.Given("json")) {
    if (WriteDocument(*bytes) && FlushOutput()) return ExitCode::kOk;
    return ReportFailure(kName, absl::FailedPreconditionError("cannot write to standard output"));
  }
  const absl::StatusOr<boost::json::object> report = ParseJsonObject(*bytes);
  if (!report.ok()) return ReportFailure(kName, report.status());
  const std::string from = JsonText(*report, "from");
  Say("%s from %s through %s\n", JsonText(*report, "ledger"), from.empty() ? "its beginning" : from,
      JsonText(*report, "through"));
  TextTable table({"account", "asset", "normal side", "opening", "debits", "credits", "closing"});
  for (const boost::json::object& row : JsonObjects(*report, "accounts")) {
    const std::string asset = JsonText(row, "asset");
    table.Add({JsonText(row, "account"), asset, JsonText(row, "normal_side"),
               JsonMoney(row, "opening", asset), JsonMoney(row, "debits", asset),
               JsonMoney(row, "credits", asset), JsonMoney(row, "closing", asset)});
  }
  WriteTable(table);
  return ExitCode::kOk;
}

absl::StatusOr<boost::json::object> FindPeriod(const Arguments& arguments, Client* client) {
  if (!arguments.Given("period")) return ReadObject(client->Call({.target = PathOf(arguments)}));
  const absl::StatusOr<std::string> text = ReadFile(arguments.Get("period"));
  if (!text.ok()) return text.status();
  absl::StatusOr<boost::json::object> period = ParseJsonObject(*text);
  if (!period.ok())
    return absl::InvalidArgumentError(arguments.Get("period") + " does not contain a JSON object");
  return period;
}

ExitCode PrintVerdict(const Arguments& arguments, const boost::json::object& period,
                      const absl::Status& checked) {
  const std::string signer = JsonText(JsonObject(period, "signature"), "data_centre");
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .Flag("proven", checked.ok())
        .Flag("key_checked", arguments.Given("key"))
        .TextIfAny("why", ToStd(checked.message()));
    WriteJson(out);
  } else if (!checked.ok()) {
    Say("NOT proven: %s\n", checked.message());
  } else {
    Say("%s signed the report %s of ledger %s through %s\nproven%s\n", signer,
        JsonText(period, "report_sha256"), JsonText(period, "ledger"), JsonText(period, "through"),
        arguments.Given("key") ? ""
                               : ", but only if the signing key belongs to that data centre: compare it with "
                                 "the data centre's public key, or pass --key");
  }
  return checked.ok() ? ExitCode::kOk : ExitCode::kDifference;
}

/// `client`: null where both files are given.
ExitCode Verify(const Arguments& arguments, Client* client) {
  absl::StatusOr<std::vector<audit::PublicKey>> keys = std::vector<audit::PublicKey>();
  if (arguments.Given("key")) {
    const absl::StatusOr<std::string> pem = ReadFile(arguments.Get("key"));
    keys = pem.ok() ? ReadKeys(*pem) : pem.status();
    if (!keys.ok()) return ReportFailure(kName, keys.status());
  }
  const absl::StatusOr<boost::json::object> period = FindPeriod(arguments, client);
  if (!period.ok()) return ReportFailure(kName, period.status());
  if (JsonText(*period, "status") == "closing") {
    Complain("%s: the period is still closing, and has no report yet\n", kName);
    return ExitCode::kUnfinished;
  }
  const absl::StatusOr<std::string> report =
      arguments.Given("report") ? ReadFile(arguments.Get("report")) : AskReport(arguments, *client);
  if (!report.ok()) return ReportFailure(kName, report.status());
  const std::string ledger = JsonText(*period, "ledger");
  const std::string through = JsonText(*period, "through");
  if (ledger != arguments.Get("ledger") || through != arguments.positional()[1])
    return PrintVerdict(
        arguments, *period,
        absl::InvalidArgumentError(absl::StrCat("this is the period of ledger ", ledger, " through ", through,
                                                ", not the period that you named")));
  return PrintVerdict(arguments, *period, CheckPeriod(*period, *report, *std::move(keys)));
}

ExitCode VerifyOnlineOrOffline(const Arguments& arguments) {
  if (arguments.Given("period") && arguments.Given("report")) return Verify(arguments, nullptr);
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  return client.ok() ? Verify(arguments, client->get()) : ReportUsage(kName, client.status());
}

ExitCode Get(const Arguments& arguments, Client& client) {
  return PrintPeriod(arguments, client.Call({.target = PathOf(arguments)}));
}

}  // namespace

CliCommand PeriodCommand() {
  return {kName,
          kHelp,
          PeriodFlags(),
          kExitCodes,
          {
              {"close DATE", "wait", Close},
              {"list", "max all", List, {kAllOrMax}},
              {"get DATE", "", Get},
              {"report DATE", "", PrintReport},
              {"verify DATE", "key report period", VerifyOnlineOrOffline},
          }};
}

}  // namespace paxledger
