#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "services/runtime/worker.h"
#include "services/webhooks/sender_set.h"
#include "services/webhooks/webhook_sender.h"

namespace paxledger {

/// Decides which webhooks this node delivers, and what its outboxes must keep for all of them.
/// A lease does not expire. Another node takes it over when its holder is silent, so a webhook with nothing to send writes nothing. Two
/// senders at once only cause duplicates (see Schedule).
class WebhookDispatcher : public Worker {
 public:
  explicit WebhookDispatcher(const WebhookDependencies& context);
  WebhookDispatcher(const WebhookDispatcher&) = delete;
  WebhookDispatcher& operator=(const WebhookDispatcher&) = delete;
  ~WebhookDispatcher() override { tasks_.Abandon(); }

  Task<int64_t> RunOnce() override;

 private:
  /// This node's copy of a webhook's rows.
  struct Known {
    SystemRow<Subscription> subscription;
    SystemRow<Lease> lease;
    int64_t owed_after_us = 0;
    std::optional<int64_t> free_since_us;  // monotonic
  };

  Task<void> Look();
  /// Brings `known_` up to date.
  Task<absl::Status> ReadRows(Deadline deadline);
  /// Acts on the rows of one webhook. False: it has to be looked at again, even if they do not change.
  bool Settle(const std::string& id, const ClusterReport& cluster);
  bool Assign(WebhookSender::Rows rows, const ClusterReport& cluster, std::optional<int64_t>* free_since_us);
  Task<void> WatchEvents();
  bool MayTake(const WebhookSender::Rows& rows, const ClusterReport& cluster, int64_t free_since_us) const;
  Task<void> GiveUp(WebhookSender::Rows rows);
  void Turn();

  const WebhookDependencies context_;
  TaskGroup tasks_;
  std::shared_ptr<SenderPool> pool_;
  SenderSet senders_;
  // All by the id of the subscription's row.
  std::map<std::string, Known> known_;
  std::set<std::string> unsettled_;
  std::set<std::string> expired_;
  std::set<std::pair<int64_t, std::string>> by_owed_time_;

  LogIndex subscriptions_read_;
  LogIndex leases_read_;
  std::vector<LogIndex> events_read_;
  std::vector<ReplicaId> peers_up_;
  int64_t look_at_us_ = 0;
  int64_t watch_at_us_ = 0;
};

}  // namespace paxledger
