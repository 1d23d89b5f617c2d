#pragma once

#include <array>
#include <span>
#include <string_view>

/// The help texts of subcommands. The text of a command is in its CliCommand, and has the same form.
namespace paxledger {

struct FlagHelp {
  std::string_view name;
  std::string_view help;
};

struct HelpTopic {
  std::string_view name;  // "ledgerctl transfer create"
  /// A summary of one line, then "Usage:", details and "Examples:". HelpPages adds subcommands, flags and exit codes from the command table.
  std::string_view text;
  /// For flags that mean something else here than in the rest of the command. Their default is not shown.
  std::array<FlagHelp, 6> flags{};
};

/// Accounts and ledgers.
std::span<const HelpTopic> AccountTopics();
/// Transfers and transactions.
std::span<const HelpTopic> PaymentTopics();
std::span<const HelpTopic> TransactionTopics();
/// Keys, approvals, personal data and webhooks.
std::span<const HelpTopic> AccessTopics();
/// Audits, periods and mappings.
std::span<const HelpTopic> AuditTopics();
/// Charts of accounts and financial reports.
std::span<const HelpTopic> ChartTopics();
/// Warehouse exports.
std::span<const HelpTopic> ExportTopics();
/// The cluster and its backups.
std::span<const HelpTopic> ClusterTopics();

}  // namespace paxledger
