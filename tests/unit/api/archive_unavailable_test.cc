// Every request that needs archived history reports an outage of the archive with its own code and its cause.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

using testing::HasSubstr;

constexpr char kOutage[] = "the bucket is gone";

/// Has its accounts, and none of their history.
class ServiceWithoutHistory : public FakeService {
 public:
  void Report(std::vector<LogIndex>, Done<NodeReport> done) override {
    NodeReport report;
    report.archive.configured = announces_archive;
    done(std::move(report));
  }
  void Execute(TransactionBatch transactions, LogTime, Deadline,
               Done<std::vector<TransactionResult>> done) override {
    std::vector<TransactionResult> results(transactions.size());
    for (size_t i = 0; i < results.size(); ++i) {
      const bool is_new = transactions[i].fields.id == "new";
      results[i].state = is_new ? TransactionState::kCommitted : TransactionState::kUnavailable;
      if (!is_new) results[i].Explain(Outage());
    }
    done(std::move(results));
  }
  void ExecuteFollowUp(FollowUpRequest, LogTime, Deadline, DoneOr<FollowUpResult> done) override {
    done(Outage());
  }
  void TryOut(Transaction, Deadline, DoneOr<TransactionResult> done) override { done(Outage()); }
  void ResolveHolds(HoldBatchRequest, LogTime, Deadline, DoneOr<HoldBatchResult> done) override {
    done(Outage());
  }
  void CancelTransaction(LedgerKey, Deadline, DoneOr<TransferRead> done) override { done(Outage()); }
  void ReadTransaction(LedgerKey, std::string, Deadline, DoneOr<TransferRead> done) override {
    done(Outage());
  }
  void ReadOrder(LedgerKey, Deadline, DoneOr<TransferRead> done) override { done(Outage()); }
  void ReadStatement(StatementRequest, ReadMode, LogTime, Deadline, DoneOr<StatementPage> done) override {
    done(Outage());
  }
  void ListTransfers(TransferListRequest, Deadline, DoneOr<TransferPage> done) override { done(Outage()); }
  void ReadTrialBalance(std::string, std::optional<LogTime>, Deadline, DoneOr<TrialBalance> done) override {
    done(Outage());
  }
  void ReadMoment(std::string, std::optional<LogTime>, Deadline, DoneOr<TrialBalance> done) override {
    done(TrialBalance{LogTime{1'767'225'600'000'000}, {}});
  }
  void ReadTree(TreeRequest, Deadline, DoneOr<TreeRead> done) override { done(Outage()); }
  void ReadEvents(EventsRequest, DoneOr<EventsPage> done) override { done(Outage()); }
  void ReadDays(DaysRequest, Deadline, DoneOr<DaysPage> done) override { done(Outage()); }
  void ReadDayLines(DayLinesRequest, Deadline, DoneOr<DayLinesPage> done) override { done(Outage()); }
  void Search(SearchRequest, Deadline, DoneOr<SearchPage> done) override { done(Outage()); }
  void ReadAuditPage(AuditPageRequest, Deadline, DoneOr<std::string> done) override { done(Outage()); }

  bool announces_archive = true;

 private:
  static absl::Status Outage() {
    return WithCause(absl::UnavailableError(kOutage), Cause::kArchiveUnavailable);
  }
};

class ArchiveOutage : public testing::Test {
 protected:
  /// A path that does not begin with /v1 is one of the ledger main.
  HttpResponse Ask(std::string method, const std::string& path, std::string body = "") {
    HttpRequest request = HandlerDoor::Request(
        std::move(method), path.starts_with("/v1") ? path : "/v1/ledgers/main" + path, std::move(body));
    return door_.Ask(std::move(request));
  }
  static void ExpectOutage(const HttpResponse& response) {
    EXPECT_EQ(response.status, 503) << response.body;
    EXPECT_THAT(response.body, HasSubstr(R"("code":"archive_unavailable","retryable":true)"));
    EXPECT_THAT(response.body, HasSubstr(std::string(R"("detail":")") + kOutage));
  }
  static std::string Payment(const std::string& id) {
    return R"({"id":")" + id + R"(","debit_account":"alice","credit_account":"bob","amount":"5"})";
  }

  SystemClock clock_;
  ServiceWithoutHistory service_;
  HandlerDoor door_{service_, clock_};
};

TEST_F(ArchiveOutage, ReadsNameTheCause) {
  for (const char* path :
       {"/transfers/old", "/transactions/old", "/v1/audit/proofs/transfers/main/old",
        "/transfers/old/personal", "/transfers?account=alice", "/transfers?reference=order",
        "/accounts/alice/postings", "/accounts/alice/postings?from_date=2025-01-01",
        "/accounts/alice/balance?at=2025-01-01T00:00:00Z", "/accounts/alice/balance?on=2025-01-01",
        "/trial-balance?at=2025-01-01T00:00:00Z", "/trial-balance?on=2025-01-01", "/events?start=oldest",
        "/export?format=hledger", "/export?format=hledger&account=alice",
        "/export?format=hledger&from_date=2025-01-01", "/export?format=camt.053&account=alice",
        "/v1/audit/journal/0"}) {
    SCOPED_TRACE(path);
    ExpectOutage(Ask("GET", path));
  }
}

TEST_F(ArchiveOutage, WritesAboutOldTransfersNameTheCause) {
  const std::vector<std::pair<std::string, std::string>> requests = {
      {"/transfers", Payment("old")},
      {"/transfers?dry_run=true", Payment("old")},
      {"/transfers/batch", R"({"transfers":[)" + Payment("old") + "]}"},
      {"/transfers/old/reverse", R"({"id":"back"})"},
      {"/transfers/old/post", R"({"id":"capture"})"},
      {"/transfers/old/void", R"({"id":"void"})"},
      {"/transactions/old/reverse", R"({"id":"back"})"},
      {"/transfers/old/cancel", "{}"}};
  for (const auto& [path, body] : requests) {
    SCOPED_TRACE(path);
    ExpectOutage(Ask("POST", path, body));
  }
}

TEST_F(ArchiveOutage, ABatchNamesTheCauseInTheItemThatFailed) {
  const HttpResponse response =
      Ask("POST", "/transfers/batch", R"({"transfers":[)" + Payment("new") + "," + Payment("old") + "]}");
  EXPECT_EQ(response.status, 200);
  EXPECT_THAT(response.body, HasSubstr(R"({"id":"new","status":"posted"})"));
  EXPECT_THAT(
      response.body,
      HasSubstr(std::string(R"("code":"archive_unavailable","retryable":true,"detail":")") + kOutage));
}

TEST_F(ArchiveOutage, AnExportThatHasBegunEndsWithTheCause) {
  service_.announces_archive = false;  // so that the response begins before anything is read
  const HttpResponse response = Ask("GET", "/export?format=hledger&account=alice");
  ASSERT_NE(response.stream, nullptr) << response.body;
  std::string text;
  while (const std::optional<std::string> piece = door_.Next(*response.stream)) text += *piece;
  EXPECT_THAT(text, testing::EndsWith(std::string("; the export failed: ") + kOutage + "\n"));
  EXPECT_FALSE(response.stream->whole());
}

}  // namespace
}  // namespace paxledger
