#pragma once

#include <span>
#include <string>
#include <string_view>

#include "api/v1/responses/render.h"
#include "cluster/directory.h"
#include "services/runtime/event_id.h"
#include "txn/context/event_requests.h"

/// One event, the same in pages, streams and webhooks.
namespace paxledger {

std::string_view TypeOf(const CommittedEvent& event, std::string_view ledger, const EventFilter& filter);
void AppendEvent(const CommittedEvent& event, std::string_view ledger, const EventsForm& form,
                 std::string* out);

}  // namespace paxledger
