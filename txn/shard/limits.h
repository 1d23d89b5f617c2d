#pragma once

#include <cstddef>
#include <cstdint>

#include "base/limits.h"

/// Limits of transactions and reads. Those that clients meet are also in api/openapi.yaml.
namespace paxledger::limits {

// One turn of the strand (base/limits.h)
inline constexpr size_t kBegunPerTurn = 256;              // transactions of batches...
inline constexpr size_t kBegunWeightPerTurn = 256 << 10;  // ...and their weight, see BatchPace
inline constexpr size_t kOpenedPerTurn = 256;             // accounts of a batch...
inline constexpr size_t kOpenedPartsMax = 4;              // ...of which so many parts are under way
inline constexpr size_t kResumedPerTurn = 256;            // tasks that events woke

// Transactions
inline constexpr size_t kBlockersNamedMax = 16;
inline constexpr size_t kSearchFiltersMax = 32;  // in one question, each word of a reference counted
inline constexpr size_t kTransactionsInFlightMax = 65'536;  // at one gateway
inline constexpr uint64_t kEventsKeptMin =
    1 << 20;  // committed transactions in the outbox of a shard; older ones may go
inline constexpr int64_t kRecoveryGraceUs = 2'000'000;  // transactions.md rule 18

// Shards that are hosted on other nodes
inline constexpr int64_t kVoteWatchUs = 90'000'000;  // after it a watch that was not ended is forgotten
inline constexpr size_t kVoteWatchesPerPeerMax = size_t{2} * 65'536;  // at one host, of one gateway
inline constexpr size_t kPeerQuestionsMax = 4096;  // being answered by one host; of the rest another is asked
inline constexpr size_t kTriesAskedMax = 1024;     // in one question
inline constexpr size_t kAccountsAskedMax = 1024;  // in one question that opens them
inline constexpr size_t kChangesKeptMax = 4096;    // ledgers, and rows of each system table, in a ChangeLog
inline constexpr size_t kAssetsKnownMax = 65'536;  // of accounts on other nodes, remembered by a gateway

// Questions that one node's API server asks another's (docs/internals/formats.md#neighbour-messages)
inline constexpr size_t kNeighbourQuestionsMax = 64;  // being answered by one node; the rest get no answer
inline constexpr size_t kNeighbourQuestionBytesMax = 8 << 10;

// HTTPS
inline constexpr size_t kRelatedMax = 10'000;           // transactions that follow up those of one request
inline constexpr size_t kSourcesMax = 16;               // of one transfer
inline constexpr size_t kEventsPageBytesMax = 1 << 20;  // about; one more event may stand above it
inline constexpr size_t kListPageBytesMax = 16 << 20;   // about, of the transfers' whole transactions
inline constexpr size_t kAuditPageBytesMax = 1 << 20;   // about; one more entry may stand above it
inline constexpr int64_t kRequestTimeoutDefaultUs = 5'000'000;
inline constexpr int64_t kRequestTimeoutMaxUs = 60'000'000;

}  // namespace paxledger::limits
