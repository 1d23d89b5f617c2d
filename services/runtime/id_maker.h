#pragma once

#include <cstdint>
#include <string>

#include "base/random.h"

namespace paxledger {

/// Makes ids that no other server makes: UUIDs of version 7 (RFC 9562).
/// Threads: one owner.
class IdMaker {
 public:
  explicit IdMaker(uint64_t seed) : random_(seed) {}
  std::string Uuid7(int64_t wall_us);
  /// 16 hexadecimal digits, for Request-Id.
  std::string RequestId();

 private:
  Random random_;
};

}  // namespace paxledger
