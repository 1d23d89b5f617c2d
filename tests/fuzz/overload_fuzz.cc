// What overload control reads without a parser: a level is written as it was read, and no batch has more items than it is charged for.
#include <boost/json/parse.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "api/middleware/overload/classes.h"
#include "base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  if (const std::optional<AdmissionLevel> level = ParseAdmissionLevel(text)) {
    Check(level->rank >= 0 && level->rank <= kLastRank, "a level is a rank");
    Check(ParseAdmissionLevel(FormatAdmissionLevel(*level)) == level, "a level is written as it was read");
  }
  const uint64_t counted = CountItems(text);
  boost::json::error_code error;
  const boost::json::value body = boost::json::parse({text.data(), text.size()}, error);
  if (error || !body.is_object()) return 0;
  uint64_t items = 0;
  for (const auto& member : body.get_object()) {
    if (!member.value().is_array()) continue;
    for (const boost::json::value& item : member.value().get_array()) items += item.is_object() ? 1U : 0U;
  }
  Check(counted >= items, "each item is counted");
  return 0;
}
