#include "replication/net/tls_transport.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <variant>
#include <vector>

#include "absl/strings/str_cat.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "replication/core/envelope.h"
#include "replication/core/limits.h"
#include "replication/net/guest.h"
#include "tests/integration/tls_nodes.h"

namespace paxledger {
namespace {

/// An entry with one long command.
SharedBytes LongValue(const std::string& bytes) {
  std::string command = EncodeCommand(MachineId::kNoop, bytes);
  return std::make_shared<const std::string>(EncodeEnvelope(Owner{}, 1, {command}));
}

TEST_F(TlsTransportTest, ThreeNodesGreetEachOtherAndMessagesArriveInOrder) {
  Node& one = StartNode(1, 11);
  Node& two = StartNode(2, 22);
  Node& three = StartNode(3, 33);
  ASSERT_TRUE(RunUntil([&] {
    return one.listener.up.size() == 2 && two.listener.up.size() == 2 && three.listener.up.size() == 2;
  }));
  EXPECT_EQ(one.listener.up[kTwo], Incarnation{22});
  EXPECT_TRUE(one.transport->IsUp(kThree));
  const int64_t began_us = clock_.WallMicros();
  std::vector<std::string> sent;
  for (int i = 0; i < 200; ++i) {
    sent.push_back(absl::StrCat("message ", i));
    one.transport->Send(kTwo, AppMessage{1, sent.back()});
    if (i % 50 == 49) one.transport->Flush();
  }
  two.transport->Send(kOne, AppMessage{1, "answer"});
  two.transport->Flush();
  ASSERT_TRUE(
      RunUntil([&] { return two.listener.received[kOne].size() == 200 && !one.listener.received.empty(); }));
  EXPECT_EQ(two.listener.received[kOne], sent);
  EXPECT_EQ(two.listener.frames, 4) << "one frame for each flush";
  EXPECT_TRUE(three.listener.received.empty());
  EXPECT_GE(two.listener.clocks[kOne], began_us);
  EXPECT_LE(two.listener.clocks[kOne], clock_.WallMicros());
}

TEST_F(TlsTransportTest, MeasuresRoundTripsWithoutTheTimeInBetween) {
  Node& one = StartNode(1);
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  clock_.Pause();
  const auto deliver = [&](ReplicaId from, ReplicaId to, int64_t takes_us) {
    const std::vector<std::string>& received = nodes_[to]->listener.received[from];
    const size_t before = received.size();
    nodes_[from]->transport->Send(to, AppMessage{1, "ping"});
    nodes_[from]->transport->Flush();
    clock_.Advance(takes_us);
    return RunUntil([&] { return received.size() > before; });
  };
  ASSERT_TRUE(deliver(kTwo, kOne, 0));  // so that neither node owes a heartbeat
  ASSERT_TRUE(deliver(kOne, kTwo, 30));
  clock_.Advance(4'000);
  ASSERT_TRUE(deliver(kTwo, kOne, 20));
  EXPECT_EQ(one.listener.round_trips[kTwo], 50);
}

TEST_F(TlsTransportTest, GivesSignsOfLifeOftenEnoughForItsPeers) {
  Node& one = StartNode(1);
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  for (int beat = 0; beat < 10; ++beat) {
    const int64_t since_us = clock_.WallMicros();
    clock_.Advance(limits::kHeartbeatUs);
    // Each frame carries the wall clock of its sender.
    ASSERT_TRUE(RunUntil([&] {
      return one.listener.clocks[kTwo] >= since_us && two.listener.clocks[kOne] >= since_us;
    })) << beat;
  }
}

TEST_F(TlsTransportTest, LongValuesArriveWhole) {
  Node& one = StartNode(1);
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  std::string value(1'000'000, 'x');
  for (size_t i = 0; i < value.size(); ++i) value[i] = static_cast<char>(i * 31 + i / 997);
  SharedBytes entry = LongValue(value);
  for (int i = 0; i < 40; ++i) {
    PaxosMessage message;
    message.value = entry;
    one.transport->Send(kTwo, message);
  }
  one.transport->Flush();
  ASSERT_TRUE(RunUntil([&] { return two.listener.values.size() == 40; }, 30));
  for (const SharedBytes& got : two.listener.values) ASSERT_TRUE(*got == *entry);
}

TEST_F(TlsTransportTest, AQueueThatIsFullDropsAndCounts) {
  Node& one = StartNode(1);
  StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo); }));
  PaxosMessage message;
  message.value = LongValue(std::string(1'000'000, 'x'));
  for (int i = 0; i < 200; ++i) one.transport->Send(kTwo, message);
  EXPECT_GT(metrics_.counter("paxledger_peer_messages_dropped_total").value(), 50u);
  one.transport->Flush();
}

TEST_F(TlsTransportTest, AStoppedPeerIsDownAtOnceAndUpAgainAfterItsRestart) {
  Node& one = StartNode(1);
  StartNode(2, 1);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && nodes_[kTwo]->transport->IsUp(kOne); }));
  clock_.Pause();  // so it is not the silence that node 1 notices
  nodes_[kTwo]->transport->Stop();
  ASSERT_TRUE(RunUntil([&] { return one.listener.downs == 1; }));
  clock_.Resume();
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  RunFor(300);
  nodes_.erase(kTwo);
  Node& two = StartNode(2, 2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  EXPECT_EQ(one.listener.up[kTwo], Incarnation{2});
  one.transport->Send(kTwo, AppMessage{1, "welcome back"});
  one.transport->Flush();
  ASSERT_TRUE(RunUntil([&] { return two.listener.received[kOne].size() == 1; }));
}

TEST_F(TlsTransportTest, IdleConnectionsStayUp) {
  Node& one = StartNode(1);
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  RunFor(2500);
  EXPECT_EQ(one.listener.downs, 0);
  EXPECT_EQ(two.listener.downs, 0);
}

TEST_F(TlsTransportTest, ASilentPeerGoesDown) {
  Node& one = StartNode(1);
  asio::io_context frozen{1};  // a process that stands still: its sockets stay open
  TlsTransport silent(Options(kTwo), frozen, clock_, metrics_);
  Listener listener;
  ASSERT_TRUE(silent.Listen().ok());
  silent.Start(Lineage{Incarnation{1}, {}}, listener);
  ASSERT_TRUE(RunUntil([&] {
    frozen.run_for(std::chrono::milliseconds(5));
    return one.transport->IsUp(kTwo);
  }));
  ASSERT_TRUE(RunUntil([&] { return !one.transport->IsUp(kTwo); }));
  silent.Stop();
  frozen.run_for(std::chrono::milliseconds(20));
}

TEST_F(TlsTransportTest, AnotherClusterIsRefused) {
  Node& one = StartNode(1);
  Node& stranger = StartNode(Options(kTwo, "ffffffffffffffffffffffffffffffff"));
  ASSERT_TRUE(RunUntil([&] { return metrics_.counter("paxledger_peer_rejections_total").value() > 0; }));
  RunFor(600);
  EXPECT_TRUE(one.listener.up.empty());
  EXPECT_TRUE(stranger.listener.up.empty());
  EXPECT_EQ(one.rejected, "") << "somebody else's mistake stops nobody";
}

TEST_F(TlsTransportTest, AnotherAuthoritysCertificateIsRefused) {
  Node& one = StartNode(1);
  TestCertificates other(directory_.string(), "other-ca");
  TlsTransportOptions options = Options(kTwo);
  options.files = FilesOf(other, kTwo, kCluster);
  Node& stranger = StartNode(std::move(options));
  RunFor(600);
  EXPECT_TRUE(one.listener.up.empty());
  EXPECT_TRUE(stranger.listener.up.empty());
}

TEST_F(TlsTransportTest, AReplicaCannotPassForAnother) {
  StartNode(1);
  // Replica 3's own transport speaks as itself at replica 2's address: whoever dials 2 meets a certificate
  // of 3.
  TlsTransportOptions options = Options(kThree);
  options.listen_port = ports_[kTwo];
  StartNode(std::move(options));
  ASSERT_TRUE(RunUntil([&] { return metrics_.counter("paxledger_peer_rejections_total").value() > 0; }));
  ASSERT_TRUE(RunUntil([&] { return nodes_[kThree]->transport->IsUp(kOne); }));
  RunFor(600);
  EXPECT_FALSE(nodes_[kOne]->transport->IsUp(kTwo));
  EXPECT_TRUE(nodes_[kThree]->transport->IsUp(kOne)) << "as itself it is welcome";
}

TEST_F(TlsTransportTest, AnOlderIncarnationIsRefusedAndToldSo) {
  Node& one = StartNode(1);
  one.listener.seen[kTwo] = Incarnation{5};
  Node& old = StartNode(2, 4);
  ASSERT_TRUE(RunUntil([&] { return !old.rejected.empty(); }));
  EXPECT_THAT(old.rejected, testing::HasSubstr("newer process"));
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  EXPECT_EQ(one.rejected, "");
}

TEST_F(TlsTransportTest, WhoDoesNotKnowTheLevelOfTheClusterIsRefusedAndToldSo) {
  uint32_t level = 1;
  for (ReplicaId id : {kOne, kThree}) {
    TlsTransportOptions options = Options(id);
    options.level = [&level] { return level; };
    options_level_max = 2;
    StartNode(std::move(options));
  }
  options_level_max = 1;
  Node& old = StartNode(2);
  Node& one = *nodes_[kOne];
  ASSERT_TRUE(RunUntil(
      [&] { return one.transport->IsUp(kTwo) && one.transport->IsUp(kThree) && old.transport->IsUp(kOne); }));
  level = 2;
  ASSERT_TRUE(RunUntil([&] { return !one.transport->IsUp(kTwo) && !old.transport->IsUp(kOne); }));
  const uint64_t refused = metrics_.counter("paxledger_peer_rejections_total").value();
  ASSERT_TRUE(
      RunUntil([&] { return metrics_.counter("paxledger_peer_rejections_total").value() > refused; }));
  RunFor(600);
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  EXPECT_TRUE(one.transport->IsUp(kThree));
  EXPECT_EQ(old.rejected, "") << "it may be the only one that was not upgraded: it goes on trying";
}

TEST_F(TlsTransportTest, CallsNothingBackWhereverAGreetingIsStopped) {
  const auto calls = std::make_shared<int>(0);
  bool connected = false;
  for (int steps = 0; !connected; ++steps) {
    ASSERT_LT(steps, 1000) << "the nodes never connect";
    for (const ReplicaId id : {kOne, kTwo}) {
      TlsTransportOptions options = Options(id);
      options.level = [calls] {
        ++*calls;
        return 1U;
      };
      StartNode(std::move(options));
    }
    for (int step = 0; step < steps; ++step) context_.run_one();
    connected = nodes_[kOne]->transport->IsUp(kTwo) && nodes_[kTwo]->transport->IsUp(kOne);
    nodes_.clear();
    *calls = 0;
    context_.run();
    context_.restart();
    ASSERT_EQ(*calls, 0) << "stopped after " << steps << " steps";
  }
}

TEST_F(TlsTransportTest, AGreetingCarriesTheWholeLineage) {
  Node& one = StartNode(1, 5);
  Node& two = StartNode(2, 7);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  EXPECT_EQ(one.listener.lineages[kTwo], two.lineage);
  EXPECT_EQ(two.listener.lineages[kOne], one.lineage);
}

TEST_F(TlsTransportTest, ASecondProcessOfOneIncarnationIsRefused) {
  Node& one = StartNode(1);
  Node& two = StartNode(2, 7);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  TlsTransportOptions options = Options(kTwo);
  options.listen_port = 0;
  bool rejected = false;
  options.on_rejected = [&](std::string) { rejected = true; };
  Listener listener;
  TlsTransport copy(std::move(options), context_, clock_, metrics_);
  ASSERT_TRUE(copy.Listen().ok());
  copy.Start(Lineage{Incarnation{7}, {}}, listener);
  ASSERT_TRUE(RunUntil([&] { return rejected; }));
  EXPECT_TRUE(one.transport->IsUp(kTwo));
  copy.Stop();
  RunFor(50);
}

TEST_F(TlsTransportTest, PeersComeAndGo) {
  TlsTransportOptions alone = Options(kOne);
  alone.peers.clear();
  Node& one = StartNode(std::move(alone));
  Node& two = StartNode(2);
  RunFor(200);
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  EXPECT_FALSE(two.transport->IsUp(kOne)) << "one does not know two yet";
  one.transport->SetPeers({AddressOf(kTwo)});
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  one.transport->SetPeers({AddressOf(kTwo), AddressOf(kThree)});
  EXPECT_TRUE(one.transport->IsUp(kTwo)) << "a peer that stays keeps its connection";
  Node& three = StartNode(3);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kThree) && three.transport->IsUp(kOne); }));
  one.transport->SetPeers({AddressOf(kThree)});
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  EXPECT_EQ(one.listener.downs, 1);
  ASSERT_TRUE(RunUntil([&] { return !two.transport->IsUp(kOne); }));
  EXPECT_TRUE(one.transport->IsUp(kThree));
  one.transport->SetPeers({AddressOf(kTwo), AddressOf(kThree)});
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
}

TEST_F(TlsTransportTest, APeerIsFoundAtItsNewAddress) {
  Node& one = StartNode(1);
  TlsTransportOptions moved = Options(kTwo);
  moved.listen_port = FreePort();
  uint16_t port = moved.listen_port;
  StartNode(std::move(moved));
  RunFor(200);
  EXPECT_FALSE(one.transport->IsUp(kTwo));
  one.transport->SetPeers({PeerAddress{kTwo, "127.0.0.1", port, NameOf(kTwo)}, AddressOf(kThree)});
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo); }));
}

TEST_F(TlsTransportTest, AGivenUpNumberIsRefusedAndToldSo) {
  TlsTransportOptions options = Options(kOne);
  options.peers = {AddressOf(kThree)};
  options.is_gone = [](ReplicaId number) { return number == kTwo; };
  Node& one = StartNode(std::move(options));
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return !two.rejected.empty(); }));
  EXPECT_THAT(two.rejected, testing::HasSubstr("was retired"));
  EXPECT_FALSE(one.transport->IsUp(kTwo));
}

TEST_F(TlsTransportTest, AGuestAsksAndIsAnsweredAndSaysNothingElse) {
  TlsTransportOptions options = Options(kOne);
  options.peers = {AddressOf(kTwo)};
  std::vector<std::string> guests;
  options.on_guest = [&](Guest guest, AppMessage message, std::function<void(AppMessage)> reply) {
    guests.push_back(absl::StrCat(guest.name, " ", guest.number.value, " ", message.bytes));
    reply(AppMessage{2, "answer to " + message.bytes});
  };
  Node& one = StartNode(std::move(options));
  TlsFiles files = FilesOf(*certificates_, kThree, kCluster);
  std::string bytes;
  absl::Status status;
  bool answered = false;
  std::thread guest([&] {
    GuestOptions ask{.cluster_id = kCluster, .name = "node-3", .files = files, .timeout = absl::Seconds(5)};
    absl::StatusOr<std::string> answer =
        AskAsGuest(ask, "127.0.0.1", ports_[kOne], AppMessage{2, "who is there?"});
    status = answer.status();
    if (answer.ok()) bytes = *answer;
    asio::post(context_, [&] { answered = true; });
  });
  EXPECT_TRUE(RunUntil([&] { return answered; }));
  guest.join();
  EXPECT_TRUE(status.ok()) << status;
  EXPECT_EQ(bytes, "answer to who is there?");
  EXPECT_THAT(guests, testing::ElementsAre("node-3 0 who is there?"));

  // A node whose number is not known here takes itself for a peer; only what it says of the cluster is heard.
  Node& three = StartNode(3);
  ASSERT_TRUE(RunUntil([&] { return three.transport->IsUp(kOne); }));
  three.transport->Send(kOne, AppMessage{1, "a transaction"});
  three.transport->Send(kOne, AppMessage{2, "news"});
  three.transport->Flush();
  ASSERT_TRUE(RunUntil([&] { return guests.size() == 2 && three.listener.received[kOne].size() == 1; }));
  EXPECT_EQ(guests[1], "node-3 3 news");
  EXPECT_TRUE(one.listener.received.empty());
  one.transport->SetPeers({AddressOf(kTwo), AddressOf(kThree)});
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kThree); })) << "now it is a peer";
  ASSERT_TRUE(RunUntil([&] {
    three.transport->Send(kOne, AppMessage{1, "a transaction"});
    three.transport->Flush();
    return !one.listener.received[kThree].empty();
  }));
}

TEST_F(TlsTransportTest, AGuestsCertificateIsOfItsName) {
  TlsTransportOptions options = Options(kOne);
  options.on_guest = [](Guest, AppMessage, std::function<void(AppMessage)> reply) {
    reply(AppMessage{2, "x"});
  };
  StartNode(std::move(options));
  TlsTransportOptions three = Options(kThree);
  three.self = ReplicaId{9};
  three.name = "node-9";
  absl::Status listening = TlsTransport(std::move(three), context_, clock_, metrics_).Listen();
  EXPECT_THAT(std::string(listening.message()), testing::HasSubstr("not issued for node-9."));
}

TEST_F(TlsTransportTest, GarbageAndPlainTextCloseOnlyTheirConnection) {
  Node& one = StartNode(1);
  Node& two = StartNode(2);
  ASSERT_TRUE(RunUntil([&] { return one.transport->IsUp(kTwo) && two.transport->IsUp(kOne); }));
  std::vector<tcp::socket> sockets;
  for (int i = 0; i < 100; ++i) {
    tcp::socket& socket = sockets.emplace_back(context_);
    socket.connect(tcp::endpoint(asio::ip::address_v4::loopback(), ports_[kOne]));
    if (i % 2 == 0) asio::write(socket, asio::buffer("GET / HTTP/1.1\r\n\r\n", 18));
  }
  RunFor(300);
  one.transport->Send(kTwo, AppMessage{1, "still here"});
  one.transport->Flush();
  ASSERT_TRUE(RunUntil([&] { return two.listener.received[kOne].size() == 1; }));
  EXPECT_EQ(one.listener.downs, 0);
}

TEST_F(TlsTransportTest, ATakenPortAndBadCertificatesAreNamed) {
  StartNode(1);
  TlsTransport second(Options(kOne), context_, clock_, metrics_);
  absl::Status taken = second.Listen();
  EXPECT_EQ(taken.code(), absl::StatusCode::kUnavailable);
  EXPECT_THAT(std::string(taken.message()), testing::HasSubstr(absl::StrCat(ports_[kOne])));

  TlsTransportOptions two = Options(kTwo);
  auto listen = [&](TlsFiles files) {
    TlsTransportOptions options = two;
    options.files = std::move(files);
    return TlsTransport(std::move(options), context_, clock_, metrics_).Listen();
  };
  TlsFiles good = two.files;
  EXPECT_TRUE(listen(good).ok());
  absl::Status missing = listen({"/nowhere/x.pem", good.key, good.ca});
  EXPECT_EQ(missing.code(), absl::StatusCode::kInvalidArgument);
  EXPECT_THAT(std::string(missing.message()), testing::HasSubstr("/nowhere/x.pem"));
  TlsFiles three = FilesOf(*certificates_, kThree, kCluster);
  EXPECT_THAT(std::string(listen({good.certificate, three.key, good.ca}).message()),
              testing::HasSubstr("private key"));
  EXPECT_THAT(std::string(listen(three).message()), testing::HasSubstr("not issued for node-2."));
  TestCertificates other(directory_.string(), "other-ca");
  EXPECT_THAT(std::string(listen({good.certificate, good.key, other.ca()}).message()),
              testing::HasSubstr("cannot be verified with the CA file"));
  TestCertificates::Files expired = certificates_->Issue(PeerCertificateName("node-2", kCluster), "", -60);
  EXPECT_THAT(std::string(listen({expired.certificate, expired.key, expired.ca}).message()),
              testing::HasSubstr("expired"));
}

}  // namespace
}  // namespace paxledger
