#include "api/v1/webhooks/webhook_requests.h"

#include <algorithm>

#include "api/v1/requests/bodies.gen.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/responses/render_feeds.h"

namespace paxledger {
namespace {

constexpr int kTypes = static_cast<int>(kLastEventType) + 1;

/// What can be changed later, too.
template <class Body>
void ApplySettings(const Body& given, Subscription* to) {
  to->url = given.url.value_or(to->url);
  to->unordered = given.unordered.value_or(to->unordered);
  to->max_events = static_cast<uint32_t>(given.max_events.value_or(to->max_events));
  to->hold_for_s = static_cast<uint32_t>(given.hold_for_seconds.value_or(to->hold_for_s));
}

}  // namespace

Subscription ReadNewWebhook(JsonValue body, std::vector<FieldError>* errors) {
  NewWebhookBody given;
  ParseBody(body, errors, &given);
  Subscription made{.ledger = "",
                    .id = given.id.value_or(""),
                    .account = given.account.value_or(""),
                    .cross_ledger = given.cross_ledger};
  if (!given.types.has_value()) made.types = EventFilter::kAllTypes;
  for (int type = 0; type < kTypes; ++type) {
    if (given.types.has_value() && std::ranges::count(*given.types, NameOf(static_cast<EventType>(type))) > 0)
      made.types |= 1U << type;
  }
  ApplySettings(given, &made);
  // The reader gives an empty list for `*`.
  if (given.ledgers.has_value())
    made.ledgers = given.ledgers->empty() ? std::vector<std::string>{"*"} : *given.ledgers;
  return made;
}

void ReadWebhookChange(JsonValue body, Subscription* subscription, std::vector<FieldError>* errors) {
  WebhookChangeBody given;
  ParseBody(body, errors, &given);
  ApplySettings(given, subscription);
  if (given.status.has_value())
    subscription->status =
        given.status == "active" ? Subscription::Status::kActive : Subscription::Status::kPaused;
}

void AppendWebhook(const WebhookView& view, std::string* out) {
  const Subscription& subscription = view.subscription;
  std::vector<std::string_view> types;
  for (int type = 0; type < kTypes; ++type) {
    if ((subscription.types >> type & 1) != 0) types.push_back(NameOf(static_cast<EventType>(type)));
  }
  JsonFields to(out);
  to.Text("id", subscription.id).Text("ledger", subscription.ledger).Text("url", subscription.url);
  to.TextList("types", types)
      .TextOrNull("account", subscription.account)
      .Flag("cross_ledger", subscription.cross_ledger.value_or(false))
      .TextList("unordered", subscription.unordered);
  if (!subscription.ledgers.empty()) to.TextList("ledgers", subscription.ledgers);
  to.Number("max_events", subscription.max_events).Number("hold_for_seconds", subscription.hold_for_s);
  to.Text("status", NameOf(subscription.status));
  AddTime(to, "created_at", subscription.created_us);
  to.TextIfAny("secret", view.secret);
  AddTime(to, "old_secret_until", subscription.old_secret_until_us);
  AddTime(to, "events_gone_until", subscription.gone_until_us);
  JsonFields delivery(to.Value("delivery"));
  delivery.TextOrNull("sender", view.sender);
  AddTime(delivery, "delivered_until", view.lease.position.delivered_until_us());
  delivery.Number("dead_letters", view.lease.dead_letters).TextOrNull("trouble", view.lease.trouble);
  AddTime(delivery, "trouble_since", view.lease.trouble_since_us);
}

void AppendDeadLetter(const DeadLetter& letter, std::string* out, std::span<const BooksCut> restores) {
  JsonFields to(out);
  to.Text("id", DeadLetterId(letter.key))
      .Text("event_id", EventId(letter.key, restores))
      .Text("type", letter.type)
      .TextIfAny("ledger", letter.ledger);
  AddTime(to, "at", letter.key.at_us);
  to.TextOrNull("transaction_id", letter.transaction).Text("status", NameOf(letter.status));
  to.TextOrNull("trouble", letter.trouble);
  AddTime(to, "given_up_at", letter.given_up_us);
}

OwedEvent Owed(const Subscription& subscription, const CommittedEvent& event,
               std::span<const BooksCut> restores) {
  const EventsForm form{
      {subscription.types, subscription.account}, Scopes::OfBits(subscription.may), restores};
  const std::string& ledger = event.ledger.empty() ? subscription.ledger : event.ledger;
  std::string json;
  AppendEvent(event, ledger, form, &json);
  Schedule::Event order{KeyOf(event), OrderedAccounts(subscription, event), json.size()};
  return {std::move(order), std::move(json), std::string(TypeOf(event, ledger, form.filter)),
          event.transaction.id, event.ledger};
}

}  // namespace paxledger
