#include "ops/ledgerctl/charts/chart_templates.h"

namespace paxledger {
namespace {

constexpr ChartTemplate kChartTemplates[] = {
    {"wallet", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
  - match: "user:*:cash"
    type: liability
    name: Customer funds
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
  - match: "withdrawal:*"
    type: liability
    name: Withdrawals in progress
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
    clears_within_hours: 72
  - match: "suspense"
    type: liability
    name: Unidentified receipts
    clears_within_hours: 168
  - match: "capital"
    type: equity
    name: Capital
  - match: "fees:**"
    type: revenue
    name: Fees
  - match: "costs:**"
    type: expense
    name: Bank charges and losses
)"},
    {"marketplace", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
  - match: "processor:*"
    type: asset
    name: Due from payment processors
  - match: "order:*"
    type: liability
    name: Orders not yet settled
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
    clears_within_hours: 720
  - match: "seller:*:payable"
    type: liability
    name: Owed to sellers
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
  - match: "seller:*:reserve"
    type: liability
    name: Seller reserves
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
  - match: "tax:*"
    type: liability
    name: Tax collected
  - match: "capital"
    type: equity
    name: Capital
  - match: "commission:**"
    type: revenue
    name: Commission
  - match: "costs:**"
    type: expense
    name: Processing fees and chargebacks
)"},
    {"cards", R"(
  - match: "bank:*"
    type: asset
    name: Bank accounts
  - match: "dispute:*"
    type: asset
    name: Disputes in progress
    clears_within_hours: 2880
  - match: "cardholder:*"
    type: liability
    name: Cardholder funds
    open_on_first_credit: {asset: $ASSET, limit: debits_must_not_exceed_credits}
  - match: "network:*"
    type: liability
    name: Owed to card networks
  - match: "capital"
    type: equity
    name: Capital
  - match: "interchange:**"
    type: revenue
    name: Interchange
  - match: "fees:**"
    type: revenue
    name: Cardholder fees
  - match: "costs:**"
    type: expense
    name: Network fees and fraud losses
)"},
};

}  // namespace

std::span<const ChartTemplate> ChartTemplates() { return kChartTemplates; }

}  // namespace paxledger
