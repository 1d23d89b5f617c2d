#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <list>

#include "api/middleware/rate_limits/slots.h"

namespace paxledger {

class HttpConnection;

/// The connections and request bodies of the API server, over all its threads.
/// Threads: any.
struct DoorRoom {
  DoorRoom(size_t connections_max, size_t body_bytes_max);
  void LimitConnections(size_t connections_max);

  Slots connections{SharedLimit{}};  // those of `open` that have sent a request with a valid credential
  Slots body_bytes;
  std::atomic<size_t> max{0};
  std::atomic<size_t> open{0};
  std::atomic<size_t> leaving{0};  // of these, asked to leave a moment ago
};

/// The connections of one thread. Sees to their deadlines, some at a time, so that a turn stays short however many there are; and
/// keeps a little room at the API server: where that is nearly full, those that were silent the longest are asked to leave, as a server may
/// do with a persistent connection at any time (RFC 9112, section 9.5). So whoever only holds a place never keeps out a payer.
/// Borrows: the connections, which take themselves off the list before they end, and the room.
/// Threads: one.
class ConnectionList {
 public:
  explicit ConnectionList(DoorRoom& room) : room_(room) {}
  ConnectionList(const ConnectionList&) = delete;
  ConnectionList& operator=(const ConnectionList&) = delete;

  struct Entry {
    HttpConnection* connection;
    int socket;
    int64_t asked_us = INT64_MIN;  // to leave
    bool leaving = false;
  };
  using Place = std::list<Entry>::iterator;

  Place Add(HttpConnection& connection, int socket);
  void Remove(Place place);
  size_t size() const { return entries_.size(); }

  /// To be called every 50 ms or so.
  void Tick(int64_t now_us);
  void DrainAll();
  void CutAll();

 private:
  /// Of the `looked_at` last in the list.
  void MakeRoom(size_t looked_at, int64_t now_us);
  void Settle(Entry& entry, int64_t now_us);

  DoorRoom& room_;
  std::list<Entry> entries_;  // who was looked at last stands at the end
};

}  // namespace paxledger
