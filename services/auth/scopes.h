#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxledger {

/// What a client may do, as openapi.yaml names it for each route. kNone is for routes that ask nobody. The numbers stand in short tokens.
enum class Scope : uint8_t {
  kNone = 0,
  kLedgersRead = 1,
  kLedgersWrite = 2,
  kAccountsRead = 3,
  kAccountsWrite = 4,  // brings kAccountsOpen and kAccountsCorrect
  kTransfersRead = 5,
  kTransfersWrite = 6,  // brings kTransfersPost, kTransfersCorrect and kTransfersAnnotate
  kEventsRead = 7,
  kAuditRead = 8,
  kAuditRun = 9,
  kClusterRead = 10,
  kClusterWrite = 11,
  kMetricsRead = 12,
  kDoorsRead = 13,  // everybody has it
  kPeriodsClose = 14,
  kPersonalRead = 15,
  kPersonalForget = 16,
  kTransfersPost = 17,
  kTransfersCorrect = 18,
  kAccountsOpen = 19,
  kAccountsCorrect = 20,
  kApprovalsWrite = 21,
  kAccessWrite = 22,
  kWebhooksWrite = 23,
  kTransfersForce = 24,
  kTransfersAnnotate = 25,
  kTransfersAdvice = 26,
  kTransfersPropose = 27,
  kAllLedgers = 31,  // has no name and is not given: see Permit::scopes
};

/// "accounts:read"; empty for kNone.
std::string_view ScopeName(Scope scope);
std::optional<Scope> ScopeFromName(std::string_view name);

/// A set of scopes.
class Scopes {
 public:
  constexpr Scopes() = default;
  constexpr Scopes(std::initializer_list<Scope> scopes) {
    for (Scope scope : scopes) bits_ |= Bit(scope);
  }
  static constexpr Scopes All() { return OfBits(~uint32_t{0}); }
  static constexpr Scopes OfBits(uint32_t bits) {
    Scopes scopes;
    scopes.bits_ = bits;
    return scopes;
  }

  /// Of kNone always.
  constexpr bool Has(Scope scope) const { return scope == Scope::kNone || (bits_ & Bit(scope)) != 0; }
  constexpr bool HasAll(Scopes others) const { return (others.bits_ & ~bits_) == 0; }
  constexpr bool HasAny(Scopes others) const { return (others.bits_ & bits_) != 0; }
  constexpr void Add(Scopes others) { bits_ |= others.bits_; }
  constexpr Scopes Within(Scopes others) const { return OfBits(bits_ & others.bits_); }
  constexpr Scopes Without(Scopes others) const { return OfBits(bits_ & ~others.bits_); }
  constexpr uint32_t bits() const { return bits_; }
  friend constexpr bool operator==(Scopes, Scopes) = default;

 private:
  static constexpr uint32_t Bit(Scope scope) { return uint32_t{1} << static_cast<uint32_t>(scope); }
  uint32_t bits_ = 0;  // one per Scope
};

/// What the name of a scope or of a role gives, or "*"; nullopt: it is none of these.
std::optional<Scopes> RightsOfName(std::string_view name);
/// What they give together, and what everybody has.
/// Errors: kInvalidArgument  "an unknown scope 'fly'"
absl::StatusOr<Scopes> ReadRights(const std::vector<std::string>& names);
/// The same, where a name that is not known gives nothing.
Scopes KnownRights(const std::vector<std::string>& names);
std::vector<std::string_view> ScopeNames(Scopes scopes);

// Rights hold for a list of ledgers: names, beginnings of names ("shop-*"), or "*". An empty list is all.

bool IsLedgerPattern(std::string_view text);
/// `pattern`: a ledger's name, or a pattern, of which then every ledger is covered.
bool LedgersCover(const std::vector<std::string>& ledgers, std::string_view pattern);
bool LedgersInclude(const std::vector<std::string>& ledgers, const std::vector<std::string>& others);

}  // namespace paxledger
