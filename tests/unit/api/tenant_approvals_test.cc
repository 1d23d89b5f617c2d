// Approvals where a platform and its tenants share a cluster: what a tenant's checker sees, and whose rules govern a key.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "services/approvals/visible_body.h"
#include "tests/unit/api/approval_world.h"

namespace paxledger {
namespace {

using approval_test::Member;
using approval_test::World;

struct VisibilityCase {
  std::string name;
  std::string route;  // below a ledger, or the whole pattern
  std::vector<std::string> reader;
  std::string body;
  std::string visible;  // empty: all of it
};

class VisibleRequest : public testing::TestWithParam<VisibilityCase> {};

TEST_P(VisibleRequest, HasOnlyWhatBelongsToTheReadersLedgers) {
  const VisibilityCase& given = GetParam();
  WaitingRequest request;
  request.ledger = given.route.starts_with("/v1") ? "" : "hub";
  request.pattern = request.ledger.empty() ? given.route : "/v1/ledgers/{ledger}" + given.route;
  request.body = given.body;
  const Permit reader{.principal =
                          std::make_shared<const Principal>(Principal{.name = "r", .ledgers = given.reader})};
  const VisibleBody body = VisibleBodyOf(request, reader);
  EXPECT_EQ(body.json, given.visible.empty() ? given.body : given.visible);
  EXPECT_EQ(body.is_partly_hidden, !given.visible.empty());
}

constexpr char kSweep[] =
    R"({"id":"s","transfers":[{"debit_ledger":"a","debit_account":"x","credit_account":"pool","amount":"9"},)"
    R"({"debit_account":"pool","credit_ledger":"b","credit_account":"y","amount":"7","reference":"loan"}]})";

INSTANTIATE_TEST_SUITE_P(
    Bodies, VisibleRequest,
    testing::Values(
        VisibilityCase{"TheLedgerThatGotIt", "/transactions", {"hub"}, kSweep, ""},
        VisibilityCase{"TheLedgersOfAllLegs", "/transactions", {"a", "b"}, kSweep, ""},
        VisibilityCase{
            "TheLedgerOfOneLeg",
            "/transactions",
            {"a"},
            kSweep,
            R"({"id":"s","transfers":[{"debit_ledger":"a","debit_account":"x","credit_account":"pool","amount":"9"}]})"},
        VisibilityCase{
            "ADefaultOfHiddenLegs",
            "/transactions",
            {"a"},
            R"({"reference":"for-b","code":"c","transfers":[{"debit_ledger":"a","reference":"own"},{"credit_ledger":"b"}]})",
            R"({"code":"c","transfers":[{"debit_ledger":"a","reference":"own"}]})"},
        VisibilityCase{
            "TermsThatNameOtherAccountsOrLegs",
            "/transactions",
            {"a"},
            R"({"transfers":[{"credit_ledger":"a","sources":[{"account":"z"}],"share":{"of":"n"},"conditions":[],"subject":"s"}]})",
            R"({"transfers":[{"credit_ledger":"a"}]})"},
        VisibilityCase{"SourcesOfTheReader",
                       "/transactions",
                       {"a"},
                       R"({"transfers":[{"debit_ledger":"a","sources":[{"account":"z"}]}]})",
                       ""},
        VisibilityCase{"OneTransfer",
                       "/transfers",
                       {"a"},
                       R"({"debit_ledger":"a","amount":"9","force":true,"conditions":[{"account":"z"}]})",
                       R"({"debit_ledger":"a","amount":"9","force":true})"},
        VisibilityCase{"TheRefundOfOneTransfer", "/transfers/{id}/reverse", {"a"}, R"({"amount":"9"})", ""},
        VisibilityCase{"TheRefundOfAnOrder",
                       "/transactions/{id}/reverse",
                       {"a"},
                       R"({"id":"r","amount":"16","keep":["fee"],"paid_by":{"b-leg":"goodwill"}})",
                       R"({"id":"r"})"},
        VisibilityCase{"TheCaptureOfAnOrder",
                       "/transactions/{id}/post",
                       {"a"},
                       R"({"force":true,"transfers":{"b-leg":"7"}})",
                       R"({"force":true})"},
        VisibilityCase{"RulesOfThePlatform",
                       "/four-eyes",
                       {"a"},
                       R"({"amounts":{"USD/2":"5"},"platform_keys":true})",
                       R"({"platform_keys":true})"},
        VisibilityCase{"AKeyForSeveralLedgers",
                       "/v1/access/keys",
                       {"shop-1", "acme-*"},
                       R"({"name":"k","ledgers":["shop-1","shop-2","shop-*","acme-eu","rival-*"]})",
                       R"({"name":"k","ledgers":["shop-1","shop-*","acme-eu"]})"},
        VisibilityCase{"AKeyForAllLedgers", "/v1/access/keys", {"a"}, R"({"name":"k","ledgers":["*"]})", ""}),
    [](const auto& info) { return info.param.name; });

/// `main` and `rival` are tenants with rules. `hub` is the platform's ledger.
class PlatformKeys : public testing::Test {
 protected:
  static constexpr char kOptIn[] = R"({"platform_keys":true})";

  PlatformKeys() {
    std::vector<ApiKey> keys = World::Keys();
    keys.push_back({"door", Sha256("door-key"), {"*"}});
    keys.push_back({"of-hub", Sha256("of-hub"), {"corrector", "ledgers:write"}, {"hub"}});
    keys.push_back({"tenant", Sha256("tenant"), {"*"}, {"main", "main-*"}});
    for (const auto& [id, node] : world_.doors) EXPECT_TRUE(node->context().authenticator.Replace(keys).ok());
    for (const char* ledger : {"hub", "rival"})
      EXPECT_EQ(world_.Ask("ada", "POST", "/v1/ledgers", absl::StrCat(R"({"id":")", ledger, "\"}")).status,
                201);
    EXPECT_EQ(SetRules("ada", "rival", R"({"periods":true})").status, 200);
  }

  HttpResponse SetRules(const std::string& key, const std::string& ledger, std::string rules) {
    return world_.Ask(key, "PUT", absl::StrCat("/v1/ledgers/", ledger, "/approval-rules"), std::move(rules));
  }
  HttpResponse RequestKey(const std::string& maker, const std::string& ledgers) {
    const std::string name = absl::StrCat("k", ++keys_);
    return world_.Ask(maker, "POST", "/v1/access/keys",
                      absl::StrCat(R"({"scopes":["corrector"],"name":")", name, R"(","sha256":")",
                                   Sha256(name).hex(), R"(","ledgers":)", ledgers, "}"));
  }
  std::string LedgerThatApproves(const std::string& maker, const std::string& ledgers) {
    return Member(RequestKey(maker, ledgers), "approval", "ledger");
  }
  void OptIn() { ASSERT_EQ(Member(world_.Approve("bob", SetRules("ada", "hub", kOptIn)), "status"), "done"); }

  World world_;
  int keys_ = 0;
};

TEST_F(PlatformKeys, OnlyKeysForSeveralLedgersMoveToThePlatform) {
  EXPECT_EQ(LedgerThatApproves("ada", R"(["*"])"), "main");
  OptIn();
  for (const char* several : {R"(["*"])", R"(["main","rival"])", R"(["ma*"])", R"(["x","y"])"})
    EXPECT_EQ(LedgerThatApproves("ada", several), "hub") << several;
  EXPECT_EQ(LedgerThatApproves("ada", R"(["rival"])"), "rival");
  EXPECT_EQ(LedgerThatApproves("ada", R"(["rival","rival"])"), "rival");
  EXPECT_EQ(LedgerThatApproves("tenant", R"(["main","main-eu"])"), "main") << "it has no access to hub";
  EXPECT_EQ(RequestKey("ada", R"(["x"])").status, 201);
}

TEST_F(PlatformKeys, ThePlatformsCheckerApprovesAloneAndATenantsCannot) {
  const HttpResponse earlier = RequestKey("ada", R"(["main","x"])");
  OptIn();
  EXPECT_EQ(world_.Approve("of-main", earlier).status, 403);
  const HttpResponse waiting = RequestKey("ada", R"(["*"])");
  EXPECT_EQ(world_.Approve("of-main", waiting).status, 404);
  EXPECT_EQ(Member(world_.Approve("of-hub", waiting), "outcome", "status"), "201");
  const HttpResponse rotation = world_.Ask("ada", "POST", "/v1/access/keys/k2/rotate",
                                           absl::StrCat(R"({"sha256":")", Sha256("next").hex(), "\"}"));
  const HttpResponse rotated = world_.Approve("of-hub", rotation);
  EXPECT_EQ(Member(rotated, "outcome", "status"), "200");
  EXPECT_THAT(Member(rotated, "reason"),
              testing::EndsWith("as k2 in all ledgers, with the scopes corrector"));
}

TEST_F(PlatformKeys, OneAdministratorCannotOptInAlone) {
  EXPECT_EQ(SetRules("of-hub", "hub", kOptIn).status, 403);
  EXPECT_EQ(SetRules("tenant", "main", kOptIn).status, 403);
  const HttpResponse waiting = SetRules("ada", "hub", kOptIn);
  EXPECT_EQ(world_.Approve("of-hub", waiting).status, 404);
  EXPECT_EQ(world_.Approve("of-main", waiting).status, 403) << "rival has rules too";
  EXPECT_EQ(Member(world_.Approve("bob", waiting), "status"), "done");
  EXPECT_EQ(Member(SetRules("ada", "rival", kOptIn), "code"), "approval_needed");
  EXPECT_EQ(Member(world_.Approve("of-hub", SetRules("ada", "hub", "{}")), "status"), "done");
  EXPECT_EQ(LedgerThatApproves("ada", R"(["*"])"), "main");
}

TEST_F(PlatformKeys, ASandboxCannotOptIn) {
  ASSERT_EQ(world_.Ask("ada", "POST", "/v1/ledgers", R"({"id":"sandbox-1","sandbox":true})").status, 201);
  EXPECT_EQ(SetRules("ada", "sandbox-1", kOptIn).status, 400);
}

TEST_F(PlatformKeys, ATenantsCheckerDoesNotLearnTheOtherLedgersOfAKey) {
  const std::string url = Member(RequestKey("ada", R"(["main","secret-customer"])"), "approval", "url");
  EXPECT_THAT(world_.Ask("of-main", "GET", url).body,
              testing::AllOf(testing::HasSubstr(R"("ledgers":["main"]},"partly_hidden":true)"),
                             testing::Not(testing::HasSubstr("secret-customer"))));
  EXPECT_THAT(world_.Ask("bob", "GET", url).body, testing::HasSubstr("secret-customer"));
}

}  // namespace
}  // namespace paxledger
