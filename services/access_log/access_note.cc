#include "services/access_log/access_note.h"

#include <algorithm>

#include "base/json/json_fields.h"
#include "base/limits.h"
#include "base/text/clipped.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

// With these a note stays within the 4 KiB of a reference, though a byte that is no UTF-8 becomes six.
constexpr size_t kNameBytesMax = 384;
constexpr size_t kQueryBytesMax = 200;

size_t TargetBytesMax(std::string_view target) {
  const bool is_printable = std::ranges::all_of(target, [](char c) { return c >= ' ' && c <= '~'; });
  return is_printable ? limits::kTransferIdBytesMax : limits::kIdBytesMax;
}

void AddHead(JsonFields& to, std::string_view kind, int64_t at_us, std::string_view node) {
  std::string at;
  AppendTime(&at, at_us);
  to.Text("kind", kind).Text("at", at).Text("node", node);
}

}  // namespace

AccessNote NoteOf(const LoggedRequest& request, const Noting& noting) {
  AccessNote note{noting.id, std::string(request.caller), ""};
  {
    JsonFields to(&note.json);
    AddHead(to, "request", noting.at_us, noting.node);
    to.TextIfAny("caller", Clipped(note.caller, kNameBytesMax))
        .TextIfAny("person", Clipped(request.person, kNameBytesMax))
        .Text("method", request.method)
        .Text("route", request.route)
        .TextIfAny("ledger", request.ledger)
        .TextIfAny("target", Clipped(request.target, TargetBytesMax(request.target)))
        .TextIfAny("query", Clipped(request.query, kQueryBytesMax))
        .TextIfAny("request_id", Clipped(request.request_id, limits::kIdBytesMax))
        .TextIfAny("transaction_id", request.transaction_id)
        .TextIfAny("client_address", request.client_address)
        .TextIfAny("body_sha256", request.body.none() ? "" : request.body.hex());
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
