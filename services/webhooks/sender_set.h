#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "services/webhooks/webhook_sender.h"

namespace paxledger {

/// The senders of a node, by the ids of their webhooks' rows. An idle one costs nothing until its ledger gets an event.
/// Threads: that of the senders.
class SenderSet {
 public:
  void Add(const std::string& id, const Subscription& subscription, std::shared_ptr<WebhookSender> sender);
  void Remove(const std::string& id);
  /// False: that webhook has no sender here.
  bool Hear(const WebhookSender::Rows& rows);
  void NoteEvents(const ChangesPage& changes);
  /// Gives each sender a turn soon.
  void WakeAll();

  /// Gives the busy senders their turns. Returns the ids of those that have ended, which it removes.
  std::vector<std::string> Turn(int64_t now_us);

  size_t size() const { return senders_.size(); }
  size_t dead_letters() const { return dead_letters_; }
  /// The time of the oldest event that is owed, as of the last turn.
  int64_t oldest_us() const { return oldest_us_; }

 private:
  struct Entry {
    std::shared_ptr<WebhookSender> sender;
    std::vector<std::string> patterns;  // of its ledgers
    int64_t alarm_us = 0;
    size_t dead_letters = 0;
  };

  /// Puts the sender among the busy ones, or sets its alarm.
  void File(const std::string& id, Entry& entry);
  void NoteEvent(const std::string& pattern);

  std::map<std::string, Entry> senders_;
  std::set<std::pair<std::string, std::string>> by_pattern_;
  std::set<std::string> busy_;
  std::set<std::pair<int64_t, std::string>> alarms_;
  size_t dead_letters_ = 0;
  int64_t oldest_us_ = INT64_MAX;
};

}  // namespace paxledger
