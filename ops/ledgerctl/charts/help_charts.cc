#include <span>

#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr HelpTopic kChartTopics[] = {
    {"ledgerctl chart init", R"(Print a chart of accounts to start from.

Usage: ledgerctl chart init [KIND] [flags]

KIND is wallet (the default), marketplace or cards. This needs no cluster.
Each class requires the asset and the normal side of its new accounts. For a second asset, remove `asset` from `require`, or add classes.

Examples:
  ledgerctl chart init marketplace --asset EUR/2 > chart.yaml
)"},
    {"ledgerctl chart set", R"(Replace the chart with a YAML or JSON file.

Usage: ledgerctl chart set FILE [flags]

The new version applies to all accounts, also in reports of past days. It changes no account and no closed period.

Examples:
  ledgerctl chart set chart.yaml --dry-run
  ledgerctl chart set chart.yaml
)"},
    {"ledgerctl chart get", R"(Print the chart as YAML, which `chart set` accepts.

Usage: ledgerctl chart get [flags]

Examples:
  ledgerctl chart get > chart.yaml
)"},
    {"ledgerctl report balance-sheet", R"(Show assets, liabilities and equity at the end of a business day.

Usage: ledgerctl report balance-sheet [flags]

Examples:
  ledgerctl report balance-sheet --on 2026-03-31
  ledgerctl report balance-sheet --on 2026-03-31 --format html > march.html
  ledgerctl report balance-sheet --in USD/2 --rates EUR/2=1.0850,JPY/0=0.0067
)"},
    {"ledgerctl report income-statement", R"(Show revenue and expenses over a range of business days.

Usage: ledgerctl report income-statement [flags]

Transfers with the chart's closing_code are left out.

Examples:
  ledgerctl report income-statement --from-date 2026-03-01 --until-date 2026-03-31
)"},
    {"ledgerctl report uncleared", R"(List the accounts that should return to zero, and have not.

Usage: ledgerctl report uncleared [flags]

This covers the classes that have clears_within_hours.

Examples:
  ledgerctl report uncleared --overdue
)"},
};

}  // namespace

std::span<const HelpTopic> ChartTopics() { return kChartTopics; }

}  // namespace paxledger
