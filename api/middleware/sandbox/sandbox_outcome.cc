#include "api/middleware/sandbox/sandbox_outcome.h"

#include "base/text/fields.h"

namespace paxledger {
namespace {

std::optional<Outcome> RefusalNamed(std::string_view code) {
  for (uint8_t number = 1;; ++number) {
    const std::optional<Outcome> refusal = OutcomeFromNumber(number);
    if (!refusal.has_value() || OutcomeCode(*refusal) == code) return refusal;
  }
}

}  // namespace

std::optional<SandboxOutcome> ParseSandboxOutcome(std::string_view text) {
  using Kind = SandboxOutcome::Kind;
  if (text == "unavailable") return SandboxOutcome{Kind::kUnavailable};
  if (text == "overloaded") return SandboxOutcome{Kind::kOverloaded};
  if (text == "in_doubt") return SandboxOutcome{Kind::kInDoubt};
  if (text == "in_doubt_aborted") return SandboxOutcome{Kind::kInDoubtAborted};
  if (text == "late") return SandboxOutcome{Kind::kLate, std::nullopt, SandboxOutcome::kLateMsDefault};
  const size_t equals = text.find('=');
  if (equals == std::string_view::npos) return std::nullopt;
  const std::string_view name = text.substr(0, equals);
  const std::string_view value = text.substr(equals + 1);
  if (name == "late") {
    const std::optional<uint64_t> late_ms = ParseUint64(value);
    if (!late_ms.has_value() || *late_ms > SandboxOutcome::kLateMsMax) return std::nullopt;
    return SandboxOutcome{Kind::kLate, std::nullopt, static_cast<int64_t>(*late_ms)};
  }
  const std::optional<Outcome> refusal = RefusalNamed(value);
  if (!refusal.has_value() || (name != "refused" && name != "in_doubt_refused")) return std::nullopt;
  return SandboxOutcome{name == "refused" ? Kind::kAsItComes : Kind::kInDoubt, refusal};
}

}  // namespace paxledger
