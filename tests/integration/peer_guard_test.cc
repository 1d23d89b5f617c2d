// What a node hears from others, who hold a certificate of its cluster: from guests and from peers that say what no node says.
#include <openssl/x509.h>

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"
#include "replication/core/envelope.h"
#include "replication/net/guest.h"
#include "replication/net/tls_setup.h"
#include "tests/integration/tls_nodes.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

class PeerGuardTest : public TlsTransportTest {
 protected:
  /// Node 1, which knows node 2 as a peer and takes in guests.
  Node& StartHost() {
    TlsTransportOptions options = Options(kOne);
    options.peers = {AddressOf(kTwo)};
    options.on_guest = [this](Guest guest, AppMessage message, std::function<void(AppMessage)> reply) {
      guests_.push_back(absl::StrCat(guest.name, ": ", message.bytes));
      reply(AppMessage{2, std::string(answer_bytes_, 'x')});
    };
    return StartNode(std::move(options));
  }
  uint64_t Malformed() { return metrics_.counter("paxledger_peer_frames_malformed_total").value(); }
  /// Of the refusal that `stranger` heard, if it heard one.
  static std::string ReasonOf(const Stranger& stranger) {
    for (const PeerFrame& frame : stranger.heard) {
      if (frame.reject.has_value()) return frame.reject->reason;
    }
    return "";
  }

  std::vector<std::string> guests_;
  size_t answer_bytes_ = 10;
};

TEST_F(PeerGuardTest, AGuestWithoutANameIsNoPeer) {
  Node& one = StartHost();
  TlsFiles files = FilesOf(*certificates_, kThree, kCluster);
  const std::vector<PeerMessage> said{AppMessage{1, "a transaction"}, AppMessage{2, "news"}};
  std::map<std::string, std::shared_ptr<Stranger>> guests;  // by the names that they say
  for (const std::string name : {"", ".", "*", "node-3.", ".node-3", "*.node-3", "node-3\n", "node_3"})
    guests[name] = Dial(files, ports_[kOne], Frames(HelloOf(ReplicaId{}, name, ReplicaId{}), said));
  for (const auto& [name, guest] : guests) {
    ASSERT_TRUE(RunUntil([&stranger = *guest] { return stranger.over; })) << name;
    EXPECT_NE(ReasonOf(*guest), "") << name;
  }
  EXPECT_TRUE(one.listener.received.empty()) << "one was heard as a peer";
  EXPECT_TRUE(one.listener.clocks.empty()) << "the clock of one counts";
  EXPECT_THAT(guests_, testing::IsEmpty());
}

TEST_F(PeerGuardTest, AGuestThatAsksWithoutReadingIsLeft) {
  StartHost();
  answer_bytes_ = 100'000;
  std::vector<PeerMessage> questions(20'000, AppMessage{2, "?"});
  std::string bytes = Frames(HelloOf(ReplicaId{}, "node-3", ReplicaId{}), questions);
  Dial(FilesOf(*certificates_, kThree, kCluster), ports_[kOne], std::move(bytes));
  ASSERT_TRUE(RunUntil([&] { return !guests_.empty(); }));
  RunFor(200);
  EXPECT_LT(guests_.size(), 100u) << "each answer waits in memory";
}

TEST_F(PeerGuardTest, CertificatesForOtherPurposesAreRefused) {
  Node& one = StartHost();
  const std::string name = PeerCertificateName("node-2", kCluster);
  struct Case {
    const char* constraints;
    const char* usage;
    const char* why;
  };
  for (const Case& c : {Case{"CA:TRUE", "", "is a CA certificate"},
                        Case{"CA:FALSE", "serverAuth", "TLS client authentication"},
                        Case{"CA:FALSE", "clientAuth", "TLS server authentication"}}) {
    TlsTransportOptions own = Options(kTwo);  // issues a sound one under the same name
    TestCertificates::Files issued = certificates_->IssueFor(name, c.constraints, c.usage);
    TlsFiles files{issued.certificate, issued.key, issued.ca};
    auto peer = Dial(files, ports_[kOne], Frames(HelloOf(kTwo, "node-2", kOne), {AppMessage{1, "x"}}));
    ASSERT_TRUE(RunUntil([&] { return peer->over; })) << c.why;
    EXPECT_TRUE(one.listener.received.empty()) << c.why;
    own.files = files;
    absl::Status listening = TlsTransport(std::move(own), context_, clock_, metrics_).Listen();
    EXPECT_EQ(listening.code(), absl::StatusCode::kInvalidArgument);
    EXPECT_THAT(std::string(listening.message()), HasSubstr(c.why));
  }
  TestCertificates::Files both = certificates_->IssueFor(name, "CA:FALSE", "serverAuth,clientAuth");
  auto peer = Dial({both.certificate, both.key, both.ca}, ports_[kOne],
                   Frames(HelloOf(kTwo, "node-2", kOne), {AppMessage{1, "x"}}));
  ASSERT_TRUE(RunUntil([&] { return !one.listener.received[kTwo].empty(); }));
}

TEST_F(PeerGuardTest, WhatNoNodeSaysIsCountedAndEndsTheConnection) {
  Node& one = StartHost();
  TlsFiles files = FilesOf(*certificates_, kTwo, kCluster);
  auto garbage = std::make_shared<const std::string>("garbage");
  PaxosMessage proposal;
  proposal.index = LogIndex{1};
  proposal.proposed = Ballot::Of(0, kTwo);
  proposal.proposed_digest = Sha256(*garbage);
  proposal.value = garbage;
  uint64_t malformed = 0;
  for (const PeerMessage& message :
       {PeerMessage(proposal), PeerMessage(ForwardedCommands{.shard = {}, .commands = {garbage}})}) {
    auto peer =
        Dial(files, ports_[kOne], Frames(HelloOf(kTwo, "node-2", kOne), {message, AppMessage{1, "x"}}));
    ASSERT_TRUE(RunUntil([&] { return peer->over; }));
    EXPECT_EQ(Malformed(), ++malformed);
  }
  auto peer = Dial(files, ports_[kOne],
                   Frames(HelloOf(kTwo, "node-2", kOne), {AppMessage{1, "x"}}, {.wall_us = INT64_MIN}));
  ASSERT_TRUE(RunUntil([&] { return peer->over; }));
  EXPECT_EQ(Malformed(), ++malformed);
  EXPECT_TRUE(one.listener.received.empty());
  EXPECT_TRUE(one.listener.values.empty());
}

TEST_F(PeerGuardTest, StrangersThatSayNothingKeepNoPeerOut) {
  Node& one = StartNode(1);
  std::vector<tcp::socket> silent;
  for (int i = 0; i < 200; ++i) {
    silent.emplace_back(context_).connect(tcp::endpoint(asio::ip::address_v4::loopback(), ports_[kOne]));
  }
  RunFor(100);
  Node& two = StartNode(2);
  EXPECT_TRUE(RunUntil([&] { return two.transport->IsUp(kOne) && one.transport->IsUp(kTwo); }, 2));
}

TEST_F(PeerGuardTest, ARefusalCountsOnlyFromThePeerItself) {
  Node& one = StartNode(1);
  // At the address of node 2 is node 3, which says that number 1 was given up.
  TlsTransportOptions three = Options(kThree);
  three.listen_port = ports_[kTwo];
  three.peers.clear();
  three.is_gone = [](ReplicaId number) { return number == kOne; };
  StartNode(std::move(three));
  RunFor(600);
  EXPECT_EQ(one.rejected, "") << "whoever is told this for good gives its disk up";
}

}  // namespace
}  // namespace paxledger
