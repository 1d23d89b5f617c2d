#pragma once

#include <string>
#include <string_view>

#include "api/answers/render.h"
#include "txn/context/event_requests.h"

/// One event, the same in pages, streams and webhooks.
namespace paxledger {

std::string EventId(ShardId shard, QueuePosition at);
std::string_view TypeOf(const CommittedEvent& event, std::string_view ledger, const EventFilter& filter);
void AppendEvent(const CommittedEvent& event, std::string_view ledger, const EventsForm& form,
                 std::string* out);

}  // namespace paxledger
