// What an answer tells a key that may only do what the route is for. A new route must say here what its answers tell.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "api/admission/router.h"
#include "api/handlers/routes.h"
#include "base/bytes.h"
#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/handler_door.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::Not;

/// How the answers of the service give a scope's data away.
struct Trace {
  Scope scope;
  std::string_view text;
};
constexpr Trace kTraces[] = {
    {Scope::kAccountsRead, "\"balance"},
    {Scope::kAccountsRead, "\"available\":"},
    {Scope::kAccountsRead, "1050"},
    {Scope::kAccountsRead, "\"frozen\":"},
    {Scope::kTransfersRead, "\"debit_account\":\"a\""},
    {Scope::kTransfersRead, "\"credit_account\":\"c\""},
};

/// What the answers of a route tell to a key with the route's scope alone.
struct Row {
  RouteId route;
  Scopes told;            // of reading
  std::string_view body;  // of a request that is answered with as much as there can be
  std::string_view id = "alice";
};

constexpr std::string_view kPay = R"({"id":"p","debit_account":"x","credit_account":"y","amount":"5"})";

/// The routes about the fleet, files, records, periods and persons. Most tell nothing of accounts and amounts.
std::vector<Row> WithFleet(std::vector<Row> rows) {
  using enum RouteId;
  for (RouteId route : {kDoors, kSettings, kPutSetting, kChanges, kUndoChange, kAlerts, kFigures, kInDoubt,
                        kDrills, kPostDrill, kBackups, kPutBackup, kPostStatement, kPostDecisions,
                        kPostImport, kPostImportMarks, kListMappings, kPostMapping})
    rows.push_back({route, {}, "{}", "1"});
  for (RouteId route : {kListImports, kListImportMarks}) rows.push_back({route, {Scope::kTransfersRead}, ""});
  for (RouteId route : {kForgetSubject, kListPeriods, kAccountPersonal, kReadSubjectKey})
    rows.push_back({route, {}, ""});
  rows.insert(rows.end(), {{kReverseTransaction, {}, R"({"id":"r"})", "hold-1"},
                           {kChangeLedger, {}, R"({"search":null})"},
                           {kClosePeriod, {}, R"({"through":"2026-03-31"})"},
                           {kReadPeriod, {}, "", "2026-03-31"},
                           {kTransferPersonal, {}, "", "back-1"},
                           {kPeriodReport, {Scope::kAccountsRead}, "", "2026-03-31"},
                           {kListHolds, {Scope::kAccountsRead}, ""}});
  return rows;
}

const std::vector<Row>& Table() {
  constexpr Scopes kNothing{};
  constexpr Scopes kAccounts{Scope::kAccountsRead};
  constexpr Scopes kTransfers{Scope::kTransfersRead};
  constexpr Scopes kBooks{Scope::kAccountsRead, Scope::kTransfersRead};
  static const std::vector<Row> kTable = WithFleet({
      // The outcome, the id, and what the request said.
      {RouteId::kPostTransfer, kNothing, kPay},
      {RouteId::kPostTransfers, kNothing, R"({"transfers":[]})"},
      {RouteId::kPostTransaction, kNothing,
       R"({"id":"p","transfers":[{"debit_account":"x","credit_account":"y","amount":"5"}]})"},
      {RouteId::kPostHold, kNothing, "{}", "hold-1"},
      {RouteId::kVoidHold, kNothing, "{}", "hold-1"},
      {RouteId::kReverseTransfer, kNothing, "{}", "hold-1"},
      {RouteId::kOpenAccount, kNothing, R"({"id":"exists","asset":"USD/2"})"},
      {RouteId::kOpenAccounts, kNothing, R"({"accounts":[{"id":"exists","asset":"USD/2"}]})"},
      {RouteId::kChangeAccount, kNothing, "{}"},
      {RouteId::kPostLedger, kNothing, R"({"id":"new"})"},
      {RouteId::kPostAuditReport, kNothing, "{}"},
      {RouteId::kPostReconciliation, kNothing,
       R"({"account":"alice","columns":{"date":"d","amount":"a"},"csv":"d,a\n2026-01-01,1"})"},
      {RouteId::kTryTransfers, kNothing, R"({"transfers":[]})"},
      {RouteId::kPutClusterNode, kNothing, "{}"},
      {RouteId::kReplaceClusterNode, kNothing, "{}"},
      {RouteId::kTrustDisk, kNothing, "{}"},
      {RouteId::kPutClusterLevel, kNothing, "{}"},
      {RouteId::kPutClusterShard, kNothing, "{}", "0"},
      // What they are for.
      {RouteId::kReadAccount, kAccounts, ""},
      {RouteId::kReadBalance, kAccounts, ""},
      {RouteId::kListAccounts, kAccounts, ""},
      {RouteId::kTrialBalance, kAccounts, ""},
      {RouteId::kTrialBalanceAccounts, kAccounts, ""},
      {RouteId::kReadTransfer, kTransfers, "", "back-1"},
      {RouteId::kReadTransaction, kTransfers, "", "back-1"},
      {RouteId::kListTransfers, kTransfers, ""},
      {RouteId::kListEvents, kTransfers, ""},
      // The lines of a statement are transfers too.
      {RouteId::kListPostings, kBooks, ""},
      // An auditor reads all books.
      {RouteId::kAuditStatus, kBooks, ""},
      {RouteId::kAuditJournal, kBooks, "", "0"},
      {RouteId::kAuditAccounts, kBooks, "", "0"},
      {RouteId::kListAuditReports, kBooks, ""},
      {RouteId::kReadAuditReport, kBooks, ""},
      {RouteId::kExport, kBooks, ""},
      {RouteId::kListReconciliations, kBooks, ""},
      {RouteId::kReadReconciliation, kBooks, ""},
      {RouteId::kTreeHeads, kBooks, ""},
      {RouteId::kTreeConsistency, kBooks, ""},
      {RouteId::kTransferProof, kBooks, ""},
      // Nothing of the books.
      {RouteId::kListLedgers, kNothing, ""},
      {RouteId::kReadLedger, kNothing, ""},
      {RouteId::kCluster, kNothing, ""},
      {RouteId::kClusterNodes, kNothing, ""},
      {RouteId::kLive, kNothing, ""},
      {RouteId::kReady, kNothing, ""},
      {RouteId::kMetrics, kNothing, ""},
      {RouteId::kOpenApi, kBooks, ""},  // the contract, which names all fields
      {RouteId::kFrontPage, kNothing, ""},
  });
  return kTable;
}

class DisclosureTest : public testing::Test {
 protected:
  /// A key for each scope, which it is called by.
  static std::vector<ApiKey> Keys() {
    std::vector<ApiKey> keys;
    for (const RouteSpec& route : Routes()) {
      const std::string name = route.scope == Scope::kNone ? "none" : std::string(ScopeName(route.scope));
      const bool is_there =
          std::any_of(keys.begin(), keys.end(), [&](const ApiKey& key) { return key.name == name; });
      if (!is_there && name != "none") keys.push_back({name, Sha256(name), {name}});
    }
    return keys;
  }
  HttpResponse Ask(const RouteSpec& route, const Row& row, std::string_view key,
                   std::string_view query = "") {
    const std::string path =
        absl::StrReplaceAll(ToAbsl(route.pattern), {{"{ledger}", "main"}, {"{id}", ToAbsl(row.id)}});
    HttpRequest request =
        HandlerDoor::Request(std::string(route.method), path + std::string(query), std::string(row.body));
    if (!key.empty()) request.authorization = absl::StrCat("Bearer ", ToAbsl(key));
    return door_.Ask(std::move(request));
  }
  HttpResponse Send(std::string method, std::string path, std::string body, const std::string& key) {
    HttpRequest request = HandlerDoor::Request(std::move(method), std::move(path), std::move(body));
    request.authorization = "Bearer " + key;
    return door_.Ask(std::move(request));
  }

  SystemClock clock_;
  FakeService service_;
  HandlerDoor door_{service_, clock_, Keys()};
};

void ExpectTellsOnly(Scopes told, const HttpResponse& answer, std::string_view what) {
  for (const Trace& trace : kTraces) {
    if (told.Has(trace.scope)) continue;
    EXPECT_THAT(answer.body, Not(HasSubstr(std::string(trace.text)))) << what;
    EXPECT_THAT(answer.headers, Not(HasSubstr(std::string(trace.text)))) << what;
  }
}

TEST_F(DisclosureTest, EachRouteTellsOneScopeNoMoreThanTheTableSays) {
  for (const RouteSpec& route : Routes()) {
    const std::string what = absl::StrCat(ToAbsl(route.method), " ", ToAbsl(route.pattern));
    const auto row =
        std::find_if(Table().begin(), Table().end(), [&](const Row& r) { return r.route == route.id; });
    ASSERT_NE(row, Table().end()) << what << ": say in the table what its answers tell";
    ExpectTellsOnly(row->told, Ask(route, *row, ScopeName(route.scope)), what);
    if (!route.Knows("dry_run") || route.id == RouteId::kPostTransfers || route.id == RouteId::kOpenAccounts)
      continue;
    ExpectTellsOnly(row->told, Ask(route, *row, ScopeName(route.scope), "?dry_run=true"), what + ", dry run");
  }
  door_.StopJobs();
}

TEST_F(DisclosureTest, WhoMayReadIsToldAllByTheSameRequests) {
  const std::string alice = "/v1/ledgers/main/accounts/alice";
  EXPECT_THAT(door_.Ask(HandlerDoor::Request("PATCH", alice, "{}")).body, HasSubstr(R"("balance":"1050")"));
  const std::string post = "/v1/ledgers/main/transfers/hold-1/post";
  EXPECT_THAT(door_.Ask(HandlerDoor::Request("POST", post, "{}")).body, HasSubstr(R"("debit_account":"a")"));
  const HttpResponse changed = Send("PATCH", alice, "{}", "accounts:write");
  EXPECT_EQ(changed.status, 200);
  EXPECT_EQ(changed.body, R"({"id":"alice","version":7})");
  EXPECT_THAT(changed.headers, HasSubstr("ETag: \"7\""));
}

TEST_F(DisclosureTest, BalancesAreNotFoundByTrying) {
  const std::string transfers = "/v1/ledgers/main/transfers";
  const std::string pay(kPay);
  const std::string asking =
      absl::StrReplaceAll(pay, {{"}", R"(,"conditions":[{"account":"alice","available":{"gte":"1000"}}]})"}});
  const std::string key = "transfers:write";
  EXPECT_EQ(Send("POST", transfers + "?dry_run=true", pay, key).status, 403);
  EXPECT_EQ(Send("POST", transfers + "/hold-1/post?dry_run=true", "{}", key).status, 403);
  EXPECT_EQ(Send("POST", transfers, asking, key).status, 403);
  EXPECT_EQ(Send("POST", transfers + "/batch", absl::StrCat(R"({"transfers":[)", asking, "]}"), key).status,
            403);
  EXPECT_EQ(service_.executed(), 0u);
  EXPECT_EQ(Send("POST", transfers, pay, key).status, 201);
  const std::string alice = "/v1/ledgers/main/accounts/alice?dry_run=true";
  for (const char* change : {R"({"status":"closed"})", R"({"overdraft":"5"})", R"({"limit":"none"})"})
    EXPECT_EQ(Send("PATCH", alice, change, "accounts:write").status, 403) << change;
  EXPECT_EQ(Send("PATCH", alice, R"({"frozen":"both"})", "accounts:write").status, 200);
  const HttpResponse refused = Send("POST", transfers + "?dry_run=true", pay, key);
  EXPECT_THAT(refused.headers, HasSubstr(R"(scope="accounts:read")"));
}

}  // namespace
}  // namespace paxledger
