#include "services/webhooks/messages.h"

#include <algorithm>
#include <utility>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/json/json_time.h"
#include "ledger/encoding.h"
#include "services/runtime/event_id.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr size_t kIdBytes = 16;

std::string KeyBytes(const DoorKey& door_key, const Subscription& subscription, uint32_t generation) {
  return door_key.Derive(absl::StrCat("webhook ", subscription.ledger, " ", subscription.id, " ",
                                      subscription.created_us, " ", generation));
}

/// `contents` identifies what the body holds, and so the message.
OutboundRequest SignedRequest(const DoorKey& door_key, const Subscription& subscription, std::string body,
                              const std::string& contents, int64_t now_us) {
  OutboundRequest request;
  request.method = "POST";
  request.url = subscription.url;
  request.body = std::move(body);
  const std::string names = absl::StrCat(subscription.ledger, " ", subscription.id, " ", contents);
  const std::string id = "msg_" + ToHex(Sha256(names).view().substr(0, kIdBytes));
  const int64_t now_s = now_us / 1'000'000;
  std::string signatures =
      SignWebhook(KeyBytes(door_key, subscription, subscription.generation), id, now_s, request.body);
  if (now_us < subscription.old_secret_until_us)
    absl::StrAppend(
        &signatures, " ",
        SignWebhook(KeyBytes(door_key, subscription, subscription.generation - 1), id, now_s, request.body));
  request.headers =
      absl::StrCat("Content-Type: application/json\r\nwebhook-id: ", id, "\r\nwebhook-timestamp: ", now_s,
                   "\r\nwebhook-signature: ", signatures, "\r\n");
  return request;
}

/// For an event without accounts, what it is ordered by instead; otherwise empty. The name has a space, so no account has it.
std::string OrderedRecord(const Notice& notice) {
  if (notice.type == EventType::kPeriodClosed) return "closed periods";
  if (notice.type == EventType::kAnnotated) return "annotations " + notice.id;
  JsonDocument approval;
  if (!IsAboutApproval(notice.type) || !approval.ParseRecord(notice.record).ok()) return "";
  return absl::StrCat("approval ", ToAbsl(JsonMemberText(approval.root(), "id")));
}

}  // namespace

EventKey KeyOf(const CommittedEvent& event) {
  return {event.ordered_at.value, event.shard.value, event.at.batch.value, event.at.item};
}

std::string EventId(EventKey key, std::span<const BooksCut> restores) {
  return EventId(ShardId{key.shard}, {LogIndex{key.batch}, key.item}, restores);
}

std::vector<uint32_t> OrderedAccounts(const Subscription& subscription, const CommittedEvent& event) {
  std::vector<uint32_t> accounts;
  const auto add = [&](const LedgerKey& key) {
    const std::string_view ledger = ClientsName(key.ledger);
    if (ledger == (event.ledger.empty() ? subscription.ledger : event.ledger) &&
        std::ranges::count(subscription.unordered, key.id) > 0)
      return;
    accounts.push_back(static_cast<uint32_t>(PlacementHash64(absl::StrCat(ToAbsl(ledger), " ", key.id))));
  };
  for (const Transfer& transfer : event.transaction.transfers) {
    add(DebitKey(event.transaction, transfer));
    add(CreditKey(event.transaction, transfer));
  }
  for (const std::string* key : {&event.notice->debit_account, &event.notice->credit_account}) {
    if (!key->empty()) add(SplitLedgerKey(*key));
  }
  if (const std::string name = OrderedRecord(*event.notice); !name.empty()) {
    const std::string& ledger = event.ledger.empty() ? subscription.ledger : event.ledger;
    accounts.push_back(static_cast<uint32_t>(PlacementHash64(absl::StrCat(ledger, " ", name))));
  }
  std::ranges::sort(accounts);
  accounts.erase(std::unique(accounts.begin(), accounts.end()), accounts.end());
  return accounts;
}

std::string SecretOf(const DoorKey& door_key, const Subscription& subscription) {
  return "whsec_" + absl::Base64Escape(KeyBytes(door_key, subscription, subscription.generation));
}

std::string SignWebhook(std::string_view key, std::string_view id, int64_t timestamp_s,
                        std::string_view body) {
  return "v1," +
         absl::Base64Escape(HmacSha256(key, absl::StrCat(ToAbsl(id), ".", timestamp_s, ".", ToAbsl(body))));
}

OutboundRequest RequestOf(const DoorKey& door_key, const Subscription& subscription,
                          std::span<const OwedEvent* const> events, std::span<const EventKey> skipped,
                          int64_t now_us, std::span<const BooksCut> restores) {
  std::string body;
  JsonFields(&body)
      .Text("ledger", subscription.ledger)
      .Text("webhook", subscription.id)
      .List("data", events, [](const OwedEvent* event, std::string* out) { out->append(event->json); })
      .List("skipped", skipped,
            [restores](EventKey key, std::string* out) { AppendJsonString(out, EventId(key, restores)); });
  // With their times: books that were restored give the same places to other events.
  std::string contents;
  for (const OwedEvent* event : events) contents += DeadLetterId(event->order.key);
  return SignedRequest(door_key, subscription, std::move(body), contents, now_us);
}

OutboundRequest RestoreRequestOf(const DoorKey& door_key, const Subscription& subscription,
                                 const BooksCut& restore, int64_t now_us) {
  const std::string id = "restore" + EventIdSuffix(restore);
  std::string body;
  {
    JsonFields to(&body);
    to.Text("ledger", subscription.ledger)
        .Text("webhook", subscription.id)
        .Json("data", "[]")
        .Json("skipped", "[]");
    JsonFields event(to.Value("restore"));
    event.Text("id", id).Text("type", "books_restored").IdList("last_entries", restore.last);
    AddTime(event, "complete_until", restore.complete_until_us);
  }
  return SignedRequest(door_key, subscription, std::move(body), id, now_us);
}

Schedule::Answer MeaningOf(const OutboundAnswer& answer) {
  const int status = answer.status;
  if (status == 0)
    return answer.failure == OutboundFailure::kTimeout ? Schedule::Answer::kFailed : Schedule::Answer::kAway;
  if (status >= 200 && status < 300) return Schedule::Answer::kReceived;
  if (status == 408 || status == 410 || status == 429 || status == 503) return Schedule::Answer::kAway;
  return status >= 500 ? Schedule::Answer::kFailed : Schedule::Answer::kRefused;
}

std::string TroubleOf(const OutboundAnswer& answer) {
  return answer.status == 0 ? std::string(FailureName(answer.failure)) : std::to_string(answer.status);
}

}  // namespace paxledger
