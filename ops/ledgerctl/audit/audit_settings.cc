#include "ops/ledgerctl/audit/audit_settings.h"

#include <string_view>
#include <utility>

#include "audit/reconcile/limits.h"
#include "base/json/exact_json.h"
#include "base/json/json_document.h"
#include "clients/cpp/src/requests.h"
#include "files/cells/text.h"
#include "files/formats/encoding.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit settings";
constexpr char kHelp[] = R"(Show or replace the reconciliation settings of an account.

Usage: ledgerctl audit settings COMMAND [flags]

The settings hold the account's bank accounts, the options of its daily job, and its matching rules.
See docs/reference/reconciliation.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the file could not be read
  2  the command line is wrong
  3  the outcome is not known: run the command again
  4  no node could process the request
)";

std::string SettingsPath(const Arguments& arguments, const std::string& account) {
  return files::Cat(LedgerPath(arguments), "/accounts/", UrlEncode(account), "/reconciliation-settings");
}

ExitCode Show(const Arguments& arguments, Client& client) {
  const ClientAnswer answer = client.Call({.target = SettingsPath(arguments, arguments.positional()[1])});
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  WriteJson(answer.body);
  return ExitCode::kOk;
}

ExitCode Set(const Arguments& arguments, Client& client) {
  ClientRequest request{.method = HttpMethod::kPut,
                        .target = SettingsPath(arguments, arguments.positional()[1]) +
                                  (arguments.Given("dry-run") ? "?dry_run=true" : "")};
  if (arguments.Given("if-version")) {
    const absl::StatusOr<uint64_t> version = arguments.GetNumber("if-version", 0, INT64_MAX);
    if (!version.ok()) return ReportUsage(kName, version.status());
    request.if_match = files::Cat("\"", *version, "\"");
  }
  absl::StatusOr<std::string> json = ReadSettingsFile(arguments.positional()[2]);
  if (!json.ok()) return ReportFailure(kName, json.status());
  request.body = *std::move(json);
  const ClientAnswer answer = client.Call(std::move(request));
  const absl::StatusOr<boost::json::object> settings = ReadObject(answer);
  if (!settings.ok()) return ReportFailure(kName, settings.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    Say("account %s %s version %d of its reconciliation settings; rules: %d\n",
        JsonText(*settings, "account"), arguments.Given("dry-run") ? "would have" : "has",
        JsonInteger(*settings, "version"), JsonArray(*settings, "rules").size());
    if (settings->contains("approval_needed")) Say("the change would need approval\n");
  }
  return ExitCode::kOk;
}

}  // namespace

absl::StatusOr<std::string> ReadSettingsFile(const std::string& path) {
  const absl::StatusOr<files::Spool> bytes = files::Spool::OfFile(path);
  const absl::StatusOr<files::DecodedText> decoded = bytes.ok() ? files::Decode(*bytes, "") : bytes.status();
  if (!decoded.ok()) return decoded.status();
  if (!decoded->encoding.doubts.empty())
    return files::Unreadable(path, ": the encoding is ambiguous: save it as UTF-8");
  if (decoded->text.size() > 8 * limits::kReconciliationSettingsBytesMax)
    return files::Unreadable(path, ": too large for settings");
  const std::string text = decoded->text.Read(0, decoded->text.size());
  JsonDocument json;
  if (const absl::Status read = json.Parse(text); !read.ok())
    return files::Unreadable(path, ": not JSON: ", read.message());
  return ExactJsonText(ParseExactJson(text));
}

CliCommand AuditSettingsCommand() {
  return {kName,
          kHelp,
          WithConnectionFlags(
              {{"if-version", "N", "",
                "change the settings only if this is their current version; 0: only if there are none"},
               {"dry-run", "", "", "check the file, and store nothing"}}),
          kExitCodes,
          {{"get ACCOUNT", "", Show}, {"set ACCOUNT FILE", "dry-run if-version", Set}}};
}

}  // namespace paxledger
