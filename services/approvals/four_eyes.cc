#include "services/approvals/four_eyes.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/digest.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr size_t kHashDigits = 24;

bool DecodeAmounts(JsonValue amounts, FourEyes* rules) {
  if (!amounts.is_object()) return false;
  for (auto at = amounts.begin(); at != amounts.end(); ++at) {
    const std::string asset((*at).text());
    const Amount from = ParseAmount((*++at).text()).value_or(0);
    if (!IsAsset(asset) || from == 0) return false;
    rules->amounts[asset] = from;
  }
  return rules->amounts.size() <= FourEyes::kAssetsMax;
}

std::string Sets(std::string_view what, Amount amount) {
  std::string why = std::string("it sets ").append(what).append(" to ");
  AppendAmount(&why, amount);
  return why;
}

}  // namespace

std::optional<Amount> FourEyes::From(std::string_view asset) const {
  const auto found = amounts.find(asset);
  return found == amounts.end() ? std::nullopt : std::optional(found->second);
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
    if (rules.chart) to.Flag("chart", true);                  // releases before level 9 cannot read the name
    if (rules.platform_keys) to.Flag("platform_keys", true);  // nor those before level 14 these
    if (rules.reconciliation) to.Flag("reconciliation", true);
  }
  return json;
}

std::optional<FourEyes> DecodeFourEyes(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  const JsonValue root = document.root();
  FourEyes rules{std::string(JsonMemberText(root, "ledger"))};
  if (!IsId(rules.ledger)) return std::nullopt;
  for (auto at = root.begin(); at != root.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue value = *++at;
    if (name == "periods" && (value.raw() == "true" || value.raw() == "false")) {
      rules.periods = value.raw() == "true";
    } else if (name == "chart" && value.raw() == "true") {
      rules.chart = true;
    } else if (name == "platform_keys" && value.raw() == "true") {
      rules.platform_keys = true;
    } else if (name == "reconciliation" && value.raw() == "true") {
      rules.reconciliation = true;
    } else if (name == "amounts" ? !DecodeAmounts(value, &rules) : name != "ledger") {
      return std::nullopt;  // a rule of a newer release must not be ignored
    }
  }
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
