#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "services/auth/access_list.h"

/// The bodies of the requests under /v1/access. What is read is of no use where something was added to `errors`.
namespace paxledger {

/// All but who made it, and when.
KeyRecord ParseNewKey(JsonValue body, std::vector<FieldError>* errors);

struct Rotation {
  KeyProof proof{};
  std::optional<int64_t> overlap_us{};
  std::optional<int64_t> expires_us{};  // 0: never; nullopt: as it is
};
Rotation ParseRotation(JsonValue body, std::vector<FieldError>* errors);
/// With the newest proof again only the ends change, and that of the overlap only to an earlier one.
KeyRecord Rotated(KeyRecord key, const Rotation& rotation, int64_t now_us);

}  // namespace paxledger
