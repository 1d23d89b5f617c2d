#include "ops/ledgerctl/charts/chart_templates.h"

namespace paxledger {
namespace {

constexpr ChartTemplate kChartTemplates[] = {
    {"wallet", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
    require: {asset: $ASSET, normal_side: debit}
  - match: "user:*:cash"
    type: liability
    name: Customer funds
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
  - match: "withdrawal:*"
    type: liability
    name: Withdrawals in progress
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
    clears_within_hours: 72
  - match: "suspense"
    type: liability
    name: Unidentified receipts
    require: {asset: $ASSET, normal_side: credit}
    clears_within_hours: 168
  - match: "capital"
    type: equity
    name: Capital
    require: {asset: $ASSET, normal_side: credit}
  - match: "fees:**"
    type: revenue
    name: Fees
    require: {asset: $ASSET, normal_side: credit}
  - match: "costs:**"
    type: expense
    name: Bank charges and losses
    require: {asset: $ASSET, normal_side: debit}
)"},
    {"marketplace", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
    require: {asset: $ASSET, normal_side: debit}
  - match: "processor:*"
    type: asset
    name: Due from payment processors
    require: {asset: $ASSET, normal_side: debit}
  - match: "rider:*:cash"
    type: liability
    name: Rider wallets
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
  - match: "rider:*:promo"
    type: liability
    name: Promotional credit
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
  - match: "driver:*:payable"
    type: liability
    name: Owed to drivers
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
  - match: "clearing:*"
    type: liability
    name: Clearing
    require: {asset: $ASSET, normal_side: credit}
    clears_within_hours: 48
  - match: "tax:*"
    type: liability
    name: Tax collected
    require: {asset: $ASSET, normal_side: credit}
  - match: "equity:*"
    type: equity
    name: Equity
    require: {asset: $ASSET, normal_side: credit}
  - match: "revenue:*"
    type: revenue
    name: Fees and commission
    require: {asset: $ASSET, normal_side: credit}
  - match: "expense:goodwill"
    type: expense
    name: Goodwill refunds
    require: {asset: $ASSET, normal_side: debit}
    pays_refunds: true
  - match: "expense:promotions"
    type: expense
    name: Promotions
    require: {asset: $ASSET, normal_side: debit}
  - match: "expense:card-fees"
    type: expense
    name: Card fees
    require: {asset: $ASSET, normal_side: debit}
)"},
    {"cards", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
    require: {asset: $ASSET, normal_side: debit}
  - match: "dispute:*"
    type: asset
    name: Disputes in progress
    require: {asset: $ASSET, normal_side: debit}
    clears_within_hours: 2880
  - match: "cardholder:*"
    type: liability
    name: Cardholder funds
    require: {asset: $ASSET, normal_side: credit, limit: debits_must_not_exceed_credits}
    open_on_first_credit: {asset: $ASSET}
  - match: "network:*"
    type: liability
    name: Owed to card networks
    require: {asset: $ASSET, normal_side: credit}
  - match: "capital"
    type: equity
    name: Capital
    require: {asset: $ASSET, normal_side: credit}
  - match: "interchange:**"
    type: revenue
    name: Interchange
    require: {asset: $ASSET, normal_side: credit}
  - match: "fees:**"
    type: revenue
    name: Cardholder fees
    require: {asset: $ASSET, normal_side: credit}
  - match: "costs:**"
    type: expense
    name: Network fees and fraud losses
    require: {asset: $ASSET, normal_side: debit}
)"},
};

}  // namespace

std::span<const ChartTemplate> ChartTemplates() { return kChartTemplates; }

}  // namespace paxledger
