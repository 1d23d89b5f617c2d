#include "api/v1/common/stopped_ledgers.h"

#include <algorithm>

#include "absl/strings/str_cat.h"

namespace paxledger {

StatusRule StatusRuleOf(const RouteSpec& route) {
  using enum RouteId;
  if (route.pattern.find("{ledger}") == std::string_view::npos) return StatusRule::kAlways;
  switch (route.id) {
    case kReadLedgerStatus:
    case kSetLedgerStatus:
    case kDeleteLedger:
      return StatusRule::kAlways;
    // These take something back, or only forbid.
    case kCancelTransfer:
    case kCancelTransaction:
    case kForgetSubject:
    case kDecline:
    // The handler checks the request that waits, which can be for an API key.
    case kApprove:
    // These read the ledger, or deliver its events.
    case kPreviewImport:
    case kRunLedgerAudit:
    case kReconcileLedgerFile:
    case kReconcileAgain:
    case kDecideInLedger:
    case kPostWebhook:
    case kChangeWebhook:
    case kEndWebhook:
    case kRotateWebhook:
    case kReplayWebhook:
      return StatusRule::kUnlessDeleted;
    default:
      return route.method == "GET" ? StatusRule::kUnlessDeleted : StatusRule::kOnlyActive;
  }
}

std::string WriterName(const Permit& permit) {
  if (permit.principal == nullptr) return "";
  return absl::StrCat(static_cast<int>(permit.principal->source), ":", permit.principal->name);
}

std::optional<LedgerStop> FindStop(const WriteGate& gate, std::string_view ledger, StatusRule rule,
                                   const Permit& permit) {
  if (rule == StatusRule::kAlways || ledger.empty()) return std::nullopt;
  const WriteAccess access = gate.AccessOf(ledger);
  if (access.state == LedgerState::kActive) return std::nullopt;
  if (access.state == LedgerState::kDeleted)
    return LedgerStop{ApiCode::kLedgerDeleted,
                      absl::StrCat("the ledger ", ToAbsl(ledger),
                                   " is deleted; this attempt had no effect. Use another ledger")};
  if (rule == StatusRule::kUnlessDeleted || access.Allows(WriterName(permit))) return std::nullopt;
  return LedgerStop{ApiCode::kLedgerSuspended,
                    absl::StrCat("the ledger ", ToAbsl(ledger),
                                 " is suspended; this attempt had no effect. Send the same request after the "
                                 "operator has resumed the ledger")};
}

std::optional<LedgerStop> FindStop(const WriteGate& gate, const Transaction& transaction,
                                   const Permit& permit) {
  if (!gate.has_stopped_ledgers()) return std::nullopt;
  for (const Transfer& leg : transaction.transfers) {
    for (const std::string* ledger : {&leg.debit_ledger, &leg.credit_ledger}) {
      if (std::optional<LedgerStop> stop = FindStop(gate, *ledger, StatusRule::kOnlyActive, permit))
        return stop;
    }
  }
  return std::nullopt;
}

bool IsSuspensionProblem(const HttpResponse& response) {
  return response.status == 403 && response.body.find(R"("code":"ledger_suspended")") != std::string::npos;
}

GatedWrite::GatedWrite(ApiContext& context, const Call& call)
    : context_(context),
      pass_(*context.write_gate),
      is_batch_(call.spec->Is(kBatch)),
      // An outcome that a test asked a sandbox for must not delay the suspension of another ledger. Nor must the 202 of a
      // period that is closing, which books nothing.
      can_commit_late_(!call.only_reads() && call.sandbox_outcome.empty() &&
                       call.route != RouteId::kClosePeriod),
      // Without a time limit of its own, it can get a longer one by the account that pays.
      deadline_us_(call.unlimited_since_us.has_value()
                       ? *call.unlimited_since_us + limits::kRequestTimeoutMaxUs
                       : call.deadline.monotonic_us) {}

bool GatedWrite::needs_refresh() const {
  return !context_.write_gate->IsCurrent(context_.clock.MonotonicMicros()) &&
         context_.node.IsActive(Feature::kLedgerStatus);
}

Task<std::optional<HttpResponse>> GatedWrite::Refresh(const Call& call) {
  const absl::Status read = co_await context_.statuses.Refresh(call.deadline);
  if (!read.ok()) co_return ReadProblem(read, ApiCode::kUnavailable, call.path);
  co_return RejectEndedCredential(call);
}

void GatedWrite::End(const HttpResponse& response) {
  if (!can_commit_late_) return;
  // A client's text can contain these words too. That only makes a confirmation wait.
  const auto says = [&](std::string_view words) { return response.body.find(words) != std::string::npos; };
  const bool is_unknown = response.status >= 500
                              ? !says(R"("retryable":true)")
                              : response.status == 202 || (is_batch_ && says(R"("status":"in_doubt")"));
  if (is_unknown) pass_.NoteUnknownOutcome(std::max(deadline_us_, context_.clock.MonotonicMicros()));
}

}  // namespace paxledger
