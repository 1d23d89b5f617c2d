#pragma once

#include <cstddef>
#include <cstdint>

#include "base/limits.h"

/// Limits of the HTTPS API. Those that clients meet are also in api/openapi.yaml.
namespace paxledger::limits {

// One turn of an API thread (base/limits.h)
inline constexpr size_t kParsedBytesPerTurn =
    256 << 10;  // of a body; a longer one is read on a thread of its own

// Questions that one node's API server asks another's (docs/internals/formats.md#neighbour-messages)
inline constexpr size_t kNeighbourPieceBytes = 512 << 10;  // of a long answer, in one message

// Reports (docs/internals/accounting.md)
inline constexpr size_t kTotalsLinesMax = 50'000;  // that one request for totals by code reads
inline constexpr size_t kTotalsCodesMax = 100;     // on one page; their sums must fit in a cursor
inline constexpr size_t kReportRatesMax = 100;     // of each kind

// HTTPS
inline constexpr size_t kPageItemsDefault = 100;
inline constexpr size_t kBodyBytesMax = 8 << 20;
inline constexpr size_t kEventStreamsMax = 12'288;  // of a node, together with its long polls
inline constexpr int64_t kEventsWaitMaxUs = 30'000'000;
inline constexpr size_t kHeaderBytesMax = 64 << 10;  // room for 1,000 account ids in a query
inline constexpr size_t kFieldErrorsMax = 16;        // named of one object; the rest are left out
// Of one node's HTTPS API server. An idle client costs about 75 KiB here and a few in the kernel: 16,384 of them 1.2 GiB.
inline constexpr size_t kConnectionsMax = 16'384;
inline constexpr size_t kConnectionsUsual = 1000;  // an operator is warned where fewer find room
inline constexpr size_t kRequestsInFlightMax = 2048;
inline constexpr size_t kBodyBytesInFlightMax = 256 << 20;  // of large bodies that are being read or answered

}  // namespace paxledger::limits
