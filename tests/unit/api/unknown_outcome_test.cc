// A write that took effect, and whose response was lost inside the cluster, is never reported as retryable.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "services/http_client/outbound.h"
#include "services/privacy/vault.h"
#include "tests/unit/api/access_world.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Applies a write of an account or row, and then may report a timeout for it.
class LosingService : public RowService {
 public:
  std::atomic<bool> loses_responses = false;

  void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                    Done<std::vector<OpenAccountResult>> done) override {
    RowService::OpenAccounts(std::move(requests), deadline,
                             [this, done = std::move(done)](std::vector<OpenAccountResult> results) mutable {
                               if (loses_responses) results.front().failure = Lost();
                               done(std::move(results));
                             });
  }
  void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                     DoneOr<ChangeAccountResult> done) override {
    RowService::ChangeAccount(
        std::move(request), deadline,
        [this, done = std::move(done)](absl::StatusOr<ChangeAccountResult> result) mutable {
          done(loses_responses ? Lost() : std::move(result));
        });
  }
  void ChangeCluster(DirectoryCommand, Deadline, DoneOr<DirectoryResult> done) override {
    done(loses_responses ? Lost() : absl::StatusOr<DirectoryResult>(DirectoryResult{}));
  }

 private:
  static absl::Status Lost() { return absl::DeadlineExceededError("the response was lost"); }
};

class NoReceiver : public Outbound {
 public:
  void Send(OutboundRequest, absl::AnyInvocable<void(OutboundAnswer)> done) override { done({}); }
  absl::Status CheckUrl(std::string_view) const override { return absl::OkStatus(); }
};

class UnknownOutcomes : public AccessWorld {
 protected:
  UnknownOutcomes() {
    server_.context().door_key = &signing_secret_;
    server_.context().outbound = &outbound_;
  }

  HttpResponse Send(const std::string& method, const std::string& path, const std::string& body) {
    return server_.Ask(HandlerDoor::Request(method, path, body));
  }
  /// Loses the responses to the writes of the request, then sends the request again and returns that status.
  int LoseThenRepeat(const std::string& method, const std::string& path, const std::string& body) {
    SCOPED_TRACE(method + " " + path);
    losing_.loses_responses = true;
    const HttpResponse lost = Send(method, path, body);
    losing_.loses_responses = false;
    EXPECT_EQ(lost.status, 503) << lost.body;
    EXPECT_THAT(lost.body, HasSubstr(R"("retryable":false)"));
    EXPECT_THAT(lost.body, Not(HasSubstr("nothing was")));
    return Send(method, path, body).status;
  }

  NoReceiver outbound_;
  LosingService losing_;
  HandlerDoor server_{losing_, clock_};
};

TEST_F(UnknownOutcomes, OfKeys) {
  EXPECT_EQ(LoseThenRepeat("POST", "/v1/access/keys", NewKey("till", "payer")), 200);
  EXPECT_EQ(LoseThenRepeat("POST", "/v1/access/keys/till/rotate",
                           TestIssuer::Object({{"sha256", DigestOf(SecretOf("next"))}})),
            200);
  EXPECT_EQ(LoseThenRepeat("DELETE", "/v1/access/keys/till", ""), 200);
}

TEST_F(UnknownOutcomes, OfWebhooks) {
  const std::string hooks = "/v1/ledgers/main/webhooks";
  EXPECT_EQ(LoseThenRepeat("POST", hooks, R"({"id":"till","url":"https://till.example/events"})"), 200);
  EXPECT_EQ(LoseThenRepeat("PATCH", hooks + "/till", R"({"max_events":5})"), 200);
  EXPECT_EQ(LoseThenRepeat("POST", hooks + "/till/rotate", "{}"), 200);
  EXPECT_EQ(LoseThenRepeat("DELETE", hooks + "/till", ""), 200);
}

TEST_F(UnknownOutcomes, OfARequestThatWaitsForApproval) {
  losing_.JoinCluster();
  ASSERT_EQ(Send("PUT", "/v1/ledgers/main/four-eyes", R"({"periods":true})").status, 200);
  EXPECT_EQ(LoseThenRepeat("POST", "/v1/ledgers/main/periods", R"({"through":"2024-05-31"})"), 409);
}

TEST_F(UnknownOutcomes, OfAChangeOfTheCluster) {
  EXPECT_EQ(LoseThenRepeat("PUT", "/v1/cluster/nodes/dc2", R"({"state":"draining"})"), 200);
}

TEST_F(UnknownOutcomes, OfASharedMapping) {
  EXPECT_EQ(LoseThenRepeat("POST", "/v1/mappings", R"({"name":"bank","text":"date = {d}\namount = {a}\n"})"),
            200);
}

TEST_F(UnknownOutcomes, OfAnErasure) {
  const std::string folder = absl::StrCat(testing::TempDir(), "unknown-outcome-", ::getpid());
  std::filesystem::create_directories(folder);
  {
    Vault vault({folder + "/keys", folder + "/master.key"}, std::nullopt);
    ASSERT_TRUE(vault.Open().ok());
    server_.context().vault = &vault;
    const HttpResponse opened =
        Send("POST", "/v1/ledgers/main/accounts",
             R"({"id":"wallet","asset":"USD/2","subject":"kim","personal":{"name":"Kim"}})");
    ASSERT_EQ(opened.status, 201) << opened.body;
    EXPECT_EQ(LoseThenRepeat("DELETE", "/v1/ledgers/main/subjects/kim/key", ""), 200);
  }
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace paxledger
