#include "replication/net/peer_link.h"

#include <utility>

#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kUnusedHeartbeatUs = 200'000;

Dialler Other(Dialler connection) { return connection == Dialler::kSelf ? Dialler::kPeer : Dialler::kSelf; }

}  // namespace

void PeerLink::Open(Dialler connection, uint32_t level, int64_t now_us) {
  can_switch_ = IsActive(Feature::kPeerLinks, level) && !Bug("link.sends_only_where_it_dialled");
  // The side that accepts responds first, so only the dialler knows now that both have admitted each other.
  At(connection) = {true, connection == Dialler::kSelf, now_us};
  ChooseCarrier();
}

bool PeerLink::Close(Dialler connection, int64_t now_us) {
  const bool carried = carrier_ == connection || peers_carrier_ == connection ||
                       std::exchange(left_by_peer_, std::nullopt) == connection;
  At(connection) = {};
  if (carrier_ == connection) carrier_.reset();
  if (peers_carrier_ == connection) peers_carrier_.reset();
  // A switch to a connection that is silent too would make the peer look as if it had come back.
  Connection& other = At(Other(connection));
  if (carried && can_switch_ && now_us - other.heard_us > kLagMaxUs) {
    other.is_usable = false;
    carrier_.reset();
  }
  if (connections() == 0) *this = {};
  ChooseCarrier();
  return carried;
}

// A change loses messages, so it never goes back by choice.
void PeerLink::ChooseCarrier() {
  for (const Dialler connection : kDiallers) {
    if (!carrier_.has_value() && At(connection).is_usable) carrier_ = connection;
  }
}

PeerLink::Receipt PeerLink::Take(Dialler connection, const FrameTimes& times, int64_t now_us) {
  if (can_switch_) At(connection).is_usable = true;
  ChooseCarrier();
  // Only a whole frame shows a backlog, so that a large one gets through even on a narrow link.
  At(connection).sent_us = times.sent_us;
  At(connection).has_backlog = At(Other(connection)).sent_us - times.sent_us > kBacklogMaxUs;
  // An older release does not mark its standby frames.
  if (times.is_standby || (!can_switch_ && connection == Dialler::kSelf))
    return {Bug("link.standby_is_a_sign_of_life")};
  if (times.sent_us < echo_us_ && peers_carrier_ != connection) return {false, connection};
  echo_us_ = times.sent_us;
  echo_at_us_ = now_us;
  const std::optional<Dialler> before = std::exchange(peers_carrier_, connection);
  if (before != Other(connection)) return {true};
  Mark("link.peer_switched");
  left_by_peer_ = before;
  return {true, before};
}

// It takes two ticks, because a process that was stalled can run its timer between the reads of the two connections.
std::optional<Dialler> PeerLink::FindStalled() {
  const std::optional<Dialler> before = std::exchange(lagging_, std::nullopt);
  if (!can_switch_ || connections() < 2) return std::nullopt;
  for (const Dialler connection : kDiallers) {
    if (At(connection).has_backlog || At(Other(connection)).heard_us - At(connection).heard_us > kLagMaxUs)
      lagging_ = connection;
  }
  if (!lagging_.has_value() || lagging_ != before) return std::nullopt;
  Mark("link.connection_stalled");
  return lagging_;
}

void PeerLink::Stamp(Dialler connection, FrameTimes* times) const {
  times->is_standby = carrier_ != connection;
  times->echo_us = echo_us_;
  times->held_us = echo_us_ == 0 ? 0 : times->sent_us - echo_at_us_;
}

int64_t PeerLink::HeartbeatAfter(Dialler connection) const {
  if (carrier_ == connection) return limits::kHeartbeatUs / 2;
  return can_switch_ ? limits::kHeartbeatUs : kUnusedHeartbeatUs;
}

}  // namespace paxledger
