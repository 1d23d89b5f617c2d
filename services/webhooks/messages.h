#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "cluster/directory.h"
#include "services/auth/door_key.h"
#include "services/http_client/outbound.h"
#include "services/webhooks/records.h"
#include "txn/context/event_requests.h"

/// What goes to a receiver, by Standard Webhooks 1.0, and what its answer means.
namespace paxledger {

/// An event as a webhook keeps it until it is received.
struct OwedEvent {
  Schedule::Event order;
  std::string json;
  std::string type;
  std::string transaction;
  std::string ledger{};  // see DeadLetter
};

EventKey KeyOf(const CommittedEvent& event);
/// `restores`: those that the cluster's data went through. They are part of event ids.
std::string EventId(EventKey key, std::span<const BooksCut> restores = {});
/// See Schedule::Event.
std::vector<uint32_t> OrderedAccounts(const Subscription& subscription, const CommittedEvent& event);

/// `whsec_…`, of its newest generation.
std::string SecretOf(const DoorKey& door_key, const Subscription& subscription);
/// `v1,…`. `key`: the bytes that a secret has in base64.
std::string SignWebhook(std::string_view key, std::string_view id, int64_t timestamp_s,
                        std::string_view body);

OutboundRequest RequestOf(const DoorKey& door_key, const Subscription& subscription,
                          std::span<const OwedEvent* const> events, std::span<const EventKey> skipped,
                          int64_t now_us, std::span<const BooksCut> restores = {});
/// Tells the receiver which events a restore has undone. It contains no events, so a receiver that does not know it does nothing.
OutboundRequest RestoreRequestOf(const DoorKey& door_key, const Subscription& subscription,
                                 const BooksCut& restore, int64_t now_us);
Schedule::Answer MeaningOf(const OutboundAnswer& answer);
/// The status, or why none came. Never more: who may name a URL shall not read what answers there.
std::string TroubleOf(const OutboundAnswer& answer);

}  // namespace paxledger
