#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/digest.h"
#include "txn/shard/id_store/id_store_update.h"

namespace paxledger {

/// Verifies the id store in a snapshot: every id in a block has its pointer, and every pointer is in its run's filter.
/// Rows must come in the order of the functions below, and by key. Keys are without shard and kind. All errors are kDataLoss.
class IdStoreCheck {
 public:
  explicit IdStoreCheck(const IdStoreHead& head) : head_(head) {}

  absl::Status AddRun(std::string_view value);
  absl::Status AddPage(std::string_view key, std::string_view value);
  absl::Status AddFilter(std::string_view key, std::string_view value);
  /// Also applies the block's changes to the state digest.
  absl::Status AddBlock(std::string_view key, std::string_view value, MultisetDigest* digest);
  absl::Status End() const;

 private:
  IdStoreHead head_;
  std::map<uint64_t, IdRun> runs_;
  std::vector<IdPointer> pointers_;  // of the run whose pages are arriving
  uint64_t runs_checksum_ = 0;
  uint64_t rows_due_ = head_.blocks;  // pages, filters and blocks
  uint64_t unmatched_ = 0;            // the hashes of all pointers, minus those that the blocks call for
};

}  // namespace paxledger
