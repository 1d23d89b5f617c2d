// The client against servers of this test. Every name is resolved by the test, and only ever to 127.0.0.1; what the guard makes
// of other addresses is in tests/unit/services/address_guard_test.cc, without sockets.

#include "services/http_client/outbound.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <future>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "base/system_clock.h"
#include "services/http_client/resolver.h"
#include "tests/integration/held_port.h"
#include "tests/integration/scripted_server.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;
using Texts = std::vector<std::string>;

std::string MakeFolderOfTest() {
  std::string folder = absl::StrCat(testing::TempDir(), "outbound_test.", ::getpid());
  std::filesystem::create_directories(folder);
  return folder;
}

class OutboundRequests : public testing::Test {
 protected:
  ~OutboundRequests() override { std::filesystem::remove_all(folder); }

  OutboundOptions Options() {
    return {.allowed_ports = {server.port()},
            .loopback_for_tests = true,
            .ca_file = authority.ca(),
            .resolver_for_tests = [](const std::string& host) {
              return host == "gone.test" ? Texts{} : Texts{"127.0.0.1"};
            }};
  }
  std::string Url(const std::string& host = "hooks.test") const {
    return absl::StrCat("https://", host, ":", server.port(), "/in");
  }

  std::future<OutboundAnswer> Begin(OutboundRequest request) {
    std::promise<OutboundAnswer> answer;
    std::future<OutboundAnswer> coming = answer.get_future();
    client->Send(std::move(request),
                 [to = std::move(answer)](OutboundAnswer came) mutable { to.set_value(std::move(came)); });
    return coming;
  }
  OutboundAnswer Ask(OutboundRequest request) { return Begin(std::move(request)).get(); }
  std::string_view Failure(OutboundRequest request) { return FailureName(Ask(std::move(request)).failure); }

  /// A body that begins with "!" is sent back as the whole answer; any other request is the body of a 200.
  std::string Answer(const std::string& request) {
    connections.insert(std::this_thread::get_id());
    const std::string body = request.substr(request.find("\r\n\r\n") + 4);
    return body.starts_with("!") ? body.substr(1) : ScriptedServer::Reply("200 OK", request);
  }
  OutboundRequest Wanting(const std::string& answer) const {
    return {.method = "POST", .url = Url(), .body = "!" + answer};
  }

  const std::string folder = MakeFolderOfTest();
  TestCertificates authority{folder};
  const TestCertificates::Files files = authority.Issue("receiver", "DNS:hooks.test");
  std::set<std::thread::id> connections;
  ScriptedServer server{Speech::kTls, files, [this](const std::string& request) { return Answer(request); }};
  std::unique_ptr<Outbound> client = Outbound::Create(Options()).value();
};

TEST_F(OutboundRequests, GoToTheResolvedAddressUnderTheirNameOnOneConnection) {
  const std::string body(2 << 20, 'b');
  for (int i = 0; i < 3; ++i) {
    const OutboundAnswer answer =
        Ask({.method = "POST", .url = Url(), .headers = "A: 1\r\nB: 2\r\n", .body = "text"});
    EXPECT_EQ(answer.status, 200);
    EXPECT_THAT(answer.body, testing::StartsWith(absl::StrCat(
                                 "POST /in HTTP/1.1\r\nHost: hooks.test:", server.port(), "\r\n")));
    EXPECT_THAT(answer.body, HasSubstr("\r\nA: 1\r\nB: 2\r\n"));
    EXPECT_THAT(answer.body, testing::EndsWith("\r\n\r\ntext"));
  }
  EXPECT_THAT(Ask({.method = "POST", .url = Url(), .body = body, .answer_bytes_max = 4 << 20}).body,
              testing::Not(HasSubstr("Expect:")));
  EXPECT_THAT(server.asked(), SizeIs(4));
  EXPECT_THAT(connections, SizeIs(1));
}

TEST_F(OutboundRequests, NeedACertificateOfTheirNameFromAnAuthorityOfTheirOwn) {
  const TestCertificates other(folder, "other");
  ASSERT_EQ(Failure({.url = Url()}), "none");  // leaves a connection that none of the next may use
  EXPECT_EQ(Failure({.url = Url("other.test")}), "tls");
  EXPECT_EQ(Failure({.url = Url(), .ca_file = other.ca()}), "tls");
  EXPECT_EQ(Failure({.url = Url(), .reach = Reach::kOperators}), "tls");
  EXPECT_EQ(Failure({.url = Url(), .reach = Reach::kOperators, .ca_file = authority.ca()}), "none");
  EXPECT_FALSE(Outbound::Create({.ca_file = folder + "/missing.pem"}).ok());
}

TEST_F(OutboundRequests, ThatAreGuardedNeverReachLoopbackEvenWhereAConnectionIsOpen) {
  OutboundOptions options = Options();
  options.loopback_for_tests = false;
  options.allowed_networks = {"127.0.0.0/8"};
  options.allowed_hosts = {"hooks.test"};
  client = Outbound::Create(options).value();
  ASSERT_EQ(Failure({.url = Url(), .reach = Reach::kOperators, .ca_file = authority.ca()}), "none");
  EXPECT_TRUE(client->CheckUrl(Url()).ok());
  EXPECT_EQ(Failure({.url = Url(), .ca_file = authority.ca()}), "not_allowed");
  EXPECT_FALSE(client->CheckUrl(server.url()).ok());
  EXPECT_EQ(Failure({.url = server.url()}), "not_allowed");
  EXPECT_THAT(server.asked(), SizeIs(1));
}

TEST_F(OutboundRequests, UseTheAddressesThatWereJudgedAndAskAgainLater) {
  std::atomic<int> lookups = 0;
  OutboundOptions options = Options();
  options.resolver_for_tests = [&](const std::string&) {
    return ++lookups == 1 ? Texts{"127.0.0.1"} : Texts{};
  };
  client = Outbound::Create(options).value();
  EXPECT_EQ(Failure({.url = Url()}), "none");
  EXPECT_EQ(lookups, 1);
  std::this_thread::sleep_for(std::chrono::milliseconds(1100));
  EXPECT_EQ(Failure({.url = Url()}), "no_address");
  EXPECT_THAT(server.asked(), SizeIs(1));
}

TEST_F(OutboundRequests, FollowNeitherARedirectNorAProxyOfTheEnvironment) {
  ScriptedServer bystander(Speech::kPlain, files,
                           [](const std::string&) { return ScriptedServer::Reply("200 OK", ""); });
  const std::string place = absl::StrCat("http://127.0.0.1:", bystander.port(), "/");
  ::setenv("https_proxy", place.c_str(), 1);
  ::setenv("no_proxy", "", 1);
  EXPECT_EQ(Ask(Wanting(ScriptedServer::Reply("307 There", "", "Location: " + place + "\r\n"))).status, 307);
  ::unsetenv("https_proxy");
  EXPECT_THAT(bystander.asked(), IsEmpty());
  EXPECT_EQ(Ask({.url = place, .reach = Reach::kOperators}).status, 200);
}

TEST_F(OutboundRequests, ReadLittleOfAnAnswer) {
  const OutboundAnswer cut =
      Ask(Wanting(ScriptedServer::Reply("429 Slow", std::string(100'000, 'x'), "Retry-After: 7\r\n")));
  EXPECT_EQ(cut.status, 429);
  EXPECT_EQ(cut.retry_after_s, 7);
  EXPECT_EQ(cut.body.size(), 16'384U);
  std::string head;
  for (int i = 0; i < 4000; ++i) head += "More: of the same\r\n";
  EXPECT_EQ(Failure(Wanting(ScriptedServer::Reply("200 OK", "", head))), "connection");
  EXPECT_EQ(Failure(Wanting("220 this is no HTTP\r\n")), "connection");
}

TEST_F(OutboundRequests, EndInTimeWhateverHangsAndHoldUpNoOthers) {
  std::promise<void> release;
  OutboundOptions options = Options();
  options.nodes = [] { return Texts{"127.0.0.1", "gone.test"}; };
  options.resolver_for_tests = [usual = options.resolver_for_tests,
                                released = release.get_future().share()](const std::string& host) {
    if (host != "slow.test") return usual(host);
    released.wait();
    return Texts{};
  };
  client = Outbound::Create(options).value();
  const HeldPort nobody;
  std::future<OutboundAnswer> unresolved = Begin({.url = Url("slow.test"), .timeout_us = 60'000'000});
  EXPECT_EQ(Failure({.url = Url("slow.test"), .timeout_us = 100'000}), "timeout");
  OutboundRequest unfinished = Wanting("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n");
  unfinished.timeout_us = 300'000;
  EXPECT_EQ(Failure(unfinished), "timeout");
  EXPECT_EQ(Failure({.url = absl::StrCat("http://127.0.0.1:", nobody.number())}), "connection");
  EXPECT_EQ(Failure({.url = Url("gone.test")}), "no_address");
  EXPECT_EQ(Failure({.url = Url()}), "none");
  client.reset();
  EXPECT_EQ(unresolved.get().failure, OutboundFailure::kStopped);
  release.set_value();
}

TEST_F(OutboundRequests, AreBoundedForEachReachAndAllEndAtAStop) {
  const ScriptedServer silent(Speech::kNothing, files, nullptr);
  const OutboundRequest hanging{.url = absl::StrCat("http://127.0.0.1:", silent.port())};
  std::vector<std::future<OutboundAnswer>> under_way;
  for (int i = 0; i < 256; ++i) under_way.push_back(Begin(hanging));
  EXPECT_EQ(Failure(hanging), "busy");
  EXPECT_EQ(Failure({.url = Url(), .reach = Reach::kOperators, .ca_file = authority.ca()}), "none");
  client->Stop();
  for (std::future<OutboundAnswer>& answer : under_way) {
    ASSERT_EQ(answer.wait_for(std::chrono::seconds(0)), std::future_status::ready);
    EXPECT_EQ(answer.get().failure, OutboundFailure::kStopped);
  }
  EXPECT_EQ(Failure(hanging), "stopped");
}

template <class Ask>
Resolver::Addresses Awaited(Ask ask) {
  while (true) {
    if (std::optional<Resolver::Addresses> found = ask()) return *std::move(found);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

TEST(Resolver, AsksTheMachine) {
  Resolver resolver(nullptr, nullptr);
  EXPECT_THAT(Awaited([&] { return resolver.Fresh("localhost", 0); }),
              testing::Contains(*IpAddress::Parse("127.0.0.1")));
}

TEST(Resolver, KnowsTheAddressesOfANodeWhoseNameIsGone) {
  std::atomic<int> lookups = 0;
  Resolver resolver([&](const std::string&) { return ++lookups == 1 ? Texts{"127.0.0.1"} : Texts{}; },
                    nullptr);
  EXPECT_THAT(Awaited([&] { return resolver.Known("node.test", 0); }), SizeIs(1));
  const int64_t later_us = SystemClock().MonotonicMicros() + 1;
  std::this_thread::sleep_for(std::chrono::milliseconds(1));
  EXPECT_THAT(Awaited([&] { return resolver.Fresh("node.test", later_us); }), IsEmpty());
  EXPECT_THAT(resolver.Known("node.test", later_us).value(), SizeIs(1));
}

}  // namespace
}  // namespace paxledger
