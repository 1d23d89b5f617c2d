#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "replication/net/peer_codec.h"

namespace paxledger {

/// Which side opened a connection.
enum class Dialler : uint8_t { kSelf, kPeer };
inline constexpr std::array kDiallers = {Dialler::kSelf, Dialler::kPeer};

/// The two connections between this node and one peer (ADR 0076). Messages leave on one of them, the *carrier*, for as long as it works.
/// The other is the *standby*: its heartbeats show that it could take over, but say nothing about the peer. Messages that arrive keep
/// their order. Both transports use this class. Pure: time is an input, in microseconds of the monotonic clock.
class PeerLink {
 public:
  /// A connection is given up if the other one has been heard this much later.
  static constexpr int64_t kLagMaxUs = 200'000;
  /// So is one whose frames arrive this much later than those of the other. Fetching what is missing is quicker than such a backlog.
  static constexpr int64_t kBacklogMaxUs = 4'000'000;

  struct Receipt {
    bool counts = false;             // the listener gets the frame
    std::optional<Dialler> stale{};  // the peer has left this connection, and the caller must close it
  };

  /// The handshake has ended. `level` is the highest format level that both releases know.
  void Open(Dialler connection, uint32_t level, int64_t now_us);
  /// True: it carried messages in either direction, so some may be lost.
  [[nodiscard]] bool Close(Dialler connection, int64_t now_us);
  /// Bytes have arrived.
  void Hear(Dialler connection, int64_t now_us) { At(connection).heard_us = now_us; }
  /// A whole frame has arrived after the handshake.
  Receipt Take(Dialler connection, const FrameTimes& times, int64_t now_us);
  /// Call it at each tick. Returns the connection that the caller must close, because it is silent or far behind, and the other is not.
  std::optional<Dialler> FindStalled();

  /// Adds the echo to a frame that leaves now.
  void Stamp(Dialler connection, FrameTimes* times) const;
  /// nullopt: no message can be sent.
  std::optional<Dialler> carrier() const { return carrier_; }
  /// A heartbeat is due at the first tick after the connection has been idle for so long.
  int64_t HeartbeatAfter(Dialler connection) const;
  int connections() const { return int{connections_[0].is_open} + int{connections_[1].is_open}; }

 private:
  struct Connection {
    bool is_open = false;
    bool is_usable = false;  // the peer has admitted this process on it
    int64_t heard_us = 0;
    int64_t sent_us = 0;  // of its last frame, on the peer's clock
    bool has_backlog = false;
  };
  Connection& At(Dialler connection) { return connections_[static_cast<size_t>(connection)]; }
  void ChooseCarrier();

  std::array<Connection, 2> connections_{};
  bool can_switch_ = false;  // false: each side sends only on the connection that it dialled
  std::optional<Dialler> carrier_;
  std::optional<Dialler> peers_carrier_;
  std::optional<Dialler> left_by_peer_;  // until it is closed
  std::optional<Dialler> lagging_;       // at the last tick
  int64_t echo_us_ = 0;                  // when the peer sent the last frame that counted, on its clock...
  int64_t echo_at_us_ = 0;               // ...and when that arrived
};

}  // namespace paxledger
