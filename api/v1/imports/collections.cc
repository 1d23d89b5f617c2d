// What clients keep in the cluster: the reports of imports, the marks of their rows, and mappings. Lists that only grow.
#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/escaping.h"
#include "api/v1/common/errands.h"
#include "api/v1/common/query.h"
#include "api/v1/imports/import_preview.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "files/cells/day.h"
#include "files/cells/mapping.h"
#include "files/cells/text.h"
#include "files/profiles/profile.h"

namespace paxledger {
namespace {

constexpr size_t kRecordBytes = 2 << 20;  // of one at most; a page ends once it has as many

struct DocumentCollection {
  std::string name;
  std::string_view texts;  // the members that each record has
};

DocumentCollection CollectionOf(const Call& call) {
  using enum RouteId;
  if (call.route == kListMappings || call.route == kPostMapping) return {"mappings", "name text"};
  if (call.route == kListImports || call.route == kPostImport)
    return {"imports/" + call.ledger, "file mapping"};
  return {CollectionOfMarks(call.ledger, call.id), "digest first_day last_day marks"};
}

void ReadRecord(const Call& call, JsonValue record, audit::Card* card, std::vector<FieldError>* errors) {
  const BodyPath top;
  if (!record.is_object()) return NotAnObject(top, errors);
  BodyFields fields(&top, errors);
  const std::vector<std::string_view> known = files::Split(CollectionOf(call).texts, " ");
  std::map<std::string_view, std::string_view> texts;
  for (auto at = record.begin(); at != record.end(); ++at) {
    const std::string_view name = (*at).text();
    if ((*++at).is_string()) texts[name] = (*at).text();
    // The report of an import has whatever else the importing program says.
    if (call.route != RouteId::kPostImport && std::ranges::find(known, name) == known.end())
      fields.Unknown(name);
  }
  for (std::string_view name : known) {
    if (!texts.contains(name)) return fields.Wrong(name, "must be a string");
  }
  if (call.route == RouteId::kPostMapping) {
    if (!IsId(texts["name"])) fields.Wrong("name", "must be 1 to 64 characters from A-Z a-z 0-9 . _ : @ -");
    const absl::StatusOr<files::Mapping> mapping = files::Mapping::Parse(texts["text"]);
    if (const absl::Status read = mapping.ok() ? files::Profile::Parse(*mapping).status() : mapping.status();
        !read.ok())
      fields.Wrong("text", ToStd(read.message()));
  } else if (call.route == RouteId::kPostImportMarks) {
    card->first_day = files::ParseIsoDay(texts["first_day"]).value_or(INT64_MAX);
    card->last_day = files::ParseIsoDay(texts["last_day"]).value_or(-1);
    if (card->first_day > card->last_day)
      fields.Wrong("first_day", "must be a date such as 2026-01-31, and not after last_day");
    std::string marks;
    if (!absl::Base64Unescape(ToAbsl(texts["marks"]), &marks) || marks.size() % 29 != 0)
      fields.Wrong("marks", "must be a base64-encoded sequence of 29-byte marks");
  }
}

struct PageWish {
  std::string collection;
  size_t limit = 0;
  uint64_t below = UINT64_MAX;
  int64_t first_day = 0, last_day = INT64_MAX;
};

absl::StatusOr<HttpResponse> ReadPage(const PageWish& request, audit::Archive& archive) {
  std::vector<std::pair<audit::Card, std::string>> records;
  size_t bytes = 0;
  bool more = false;
  absl::Status status;
  const auto take = [&](const audit::Card& card) {
    if (card.last_day < request.first_day || card.first_day > request.last_day) return true;
    more = records.size() == request.limit || bytes >= kRecordBytes;
    if (more) return false;
    absl::StatusOr<std::string> record = archive.Load(card);
    status = record.status();
    if (status.ok()) bytes += records.emplace_back(card, *std::move(record)).second.size();
    return status.ok();
  };
  status.Update(archive.Walk(request.collection, take, request.below));
  if (!status.ok()) return status;
  HttpResponse response;
  const auto append = [](const auto& kept, std::string* out) {
    JsonFields to(out);
    AddTime(to.Number("number", kept.first.number).Text("who", kept.first.who), "kept_at", kept.first.at_us);
    to.Json("record", kept.second);
  };
  JsonFields(&response.body)
      .List("data", records, append)
      .Flag("has_more", more)
      .TextOrNull("next_cursor", more ? files::Cat(records.back().first.number) : "");
  return response;
}

}  // namespace

Task<HttpResponse> GetCollection(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  PageWish request{CollectionOf(call).name, ReadLimit(call, &errors)};
  if (const std::string* cursor = call.Parameter("cursor")) request.below = ParseUint64(*cursor).value_or(0);
  if (request.below == 0)
    errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this list"));
  for (const auto& [name, day] :
       {std::pair("first_day", &request.first_day), std::pair("last_day", &request.last_day)}) {
    if (const std::string* text = call.Parameter(name)) *day = files::ParseIsoDay(*text).value_or(-1);
    if (*day < 0) errors.push_back(WrongParameter(name, "must be a date such as 2026-01-31"));
  }
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  HttpResponse response = co_await RunErrand(context, call, std::bind_front(ReadPage, request));
  co_return response;
}

Task<HttpResponse> PostToCollection(ApiContext& context, Call call) {
  if (call.body.size() > kRecordBytes)
    co_return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                        files::Cat("a record can have at most ", kRecordBytes, " bytes"));
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  audit::Card card{call.permit.key_name};
  std::vector<FieldError> errors;
  ReadRecord(call, context.json.root(), &card, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (call.dry_run) {
    HttpResponse tried = *Kept(absl::OkStatus());
    MarkDryRun(&tried.body);
    co_return tried;
  }
  Errand keep = [collection = CollectionOf(call).name, record = std::string(context.json.root().raw()),
                 card](audit::Archive& archive) mutable {
    const absl::Status stored = archive.Store(record, &card);
    return Kept(stored.ok() ? archive.Append(collection, card) : stored);
  };
  HttpResponse response = co_await RunWritingErrand(context, call, std::move(keep));
  co_return response;
}

}  // namespace paxledger
