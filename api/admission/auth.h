#pragma once

#include <atomic>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"

namespace paxledger {

/// What a key may do, as openapi.yaml names it for each route. kNone is for routes that ask nobody.
enum class Scope : uint8_t {
  kNone = 0,
  kLedgersRead = 1,
  kLedgersWrite = 2,
  kAccountsRead = 3,
  kAccountsWrite = 4,
  kTransfersRead = 5,
  kTransfersWrite = 6,
  kEventsRead = 7,
  kAuditRead = 8,
  kAuditRun = 9,
  kClusterRead = 10,
  kClusterWrite = 11,
  kMetricsRead = 12,
  kDoorsRead = 13,  // every key has it
  kPeriodsClose = 14,
  kPersonalRead = 15,
  kPersonalForget = 16,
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
  static constexpr Scopes All() { return Scopes(~uint32_t{0}); }

  /// Of kNone always.
  constexpr bool Has(Scope scope) const { return scope == Scope::kNone || (bits_ & Bit(scope)) != 0; }
  constexpr bool HasAll(Scopes others) const { return (others.bits_ & ~bits_) == 0; }
  constexpr void Add(Scopes others) { bits_ |= others.bits_; }
  friend constexpr bool operator==(Scopes, Scopes) = default;

 private:
  friend class Grant;
  explicit constexpr Scopes(uint32_t bits) : bits_(bits) {}
  static constexpr uint32_t Bit(Scope scope) { return uint32_t{1} << static_cast<uint32_t>(scope); }
  uint32_t bits_ = 0;  // one per Scope
};

/// What a key allows now. Whoever serves its client for longer than a moment holds this, and looks again.
/// Threads: any.
class Grant {
 public:
  explicit Grant(Scopes scopes) : bits_(scopes.bits_) {}
  /// None once the key is revoked.
  Scopes scopes() const { return Scopes(bits_.load(std::memory_order_relaxed)); }

 private:
  friend class Authenticator;
  void set_scopes(Scopes scopes) { bits_.store(scopes.bits_, std::memory_order_relaxed); }
  std::atomic<uint32_t> bits_;
};

/// That a client may do what it asked for, as long as its key allows it.
struct Permit {
  Scope scope = Scope::kNone;
  std::shared_ptr<const Grant> grant{};  // null where nobody was asked
  std::string key_name{};

  /// False once the key was revoked, or lost the scope.
  bool stands() const { return grant == nullptr || grant->scopes().Has(scope); }
  /// What else the client may do and read.
  Scopes scopes() const { return grant == nullptr ? Scopes() : grant->scopes(); }
};

/// A client that may call. The key itself is kept nowhere.
struct ApiKey {
  std::string name;
  Digest sha256;                    // of the key
  std::vector<std::string> scopes;  // "*" is all
};

enum class Access : uint8_t { kGranted, kUnauthenticated, kForbidden };

/// The keys of one node.
/// Threads: any.
class Authenticator {
 public:
  /// Knows no key.
  Authenticator() = default;
  /// Errors: kInvalidArgument  an unknown scope, a key without a digest, a name that comes twice
  static absl::StatusOr<Authenticator> Create(const std::vector<ApiKey>& keys);

  /// `authorization`: the header's value. Takes the same time whichever key it is and wherever it differs.
  Access Admit(std::string_view authorization, Scope scope) const;
  /// The same; `permit` is given where access is granted.
  Access Admit(std::string_view authorization, Scope scope, Permit* permit) const;

  /// From now on these keys are known. What was granted to one that is gone, or has lost a scope, ends; of the others nothing changes.
  /// Errors: as `Create`; then all stays as it is
  absl::Status Replace(const std::vector<ApiKey>& keys);

 private:
  struct Entry {
    Digest sha256;
    std::shared_ptr<Grant> grant;
    std::string name;
  };
  using Entries = std::vector<Entry>;
  struct Shared {
    std::mutex mutex;
    std::shared_ptr<const Entries> entries = std::make_shared<const Entries>();  // guarded by `mutex`
  };
  static absl::StatusOr<Entries> Read(const std::vector<ApiKey>& keys);

  std::unique_ptr<Shared> shared_ = std::make_unique<Shared>();
};

}  // namespace paxledger
