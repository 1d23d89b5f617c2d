// What a client makes of outcomes that are unknown, and of servers that are no API server of its cluster.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <deque>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "api/client.h"
#include "tests/integration/held_port.h"
#include "tests/integration/scripted_server.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr char kPosted[] =
    R"({"id":"pay-1","debit_account":"a","credit_account":"b","amount":"5","asset":"USD/2","status":"posted"})";

class ClientTrouble : public testing::Test {
 protected:
  void SetUp() override {
    directory_ = absl::StrCat(testing::TempDir(), "client_trouble_test.", ::getpid());
    std::filesystem::create_directories(directory_);
    authority_ = std::make_unique<TestCertificates>(directory_);
    files_ = authority_->Issue("localhost", "DNS:localhost,IP:127.0.0.1");
  }
  void TearDown() override {
    servers_.clear();
    std::filesystem::remove_all(directory_);
  }

  ScriptedServer& Serve(Speech speech, const TestCertificates::Files& files, ScriptedServer::Answer answer,
                        uint16_t port = 0) {
    servers_.push_back(std::make_unique<ScriptedServer>(speech, files, std::move(answer), port));
    urls_.push_back(servers_.back()->url());
    return *servers_.back();
  }
  static std::string Posts(const std::string&) { return ScriptedServer::Reply("201 Created", kPosted); }
  static std::string NoHttps(const std::string&) { return ScriptedServer::Reply("400 Bad Request", ""); }

  /// Unknown at first: with a Location, which says no more, or without.
  static ScriptedServer::Answer Doubts(std::string location) {
    return [location = std::move(location), posts = 0](const std::string& request) mutable {
      if (request.starts_with("GET")) return ScriptedServer::Reply("200 OK", R"({"status":"in_doubt"})");
      if (++posts == 3) return ScriptedServer::Reply("201 Created", kPosted);
      return ScriptedServer::Reply("202 Accepted", R"({"id":"pay-1","status":"in_doubt"})", location);
    };
  }

  /// A port at which nobody listens.
  uint16_t FreePort() { return held_.emplace_back().number(); }

  ClientAnswer Pay(ClientOptions options) {
    options.endpoints = urls_;
    if (options.ca_file.empty()) options.ca_file = files_.ca;
    absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(std::move(options));
    EXPECT_TRUE(client.ok()) << client.status();
    // A client that kept trying until its timeout would hang the test.
    return (*client)->Call({.method = HttpMethod::kPost,
                            .target = "/v1/ledgers/main/transfers",
                            .body = "{}",
                            .timeout = absl::Hours(1)});
  }

  /// What `ledgerctl WORDS` prints, and behind it "exit N".
  std::string Run(const std::string& words, const std::string& ca) {
    const std::string command =
        absl::StrCat("PAXLEDGER_API_KEY=all " PAXLEDGER_LEDGERCTL " ", words, " --endpoints ",
                     absl::StrJoin(urls_, ","), " --ca ", ca, " 2>&1; echo exit $?");
    FILE* pipe = popen(command.c_str(), "r");
    if (pipe == nullptr) return "no shell";
    std::string out;
    char buffer[4096];
    while (size_t n = fread(buffer, 1, sizeof(buffer), pipe)) out.append(buffer, n);
    pclose(pipe);
    return out;
  }

  std::string directory_;
  std::unique_ptr<TestCertificates> authority_;
  TestCertificates::Files files_;
  std::vector<std::unique_ptr<ScriptedServer>> servers_;
  std::vector<std::string> urls_;
  std::deque<HeldPort> held_;
};

TEST_F(ClientTrouble, AsksAgainWhereTheOutcomeIsUnknown) {
  ScriptedServer& server = Serve(Speech::kTls, files_, Doubts(""));
  const ClientAnswer answer = Pay({});
  ASSERT_TRUE(answer.failure.ok()) << answer.failure;
  EXPECT_EQ(answer.http_status, 201);
  EXPECT_EQ(answer.attempts, 3u);
  EXPECT_THAT(server.asked(), testing::SizeIs(3));
}

TEST_F(ClientTrouble, ReadsTheLocationOfAnUnknownOutcomeFirst) {
  ScriptedServer& server = Serve(Speech::kTls, files_, Doubts("Location: /v1/where\r\n"));
  const ClientAnswer answer = Pay({});
  ASSERT_TRUE(answer.failure.ok()) << answer.failure;
  EXPECT_EQ(answer.http_status, 201);
  const std::string post = "POST /v1/ledgers/main/transfers HTTP/1.1";
  const std::string look = "GET /v1/where HTTP/1.1";
  EXPECT_THAT(server.asked(), ElementsAre(post, look, post, look, post));
}

TEST_F(ClientTrouble, AsksAgainWhereAServerOrAProxyBreaksOff) {
  for (const std::string status :
       {"500 Internal Server Error", "502 Bad Gateway", "503 Service Unavailable", "504 Gateway Timeout"}) {
    urls_.clear();
    Serve(Speech::kTls, files_, [status, posts = 0](const std::string& request) mutable {
      return request.starts_with("POST") && ++posts == 1 ? ScriptedServer::Reply(status, "") : Posts(request);
    });
    EXPECT_EQ(Pay({}).http_status, 201) << status;
  }
}

TEST_F(ClientTrouble, GivesAFaultThatLastsToItsCaller) {
  Serve(Speech::kTls, files_,
        [](const std::string&) { return ScriptedServer::Reply("500 Internal Server Error", ""); });
  const ClientAnswer answer = Pay({});
  EXPECT_EQ(answer.failure.code(), absl::StatusCode::kDeadlineExceeded);
  EXPECT_EQ(answer.http_status, 500);
  EXPECT_EQ(answer.attempts, 3u);
}

TEST_F(ClientTrouble, AKeyThatIsRefusedLaterLeavesTheOutcomeUnknown) {
  Serve(Speech::kTls, files_, [posts = 0](const std::string&) mutable {
    return ScriptedServer::Reply(++posts == 1 ? "202 Accepted" : "401 Unauthorized", "");
  });
  const ClientAnswer answer = Pay({});
  EXPECT_EQ(answer.failure.code(), absl::StatusCode::kDeadlineExceeded);
  EXPECT_THAT(std::string(answer.failure.message()), HasSubstr("401"));
}

TEST_F(ClientTrouble, LedgerctlOutlivesAnUnknownOutcome) {
  const std::string post = "transfer post --debit a --credit b --amount 0.05 --asset USD/2 --id pay-1";
  Serve(Speech::kTls, files_, Doubts("Location: /v1/where\r\n"));
  EXPECT_THAT(Run(post, files_.ca), AllOf(HasSubstr("posted"), HasSubstr("exit 0")));
  urls_.clear();
  Serve(Speech::kTls, files_, Doubts(""));
  EXPECT_THAT(Run(post, files_.ca), AllOf(HasSubstr("posted"), HasSubstr("exit 0")));
}

TEST_F(ClientTrouble, SaysAtOnceWhatIsWrongWithACertificate) {
  struct Case {
    TestCertificates::Files server;
    std::string says;
  };
  TestCertificates stranger(directory_, "stranger");
  const Case cases[] = {
      {stranger.Issue("other", "DNS:localhost,IP:127.0.0.1"), "use the CA file of this cluster"},
      {authority_->Issue("elsewhere", "DNS:ledger.example,IP:10.0.0.7"),
       "is for ledger.example, 10.0.0.7 and not for 127.0.0.1"},
      {authority_->Issue("old", "IP:127.0.0.1", -60), "has expired"},
  };
  for (const Case& wrong : cases) {
    urls_.clear();
    Serve(Speech::kTls, wrong.server, Posts);
    Serve(Speech::kTls, wrong.server, Posts);
    const ClientAnswer answer = Pay({});
    EXPECT_EQ(answer.failure.code(), absl::StatusCode::kUnavailable);
    EXPECT_THAT(std::string(answer.failure.message()),
                AllOf(HasSubstr(urls_[0]), HasSubstr(urls_[1]), HasSubstr(wrong.says)));
    EXPECT_THAT(Run("account get a", files_.ca), AllOf(HasSubstr(wrong.says), HasSubstr("exit 4")));
  }
}

TEST_F(ClientTrouble, SaysSoonThatNobodyListens) {
  urls_ = {absl::StrCat("https://127.0.0.1:", FreePort()), absl::StrCat("https://127.0.0.1:", FreePort())};
  const ClientAnswer answer = Pay({});
  EXPECT_EQ(answer.failure.code(), absl::StatusCode::kUnavailable);
  EXPECT_THAT(std::string(answer.failure.message()),
              AllOf(HasSubstr(urls_[0]), HasSubstr(urls_[1]),
                    HasSubstr("connection refused: is the server running")));
  EXPECT_THAT(Run("account get a", files_.ca), AllOf(HasSubstr("connection refused"), HasSubstr("exit 4")));
}

TEST_F(ClientTrouble, SaysWhyItWaitsForACluster) {
  TestCertificates stranger(directory_, "stranger");
  Serve(Speech::kTls, stranger.Issue("other", "IP:127.0.0.1"), Posts);
  EXPECT_THAT(
      Run("cluster wait --timeout 1s", files_.ca),
      AllOf(HasSubstr("still trying"), HasSubstr("use the CA file of this cluster"), HasSubstr("exit 4")));
}

TEST_F(ClientTrouble, SaysSoonThatANameIsUnknown) {
  urls_ = {
      absl::StrCat("https://", std::string(70, 'a'), ":7101")};  // no name can be so long: nobody is asked
  EXPECT_THAT(std::string(Pay({}).failure.message()), HasSubstr("cannot be resolved"));
}

TEST_F(ClientTrouble, RefusesAnEndpointWithoutAPort) {
  ClientOptions options;
  options.ca_file = files_.ca;
  for (const char* url :
       {"https://127.0.0.1:99999", "https://127.0.0.1:0", "http://127.0.0.1:7101", "https://"}) {
    options.endpoints = {url};
    EXPECT_EQ(Client::Create(options).status().code(), absl::StatusCode::kInvalidArgument) << url;
  }
}

TEST_F(ClientTrouble, SaysAtOnceThatAServerSpeaksNoTls) {
  Serve(Speech::kPlain, files_, NoHttps);
  EXPECT_THAT(std::string(Pay({}).failure.message()), HasSubstr("does not respond with TLS"));
}

TEST_F(ClientTrouble, TellsOfASilentServerWhileItWaits) {
  Serve(Speech::kNothing, files_, NoHttps);
  const std::string said = Run("account get a", files_.ca);
  EXPECT_THAT(said, AllOf(HasSubstr("still trying"), HasSubstr("accepts connections but does not respond"),
                          HasSubstr("exit 4")));
}

TEST_F(ClientTrouble, OpensFewConnectionsBeforeTheFirstAreThere) {
  Serve(Speech::kNothing, files_, NoHttps);
  ClientOptions options;
  options.endpoints = urls_;
  options.ca_file = files_.ca;
  absl::StatusOr<std::unique_ptr<Client>> client = Client::Create(std::move(options));
  ASSERT_TRUE(client.ok()) << client.status();
  for (int i = 0; i < 200; ++i) (*client)->Send({.target = "/readyz"}, [](const ClientAnswer&) {});
  (*client)->After(absl::Milliseconds(500), [&] { (*client)->Stop(); });
  (*client)->Run();
  EXPECT_EQ((*client)->counters().connections, 8u);
}

TEST_F(ClientTrouble, WaitsForAClusterThatStarts) {
  const uint16_t port = FreePort();
  urls_ = {absl::StrCat("https://127.0.0.1:", port)};
  std::future<ClientAnswer> answer = std::async(std::launch::async, [this] { return Pay({}); });
  std::this_thread::sleep_for(std::chrono::milliseconds(800));
  ScriptedServer late(Speech::kTls, files_, Posts, port);
  EXPECT_EQ(answer.get().http_status, 201);
}

TEST_F(ClientTrouble, DoesNotTryEachOldConnectionToAServerThatStartedAnew) {
  const uint16_t port = FreePort();
  Serve(Speech::kTls, files_, Posts, port);
  const std::unique_ptr<Client> client =
      Client::Create({.endpoints = urls_, .ca_file = files_.ca, .api_key = ""}).value();
  const ClientRequest pay{.method = HttpMethod::kPost, .target = "/v1/ledgers/main/transfers", .body = "{}"};
  int open = 200;
  for (int i = open; i > 0; --i) {
    client->Send(pay, [&](const ClientAnswer&) {
      if (--open == 0) client->Stop();
    });
  }
  client->Run();
  client->After(absl::Milliseconds(300), [&] { client->Stop(); });
  client->Run();  // the last handshakes
  ASSERT_GE(client->counters().connections, 8u);
  servers_.clear();
  Serve(Speech::kTls, files_, Posts, port);
  const ClientAnswer answer = client->Call(pay);
  EXPECT_EQ(answer.http_status, 201);
  EXPECT_LE(answer.attempts, 3u);
}

TEST_F(ClientTrouble, PassesOverAServerOfAnotherCluster) {
  TestCertificates stranger(directory_, "stranger");
  Serve(Speech::kTls, stranger.Issue("other", "IP:127.0.0.1"), Posts);
  Serve(Speech::kPlain, files_, NoHttps);
  Serve(Speech::kTls, files_, Posts);
  for (int i = 0; i < 5; ++i) EXPECT_EQ(Pay({}).endpoint, 2u);
}

TEST_F(ClientTrouble, ConnectsAheadToThoseThatAnswer) {
  Serve(Speech::kTls, files_, Posts);
  urls_.push_back(absl::StrCat("https://127.0.0.1:", FreePort()));
  const std::unique_ptr<Client> client =
      Client::Create({.endpoints = urls_, .ca_file = files_.ca, .api_key = "", .discover = false}).value();
  client->Connect(20);
  const uint64_t ahead = client->counters().connections;
  EXPECT_GT(ahead, 20u);
  EXPECT_LT(ahead, 40u);
  int open = 20;
  for (int i = open; i > 0; --i) {
    client->Send({.target = "/readyz", .only = 0}, [&](const ClientAnswer& answer) {
      EXPECT_EQ(answer.http_status, 201);
      if (--open == 0) client->Stop();
    });
  }
  client->Run();
  EXPECT_LT(client->counters().connections, ahead + 8) << "more than the probes of the absent one";
}

class SheddingServer : public ClientTrouble {
 protected:
  /// How many of 200 payments that are not sent again, all meant for the first API server, are booked.
  int PayMany() {
    auto client =
        *Client::Create({.endpoints = urls_, .ca_file = files_.ca, .api_key = "", .discover = false});
    int booked = 0;
    for (int i = 0; i < 200; ++i) {
      const ClientAnswer answer = client->Call({.method = HttpMethod::kPost,
                                                .target = "/v1/ledgers/main/transfers",
                                                .body = absl::StrCat("{\"id\":\"", i, "\"}"),
                                                .prefer = 0,
                                                .when_shed = WhenShed::kGiveUp});
      EXPECT_NE(answer.shed, answer.http_status == 201);
      if (!answer.shed) ++booked;
    }
    return booked;
  }
  static ScriptedServer::Answer Refuses(std::string status, std::string code, std::string level) {
    return [=](const std::string& request) {
      if (request.starts_with("GET")) return ScriptedServer::Reply("200 OK", "{}");
      return ScriptedServer::Reply(status, absl::StrCat("{\"code\":\"", code, "\",\"retryable\":true}"),
                                   absl::StrCat("Admission-Level: ", level, "\r\n"));
    };
  }
};

TEST_F(SheddingServer, IsSentOneInAHundredOfWhatItWouldRefuseAndNoOtherGetsTheRest) {
  ScriptedServer& full = Serve(Speech::kTls, files_, Refuses("429 Too Many", "overloaded", "0.127;ttl=60"));
  Serve(Speech::kTls, files_, Posts);
  EXPECT_EQ(PayMany(), 0);
  EXPECT_THAT(full.asked(), testing::Contains(testing::StartsWith("POST")).Times(2));
}

TEST_F(SheddingServer, IsPassedByWhereItAloneIsFull) {
  Serve(Speech::kTls, files_, Refuses("503 Unavailable", "door_busy", "0.127;ttl=60;door"));
  Serve(Speech::kTls, files_, Posts);
  EXPECT_EQ(PayMany(), 198);
}

}  // namespace
}  // namespace paxledger
