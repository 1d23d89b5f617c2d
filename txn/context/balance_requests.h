#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "ledger/calendar.h"
#include "ledger/chart.h"
#include "ledger/group_totals.h"
#include "txn/shard/state/shard_values.h"
#include "txn/shard/tables/class_totals.h"

/// Reads of charts of accounts, and of sums over groups of accounts (accounting.md).
namespace paxledger {

struct ChartRequest {
  std::string ledger;
  uint64_t version = 0;  // 0: the current one
};
struct ChartQuestion {
  ShardId shard;
  std::string ledger;
  uint64_t version = 0;
};
struct ChartVersion {
  uint64_t version = 0;
  LogTime created_at;
  Chart chart;
};

/// Sent between nodes: the numbers of both are stable.
enum class Grouping : uint8_t {
  kAsset = 0,
  kClass = 1,
  kSegments = 2,  // by the first segments of the id; in pages
  kAccount = 3,   // no sums, but the accounts that are named
};
enum class BalancesTime : uint8_t {
  kNow = 0,     // a moment that covers all that was acknowledged; only this has pending totals
  kMoment = 1,  // `at`
  kDay = 2,     // the end of a business day, with what was committed by `at`, or by now if that is 0
};

/// Which accounts are summed, and how. An account must meet all conditions that are given.
struct BalancesRequest {
  std::string ledger;
  std::string match{};
  std::string prefix{};
  std::optional<Chart> without_class_in{};
  std::vector<std::string> accounts{};  // kAccount
  Grouping grouping = Grouping::kAsset;
  uint32_t segments = 0;  // kSegments...
  GroupKey after{};       // ...the last row of the page before...
  size_t limit = 1;       // ...and how many rows
  BalancesTime time = BalancesTime::kNow;
  LogTime at{};
  Date from =
      kDateMin;  // kDay by class: a later day than this gives only the debits and credits from then on
  Date through = kDateMax;
  uint64_t edition = 0;  // of the calendar, as in DaysRequest
};

struct GroupRow {
  GroupKey key;
  GroupTotals totals;
};

/// Sums of one moment.
struct BalancesPage {
  LogTime at;
  std::vector<GroupRow> groups;      // in the order of `GroupOrder`
  std::vector<AccountRow> accounts;  // kAccount: those that were open, with their totals of that time
  bool has_more = false;
  bool is_final = false;  // kDay: the day is in a closed period
  uint64_t edition = 0;   // of the calendar
  uint64_t chart_version = 0;
  Chart chart;  // that the classes are of
};

/// Sorts groups by segments in the order in which a scan by id completes them.
inline std::string GroupOrder(const GroupKey& key) { return key.name + ':' + '\0' + key.asset; }

/// One shard's part. `request.at` is the moment; 0: the shard chooses it.
struct BalancesQuestion {
  ShardId shard;
  BalancesRequest request;
};
struct BalancesAnswer {
  bool too_late = false;  // the shard has moved on from the moment, but can answer for a later one
  uint64_t rules_version = 0;
  LogTime at{};
  std::vector<GroupRow> groups{};  // kSegments: one more than `limit`, if there are more
  std::vector<AccountRow> accounts{};
};

/// Accounts of classes that should clear, whose balance is not zero.
struct UnclearedRequest {
  std::string ledger;
  std::string after{};
  size_t limit = 1;
  bool only_overdue = false;
};
struct UnclearedAccount {
  std::string id;
  std::string asset;
  WideAmount net_debits;  // signed, see IsNegative
  LogTime since;          // when the balance left zero
};
struct UnclearedQuestion {
  ShardId shard;
  UnclearedRequest request;
  LogTime now;
};
struct UnclearedAnswer {
  uint64_t rules_version = 0;
  std::vector<UnclearedAccount> accounts;  // by id; one more than `limit`, if there are more
};
struct UnclearedPage {
  LogTime now;  // that ages count to
  Chart chart;
  std::vector<UnclearedAccount> accounts;
  bool has_more = false;
};

inline bool IsOverdue(const AccountClass& of, LogTime since, LogTime now) {
  return std::max<int64_t>(now.value - since.value, 0) >=
         int64_t{of.clears_within_hours.value_or(0)} * 3'600'000'000;
}

}  // namespace paxledger
