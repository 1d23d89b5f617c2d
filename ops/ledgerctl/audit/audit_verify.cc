#include <algorithm>
#include <fstream>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "audit/proof/key_id.h"
#include "audit/report/page_seal.h"
#include "base/digest.h"
#include "ops/ledgerctl/audit/proof_file.h"
#include "ops/ledgerctl/audit/report_path.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

using Keys = std::vector<audit::PublicKey>;

constexpr std::string_view kName = "ledgerctl audit verify";
constexpr size_t kReportIdBytes = 64;
constexpr char kHelp[] = R"(Verify the signature of an audit report.

Usage: ledgerctl audit verify FILE|REPORT_ID --key FILE [flags]

This checks offline that an HTML report is exactly what a data centre signed.
For a report on paper, give the id that is printed on it. The command fetches and verifies the report, and shows what to compare.

Examples:
  ledgerctl audit verify audit.html --key keys.pem
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the report is verified
  1  the report was not found, or a file could not be read or written
  2  the command line is wrong
  4  no node could process the request
  5  verification FAILED
)";

std::vector<Flag> VerifyFlags() {
  return WithConnectionFlags({{"key", "FILE", "", "the data centres' public keys, as PEM (required)"},
                              {"html", "FILE", "", "with REPORT_ID: write the verified report to this file"},
                              kOnlyLedgerFlag});
}

absl::StatusOr<audit::PageSeal> CheckPage(std::string_view page, const Keys& keys) {
  std::optional<audit::PageSeal> seal = audit::ReadSeal(page);
  if (!seal.has_value())
    return absl::InvalidArgumentError(
        "the page contains no signature. If an earlier release created the report, verify its JSON instead "
        "(docs/reference/proof-formats.md#checking-a-report)");
  const auto fits = [&](const audit::PublicKey& key) {
    return key.Verifies(seal->signed_text, seal->signature);
  };
  if (const auto signer = std::ranges::find_if(keys, fits); signer != keys.end()) {
    seal->key_id = audit::KeyIdOf(*signer);
    return *std::move(seal);
  }
  const auto is_named = [&](const audit::PublicKey& key) { return audit::KeyIdOf(key) == seal->key_id; };
  if (!seal->key_id.empty() && std::ranges::none_of(keys, is_named))
    return absl::InvalidArgumentError(
        absl::StrCat("none of these keys signed the page: it names the key ", seal->key_id,
                     ". If the key was rotated, ask the operator for the old and new public keys"));
  return absl::InvalidArgumentError(
      "the page was changed since it was signed, or none of these keys signed it. Saving it as a "
      "\"complete\" web page in a browser also changes it");
}

ExitCode NotVerified(const Arguments& arguments, const absl::Status& why) {
  if (arguments.Given("json")) {
    WriteJson(
        boost::json::serialize(boost::json::object{{"verified", false}, {"why", ToStd(why.message())}}));
  } else {
    Say("NOT verified: %s\n", why.message());
  }
  return ExitCode::kDifference;
}

ExitCode WriteVerified(const audit::PageSeal& seal) {
  WriteJson(
      boost::json::serialize(boost::json::object{{"verified", true},
                                                 {"report", seal.report_id},
                                                 {"key_id", seal.key_id},
                                                 {"signature", absl::BytesToHexString(seal.signature)}}));
  return ExitCode::kOk;
}

ExitCode VerifyFile(const Arguments& arguments, const std::string& path, const Keys& keys) {
  const absl::StatusOr<std::string> page = ReadFile(path);
  if (!page.ok()) return ReportFailure(kName, page.status());
  const absl::StatusOr<audit::PageSeal> seal = CheckPage(*page, keys);
  if (!seal.ok()) return NotVerified(arguments, seal.status());
  if (arguments.Given("json")) return WriteVerified(*seal);
  Say("report: %s\nverified: the page is unchanged since it was signed\nkey id: %s\n", seal->report_id,
      seal->key_id);
  return ExitCode::kOk;
}

absl::StatusOr<std::string> Fetch(Client& client, const std::string& path, const std::string& accept) {
  const ClientAnswer answer = client.Call({.target = path, .accept = accept});
  if (absl::Status status = AnswerStatus(answer); !status.ok()) return status;
  return answer.body;
}

void PrintFigures(const boost::json::object& report) {
  Say("cluster: %s\nverdict: %s\nbalances as of: %s\nrequested by: %s\n", JsonText(report, "cluster_id"),
      JsonText(report, "verdict"), JsonText(report, "balances_at"), JsonText(report, "ordered_by"));
  TextTable table({"asset", "accounts", "debits posted", "credits posted", "held"});
  for (const boost::json::object& total : JsonObjects(report, "totals")) {
    const std::string asset = JsonText(total, "asset");
    table.Add({asset, absl::StrCat(JsonInteger(total, "accounts")), JsonMoney(total, "debits_posted", asset),
               JsonMoney(total, "credits_posted", asset), JsonMoney(total, "held", asset)});
  }
  WriteTable(table);
}

absl::Status Save(const std::string& path, const std::string& page) {
  if (path.empty()) return absl::OkStatus();
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file << page;
  file.close();
  return file.good() ? absl::OkStatus() : absl::AbortedError(absl::StrCat(path, ": cannot be written"));
}

// The signed page names the id, and that is the hash of the JSON: so the figures are signed too.
ExitCode VerifyId(const Arguments& arguments, const std::string& id, const Keys& keys) {
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const std::string path = AuditReportsPath(arguments) + "/" + id;
  const absl::StatusOr<std::string> page = Fetch(**client, path, "text/html");
  if (!page.ok()) return ReportFailure(kName, page.status());
  const absl::StatusOr<std::string> json = Fetch(**client, path, "application/json");
  if (!json.ok()) return ReportFailure(kName, json.status());
  const absl::StatusOr<audit::PageSeal> seal = CheckPage(*page, keys);
  if (!seal.ok()) return NotVerified(arguments, seal.status());
  if (seal->report_id != id || Sha256(*json).hex() != id)
    return NotVerified(
        arguments, absl::InvalidArgumentError("the report that the cluster returned does not match this id"));
  const absl::StatusOr<boost::json::object> report = ParseJsonObject(*json);
  if (!report.ok()) return ReportFailure(kName, report.status());
  if (const absl::Status saved = Save(arguments.Get("html"), *page); !saved.ok())
    return ReportFailure(kName, saved);
  if (arguments.Given("json")) return WriteVerified(*seal);
  PrintFigures(*report);
  Say("key id: %s\n", seal->key_id);
  Say("signature: %s\nverified: the lines above are what was signed; now compare them with the paper\n",
      absl::BytesToHexString(seal->signature));
  return ExitCode::kOk;
}

ExitCode Run(const Arguments& arguments) {
  if (!arguments.Given("key")) return ReportUsage(kName, absl::InvalidArgumentError("--key is needed"));
  const std::string& what = arguments.positional().front();
  const bool is_id =
      what.size() == kReportIdBytes && what.find_first_not_of("0123456789abcdef") == std::string::npos;
  if (!is_id && arguments.Given("html"))
    return ReportUsage(kName, absl::InvalidArgumentError("--html requires a report id, not a file"));
  const absl::StatusOr<std::string> pem = ReadFile(arguments.Get("key"));
  if (!pem.ok()) return ReportFailure(kName, pem.status());
  const absl::StatusOr<Keys> keys = ReadKeys(*pem);
  if (!keys.ok()) return ReportFailure(kName, keys.status());
  return is_id ? VerifyId(arguments, what, *keys) : VerifyFile(arguments, what, *keys);
}

}  // namespace

CliCommand AuditVerifyCommand() {
  return {kName, kHelp, VerifyFlags(), kExitCodes, {{"FILE|REPORT_ID", kEveryFlag, Run}}};
}

}  // namespace paxledger
