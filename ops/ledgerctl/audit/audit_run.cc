#include <stdlib.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/time/clock.h"
#include "audit/fold/auditor.h"
#include "audit/fold/findings.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "audit/report/documents.h"
#include "audit/report/report.h"
#include "audit/report/text.h"
#include "backup/archive/segment_list.h"
#include "ops/ledgerctl/audit/audit_pages.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/node_status.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit run";
constexpr char kHelp[] = R"(Replay and check the whole journal of one data centre.

Usage: ledgerctl audit run [flags]

The audit runs on this machine, with code that is independent of the server's. For each shard it checks that:
  - every journal entry can be read, and the chain of checksums is unbroken
  - every transaction balances, and so does every asset after every entry
  - the accounts match the journal, and no transfer exceeded a limit
  - each id has one outcome, and nothing is captured, voided or refunded twice
  - all shards agree on each transaction and have finished it, unless it is still in progress
  - balances and statements by day, sums, lookups and search match the journal in every data centre; with --state, the new rows
    and a rotating share of the others
  - the objects of the archive can be read; with --state, the next 64 in each run
With --json, the report follows docs/audit-report.schema.json. It has no `replicas`, because only one data centre is read.

The files in --state are signed, so nobody without the key can make the next audit accept other balances or skip entries.
If others can write to that folder, keep the key elsewhere and pass --state-key. The stored transaction ids are not signed:
if one is removed, a second transaction with that id goes unnoticed. An audit without --state relies on no stored data.
See docs/guides/audit.md.

Examples:
  ledgerctl audit run
  ledgerctl audit run --data-centre dc2 --state audit-state
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the audit passed
  1  the audit could not run
  2  the command line is wrong
  3  the audit is incomplete: something could not be read
  4  the data centre does not respond
  5  the audit found a problem
)";

std::vector<Flag> RunFlags() {
  return WithConnectionFlags(
      {{"data-centre", "NAME", "",
        "audit only this data centre (default: the journal of the first that responds, and the indexes of "
        "all)"},
       {"state", "DIR", "", "save progress here, so that the next audit reads only new entries"},
       {"state-key", "FILE", "",
        "the Ed25519 key (PEM) that signs --state (default: DIR/signing.key, created if missing)"}});
}

/// The folder that is named, or one for the time of the run.
class ScratchFolder {
 public:
  explicit ScratchFolder(const std::string& kept) : path_(kept), kept_(!kept.empty()) {
    if (kept_) return;
    std::string name = (std::filesystem::temp_directory_path() / "paxledger-audit-XXXXXX").string();
    if (mkdtemp(name.data()) != nullptr) path_ = name;
  }
  ~ScratchFolder() {
    std::error_code ignored;
    if (!kept_ && !path_.empty()) std::filesystem::remove_all(path_, ignored);
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  const std::string& path() const { return path_; }

 private:
  std::string path_;
  bool kept_;
};

/// Where the ids that the audit meets go, and where it ends if that is to be kept.
absl::StatusOr<std::unique_ptr<audit::Scratch>> OpenScratch(const Arguments& arguments,
                                                            const std::string& folder) {
  if (!arguments.Given("state")) return audit::Scratch::Open(folder, std::nullopt);
  std::error_code ignored;  // the key says that it cannot be written
  std::filesystem::create_directories(folder, ignored);
  const std::string path = arguments.Get("state-key");
  absl::StatusOr<audit::SigningKey> key =
      path.empty() ? audit::SigningKey::ReadOrMake(folder + "/signing.key") : audit::SigningKey::Read(path);
  if (!key.ok()) return key.status();
  return audit::Scratch::Open(folder, *std::move(key));
}

/// The endpoint of a node in the data centre; any that answers where none is named. Its node says whose disks were trusted.
absl::StatusOr<size_t> FindEndpoint(Client& client, const std::string& data_centre,
                                    std::vector<audit::TrustedDiskFacts>* trusted_disks) {
  const std::vector<NodeStatus> nodes = ReadNodeStatuses(client, {});
  absl::Status failure = absl::UnavailableError("no data centre responds");
  for (size_t i = 0; i < nodes.size(); ++i) {
    if (!nodes[i].failure.ok()) {
      failure = nodes[i].failure;
    } else if (data_centre.empty() || nodes[i].data_centre == data_centre) {
      *trusted_disks = nodes[i].trusted_disks;
      return i;
    }
  }
  if (data_centre.empty()) return failure;
  const bool all_responded = std::ranges::all_of(nodes, &absl::Status::ok, &NodeStatus::failure);
  return absl::UnavailableError(
      absl::StrCat("no node in data centre ", data_centre,
                   " responds: ", all_responded ? "none of the endpoints is there" : failure.message()));
}

// --- what came out --------------------------------------------------------------------------------------------------

void PrintTables(const audit::AuditReport& report) {
  TextTable assets({"ledger", "asset", "accounts", "debits posted", "credits posted", "held"});
  for (const audit::AssetFacts& asset : report.assets) {
    assets.Add({asset.ledger, asset.asset, Grouped(asset.accounts), asset.debits_posted.Text(),
                asset.credits_posted.Text(), asset.held.Text()});
  }
  WriteTable(assets);
  Say("\n");
  for (const audit::Finding& finding : report.findings) {
    Say("finding: %s (%s, shard %d, index %d)\n", finding.text, CheckName(finding.check), finding.shard.value,
        finding.index.value);
    if (!finding.expected.empty() || !finding.found.empty())
      Say("  expected %s\n  found    %s\n", finding.expected, finding.found);
  }
  if (report.findings_total > report.findings.size())
    Say("and %s more\n", Grouped(report.findings_total - report.findings.size()));
  for (const audit::TrustedDiskFacts& disk : report.trusted_disks) {
    Say("%s: an operator declared that the disk of %s was the newest copy; no other node could confirm "
        "this\n",
        audit::TimeText(disk.at_us), disk.node);
  }
  for (const std::string& note : report.not_checked) Say("not checked: %s\n", note);
  if (const audit::IndexFacts& indexes = report.indexes; !indexes.data_centres.empty()) {
    Say("indexes in %s: %s of %s rows checked%s\n", absl::StrJoin(indexes.data_centres, ", "),
        Grouped(indexes.scanned_rows), Grouped(indexes.rows),
        indexes.new_rows == 0 ? "" : absl::StrCat(", and all ", Grouped(indexes.new_rows), " new ones"));
  }
  uint64_t transfers = 0;
  uint64_t entries = 0;
  for (const audit::ShardFacts& shard : report.shards) {
    transfers += shard.transfers;
    entries += shard.until.value;
  }
  if (report.access_notes != 0) Say("access journal: %s records\n", Grouped(report.access_notes));
  Say("%s: %s transfers in %s entries on %d shards, %d in flight, %.1f s\n", report.data_centre,
      Grouped(transfers), Grouped(entries), report.shards.size(), report.in_flight.size(), report.seconds);
  Say("verdict: %s\n", VerdictName(report.verdict));
}

/// The journal is only a part of an archived object, and an audit with --state does not read old entries at all.
/// Returns what is wrong, or nothing.
std::string CheckArchive(Client& client, const std::string& state) {
  const absl::StatusOr<std::vector<backup::ClusterSegment>> segments =
      state.empty() ? backup::ListClusterSegments(client, {.verify = true})
                    : backup::VerifyNextSegments(client, state + "/archive-position");
  if (absl::IsUnimplemented(segments.status())) return "";
  std::string problem(segments.status().message());
  for (size_t i = 0; segments.ok() && i < segments->size() && problem.empty(); ++i) {
    const backup::ClusterSegment& segment = (*segments)[i];
    if (!segment.error.empty()) problem = absl::StrCat(segment.object, ": ", segment.error);
  }
  return problem.empty() ? ""
                         : absl::StrCat("the archive cannot be read in full (", problem,
                                        "). Run `ledgerctl archive verify`");
}

ExitCode CodeOf(audit::Verdict verdict) {
  switch (verdict) {
    case audit::Verdict::kPass:
      return ExitCode::kOk;
    case audit::Verdict::kFail:
      return ExitCode::kDifference;
    case audit::Verdict::kIncomplete:
      return ExitCode::kUnfinished;
  }
  return ExitCode::kUnfinished;
}

ExitCode RunAudit(const Arguments& arguments) {
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 8);
  if (!client.ok()) return ReportUsage(kName, client.status());
  std::vector<audit::TrustedDiskFacts> trusted_disks;
  const absl::StatusOr<size_t> endpoint =
      FindEndpoint(**client, arguments.Get("data-centre"), &trusted_disks);
  if (!endpoint.ok()) return ReportFailure(kName, endpoint.status());
  const ScratchFolder folder(arguments.Get("state"));
  absl::StatusOr<std::unique_ptr<audit::Scratch>> scratch = OpenScratch(arguments, folder.path());
  if (!scratch.ok()) return ReportFailure(kName, scratch.status());
  const std::string archive_problem = CheckArchive(**client, arguments.Get("state"));
  HttpsPages pages(**client, *endpoint);
  if (!archive_problem.empty()) pages.DoNotWaitForArchive();
  const int64_t made_at_us = absl::ToUnixMicros(absl::Now());
  absl::StatusOr<audit::AuditReport> report = absl::UnknownError("");
  {
    Progress progress("audit", 0, {"entries", "findings"});
    audit::Auditor auditor(pages, **scratch, [&](const audit::Auditor::Progress& now) {
      progress.set_total(now.of);
      progress.Show({now.entries, now.findings, 0});
    });
    if (arguments.Given("data-centre")) auditor.SkipOtherDataCentres();
    report = auditor.Run((*scratch)->saved());
    if (absl::IsDataLoss(report.status()) && !archive_problem.empty()) {
      Complain("%s: %s\n", kName, archive_problem);
      return ExitCode::kUnfinished;
    }
    if (!report.ok()) return ReportFailure(kName, report.status());
    report->seconds = progress.seconds();
    report->incremental = auditor.resumed();
    // Of books that are wrong nothing is kept, so that the next audit says so again.
    const bool passed = report->verdict == audit::Verdict::kPass;
    const absl::Status kept =
        passed && arguments.Given("state") ? (*scratch)->Save(auditor.Save()) : (*scratch)->status();
    if (!kept.ok()) return ReportFailure(kName, kept);
  }
  if (!archive_problem.empty()) {
    report->not_checked.push_back(archive_problem);
    if (report->verdict == audit::Verdict::kPass) report->verdict = audit::Verdict::kIncomplete;
  }
  report->made_at_us = made_at_us;
  report->trusted_disks = std::move(trusted_disks);
  if (arguments.Given("json")) {
    WriteJson(ReportJson(*report));
  } else {
    PrintTables(*report);
  }
  return CodeOf(report->verdict);
}

}  // namespace

CliCommand AuditRunCommand() {
  return {kName, kHelp, RunFlags(), kExitCodes, {{"", kEveryFlag, RunAudit, {Needs("state-key", "state")}}}};
}

}  // namespace paxledger
