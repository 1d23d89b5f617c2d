#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/terminal.h"
#include "ops/version.h"

namespace paxledger {
namespace {

constexpr char kHelp[] = R"(ledgerctl: works on a PaxLedger cluster over its HTTPS interface

  ledgerctl import FILE       posts the payments of a table or a bank's statement
  ledgerctl imports           what was imported, when and by whom
  ledgerctl mapping list|show|share
  ledgerctl account open|get|list|statement|balance|holds|limit|spending|freeze|unfreeze|close|reopen|metadata|personal
  ledgerctl transfer post|hold|void|reverse|transaction|cancel|get|list|personal
  ledgerctl transaction       get|reverse|cancel: one with all its transfers
  ledgerctl ledger create|get|set|list|balance|empty
  ledgerctl period            close|list|get|report|verify: business days that take no more entries
  ledgerctl subject           forget|status: the key to a person's texts
  ledgerctl events            what is committed, as it comes
  ledgerctl webhook           has events sent to a URL
  ledgerctl keys              make|list|show|rotate|revoke|self|refuse|refused: who may call
  ledgerctl approval          what waits for a second person
  ledgerctl access-journal    who changed or exported what, and who was refused
  ledgerctl status            the data centres: ready, how far behind, clock
  ledgerctl cluster           nodes and shards: add, drain, replace, move, wait; settings and upgrades
  ledgerctl alerts            what needs an operator now
  ledgerctl capacity          nodes, disks, memory and money for a given load
  ledgerctl audit quick       are the books balanced, do all replicas agree?
  ledgerctl audit run         checks the books of a data centre: adds up its whole journal
  ledgerctl audit report      has a server check its books, and keeps the result as a report
  ledgerctl audit verify      is a saved or printed report what a data centre signed?
  ledgerctl audit watch       compares the copies in all data centres, again and again
  ledgerctl audit export      the books for hledger, ledger and beancount, or as camt.053
  ledgerctl audit reconcile   matches a bank's statement with an account's
  ledgerctl audit decide      settles what that left open
  ledgerctl audit compare     holds the balances of another system against the ledger's
  ledgerctl audit proof       get|heads|verify|recheck: proofs that transfers are in the books
  ledgerctl backup run        copies the books to a store, and goes on with it
  ledgerctl backup status     what a store has, until when, and whether anything is missing
  ledgerctl backup verify     restores a backup to a folder, audits it, and throws it away
  ledgerctl backup read       shows a ledger as it was at a moment, without a cluster
  ledgerctl backup resend     posts transactions again that a restore left out
  ledgerctl backup salvage    adds to a backup what only the disks of a lost cluster have
  ledgerctl backup key        makes the key that it takes to read them

`ledgerctl COMMAND --help` explains the flags, `ledgerctl --version` says which release this is. Those that ask a cluster take --endpoints, --ca, --api-key-file and --ledger; all but `audit export` take --json.
A flag that a subcommand does not use is an error. Arguments must be UTF-8, except for file paths.

Exit codes: 0 ok; 1 refused; 2 wrong usage; 3 outcome not known yet, or audit incomplete: run it again (a transfer with the same --id, or cancel it);
            4 no data centre answers; 5 an audit found a difference, or an import left rows out
)";

constexpr char kBackupHelp[] = R"(ledgerctl backup run       copies the books to a store, and goes on with it
ledgerctl backup status    what a store has, until when, and whether anything is missing
ledgerctl backup verify    restores a backup to a folder, audits it, and throws it away
ledgerctl backup read      shows a ledger as it was at a moment, without a cluster
ledgerctl backup resend    posts transactions again that a restore left out
ledgerctl backup salvage   adds to a backup what only the disks of a lost cluster have
ledgerctl backup key       makes the key that it takes to read them

`ledgerctl backup VERB --help` explains the flags.
)";

/// The number of leading words that spell the command's name; 0: they name another.
size_t WordsOfName(const CliCommand& command, const Words& words) {
  const Words name = absl::StrSplit(ToAbsl(command.name), ' ');
  const size_t count = name.size() - 1;  // without "ledgerctl"
  return words.size() >= count && std::equal(name.begin() + 1, name.end(), words.begin()) ? count : 0;
}

bool AsksForHelp(const Words& words, size_t at) {
  return at < words.size() && (words[at] == "--help" || words[at] == "help" || words[at] == "-h");
}

ExitCode Run(Words words) {
  const std::string first = words.empty() ? "" : words[0];
  if (first == "--version") {
    Say("ledgerctl %s\n", kRelease);
    return ExitCode::kOk;
  }
  if (first == "proof") words.insert(words.begin(), "audit");
  const std::vector<CliCommand> commands = AllCommands();
  const auto length = [&](const CliCommand& command) { return WordsOfName(command, words); };
  const CliCommand& named = *std::ranges::max_element(commands, {}, length);
  if (const auto skipped = static_cast<std::ptrdiff_t>(length(named)); skipped > 0)
    return RunCommand(named, {words.begin() + skipped, words.end()});
  const size_t at = first == "backup" ? 1 : 0;
  if (AsksForHelp(words, at)) {
    WriteDocument(at == 0 ? kHelp : kBackupHelp);
    return ExitCode::kOk;
  }
  at == 0 ? Complain(kHelp) : Complain(kBackupHelp);
  if (at < words.size()) Complain("\nledgerctl: unknown command '%s'\n", words[at]);
  return ExitCode::kUsage;
}

}  // namespace
}  // namespace paxledger

int main(int argc, char** argv) { return static_cast<int>(paxledger::Run({argv + 1, argv + argc})); }
