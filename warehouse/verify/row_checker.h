#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/json/json_document.h"
#include "ledger/account.h"
#include "warehouse/windows/schema.h"
#include "warehouse/windows/subtrees.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {

/// Checks the rows of an export against each other, and recomputes the shards' Merkle trees from them. Give it the windows in order, and the
/// account changes of each window before its other rows.
/// Memory: grows with the accounts and with one window.
/// Errors: kDataLoss, with what is wrong
class RowChecker {
 public:
  explicit RowChecker(std::string ledger) : ledger_(std::move(ledger)) {}

  [[nodiscard]] absl::Status Add(TableNumber table, std::string_view row);
  /// The root over the first `size` leaves of a shard; none for 0. All of them must have been added, and no others.
  [[nodiscard]] absl::StatusOr<Digest> Root(uint32_t shard, uint64_t size);
  /// Returns the sums of the window's statement lines.
  Sums EndWindow();
  /// Whether each posted transfer so far has its statement lines, and each line its transfer.
  bool LinesMatchTransfers() const { return unmatched_.value().none(); }

  uint64_t posted() const { return posted_; }
  uint64_t own_leaves() const { return own_leaves_; }
  uint64_t other_leaves() const { return other_leaves_; }

 private:
  struct AccountTotals {
    Amount debits = 0;
    Amount credits = 0;
    uint64_t version = 0;
    Side normal_side = Side::kCredit;
  };
  struct Tree {
    std::vector<Subtree> complete;        // from the first leaf on, without a gap
    std::map<uint64_t, Subtree> ahead;    // after a gap
    std::map<uint64_t, Subtree> pending;  // of this window: what a later one will have
  };

  std::string_view Value(std::string_view column) const;
  absl::Status AddTransfer();
  absl::Status AddLine();
  absl::Status AddAccountChange();
  absl::Status AddHash();
  absl::Status AddSubtree(const Subtree& subtree);
  Digest LineDigest(std::string_view id, std::string_view side, std::string_view account,
                    std::string_view counterpart) const;

  std::string ledger_;
  JsonDocument document_;
  std::vector<std::pair<std::string_view, std::string_view>> values_;  // of the current row, without nulls
  absl::flat_hash_map<std::string, AccountTotals> accounts_;
  std::map<uint64_t, Tree> trees_;
  MultisetDigest unmatched_;
  Sums sums_;
  uint64_t transfers_ = 0;
  uint64_t posted_ = 0;
  uint64_t lines_ = 0;
  uint64_t own_leaves_ = 0;
  uint64_t other_leaves_ = 0;
};

/// None if it is not 64 hexadecimal digits.
Digest DigestFromHex(std::string_view hex);

}  // namespace paxledger::warehouse
