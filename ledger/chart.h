#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/bytes.h"
#include "base/level.h"
#include "ledger/account.h"
#include "ledger/fiscal_year.h"

namespace paxledger {

/// Recorded in the log: numbers are stable.
enum class AccountType : uint8_t { kAsset = 1, kLiability = 2, kEquity = 3, kRevenue = 4, kExpense = 5 };

/// "asset", "liability", "equity", "revenue" or "expense".
std::string_view AccountTypeName(AccountType type);
std::optional<AccountType> AccountTypeNamed(std::string_view name);
/// The side on which accounts of the type grow.
Side NormalSideOf(AccountType type);

/// The type as which an overdrawn account of `type` is shown; nullopt: the type has none.
std::optional<AccountType> OverdrawnTypeOf(AccountType type);

/// The settings that every new account of a class must have. An absent one is free.
struct ClassRequirements {
  std::optional<std::string> asset;
  std::optional<LimitRule> limit;
  std::optional<Side> normal_side;

  bool any() const { return asset.has_value() || limit.has_value() || normal_side.has_value(); }
  /// The requirements that `spec` does not meet.
  ClassRequirements UnmetBy(const AccountSpec& spec) const;
  friend bool operator==(const ClassRequirements&, const ClassRequirements&) = default;
};

/// The accounts whose ids match one pattern (account_pattern.h).
struct AccountClass {
  std::string match;
  AccountType type = AccountType::kAsset;
  std::string name{};
  std::optional<AccountSpec> open_on_first_credit{};  // without metadata and extras
  std::optional<uint32_t> clears_within_hours{};
  bool pays_refunds = false;    // a refund may name its accounts in `paid_by`
  ClassRequirements require{};  // `open_on_first_credit` meets them
  /// Of an asset or a liability: the name under which the balance sheet shows its overdrawn accounts, on the other side. Empty: it nets them.
  std::string overdrawn_as{};
  friend bool operator==(const AccountClass&, const AccountClass&) = default;
};

/// The positions of two classes that can match the same id, the earlier one first. There are at most `kChartClassesMax` classes.
std::optional<std::pair<size_t, size_t>> FindOverlap(const std::vector<AccountClass>& classes);

/// A ledger's chart of accounts (accounting.md). It never changes, and a copy is cheap.
/// Format:  docs/internals/formats.md#ledger-rules
class Chart {
 public:
  /// Without classes.
  Chart() = default;
  enum class Strict : uint8_t { kNo, kYes };
  /// At most `kChartClassesMax` classes with valid patterns. A chart whose patterns overlap must not be used.
  Chart(std::vector<AccountClass> classes, Strict strict, FiscalYear fiscal_year = {});

  const std::vector<AccountClass>& classes() const;
  bool empty() const { return classes().empty(); }
  bool has_overlap() const;
  /// An account without a class cannot be opened.
  bool strict() const;
  const FiscalYear& fiscal_year() const;
  /// The newest feature that one of its fields needs.
  Feature NewestFeature() const;
  /// nullptr: the account has no class. The pointer is good while any copy of the chart lives.
  const AccountClass* ClassOf(std::string_view id) const;
  /// nullptr: no class has exactly this pattern.
  const AccountClass* Find(std::string_view match) const;
  /// Changes with what sums depend on: the patterns, and which classes should clear.
  uint64_t fingerprint() const;

  friend bool operator==(const Chart& a, const Chart& b) {
    return a.parts_ == b.parts_ ||
           (a.strict() == b.strict() && a.classes() == b.classes() && a.fiscal_year() == b.fiscal_year());
  }

 private:
  struct Parts;
  std::shared_ptr<const Parts> parts_;
};

void WriteChart(ByteWriter& out, const Chart& chart);
Chart ReadChart(ByteReader& in);

}  // namespace paxledger
