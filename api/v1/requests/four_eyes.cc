#include "api/v1/requests/four_eyes.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr size_t kHashDigits = 24;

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

std::string Sets(std::string_view what, Amount amount) {
  std::string why = std::string("it sets ").append(what).append(" to ");
  AppendAmount(&why, amount);
  return why;
}

}  // namespace

std::optional<JsonValue> JsonMember(JsonValue object, std::string_view name) {
  if (!object.is_object()) return std::nullopt;
  for (auto at = object.begin(); at != object.end(); ++at) {
    const bool is_it = (*at).text() == name;
    ++at;
    if (is_it) return *at;
  }
  return std::nullopt;
}

std::string_view JsonMemberText(JsonValue object, std::string_view name) {
  const std::optional<JsonValue> member = JsonMember(object, name);
  return member.has_value() && (member->is_string() || member->is_number()) ? member->text() : "";
}

std::optional<Amount> FourEyes::From(std::string_view asset) const {
  const auto found = amounts.find(asset);
  return found == amounts.end() ? std::nullopt : std::optional(found->second);
}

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
    } else if (name != "ledger") {
      fields.Unknown(name);
    } else if (!(*at).is_string() || (*at).text() != rules.ledger) {  // what was read may be sent back
      fields.Wrong(name, kReadOnlyField);
    }
  }
  return rules;
}

std::string EncodeFourEyes(const FourEyes& rules) {
  std::string json;
  {
    JsonFields to(&json);
    {
      JsonFields amounts(to.Text("ledger", rules.ledger).Value("amounts"));
      for (const auto& [asset, amount] : rules.amounts) amounts.Amount(asset, amount);
    }
    to.Flag("periods", rules.periods);
  }
  return json;
}

std::optional<FourEyes> DecodeFourEyes(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  std::vector<FieldError> errors;
  FourEyes rules =
      ParseFourEyes(document.root(), std::string(JsonMemberText(document.root(), "ledger")), &errors);
  if (!errors.empty() || !IsId(rules.ledger)) return std::nullopt;
  return rules;
}

std::string WhyLimitWaits(const AccountSettings& before, const AccountSettings& after, Amount from) {
  // The other rule leaves the side without a limit that had one.
  if (before.limit != LimitRule::kNone && after.limit != before.limit) return "it removes the balance limit";
  if (after.overdraft != before.overdraft && after.overdraft >= from)
    return Sets("the overdraft", after.overdraft);
  const SpendingLimits& was = before.extras->spending;
  const SpendingLimits& is = after.extras->spending;
  for (const auto& [what, old_limit, limit] : {std::tuple("the limit per payment", was.payment, is.payment),
                                               std::tuple("the daily limit", was.day, is.day),
                                               std::tuple("the monthly limit", was.month, is.month)}) {
    if (limit == old_limit) continue;
    if (!limit.has_value()) return absl::StrCat("it removes ", what);
    if (*limit >= from) return Sets(what, *limit);
  }
  return "";
}

std::optional<SmallRefunds> SmallRefunds::Decode(std::string_view json) {
  SmallRefunds refunds;
  if (json.empty()) return refunds;
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  const std::optional<Amount> sum = ParseAmount(JsonMemberText(document.root(), "sum"));
  const std::optional<JsonValue> hashes = JsonMember(document.root(), "refunds");
  if (!sum.has_value() || !hashes.has_value()) return std::nullopt;
  refunds.sum_ = *sum;
  for (const JsonValue hash : *hashes) refunds.hashes_.emplace_back(hash.text());
  return refunds;
}

std::string SmallRefunds::Encode() const {
  std::string json;
  JsonFields(&json).Amount("sum", sum_).TextList("refunds", hashes_);
  return json;
}

SmallRefunds::Verdict SmallRefunds::Add(std::string_view name, Amount amount, Amount from) {
  std::string hash = Sha256(name).hex().substr(0, kHashDigits);
  if (std::ranges::find(hashes_, hash) != hashes_.end()) return Verdict::kCountedBefore;
  if (amount >= from || sum_ >= from - amount || hashes_.size() >= kRefundsMax) return Verdict::kWaits;
  sum_ += amount;
  hashes_.push_back(std::move(hash));
  return Verdict::kCounted;
}

}  // namespace paxledger
