#include "ops/ledgerctl/dispatch.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/spelling.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/help_pages.h"

namespace paxledger {
namespace {

/// A command line, sorted up to its first flag that is not global. Only the command knows whether that flag takes a value.
struct SortedWords {
  Words path;    // the command's name and positional arguments
  Words global;  // flags with their values
  Words rest;
  bool asks_for_help = false;
};

SortedWords SortWords(const Words& words) {
  const std::vector<Flag> global = WithConnectionFlags({});
  SortedWords sorted;
  auto word = words.begin();
  for (; word != words.end(); ++word) {
    // After a subcommand, -h is a valid id.
    if (*word == "--help" || (*word == "-h" && sorted.path.size() < 2) ||
        (*word == "help" && sorted.path.empty())) {
      sorted.asks_for_help = true;
    } else if (!word->starts_with("--")) {
      sorted.path.push_back(*word);
    } else {
      const size_t equals = word->find('=');
      const auto flag =
          std::ranges::find(global, std::string_view(*word).substr(0, equals).substr(2), &Flag::name);
      if (flag == global.end()) break;
      sorted.global.push_back(*word);
      const bool value_follows = !flag->value.empty() && equals == std::string::npos;
      if (value_follows && word + 1 != words.end()) sorted.global.push_back(*++word);
    }
  }
  sorted.rest.assign(word, words.end());
  if (!sorted.path.empty() && sorted.path.front() == "proof")
    sorted.path.insert(sorted.path.begin(), "audit");
  return sorted;
}

/// What is left of `path` after a name such as "ledgerctl audit run", with which it begins.
Words AfterName(std::string_view name, const Words& path) {
  return Words(path.begin() + std::ranges::count(name, ' '), path.end());
}

/// The innermost command that `path` names, or null.
const CliCommand* CommandAlong(const HelpPages& pages, Words path) {
  for (; !path.empty(); path.pop_back()) {
    if (const CliCommand* command = pages.Named(path).command) return command;
  }
  return nullptr;
}

ExitCode PrintHelp(const HelpPages& pages, const HelpPage& page) {
  WriteDocument(pages.Render(page));
  return ExitCode::kOk;
}

/// For a command line that names a group, but none of its commands.
ExitCode ExplainGroup(const HelpPages& pages, const HelpPage& group, const SortedWords& sorted) {
  const std::string_view name = group.topic.name;
  const Words unknown = AfterName(name, sorted.path);
  if (unknown.empty() ? sorted.asks_for_help : unknown.front() == "help") return PrintHelp(pages, group);
  const Words known = pages.WordsAfter(group);
  if (!unknown.empty()) {
    const std::string meant = ClosestWord(unknown.front(), known);
    Complain("%s: unknown command '%s'.%s\n", name, unknown.front(),
             meant.empty() ? "" : absl::StrCat(" Did you mean '", meant, "'?"));
  } else {
    Complain("%s: a command is needed%s.\n", name,
             sorted.rest.empty() ? "" : " before " + sorted.rest.front());
  }
  Complain("Commands: %s\nRun `%s --help` to see what they do.\n", absl::StrJoin(known, ", "), name);
  return ExitCode::kUsage;
}

/// Prints the page of the subcommand in `given`, which may be an alias or follow an argument. `named` is what the leading words alone name.
ExitCode PrintHelpAskedFor(const HelpPages& pages, const HelpPage& named, const CliCommand& command,
                           const Words& given) {
  const Subcommand* subcommand = ChooseSubcommand(command, given);
  const HelpPage* page = subcommand == nullptr ? nullptr : pages.Of(*subcommand);
  return PrintHelp(pages, page != nullptr && page->topic.name.starts_with(named.topic.name) ? *page : named);
}

}  // namespace

ExitCode RunLedgerctl(const Words& words) {
  const std::vector<CliCommand> commands = AllCommands();
  const HelpPages pages(commands);
  const SortedWords sorted = SortWords(words);
  const HelpPage& named = pages.Named(sorted.path);
  const CliCommand* command = CommandAlong(pages, sorted.path);
  if (command == nullptr) return ExplainGroup(pages, named, sorted);
  Words given = AfterName(command->name, sorted.path);
  const bool verb_may_follow = !sorted.rest.empty() && AfterName(named.topic.name, sorted.path).empty();
  if (!verb_may_follow && ChooseSubcommand(*command, given) == nullptr)
    return ExplainGroup(pages, named, sorted);
  if (sorted.asks_for_help) return PrintHelpAskedFor(pages, named, *command, given);
  given.insert(given.end(), sorted.global.begin(), sorted.global.end());
  given.insert(given.end(), sorted.rest.begin(), sorted.rest.end());
  const absl::StatusOr<CommandLine> line = ParseCommandLine(*command, given);
  if (line.ok() && line->subcommand == nullptr)
    return PrintHelpAskedFor(pages, named, *command, line->arguments.positional());
  return RunCommand(*command, given);
}

}  // namespace paxledger
