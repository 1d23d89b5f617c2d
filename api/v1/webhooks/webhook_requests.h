#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "cluster/directory.h"
#include "services/webhooks/messages.h"
#include "services/webhooks/records.h"

/// The bodies of requests about webhooks, and the answers. What is read is of no use where something was added to `errors`.
namespace paxledger {

/// Its URL is not judged here.
Subscription ReadNewWebhook(JsonValue body, std::vector<FieldError>* errors);
/// Leaves alone what the body does not name.
void ReadWebhookChange(JsonValue body, Subscription* subscription, std::vector<FieldError>* errors);

struct WebhookView {
  Subscription subscription;
  Lease lease;
  std::string sender{};  // the node's name
  std::string secret{};  // empty: not shown
};
void AppendWebhook(const WebhookView& view, std::string* out);
void AppendDeadLetter(const DeadLetter& letter, std::string* out, std::span<const BooksCut> restores = {});

/// The event as its receiver gets it.
OwedEvent Owed(const Subscription& subscription, const CommittedEvent& event,
               std::span<const BooksCut> restores = {});

}  // namespace paxledger
