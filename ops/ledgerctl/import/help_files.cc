#include "ops/ledgerctl/import/help_files.h"

#include "ops/ledgerctl/cli/help_topics.h"

namespace paxledger {
namespace {

constexpr FlagHelp kReadingFlagHelp[] = {
    {"debit", "the account that pays (required)"},
    {"credit", "the account that is paid; for a bank statement, the statement's account (required)"},
    {"asset", "the asset of all amounts, such as EUR/2 (required)"},
    {"id", "the transfer's id (default: derived from the row's content)"},
    {"source", "without --id: identical rows from different sources count as different payments"},
    {"fee-account", "the account that receives the fees, which the --credit account pays"},
    {"subject", "the person whom a row is about; encrypts its counterparty, text and reference"},
    {"intraday", "accept a report that a later statement repeats: camt.052, camt.054 or MT942"},
    {"reference", "the transfer's reference"},
    {"amount-out", "the amount of debits, if they have their own column"},
    {"direction", "the column that says debit or credit"},
    {"fee", "a fee that is charged in addition to the amount; add several columns as '{A} + {B}'"},
    {"net", "the net amount, which is checked; without --fee, the fee is the difference to the amount"},
    {"balance", "the running balance"},
    {"currency", "the row's currency; rows in another currency are rejected"},
    {"value-date", "the value date"},
    {"end-to-end-id", "the id that the payer gave the payment"},
    {"bank-id", "the id that the bank gave the payment"},
    {"batch-id", "the id of the payout or batch that the row belongs to"},
    {"counterparty", "the other party's name"},
    {"text", "the description of the payment"},
    {"code", "the transfer's code"},
    {"take", "only rows with one of these values; * matches any, and ; separates columns"},
    {"closing-balance", "the bank's balance after the last row; the rows are checked against it"},
    {"statement", "the bank account to read, if statements or a column name several; '*' reads all"},
    {"minus-in-debit", "whether a minus sign on a debit is only notation, or reverses the debit"},
    {"unmarked", "the direction of an amount without CR or DR"},
    {"time-zone", "the zone of times without an offset, such as Europe/Berlin or '{Zone}' (default: UTC)"},
    {"bai2-decimals", "the decimals of BAI2 amounts, if the currency does not have two"},
    {"row-base", "the value of {row} in the first data row (default: 1)"},
    {"format", "csv, tsv, xlsx, camt, mt940, ofx or bai2 (default: detected); `import` also takes requests"},
    {"amount", "the amount, such as 10.50; a minus reverses the direction; '-{Amount}' negates all rows"},
    {"date", "the booking date"},
    {"encoding", "the character encoding, such as windows-1250"},
    {"delimiter", "the character between fields, or `tab`"},
    {"sheet", "the sheet of a workbook to read"},
    {"header-line", "the number of the line with the column names"},
    {"no-header", "the file has no header; its columns are {1}, {2} and so on"},
    {"decimal", "the decimal mark"},
    {"minor-units", "amounts are in minor units, such as cents"},
    {"date-order", "the order of day, month and year"},
    {"date-format", "the format of dates, in strftime notation"},
};

}  // namespace

std::string_view ReadingFlagHelp(std::string_view name) {
  for (const FlagHelp& flag : kReadingFlagHelp) {
    if (flag.name == name) return flag.help;
  }
  return {};
}

}  // namespace paxledger
