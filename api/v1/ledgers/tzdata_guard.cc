#include "api/v1/ledgers/tzdata_guard.h"

#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/common/access_rows.h"
#include "api/v1/requests/ledger_fields.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/level.h"
#include "base/tzdata_version.h"
#include "cluster/settings.h"

namespace paxledger {
namespace {

constexpr char kTzdataRow[] = "tzdata";

/// Empty if the row does not exist.
std::string VersionInRow(const AccessRow& row) {
  JsonDocument document;
  if (!document.Parse(row.json).ok()) return "";
  const std::optional<JsonValue> version = FindMember(document.root(), "version");
  return version.has_value() ? std::string(version->text()) : "";
}

/// Whether this node's tzdata gives the open days of the calendar as they are stored.
bool AgreesWithOpenDays(const LedgerRules& rules) {
  const std::optional<Calendar> own = MakeCalendar(rules.calendar.zone, rules.calendar.ends_minute);
  if (!own.has_value()) return false;
  // The first open day begins where the last closed one ended, possibly in another calendar.
  const Date first = rules.closed_through.has_value() ? Next(Next(*rules.closed_through)) : kDateMin;
  if (own->BeginOf(first) != rules.calendar.BeginOf(first)) return false;
  for (const Calendar* calendar : {&*own, &rules.calendar}) {
    for (const Calendar::Shift& shift : calendar->shifts) {
      if (shift.from > first && own->BeginOf(shift.from) != rules.calendar.BeginOf(shift.from)) return false;
    }
  }
  return true;
}

}  // namespace

Task<std::optional<HttpResponse>> RejectOldTzdata(ApiContext& context, const Call& call,
                                                  const LedgerRules* current, const Calendar& next) {
  const std::shared_ptr<const FleetView> fleet = context.service.fleet();
  if (next.zone.empty() || next.zone == "UTC" || fleet == nullptr || fleet->directory.level < kLevelOfAccess)
    co_return std::nullopt;
  const std::string& own = TzdataVersion();
  std::string newest;
  for (bool recorded = false; !recorded;) {
    absl::StatusOr<AccessRow> row = co_await ReadAccessRow(context, kTzdataRow, call.deadline);
    if (!row.ok()) co_return ReadProblem(row.status(), ApiCode::kLedgerNotFound, call.path);
    newest = VersionInRow(*row);
    if (own <= newest || call.dry_run) break;
    row->json.clear();
    JsonFields(&row->json).Text("version", own);
    const absl::StatusOr<bool> written = co_await WriteAccessRow(context, *std::move(row), call.deadline);
    if (!written.ok()) co_return ReadProblem(written.status(), ApiCode::kLedgerNotFound, call.path);
    recorded = *written;
  }
  if (own >= newest || current == nullptr || current->calendar.zone != next.zone ||
      AgreesWithOpenDays(*current))
    co_return std::nullopt;
  co_return ProblemAt(
      ApiCode::kUnavailable, call.path,
      absl::StrCat(
          "this node has tzdata ", own.empty() ? "of an unknown version" : own, ", whose offsets for ",
          next.zone, " differ from the ledger's, and the cluster has used tzdata ", newest,
          "; this attempt had no effect. Retry at another endpoint, or update tzdata and restart this node"));
}

}  // namespace paxledger
