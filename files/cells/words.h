#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

/// The words of banks and spreadsheets in en, de, fr, es, it, nl, pt and pl.
namespace paxledger::files {

/// What a template gives a row. Those from kId on name ids.
enum Role : uint8_t {
  kAmount,
  kAmountOut,
  kFee,
  kNet,
  kBalance,
  kDirection,
  kCurrency,
  kDate,
  kValueDate,
  kReference,
  kEndToEndId,
  kBankId,
  kBatch,
  kCounterparty,
  kText,
  kCode,
  kId,
  kDebit,
  kCredit,
  kFeeAccount,
  kSubject
};
/// Their options.
inline constexpr std::array<std::string_view, 21> kRoles = {
    "amount", "amount-out", "fee",       "net",           "balance", "direction",   "currency",
    "date",   "value-date", "reference", "end-to-end-id", "bank-id", "batch-id",    "counterparty",
    "text",   "code",       "id",        "debit",         "credit",  "fee-account", "subject"};

// All take a Key (text.h).
std::optional<Role> RoleOfName(std::string_view key);
/// Of a column of amounts that has credits alone.
bool NamesCredits(std::string_view key);
bool NamesState(std::string_view key);

enum class State : uint8_t { kUnknown, kDone, kNotDone };
State StateOf(std::string_view key);
/// "active", "frozen" or "closed". Such an account still has its balance.
bool IsAccountStatus(std::string_view key);

enum class Summary : uint8_t { kNone, kTotal, kBalanceOfADay, kOpening, kClosing };
/// By what a cell begins with.
Summary SummaryOf(std::string_view cell);
/// Whether the cell has no more than such words, and a number or a date behind them.
bool IsJustSummary(std::string_view cell);
/// Anywhere in it: "Net total", "Total March".
bool SpeaksOfTotal(std::string_view cell);
/// "Balance" or "Saldo", which can also label a total. A date may follow.
bool IsWordForBalance(std::string_view cell);
/// The whole cell says that a payment is not booked yet: "HOLD".
bool IsWordForHold(std::string_view cell);
/// Whose bank account a column or a label names.
enum class AccountLabel : uint8_t { kNone, kEither, kOwn, kCounterparty };
AccountLabel AccountLabelOf(std::string_view key);
/// Of the title of a part of a table: "Pending transactions".
bool TitlesWhatIsNotDone(std::string_view cell);
/// Of a column of amounts: "Amount (cents)".
bool NamesMinorUnits(std::string_view name);
/// Of a cell of a column of types: an authorisation, its end, a hold, or what is pending or declined. Not "unpaid" or "rejected":
/// banks book returns so.
bool MovesNoMoney(std::string_view cell);
/// The code page of the language of which `text` has two words for columns; empty: of none.
std::string_view PageOfLanguage(std::string_view text);

}  // namespace paxledger::files
