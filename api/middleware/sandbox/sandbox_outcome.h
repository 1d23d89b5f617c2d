#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "ledger/outcome.h"

namespace paxledger {

/// What the header Sandbox-Outcome asks for (docs/guides/sandbox.md).
struct SandboxOutcome {
  enum class Kind : uint8_t {
    kAsItComes,
    kUnavailable,     // 503; nothing is done
    kOverloaded,      // 429; nothing is done
    kLate,            // done at once, and answered after `late_ms`
    kInDoubt,         // done, and answered with 202
    kInDoubtAborted,  // not done, and answered with 202
  };
  static constexpr int64_t kLateMsDefault = 2'000;
  static constexpr int64_t kLateMsMax = 30'000;

  Kind kind = Kind::kAsItComes;
  std::optional<Outcome> refusal{};  // with kAsItComes or kInDoubt
  int64_t late_ms = 0;
  friend bool operator==(const SandboxOutcome&, const SandboxOutcome&) = default;
};

inline constexpr std::string_view kSandboxOutcomeForms =
    "must be unavailable, overloaded, late, late=MILLISECONDS (up to 30000), refused=CODE, in_doubt, "
    "in_doubt_refused=CODE or in_doubt_aborted, where CODE is a decline code, such as insufficient_funds";

/// nullopt: it is none of `kSandboxOutcomeForms`.
std::optional<SandboxOutcome> ParseSandboxOutcome(std::string_view text);

}  // namespace paxledger
