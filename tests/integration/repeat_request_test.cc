// How `ledgerd setup` and `ledgerd try` wait for a node, and what they report when they give up.
#include "ops/ledgerd/repeat_request.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <string>

#include "absl/strings/str_cat.h"
#include "tests/integration/held_port.h"
#include "tests/integration/scripted_server.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {
namespace {

class RepeatRequest : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directories(directory_);
    files_ = TestCertificates(directory_).Issue("localhost", "IP:127.0.0.1");
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  absl::Status Ask(const std::string& endpoint, int attempts,
                   absl::Duration timeout = absl::Seconds(30)) const {
    return RepeatUntilSuccess({.endpoint = endpoint,
                               .ca_file = files_.ca,
                               .path = "/readyz",
                               .timeout = timeout,
                               .pause = absl::Milliseconds(1)},
                              [&] { return --attempts == 0; });
  }
  static ScriptedServer::Answer ReadyAtThirdRequest() {
    return [requests = 0](const std::string&) mutable {
      return ++requests < 3 ? ScriptedServer::Reply("503 Service Unavailable", "starting")
                            : ScriptedServer::Reply("200 OK", "");
    };
  }

  const std::string directory_ = absl::StrCat(testing::TempDir(), "repeat_request_test.", ::getpid());
  TestCertificates::Files files_;
};

TEST_F(RepeatRequest, WaitsUntilTheNodeIsReady) {
  ScriptedServer server(Speech::kTls, files_, ReadyAtThirdRequest());
  EXPECT_EQ(Ask(server.url(), 10), absl::OkStatus());
  EXPECT_THAT(server.asked(), testing::SizeIs(3));
}

TEST_F(RepeatRequest, ReportsTheLastResponse) {
  ScriptedServer server(Speech::kTls, files_, ReadyAtThirdRequest());
  EXPECT_EQ(Ask(server.url(), 2), absl::UnavailableError("starting"));
}

TEST_F(RepeatRequest, SaysWhyThereWasNoResponse) {
  const HeldPort port;
  const std::string closed = absl::StrCat("https://127.0.0.1:", port.number());
  EXPECT_THAT(Ask(closed, 1).ToString(), testing::HasSubstr(closed + ": connection refused"));
  ScriptedServer stranger(Speech::kTls,
                          TestCertificates(directory_, "stranger").Issue("other", "IP:127.0.0.1"),
                          ReadyAtThirdRequest());
  EXPECT_THAT(Ask(stranger.url(), 1).ToString(), testing::HasSubstr("use the CA file of this cluster"));
  ScriptedServer silent(Speech::kNothing, files_, ReadyAtThirdRequest());
  EXPECT_THAT(Ask(silent.url(), 1, absl::Seconds(1)).ToString(), testing::HasSubstr("does not respond"));
}

TEST_F(RepeatRequest, RejectsAMissingCaFile) {
  const HeldPort port;
  files_.ca = directory_ + "/missing.pem";
  EXPECT_TRUE(absl::IsInvalidArgument(Ask(absl::StrCat("https://127.0.0.1:", port.number()), 1)));
}

}  // namespace
}  // namespace paxledger
