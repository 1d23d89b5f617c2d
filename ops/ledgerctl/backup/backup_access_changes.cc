// `ledgerctl backup access-changes`: the changes to API keys and blocked tokens that a point-in-time restore undoes.
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/backup/backup_books.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "services/auth/access_list.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup access-changes";
constexpr char kHelp[] =
    R"(List the changes to API keys and blocked tokens that a point-in-time restore undoes.

Usage: ledgerctl backup access-changes --from URL --identity FILE --scratch DIR --after TIME [flags]

Give the time that you restored to. A key that was revoked or rotated later works again in the restored cluster, with its old secret.
Changes that never reached the backup cannot be listed.

Examples:
  ledgerctl backup access-changes --from file:/mnt/backup --identity backup.key --scratch scratch --after 2026-03-31T12:00:00Z
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the changes were listed, or there are none
  1  the store rejected a request, or is damaged
  2  the command line is wrong
  4  the store does not respond
)";

constexpr ShardId kAccessShard{0};

/// Builds the one shard that stores access, and reads its access list as it was at a given time.
class AccessHistory : public backup::JournalSink {
 public:
  AccessHistory(backup::BuiltBooks& books, int64_t at_us) : books_(books), at_us_(at_us) {}

  absl::Status Take(const backup::CopiedEntry& entry) override {
    if (entry.shard != kAccessShard) return absl::OkStatus();
    if (!earlier_.has_value() && entry.mark.clock_us > at_us_) earlier_ = Latest();
    return books_.Add(entry.shard, entry.value);
  }

  AccessList Earlier() const { return earlier_.has_value() ? *earlier_ : Latest(); }
  AccessList Latest() const {
    AccessList list;
    for (const backup::BuiltBooks::AccountLine& row : books_.AccountsOf("!access")) {
      if (row.id != "head" && !row.id.starts_with(kRowsOfKeys) && !row.id.starts_with(kRowsOfRefusals))
        continue;
      if (std::optional<AccessChange> change = DecodeAccessChange(row.account.spec.metadata))
        list.Take(*std::move(change));
    }
    return list;
  }

 private:
  backup::BuiltBooks& books_;
  int64_t at_us_;
  std::optional<AccessList> earlier_;
};

struct LostChange {
  std::string_view change;
  std::string name;
  std::string_view effect;
};

std::vector<LostChange> CompareAccess(const AccessList& restored, const AccessList& latest) {
  std::vector<LostChange> lost;
  for (const auto& [name, key] : latest.keys) {
    const auto found = restored.keys.find(name);
    const KeyRecord* earlier =
        found == restored.keys.end() || found->second.revoked_at_us != 0 ? nullptr : &found->second;
    if (earlier == nullptr) {
      if (key.revoked_at_us == 0) lost.push_back({"created", name, "the key is missing: create it again"});
    } else if (key.revoked_at_us != 0 || key.made_at_us != earlier->made_at_us) {
      lost.push_back({"revoked", name, "the key works again: revoke it"});
      if (key.revoked_at_us == 0)
        lost.push_back({"created", name, "a new key had this name: create it again"});
    } else if (key != *earlier) {
      lost.push_back({"rotated", name, "only the old secret works: rotate the key"});
    }
  }
  for (const auto& [name, block] : latest.refusals) {
    const auto found = restored.refusals.find(name);
    if (found != restored.refusals.end() && found->second == block) continue;
    lost.push_back({"token_block", absl::StrCat(block.issuer, " ", block.claim, "=", block.value),
                    "the block was added or changed: repeat that"});
  }
  return lost;
}

void PrintLostChanges(const Arguments& arguments, const std::vector<LostChange>& lost) {
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out).List("data", lost, [](const LostChange& one, std::string* to) {
      JsonFields(to).Text("change", one.change).Text("name", one.name);
    });
    WriteJson(out);
  } else if (lost.empty()) {
    Say("the backup has no change to API keys or blocked tokens after %s\n", arguments.Get("after"));
  } else {
    Table table({"change", "key or token", "in the restored cluster"});
    for (const LostChange& one : lost)
      table.Add({std::string(one.change), one.name, std::string(one.effect)});
    WriteTable(table);
  }
}

ExitCode ListAccessChanges(const Arguments& arguments) {
  if (!arguments.Given("after"))
    return ReportUsage(kName,
                       absl::InvalidArgumentError("--after is required: give the time that you restored to"));
  const absl::StatusOr<int64_t> after_us = backup::ReadMoment(arguments.Get("after"));
  if (!after_us.ok()) return ReportUsage(kName, after_us.status());
  const absl::StatusOr<BackupBooks> archive = BackupBooks::Open(arguments);
  if (!archive.ok()) return ReportBackupTrouble(kName, archive.status());
  const absl::StatusOr<backup::Cut> cut = archive->FindCut("");
  if (!cut.ok()) return ReportBackupTrouble(kName, cut.status());
  const absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> books = archive->NewBooks();
  if (!books.ok()) return ReportFailure(kName, books.status());
  AccessHistory history(**books, *after_us);
  if (const absl::Status fed = archive->Feed(*cut, history); !fed.ok()) return ReportFailure(kName, fed);
  (*books)->Finish();
  PrintLostChanges(arguments, CompareAccess(history.Earlier(), history.Latest()));
  return ExitCode::kOk;
}

}  // namespace

CliCommand BackupAccessChangesCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          WithBackupFlags({{"after", "TIME", "", "the restore point, in RFC 3339 format (required)"}}),
          kExitCodes,
          {{"", kEveryFlag, ListAccessChanges}}};
}

}  // namespace paxledger
