#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/strong_id.h"

namespace paxledger {

inline constexpr uint32_t kFingerprintBits = 44;
/// Two ids may share a fingerprint. That costs a read, and changes no result.
uint64_t IdFingerprint(uint64_t seed, std::string_view key);

/// Says that a block has a change of an id with this fingerprint.
struct IdPointer {
  uint64_t fingerprint = 0;
  uint64_t block = 0;
  friend auto operator<=>(const IdPointer&, const IdPointer&) = default;
};

/// All fingerprints that begin with the same `depth` octal digits.
struct IdPartition {
  static constexpr uint32_t kDigitBits = 3;
  static constexpr uint32_t kDepthMax = 8;

  uint32_t depth = 0;
  uint64_t prefix = 0;

  static IdPartition Of(uint64_t fingerprint, uint32_t depth) {
    return {depth, fingerprint >> (kFingerprintBits - depth * kDigitBits)};
  }
  /// The number of bits in which its fingerprints can differ.
  uint32_t free_bits() const { return kFingerprintBits - depth * kDigitBits; }
  friend auto operator<=>(const IdPartition&, const IdPartition&) = default;
};

/// Sorts pointers that all belong to `partition`.
void SortPointers(IdPartition partition, std::vector<IdPointer>* pointers);

/// Describes an immutable, sorted list of pointers. Its pages divide the partition evenly, so a fingerprint's page can be computed.
/// Format:  docs/internals/formats.md#id-store
struct IdRun {
  uint64_t number = 0;
  IdPartition partition;
  uint64_t size = 0;         // pointers
  uint64_t first_block = 0;  // the lowest that they name
  uint64_t filter_checksum = 0;

  std::string Encode() const;
  /// Errors: kDataLoss  the row is damaged
  static absl::StatusOr<IdRun> Decode(std::string_view row);

  uint32_t pages() const;
  uint32_t PageOf(uint64_t fingerprint) const;
  /// Appends the rows of all pages.
  void AppendPages(ShardId shard, std::span<const IdPointer> sorted, std::string* packed) const;
  /// Appends a page's pointers to `pointers`: all, or only those with the `wanted` fingerprint.
  /// Errors: kDataLoss  the page is damaged
  absl::Status ReadPage(uint32_t page, std::string_view value, std::vector<IdPointer>* pointers,
                        std::optional<uint64_t> wanted = std::nullopt) const;

  std::string RowKey(ShardId shard) const;                  // in kState
  std::string PageKey(ShardId shard, uint32_t page) const;  // in kTables
  std::string FilterKey(ShardId shard) const;               // in kTables
};

}  // namespace paxledger
