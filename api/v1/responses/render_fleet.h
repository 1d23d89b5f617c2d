#pragma once

#include <vector>

#include "api/http/wire/message.h"
#include "api/middleware/overload/ledger_traffic.h"
#include "cluster/settings.h"
#include "services/alerts/monitor.h"
#include "txn/context/ledger_service.h"

/// Lists that name the node whose knowledge they are.
namespace paxledger {

HttpResponse RenderEndpoints(const FleetView& fleet);
HttpResponse RenderSettings(const FleetView& fleet);
HttpResponse RenderChanges(const FleetView& fleet);
HttpResponse RenderDrills(const FleetView& fleet);
HttpResponse RenderAlerts(const FleetView& fleet, const Monitor& monitor);
HttpResponse RenderFigures(const FleetView& fleet, const Monitor& monitor);
/// The health of the responding node. Unlike the audit status, it shows no amount and no account.
HttpResponse RenderNodeStatus(const FleetView& fleet, const NodeReport& report,
                              const std::vector<LedgerLoad>& busiest);
HttpResponse RenderBackups(const FleetView& fleet, const Monitor& monitor);
HttpResponse RenderDoubtful(const FleetView& fleet, const std::vector<DoubtfulTransaction>& doubtful);

}  // namespace paxledger
