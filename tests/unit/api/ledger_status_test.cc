// The rules of suspended and deleted ledgers, without a cluster.
#include "services/ledgers/ledger_status.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/strip.h"
#include "api/v1/common/routes.h"
#include "api/v1/common/stopped_ledgers.h"

namespace paxledger {
namespace {

using enum LedgerState;

TEST(StatusRules, EveryRouteOfALedgerThatIsNotAGetIsClassified) {
  std::map<StatusRule, std::vector<std::string>> routes;
  for (const RouteSpec& route : Routes()) {
    const StatusRule rule = StatusRuleOf(route);
    absl::string_view path = ToAbsl(route.pattern);
    if (route.pattern.find("{ledger}") == std::string_view::npos) {
      EXPECT_EQ(rule, StatusRule::kAlways) << route.pattern;
    } else if (route.method != "GET" || rule != StatusRule::kUnlessDeleted) {
      routes[rule].push_back(
          absl::StrCat(ToAbsl(route.method), " ", absl::StripPrefix(path, "/v1/ledgers/{ledger}")));
    }
    EXPECT_TRUE(!route.Is(kPosts) || rule == StatusRule::kOnlyActive || route.pattern.ends_with("/cancel"))
        << route.pattern;
  }
  EXPECT_THAT(routes[StatusRule::kAlways],
              testing::UnorderedElementsAre("GET /status", "PUT /status", "DELETE "));
  EXPECT_THAT(
      routes[StatusRule::kUnlessDeleted],
      testing::UnorderedElementsAreArray(
          {"POST /transfers/{id}/cancel", "POST /transactions/{id}/cancel", "DELETE /subjects/{id}/key",
           "POST /approvals/{id}/approve", "POST /approvals/{id}/decline", "POST /imports/preview",
           "POST /audit/reports", "POST /audit/statements", "POST /audit/reconciliations/{id}/decisions",
           "POST /accounts/{id}/reconciliation", "POST /webhooks", "PATCH /webhooks/{id}",
           "DELETE /webhooks/{id}", "POST /webhooks/{id}/rotate", "POST /webhooks/{id}/replay"}));
  EXPECT_THAT(routes[StatusRule::kOnlyActive],
              testing::UnorderedElementsAreArray({"PATCH ",
                                                  "POST /accounts",
                                                  "POST /accounts/batch",
                                                  "PATCH /accounts/{id}",
                                                  "PUT /chart",
                                                  "POST /periods",
                                                  "POST /transfers",
                                                  "POST /transfers/batch",
                                                  "POST /trials/batch",
                                                  "POST /transfers/{id}/post",
                                                  "POST /transfers/{id}/void",
                                                  "POST /transfers/{id}/adjust",
                                                  "POST /transfers/{id}/reverse",
                                                  "POST /holds/batch",
                                                  "POST /transactions",
                                                  "PATCH /transactions/{id}/annotations",
                                                  "POST /transactions/{id}/post",
                                                  "POST /transactions/{id}/void",
                                                  "POST /transactions/{id}/adjust",
                                                  "POST /transactions/{id}/reverse",
                                                  "PUT /accounts/{id}/reconciliation-settings",
                                                  "POST /imports",
                                                  "POST /import-marks/{id}",
                                                  "PUT /four-eyes",
                                                  "POST /empty"}));
}

Permit PermitNamed(Source source, std::string name) {
  return {.principal =
              std::make_shared<const Principal>(Principal{.name = std::move(name), .source = source})};
}

TEST(StatusRules, OnlyTheAllowedCallerWritesToASuspendedLedger) {
  const Permit copier = PermitNamed(Source::kKey, "copier");
  WriteGate gate(WriteGate::Lease::kNone);
  gate.Install({{"shop", 1, {kSuspended, WriterName(copier)}}, {"gone", 1, {kDeleted}}});
  const auto code = [&](std::string_view ledger, StatusRule rule, const Permit& permit) {
    const std::optional<LedgerStop> stop = FindStop(gate, ledger, rule, permit);
    return stop.has_value() ? KindOf(stop->code).code : "";
  };
  EXPECT_EQ(code("shop", StatusRule::kOnlyActive, copier), "");
  for (const Permit& other :
       {PermitNamed(Source::kFile, "copier"), PermitNamed(Source::kKey, "other"), Permit()}) {
    EXPECT_EQ(code("shop", StatusRule::kOnlyActive, other), "ledger_suspended");
    EXPECT_EQ(code("shop", StatusRule::kUnlessDeleted, other), "");
    EXPECT_EQ(code("shop-2", StatusRule::kOnlyActive, other), "");
  }
  EXPECT_EQ(code("gone", StatusRule::kUnlessDeleted, copier), "ledger_deleted");
  EXPECT_EQ(code("gone", StatusRule::kAlways, copier), "");
  EXPECT_FALSE(gate.AccessOf("shop").Allows("")) << "scheduled transfers stay unpaid";
}

LedgerStatus Confirmed(std::string writer = "") {
  return {.ledger = "shop",
          .state = kSuspended,
          .reason = "unpaid",
          .is_confirmed = true,
          .writer = std::move(writer),
          .copy_of = "old"};
}

TEST(StatusChanges, ASuspensionNeedsAConfirmationWheneverItStopsSomebody) {
  EXPECT_TRUE(NextStatus({"shop"}, {.state = kSuspended})->is_suspending());
  EXPECT_FALSE(NextStatus(Confirmed(), {.state = kSuspended, .writer = "2:a"})->is_suspending());
  EXPECT_FALSE(NextStatus(Confirmed("2:a"), {.state = kSuspended, .writer = "2:a"})->is_suspending());
  EXPECT_TRUE(NextStatus(Confirmed("2:a"), {.state = kSuspended, .writer = "2:b"})->is_suspending());
  EXPECT_TRUE(NextStatus(Confirmed("2:a"), {.state = kSuspended})->is_suspending());
  const LedgerStatus resumed = *NextStatus(Confirmed("2:a"), {.state = kActive});
  EXPECT_EQ(resumed, (LedgerStatus{.ledger = "shop", .copy_of = "old"}));
  EXPECT_TRUE(NextStatus(resumed, {.state = kSuspended})->is_suspending());
}

TEST(StatusChanges, ARepeatedRequestChangesNothing) {
  EXPECT_EQ(*NextStatus(Confirmed(), {.state = kSuspended, .by = "other", .now_us = 5}), Confirmed());
  EXPECT_EQ(*NextStatus({"shop"}, {.state = kActive, .reason = "why", .now_us = 5}), LedgerStatus{"shop"});
  const LedgerStatus deleted = *NextStatus(Confirmed(), {.state = kDeleted, .now_us = 5, .undelete_us = 100});
  EXPECT_EQ(*NextStatus(deleted, {.state = kDeleted, .now_us = 500, .undelete_us = 100}), deleted);
}

TEST(StatusChanges, ADeletionNeedsAConfirmedSuspensionAndCanBeUndoneInTime) {
  for (const LedgerStatus& early : {LedgerStatus{"shop"}, LedgerStatus{"shop", kSuspended}, Confirmed("2:a")})
    EXPECT_TRUE(absl::IsFailedPrecondition(NextStatus(early, {.state = kDeleted}).status()));
  LedgerStatus deleted = *NextStatus(Confirmed(), {.state = kDeleted, .now_us = 5, .undelete_us = 100});
  EXPECT_EQ(deleted.erase_at_us, 105);
  const auto is_gone = [&](const StatusRequest& request) {
    return absl::IsNotFound(NextStatus(deleted, request).status());
  };
  EXPECT_TRUE(is_gone({.state = kActive, .now_us = 6}));
  EXPECT_TRUE(is_gone({.state = kSuspended, .now_us = 6})) << "a late retry of the suspension is no undo";
  EXPECT_FALSE(is_gone({.state = kSuspended, .now_us = 500, .undeletes = true}))
      << "a pause has kept the erasure from beginning";
  const StatusRequest undo{.state = kSuspended, .now_us = 104, .undeletes = true};
  LedgerStatus back = Confirmed();
  back.changed_us = 104;
  EXPECT_EQ(*NextStatus(deleted, undo), back);
  deleted.cleanup = LedgerStatus::Cleanup::kErasing;
  EXPECT_TRUE(is_gone(undo)) << "also if this node's clock is behind";
}

TEST(StatusChanges, AllCopiesOfOneHistoryAreRelatives) {
  const auto copy = [](const char* name, const char* of) {
    return LedgerStatus{.ledger = name, .copy_of = of};
  };
  const std::vector<LedgerStatus> all = {copy("two", "shop"),    copy("three", "shop"), copy("four", "two"),
                                         copy("moved", "moved"), copy("b", "a"),        {"alone"}};
  using Names = std::set<std::string>;
  EXPECT_EQ(RelativesOf({"shop"}, all), (Names{"two", "three", "four"}));
  EXPECT_EQ(RelativesOf(all[2], all), (Names{"shop", "two", "three"}));
  EXPECT_EQ(RelativesOf(all[3], all), Names{});
  EXPECT_EQ(RelativesOf(all[5], all), Names{});
}

TEST(StatusRows, AreReadBackAndKeepTheirFormat) {
  LedgerStatus deleted{
      "shop", kDeleted, "a \"quote\"", 7, "ops", false, "", "old", 9, LedgerStatus::Cleanup::kErasing, 3, 44};
  for (const LedgerStatus& status : {LedgerStatus{"shop"}, Confirmed("2:a"), deleted})
    EXPECT_EQ(DecodeLedgerStatus(EncodeLedgerStatus(status)), status);
  EXPECT_EQ(
      EncodeLedgerStatus(Confirmed()),
      R"({"ledger":"shop","status":"suspended","reason":"unpaid","changed_us":0,"changed_by":"","copy_of":"old","confirmed":true,"revision":0})");
  for (const char* damaged : {"", "[]", R"({"status":"active"})", R"({"ledger":"shop","status":"paused"})"})
    EXPECT_EQ(DecodeLedgerStatus(damaged), std::nullopt) << damaged;
}

TEST(WriteGates, ALedgerIsDrainedWhenTheWritesFromBeforeItsChangeHaveEnded) {
  WriteGate gate(WriteGate::Lease::kRequired);
  std::optional<WriteGate::Pass> before(gate);
  gate.Install({{"shop", 1, {kSuspended}}});
  const WriteGate::Pass after(gate);
  gate.Install({{"other", 1, {kSuspended}}, {"shop", 2, {kSuspended}}});
  gate.Renew(0);
  EXPECT_FALSE(gate.IsDrained("shop", 0));
  before.reset();
  EXPECT_TRUE(gate.IsDrained("shop", 0)) << "a later write has seen the suspension";
  EXPECT_FALSE(gate.IsDrained("other", 0));
}

TEST(WriteGates, AWriteWithAnUnknownOutcomeCountsUntilItsCommandsHaveExpired) {
  WriteGate gate(WriteGate::Lease::kRequired);
  WriteGate::Pass(gate).NoteUnknownOutcome(100);
  gate.Install({{"shop", 1, {kSuspended}}});
  gate.Renew(100);
  EXPECT_FALSE(gate.IsDrained("shop", 99 + kLateCommandUs));
  EXPECT_TRUE(gate.IsDrained("shop", 100 + kLateCommandUs));
}

TEST(WriteGates, TheLeaseRunsFromTheQuestionAndOlderNewsIsIgnored) {
  WriteGate gate(WriteGate::Lease::kRequired);
  EXPECT_FALSE(gate.IsCurrent(0));
  gate.Renew(50);
  gate.Renew(10);
  EXPECT_TRUE(gate.IsCurrent(49 + kStatusLeaseUs));
  EXPECT_FALSE(gate.IsCurrent(50 + kStatusLeaseUs));
  WriteGate other(WriteGate::Lease::kRequired);
  other.Install({{"shop", 1, {kSuspended}}});
  gate.Install({{"shop", 2, {}}, {"shop", 1, {kSuspended}}});
  EXPECT_FALSE(gate.has_stopped_ledgers());
  EXPECT_NE(gate.fingerprint(), other.fingerprint());
  other.Install({{"shop", 2, {}}});
  EXPECT_EQ(gate.fingerprint(), other.fingerprint());
}

TEST(Confirmations, NeedAllNodesOfMostDataCentres) {
  using enum NodeProgress::Step;
  std::vector<NodeProgress> nodes{{"a1", "a", kDrained}, {"a2", "a", kWriting}, {"b1", "b", kDrained},
                                  {"b2", "b", kDrained}, {"c1", "c", kSilent},  {"c2", "c", kSilent}};
  EXPECT_TRUE(IsKnownToMajority(nodes));
  nodes[3].step = kSilent;
  EXPECT_FALSE(IsKnownToMajority(nodes)) << "b2, c1 and c2 could renew each other's leases";
}

}  // namespace
}  // namespace paxledger
