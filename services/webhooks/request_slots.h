#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

namespace paxledger {

/// Divides a node's outgoing requests among its webhooks, so that slow receivers cannot starve the others.
/// One slot stays free for each idle webhook. If there are more webhooks than slots, half stay free for the first requests to receivers that
/// were quick last time. The busy webhooks share the rest equally, and one share stays free for the next.
/// Pure.
class RequestSlots {
 public:
  static constexpr size_t kSlots = 256;  // what Outbound accepts by default

  explicit RequestSlots(size_t slots = kSlots) : slots_(slots) {}

  /// How many webhooks this node sends.
  void set_webhooks(size_t webhooks) { webhooks_ = webhooks; }

  /// How many more requests the webhook may start now.
  enum class Receiver : uint8_t { kQuick, kSlow };
  size_t Room(const std::string& webhook, Receiver receiver = Receiver::kQuick) const;
  void Take(const std::string& webhook);
  void Release(const std::string& webhook);

 private:
  size_t slots_;
  size_t webhooks_ = 1;
  size_t taken_ = 0;
  std::map<std::string, size_t> busy_;  // requests in flight, never 0
};

}  // namespace paxledger
