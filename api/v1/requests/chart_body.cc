#include "api/v1/requests/chart_body.h"

#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/requests/body_fields.h"
#include "ledger/account_pattern.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

AccountSpec ReadOpening(const BodyFields& of_class, JsonValue value, AccountType type) {
  const BodyPath path{of_class.path(), "open_on_first_credit", std::nullopt};
  AccountSpec spec;
  if (!value.is_object()) {
    NotAnObject(path, of_class.errors());
    return spec;
  }
  BodyFields fields(&path, of_class.errors());
  std::string side = NormalSideOf(type) == Side::kDebit ? "debit" : "credit";
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue member = *++at;
    if (name == "asset") {
      fields.Asset(name, member, &spec.asset);
    } else if (name == "limit") {
      ReadLimitRule(fields, member, &spec.limit);
    } else if (name == "overdraft") {
      fields.AmountOrZero(name, member, &spec.overdraft);
    } else if (name == "normal_side") {
      fields.Choice(name, member, {"debit", "credit"}, &side);
    } else {
      fields.Unknown(name);
    }
  }
  spec.normal_side = side == "debit" ? Side::kDebit : Side::kCredit;
  if (spec.asset.empty()) fields.Missing("asset");
  if (spec.overdraft != 0 && spec.limit == LimitRule::kNone) fields.Wrong("overdraft", "needs a limit");
  if (spec.overdraft == 0 && spec.limit == LimitRule::kCreditsMustNotExceedDebits)
    fields.Wrong("limit", "would decline every first credit, unless there is an overdraft");
  return spec;
}

AccountClass ReadAccountClass(const BodyPath& path, JsonValue value, std::vector<FieldError>* errors) {
  AccountClass read;
  if (!value.is_object()) {
    NotAnObject(path, errors);
    return read;
  }
  BodyFields fields(&path, errors);
  std::string type;
  std::optional<JsonValue> opening;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue member = *++at;
    const bool is_null = member.kind() == JsonKind::kNull;
    if (name == "match") {
      read.match = member.text();
      if (!member.is_string() || !IsAccountPattern(read.match)) fields.Wrong(name, kNotAPattern);
    } else if (name == "type") {
      fields.Choice(name, member, {"asset", "liability", "equity", "revenue", "expense"}, &type);
    } else if (name == "name") {
      fields.Text(name, member, limits::kClassNameCharactersMax, &read.name);
    } else if (name == "open_on_first_credit") {
      if (!is_null) opening = member;
    } else if (name != "clears_within_hours") {
      fields.Unknown(name);
    } else if (!is_null) {
      uint64_t hours = 0;
      fields.Integer(name, member, 0, limits::kClearingHoursMax, &hours);
      read.clears_within_hours = static_cast<uint32_t>(hours);
    }
  }
  if (read.match.empty()) fields.Missing("match");
  if (type.empty()) fields.Missing("type");
  read.type = AccountTypeNamed(type).value_or(read.type);
  if (opening.has_value()) read.open_on_first_credit = ReadOpening(fields, *opening, read.type);
  return read;
}

std::vector<AccountClass> ReadAccountClasses(BodyFields& fields, JsonValue value) {
  std::vector<AccountClass> classes;
  if (!value.is_array()) {
    fields.Wrong("classes", "must be a list of classes");
    return classes;
  }
  const BodyPath list{fields.path(), "classes", std::nullopt};
  for (const JsonValue item : value) {
    if (classes.size() == limits::kChartClassesMax) {
      fields.Wrong("classes", absl::StrCat("must have at most ", limits::kChartClassesMax, " classes"));
      break;
    }
    classes.push_back(ReadAccountClass({&list, {}, classes.size()}, item, fields.errors()));
  }
  if (const auto overlap = fields.errors()->empty() ? FindOverlap(classes) : std::nullopt) {
    const BodyPath later{&list, {}, overlap->second};
    BodyFields(&later, fields.errors())
        .Wrong("match",
               absl::StrCat("can match the same account as the earlier class ", classes[overlap->first].match,
                            ", but an account can have only one class"));
  }
  return classes;
}

}  // namespace

Chart ParseChart(JsonValue value, std::string_view ledger, std::vector<FieldError>* errors) {
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, errors);
    return {};
  }
  BodyFields fields(&top, errors);
  std::optional<std::vector<AccountClass>> classes;
  bool strict = false;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue member = *++at;
    if (name == "classes") {
      classes = ReadAccountClasses(fields, member);
    } else if (name == "strict") {
      fields.Flag(name, member, &strict);
    } else if (name == "ledger") {
      if (member.text() != ledger) fields.Wrong(name, kReadOnlyField);
    } else if (name != "version" && name != "created_at") {
      fields.Unknown(name);
    }
  }
  if (!classes.has_value()) fields.Missing("classes");
  if (!classes.has_value() || !errors->empty()) return {};
  if (strict && classes->empty())
    fields.Wrong("strict", "needs at least one class, or no account could be opened");
  Chart chart(*std::move(classes), strict ? Chart::Strict::kYes : Chart::Strict::kNo);
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, chart);
  if (bytes.size() > limits::kChartBytesMax)
    fields.Wrong("classes",
                 absl::StrCat("must have at most ", limits::kChartBytesMax, " bytes of patterns and names"));
  return errors->empty() ? chart : Chart();
}

}  // namespace paxledger
