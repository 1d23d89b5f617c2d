#pragma once

#include <span>
#include <string>
#include <string_view>

#include "api/v1/responses/render.h"
#include "cluster/directory.h"
#include "txn/context/event_requests.h"

/// One event, the same in pages, streams and webhooks.
namespace paxledger {

/// "3-1042-0": the shard, its journal entry, and the position in that entry. A restored cluster uses entry numbers again, so an event
/// after one of `restores` also has that restore's suffix: "3-1042-0-r5f1d2c3b".
std::string EventId(ShardId shard, QueuePosition at, std::span<const BooksCut> restores = {});
std::string EventIdSuffix(const BooksCut& restore);
std::string_view TypeOf(const CommittedEvent& event, std::string_view ledger, const EventFilter& filter);
void AppendEvent(const CommittedEvent& event, std::string_view ledger, const EventsForm& form,
                 std::string* out);

}  // namespace paxledger
