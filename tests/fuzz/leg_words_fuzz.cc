// The legs of `ledgerctl transaction create`: any word is rejected with a reason, or gives a leg that can be sent.
#include <boost/json/array.hpp>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/check.h"
#include "ops/ledgerctl/payments/leg_words.h"

namespace paxledger {
namespace {

void CheckLeg(const std::string& word) {
  const absl::StatusOr<LegWord> leg = ParseLeg(word);
  if (!leg.ok()) return Check(!leg.status().message().empty(), "a rejection has a reason");
  const absl::StatusOr<std::vector<SourceFields>> sources = SourcesOf(*leg, "USD/2");
  if (!sources.ok()) return;
  Check(sources->size() == leg->sources.size(), "no source is dropped");
  boost::json::object json{{"amount", "1"}, {"asset", "USD/2"}};
  json["sources"] = boost::json::array(sources->size(), boost::json::object());
  if (!AddLegRules(*leg, &json).ok()) return;
  Check(json.contains("share") == leg->IsShare() && json.contains("amount") != leg->IsShare(),
        "a leg has either a share or an amount");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string text(reinterpret_cast<const char*>(data), size);
  paxledger::CheckLeg(text);
  // These lead the fuzzer to the sources and to the fields of a share.
  paxledger::CheckLeg(text + ",shop,1.00");
  paxledger::CheckLeg("via,fees,share,of=fare," + text);
  return 0;
}
