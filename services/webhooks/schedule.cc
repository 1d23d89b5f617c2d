#include "services/webhooks/schedule.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/container/flat_hash_set.h"
#include "base/check.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kHourS = 3600;
constexpr std::array<int64_t, Schedule::kRefusalsMax - 1> kAgainAfterS = {
    5, 300, 1800, 2 * kHourS, 5 * kHourS, 10 * kHourS, 14 * kHourS, 20 * kHourS, 24 * kHourS};
constexpr size_t kOpenMax = 1000;
constexpr size_t kOpenBytesMax = 16 << 20;
constexpr size_t kMessageBytesMax = 1 << 20;
// A receiver that answers 500 to one event and takes all others has refused it. So many, since others fail by chance.
constexpr uint32_t kStrikesMax = 8;

}  // namespace

void DeliveryPosition::Rewind(int64_t from_us) {
  through = std::min(through, EventKey::EndOf(from_us - 1));
  std::erase_if(beside, [this](const Beside& one) { return one.key > through; });
}

/// Fills messages with events in their order. An event may follow one of its accounts within a message, never in another.
class Schedule::Packing {
 public:
  Packing(size_t messages_max, size_t events_max) : messages_max_(messages_max), events_max_(events_max) {}

  bool is_full() const { return messages_.size() == messages_max_ && !filling_; }
  void Block(const Open& open) { blocked_.insert(open.accounts.begin(), open.accounts.end()); }

  void Offer(EventKey key, const Open& open) {
    const bool alone = open.alone || open.refusals > 0;
    if (alone || bytes_ + open.bytes > kMessageBytesMax) Close();
    const bool waits =
        std::ranges::any_of(open.accounts, [this](uint32_t account) { return blocked_.contains(account); });
    if (waits || is_full()) {
      if (!open.skipped) Block(open);
      return;
    }
    if (!std::exchange(filling_, true)) messages_.emplace_back();
    messages_.back().events.push_back(key);
    bytes_ += open.bytes;
    if (!open.skipped) accounts_.insert(accounts_.end(), open.accounts.begin(), open.accounts.end());
    if (alone || messages_.back().events.size() == events_max_) Close();
  }
  std::vector<Message> Done() { return std::move(messages_); }

 private:
  void Close() {
    blocked_.insert(accounts_.begin(), accounts_.end());
    accounts_.clear();
    bytes_ = 0;
    filling_ = false;
  }

  const size_t messages_max_;
  const size_t events_max_;
  std::vector<Message> messages_;
  absl::flat_hash_set<uint32_t> blocked_;
  bool filling_ = false;            // the last message, which has...
  std::vector<uint32_t> accounts_;  // ...these...
  size_t bytes_ = 0;                // ...and so many
};

Schedule::Schedule(Rules rules, EventKey through, uint64_t seed)
    : rules_(rules), pace_(rules.faster), random_(seed), read_through_(through) {
  Check(rules_.max_events > 0 && rules_.faster > 0, "a message holds an event, and time goes on");
}

void Schedule::Insert(EventKey key, Open open) {
  const size_t bytes = open.bytes;
  if (open_.try_emplace(key, std::move(open)).second) open_bytes_ += bytes;
}

void Schedule::Remove(EventKey key) {
  const auto found = open_.find(key);
  Check(found != open_.end(), "what is received or buried was owed");
  open_bytes_ -= found->second.bytes;
  open_.erase(found);
}

void Schedule::Restore(Event event, const DeliveryPosition::Beside& beside) {
  Check(event.key <= read_through_, "what stands beside a position lies before it");
  Open open{std::move(event.accounts), event.bytes, beside.refusals, beside.due_us, beside.holds_until_us};
  Insert(event.key, std::move(open));
}

void Schedule::NoteDead(const Event& event) {
  for (uint32_t account : event.accounts) untold_[account].insert(event.key);
}

void Schedule::Revive(Event event) {
  // Else it will be read again anyway.
  if (event.key > read_through_) return;
  Open open{std::move(event.accounts), event.bytes, kRefusalsMax - 1};
  open.revived = true;
  Insert(event.key, std::move(open));
}

bool Schedule::Add(Event event) {
  if (event.key <= read_through_) return false;
  read_through_ = event.key;
  Insert(event.key, Open{std::move(event.accounts), event.bytes});
  return true;
}

void Schedule::ReadUntil(int64_t time_us) {
  read_through_ = std::max(read_through_, EventKey::EndOf(time_us));
}

bool Schedule::wants_more() const { return open_.size() < kOpenMax && open_bytes_ < kOpenBytesMax; }

void Schedule::Skip(EventKey key, Open& open) {
  open.skipped = true;
  for (uint32_t account : open.accounts) untold_[account].insert(key);
}

std::vector<EventKey> Schedule::SkippedBefore(const std::vector<EventKey>& events) const {
  std::set<EventKey> skipped;
  for (EventKey key : events) {
    for (uint32_t account : open_.at(key).accounts) {
      const auto untold = untold_.find(account);
      if (untold != untold_.end()) skipped.insert(untold->second.begin(), untold->second.lower_bound(key));
    }
  }
  // After a rewind a dead letter may be in the message itself.
  for (EventKey key : events) skipped.erase(key);
  return {skipped.begin(), skipped.end()};
}

std::vector<Schedule::Message> Schedule::Take(int64_t now_us, size_t most) {
  const size_t room = std::min(pace_.Room(now_us), most);
  if (room == 0) return {};
  const bool probe = pace_.is_probing();
  Packing packing(probe ? SIZE_MAX : room, probe ? 1 : rules_.max_events);
  for (auto& [key, open] : open_) {
    if (packing.is_full()) break;
    if (!open.skipped && open.refusals > 0 && (open.dying || now_us >= open.holds_until_us)) Skip(key, open);
    if (!open.under_way && !open.dying && now_us >= open.due_us) {
      packing.Offer(key, open);
    } else if (!open.skipped) {
      packing.Block(open);
    }
  }
  std::vector<Message> messages = packing.Done();
  if (probe && messages.size() > 1) {
    // In turn, so that one event which breaks the receiver does not pass for its outage.
    Message longest_ago = *std::ranges::min_element(
        messages, {}, [this](const Message& one) { return open_.at(one.events.front()).sent_us; });
    messages = {std::move(longest_ago)};
  }
  for (Message& message : messages) {
    message.skipped = SkippedBefore(message.events);
    message.epoch = pace_.Sent();
    for (EventKey key : message.events) {
      Open& open = open_.at(key);
      open.under_way = true;
      open.sent_us = now_us;
    }
  }
  return messages;
}

void Schedule::Receive(const Message& message) {
  ++received_;
  for (EventKey key : message.events) {
    for (uint32_t account : open_.at(key).accounts) {
      const auto untold = untold_.find(account);
      if (untold == untold_.end()) continue;
      std::erase_if(untold->second, [&](EventKey one) {
        return one == key || (one < key && std::ranges::binary_search(message.skipped, one));
      });
      if (untold->second.empty()) untold_.erase(untold);
    }
    Remove(key);
  }
}

void Schedule::Refuse(Open& open, int64_t now_us) {
  if (open.refusals == 0) open.holds_until_us = now_us + rules_.hold_for_us / rules_.faster;
  open.refusals = std::min(open.refusals + 1, kRefusalsMax);
  open.dying = open.refusals == kRefusalsMax;
  if (open.dying) return;
  const int64_t wait_us = kAgainAfterS[open.refusals - 1] * kSecondUs / rules_.faster;
  open.due_us = now_us + random_.Between(wait_us - wait_us / 5, wait_us + wait_us / 5);
}

void Schedule::OnAnswer(const Message& message, Answer answer, int64_t retry_after_us, int64_t now_us) {
  if (answer == Answer::kAway || answer == Answer::kFailed) {
    pace_.OnAway(message.epoch, retry_after_us, now_us);
  } else {
    pace_.OnAnswered(message.epoch, now_us);
  }
  if (answer == Answer::kReceived) return Receive(message);
  for (EventKey key : message.events) {
    Open& open = open_.at(key);
    open.under_way = false;
    bool refused = answer == Answer::kRefused;
    if (answer == Answer::kFailed && std::exchange(open.received_then, received_) != received_)
      refused = ++open.strikes >= kStrikesMax;
    if (refused && message.events.size() == 1) {
      Refuse(open, now_us);
    } else if (refused) {
      open.alone = true;
    }
  }
}

std::vector<EventKey> Schedule::Dying() const {
  std::vector<EventKey> dying;
  for (const auto& [key, open] : open_) {
    if (open.dying) dying.push_back(key);
  }
  return dying;
}

void Schedule::Buried(EventKey key) {
  Open& open = open_.at(key);
  Check(open.dying, "only what had its last try is buried");
  if (!open.skipped) Skip(key, open);
  Remove(key);
}

DeliveryPosition Schedule::position() const {
  DeliveryPosition position{read_through_};
  for (const auto& [key, open] : open_) {
    if (open.revived) continue;
    if (position.beside.size() == kBesideMax) {
      position.through = std::max(position.beside.back().key, EventKey::EndOf(key.at_us - 1));
      break;
    }
    position.beside.push_back({key, open.refusals, open.due_us, open.holds_until_us});
  }
  return position;
}

std::optional<int64_t> Schedule::oldest_us() const {
  for (const auto& [key, open] : open_) {
    if (!open.revived) return key.at_us;
  }
  return std::nullopt;
}

bool Schedule::is_troubled() const {
  return pace_.is_away() ||
         std::ranges::any_of(open_, [](const auto& one) { return one.second.refusals > 0; });
}

}  // namespace paxledger
