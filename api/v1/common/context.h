#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "api/http/routing/tokens.h"
#include "api/http/wire/limits.h"
#include "api/middleware/overload/intake.h"
#include "api/middleware/rate_limits/slots.h"
#include "audit/jobs/jobs.h"
#include "audit/jobs/limits.h"
#include "audit/proof/signing.h"
#include "base/async/work_thread.h"
#include "base/json/json_document.h"
#include "base/metrics/metrics.h"
#include "services/access_log/access_log.h"
#include "services/approvals/approval_policy.h"
#include "services/auth/auth.h"
#include "services/auth/console_sign_in.h"
#include "services/ledgers/shard_choice.h"
#include "services/ledgers/status_store.h"
#include "services/ledgers/tzdata_guard.h"
#include "services/webhooks/options.h"
#include "services/webhooks/webhook_store.h"

namespace paxledger {

namespace audit {
class ReportDesk;
}
class BackgroundPace;
class DoorKey;
class Monitor;
class Outbound;
class OverloadGate;
class Vault;

/// What all threads of a node's API share. It only borrows.
struct ApiDependencies {
  LedgerService& service;
  Clock& clock;
  Metrics& metrics;
  audit::JobTable& jobs;
  Authenticator& authenticator;
  RefusalSums& refusals;
  const std::atomic<bool>& draining;
  std::string data_centre;
  std::string cluster_id = {};
  BooksOrigin origin = {};
  WebhookOptions webhook_options = {};

  // Features that a node can be configured without. Each is null then.
  audit::ReportDesk* reports = nullptr;
  const audit::SigningKey* signing_key = nullptr;  // the data centre's
  Monitor* monitor = nullptr;
  Vault* vault = nullptr;             // the keys of personal data
  const DoorKey* door_key = nullptr;  // signs webhooks and short-lived tokens
  Outbound* outbound = nullptr;

  std::vector<ConsoleSignIn> console_sign_ins = {};
  const OverloadGate* gate = nullptr;  // null: the handlers run without a server
  std::shared_ptr<WriteGate> write_gate = std::make_shared<WriteGate>(WriteGate::Lease::kNone);
  int64_t undelete_us = int64_t{30} * 86'400'000'000;  // how long the deletion of a ledger can be undone
};

/// What the handlers of one thread work with: the shared dependencies, and this thread's instance of each service.
/// Threads: the thread that serves `queue`.
struct ApiContext : ApiDependencies {
  ApiContext(const ApiDependencies& shared, std::shared_ptr<HandoverQueue> thread_queue, uint64_t seed)
      : ApiDependencies(shared), queue(std::move(thread_queue)), ids(seed) {}

  const std::shared_ptr<HandoverQueue> queue;
  IdMaker ids;
  JsonDocument json;  // of the body that is being parsed; no handler keeps it over a wait
  Slots event_streams{limits::kEventStreamsMax};
  Slots exports{limits::kExportsMax};
  Intake intake;
  std::unique_ptr<WorkThread> aside;  // parses long batches and renders large pages; null: this thread does
  BackgroundPace* background = nullptr;  // null: exports give way to nobody

  NodeClient node{service, clock, queue};
  SystemRows system_rows{node};
  LedgerCatalog ledgers{node};
  StatusStore statuses{node, system_rows, *write_gate};
  ShardChooser shard_chooser{node};
  TzdataGuard tzdata{node, system_rows};
  AccessStore access{system_rows, authenticator.keyring(), clock};
  AccessLog access_log{node, refusals, origin, ids};
  ApprovalStore approvals{node, system_rows};
  ApprovalPolicy approval_policy{node, approvals, access, ledgers, *write_gate};
  WebhookStore webhooks{system_rows};
  audit::JobTable errands{clock};  // see errands.h
};

}  // namespace paxledger
