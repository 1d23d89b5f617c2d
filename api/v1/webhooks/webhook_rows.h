#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/access_rows.h"
#include "services/webhooks/options.h"
#include "services/webhooks/records.h"

/// Where the records of webhooks stand among the access rows.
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

inline WebhookOptions WebhookOptionsOf(const ApiContext& context) {
  return context.webhook_options == nullptr ? WebhookOptions() : *context.webhook_options;
}

/// All with the prefix.
/// Errors: as ListAccessRows
Task<absl::StatusOr<std::vector<AccessRow>>> ListAllRows(ApiContext& context, std::string prefix,
                                                         Deadline deadline);

}  // namespace paxledger
