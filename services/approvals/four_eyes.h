#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/account.h"

/// What waits for a second person (docs/guides/approvals.md). Amounts are minor units.
namespace paxledger {

/// The rules of one ledger.
struct FourEyes {
  static constexpr size_t kAssetsMax = 32;

  std::string ledger;
  std::map<std::string, Amount, std::less<>> amounts{};  // by asset: from here on it waits
  bool periods = false;
  bool chart = false;
  bool platform_keys = false;  // its checkers, and no others, approve the platform's keys for several ledgers
  bool reconciliation = false;  // the settings of its accounts

  bool any() const { return reconciliation || periods || chart || platform_keys || !amounts.empty(); }
  /// nullopt: nothing of this asset waits.
  std::optional<Amount> From(std::string_view asset) const;
  friend bool operator==(const FourEyes&, const FourEyes&) = default;
};

/// As they are shown and kept.
std::string EncodeFourEyes(const FourEyes& rules);
std::optional<FourEyes> DecodeFourEyes(std::string_view json);

/// Why such a change of an account waits, for people; empty: it does not. Only what changes counts, by its new value; no limit is endless.
std::string WhyLimitWaits(const AccountSettings& before, const AccountSettings& after, Amount from);

/// The refunds of one payment that went without a second person.
class SmallRefunds {
 public:
  static constexpr size_t kRefundsMax = 128;
  enum class Verdict : uint8_t { kCounted, kCountedBefore, kWaits };

  /// Of an empty text there are none; nullopt: it cannot be read.
  static std::optional<SmallRefunds> Decode(std::string_view json);
  std::string Encode() const;

  /// Counts it if all together stay below `from`. `name`: the same for a refund that is sent again, and for no other.
  Verdict Add(std::string_view name, Amount amount, Amount from);

 private:
  Amount sum_ = 0;
  std::vector<std::string> hashes_;
};

}  // namespace paxledger
