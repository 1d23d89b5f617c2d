#pragma once

#include <array>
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
#include "replication/net/peer_link.h"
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

/// The network between the nodes. Each node dials each other, and a connection keeps order, and breaks. A frame that meets a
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
  /// Nothing gets through, in either direction, on a connection that `dialler` opens to `target`. A firewall rule does that.
  void Block(uint32_t dialler, uint32_t target);
  void Unblock(uint32_t dialler, uint32_t target);
  /// Frames from `from` to `to` take `delay_us` longer, and each connection carries at most `bytes_per_second`. 0: as usual.
  void Degrade(uint32_t from, uint32_t to, int64_t delay_us, int64_t bytes_per_second);
  void HealAll();
  /// Both connections between the two break; what was under way is lost.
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
    uint64_t epoch = 0;  // of the connection
    bool made_up = false;
  };
  struct Link {  // one way
    bool cut = false;
    int64_t delay_us = 0;
    int64_t bytes_per_second = 0;
  };
  /// One node's end of a connection.
  struct End {
    bool is_open = false;
    Incarnation peer;             // the process at the other end
    int64_t last_arrival_us = 0;  // of what this end sends
    std::vector<Frame> stalled;
  };
  struct Connection {
    uint32_t dialler = 0;
    uint32_t target = 0;
    uint64_t epoch = 0;  // 0: never
    std::array<End, 2> ends;
    bool dialling = false;
    bool blocked = false;
    End& EndOf(uint32_t node) { return ends[node == dialler ? 0 : 1]; }
    uint32_t PeerOf(uint32_t node) const { return node == dialler ? target : dialler; }
    Dialler RoleAt(uint32_t node) const { return node == dialler ? Dialler::kSelf : Dialler::kPeer; }
    bool is_open() const { return ends[0].is_open && ends[1].is_open; }
  };
  Link& LinkOf(uint32_t from, uint32_t to) { return links_[from * (nodes_ + 1) + to]; }
  const Link& LinkOf(uint32_t from, uint32_t to) const { return links_[from * (nodes_ + 1) + to]; }
  Connection& DialledBy(uint32_t dialler, uint32_t target) {
    return connections_.at(dialler * (nodes_ + 1) + target);
  }
  Connection& ConnectionOf(uint32_t node, uint32_t peer, Dialler role) {
    return role == Dialler::kSelf ? DialledBy(node, peer) : DialledBy(peer, node);
  }
  std::array<Connection*, 2> Between(uint32_t a, uint32_t b) { return {&DialledBy(a, b), &DialledBy(b, a)}; }
  bool IsStuck(const Connection& connection, uint32_t from) const {
    return connection.blocked || LinkOf(from, connection.PeerOf(from)).cut;
  }
  void SendFrame(SimTransport& sender, uint32_t to, Dialler role, std::vector<PeerMessage> messages);
  Frame Encode(const std::vector<PeerMessage>& messages, const FrameTimes& times);
  /// Into `frame_`. Only what is made up may break a rule.
  absl::Status Decode(const Frame& frame);
  void Carry(Connection& connection, uint32_t from, Frame frame);
  void CarryStalled(Connection& connection, uint32_t from);
  void Deliver(Connection& connection, uint32_t from, Frame frame);
  void Dial(Connection& connection);
  void DialAgain(Connection& connection);
  void Greet(Connection& connection);
  /// One of them knows that the other's number was given up, and told it so.
  bool TellGone(const SimTransport& a, const SimTransport& b);
  /// They have no common level, and the older one was told so.
  bool TellTooOld(const SimTransport& a, const SimTransport& b);
  struct Hello {
    SimTransport* a;  // it dials
    SimTransport* b;
    int answers = 0;
    SimTransport* refused = nullptr;
    Admission why = Admission::kAdmitted;
    bool over = false;
  };
  void GreetingDone(Hello& hello);
  /// What `from` says in its greeting, as `to` reads it.
  Greeting GreetingOf(const SimTransport& from, const SimTransport& to);
  void Open(Connection& connection, SimTransport& at, const SimTransport& peer);
  /// `node` closes the connection, and its peer learns that a moment later.
  void Close(Connection& connection, uint32_t node);
  void CloseSoon(Connection& connection, uint32_t node);
  /// `node` learns that the connection is gone.
  void LoseEnd(Connection& connection, uint32_t node, uint64_t epoch);
  void GiveUpWhenSilent(Connection& connection, uint32_t from);
  int64_t Delay();
  /// After which a silent connection is given up.
  int64_t Patience() { return random_.Between(profile_.idle_us_max / 2, profile_.idle_us_max); }

  Scheduler& scheduler_;
  NetworkProfile profile_;
  uint32_t nodes_;
  Random random_;
  std::vector<SimTransport*> transports_;  // by node; null: nobody listens
  std::vector<Link> links_;
  std::vector<Connection> connections_;  // as `links_`, from the dialler to its target
  std::vector<uint64_t> messages_of_;
  uint64_t epochs_ = 0;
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

/// The transport of one incarnation of a node. It shares PeerLink with the real one, and sends the same heartbeats.
/// Owns:    the messages not yet flushed.
class SimTransport : public Transport {
 public:
  SimTransport(SimNetwork& network, SimExecutor& strand, Clock& clock)
      : network_(&network), strand_(strand), clock_(clock), links_(network.nodes_ + 1) {}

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
  bool IsUp(ReplicaId peer) const override { return peer.value < links_.size() && links_[peer.value].is_up; }
  void SetPeers(std::vector<PeerAddress> peers) override;

 private:
  friend class SimNetwork;
  /// What this process knows of a peer. It changes only on the strand.
  struct Peer {
    PeerLink link;
    Incarnation incarnation;
    bool is_up = false;
    std::array<uint64_t, 2> epochs{};  // by Dialler; 0: closed
    std::array<int64_t, 2> sent_at_us{};
  };
  void OnOpen(uint32_t peer, Dialler role, uint64_t epoch, const Lineage& process);
  void OnClose(uint32_t peer, Dialler role, uint64_t epoch);
  /// False: the frame is not for the listener.
  bool OnFrame(uint32_t peer, Dialler role, const FrameTimes& times);
  /// Closes a connection from here.
  void Abandon(uint32_t peer, Dialler role);
  void TellIfUp(uint32_t peer);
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
  std::vector<Peer> links_;  // by node
};

}  // namespace paxledger::sim
