#pragma once

#include <cstddef>
#include <deque>
#include <utility>

#include "replication/core/envelope.h"
#include "replication/core/message.h"

namespace paxledger {

/// A command that waits for its turn. `bytes` is as `EncodeCommand` made it.
struct PendingCommand {
  SharedBytes bytes;
  Urgency urgency = Urgency::kNow;
  uint32_t hops = 0;
  int64_t expires_us =
      INT64_MAX;  // monotonic; from then on it goes into no new value (consensus.md rule 13a)
};

/// Commands in the order in which they are to leave: as they came, but for those of bulk work, which stand behind all others.
class CommandQueue {
 public:
  bool empty() const { return first_.empty() && bulk_.empty(); }
  size_t size() const { return first_.size() + bulk_.size(); }
  PendingCommand& front() { return first_.empty() ? bulk_.front() : first_.front(); }
  void pop_front() { (first_.empty() ? bulk_ : first_).pop_front(); }
  void push_back(PendingCommand command) { PartOf(command).push_back(std::move(command)); }
  void push_front(PendingCommand command) { PartOf(command).push_front(std::move(command)); }
  template <class F>
  void ForEach(F f) const {
    for (const PendingCommand& command : first_) f(command);
    for (const PendingCommand& command : bulk_) f(command);
  }

 private:
  std::deque<PendingCommand>& PartOf(const PendingCommand& command) {
    return command.urgency == Urgency::kBulk ? bulk_ : first_;
  }

  std::deque<PendingCommand> first_;
  std::deque<PendingCommand> bulk_;
};

}  // namespace paxledger
