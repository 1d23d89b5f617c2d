#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/age.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "cluster/directory.h"

namespace paxledger::backup {

/// How far the journal of a shard was copied.
struct Mark {
  LogIndex index;
  Digest chain;          // of all entries up to there (docs/internals/formats.md#journal-chain)...
  Digest chain_before;   // ...and without the last one, by which it is known again
  int64_t clock_us = 0;  // time of the last entry (transactions.md rule 9)
  friend bool operator==(const Mark&, const Mark&) = default;
};

/// A part of a shard's journal: what follows `from`, up to `to`.
struct ShardPart {
  ShardId shard;
  Mark from;
  Mark to;
  friend bool operator==(const ShardPart&, const ShardPart&) = default;
};

struct SliceHead {
  std::string cluster_id;
  std::string writer;
  uint64_t number = 0;  // 1, 2, ... of its writer
  Digest before;        // SHA-256 of the writer's slice before this one, as it is stored
  int64_t made_at_us = 0;
  std::vector<ShardPart> parts;
  int64_t complete_at_us = 0;  // as in Standing, with this slice; 0: not known
  friend bool operator==(const SliceHead&, const SliceHead&) = default;
};

/// What was new in about a second.
struct Slice {
  SliceHead head;
  std::vector<std::string>
      pages;  // of journals, as they were answered (docs/internals/formats.md#audit-pages)
  /// What `GET /v1/audit/tree-heads` answered before the pages were read; empty: it was not asked.
  std::string tree_heads{};
};

/// How far a writer is, or where it began.
struct Standing {
  std::vector<Mark> shards;
  SliceHead slice;  // the last one; number 0: there is none yet
  BooksId books;
  std::string
      main_ledger;  // "together" or "spread" (docs/internals/formats.md#placement); empty: it has no accounts yet
  Digest slice_hash;            // SHA-256 of its object
  int64_t complete_at_us = 0;   // all that there was then is in the slices
  uint64_t checked_number = 0;  // slices up to this one were seen in the store later...
  std::vector<Mark> checked;    // ...and go so far
};

/// The object that is stored: the head in the clear, the rest for the recipients alone.
/// Format:  docs/internals/formats.md#archive
std::string SealSlice(const Slice& slice, std::span<const Recipient> recipients);
/// Errors: kPermissionDenied  it was written for other keys
///         kDataLoss          it is damaged
[[nodiscard]] absl::StatusOr<Slice> OpenSlice(std::string_view object, std::span<const Identity> identities);
/// Needs no key. `object` may be cut off behind the head, and may hold several slices: then the head is of them all together, with the number of
/// the last.
/// Errors: kDataLoss  it is damaged, or cut off within the head
[[nodiscard]] absl::StatusOr<SliceHead> ReadSliceHead(std::string_view object);

/// Many slices of a writer in one object, one after the other.
std::string JoinObjects(const std::vector<std::string>& slices);
/// What `JoinObjects` was given; or the one slice that `object` is.
/// Errors: kDataLoss  it is cut off
[[nodiscard]] absl::StatusOr<std::vector<std::string_view>> SplitObject(std::string_view object);

std::string StandingJson(const Standing& standing);
/// `source`: for errors.
/// Errors: kDataLoss  it is none, or of a later format
[[nodiscard]] absl::StatusOr<Standing> ReadStanding(std::string_view json, std::string_view source);

}  // namespace paxledger::backup
