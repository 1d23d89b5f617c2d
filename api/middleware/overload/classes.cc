#include "api/middleware/overload/classes.h"

namespace paxledger {
WorkClass ClassOf(const Call& call) {
  // A read with a recovery token ends a payment that was admitted before.
  const bool recovers = call.spec->priority == WorkClass::kRead && call.Parameter("recovery") != nullptr;
  return recovers ? WorkClass::kFollowUp : call.spec->priority;
}

bool IsTimed(const Call& call) {
  return ClassOf(call) <= WorkClass::kRead && call.route != RouteId::kListEvents &&
         call.sandbox_outcome.empty();
}

uint64_t CountItems(std::string_view body) {
  uint64_t items = 0;
  int64_t depth = 0;
  bool in_string = false;
  for (size_t i = 0; i < body.size(); ++i) {
    const char c = body[i];
    if (c == '"') {
      in_string = !in_string;
    } else if (in_string) {
      if (c == '\\') ++i;
    } else if (c == '{' || c == '[') {
      if (depth++ == 2) ++items;
    } else if (c == '}' || c == ']') {
      --depth;
    }
  }
  return items;
}

}  // namespace paxledger
