#include "services/ledgers/ledger_status.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "services/system_tables/system_rows.h"

namespace paxledger {
namespace {

constexpr std::string_view kLedgerStateNames[] = {"active", "suspended", "deleted"};
constexpr std::string_view kCleanupNames[] = {"begun", "access_ended", "erasing", "erased"};

template <class Enum, size_t kCount>
std::optional<Enum> EnumNamed(const std::string_view (&names)[kCount], std::string_view name) {
  const auto found = std::ranges::find(names, name);
  if (found == std::end(names)) return std::nullopt;
  return static_cast<Enum>(found - std::begin(names));
}

/// Why the request may not change a deleted ledger, if it may not.
absl::Status CheckUndelete(const LedgerStatus& current, const StatusRequest& request) {
  if (current.cleanup >= LedgerStatus::Cleanup::kErasing)
    return absl::NotFoundError("the ledger is deleted, and the time to undo that is over");
  if (request.state == LedgerState::kSuspended && request.undeletes) return absl::OkStatus();
  return absl::NotFoundError(
      R"(the ledger is deleted. To undo that, run `ledgerctl ledger undelete`, or send "status": "suspended" with "undelete": true)");
}

absl::Status CheckDelete(const LedgerStatus& current) {
  if (current.state == LedgerState::kActive)
    return absl::FailedPreconditionError("the ledger is active. Suspend it first");
  if (current.is_suspending())
    return absl::FailedPreconditionError(
        "the suspension of the ledger is not confirmed yet. Wait until its status is suspended");
  if (!current.writer.empty())
    return absl::FailedPreconditionError(
        "one credential may still write to the ledger. Suspend it again without allow_caller");
  return absl::OkStatus();
}

}  // namespace

std::string StatusRowId(std::string_view ledger) { return HashedRowId(kStatusRows, ledger); }

std::string_view LedgerStateName(LedgerState state) { return kLedgerStateNames[static_cast<size_t>(state)]; }

std::string EncodeLedgerStatus(const LedgerStatus& status) {
  std::string json;
  {
    JsonFields to(&json);
    to.Text("ledger", status.ledger)
        .Text("status", LedgerStateName(status.state))
        .Text("reason", status.reason);
    to.Number("changed_us", status.changed_us).Text("changed_by", status.changed_by);
    to.TextIfAny("writer", status.writer).TextIfAny("copy_of", status.copy_of);
    if (status.is_confirmed) to.Flag("confirmed", true);
    to.Number("revision", status.revision);
    if (status.state == LedgerState::kDeleted) {
      to.Number("erase_at_us", status.erase_at_us)
          .Text("cleanup", kCleanupNames[static_cast<size_t>(status.cleanup)]);
      to.Number("erase_shard", status.erase_shard).Number("erase_entry", status.erase_entry);
    }
  }
  return json;
}

std::optional<LedgerStatus> DecodeLedgerStatus(std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  const auto text = [&](std::string_view name) { return std::string(JsonMemberText(document.root(), name)); };
  const auto number = [&](std::string_view name) {
    return std::min<uint64_t>(ParseUint64(text(name)).value_or(0), INT64_MAX);
  };
  const std::optional<LedgerState> state = EnumNamed<LedgerState>(kLedgerStateNames, text("status"));
  if (!state.has_value() || !IsId(text("ledger"))) return std::nullopt;
  const std::optional<JsonValue> confirmed = JsonMember(document.root(), "confirmed");
  LedgerStatus status{.ledger = text("ledger"),
                      .state = *state,
                      .reason = text("reason"),
                      .changed_us = static_cast<int64_t>(number("changed_us")),
                      .changed_by = text("changed_by"),
                      .is_confirmed = confirmed.has_value() && confirmed->kind() == JsonKind::kTrue,
                      .writer = text("writer"),
                      .copy_of = text("copy_of"),
                      .revision = number("revision")};
  if (status.state != LedgerState::kDeleted) return status;
  const auto cleanup = EnumNamed<LedgerStatus::Cleanup>(kCleanupNames, text("cleanup"));
  if (!cleanup.has_value()) return std::nullopt;
  status.erase_at_us = static_cast<int64_t>(number("erase_at_us"));
  status.cleanup = *cleanup;
  status.erase_shard = static_cast<uint32_t>(number("erase_shard"));
  status.erase_entry = number("erase_entry");
  return status;
}

absl::StatusOr<LedgerStatus> NextStatus(const LedgerStatus& current, const StatusRequest& request) {
  if (current.state == request.state && current.state != LedgerState::kSuspended) return current;
  absl::Status allowed;
  if (current.state == LedgerState::kDeleted) allowed = CheckUndelete(current, request);
  if (request.state == LedgerState::kDeleted) allowed = CheckDelete(current);
  if (!allowed.ok()) return allowed;
  const bool stays_stopped = current.state != LedgerState::kActive && request.state != LedgerState::kActive;
  LedgerStatus next{.ledger = current.ledger,
                    .state = request.state,
                    .reason = request.reason.value_or(stays_stopped ? current.reason : ""),
                    .changed_us = current.changed_us,
                    .changed_by = current.changed_by,
                    .copy_of = request.copy_of.value_or(current.copy_of),
                    .revision = current.revision};
  if (next.state == LedgerState::kSuspended) {
    next.writer = request.writer;
    // Whoever loses the right to write may have a write in flight.
    const bool stops_nobody = current.writer.empty() || current.writer == next.writer;
    next.is_confirmed = current.state == LedgerState::kDeleted || (current.is_confirmed && stops_nobody);
  }
  if (next.state == LedgerState::kDeleted) next.erase_at_us = request.now_us + request.undelete_us;
  if (next == current) return current;
  next.changed_us = request.now_us;
  next.changed_by = request.by;
  return next;
}

std::set<std::string> RelativesOf(const LedgerStatus& own, const std::vector<LedgerStatus>& all) {
  std::multimap<std::string, std::string> links;
  const auto link = [&links](const LedgerStatus& one) {
    if (!one.copy_of.empty()) links.insert({{one.ledger, one.copy_of}, {one.copy_of, one.ledger}});
  };
  link(own);
  std::ranges::for_each(all, link);
  std::set<std::string> found{own.ledger};
  for (std::vector<std::string> open{own.ledger}; !open.empty();) {
    const auto [begin, end] = links.equal_range(open.back());
    open.pop_back();
    for (auto at = begin; at != end; ++at) {
      if (found.insert(at->second).second) open.push_back(at->second);
    }
  }
  found.erase(own.ledger);
  return found;
}

}  // namespace paxledger
