#include "api/http/wire/problem.h"

#include <algorithm>
#include <span>

#include "api/http/wire/limits.h"
#include "base/check.h"
#include "base/json/json_fields.h"

namespace paxledger {
namespace {

/// The member that names a field which is at fault.
std::string_view NameOf(FieldPlace place) {
  switch (place) {
    case FieldPlace::kBody:
      return "pointer";
    case FieldPlace::kQuery:
      return "parameter";
    case FieldPlace::kHeader:
      return "header";
  }
  return "";
}

}  // namespace

ApiCode UnavailableCode(Cause cause) {
  return cause == Cause::kArchiveUnavailable ? ApiCode::kArchiveUnavailable : ApiCode::kUnavailable;
}

ProblemKind KindOf(ApiCode code) {  // tidy:allow(size) one switch, so that the compiler sees a code missing
  switch (code) {
    case ApiCode::kMalformedRequest:
      return {"malformed_request", 400, "The request is malformed", false};
    case ApiCode::kInvalidField:
      return {"invalid_field", 400, "A field has an invalid value", false};
    case ApiCode::kUnknownField:
      return {"unknown_field", 400, "The request has an unknown field", false};
    case ApiCode::kUnauthenticated:
      return {"unauthenticated", 401, "Authentication failed", false};
    case ApiCode::kForbidden:
      return {"forbidden", 403, "You do not have permission for this request", false};
    case ApiCode::kAccountNotFound:
      return {"account_not_found", 404, "No such account", false};
    case ApiCode::kTransferNotFound:
      return {"transfer_not_found", 404, "No such transfer", false};
    case ApiCode::kLedgerNotFound:
      return {"ledger_not_found", 404, "No such ledger", false};
    case ApiCode::kNotFound:
      return {"not_found", 404, "No such resource", false};
    case ApiCode::kMethodNotAllowed:
      return {"method_not_allowed", 405, "The path does not support this method", false};
    case ApiCode::kRequestTimeout:
      return {"request_timeout", 408, "The request arrived too slowly", true};
    case ApiCode::kAccountExistsWithOtherFields:
      return {"account_exists_with_other_fields", 409,
              "An account with this id already exists with different settings", false};
    case ApiCode::kIdempotencyConflict:
      return {"idempotency_conflict", 409,
              "The id was already used for a different request; this one changed nothing", false};
    case ApiCode::kClusterChangeRefused:
      return {"cluster_change_refused", 409, "The cluster cannot be changed in this way", false};
    case ApiCode::kCursorExpired:
      return {"cursor_expired", 410, "The cursor is too old", false};
    case ApiCode::kBooksRestored:
      return {"books_restored", 410, "The cluster was restored from a backup that ends before this cursor",
              false};
    case ApiCode::kPreconditionFailed:
      return {"precondition_failed", 412, "The resource has changed", false};
    case ApiCode::kBodyTooLarge:
      return {"body_too_large", 413, "The body is too large", false};
    case ApiCode::kUnsupportedMediaType:
      return {"unsupported_media_type", 415, "The body must be application/json", false};
    case ApiCode::kOverloaded:
      return {"overloaded", 429, "Too many requests at once", true};
    case ApiCode::kHeaderTooLarge:
      return {"header_too_large", 431, "The header is too large", false};
    case ApiCode::kInternal:
      return {"internal", 500, "Internal server error", false};
    case ApiCode::kContended:
      return {"contended", 503, "Too many requests for the same accounts at once", true};
    case ApiCode::kUnavailable:
      return {"unavailable", 503, "The service is temporarily unavailable", true};
    case ApiCode::kUpgradeUnfinished:
      return {"upgrade_unfinished", 409, "The cluster's upgrade is not finished", false};
    case ApiCode::kIndexBuilding:
      return {"index_building", 503, "An index is being built", true};
    case ApiCode::kArchiveUnavailable:
      return {"archive_unavailable", 503, "Archived history is temporarily unavailable", true};
    case ApiCode::kChartNotFound:
      return {"chart_not_found", 404, "The ledger has no such chart of accounts", false};
    case ApiCode::kClassRequirementNotMet:
      return {"class_requirement_not_met", 422, "The account does not meet the requirements of its class",
              false};
    case ApiCode::kAccountWithoutClass:
      return {"account_without_class", 422, "The account has no class in the ledger's strict chart", false};
    case ApiCode::kPeriodNotFound:
      return {"period_not_found", 404, "No period ends on that day", false};
    case ApiCode::kPeriodNotOver:
      return {"period_not_over", 422, "The last day of the period has not ended", false};
    case ApiCode::kSubjectNotFound:
      return {"subject_not_found", 404, "No such subject", false};
    case ApiCode::kSubjectForgotten:
      return {"subject_forgotten", 410, "The subject's personal data was erased", false};
    case ApiCode::kReconciliationExpired:
      return {"reconciliation_expired", 410, "The statement's retention time has ended", false};
    case ApiCode::kNoKeyStore:
      return {"no_key_store", 409, "This node has no master key for personal data", false};
    case ApiCode::kAccessNotConfirmed:
      return {"access_not_confirmed", 503, "This node cannot verify the credential at the moment", true};
    case ApiCode::kClusterClosed:
      return {"cluster_closed", 503, "The operator has closed the cluster", true};
    case ApiCode::kKeyNotFound:
      return {"key_not_found", 404, "No such key", false};
    case ApiCode::kNoDoorKey:
      return {"no_door_key", 409, "This node has no signing secret for webhooks and tokens", false};
    case ApiCode::kApprovalNeeded:
      return {"approval_needed", 409, "A second person must approve this request", false};
    case ApiCode::kApprovalNotFound:
      return {"approval_not_found", 404, "No such approval", false};
    case ApiCode::kApprovalDecided:
      return {"approval_decided", 409, "The approval request was already decided or has expired", false};
    case ApiCode::kWebhookNotFound:
      return {"webhook_not_found", 404, "No such webhook", false};
    case ApiCode::kLimitReached:
      return {"limit_reached", 409, "The limit for this resource has been reached", false};
    case ApiCode::kQuotaExceeded:
      return {"quota_exceeded", 429, "The rate limit of this key or ledger is exceeded", true};
    case ApiCode::kDoorBusy:
      return {"door_busy", 503, "This node is busy; retry at another endpoint", true};
    case ApiCode::kNotASandbox:
      return {"not_a_sandbox", 409, "This ledger is not a sandbox", false};
    case ApiCode::kLedgerSuspended:
      return {"ledger_suspended", 403, "The ledger is suspended", false};
    case ApiCode::kLedgerDeleted:
      return {"ledger_deleted", 410, "The ledger is deleted", false};
    case ApiCode::kStatusConflict:
      return {"ledger_status_conflict", 409, "The ledger cannot get this status now", false};
    case ApiCode::kOrderDeclared:
      return {"order_declared", 409, "A declared order changes only as a whole", false};
    case ApiCode::kSourcesSpread:
      return {"sources_on_several_shards", 422, "The accounts are not all on one shard", false};
  }
  return {"internal", 500, "Internal server error", false};
}

ProblemKind KindOf(Outcome refusal) {
  const auto refused = [refusal](std::string_view title) {
    return ProblemKind{OutcomeCode(refusal), 422, title, false};
  };
  switch (refusal) {
    case Outcome::kCommitted:
      break;
    case Outcome::kSameAccount:
      return refused("The debit account and the credit account are the same");
    case Outcome::kDebitAccountNotFound:
      return refused("No such debit account");
    case Outcome::kCreditAccountNotFound:
      return refused("No such credit account");
    case Outcome::kAssetMismatch:
      return refused("The assets of the transfer and its accounts differ");
    case Outcome::kAccountClosed:
      return refused("An account is closed");
    case Outcome::kAccountFrozen:
      return refused("An account is frozen");
    case Outcome::kNotPending:
      return refused("The transfer is not a hold");
    case Outcome::kPendingExpired:
      return refused("The pending transfer has expired");
    case Outcome::kAmountExceedsPending:
      return refused("The amount exceeds the amount on hold");
    case Outcome::kConditionFailed:
      return refused("A condition of the request is not met");
    case Outcome::kInsufficientFunds:
      return refused("The debit account has insufficient funds");
    case Outcome::kCreditLimitExceeded:
      return refused("The credit account would exceed its limit");
    case Outcome::kAmountOverflow:
      return refused("An account total would exceed the largest supported value");
    case Outcome::kAccountNotEmpty:
      return refused("The account is not empty, so it cannot be closed");
    case Outcome::kAlreadyResolved:
      return {OutcomeCode(refusal), 409, "The hold was already captured or voided", false};
    case Outcome::kAlreadyReversed:
      return {OutcomeCode(refusal), 409, "The transfer was already refunded in full or in part", false};
    case Outcome::kNotPosted:
      return refused("Only a posted payment or a capture can be refunded");
    case Outcome::kRefundExceedsPayment:
      return refused("The amount exceeds the refundable amount");
    case Outcome::kPeriodClosed:
      return refused("The date is in a closed period");
    case Outcome::kSpendingLimitExceeded:
      return refused("The account would exceed its spending limit");
    case Outcome::kDayIsOver:
      return refused("The date of the scheduled transfer has passed");
    case Outcome::kDatedBeforePayment:
      return refused("The refund is dated before its payment");
    case Outcome::kHeldAsOne:
      return {OutcomeCode(refusal), 409, "The hold is one leg of a transaction that is held as one", false};
    case Outcome::kAlreadySettled:
      return refused("The account is already settled up to that time");
    case Outcome::kUnexpectedAmount:
      return refused("The amount on hold is not the expected amount");
    case Outcome::kSharesExceedAmount:
      return refused("The shares exceed the amount that they are taken from");
  }
  Check(false, "a problem is never made of a committed outcome");
  return {};
}

void AppendFieldErrors(std::string* out, const std::vector<FieldError>& errors) {
  const std::span shown(errors.data(), std::min(errors.size(), limits::kFieldErrorsMax));
  AppendJsonArray(out, shown, [](const FieldError& error, std::string* one) {
    const bool refused = error.refusal != Outcome::kCommitted;
    JsonFields to(one);
    to.Text(NameOf(error.place), error.name);
    to.Text("code", refused ? OutcomeCode(error.refusal) : KindOf(error.code).code);
    to.Text("reason", error.reason);
    if (refused) to.Text("transfer_id", error.transfer_id);
  });
}

void AddMembers(std::string* object, std::string_view others) {
  if (others.size() <= 2) return;
  object->back() = ',';
  object->append(others.substr(1));
}

HttpResponse RenderProblem(const Problem& problem) {
  HttpResponse response;
  response.status = problem.kind.status;
  response.content_type = "application/problem+json";
  {
    JsonFields to(&response.body);
    to.Text("type", std::string("urn:paxledger:problem:").append(problem.kind.code));
    to.Text("doc_url", std::string("/docs#error-").append(problem.kind.code));
    to.Text("title", problem.kind.title).Number("status", problem.kind.status);
    to.Text("detail", problem.detail.empty() ? problem.kind.title : std::string_view(problem.detail));
    to.Text("instance", problem.instance).Text("code", problem.kind.code);
    to.Flag("retryable", problem.kind.retryable);
    if (problem.recorded) to.Flag("recorded", true);
    AppendFieldErrors(to.Value("errors"), problem.errors);
    to.TextIfAny("next_cursor", problem.next_cursor);
  }
  AddMembers(&response.body, problem.figures);
  if (problem.kind.status == 429 || problem.kind.status == 503) response.AddHeader("Retry-After", "1");
  return response;
}

HttpResponse RenderFieldErrors(std::vector<FieldError> errors, std::string_view instance) {
  Check(!errors.empty(), "a problem with fields names one");
  Problem problem;
  problem.kind = KindOf(errors.front().code);
  problem.detail = errors.front().name + ": " + errors.front().reason;
  problem.instance = instance;
  problem.errors = std::move(errors);
  return RenderProblem(problem);
}

std::string_view StatusReason(int status) {
  switch (status) {
    case 200:
      return "OK";
    case 201:
      return "Created";
    case 202:
      return "Accepted";
    case 400:
      return "Bad Request";
    case 401:
      return "Unauthorized";
    case 403:
      return "Forbidden";
    case 404:
      return "Not Found";
    case 405:
      return "Method Not Allowed";
    case 406:
      return "Not Acceptable";
    case 408:
      return "Request Timeout";
    case 409:
      return "Conflict";
    case 410:
      return "Gone";
    case 412:
      return "Precondition Failed";
    case 413:
      return "Content Too Large";
    case 415:
      return "Unsupported Media Type";
    case 417:
      return "Expectation Failed";
    case 422:
      return "Unprocessable Content";
    case 429:
      return "Too Many Requests";
    case 431:
      return "Request Header Fields Too Large";
    case 500:
      return "Internal Server Error";
    case 503:
      return "Service Unavailable";
    default:
      return "Unknown";
  }
}

}  // namespace paxledger
