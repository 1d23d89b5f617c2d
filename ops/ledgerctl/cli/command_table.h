#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "clients/cpp/client.h"
#include "ops/ledgerctl/cli/connection.h"

/// How a command declares its subcommands, and how a command line is checked against that declaration before anything is sent.
namespace paxledger {

using Words = std::vector<std::string>;

/// A condition on the flags of one command line. Both sides are flag names, separated by spaces.
struct FlagRule {
  enum class Kind : uint8_t { kNeeds, kExcludes };
  Kind kind;
  std::string_view flags;
  std::string_view others;
};
/// Each of `flags` has an effect only together with one of `any_of`.
constexpr FlagRule Needs(std::string_view flags, std::string_view any_of) {
  return {FlagRule::Kind::kNeeds, flags, any_of};
}
/// None of `flags` can be combined with one of `others`. A flag whose value is empty does not count.
constexpr FlagRule Excludes(std::string_view flags, std::string_view others) {
  return {FlagRule::Kind::kExcludes, flags, others};
}

/// For `Subcommand::flags`: all flags of the command.
inline constexpr char kEveryFlag[] = "*";

/// One form of a command.
///
///     {"void ID", "id code reference dry-run", Void}
///     {"refund|reverse ID", "amount rest", Refund, {Excludes("amount", "rest")}}
struct Subcommand {
  /// The words after the command's name. A lower-case word is typed as it stands, and `a|b` gives it an alias. An upper-case word is a
  /// positional argument: `[X]` is optional and `X...` repeats. One with FILE or DIR in its name may be a path, which need not be UTF-8.
  std::string_view usage;
  /// The names of its flags, separated by spaces. It also takes the global flags that its command has: --endpoints, --ca, --api-key-file,
  /// --ledger, --json and --help.
  std::string flags;
  /// `Arguments::positional` holds all words of `usage`. The second form gets a client of the cluster.
  std::variant<ExitCode (*)(const Arguments&), ExitCode (*)(const Arguments&, Client&)> run;
  std::vector<FlagRule> rules{};
  /// Global flags that it rejects, because ignoring them would mislead.
  std::string_view without{};
  /// It still works, but help and hints do not offer it.
  bool is_legacy = false;
};

inline Subcommand Legacy(Subcommand subcommand) {
  subcommand.is_legacy = true;
  return subcommand;
}

struct CliCommand {
  std::string_view name;  // "ledgerctl audit run"
  std::string help;
  std::vector<Flag> flags;  // describes each flag of its subcommands
  std::string_view exit_codes;
  std::vector<Subcommand> subcommands;
};

bool IsGlobalFlag(std::string_view flag);
bool TakesFlag(const Subcommand& subcommand, std::string_view flag);
/// Without aliases and arguments: "ledgerctl transfer refund".
std::string DocumentedName(const CliCommand& command, const Subcommand& subcommand);
/// The subcommand with the most literal words in the positional arguments `given`, or null. Among equals it is the first that has room for all
/// arguments, or else the last.
const Subcommand* ChooseSubcommand(const CliCommand& command, const Words& given);

struct CommandLine {
  const Subcommand* subcommand = nullptr;  // points into the command; null: --help was given
  Arguments arguments;
};
/// `words`: what follows the command's name.
/// Errors: kInvalidArgument  no such subcommand, a flag that it does not take, a broken rule, too few or too many positional arguments,
///                           or an argument that is not UTF-8
[[nodiscard]] absl::StatusOr<CommandLine> ParseCommandLine(const CliCommand& command, const Words& words);

/// Runs the subcommand that `words` name, or prints the help or what is wrong with them.
ExitCode RunCommand(const CliCommand& command, const Words& words);

}  // namespace paxledger
