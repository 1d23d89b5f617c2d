// Walks the table of ledgerctl's subcommands: what a subcommand does not declare is rejected before it runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/help_pages.h"

namespace paxledger {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr char kLatin1[] = "M\xfcller";

Words Split(std::string_view text) { return absl::StrSplit(ToAbsl(text), ' ', absl::SkipEmpty()); }

/// A command line with every positional argument of the subcommand.
Words Typed(const Subcommand& subcommand) {
  Words words = Split(subcommand.usage);
  for (std::string& word : words)
    word = absl::ascii_islower(static_cast<unsigned char>(word[0])) ? word.substr(0, word.find('|')) : "X";
  return words;
}

Words With(Words words, const Flag& flag, const std::string& value = "1") {
  words.push_back(absl::StrCat("--", ToAbsl(flag.name)));
  if (!flag.value.empty()) words.push_back(value);
  return words;
}

/// Empty: the command line is accepted.
std::string ErrorOf(const CliCommand& command, const Words& words) {
  return std::string(ParseCommandLine(command, words).status().message());
}

std::string ErrorOf(std::string_view name, std::string_view words) {
  const std::vector<CliCommand> commands = AllCommands();
  const auto command =
      std::ranges::find(commands, absl::StrCat("ledgerctl ", ToAbsl(name)), &CliCommand::name);
  return command == commands.end() ? "no such command" : ErrorOf(*command, Split(words));
}

const Flag* Find(const CliCommand& command, std::string_view name) {
  const auto flag = std::ranges::find(command.flags, name, &Flag::name);
  return flag == command.flags.end() ? nullptr : &*flag;
}

TEST(LedgerctlFlags, EverySubcommandRejectsEveryForeignFlag) {
  const std::vector<CliCommand> commands = AllCommands();
  std::vector<Flag> all = {{"no-such-flag", "", "", ""}};
  for (const CliCommand& command : commands) {
    for (const Flag& flag : command.flags) {
      if (std::ranges::count(all, flag.name, &Flag::name) == 0) all.push_back(flag);
    }
  }
  size_t rejected = 0;
  for (const CliCommand& command : commands) {
    for (const Subcommand& subcommand : command.subcommands) {
      ASSERT_EQ(ErrorOf(command, Typed(subcommand)), "") << command.name << " " << subcommand.usage;
      for (const Flag& any : all) {
        const Flag* own = Find(command, any.name);
        if (own != nullptr && TakesFlag(subcommand, any.name)) continue;
        ++rejected;
        EXPECT_THAT(
            ErrorOf(command, With(Typed(subcommand), own == nullptr ? any : *own)),
            AllOf(HasSubstr(
                      absl::StrCat("--", ToAbsl(any.name), " is not a flag of '", Split(command.name)[1])),
                  HasSubstr(std::string(subcommand.usage.substr(0, subcommand.usage.find_first_of(" |"))))))
            << command.name << " " << subcommand.usage;
      }
    }
  }
  EXPECT_GT(rejected, 10'000u);
}

TEST(LedgerctlFlags, TheTableAndTheHelpNameTheSameFlags) {
  for (const CliCommand& command : AllCommands()) {
    for (const Flag& flag : command.flags) {
      const auto takes = [&](const Subcommand& subcommand) { return TakesFlag(subcommand, flag.name); };
      const bool rejects_global = command.name == "ledgerctl access-journal" && flag.name == "ledger";
      EXPECT_NE(std::ranges::any_of(command.subcommands, takes), rejects_global)
          << command.name << " --" << flag.name;
    }
    for (const Subcommand& subcommand : command.subcommands) {
      Words names = subcommand.flags == kEveryFlag ? Words() : Split(subcommand.flags);
      for (const FlagRule& rule : subcommand.rules) {
        std::ranges::copy(Split(absl::StrCat(ToAbsl(rule.flags), " ", ToAbsl(rule.others))),
                          std::back_inserter(names));
      }
      for (const std::string& name : names) {
        EXPECT_TRUE(Find(command, name) != nullptr && TakesFlag(subcommand, name))
            << command.name << " " << subcommand.usage << " --" << name;
      }
    }
  }
}

TEST(LedgerctlFlags, EverySubcommandHasAHelpPageWithJustItsFlags) {
  const std::vector<CliCommand> commands = AllCommands();
  const HelpPages pages(commands);
  for (const CliCommand& command : commands) {
    for (const Subcommand& subcommand : command.subcommands) {
      SCOPED_TRACE(DocumentedName(command, subcommand));
      const HelpPage* page = pages.Of(subcommand);
      EXPECT_EQ(page == nullptr, subcommand.is_legacy);
      if (page == nullptr) continue;
      const std::string text = pages.Render(*page);
      for (const Flag& flag : command.flags) {
        EXPECT_NE(flag.help, "") << flag.name;
        if (IsGlobalFlag(flag.name)) continue;
        EXPECT_EQ(absl::StrContains(text, absl::StrCat("\n  --", ToAbsl(flag.name), " ")),
                  TakesFlag(subcommand, flag.name))
            << flag.name;
      }
      for (const FlagHelp& special : page->topic.flags)
        EXPECT_TRUE(special.name.empty() || TakesFlag(subcommand, special.name)) << special.name;
    }
  }
}

TEST(LedgerctlFlags, EverySubcommandRejectsSurplusArguments) {
  for (const CliCommand& command : AllCommands()) {
    for (const Subcommand& subcommand : command.subcommands) {
      if (absl::StrContains(ToAbsl(subcommand.usage), "...")) continue;
      Words words = Typed(subcommand);
      words.insert(words.end(), {"surplus", "surplus"});
      EXPECT_THAT(ErrorOf(command, words), HasSubstr("unexpected argument 'surplus'"))
          << command.name << " " << subcommand.usage;
    }
  }
}

TEST(LedgerctlFlags, FlagsMayComeBeforeTheSubcommand) {
  EXPECT_EQ(ErrorOf("transfer", "--ledger shop --amount 5 post hold-1"), "");
  EXPECT_THAT(ErrorOf("transfer", "--amount 5 void hold-1"),
              HasSubstr("--amount is not a flag of 'transfer void ID'"));
  EXPECT_THAT(ErrorOf("transfer", "--amuont 5 void hold-1"), HasSubstr("unknown flag --amuont"));
  EXPECT_EQ(ErrorOf("transfer", "void hold-1 --reference --amount"), "");
}

TEST(LedgerctlFlags, RejectsFlagsThatContradictEachOtherOrWouldBeIgnored) {
  const char* cases[][3] = {
      {"transfer", "post --timeout 1h", "--timeout is not a flag of 'transfer post'"},
      {"transfer", "post hold-1 --debit a", "--debit is not a flag of 'transfer post ID'"},
      {"transfer", "post hold-1 --keep-rest", "--keep-rest needs --amount"},
      {"transfer", "reverse pay --amount 1 --rest", "--amount cannot be combined with --rest"},
      {"transfer", "transaction a,b,1 --notice 1m", "--notice needs --timeout"},
      {"transfer", "list --asset USD/2", "--asset needs --amount or --amount-min or --amount-max"},
      {"account", "unfreeze a --side debits", "--side is not a flag of 'account unfreeze ID'"},
      {"account", "spending a --dry-run", "--dry-run needs --payment"},
      {"account", "get a --local --snapshot", "--local cannot be combined with --snapshot"},
      {"account", "list --prefix a --subject s", "--prefix cannot be combined with --subject"},
      {"account", "statement a --from t --on d", "--from cannot be combined with --on"},
      {"ledger", "empty sandbox-a --placement spread", "--placement is not a flag of 'ledger empty ID'"},
      {"keys", "make shop --ledger shop", "--ledger needs --ledgers"},
      {"events", "--start newest --cursor c", "--start cannot be combined with --cursor"},
      {"cluster", "drain dc1 --no-wait --timeout 5s", "--no-wait cannot be combined with --timeout"},
      {"cluster", "undo last --ledger shop", "--ledger is not a flag of 'cluster undo VERSION'"},
      {"audit run", "--state-key key.pem", "--state-key needs --state"},
      {"audit decide", "r1 reject --all", "--all is not a flag of 'audit decide ID reject'"},
      {"import", "rows.csv --fund-id f-{account}", "--fund-id needs --fund"},
  };
  for (const auto& [command, words, error] : cases) EXPECT_THAT(ErrorOf(command, words), HasSubstr(error));
  EXPECT_EQ(ErrorOf("events", "--start newest --cursor="), "")
      << "the first call of a loop has no cursor yet";
}

TEST(LedgerctlFlags, OnlyPathsMayBeOtherThanUtf8) {
  const std::set<std::string_view> placeholders = {"FILE", "DIR"};
  for (const CliCommand& command : AllCommands()) {
    for (const Subcommand& subcommand : command.subcommands) {
      for (const Flag& flag : command.flags) {
        if (flag.value.empty() || !TakesFlag(subcommand, flag.name)) continue;
        const bool is_store = (command.name.starts_with("ledgerctl backup") ||
                               command.name == "ledgerctl export" || command.name == "ledgerctl archive") &&
                              (flag.value == "URL" || flag.name == "recipient");
        const bool is_path = placeholders.contains(flag.value) || is_store || flag.name.ends_with("mapping");
        const std::string error = ErrorOf(command, With(Typed(subcommand), flag, kLatin1));
        EXPECT_NE(absl::StrContains(error, absl::StrCat("--", ToAbsl(flag.name), " is not valid UTF-8")),
                  is_path)
            << command.name << " --" << flag.name << ": " << error;
      }
    }
  }
  EXPECT_THAT(ErrorOf("account", absl::StrCat("metadata a k=v name=", kLatin1)),
              HasSubstr("NAME=TEXT... is not valid UTF-8"));
  EXPECT_THAT(ErrorOf("account", kLatin1), HasSubstr("not valid UTF-8"));
  EXPECT_EQ(ErrorOf("account", "metadata a name=Müller"), "");
  for (const char* command : {"import", "audit reconcile", "audit compare", "audit verify", "backup salvage"})
    EXPECT_EQ(ErrorOf(command, kLatin1), "") << command;
  EXPECT_EQ(ErrorOf("audit proof", absl::StrCat("verify ", kLatin1)), "");
  EXPECT_EQ(ErrorOf("mapping", absl::StrCat("show ./", kLatin1)), "");
}

}  // namespace
}  // namespace paxledger
