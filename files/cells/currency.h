#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace paxledger::files {

/// A code of ISO 4217 or of a common coin, a sign or a name: "EUR", "€", "euro".
bool IsCurrency(std::string_view text);
/// Whether what is written can be the currency `code`. "$" can be several.
bool MayBeCurrency(std::string_view written, std::string_view code);
/// By ISO 4217; 2 of all that it does not know.
uint32_t DecimalsOf(std::string_view code);

/// "Amount (EUR)", "Betrag in €", "amount_usd".
struct ColumnName {
  std::string key;  // of the rest
  std::string currency;
};
ColumnName ReadColumnName(std::string_view name);

/// Of a line around a table: "Currency: USD", "All amounts in USD", "Account 7 (USD)". Empty: it names none.
std::string CurrencyOfLine(std::string_view line);

}  // namespace paxledger::files
