// `ledgerctl backup copy`: builds a new ledger in a running cluster from one in a backup.
#include <filesystem>
#include <memory>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "backup/copy/ledger_copy.h"
#include "base/durable_file.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup copy";
constexpr char kHelp[] = R"(Copy one ledger from a backup into a running cluster, under a new name.

Usage: ledgerctl backup copy --from URL --identity FILE --scratch DIR --ledger NAME --as NAME [flags]

The copy has the same accounts, ids and balances on every business day, and new commit times. No other ledger changes.
A leg in another ledger is booked against an account `copied:LEDGER:ASSET` of the copy, and the command prints those accounts.
The copy stays suspended until you resume it, unless it is a sandbox. After an interruption, run the same command with the same DIR.
For a copy, DIR needs about twice the space of a node. Your key needs all scopes on the copy, and cluster:write.
See docs/operating/copy-a-ledger.md.

Examples:
  ledgerctl backup copy --from file:/mnt/backup --identity backup.key --scratch scratch --ledger main --as main-2
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the copy is complete and its balances equal the source's; with --partial, its history was sent
  1  a request was declined, the balances differ, the name is in use, or the store rejected a request
  2  the command line is wrong
  3  the copy is unfinished: run the same command again
  4  no node could process the request
)";
constexpr size_t kCopyConnections = 32;

std::vector<Flag> CopyFlags() {
  return WithBackupFlags(WithConnectionFlags(
      {{"as", "NAME", "",
        "the name of the copy; in another cluster, it can be that of the source (required)"},
       {"at", "TIME", "", "the point in time, in RFC 3339 format (default: the end of the backup)"},
       {"shard", "N", "", "the shard of the copy (default: the cluster chooses)"},
       {"sandbox", "", "", "make the copy a sandbox, which gets no personal data"},
       {"partial", "", "", "send only the history so far; a later run without this flag sends the rest"},
       {"without-personal-data", "", "", "copy only the subjects"},
       {"source-endpoints", "URLS", "", "where personal data is read, if the source is in another cluster"},
       {"source-ca", "FILE", "", "the CA certificate of that cluster (default: --ca)"},
       {"source-api-key-file", "FILE", "", "a key of that cluster with personal:read"}}));
}

absl::StatusOr<backup::CopyOptions> ReadCopyOptions(const Arguments& arguments) {
  backup::CopyOptions options{"", arguments.Get("ledger"), arguments.Get("as")};
  if (!IsId(options.copy))
    return absl::InvalidArgumentError("--as is required: give the name of the new ledger, such as shop-2");
  if (!IsId(options.ledger)) return absl::InvalidArgumentError("--ledger is not the name of a ledger");
  if (arguments.Given("shard")) {
    const uint64_t shard = ParseUint64(arguments.Get("shard")).value_or(UINT64_MAX);
    if (shard > UINT32_MAX) return absl::InvalidArgumentError("--shard must be the number of a shard");
    options.shard = static_cast<uint32_t>(shard);
  }
  options.is_sandbox = arguments.Given("sandbox");
  options.is_partial = arguments.Given("partial");
  options.at = arguments.Get("at");
  return options;
}

/// Null: the source is in the cluster of the copy.
absl::StatusOr<std::unique_ptr<Client>> ConnectToSource(const Arguments& arguments) {
  if (arguments.Given("source-endpoints") && arguments.Given("source-api-key-file"))
    return ConnectToOther(arguments, "source-");
  if (!arguments.Given("source-endpoints") && !arguments.Given("source-ca") &&
      !arguments.Given("source-api-key-file"))
    return nullptr;
  return absl::InvalidArgumentError(
      "to read from another cluster, give both --source-endpoints and --source-api-key-file");
}

absl::StatusOr<backup::CopyPosition> ReadPosition(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return backup::CopyPosition{};
  const absl::StatusOr<std::string> bytes = ReadFile(path);
  if (!bytes.ok()) return bytes.status();
  absl::StatusOr<backup::CopyPosition> position = backup::DecodeCopyPosition(*bytes);
  if (position.ok()) return position;
  return absl::DataLossError(
      absl::StrCat(path, ": ", position.status().message(), ". Delete it, and run the command again"));
}

/// A copy whose last part has begun keeps its end, although the backup may have grown.
absl::StatusOr<backup::Cut> ChooseEnd(OpenedBackup& opened, const backup::CopyOptions& options,
                                      const backup::CopyPosition& position) {
  if (position.end.has_value() && (options.is_partial || options.at != position.end_as_given)) {
    return absl::FailedPreconditionError(
        absl::StrCat(options.copy, " already ends at ", audit::TimeText(position.end->at_us),
                     ", and nothing was added. Run the ",
                     "earlier command again to finish it, or give another name with --as"));
  }
  absl::StatusOr<backup::Cut> cut = FindCut(opened, options.at);
  if (cut.ok() && cut->at_us < position.sent_until_us) {
    return absl::FailedPreconditionError(absl::StrCat(options.copy, " already has the transfers up to ",
                                                      audit::TimeText(position.sent_until_us),
                                                      ": give a later --at, or another name with --as"));
  }
  return cut.ok() && position.end.has_value() ? *position.end : cut;
}

absl::Status Copy(const Arguments& arguments, backup::CopyResult* result) {
  absl::StatusOr<backup::CopyOptions> options = ReadCopyOptions(arguments);
  if (!options.ok()) return options.status();
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, kCopyConnections);
  if (!client.ok()) return client.status();
  const absl::StatusOr<std::unique_ptr<Client>> source = ConnectToSource(arguments);
  if (!source.ok()) return source.status();
  if (!options->is_sandbox && !arguments.Given("without-personal-data"))
    options->personal_data = *source == nullptr ? client->get() : source->get();
  absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return opened.status();
  opened->workspace.show_progress = ProgressDisplay({"items", "problems"});
  options->cluster_id = opened->source.cluster_id;
  const std::string path =
      absl::StrCat(arguments.Get("scratch"), "/", ToAbsl(kCopyPositionPrefix), options->copy);
  options->save = [&](const backup::CopyPosition& now) {
    return ReplaceFile(path, backup::EncodeCopyPosition(now), 0600);
  };
  absl::StatusOr<backup::CopyPosition> position = ReadPosition(path);
  if (!position.ok()) return position.status();
  if (absl::Status free = backup::CheckCopyName(**client, *options, &*position); !free.ok()) return free;
  const absl::StatusOr<backup::Cut> cut = ChooseEnd(*opened, *options, *position);
  if (!cut.ok()) return cut.status();
  absl::Status copied = backup::ReadReplayed(
      opened->source, opened->listing, *cut, opened->workspace, [&](backup::Replayer& replayed) {
        return backup::CopyLedger(**client, replayed, *cut, opened->workspace, *options, *position, result);
      });
  std::error_code ignored;
  if (result->is_complete) std::filesystem::remove(path, ignored);
  return copied;
}

void PrintCopyJson(const backup::CopyResult& result) {
  std::string out;
  JsonFields(&out)
      .Flag("complete", result.is_complete)
      .Number("posted", result.tally.posted)
      .Number("there_before", result.tally.there)
      .TextList("refused", result.tally.refused)
      .TextList("differences", result.comparison.differences)
      .TextList("to_do", result.tally.by_hand)
      .TextList("notes", result.tally.notes)
      .List("other_ledgers", result.comparison.stand_ins, [](const backup::StandIn& one, std::string* to) {
        JsonFields(to)
            .Text("account", one.account)
            .Text("asset", one.asset)
            .Amount("debits_posted", one.totals.debits_posted)
            .Amount("credits_posted", one.totals.credits_posted)
            .Amount("debits_pending", one.totals.debits_pending)
            .Amount("credits_pending", one.totals.credits_pending);
      });
  WriteJson(out);
}

void PrintCopy(const Arguments& arguments, const backup::CopyResult& result) {
  TextTable table({"account for another ledger", "asset", "received from it", "paid to it", "held from it",
                   "held for it"});
  for (const backup::StandIn& one : result.comparison.stand_ins) {
    const auto money = [&one](Amount amount) { return audit::MoneyText(amount, one.asset); };
    table.Add({one.account, one.asset, money(one.totals.debits_posted), money(one.totals.credits_posted),
               money(one.totals.debits_pending), money(one.totals.credits_pending)});
  }
  if (!result.comparison.stand_ins.empty()) WriteTable(table);
  for (const std::string& line : result.tally.notes) Say("note: %s\n", line);
  for (const std::string& line : result.tally.by_hand) Say("to do: %s\n", line);
  for (const std::string& line : result.tally.refused) Say("declined: %s\n", line);
  for (const std::string& line : result.comparison.differences) Say("difference: %s\n", line);
  Say("%s transactions copied, %s already in the copy, %s declined\n", Grouped(result.tally.posted),
      Grouped(result.tally.there), Grouped(result.tally.refused.size()));
  const std::string& copy = arguments.Get("as");
  if (!result.is_complete) return Say("%s is unfinished, and stays suspended\n", copy);
  Say("the balances of %s equal those of %s in the backup\n", copy, arguments.Get("ledger"));
  if (!arguments.Given("sandbox"))
    Say("it is suspended: when the source takes no more writes, run `ledgerctl ledger resume %s`\n", copy);
}

ExitCode RunCopy(const Arguments& arguments) {
  backup::CopyResult result;
  const absl::Status copied = Copy(arguments, &result);
  if (!copied.ok() && !result.has_begun) return ReportBackupError(kName, copied);
  if (result.is_complete && result.was_source_active && !arguments.Given("at"))
    result.tally.notes.emplace_back(
        "the source was active at the end of the backup, so it may have later writes");
  arguments.Given("json") ? PrintCopyJson(result) : PrintCopy(arguments, result);
  if (!copied.ok()) {
    Complain("%s: not finished: %s\n", kName, copied.message());
    return ExitCode::kUnfinished;
  }
  return result.tally.refused.empty() && result.comparison.differences.empty() ? ExitCode::kOk
                                                                               : ExitCode::kRefused;
}

}  // namespace

CliCommand BackupCopyCommand() {
  return {kName, absl::StrCat(kHelp, kBackupUrlHelp), CopyFlags(), kExitCodes, {{"", kEveryFlag, RunCopy}}};
}

}  // namespace paxledger
