// What a webhook sends when, what it stores, and how it signs.
#include <gtest/gtest.h>

#include <algorithm>
#include <list>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/escaping.h"
#include "api/v1/webhooks/webhook_requests.h"
#include "base/limits.h"
#include "base/random.h"
#include "services/webhooks/messages.h"
#include "services/webhooks/records.h"
#include "services/webhooks/request_slots.h"
#include "services/webhooks/schedule.h"

namespace paxledger {
namespace {

using Answer = Schedule::Answer;
using Message = Schedule::Message;
constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kHourUs = 3600 * kSecondUs;
constexpr int64_t kBeginUs = 1'800'000'000 * kSecondUs;

constexpr auto Key = [](int64_t at_us) { return EventKey{at_us, 0, 1, 0}; };

/// Senders that crash, sleep and take over from what is stored, and a receiver that fails, refuses, and loses its answers.
class World {
 public:
  explicit World(uint64_t seed) : random_(seed) {
    rules_ = {random_.Chance(1, 2) ? 1 : 1 + random_.Below(8), random_.Chance(1, 4) ? 0 : kHourUs, 1};
    const uint64_t accounts = 2 + random_.Below(30);
    int64_t at_us = 1;
    for (uint64_t n = 20 + random_.Below(250); n > 0; --n) {
      if (random_.Chance(1, seed % 5 == 0 ? 150 : 2)) ++at_us;  // many have one time
      const EventKey key{at_us, static_cast<uint32_t>(random_.Below(3)), n, 0};
      const std::set<uint32_t> its = {static_cast<uint32_t>(random_.Below(accounts)),
                                      static_cast<uint32_t>(random_.Below(accounts))};
      events_[key] = {key, {its.begin(), its.end()}, 100};
      if (random_.Chance(1, 40)) unreadable_.insert(key);
    }
    TakeOver();
  }

  void Run() {
    for (int step = 0; step < 1500 && !testing::Test::HasFailure(); ++step) Step(Weather::kBad);
    for (int step = 0; step < 100'000 && !IsDone() && !testing::Test::HasFailure(); ++step)
      Step(Weather::kCalm);
    EXPECT_TRUE(IsDone());
    for (const auto& [key, event] : events_) EXPECT_TRUE(arrived_.contains(key) || dead_.contains(key));
    for (EventKey key : unreadable_) EXPECT_TRUE(dead_.contains(key));
  }

  struct Seen {
    uint64_t doubles = 0;
    uint64_t overtaken = 0;  // events by later ones that named them
    uint64_t full = 0;       // positions with no room beside them
    uint64_t dead = 0;
  };
  Seen seen() const { return {seen_.doubles, seen_.overtaken, seen_.full, dead_.size()}; }

 private:
  enum class Weather : uint8_t { kBad, kCalm };
  struct Sender {
    Schedule schedule;
    uint64_t term = 0;
  };
  struct Request {
    Message message;
    uint64_t term = 0;
  };

  bool IsDone() const { return stored_.position.delivered_until_us() >= events_.rbegin()->first.at_us; }

  void TakeOver() {
    // The one before may sleep, and go on as if nothing had happened.
    if (senders_.size() == 2 || (!senders_.empty() && random_.Chance(1, 2))) senders_.pop_front();
    Schedule& schedule =
        senders_
            .emplace_back(Sender{Schedule(rules_, stored_.position.through, random_.Next()), ++stored_.term})
            .schedule;
    for (const DeliveryPosition::Beside& one : stored_.position.beside)
      schedule.Restore(events_.at(one.key), one);
    for (EventKey key : dead_) schedule.NoteDead(events_.at(key));
  }

  void Read(Schedule& schedule) {
    const int64_t after_us = schedule.read_through().whole_until_us();
    const int64_t until_us = after_us + 1 + static_cast<int64_t>(random_.Below(40));
    for (const auto& [key, event] : events_) {
      if (key.at_us > after_us && key.at_us <= until_us) schedule.Add(event);
    }
    schedule.ReadUntil(until_us);
  }

  void Store(Sender& sender) {
    for (EventKey key : sender.schedule.Dying()) {
      dead_.insert(key);
      if (random_.Chance(1, 10)) return;
      sender.schedule.Buried(key);
    }
    if (sender.term != stored_.term) return;
    Lease lease = stored_;
    lease.position = sender.schedule.position();
    EXPECT_GE(lease.position.through, stored_.position.through);
    stored_ = DecodeLease(EncodeRow(lease)).value_or(Lease());
    const DeliveryPosition& position = stored_.position;
    if (position.beside.size() == Schedule::kBesideMax) ++seen_.full;
    for (auto at = events_.begin(); at != events_.upper_bound(position.through); ++at) {
      const EventKey key = at->first;
      if (arrived_.contains(key) || dead_.contains(key)) continue;
      ASSERT_EQ(std::ranges::count(position.beside, key, &DeliveryPosition::Beside::key), 1)
          << "the position has passed an event";
    }
  }

  void Arrive(const Message& message) {
    for (EventKey key : message.events) {
      for (uint32_t account : events_.at(key).accounts) {
        for (EventKey skipped : message.skipped) told_.emplace(skipped, account);
        for (auto before = events_.begin(); before->first < key && !arrived_.contains(key); ++before) {
          if (arrived_.contains(before->first) || std::ranges::count(before->second.accounts, account) == 0)
            continue;
          ++seen_.overtaken;
          ASSERT_TRUE(told_.contains({before->first, account}))
              << "an event has overtaken one that nobody named";
          ASSERT_TRUE(failed_.contains(before->first)) << "an event was skipped that was never tried";
        }
      }
      if (!arrived_.insert(key).second) ++seen_.doubles;
    }
  }

  void Deliver(Weather weather) {
    const auto at = requests_.begin() + static_cast<std::ptrdiff_t>(random_.Below(requests_.size()));
    const Request request = std::move(*at);
    requests_.erase(at);
    const auto is_unreadable = [this](EventKey key) { return unreadable_.contains(key); };
    Answer answer =
        std::ranges::any_of(request.message.events, is_unreadable) ? Answer::kRefused : Answer::kReceived;
    const bool bad = weather == Weather::kBad;
    if (bad && random_.Chance(1, 5)) answer = static_cast<Answer>(1 + random_.Below(3));
    if (answer == Answer::kReceived) Arrive(request.message);
    if (bad && random_.Chance(1, 20)) answer = Answer::kFailed;  // its answer is lost
    if (answer != Answer::kReceived)
      failed_.insert(request.message.events.begin(), request.message.events.end());
    for (Sender& sender : senders_) {
      if (sender.term == request.term) sender.schedule.OnAnswer(request.message, answer, 0, now_us_);
    }
  }

  void Step(Weather weather) {
    Sender& sender = weather == Weather::kBad && random_.Chance(1, 5) ? senders_.front() : senders_.back();
    now_us_ +=
        random_.Between(0, random_.Chance(1, weather == Weather::kBad ? 100 : 4) ? 2 * kHourUs : kSecondUs);
    if (weather == Weather::kBad && random_.Chance(1, 100)) return TakeOver();
    if (random_.Chance(1, 8) && sender.schedule.wants_more()) Read(sender.schedule);
    if (random_.Chance(1, 10)) Store(sender);
    if (random_.Chance(1, 2)) {
      for (Message& message : sender.schedule.Take(now_us_)) {
        EXPECT_LE(message.events.size(), rules_.max_events);
        requests_.push_back({std::move(message), sender.term});
      }
      EXPECT_LE(std::ranges::count(requests_, sender.term, &Request::term), 16);
    }
    if (!requests_.empty()) Deliver(weather);
  }

  Random random_;
  int64_t now_us_ = kBeginUs;
  Schedule::Rules rules_;
  std::map<EventKey, Schedule::Event> events_;
  std::set<EventKey> unreadable_;
  std::list<Sender> senders_;
  std::vector<Request> requests_;
  Lease stored_{.position = {EventKey::EndOf(0)}};
  std::set<EventKey> dead_;
  std::set<EventKey> arrived_;
  std::set<EventKey> failed_;
  std::set<std::pair<EventKey, uint32_t>> told_;  // as skipped, on that account
  Seen seen_;
};

TEST(WebhookSchedule, LosesNothingAndKeepsTheOrderOfEachAccountWhileSendersCrash) {
  World::Seen all;
  for (uint64_t seed = 1; seed <= 100 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    World world(seed);
    world.Run();
    all.doubles += world.seen().doubles;
    all.overtaken += world.seen().overtaken;
    all.full += world.seen().full;
    all.dead += world.seen().dead;
  }
  for (uint64_t count : {all.doubles, all.overtaken, all.full, all.dead}) EXPECT_GT(count, 0u);
}

/// With `events` that have no account in common.
Schedule Unrelated(uint32_t events) {
  Schedule schedule({1, kHourUs, 1}, EventKey::EndOf(0), 1);
  for (uint32_t n = 1; n <= events; ++n) schedule.Add({Key(n), {n}});
  return schedule;
}

/// Looks each `step_us` until something is sent.
std::vector<Message> Next(Schedule& schedule, int64_t* now_us, int64_t step_us = kSecondUs / 10) {
  for (int step = 0; step < 200'000; ++step, *now_us += step_us) {
    if (std::vector<Message> messages = schedule.Take(*now_us); !messages.empty()) return messages;
  }
  return {};
}

TEST(WebhookSchedule, ProbesAReceiverThatIsAwayForADayAndSpeedsUpSlowly) {
  Schedule schedule = Unrelated(500);
  int64_t now_us = kBeginUs;
  const std::vector<Message> first = schedule.Take(now_us);
  ASSERT_EQ(first.size(), 16u);
  for (const Message& message : first) schedule.OnAnswer(message, Answer::kFailed, 0, now_us);
  std::vector<int64_t> pauses_s;
  while (now_us < kBeginUs + 24 * kHourUs) {
    const int64_t before_us = now_us;
    const std::vector<Message> probe = Next(schedule, &now_us, kSecondUs);
    ASSERT_EQ(probe.size(), 1u);
    pauses_s.push_back((now_us - before_us) / kSecondUs);
    schedule.OnAnswer(probe.front(), Answer::kFailed, 0, now_us);
  }
  pauses_s.resize(13);
  EXPECT_EQ(pauses_s, (std::vector<int64_t>{1, 1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300, 300}));
  EXPECT_TRUE(schedule.Dying().empty());
  const Message probe = Next(schedule, &now_us).at(0);
  schedule.OnAnswer(probe, Answer::kReceived, 0, now_us);
  EXPECT_EQ(schedule.Take(now_us).size(), 1u);
  EXPECT_EQ(schedule.Take(now_us + 5 * kSecondUs).size(), 7u);
  EXPECT_EQ(schedule.Take(now_us + 10 * kSecondUs).size(), 8u);
}

TEST(WebhookSchedule, WaitsAsLongAsTheReceiverSaysUpToAnHour) {
  for (const auto& [said_us, waited_us] :
       {std::pair(90 * kSecondUs, 90 * kSecondUs), std::pair(48 * kHourUs, kHourUs)}) {
    Schedule schedule = Unrelated(1);
    int64_t now_us = kBeginUs;
    schedule.OnAnswer(schedule.Take(now_us).at(0), Answer::kAway, said_us, now_us);
    ASSERT_EQ(Next(schedule, &now_us).size(), 1u);
    EXPECT_EQ(now_us - kBeginUs, waited_us);
  }
}

TEST(WebhookSchedule, ARefusedEventHoldsItsAccountsForAWhileAndIsNamedAfterwards) {
  Schedule schedule({1, kHourUs, 1}, EventKey::EndOf(0), 1);
  schedule.Add({Key(1), {1, 2}});
  schedule.Add({Key(2), {2, 3}});
  schedule.Add({Key(3), {2}});
  int64_t now_us = kBeginUs;
  std::map<int64_t, Message> received;
  uint32_t tries = 0;
  while (schedule.Dying().empty()) {
    const Message message = Next(schedule, &now_us, kSecondUs).at(0);
    const bool is_first = message.events.front() == Key(1);
    tries += is_first ? 1 : 0;
    if (!is_first) {
      EXPECT_EQ(now_us, kBeginUs + kHourUs);
      received[message.events.front().at_us] = message;
    }
    schedule.OnAnswer(message, is_first ? Answer::kRefused : Answer::kReceived, 0, now_us);
  }
  EXPECT_EQ(tries, 10u);
  EXPECT_GT(now_us - kBeginUs, 60 * kHourUs);
  EXPECT_EQ(received.at(2).skipped, std::vector{Key(1)});
  EXPECT_TRUE(received.at(3).skipped.empty());
  EXPECT_EQ(schedule.position().delivered_until_us(), 0);
  schedule.Buried(Key(1));
  EXPECT_TRUE(schedule.position().beside.empty());
}

TEST(WebhookSchedule, AnEventThatBreaksTheReceiverDoesNotPassForItsOutage) {
  Schedule schedule = Unrelated(400);
  int64_t now_us = kBeginUs;
  for (size_t received = 0; received < 399;) {
    for (const Message& message : Next(schedule, &now_us)) {
      const bool breaks = message.events.front() == Key(1);
      received += breaks ? 0 : 1;
      schedule.OnAnswer(message, breaks ? Answer::kFailed : Answer::kReceived, 0, now_us);
    }
    ASSERT_LT(now_us, kBeginUs + 60 * kSecondUs);
  }
  EXPECT_GT(schedule.position().beside.at(0).refusals, 0u);
}

TEST(WebhookRecords, TheFullestRowsFit) {
  Lease lease{kBeginUs, 65'535,     65'535,           UINT32_MAX,
              kBeginUs, UINT32_MAX, UINT32_MAX,       {EventKey::EndOf(kBeginUs)},
              kBeginUs, 10'000,     "other_door_key", kBeginUs};
  for (size_t n = Schedule::kBesideMax; n > 0; --n) {
    const EventKey key{kBeginUs - static_cast<int64_t>(n) * 1000 * kHourUs, 1023, uint64_t{1} << 40, 100'000};
    lease.position.beside.push_back({key, Schedule::kRefusalsMax, kBeginUs, kBeginUs});
  }
  EXPECT_LE(EncodeRow(lease).size(), limits::kMetadataBytesMax);
  EXPECT_EQ(DecodeLease(EncodeRow(lease)), lease);
  const std::string id(limits::kIdBytesMax, 'x');
  Subscription subscription{id,  id,     std::string(1024, '"'), 2047, id, true, std::vector(16, id),
                            256, 259'200};
  subscription.created_us = subscription.start_us = subscription.rotated_us = subscription.replay_from_us =
      kBeginUs;
  subscription.old_secret_until_us = subscription.gone_until_us = kBeginUs;
  subscription.door_key = subscription.rotation = std::string(24, 'a');
  EXPECT_LE(EncodeRow(subscription).size(), limits::kMetadataBytesMax);
  EXPECT_EQ(DecodeSubscription(EncodeRow(subscription)), subscription);
  const DeadLetter letter{Key(kBeginUs),
                          DeadLetter::Status::kReplaying,
                          "payment",
                          id,
                          "400",
                          kBeginUs,
                          std::vector(DeadLetter::kAccountsMax, UINT32_MAX)};
  EXPECT_LE(EncodeRow(letter).size(), limits::kMetadataBytesMax);
  EXPECT_EQ(DecodeDeadLetter(EncodeRow(letter)), letter);
}

TEST(WebhookRecords, AReplayGoesBackOnceAndNeverAhead) {
  Subscription subscription{"main", "shop"};
  Lease lease = LeaseOf(subscription, std::nullopt);
  lease.position = {EventKey::EndOf(100), {{Key(10)}, {Key(60)}}};
  subscription.replays = 1;
  subscription.replay_from_us = 50;
  lease = WithReplay(subscription, lease);
  EXPECT_EQ(lease.position, (DeliveryPosition{EventKey::EndOf(49), {{Key(10)}}}));
  EXPECT_EQ(lease.reached_us, 9);
  lease.position.through = EventKey::EndOf(70);
  EXPECT_EQ(WithReplay(subscription, lease), lease);
  subscription.replays = 2;
  subscription.replay_from_us = 90;
  EXPECT_EQ(WithReplay(subscription, lease).position, lease.position);
}

// The example of the Standard Webhooks libraries.
TEST(WebhookMessages, AreSignedAsTheStandardSays) {
  std::string key;
  ASSERT_TRUE(absl::Base64Unescape("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", &key));
  EXPECT_EQ(SignWebhook(key, "msg_p5jXN8AQM9LWM0D4loKWxJek", 1'614'265'330, R"({"test": 2432232314})"),
            "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=");
}

TEST(WebhookRequests, NameWhatIsWrong) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {R"([])", ""},
      {R"({"url":"https://a.example/"})", "/id"},
      {R"({"id":"a"})", "/url"},
      {R"({"id":"a","url":"https://a.example/ b"})", "/url"},
      {R"({"id":"a","url":"u","types":[]})", "/types"},
      {R"({"id":"a","url":"u","types":["payment","rain"]})", "/types"},
      {R"({"id":"a","url":"u","unordered":"fees"})", "/unordered"},
      {R"({"id":"a","url":"u","max_events":0})", "/max_events"},
      {R"({"id":"a","url":"u","hold_for_seconds":-1})", "/hold_for_seconds"},
      {R"({"id":"a","url":"u","secret":"mine"})", "/secret"},
  };
  for (const auto& [text, pointer] : cases) {
    JsonDocument body;
    ASSERT_TRUE(body.Parse(text).ok());
    std::vector<FieldError> errors;
    ReadNewWebhook(body.root(), &errors);
    ASSERT_EQ(errors.size(), 1u) << text;
    EXPECT_EQ(errors.front().name, pointer);
  }
}

TEST(RequestSlots, SlowReceiversLeaveRoomForEveryOtherWebhook) {
  for (const size_t webhooks : {17U, 40U, 200U, 256U}) {
    RequestSlots slots;
    slots.set_webhooks(webhooks);
    size_t in_flight = 0;
    for (size_t n = 0; n < webhooks; ++n) {
      const std::string hanging = std::to_string(n);
      const size_t room = std::min(slots.Room(hanging), Pace::kUnderWayMax);
      ASSERT_GE(room, 1U) << n << " of " << webhooks;
      for (size_t i = 0; i < room; ++i) slots.Take(hanging);
      in_flight += room;
    }
    EXPECT_LE(in_flight, RequestSlots::kSlots);
  }
}

TEST(RequestSlots, IdleWebhooksDoNotSlowABusyOne) {
  RequestSlots slots;
  slots.set_webhooks(100);
  slots.Take("busy");
  slots.Release("busy");
  EXPECT_GE(slots.Room("busy"), Pace::kUnderWayMax);
}

TEST(EventIds, NameTheRestoreAfterWhichTheEventWasWritten) {
  const auto restore = [](uint64_t last, uint32_t tag) { return BooksCut{1, 0, {LogIndex{last}}, tag}; };
  const auto id = [](uint64_t entry, const std::vector<BooksCut>& restores) {
    return EventId(EventKey{1, 0, entry, 2}, restores);
  };
  EXPECT_EQ(id(10, {restore(10, 0xA)}), "0-10-2");
  EXPECT_EQ(id(11, {restore(10, 0xA)}), "0-11-2-r0000000a");
  EXPECT_EQ(id(11, {restore(10, 0xA), restore(20, 0xB)}), "0-11-2-r0000000a");
  EXPECT_EQ(id(21, {restore(10, 0xA), restore(20, 0xB)}), "0-21-2-r0000000b");
  EXPECT_EQ(id(11, {restore(10, 0xA), restore(5, 0xB)}),
            "0-11-2-r0000000b");                                    // restored to before the first restore
  EXPECT_EQ(id(11, {restore(10, 0), restore(20, 0xB)}), "0-11-2");  // an earlier release did the first
}

}  // namespace
}  // namespace paxledger
