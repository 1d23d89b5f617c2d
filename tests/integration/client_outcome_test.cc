// A client never reports "nothing happened" for a write that may be booked.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/client.h"
#include "clients/cpp/src/hedging.h"
#include "clients/cpp/src/requests.h"
#include "tests/integration/scripted_server.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {
namespace {

using testing::ElementsAre;
using testing::Field;
using Script = std::vector<std::string>;

constexpr char kTransfers[] = "/v1/ledgers/main/transfers";
constexpr char kReplayed[] = "Idempotent-Replayed: true\r\n";

std::string Reply(int status, std::string_view body, std::string_view head = "") {
  return ScriptedServer::Reply(absl::StrCat(status, " Status"), body, head);
}
std::string Page(int status) { return Reply(status, "<html>proxy</html>"); }
std::string Problem(int status, const char* code, const char* members = "", std::string_view head = "") {
  return Reply(status, absl::StrCat(R"({"code":")", code, "\"", members, "}"), head);
}
std::string Posted() { return Reply(200, R"({"id":"pay-1","status":"posted"})"); }
std::string Retryable(const char* code) { return Problem(503, code, R"(,"retryable":true)"); }
/// The client drops the connection, so the attempt has no response.
std::string Lost() { return "this is not HTTP\r\n\r\n"; }

class ClientOutcome : public testing::Test {
 protected:
  void SetUp() override {
    directory_ = absl::StrCat(testing::TempDir(), "client_outcome_test.", ::getpid());
    std::filesystem::create_directories(directory_);
    files_ = TestCertificates(directory_).Issue("localhost", "IP:127.0.0.1");
  }
  void TearDown() override { std::filesystem::remove_all(directory_); }

  /// Writes get the responses of `script` in order, and its last one from then on. A Location is never found.
  ClientAnswer Call(Script script, ClientRequest request = Post(kTransfers)) {
    ScriptedServer server(Speech::kTls, files_, [&, next = size_t{0}](const std::string& asked) mutable {
      if (asked.starts_with("GET /readyz")) return Reply(200, "{}");
      if (asked.starts_with("GET")) return Problem(404, "transfer_not_found");
      return script[std::min(next++, script.size() - 1)];
    });
    return Connect({server.url()})->Call(std::move(request));
  }

  /// The first endpoint holds its response back until the second one has responded to another attempt.
  ClientAnswer CallOverlapping(const std::string& first, const std::string& second,
                               ClientRequest request = Post(kTransfers)) {
    std::promise<void> release;
    const auto serve = [](auto respond) {
      return [respond](const std::string& asked) {
        return asked.ends_with("late") ? respond() : Reply(200, R"({"id":"x","status":"posted","data":[]})");
      };
    };
    ScriptedServer slow(Speech::kTls, files_, serve([&, released = release.get_future().share()] {
                          released.wait();
                          return first;
                        }));
    ScriptedServer quick(Speech::kTls, files_, serve([&] { return second; }));
    const std::unique_ptr<Client> client = Connect({slow.url(), quick.url()});
    request.prefer = 0;
    for (int i = 0; i < Hedging::kAnswersMin; ++i) client->Call(request);
    const uint64_t answers = client->counters().answers;
    std::optional<ClientAnswer> answer;
    request.body = "late";
    client->Send(request, [&](ClientAnswer done) { answer = std::move(done); });
    const auto run_until = [&](auto condition) {
      while (!condition()) {
        client->After(absl::Milliseconds(5), [&] { client->Stop(); });
        client->Run();
      }
    };
    run_until([&] { return answer.has_value() || client->counters().answers > answers; });
    release.set_value();
    run_until([&] { return answer.has_value(); });
    return *std::move(answer);
  }

  std::unique_ptr<Client> Connect(std::vector<std::string> urls) {
    return *Client::Create(
        {.endpoints = std::move(urls), .ca_file = files_.ca, .api_key = "", .discover = false});
  }
  static ClientRequest Post(std::string target) {
    return {.method = HttpMethod::kPost, .target = std::move(target), .body = R"({"id":"pay-1"})"};
  }

  std::string directory_;
  TestCertificates::Files files_;
};

MATCHER(IsUnknown, "") {
  *result_listener << arg.failure << ", HTTP " << arg.http_status;
  return absl::IsDeadlineExceeded(arg.failure) && arg.unsure &&
         (arg.http_status == 0 || arg.http_status >= 500);
}
MATCHER_P(EndsWithStatus, status, "") {
  *result_listener << arg.failure << ", HTTP " << arg.http_status;
  return arg.failure.ok() && arg.http_status == status;
}

TEST_F(ClientOutcome, AnUnsureWriteStaysUnknownWithoutARecordedOutcome) {
  const Script unsure = {Lost(), Page(502), Page(503), Page(200),
                         Reply(202, "{}", "Location: /v1/where\r\n")};
  const Script unrecorded = {Page(200),
                             Reply(200, R"({"status":"ok"})"),
                             Page(302),
                             Page(404),
                             Page(408),
                             Page(504),
                             Problem(400, "invalid_field"),
                             Problem(403, "forbidden"),
                             Problem(409, "approval_needed"),
                             Problem(422, "not_posted"),
                             Problem(422, "not_posted", R"(,"more":{"recorded":true})")};
  for (const std::string& first : unsure) {
    for (const std::string& then : unrecorded) EXPECT_THAT(Call({first, then}), IsUnknown()) << first << then;
  }
}

TEST_F(ClientOutcome, AnUnknownOutcomeNamesItsCauseAndTheLastResponse) {
  EXPECT_THAT(std::string(Call({Page(504), Problem(403, "forbidden")}).failure.message()),
              testing::ContainsRegex("HTTP 504 .*the last one got HTTP 403 forbidden"));
}

TEST_F(ClientOutcome, AnUnsureWriteStaysUnknownWhileItIsTurnedAway) {
  ClientRequest request = Post(kTransfers);
  request.timeout = absl::Seconds(1);
  EXPECT_THAT(Call({Lost(), Page(429)}, request), IsUnknown());
  EXPECT_THAT(Call({Lost(), Retryable("unavailable")}, request), IsUnknown());
}

TEST_F(ClientOutcome, ARecordedOutcomeEndsAnUnsureWrite) {
  EXPECT_THAT(Call({Lost(), Page(404), Posted()}), EndsWithStatus(200));
  EXPECT_THAT(Call({Lost(), Problem(409, "idempotency_conflict")}), EndsWithStatus(409));
  const ClientAnswer declined = Call({Page(502), Problem(422, "insufficient_funds", R"(,"recorded":true)")});
  EXPECT_THAT(declined, EndsWithStatus(422));
  EXPECT_EQ(declined.attempts, 2u);
}

TEST_F(ClientOutcome, AnOlderServerShowsAStoredDeclineByReplayingIt) {
  EXPECT_THAT(
      Call({Lost(), Problem(422, "insufficient_funds"), Problem(422, "insufficient_funds", "", kReplayed)}),
      EndsWithStatus(422));
}

TEST_F(ClientOutcome, ARejectionIsFinalIfNoAttemptCanHaveHadAnEffect) {
  EXPECT_THAT(Call({Problem(400, "invalid_field")}), EndsWithStatus(400));
  EXPECT_THAT(Call({Retryable("contended"), Page(429), Problem(422, "not_posted")}), EndsWithStatus(422));
  EXPECT_THAT(Call({Lost(), Problem(422, "not_posted")}, Post(absl::StrCat(kTransfers, "?dry_run=true"))),
              EndsWithStatus(422));
}

TEST_F(ClientOutcome, AWriteThatIsSentAgainStartsAsUnsure) {
  ClientRequest request = Post(kTransfers);
  request.unsure = true;
  const ClientAnswer answer = Call({Problem(403, "forbidden")}, request);
  EXPECT_THAT(answer, IsUnknown());
  EXPECT_EQ(answer.last_http_status, 403);
}

TEST_F(ClientOutcome, AWriteThatMustNotBeRepeatedIsUnknownAfterOneFault) {
  ClientRequest request = Post("/v1/ledgers/main/webhooks/shop/rotate");
  request.repeat = Repeat::kNever;
  for (const std::string& fault : {Page(502), Page(200), Retryable("unavailable")}) {
    const ClientAnswer answer = Call({fault, Posted()}, request);
    EXPECT_THAT(answer, IsUnknown()) << fault;
    EXPECT_EQ(answer.attempts, 1u) << fault;
  }
}

TEST_F(ClientOutcome, AnOlderServerMayHaveStoredAKeyDespiteARetryable503) {
  EXPECT_THAT(Call({Retryable("unavailable"), Problem(409, "limit_reached")}, Post("/v1/access/keys")),
              IsUnknown());
}

TEST_F(ClientOutcome, AbortedAndInvalidItemsOfAnUnsureBatchAreInDoubt) {
  const std::string results =
      Reply(200, R"({"data":[{"status":"posted"},{"status":"aborted","retryable":true},)"
                 R"({"status":"invalid"},{"status":"refused"}]})");
  const auto items = [&](Script script) {
    return ParseBatchAnswer(Call(std::move(script), Post(absl::StrCat(kTransfers, "/batch"))).body, 4)
        .value();
  };
  const auto is = [](ItemStatus status) { return Field(&ItemResult::status, status); };
  using enum ItemStatus;
  EXPECT_THAT(items({results}), ElementsAre(is(kPosted), is(kAborted), is(kInvalid), is(kRefused)));
  EXPECT_THAT(items({Lost(), results}), ElementsAre(is(kPosted), is(kInDoubt), is(kInDoubt), is(kRefused)));
}

TEST_F(ClientOutcome, ARejectedHedgeWaitsForTheFirstAttempt) {
  for (const std::string& rejection :
       {Problem(404, "ledger_not_found"), Page(408), Problem(422, "not_posted")})
    EXPECT_THAT(CallOverlapping(Posted(), rejection), EndsWithStatus(200)) << rejection;
}

TEST_F(ClientOutcome, OverlappingAttemptsThatBothGetA503AreUnknown) {
  ClientRequest request = Post(kTransfers);
  request.timeout = absl::Seconds(3);
  EXPECT_THAT(CallOverlapping(Retryable("contended"), Retryable("contended"), request), IsUnknown());
}

TEST_F(ClientOutcome, OverlappingAttemptsThatAreBothRejectedAreRejected) {
  const std::string rejection = Problem(409, "upgrade_unfinished");
  EXPECT_THAT(CallOverlapping(rejection, rejection), EndsWithStatus(409));
  // This one is not hedged. It is sent again because the first endpoint seems dead.
  EXPECT_THAT(CallOverlapping(rejection, rejection, Post("/v1/cluster/changes/1/undo")), EndsWithStatus(409));
}

TEST_F(ClientOutcome, ABatchIsUnsureWhileAnotherAttemptIsInFlight) {
  const ClientAnswer answer = CallOverlapping(Reply(200, R"({"data":[{"status":"posted"}]})"),
                                              Reply(200, R"({"data":[{"status":"aborted"}]})"),
                                              Post(absl::StrCat(kTransfers, "/batch")));
  EXPECT_EQ(ParseBatchAnswer(answer.body, 1).value()[0].status, ItemStatus::kInDoubt);
}

TEST(ClientRequests, CancelsAnId) {
  EXPECT_EQ(CancelRequest("shop", CancelTarget::kTransfer, "a:1/?").target,
            "/v1/ledgers/shop/transfers/a:1%2F%3F/cancel");
  EXPECT_EQ(CancelRequest("shop", CancelTarget::kTransaction, "t").target,
            "/v1/ledgers/shop/transactions/t/cancel");
  EXPECT_EQ(ParseSingleAnswer(200, R"({"id":"t","status":"cancelled"})")->status, ItemStatus::kCancelled);
}

TEST(ClientRequests, A503WithoutRetryableIsInDoubt) {
  EXPECT_EQ(ParseSingleAnswer(503, "<html>proxy</html>")->status, ItemStatus::kInDoubt);
  EXPECT_EQ(ParseSingleAnswer(503, R"({"code":"unavailable","retryable":false})")->status,
            ItemStatus::kInDoubt);
}

}  // namespace
}  // namespace paxledger
