// Suspending, resuming and deleting a ledger (ADR 0078).
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/stopped_ledgers.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/json/json_time.h"
#include "base/log.h"
#include "services/tenants/ledger_deletion.h"

namespace paxledger {
namespace {

constexpr int kStatusTries = 8;  // against others who change the same status

enum class Checks : uint8_t { kApply, kSkip };

HttpResponse RenderStatus(const LedgerStatus& status, const std::vector<std::string>& waiting_for) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("ledger", status.ledger)
        .Text("status", status.is_suspending() ? "suspending" : LedgerStateName(status.state));
    to.TextOrNull("reason", status.reason).TextList("waiting_for", waiting_for);
    AddTime(to, "changed_at", status.changed_us);
    to.TextOrNull("changed_by", status.changed_by).TextIfAny("copy_of", status.copy_of);
    if (!status.writer.empty()) to.Text("allowed_caller", status.writer.substr(status.writer.find(':') + 1));
    if (status.state == LedgerState::kDeleted) {
      AddTime(to, "erase_at", status.erase_at_us);
      to.Flag("erased", status.cleanup == LedgerStatus::Cleanup::kErased);
    }
  }
  return response;
}

/// Tells every node of the status, and confirms a suspension if they have no write in flight.
Task<HttpResponse> AnnounceStatus(ApiContext& context, const Call& call, StoredStatus stored) {
  const absl::StatusOr<std::vector<NodeProgress>> nodes =
      co_await context.statuses.AskNodes(stored, call.deadline);
  if (!nodes.ok()) co_return AbandonedProblem(call.path);
  std::vector<std::string> waiting_for;
  if (!stored.status.is_suspending()) co_return RenderStatus(stored.status, waiting_for);
  for (const NodeProgress& node : *nodes) {
    if (node.step != NodeProgress::Step::kDrained) waiting_for.push_back(node.name);
  }
  std::ranges::sort(waiting_for);
  if (!waiting_for.empty()) co_return RenderStatus(stored.status, waiting_for);
  // If this fails, the status is still suspending, and a worker tries again.
  const absl::StatusOr<bool> confirmed = co_await context.statuses.Confirm(&stored, call.deadline);
  if (confirmed.ok() && !*confirmed) {
    absl::StatusOr<StoredStatus> newer = co_await context.statuses.Read(call.ledger, call.deadline);
    if (newer.ok()) stored = *std::move(newer);
  }
  co_return RenderStatus(stored.status, waiting_for);
}

/// Those of `RelativesOf` that are in this cluster, without the copies that are sandboxes.
Task<absl::StatusOr<std::vector<StoredStatus>>> ReadRelatives(ApiContext& context, const LedgerStatus& own,
                                                              Deadline deadline) {
  std::vector<StoredStatus> relatives;
  if (!own.copy_of.empty() && context.ledgers.IsSandbox(own.ledger)) co_return relatives;
  absl::StatusOr<std::vector<StoredStatus>> all = co_await context.statuses.ReadAll(deadline);
  if (!all.ok()) co_return all;
  std::vector<LedgerStatus> statuses;
  for (const StoredStatus& one : *all) statuses.push_back(one.status);
  for (const std::string& ledger : RelativesOf(own, statuses)) {
    const absl::StatusOr<bool> exists = co_await context.ledgers.Exists(ledger, deadline);
    if (!exists.ok()) co_return exists.status();
    const auto found =
        std::ranges::find(*all, ledger, [](const StoredStatus& one) { return one.status.ledger; });
    StoredStatus other = found == all->end() ? StoredStatus{{ledger}} : *found;
    if (*exists && (other.status.copy_of.empty() || !context.ledgers.IsSandbox(ledger)))
      relatives.push_back(std::move(other));
  }
  co_return relatives;
}

/// False: a status has changed meanwhile.
/// Errors: kFailedPrecondition  it is an unfinished copy, or a copy or the source is running
Task<absl::StatusOr<bool>> CheckResume(ApiContext& context, const Call& call, const LedgerStatus& own) {
  if (!own.copy_of.empty() && !own.writer.empty()) {
    co_return absl::FailedPreconditionError(
        absl::StrCat("the ledger is an unfinished copy of ", own.copy_of,
                     ", so it may lack transfers, limits, freezes and approval rules. Finish `ledgerctl "
                     "backup copy`, or use force"));
  }
  absl::StatusOr<std::vector<StoredStatus>> twins = co_await ReadRelatives(context, own, call.deadline);
  if (!twins.ok()) co_return twins.status();
  for (const StoredStatus& twin : *twins) {
    const std::string& other = twin.status.ledger;
    if (twin.status.state != LedgerState::kActive && !twin.status.is_suspending()) continue;
    co_return absl::FailedPreconditionError(
        absl::StrCat(other == own.copy_of ? "the ledger is a copy of "
                                          : "the ledger shares its history with the copy or source ",
                     other, ", which is active, so both would pay the same scheduled transfers. Suspend ",
                     other, " first, or use force"));
  }
  if (call.dry_run) co_return true;
  // Each gets a new version, so that a resume of it that has already passed this check starts again.
  for (StoredStatus& twin : *twins) {
    const absl::StatusOr<bool> written = co_await context.statuses.Write(&twin, call.deadline);
    if (!written.value_or(false)) co_return written;
  }
  co_return true;
}

Task<absl::StatusOr<bool>> CheckChange(ApiContext& context, const Call& call, const LedgerStatus& current,
                                       const LedgerStatus& next) {
  absl::StatusOr<bool> checked = true;
  if (next.state == LedgerState::kActive) checked = co_await CheckResume(context, call, current);
  if (next.state == LedgerState::kDeleted) {
    const absl::Status settled = co_await CheckNothingIsOpen(context.node, next.ledger, call.deadline);
    if (!settled.ok()) co_return settled;
  }
  co_return checked;
}

HttpResponse StatusProblem(const absl::Status& status, const Call& call) {
  if (!absl::IsNotFound(status) && !absl::IsFailedPrecondition(status))
    return ReadProblem(status, ApiCode::kUnavailable, call.path);
  return ProblemAt(absl::IsNotFound(status) ? ApiCode::kLedgerDeleted : ApiCode::kStatusConflict, call.path,
                   absl::StrCat(status.message(), ". Nothing was changed"));
}

Task<HttpResponse> ApplyStatusRequest(ApiContext& context, const Call& call, StatusRequest request,
                                      Checks checks) {
  request.by = call.permit.key_name;
  for (int i = 0; i < kStatusTries; ++i) {
    absl::StatusOr<StoredStatus> stored = co_await context.statuses.Read(call.ledger, call.deadline);
    if (!stored.ok()) co_return ReadProblem(stored.status(), ApiCode::kUnavailable, call.path);
    request.now_us = context.clock.WallMicros();
    const absl::StatusOr<LedgerStatus> next = NextStatus(stored->status, request);
    if (!next.ok()) co_return StatusProblem(next.status(), call);
    const bool changes = *next != stored->status;
    absl::StatusOr<bool> checked = true;
    if (changes && checks == Checks::kApply)
      checked = co_await CheckChange(context, call, stored->status, *next);
    if (!checked.ok()) co_return StatusProblem(checked.status(), call);
    if (!*checked) continue;
    if (call.dry_run) {
      HttpResponse tried = RenderStatus(*next, {});
      MarkDryRun(&tried.body);
      co_return tried;
    }
    if (changes) {
      stored->status = *next;
      const absl::StatusOr<bool> written = co_await context.statuses.Write(&*stored, call.deadline);
      if (!written.ok()) co_return UnknownOutcome(call.path);
      if (!*written) continue;
      Log(LogLevel::kInfo, "ledgers", "changed the status of a ledger")
          .With("ledger", call.ledger)
          .With("status", LedgerStateName(next->state))
          .With("key", call.permit.key_name);
    }
    if (stored->status.state == LedgerState::kDeleted) {
      const absl::Status ended =
          co_await EndAccess({context.statuses, context.access, context.webhooks}, &*stored, call.deadline);
      ended.IgnoreError();  // a worker finishes it
    }
    HttpResponse response = co_await AnnounceStatus(context, call, *std::move(stored));
    co_return response;
  }
  co_return ProblemAt(ApiCode::kContended, call.path);
}

/// The field that makes no sense with the body's status, or nullptr.
const char* FindMisplacedField(const LedgerStatusBody& body) {
  if (body.status == "suspended") return body.force.value_or(false) ? "/force" : nullptr;
  if (body.allow_caller.value_or(false)) return "/allow_caller";
  if (body.copy_of.has_value()) return "/copy_of";
  return body.undelete.value_or(false) ? "/undelete" : nullptr;
}

}  // namespace

// A tenant's key can have a cluster scope for its own ledger. It must not resume itself, so all three routes need a key for all ledgers.

Task<HttpResponse> GetLedgerStatus(ApiContext& context, Call call) {
  if (!call.permit.covers_all()) co_return RefuseOtherLedgers(call.path);
  absl::StatusOr<StoredStatus> stored = co_await context.statuses.Read(call.ledger, call.deadline);
  if (!stored.ok()) co_return ReadProblem(stored.status(), ApiCode::kUnavailable, call.path);
  if (!stored->status.is_suspending()) co_return RenderStatus(stored->status, {});
  HttpResponse response = co_await AnnounceStatus(context, call, *std::move(stored));
  co_return response;
}

Task<HttpResponse> PutLedgerStatus(ApiContext& context, Call call) {
  if (!call.permit.covers_all()) co_return RefuseOtherLedgers(call.path);
  LedgerStatusBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  const bool suspends = body.status == "suspended";
  if (const char* field = FindMisplacedField(body))
    co_return RenderFieldErrors(
        {{ApiCode::kInvalidField, FieldPlace::kBody, field,
          absl::StrCat("is only allowed with the status ", suspends ? "active" : "suspended")}},
        call.path);
  StatusRequest request{.state = suspends ? LedgerState::kSuspended : LedgerState::kActive,
                        .reason = body.reason,
                        .writer = body.allow_caller.value_or(false) ? WriterName(call.permit) : "",
                        .copy_of = body.copy_of,
                        .undeletes = body.undelete.value_or(false)};
  const Checks checks = body.force.value_or(false) ? Checks::kSkip : Checks::kApply;
  HttpResponse response = co_await ApplyStatusRequest(context, call, std::move(request), checks);
  co_return response;
}

Task<HttpResponse> DeleteLedger(ApiContext& context, Call call) {
  if (!call.permit.covers_all()) co_return RefuseOtherLedgers(call.path);
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  const std::string* force = call.Parameter("force");
  if (force != nullptr && *force != "true")
    co_return RenderFieldErrors(
        {{ApiCode::kInvalidField, FieldPlace::kQuery, "force", "must be true or false"}}, call.path);
  if (call.ledger == kMainLedger)
    co_return ProblemAt(ApiCode::kStatusConflict, call.path,
                        "the ledger main always exists. Suspend it instead. Nothing was changed");
  StatusRequest request{.state = LedgerState::kDeleted, .undelete_us = context.undelete_us};
  HttpResponse response = co_await ApplyStatusRequest(context, call, std::move(request),
                                                      force != nullptr ? Checks::kSkip : Checks::kApply);
  co_return response;
}

}  // namespace paxledger
