#include "api/http/server/connection_list.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <iterator>
#include <vector>

#include "api/http/server/http_connection.h"
#include "api/http/wire/limits.h"
#include "api/http/wire/message.h"

namespace paxledger {
namespace {

constexpr size_t kLooksPerTick = 1024;
constexpr uint32_t kSilentMs = 5'000;  // before it, nobody is asked to leave: he may be about to send
constexpr int64_t kLeavesWithinUs = 2'500'000;  // or else he is at work, and keeps his place
constexpr int64_t kAskedAgainUs = 10'000'000;

/// Each connection needs a file descriptor, so the reserve is a part of `max`.
SharedLimit ConnectionCapacity(size_t max) { return {.limit = max - max / 16, .reserve = max / 16}; }

/// The part of all places that is kept free, so that a ledger's idle connections do not keep out its new ones.
size_t SparePlaces(size_t max) { return max / 32 + ConnectionCapacity(max).reserve; }

/// The reserve has room for the largest body.
SharedLimit BodyCapacity(size_t bytes) {
  return {.limit = bytes, .reserve = std::min(bytes, kStatementBytesMax)};
}

/// How long nothing went either way. The kernel knows, so that no request has to note it.
uint32_t SilenceMs(int socket) {
  tcp_info info{};
  socklen_t size = sizeof(info);
  if (::getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) != 0) return 0;
  return std::min(info.tcpi_last_data_recv, info.tcpi_last_data_sent);
}

}  // namespace

DoorRoom::DoorRoom(size_t connections_max, size_t body_bytes_max)
    : body_bytes(BodyCapacity(std::max(body_bytes_max, limits::kBodyBytesMax))) {
  LimitConnections(connections_max);
}

void DoorRoom::LimitConnections(size_t connections_max) {
  max = connections_max;
  connections.set_capacity(ConnectionCapacity(connections_max));
}

ConnectionList::Place ConnectionList::Add(HttpConnection& connection, int socket) {
  return entries_.insert(entries_.end(), Entry{.connection = &connection, .socket = socket});
}

void ConnectionList::Remove(Place place) {
  if (place->leaving) --room_.leaving;
  entries_.erase(place);
}

void ConnectionList::Tick(int64_t now_us) {
  const size_t looks = std::min(entries_.size(), kLooksPerTick);
  for (size_t i = 0; i < looks; ++i) {
    Entry& entry = entries_.front();
    entry.connection->Tick(now_us);
    Settle(entry, now_us);
    entries_.splice(entries_.end(), entries_, entries_.begin());
  }
  MakeRoom(looks, now_us);
}

void ConnectionList::Settle(Entry& entry, int64_t now_us) {
  if (!entry.leaving || now_us - entry.asked_us < kLeavesWithinUs) return;
  entry.leaving = false;
  --room_.leaving;
}

void ConnectionList::MakeRoom(size_t looked_at, int64_t now_us) {
  const size_t max = room_.max;
  const size_t most = max - SparePlaces(max);
  const size_t open = room_.open;
  const size_t leaving = room_.leaving;
  if (open <= most + leaving) return;
  struct Silent {
    uint32_t ms;
    Entry* entry;
  };
  std::vector<Silent> silent;
  auto from = std::prev(entries_.end(), static_cast<std::ptrdiff_t>(looked_at));
  for (; from != entries_.end(); ++from) {
    if (from->leaving || (from->asked_us != INT64_MIN && now_us - from->asked_us < kAskedAgainUs)) continue;
    const uint32_t ms = SilenceMs(from->socket);
    if (ms >= kSilentMs) silent.push_back({ms, &*from});
  }
  const size_t wanted = std::min(open - leaving - most, silent.size());
  std::partial_sort(silent.begin(), silent.begin() + static_cast<std::ptrdiff_t>(wanted), silent.end(),
                    [](const Silent& a, const Silent& b) { return a.ms > b.ms; });
  for (size_t i = 0; i < wanted; ++i) {
    Entry& entry = *silent[i].entry;
    entry.asked_us = now_us;
    entry.leaving = true;
    ++room_.leaving;
    entry.connection->Drain();  // which one that is at work does not hear
  }
}

void ConnectionList::DrainAll() {
  for (Entry& entry : entries_) entry.connection->Drain();
}

void ConnectionList::CutAll() {
  for (Entry& entry : entries_) entry.connection->Cut();
}

}  // namespace paxledger
