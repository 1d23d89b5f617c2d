// How nodes meet: accepting, dialling, and who is refused.
#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <random>

#include "base/bytes.h"
#include "base/host_port.h"
#include "base/node_name.h"
#include "replication/net/find_addresses.h"
#include "replication/net/tls_transport_state.h"

namespace paxledger {

using namespace tls_internal;

namespace {

constexpr int64_t kBackoffMinMicros = 20'000;
constexpr int64_t kBackoffMaxMicros = 1'000'000;
constexpr int64_t kAddressMaxMicros = 1'000'000;  // to connect, where there are others to try
constexpr size_t kUngreetedMax = 64;
constexpr size_t kGuestsMax = 16;

PeerReject RejectOf(Admission refused) {
  if (refused == Admission::kSetBack)
    return {RejectCode::kSetBack,
            "it is missing writes that it reported earlier: check whether its machine was restored from a "
            "snapshot"};
  return {RejectCode::kOldIncarnation,
          "the node has already connected from a newer process or with a different disk"};
}

Greeting GreetingOf(const PeerHello& hello, const FrameTimes& times) {
  return {hello.lineage, times.ClocksOf(hello.lineage.incarnation), times.written};
}

std::string TlsProblem(Stream& stream, const ErrorCode& error) {
  long verdict = SSL_get_verify_result(stream.native_handle());
  std::string text = error.message();
  if (verdict != X509_V_OK) absl::StrAppend(&text, ": ", X509_verify_cert_error_string(verdict));
  return text;
}

/// Why the certificate of who says that it is node `name` does not show that; empty: it does.
std::string WhyNot(Stream& stream, const std::string& name, std::string_view cluster_id) {
  if (!IsNodeName(name)) return "it did not send a valid node name";
  std::unique_ptr<X509, decltype(&X509_free)> certificate(SSL_get1_peer_certificate(stream.native_handle()),
                                                          &X509_free);
  if (!CertificateCarries(certificate.get(), PeerCertificateName(name, cluster_id))) {
    return absl::StrCat("its certificate was not issued for node ", name, " of this cluster");
  }
  std::string_view unfit = UnfitForPeers(certificate.get());
  return unfit.empty() ? std::string() : absl::StrCat("its certificate ", ToAbsl(unfit));
}

}  // namespace

uint64_t tls_internal::ProcessNumber() {
  std::random_device device;
  return (uint64_t{device()} << 32) | device();
}

// Greeting

std::optional<PeerReject> TlsTransport::State::JudgeCluster(Connection& connection,
                                                            const PeerHello& hello) const {
  if (hello.protocol != kPeerProtocol) {
    return PeerReject{RejectCode::kProtocol,
                      absl::StrCat("uses protocol version ", hello.protocol, ", not ", kPeerProtocol)};
  }
  if (hello.cluster_id != options_.cluster_id) {
    std::string other = IsClusterId(hello.cluster_id) ? absl::StrCat(" ", hello.cluster_id) : "";
    return PeerReject{RejectCode::kCluster,
                      absl::StrCat("belongs to another cluster", other, ", not to ", options_.cluster_id)};
  }
  if (std::string why = WhyNot(connection.stream, hello.name, options_.cluster_id); !why.empty()) {
    return PeerReject{RejectCode::kIdentity, std::move(why)};
  }
  const Levels own = OwnLevels();
  const Levels& other = hello.lineage.levels;
  if (!own.Meet(other)) {
    const bool is_old = other.max < own.min;
    return PeerReject{RejectCode::kProtocol,
                      absl::StrCat("the cluster is at format level ", is_old ? own.min : other.min,
                                   ", and the release of node ", is_old ? hello.name : options_.name,
                                   " supports format levels only up to ", is_old ? other.max : own.max,
                                   ": upgrade that node")};
  }
  return std::nullopt;
}

std::optional<PeerReject> TlsTransport::State::Judge(Connection& connection, const PeerHello& hello) {
  auto it = peers_.find(hello.from);
  bool expected = connection.peer == ReplicaId{} || connection.peer == hello.from;
  if (it == peers_.end() || !expected || hello.to != options_.self) {
    return PeerReject{RejectCode::kIdentity,
                      absl::StrCat("node ", hello.from.value, " tried to reach node ", hello.to.value,
                                   " and connected to node ", options_.self.value)};
  }
  const Peer& peer = *it->second;
  if (hello.name != peer.address.name) {
    return PeerReject{RejectCode::kIdentity, absl::StrCat("node ", hello.from.value, " is ",
                                                          peer.address.name, ", not ", hello.name)};
  }
  // Two processes with one incarnation come from a copied disk (consensus.md rule 1).
  if (peer.incarnation == hello.lineage.incarnation && peer.process != hello.process && peer.process != 0) {
    return PeerReject{RejectCode::kOldIncarnation,
                      "another process is running as this node: check whether its disk was copied"};
  }
  return std::nullopt;
}

/// A node of the cluster, by its certificate, whose number is not known here (yet), or which has none.
bool TlsTransport::State::IsGuest(const PeerHello& hello) const {
  if (peers_.contains(hello.from) || hello.from == options_.self) return false;
  return options_.on_guest != nullptr && Guests() < kGuestsMax;
}

void TlsTransport::State::SendHello(const ConnectionPtr& connection, ReplicaId to) {
  connection->frames.AddHello(HelloTo(to));
  connection->frames.EndFrame(TimesFor(*connection));
  StartWrite(connection);
}

void TlsTransport::State::Greeted(const ConnectionPtr& connection, Dialler role, Peer& peer,
                                  const PeerHello& hello) {
  connection->greeted = true;
  connection->heard_us = clock_.MonotonicMicros();
  connection->incarnation = hello.lineage.incarnation;
  if (hello.lineage.incarnation != peer.incarnation) {
    // What was connected to the process before this one is dead, though its end may not have been heard. The number says nothing of which
    // was first: a disk that was put back counts on from where it stood.
    peer.incarnation = hello.lineage.incarnation;
    for (const ConnectionPtr& other : {peer.accepted, peer.dialled}) {
      if (other != nullptr && other != connection && other->greeted &&
          other->incarnation != hello.lineage.incarnation) {
        Close(*other, "a newer process of the node connected");
      }
    }
  }
  peer.process = hello.process;
  peer.levels = hello.lineage.levels;
  if (role == Dialler::kSelf) peer.logged_problem.clear();
  connection->role = role;
  peer.link.Open(role, std::min(peer.levels.max, lineage_.levels.max), connection->heard_us);
  peer.connections.Set(peer.link.connections());
  TellIfUp(peer);
}

asio::awaitable<Admission> TlsTransport::State::Admit(Self self, ReplicaId peer, Greeting greeting) {
  auto initiate = [self, peer, &greeting](auto handler) {
    // The answer may come inside the call, or from deep inside the listener; the greeting goes on from
    // neither.
    auto kept = std::make_shared<decltype(handler)>(std::move(handler));
    self->listener_->AdmitPeer(peer, greeting, [self, kept](Admission admitted) {
      asio::post(self->context_, [kept, admitted] { std::move (*kept)(admitted); });
    });
  };
  const Admission admitted = co_await asio::async_initiate<const asio::use_awaitable_t<>, void(Admission)>(
      initiate, asio::use_awaitable);
  co_return admitted;
}

/// Tells the peer why, waits until it has closed (a reset could overtake the reason), and closes.
asio::awaitable<void> TlsTransport::State::Refuse(Self self, ConnectionPtr connection, PeerReject reject) {
  self->rejections_.Add();
  std::string text = absl::StrCat("node ", connection->peer.value, ": ", reject.reason);
  if (self->problems_.IsNews(text, self->clock_.MonotonicMicros())) {
    Log(LogLevel::kWarn, "transport", "rejected a connection from another node").With("reason", text);
  }
  connection->greeted = false;
  connection->frames.AddReject(reject);
  connection->frames.EndFrame({.wall_us = self->clock_.WallMicros()});
  self->StartWrite(connection);
  while (!self->Over(*connection)) {
    connection->in_begin = connection->in_end = 0;
    connection->in.resize(kReadBufferBytes);
    auto [error, bytes] = co_await connection->stream.async_read_some(asio::buffer(connection->in), kTuple);
    if (error) break;
  }
  self->Close(*connection, std::move(text));
}

void TlsTransport::State::HandleReject(const PeerReject& reject, ReplicaId from) {
  std::string text = absl::StrCat("node ", from.value, " rejected this node: ", reject.reason);
  if (problems_.IsNews(text, clock_.MonotonicMicros())) {
    Log(LogLevel::kError, "transport",
        "another node rejected this node's connection: fix the problem given in reason")
        .With("reason", text);
  }
  if (reject.code == RejectCode::kSetBack)
    asio::post(context_, [self = shared_from_this()] {
      if (!self->stopped_) self->listener_->OnSetBack();
    });
  bool final = reject.code == RejectCode::kOldIncarnation || reject.code == RejectCode::kGone;
  if (!final || std::exchange(told_rejected_, true)) return;
  if (options_.on_rejected != nullptr) {
    asio::post(context_, [self = shared_from_this(), text] {
      if (!self->stopped_) self->options_.on_rejected(text);
    });
  }
}

// Accepting

asio::awaitable<void> TlsTransport::State::AcceptLoop(Self self) {
  while (!self->stopped_) {
    auto [error, socket] = co_await self->acceptor_.async_accept(kTuple);
    if (self->stopped_) co_return;
    if (error) {  // out of file descriptors, or the like
      if (self->problems_.IsNews(error.message(), self->clock_.MonotonicMicros())) {
        Log(LogLevel::kError, "transport", "cannot accept connections from other nodes")
            .With("error", error.message());
      }
      asio::steady_timer pause(self->context_, std::chrono::milliseconds(100));
      auto [waited] = co_await pause.async_wait(kTuple);
      (void)waited;
      continue;
    }
    if (self->Ungreeted() >= kUngreetedMax) {
      // The oldest has had its time: strangers that say nothing must not keep the peers out.
      auto oldest = std::find_if(self->accepted_.begin(), self->accepted_.end(), WaitsForGreeting);
      self->Close(**oldest, "too many connections are waiting for a handshake");
    }
    ErrorCode ignored;
    socket.set_option(tcp::no_delay(true), ignored);
    asio::co_spawn(self->context_, Serve(self, self->NewConnection(std::move(socket))), asio::detached);
  }
}

asio::awaitable<void> TlsTransport::State::Serve(Self self, ConnectionPtr connection) {
  self->accepted_.push_back(connection);
  auto forget = [self, connection] { std::erase(self->accepted_, connection); };
  auto [error] = co_await connection->stream.async_handshake(asio::ssl::stream_base::server, kTuple);
  std::optional<std::string_view> body;
  if (error) {
    self->Close(*connection, TlsProblem(connection->stream, error));
  } else {
    body = co_await ReadBody(self, connection);
  }
  PeerFrame frame;
  bool read = body.has_value() && self->ReadFrame(*connection, *body, &frame);
  if (!read || !frame.hello.has_value()) {
    self->Close(*connection, "no handshake message received");
    if (!self->stopped_ && self->problems_.IsNews(connection->problem, self->clock_.MonotonicMicros())) {
      Log(LogLevel::kWarn, "transport", "a connection to the port for other nodes failed")
          .With("why", connection->problem);
    }
    forget();
    co_return;
  }
  std::optional<PeerReject> reject = self->JudgeCluster(*connection, *frame.hello);
  bool gone = self->options_.is_gone != nullptr && self->options_.is_gone(frame.hello->from);
  if (!reject.has_value() && gone) {
    reject = PeerReject{RejectCode::kGone, absl::StrCat("node number ", frame.hello->from.value,
                                                        " was retired: another node replaced it")};
  }
  bool guest = !reject.has_value() && self->IsGuest(*frame.hello);
  if (!reject.has_value() && !guest) reject = self->Judge(*connection, *frame.hello);
  connection->peer = frame.hello->from;
  if (reject.has_value()) {
    co_await Refuse(self, connection, *std::move(reject));
  } else if (guest) {
    co_await ServeGuest(self, connection, *std::move(frame.hello));
  } else {
    co_await ServePeer(self, connection, *std::move(frame.hello), frame.times);
  }
  forget();
}

asio::awaitable<void> TlsTransport::State::ServePeer(Self self, ConnectionPtr connection, PeerHello hello,
                                                     FrameTimes times) {
  const Admission admitted = co_await Admit(self, hello.from, GreetingOf(hello, times));
  if (self->Over(*connection)) co_return;
  auto known = self->peers_.find(hello.from);  // it may have left meanwhile
  if (admitted != Admission::kAdmitted || known == self->peers_.end()) {
    PeerReject reject = RejectOf(admitted);
    if (known == self->peers_.end()) reject = {RejectCode::kIdentity, "the node is no longer a peer"};
    co_await Refuse(self, connection, std::move(reject));
    co_return;
  }
  PeerPtr peer = known->second;
  if (peer->accepted != nullptr) self->Close(*peer->accepted, "the node opened a new connection");
  peer->accepted = connection;
  self->SendHello(connection, hello.from);
  self->Greeted(connection, Dialler::kPeer, *peer, hello);
  if (peer->link.connections() < 2) {  // it is there: no need to wait for the next try
    peer->backoff_us = 0;
    peer->retry.cancel();
  }
  co_await ReadFrames(self, connection);
  if (peer->accepted == connection) peer->accepted = nullptr;
}

asio::awaitable<void> TlsTransport::State::ServeGuest(Self self, ConnectionPtr connection, PeerHello hello) {
  connection->greeted = true;
  connection->guest = hello.name;
  connection->heard_us = self->clock_.MonotonicMicros();
  self->SendHello(connection, hello.from);
  co_await ReadFrames(self, connection);
}

// Dialling

asio::awaitable<void> TlsTransport::State::DialLoop(Self self, PeerPtr peer) {
  while (!self->stopped_ && !peer->removed) {
    ConnectionPtr last = co_await DialAddresses(self, peer);
    if (self->stopped_ || peer->removed) co_return;
    if (last != nullptr && self->clock_.MonotonicMicros() - last->made_us > kBackoffMaxMicros) {
      peer->backoff_us = 0;  // else it may be lost again and again
    }
    int64_t pause_us = std::exchange(peer->backoff_us,
                                     std::clamp(peer->backoff_us * 2, kBackoffMinMicros, kBackoffMaxMicros));
    if (pause_us == 0) continue;
    peer->retry.expires_after(std::chrono::microseconds(pause_us));
    auto [woken] = co_await peer->retry.async_wait(kTuple);
    (void)woken;
  }
}

/// Looks the peer up and tries one address after the other, until one is greeted; returns when that connection is lost. Null: none was.
asio::awaitable<TlsTransport::State::ConnectionPtr> TlsTransport::State::DialAddresses(Self self,
                                                                                       PeerPtr peer) {
  const PeerAddress address = peer->address;
  FoundAddresses found = co_await FindAddresses(self->options_.find_addresses, address.host, address.port);
  std::string problems = found.at.empty() ? found.error.message() : "";
  for (size_t i = 0; i < found.at.size(); ++i) {
    if (self->stopped_ || peer->removed || peer->address != address) co_return nullptr;
    ConnectionPtr connection = self->NewConnection(tcp::socket(self->context_));
    connection->peer = address.replica;
    if (i + 1 < found.at.size()) connection->greeting_us_max = kAddressMaxMicros;
    peer->dialled = connection;
    co_await Dial(self, peer, connection, found.at[i]);
    self->Close(*connection, "ended");
    if (connection->greeted) co_return connection;
    absl::StrAppend(&problems, i > 0 ? "; " : "");
    if (found.at.size() > 1) absl::StrAppend(&problems, found.at[i].address().to_string(), ": ");
    absl::StrAppend(&problems, connection->problem);
  }
  if (!self->stopped_ && problems != peer->logged_problem) {
    peer->logged_problem = problems;
    Log(LogLevel::kWarn, "transport", "cannot reach a node: retrying until it responds")
        .With("peer", address.replica.value)
        .With("address", HostPort{address.host, address.port}.Format())
        .With("why", problems);
  }
  co_return nullptr;
}

asio::awaitable<void> TlsTransport::State::Dial(Self self, PeerPtr peer, ConnectionPtr connection,
                                                tcp::endpoint at) {
  auto [refused] = co_await connection->stream.next_layer().async_connect(at, kTuple);
  if (refused) {
    self->Close(*connection, refused.message());
    co_return;
  }
  ErrorCode ignored;
  connection->stream.next_layer().set_option(tcp::no_delay(true), ignored);
  connection->greeting_us_max = kGreetingMaxMicros;
  auto [error] = co_await connection->stream.async_handshake(asio::ssl::stream_base::client, kTuple);
  if (error) {
    self->Close(*connection, TlsProblem(connection->stream, error));
    co_return;
  }
  if (self->Over(*connection)) co_return;
  self->SendHello(connection, peer->address.replica);
  std::optional<std::string_view> body = co_await ReadBody(self, connection);
  if (!body.has_value()) co_return;
  PeerFrame frame;
  if (!self->ReadFrame(*connection, *body, &frame)) co_return;
  if (!frame.hello.has_value() && !frame.reject.has_value()) {
    self->Close(*connection, "the response was not a handshake message");
    co_return;
  }
  if (frame.reject.has_value()) {
    // A refusal may end this process for good, and names nobody: only the certificate says that it is the peer's.
    std::string stranger = WhyNot(connection->stream, peer->address.name, self->options_.cluster_id);
    if (stranger.empty()) self->HandleReject(*frame.reject, peer->address.replica);
    self->Close(*connection, absl::StrCat("rejected: ", frame.reject->reason));
    co_return;
  }
  std::optional<PeerReject> reject = self->JudgeCluster(*connection, *frame.hello);
  if (!reject.has_value()) reject = self->Judge(*connection, *frame.hello);
  if (!reject.has_value()) {
    const Admission admitted = co_await Admit(self, frame.hello->from, GreetingOf(*frame.hello, frame.times));
    if (admitted != Admission::kAdmitted) reject = RejectOf(admitted);
  }
  if (self->Over(*connection)) co_return;
  if (reject.has_value()) {
    co_await Refuse(self, connection, *std::move(reject));
    co_return;
  }
  self->Greeted(connection, Dialler::kSelf, *peer, *frame.hello);
  co_await ReadFrames(self, connection);
}

}  // namespace paxledger
