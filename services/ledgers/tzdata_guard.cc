#include "services/ledgers/tzdata_guard.h"

#include <optional>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/level.h"
#include "base/time_zones.h"
#include "services/ledgers/calendars.h"

namespace paxledger {

namespace {

std::string EncodeVersion(const std::string& version) {
  std::string json;
  JsonFields(&json).Text("version", version);
  return json;
}

std::optional<std::string> DecodeVersion(std::string_view json) {
  JsonDocument document;
  return std::string(document.Parse(json).ok() ? JsonMemberText(document.root(), "version") : "");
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

TzdataGuard::TzdataGuard(NodeClient& node, SystemRows& rows)
    : node_(node), newest_(rows, EncodeVersion, DecodeVersion) {}

Task<absl::StatusOr<std::string>> TzdataGuard::FindObjection(const LedgerRules* current, const Calendar& next,
                                                             Mode mode, Deadline deadline) {
  if (next.zone.empty() || next.zone == "UTC" || !node_.has_cluster() || !node_.IsActive(Feature::kAccess))
    co_return std::string();
  const std::string& own = TzdataVersion();
  std::string newest;
  const auto record_own = [&](std::string& stored) {
    newest = std::exchange(stored, own);
    return own > newest && mode == Mode::kRecord;
  };
  const absl::Status recorded = co_await newest_.Update("tzdata", record_own, deadline);
  if (!recorded.ok()) co_return recorded;
  if (own >= newest || current == nullptr || current->calendar.zone != next.zone ||
      AgreesWithOpenDays(*current))
    co_return std::string();
  co_return absl::StrCat("this node has tzdata ", own.empty() ? "of an unknown version" : own,
                         ", whose offsets for ", next.zone,
                         " differ from the ledger's, and the cluster has used tzdata ", newest);
}

}  // namespace paxledger
