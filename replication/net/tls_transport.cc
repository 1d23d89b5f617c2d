#include "replication/net/tls_transport.h"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/v6_only.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <cstring>
#include <utility>
#include <variant>

#include "base/host_port.h"
#include "base/metrics/turn_meter.h"
#include "replication/core/limits.h"
#include "replication/net/message_rules.h"
#include "replication/net/tls_transport_state.h"

namespace paxledger {

using namespace tls_internal;

namespace {

constexpr int64_t kTickMicros = limits::kHeartbeatUs / 2;
constexpr int64_t kLateTickMicros = 500'000;
constexpr int64_t kGuestHeartbeatMicros = 200'000;
constexpr int64_t kSilenceMaxMicros = 1'000'000;
constexpr int64_t kGuestSilenceMaxMicros = 30'000'000;
constexpr size_t kGreetingBytesMax = 2048 + Lineage::kBeforeMax * sizeof(uint64_t);
constexpr size_t kGuestBytesMax = size_t{256} << 10;
constexpr size_t kGuestAnswersBytesMax = size_t{1} << 20;  // that it has not read yet
// A frame with a part of rows fits: a buffer that is made anew for each of them costs more than its reading.
constexpr size_t kReadBufferKeptBytes = 2 * limits::kRowsPartBytes;
// A frame is ended here, so that its receiver need not wait for all of a long burst.
constexpr size_t kFrameBytesTypical = size_t{8} << 20;

size_t FrameBytesMax(const Connection& connection) {
  if (!connection.greeted) return kGreetingBytesMax;
  return connection.guest.has_value() ? kGuestBytesMax : limits::kFrameBytesMax;
}

}  // namespace

absl::Status TlsTransport::State::ReadCertificates() {
  absl::StatusOr<TlsContext> tls =
      MakePeerTlsContext(options_.files, PeerCertificateName(options_.name, options_.cluster_id));
  if (!tls.ok()) return tls.status();
  tls_.emplace(tls->release());
  return absl::OkStatus();
}

absl::Status TlsTransport::State::Listen() {
  if (absl::Status read = ReadCertificates(); !read.ok()) return read;
  ErrorCode error;
  asio::ip::address address =
      asio::ip::make_address(std::string(WithoutBrackets(options_.listen_host)), error);
  if (error) {
    return absl::InvalidArgumentError(absl::StrCat("cannot listen for peers on '", options_.listen_host,
                                                   "': not an IP address. If the genesis file has a host "
                                                   "name, set peers.listen to an IP address and port"));
  }
  tcp::endpoint endpoint(address, options_.listen_port);
  acceptor_.open(endpoint.protocol(), error);
  // `::` is every address of the machine, those of IPv4 too, whatever its default is.
  if (!error && address.is_v6() && address.is_unspecified()) {
    acceptor_.set_option(asio::ip::v6_only(false), error);
  }
  if (!error) acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor_.bind(endpoint, error);
  if (!error) acceptor_.listen(asio::socket_base::max_listen_connections, error);
  if (error) {
    HostPort where{address.to_string(), options_.listen_port};
    return absl::UnavailableError(
        absl::StrCat("cannot listen for peers on ", where.Format(), ": ", error.message()));
  }
  return absl::OkStatus();
}

void TlsTransport::State::Start(Lineage self, TransportListener& listener) {
  Check(acceptor_.is_open() && listener_ == nullptr && !stopped_, "a transport listens, then starts once");
  lineage_ = std::move(self);
  listener_ = &listener;
  asio::co_spawn(context_, AcceptLoop(shared_from_this()), asio::detached);
  asio::co_spawn(context_, TickLoop(shared_from_this()), asio::detached);
  for (auto& [replica, peer] : peers_) {
    asio::co_spawn(context_, DialLoop(shared_from_this(), peer), asio::detached);
  }
}

void TlsTransport::State::Stop() {
  if (std::exchange(stopped_, true)) return;
  ErrorCode ignored;
  acceptor_.close(ignored);
  ticker_.cancel();
  for (const ConnectionPtr& connection : accepted_) Close(*connection, "stopped");
  for (auto& [replica, peer] : peers_) {
    peer->retry.cancel();
    if (peer->dialled != nullptr) Close(*peer->dialled, "stopped");
  }
}

void TlsTransport::State::SetPeers(const std::vector<PeerAddress>& wanted) {
  auto is_wanted = [&](ReplicaId replica) {
    return std::any_of(wanted.begin(), wanted.end(),
                       [&](const PeerAddress& address) { return address.replica == replica; });
  };
  std::vector<PeerPtr> leavers;
  for (auto& [replica, peer] : peers_) {
    if (!is_wanted(replica)) leavers.push_back(peer);
  }
  for (const PeerPtr& peer : leavers) {
    peer->removed = true;
    peer->retry.cancel();
    for (const ConnectionPtr& connection : {peer->dialled, peer->accepted}) {
      if (connection != nullptr) Close(*connection, "the node is no longer a peer");
    }
    peers_.erase(peer->address.replica);
  }
  for (const PeerAddress& address : wanted) {
    auto known = peers_.find(address.replica);
    if (known == peers_.end()) {
      AddPeer(address);
    } else if (known->second->address != address) {
      known->second->address = address;
      if (known->second->dialled != nullptr) Close(*known->second->dialled, "the node's address changed");
    }
  }
}

void TlsTransport::State::AddPeer(const PeerAddress& address) {
  Check(address.replica != options_.self, "a node is not its own peer");
  auto peer = std::make_shared<Peer>(address, context_, metrics_);
  peers_.emplace(address.replica, peer);
  if (listener_ == nullptr || stopped_) return;
  // What it was as a guest it is no more: its next greeting is that of a peer.
  std::vector<ConnectionPtr> accepted = accepted_;
  for (const ConnectionPtr& connection : accepted) {
    if (connection->guest.has_value() && connection->peer == address.replica)
      Close(*connection, "the node has become a peer");
  }
  asio::co_spawn(context_, DialLoop(shared_from_this(), std::move(peer)), asio::detached);
}

void TlsTransport::State::Send(ReplicaId to, const PeerMessage& message) {
  auto it = peers_.find(to);
  if (it == peers_.end() || it->second->carrier == nullptr) {
    messages_dropped_.Add();
    return;
  }
  Connection& connection = *it->second->carrier;
  if (connection.frames.bytes() + connection.writing.size() > limits::kPeerQueueBytesMax) {
    messages_dropped_.Add();
    return;
  }
  if (connection.frames.building_bytes() > kFrameBytesTypical)
    connection.frames.EndFrame(TimesFor(connection));
  bool fits = connection.frames.Add(message);
  if (!fits && connection.frames.building()) {
    connection.frames.EndFrame(TimesFor(connection));
    fits = connection.frames.Add(message);
  }
  if (fits) {
    messages_sent_.Add();
  } else {
    messages_dropped_.Add();
    Log(LogLevel::kError, "transport", "a message to a node is too large to be sent and was dropped")
        .With("peer", to.value);
  }
}

void TlsTransport::State::Flush() {
  for (auto& [replica, peer] : peers_) {
    const ConnectionPtr& carrier = peer->carrier;
    if (carrier == nullptr) continue;
    if (carrier->frames.building()) carrier->frames.EndFrame(TimesFor(*carrier));
    StartWrite(carrier);
  }
}

FrameTimes TlsTransport::State::TimesFor(const Connection& connection) const {
  FrameTimes times = options_.read_clock != nullptr
                         ? FrameTimes::Of(options_.read_clock())
                         : FrameTimes{.wall_us = clock_.WallMicros(), .sent_us = clock_.MonotonicMicros()};
  if (options_.written != nullptr) times.written = options_.written();
  if (connection.role.has_value()) peers_.at(connection.peer)->link.Stamp(*connection.role, &times);
  return times;
}

void TlsTransport::State::TakeTimes(const Connection& connection, const FrameTimes& times) {
  if (!connection.role.has_value()) return;
  const PeerPtr peer = peers_.at(connection.peer);
  const int64_t now_us = clock_.MonotonicMicros();
  const PeerLink::Receipt receipt = peer->link.Take(*connection.role, times, now_us);
  if (receipt.stale.has_value())
    Close(*peer->connection(*receipt.stale), "the node uses its other connection");
  TellIfUp(*peer);
  if (!receipt.counts || Over(connection)) return;
  listener_->OnPeerClock(connection.peer, times.ClocksOf(connection.incarnation));
  if (times.echo_us != 0) {
    const int64_t round_trip_us = now_us - times.echo_us - times.held_us;
    if (round_trip_us > 0) peer->round_trip_us.Set(round_trip_us);
    listener_->OnRoundTrip(connection.peer, round_trip_us, times.held_us);
  }
  // Frames of an older release can arrive before the listener is told that it is up.
  if (peer->carrier != nullptr && times.written != 0) listener_->OnPeerWrite(connection.peer, times.written);
}

void TlsTransport::State::TellIfUp(Peer& peer) {
  const std::optional<Dialler> carrier = peer.link.carrier();
  if (peer.carrier != nullptr || !carrier.has_value() || peer.removed || stopped_) return;
  peer.carrier = peer.connection(*carrier);
  peer.gauge.Set(1);
  Log(LogLevel::kInfo, "transport", "connected to a node")
      .With("peer", peer.address.replica.value)
      .With("incarnation", peer.carrier->incarnation.value);
  listener_->OnPeerUp(peer.address.replica, peer.carrier->incarnation);
}

void TlsTransport::State::StartWrite(const ConnectionPtr& connection) {
  Connection& c = *connection;
  if (c.write_under_way || c.closed || c.frames.bytes() == 0 || c.frames.building()) return;
  c.frames.Exchange(&c.writing);
  c.write_under_way = true;
  c.sent_us = clock_.MonotonicMicros();
  auto written = [self = shared_from_this(), connection](const ErrorCode& error, size_t bytes) {
    connection->write_under_way = false;
    self->bytes_sent_.Add(bytes);
    self->frames_sent_.Add();
    if (error) {
      self->Close(*connection, error.message());
      return;
    }
    connection->writing.clear();
    // While much is sent the memory is wanted again at once.
    const size_t capacity = connection->writing.capacity();
    if (capacity > kFrameBytesTypical && bytes < capacity / 4) connection->writing.shrink_to_fit();
    self->StartWrite(connection);  // what was queued meanwhile leaves as one piece
  };
  asio::async_write(c.stream, asio::buffer(c.writing), std::move(written));
}

void TlsTransport::State::Close(Connection& connection, std::string why) {
  if (std::exchange(connection.closed, true)) return;
  connection.problem = std::move(why);
  ErrorCode ignored;
  connection.stream.next_layer().close(ignored);
  const std::optional<Dialler> role = std::exchange(connection.role, std::nullopt);
  if (!role.has_value()) return;
  const PeerPtr peer = peers_.at(connection.peer);
  const bool carried = peer->link.Close(*role, clock_.MonotonicMicros());
  peer->connections.Set(peer->link.connections());
  if (!carried || peer->carrier == nullptr) return;
  const ConnectionPtr carrier = std::move(peer->carrier);  // it may be `connection`
  peer->gauge.Set(0);
  if (stopped_) return;
  Log(LogLevel::kInfo, "transport", "connection to a node lost")
      .With("peer", connection.peer.value)
      .With("why", connection.problem);
  listener_->OnPeerDown(connection.peer);
  TellIfUp(*peer);
}

// Reading

/// The next frame's body, which points into the connection's buffer until the next read; nullopt: it was
/// closed.
asio::awaitable<std::optional<std::string_view>> TlsTransport::State::ReadBody(Self self,
                                                                               ConnectionPtr connection) {
  Connection& c = *connection;
  while (!self->Over(c)) {
    std::string_view have(c.in.data() + c.in_begin, c.in_end - c.in_begin);
    size_t needed = kReadBufferBytes;
    if (have.size() >= kFrameHeadBytes) {
      size_t length = FrameLength(have);
      if (length > FrameBytesMax(c)) {
        self->Close(c, absl::StrCat("malformed frame: ", length, " bytes long"));
        break;
      }
      size_t whole = kFrameHeadBytes + length;
      if (have.size() >= whole) {
        c.in_begin += whole;
        co_return have.substr(kFrameHeadBytes, length);
      }
      needed = std::max(needed, whole);
    }
    if (c.in_begin > 0) {
      std::memmove(c.in.data(), c.in.data() + c.in_begin, have.size());
      c.in_begin = 0;
      c.in_end = have.size();
    }
    if (c.in.size() < needed || (c.in_end == 0 && c.in.size() > kReadBufferKeptBytes)) {
      c.in.resize(needed);
      if (c.in.capacity() > kReadBufferKeptBytes && needed <= kReadBufferBytes) c.in.shrink_to_fit();
    }
    auto [error, bytes] = co_await c.stream.async_read_some(
        asio::buffer(c.in.data() + c.in_end, c.in.size() - c.in_end), kTuple);
    if (error) {
      self->Close(c, error.message());
      break;
    }
    c.in_end += bytes;
    c.heard_us = self->clock_.MonotonicMicros();
    if (c.role.has_value()) self->peers_.at(c.peer)->link.Hear(*c.role, c.heard_us);
    self->bytes_received_.Add(bytes);
  }
  co_return std::nullopt;
}

asio::awaitable<void> TlsTransport::State::ReadFrames(Self self, ConnectionPtr connection) {
  while (!self->Over(*connection)) {
    std::optional<std::string_view> body = co_await ReadBody(self, connection);
    if (!body.has_value() || !self->HandleFrame(connection, *body)) break;
  }
  self->Close(*connection, "ended");
}

bool TlsTransport::State::HandleFrame(const ConnectionPtr& connection, std::string_view body) {
  const Turn turn;
  frames_received_.Add();
  if (!ReadFrame(*connection, body, &frame_)) return false;
  if (connection->guest.has_value()) return HandleGuestFrame(connection);
  if (frame_.reject.has_value()) {
    HandleReject(*frame_.reject, connection->peer);
    Close(*connection, absl::StrCat("rejected: ", frame_.reject->reason));
    return false;
  }
  TakeTimes(*connection, frame_.times);
  for (PeerMessage& message : frame_.messages) {
    // What came before in this frame may have said that the sender is no peer any more.
    if (Over(*connection)) return false;
    listener_->OnMessage(connection->peer, std::move(message));
  }
  if (!stopped_ && !frame_.messages.empty()) listener_->OnFrameEnd();
  return true;
}

bool TlsTransport::State::ReadFrame(Connection& connection, std::string_view body, PeerFrame* frame) {
  absl::Status read = reader_.Decode(body, frame);
  if (read.ok()) read = CheckPeerFrame(*frame);
  if (read.ok()) return true;
  malformed_.Add();
  std::string why(read.message());
  // Of a greeting the caller says it, with whom it was about.
  if (connection.greeted &&
      problems_.IsNews(absl::StrCat(connection.peer.value, why), clock_.MonotonicMicros())) {
    Log(LogLevel::kWarn, "transport",
        "cannot decode data from another node: closing the connection and reconnecting")
        .With("peer", connection.peer.value)
        .With("why", why);
  }
  Close(connection, std::move(why));
  return false;
}

/// A guest may ask for the directory or for a number, nothing else.
bool TlsTransport::State::HandleGuestFrame(const ConnectionPtr& connection) {
  for (PeerMessage& message : frame_.messages) {
    auto* app = std::get_if<AppMessage>(&message);
    if (app == nullptr || app->machine != static_cast<uint8_t>(MachineId::kCluster)) continue;
    // A question is short and its answer is long.
    if (connection->frames.bytes() + connection->writing.size() > kGuestAnswersBytesMax) {
      Close(*connection, "a non-member node sends requests faster than it reads the responses");
      return false;
    }
    std::weak_ptr<State> self = weak_from_this();
    auto reply = [self, connection](AppMessage answer) {
      std::shared_ptr<State> state = self.lock();
      if (state == nullptr || state->Over(*connection)) return;
      if (!connection->frames.Add(std::move(answer))) return;
      connection->frames.EndFrame({.wall_us = state->clock_.WallMicros()});
      state->StartWrite(connection);
    };
    options_.on_guest(Guest{connection->peer, *connection->guest}, std::move(*app), std::move(reply));
  }
  return !connection->closed;
}

// Liveness

asio::awaitable<void> TlsTransport::State::TickLoop(Self self) {
  int64_t last_us = self->clock_.MonotonicMicros();
  while (!self->stopped_) {
    self->ticker_.expires_after(std::chrono::microseconds(kTickMicros));
    auto [waited] = co_await self->ticker_.async_wait(kTuple);
    (void)waited;
    if (self->stopped_) co_return;
    int64_t now_us = self->clock_.MonotonicMicros();
    self->Tick(now_us, std::exchange(last_us, now_us));
  }
}

void TlsTransport::State::Tick(int64_t now_us, int64_t since_us) {
  // Where this process itself stood still, the silence was not the peers'.
  Tardiness tardiness = now_us - since_us > kLateTickMicros ? Tardiness::kLate : Tardiness::kInTime;
  std::vector<ConnectionPtr> watched = accepted_;
  for (auto& [replica, peer] : peers_) {
    // The cluster's level was raised since they met.
    for (const ConnectionPtr& connection : {peer->dialled, peer->accepted}) {
      const bool met = connection != nullptr && connection->greeted && !OwnLevels().Meet(peer->levels);
      if (met) Close(*connection, "the node's release does not support the cluster's format level");
    }
    if (const std::optional<Dialler> stalled = peer->link.FindStalled())
      Close(*peer->connection(*stalled), "silent, while the other connection to the node works");
    if (peer->dialled != nullptr) watched.push_back(peer->dialled);
  }
  for (const ConnectionPtr& connection : watched) {
    if (stopped_) return;
    Watch(connection, now_us, tardiness);
  }
}

void TlsTransport::State::Watch(const ConnectionPtr& connection, int64_t now_us, Tardiness tardiness) {
  Connection& c = *connection;
  if (c.closed) return;
  if (!c.greeted) {
    if (now_us - c.made_us > c.greeting_us_max) Close(c, "the handshake timed out");
    return;
  }
  if (tardiness == Tardiness::kLate) c.heard_us = now_us;
  if (now_us - c.heard_us > (c.guest.has_value() ? kGuestSilenceMaxMicros : kSilenceMaxMicros)) {
    Close(c, "silent");
    return;
  }
  const int64_t heartbeat_us =
      c.role.has_value() ? peers_.at(c.peer)->link.HeartbeatAfter(*c.role) : kGuestHeartbeatMicros;
  if (now_us - c.sent_us >= heartbeat_us && !c.write_under_way && !c.frames.building()) {
    c.frames.EndFrame(TimesFor(c));
    StartWrite(connection);
  }
}

// TlsTransport

TlsTransport::TlsTransport(TlsTransportOptions options, asio::io_context& context, Clock& clock,
                           Metrics& metrics)
    : state_(std::make_shared<State>(std::move(options), context, clock, metrics)) {}
TlsTransport::~TlsTransport() { state_->Stop(); }
absl::Status TlsTransport::Listen() { return state_->Listen(); }
absl::Status TlsTransport::RenewCertificates() { return state_->ReadCertificates(); }
uint16_t TlsTransport::port() const { return state_->port(); }
void TlsTransport::Start(Lineage self, TransportListener& listener) {
  state_->Start(std::move(self), listener);
}
void TlsTransport::Stop() { state_->Stop(); }
void TlsTransport::Send(ReplicaId to, PeerMessage message) { state_->Send(to, message); }
void TlsTransport::SetPeers(std::vector<PeerAddress> peers) { state_->SetPeers(peers); }
void TlsTransport::Flush() { state_->Flush(); }
bool TlsTransport::IsUp(ReplicaId peer) const { return state_->IsUp(peer); }

}  // namespace paxledger