#include "api/v1/requests/chart_body.h"

#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/requests/body_fields.h"
#include "base/limits.h"
#include "ledger/account_pattern.h"
#include "ledger/formats/request_fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

ClassRequirements ReadClassRequirements(const BodyFields& of_class, JsonValue value) {
  const BodyPath path{of_class.path(), "require", std::nullopt};
  ClassRequirements read;
  if (!value.is_object()) {
    if (value.kind() != JsonKind::kNull) NotAnObject(path, of_class.errors());
    return read;
  }
  BodyFields fields(&path, of_class.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue member = *++at;
    if (name == "asset") {
      fields.Asset(name, member, &read.asset.emplace());
    } else if (name == "limit") {
      ReadLimitRule(fields, member, &read.limit.emplace());
    } else if (name == "normal_side") {
      std::string side;
      fields.Choice(name, member, {"debit", "credit"}, &side);
      read.normal_side = side == "debit" ? Side::kDebit : Side::kCredit;
    } else {
      fields.Unknown(name);
    }
  }
  return read;
}

void RejectUnmetRequirements(BodyFields& fields, const ClassRequirements& unmet) {
  const auto reject = [&fields](std::string_view name, std::string_view required) {
    fields.Wrong(name, absl::StrCat("must be ", ToAbsl(required), ", because the class requires that"));
  };
  if (unmet.asset.has_value()) reject("asset", *unmet.asset);
  if (unmet.limit.has_value()) reject("limit", NameOfLimitRule(*unmet.limit));
  if (unmet.normal_side.has_value()) reject("normal_side", NameOfSide(*unmet.normal_side));
}

AccountSpec ReadOpening(const BodyFields& of_class, JsonValue value, const AccountClass& of) {
  const BodyPath path{of_class.path(), "open_on_first_credit", std::nullopt};
  AccountSpec spec;
  if (!value.is_object()) {
    NotAnObject(path, of_class.errors());
    return spec;
  }
  BodyFields fields(&path, of_class.errors());
  std::string side(NameOfSide(of.require.normal_side.value_or(NormalSideOf(of.type))));
  spec.limit = of.require.limit.value_or(LimitRule::kNone);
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
  if (fields.errors()->empty()) RejectUnmetRequirements(fields, of.require.UnmetBy(spec));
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
    } else if (name == "overdrawn_as") {
      fields.Text(name, member, limits::kClassNameCharactersMax, &read.overdrawn_as);
    } else if (name == "open_on_first_credit") {
      if (!is_null) opening = member;
    } else if (name == "require") {
      read.require = ReadClassRequirements(fields, member);
    } else if (name == "pays_refunds") {
      fields.Flag(name, member, &read.pays_refunds);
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
  if (!read.overdrawn_as.empty() && !OverdrawnTypeOf(read.type).has_value())
    fields.Wrong("overdrawn_as", "is only for classes of the type asset or liability");
  if (opening.has_value()) read.open_on_first_credit = ReadOpening(fields, *opening, read);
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

std::optional<YearStart> ReadYearStart(BodyFields& fields, JsonValue value) {
  if (value.kind() == JsonKind::kNull) return std::nullopt;
  const std::optional<YearStart> start = value.is_string() ? YearStart::Parse(value.text()) : std::nullopt;
  if (!start.has_value())
    fields.Wrong("year_starts", "must be a month and a day that every year has, such as \"01-01\"");
  return start;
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
  FiscalYear year;
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    const JsonValue member = *++at;
    if (name == "classes") {
      classes = ReadAccountClasses(fields, member);
    } else if (name == "strict") {
      fields.Flag(name, member, &strict);
    } else if (name == "year_starts") {
      year.starts = ReadYearStart(fields, member);
    } else if (name == "closing_code") {
      fields.Text(name, member, limits::kCodeCharactersMax, &year.closing_code);
      if (member.is_string() && member.text().empty()) fields.Wrong(name, "must not be empty");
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
  Chart chart(*std::move(classes), strict ? Chart::Strict::kYes : Chart::Strict::kNo, std::move(year));
  std::string bytes;
  ByteWriter out(&bytes);
  WriteChart(out, chart);
  if (bytes.size() > limits::kChartBytesMax)
    fields.Wrong("classes",
                 absl::StrCat("must have at most ", limits::kChartBytesMax, " bytes of patterns and names"));
  return errors->empty() ? chart : Chart();
}

}  // namespace paxledger
