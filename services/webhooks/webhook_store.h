#pragma once

#include <string>
#include <string_view>

#include "absl/strings/str_cat.h"
#include "services/system_tables/system_table.h"
#include "services/webhooks/records.h"

namespace paxledger {

inline constexpr std::string_view kHookRows = "hook:";
inline constexpr std::string_view kLeaseRows = "lease:";

inline std::string HookRowsOf(std::string_view ledger) { return HashedRowId(kHookRows, ledger) + ":"; }
inline std::string HookRowId(std::string_view ledger, std::string_view id) {
  return HashedRowId(HookRowsOf(ledger), id);
}
inline std::string LeaseRowId(std::string_view hook_row) {
  return std::string(kLeaseRows).append(hook_row.substr(kHookRows.size()));
}
inline std::string DeadRowsOf(const Subscription& subscription) {
  return HashedRowId("dead:",
                     absl::StrCat(subscription.ledger, " ", subscription.id, " ", subscription.created_us)) +
         ":";
}

/// The system tables of webhooks.
struct WebhookStore {
  explicit WebhookStore(SystemRows& rows)
      : subscriptions(rows, EncodeRow, DecodeSubscription),
        leases(rows, EncodeRow, DecodeLease),
        dead_letters(rows, EncodeRow, DecodeDeadLetter) {}

  SystemTable<Subscription> subscriptions;
  SystemTable<Lease> leases;
  SystemTable<DeadLetter> dead_letters;
};

}  // namespace paxledger
