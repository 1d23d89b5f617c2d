// Four eyes and the access journal: the pure parts, and the handlers of three API servers over simulated nodes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/approvals/stored_calls.h"
#include "api/v1/requests/approval_rules.h"
#include "base/limits.h"
#include "services/access_log/refusal_sums.h"
#include "services/approvals/approval.h"
#include "services/approvals/four_eyes.h"
#include "tests/unit/api/approval_world.h"

namespace paxledger {
namespace {

using approval_test::FinishApprovals;
using approval_test::Member;
using approval_test::World;
using testing::HasSubstr;
using testing::Not;

constexpr int64_t kMinuteUs = RefusalSums::kMinuteUs;

TEST(RefusalSums, AFloodKeepsItsCountWithinTheBound) {
  RefusalSums sums;
  for (int i = 0; i < 1000; ++i) {
    sums.Count(absl::StrCat("key-", i), "/a", 403, kMinuteUs + i);
    sums.Count("", absl::StrCat("/route-", i), 401, kMinuteUs + i);
  }
  EXPECT_TRUE(sums.TakeEnded(2 * kMinuteUs - 1).empty());
  const std::vector<RefusalSum> taken = sums.TakeEnded(2 * kMinuteUs);
  EXPECT_EQ(taken.size(), RefusalSums::kSumsMax);
  std::map<int, uint64_t> by_status;
  for (const RefusalSum& sum : taken) by_status[sum.status] += sum.count;
  EXPECT_EQ(by_status[401], 1000U);
  EXPECT_EQ(by_status[403] + by_status[0], 1000U);
  EXPECT_TRUE(sums.TakeEnded(3 * kMinuteUs).empty());
}

TEST(RefusalSums, MinutesThatNobodyTakesHaveABound) {
  RefusalSums sums;
  for (int64_t minute = 0; minute < 100; ++minute) sums.Count("key", "/a", 403, minute * kMinuteUs);
  std::vector<uint64_t> counts;
  for (int round = 0; round < 100; ++round) {
    for (const RefusalSum& sum : sums.TakeEnded(200 * kMinuteUs)) counts.push_back(sum.count);
  }
  ASSERT_EQ(counts.size(), RefusalSums::kMinutesMax);
  EXPECT_EQ(counts.back(), 100 - (RefusalSums::kMinutesMax - 1));
}

TEST(FourEyes, ALimitWaitsByItsNewValue) {
  const auto settings = [](LimitRule limit, Amount overdraft, std::optional<Amount> day) {
    AccountSettings made;
    made.limit = limit;
    made.overdraft = overdraft;
    made.extras.Edit().spending.day = day;
    return made;
  };
  using enum LimitRule;
  const AccountSettings before = settings(kDebitsMustNotExceedCredits, 999, 5000);
  const auto why = [&](const AccountSettings& after) { return WhyLimitWaits(before, after, 1000); };
  EXPECT_EQ(why(before), "");
  EXPECT_EQ(why(settings(kDebitsMustNotExceedCredits, 0, 999)), "");
  EXPECT_EQ(why(settings(kDebitsMustNotExceedCredits, 1000, 5000)), "it sets the overdraft to 1000");
  EXPECT_EQ(why(settings(kDebitsMustNotExceedCredits, 999, 1000)), "it sets the daily limit to 1000");
  EXPECT_EQ(why(settings(kDebitsMustNotExceedCredits, 999, std::nullopt)), "it removes the daily limit");
  EXPECT_EQ(why(settings(kNone, 0, 5000)), "it removes the balance limit");
  EXPECT_EQ(why(settings(kCreditsMustNotExceedDebits, 999, 5000)), "it removes the balance limit");
  EXPECT_EQ(WhyLimitWaits(settings(kNone, 0, 5000), before, 1000), "");
}

TEST(FourEyes, TheLargestRecordsFitTheirRows) {
  SmallRefunds refunds;
  size_t counted = 0;
  while (refunds.Add(absl::StrCat(counted), Amount{1} << 100, kTransferAmountMax) ==
         SmallRefunds::Verdict::kCounted)
    ++counted;
  EXPECT_EQ(counted, SmallRefunds::kRefundsMax);
  EXPECT_LE(refunds.Encode().size(), limits::kMetadataBytesMax);

  const std::string quotes(2000, '"');
  Call call;
  call.spec = &Routes().front();
  call.permit = {Scope::kNone, std::make_shared<const Principal>(Principal{quotes, quotes}), quotes};
  call.ledger = std::string(64, 'l');
  call.id = call.request_id = std::string(2000, '\xFF');
  call.query = {{"account", call.id}};
  EXPECT_LE(NoteOf(LoggedRequestOf(call, Sha256("")), {"id", call.ledger, 1}).json.size(),
            limits::kMetadataBytesMax);

  Approval approval;
  approval.ledger = approval.id = approval.digest = approval.document = call.ledger;
  approval.reason = quotes;
  approval.path = std::string(200, 'p');
  approval.asked = Approval::Act::Of(call.permit, 1, "");
  approval.decided = Approval::Act::Of(call.permit, 1, quotes);
  approval.ending = EndingOf(RenderProblem({{"code", 422, quotes}, quotes, "/", {}}));
  approval.at_version = UINT64_MAX;
  MovedAmounts moves;
  for (int i = 0; i < 1000; ++i)
    moves[{call.ledger, absl::StrCat(std::string(60, 'A'), i)}] = {kTransferAmountMax - 1,
                                                                   kTransferAmountMax};
  approval.amounts = ApprovedAmounts(moves, {call.ledger});
  approval.replaced_by = call.ledger;
  approval.later_scopes = Scopes::All();
  approval.event = RowEvent{call.ledger, EventType::kApprovalFinished};
  EXPECT_LE(approval.Encode().size(), limits::kMetadataBytesMax);
  approval.event.reset();
  EXPECT_LE(approval.Encode().size(), limits::kMetadataBytesMax);
  EXPECT_EQ(Approval::Decode(approval.Encode()).value_or(Approval{}).Encode(), approval.Encode());
}

Worker& WriteRefusalSums(ApiWorkers& workers) { return workers.access_log; }

TEST(FourEyes, ARefundWaitsForAnotherPersonAndIsDoneOnce) {
  World world(1, LevelOf(Feature::kAccess));
  const HttpResponse waits = world.Refund(R"({"id":"r","amount":"1000"})");
  ASSERT_EQ(Member(waits, "code"), "approval_needed") << waits.body;
  EXPECT_EQ(Member(world.Refund(R"({ "amount":"1000", "id":"r" })", 2), "approval", "id"),
            Member(waits, "approval", "id"));
  EXPECT_EQ(
      world.Ask("ada", "POST", "/transfers/pay/reverse?dry_run=true", R"({"id":"r","amount":"1000"})").status,
      200);
  EXPECT_EQ(world.Approve("ada", waits).status, 403);
  EXPECT_EQ(world.Approve("ada-2", waits).status, 403);
  EXPECT_EQ(
      world.Ask("bob", "POST", Member(waits, "approval", "url") + "/approve", R"({"digest":"00"})").status,
      412);
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 5000);

  EXPECT_EQ(Member(world.Approve("bob", waits), "status"), "done");
  EXPECT_EQ(Member(world.Approve("bob", waits), "status"), "done");
  EXPECT_EQ(Member(world.Approve("of-main", waits), "code"), "approval_decided");
  EXPECT_EQ(world.Refund(R"({"id":"r","amount":"1000"})", 3).status, 200);
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 4000);
}

TEST(FourEyes, SmallRefundsAddUpAlsoWhenTheyComeAtOnce) {
  World world;
  std::vector<HandlerDoor::Awaited> answers;
  for (uint32_t i = 0; i < 6; ++i)
    answers.push_back(
        world.Send("ada", "POST", i % 2 == 0 ? "/transfers/pay/reverse" : "/transactions/pay/reverse",
                   absl::StrCat(R"({"id":"r)", i,
                                i % 2 == 0 ? R"(","amount":"400"})" : R"(","transfers":{"pay":"400"}})"),
                   1 + i % 3));
  std::multiset<int> statuses;
  for (const HandlerDoor::Awaited& answer : answers) statuses.insert(world.Await(answer).status);
  EXPECT_EQ(statuses, (std::multiset{201, 201, 409, 409, 409, 409}));
  EXPECT_EQ(world.Refund(R"({"id":"last","amount":"199"})").status, 201);
  EXPECT_EQ(world.Refund(R"({"id":"last","amount":"199"})").status, 200);
  EXPECT_EQ(world.Refund(R"({"id":"cent","amount":"1"})").status, 409);
  EXPECT_EQ(world.Refund(R"({"id":"rest","rest":true})").status, 409);
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 5000 - 999);
}

TEST(FourEyes, TheRulesOfBothLedgersCount) {
  World world;
  ASSERT_EQ(world.Ask("ada", "POST", "/v1/ledgers", R"({"id":"other","placement":"spread"})").status, 201);
  ASSERT_EQ(world.Ask("ada", "POST", "/v1/ledgers/other/accounts", R"({"id":"far","asset":"USD/2"})").status,
            201);
  ASSERT_EQ(world.Ask("ada", "PUT", "/v1/ledgers/other/four-eyes", R"({"amounts":{"USD/2":"10"}})").status,
            200);
  const auto refund_of = [&](const std::string& amount) {
    const HttpResponse paid = world.Ask(
        "ada", "POST", "/transfers",
        absl::StrCat(R"({"debit_account":"alice","credit_account":"far","credit_ledger":"other","id":"x)",
                     amount, R"(","amount":")", amount, "\"}"));
    EXPECT_EQ(paid.status, 201) << paid.body;
    return world.Ask("ada", "POST", absl::StrCat("/transfers/x", amount, "/reverse"));
  };
  EXPECT_EQ(refund_of("9").status, 201);
  EXPECT_EQ(Member(refund_of("10"), "approval", "ledger"), "other");
  const HttpResponse of_both = refund_of("1000");
  EXPECT_EQ(Member(of_both, "approval", "ledger"), "main");
  EXPECT_EQ(world.Approve("of-main", of_both).status, 403);
  for (const char* amount : {"9", "10"}) {
    const HttpResponse foreign = world.Ask("of-main", "POST", "/transfers/x1000/reverse",
                                           absl::StrCat(R"({"id":"f","amount":")", amount, "\"}"));
    EXPECT_EQ(Member(foreign, "code"), "ledger_not_found")
        << "nothing tells from which amount on the other ledger waits";
  }
  EXPECT_EQ(world.Ask("ada", "POST", "/transfers/x1000/reverse", R"({"id":"small","amount":"9"})").status,
            201)
      << "what was refused does not count";
  EXPECT_EQ(Member(world.Approve("bob", of_both), "status"), "failed") << "a part is refunded by now";
  EXPECT_EQ(Member(world.Approve("bob", refund_of("1001")), "status"), "done");
}

TEST(FourEyes, NothingThatWasAskedOfASandboxCountsInItsNextBooks) {
  World world;
  const std::string box = "/v1/ledgers/sandbox-1";
  ASSERT_EQ(world.Ask("ada", "POST", "/v1/ledgers", R"({"id":"sandbox-1","sandbox":true})").status, 201);
  ASSERT_EQ(world.Ask("ada", "PUT", box + "/four-eyes", R"({"amounts":{"USD/2":"1000"}})").status, 200);
  const auto refund = [&](const std::string& id, const std::string& amount) {
    return world.Ask("ada", "POST", box + "/transfers/pay/reverse",
                     absl::StrCat(R"({"id":")", id, R"(","amount":")", amount, "\"}"));
  };
  const auto fill = [&](const std::string& small_refund) {
    for (const char* id : {"a", "b"})
      EXPECT_EQ(world
                    .Ask("ada", "POST", box + "/accounts",
                         absl::StrCat(R"({"id":")", id, R"(","asset":"USD/2","limit":"none"})"))
                    .status,
                201);
    EXPECT_EQ(world
                  .Ask("ada", "POST", box + "/transfers",
                       R"({"id":"pay","debit_account":"a","credit_account":"b","amount":"5000"})")
                  .status,
              201);
    EXPECT_EQ(refund(small_refund, "999").status, 201);
  };
  fill("first");
  EXPECT_EQ(Member(world.Approve("bob", refund("done", "1000")), "status"), "done");
  const HttpResponse waits = refund("waits", "1000");
  const HttpResponse lifts = world.Ask("ada", "PUT", box + "/four-eyes", "{}");
  ASSERT_EQ(world.Ask("ada", "POST", box + "/empty", "", 2).status, 200);

  fill("second");
  EXPECT_EQ(Member(refund("done", "1000"), "approval", "status"), "pending");
  EXPECT_EQ(Member(world.Await(world.SendDecision("bob", waits, "approve", 3)), "outcome", "status"), "412");
  EXPECT_EQ(Member(world.Ask("ada", "GET", box + "/accounts/b"), "balances", "balance"), "4001");
  EXPECT_EQ(Member(world.Approve("bob", refund("waits", "1000")), "status"), "done");
  EXPECT_EQ(Member(world.Approve("bob", lifts), "status"), "done");
}

TEST(FourEyes, WhatIsDeclinedExpiredOrRefusedChangesNothing) {
  World world;
  const HttpResponse declined = world.Refund("");
  EXPECT_EQ(Member(world.Await(world.SendDecision("bob", declined, "decline")), "status"), "declined");
  EXPECT_EQ(Member(world.Refund(""), "code"), "approval_decided");
  EXPECT_EQ(world.Approve("bob", declined).status, 409);

  const HttpResponse refused = world.Refund(R"({"id":"all"})");
  EXPECT_EQ(world.cluster.Pay(1, "spent", "shop", "world", 1).state, TransactionState::kCommitted);
  EXPECT_EQ(Member(world.Approve("bob", refused), "outcome", "code"), "insufficient_funds");
  EXPECT_EQ(world.Refund(R"({"id":"all"})").status, 422);

  const HttpResponse old = world.Refund(R"({"id":"r","amount":"2000"})");
  world.clocks[1]->ahead_us = Approval::kLifeUs;
  EXPECT_EQ(Member(world.Approve("bob", old), "approval", "status"), "expired");
  const HttpResponse anew = world.Refund(R"({"id":"r","amount":"2000"})");
  EXPECT_EQ(Member(anew, "approval", "status"), "pending");
  const HttpResponse pending = world.Ask("bob", "GET", "/approvals?status=pending");
  EXPECT_THAT(pending.body, HasSubstr(Member(anew, "approval", "id")));
  EXPECT_THAT(pending.body, Not(HasSubstr(Member(old, "approval", "id"))));

  std::vector<ApiKey> keys = World::Keys();
  keys.front().scopes = {"reader"};
  ASSERT_TRUE(world.doors[1]->context().authenticator.Replace(keys).ok());
  EXPECT_THAT(world.Approve("bob", anew).body, HasSubstr("no longer has the permissions"));
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 4999);
}

TEST(FourEyes, AnApprovalOfALimitIsNotUsedTwice) {
  World world;
  const auto patch = [&](std::string body) {
    return world.Ask("ada", "PATCH", "/accounts/shop", std::move(body));
  };
  const std::string large =
      absl::StrCat(R"({"overdraft":"1000","metadata":{"text":")", std::string(4000, 'x'), "\"}}");
  const HttpResponse waits = patch(large);
  EXPECT_THAT(world.Ask("bob", "GET", Member(waits, "approval", "url")).body, HasSubstr(large));
  EXPECT_EQ(patch(R"({"frozen":"credits"})").status, 200);
  EXPECT_EQ(Member(world.Approve("bob", waits), "status"), "done");
  EXPECT_EQ(patch(large).status, 200);
  EXPECT_EQ(patch(R"({"overdraft":"999"})").status, 200);
  const HttpResponse again = patch(large);
  EXPECT_EQ(Member(again, "approval", "status"), "pending");
  EXPECT_EQ(Member(world.Approve("bob", waits), "status"), "done");
  EXPECT_EQ(patch(R"({"limit":"none","subject":"s","personal":{"name":"Ada"}})").status, 400);

  world.if_match = "\"4\"";
  const HttpResponse conditional = patch(R"({"limit":"none"})");
  world.if_match = "";
  EXPECT_EQ(patch(R"({"frozen":"none"})").status, 200);
  EXPECT_EQ(Member(world.Approve("bob", conditional), "outcome", "status"), "412");
  EXPECT_EQ(Member(world.Ask("ada", "GET", "/accounts/shop"), "overdraft"), "999");
}

TEST(FourEyes, RulesAndKeysThatCouldGetRoundThemWait) {
  World world;
  const auto make_key = [&](const std::string& name, const std::string& rights) {
    return world.Ask(
        "ada", "POST", "/v1/access/keys",
        absl::StrCat(R"({"name":")", name, R"(","sha256":")", Sha256(name).hex(), "\",", rights, "}"));
  };
  EXPECT_EQ(make_key("till", R"("scopes":["payer"])").status, 201);
  EXPECT_EQ(make_key("far", R"("scopes":["corrector"],"ledgers":["shop-*"])").status, 201);
  EXPECT_EQ(make_key("asker", R"("scopes":["transfers:write"],"ledgers":["ma*"])").status, 409);
  const HttpResponse waits = make_key("eve", R"("scopes":["approvals:write"])");
  EXPECT_EQ(world.Ask("ada", "GET", "/v1/access/keys/eve").status, 404);
  EXPECT_EQ(Member(world.Approve("bob", waits), "outcome", "status"), "201");
  EXPECT_EQ(Member(make_key("eve", R"("scopes":["approvals:write"])"), "status"), "active");
  const std::string secret = absl::StrCat(R"({"sha256":")", Sha256("known to ada").hex(), "\"}");
  EXPECT_EQ(Member(world.Ask("ada", "POST", "/v1/access/keys/eve/rotate", secret), "code"),
            "approval_needed");
  EXPECT_EQ(world.Ask("ada", "DELETE", "/v1/access/keys/eve").status, 200);

  const HttpResponse lifts = world.Ask("ada", "PUT", "/four-eyes", "{}");
  EXPECT_EQ(world.Refund("").status, 409);
  EXPECT_EQ(Member(world.Approve("bob", lifts), "status"), "done");
  EXPECT_EQ(world.Refund("").status, 201);
}

TEST(FourEyes, WheneverTheApprovingNodeDiesTheRefundIsDoneOnceOrStillWaits) {
  std::map<std::string, int> left_as;
  for (int ms = 0; left_as["answered"] == 0 && ms < 500; ms += 2) {
    SCOPED_TRACE(ms);
    World world(1 + static_cast<uint64_t>(ms));
    const HttpResponse waits = world.Refund("");
    const HandlerDoor::Awaited approving = world.SendDecision("bob", waits);
    const bool answered = world.RunUntil([&] { return approving->has_value(); }, absl::Milliseconds(ms));
    world.Kill(1);
    world.cluster.RunFor(absl::Seconds(4));
    const auto status = [&] {
      return Member(world.Ask("bob", "GET", Member(waits, "approval", "url"), "", 2), "status");
    };
    const std::string left = status();
    ++left_as[answered ? "answered" : left];
    world.Do(FinishApprovals, {2, 3});
    ASSERT_EQ(status(), left == "pending" ? "pending" : "done");
    EXPECT_EQ(world.cluster.Balance(2, "shop"), left == "pending" ? 5000 : 0);
    EXPECT_EQ(Member(world.Await(world.SendDecision("bob", waits, "approve", 3)), "status"), "done");
    EXPECT_EQ(world.cluster.Balance(2, "shop"), 0);

    world.cluster.RunFor(absl::Seconds(4));
    const int64_t idle_since_us = world.cluster.now_us();
    world.Do(FinishApprovals, {2});
    EXPECT_LT(world.cluster.now_us() - idle_since_us, 500) << "an idle round asks no other node";
  }
  EXPECT_GT(left_as["pending"], 0);
  EXPECT_GT(left_as["approved"], 0);
  EXPECT_GT(left_as["answered"], 0);
}

TEST(AccessJournal, ListsByCallerAndSumsWhatWasRefused) {
  World world;
  const std::string body = R"({"id":"r","amount":"1"})";
  EXPECT_EQ(world.Ask("bob", "POST", "/transfers/pay/reverse", body, 2).status, 201);
  world.Ask("bob", "PATCH", "/accounts/shop", R"({"frozen":"both","subject":"s","personal":{"name":"Ada"}})",
            2);
  for (int i = 0; i < 3; ++i)
    world.doors[1]->context().refusals.Count("bob", "/v1/cluster", 403,
                                             world.clocks[1]->WallMicros() - kMinuteUs);
  world.Do(WriteRefusalSums, {1});

  std::vector<std::string> pages;
  for (std::string query = "caller=bob"; pages.size() < 9 && query != "cursor=";) {
    const HttpResponse page = world.Ask("ada", "GET", "/v1/access/journal?limit=1&" + query, "", 3);
    pages.push_back(page.body);
    query = "cursor=" + Member(page, "next_cursor");
  }
  ASSERT_EQ(pages.size(), 3U) << pages.back();
  EXPECT_THAT(pages[0], HasSubstr(R"("caller":"bob","route":"/v1/cluster","status":403,"count":3)"));
  EXPECT_THAT(pages[1], testing::AllOf(HasSubstr("PATCH"), Not(HasSubstr("body_sha256"))));
  EXPECT_THAT(pages[2],
              testing::AllOf(HasSubstr(R"("ledger":"main","target":"pay")"), HasSubstr(Sha256(body).hex())));
  EXPECT_THAT(world.Ask("ada", "GET", "/v1/access/journal?caller=nobody").body, HasSubstr(R"("data":[])"));
}

TEST(AccessJournal, NamesTheTransactionThatARequestWouldBook) {
  World world;
  const auto newest = [&] { return world.Ask("ada", "GET", "/v1/access/journal?limit=1").body; };
  EXPECT_EQ(world.Ask("bob", "POST", "/transfers/pay/reverse", R"({"id":"r-1","amount":"1"})").status, 201);
  EXPECT_THAT(newest(), HasSubstr(R"("transaction_id":"r-1")"));
  EXPECT_EQ(world.Ask("bob", "POST", "/transfers/pay/reverse", R"({"id":"not an id"})").status, 400);
  EXPECT_THAT(newest(), Not(HasSubstr("transaction_id")));
  world.Ask("bob", "PATCH", "/accounts/shop", R"({"id":"shop","frozen":"both"})");
  EXPECT_THAT(newest(), testing::AllOf(HasSubstr("PATCH"), Not(HasSubstr("transaction_id"))));
}

TEST(AccessJournal, WithoutAMajorityOnlyCommandsToTheClusterGoOnAndAreNotedLater) {
  World world;
  world.Kill(2);
  world.Kill(3);
  world.cluster.RunFor(absl::Seconds(2));
  EXPECT_EQ(world.Ask("ada", "GET", "/accounts/shop/personal").status, 503);
  const HttpResponse trusted = world.Ask("ada", "POST", "/v1/cluster/nodes/node1/trust-disk");
  EXPECT_EQ(trusted.status, 200) << trusted.body;
  world.Do(WriteRefusalSums, {1});
  world.cluster.StartNode(2);
  world.cluster.RunFor(absl::Seconds(5));
  world.Do(WriteRefusalSums, {1});
  const std::string journal = world.Ask("ada", "GET", "/v1/access/journal").body;
  EXPECT_THAT(journal, HasSubstr("trust-disk"));
  EXPECT_EQ(journal.find("trust-disk"), journal.rfind("trust-disk"));
}

TEST(AccessJournal, BooksOfADrillGetNoNotes) {
  World world;
  world.doors[1]->context().origin.drill = true;
  EXPECT_EQ(world.Ask("ada", "GET", "/accounts/shop/personal").status, 200);
  EXPECT_THAT(world.Ask("ada", "GET", "/v1/access/journal").body, Not(HasSubstr("personal")));
  EXPECT_EQ(world.Ask("ada", "GET", "/accounts/shop/personal", "", 2).status, 200);
  EXPECT_THAT(world.Ask("ada", "GET", "/v1/access/journal").body, HasSubstr("personal"));
}

}  // namespace
}  // namespace paxledger
