// Words of the HTTPS contract: amounts, ids, assets, times, JSON, routes, keys, tokens.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "absl/strings/str_replace.h"
#include "api/http/routing/router.h"
#include "api/http/routing/tokens.h"
#include "api/http/wire/problem.h"
#include "api/v1/common/routes.h"
#include "api/v1/requests/cursors.h"
#include "base/bytes.h"
#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "services/auth/auth.h"
#include "services/runtime/id_maker.h"

namespace paxledger {
namespace {

std::string Text(Amount amount) {
  std::string out;
  AppendAmount(&out, amount);
  return out;
}

std::string TimeText(int64_t micros) {
  std::string out;
  AppendTime(&out, micros);
  return out;
}

TEST(Amounts, AreIntegersUpToTwoToThe127) {
  EXPECT_EQ(ParseAmount("0"), Amount{0});
  EXPECT_EQ(ParseAmount("1050"), Amount{1050});
  EXPECT_EQ(ParseAmount("999999999999999999"), Amount{999999999999999999});
  EXPECT_EQ(ParseAmount("1000000000000000000"), Amount{1000000000000000000});
  EXPECT_EQ(ParseAmount("170141183460469231731687303715884105727"), kTransferAmountMax);
  for (const char* wrong : {"",
                            " 1",
                            "1 ",
                            "+1",
                            "-1",
                            "-0",
                            "00",
                            "01",
                            "1.0",
                            "1e3",
                            "1E3",
                            "0x1",
                            "1_000",
                            "1,000",
                            ".5",
                            "170141183460469231731687303715884105728",
                            "999999999999999999999999999999999999999",
                            "1000000000000000000000000000000000000000",
                            "٣",
                            "NaN",
                            "null"}) {
    EXPECT_EQ(ParseAmount(wrong), std::nullopt) << wrong;
  }
}

TEST(Amounts, AsJsonIntegersEndWhereDoublesDo) {
  EXPECT_EQ(ParseJsonIntegerAmount("9007199254740992"), Amount{1} << 53);
  EXPECT_EQ(ParseJsonIntegerAmount("9007199254740993"), std::nullopt);
  EXPECT_EQ(ParseJsonIntegerAmount("1.0"), std::nullopt);
  EXPECT_EQ(ParseJsonIntegerAmount("1e2"), std::nullopt);
  EXPECT_EQ(ParseJsonIntegerAmount("-1"), std::nullopt);
}

TEST(Amounts, AreWrittenInFull) {
  EXPECT_EQ(Text(0), "0");
  EXPECT_EQ(Text(7), "7");
  EXPECT_EQ(Text(Amount{1'000'000'000'000'000'000}), "1000000000000000000");
  EXPECT_EQ(Text(Amount{1'000'000'000'000'000'000} * 10 + 5), "10000000000000000005");
  EXPECT_EQ(Text(kTransferAmountMax), "170141183460469231731687303715884105727");
  EXPECT_EQ(Text(~Amount{0}), "340282366920938463463374607431768211455");
  for (Amount amount = 1; amount < kTransferAmountMax / 7; amount = amount * 7 + 3) {
    EXPECT_EQ(ParseAmount(Text(amount)), amount);
  }
}

TEST(Amounts, GoBelowZeroOnlyAsBalances) {
  SignedAmount amount(5);
  amount -= 7;
  amount -= 1;
  std::string out;
  amount.AppendTo(&out);
  EXPECT_EQ(out, "-3");
  SignedAmount all(0);
  all -= ~Amount{0};
  all -= ~Amount{0};
  out.clear();
  all.AppendTo(&out);
  EXPECT_EQ(out, "-340282366920938463463374607431768211455");
}

TEST(Ids, HaveACharsetAndALength) {
  EXPECT_TRUE(IsId("a"));
  EXPECT_TRUE(IsId("ext:QR:12-3.4_5@Z"));
  EXPECT_TRUE(IsId(std::string(64, 'x')));
  EXPECT_FALSE(IsId(std::string(65, 'x')));
  for (const char* wrong : {"", "a b", "a/b", "a~1", "ä", "a\n", "a%20", "a\"b"})
    EXPECT_FALSE(IsId(wrong)) << wrong;
  EXPECT_FALSE(IsId(std::string_view("a\0b", 3)));
}

TEST(Assets, AreCodeAndScale) {
  for (const char* right : {"USD/2", "JPY/0", "BTC/8", "X1/30", "ABCDEFGHIJKLMNOP/10", "stETH/18", "1INCH/18",
                            "USDC.e/6", "a_b/0"})
    EXPECT_TRUE(IsAsset(right)) << right;
  for (const char* wrong : {"", "USD", "USD/", "/2", ".USD/2", "USD/02", "USD/31", "USD/-1", "USD/2.0",
                            "U-D/2", "US D/2", "ABCDEFGHIJKLMNOPQ/2", "USD/2/2", "USD/100"}) {
    EXPECT_FALSE(IsAsset(wrong)) << wrong;
  }
}

TEST(Times, AreRfc3339) {
  EXPECT_EQ(TimeText(0), "1970-01-01T00:00:00.000000Z");
  EXPECT_EQ(TimeText(-1), "1969-12-31T23:59:59.999999Z");
  EXPECT_EQ(TimeText(1'709'210'096'000'007), "2024-02-29T12:34:56.000007Z");
  for (const char* text :
       {"2024-02-29T12:34:56.000007Z", "2000-12-31T23:59:59.999999Z", "1900-03-01T00:00:00.000000Z",
        "0001-01-01T00:00:00.000000Z", "9999-12-31T23:59:59.999999Z"}) {
    std::optional<int64_t> at = ParseTime(text);
    ASSERT_TRUE(at.has_value()) << text;
    EXPECT_EQ(TimeText(*at), text);
  }
  EXPECT_EQ(ParseTime("2026-01-31T12:00:00Z"), ParseTime("2026-01-31T12:00:00.000000+00:00"));
  EXPECT_EQ(ParseTime("2026-01-31T12:00:00.5Z"), ParseTime("2026-01-31T12:00:00.500000Z"));
  const std::pair<const char*, const char*> spellings[] = {
      {"2026-01-31T14:00:00+02:00", "2026-01-31T12:00:00.000000Z"},
      {"2026-01-31T14:00:00 02:00", "2026-01-31T12:00:00.000000Z"},  // a query's '+'
      {"2026-01-31T06:30:00.25-05:30", "2026-01-31T12:00:00.250000Z"},
      {"2026-01-31t12:00:00z", "2026-01-31T12:00:00.000000Z"},
      {"2026-01-31 12:00:00-00:00", "2026-01-31T12:00:00.000000Z"},
      {"2026-01-31T12:00:00.123456789Z", "2026-01-31T12:00:00.123456Z"},
      {"2024-03-01T00:30:00+01:00", "2024-02-29T23:30:00.000000Z"},
      {"2016-12-31T23:59:60Z", "2017-01-01T00:00:00.000000Z"},
      {"2017-01-01T01:59:60.5+02:00", "2017-01-01T00:00:00.500000Z"}};
  for (const auto& [text, utc] : spellings) {
    const std::optional<int64_t> at = ParseTime(text);
    ASSERT_TRUE(at.has_value()) << text;
    EXPECT_EQ(TimeText(*at), utc) << text;
  }
  for (const char* wrong : {"",
                            "2026-01-31",
                            "2026-01-31_12:00:00Z",
                            "2026-01-31T12:00:00",
                            "2026-01-31T12:00:00+1:00",
                            "2026-01-31T12:00:00+0100",
                            "2026-01-31T12:00:00+24:00",
                            "2026-01-31T12:00:00+01:60",
                            "2026-02-29T12:00:00Z",
                            "2026-13-01T12:00:00Z",
                            "2026-00-01T12:00:00Z",
                            "2026-01-31T24:00:00Z",
                            "2026-01-31T12:60:00Z",
                            "2026-01-31T12:00:60Z",
                            "2026-01-31T12:00:61Z",
                            "2026-01-31T12:00:00.Z",
                            "2016-12-31T23:59:60+01:00",
                            "0001-01-01T00:00:00+01:00",
                            "9999-12-31T23:59:59-01:00",
                            "2026-01-31T12:00:00Zx",
                            "26-01-31T12:00:00Z"}) {
    EXPECT_EQ(ParseTime(wrong), std::nullopt) << wrong;
  }
}

TEST(Json, KnowsTheSourceOfEveryValue) {
  JsonDocument document;
  const std::string text = R"( {"a" : [1, -2.50e+3 , "x\u00e4\ud83d\ude00\n"] ,"b":{ "c" : null } } )";
  ASSERT_TRUE(document.Parse(text).ok());
  auto at = document.root().begin();
  EXPECT_EQ((*at).text(), "a");
  ++at;
  std::vector<std::string> elements;
  for (JsonValue value : *at) elements.emplace_back(value.text());
  EXPECT_THAT(elements, testing::ElementsAre("1", "-2.50e+3", "xä😀\n"));
  ++at;
  EXPECT_EQ((*at).text(), "b");
  ++at;
  EXPECT_EQ((*at).raw(), R"({ "c" : null })");
  ++at;
  EXPECT_FALSE(at != document.root().end());
}

TEST(Json, RefusesWhatIsNotJson) {
  JsonDocument document;
  const std::vector<std::string> wrong = {"",
                                          " ",
                                          "{",
                                          "}",
                                          "[",
                                          "[1",
                                          "[1,",
                                          "[1,]",
                                          "{\"a\"}",
                                          "{\"a\":}",
                                          "{\"a\":1,}",
                                          "{a:1}",
                                          "{'a':1}",
                                          "01",
                                          "-",
                                          "+1",
                                          "1.",
                                          ".5",
                                          "1e",
                                          "1e+",
                                          "0x1",
                                          "tru",
                                          "nul",
                                          "True",
                                          "NaN",
                                          "Infinity",
                                          "\"",
                                          "\"\\\"",
                                          "\"\\x\"",
                                          "\"\\u12\"",
                                          "\"\\u12g4\"",
                                          "\"\\ud800\"",
                                          "\"\\ud800\\u0041\"",
                                          "\"\\udc00\"",
                                          "\"a\nb\"",
                                          "\"\x01\"",
                                          "1 2",
                                          "{} x",
                                          "[1 2]",
                                          "{\"a\" 1}",
                                          "\"\xff\"",
                                          "\"\xc0\xaf\"",
                                          "\"\xed\xa0\x80\"",
                                          "\"\xf4\x90\x80\x80\"",
                                          "\"\xe2\x82\"",
                                          "// c\n1",
                                          "\xef\xbb\xbf{}",
                                          std::string("\0", 1),
                                          std::string("\"\0\"", 3),
                                          "1\x0b"};
  for (const std::string& text : wrong) EXPECT_FALSE(document.Parse(text).ok()) << text;
}

TEST(Json, RefusesANameThatComesTwice) {
  JsonDocument document;
  EXPECT_FALSE(document.Parse(R"({"amount":"1","amount":"2"})").ok());
  EXPECT_FALSE(document.Parse(R"({"amount":"1","\u0061mount":"2"})").ok());
  EXPECT_FALSE(document.Parse(R"({"x":{"a":1,"b":2,"a":3}})").ok());
  EXPECT_TRUE(document.Parse(R"({"a":{"a":1},"b":{"a":1}})").ok());
  std::string many = "{";
  for (int i = 0; i < 100; ++i) many += "\"k" + std::to_string(i) + "\":0,";
  EXPECT_TRUE(document.Parse(many + "\"z\":0}").ok());
  EXPECT_FALSE(document.Parse(many + "\"k42\":0}").ok());
}

TEST(Json, BoundsDepthAndSize) {
  JsonDocument document;
  const size_t most = limits::kJsonDepthMax;
  EXPECT_TRUE(document.Parse(std::string(most, '[') + std::string(most, ']')).ok());
  EXPECT_FALSE(document.Parse(std::string(most + 1, '[') + std::string(most + 1, ']')).ok());
  std::string many = "[0";
  for (size_t i = 0; i < limits::kJsonNodesMax; ++i) many += ",0";
  EXPECT_FALSE(document.Parse(many + "]").ok());
}

TEST(Json, WritesWhatItReads) {
  std::string out;
  AppendJsonString(&out, "a\"b\\c\n\r\t\x01ä");
  EXPECT_EQ(out, "\"a\\\"b\\\\c\\n\\r\\t\\u0001ä\"");
  JsonDocument document;
  ASSERT_TRUE(document.Parse(out).ok());
  EXPECT_EQ(document.root().text(), "a\"b\\c\n\r\t\x01ä");
}

TEST(JsonFields, AreOneObjectWhateverStandsInThem) {
  std::string out = "[";
  {
    JsonFields to(&out);
    to.Text("a\"b", "c\"d").TextOrNull("none", "").TextIfAny("left out", "").Number("least", INT64_MIN);
    to.Number("most", UINT64_MAX).Flag("yes", true).Amount("amount", ~Uint128{0});
    {
      const JsonFields empty(to.Value("empty"));
    }
    to.TextList("list", std::vector<std::string>{"x", "\n"}).IdList("ids", std::vector<ShardId>{ShardId{7}});
  }
  out.push_back(']');
  EXPECT_EQ(out, R"([{"a\"b":"c\"d","none":null,"least":-9223372036854775808,"most":18446744073709551615,)"
                 R"("yes":true,"amount":"340282366920938463463374607431768211455","empty":{},)"
                 R"("list":["x","\n"],"ids":[7]}])");
}

TEST(Routes, MatchPathAndMethod) {
  RouteMatch match = MatchRoute(Routes(), "GET", "/v1/ledgers/main/accounts/ext%3Aa%40b");
  ASSERT_NE(match.route, nullptr);
  EXPECT_EQ(match.route->id, RouteId::kReadAccount);
  EXPECT_EQ(match.ledger, "main");
  EXPECT_EQ(match.id, "ext:a@b");
  EXPECT_EQ(MatchRoute(Routes(), "POST", "/v1/ledgers/main/accounts/batch").route->id,
            RouteId::kOpenAccounts);
  EXPECT_EQ(MatchRoute(Routes(), "HEAD", "/livez").route->id, RouteId::kLive);
  EXPECT_EQ(MatchRoute(Routes(), "GET", "/").route->id, RouteId::kFrontPage);
  for (const char* unknown :
       {"", "x", "//", "/v1", "/v1/", "/v1/ledgers/", "/v1/ledgers/main/", "/v1/ledgers//accounts",
        "/v1/ledgers/main/accounts/a/b", "/livez/", "/LIVEZ", "/v1/ledgers/%zz"}) {
    EXPECT_EQ(MatchRoute(Routes(), "GET", unknown).route, nullptr) << unknown;
    EXPECT_EQ(MatchRoute(Routes(), "GET", unknown).allow, "") << unknown;
  }
}

TEST(Routes, BothNamesLeadToTheSameRoute) {
  int aliases = 0;
  for (const RouteSpec& route : Routes()) {
    if (route.alias.empty()) continue;
    ++aliases;
    for (const std::string_view pattern : {route.pattern, route.alias}) {
      const std::string path = absl::StrReplaceAll(ToAbsl(pattern), {{"{ledger}", "shop"}, {"{id}", "7"}});
      const RouteMatch match = MatchRoute(Routes(), route.method, path);
      EXPECT_EQ(match.route, &route) << path;
      EXPECT_EQ(match.ledger, route.pattern.find("{ledger}") == std::string_view::npos ? "" : "shop") << path;
      EXPECT_EQ(match.id, route.pattern.find("{id}") == std::string_view::npos ? "" : "7") << path;
    }
  }
  EXPECT_EQ(aliases, 12);
  EXPECT_EQ(MatchRoute(Routes(), "POST", "/v1/endpoints").allow, "GET, HEAD");
}

TEST(Routes, SayWhatIsAllowed) {
  EXPECT_EQ(MatchRoute(Routes(), "DELETE", "/v1/ledgers/main/accounts").allow, "POST, GET, HEAD");
  EXPECT_EQ(MatchRoute(Routes(), "PUT", "/v1/ledgers/main/transfers").allow, "GET, HEAD, POST");
  EXPECT_EQ(MatchRoute(Routes(), "POST", "/livez").allow, "GET, HEAD");
}

TEST(Keys, GrantTheirScopesOnly) {
  absl::StatusOr<Authenticator> keys = Authenticator::Create({
      {"reader", Sha256("secret-1"), {"accounts:read", "transfers:read"}},
      {"all", Sha256("secret-2"), {"*"}},
  });
  ASSERT_TRUE(keys.ok());
  EXPECT_EQ(keys->Admit("Bearer secret-1", Scope::kAccountsRead), Access::kGranted);
  EXPECT_EQ(keys->Admit("bearer  secret-1 ", Scope::kAccountsRead), Access::kGranted);
  EXPECT_EQ(keys->Admit("Bearer secret-1", Scope::kAccountsWrite), Access::kForbidden);
  EXPECT_EQ(keys->Admit("Bearer secret-2", Scope::kMetricsRead), Access::kGranted);
  for (const char* wrong :
       {"", "Bearer", "Bearer ", "Bearer secret", "Bearer secret-11", "Basic secret-1", "secret-1"}) {
    EXPECT_EQ(keys->Admit(wrong, Scope::kAccountsRead), Access::kUnauthenticated) << wrong;
  }
  EXPECT_EQ(keys->Admit("", Scope::kNone), Access::kGranted);
}

TEST(Keys, OfAWrongConfigurationAreNamed) {
  EXPECT_EQ(Authenticator::Create({{"a", Sha256("x"), {"accounts:eat"}}}).status().message(),
            "API key 'a' has an unknown scope 'accounts:eat'");
  EXPECT_FALSE(Authenticator::Create({{"a", Digest{}, {}}}).ok());
  EXPECT_FALSE(Authenticator::Create({{"a", Sha256("x"), {}}, {"a", Sha256("y"), {}}}).ok());
}

TEST(Cursors, OfEventsLeaveOutShardsWithoutAPosition) {
  const auto encode = [](size_t shards) {
    EventsCursor cursor{"shop", std::vector<QueuePosition>(shards), 77, true};
    cursor.positions[0] = {LogIndex{9}, 0};
    cursor.positions[5] = {LogIndex{123'456}, 3};
    const std::string text = EncodeEventsCursor(cursor);
    const EventsCursor decoded = DecodeEventsCursor(text).value_or(EventsCursor());
    EXPECT_EQ(decoded.ledger, "shop");
    EXPECT_EQ(decoded.positions, cursor.positions);
    EXPECT_EQ(decoded.era, 77u);
    EXPECT_TRUE(decoded.cross_ledger);
    return text;
  };
  EXPECT_LE(encode(1024).size(), encode(12).size() + 2);
}

TEST(Cursors, OfTransfersKeepTheirFilters) {
  TransferListRequest request{"main", "alice", "rent", "", FollowUpStatus::kPosted, {LogTime{7}, "pay-1", 2},
                              50};
  const std::string cursor = EncodeTransfersCursor(request);
  std::optional<TransferListRequest> decoded = DecodeTransfersCursor(cursor);
  ASSERT_TRUE(decoded.has_value());
  EXPECT_EQ(decoded->account, "alice");
  EXPECT_EQ(decoded->code, "rent");
  EXPECT_EQ(decoded->status, FollowUpStatus::kPosted);
  EXPECT_EQ(decoded->after, request.after);
  EXPECT_FALSE(DecodeStatementCursor(cursor).has_value()) << "a cursor of one list is none of another";
  for (size_t i = 0; i < cursor.size(); ++i) {
    std::string mangled = cursor;
    mangled[i] = mangled[i] == 'A' ? 'B' : 'A';
    EXPECT_FALSE(DecodeTransfersCursor(mangled).has_value()) << i;
  }
}

TEST(ConsistencyTokens, ComeBackAsTheyWere) {
  const LogTime at{1'767'225'600'123'456};
  std::string token = EncodeConsistencyToken(at);
  EXPECT_EQ(DecodeConsistencyToken(token), at);
  token[5] = token[5] == '0' ? '1' : '0';
  EXPECT_EQ(DecodeConsistencyToken(token), std::nullopt);
  EXPECT_EQ(DecodeConsistencyToken(""), std::nullopt);

  std::string cursor = EncodeCursor({"main", "acct:", "acct:17"});
  std::optional<AccountCursor> decoded = DecodeCursor(cursor);
  ASSERT_TRUE(decoded.has_value());
  EXPECT_EQ(decoded->prefix, "acct:");
  EXPECT_EQ(decoded->after, "acct:17");
  for (size_t i = 0; i < cursor.size(); ++i) {
    std::string mangled = cursor;
    mangled[i] = mangled[i] == '7' ? '8' : '7';
    EXPECT_FALSE(DecodeCursor(mangled).has_value()) << i;
    EXPECT_FALSE(DecodeCursor(cursor.substr(0, i)).has_value()) << i;
  }
}

TEST(ServerMadeIds, AreUuidsOfVersion7InOrderOfTime) {
  IdMaker ids(1);
  std::string first = ids.Uuid7(1'767'225'600'000'000);
  std::string later = ids.Uuid7(1'767'225'600'001'000);
  EXPECT_THAT(first,
              testing::MatchesRegex("[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}"));
  EXPECT_LT(first.substr(0, 13), later.substr(0, 13));
  EXPECT_NE(ids.Uuid7(0), ids.Uuid7(0));
  EXPECT_TRUE(IsId(first));
}

}  // namespace
}  // namespace paxledger
