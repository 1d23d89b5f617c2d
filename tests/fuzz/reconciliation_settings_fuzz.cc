// Settings are read the same after they are stored, and their rules match only equal sums.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/requests/reconciliation_settings_body.h"
#include "audit/reconcile/matching.h"
#include "base/check.h"

namespace paxledger {
namespace {

void CheckSettings(std::string_view json) {
  JsonDocument document;
  std::vector<FieldError> errors;
  if (!document.Parse(json).ok()) return;
  const ParsedSettings parsed = ParseReconciliationSettings(document.root(), &errors);
  if (!errors.empty()) return;
  Check(document.Parse(parsed.json).ok() &&
            ParseReconciliationSettings(document.root(), &errors).json == parsed.json && errors.empty(),
        "stored settings can be read");
  audit::Worksheet sheet;
  for (const Uint128 amount : {Uint128{1}, Uint128{97}, Uint128{100}, ~Uint128{0} >> 1}) {
    const auto day = static_cast<int64_t>(sheet.here.size());
    sheet.here.push_back({"", audit::Flow::kCredit, amount + 1, day, std::to_string(day)});
    sheet.here.back().registered.fields = {{"code", "a"}, {"metadata.a", "a"}};
    sheet.there.emplace_back(audit::MoneyLine{"", audit::Flow::kCredit, amount, day, std::to_string(day)})
        .text = "a b";
  }
  audit::Match(3, &sheet, 0, parsed.settings.rules);
  for (const audit::LineGroup& group : sheet.groups)
    Check(!group.settled() || audit::SumOf(sheet.here, group.here) == audit::SumOf(sheet.there, group.there),
          "a match has equal sums");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view bytes(reinterpret_cast<const char*>(data), size);
  paxledger::CheckSettings(bytes);
  // Random bytes are rarely a rule, so each also chooses a field of one.
  constexpr std::string_view kFields[] = {R"("line":{"text":"a"})",
                                          R"("line":{"max":"97","side":"credit"})",
                                          R"("transfer":{"code":"a","metadata":{"a":"a"}})",
                                          R"("same":[{"line":"text","transfer":"metadata.a"}])",
                                          R"("days":[-1,2])",
                                          R"("group_by":"date")",
                                          R"("group_by":"metadata.a")",
                                          R"("group_lines_by":"date")",
                                          R"("fee":{"account":"f"})",
                                          R"("fee":{"account":"f","rate":"1/1","fixed":"1"})",
                                          R"("result":"match")"};
  std::string rules = R"({"rules":[{"name":"r")";
  for (size_t i = 0; i < size && i < 24; ++i)
    rules += data[i] >= 200 ? R"(},{"name":"r)" + std::to_string(i) + "\""
                            : "," + std::string(kFields[data[i] % std::size(kFields)]);
  paxledger::CheckSettings(rules + "}]}");
  return 0;
}
