#pragma once

#include <openssl/ssl.h>
#include <unistd.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/system_clock.h"
#include "gtest/gtest.h"
#include "replication/net/peer_codec.h"
#include "replication/net/tls_transport.h"
#include "tests/integration/held_port.h"
#include "tests/integration/test_certificates.h"

// Transports of up to three nodes on one strand, and strangers who say to them what they like.
namespace paxledger {

namespace asio = boost::asio;
namespace fs = std::filesystem;
using tcp = asio::ip::tcp;

constexpr char kCluster[] = "0123456789abcdef0123456789abcdef";

struct Listener : TransportListener {
  void OnMessage(ReplicaId from, PeerMessage message) override {
    if (auto* app = std::get_if<AppMessage>(&message)) received[from].push_back(std::move(app->bytes));
    if (auto* paxos = std::get_if<PaxosMessage>(&message)) values.push_back(paxos->value);
  }
  void OnFrameEnd() override { ++frames; }
  void OnPeerUp(ReplicaId peer, Incarnation incarnation) override { up[peer] = incarnation; }
  void OnPeerDown(ReplicaId peer) override {
    up.erase(peer);
    ++downs;
  }
  void OnPeerClock(ReplicaId peer, const ClockReading& clock) override { clocks[peer] = clock.wall_us; }
  void OnRoundTrip(ReplicaId peer, int64_t took_us, int64_t) override { round_trips[peer] = took_us; }
  void AdmitPeer(ReplicaId peer, const Greeting& greeting,
                 absl::AnyInvocable<void(Admission)> admitted) override {
    const Lineage& process = greeting.process;
    if (process.incarnation < seen[peer]) return admitted(Admission::kStranger);
    seen[peer] = process.incarnation;
    lineages[peer] = process;
    admitted(greeting.written < written_min ? Admission::kSetBack : Admission::kAdmitted);
  }
  void OnSetBack() override { ++set_backs; }
  std::map<ReplicaId, std::vector<std::string>> received;
  std::vector<SharedBytes> values;
  std::map<ReplicaId, Incarnation> up;
  std::map<ReplicaId, Incarnation> seen;
  std::map<ReplicaId, Lineage> lineages;
  std::map<ReplicaId, int64_t> clocks;
  std::map<ReplicaId, int64_t> round_trips;
  int frames = 0;
  int downs = 0;
  uint64_t written_min = 0;  // of whom is admitted
  int set_backs = 0;
};

/// The machine's clocks, of which a test can stop the monotonic one.
class PausableClock : public SystemClock {
 public:
  int64_t MonotonicMicros() override { return paused_at_us_.value_or(SystemClock::MonotonicMicros()); }
  void Pause() { paused_at_us_ = SystemClock::MonotonicMicros(); }
  /// Pauses the clock, `us` later than it shows.
  void Advance(int64_t us) { paused_at_us_ = MonotonicMicros() + us; }
  void Resume() { paused_at_us_.reset(); }

 private:
  std::optional<int64_t> paused_at_us_;
};

class TlsTransportTest : public testing::Test {
 protected:
  TlsTransportTest()
      : directory_(fs::temp_directory_path() / absl::StrCat("tls_transport_test.", ::getpid())) {
    fs::remove_all(directory_);
    fs::create_directories(directory_);
    certificates_.emplace(directory_.string());
    for (uint16_t id = 1; id <= 3; ++id) ports_[ReplicaId{id}] = FreePort();
  }
  ~TlsTransportTest() override {
    nodes_.clear();
    context_.restart();
    context_.run_for(std::chrono::milliseconds(20));
    fs::remove_all(directory_);
  }

  uint16_t FreePort() { return held_.emplace_back().number(); }

  struct Node {
    Listener listener;
    std::unique_ptr<TlsTransport> transport;
    std::string rejected;
    Lineage lineage;
  };

  /// The longest greeting that there is.
  static Lineage LongestLineage(uint64_t incarnation) {
    Lineage lineage{Incarnation{incarnation}, {}};
    for (uint64_t i = 0; i < Lineage::kBeforeMax; ++i) lineage.before.push_back(Incarnation{~i});
    return lineage;
  }

  static std::string NameOf(ReplicaId id) { return absl::StrCat("node-", id.value); }
  TlsFiles FilesOf(TestCertificates& authority, ReplicaId id, std::string_view cluster) {
    TestCertificates::Files files = authority.Issue(PeerCertificateName(NameOf(id), cluster));
    return {files.certificate, files.key, files.ca};
  }

  PeerAddress AddressOf(ReplicaId id) { return {id, "127.0.0.1", ports_[id], NameOf(id)}; }

  TlsTransportOptions Options(ReplicaId id, std::string cluster = kCluster) {
    TlsTransportOptions options;
    options.self = id;
    options.name = NameOf(id);
    options.cluster_id = cluster;
    options.listen_host = "127.0.0.1";
    options.listen_port = ports_[id];
    for (auto [peer, unused] : ports_) {
      if (peer != id) options.peers.push_back(AddressOf(peer));
    }
    options.files = FilesOf(*certificates_, id, cluster);
    return options;
  }

  Node& StartNode(TlsTransportOptions options, uint64_t incarnation = 1) {
    ReplicaId id = options.self;
    nodes_[id] = std::make_unique<Node>();
    Node& node = *nodes_[id];
    options.on_rejected = [&node](std::string reason) { node.rejected = reason; };
    node.transport = std::make_unique<TlsTransport>(std::move(options), context_, clock_, metrics_);
    absl::Status listening = node.transport->Listen();
    EXPECT_TRUE(listening.ok()) << listening;
    node.lineage = LongestLineage(incarnation);
    node.lineage.levels.max = options_level_max;
    node.transport->Start(node.lineage, node.listener);
    return node;
  }
  Node& StartNode(uint16_t id, uint64_t incarnation = 1) {
    return StartNode(Options(ReplicaId{id}), incarnation);
  }

  bool RunUntil(const std::function<bool()>& done, int seconds = 10) {
    auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(seconds);
    while (!done() && std::chrono::steady_clock::now() < deadline)
      context_.run_one_for(std::chrono::milliseconds(20));
    return done();
  }
  void RunFor(int milliseconds) {
    auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(milliseconds);
    while (std::chrono::steady_clock::now() < deadline) context_.run_one_for(std::chrono::milliseconds(20));
  }

  /// Who speaks the protocol of nodes, and says what no node would.
  struct Stranger {
    std::vector<PeerFrame> heard;
    bool over = false;  // the other side has closed, or never took the connection
  };
  /// Connects to `port` and sends `bytes`, whole frames; what comes back is in the result while the strand runs.
  std::shared_ptr<Stranger> Dial(const TlsFiles& files, uint16_t port, std::string bytes) {
    auto stranger = std::make_shared<Stranger>();
    asio::co_spawn(context_, Speak(context_, files, port, std::move(bytes), stranger), asio::detached);
    return stranger;
  }
  static PeerHello HelloOf(ReplicaId from, std::string name, ReplicaId to) {
    PeerHello hello;
    hello.cluster_id = kCluster;
    hello.from = from;
    hello.name = std::move(name);
    hello.to = to;
    hello.lineage.incarnation = Incarnation{1};
    hello.process = 77;
    return hello;
  }
  /// A frame with a greeting, and one with `messages`.
  static std::string Frames(const PeerHello& hello, const std::vector<PeerMessage>& messages,
                            const FrameTimes& times = {}) {
    FrameWriter writer;
    writer.AddHello(hello);
    writer.EndFrame({});
    for (const PeerMessage& message : messages) EXPECT_TRUE(writer.Add(message));
    writer.EndFrame(times);
    std::string bytes;
    writer.Exchange(&bytes);
    return bytes;
  }

  uint32_t options_level_max = 1;  // of nodes that are started from now on
  fs::path directory_;
  std::optional<TestCertificates> certificates_;
  asio::io_context context_{1};
  PausableClock clock_;
  Metrics metrics_;
  std::map<ReplicaId, uint16_t> ports_;
  std::deque<HeldPort> held_;
  std::map<ReplicaId, std::unique_ptr<Node>> nodes_;

 private:
  static asio::awaitable<void> Speak(asio::io_context& context, TlsFiles files, uint16_t port,
                                     std::string bytes, std::shared_ptr<Stranger> stranger) {
    constexpr auto kTuple = asio::as_tuple(asio::use_awaitable);
    asio::ssl::context tls(asio::ssl::context::tls_client);
    tls.use_certificate_chain_file(files.certificate);
    tls.use_private_key_file(files.key, asio::ssl::context::pem);
    asio::ssl::stream<tcp::socket> stream(context, tls);
    tcp::endpoint at(asio::ip::address_v4::loopback(), port);
    auto [refused] = co_await stream.next_layer().async_connect(at, kTuple);
    auto [failed] = co_await stream.async_handshake(asio::ssl::stream_base::client, kTuple);
    auto [unsent, sent] = co_await asio::async_write(stream, asio::buffer(bytes), kTuple);
    stranger->over = refused || failed || unsent;
    FrameReader reader;
    while (!stranger->over) {
      std::string in(kFrameHeadBytes, 0);
      auto [ended, head] = co_await asio::async_read(stream, asio::buffer(in), kTuple);
      in.resize(ended ? 0 : FrameLength(in));
      auto [cut, body] = co_await asio::async_read(stream, asio::buffer(in), kTuple);
      stranger->over = ended || cut || !reader.Decode(in, &stranger->heard.emplace_back()).ok();
    }
  }
};

constexpr ReplicaId kOne{1};
constexpr ReplicaId kTwo{2};
constexpr ReplicaId kThree{3};

}  // namespace paxledger
