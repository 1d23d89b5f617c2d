#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "files/claims/claims.h"

/// The checks of docs/reference/reconciliation.md#checks.
namespace paxledger::files {

enum class CheckName : uint8_t { kAccount, kComplete, kContinuous, kConsistent, kProof, kCurrent };
inline constexpr std::array<std::string_view, 6> kCheckNames = {"account",    "complete", "continuous",
                                                                "consistent", "proof",    "current"};
inline std::string_view NameOf(CheckName check) { return kCheckNames[static_cast<size_t>(check)]; }

struct Failure {
  enum class Cause : uint8_t {
    kOtherAccount,  // or another currency
    kRows,          // they differ from the totals or balances
    kMissingPage,
    kBalanceBreak,
    kMissingNumber,
    kConflict,
  };
  Cause cause = Cause::kRows;
  std::string message{};
  size_t statement = 0;
  size_t other = statement;  // that it was compared with

  CheckName check() const;
};

/// Checks the statements of one bank account, each by itself and against the others. They may be of several files, in any order.
/// A break of the balance is looked for only before a statement that has `moved`.
/// Time: O(n log n) for the statements of one new file.
std::vector<Failure> CheckClaims(std::span<const Claims> statements);

struct CheckResult {
  enum class Status : uint8_t { kPassed, kFailed, kNotPossible };
  CheckName check = CheckName::kAccount;
  Status status = Status::kPassed;
  std::string reason{};

  std::string_view status_name() const;
};

/// What a file lets us check.
struct CheckableClaims {
  bool account = false;
  bool rows = false;  // against totals, or against two balances
  bool balance = false;
  bool has_earlier_balance = false;   // in the file itself, or in another
  bool has_unusable_balance = false;  // rows that moved it were rejected or left out

  /// Follows "the file has", where `balance` is false.
  std::string_view lack_of_balance() const {
    return has_unusable_balance ? "balances that include rejected or excluded rows" : "no balance";
  }
};
/// The checks up to `consistent`, each as passed or as not possible.
std::vector<CheckResult> PossibleChecks(const CheckableClaims& claims);
/// Marks a check of that list as failed. The first message stays.
void MarkFailed(CheckName check, std::string_view message, std::vector<CheckResult>* checks);
/// In lines for people. The messages of failures are not among them.
std::vector<std::string> DescribeChecks(const std::vector<CheckResult>& checks);
void AppendCheckJson(const CheckResult& result, std::string* out);

}  // namespace paxledger::files
