#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/json/json_document.h"

/// What tokens and key sets have in common.
namespace paxledger::jose {

enum class Algorithm : uint8_t { kEs256, kEdDsa, kRs256, kPs256 };

/// Nullopt for all that are not taken. "Ed25519" is RFC 9864's name for what we take as "EdDSA".
std::optional<Algorithm> AlgorithmNamed(std::string_view name);

/// Base64url in its one form (RFC 7515, section 2): no padding, no white space, no bit to spare.
std::optional<std::string> Decode(std::string_view text);

/// Nullopt too where `object` is none.
std::optional<JsonValue> Member(JsonValue object, std::string_view name);
/// Empty where the member is missing or no string.
std::string_view Text(JsonValue object, std::string_view name);

}  // namespace paxledger::jose
