#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "base/json/json_objects.h"
#include "ops/ledgerctl/audit/proof_file.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/help_topics.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/warehouse/https_source.h"
#include "warehouse/destinations/export_files.h"
#include "warehouse/exporter.h"
#include "warehouse/verify/verifier.h"

namespace paxledger {
namespace {

constexpr std::string_view kRunName = "ledgerctl export run";
constexpr std::string_view kVerifyName = "ledgerctl export verify";
constexpr absl::Duration kPatience = absl::Seconds(60);  // with --once
constexpr absl::Duration kRetryPause = absl::Seconds(1);

constexpr char kHelp[] = R"(Copy a ledger to files or PostgreSQL, for analysis in SQL.

Usage: ledgerctl export COMMAND [flags]

For a single file in CSV or for accounting software, use `ledgerctl audit export`. See docs/guides/warehouse.md.

Examples:
  ledgerctl export run --to postgresql://analytics@db.example/warehouse
  ledgerctl export verify --from /mnt/exports/main
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the cluster or the destination rejected a request, or the destination has an export of other data
  2  the command line is wrong
  3  `run --once` was interrupted: run it again
  4  the cluster or the destination is unavailable
  5  `verify` found that the export is incomplete or altered
)";

constexpr HelpTopic kExportTopics[] = {
    {"ledgerctl export run", R"(Follow a ledger into a folder, an S3 store or PostgreSQL.

Usage: ledgerctl export run --to URL [flags]

This writes transfers, statement lines and account changes, from the ledger's first transfer on. The position is kept in the destination,
so you can stop the command at any time, or run it twice. It needs a key with the role auditor and access to all ledgers.

Examples:
  ledgerctl export run --to /mnt/exports/main --once
  ledgerctl export run --to s3://warehouse/main --every 5m
  ledgerctl --ledger shop export run --to postgresql://analytics@db.example/warehouse --schema shop
)"},
    {"ledgerctl export verify", R"(Check that an export in files is complete and unchanged.

Usage: ledgerctl export verify --from URL [flags]

This checks every manifest, file and running balance, and compares the transfers with the signed tree heads. It needs no cluster.

Examples:
  ledgerctl export verify --from s3://warehouse/main --key data-centres.pem
)"},
};

volatile sig_atomic_t is_stopped = 0;
volatile sig_atomic_t code_when_stopped = 0;

/// A call to the cluster or the destination can block for long, so the process ends after a short time in any case. That is as safe as
/// a kill. A second signal ends it at once.
void StopOnSignal(ExitCode code) {
  constexpr unsigned kGraceSeconds = 2;
  code_when_stopped = static_cast<sig_atomic_t>(code);
  struct sigaction action{};
  action.sa_handler = [](int) { _exit(code_when_stopped); };
  sigaction(SIGALRM, &action, nullptr);
  action.sa_handler = [](int) {
    is_stopped = 1;
    alarm(kGraceSeconds);
  };
  action.sa_flags = static_cast<int>(SA_RESETHAND | SA_RESTART);
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
}

/// False: a signal came.
bool Pause(Client& client, absl::Duration time) {
  constexpr absl::Duration kPart = absl::Milliseconds(50);
  for (; time > absl::ZeroDuration() && is_stopped == 0; time -= kPart) {
    client.After(std::min(time, kPart), [&client] { client.Stop(); });
    client.Run();
  }
  return is_stopped == 0;
}

void ReportWindow(const Arguments& arguments, const warehouse::Window& window) {
  const warehouse::WindowHead& head = window.head;
  if (arguments.Given("json")) {
    boost::json::object manifest = warehouse::ManifestOf(window);
    manifest.erase("position");
    WriteJson(boost::json::serialize(manifest));
  } else if (head.keeps_through.has_value()) {
    Say("window %d: the cluster was restored, so windows %d to %d are undone\n", head.number,
        *head.keeps_through + 1, head.number - 1);
  } else {
    const auto annotations = window.rows[warehouse::kAnnotationChanges].rows();
    Say("window %d: %d transfers, %d statement lines%s %d account changes%s until %s\n", head.number,
        window.rows[warehouse::kTransfers].rows(), window.rows[warehouse::kStatementLines].rows(),
        annotations == 0 ? " and" : ",", window.rows[warehouse::kAccountChanges].rows(),
        annotations == 0 ? "" : absl::StrCat(" and ", annotations, " annotation changes"),
        warehouse::TimeText(head.position.until));
  }
  FlushOutput();
}

/// Between two windows it merges only one day, so that a long history does not delay new rows.
absl::Status MergeDays(const Arguments& arguments, warehouse::Destination& destination,
                       LogTime exported_until) {
  // A day is left alone for a minute, in case the cluster's clock is behind this machine's.
  const LogTime now{absl::ToUnixMicros(absl::Now() - absl::Minutes(1))};
  const std::string today = DateText(Calendar().DateOf(std::max(now, exported_until)));
  absl::StatusOr<bool> has_more = destination.MergeDay(today);
  while (has_more.value_or(false) && arguments.Given("once")) has_more = destination.MergeDay(today);
  if (has_more.ok() || absl::IsUnavailable(has_more.status()) || absl::IsDeadlineExceeded(has_more.status()))
    return has_more.status();
  Complain("%s: the export goes on without further daily files: %s\n", kRunName, has_more.status().message());
  return absl::OkStatus();
}

/// Exports until it fails, or with --once until it has caught up.
absl::Status Follow(const Arguments& arguments, Client& client, const warehouse::ExportOptions& options,
                    absl::Duration every) {
  warehouse::HttpsSource source(client, arguments.Get("ledger"));
  // First, so that a wrong ledger or key leaves no empty folder or schema behind.
  if (const absl::StatusOr<warehouse::Origin> origin = source.ReadOrigin(); !origin.ok())
    return origin.status();
  const std::string& url = arguments.Get("to");
  const absl::StatusOr<std::unique_ptr<warehouse::Destination>> destination =
      warehouse::IsPostgresUrl(url)
          ? warehouse::OpenPostgresDestination(url, arguments.Get("schema"),
                                               [](const std::string& warning) { Complain("%s\n", warning); })
          : warehouse::OpenFileDestination(url, arguments.Get("compression") == "gzip"
                                                    ? warehouse::Compression::kGzip
                                                    : warehouse::Compression::kZstd);
  if (!destination.ok()) return destination.status();
  warehouse::Exporter exporter(source, **destination, options);
  absl::Status done = exporter.Start();
  for (auto look = warehouse::Exporter::Look::kNo; done.ok(); look = warehouse::Exporter::Look::kFirst) {
    const absl::Time began = absl::Now();
    done = exporter.CatchUp(look);
    if (done.ok()) done = MergeDays(arguments, **destination, exporter.last().position.until);
    if (!done.ok() || arguments.Given("once")) break;
    if (!Pause(client, every - std::clamp(absl::Now() - began, absl::ZeroDuration(), every)))
      return absl::CancelledError("stopped");
  }
  if (done.ok() && !arguments.Given("json"))
    Say("the export is up to date: %d transfers\n", exporter.last().position.transfers);
  return done;
}

ExitCode RunExport(const Arguments& arguments) {
  if (!arguments.Given("to")) return ReportUsage(kRunName, absl::InvalidArgumentError("--to is needed"));
  if (arguments.Given("schema") && !warehouse::IsPostgresUrl(arguments.Get("to")))
    return ReportUsage(kRunName, absl::InvalidArgumentError("--schema needs a postgresql:// URL in --to"));
  if (arguments.Get("compression") != "zstd" && arguments.Get("compression") != "gzip")
    return ReportUsage(kRunName, absl::InvalidArgumentError("--compression must be zstd or gzip"));
  if (arguments.Given("compression") && warehouse::IsPostgresUrl(arguments.Get("to")))
    return ReportUsage(kRunName,
                       absl::InvalidArgumentError("--compression needs a folder or an S3 URL in --to"));
  const absl::StatusOr<absl::Duration> every = arguments.GetDuration("every");
  if (!every.ok()) return ReportUsage(kRunName, every.status());
  const absl::StatusOr<uint64_t> window_size = arguments.GetNumber("window-size", 1, 1'000'000);
  if (!window_size.ok()) return ReportUsage(kRunName, window_size.status());
  const bool once = arguments.Given("once");
  const ExitCode when_stopped = once ? ExitCode::kUnfinished : ExitCode::kOk;
  StopOnSignal(when_stopped);
  absl::Time failing_since = absl::InfiniteFuture();
  std::string last_message;
  const auto on_written = [&](const warehouse::Window& window) {
    failing_since = absl::InfiniteFuture();
    last_message.clear();
    ReportWindow(arguments, window);
  };
  while (true) {
    // A new client each time also reads a key or a CA file that was replaced.
    const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
    if (!client.ok()) return ReportUsage(kRunName, client.status());
    const auto pause = [&](absl::Duration time) { return Pause(**client, time); };
    const absl::Status done = Follow(arguments, **client, {*window_size, on_written, pause}, *every);
    if (done.ok()) return ExitCode::kOk;
    if (absl::IsInvalidArgument(done)) return ReportUsage(kRunName, done);
    const bool lost_race = absl::IsAlreadyExists(done);
    const bool is_outage = absl::IsUnavailable(done) || absl::IsDeadlineExceeded(done);
    if (is_outage) failing_since = std::min(failing_since, absl::Now());
    const bool may_pass = lost_race || absl::IsAborted(done) || absl::IsCancelled(done) ||
                          (is_outage && (!once || absl::Now() - failing_since < kPatience));
    if (!may_pass) return ReportFailure(kRunName, done);
    const std::string message =
        lost_race ? "another process has changed the export" : std::string(done.message());
    if (!absl::IsCancelled(done) && std::exchange(last_message, message) != message)
      Complain("%s: trying again after this: %s\n", kRunName, message);
    if (!pause(lost_race && !once ? *every : kRetryPause)) return when_stopped;
  }
}

void ReportVerified(const Arguments& arguments, const warehouse::VerifiedExport& result) {
  const bool is_trusted = arguments.Given("key");
  if (arguments.Given("json")) {
    return WriteJson(boost::json::serialize(
        boost::json::object{{"verdict", "pass"},
                            {"ledger", result.ledger},
                            {"until", warehouse::TimeText(result.until)},
                            {"windows", result.windows},
                            {"undone_windows", result.undone_windows},
                            {"days", result.days},
                            {"transfers", result.rows[warehouse::kTransfers]},
                            {"statement_lines", result.rows[warehouse::kStatementLines]},
                            {"account_changes", result.rows[warehouse::kAccountChanges]},
                            {"sums", warehouse::SumsJson(result.sums)},
                            {"proven_transfers", result.proven_transfers},
                            {"unproven_transfers", result.unproven_transfers},
                            {"other_transfers", result.other_transfers},
                            {"signed_by_trusted_key", is_trusted},
                            {"last_manifest_sha256", result.last_manifest_sha256}}));
  }
  Say("verdict: pass. The export of %s is complete until %s\n", result.ledger,
      warehouse::TimeText(result.until));
  Say("%d transfers, %d statement lines and %d account changes in %d windows\n",
      result.rows[warehouse::kTransfers], result.rows[warehouse::kStatementLines],
      result.rows[warehouse::kAccountChanges], result.windows - result.undone_windows);
  if (result.undone_windows > 0) Say("%d more windows were undone after a restore\n", result.undone_windows);
  if (result.days > 0) Say("the daily files of %d days have the same rows as their windows\n", result.days);
  for (const auto& [asset, sum] : result.sums)
    Say("%s: debits %s, credits %s (in minor units)\n", asset, sum.debits.Text(), sum.credits.Text());
  Say("the tree heads cover %d posted transfers, and %d transfers of other ledgers\n",
      result.proven_transfers, result.other_transfers);
  if (result.unproven_transfers > 0)
    Say("%d posted transfers are not covered: they are credits from another ledger's shard\n",
        result.unproven_transfers);
  Say("last manifest: %s\n", result.last_manifest_sha256);
  if (!result.is_signed)
    Say("Some tree heads are not signed, because their data centre has no signing key.\n");
  if (result.is_signed && !is_trusted)
    Say("The signatures match the keys in the manifests. Pass --key to check who signed.\n");
}

ExitCode RunVerify(const Arguments& arguments) {
  if (!arguments.Given("from"))
    return ReportUsage(kVerifyName, absl::InvalidArgumentError("--from is needed"));
  if (warehouse::IsPostgresUrl(arguments.Get("from")))
    return ReportUsage(kVerifyName,
                       absl::InvalidArgumentError(
                           "--from must be a folder or an S3 URL: only exports in files have proofs"));
  absl::StatusOr<std::vector<audit::PublicKey>> keys = std::vector<audit::PublicKey>{};
  if (arguments.Given("key")) {
    const absl::StatusOr<std::string> pem = ReadFile(arguments.Get("key"));
    keys = pem.ok() ? ReadKeys(*pem) : pem.status();
    if (!keys.ok()) return ReportFailure(kVerifyName, keys.status());
  }
  std::error_code error;  // the store reports these
  if (const std::string folder = warehouse::FolderOfUrl(arguments.Get("from"));
      !folder.empty() && !std::filesystem::exists(folder, error) && !error)
    return ReportFailure(kVerifyName,
                         absl::NotFoundError(absl::StrCat("the folder ", folder, " does not exist")));
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store =
      warehouse::OpenExportStore(arguments.Get("from"));
  if (!store.ok()) return ReportUsage(kVerifyName, store.status());
  const auto check_head = [&keys](const boost::json::object& head, const std::string& public_key) {
    return keys->empty() && JsonText(head, "signature").empty()
               ? absl::OkStatus()
               : CheckHead({head, public_key}, *keys).status();
  };
  const absl::StatusOr<warehouse::VerifiedExport> result = warehouse::VerifyExport(**store, check_head);
  if (result.ok() && arguments.Given("ledger") && result->ledger != arguments.Get("ledger")) {
    return ReportFailure(kVerifyName, absl::FailedPreconditionError(
                                          absl::StrCat("this is an export of the ledger ", result->ledger,
                                                       ", not of ", arguments.Get("ledger"))));
  }
  if (result.ok()) {
    ReportVerified(arguments, *result);
    return ExitCode::kOk;
  }
  if (!absl::IsDataLoss(result.status())) return ReportFailure(kVerifyName, result.status());
  const std::string finding(result.status().message());
  if (arguments.Given("json")) {
    WriteJson(boost::json::serialize(boost::json::object{{"verdict", "fail"}, {"finding", finding}}));
  } else {
    Say("verdict: fail. %s\n", finding);
  }
  return ExitCode::kDifference;
}

}  // namespace

std::span<const HelpTopic> ExportTopics() { return kExportTopics; }

CliCommand ExportCommand() {
  constexpr Flag::Content kPath = Flag::Content::kTextOrPath;
  return {"ledgerctl export",
          kHelp,
          WithConnectionFlags(
              {{"to", "URL", "", "a folder, s3://BUCKET/PREFIX or postgresql://USER@HOST/DATABASE (required)",
                kPath},
               {"schema", "NAME", "paxledger", "the PostgreSQL schema; each ledger needs its own"},
               {"compression", "NAME", "zstd", "of new files: zstd, or gzip for BigQuery"},
               {"once", "", "", "exit after exporting the existing data"},
               {"every", "DURATION", "10s", "how often to write new rows"},
               {"window-size", "N", "50000",
                "end a window early, after the journal page that brings it to this many transfers"},
               {"from", "URL", "", "a folder or s3://BUCKET/PREFIX (required)", kPath},
               {"key", "FILE", "", "the public signing keys of the data centres, in PEM format"}}),
          kExitCodes,
          {{"run", "to schema compression once every window-size", RunExport, {Excludes("once", "every")}},
           {"verify", "from key", RunVerify}}};
}

}  // namespace paxledger
