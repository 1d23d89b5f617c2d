#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"

namespace paxledger {

/// The words of `ledgerctl account limit|freeze|unfreeze|close|reopen|metadata ID WORDS...`
struct AccountVerb {
  std::string name;
  std::vector<std::string> words;  // behind the id
  std::string side;                // --side
  std::string overdraft;           // --overdraft in minor units; empty: as it is
  bool force = false;              // --force
};

/// The body of the PATCH that does it.
///     {"metadata", {"tier=gold", "trial="}}   {"metadata":{"tier":"gold","trial":null}}
/// Errors: kInvalidArgument  what is missing or wrong, and what to write instead
[[nodiscard]] absl::StatusOr<std::string> AccountChangeJson(const AccountVerb& verb);

/// A body whose member `field` is a merge patch. NAME=TEXT sets a member and NAME= removes it. A single word can be the patch itself.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<std::string> MergePatchJson(const std::string& field,
                                                         const std::vector<std::string>& words);

/// One movement of `ledgerctl transaction create`: "alice,bob,10.50".
struct MoveWord {
  std::string debit_account;
  std::string credit_account;
  std::string amount;  // as it was written
};
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<MoveWord> ParseMove(const std::string& word);

}  // namespace paxledger
