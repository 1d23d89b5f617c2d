#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/server/server.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/integration/http_test_client.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {

/// The HTTPS door over a real TLS socket, before a service that answers from another thread.
class ApiServerTest : public testing::Test {
 protected:
  void SetUp() override {
    directory_ = testing::TempDir() + "/api_server_test." + std::to_string(getpid());
    std::filesystem::create_directories(directory_);
    TestCertificates authority(directory_);
    files_ = authority.Issue("localhost", "DNS:localhost,IP:127.0.0.1");
    StartWith(Options());
  }
  void TearDown() override {
    service_.Release();
    server_.reset();
    std::filesystem::remove_all(directory_);
  }

  ApiServerOptions Options() {
    ApiServerOptions options;
    options.certificate_path = files_.certificate;
    options.key_path = files_.key;
    options.data_centre = "dc1";
    options.cluster_id = "c-1";
    options.keys = {{"all", Sha256("all"), {"*"}}, {"reader", Sha256("reader"), {"accounts:read"}}};
    options.header_deadline = absl::Milliseconds(400);
    options.body_deadline = absl::Milliseconds(400);
    options.idle_deadline = absl::Seconds(20);
    return options;
  }
  void StartWith(ApiServerOptions options) {
    server_.reset();
    server_ = std::make_unique<ApiServer>(std::move(options), service_, clock_, metrics_);
    absl::Status status = server_->Listen();
    ASSERT_TRUE(status.ok()) << status;
    server_->Start();
  }

  /// Checks that the answer is a whole problem document of this status and code.
  void ExpectProblem(const HttpAnswer& answer, int status, std::string_view code) {
    EXPECT_EQ(answer.status, status) << answer.body;
    auto type = answer.headers.find("content-type");
    ASSERT_NE(type, answer.headers.end()) << status << " " << code;
    EXPECT_EQ(type->second, "application/problem+json");
    EXPECT_TRUE(answer.headers.contains("request-id"));
    JsonDocument document;
    ASSERT_TRUE(document.Parse(answer.body).ok()) << answer.body;
    for (const char* member :
         {"type", "title", "status", "detail", "instance", "code", "retryable", "errors"}) {
      EXPECT_THAT(answer.body, testing::HasSubstr(absl::StrCat("\"", member, "\":"))) << answer.body;
    }
    EXPECT_THAT(answer.body,
                testing::HasSubstr(absl::StrCat("\"code\":\"", ToAbsl(code), "\",\"retryable\"")));
  }

  std::string directory_;
  TestCertificates::Files files_;
  FakeService service_;
  SystemClock clock_;
  Metrics metrics_;
  std::unique_ptr<ApiServer> server_;
};

}  // namespace paxledger
