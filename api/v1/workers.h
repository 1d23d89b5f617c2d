#pragma once

#include <vector>

#include "api/v1/common/context.h"
#include "services/approvals/approval_finisher.h"
#include "services/auth/access_refresher.h"
#include "services/auth/signing_secret_check.h"
#include "services/ledgers/status_workers.h"
#include "services/settings/settings_saver.h"
#include "services/tenants/ledger_deletion.h"
#include "services/webhooks/webhook_dispatcher.h"

namespace paxledger {

/// The workers that a node of a cluster always has. They run on the thread of the context, which must outlive them.
struct ApiWorkers {
  explicit ApiWorkers(ApiContext& context);
  std::vector<Worker*> all() {
    return {&access,   &webhooks, &approvals,   &access_log, &signing_secret,
            &settings, &statuses, &suspensions, &deletions};
  }

  AccessRefresher access;
  WebhookDispatcher webhooks;
  ApprovalFinisher approvals;
  AccessLog& access_log;
  SigningSecretCheck signing_secret;
  SettingsSaver settings;
  StatusRefresher statuses;
  SuspensionConfirmer suspensions;
  LedgerEraser deletions;
};

}  // namespace paxledger
