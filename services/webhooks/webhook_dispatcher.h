#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "services/runtime/worker.h"
#include "services/webhooks/webhook_sender.h"

namespace paxledger {

/// Decides which webhooks this node delivers, and what its outboxes must keep for all of them.
/// A lease does not expire. Another node takes it over when its holder is silent, so a webhook with nothing to send writes nothing. Two
/// senders at once only cause duplicates (see Schedule).
class WebhookDispatcher : public Worker {
 public:
  explicit WebhookDispatcher(const WebhookDependencies& context) : context_(context) {}
  WebhookDispatcher(const WebhookDispatcher&) = delete;
  WebhookDispatcher& operator=(const WebhookDispatcher&) = delete;
  ~WebhookDispatcher() override { tasks_.Abandon(); }

  Task<int64_t> RunOnce() override;

 private:
  struct Survey {
    std::vector<WebhookSender::Rows> open;
    int64_t owed_after_us = 0;
    int64_t expired = 0;
  };

  Task<void> Look();
  Task<absl::StatusOr<Survey>> ReadRows(Deadline deadline);
  void Assign(std::vector<WebhookSender::Rows> open, const ClusterReport& cluster, int64_t asked_us);
  bool MayTake(const WebhookSender::Rows& rows, const ClusterReport& cluster, int64_t free_since_us) const;
  Task<void> GiveUp(WebhookSender::Rows rows);
  void Turn();

  const WebhookDependencies context_;
  TaskGroup tasks_;
  std::map<std::string, std::shared_ptr<WebhookSender>> senders_;  // by row
  std::map<std::string, int64_t> free_since_;                      // by row; monotonic
  int64_t look_at_us_ = 0;
  std::shared_ptr<RequestSlots> slots_ = std::make_shared<RequestSlots>();
};

}  // namespace paxledger
