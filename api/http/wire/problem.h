#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/message.h"
#include "base/status/cause.h"
#include "ledger/outcome.h"

namespace paxledger {

/// What an answer may say went wrong, apart from the refusals of `Outcome`. The numbers are nobody's
/// contract, the codes are (openapi.yaml, Code).
enum class ApiCode : uint8_t {
  kMalformedRequest,
  kInvalidField,
  kUnknownField,
  kUnauthenticated,
  kForbidden,
  kAccountNotFound,
  kTransferNotFound,
  kLedgerNotFound,
  kNotFound,
  kMethodNotAllowed,
  kRequestTimeout,
  kAccountExistsWithOtherFields,
  kIdempotencyConflict,
  kClusterChangeRefused,
  kCursorExpired,
  kBooksRestored,
  kPreconditionFailed,
  kBodyTooLarge,
  kUnsupportedMediaType,
  kHeaderTooLarge,
  kOverloaded,
  kInternal,
  kContended,
  kUnavailable,
  kUpgradeUnfinished,
  kIndexBuilding,
  kPeriodNotFound,
  kPeriodNotOver,
  kSubjectNotFound,
  kSubjectForgotten,
  kNoKeyStore,
  kAccessNotConfirmed,
  kClusterClosed,
  kKeyNotFound,
  kNoDoorKey,
  kApprovalNeeded,
  kApprovalNotFound,
  kApprovalDecided,
  kWebhookNotFound,
  kLimitReached,
  kQuotaExceeded,
  kDoorBusy,
  kNotASandbox,
  kSourcesSpread,
  kChartNotFound,
  kAccountWithoutClass,
  kClassRequirementNotMet,
  kArchiveUnavailable,
  kReconciliationExpired,
  kOrderDeclared,
  kLedgerSuspended,
  kLedgerDeleted,
  kStatusConflict,
};

/// kArchiveUnavailable or kUnavailable.
ApiCode UnavailableCode(Cause cause);

/// How an error reads on the wire.
struct ProblemKind {
  std::string_view code;
  int status = 500;
  std::string_view title;
  bool retryable = false;  // nothing happened; the same request may be sent again
};

ProblemKind KindOf(ApiCode code);
/// Of a refusal; kCommitted is none.
ProblemKind KindOf(Outcome refusal);

/// Where a field stands.
enum class FieldPlace : uint8_t { kBody, kQuery, kHeader };

struct FieldError {
  ApiCode code = ApiCode::kInvalidField;
  FieldPlace place = FieldPlace::kBody;
  std::string name;    // a JSON Pointer into the body, or the name of a parameter or header
  std::string reason;  // of the kind "must be a positive integer"
  // Where the books refused a transfer of a transaction, rather than a field being wrong:
  Outcome refusal = Outcome::kCommitted;
  std::string transfer_id{};
};

struct Problem {
  ProblemKind kind;
  std::string detail;
  std::string instance;            // the path that it is about
  std::vector<FieldError> errors;  // where fields are at fault
  std::string next_cursor{};  // where a list is to be gone on with, if the one that was given is of no use
  std::string figures{};      // an object whose members the document has besides
  bool recorded =
      false;  // it is a decline that the ledger keeps under the id: the same request gets it for ever
};

/// Gives an object that has members those of another, which may be an empty text.
void AddMembers(std::string* object, std::string_view others);

/// A problem document (RFC 9457) with all its headers: Retry-After where the same may be tried again.
HttpResponse RenderProblem(const Problem& problem);
/// A 400 of the code of the first error.
HttpResponse RenderFieldErrors(std::vector<FieldError> errors, std::string_view instance);

/// Appends `[{"pointer":…,"code":…,"reason":…},…]`.
void AppendFieldErrors(std::string* out, const std::vector<FieldError>& errors);

}  // namespace paxledger
