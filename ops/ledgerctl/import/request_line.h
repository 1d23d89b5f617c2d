#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/json/json_document.h"

/// The lines of `ledgerctl import --format requests`. The API's own parsers read their bodies.
namespace paxledger {

/// An account that a line moves money on, or has a condition on.
struct AccountUse {
  enum class Check : uint8_t {
    kNone,    // the line is forced, so no limit applies
    kDebit,   // a limit on debits or on spending can decline the line
    kCredit,  // a limit on credits can decline it
    kAlways,  // its outcome can depend on the balance, whatever the limits are
  };
  std::string id;  // "LEDGER/ID" for an account of another ledger
  Check check = Check::kNone;
};

/// A single advice that posts an exact amount below 2^64 within the ledger, without conditions or personal data.
struct PlainAdvice {
  enum class Dating : uint8_t { kNone, kDay, kTime };
  Dating dating = Dating::kNone;
  int64_t date = 0;     // in days or microseconds since 1970
  std::string asset{};  // empty: that of its accounts
};

struct ImportLine {
  enum class Kind : uint8_t { kAccount, kTransfer, kTransaction, kRefund };
  Kind kind = Kind::kAccount;
  std::string id{};
  std::string
      body{};  // of the POST request. It lacks an account's `frozen` and `status`, and a refund's `of`
  bool fits_in_batch = true;  // false if the two levels that a batch adds would nest it too deeply

  // Of an account:
  std::string change{};  // the body of a PATCH with all named fields that can change, except for a closure
  bool freezes = false;
  bool closes = false;
  bool has_personal = false;

  // Of the other kinds:
  std::string of{};                    // the payment that a refund returns
  std::vector<AccountUse> accounts{};  // empty for a refund, whose line does not name them
  bool depends_on_balances = false;
  std::optional<PlainAdvice> plain_advice{};  // then `accounts` has its debit and credit account
};

/// `json` is scratch space. `ledger` is the ledger of the import.
/// Errors: kInvalidArgument  the message names each wrong field by its JSON Pointer
[[nodiscard]] absl::StatusOr<ImportLine> ParseRequestLine(std::string_view text, std::string_view ledger,
                                                          JsonDocument* json);

/// The fields of an `account` line whose values differ from those of the account.
struct AccountDifferences {
  std::vector<std::string> fixed{};  // these cannot be changed
  std::vector<std::string> changeable{};
  bool needs_closing = false;
};

/// `account` is the API's response. Personal data is encrypted there, so it is not compared.
/// Errors: kInvalidArgument  `account` is not an account
[[nodiscard]] absl::StatusOr<AccountDifferences> CompareWithAccount(const ImportLine& line,
                                                                    std::string_view account);

}  // namespace paxledger
