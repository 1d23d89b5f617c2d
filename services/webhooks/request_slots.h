#pragma once

#include <cstddef>
#include <map>
#include <string>

namespace paxledger {

/// Divides a node's outgoing requests among its webhooks, so that slow receivers cannot starve the others.
/// Every webhook can always have one request in flight. The busy ones share the rest equally, and one share stays free for the next.
/// Pure.
class RequestSlots {
 public:
  static constexpr size_t kSlots = 256;  // what Outbound accepts

  /// How many webhooks this node sends.
  void set_webhooks(size_t webhooks) { webhooks_ = webhooks; }

  /// How many more requests the webhook may start now.
  size_t Room(const std::string& webhook) const;
  void Take(const std::string& webhook);
  void Release(const std::string& webhook);

 private:
  size_t webhooks_ = 1;
  size_t taken_ = 0;
  std::map<std::string, size_t> busy_;  // requests in flight, never 0
};

}  // namespace paxledger
