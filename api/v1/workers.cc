#include "api/v1/workers.h"

#include <functional>

#include "api/middleware/approvals/approved_requests.h"
#include "api/v1/webhooks/webhook_requests.h"

namespace paxledger {

namespace {

Task<bool> RunApproved(ApiContext& context, Approval* approval, Deadline deadline) {
  const HttpResponse response = co_await CarryOut(context, approval, deadline);
  co_return IsFinal(response);
}

}  // namespace

ApiWorkers::ApiWorkers(ApiContext& context)
    : access(context.node, context.access, context.authenticator.keyring(), context.origin, context.metrics),
      webhooks({context.node, context.webhooks, context.metrics, context.ids, context.origin,
                context.draining, context.webhook_options, context.door_key, context.outbound, Owed}),
      approvals(context.node, context.approvals, context.origin,
                std::bind_front(RunApproved, std::ref(context))),
      access_log(context.access_log),
      signing_secret(context.node, context.door_key, context.metrics),
      settings(context.node, context.system_rows, context.origin),
      statuses(context.node, context.statuses, *context.write_gate),
      suspensions(context.node, context.statuses),
      deletions(context.node, {context.statuses, context.access, context.webhooks}, context.ledgers,
                {context.service, context.clock, context.vault, context.cluster_id}, context.errands,
                context.origin) {}

}  // namespace paxledger
