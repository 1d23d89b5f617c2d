#include "services/webhooks/webhook_store.h"

#include <utility>
#include <vector>

namespace paxledger {

Task<absl::StatusOr<WebhookStore::Counts>> WebhookStore::CountOpen(std::string ledger, Deadline deadline) {
  std::vector<std::pair<std::string, bool>> changed;
  const auto take = [&changed](SystemRow<Subscription> row) {
    changed.emplace_back(std::move(row.id), row.value.has_value() && !row.value->has_ended());
  };
  const LogIndex from = open_read_;
  const absl::StatusOr<LogIndex> next =
      co_await subscriptions.Follow(std::string(kHookRows), from, take, deadline);
  if (!next.ok()) co_return next.status();
  // A concurrent call may have come further.
  if (*next < open_read_ && open_read_ != from) {
    changed.clear();
  } else {
    open_read_ = *next;
  }
  for (auto& [id, is_open] : changed) {
    open_.erase(id);
    if (is_open) open_.insert(std::move(id));
  }
  Counts counts{0, open_.size()};
  const std::string prefix = HookRowsOf(ledger);
  for (auto at = open_.lower_bound(prefix); at != open_.end() && at->starts_with(prefix); ++at)
    ++counts.of_ledger;
  co_return counts;
}

}  // namespace paxledger
