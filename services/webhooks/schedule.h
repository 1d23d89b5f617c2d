#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "base/random.h"
#include "services/webhooks/pace.h"

namespace paxledger {

/// Where an event stands among all: by its time, then by its place in the outboxes. The same in every data centre.
struct EventKey {
  int64_t at_us = 0;
  uint32_t shard = 0;
  uint64_t batch = 0;
  uint32_t item = 0;

  /// Behind all events of that time.
  static constexpr EventKey EndOf(int64_t time_us) { return {time_us, UINT32_MAX, 0, 0}; }
  /// The latest time of which it leaves no event out.
  int64_t whole_until_us() const { return shard == UINT32_MAX ? at_us : at_us - 1; }
  friend constexpr auto operator<=>(const EventKey&, const EventKey&) = default;
};

/// How far a webhook has come: each event up to `through` was received, is a dead letter, or stands beside it.
struct DeliveryPosition {
  struct Beside {
    EventKey key;
    uint32_t refusals = 0;
    int64_t due_us = 0;
    int64_t holds_until_us = 0;  // after a refusal
    friend bool operator==(const Beside&, const Beside&) = default;
  };
  EventKey through;
  std::vector<Beside> beside{};  // ascending

  /// No event up to here is owed.
  int64_t delivered_until_us() const {
    return beside.empty() ? through.whole_until_us() : beside.front().key.at_us - 1;
  }
  /// All events of that time and later are owed again.
  void Rewind(int64_t from_us);
  friend bool operator==(const DeliveryPosition&, const DeliveryPosition&) = default;
};

/// Which events of one webhook go out when (docs/guides/webhooks.md): an event waits for the earlier ones of its accounts, one that is refused is
/// tried again and holds them for a while. Each sender that keeps this order leaves the order of first arrivals whole, also beside another.
/// Pure: time is an input.
/// Units:   microseconds of the wall clock.
class Schedule {
 public:
  static constexpr size_t kBesideMax = 96;  // what a row holds
  static constexpr uint32_t kRefusalsMax = 10;

  struct Rules {
    size_t max_events = 1;  // of a message
    int64_t hold_for_us = 0;
    uint32_t faster = 1;  // see WebhookOptions
  };
  struct Event {
    EventKey key;
    std::vector<uint32_t> accounts;  // hashes of those that keep an order; each once
    size_t bytes = 0;
  };
  struct Message {
    std::vector<EventKey> events;   // ascending
    std::vector<EventKey> skipped;  // earlier ones of their accounts that were not received
    uint64_t epoch = 0;             // see Pace
  };
  enum class Answer : uint8_t {
    kReceived,
    kRefused,  // for what it holds
    kFailed,   // the receiver broke, or took too long: at this message, or at all
    kAway,     // it takes nothing now
  };

  Schedule(Rules rules, EventKey through, uint64_t seed);

  // What an earlier sender left, before the first `Take`.
  void Restore(Event event, const DeliveryPosition::Beside& beside);
  void NoteDead(const Event& event);
  /// A dead letter that is tried once more. It is in no position.
  void Revive(Event event);

  /// In their order; one that was passed before is left out. False then.
  bool Add(Event event);
  /// All events up to this time were added.
  void ReadUntil(int64_t time_us);
  EventKey read_through() const { return read_through_; }
  bool wants_more() const;
  size_t open_bytes() const { return open_bytes_; }

  /// What is to be sent now, in at most `most` messages. Each is answered once.
  std::vector<Message> Take(int64_t now_us, size_t most = SIZE_MAX);
  void OnAnswer(const Message& message, Answer answer, int64_t retry_after_us, int64_t now_us);
  /// Those that had their last try. Each stays in the position until it is `Buried`, once a dead letter is stored for it.
  std::vector<EventKey> Dying() const;
  void Buried(EventKey key);

  DeliveryPosition position() const;
  /// Of what is owed; nullopt: nothing is.
  std::optional<int64_t> oldest_us() const;
  /// The receiver is away, or has refused something that is owed.
  bool is_troubled() const;
  const Pace& pace() const { return pace_; }

 private:
  struct Open {
    std::vector<uint32_t> accounts;
    size_t bytes = 0;
    uint32_t refusals = 0;
    int64_t due_us = 0;
    int64_t holds_until_us = 0;
    uint32_t strikes = 0;        // times that it failed, with others received in between
    uint64_t received_then = 0;  // `received_` at the last of them
    int64_t sent_us = 0;
    bool under_way = false;
    bool alone = false;    // a message of several with it failed
    bool skipped = false;  // its accounts go on
    bool revived = false;
    bool dying = false;
  };
  class Packing;

  void Insert(EventKey key, Open open);
  void Remove(EventKey key);
  void Skip(EventKey key, Open& open);
  std::vector<EventKey> SkippedBefore(const std::vector<EventKey>& events) const;
  void Receive(const Message& message);
  void Refuse(Open& open, int64_t now_us);

  Rules rules_;
  Pace pace_;
  Random random_;
  EventKey read_through_;
  std::map<EventKey, Open> open_;
  size_t open_bytes_ = 0;
  uint64_t received_ = 0;  // messages
  std::map<uint32_t, std::set<EventKey>>
      untold_;  // by account: skipped, and no later event that named it was received
};

}  // namespace paxledger
