#pragma once

#include <cstdint>
#include <string>

namespace google::protobuf {
class Descriptor;
}

namespace paxledger {

/// As base/service.proto describes it.
struct MethodPolicy {
  enum class Repeat : uint8_t { kOnce, kAgain, kHedge };
  enum class Rank : uint8_t { kConsensus, kPayment, kRead, kBulk };

  std::string name;
  int64_t within_us = 0;
  Repeat repeat = Repeat::kOnce;
  int64_t silence_us = 0;
  Rank rank = Rank::kConsensus;
  uint32_t level = 0;
};

/// Of the method that takes `message`, or else that answers with it. A message without one, or a method without a policy, is a bug.
MethodPolicy PolicyOf(const google::protobuf::Descriptor& message);

}  // namespace paxledger
