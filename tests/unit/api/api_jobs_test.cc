// What takes longer than a request: who asks for it, and what they are told.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <atomic>
#include <filesystem>
#include <future>
#include <string>
#include <thread>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/jobs/report_desk.h"
#include "base/system_clock.h"
#include "tests/integration/fake_ledger_service.h"
#include "tests/unit/api/handler_door.h"

namespace paxledger {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr char kReconciliations[] = "/v1/audit/reconciliations";

std::string Reconciliation(std::string_view csv, std::string_view more = "") {
  return absl::StrCat(R"({"id":"r-1","account":"alice","columns":{"amount":"{sum}","date":"{day}"},"csv":")",
                      ToAbsl(csv), "\"", ToAbsl(more), "}");
}

class JobsTest : public testing::Test {
 protected:
  HttpResponse Post(const std::string& body) {
    return door_.Ask(HandlerDoor::Request("POST", kReconciliations, body));
  }

  HttpResponse Get(std::string path) { return door_.Ask(HandlerDoor::Request("GET", std::move(path))); }
  /// The job behind a 202, once it has ended.
  std::string AwaitJob(const HttpResponse& begun) {
    EXPECT_EQ(begun.status, 202) << begun.body;
    const std::string path = ValueOf(begun.headers, "Location: ", '\r');
    while (true) {
      const std::string job = Get(path).body;
      const std::string status = ValueOf(job, R"("status":")");
      if (status != "waiting" && status != "running") return job;
      std::this_thread::yield();
    }
  }
  static std::string ValueOf(const std::string& text, std::string_view name, char end = '"') {
    const size_t at = text.find(name);
    if (at == std::string::npos) return "";
    return text.substr(at + name.size(), text.find(end, at + name.size()) - at - name.size());
  }

  SystemClock clock_;
  FakeService service_;
  HandlerDoor door_{service_, clock_};
};

class ReportsTest : public JobsTest {
 protected:
  ReportsTest() {
    std::filesystem::remove_all(folder_);
    service_.set_audit_page(EmptyAuditPage);
    door_.context().reports = &desk_;
  }
  ~ReportsTest() override {
    door_.StopJobs();
    std::filesystem::remove_all(folder_);
  }
  HttpResponse PostReport() { return door_.Ask(HandlerDoor::Request("POST", "/v1/audit/reports", "{}")); }

  const std::string folder_ = testing::TempDir() + "/api_jobs_test." + std::to_string(getpid());
  audit::ReportDesk desk_{service_, clock_, folder_, nullptr};
};

TEST_F(JobsTest, AnIdOfAReconciliationBelongsToOneBody) {
  const std::string body = Reconciliation(R"(day,sum\n1970-01-01,5)");
  HttpResponse first = Post(body);
  EXPECT_EQ(first.status, 202) << first.body;
  EXPECT_THAT(first.headers, HasSubstr("Location: /v1/audit/reconciliations/r-1\r\n"));
  EXPECT_THAT(first.headers, Not(HasSubstr("Idempotent-Replayed")));
  const HttpResponse again = Post(body);
  EXPECT_EQ(again.status, 202);
  EXPECT_THAT(again.headers, HasSubstr("Idempotent-Replayed: true"));
  HttpResponse other = Post(Reconciliation(R"(day,sum\n1970-01-01,6)"));
  EXPECT_EQ(other.status, 409);
  EXPECT_THAT(other.body, HasSubstr("idempotency_conflict"));
}

TEST_F(JobsTest, ADelimiterDelimits) {
  const std::string csv = R"(day;sum\n1970-01-01;5)";
  EXPECT_EQ(Post(Reconciliation(csv, R"(,"delimiter":"\"")")).status, 400);
  EXPECT_EQ(Post(Reconciliation(csv, R"(,"delimiter":"\n")")).status, 400);
  EXPECT_EQ(Post(Reconciliation(csv, R"(,"delimiter":";")")).status, 202);
}

TEST_F(ReportsTest, AnAuditIsAJobLikeAnyOther) {
  const std::string job = AwaitJob(PostReport());
  EXPECT_EQ(ValueOf(job, R"("status":")"), "done") << job;
  EXPECT_THAT(job, HasSubstr(R"("progress":{"done":)"));
  const std::string id = ValueOf(job, R"("result":{"report":")");
  EXPECT_THAT(Get("/v1/audit/reports").body, HasSubstr(id));
  const HttpResponse report = Get("/v1/audit/reports/" + id);
  EXPECT_EQ(report.status, 200);
  EXPECT_EQ(Sha256(report.body).hex(), id);
  EXPECT_EQ(Get("/v1/audit/reports/none").status, 404);
}

TEST_F(ReportsTest, AReportBuildsOnOneThatItsReaderCanGet) {
  std::string id;
  const auto report = [&](const std::string& route) {
    id = ValueOf(AwaitJob(door_.Ask(HandlerDoor::Request("POST", route, "{}"))), R"("result":{"report":")");
    return Get(route + "/" + id).body;
  };
  const std::string of_cluster = "/v1/audit/reports";
  const std::string of_ledger = "/v1/ledgers/main/audit/reports";
  ASSERT_THAT(report(of_cluster),
              testing::AllOf(HasSubstr(R"("verdict":"pass")"), Not(HasSubstr("incremental"))));
  const std::string first_of_cluster = id;
  EXPECT_THAT(report(of_ledger),
              testing::AllOf(HasSubstr(R"("incremental":true)"), Not(HasSubstr("builds_on"))));
  const std::string first_of_ledger = id;
  EXPECT_EQ(ValueOf(report(of_cluster), R"("builds_on":")"), first_of_cluster);
  EXPECT_EQ(ValueOf(report(of_ledger), R"("builds_on":")"), first_of_ledger);
}

TEST_F(ReportsTest, AnAuditThatIsAskedForTwiceIsMadeOnce) {
  for (const std::string& key : {std::string("audit-1"), std::string(64, 'a')}) {
    HttpRequest request = HandlerDoor::Request("POST", "/v1/audit/reports", "{}");
    request.idempotency_key = key;
    const HttpResponse first = door_.Ask(request);
    EXPECT_THAT(first.headers, HasSubstr("Location: /v1/audit/reports/" + key + "\r\n"));
    EXPECT_THAT(first.headers, Not(HasSubstr("Idempotent-Replayed")));
    EXPECT_THAT(AwaitJob(first), HasSubstr(R"("status":"done")"));
    const HttpResponse again = door_.Ask(request);
    EXPECT_EQ(again.status, 202);
    EXPECT_THAT(again.headers, HasSubstr("Idempotent-Replayed: true"));
    EXPECT_THAT(again.body, HasSubstr(R"("status":"done")"));
  }
}

TEST_F(ReportsTest, AnAuditLeavesTheBooksTheirRoom) {
  std::filesystem::create_directories(folder_ + "/scratch/of-a-crash");
  std::atomic<uint64_t> free = 299;
  int looks = 0;
  audit::ReportDesk desk(service_, clock_, folder_, nullptr, {100, [&](const std::string&) {
                                                                if (++looks == 4) free = 199;
                                                                return free.load();
                                                              }});
  EXPECT_FALSE(std::filesystem::exists(folder_ + "/scratch"));
  door_.context().reports = &desk;
  HttpResponse refused = PostReport();
  EXPECT_EQ(refused.status, 503);
  EXPECT_THAT(refused.body, HasSubstr("not enough disk space"));
  free = 300;
  const std::string job = AwaitJob(PostReport());
  EXPECT_EQ(ValueOf(job, R"("status":")"), "failed");
  EXPECT_THAT(job, HasSubstr("not enough disk space"));
  EXPECT_FALSE(std::filesystem::exists(folder_ + "/scratch"));
  door_.StopJobs();
}

TEST_F(ReportsTest, AreReadByAnotherThreadThanTheDoors) {
  std::promise<void> go_on;
  desk_.disk().Post([&] { go_on.get_future().wait(); });
  const HandlerDoor::Awaited list = door_.Send(HandlerDoor::Request("GET", "/v1/audit/reports"));
  const HandlerDoor::Awaited report =
      door_.Send(HandlerDoor::Request("GET", "/v1/audit/reports/" + std::string(64, 'a')));
  EXPECT_EQ(Get("/v1/ledgers/main").status, 200) << "the door goes on";
  EXPECT_FALSE(list->has_value() || report->has_value());
  go_on.set_value();
  EXPECT_EQ(door_.Await(list).body, R"({"data":[]})");
  EXPECT_EQ(door_.Await(report).status, 404);
}

}  // namespace
}  // namespace paxledger
