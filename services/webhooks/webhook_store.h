#pragma once

#include <set>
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
class WebhookStore {
 public:
  explicit WebhookStore(SystemRows& rows)
      : subscriptions(rows, EncodeRow, DecodeSubscription),
        leases(rows, EncodeRow, DecodeLease),
        dead_letters(rows, EncodeRow, DecodeDeadLetter) {}

  struct Counts {
    size_t of_ledger = 0;
    size_t of_cluster = 0;
  };
  /// Counts the webhooks that have not ended. Only the first call reads all of them.
  Task<absl::StatusOr<Counts>> CountOpen(std::string ledger, Deadline deadline);

  SystemTable<Subscription> subscriptions;
  SystemTable<Lease> leases;
  SystemTable<DeadLetter> dead_letters;

 private:
  std::set<std::string> open_;  // ids of rows
  LogIndex open_read_;
};

}  // namespace paxledger
