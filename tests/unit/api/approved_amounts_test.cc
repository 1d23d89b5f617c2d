// An approved request moves no more than its checker saw.
#include "services/approvals/approved_amounts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>

#include "absl/strings/str_cat.h"
#include "tests/unit/api/approval_world.h"

namespace paxledger {
namespace {

using approval_test::Member;
using approval_test::World;
using testing::HasSubstr;

TEST(ApprovedAmounts, AmountsThatDoNotFitTheRowCannotGrowEither) {
  MovedAmounts moves;
  for (int i = 0; i < 200; ++i) moves[{"main", absl::StrCat("ASSET", i)}] = {100, 100};
  const ApprovedAmounts approved(moves, {"main"});
  EXPECT_TRUE(approved.Allow(moves, {"main"}));
  for (const auto& [key, amount] : moves) {
    MovedAmounts grown = moves;
    grown[key] = {101, 101};
    EXPECT_FALSE(approved.Allow(grown, {"main"}));
  }
}

/// The rest of the payment is 2,000. It becomes 2,900 when the refund `small` is undone.
HttpResponse AskForTheRest(World& world) {
  EXPECT_EQ(world.Refund(R"({"id":"small","amount":"900"})").status, 201);
  EXPECT_EQ(Member(world.Approve("bob", world.Refund(R"({"id":"large","amount":"2100"})")), "status"),
            "done");
  return world.Refund(R"({"id":"rest","rest":true})");
}

TEST(ApprovedAmounts, ARequestThatHasGrownAsksAgain) {
  World world;
  const HttpResponse waits = AskForTheRest(world);
  ASSERT_EQ(world.Ask("ada", "POST", "/transfers/small/reverse").status, 201);
  const HttpResponse first = world.Approve("bob", waits);
  EXPECT_EQ(Member(first, "status"), "failed");
  EXPECT_THAT(first.body, HasSubstr(R"("amount":"2000")"));
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 2900);

  const HttpResponse again = world.Refund(R"({"id":"rest","rest":true})");
  EXPECT_EQ(Member(again, "approval", "id"), Member(first, "replaced_by"));
  EXPECT_THAT(world.Approve("bob", again).body, HasSubstr(R"("amount":"2900")"));
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 0);
}

TEST(ApprovedAmounts, TheReplacementIsInTheSameLedger) {
  World world;
  const std::string other = "/v1/ledgers/other";
  world.Ask("ada", "POST", "/v1/ledgers", R"({"id":"other"})");
  world.Ask("ada", "POST", other + "/accounts", R"({"id":"far","asset":"USD/2"})");
  world.Ask("ada", "PUT", other + "/approval-rules", R"({"amounts":{"USD/2":"100"}})");
  world.Ask(
      "ada", "POST", "/transfers",
      R"({"id":"x","debit_account":"alice","credit_account":"far","credit_ledger":"other","amount":"1000","pending":true})");
  ASSERT_EQ(world.Ask("ada", "POST", "/transfers/x/capture", R"({"id":"part","amount":"200","final":false})")
                .status,
            201);
  const HttpResponse waits =
      world.Ask("ada", "POST", "/transactions/x/refund", R"({"id":"rest","rest":true})");
  ASSERT_EQ(world.Ask("ada", "POST", "/transfers/x/capture").status, 201);
  const std::string next = Member(world.Approve("bob", waits), "replaced_by");
  EXPECT_EQ(Member(world.Ask("bob", "GET", other + "/approvals/" + next), "status"), "pending");
}

TEST(ApprovedAmounts, ARequestCannotGrowWhileItRuns) {
  std::set<std::string> outcomes;
  for (int ms = 0; ms < 200 && !outcomes.contains("done"); ++ms) {
    SCOPED_TRACE(ms);
    World world;
    const HttpResponse waits = AskForTheRest(world);
    const HandlerDoor::Awaited approving = world.SendDecision("bob", waits);
    world.RunUntil([] { return false; }, absl::Milliseconds(ms));
    FollowUpRequest undo;
    undo.ledger = "main";
    undo.of = "small";
    undo.id = "undo";
    undo.kind = TransferKind::kReverse;
    bool undone = false;
    world.cluster.node(2).ExecuteFollowUp(
        undo, {}, DeadlineAfter(world.cluster.clock(2), absl::Seconds(5)),
        [&undone](const absl::StatusOr<FollowUpResult>& result) { undone = result.ok(); });
    if (world.Await(approving).status == 202) {
      outcomes.insert("blocked by the shard");
      world.cluster.RunFor(absl::Seconds(4));
      world.Do(approval_test::FinishApprovals, {3});
    }
    const std::string status = Member(world.Ask("bob", "GET", Member(waits, "approval", "url")), "status");
    ASSERT_TRUE(world.RunUntil([&] { return undone; }));
    EXPECT_EQ(world.cluster.Balance(1, "shop"), status == "done" ? 900 : 2900);
    outcomes.insert(status);
  }
  EXPECT_EQ(outcomes, (std::set<std::string>{"blocked by the shard", "done", "failed"}));
}

TEST(ApprovedAmounts, OneLedgerCannotUseUpThePlacesOfAnother) {
  World world;
  const auto add_due = [&](const std::string& ledger, int number) {
    const DueApproval due{{ledger, absl::StrCat(number)}, 1, world.clocks[1]->WallMicros()};
    const Deadline deadline = DeadlineAfter(world.cluster.clock(1), absl::Seconds(5));
    return world.Run(world.doors[1]->context().approvals.AddDue(due, deadline)).value_or(false);
  };
  for (const char* ledger : {"busy-1", "busy-2"}) {
    for (int number = 0; number < 24; ++number) EXPECT_TRUE(add_due(ledger, number));
    EXPECT_FALSE(add_due(ledger, 24));
  }
  EXPECT_EQ(Member(world.Approve("bob", world.Refund("")), "status"), "done");
}

TEST(ApprovedAmounts, AFailureAnswersOnlyOneRepetitionWithoutAnId) {
  World world;
  const HttpResponse waits = world.Refund("");
  ASSERT_EQ(world.cluster.Pay(1, "spent", "shop", "world", 1).state, TransactionState::kCommitted);
  ASSERT_EQ(Member(world.Approve("bob", waits), "status"), "failed");
  ASSERT_EQ(world.cluster.Pay(1, "earned", "world", "shop", 1).state, TransactionState::kCommitted);
  EXPECT_EQ(Member(world.Refund(""), "approval", "id"), Member(waits, "approval", "id"));
  EXPECT_EQ(Member(world.Approve("bob", world.Refund("")), "status"), "done");
  EXPECT_EQ(world.cluster.Balance(1, "shop"), 0);
}

}  // namespace
}  // namespace paxledger
