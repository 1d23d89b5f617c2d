// Clients that read slowly, not at all, or through a proxy: of exports and events, over real sockets.
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/jobs/limits.h"
#include "tests/integration/api_server_fixture.h"
#include "tests/integration/http_test_client.h"

namespace paxledger {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;
using testing::EndsWith;
using testing::HasSubstr;

constexpr char kExport[] = "/v1/ledgers/main/export?format=hledger";
constexpr char kLastLine[] = "; end of the export\n";
/// Smaller than a chunk, so that the server sees each read. A buffer that the kernel has grown hides many.
constexpr int kSmallReceiveBuffer = 64 << 10;

/// One account whose statement has as many pages as told, of which one may be unreadable.
class LongBooks : public FakeService {
 public:
  std::atomic<size_t> pages{1};
  std::atomic<size_t> broken_page{SIZE_MAX};

  void ListAccounts(std::string ledger, std::string, std::string after, size_t, ReadMode, Deadline,
                    absl::AnyInvocable<void(absl::StatusOr<AccountPage>)> done) override {
    AccountPage page;
    Account account;
    account.spec.asset = "USD/2";
    if (after.empty()) page.accounts.push_back({LedgerKey{ledger, "alice"}, account});
    done(std::move(page));
  }
  void ReadStatement(StatementRequest request, ReadMode, LogTime, Deadline,
                     absl::AnyInvocable<void(absl::StatusOr<StatementPage>)> done) override {
    const auto last = request.after.has_value() ? static_cast<size_t>(request.after->committed_at.value) : 0;
    const size_t number = last / request.limit;
    if (number == broken_page) return done(absl::UnavailableError("no majority answers"));
    StatementPage page;
    page.closed_until = LogTime{1'767'225'600'000'000};
    for (size_t i = last + 1; i <= last + request.limit; ++i) {
      StatementLine line;
      line.transfer_id = absl::StrCat("t", i);
      line.line.key = {LogTime{static_cast<int64_t>(i)}, line.transfer_id, 0};
      line.line.side = Side::kDebit;
      line.line.amount = 5;
      line.line.debits_after = Amount{5} * i;
      line.counterpart = "bob";
      line.reference = std::string(200, 'r');
      page.lines.push_back(std::move(line));
    }
    page.has_more = number + 1 < pages;
    done(std::move(page));
  }
};

/// The machine's clock, which a test can move forward.
class SkippingClock : public Clock {
 public:
  int64_t WallMicros() override { return machine_.WallMicros(); }
  int64_t MonotonicMicros() override { return machine_.MonotonicMicros() + skipped_us_; }
  void Skip(absl::Duration time) { skipped_us_ += absl::ToInt64Microseconds(time); }

 private:
  SystemClock machine_;
  std::atomic<int64_t> skipped_us_{0};
};

class SlowReadersTest : public ApiServerTest {
 protected:
  void StartWithBooks(ApiServerOptions options) {
    server_ = std::make_unique<ApiServer>(std::move(options), books_, skipping_clock_, metrics_);
    ASSERT_TRUE(server_->Listen().ok());
    server_->Start();
  }
  std::unique_ptr<HttpClient> BeginExport(int receive_buffer = 0) {
    auto client = std::make_unique<HttpClient>(server_->port(), receive_buffer);
    client->Send(HttpClient::Request("GET", kExport));
    return client;
  }
  /// The pause lets the server's timer see the new time. No result depends on its length.
  void PassAThirdOfTheWriteDeadline() {
    skipping_clock_.Skip(ApiServerOptions().write_deadline / 3);
    std::this_thread::sleep_for(std::chrono::milliseconds(60));
  }
  /// All chunks; empty: it broke off.
  static std::string ReadChunks(HttpClient& client) {
    std::string whole;
    for (std::string chunk = client.ReadChunk(); !chunk.empty(); chunk = client.ReadChunk()) whole += chunk;
    return whole;
  }

  LongBooks books_;
  SkippingClock skipping_clock_;
};

TEST_F(SlowReadersTest, ThoseWhoStopReadingAnExportStopNobodyElse) {
  books_.pages = 200;
  ApiServerOptions options = Options();
  options.write_deadline = absl::Hours(1);  // so that no stopped reader is cut off
  StartWithBooks(options);
  std::vector<std::unique_ptr<HttpClient>> stopped;
  for (size_t i = 0; i < limits::kExportsMax; ++i) {
    stopped.push_back(BeginExport());
    ASSERT_EQ(stopped.back()->Read().status, 200);
  }
  HttpAnswer answer;
  std::unique_ptr<HttpClient> next;
  const auto until = std::chrono::steady_clock::now() + std::chrono::minutes(2);
  do {
    next = BeginExport();
    answer = next->Read();
    if (answer.status == 429) {
      EXPECT_EQ(answer.headers["retry-after"], "1");
      std::this_thread::sleep_for(std::chrono::milliseconds(200));
    }
  } while (answer.status == 429 && std::chrono::steady_clock::now() < until);
  ASSERT_EQ(answer.status, 200);
  EXPECT_THAT(ReadChunks(*next), EndsWith(kLastLine));
  // Who reads on gets the rest.
  EXPECT_THAT(ReadChunks(*stopped.front()), EndsWith(kLastLine));
}

TEST_F(SlowReadersTest, ASlowReaderGetsTheWholeExport) {
  books_.pages = 60;
  StartWithBooks(Options());
  const std::unique_ptr<HttpClient> client = BeginExport(kSmallReceiveBuffer);
  ASSERT_EQ(client->Read().status, 200);
  std::string whole;
  for (std::string chunk = client->ReadChunk(); !chunk.empty(); chunk = client->ReadChunk()) {
    whole += chunk;
    PassAThirdOfTheWriteDeadline();
  }
  EXPECT_TRUE(whole.ends_with(kLastLine)) << whole.size() << " bytes";
}

TEST_F(SlowReadersTest, AReaderThatStopsIsCutOff) {
  books_.pages = 60;
  StartWithBooks(Options());
  const std::unique_ptr<HttpClient> client = BeginExport(kSmallReceiveBuffer);
  ASSERT_EQ(client->Read().status, 200);
  // Not the gauge of connections: it is sampled, and may not count this one yet.
  const Counter& deadlines_passed = metrics_.counter("paxledger_http_deadlines_passed_total");
  for (int i = 0; i < 1000 && deadlines_passed.value() == 0; ++i) PassAThirdOfTheWriteDeadline();
  EXPECT_EQ(deadlines_passed.value(), 1);
  const std::string whole = ReadChunks(*client);
  EXPECT_FALSE(whole.ends_with(kLastLine)) << whole.size() << " bytes";
}

TEST_F(SlowReadersTest, ClientsOfHttp10KnowAWholeExport) {
  const std::string request = absl::StrCat("GET ", kExport, " HTTP/1.0\r\nAuthorization: Bearer all\r\n\r\n");
  StartWithBooks(Options());
  {
    HttpClient client(server_->port());
    client.Send(request);
    HttpAnswer small = client.Read();
    EXPECT_EQ(small.headers["content-length"], absl::StrCat(small.body.size()));
    EXPECT_THAT(small.body, EndsWith(kLastLine));
  }
  books_.broken_page = 0;
  {
    HttpClient client(server_->port());
    client.Send(request);
    ExpectProblem(client.Read(), 503, "unavailable");
  }
  books_.pages = 100;
  for (const size_t broken : {size_t{50}, SIZE_MAX}) {
    books_.broken_page = broken;
    HttpClient client(server_->port());
    client.Send(request);
    std::string whole;
    const boost::system::error_code end = client.ReadToEnd(&whole);
    EXPECT_GT(whole.size(), 2u << 20);
    EXPECT_EQ(whole.ends_with(kLastLine), broken == SIZE_MAX);
    EXPECT_EQ(end == asio::error::eof, broken == SIZE_MAX) << end.message();
  }
}

/// nginx with its defaults, before the API server.
class BehindNginxTest : public SlowReadersTest {
 protected:
  void SetUp() override {
    for (const char* path : {"/usr/sbin/nginx", "/usr/local/sbin/nginx", "/usr/bin/nginx"}) {
      if (std::filesystem::exists(path)) nginx_ = path;
    }
    if (nginx_.empty()) GTEST_SKIP() << "nginx is not installed";
    SlowReadersTest::SetUp();
    StartWithBooks(Options());
    StartNginx();
  }
  void TearDown() override {
    if (process_ > 0) {
      kill(process_, SIGTERM);
      waitpid(process_, nullptr, 0);
    }
    if (!nginx_.empty()) SlowReadersTest::TearDown();
  }

  /// Sends a request and reads until `until` has come, or to the end.
  std::string Ask(std::string_view target, std::string_view accept, std::string_view until) {
    asio::io_context io;
    tcp::socket socket(io);
    socket.connect(tcp::endpoint(asio::ip::make_address("127.0.0.1"), port_));
    const timeval patience{10, 0};
    setsockopt(socket.native_handle(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
    const std::string request = absl::StrCat(
        "GET ", ToAbsl(target), " HTTP/1.1\r\nHost: h\r\nConnection: close\r\nAccept: ", ToAbsl(accept),
        "\r\nAuthorization: Bearer all\r\n\r\n");
    asio::write(socket, asio::buffer(request));
    std::string answer;
    char buffer[65536];
    ssize_t n = 0;
    while ((until.empty() || answer.find(until) == std::string::npos) &&
           (n = recv(socket.native_handle(), buffer, sizeof(buffer), 0)) > 0)
      answer.append(buffer, static_cast<size_t>(n));
    return answer;
  }

 private:
  void StartNginx() {
    asio::io_context io;
    port_ = tcp::acceptor(io, tcp::endpoint(asio::ip::make_address("127.0.0.1"), 0)).local_endpoint().port();
    const std::string file = directory_ + "/nginx.conf";
    std::ofstream(file) << "daemon off; pid " << directory_ << "/nginx.pid; error_log " << directory_
                        << "/nginx.log; events {}\nhttp { access_log off; client_body_temp_path "
                        << directory_ << "/b; proxy_temp_path " << directory_ << "/p; fastcgi_temp_path "
                        << directory_ << "/f; uwsgi_temp_path " << directory_ << "/u; scgi_temp_path "
                        << directory_ << "/s;\nserver { listen 127.0.0.1:" << port_
                        << "; location / { proxy_pass https://127.0.0.1:" << server_->port() << "; } } }\n";
    std::string arguments[] = {nginx_, "-p", directory_, "-c", file};
    char* argv[] = {arguments[0].data(), arguments[1].data(), arguments[2].data(),
                    arguments[3].data(), arguments[4].data(), nullptr};
    ASSERT_EQ(posix_spawn(&process_, nginx_.c_str(), nullptr, nullptr, argv, environ), 0);
    for (int i = 0; i < 100; ++i) {
      tcp::socket socket(io);
      boost::system::error_code error;
      socket.connect(tcp::endpoint(asio::ip::make_address("127.0.0.1"), port_), error);
      if (!error) return;
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    FAIL() << "nginx does not listen";
  }

  std::string nginx_;
  pid_t process_ = 0;
  uint16_t port_ = 0;
};

TEST_F(BehindNginxTest, EventsComeAtOnce) {
  EXPECT_THAT(Ask("/v1/ledgers/main/events?start=newest", "text/event-stream", "\n\n"),
              HasSubstr("retry: 1000"));
  books_.Commit(1);
  EXPECT_THAT(Ask("/v1/ledgers/main/events", "text/event-stream", "\"e1\""), HasSubstr("\"e1\""));
}

TEST_F(BehindNginxTest, AnExportThatBreaksOffIsNoWholeOne) {
  constexpr std::string_view kLastChunk = "\r\n0\r\n\r\n";
  books_.pages = 100;
  EXPECT_THAT(Ask(kExport, "*/*", ""), EndsWith(absl::StrCat(kLastLine, ToAbsl(kLastChunk))));
  books_.broken_page = 50;
  const std::string part = Ask(kExport, "*/*", "");
  EXPECT_GT(part.size(), 1u << 20);
  EXPECT_THAT(part, HasSubstr("Transfer-Encoding: chunked"));
  EXPECT_FALSE(part.ends_with(kLastChunk));
}

}  // namespace
}  // namespace paxledger
