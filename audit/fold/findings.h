#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/report/report.h"
#include "base/bytes.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// Where something stands in the journals.
struct Place {
  ShardId shard;
  LogIndex index;
  int64_t at_us = 0;  // the entry's time
};

/// All that is wrong: the first of each check, and how many there are.
class Findings {
 public:
  static constexpr uint32_t kKeptOfEachCheck = 10;

  void Add(Finding finding);
  /// `id`: of a transaction or an account, as a ledger key.
  void Add(Check check, const Place& place, std::string_view id, std::string text, std::string expected = "",
           std::string found = "");
  /// Names something that the replay cannot check.
  void LeaveOut(std::string what) { left_out_.insert(std::move(what)); }
  const std::set<std::string>& left_out() const { return left_out_; }
  uint64_t total() const { return total_; }
  const std::vector<Finding>& kept() const { return kept_; }

 private:
  uint64_t total_ = 0;
  std::map<Check, uint32_t> of_check_;
  std::vector<Finding> kept_;
  std::set<std::string> left_out_;
};

/// A ledger key for people: "main/alice".
std::string NameOfKey(std::string_view key);
std::string AmountText(Uint128 amount);

}  // namespace paxledger::audit
