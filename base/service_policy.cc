#include "base/service_policy.h"

#include "base/check.h"
#include "base/service.pb.h"

namespace paxledger {

MethodPolicy PolicyOf(const google::protobuf::Descriptor& message) {
  constexpr uint32_t kSilenceMs = 2000;
  const google::protobuf::MethodDescriptor* found = nullptr;
  for (int s = 0; s < message.file()->service_count(); ++s) {
    const google::protobuf::ServiceDescriptor& service = *message.file()->service(s);
    for (int m = 0; m < service.method_count(); ++m) {
      const google::protobuf::MethodDescriptor* method = service.method(m);
      if (method->input_type() == &message || (found == nullptr && method->output_type() == &message))
        found = method;
    }
  }
  if (found == nullptr)
    CheckFailed("each message between nodes belongs to a method", std::source_location::current());
  const service::Policy& policy = found->options().GetExtension(service::policy);
  Check(policy.level() > 0, "each method has a policy");
  return {.name = found->name(),
          .within_us = int64_t{policy.within_ms()} * 1000,
          .repeat = static_cast<MethodPolicy::Repeat>(policy.repeat()),
          .silence_us = int64_t{policy.silence_ms() > 0 ? policy.silence_ms() : kSilenceMs} * 1000,
          .rank = static_cast<MethodPolicy::Rank>(policy.rank()),
          .level = policy.level()};
}

}  // namespace paxledger
