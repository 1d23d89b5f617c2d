// What the routes of reconciliations are asked.
#include "api/v1/reconciliations/reconciliation_request.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/http/wire/limits.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/reconciliation_settings_body.h"
#include "audit/reconcile/limits.h"
#include "audit/reconcile/statement_lines.h"
#include "base/digest.h"
#include "base/status/cause.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr std::string_view kNoDelimiters = "\"\r\n";
constexpr size_t kTemplateBytesMax = 1024;

void ReadTime(BodyFields& fields, std::string_view name, JsonValue value, LogTime* out) {
  if (value.kind() == JsonKind::kNull) return;
  const std::optional<int64_t> micros = value.is_string() ? ParseTime(value.text()) : std::nullopt;
  if (!micros.has_value() || *micros < 0)
    return fields.Wrong(name, "must be a time in UTC such as \"2026-01-31T12:00:00Z\"");
  *out = LogTime{*micros};
}

void ReadColumns(BodyFields& fields, JsonValue value, audit::StatementFormat* out) {
  const BodyPath path{fields.path(), "columns", std::nullopt};
  if (!value.is_object()) return NotAnObject(path, fields.errors());
  BodyFields columns(&path, fields.errors());
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "reference") {
      columns.Text(name, *at, kTemplateBytesMax, &out->reference);
    } else if (name == "amount") {
      columns.Text(name, *at, kTemplateBytesMax, &out->amount);
    } else if (name == "debit") {
      columns.Text(name, *at, kTemplateBytesMax, &out->debit);
    } else if (name == "date") {
      columns.Text(name, *at, kTemplateBytesMax, &out->date);
    } else {
      columns.Unknown(name);
    }
  }
  if (out->amount.empty()) columns.Wrong("amount", "is missing");
  if (out->date.empty()) columns.Wrong("date", "is missing");
}

void ReadPerspective(BodyFields& fields, JsonValue value, audit::Perspective* out) {
  if (value.is_string() && value.text() == "same") {
    *out = audit::Perspective::kSame;
  } else if (value.is_string() && value.text() == "opposite") {
    *out = audit::Perspective::kOpposite;
  } else {
    fields.Wrong("perspective", "must be \"same\" or \"opposite\"");
  }
}

void ReadField(BodyFields& fields, std::string_view name, JsonValue value, ReconciliationRequest* out) {
  if (name == "id") return fields.Id(name, value, &out->id);
  if (name == "ledger") return fields.Id(name, value, &out->account.ledger);
  if (name == "account") return fields.LongId(name, value, &out->account.id);
  if (name == "from") return ReadTime(fields, name, value, &out->from);
  if (name == "until") return ReadTime(fields, name, value, &out->until);
  if (name == "columns") return ReadColumns(fields, value, &out->format);
  if (name == "date_format") return fields.Text(name, value, kTemplateBytesMax, &out->format.date_format);
  if (name == "perspective") return ReadPerspective(fields, value, &out->format.perspective);
  if (name == "csv") return fields.Text(name, value, limits::kBodyBytesMax, &out->csv);
  if (name == "retention_seconds")
    return fields.Integer(name, value, 1, limits::kRetentionSecondsMax, &out->retention_s);
  if (name == "delimiter") {
    if (!value.is_string() || value.text().size() != 1 ||
        kNoDelimiters.find(value.text().front()) != std::string_view::npos)
      return fields.Wrong(name, "must be a single character other than a quote or a line break");
    out->format.delimiter = value.text().front();
    return;
  }
  if (name == "days_apart_max") {
    const std::optional<uint64_t> days = value.is_number() ? ParseUint64(value.raw()) : std::nullopt;
    if (!days.has_value() || *days > limits::kReconciliationDaysMax)
      return fields.Wrong(name, "must be a number of days, 0 to 366");
    out->days_apart_max = *days;
    return;
  }
  fields.Unknown(name);
}

/// By the first lines alone, since payments wait for this thread: the job says the rest.
absl::Status CheckColumns(const ReconciliationRequest& request) {
  constexpr size_t kHeadBytes = 4 << 10;
  absl::Status strict = audit::CheckStatementFormat(request.csv, request.format);
  if (strict.ok()) return strict;
  const files::Spool head(files::Clipped(request.csv, kHeadBytes));
  const absl::Status found =
      files::Inspect("", head, audit::MappingOf(request.format), files::Purpose::kReconcile).status();
  return CauseOf(found) == Cause::kWrongOption ? strict : absl::OkStatus();
}

void ReadNames(BodyFields& fields, std::string_view name, JsonValue value, std::vector<std::string>* out) {
  if (!value.is_array()) return fields.Wrong(name, "must be a list of strings");
  for (JsonValue one : value) fields.Text(name, one, limits::kTransactionIdBytesMax, &out->emplace_back());
}

audit::LineDecision ReadDecision(BodyFields fields, JsonValue value) {
  audit::LineDecision decision;
  for (auto at = value.begin(); value.is_object() && at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    if (name == "action" || name == "why") {
      fields.Text(name, *at, limits::kRemarkBytesMax, name == "why" ? &decision.why : &decision.action);
    } else if (name == "release") {
      fields.Flag(name, *at, &decision.releases);
    } else if (name == "here" || name == "there") {
      ReadNames(fields, name, *at, name == "here" ? &decision.here : &decision.there);
    } else {
      fields.Unknown(name);
    }
  }
  if (!files::Listed(decision.action, "match explain reject reopen withdraw"))
    fields.Wrong("action", "must be match, explain, reject, reopen or withdraw");
  if (files::Listed(decision.action, "explain withdraw") && files::Trim(decision.why).empty())
    fields.Wrong("why", "is missing");
  if (decision.releases && decision.action != "withdraw") fields.Wrong("release", "applies only to withdraw");
  return decision;
}

audit::RunOptions ReadRunOptions(const Call& call, std::vector<FieldError>* errors) {
  audit::RunOptions options{.is_strict = ReadFlagParameter(call, "strict", errors)};
  const auto demand = [&](bool holds, std::string_view name, std::string_view reason) {
    if (!holds) errors->push_back(WrongParameter(name, reason));
  };
  for (const auto& [name, days] : {std::pair("days_apart_max", &options.days_apart_max),
                                   std::pair("transit_days", &options.transit_days)}) {
    if (const std::string* text = call.Parameter(name)) *days = ParseUint64(*text).value_or(UINT64_MAX);
    demand(days->value_or(0) <= limits::kReconciliationDaysMax, name, "must be a number of days, 0 to 366");
  }
  if (const std::string* text = call.Parameter("perspective")) {
    demand(*text == "same" || *text == "opposite", "perspective", "must be same or opposite");
    options.perspective = *text == "opposite" ? audit::Perspective::kOpposite : audit::Perspective::kSame;
  }
  if (const std::string* text = call.Parameter("retention_seconds")) {
    const uint64_t seconds = options.retention_s.emplace(ParseUint64(*text).value_or(0));
    demand(seconds >= 1 && seconds <= limits::kRetentionSecondsMax, "retention_seconds",
           files::Cat("must be a number of seconds, 1 to ", limits::kRetentionSecondsMax));
  }
  if (const std::string* text = call.Parameter("tolerance"))
    demand(options.tolerance.emplace(*text).empty() || ParseDecimal(*text, 18).ok(), "tolerance",
           "must be an amount such as 0.05");
  if (const std::string* text = call.Parameter("group_by"))
    demand(options.group_by.emplace(*text).size() <= limits::kIdBytesMax, "group_by",
           "must be the name of a metadata field, of up to 64 bytes");
  return options;
}

/// Each later part is added only if the request has it, so that a request keeps the digest that an earlier release gave it.
Digest DigestOfStatement(const ReconciliationRequest& request) {
  const audit::RunOptions& options = request.settings.options;
  // SHA-256 of so long a body would keep payments waiting.
  Digest digest =
      Sha256(files::Cat(request.account.ledger, " ", request.account.id, " ", request.from.value, " ",
                        request.until.value, " ", options.days_apart_max.value_or(3),
                        options.perspective == audit::Perspective::kOpposite ? "opposite" : "same",
                        request.chain == audit::KeptReconciliations::Chain::kAlone ? "true" : "false",
                        Checksum64(request.csv), request.mapping.value_or(files::Mapping()).Text()));
  if (options.retention_s.has_value()) digest = Sha256(files::Cat(digest.hex(), " ", *options.retention_s));
  if (const std::string more =
          files::Cat(options.tolerance.value_or(""), " ", options.transit_days.value_or(0), " ",
                     options.group_by.value_or(""));
      more != " 0 ")
    digest = Sha256(digest.hex(), more);
  if (const std::string more =
          files::Cat(options.is_strict.has_value() ? 1 + int{*options.is_strict} : 0,
                     request.has_file ? " " : " again ", request.through.value_or(0), " ", request.replaces);
      more != "0 0 ")
    digest = Sha256(digest.hex(), more);
  return digest;
}

}  // namespace

ParsedReconciliation ParseReconciliation(JsonValue value) {
  ParsedReconciliation parsed;
  ReconciliationRequest& request = parsed.request;
  const BodyPath top;
  if (!value.is_object()) {
    NotAnObject(top, &parsed.errors);
    return parsed;
  }
  BodyFields fields(&top, &parsed.errors);
  request.account.ledger = "main";
  for (auto at = value.begin(); at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    ++at;
    ReadField(fields, name, *at, &request);
  }
  if (request.account.id.empty()) fields.Wrong("account", "is missing");
  if (request.csv.empty()) fields.Wrong("csv", "is missing");
  if (request.until > LogTime{} && request.from > request.until)
    fields.Wrong("from", "must not be later than until");
  if (!parsed.errors.empty()) return parsed;
  const absl::Status readable = CheckColumns(request);
  if (!readable.ok()) fields.Wrong("columns", ToStd(readable.message()));
  return parsed;
}

std::optional<int64_t> ReadDayParameter(const Call& call, std::string_view name,
                                        std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter(name);
  const std::optional<int64_t> day = text == nullptr ? std::nullopt : files::ParseIsoDay(*text);
  if (text != nullptr && !day.has_value())
    errors->push_back(WrongParameter(name, "must be a date such as 2026-03-31"));
  return day;
}

ParsedReconciliation ParseStatement(Call& call) {
  ParsedReconciliation parsed;
  parsed.uses_settings = true;
  ReconciliationRequest& request = parsed.request;
  const auto text = [&](std::string_view name, const char* otherwise) {
    return call.Parameter(name) == nullptr ? otherwise : *call.Parameter(name);
  };
  const auto demand = [&](bool holds, std::string_view name, std::string_view reason) {
    if (!holds) parsed.errors.push_back(WrongParameter(name, reason));
  };
  request.has_file = call.route != RouteId::kReconcileAgain;
  request.account = {call.ledger.empty() ? text("ledger", "main") : call.ledger,
                     request.has_file ? text("account", "") : call.id};
  demand(IsId(request.account.ledger), "ledger", "must be the id of a ledger");
  demand(IsLongId(request.account.id), "account", "must be the id of an account");
  request.from = ReadTimeParameter(call, "from", &parsed.errors).value_or(LogTime{});
  request.until = ReadTimeParameter(call, "until", &parsed.errors).value_or(LogTime{});
  demand(request.until == LogTime{} || request.from <= request.until, "from", "must not be later than until");
  request.settings.options = ReadRunOptions(call, &parsed.errors);
  request.through = ReadDayParameter(call, "through", &parsed.errors);
  const bool is_alone = ReadFlagParameter(call, "alone", &parsed.errors).value_or(false);
  if (!is_alone) request.chain = audit::KeptReconciliations::Chain::kJoins;
  request.replaces = text("replaces", "");
  demand(request.replaces.empty() || !is_alone, "replaces", "cannot be combined with alone");
  const absl::StatusOr<files::Mapping> mapping = files::Mapping::Parse(text("mapping", ""));
  demand(mapping.ok(), "mapping", ToStd(mapping.status().message()));
  request.mapping = mapping.value_or(files::Mapping());
  parsed.uses_stored_mapping = ReadFlagParameter(call, "stored_mapping", &parsed.errors).value_or(true) &&
                               request.mapping->sections().empty();
  request.dry_run = text("dry_run", "") == "true";
  parsed.tried_settings = text("settings", "");
  demand(parsed.tried_settings.empty() || request.dry_run, "settings",
         "needs dry_run=true. To use settings in a real run, store them");
  if (request.has_file) request.csv = std::move(call.body);
  request.digest = DigestOfStatement(request);
  return parsed;
}

void UseSettings(std::string_view json, uint64_t version, ParsedReconciliation* parsed) {
  JsonDocument document;
  if (const absl::Status read = document.Parse(json); !read.ok())
    return parsed->errors.push_back(WrongParameter("settings", files::Cat("must be JSON: ", read.message())));
  ReconciliationRequest& request = parsed->request;
  audit::RunOptions given = request.settings.options;
  request.settings = ParseReconciliationSettings(document.root(), &parsed->errors).settings;
  request.settings.rules.version = version;
  if (!parsed->uses_stored_mapping) request.settings.mapping.clear();
  const std::optional<audit::Perspective> stored = request.settings.options.perspective;
  given.FillFrom(request.settings.options);
  if (given.is_strict.value_or(false) && stored.has_value() && given.perspective != stored)
    parsed->errors.push_back(WrongParameter(
        "perspective", "differs from the account's settings, which strict mode does not allow"));
  request.format.perspective = given.perspective.value_or(audit::Perspective::kSame);
  request.retention_s = request.has_file ? given.retention_s.value_or(0) : 0;
  request.settings.options = std::move(given);
}

std::vector<audit::LineDecision> ParseDecisions(JsonValue value, std::vector<FieldError>* errors) {
  std::vector<audit::LineDecision> decisions;
  const BodyPath top, list{&top, "decisions", std::nullopt};
  BodyFields fields(&top, errors);
  for (auto at = value.begin(); value.is_object() && at != value.end(); ++at) {
    const std::string_view name = (*at).text();
    if (name != "decisions") fields.Unknown(name);
    for (JsonValue one : *++at) {
      const BodyPath path{&list, "", decisions.size()};
      if (errors->empty()) decisions.push_back(ReadDecision(BodyFields(&path, errors), one));
    }
  }
  if (decisions.empty() && errors->empty())
    fields.Wrong("decisions", "must be a list of one or more decisions");
  return decisions;
}

}  // namespace paxledger
