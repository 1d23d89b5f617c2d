// The C++ client behind a firewall that rejects combined requests, and on a link that is slow for large bodies.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "api/client.h"
#include "tests/integration/scripted_server.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {
namespace {

using testing::Each;
using testing::HasSubstr;

class ClientBehindGateway : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directories(folder_);
    files_ = TestCertificates(folder_).Issue("gateway", "IP:127.0.0.1");
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  ScriptedServer Serve(ScriptedServer::Answer answer) { return {Speech::kTls, files_, std::move(answer)}; }
  std::unique_ptr<Client> ClientOf(ClientOptions options) {
    options.ca_file = files_.ca;
    return Client::Create(std::move(options)).value();
  }
  static std::string Booked() {
    return ScriptedServer::Reply("201 Created", R"({"id":"p","status":"posted"})");
  }

  /// The statuses of three concurrent payments, where a combined request gets `rejection`.
  std::vector<int> PayThrough(const std::string& rejection) {
    const ScriptedServer gateway = Serve([&](const std::string& request) {
      return absl::StrContains(request, "application/http") ? rejection : Booked();
    });
    const std::unique_ptr<Client> client =
        ClientOf({.endpoints = {gateway.url()}, .ca_file = "", .api_key = "", .combine = true});
    std::vector<int> statuses;
    for (int i = 0; i < 3; ++i) {
      client->Send({.method = HttpMethod::kPost, .target = "/v1/ledgers/main/transfers", .body = "{}"},
                   [&](const ClientAnswer& answer) {
                     statuses.push_back(answer.http_status);
                     if (statuses.size() == 3) client->Stop();
                   });
    }
    client->Run();
    return statuses;
  }

  static ClientRequest Upload(size_t bytes) {
    return {.method = HttpMethod::kPost,
            .target = "/v1/ledgers/main/transfers",
            .body = std::string(bytes, ' '),
            .timeout = absl::Minutes(2),
            .server_deadline = absl::Milliseconds(100),
            .prefer = 0};
  }

 private:
  const std::string folder_ = absl::StrCat(testing::TempDir(), "client_gateway_test.", ::getpid());
  TestCertificates::Files files_;
};

TEST_F(ClientBehindGateway, SendsSinglyAfterAnyForeignRejectionOfACombinedRequest) {
  for (const char* status :
       {"400 Bad Request", "403 Forbidden", "406 Not Acceptable", "429 Too Many Requests"}) {
    for (const char* body : {"<html>blocked</html>", R"({"code":"blocked"})"})
      EXPECT_THAT(PayThrough(ScriptedServer::Reply(status, body)), Each(201)) << status << body;
  }
}

TEST_F(ClientBehindGateway, PassesOnTheApisRejectionOfACombinedRequest) {
  const char* problem = R"({"type":"urn:paxledger:problem:forbidden","code":"forbidden","retryable":false})";
  EXPECT_THAT(PayThrough(ScriptedServer::Reply("403 Forbidden", problem)), Each(403));
}

TEST_F(ClientBehindGateway, GivesALargeBodyItsTimeAndSendsItOnce) {
  std::string header;
  std::atomic<int> second_uploads = 0;
  {
    // While it holds the upload, this server does not respond to probes either.
    const ScriptedServer slow = Serve([&](const std::string& request) {
      if (request.starts_with("POST")) {
        header = request.substr(0, request.find("\r\n\r\n") + 2);
        std::this_thread::sleep_for(std::chrono::milliseconds(700));
      }
      return Booked();
    });
    const ScriptedServer other = Serve([&](const std::string& request) {
      if (request.starts_with("POST")) ++second_uploads;
      return Booked();
    });
    const ClientAnswer answer = ClientOf({.endpoints = {slow.url(), other.url()},
                                          .ca_file = "",
                                          .api_key = "",
                                          .answer_grace = absl::Milliseconds(100)})
                                    ->Call(Upload((31 << 16) - 1));
    EXPECT_EQ(answer.http_status, 201) << answer.failure;
    EXPECT_EQ(answer.attempts, 1U);
  }
  EXPECT_EQ(second_uploads, 0);
  EXPECT_THAT(header, HasSubstr("Request-Timeout-Ms: 30100\r\n"));
}

TEST_F(ClientBehindGateway, EndsALargeUploadAtTheCallsOwnTimeout) {
  const ScriptedServer silent = Serve([](const std::string&) { return ""; });
  ClientRequest request = Upload(4 << 20);
  request.timeout = absl::Milliseconds(300);
  const auto began = std::chrono::steady_clock::now();
  EXPECT_FALSE(ClientOf({.endpoints = {silent.url()}, .ca_file = "", .api_key = ""})
                   ->Call(std::move(request))
                   .failure.ok());
  EXPECT_LT(std::chrono::steady_clock::now() - began, std::chrono::seconds(30));
}

}  // namespace
}  // namespace paxledger
