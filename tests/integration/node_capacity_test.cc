// For each limit of a node, the ledger "busy" exhausts it, and the ledger "quiet" is still served.
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/jobs/report_desk.h"
#include "audit/report/limits.h"
#include "tests/integration/api_server_fixture.h"
#include "tests/unit/api/handler_door.h"
#include "txn/write/sandbox_names.h"

namespace paxledger {
namespace {

constexpr char kPayment[] = R"({"id":"p-1","debit_account":"a","credit_account":"b","amount":"5"})";
constexpr char kAsStream[] = "Accept: text/event-stream\r\n";

std::string In(std::string_view ledger, std::string_view rest) {
  return absl::StrCat("/v1/ledgers/", ToAbsl(ledger), ToAbsl(rest));
}

/// Knows at once that a ledger exists, unless its name begins with "none-".
class ServiceWithLedgers : public FakeService {
 public:
  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override {
    if (key.ledger != kBookOfLedgers || key.id.starts_with("none-"))
      return FakeService::ReadAccount(std::move(key), mode, after, deadline, std::move(done));
    AccountRead read;
    Account& entry = read.account.emplace();
    entry.version = 1;
    if (key.id.starts_with(kSandboxPrefix)) entry.spec.asset = kSandboxEntry;
    done(std::move(read));
  }
};

class ServerCapacityTest : public ApiServerTest {
 protected:
  void TearDown() override {
    ledgers_.Release();
    ApiServerTest::TearDown();
  }
  void Start(ApiServerOptions options) {
    options.body_deadline = options.header_deadline = absl::Minutes(1);
    options.keys.push_back({"tenant", Sha256("tenant"), {"*"}, {"none-*"}});
    server_ = std::make_unique<ApiServer>(std::move(options), ledgers_, clock_, metrics_);
    ASSERT_TRUE(server_->Listen().ok());
    server_->Start();
  }
  HttpClient& NewClient() { return *clients_.emplace_back(std::make_unique<HttpClient>(server_->port())); }
  /// Returns when the request has reached the service, and so holds its place.
  HttpClient& Begin(const std::string& request) {
    HttpClient& client = NewClient();
    client.Send(request);
    ledgers_.AwaitCalls(++begun_);
    return client;
  }
  static std::string Pay(std::string_view ledger, std::string_view headers = "") {
    return HttpClient::Request("POST", In(ledger, "/transfers"), kPayment, headers);
  }
  HttpAnswer Ask(const std::string& request) {
    HttpClient& client = NewClient();
    client.Send(request);
    return client.Read();
  }
  void ExpectServed(const std::string& request, int status) {
    HttpClient& client = NewClient();
    client.Send(request);
    // A rejection comes at once, and the other requests must keep their places until then.
    auto answer = std::async(std::launch::async, [&] { return client.Read(); });
    while (ledgers_.calls() == begun_ &&
           answer.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready) {
    }
    ledgers_.Release();
    EXPECT_EQ(answer.get().status, status);
  }

  ServiceWithLedgers ledgers_;
  std::vector<std::unique_ptr<HttpClient>> clients_;
  size_t begun_ = 0;
};

TEST_F(ServerCapacityTest, Connections) {
  ApiServerOptions options = Options();
  options.connections_max = 32;
  Start(options);
  ledgers_.Hold();
  for (int i = 0; i < 30; ++i) Begin(Pay("busy"));
  ExpectProblem(Ask(Pay("busy")), 503, "overloaded");
  EXPECT_TRUE(clients_.back()->AtEnd());
  ExpectServed(Pay("quiet"), 201);
}

TEST_F(ServerCapacityTest, RequestsInFlight) {
  ApiServerOptions options = Options();
  options.requests_in_flight_max = 4;
  Start(options);
  ledgers_.Hold();
  for (int i = 0; i < 4; ++i) Begin(Pay("busy"));
  ExpectProblem(Ask(Pay("busy")), 429, "overloaded");
  const HttpAnswer combined = Ask(HttpClient::Request(
      "POST", In("busy", "/transfers"),
      absl::StrCat("POST ", In("busy", "/transfers"),
                   " HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: ",
                   sizeof(kPayment) - 1, "\r\n\r\n", kPayment),
      "Content-Type: application/http\r\n"));
  EXPECT_THAT(combined.body, testing::StartsWith("HTTP/1.1 429 "));
  EXPECT_EQ(Ask(HttpClient::Request("GET", "/v1/endpoints")).status, 200);
  ExpectServed(Pay("quiet"), 201);
}

TEST_F(ServerCapacityTest, RequestsForLedgersThatDoNotExistCountForTheirTenant) {
  constexpr char kAsTenant[] = "Authorization: Bearer tenant\r\n";
  ApiServerOptions options = Options();
  options.requests_in_flight_max = 4;
  Start(options);
  ledgers_.Hold();
  for (int i = 0; i < 5; ++i) Begin(Pay(absl::StrCat("none-", i), kAsTenant));
  ExpectProblem(Ask(Pay("none-5", kAsTenant)), 429, "overloaded");
  ExpectProblem(Ask(Pay("quiet", kAsTenant)), 404, "ledger_not_found");
  ExpectServed(Pay("quiet"), 201);
}

TEST_F(ServerCapacityTest, DelayedSandboxResponsesTakeNoPlaceFromPayments) {
  constexpr char kLate[] = "Sandbox-Outcome: late=30000\r\n";
  ApiServerOptions options = Options();
  options.requests_in_flight_max = 2;
  Start(options);
  for (int i = 0; i < 4; ++i) Begin(Pay(absl::StrCat("sandbox-", i), kLate));
  ExpectProblem(Ask(Pay("sandbox-4", kLate)), 429, "overloaded");
  EXPECT_EQ(Ask(Pay("quiet")).status, 201);
}

TEST_F(ServerCapacityTest, BodyBytes) {
  ApiServerOptions options = Options();
  options.body_bytes_in_flight_max = limits::kBodyBytesMax;
  Start(options);
  const auto batch = [](std::string_view ledger, size_t mib) {
    return HttpClient::Request(
        "POST", In(ledger, "/transfers/batch"),
        absl::StrCat(std::string(mib << 20, ' '), R"({"transfers":[)", kPayment, "]}"));
  };
  ledgers_.Hold();
  Begin(batch("busy", 7));
  const std::string more = batch("busy", 2);
  ExpectProblem(Ask(more.substr(0, more.find("\r\n\r\n") + 4)), 429, "overloaded");
  ExpectServed(batch("quiet", 7), 200);
}

TEST_F(ServerCapacityTest, EventStreams) {
  ApiServerOptions options = Options();
  options.event_streams_max = 4;
  Start(options);
  const auto stream = [](std::string_view ledger) {
    return HttpClient::Request("GET", In(ledger, "/events"), "", kAsStream);
  };
  for (int i = 0; i < 4; ++i) ASSERT_EQ(Ask(stream("busy")).status, 200);
  ExpectProblem(Ask(stream("busy")), 429, "overloaded");
  ExpectProblem(Ask(HttpClient::Request("GET", In("busy", "/events?wait=30"))), 429, "overloaded");
  EXPECT_EQ(Ask(stream("quiet")).status, 200);
}

TEST_F(ServerCapacityTest, LongPolls) {
  ApiServerOptions options = Options();
  options.event_streams_max = 4;
  Start(options);
  const auto poll = [](std::string_view ledger) {
    return HttpClient::Request("GET", In(ledger, "/events?wait=1"));
  };
  ledgers_.Hold();
  for (int i = 0; i < 4; ++i) Begin(poll("busy"));
  ExpectProblem(Ask(poll("busy")), 429, "overloaded");
  ExpectProblem(Ask(HttpClient::Request("GET", In("busy", "/events"), "", kAsStream)), 429, "overloaded");
  ExpectServed(poll("quiet"), 200);
}

TEST(ExportSlots, AWaitingExportOfAQuietLedgerPassesThoseOfABusyOne) {
  constexpr Claimant kBusy{1, 1}, kQuiet{2, 2}, kThird{3, 3};
  Slots slots(1);
  Slots::Slot busy = slots.Take(kBusy);
  Slots::Slot third = slots.Take(kThird);
  Slots::Slot busy_again;
  Slots::Slot quiet;
  slots.Await(kBusy, [&](Slots::Slot slot) { busy_again = std::move(slot); });
  slots.Await(kQuiet, [&](Slots::Slot slot) { quiet = std::move(slot); });
  third.reset();
  EXPECT_TRUE(quiet != nullptr && busy_again == nullptr);
  busy.reset();
  EXPECT_TRUE(busy_again != nullptr);
}

TEST(StreamSlots, ARejectionOfTheBusyLedgerEndsNoStreamOfAnother) {
  constexpr Claimant kBusy{1, 1}, kQuiet{2, 2};
  Slots slots(4);
  const Slots::Slot busy = slots.Take(kBusy, 4);
  const Slots::Slot quiet = slots.Take(kQuiet);
  EXPECT_EQ(slots.Take(kBusy), nullptr);
  EXPECT_TRUE(slots.IsWantedFrom(kBusy));
  EXPECT_FALSE(slots.IsWantedFrom(kQuiet));
}

class HandlerCapacityTest : public testing::Test {
 protected:
  HandlerCapacityTest() {
    ledgers_.set_audit_page(EmptyAuditPage);
    door_.context().reports = &desk_;
  }
  ~HandlerCapacityTest() override {
    Unblock();
    door_.StopJobs();
    std::filesystem::remove_all(folder_);
  }
  HttpResponse Get(std::string path) { return door_.Ask(HandlerDoor::Request("GET", std::move(path))); }
  int PostStatus(std::string path) {
    return door_.Ask(HandlerDoor::Request("POST", std::move(path), "{}")).status;
  }

  /// Jobs wait from now on.
  void Block(audit::JobTable& table) {
    std::promise<void> begun;
    std::future<void> has_begun = begun.get_future();
    auto wait = [started = std::move(begun), until = unblock_.get_future()](audit::JobRun&) mutable {
      started.set_value();
      until.wait();
      return audit::Documents();
    };
    ASSERT_TRUE(table.StartOrFind(audit::JobKind::kReport, "block", {}, std::move(wait)).ok());
    has_begun.wait();
  }
  void Unblock() { unblock_ = {}; }
  bool Start(uint64_t ledger, const std::string& id, size_t result_bytes = 0) {
    const auto work = [this, id, result_bytes](audit::JobRun&) {
      order_.push_back(id);
      return audit::Documents{{"text/plain", std::string(result_bytes, 'x')}};
    };
    return jobs().StartOrFind(audit::JobKind::kReport, id, {}, work, {.claimant = {ledger, ledger}}).ok();
  }
  void AwaitEnd(const std::string& id) {
    while (jobs().Find(audit::JobKind::kReport, id).value().state != audit::JobState::kDone)
      std::this_thread::yield();
  }
  bool IsKept(const std::string& id) { return jobs().Find(audit::JobKind::kReport, id).has_value(); }
  audit::JobTable& jobs() { return door_.context().jobs; }

  const std::string folder_ = absl::StrCat(testing::TempDir(), "/node_capacity_test.", getpid());
  SystemClock clock_;
  ServiceWithLedgers ledgers_;
  audit::ReportDesk desk_{ledgers_, clock_, folder_, nullptr};
  std::promise<void> unblock_;
  std::vector<std::string> order_;  // in which the jobs ran
  HandlerDoor door_{ledgers_, clock_};
};

TEST_F(HandlerCapacityTest, Exports) {
  std::vector<HttpResponse> unread;
  for (size_t i = 0; i < limits::kExportsMax; ++i)
    ASSERT_EQ(unread.emplace_back(Get(In("busy", "/export?format=hledger"))).status, 200)
        << unread.back().body;
  EXPECT_EQ(Get(In("busy", "/export?format=hledger")).status, 429);
  EXPECT_EQ(Get(In("quiet", "/export?format=hledger")).status, 200);
}

TEST_F(HandlerCapacityTest, QueuedJobs) {
  Block(jobs());
  for (size_t i = 0; i < limits::kJobsWaitingMax; ++i)
    ASSERT_EQ(PostStatus(In("busy", "/audit/reports")), 202);
  EXPECT_EQ(PostStatus(In("busy", "/audit/reports")), 429);
  for (const char* ledger : {"quiet", "second", "third"})
    EXPECT_EQ(PostStatus(In(ledger, "/audit/reports")), 202);
  EXPECT_EQ(PostStatus("/v1/audit/reports"), 202) << "the operator's";
}

TEST_F(HandlerCapacityTest, QueuedJobsWithLargeUploads) {
  Block(jobs());
  const auto start = [&](uint64_t ledger, const char* id) {
    const auto work = [](audit::JobRun&) { return audit::Documents(); };
    const audit::JobClaim claim{.claimant = {ledger, ledger}, .has_large_upload = true};
    return jobs().StartOrFind(audit::JobKind::kReconciliation, id, {}, work, claim).ok();
  };
  EXPECT_TRUE(start(1, "a") && start(1, "b"));
  EXPECT_FALSE(start(1, "c"));
  EXPECT_TRUE(start(2, "d"));
}

TEST_F(HandlerCapacityTest, LedgersTakeTurnsInTheQueueOfJobs) {
  Block(jobs());
  for (const char* id : {"busy-1", "busy-2", "busy-3", "busy-4"}) ASSERT_TRUE(Start(1, id));
  ASSERT_TRUE(Start(2, "quiet-1") && Start(2, "quiet-2") && Start(3, "third-1"));
  Unblock();
  AwaitEnd("busy-4");
  EXPECT_THAT(order_,
              testing::ElementsAre("busy-1", "quiet-1", "third-1", "busy-2", "quiet-2", "busy-3", "busy-4"));
}

TEST_F(HandlerCapacityTest, FinishedJobs) {
  ASSERT_TRUE(Start(2, "quiet"));
  for (size_t i = 0; i < 2 * limits::kJobsKept; ++i) {
    ASSERT_TRUE(Start(1, absl::StrCat("busy-", i)));
    AwaitEnd(absl::StrCat("busy-", i));
  }
  door_.StopJobs();
  EXPECT_TRUE(IsKept("quiet"));
  EXPECT_FALSE(IsKept("busy-0"));
  EXPECT_EQ(jobs().List(audit::JobKind::kReport).size(), limits::kJobsKept);
}

TEST_F(HandlerCapacityTest, ResultsOfFinishedJobs) {
  ASSERT_TRUE(Start(2, "quiet", 100));
  for (const char* id : {"busy-0", "busy-1", "busy-2", "busy-3"})
    ASSERT_TRUE(Start(1, id, limits::kJobBytesKept / 4));
  AwaitEnd("busy-3");
  door_.StopJobs();
  EXPECT_TRUE(IsKept("quiet") && IsKept("busy-1"));
  EXPECT_FALSE(IsKept("busy-0"));
}

TEST_F(HandlerCapacityTest, AuditReports) {
  audit::AuditReport report;
  report.made_at_us = 1;
  const absl::StatusOr<audit::StoredReport> quiet = desk_.ReportsOf("quiet").Add(report);
  ASSERT_TRUE(quiet.ok());
  for (size_t i = 0; i <= limits::kReportsKept; ++i) {
    ++report.made_at_us;
    ASSERT_TRUE(desk_.ReportsOf("busy").Add(report).ok());
  }
  EXPECT_LE(desk_.ReportsOf("busy").List().size(), limits::kReportsKept);
  EXPECT_EQ(Get(In("quiet", "/audit/reports/" + quiet->id)).status, 200);
}

}  // namespace
}  // namespace paxledger
