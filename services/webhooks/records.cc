#include "services/webhooks/records.h"

#include <algorithm>
#include <array>
#include <concepts>
#include <limits>
#include <map>
#include <type_traits>
#include <utility>

#include "absl/strings/escaping.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr uint64_t kTimeUsMax = uint64_t{1} << 56;
constexpr std::array<std::string_view, 5> kStatuses = {"active", "paused", "ended", "gone", "expired"};
constexpr std::array<std::string_view, 3> kLetterStatuses = {"dead", "replaying", "received"};

constexpr const auto& NamesOf(Subscription::Status) { return kStatuses; }
constexpr const auto& NamesOf(DeadLetter::Status) { return kLetterStatuses; }

// What has many numbers stands in the canonical encoding, as base64: a row is small.

uint64_t ReadUpTo(ByteReader& in, uint64_t most) {
  const uint64_t number = in.Varint();
  if (number > most) in.Fail();
  return in.ok() ? number : 0;
}

void WriteKey(ByteWriter& out, EventKey key, int64_t before_us) {
  out.Varint(static_cast<uint64_t>(key.at_us - before_us));
  out.Varint(key.shard);
  out.Varint(key.batch);
  out.Varint(key.item);
}

EventKey ReadKey(ByteReader& in, int64_t before_us) {
  EventKey key;
  key.at_us = before_us + static_cast<int64_t>(ReadUpTo(in, kTimeUsMax - static_cast<uint64_t>(before_us)));
  key.shard = static_cast<uint32_t>(ReadUpTo(in, UINT32_MAX));
  key.batch = in.Varint();
  key.item = static_cast<uint32_t>(ReadUpTo(in, UINT32_MAX));
  return key;
}

void Pack(ByteWriter& out, EventKey key) { WriteKey(out, key, 0); }
void Unpack(ByteReader& in, EventKey* key) { *key = ReadKey(in, 0); }

void Pack(ByteWriter& out, const std::vector<uint32_t>& accounts) {
  for (uint32_t account : accounts) out.U32(account);
}
void Unpack(ByteReader& in, std::vector<uint32_t>* accounts) {
  while (in.ok() && in.remaining() > 0) accounts->push_back(in.U32());
}

void Pack(ByteWriter& out, const DeliveryPosition& position) {
  WriteKey(out, position.through, 0);
  int64_t before_us = 0;
  for (const DeliveryPosition::Beside& one : position.beside) {
    WriteKey(out, one.key, std::exchange(before_us, one.key.at_us));
    out.Varint(one.refusals);
    out.Varint(static_cast<uint64_t>(one.due_us / kSecondUs));
    out.Varint(static_cast<uint64_t>((one.holds_until_us + kSecondUs - 1) / kSecondUs));
  }
}
void Unpack(ByteReader& in, DeliveryPosition* position) {
  position->through = ReadKey(in, 0);
  EventKey before;
  while (in.ok() && in.remaining() > 0) {
    DeliveryPosition::Beside& one = position->beside.emplace_back();
    one.key = ReadKey(in, before.at_us);
    one.refusals = static_cast<uint32_t>(ReadUpTo(in, Schedule::kRefusalsMax));
    one.due_us = static_cast<int64_t>(ReadUpTo(in, kTimeUsMax / kSecondUs)) * kSecondUs;
    one.holds_until_us = static_cast<int64_t>(ReadUpTo(in, kTimeUsMax / kSecondUs)) * kSecondUs;
    if (one.key <= before || one.key > position->through) in.Fail();
    before = one.key;
  }
}

class RowWriter {
 public:
  explicit RowWriter(std::string* out) : to_(out) {}

  template <class Value>
  void operator()(std::string_view name, const Value& value) {
    if constexpr (std::same_as<Value, std::string>) {
      to_.Text(name, value);
    } else if constexpr (std::same_as<Value, std::vector<std::string>>) {
      to_.TextList(name, value);
    } else if constexpr (std::is_enum_v<Value>) {
      to_.Text(name, NameOf(value));
    } else if constexpr (std::integral<Value>) {
      to_.Number(name, value);
    } else {
      std::string bytes;
      ByteWriter out(&bytes);
      Pack(out, value);
      to_.Text(name, absl::WebSafeBase64Escape(bytes));
    }
  }

 private:
  JsonFields to_;
};

/// Members that it does not know are left alone.
class RowReader {
 public:
  explicit RowReader(std::string_view json) {
    ok_ = document_.Parse(json).ok() && document_.root().is_object();
    if (!ok_) return;
    const JsonValue root = document_.root();
    for (auto at = root.begin(); at != root.end(); ++at) {
      const std::string_view name = (*at).text();
      members_.emplace(name, *++at);
    }
  }

  template <class Value>
  void operator()(std::string_view name, Value& value) {
    const auto found = members_.find(name);
    ok_ = ok_ && found != members_.end() && Read(found->second, &value);
  }
  bool ok() const { return ok_; }
  bool Has(std::string_view name) const { return members_.contains(name); }

 private:
  template <class Value>
  static bool Read(JsonValue json, Value* value) {
    if constexpr (std::same_as<Value, std::string>) {
      *value = json.text();
      return json.is_string();
    } else if constexpr (std::same_as<Value, std::vector<std::string>>) {
      for (const JsonValue one : json) value->emplace_back(one.text());
      return json.is_array();
    } else if constexpr (std::is_enum_v<Value>) {
      const auto& names = NamesOf(Value{});
      const auto found = std::ranges::find(names, json.text());
      if (found != names.end()) *value = static_cast<Value>(found - names.begin());
      return found != names.end();
    } else if constexpr (std::integral<Value>) {
      const uint64_t number = ParseUint64(json.raw()).value_or(UINT64_MAX);
      *value = static_cast<Value>(number);
      return number <= std::min<uint64_t>(std::numeric_limits<Value>::max(), kTimeUsMax);
    } else {
      std::string bytes;
      if (!json.is_string() || !absl::WebSafeBase64Unescape(ToAbsl(json.text()), &bytes)) return false;
      ByteReader in(bytes);
      Unpack(in, value);
      return in.AtEnd();
    }
  }

  JsonDocument document_;
  std::map<std::string_view, JsonValue> members_;
  bool ok_ = false;
};

constexpr std::string_view kCrossLedger = "cross_ledger";  // only there if it is set, from level 7 on
constexpr std::string_view kRestores = "restores";         // only there if it is not 0
constexpr std::string_view kLedgers = "ledgers";           // only there if it is not empty, from level 13 on

void SubscriptionMembers(auto& member, auto& s) {
  member("ledger", s.ledger);
  member("id", s.id);
  member("url", s.url);
  member("types", s.types);
  member("account", s.account);
  member("unordered", s.unordered);
  member("max_events", s.max_events);
  member("hold_for_s", s.hold_for_s);
  member("status", s.status);
  member("created", s.created_us);
  member("start", s.start_us);
  member("may", s.may);
  member("door_key", s.door_key);
  member("generation", s.generation);
  member("rotated", s.rotated_us);
  member("rotation", s.rotation);
  member("overlap_until", s.old_secret_until_us);
  member("replays", s.replays);
  member("replay_from", s.replay_from_us);
  member("nudges", s.nudges);
  member("gone_until", s.gone_until_us);
}

void LeaseMembers(auto& member, auto& lease) {
  member("created", lease.created_us);
  member("node", lease.node);
  member("left_by", lease.left_by);
  member("term", lease.term);
  member("taken", lease.taken_us);
  member("revision", lease.revision);
  member("replays", lease.replays);
  member("position", lease.position);
  member("reached", lease.reached_us);
  member("dead", lease.dead_letters);
  member("trouble", lease.trouble);
  member("since", lease.trouble_since_us);
}

void LetterMembers(auto& member, auto& letter) {
  member("event", letter.key);
  member("status", letter.status);
  member("type", letter.type);
  member("transaction", letter.transaction);
  member("trouble", letter.trouble);
  member("given_up", letter.given_up_us);
  member("accounts", letter.accounts);
}

template <class Members>
std::string Encoded(Members members) {
  std::string json;
  {
    RowWriter writer(&json);
    members(writer);
  }
  return json;
}

}  // namespace

std::string_view NameOf(Subscription::Status status) { return kStatuses[static_cast<size_t>(status)]; }
std::string_view NameOf(DeadLetter::Status status) { return kLetterStatuses[static_cast<size_t>(status)]; }

std::string EncodeRow(const Subscription& subscription) {
  return Encoded([&](RowWriter& writer) {
    SubscriptionMembers(writer, subscription);
    if (subscription.cross_ledger.value_or(false)) writer(kCrossLedger, 1U);
    if (subscription.restores != 0) writer(kRestores, subscription.restores);
    if (!subscription.ledgers.empty()) writer(kLedgers, subscription.ledgers);
  });
}
std::string EncodeRow(const Lease& lease) {
  return Encoded([&](RowWriter& writer) {
    LeaseMembers(writer, lease);
    if (lease.restores != 0) writer(kRestores, lease.restores);
  });
}
std::string EncodeRow(const DeadLetter& letter) {
  return Encoded([&](RowWriter& writer) {
    LetterMembers(writer, letter);
    if (!letter.ledger.empty()) writer("ledger", letter.ledger);
  });
}

std::optional<Subscription> DecodeSubscription(std::string_view json) {
  RowReader reader(json);
  Subscription subscription;
  SubscriptionMembers(reader, subscription);
  if (reader.Has(kCrossLedger)) subscription.cross_ledger = true;
  if (reader.Has(kRestores)) reader(kRestores, subscription.restores);
  if (reader.Has(kLedgers)) reader(kLedgers, subscription.ledgers);
  if (!reader.ok() || subscription.types == 0 || subscription.max_events == 0) return std::nullopt;
  return subscription;
}

std::optional<Lease> DecodeLease(std::string_view json) {
  RowReader reader(json);
  Lease lease;
  LeaseMembers(reader, lease);
  if (reader.Has(kRestores)) reader(kRestores, lease.restores);
  if (!reader.ok()) return std::nullopt;
  return lease;
}

std::optional<DeadLetter> DecodeDeadLetter(std::string_view json) {
  RowReader reader(json);
  DeadLetter letter;
  LetterMembers(reader, letter);
  if (reader.Has("ledger")) reader("ledger", letter.ledger);
  if (!reader.ok()) return std::nullopt;
  return letter;
}

Lease LeaseOf(const Subscription& subscription, const std::optional<Lease>& stored) {
  if (stored.has_value() && stored->created_us == subscription.created_us) return *stored;
  Lease lease;
  lease.created_us = subscription.created_us;
  lease.restores = subscription.restores;
  lease.term = stored.has_value() ? stored->term : 0;
  lease.position.through = EventKey::EndOf(subscription.start_us);
  return lease;
}

Lease WithReplay(const Subscription& subscription, Lease lease) {
  if (lease.replays >= subscription.replays) return lease;
  lease.replays = subscription.replays;
  lease.reached_us = std::max(lease.reached_us, lease.position.delivered_until_us());
  lease.position.Rewind(subscription.replay_from_us);
  return lease;
}

std::string DeadLetterId(EventKey key) {
  std::string id;
  AppendHex(&id, static_cast<uint64_t>(key.at_us), 14);
  AppendHex(&id, key.shard, 3);
  AppendHex(&id, key.batch, 10);
  AppendHex(&id, key.item, 5);
  return id;
}

}  // namespace paxledger
