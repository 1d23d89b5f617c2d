#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/time/clock.h"
#include "audit/fold/auditor.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "audit/report/text.h"
#include "base/bytes.h"
#include "base/durable_file.h"
#include "base/json/json_fields.h"
#include "base/merkle.h"
#include "base/text/hex.h"
#include "ops/ledgerctl/backup/backup_books.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup verify";
constexpr char kHelp[] = R"(Test a backup by restoring and auditing it.

Usage: ledgerctl backup verify --from URL --identity FILE --scratch DIR [flags]

This restores the whole backup to DIR, without the cluster, and checks that:
  - nothing is missing, and the journal is what the replicas had when it was copied
  - the restored data matches the states that replicas reported and the transfer trees that data centres signed
  - the checks of `ledgerctl audit run` pass
It then empties DIR and adds a record of the test to the backup. Run it every day. See docs/operating/backup.md.

Examples:
  ledgerctl backup verify --from file:/mnt/backup --identity backup.key --scratch scratch
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the backup passed
  1  the store rejected a request
  2  the command line is wrong, or DIR cannot be used
  3  the backup is incomplete
  4  the store does not respond
  5  the restored data is wrong
)";

std::vector<Flag> VerifyFlags() {
  return WithBackupFlags(
      {{"signing-key", "FILE", "", "the Ed25519 key (PEM) that signs the record; created if missing"}});
}

constexpr size_t kFindingsMax = 100;

/// What came out, as it is kept in the backup.
struct Drill {
  int64_t at_us = 0;
  int64_t until_us = 0;       // nothing acknowledged up to then is missing; later entries are restored too
  int64_t last_entry_us = 0;  // time of the newest restored entry; 0: none, or the restore failed
  uint64_t entries = 0;
  uint64_t states = 0;  // that agreed with what replicas reported
  uint64_t heads = 0;   // signed by data centres, that lead to the same transfers
  uint64_t transfers = 0;
  std::string verdict = "pass";
  std::vector<std::string> findings;
  double seconds = 0;
};

std::string DrillJson(const Drill& drill, const std::string& cluster_id) {
  std::string json;
  JsonFields(&json)
      .Text("cluster_id", cluster_id)
      .Text("at", audit::TimeText(drill.at_us))
      .Text("books_until", audit::TimeText(drill.until_us))
      .Text("verdict", drill.verdict)
      .Number("entries", drill.entries)
      .Number("transfers", drill.transfers)
      .Number("states_compared", drill.states)
      .Number("tree_heads_compared", drill.heads)
      .Number("seconds", static_cast<int64_t>(drill.seconds))
      .TextList("findings", drill.findings);
  return json;
}

/// Builds the books, and compares them on the way with what replicas said of theirs.
class Comparer : public backup::JournalSink {
 public:
  Comparer(backup::BuiltBooks& books, Drill& drill, uint64_t shards, uint64_t entries)
      : books_(books),
        shards_(shards),
        drill_(drill),
        progress_("restore", entries, {"entries", "findings"}) {}

  absl::Status Begin(const backup::Slice& slice) override {
    if (slice.tree_heads.empty()) return absl::OkStatus();
    const absl::StatusOr<boost::json::object> heads = ParseJsonObject(slice.tree_heads);
    if (!heads.ok()) return absl::DataLossError("its tree heads cannot be read");
    for (const boost::json::value& value : JsonArray(*heads, "data")) {
      if (!value.is_object()) continue;
      const boost::json::object& head = value.get_object();
      const ShardId shard{static_cast<uint32_t>(JsonInteger(head, "shard"))};
      if (shard.value >= shards_) continue;
      const LogIndex index{static_cast<uint64_t>(JsonInteger(head, "log_index"))};
      const merkle::Tree tree{static_cast<uint64_t>(JsonInteger(head, "tree_size")),
                              Digest::FromRaw(FromHex(JsonText(head, "root")))};
      heads_[shard][index] = tree;
      CompareHeads(shard);
    }
    return absl::OkStatus();
  }

  absl::Status Take(const backup::CopiedEntry& entry) override {
    if (absl::Status added = books_.Add(entry.shard, entry.value); !added.ok()) return added;
    if (!entry.state.none()) {
      ++drill_.states;
      if (entry.state != books_.StateOf(entry.shard))
        Find(entry.shard, "the restored accounts", "those of the replica that was backed up");
    }
    if (heads_.contains(entry.shard)) CompareHeads(entry.shard);
    progress_.Show({++drill_.entries, drill_.findings.size(), 0});
    return absl::OkStatus();
  }

 private:
  void CompareHeads(ShardId shard) {
    std::map<LogIndex, merkle::Tree>& heads = heads_[shard];
    const LogIndex applied = books_.applied(shard);
    while (!heads.empty() && heads.begin()->first <= applied) {
      if (heads.begin()->first == applied) {
        const absl::StatusOr<merkle::Tree> tree = books_.TreeOf(shard);
        ++drill_.heads;
        if (!tree.ok() || *tree != heads.begin()->second)
          Find(shard, "the restored transfers", "those that the data centre signed");
      }
      heads.erase(heads.begin());
    }
    if (heads.empty()) heads_.erase(shard);
  }
  void Find(ShardId shard, const char* what, const char* who) {
    drill_.verdict = "fail";
    // What went wrong once goes on being wrong.
    if (drill_.findings.size() >= kFindingsMax) return;
    drill_.findings.push_back(absl::StrCat("shard ", shard.value, ", entry ", books_.applied(shard).value,
                                           ": ", what, " differ from ", who));
  }

  backup::BuiltBooks& books_;
  uint64_t shards_;
  Drill& drill_;
  Progress progress_;
  std::map<ShardId, std::map<LogIndex, merkle::Tree>> heads_;  // that were not reached yet
};

/// The books that were built, as an auditor reads them.
class BuiltPages : public audit::PageSource {
 public:
  explicit BuiltPages(const backup::BuiltBooks& books) : books_(books) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& wishes) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& wish : wishes) pages.push_back(books_.ReadPage(wish));
    return pages;
  }
  void Pause() override {}

 private:
  const backup::BuiltBooks& books_;
};

absl::Status Audit(const backup::BuiltBooks& books, const std::string& folder, Drill* drill) {
  if (absl::Status made = MakeFolder(folder, 0700); !made.ok()) return made;
  absl::StatusOr<std::unique_ptr<audit::Scratch>> scratch = audit::Scratch::Open(folder, std::nullopt);
  if (!scratch.ok()) return scratch.status();
  BuiltPages pages(books);
  Progress progress("audit", 0, {"entries", "findings"});
  audit::Auditor auditor(pages, **scratch, [&](const audit::Auditor::Progress& now) {
    progress.set_total(now.of);
    progress.Show({now.entries, now.findings, 0});
  });
  const absl::StatusOr<audit::AuditReport> report = auditor.Run();
  if (!report.ok()) return report.status();
  for (const audit::ShardFacts& shard : report->shards) drill->transfers += shard.transfers;
  for (const audit::Finding& finding : report->findings) {
    drill->findings.push_back(
        absl::StrCat("shard ", finding.shard.value, ", entry ", finding.index.value, ": ", finding.text));
  }
  for (const std::string& note : report->not_checked)
    drill->findings.push_back(absl::StrCat("not checked: ", note));
  if (drill->verdict == "pass") drill->verdict = std::string(VerdictName(report->verdict));
  return absl::OkStatus();
}

absl::Status Verify(const BackupBooks& books, Drill* drill) {
  const absl::StatusOr<backup::Cut> cut = books.FindCut("");
  if (!cut.ok()) return cut.status();
  drill->until_us = cut->at_us;
  uint64_t entries = 0;
  for (const backup::Mark& mark : cut->shards) entries += mark.index.value;
  const absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> built = books.NewBooks();
  if (!built.ok()) return built.status();
  {
    Comparer comparer(**built, *drill, cut->shards.size(), entries);
    if (absl::Status fed = books.Feed(*cut, comparer); !fed.ok()) return fed;
  }
  for (const backup::Mark& mark : cut->shards)
    drill->last_entry_us = std::max(drill->last_entry_us, mark.clock_us);
  (*built)->Finish();
  return Audit(**built, books.folder() + "/audit", drill);
}

/// Kept beside the books, signed where there is a key.
absl::Status Record(backup::Store& store, const std::string& cluster_id, const Drill& drill,
                    const std::string& key_path) {
  const std::string json = DrillJson(drill, cluster_id);
  std::string record;
  {
    JsonFields to(&record);
    to.Json("drill", json);
    if (!key_path.empty()) {
      const absl::StatusOr<audit::SigningKey> key = audit::SigningKey::ReadOrMake(key_path);
      if (!key.ok()) return key.status();
      to.Text("signature", ToHex(key->Sign(absl::StrCat("paxledger drill 1\n", json))))
          .Text("public_key", key->public_key().pem());
    }
  }
  // With microseconds, so that two runs in one second do not use the same name.
  const std::string time =
      absl::FormatTime("%Y%m%dT%H%M%E6SZ", absl::FromUnixMicros(drill.at_us), absl::UTCTimeZone());
  return store.Put(absl::StrCat(cluster_id, "/drills/", time, ".json"), record);
}

void Print(const Drill& drill) {
  for (const std::string& finding : drill.findings) Say("finding: %s\n", finding);
  Say("restored: %s entries, %s transfers\n", Grouped(drill.entries), Grouped(drill.transfers));
  if (drill.last_entry_us > 0) {
    Say("newest restored entry: %s\n", audit::TimeText(drill.last_entry_us));
    Say("guaranteed complete up to: %s\n", audit::TimeText(drill.until_us));
  }
  Say("compared with %s state digests from the replicas, and %s signed tree heads\n", Grouped(drill.states),
      Grouped(drill.heads));
  Say("%s in %.0f s\n", drill.verdict == "pass" ? "PASSED" : "FAILED", drill.seconds);
}

ExitCode VerifyBackup(const Arguments& arguments) {
  const absl::StatusOr<BackupBooks> books = BackupBooks::Open(arguments);
  if (!books.ok()) return ReportBackupTrouble(kName, books.status());
  const std::string& cluster = books->archive().cluster_id;
  Drill drill;
  drill.at_us = absl::ToUnixMicros(absl::Now());
  const auto began = std::chrono::steady_clock::now();
  const absl::Status verified = Verify(*books, &drill);
  if (!verified.ok() && !absl::IsDataLoss(verified)) return ReportFailure(kName, verified);
  if (!verified.ok()) {
    drill.findings.emplace_back(verified.message());
    if (drill.verdict == "pass") drill.verdict = "incomplete";
  }
  if (verified.ok() && !drill.findings.empty() && drill.verdict == "pass") drill.verdict = "fail";
  if (books->archive().has_hole()) {
    drill.findings.emplace_back(
        "entries that were backed up are missing from the store: run `ledgerctl backup status` to see which");
    if (drill.verdict == "pass") drill.verdict = "incomplete";
  }
  drill.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  if (arguments.Given("json")) {
    WriteJson(DrillJson(drill, cluster));
  } else {
    Print(drill);
  }
  if (absl::Status kept = Record(books->store(), cluster, drill, arguments.Get("signing-key")); !kept.ok())
    return ReportFailure(kName, kept);
  if (drill.verdict == "pass") return ExitCode::kOk;
  return drill.verdict == "fail" ? ExitCode::kDifference : ExitCode::kUnfinished;
}

}  // namespace

CliCommand BackupVerifyCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          VerifyFlags(),
          kExitCodes,
          {{"", kEveryFlag, VerifyBackup}}};
}

}  // namespace paxledger
