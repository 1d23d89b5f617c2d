#pragma once

#include <string_view>
#include <utility>

namespace paxledger::files {

/// By name, for the exports of these services in English, and of that bank in German. Accounts and asset are the user's to add.
inline constexpr std::pair<std::string_view, std::string_view> kReadyMappings[] = {
    {"paypal", R"(# PayPal: activity download
source = paypal
date = {Date}
amount = {Gross}
fee = {Fee}
net = {Net}
currency = {Currency}
bank-id = {Transaction ID}
counterparty = {Name}
)"},
    {"revolut", R"(# Revolut: account statement
source = revolut
date = {Completed Date}
amount = {Amount}
fee = {Fee}
currency = {Currency}
balance = {Balance}
text = {Description}
code = {Type}
decimal = dot
)"},
    {"sparkasse", R"(# Sparkasse: CSV-CAMT
source = sparkasse
date = {Buchungstag}
value-date = {Valutadatum}
amount = {Betrag}
currency = {Waehrung}
end-to-end-id = {Kundenreferenz (End-to-End)}
counterparty = {Beguenstigter/Zahlungspflichtiger}
text = {Verwendungszweck}
code = {Buchungstext}
take = Info=Umsatz gebucht
decimal = comma
)"},
    {"stripe", R"(# Stripe: itemized balance change, or payout reconciliation
source = stripe
date = {created_utc}
amount = {gross}
fee = {fee}
net = {net}
currency = {currency}
bank-id = {balance_transaction_id}
code = {reporting_category}
decimal = dot
)"},
    {"wise", R"(# Wise: balance statement; its amounts include the fees
source = wise
date = {Date}
amount = {Amount}
currency = {Currency}
balance = {Running Balance}
bank-id = {TransferWise ID}
reference = {Payment Reference}
text = {Description}
date-order = dmy
decimal = dot
)"}};

}  // namespace paxledger::files
