#include "base/bulk/hashed_key.h"

#include <cstdint>

#include "absl/hash/hash.h"
#include "base/bytes.h"

namespace paxledger {

HashedKey::HashedKey(std::string_view key)
    : bytes(key),
      hash(absl::HashOf(ToAbsl(key)) | ~(SIZE_MAX >> 1)) {}  // tidy:allow(core) no order follows from it

}  // namespace paxledger
