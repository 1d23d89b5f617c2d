// What people type, from the command line to the service and back to their screen.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdio>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/jobs/report_desk.h"
#include "tests/integration/api_server_fixture.h"

namespace paxledger {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;

class LedgerctlTest : public ApiServerTest {
 protected:
  /// What `ledgerctl WORDS` prints, and behind it "exit N".
  std::string Run(const std::string& words) {
    const std::string command = absl::StrCat("PAXLEDGER_API_KEY=all " PAXLEDGER_LEDGERCTL " ", words,
                                             " --endpoints https://127.0.0.1:", server_->port(), " --ca ",
                                             files_.ca, " 2>&1; echo exit $?");
    FILE* pipe = popen(command.c_str(), "r");
    std::string out;
    char buffer[4096];
    while (size_t n = fread(buffer, 1, sizeof(buffer), pipe)) out.append(buffer, n);
    pclose(pipe);
    return out;
  }

  std::unique_ptr<audit::ReportDesk> desk_;
};

TEST_F(LedgerctlTest, ChangesAccounts) {
  EXPECT_THAT(
      Run("account freeze alice --dry-run"),
      AllOf(HasSubstr("dry run: nothing was changed"), ContainsRegex("frozen +both"), HasSubstr("exit 0")));
  EXPECT_THAT(Run("account open new --asset USD/2 --dry-run"), HasSubstr("dry run: nothing was changed"));
  EXPECT_THAT(Run("account limit alice debits_must_not_exceed_credits --overdraft 50.00"),
              AllOf(ContainsRegex("limit +debits_must_not_exceed_credits"), ContainsRegex("version +8"),
                    HasSubstr("exit 0")));
  EXPECT_THAT(Run("account freeze alice --side debits --if-version 8"), ContainsRegex("frozen +debits"));
  EXPECT_THAT(
      Run("account unfreeze alice --if-version 8"),
      AllOf(HasSubstr("precondition_failed"), HasSubstr("now has the ETag \"9\""), HasSubstr("exit 1")));
  EXPECT_THAT(Run("account metadata alice tier=gold"), HasSubstr(R"({"tier":"gold"})"));
  EXPECT_THAT(Run("account close alice"), AllOf(HasSubstr("account_not_empty"), HasSubstr("exit 1")));
  EXPECT_THAT(Run("account limit alice"), AllOf(HasSubstr("'limit ID RULE' is needed"), HasSubstr("exit 2")));
  EXPECT_THAT(Run("account statement alice --max 2"), AllOf(HasSubstr("counterpart"), HasSubstr("t2")));
  EXPECT_THAT(Run("account reopen alice --json"), HasSubstr(R"("status":"open")"));
}

TEST_F(LedgerctlTest, HoldsPostsVoidsAndReverses) {
  EXPECT_THAT(Run("transfer hold --debit alice --credit bob --amount 10.50 --timeout 1h --id h"),
              AllOf(ContainsRegex("kind +hold"), ContainsRegex("amount +10.50"),
                    ContainsRegex("status +pending"), HasSubstr("exit 0")));
  const Transfer held = service_.executed_transactions().at(0).transfers.at(0);
  EXPECT_EQ(held.amount, Amount{1050});
  EXPECT_EQ(held.timeout_us, 3'600'000'000);
  EXPECT_THAT(Run("transfer get hold-1"),
              AllOf(ContainsRegex("remaining_amount +3"), ContainsRegex("posted_amount +2")));
  EXPECT_THAT(Run("transfer void hold-1 --dry-run"), HasSubstr("dry run: nothing was changed"));
  EXPECT_THAT(Run("transfer post hold-1"), AllOf(ContainsRegex("follows +hold-1"), HasSubstr("exit 0")));
  EXPECT_THAT(Run("transfer void hold-1"), AllOf(HasSubstr("already_resolved"), HasSubstr("exit 1")));
  EXPECT_THAT(Run("transfer reverse pay-1~0 --id rev --reference dispute-7"), ContainsRegex("kind +reverse"));
  EXPECT_THAT(Run("transfer post hold-1 --keep-rest"),
              AllOf(HasSubstr("--keep-rest needs --amount"), HasSubstr("exit 2")));
  EXPECT_THAT(Run("transfer post"), HasSubstr("--debit is needed, or the ID of a hold to capture"));
}

TEST_F(LedgerctlTest, PostsTransactionsAndTriesThem) {
  EXPECT_THAT(Run("transfer transaction alice,bob,10.50 bob,carol,1 --asset USD/2 --id pair --dry-run"),
              AllOf(HasSubstr("dry run: nothing was changed"), HasSubstr("transaction pair: posted"),
                    ContainsRegex("pair~1 +bob +carol +1.00 +USD/2")));
  EXPECT_EQ(service_.executed(), 0u);
  service_.set_state(TransactionState::kRefused);
  EXPECT_THAT(Run("transfer transaction alice,bob,10.50 bob,carol,1 --asset USD/2 --id pair"),
              AllOf(HasSubstr("insufficient_funds: transfer pair~1"), HasSubstr("exit 1")));
  EXPECT_THAT(Run("transfer transaction alice,bob"),
              AllOf(HasSubstr("as alice,bob,10.50"), HasSubstr("exit 2")));
}

TEST_F(LedgerctlTest, ListsLedgersOfAllPages) {
  service_.set_list_max(4);
  EXPECT_THAT(Run("ledger list"), AllOf(HasSubstr("main"), HasSubstr("acct:0"), HasSubstr("acct:9")));
  EXPECT_THAT(Run("ledger list --json"), AllOf(HasSubstr(R"({"data":[{"id":"main")"), HasSubstr("acct:9")));
}

TEST_F(LedgerctlTest, EndsAsAnAuditDoes) {
  desk_ = std::make_unique<audit::ReportDesk>(service_, clock_, directory_ + "/audits", nullptr);
  ApiServerOptions options = Options();
  options.reports = desk_.get();
  StartWith(std::move(options));
  service_.set_audit_page(EmptyAuditPage);
  EXPECT_THAT(Run("audit report --json"), AllOf(HasSubstr(R"("verdict":"pass")"), HasSubstr("exit 0")));
  service_.set_audit_page([](const AuditPageRequest& request) -> absl::StatusOr<std::string> {
    if (request.shard == ShardId{1}) return absl::DataLossError("damaged");
    return EmptyAuditPage(request);
  });
  EXPECT_THAT(Run("audit report --json"), AllOf(HasSubstr(R"("verdict":"incomplete")"), HasSubstr("exit 3")));
  EXPECT_THAT(Run("audit report"), AllOf(HasSubstr("verdict: incomplete"), HasSubstr("exit 3")));
  service_.Hold();
  EXPECT_THAT(Run("audit report --wait 1ms"),
              AllOf(HasSubstr("is still running: /v1/audit/reports/"), HasSubstr("exit 3")));
}

TEST_F(LedgerctlTest, AwaitsAnAuditThoughTheNodeRefusesToAnswerNowAndThen) {
  desk_ = std::make_unique<audit::ReportDesk>(service_, clock_, directory_ + "/audits", nullptr);
  ApiServerOptions options = Options();
  options.reports = desk_.get();
  options.requests_in_flight_max = 1;
  StartWith(std::move(options));
  service_.set_audit_page(EmptyAuditPage);
  service_.Hold();
  std::future<std::string> report =
      std::async(std::launch::async, [this] { return Run("audit report --json"); });
  service_.AwaitCalls(1);
  HttpClient other(server_->port());
  // A request of a ledger would leave the operator a place.
  other.Send(HttpClient::Request("GET", "/v1/ledgers"));
  const Counter& refused = metrics_.counter("paxledger_http_requests_total{status=\"429\"}");
  while (refused.value() == 0) std::this_thread::yield();
  service_.Release();
  EXPECT_EQ(other.Read().status, 200);
  EXPECT_THAT(report.get(), AllOf(HasSubstr(R"("verdict":"pass")"), HasSubstr("exit 0")));
}

TEST_F(LedgerctlTest, NamesAllItsCommands) {
  const std::string help = Run("audit --help");
  for (const char* verb : {"quick", "run", "report", "watch", "export", "reconcile", "proof"})
    EXPECT_THAT(help, HasSubstr(absl::StrCat("\n  ", verb, " ")));
}

}  // namespace
}  // namespace paxledger
