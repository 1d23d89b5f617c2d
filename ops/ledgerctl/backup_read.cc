#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "base/json_fields.h"
#include "ops/ledgerctl/backup_books.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup read";
constexpr char kHelp[] =
    R"(ledgerctl backup read --from URL --identity KEY --scratch DIR --ledger NAME [--at TIME]

Shows the accounts of a ledger as they were at TIME (RFC 3339), or as far as the backup goes: without a cluster, from the backup alone. Replays the books
in DIR, which is emptied afterwards.

)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 ok; 1 the store refuses, is damaged, or does not go so far; 2 wrong usage; 3 there is no such ledger; 4 the store does not answer
)";

std::vector<Flag> ReadFlags() {
  return WithBackupFlags({{"ledger", "NAME", "main", "whose accounts are shown"},
                          {"at", "TIME", "", "a moment with its time zone; else the latest there is"}});
}

using Line = backup::BuiltBooks::AccountLine;

class Replay : public backup::JournalSink {
 public:
  explicit Replay(backup::BuiltBooks& books) : books_(books) {}
  absl::Status Take(const backup::CopiedEntry& entry) override {
    return books_.Add(entry.shard, entry.value);
  }

 private:
  backup::BuiltBooks& books_;
};

void Print(const Arguments& arguments, const std::vector<Line>& lines, int64_t at_us) {
  if (arguments.Given("json")) {
    std::string out;
    {
      JsonFields to(&out);
      to.Text("ledger", arguments.Get("ledger")).Text("at", audit::TimeText(at_us));
      to.List("accounts", lines, [](const Line& line, std::string* one) {
        JsonFields(one)
            .Text("id", line.id)
            .Text("asset", line.asset)
            .Amount("debits_posted", line.debits_posted)
            .Amount("credits_posted", line.credits_posted)
            .Amount("debits_pending", line.debits_pending)
            .Amount("credits_pending", line.credits_pending);
      });
    }
    WriteJson(out);
    return;
  }
  Table table({"account", "asset", "debits", "credits", "held debits", "held credits"});
  for (const Line& line : lines) {
    table.Add({line.id, line.asset, audit::MoneyText(line.debits_posted, line.asset),
               audit::MoneyText(line.credits_posted, line.asset),
               audit::MoneyText(line.debits_pending, line.asset),
               audit::MoneyText(line.credits_pending, line.asset)});
  }
  WriteTable(table);
  Say("%s at %s\n", arguments.Get("ledger"), audit::TimeText(at_us));
}

ExitCode Run(const Arguments& arguments) {
  absl::StatusOr<BackupBooks> books = BackupBooks::Open(arguments);
  if (!books.ok())
    return absl::IsInvalidArgument(books.status()) ? ReportUsage(kName, books.status())
                                                   : ReportFailure(kName, books.status());
  const absl::StatusOr<backup::Cut> cut = books->FindCut(arguments.Get("at"));
  if (!cut.ok())
    return absl::IsInvalidArgument(cut.status()) ? ReportUsage(kName, cut.status())
                                                 : ReportFailure(kName, cut.status());
  const absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> built = books->NewBooks();
  if (!built.ok()) return ReportFailure(kName, built.status());
  Replay replay(**built);
  if (absl::Status fed = books->Feed(*cut, replay); !fed.ok()) return ReportFailure(kName, fed);
  const std::vector<Line> lines = (*built)->AccountsOf(arguments.Get("ledger"));
  if (lines.empty()) {
    Complain("%s: there is no ledger %s with accounts at that time\n", kName, arguments.Get("ledger"));
    return ExitCode::kUnfinished;
  }
  Print(arguments, lines, cut->at_us);
  return ExitCode::kOk;
}

}  // namespace

ExitCode RunBackupRead(const Words& words) {
  const std::string help = absl::StrCat(kHelp, backup::kStoreHelp, "\nFlags:\n");
  return RunCommand({kName, help, ReadFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
