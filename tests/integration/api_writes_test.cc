// Holds, transactions, reversals, changes of accounts and dry runs over the HTTPS door.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/routing/tokens.h"
#include "ledger/limits.h"
#include "tests/integration/api_server_fixture.h"
#include "tests/integration/http_test_client.h"

namespace paxledger {
namespace {

using testing::AllOf;
using testing::HasSubstr;

constexpr char kTransfers[] = "/v1/ledgers/main/transfers";
constexpr char kTransactions[] = "/v1/ledgers/main/transactions";
constexpr char kAlice[] = "/v1/ledgers/main/accounts/alice";
constexpr char kTwo[] =
    R"({"id":"pair","transfers":[{"debit_account":"a","credit_account":"b","amount":"5"},)"
    R"({"debit_account":"b","credit_account":"c","amount":"4","pending":true}]})";

class ApiWritesTest : public ApiServerTest {
 protected:
  void SetUp() override {
    ApiServerTest::SetUp();
    client_ = std::make_unique<HttpClient>(server_->port());
  }
  HttpAnswer Post(const std::string& target, const std::string& body = "", const std::string& extra = "") {
    return client_->Call("POST", target, body, extra);
  }
  HttpAnswer Patch(const std::string& body, const std::string& extra = "") {
    return client_->Call("PATCH", kAlice, body, extra);
  }
  HttpAnswer Get(const std::string& target) { return client_->Call("GET", target); }

  std::unique_ptr<HttpClient> client_;
};

// --- transfers ------------------------------------------------------------------------------------------------------

TEST_F(ApiWritesTest, HoldsAreAnsweredAsPending) {
  HttpAnswer answer = Post(kTransfers, R"({"id":"h","debit_account":"a","credit_account":"b","amount":"5",)"
                                       R"("pending":true,"timeout_seconds":60})");
  EXPECT_EQ(answer.status, 201);
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("pending":true,"timeout_seconds":60)"),
                                 HasSubstr(R"("status":"pending")"), HasSubstr(R"("kind":"hold")")));
  EXPECT_EQ(service_.executed_transactions().at(0).transfers.at(0).timeout_us, 60'000'000);
  answer =
      Post(absl::StrCat(kTransfers, "/batch"),
           R"({"transfers":[{"id":"h","debit_account":"a","credit_account":"b","amount":"5","pending":true},)"
           R"({"id":"u","debit_account":"a","credit_account":"b","amount":"5","amount_mode":"up_to"}]})");
  EXPECT_EQ(answer.body,
            R"({"data":[{"id":"h","status":"pending"},{"id":"u","status":"posted","amount":"3"}]})");
}

TEST_F(ApiWritesTest, ShowsTheAmountThatWasMoved) {
  HttpAnswer answer =
      Post(kTransfers,
           R"({"id":"u","debit_account":"a","credit_account":"b","amount":"5","amount_mode":"up_to"})");
  EXPECT_EQ(answer.status, 201);
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("amount":"3")"), HasSubstr(R"("amount_mode":"up_to")")));
}

TEST_F(ApiWritesTest, ShowsWhatBecameOfATransfer) {
  EXPECT_THAT(
      Get(absl::StrCat(kTransfers, "/hold-1")).body,
      AllOf(HasSubstr(R"("status":"pending")"),
            HasSubstr(R"("kind":"hold","expires_at":"2026-01-01T00:01:00.000000Z","posted_amount":"2",)"
                      R"("remaining_amount":"3","resolved_by":"part-1","type":"hold"})")));
  EXPECT_THAT(
      Get(absl::StrCat(kTransfers, "/back-1")).body,
      AllOf(HasSubstr(R"("status":"posted")"), HasSubstr(R"("reversed_by":"rev-1","type":"payment"})")));
  EXPECT_THAT(Get(absl::StrCat(kTransactions, "/hold-1")).body,
              testing::StartsWith(R"({"id":"hold-1","status":"pending")"));
}

// --- transactions ---------------------------------------------------------------------------------------------------

TEST_F(ApiWritesTest, PostsATransaction) {
  HttpAnswer answer = Post(kTransactions, kTwo);
  EXPECT_EQ(answer.status, 201);
  EXPECT_EQ(answer.headers["location"], "/v1/ledgers/main/transactions/pair");
  EXPECT_EQ(DecodeConsistencyToken(answer.headers["consistency-token"]), LogTime{1'767'225'600'000'000});
  EXPECT_THAT(answer.body,
              AllOf(HasSubstr(R"("transfers":[{"id":"pair~0")"), HasSubstr(R"({"id":"pair~1")")));
  const std::vector<Transaction> executed = service_.executed_transactions();
  ASSERT_EQ(executed.size(), 1u);
  EXPECT_EQ(executed[0].id, "pair");
  EXPECT_EQ(executed[0].transfers.at(1).id, "pair~1");
  EXPECT_EQ(executed[0].transfers.at(1).kind, TransferKind::kHold);
}

TEST_F(ApiWritesTest, TransactionsTakeAnIdempotencyKeyOrGetAnId) {
  const std::string body = R"({"transfers":[{"debit_account":"a","credit_account":"b","amount":"5"}]})";
  EXPECT_EQ(Post(kTransactions, body, "Idempotency-Key: key-1\r\n").status, 201);
  EXPECT_EQ(Post(kTransactions, body).status, 201);
  const std::vector<Transaction> executed = service_.executed_transactions();
  ASSERT_EQ(executed.size(), 2u);
  EXPECT_EQ(executed[0].id, "key-1");
  EXPECT_EQ(executed[0].transfers.at(0).id, "key-1") << "a transfer that is alone shares the id";
  EXPECT_THAT(executed[1].id, testing::MatchesRegex("[0-9a-f-]{36}@[0-9a-z]{4}"));
  ExpectProblem(Post(kTransactions, kTwo, "Idempotency-Key: key-1\r\n"), 400, "invalid_field");
}

TEST_F(ApiWritesTest, ARefusedTransactionNamesTheTransfer) {
  service_.set_state(TransactionState::kRefused);
  HttpAnswer answer = Post(kTransactions, kTwo);
  ExpectProblem(answer, 422, "insufficient_funds");
  EXPECT_THAT(answer.body,
              HasSubstr(R"("errors":[{"pointer":"/transfers/1","code":"insufficient_funds","reason":)"
                        R"("The debit account has insufficient funds","transfer_id":"pair~1"}])"));
  service_.set_state(TransactionState::kInDoubt);
  answer = Post(kTransactions, kTwo);
  EXPECT_EQ(answer.status, 202);
  EXPECT_EQ(answer.headers["location"], "/v1/ledgers/main/transactions/pair?recovery=tok-1");
  service_.set_state(TransactionState::kConflict);
  ExpectProblem(Post(kTransactions, kTwo), 409, "idempotency_conflict");
}

TEST_F(ApiWritesTest, BoundsTransactions) {
  std::string many = R"({"transfers":[)";
  for (size_t i = 0; i <= limits::kTransfersPerTransactionMax; ++i)
    absl::StrAppend(&many, i == 0 ? "" : ",", R"({"debit_account":"a","credit_account":"b","amount":"5"})");
  HttpAnswer answer = Post(kTransactions, many + "]}");
  ExpectProblem(answer, 400, "invalid_field");
  EXPECT_THAT(answer.body, HasSubstr("at most 1000 transfers"));
  ExpectProblem(Post(kTransactions, std::string(limits::kTransactionBytesMax + 1, ' ')), 413,
                "body_too_large");
  EXPECT_EQ(service_.executed(), 0u);
}

// --- what follows up a transfer -------------------------------------------------------------------------------------

TEST_F(ApiWritesTest, PostsAHoldOnce) {
  const std::string post = absl::StrCat(kTransfers, "/hold-1/post");
  HttpAnswer answer = Post(post);
  EXPECT_EQ(answer.status, 201);
  EXPECT_EQ(answer.headers["location"], "/v1/ledgers/main/transfers/hold-made");
  EXPECT_THAT(answer.body,
              AllOf(HasSubstr(R"("amount":"5")"), HasSubstr(R"("kind":"post","follows":"hold-1")")));
  answer = Post(post, "{}");
  EXPECT_EQ(answer.status, 200);
  EXPECT_EQ(answer.headers["idempotent-replayed"], "true");
  ExpectProblem(Post(absl::StrCat(kTransfers, "/hold-1/void")), 409, "already_resolved");
  const std::vector<FollowUpRequest> asked = service_.follow_ups();
  EXPECT_EQ(asked.at(0).id, "");
  EXPECT_NE(asked.at(0).stem, "");
  EXPECT_NE(asked.at(0).stem, asked.at(1).stem);
}

TEST_F(ApiWritesTest, PostsAPartOfAHoldUnderAnId) {
  const std::string post = absl::StrCat(kTransfers, "/hold-1/post");
  HttpAnswer answer = Post(post, R"({"amount":"2","final":false})");
  ExpectProblem(answer, 400, "invalid_field");
  EXPECT_THAT(answer.body, HasSubstr(R"("pointer":"/id")"));
  EXPECT_EQ(Post(post, R"({"amount":"2","final":false})", "Idempotency-Key: part-1\r\n").status, 201);
  const FollowUpRequest asked = service_.follow_ups().at(0);
  EXPECT_EQ(asked.id, "part-1");
  EXPECT_EQ(asked.amount, Amount{2});
  EXPECT_TRUE(asked.keeps_rest);
}

TEST_F(ApiWritesTest, ReversesATransferOnce) {
  const std::string reverse = absl::StrCat(kTransfers, "/pay-1~0/reverse");
  HttpAnswer answer = Post(reverse, R"({"id":"rev","reference":"dispute-7"})");
  EXPECT_EQ(answer.status, 201);
  EXPECT_THAT(answer.body, HasSubstr(R"("kind":"reverse","follows":"pay-1~0")"));
  answer = Post(reverse, R"({"id":"rev-2"})");
  ExpectProblem(answer, 409, "already_reversed");
  EXPECT_THAT(answer.body, HasSubstr(R"("instance":"/v1/ledgers/main/transfers/pay-1~0/reverse")"));
  ExpectProblem(Post(absl::StrCat(kTransfers, "/nothing/reverse")), 404, "transfer_not_found");
  ExpectProblem(Post(absl::StrCat(kTransfers, "/~/reverse")), 404, "transfer_not_found");
  ExpectProblem(Post(reverse, "{"), 400, "malformed_request");
  ExpectProblem(Post(reverse, "", "Content-Type: text/plain\r\n"), 415, "unsupported_media_type");
}

// --- accounts -------------------------------------------------------------------------------------------------------

TEST_F(ApiWritesTest, ChangesAnAccount) {
  HttpAnswer answer = Patch(
      R"({"limit":"debits_must_not_exceed_credits","overdraft":"50","frozen":"debits","metadata":{"tier":"gold"}})");
  EXPECT_EQ(answer.status, 200) << answer.body;
  EXPECT_EQ(answer.headers["etag"], "\"8\"");
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("limit":"debits_must_not_exceed_credits","overdraft":"50")"),
                                 HasSubstr(R"("metadata":{"tier":"gold"},"frozen":"debits")")));
  answer =
      Patch(R"({"metadata":{"tier":null,"vip":true}})", "Content-Type: application/merge-patch+json\r\n");
  EXPECT_EQ(answer.headers["etag"], "\"9\"");
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("metadata":{"vip":true},"frozen":"debits")"),
                                 HasSubstr(R"("overdraft":"50")")));
  ExpectProblem(Patch(R"({"status":"closed"})"), 422, "account_not_empty");
  ExpectProblem(client_->Call("PATCH", "/v1/ledgers/main/accounts/nobody", "{}"), 404, "account_not_found");
  ExpectProblem(Patch(R"({"asset":"EUR/2"})"), 400, "invalid_field");
}

TEST_F(ApiWritesTest, ChangesAnAccountOnlyAsItWasRead) {
  const std::string freeze = R"({"frozen":"both"})";
  HttpAnswer answer = Patch(freeze, "If-Match: \"6\"\r\n");
  ExpectProblem(answer, 412, "precondition_failed");
  EXPECT_EQ(Patch(freeze, "If-Match: \"6\", \"7\"\r\n").status, 200);
  answer = Patch(freeze, "If-Match: \"7\"\r\n");
  EXPECT_EQ(answer.status, 200) << "sent again after its answer was lost, it is done";
  EXPECT_EQ(answer.headers["etag"], "\"8\"");
  service_.set_rivals(1);
  ExpectProblem(Patch(R"({"frozen":"none"})", "If-Match: \"8\"\r\n"), 412, "precondition_failed");
  ExpectProblem(Patch(R"({"frozen":"none"})", "If-Match: W/\"8\"\r\n"), 412, "precondition_failed");
  ExpectProblem(Patch(R"({"frozen":"none"})", "If-Match: 9\r\n"), 400, "invalid_field");
  EXPECT_EQ(Patch(R"({"frozen":"none"})", "If-Match: W/\"9\"\r\n").status, 200);
}

TEST_F(ApiWritesTest, TriesAgainWhereOthersWereFaster) {
  service_.set_rivals(3);
  EXPECT_EQ(Patch(R"({"frozen":"both"})").headers["etag"], "\"11\"");
  service_.set_rivals(1000);
  ExpectProblem(Patch(R"({"frozen":"none"})"), 503, "contended");
}

TEST_F(ApiWritesTest, SaysWhetherAChangeMayHaveHappened) {
  service_.set_change_failure(absl::UnavailableError("no majority"));
  ExpectProblem(Patch(R"({"frozen":"both"})"), 503, "unavailable");
  service_.set_change_failure(absl::DeadlineExceededError("late"));
  HttpAnswer unknown = Patch(R"({"frozen":"both"})");
  EXPECT_EQ(unknown.status, 202);
  EXPECT_EQ(unknown.headers["location"], kAlice);
  EXPECT_EQ(unknown.body, R"({"id":"alice","status":"in_doubt"})");
}

TEST_F(ApiWritesTest, ReadsABalanceOfThePast) {
  const std::string at = absl::StrCat(kAlice, "/balance?at=");
  HttpAnswer answer = Get(at + "1970-01-01T00:00:00.0055Z");
  EXPECT_EQ(answer.status, 200);
  EXPECT_EQ(answer.body,
            R"({"account":"alice","asset":"USD/2","at":"1970-01-01T00:00:00.005500Z","balances":)"
            R"({"debits_posted":"0","credits_posted":"25","balance":"25"}})");
  EXPECT_THAT(Get(at + "1970-01-01T00:00:00.0001Z").body,
              HasSubstr(R"({"debits_posted":"0","credits_posted":"0","balance":"0"})"));
  answer = Get(at + "9999-01-01T00:00:00Z");
  ExpectProblem(answer, 400, "invalid_field");
  EXPECT_THAT(answer.body, HasSubstr("is in the future"));
  ExpectProblem(Get(at + "yesterday"), 400, "invalid_field");
  ExpectProblem(Get("/v1/ledgers/main/accounts/bob/balance?at=1970-01-01T00:00:01Z"), 404,
                "account_not_found");
}

// --- dry runs and preferences ---------------------------------------------------------------------------------------

TEST_F(ApiWritesTest, DryRunsChangeNothing) {
  const std::string pay = R"({"id":"p","debit_account":"a","credit_account":"b","amount":"5"})";
  HttpAnswer answer = Post(absl::StrCat(kTransfers, "?dry_run=true"), pay);
  EXPECT_EQ(answer.status, 200);
  EXPECT_FALSE(answer.headers.contains("location"));
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("status":"posted")"), HasSubstr(R"("committed_at":null)"),
                                 testing::EndsWith(R"(,"dry_run":true})")));
  EXPECT_THAT(Post(absl::StrCat(kTransactions, "?dry_run=true"), kTwo).body,
              testing::EndsWith(R"(}],"type":"payment","dry_run":true})"));
  service_.set_state(TransactionState::kRefused);
  ExpectProblem(Post(absl::StrCat(kTransactions, "?dry_run=true"), kTwo), 422, "insufficient_funds");
  EXPECT_EQ(service_.executed(), 0u);
  const std::string accounts = "/v1/ledgers/main/accounts";
  answer = Post(accounts + "?dry_run=true", R"({"id":"new","asset":"USD/2"})");
  EXPECT_EQ(answer.status, 200);
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("status":"open")"), HasSubstr(R"("dry_run":true)")));
  ExpectProblem(Post(accounts + "?dry_run=true", R"({"id":"alice","asset":"EUR/2"})"), 409,
                "account_exists_with_other_fields");
  answer = Post("/v1/ledgers?dry_run=true", R"({"id":"new"})");
  EXPECT_EQ(answer.status, 200);
  EXPECT_THAT(answer.body, HasSubstr(R"("id":"new")"));
  EXPECT_THAT(answer.body, testing::EndsWith(R"(,"dry_run":true})"));
  for (const std::string& batch : {absl::StrCat(kTransfers, "/batch"), accounts + "/batch"}) {
    answer = Post(batch + "?dry_run=true", "{}");
    ExpectProblem(answer, 400, "invalid_field");
    EXPECT_THAT(answer.body, HasSubstr("is not supported for batches: send a dry run"));
  }
}

TEST_F(ApiWritesTest, DryRunsOfFollowUpsChangeNothing) {
  for (std::string verb : {"post", "void"}) {
    HttpAnswer answer = Post(absl::StrCat(kTransfers, "/hold-1/", verb, "?dry_run=true"));
    EXPECT_EQ(answer.status, 200);
    EXPECT_FALSE(answer.headers.contains("location"));
    EXPECT_THAT(answer.body,
                AllOf(HasSubstr(absl::StrCat(R"("kind":")", verb, R"(","follows":"hold-1")")),
                      HasSubstr(R"("committed_at":null)"), testing::EndsWith(R"(,"dry_run":true})")));
  }
  ExpectProblem(Post(absl::StrCat(kTransfers, "/nothing/reverse?dry_run=true")), 404, "transfer_not_found");
  service_.set_state(TransactionState::kRefused);
  ExpectProblem(Post(absl::StrCat(kTransfers, "/hold-1/post?dry_run=true")), 422, "insufficient_funds");
  EXPECT_TRUE(service_.follow_ups().empty());
}

TEST_F(ApiWritesTest, DryRunsOfChangesShowTheAccountAsItWouldBe) {
  auto try_out = [&](const std::string& change, const std::string& headers = "") {
    return client_->Call("PATCH", absl::StrCat(kAlice, "?dry_run=true"), change, headers);
  };
  HttpAnswer answer = try_out(R"({"frozen":"both"})");
  EXPECT_EQ(answer.status, 200);
  EXPECT_FALSE(answer.headers.contains("etag"));
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("frozen":"both")"), HasSubstr(R"("version":8)"),
                                 testing::EndsWith(R"(,"dry_run":true})")));
  ExpectProblem(try_out(R"({"status":"closed"})"), 422, "account_not_empty");
  ExpectProblem(try_out(R"({"frozen":"both"})", "If-Match: \"6\"\r\n"), 412, "precondition_failed");
  answer = try_out(R"({"frozen":"none"})");
  EXPECT_THAT(answer.body, AllOf(HasSubstr(R"("version":7)"), testing::EndsWith(R"(,"dry_run":true})")))
      << "what is so already would be no change";
  EXPECT_THAT(Get(kAlice).body, AllOf(HasSubstr(R"("frozen":"none")"), HasSubstr(R"("version":7)")));
}

TEST_F(ApiWritesTest, SaysWhichPreferenceItApplied) {
  const std::string pay = R"({"id":"p","debit_account":"a","credit_account":"b","amount":"5"})";
  EXPECT_EQ(Post(kTransfers, pay, "Prefer: wait=2\r\n").headers["preference-applied"], "wait=2");
  EXPECT_FALSE(Post(kTransfers, pay, "Prefer: wait=61\r\n").headers.contains("preference-applied"));
  EXPECT_FALSE(Post(kTransfers, pay, "Prefer: return=minimal\r\n").headers.contains("preference-applied"));
}

}  // namespace
}  // namespace paxledger
