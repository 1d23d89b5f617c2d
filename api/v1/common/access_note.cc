#include "api/v1/common/access_note.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

// With these a note stays within the 4 KiB of a reference, though a byte that is no UTF-8 becomes six.
constexpr size_t kNameBytesMax = 384;
constexpr size_t kQueryBytesMax = 200;

void AddHead(JsonFields& to, std::string_view kind, int64_t at_us, std::string_view node) {
  std::string at;
  AppendTime(&at, at_us);
  to.Text("kind", kind).Text("at", at).Text("node", node);
}

}  // namespace

std::string Clipped(std::string_view text, size_t bytes_max) {
  size_t size = std::min(text.size(), bytes_max);
  while (size > 0 && size < text.size() && (static_cast<uint8_t>(text[size]) & 0xC0) == 0x80) --size;
  std::string clipped(text.substr(0, size));
  std::ranges::replace_if(clipped, [](char c) { return static_cast<uint8_t>(c) < 0x20 || c == 0x7F; }, ' ');
  return clipped;
}

AccessNote NoteOf(const Call& call, const Digest& body, const Noting& noting) {
  std::string query;
  for (const QueryParameter& parameter : call.query)
    absl::StrAppend(&query, query.empty() ? "" : "&", parameter.name, "=", parameter.value);
  const Principal* principal = call.permit.principal.get();
  AccessNote note{noting.id, call.permit.key_name, ""};
  {
    JsonFields to(&note.json);
    AddHead(to, "request", noting.at_us, noting.node);
    to.TextIfAny("caller", Clipped(note.caller, kNameBytesMax))
        .TextIfAny("person", principal == nullptr ? "" : Clipped(principal->person, kNameBytesMax))
        .Text("method", call.spec->method)
        .Text("route", call.spec->pattern)
        .TextIfAny("ledger", call.ledger)
        .TextIfAny("target", Clipped(call.id, limits::kTransferIdBytesMax))
        .TextIfAny("query", Clipped(query, kQueryBytesMax))
        .TextIfAny("request_id", Clipped(call.request_id, limits::kIdBytesMax))
        .TextIfAny("body_sha256", body.none() ? "" : body.hex());
  }
  return note;
}

AccessNote NoteOf(const RefusalSum& sum, const Noting& noting) {
  AccessNote note{noting.id, sum.caller, ""};
  {
    JsonFields to(&note.json);
    AddHead(to, "refusals", sum.minute_us, noting.node);
    to.TextIfAny("caller", Clipped(sum.caller, kNameBytesMax)).TextIfAny("route", sum.route);
    if (sum.status != 0) to.Number("status", sum.status);
    to.Number("count", sum.count);
  }
  return note;
}

}  // namespace paxledger
