#include "api/v1/requests/reconciliation_settings_body.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/strings/numbers.h"
#include "api/v1/requests/body_fields.h"
#include "audit/reconcile/limits.h"
#include "audit/reconcile/rule_fields.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "ledger/share_rules.h"

namespace paxledger {
namespace {

using files::Cat;
using files::Listed;

constexpr size_t kTextBytesMax = 255;
constexpr size_t kConditionsMax = 4;
constexpr std::string_view kLineFields = "text reference end_to_end_id bank_id batch_id code";
constexpr std::string_view kBuiltInRules =
    "amount bank_id batch_id batch_sum days_sum end_to_end_id explain import match metadata reference "
    "spelling "
    "subset_sum text tolerance transfer_id";

using MemberReader = absl::FunctionRef<void(BodyFields&, std::string_view, JsonValue)>;

void ReadMembers(const BodyPath& path, JsonValue object, std::vector<FieldError>* errors, MemberReader read) {
  if (!object.is_object()) return NotAnObject(path, errors);
  BodyFields fields(&path, errors);
  for (auto at = object.begin(); at != object.end(); ++at) {
    const std::string_view name = (*at).text();
    read(fields, name, *++at);
  }
}

void ReadObject(BodyFields& parent, std::string_view name, JsonValue object, MemberReader read) {
  ReadMembers({parent.path(), name, std::nullopt}, object, parent.errors(), read);
}

void ReadList(BodyFields& parent, std::string_view name, JsonValue list, size_t items_max,
              absl::FunctionRef<void(const BodyPath&, JsonValue)> read) {
  const std::string rule = Cat("must be a list of up to ", items_max, " items");
  if (!list.is_array()) return parent.Wrong(name, rule);
  const BodyPath path{parent.path(), name, std::nullopt};
  size_t count = 0;
  for (const JsonValue item : list) {
    if (count == items_max) return parent.Wrong(name, rule);
    read({&path, "", count++}, item);
  }
}

std::string ReadText(BodyFields& fields, std::string_view name, JsonValue value) {
  if (value.is_string() && !value.text().empty() && value.text().size() <= kTextBytesMax)
    return std::string(value.text());
  fields.Wrong(name, Cat("must be a text of 1 to ", kTextBytesMax, " bytes"));
  return "";
}

/// `names`, or a field of the metadata.
std::string ReadTransferField(BodyFields& fields, std::string_view name, JsonValue value,
                              std::string_view names) {
  constexpr std::string_view kMetadata = "metadata.";
  std::string field = ReadText(fields, name, value);
  if (!field.empty() && !Listed(field, names) && (!field.starts_with(kMetadata) || field == kMetadata))
    fields.Wrong(name, Cat("must be a field such as metadata.party, or one of: ", names));
  return field;
}

std::string ReadChoice(BodyFields& fields, std::string_view name, JsonValue value, std::string_view names) {
  if (value.is_string() && !files::Holds(value.text(), " ") && Listed(value.text(), names))
    return std::string(value.text());
  fields.Wrong(name, Cat("must be one of: ", names));
  return "";
}

void ReadAmountCondition(BodyFields& fields, std::string_view name, JsonValue value,
                         audit::ItemFilter* filter) {
  if (name == "min" || name == "max")
    return fields.AmountOrZero(name, value, name == "min" ? &filter->min : &filter->max);
  if (name != "side") return fields.Unknown(name);
  filter->flow =
      ReadChoice(fields, name, value, "credit debit") == "debit" ? audit::Flow::kDebit : audit::Flow::kCredit;
}

void ReadLineCondition(BodyFields& fields, std::string_view name, JsonValue value,
                       audit::ItemFilter* filter) {
  if (!Listed(name, "text code reference")) return ReadAmountCondition(fields, name, value, filter);
  const std::string& text = filter->fields.emplace_back(name, ReadText(fields, name, value)).second;
  if (!text.empty() && audit::WordsOf(text) == " ") fields.Wrong(name, "must have a letter or a digit");
}

void ReadTransferCondition(BodyFields& fields, std::string_view name, JsonValue value,
                           audit::ItemFilter* filter) {
  if (name == "code") return filter->fields.push_back({"code", ReadText(fields, name, value)});
  if (name != "metadata") return ReadAmountCondition(fields, name, value, filter);
  size_t count = 0;
  ReadObject(fields, name, value, [&](BodyFields& metadata, std::string_view key, JsonValue text) {
    if (++count <= kConditionsMax)
      filter->fields.emplace_back(Cat("metadata.", key), ReadText(metadata, key, text));
  });
  if (count > kConditionsMax) fields.Wrong(name, Cat("can have up to ", kConditionsMax, " fields"));
}

audit::SameFields ReadSame(const BodyPath& path, JsonValue value, std::vector<FieldError>* errors) {
  audit::SameFields same;
  ReadMembers(path, value, errors, [&](BodyFields& fields, std::string_view name, JsonValue field) {
    if (name == "line") {
      same.line = ReadChoice(fields, name, field, kLineFields);
    } else if (name == "transfer") {
      same.transfer = ReadTransferField(fields, name, field, "reference id code");
    } else {
      fields.Unknown(name);
    }
  });
  if (same.line.empty() || same.transfer.empty())
    BodyFields(&path, errors).Missing(same.line.empty() ? "line" : "transfer");
  return same;
}

audit::DayRange ReadDays(BodyFields& fields, JsonValue value) {
  constexpr auto kMax = static_cast<int64_t>(limits::kReconciliationDaysMax);
  std::vector<int64_t> days;
  for (auto at = value.begin(); value.is_array() && at != value.end() && days.size() <= 2; ++at) {
    if (!(*at).is_number() || !absl::SimpleAtoi(ToAbsl((*at).raw()), &days.emplace_back())) days.assign(3, 0);
  }
  if (days.size() == 2 && -kMax <= days[0] && days[0] <= days[1] && days[1] <= kMax)
    return {days[0], days[1]};
  fields.Wrong("days",
               Cat("must be the least and the most days, such as [0, 2], each from -", kMax, " to ", kMax));
  return {};
}

audit::FeeLimit ReadFee(BodyFields& rule, JsonValue object) {
  audit::FeeLimit fee{.is_whole_line = true};
  ReadObject(rule, "fee", object, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    if (name == "account") return fields.LongId(name, value, &fee.account);
    fee.is_whole_line = false;
    if (name == "fixed") return fields.AmountOrZero(name, value, &fee.fixed);
    if (name != "rate") return fields.Unknown(name);
    const std::optional<Rate> rate = value.is_string() ? ParseRate(value.text()) : std::nullopt;
    if (!rate.has_value() || rate->denominator > audit::FeeLimit::kDenominatorMax)
      return fields.Wrong(
          name, R"(must be a fraction from 0 to 1 of whole numbers up to a billion, such as "29/1000")");
    fee.numerator = static_cast<uint64_t>(rate->numerator);
    fee.denominator = static_cast<uint64_t>(rate->denominator);
  });
  if (fee.account.empty()) rule.Missing("fee", "needs an account");
  return fee;
}

void ReadRuleField(BodyFields& fields, std::string_view name, JsonValue value, audit::MatchingRule* rule) {
  if (name == "name") {
    fields.Id(name, value, &rule->name);
  } else if (name == "line" || name == "transfer") {
    ReadObject(fields, name, value, [&](BodyFields& filter, std::string_view field, JsonValue condition) {
      name == "line" ? ReadLineCondition(filter, field, condition, &rule->line)
                     : ReadTransferCondition(filter, field, condition, &rule->transfer);
    });
  } else if (name == "same") {
    ReadList(fields, name, value, kConditionsMax, [&](const BodyPath& path, JsonValue item) {
      rule->same.push_back(ReadSame(path, item, fields.errors()));
    });
  } else if (name == "days") {
    rule->days = ReadDays(fields, value);
  } else if (name == "group_by") {
    rule->group_by = ReadTransferField(fields, name, value, "date");
  } else if (name == "group_lines_by") {
    rule->group_lines_by = ReadChoice(fields, name, value, "date reference end_to_end_id bank_id batch_id");
  } else if (name == "fee") {
    rule->fee = ReadFee(fields, value);
  } else if (name == "result") {
    rule->only_proposes = ReadChoice(fields, name, value, "match propose") != "match";
  } else {
    fields.Unknown(name);
  }
}

void ReadRule(const BodyPath& path, JsonValue object, std::vector<FieldError>* errors,
              std::vector<audit::MatchingRule>* rules) {
  audit::MatchingRule& rule = rules->emplace_back();
  ReadMembers(path, object, errors, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    ReadRuleField(fields, name, value, &rule);
  });
  if (!errors->empty()) return;
  BodyFields fields(&path, errors);
  if (rule.name.empty()) return fields.Missing("name");
  if (Listed(rule.name, kBuiltInRules) ||
      std::ranges::count(*rules, rule.name, &audit::MatchingRule::name) > 1)
    fields.Wrong("name", "is the name of a built-in rule or of an earlier rule");
  for (const audit::ItemFilter* filter : {&rule.line, &rule.transfer}) {
    if (filter->min > filter->max)
      fields.Wrong(filter == &rule.line ? "line" : "transfer", "has a min above its max");
  }
  const bool takes_whole_line = rule.fee.has_value() && rule.fee->is_whole_line;
  if (takes_whole_line && (JsonMember(object, "transfer").has_value() || !rule.same.empty() ||
                           !rule.group_by.empty() || rule.days.has_value()))
    fields.Wrong("fee", "needs a rate or a fixed amount, because the rule compares transfers");
  if (!rule.same.empty() || !rule.line.fields.empty()) return;
  if (!rule.only_proposes)
    fields.Wrong("result",
                 "can be match only with `same` or a condition on the line's text, code or reference, "
                 "because an amount and a date also fit a stranger's payment");
  if (rule.only_proposes && takes_whole_line)
    fields.Wrong("line", "needs a text, a code or a reference, because every line would be a fee");
}

void ReadOption(BodyFields& fields, std::string_view name, JsonValue value, audit::RunOptions* options) {
  if (name == "strict") {
    fields.Flag(name, value, &options->is_strict.emplace());
  } else if (name == "transit_days" || name == "days_apart_max") {
    fields.Integer(name, value, 0, limits::kReconciliationDaysMax,
                   &(name == "transit_days" ? options->transit_days : options->days_apart_max).emplace());
  } else if (name == "retention_seconds") {
    fields.Integer(name, value, 1, limits::kRetentionSecondsMax, &options->retention_s.emplace());
  } else if (name == "perspective") {
    options->perspective = ReadChoice(fields, name, value, "same opposite") == "opposite"
                               ? audit::Perspective::kOpposite
                               : audit::Perspective::kSame;
  } else if (name == "group_by") {
    options->group_by = ReadText(fields, name, value);
  } else if (name == "tolerance") {
    if (!value.is_string() || !ParseDecimal(options->tolerance.emplace(value.text()), 18).ok())
      fields.Wrong(name, R"(must be an amount in major units, such as "0.05")");
  } else {
    fields.Unknown(name);
  }
}

/// Gives equal settings one spelling: members are sorted, and a rule has no default `result`. Valid numbers have only one spelling.
void AppendSetting(std::string_view field, JsonValue value,
                   std::string* out) {  // NOLINT(misc-no-recursion) valid settings are five levels deep
  if (value.is_array()) return AppendJsonArray(out, value, std::bind_front(AppendSetting, field));
  if (value.is_string()) return AppendJsonString(out, value.text());
  if (!value.is_object()) {
    out->append(value.raw());
    return;
  }
  std::map<std::string_view, JsonValue> members;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    members.insert_or_assign(name, *++at);
  }
  if (field == "rules" && JsonMemberText(value, "result") == "propose") members.erase("result");
  JsonFields to(out);
  for (const auto& [name, member] : members) AppendSetting(name, member, to.Value(name));
}

}  // namespace

ParsedSettings ParseReconciliationSettings(JsonValue value, std::vector<FieldError>* errors) {
  ParsedSettings parsed;
  audit::ReconciliationSettings& settings = parsed.settings;
  if (value.raw().size() > limits::kReconciliationSettingsBytesMax) {
    BodyFields(errors).Wrong(
        "rules", Cat("make the settings larger than ", limits::kReconciliationSettingsBytesMax, " bytes"));
    return parsed;
  }
  std::map<std::string_view, JsonValue> stored;
  ReadMembers({}, value, errors, [&](BodyFields& fields, std::string_view name, JsonValue member) {
    if (Listed(name, "ledger account version changed_by changed_at"))
      return;  // what was read may be sent back
    stored.insert_or_assign(name, member);
    if (name == "mapping") return fields.Id(name, member, &settings.mapping);
    if (name == "rules")
      return ReadList(
          fields, name, member, limits::kMatchingRulesMax,
          [&](const BodyPath& path, JsonValue item) { ReadRule(path, item, errors, &settings.rules.list); });
    if (name != "bank_accounts") return ReadOption(fields, name, member, &settings.options);
    ReadList(fields, name, member, limits::kBankAccountsMax, [&](const BodyPath&, JsonValue item) {
      settings.bank_accounts.push_back(ReadText(fields, name, item));
    });
  });
  if (errors->empty()) {
    JsonFields to(&parsed.json);
    for (const auto& [name, member] : stored) AppendSetting(name, member, to.Value(name));
  }
  return parsed;
}

}  // namespace paxledger
