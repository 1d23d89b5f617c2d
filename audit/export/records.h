#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/bytes.h"

namespace paxledger::audit {

/// What a chart of accounts makes of an account.
enum class ExportedType : uint8_t {
  kNoChart,
  kAsset,
  kLiability,
  kEquity,
  kRevenue,
  kExpense,
  kNoClass,
  kOfOtherLedger,
};

struct AccountName {
  std::string_view ledger;
  std::string_view id;
  ExportedType type = ExportedType::kNoChart;
  friend bool operator==(const AccountName& a, const AccountName& b) {
    return a.ledger == b.ledger && a.id == b.id;
  }
};

/// Business days, since 1970-01-01.
struct ExportedDays {
  int32_t first = 0;
  int32_t last = 0;
};

/// A posted transfer, as statements have it.
struct ExportedTransfer {
  std::string_view id;
  AccountName debit_account;
  AccountName credit_account;
  Uint128 amount = 0;
  std::string_view asset;
  int64_t committed_at_us = 0;
  int64_t effective_at_us = 0;  // 0: none
  std::string_view code;
  std::string_view reference;
  std::optional<int32_t>
      effective_day{};  // since 1970-01-01: the business day that it names, in the place of a time
  // Of a capture or refund: the payment that began its chain.
  std::string_view original_id{};
  std::string_view original_reference{};
  std::optional<int32_t> business_day{};  // in the ledger's calendar; nullopt: in UTC
  std::optional<int32_t> concerns{};
  std::string_view name{};  // of the order's leg
};

/// What was posted to an account up to some time.
struct PostedSums {
  Uint128 debits = 0;
  Uint128 credits = 0;
  friend bool operator==(const PostedSums&, const PostedSums&) = default;
};

}  // namespace paxledger::audit
