#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace paxledger::files {

/// Hashes by which two spellings of a bank account are compared, such as an IBAN and a bank code with a number.
struct AccountFingerprint {
  uint64_t number = 0;              // without the bank code, if that is written apart
  std::vector<uint64_t> endings{};  // that can be its number

  /// Only fingerprints with the same `key` can be compared.
  static AccountFingerprint Of(std::string_view account, std::string_view key = {});
};

/// Whether one ends with the other's account number.
bool IsSameAccount(const AccountFingerprint& one, const AccountFingerprint& other);
bool IsSameAccount(std::string_view one, std::string_view other);

}  // namespace paxledger::files
