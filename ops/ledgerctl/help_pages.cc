#include "ops/ledgerctl/help_pages.h"

#include <algorithm>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr HelpTopic kProgramTopic = {"ledgerctl", R"(The command-line client of a PaxLedger cluster.

Usage: ledgerctl COMMAND [ARGUMENT...] [flags]

Add --help to any command to see its flags and examples. Defaults are shown in [brackets].
The flags below are global: you can put them before or after the command. `ledgerctl --version` prints the release, commit and format level.
A DATE is a business day of the ledger, such as 2026-03-31. A TIME is in RFC 3339 format, such as 2026-03-31T12:00:00Z.
A DURATION is a number with a unit, such as 250ms, 30s, 15m, 12h or 7d.
See docs/reference/ledgerctl.md.

Examples:
  ledgerctl account create alice --asset USD/2
  ledgerctl transfer create --debit bank --credit alice --amount 100.00 --id deposit-1
  ledgerctl --ledger shop --json account get alice
)"};
constexpr char kProgramExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was declined or rejected, or a file could not be read or written
  2  the command line is wrong
  3  the outcome is not known, or the work is not finished: run it again (a transfer with the same --id)
  4  no node could process the request
  5  a check found a difference, an import left rows out, or a rollout was rolled back
)";

std::string_view NameOfPage(const HelpPage& page) { return page.topic.name; }

/// Only the flags that the page's subcommand takes.
std::string FlagSections(const HelpPage& page) {
  std::vector<Flag> own;
  Words global;
  for (Flag flag : page.command->flags) {
    if (!TakesFlag(*page.subcommand, flag.name)) continue;
    const auto special = std::ranges::find(page.topic.flags, flag.name, &FlagHelp::name);
    if (special != page.topic.flags.end()) {
      flag.help = special->help;
      flag.default_value = {};
    } else if (IsGlobalFlag(flag.name)) {
      global.emplace_back(flag.name);
      continue;
    }
    own.push_back(flag);
  }
  return absl::StrCat(own.empty() ? "" : "\nFlags:\n", DescribeFlags(own), "\nGlobal flags: --",
                      absl::StrJoin(global, ", --"), " (see `ledgerctl help`)\n");
}

}  // namespace

HelpPages::HelpPages(const std::vector<CliCommand>& commands) {
  pages_.push_back({kProgramTopic});
  for (const CliCommand& command : commands) pages_.push_back({{command.name, command.help}, &command});
  for (const auto topics : {AccountTopics(), PaymentTopics(), TransactionTopics(), AccessTopics(),
                            AuditTopics(), ChartTopics(), ExportTopics(), ClusterTopics()}) {
    for (const HelpTopic& topic : topics) pages_.push_back({topic});
  }
  for (const CliCommand& command : commands) {
    for (const Subcommand& subcommand : command.subcommands) {
      const std::string name = DocumentedName(command, subcommand);
      const auto page = std::ranges::find(pages_, std::string_view(name), NameOfPage);
      if (page == pages_.end()) continue;
      page->command = &command;
      page->subcommand = &subcommand;
    }
  }
}

const HelpPage* HelpPages::Child(const HelpPage& page, const std::string& word) const {
  if (word.find(' ') != std::string::npos) return nullptr;
  const std::string name = absl::StrCat(ToAbsl(page.topic.name), " ", word);
  const auto child = std::ranges::find(pages_, std::string_view(name), NameOfPage);
  return child == pages_.end() ? nullptr : &*child;
}

const HelpPage& HelpPages::Named(const Words& words) const {
  const HelpPage* page = &pages_.front();
  for (const std::string& word : words) {
    const HelpPage* child = Child(*page, word);
    if (child == nullptr) break;
    page = child;
  }
  return *page;
}

const HelpPage* HelpPages::Of(const Subcommand& subcommand) const {
  const auto page = std::ranges::find(pages_, &subcommand, &HelpPage::subcommand);
  return page == pages_.end() ? nullptr : &*page;
}

Words HelpPages::WordsAfter(const HelpPage& page) const {
  Words words;
  for (const HelpPage& other : pages_) {
    const std::string_view name = other.topic.name;
    const size_t space = name.rfind(' ');
    if (space != std::string_view::npos && name.substr(0, space) == page.topic.name)
      words.emplace_back(name.substr(space + 1));
  }
  return words;
}

std::string HelpPages::Render(const HelpPage& page) const {
  std::string out(page.topic.text);
  const Words words = WordsAfter(page);
  if (!words.empty()) out += "\nCommands:\n";
  for (const std::string& word : words) {
    const HelpPage* child = Child(page, word);
    const std::string_view text = child == nullptr ? "" : child->topic.text;
    absl::StrAppendFormat(&out, "  %-14s  %s\n", word, ToAbsl(text.substr(0, text.find('\n'))));
  }
  if (&page == &pages_.front())
    absl::StrAppend(&out, "\nFlags:\n", DescribeFlags(WithConnectionFlags({})), kProgramExitCodes);
  if (page.subcommand != nullptr) absl::StrAppend(&out, FlagSections(page), ToAbsl(page.command->exit_codes));
  return out;
}

}  // namespace paxledger
