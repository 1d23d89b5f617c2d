#include "api/v1/requests/approval_rules.h"

#include <optional>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {

namespace {

void ReadAmounts(BodyFields& fields, JsonValue value, FourEyes* rules) {
  if (!value.is_object()) return fields.Wrong("amounts", R"(must be an object such as {"USD/2":"100000"})");
  const BodyPath path{fields.path(), "amounts", std::nullopt};
  BodyFields amounts(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const JsonValue name = *at;
    ++at;
    std::string asset;
    amounts.Asset(name.text(), name, &asset);
    amounts.PositiveAmount(name.text(), *at, &rules->amounts[asset]);
    if (rules->amounts.size() > FourEyes::kAssetsMax)
      return fields.Wrong("amounts", absl::StrCat("must name up to ", FourEyes::kAssetsMax, " assets"));
  }
}

}  // namespace

FourEyes ParseFourEyes(JsonValue value, std::string ledger, std::vector<FieldError>* errors) {
  FourEyes rules{std::move(ledger)};
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, errors);
    return rules;
  }
  BodyFields fields(&top, errors);
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "amounts") {
      ReadAmounts(fields, *at, &rules);
    } else if (name == "periods") {
      fields.Flag(name, *at, &rules.periods);
    } else if (name == "chart") {
      fields.Flag(name, *at, &rules.chart);
    } else if (name == "reconciliation") {
      fields.Flag(name, *at, &rules.reconciliation);
    } else if (name == "platform_keys") {
      fields.Flag(name, *at, &rules.platform_keys);
    } else if (name != "ledger") {
      fields.Unknown(name);
    } else if (!(*at).is_string() || (*at).text() != rules.ledger) {  // what was read may be sent back
      fields.Wrong(name, kReadOnlyField);
    }
  }
  if (rules.platform_keys && rules.ledger.starts_with(kSandboxPrefix))
    fields.Wrong("platform_keys", "is not allowed in a sandbox, because test keys can approve its requests");
  return rules;
}

}  // namespace paxledger
