#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/webhooks/schedule.h"
#include "txn/context/event_requests.h"

/// What the access rows say of webhooks. None of it is a secret.
/// Units:   microseconds of the wall clock; 0 is none.
/// Format:  docs/internals/formats.md#webhook-rows
namespace paxledger {

/// What was asked for. Written by requests; by its sender only to end it.
struct Subscription {
  enum class Status : uint8_t { kActive, kPaused, kEnded, kGone, kExpired };

  std::string ledger;
  std::string id;
  std::string url{};
  uint32_t types = 0;  // see EventFilter
  std::string account{};
  std::optional<bool> cross_ledger{};  // see EventFilter; nullopt: not said, which in a row means no
  std::vector<std::string> unordered{};
  uint32_t max_events = 1;
  uint32_t hold_for_s = 3600;
  Status status = Status::kActive;
  int64_t created_us = 0;  // tells it from one that had the id before
  int64_t start_us = 0;    // it is owed what is later
  uint32_t may = 0;        // the scopes that all had who chose its URL
  std::string door_key{};  // the id of the one that its secrets come from
  uint32_t generation = 1;
  int64_t rotated_us = 0;
  std::string rotation{};  // digest of the Idempotency-Key
  int64_t old_secret_until_us = 0;
  uint32_t replays = 0;
  int64_t replay_from_us = 0;          // of the last
  uint32_t nudges = 0;                 // grows so that the row changes, and its sender looks again
  uint32_t restores = 0;               // that the data had gone through when it was created
  int64_t gone_until_us = 0;           // kExpired
  std::vector<std::string> ledgers{};  // see EventFilter

  EventFilter filter() const { return {types, account, cross_ledger.value_or(false), ledgers}; }
  bool has_ended() const { return status != Status::kActive && status != Status::kPaused; }
  friend bool operator==(const Subscription&, const Subscription&) = default;
};

/// Who sends it, and how far that has come. Written by senders alone.
struct Lease {
  int64_t created_us = 0;  // of the subscription
  uint32_t node = 0;       // 0: nobody
  uint32_t left_by = 0;    // the node that gave it up
  uint64_t term = 0;       // grows with each sender
  int64_t taken_us = 0;
  uint64_t revision = 0;        // the version of the subscription's row that was acted on
  uint32_t replays = 0;         // likewise
  DeliveryPosition position{};  // its times of tries in whole seconds
  int64_t reached_us = 0;       // all up to here was delivered before a replay went back
  uint32_t dead_letters = 0;
  std::string trouble{};
  int64_t trouble_since_us = 0;
  uint32_t restores = 0;  // the receiver needs no notice of the first so many

  friend bool operator==(const Lease&, const Lease&) = default;
};

struct DeadLetter {
  enum class Status : uint8_t { kDead, kReplaying, kReceived };
  static constexpr size_t kAccountsMax = 300;

  EventKey key;
  Status status = Status::kDead;
  std::string type{};
  std::string transaction{};
  std::string trouble{};
  int64_t given_up_us = 0;
  std::vector<uint32_t> accounts{};  // see Schedule::Event; the first kAccountsMax
  std::string ledger{};              // of the event, if the webhook covers several

  friend bool operator==(const DeadLetter&, const DeadLetter&) = default;
};

std::string_view NameOf(Subscription::Status status);
std::string_view NameOf(DeadLetter::Status status);

std::string EncodeRow(const Subscription& subscription);
std::string EncodeRow(const Lease& lease);
std::string EncodeRow(const DeadLetter& letter);
/// nullopt: it is none.
std::optional<Subscription> DecodeSubscription(std::string_view json);
std::optional<Lease> DecodeLease(std::string_view json);
std::optional<DeadLetter> DecodeDeadLetter(std::string_view json);

/// As the row has it; one that nobody holds where that is empty, or of a subscription that had the id before.
Lease LeaseOf(const Subscription& subscription, const std::optional<Lease>& stored);
/// With the replay that was asked for since.
Lease WithReplay(const Subscription& subscription, Lease lease);

/// 32 hexadecimal digits, in the order of the keys.
std::string DeadLetterId(EventKey key);

}  // namespace paxledger
