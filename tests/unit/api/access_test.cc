// The cluster's keys, short tokens, and how soon an API server learns that one has ended.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "api/middleware/authentication/cors.h"
#include "base/limits.h"
#include "services/auth/access_list.h"
#include "services/auth/keyring.h"
#include "tests/unit/api/access_world.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr char kKeys[] = "/v1/access/keys";
constexpr int64_t kDayS = 86'400;

/// Two API servers of one cluster.
class AccessTest : public AccessWorld {
 protected:
  AccessTest() {
    service_.JoinCluster();
    Equip(other_);
    other_.Follow();
  }
  Credential Make(const std::string& name, const std::string& role, const TestMembers& changes = {}) {
    const HttpResponse made = Root("POST", kKeys, NewKey(name, role, changes));
    EXPECT_EQ(made.status, 201) << made.body;
    return SecretOf(name);
  }
  HttpResponse Rotate(const Credential& by, const std::string& name, const Credential& to,
                      const TestMembers& more = {}) {
    return Ask(by, "POST", absl::StrCat(kKeys, "/", name, "/rotate"),
               TestIssuer::Object({{"sha256", DigestOf(to)}}, more));
  }
  HttpResponse Revoke(const std::string& name) { return Root("DELETE", absl::StrCat(kKeys, "/", name)); }
  Permit PermitOf(const Credential& proof) {
    const HttpRequest request = With(proof, HandlerDoor::Request("GET", "/v1/ledgers/main/events"));
    return std::get<Call>(Admit(request, Routes(), authenticator(), clock_)).permit;
  }
  void CutOff() {
    service_.before = [](std::string_view, const std::string&) {
      return absl::DeadlineExceededError("cut off");
    };
  }

  const Credential root_{"door-key"};
  HandlerDoor other_{service_, clock_};
};

TEST(Rights, OfLedgersAreNamesOrBeginnings) {
  const std::vector<std::string> own{"main", "shop-*"};
  for (const char* covered : {"main", "shop-", "shop-1", "shop-*", "shop-eu-*"})
    EXPECT_TRUE(LedgersCover(own, covered)) << covered;
  for (const char* foreign : {"main2", "main*", "shop", "shop*", "*", ""})
    EXPECT_FALSE(LedgersCover(own, foreign)) << foreign;
  EXPECT_FALSE(LedgersInclude(own, {})) << "no list is all";
  EXPECT_TRUE(LedgersInclude({"*"}, {}));
}

TEST(Rights, OfOldScopesAreTheFinerOnesAndNoOthers) {
  using testing::ElementsAre;
  EXPECT_THAT(ScopeNames(KnownRights({"transfers:write"})),
              ElementsAre("doors:read", "transfers:annotate", "transfers:correct", "transfers:post",
                          "transfers:write"));
  EXPECT_THAT(ScopeNames(KnownRights({"accounts:write"})),
              ElementsAre("accounts:correct", "accounts:open", "accounts:write", "doors:read"));
  for (const RouteSpec& route : Routes()) EXPECT_TRUE(KnownRights({"*"}).Has(route.scope));
}

TEST(NodesConfirm, WhereMostDataCentresHaveNothingNewer) {
  using Doors = std::vector<HeardAccess>;
  EXPECT_TRUE(NodesConfirm(7, Doors{{"a", 7}}));
  EXPECT_TRUE(NodesConfirm(7, Doors{{"a", 7}, {"b", 6}, {"c", {}}}));
  EXPECT_FALSE(NodesConfirm(7, Doors{{"a", 7}, {"b", 7}, {"c", 8}}));
  EXPECT_FALSE(NodesConfirm(7, Doors{{"a", 7}, {"a", 7}, {"a", 7}, {"b", {}}, {"c", {}}}))
      << "nodes of one site";
  EXPECT_FALSE(NodesConfirm(7, Doors{{"a", 7}, {"b", {}}}));
}

TEST(AccessChange, KeepsItsFormat) {
  const std::string json =
      R"({"change":3,"key":"k","person":"p","scopes":["payer"],"ledgers":["sandbox-*"],"mode":"test","expires_us":9,)"
      R"("rate":5,"burst":6,"made_at_us":1,"made_by":"root","revoked_at_us":2,)"
      R"("proofs":[{"kind":"certificate_name","value":"a.test","number":2,"made_at_us":1,"ends_us":0}]})";
  const AccessChange change = DecodeAccessChange(json).value_or(AccessChange());
  EXPECT_EQ(EncodeAccessChange(change), json);
  EXPECT_EQ(change.row_id(), "key:8254c329a92850f6d539dd376f4816ee");
  EXPECT_FALSE(DecodeAccessChange(R"({"change":3,"key":"k"})").has_value());
}

TEST_F(AccessTest, AKeyIsMadeOnceAndItsNameAndSecretAreItsOwn) {
  const Credential shop = Make("shop", "payer");
  EXPECT_EQ(Status(shop), 200);
  Pass(1);
  EXPECT_EQ(Root("POST", kKeys, NewKey("shop", "payer")).status, 200);
  EXPECT_EQ(Root("POST", kKeys, NewKey("shop", "reader")).status, 409);
  EXPECT_EQ(Root("POST", kKeys, NewKey("door", "payer")).status, 409) << "a name in the file";
  EXPECT_EQ(Root("POST", kKeys, NewKey("twin", "payer", {{"sha256", DigestOf(root_)}})).status, 409);
  EXPECT_EQ(Revoke("shop").status, 200);
  EXPECT_EQ(Root("POST", kKeys, NewKey("shop", "payer")).status, 409);
  EXPECT_EQ(Root("POST", kKeys, NewKey("twin", "payer", {{"sha256", DigestOf(shop)}})).status, 409);
  EXPECT_EQ(Rotate(root_, "shop", SecretOf("again")).status, 404);
  EXPECT_EQ(authenticator().NameOf(CredentialsOf(With(shop, {}))), "shop");
}

TEST_F(AccessTest, AWrongRequestNamesItsField) {
  const std::vector<std::pair<std::string, std::string>> wrong = {
      {"name", R"("a b")"},    {"scopes", "[]"},           {"scopes", R"(["fly"])"},
      {"ledgers", "[]"},       {"sha256", R"("AB")"},      {"ledgers", R"(["*shop"])"},
      {"sha256", ""},          {"expires_at", TimeIn(-1)}, {"rate", "0"},
      {"person", R"("a\nb")"}, {"secret", R"("x")"},       {"expires_at", R"("1970-01-01T00:00:00Z")"}};
  for (const auto& [name, value] : wrong) {
    const HttpResponse answer = Root("POST", kKeys, NewKey("k", "payer", {{name, value}}));
    EXPECT_EQ(answer.status, 400) << name << value;
    EXPECT_THAT(answer.body, HasSubstr("\"/" + name + "\""));
  }
}

TEST_F(AccessTest, TheOldSecretHoldsForTheOverlapAndItsTokensNoLonger) {
  const Credential first = Make("shop", "reader");
  const Credential token = ShortToken(first);
  const Credential second = SecretOf("second");
  EXPECT_EQ(Rotate(root_, "shop", second, {{"overlap_seconds", "60"}}).status, 200);
  Pass(59);
  EXPECT_EQ(Rotate(root_, "shop", second, {{"overlap_seconds", "60"}}).status, 200) << "the same again";
  for (const Credential& proof : {first, token, second}) EXPECT_EQ(Status(proof), 200);
  Pass(1);
  EXPECT_EQ(Status(first), 401);
  EXPECT_EQ(Status(token), 401);
  EXPECT_EQ(Status(second), 200);
}

TEST_F(AccessTest, ALaterEndDoesNotBringAnExpiredSecretBack) {
  const Credential first = Make("shop", "reader", {{"expires_at", TimeIn(20 * kDayS)}});
  Pass(1);
  EXPECT_EQ(door_.context().metrics.gauge("paxledger_api_keys_ending").value(), 0);
  Pass(7 * kDayS);
  EXPECT_EQ(door_.context().metrics.gauge("paxledger_api_keys_ending").value(), 1);
  Pass(14 * kDayS);
  EXPECT_EQ(Rotate(root_, "shop", SecretOf("second")).status, 400);
  EXPECT_EQ(Rotate(root_, "shop", SecretOf("second"), {{"expires_at", "null"}}).status, 200);
  EXPECT_EQ(Status(first), 401);
  EXPECT_EQ(Status(SecretOf("second")), 200);
}

TEST_F(AccessTest, NobodyGivesOrTakesOverARightThatHeLacks) {
  const TestMembers own{{"ledgers", R"(["shop-1"])"}, {"rate", "10"}};
  const Credential boss =
      Make("boss", "", {{"scopes", R"(["admin","payer"])"}, {"ledgers", R"(["shop-*"])"}, {"rate", "10"}});
  Make("wider", "reader", own);
  Make("foreign", "payer");
  EXPECT_EQ(Ask(boss, "POST", kKeys, NewKey("a", "reader", own)).status, 403);
  EXPECT_EQ(Ask(boss, "POST", kKeys, NewKey("a", "payer", {{"rate", "10"}})).status, 403);
  EXPECT_EQ(Ask(boss, "POST", kKeys, NewKey("a", "payer", {{"ledgers", R"(["shop-1"])"}})).status, 403);
  EXPECT_EQ(Ask(ShortToken(boss), "POST", kKeys, NewKey("a", "payer", own)).status, 403);
  EXPECT_EQ(Ask(boss, "POST", kKeys, NewKey("a", "payer", own)).status, 201);
  EXPECT_EQ(Rotate(boss, "wider", SecretOf("mine")).status, 403);
  EXPECT_EQ(Rotate(boss, "foreign", SecretOf("mine")).status, 404);
  EXPECT_EQ(Ask(boss, "DELETE", "/v1/access/keys/foreign").status, 404);
  EXPECT_EQ(Ask(boss, "POST", "/v1/access/tokens", R"({"scopes":["reader"]})").status, 403);
  EXPECT_EQ(Ask(boss, "POST", "/v1/access/tokens", R"({"ledgers":["*"]})").status, 403);
  const std::string page = Ask(boss, "GET", "/v1/access/keys?limit=1&cursor=Ym9zcw").body;  // behind "boss"
  EXPECT_THAT(page, testing::AllOf(HasSubstr("wider"), HasSubstr(R"("has_more":false)")));
}

TEST_F(AccessTest, AnAdminOfSomeLedgersCannotClaimTheCertificateOfAnother) {
  const Credential boss = Make("boss", "admin", {{"ledgers", R"(["shop-1"])"}});
  for (const char* kind : {"certificate_sha256", "certificate_name"}) {
    const TestMembers proof{{"sha256", ""}, {kind, DigestOf({kind})}};
    TestMembers own = proof;
    own["ledgers"] = R"(["shop-1"])";
    EXPECT_EQ(Ask(boss, "POST", kKeys, NewKey(kind, "admin", own)).status, 403);
    EXPECT_EQ(Rotate(boss, "boss", {}, proof).status, 403);
    Make(kind, "admin", own);
    EXPECT_EQ(Rotate(boss, kind, {}, proof).status, 200) << "the proof that it has";
  }
}

TEST_F(AccessTest, TheLongestKeyStillFitsItsRowWhenItIsRevoked) {
  const auto quotes = [](char last) {
    return TestIssuer::Quoted(absl::StrReplaceAll(std::string(254, 'q'), {{"q", R"(\")"}}) + last);
  };
  std::vector<std::string> ledgers;
  for (char c = 'a'; c < 'a' + 16; ++c) ledgers.push_back(TestIssuer::Quoted(std::string(64, c)));
  std::vector<std::string> scopes{R"("reader")",  R"("payer")",    R"("opener")", R"("corrector")",
                                  R"("auditor")", R"("operator")", R"("admin")"};
  for (const std::string_view scope : ScopeNames(KnownRights({"*"})))
    scopes.push_back(TestIssuer::Quoted(scope));
  std::ranges::sort(scopes, std::ranges::greater(), &std::string::size);
  const std::string too_long = "[" + absl::StrJoin(scopes.begin(), scopes.begin() + 32, ",") + "]";
  EXPECT_EQ(Ask(root_, "POST", kKeys, NewKey("long", "", {{"scopes", too_long}})).status, 400);
  // This leaves 32 names with 384 characters, which is the most of both.
  for (const char* name : {R"("transfers:advice")", R"("access:write")"}) std::erase(scopes, name);
  const std::string maker = std::string(255, '"');
  SetFileKeys({{maker, Sha256("maker"), {"*"}}});
  const std::string name(64, 'n');
  const TestMembers longest{{"person", quotes('p')},
                            {"sha256", ""},
                            {"certificate_name", quotes('1')},
                            {"ledgers", "[" + absl::StrJoin(ledgers, ",") + "]"},
                            {"scopes", "[" + absl::StrJoin(scopes, ",") + "]"},
                            {"rate", "1000000000"},
                            {"burst", "1000000000"},
                            {"expires_at", TimeIn(60)}};
  ASSERT_EQ(Ask({"maker"}, "POST", kKeys, NewKey(name, "", longest)).status, 201);
  EXPECT_EQ(Rotate(root_, name, {}, {{"sha256", ""}, {"certificate_name", quotes('2')}}).status, 200);
  EXPECT_EQ(Revoke(name).status, 200);
  const KeyRecord key = authenticator().keyring().list()->keys.at(name);
  EXPECT_LE(EncodeAccessChange({UINT64_MAX, key}).size(), limits::kMetadataBytesMax);
}

TEST_F(AccessTest, ATestKeyIsForSandboxesAlone) {
  const Credential test{"pxl_test_1"};
  const Credential undeclared{"pxl_test_2"};
  Make("t", "reader", {{"test", "true"}, {"sha256", DigestOf(test)}});
  Make("u", "reader", {{"sha256", DigestOf(undeclared)}});
  EXPECT_EQ(Root("POST", kKeys, NewKey("v", "reader", {{"test", "true"}, {"ledgers", R"(["main"])"}})).status,
            400);
  EXPECT_EQ(Status(test), 200);
  EXPECT_EQ(Ask(test, "GET", "/v1/ledgers/main").status, 404);
  EXPECT_EQ(Status(undeclared), 401);
}

TEST_F(AccessTest, WhatIsPublicOfACertificateShowsNothing) {
  Make("named", "reader", {{"sha256", ""}, {"certificate_name", R"("a.test")"}});
  const Credential holder{
      "", std::make_shared<const ClientCertificate>(ClientCertificate{Sha256("der"), {"a.test"}})};
  EXPECT_EQ(Status(holder), 200);
  EXPECT_EQ(Status({"a.test"}), 401);
  EXPECT_EQ(Status({"wrong", holder.certificate}), 401);
  HttpRequest of_page = With(holder, HandlerDoor::Request("GET", "/v1/access/self"));
  of_page.origin = "https://elsewhere.test";
  EXPECT_EQ(door_.Ask(of_page).status, 401);
}

TEST_F(AccessTest, AShortTokenIsTakenByEachServerAndHasNoMoreThanItWasGiven) {
  const Credential token = ShortToken(root_, R"({"scopes":["reader"],"ledgers":["main"]})");
  EXPECT_EQ(Status(token, other_), 200);
  EXPECT_EQ(Ask(token, "GET", "/v1/ledgers/main/accounts/alice").status, 200);
  EXPECT_EQ(Ask(token, "GET", "/v1/ledgers/other/accounts/alice").status, 404);
  EXPECT_EQ(Ask(token, "GET", "/v1/cluster").status, 403);
  EXPECT_EQ(Ask(token, "POST", "/v1/access/tokens").status, 403);
  for (size_t i = 0; i < token.bearer.size(); ++i) {
    Credential damaged = token;
    damaged.bearer[i] = damaged.bearer[i] == 'A' ? 'B' : 'A';
    EXPECT_EQ(Status(damaged), 401) << i;
  }
  const DoorKey another = DoorKey::Of("the door key of some other cluster");
  other_.context().authenticator.set_door_key(&another);
  EXPECT_EQ(Status(token, other_), 401);
}

TEST_F(AccessTest, AJwtHasWhatItsIssuerMayGiveUntilItIsRefused) {
  const Credential jwt{issuer_.Token(now_s(), {{"scope", R"("* reader")"}})};
  EXPECT_THAT(
      Ask(jwt, "GET", "/v1/access/self").body,
      testing::AllOf(HasSubstr("test/alice"), HasSubstr("audit:run"), Not(HasSubstr("personal:read"))));
  const Credential token = ShortToken(jwt);
  for (const auto& [claim, value] :
       {std::pair("sub", "alice"), std::pair("client_id", "shop"), std::pair("jti", "t1")}) {
    const Permit stream = PermitOf(jwt);
    EXPECT_EQ(RefuseTokens(claim, value).status, 200);
    EXPECT_EQ(Status(jwt), 401) << claim;
    EXPECT_EQ(Status(token), 401) << claim;
    EXPECT_FALSE(stream.stands());
    EXPECT_FALSE(authenticator().Recall(stream.reference()).has_value());
    EXPECT_EQ(RefuseTokens(claim, value, TimeIn(-1)).status, 200);
    EXPECT_EQ(Status(token), 200) << claim;
  }
  EXPECT_EQ(
      Root("POST", "/v1/access/refused-tokens", R"({"issuer":"typo","claim":"sub","value":"a"})").status,
      400);
}

TEST_F(AccessTest, WhoAskedIsRecalledOverARotationAndNotOverARevocation) {
  const Permit asked = PermitOf(Make("shop", "reader", {{"person", R"("Ann")"}}));
  EXPECT_EQ(Rotate(root_, "shop", SecretOf("second"), {{"overlap_seconds", "0"}}).status, 200);
  EXPECT_FALSE(asked.stands());
  const Permit recalled = authenticator().Recall(asked.reference()).value_or(Permit());
  ASSERT_NE(recalled.principal, nullptr);
  EXPECT_EQ(recalled.principal->person, "Ann");
  EXPECT_EQ(recalled.scopes(), asked.scopes());
  Revoke("shop");
  EXPECT_FALSE(authenticator().Recall(asked.reference()).has_value());
}

TEST_F(AccessTest, ServersAgreeWhereverAWriterDies) {
  std::vector<Credential> proofs;
  for (int fatal = 1; fatal <= 12; ++fatal) {
    const std::string name = absl::StrCat("k", fatal);
    proofs.push_back(Make(name, "reader"));
    if (fatal % 2 == 0) other_.Follow();
    int left = 1 + fatal % 6;
    service_.before = [&left](std::string_view, const std::string&) {
      return --left > 0 ? absl::OkStatus() : absl::UnavailableError("dead");
    };
    const bool revoked = Revoke(name).status == 200;
    service_.before = nullptr;
    other_.Follow();
    EXPECT_EQ(revoked, fatal % 6 >= 4) << "two readings and two writes";
    EXPECT_EQ(Status(proofs.back(), other_), revoked ? 401 : 200) << name;
  }
  HandlerDoor fresh(service_, clock_);
  EXPECT_EQ(Status(proofs.front(), fresh), 503) << "it has read nothing yet";
  fresh.Follow();
  for (const Credential& proof : proofs) EXPECT_EQ(Status(proof, fresh), Status(proof, other_));
}

TEST_F(AccessTest, OfTwoWritersAtOnceNeitherIsLost) {
  const Credential stolen = Make("stolen", "reader");
  bool rivalled = false;
  service_.before = [&](std::string_view action, const std::string& row) {
    if (action == "write" && row == "head" && !std::exchange(rivalled, true)) {
      EXPECT_EQ(other_.Ask(HandlerDoor::Request("DELETE", "/v1/access/keys/stolen")).status, 200);
    }
    return absl::OkStatus();
  };
  EXPECT_EQ(Rotate(root_, "stolen", SecretOf("second")).status, 404) << "it is judged again";
  EXPECT_EQ(Status(stolen), 401);
  EXPECT_EQ(Status(SecretOf("second")), 401);
}

TEST_F(AccessTest, AServerThatIsCutOffStopsTenSecondsAfterItLastAsked) {
  const Credential key = Make("shop", "reader");
  const Credential jwt{issuer_.Token(now_s())};
  const Permit stream = PermitOf(key);
  service_.before = [this](std::string_view, const std::string& row) {
    if (row == "head") clock_.passed_us += 2'000'000;  // the answer is long on its way
    return absl::OkStatus();
  };
  door_.Follow();
  CutOff();
  Pass(7);
  EXPECT_EQ(Status(key), 200);
  Pass(1);
  for (const Credential& proof : {key, jwt, SecretOf("unheard")}) EXPECT_EQ(Status(proof), 503);
  EXPECT_FALSE(stream.stands());
  EXPECT_EQ(Status(root_), 200);
  service_.before = nullptr;
  Pass(1);
  EXPECT_EQ(Status(key), 200);
}

TEST_F(AccessTest, WithoutTheRowsAServerGoesOnWhileOthersHaveNothingNewer) {
  const Credential key = Make("shop", "reader");
  CutOff();
  service_.neighbours = {{ReplicaId{2}, "dc2", "1"}, {ReplicaId{3}, "dc3", std::nullopt}};
  Pass(60);
  EXPECT_EQ(Status(key), 200);
  EXPECT_EQ(door_.context().metrics.gauge("paxledger_access_unread_seconds").value(), 60);
  service_.neighbours.back().said = "2";
  Pass(10);
  EXPECT_EQ(Status(key), 503);
}

TEST_F(AccessTest, AUseIsWrittenOnceAnHourAndAnIdleServerWritesNothing) {
  const Credential key = Make("shop", "reader");
  other_.Follow();
  const size_t writes = service_.writes;
  for (int second = 0; second < 5; ++second) {
    EXPECT_EQ(Status(key), 200);
    EXPECT_EQ(Status(key, other_), 200);
    Pass(1);
    other_.Follow();
  }
  Pass(7'200);
  EXPECT_EQ(service_.writes, writes + 1);
  EXPECT_THAT(Root("GET", kKeys).body, HasSubstr(R"("last_used_hour":"2026-01-01T00:00:00.000000Z")"));
}

TEST_F(AccessTest, NoMoneyMovesInALedgerOfOthers) {
  const Credential shop = Make("shop", "transfers:write", {{"ledgers", R"(["main"])"}});
  const std::string pay =
      R"({"id":"p","debit_account":"x","credit_account":"y","amount":"5","debit_ledger":"other"})";
  const std::string main = "/v1/ledgers/main/";
  const std::string many = R"({"transfers":[)" + pay + "]}";
  const std::vector<std::pair<std::string, std::string>> requests = {
      {"transfers", pay},
      {"transfers/batch", many},
      {"trials/batch", many},
      {"transactions", R"({"transfers":[{)" + pay.substr(10) + "]}"},
      {"transfers/abroad/post", "{}"},
      {"transfers/abroad/void", "{}"},
      {"transfers/abroad/reverse", "{}"},
      {"transactions/abroad/reverse", R"({"id":"r"})"}};
  for (const auto& [path, body] : requests)
    EXPECT_THAT(Ask(shop, "POST", main + path, body).body, HasSubstr("ledger_not_found")) << path;
  for (const Transaction& one : service_.executed_transactions()) EXPECT_EQ(one.ledger, "!notes!0000");
  EXPECT_TRUE(service_.follow_ups().empty());
  EXPECT_EQ(Ask(shop, "POST", main + "transfers/hold-1/post").status, 201);
}

TEST_F(AccessTest, APayerLearnsHowItsOwnRequestEndedAndNoMore) {
  const Credential payer = Make("shop", "payer");
  for (const std::string kind : {"transfers", "transactions"}) {
    const std::string path = absl::StrCat("/v1/ledgers/main/", kind, "/back-1");
    EXPECT_EQ(Ask(payer, "GET", path).status, 403);
    EXPECT_EQ(Ask(payer, "GET", path + "?recovery=").status, 403);
    EXPECT_THAT(Ask(payer, "GET", path + "?recovery=tok-1").body,
                testing::AllOf(HasSubstr(R"("status":"posted")"), Not(HasSubstr("account")),
                               Not(HasSubstr("rev-1"))));
  }
  EXPECT_EQ(Ask(payer, "POST", "/v1/ledgers/main/trials/batch", R"({"transfers":[]})").status, 403);
}

TEST_F(AccessTest, PagesOfTheClustersOwnServersAloneMayCall) {
  const auto headers = [this](std::string origin, std::string method) {
    HttpRequest request = HandlerDoor::Request(std::move(method), "/v1/ledgers");
    request.origin = std::move(origin);
    request.access_control_request_method = "POST";
    HttpResponse response;
    AddCorsHeaders(request, *service_.fleet(), &response);
    return response.headers;
  };
  EXPECT_THAT(headers("https://dc2.test", "GET"), HasSubstr("Allow-Origin: https://dc2.test\r\n"));
  EXPECT_THAT(headers("https://dc2.test", "OPTIONS"), HasSubstr("Allow-Headers: Authorization"));
  for (const char* foreign :
       {"http://dc2.test", "https://dc2.test:1", "https://dc2.test.example", "https://", "null"})
    EXPECT_EQ(headers(foreign, "OPTIONS"), "Vary: Origin\r\n") << foreign;
}

}  // namespace
}  // namespace paxledger
