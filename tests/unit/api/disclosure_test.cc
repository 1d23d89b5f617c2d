// Who is let in at each route, and what an answer tells one who may only do what the route is for. A new route must say both here.
// The service behind this API server knows accounts and transfers alone: tests/integration/rights_test.py has the real answers of all routes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "api/http/routing/router.h"
#include "api/v1/common/routes.h"
#include "base/bytes.h"
#include "base/system_clock.h"
#include "tests/unit/api/access_world.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::Not;

/// How the answers of the service give a scope's data away.
struct Telltale {
  Scope scope;
  std::string_view text;
};
constexpr Telltale kTelltales[] = {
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

/// The routes about the fleet, files, records, periods, persons and access. Most tell nothing of accounts and amounts.
std::vector<Row> WithFleet(std::vector<Row> rows) {
  using enum RouteId;
  for (RouteId route : {kDoors,           kSettings,
                        kPutSetting,      kChanges,
                        kUndoChange,      kAlerts,
                        kFigures,         kInDoubt,
                        kDrills,          kPostDrill,
                        kBackups,         kPutBackup,
                        kNodeStatus,      kPostStatement,
                        kPostDecisions,   kPostImport,
                        kPostImportMarks, kListMappings,
                        kPostMapping,     kRebuildIndex,
                        kRunFullAudit,    kReconcileLedgerFile,
                        kDecideInLedger})
    rows.push_back({route, {}, "{}", "1"});
  for (RouteId route : {kListImports, kListImportMarks, kPreviewImport})
    rows.push_back({route, {Scope::kTransfersRead}, ""});
  for (RouteId route : {kForgetSubject, kListPeriods, kAccountPersonal, kReadSubjectKey})
    rows.push_back({route, {}, ""});
  for (RouteId route : {kClusterNodes, kPlanRebalance}) rows.push_back({route, {}, ""});
  rows.push_back({kStartRebalance, {}, R"({"moves":[]})"});
  rows.push_back({kSetReconciliationSettings, {}, "{}"});
  for (RouteId route : {kReadLedgerStatus, kSetLedgerStatus, kDeleteLedger})
    rows.push_back({route, {}, "{}"});
  for (RouteId route : {kReadChart, kSetChart}) rows.push_back({route, {}, R"({"classes":[]})"});
  for (RouteId route :
       {kReadBalances, kListUnclearedAccounts, kReadBalanceSheet, kReadIncomeStatement, kListAccountTotals})
    rows.push_back({route, {Scope::kAccountsRead}, ""});
  for (RouteId route : {kListLedgerAuditReports, kRunLedgerAudit, kReadLedgerAuditReport, kAuditClassSums,
                        kArchiveSegments, kReadAuditIndexes, kProbeAuditIndex, kListAccountReconciliations,
                        kReadLedgerReconciliation, kReadTransferReconciliation, kReadAccountReconciliation,
                        kReconcileAgain, kReadReconciliationSettings})
    rows.push_back({route, {Scope::kAccountsRead, Scope::kTransfersRead}, "{}", "0"});
  for (RouteId route : {kCaptureTransaction, kVoidTransaction}) rows.push_back({route, {}, "{}", "hold-1"});
  for (RouteId route : {kAdjustHold, kAdjustTransaction})
    rows.push_back({route, {}, R"({"id":"a","amount":"5"})", "hold-1"});
  rows.insert(rows.end(), {{kResolveHolds, {}, R"({"holds":[{"id":"c","capture":"hold-1"}]})"},
                           {kListTransactions, {Scope::kTransfersRead}, ""},
                           {kReverseTransaction, {}, R"({"id":"r"})", "hold-1"},
                           {kChangeLedger, {}, R"({"search":null})"},
                           {kClosePeriod, {}, R"({"through":"2026-03-31"})"},
                           {kReadPeriod, {}, "", "2026-03-31"},
                           {kTransferPersonal, {}, "", "back-1"},
                           {kChangeAnnotations, {}, R"({"annotations":{}})", "hold-1"},
                           {kReadAnnotations, {Scope::kTransfersRead}, "", "hold-1"},
                           {kPeriodReport, {Scope::kAccountsRead}, "", "2026-03-31"},
                           {kListHolds, {Scope::kAccountsRead}, ""}});
  for (RouteId route : {kListKeys,          kPostKey,       kReadKey,       kRotateKey,       kRevokeKey,
                        kListRefusedTokens, kRefuseTokens,  kReadSelf,      kPostToken,       kAccessJournal,
                        kReadFourEyes,      kPutFourEyes,   kListApprovals, kReadApproval,    kApprove,
                        kDecline,           kListWebhooks,  kPostWebhook,   kReadWebhook,     kChangeWebhook,
                        kEndWebhook,        kRotateWebhook, kReplayWebhook, kListDeadLetters, kEmptySandbox})
    rows.push_back({route, {}, "{}", "1"});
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
      {RouteId::kCancelTransfer, kNothing, "{}", "hold-1"},
      {RouteId::kCancelTransaction, kNothing, "{}", "hold-1"},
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
      {RouteId::kAcceptClock, kNothing, "{}"},
      {RouteId::kRepairArchiveSegment, kNothing, "{}", "0"},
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
      {RouteId::kJournalEnds, kBooks, ""},
      {RouteId::kTreeHeads, kBooks, ""},
      {RouteId::kTreeConsistency, kBooks, ""},
      {RouteId::kTransferProof, kBooks, ""},
      // Nothing of the books.
      {RouteId::kListLedgers, kNothing, ""},
      {RouteId::kReadLedger, kNothing, ""},
      {RouteId::kCluster, kNothing, ""},
      {RouteId::kLive, kNothing, ""},
      {RouteId::kReady, kNothing, ""},
      {RouteId::kMetrics, kNothing, ""},
      {RouteId::kOpenApi, kBooks, ""},  // the contract, which names all fields
      {RouteId::kDocs, kBooks, ""},
      {RouteId::kFrontPage, kNothing, ""},
      {RouteId::kConsoleAsset, kNothing, "none.js"},
  });
  return kTable;
}

HttpRequest RequestOf(const RouteSpec& route, const Row& row) {
  return HandlerDoor::Request(
      std::string(route.method),
      absl::StrReplaceAll(ToAbsl(route.pattern), {{"{ledger}", "main"}, {"{id}", ToAbsl(row.id)}}),
      std::string(row.body));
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
    for (const char* name : {"accounts:write", "transfers:write"})
      keys.push_back({name, Sha256(name), {name}});
    return keys;
  }
  HttpResponse Ask(const RouteSpec& route, const Row& row, std::string_view key,
                   std::string_view query = "") {
    HttpRequest request = RequestOf(route, row);
    request.target += query;
    if (!key.empty()) request.authorization = absl::StrCat("Bearer ", ToAbsl(key));
    return door_.Ask(std::move(request));
  }
  HttpResponse Send(std::string method, std::string path, std::string body, const std::string& key) {
    HttpRequest request = HandlerDoor::Request(std::move(method), std::move(path), std::move(body));
    request.authorization = "Bearer " + key;
    return door_.Ask(std::move(request));
  }

  SystemClock clock_;
  RowService service_;
  HandlerDoor door_{service_, clock_, Keys()};
};

void ExpectTellsOnly(Scopes told, const HttpResponse& answer, std::string_view what) {
  for (const Telltale& trace : kTelltales) {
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

// The matrix: route, role, kind of identity, and how that stands.

constexpr const char* kRoles[] = {"reader", "payer", "opener", "corrector", "auditor", "operator", "admin"};
constexpr std::string_view kEveryRole = "reader payer opener corrector auditor operator admin";

/// What a route is about; it decides what one gets whose rights are for another ledger.
enum class About : uint8_t { kNothing, kOneLedger, kAllLedgers, kOwnLedgers };

struct Doorway {
  std::string_view roles;
  About about;
  std::vector<RouteId> routes;
};

std::vector<Doorway> DoorwaysOfLedgers() {
  using enum RouteId;
  constexpr About kOne = About::kOneLedger;
  return {
      {kEveryRole, kOne, {kReadLedger}},
      {"reader auditor", kOne, {kListAccounts,         kReadAccount,         kReadBalance,
                                kListPostings,         kListTransfers,       kTrialBalance,
                                kTrialBalanceAccounts, kReadTransfer,        kReadTransaction,
                                kListEvents,           kListImports,         kListImportMarks,
                                kPreviewImport,        kPeriodReport,        kListHolds,
                                kListTransactions,     kReadBalances,        kListUnclearedAccounts,
                                kReadBalanceSheet,     kReadIncomeStatement, kListAccountTotals}},
      {"reader auditor operator", kOne, {kListPeriods, kReadPeriod, kReadFourEyes, kReadChart}},
      {"payer",
       kOne,
       {kPostTransfer, kPostTransfers, kPostHold, kVoidHold, kPostTransaction, kTryTransfers, kPostImport,
        kPostImportMarks, kAdjustHold, kResolveHolds, kCaptureTransaction, kVoidTransaction,
        kAdjustTransaction}},
      {"payer corrector", kOne, {kCancelTransfer, kCancelTransaction}},
      {"reader auditor", kOne, {kReadAnnotations}},
      {"corrector", kOne, {kChangeAnnotations}},
      {"opener", kOne, {kOpenAccount, kOpenAccounts}},
      {"corrector",
       kOne,
       {kReverseTransfer, kReverseTransaction, kChangeAccount, kListApprovals, kReadApproval, kApprove,
        kDecline}},
      {"auditor",
       kOne,
       {kExport, kTransferProof, kListLedgerAuditReports, kRunLedgerAudit, kReadLedgerAuditReport,
        kReconcileLedgerFile, kDecideInLedger, kListAccountReconciliations, kReadLedgerReconciliation,
        kReadTransferReconciliation, kReadAccountReconciliation, kReconcileAgain,
        kReadReconciliationSettings}},
      {"operator", kOne, {kChangeLedger, kSetChart, kSetReconciliationSettings, kPutFourEyes, kEmptySandbox}},
      {"operator", kOne, {kReadLedgerStatus, kSetLedgerStatus, kDeleteLedger}},
      {"admin",
       kOne,
       {kListWebhooks, kPostWebhook, kReadWebhook, kChangeWebhook, kEndWebhook, kRotateWebhook,
        kReplayWebhook, kListDeadLetters}},
      // These are given by name.
      {"", kOne, {kClosePeriod, kAccountPersonal, kTransferPersonal, kReadSubjectKey, kForgetSubject}},
  };
}

std::vector<Doorway> Doorways() {
  using enum RouteId;
  std::vector<Doorway> all = {
      {kEveryRole, About::kNothing, {kLive, kReady, kOpenApi, kFrontPage, kDocs, kConsoleAsset}},
      {kEveryRole, About::kOwnLedgers, {kDoors, kReadSelf, kPostToken}},
      {"reader auditor operator", About::kOwnLedgers, {kListLedgers}},
      {"operator", About::kOwnLedgers, {kPostLedger}},
      {"admin", About::kOwnLedgers, {kListKeys, kPostKey, kReadKey, kRotateKey, kRevokeKey}},
      {"admin", About::kAllLedgers, {kListRefusedTokens, kRefuseTokens}},
      {"reader auditor operator", About::kAllLedgers, {kListMappings}},
      {"auditor",
       About::kAllLedgers,
       {kAuditStatus, kAuditClassSums, kAuditJournal, kAuditAccounts, kPostAuditReport, kListAuditReports,
        kReadAuditReport, kTreeHeads, kTreeConsistency, kPostReconciliation, kListReconciliations,
        kReadReconciliation, kPostStatement, kPostDecisions, kInDoubt, kPutBackup, kAccessJournal,
        kArchiveSegments}},
      {"auditor", About::kAllLedgers, {kReadAuditIndexes, kProbeAuditIndex, kRunFullAudit, kJournalEnds}},
      {"operator", About::kAllLedgers, {kRebuildIndex}},
      {"operator",
       About::kAllLedgers,
       {kCluster,
        kClusterNodes,
        kPutClusterNode,
        kReplaceClusterNode,
        kTrustDisk,
        kAcceptClock,
        kPutClusterLevel,
        kPutClusterShard,
        kPlanRebalance,
        kStartRebalance,
        kMetrics,
        kSettings,
        kPutSetting,
        kChanges,
        kUndoChange,
        kAlerts,
        kFigures,
        kDrills,
        kPostDrill,
        kBackups,
        kPostMapping,
        kNodeStatus,
        kRepairArchiveSegment}},
  };
  for (Doorway& doorway : DoorwaysOfLedgers()) all.push_back(std::move(doorway));
  return all;
}

enum class Kind : uint8_t { kFileKey, kKey, kCertificate, kCertificateName, kJwt, kShortToken };
enum class Holding : uint8_t { kGood, kExpired, kRevoked, kOfOtherLedger };

struct Visitor {
  std::string name;
  std::string role;
  Holding standing;
  Credential proof{};
};

class MatrixTest : public AccessWorld {
 protected:
  MatrixTest() {
    for (const char* role : kRoles) {
      for (Kind kind : {Kind::kFileKey, Kind::kKey, Kind::kCertificate, Kind::kCertificateName, Kind::kJwt,
                        Kind::kShortToken}) {
        for (Holding standing :
             {Holding::kGood, Holding::kExpired, Holding::kRevoked, Holding::kOfOtherLedger}) {
          Visitor caller{
              absl::StrCat(role, ".kind", static_cast<int>(kind), ".standing", static_cast<int>(standing)),
              role, standing};
          caller.proof = kind == Kind::kFileKey ? FileKeyOf(caller)
                         : kind == Kind::kJwt   ? JwtOf(caller)
                                                : KeyOf(caller, kind);
          callers_.push_back(std::move(caller));
        }
      }
    }
    SetFileKeys(file_keys_);
    for (const Visitor& caller : callers_) EXPECT_EQ(Status(caller.proof), 200) << caller.name;
    std::erase_if(file_keys_, [](const ApiKey& key) { return key.name.ends_with("standing2"); });
    SetFileKeys(file_keys_);
    for (const std::string& name : to_revoke_)
      EXPECT_EQ(Root("DELETE", "/v1/access/keys/" + name).status, 200);
    EXPECT_EQ(RefuseTokens("client_id", "revoked").status, 200);
    Pass(2 * kLifeS);
  }

  static constexpr int64_t kLifeS = 100;  // of what expires

  Credential FileKeyOf(const Visitor& caller) {
    ApiKey& key = file_keys_.emplace_back(ApiKey{caller.name, Sha256(caller.name), {caller.role}});
    if (caller.standing == Holding::kExpired) key.expires_us = clock_.WallMicros() + kLifeS * 1'000'000;
    if (caller.standing == Holding::kOfOtherLedger) key.ledgers = {"shop-*"};
    return {caller.name};
  }
  Credential JwtOf(const Visitor& caller) {
    TestMembers claims{{"scope", TestIssuer::Quoted(caller.role + " openid")}};
    if (caller.standing == Holding::kExpired) claims["exp"] = std::to_string(now_s() + kLifeS);
    if (caller.standing == Holding::kRevoked) claims["client_id"] = R"("revoked")";
    if (caller.standing == Holding::kOfOtherLedger) claims["iss"] = TestIssuer::Quoted(kIssuerOfShops);
    return {issuer_.Token(now_s(), claims)};
  }
  Credential KeyOf(const Visitor& caller, Kind kind) {
    const bool expires = caller.standing == Holding::kExpired;
    TestMembers fields;
    if (expires && kind != Kind::kShortToken) fields["expires_at"] = TimeIn(kLifeS);
    if (caller.standing == Holding::kOfOtherLedger) fields["ledgers"] = R"(["shop-*"])";
    if (caller.standing == Holding::kRevoked) to_revoke_.push_back(caller.name);
    Credential proof = SecretOf(caller.name);
    if (kind == Kind::kCertificate || kind == Kind::kCertificateName) {
      const ClientCertificate certificate{Sha256("der of " + caller.name), {caller.name + ".test"}};
      proof = {"", std::make_shared<const ClientCertificate>(certificate)};
      fields["sha256"] = "";
      if (kind == Kind::kCertificate)
        fields["certificate_sha256"] = TestIssuer::Quoted(certificate.sha256.hex());
      if (kind == Kind::kCertificateName)
        fields["certificate_name"] = TestIssuer::Quoted(certificate.names[0]);
    }
    EXPECT_EQ(Root("POST", "/v1/access/keys", NewKey(caller.name, caller.role, fields)).status, 201);
    if (kind != Kind::kShortToken) return proof;
    return ShortToken(proof, absl::StrCat(R"({"seconds":)", expires ? kLifeS : 900, "}"));
  }

  std::vector<Visitor> callers_;
  std::vector<ApiKey> file_keys_;
  std::vector<std::string> to_revoke_;
};

/// 0: it is let in.
int RefusalOf(const Doorway& doorway, const Visitor& caller) {
  if (doorway.about == About::kNothing) return 0;
  if (caller.standing == Holding::kExpired || caller.standing == Holding::kRevoked) return 401;
  const std::vector<std::string> roles = absl::StrSplit(ToAbsl(doorway.roles), ' ');
  if (std::ranges::find(roles, caller.role) == roles.end()) return 403;
  if (caller.standing == Holding::kGood || doorway.about == About::kOwnLedgers) return 0;
  return doorway.about == About::kOneLedger ? 404 : 403;
}

TEST_F(MatrixTest, EachRouteLetsInWhomTheTableSaysAndTellsNoMoreThanTheRoleMayKnow) {
  const std::vector<Doorway> doorways = Doorways();
  for (const RouteSpec& route : Routes()) {
    const std::string name = absl::StrCat(ToAbsl(route.method), " ", ToAbsl(route.pattern));
    const auto doorway = std::ranges::find_if(
        doorways, [&](const Doorway& one) { return std::ranges::count(one.routes, route.id) > 0; });
    const auto row = std::ranges::find(Table(), route.id, &Row::route);
    ASSERT_TRUE(doorway != doorways.end() && row != Table().end()) << name << ": say who may call it";
    for (const Visitor& caller : callers_) {
      const std::string what = absl::StrCat(name, " by ", caller.name);
      const HttpRequest request = With(caller.proof, RequestOf(route, *row));
      const std::variant<Call, HttpResponse> admitted = Admit(request, Routes(), authenticator(), clock_);
      const HttpResponse* refused = std::get_if<HttpResponse>(&admitted);
      ASSERT_EQ(refused == nullptr ? 0 : refused->status, RefusalOf(*doorway, caller)) << what;
      if (doorway->about == About::kNothing) continue;
      const HttpResponse answer = door_.Ask(request);
      const bool reads =
          caller.standing == Holding::kGood && (caller.role == "reader" || caller.role == "auditor");
      ExpectTellsOnly(reads ? Scopes::All() : Scopes(), answer, what);
      if (caller.standing != Holding::kOfOtherLedger) continue;
      for (const char* foreign : {"\"main\"", "acct:", "standing0"})
        EXPECT_THAT(answer.body, Not(HasSubstr(foreign))) << what;
    }
  }
  door_.StopJobs();
}

}  // namespace
}  // namespace paxledger
