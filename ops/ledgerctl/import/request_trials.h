#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "ops/ledgerctl/import/request_line.h"

namespace paxledger {

/// Saves most dry runs of a history, which cost about as much as booking it. A plain advice between two open accounts of one asset can be
/// declined only for its date, or for a total of 2^128. So the dry run of the earliest such line stands for the later ones.
class TrialFilter {
 public:
  void AddOpenAccount(std::string_view id, std::string_view asset);
  /// Call it when the ledger may have changed. Every line then needs its own dry run.
  void ForgetAccounts() { assets_by_account_.clear(); }

  struct Selection {  // indexes of lines
    std::vector<size_t> samples{};
    std::vector<size_t> covered{};  // they need no dry run if those of all samples pass
  };
  Selection Select(std::span<const ImportLine* const> lines) const;

 private:
  bool Covers(const ImportLine& line, const PlainAdvice& advice) const;

  absl::flat_hash_map<std::string, uint32_t> asset_numbers_;
  // By a 64-bit hash of the id, to save memory. A collision could only leave out a dry run.
  absl::flat_hash_map<uint64_t, uint32_t> assets_by_account_;
};

}  // namespace paxledger
