#include "clients/cpp/src/response_ids.h"

#include <array>
#include <boost/url/pct_string_view.hpp>
#include <string>

#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/json/exact_json.h"
#include "base/text/dot_segments.h"

namespace paxledger {
namespace {

/// Of /v1/ledgers/{ledger}/{collection}/{id}/{action}. All are empty for another route.
struct ResourcePath {
  std::string_view collection;
  std::string id;
  std::string_view action;
};

ResourcePath ParseResourcePath(std::string_view target) {
  std::array<std::string_view, 7> parts{};
  size_t count = 0;
  for (const absl::string_view part :
       absl::StrSplit(ToAbsl(target.substr(0, target.find('?'))), absl::MaxSplits('/', 6)))
    parts.at(count++) = ToStd(part);
  const auto encoded = boost::urls::make_pct_string_view(parts[5]);
  if (!encoded || (parts[4] != "accounts" && parts[4] != "transfers" && parts[4] != "transactions" &&
                   parts[4] != "holds"))
    return {};
  ResourcePath path{parts[4], encoded->decode(), parts[6]};
  UnescapeDotSegment(&path.id);
  return path;
}

/// A leg, as in "order~1", can stand for its transaction.
bool IsOtherId(const std::string& found, const std::string& sent) {
  return !found.empty() && !sent.empty() && found != sent && !found.starts_with(sent + "~") &&
         !sent.starts_with(found + "~");
}

/// The first `"id":"..."` as it is written.
std::string_view FirstIdMember(std::string_view json) {
  constexpr std::string_view kName = R"("id":")";
  const size_t at = json.find(kName);
  return at == std::string_view::npos ? "" : json.substr(at, json.find('"', at + kName.size()) + 1 - at);
}

const boost::json::value& FirstItem(const boost::json::value& batch, std::string_view name) {
  static const boost::json::value kNone;
  const boost::json::value* items = batch.is_object() ? batch.get_object().if_contains(name) : nullptr;
  return items != nullptr && items->is_array() && !items->get_array().empty() ? items->get_array().front()
                                                                              : kNone;
}

}  // namespace

bool HasOwnId(const ClientRequest& request) {
  return !TextMember(ParseExactJson(request.body), "id").empty();
}

bool IsAboutOtherId(const ClientRequest& request, std::string_view body) {
  // The usual payment or batch is not parsed.
  const std::string_view first_sent = FirstIdMember(request.body);
  if (!first_sent.empty() && first_sent == FirstIdMember(body)) return false;
  const ResourcePath path = ParseResourcePath(request.target);
  const bool creates = request.method == HttpMethod::kPost && path.action != "cancel";
  if (path.collection.empty() ||
      (creates ? request.body.find("\"id\"") == std::string::npos : path.id.empty()))
    return false;
  if (!creates && (body.starts_with(R"({"id":")" + path.id + "\"") ||
                   body.starts_with(R"({"account":")" + path.id + "\"")))
    return false;
  const boost::json::value response = ParseExactJson(body);
  if (!creates)
    return IsOtherId(TextMember(response, "id"), path.id) ||
           IsOtherId(TextMember(response, "account"), path.id);
  const boost::json::value sent = ParseExactJson(request.body);
  if (path.id == "batch" && path.action.empty()) {
    const boost::json::value& item = FirstItem(response, "data");
    return TextMember(item, "status") != "invalid" &&
           IsOtherId(TextMember(item, "id"), TextMember(FirstItem(sent, path.collection), "id"));
  }
  // A decline of a new payment has that payment's path.
  const std::string instance = TextMember(response, "instance");
  const ResourcePath declined = ParseResourcePath(instance);
  return IsOtherId(declined.id.empty() || !declined.action.empty() ? TextMember(response, "id") : declined.id,
                   TextMember(sent, "id"));
}

}  // namespace paxledger
