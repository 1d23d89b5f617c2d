#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/random.h"
#include "base/strong_id.h"
#include "replication/net/peer_codec.h"
#include "replication/net/transport.h"
#include "tests/sim/scheduler.h"

namespace paxledger::sim {

/// How the wide-area network behaves between any two data centres.
struct NetworkProfile {
  int64_t delay_us_min = 200;  // one way
  int64_t delay_us_max = 3'000;
  uint32_t tail_per_thousand = 10;  // frames that take up to `tail_us_max` longer
  int64_t tail_us_max = 30'000;
  uint32_t loss_per_million = 0;    // messages lost out of a frame (a full queue)
  uint32_t reset_per_million = 0;   // frames that take their connection with them
  int64_t idle_us_max = 2'000'000;  // silence after which a connection is given up
  int64_t reconnect_us_min = 20'000;
  int64_t reconnect_us_max = 300'000;
  /// Commands for this shard wait up to so long before they leave for its owner; 0: they do not.
  ShardId slow_shard{};
  int64_t slow_shard_us_max = 0;
  /// Frames to and from this node take `far_us` longer; 0: no node is far.
  uint32_t far_node = 0;
  int64_t far_us = 0;
};

class SimTransport;

/// The network between the nodes: a connection for each pair, which keeps order, and which breaks. A frame that meets a
/// cut link waits, as TCP's do, until the link is whole again or the connection is given up. What travels are the bytes of
/// the production codec, so that nothing reaches a peer but through the wire format.
/// Owns:    nothing; borrows the scheduler. Transports register themselves.
class SimNetwork {
 public:
  SimNetwork(Scheduler& scheduler, NetworkProfile profile, uint32_t nodes, uint64_t seed);

  // Hooks: two processes have greeted each other; a process was told that it is older than one that was seen (consensus.md
  // rule 1), or that its number was given up.
  std::function<void(uint32_t a, uint32_t b)> on_connected = [](uint32_t, uint32_t) {};
  std::function<void(uint32_t node)> on_rejected = [](uint32_t) {};
  std::function<void(uint32_t node)> on_gone = [](uint32_t) {};
  /// The cluster is at a level that the node's release does not know.
  std::function<void(uint32_t node)> on_too_old = [](uint32_t) {};

  /// A process begins to listen, or is gone. Peers notice a dead one after a moment, or only by its silence.
  void Join(SimTransport& transport);
  enum class Death : uint8_t { kReset, kSilent };
  void Leave(uint32_t node, Death death);
  /// The process does not run for a while; what is sent to it waits.
  void Pause(uint32_t node);

  /// Messages from `from` to `to` do not get through, in this direction only, until `Heal`.
  void Cut(uint32_t from, uint32_t to);
  void Heal(uint32_t from, uint32_t to);
  bool IsCut(uint32_t from, uint32_t to) const { return LinkOf(from, to).cut; }
  void HealAll();
  /// The connection between the two breaks; what was under way is lost.
  void Reset(uint32_t a, uint32_t b);
  /// `to` receives a message that `from` never sent, over the connection that they have. What no node says ends that, as it does
  /// with the real transport. False: they have none.
  bool MakeUp(uint32_t from, uint32_t to, const PeerMessage& message);
  /// A command with these bytes stands in such a message: it may have been chosen since.
  bool WasMadeUp(std::string_view command) const;
  /// From here on nothing is lost and no connection breaks by itself.
  void Calm();
  /// Of what is sent from now on.
  void set_profile(const NetworkProfile& profile) { profile_ = profile; }

  uint64_t frames() const { return frames_; }
  uint64_t messages() const { return messages_; }
  /// Those that were sent by the node or to it.
  uint64_t messages_of(uint32_t node) const { return messages_of_[node]; }
  uint64_t messages_lost() const { return lost_; }
  uint64_t bytes() const { return bytes_; }
  uint64_t resets() const { return resets_; }

 private:
  friend class SimTransport;
  struct Frame {
    std::string bytes;  // docs/formats.md#peer-frames
    size_t messages = 0;
    int64_t sent_us = 0;
    uint64_t epoch = 0;  // of the connection
    bool made_up = false;
    Incarnation process{};  // that sent it
  };
  struct Link {  // one way
    bool cut = false;
    int64_t last_arrival_us = 0;
    std::vector<Frame> stalled;
  };
  struct Connection {
    uint64_t epoch = 0;           // 0: never
    bool up[2] = {false, false};  // as the lower and the higher node see it
    bool dialling = false;
  };
  Link& LinkOf(uint32_t from, uint32_t to) { return links_[from * (nodes_ + 1) + to]; }
  const Link& LinkOf(uint32_t from, uint32_t to) const { return links_[from * (nodes_ + 1) + to]; }
  Connection& ConnectionOf(uint32_t a, uint32_t b);
  bool SeesUp(uint32_t node, uint32_t peer) const;
  void SendFrame(const SimTransport& sender, uint32_t to, std::vector<PeerMessage> messages);
  Frame Encode(const std::vector<PeerMessage>& messages, const FrameTimes& times);
  /// Into `frame_`. Only what is made up may break a rule.
  absl::Status Decode(const Frame& frame);
  void Carry(uint32_t from, uint32_t to, Frame frame);
  void Deliver(uint32_t from, uint32_t to, Frame frame);
  void Dial(uint32_t a, uint32_t b);
  void DialAgain(uint32_t a, uint32_t b);
  void Greet(uint32_t a, uint32_t b);
  /// One of them knows that the other's number was given up, and told it so.
  bool TellGone(const SimTransport& a, const SimTransport& b);
  /// They have no common level, and the older one was told so.
  bool TellTooOld(const SimTransport& a, const SimTransport& b);
  struct Hello {
    SimTransport* a;
    SimTransport* b;
    int answers = 0;
    SimTransport* refused = nullptr;
    Admission why = Admission::kAdmitted;
    bool over = false;
  };
  void GreetingDone(Hello& hello);
  /// What `from` says in its greeting, as `to` reads it.
  Greeting GreetingOf(const SimTransport& from, const SimTransport& to);
  /// `node` learns that its connection to `peer` is gone.
  void LoseSide(uint32_t node, uint32_t peer, uint64_t epoch);
  void GiveUpWhenSilent(uint32_t from, uint32_t to, uint64_t epoch);
  int64_t Delay();

  Scheduler& scheduler_;
  NetworkProfile profile_;
  uint32_t nodes_;
  Random random_;
  std::vector<SimTransport*> transports_;  // by node; null: nobody listens
  std::vector<Link> links_;
  std::vector<Connection> connections_;  // as `links_`, from the lower node to the higher
  std::vector<uint64_t> messages_of_;
  uint64_t frames_ = 0;
  uint64_t messages_ = 0;
  uint64_t lost_ = 0;
  std::vector<std::string> made_up_;  // forwarded commands
  uint64_t resets_ = 0;
  uint64_t bytes_ = 0;
  FrameWriter writer_;
  FrameReader reader_;
  PeerFrame frame_;  // that was decoded last
};

/// The transport of one incarnation of a node. Sends an empty frame every 200 ms, as the real one does, so that peers hear of
/// each other.
/// Owns:    the messages not yet flushed.
class SimTransport : public Transport {
 public:
  SimTransport(SimNetwork& network, SimExecutor& strand, Clock& clock)
      : network_(&network), strand_(strand), clock_(clock) {}

  /// A number that was given up: whoever greets under it is told so.
  std::function<bool(ReplicaId)> is_gone = [](ReplicaId) { return false; };
  /// That is in force, as far as the node knows.
  std::function<uint32_t()> level = [] { return uint32_t{1}; };
  /// See Lineage::asks.
  std::function<bool()> asks = [] { return false; };
  std::function<uint64_t()> written = [] { return uint64_t{0}; };
  /// See TlsTransportOptions::read_clock.
  std::function<ClockReading()> read_clock;

  /// Starts, for a listener that has recovered.
  void Listen(TransportListener& listener, Lineage lineage);
  /// The process is gone.
  void Leave(SimNetwork::Death death) { network_->Leave(strand_.node(), death); }
  /// Its machine finds itself in another world: all connections are lost, and those who are there are its peers.
  void MoveTo(SimNetwork& network);

  void Send(ReplicaId to, PeerMessage message) override;
  void Flush() override;
  bool IsUp(ReplicaId peer) const override { return network_->SeesUp(strand_.node(), peer.value); }
  void SetPeers(std::vector<PeerAddress> peers) override;

 private:
  friend class SimNetwork;
  void Beat();
  /// Whether it would greet `node`. All, until it was told who its peers are.
  bool Knows(ReplicaId node) const { return !peers_.has_value() || peers_->contains(node); }
  FrameTimes Times() const {
    FrameTimes times = read_clock != nullptr
                           ? FrameTimes::Of(read_clock())
                           : FrameTimes{.wall_us = clock_.WallMicros(), .sent_us = clock_.MonotonicMicros()};
    times.written = written();
    return times;
  }
  Levels levels() const { return {level(), lineage_.levels.max}; }
  ReplicaId id() const { return ReplicaId{static_cast<uint16_t>(strand_.node())}; }
  SimNetwork* network_;
  SimExecutor& strand_;
  Clock& clock_;
  TransportListener* listener_ = nullptr;
  Lineage lineage_;
  std::map<uint16_t, std::vector<PeerMessage>> queued_;
  std::optional<std::set<ReplicaId>> peers_;
  std::map<uint32_t, int64_t> sent_at_us_;  // by peer
};

}  // namespace paxledger::sim
