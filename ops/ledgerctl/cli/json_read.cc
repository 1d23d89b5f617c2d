#include "ops/ledgerctl/cli/json_read.h"

#include "absl/status/status.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"

namespace paxledger {
namespace json = boost::json;

std::string JsonMoney(const json::object& object, std::string_view name, std::string_view asset) {
  const std::string text = JsonText(object, name);
  if (text.empty()) return "";
  const bool negative = text.starts_with('-');
  return (negative ? "-" : "") +
         WithDecimalPoint(text.substr(negative ? 1 : 0), AssetScale(asset).value_or(0));
}

absl::StatusOr<Uint128> InMinorUnits(std::string_view decimal, std::string_view asset) {
  const absl::StatusOr<uint32_t> scale = AssetScale(asset);
  if (!scale.ok()) return scale.status();
  return ParseDecimal(decimal, *scale);
}

std::vector<LogIndex> JsonIndexes(const boost::json::object& object, std::string_view name) {
  std::vector<LogIndex> indexes;
  for (const boost::json::value& index : JsonArray(object, name))
    indexes.push_back(LogIndex{index.is_int64() ? static_cast<uint64_t>(index.get_int64()) : 0});
  return indexes;
}

}  // namespace paxledger
