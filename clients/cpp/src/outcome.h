#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "clients/cpp/client.h"

/// What a response proves about a write. Pure functions.
/// Source: docs/internals/transactions.md
namespace paxledger {

/// What a request can change. It decides which responses count as the request's outcome.
enum class WriteKind : uint8_t {
  kNone,     // a read, a dry run or a preview
  kPayment,  // one transfer, transaction, capture, void, refund or cancellation
  kBatch,    // transfers or accounts, with a result for each
  /// Ledgers, API keys, webhooks and erasure. Servers of release 0.9 mark a 503 `unavailable` of these routes as retryable even if the
  /// change may have been stored.
  kAdministrative,
  kOther,
};
WriteKind WriteKindOf(const ClientRequest& request);

/// Whether `body` is a problem document of the API. A gateway's own JSON error may have a `code` too.
bool IsApiProblem(std::string_view body);

/// Whether a problem document has `"retryable": true`.
bool SaysRetryable(std::string_view body);

/// Whether the body of a 2xx has the shape that the API gives it. A proxy's page does not.
bool IsApiDocument(WriteKind kind, std::string_view body);

/// Whether a 4xx is stored under the request's id, so that it is also the outcome of every other attempt.
/// `answer.replayed` counts, because servers of release 0.9 do not send `"recorded": true`.
bool IsRecordedDecline(const ClientAnswer& answer);

/// Changes the status of the `aborted` and `invalid` items in a batch response to `in_doubt`. Those two describe one attempt, so they are
/// not true of a call that had another.
void MarkUnrecordedItemsInDoubt(std::string* body);

}  // namespace paxledger
