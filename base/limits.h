#pragma once

#include <cstddef>
#include <cstdint>

/// Limits that several layers share. Each layer has the others in its own limits.h.
namespace paxledger::limits {

// Cluster
inline constexpr size_t kShardsMax = 1024;
inline constexpr size_t kNodeNameBytesMax = 32;  // of a node or a data centre
inline constexpr size_t kDoorsMax = 1024;        // that a client has ever heard of

// One turn of the strand, or of an API thread, before it lets others run: heartbeats, votes and single payments wait no longer than
// that, whatever somebody else has sent.
inline constexpr int64_t kPostedPerTurnUs = 2'000;  // what other threads and the strand itself posted

// HTTPS
inline constexpr size_t kBatchItemsMax = 8192;
inline constexpr size_t kPageItemsMax = 1000;
inline constexpr size_t kPersonalBytesMax = 2 << 10;  // before it is encrypted
inline constexpr size_t kIdBytesMax = 64;
inline constexpr size_t kLongIdBytesMax = 128;  // of an account or a transaction
inline constexpr size_t kMetadataBytesMax = 4 << 10;
inline constexpr size_t kCodeCharactersMax = 64;                           // a transfer's `code`
inline constexpr size_t kReferenceCharactersMax = 256;                     // a transfer's `reference`...
inline constexpr size_t kReferenceBytesMax = 4 * kReferenceCharactersMax;  // ...in UTF-8
inline constexpr size_t kJsonDepthMax = 32;
inline constexpr size_t kJsonNodesMax = 2 << 20;  // values and member names in one body
inline constexpr int64_t kRequestTimeoutMinUs = 50'000;

}  // namespace paxledger::limits
