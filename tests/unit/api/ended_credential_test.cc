// A credential that ends while its request waits. tests/integration/ended_credential_test.py covers the wait for the body.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <future>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_replace.h"
#include "tests/unit/api/access_world.h"
#include "tests/unit/api/approval_world.h"

namespace paxledger {
namespace {

using approval_test::Member;

std::string PathOf(const RouteSpec& route) {
  return absl::StrReplaceAll(ToAbsl(route.pattern), {{"{ledger}", "main"}, {"{id}", "0"}});
}

class EndedCredential : public AccessWorld {
 protected:
  static constexpr char kPayment[] = R"({"id":"p","debit_account":"a","credit_account":"b","amount":"5"})";

  void SetScopes(std::vector<std::string> scopes) {
    SetFileKeys({{"leaver", Sha256("leaver"), std::move(scopes)}});
  }
  HandlerDoor::Awaited Open(std::string method, std::string target, std::string body = "") {
    SetScopes({"*"});
    return door_.Send(
        With({"leaver"}, HandlerDoor::Request(std::move(method), std::move(target), std::move(body))));
  }
  HttpResponse RemoveKeyAndAwait(const HandlerDoor::Awaited& open) {
    SetFileKeys({});
    return door_.Await(open);
  }
  /// The status of the job of `started` once it has ended, or its failure.
  std::string OutcomeOfJob(const HttpResponse& started) {
    for (;; std::this_thread::yield()) {
      const audit::JobView job =
          door_.context().jobs.Find(audit::JobKind::kReconciliation, Member(started, "id")).value();
      if (job.state == audit::JobState::kDone) return "done";
      if (job.state == audit::JobState::kFailed) return std::string(job.failure.message());
    }
  }
};

TEST_F(EndedCredential, NoRouteReturnsWhatItReadDuringTheWait) {
  int waited = 0;
  for (const RouteSpec& route : Routes()) {
    if (route.scope == Scope::kNone || route.method != "GET") continue;
    const std::string path = PathOf(route);
    const HandlerDoor::Awaited open = Open("GET", path);
    if (open->has_value()) continue;  // it never waited
    ++waited;
    const HttpResponse response = RemoveKeyAndAwait(open);
    EXPECT_EQ(response.status, 401) << path << response.body;
    EXPECT_EQ(response.stream, nullptr) << path;
  }
  EXPECT_GT(waited, 40);
}

TEST(EndedCredentialInACluster, NoSensitiveWriteBeginsAfterTheWaitForTheAccessJournal) {
  const std::set<Scope> sensitive = {Scope::kAccessWrite,    Scope::kApprovalsWrite,  Scope::kClusterWrite,
                                     Scope::kLedgersWrite,   Scope::kWebhooksWrite,   Scope::kPeriodsClose,
                                     Scope::kPersonalForget, Scope::kTransfersCorrect};
  approval_test::World world;
  Authenticator& keys = world.doors[1]->context().authenticator;
  for (const RouteSpec& route : Routes()) {
    if (route.method == "GET" || !sensitive.contains(route.scope) || route.id == RouteId::kPostMapping)
      continue;
    ASSERT_TRUE(keys.Replace(approval_test::World::Keys()).ok());
    const HandlerDoor::Awaited open = world.Send("ada", std::string(route.method), PathOf(route), "{}");
    ASSERT_TRUE(keys.Replace({}).ok());
    EXPECT_EQ(world.Await(open).status, 401) << route.method << " " << route.pattern;
  }
}

TEST_F(EndedCredential, APaymentThatHasBegunReportsItsOutcomeButADryRunDoesNot) {
  const HandlerDoor::Awaited payment = Open("POST", "/v1/ledgers/main/transfers", kPayment);
  ASSERT_FALSE(payment->has_value());
  EXPECT_EQ(RemoveKeyAndAwait(payment).status, 201);
  EXPECT_EQ(RemoveKeyAndAwait(Open("POST", "/v1/ledgers/main/transfers?dry_run=true", kPayment)).status, 401);
}

TEST_F(EndedCredential, AKeyThatHasLostAScopeCannotGrantIt) {
  const HandlerDoor::Awaited open = Open("POST", "/v1/access/keys", NewKey("heir", "*"));
  SetScopes({"admin"});
  EXPECT_EQ(Member(door_.Await(open), "code"), "access_not_confirmed") << "a retry is evaluated again";
  EXPECT_EQ(Root("GET", "/v1/access/keys/heir").status, 404);
  const HandlerDoor::Awaited read = Open("GET", "/v1/ledgers/main/accounts/a");
  SetScopes({"admin"});
  EXPECT_EQ(door_.Await(read).status, 403);
}

TEST_F(EndedCredential, AKeyThatAnotherNodeHasJustRevokedCreatesNoKey) {
  ASSERT_EQ(Root("POST", "/v1/access/keys", NewKey("stolen", "*")).status, 201);
  HandlerDoor other(service_, clock_);
  ASSERT_EQ(other.Ask(HandlerDoor::Request("DELETE", "/v1/access/keys/stolen")).status, 200);
  ASSERT_EQ(Status(SecretOf("stolen")), 200) << "this node has not heard of it";
  EXPECT_EQ(Ask(SecretOf("stolen"), "POST", "/v1/access/keys", NewKey("heir", "reader")).status, 401);
  EXPECT_EQ(Root("GET", "/v1/access/keys/heir").status, 404);
}

TEST_F(EndedCredential, AQueuedJobDoesNotRun) {
  std::promise<void> release;
  const auto block = [released = release.get_future().share()](audit::JobRun&) {
    released.wait();
    return audit::Documents();
  };
  ASSERT_TRUE(door_.context().jobs.StartOrFind(audit::JobKind::kReport, "long", Digest(), block).ok());
  const std::string body =
      R"({"account":"alice","columns":{"amount":"{sum}","date":"{day}"},"csv":"day,sum\n2026-01-01,1"})";
  const HttpResponse revoked = door_.Await(Open("POST", "/v1/audit/reconciliations", body));
  const HttpResponse valid = Root("POST", "/v1/audit/reconciliations", body);
  SetFileKeys({});
  release.set_value();
  ASSERT_EQ(revoked.status, 202) << revoked.body;
  EXPECT_THAT(OutcomeOfJob(revoked), testing::StartsWith("the job did not run"));
  EXPECT_EQ(OutcomeOfJob(valid), "done");
}

TEST_F(EndedCredential, ANodeThatHasNotReadTheKeysRejectsNoSecretAsUnknown) {
  service_.JoinCluster();
  const Credential chosen{"a secret without a prefix"};
  ASSERT_EQ(Root("POST", "/v1/access/keys", NewKey("own", "reader", {{"sha256", DigestOf(chosen)}})).status,
            201);
  HandlerDoor restarted(service_, clock_);
  restarted.workers();
  EXPECT_EQ(Status(chosen, restarted), 503);
  EXPECT_EQ(restarted.Ask(HandlerDoor::Request("GET", "/readyz")).status, 200);
  EXPECT_EQ(Status(chosen, restarted), 200) << "a node that says it is ready has read them";
  EXPECT_EQ(Status({"nobody has this secret"}, restarted), 401);
}

}  // namespace
}  // namespace paxledger
