#include "services/webhooks/sender_set.h"

#include <algorithm>

namespace paxledger {

void SenderSet::Add(const std::string& id, const Subscription& subscription,
                    std::shared_ptr<WebhookSender> sender) {
  Entry& entry = senders_[id];
  entry = {std::move(sender),
           subscription.ledgers.empty() ? std::vector{subscription.ledger} : subscription.ledgers};
  for (const std::string& pattern : entry.patterns) by_pattern_.emplace(pattern, id);
  // Through its alarm, so that thousands do not start at once. They come after the senders that have an event.
  alarms_.emplace(entry.alarm_us = INT64_MAX, id);
}

void SenderSet::Remove(const std::string& id) {
  const auto found = senders_.extract(id);
  if (found.empty()) return;
  const Entry& entry = found.mapped();
  entry.sender->Stop();
  for (const std::string& pattern : entry.patterns) by_pattern_.erase({pattern, id});
  alarms_.erase({entry.alarm_us, id});
  busy_.erase(id);
  dead_letters_ -= entry.dead_letters;
}

void SenderSet::File(const std::string& id, Entry& entry) {
  alarms_.erase({entry.alarm_us, id});
  const std::optional<int64_t> idle_until_us = entry.sender->IdleUntil();
  if (!idle_until_us.has_value()) {
    busy_.insert(id);
  } else if (!busy_.contains(id)) {
    alarms_.emplace(entry.alarm_us = *idle_until_us, id);
  }
}

bool SenderSet::Hear(const WebhookSender::Rows& rows) {
  const auto found = senders_.find(rows.id);
  if (found == senders_.end()) return false;
  found->second.sender->Hear(rows);
  File(rows.id, found->second);
  return true;
}

void SenderSet::NoteEvent(const std::string& pattern) {
  for (auto at = by_pattern_.lower_bound({pattern, ""}); at != by_pattern_.end() && at->first == pattern;
       ++at) {
    Entry& entry = senders_.at(at->second);
    entry.sender->NoteEvent();
    File(at->second, entry);
  }
}

void SenderSet::NoteEvents(const ChangesPage& changes) {
  for (const std::string& ledger : changes.ledgers) {
    NoteEvent(ledger);
    for (size_t size = 0; size <= ledger.size(); ++size) NoteEvent(ledger.substr(0, size) + '*');
  }
  if (changes.is_complete) return;
  for (auto& [id, entry] : senders_) {
    entry.sender->NoteEvent();
    if (entry.alarm_us != INT64_MAX) File(id, entry);
  }
}

void SenderSet::WakeAll() {
  for (const auto& [alarm_us, id] : std::exchange(alarms_, {})) busy_.insert(id);
}

std::vector<std::string> SenderSet::Turn(int64_t now_us) {
  constexpr size_t kWokenPerTurn = 64;
  for (size_t n = 0; n < kWokenPerTurn && !alarms_.empty(); ++n) {
    const auto alarm =
        alarms_.begin()->first <= now_us ? alarms_.begin() : alarms_.lower_bound({INT64_MAX, ""});
    if (alarm == alarms_.end()) break;
    busy_.insert(std::move(alarms_.extract(alarm).value().second));
  }
  std::vector<std::string> ended;
  oldest_us_ = INT64_MAX;
  for (const std::string& id : std::exchange(busy_, {})) {
    Entry& entry = senders_.at(id);
    WebhookSender& sender = *entry.sender;
    sender.Turn();
    dead_letters_ += sender.dead_letters() - std::exchange(entry.dead_letters, sender.dead_letters());
    oldest_us_ = std::min(oldest_us_, sender.oldest_us().value_or(INT64_MAX));
    sender.is_over() ? Remove(ended.emplace_back(id)) : File(id, entry);
  }
  return ended;
}

}  // namespace paxledger
