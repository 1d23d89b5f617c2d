#include "api/v1/webhooks/wishes.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/body_fields.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/responses/render_feeds.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr size_t kUrlBytesMax = 1024;
constexpr size_t kUnorderedMax = 16;
constexpr size_t kRevivedMax = 100;
constexpr uint32_t kEventsOfMessageMax = 256;
constexpr uint32_t kHoldForSMax = 3 * 86'400;
constexpr uint32_t kOverlapSMax = 7 * 86'400;
constexpr int kTypes = static_cast<int>(kLastEventType) + 1;

/// `read(fields, name, value)` is false of a member that it does not know.
template <class Read>
void ReadMembers(JsonValue body, std::vector<FieldError>* errors, Read read) {
  const BodyPath root;
  if (!body.is_object()) return NotAnObject(root, errors);
  BodyFields fields(&root, errors);
  for (auto at = body.begin(); at != body.end(); ++at) {
    const std::string_view name = (*at).text();
    if (!read(fields, name, *++at)) fields.Unknown(name);
  }
}

void Lacks(std::string_view name, std::string_view reason, std::vector<FieldError>* errors) {
  const BodyPath root;
  if (errors->empty()) BodyFields(&root, errors).Wrong(name, reason);
}

void ReadNumber(BodyFields& fields, std::string_view name, JsonValue value,
                std::pair<uint32_t, uint32_t> bounds, uint32_t* out) {
  const uint64_t number = ParseUint64(value.raw()).value_or(UINT64_MAX);
  if (number < bounds.first || number > bounds.second)
    return fields.Wrong(name,
                        absl::StrCat("must be a whole number from ", bounds.first, " to ", bounds.second));
  *out = static_cast<uint32_t>(number);
}

void ReadIds(BodyFields& fields, std::string_view name, JsonValue value, size_t most,
             std::vector<std::string>* out) {
  out->clear();
  bool ids = value.is_array();
  for (const JsonValue one : value) {
    ids = ids && one.is_string() && IsId(one.text()) && out->size() < most;
    if (ids) out->emplace_back(one.text());
  }
  if (!ids) fields.Wrong(name, absl::StrCat("must be a list of up to ", most, " ids"));
}

void ReadTypes(BodyFields& fields, JsonValue value, uint32_t* out) {
  *out = 0;
  bool known = value.is_array();
  for (const JsonValue one : value) {
    const std::optional<EventType> type = EventTypeNamed(one.text());
    known = known && type.has_value();
    if (type.has_value()) *out |= 1U << static_cast<int>(*type);
  }
  if (known && *out != 0) return;
  std::string reason = "must be a list of one or more of these:";
  for (int type = 0; type < kTypes; ++type)
    absl::StrAppend(&reason, " ", ToAbsl(NameOf(static_cast<EventType>(type))));
  fields.Wrong("types", reason);
}

/// What may be changed later, too.
bool ReadSetting(BodyFields& fields, std::string_view name, JsonValue value, Subscription* to) {
  if (name == "url") {
    const std::string_view url = value.is_string() ? value.text() : "";
    const bool plain = std::ranges::all_of(url, [](char c) { return c > ' ' && c < 127; });
    if (url.empty() || url.size() > kUrlBytesMax || !plain)
      fields.Wrong(name, "must be a URL of up to 1024 ASCII characters");
    to->url = url;
  } else if (name == "unordered") {
    ReadIds(fields, name, value, kUnorderedMax, &to->unordered);
  } else if (name == "max_events") {
    ReadNumber(fields, name, value, {1, kEventsOfMessageMax}, &to->max_events);
  } else if (name == "hold_for_seconds") {
    ReadNumber(fields, name, value, {0, kHoldForSMax}, &to->hold_for_s);
  } else {
    return false;
  }
  return true;
}

}  // namespace

Subscription ReadNewWebhook(JsonValue body, std::vector<FieldError>* errors) {
  Subscription made;
  made.types = (1U << kTypes) - 1;
  ReadMembers(body, errors, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    if (name == "id") {
      fields.Id(name, value, &made.id);
    } else if (name == "account") {
      fields.Id(name, value, &made.account);
    } else if (name == "types") {
      ReadTypes(fields, value, &made.types);
    } else if (name == "cross_ledger") {
      if (value.kind() != JsonKind::kNull) fields.Flag(name, value, &made.cross_ledger.emplace());
    } else {
      return ReadSetting(fields, name, value, &made);
    }
    return true;
  });
  if (made.id.empty()) Lacks("id", "is required", errors);
  if (made.url.empty()) Lacks("url", "is required", errors);
  return made;
}

void ReadWebhookChange(JsonValue body, Subscription* subscription, std::vector<FieldError>* errors) {
  ReadMembers(body, errors, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    if (name == "status") {
      if (value.text() != "active" && value.text() != "paused")
        fields.Wrong(name, R"(must be "active" or "paused")");
      subscription->status =
          value.text() == "active" ? Subscription::Status::kActive : Subscription::Status::kPaused;
    } else if (name == "id" || name == "types" || name == "account" || name == "cross_ledger") {
      fields.Wrong(name, "cannot be changed: create a new webhook");
    } else {
      return ReadSetting(fields, name, value, subscription);
    }
    return true;
  });
}

uint32_t ReadOverlapSeconds(JsonValue body, std::vector<FieldError>* errors) {
  uint32_t overlap_s = kOverlapDefaultS;
  ReadMembers(body, errors, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    if (name == "overlap_seconds") ReadNumber(fields, name, value, {0, kOverlapSMax}, &overlap_s);
    return name == "overlap_seconds";
  });
  return overlap_s;
}

ReplayWish ReadReplay(JsonValue body, std::vector<FieldError>* errors) {
  ReplayWish wish;
  ReadMembers(body, errors, [&](BodyFields& fields, std::string_view name, JsonValue value) {
    if (name == "from") {
      wish.from_us = ParseTime(value.text());
      if (wish.from_us.value_or(0) <= 0)
        fields.Wrong(name, "must be a time after 1970, such as 2026-03-31T10:00:00Z");
    } else if (name == "dead_letters") {
      ReadIds(fields, name, value, kRevivedMax, &wish.dead_letters);
    } else {
      return false;
    }
    return true;
  });
  if (wish.from_us.has_value() != wish.dead_letters.empty())
    Lacks("from", "specify either from or dead_letters, but not both", errors);
  return wish;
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
      .Text("type", letter.type);
  AddTime(to, "at", letter.key.at_us);
  to.TextOrNull("transaction_id", letter.transaction).Text("status", NameOf(letter.status));
  to.TextOrNull("trouble", letter.trouble);
  AddTime(to, "given_up_at", letter.given_up_us);
}

OwedEvent Owed(const Subscription& subscription, const CommittedEvent& event,
               std::span<const BooksCut> restores) {
  const EventsForm form{
      {subscription.types, subscription.account}, Scopes::OfBits(subscription.may), restores};
  std::string json;
  AppendEvent(event, subscription.ledger, form, &json);
  Schedule::Event order{KeyOf(event), OrderedAccounts(subscription, event), json.size()};
  return {std::move(order), std::move(json), std::string(TypeOf(event, subscription.ledger, form.filter)),
          event.transaction.id};
}

}  // namespace paxledger
