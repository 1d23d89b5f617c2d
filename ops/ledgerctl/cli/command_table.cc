#include "ops/ledgerctl/cli/command_table.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/text/utf8.h"
#include "ops/ledgerctl/cli/spelling.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kGlobalFlags = "endpoints ca api-key-file proxy ledger json help";

Words Split(std::string_view text, char separator = ' ') {
  return absl::StrSplit(ToAbsl(text), separator, absl::SkipEmpty());
}

bool Lists(std::string_view list, std::string_view name, char separator = ' ') {
  return std::ranges::count(Split(list, separator), name) > 0;
}

std::string FlagList(std::string_view names, const char* separator) {
  return "--" + absl::StrJoin(Split(names), absl::StrCat(separator, "--"));
}

bool IsLiteral(const std::string& word) {
  return absl::ascii_islower(static_cast<unsigned char>(word.front()));
}

bool NamesPath(std::string_view placeholder) {
  return absl::StrContains(ToAbsl(placeholder), "FILE") || absl::StrContains(ToAbsl(placeholder), "DIR");
}

/// Without aliases: "refund ID".
std::string DocumentedUsage(const Subcommand& subcommand) {
  Words words = Split(subcommand.usage);
  for (std::string& word : words) {
    if (IsLiteral(word)) word = Split(word, '|').front();
  }
  return absl::StrJoin(words, " ");
}

/// "transfer void ID"
std::string Title(const CliCommand& command, const Subcommand& subcommand) {
  const std::string_view name = command.name.substr(command.name.find(' ') + 1);
  return absl::StrCat(ToAbsl(name), subcommand.usage.empty() ? "" : " ", DocumentedUsage(subcommand));
}

/// How the positional arguments fit a usage.
struct Fit {
  bool named = true;  // they have all its literal words
  size_t literals = 0;
  size_t required = 0;
  size_t allowed = 0;
};

Fit FitOf(const Subcommand& subcommand, const Words& given) {
  Fit fit;
  const Words usage = Split(subcommand.usage);
  for (size_t i = 0; i < usage.size(); ++i) {
    if (IsLiteral(usage[i])) {
      ++fit.literals;
      fit.named = fit.named && i < given.size() && Lists(usage[i], given[i], '|');
    }
    if (!usage[i].starts_with('[')) ++fit.required;
    fit.allowed = absl::StrContains(usage[i], "...") ? SIZE_MAX : i + 1;
  }
  return fit;
}

absl::Status CheckUtf8(const std::string& what, std::string_view text) {
  for (std::string_view rest = text; !rest.empty();) {
    const size_t bytes = Utf8Sequence(rest);
    if (bytes == 0) {
      return absl::InvalidArgumentError(absl::StrCat(what, " is not valid UTF-8: '", ToAbsl(text),
                                                     "'. Check the encoding of your terminal or script"));
    }
    rest.remove_prefix(bytes);
  }
  return absl::OkStatus();
}

absl::Status NoSubcommand(const CliCommand& command, const Words& given) {
  for (const std::string& word : given) {
    if (absl::Status text = CheckUtf8("an argument", word); !text.ok()) return text;
  }
  Words usages;
  for (const Subcommand& subcommand : command.subcommands) {
    if (!subcommand.is_legacy) usages.push_back(DocumentedUsage(subcommand));
  }
  return absl::InvalidArgumentError(
      absl::StrCat(given.empty() ? "a subcommand is needed"
                                 : absl::StrCat("unknown subcommand '", absl::StrJoin(given, " "), "'"),
                   ". Use one of: ", absl::StrJoin(usages, ", ")));
}

absl::Status CheckPositional(const CliCommand& command, const Subcommand& subcommand, const Words& given) {
  const Fit fit = FitOf(subcommand, given);
  const Words usage = Split(subcommand.usage);
  const std::string title = Title(command, subcommand);
  if (given.size() > fit.allowed)
    return absl::InvalidArgumentError(
        absl::StrCat("unexpected argument '", given[fit.allowed], "' for '", title, "'"));
  if (given.size() < fit.required)
    return absl::InvalidArgumentError(absl::StrCat(usage[given.size()], " is needed for '", title, "'"));
  absl::Status status;
  for (size_t i = 0; i < given.size(); ++i) {
    const std::string& placeholder = usage[std::min(i, usage.size() - 1)];
    if (!NamesPath(placeholder)) status.Update(CheckUtf8("the argument " + placeholder, given[i]));
  }
  return status;
}

absl::Status ForeignFlag(const CliCommand& command, const Subcommand& subcommand, std::string_view flag) {
  std::string text = absl::StrCat("--", ToAbsl(flag), " is not a flag of '", Title(command, subcommand), "'");
  Words owners;
  for (const Subcommand& other : command.subcommands) {
    if (!other.is_legacy && Lists(other.flags, flag))
      owners.push_back(absl::StrCat("'", DocumentedUsage(other), "'"));
  }
  if (!owners.empty())
    return absl::InvalidArgumentError(absl::StrCat(text, "; it is for ", absl::StrJoin(owners, ", ")));
  Words taken;
  for (const Flag& known : command.flags) {
    if (TakesFlag(subcommand, known.name)) taken.emplace_back(known.name);
  }
  if (const std::string meant = ClosestWord(flag, taken); !meant.empty())
    absl::StrAppend(&text, ". Did you mean --", meant, "?");
  return absl::InvalidArgumentError(text);
}

absl::Status CheckRule(const FlagRule& rule, const CliCommand& command, const Arguments& arguments,
                       const std::string& title) {
  const auto counts = [&](const std::string& name) {
    if (!arguments.Given(name)) return false;
    const bool is_switch = std::ranges::find(command.flags, name, &Flag::name)->value.empty();
    return rule.kind == FlagRule::Kind::kNeeds || is_switch || !arguments.Get(name).empty();
  };
  const Words flags = Split(rule.flags), others = Split(rule.others);
  const auto flag = std::ranges::find_if(flags, counts), other = std::ranges::find_if(others, counts);
  if (flag == flags.end()) return absl::OkStatus();
  if (rule.kind == FlagRule::Kind::kNeeds && other == others.end())
    return absl::InvalidArgumentError(
        absl::StrCat("--", *flag, " needs ", FlagList(rule.others, " or "), " in '", title, "'"));
  if (rule.kind == FlagRule::Kind::kExcludes && other != others.end())
    return absl::InvalidArgumentError(
        absl::StrCat("--", *flag, " cannot be combined with --", *other, " in '", title, "'"));
  return absl::OkStatus();
}

/// The command's flags, and one for each unknown flag in `words`. With these the parser gets far enough to tell which subcommand is meant.
std::vector<Flag> WithUnknownFlags(const CliCommand& command, const Words& words) {
  std::vector<Flag> flags = command.flags;
  for (const std::string_view word : words) {
    if (!word.starts_with("--") || word.size() < 3) continue;
    const size_t equals = word.find('=');
    const std::string_view name = word.substr(0, equals).substr(2);
    if (std::ranges::count(flags, name, &Flag::name) == 0)
      flags.push_back({name, equals == std::string_view::npos ? "" : "VALUE", "", ""});
  }
  return flags;
}

}  // namespace

const Subcommand* ChooseSubcommand(const CliCommand& command, const Words& given) {
  const Subcommand* chosen = nullptr;
  Fit best;
  for (const Subcommand& subcommand : command.subcommands) {
    const Fit fit = FitOf(subcommand, given);
    const bool better = chosen == nullptr || fit.literals > best.literals ||
                        (fit.literals == best.literals && given.size() > best.allowed);
    if (!fit.named || !better) continue;
    chosen = &subcommand;
    best = fit;
  }
  return chosen;
}

std::string DocumentedName(const CliCommand& command, const Subcommand& subcommand) {
  std::string name(command.name);
  for (const std::string& word : Split(DocumentedUsage(subcommand))) {
    if (IsLiteral(word)) absl::StrAppend(&name, " ", word);
  }
  return name;
}

bool IsGlobalFlag(std::string_view flag) { return Lists(kGlobalFlags, flag); }

bool TakesFlag(const Subcommand& subcommand, std::string_view flag) {
  if (Lists(subcommand.without, flag)) return false;
  return subcommand.flags == kEveryFlag || IsGlobalFlag(flag) || Lists(subcommand.flags, flag);
}

absl::StatusOr<CommandLine> ParseCommandLine(const CliCommand& command, const Words& words) {
  const std::vector<Flag> flags = WithUnknownFlags(command, words);
  absl::StatusOr<Arguments> arguments = Arguments::Parse(flags, words);
  if (!arguments.ok()) return arguments.status();
  if (arguments->Given("help")) return CommandLine{nullptr, *std::move(arguments)};
  const Subcommand* subcommand = ChooseSubcommand(command, arguments->positional());
  absl::Status status;
  for (size_t i = 0; i < flags.size(); ++i) {
    const Flag& flag = flags[i];
    if (!arguments->Given(flag.name)) continue;
    const std::string name = absl::StrCat("--", ToAbsl(flag.name));
    const bool unknown = i >= command.flags.size();
    status.Update(CheckUtf8("a flag", name));
    if (subcommand != nullptr && (unknown || !TakesFlag(*subcommand, flag.name)))
      status.Update(ForeignFlag(command, *subcommand, flag.name));
    if (unknown) status.Update(absl::InvalidArgumentError("unknown flag " + name));
    if (flag.content == Flag::Content::kText && !NamesPath(flag.value))
      status.Update(CheckUtf8("the value of " + name, arguments->Get(flag.name)));
  }
  if (subcommand == nullptr) return status.ok() ? NoSubcommand(command, arguments->positional()) : status;
  status.Update(CheckPositional(command, *subcommand, arguments->positional()));
  for (const FlagRule& rule : subcommand->rules)
    status.Update(CheckRule(rule, command, *arguments, Title(command, *subcommand)));
  if (!status.ok()) return status;
  return CommandLine{subcommand, *std::move(arguments)};
}

ExitCode RunCommand(const CliCommand& command, const Words& words) {
  const absl::StatusOr<CommandLine> line = ParseCommandLine(command, words);
  if (!line.ok()) return ReportUsage(command.name, line.status());
  if (line->subcommand == nullptr) {
    WriteHelp(command.help, command.flags, command.exit_codes);
    return ExitCode::kOk;
  }
  if (const auto* run = std::get_if<0>(&line->subcommand->run)) return (*run)(line->arguments);
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(line->arguments, 1);
  if (!client.ok()) return ReportUsage(command.name, client.status());
  return std::get<1>(line->subcommand->run)(line->arguments, **client);
}

}  // namespace paxledger
