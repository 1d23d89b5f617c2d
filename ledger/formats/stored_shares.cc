#include "ledger/formats/stored_shares.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

using Positions = std::map<std::string_view, size_t>;

std::optional<ShareRule> ReadRule(JsonValue share, const Positions& earlier) {
  const auto of = earlier.find(JsonMemberText(share, "of"));
  if (of == earlier.end()) return std::nullopt;
  ShareRule rule{of->second};
  if (const std::optional<JsonValue> less = JsonMember(share, "less"); less.has_value() && less->is_array()) {
    for (const JsonValue name : *less) {
      const auto leg = earlier.find(name.text());
      if (leg == earlier.end()) return std::nullopt;
      rule.less.push_back(leg->second);
    }
  }
  rule.rate = ParseRate(JsonMemberText(share, "rate")).value_or(Rate{});
  rule.fixed = ParseAmount(JsonMemberText(share, "fixed")).value_or(0);
  rule.max = ParseAmount(JsonMemberText(share, "max")).value_or(kTransferAmountMax);
  rule.min = std::min(rule.max, ParseAmount(JsonMemberText(share, "min")).value_or(0));
  rule.rounding = ParseRounding(JsonMemberText(share, "round")).value_or(Rounding::kHalfUp);
  rule.is_rest = JsonMember(share, "rest").has_value();
  return rule;
}

}  // namespace

void AppendShareRule(const ShareRule& rule, const std::vector<Transfer>& legs, std::string* out) {
  JsonFields to(out);
  to.Text("of", legs[rule.of].extras->name);
  if (rule.is_rest) {
    to.Flag("rest", true);
    return;
  }
  if (!rule.less.empty())
    to.List("less", rule.less,
            [&legs](size_t leg, std::string* name) { AppendJsonString(name, legs[leg].extras->name); });
  to.Text("rate", RateText(rule.rate));
  if (rule.fixed != 0) to.Amount("fixed", rule.fixed);
  if (rule.min != 0) to.Amount("min", rule.min);
  if (rule.max != kTransferAmountMax) to.Amount("max", rule.max);
  if (rule.rounding != Rounding::kHalfUp) to.Text("round", RoundingName(rule.rounding));
}

ShareRules ReadShareRules(const std::vector<JsonValue>& legs) {
  ShareRules rules(legs.size());
  Positions earlier;
  for (size_t i = 0; i < legs.size(); ++i) {
    if (const std::optional<JsonValue> share = JsonMember(legs[i], "share"))
      rules[i] = ReadRule(*share, earlier);
    if (std::optional<ShareRule>& rule = rules[i]) {
      rule->is_deducted =
          JsonMemberText(legs[i], "debit_account") == JsonMemberText(legs[rule->of], "credit_account") &&
          JsonMemberText(legs[i], "debit_ledger") == JsonMemberText(legs[rule->of], "credit_ledger");
    }
    if (const std::string_view name = JsonMemberText(legs[i], "name"); !name.empty())
      earlier.emplace(name, i);
  }
  return rules;
}

std::vector<LegAccounts> ReadLegAccounts(const std::vector<JsonValue>& legs) {
  std::vector<LegAccounts> accounts;
  accounts.reserve(legs.size());
  for (const JsonValue leg : legs) {
    const auto text = [leg](std::string_view name) { return std::string(JsonMemberText(leg, name)); };
    accounts.push_back(
        {{text("debit_ledger"), text("debit_account")}, {text("credit_ledger"), text("credit_account")}});
  }
  return accounts;
}

}  // namespace paxledger
