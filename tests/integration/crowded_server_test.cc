#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include <vector>

#include "tests/integration/api_server_fixture.h"

namespace paxledger {
namespace {

using boost::asio::ip::tcp;

class CrowdedServerTest : public ApiServerTest {
 protected:
  tcp::endpoint Door() const { return {boost::asio::ip::make_address("127.0.0.1"), server_->port()}; }

  /// Waits for the end of a connection on which nothing was sent. False: it was left open.
  static bool Ends(tcp::socket& socket) {
    const timeval patience{.tv_sec = 5, .tv_usec = 0};
    ::setsockopt(socket.native_handle(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
    char byte = 0;
    const ssize_t got = ::recv(socket.native_handle(), &byte, 1, 0);
    return got == 0 || (got < 0 && errno == ECONNRESET);
  }
};

TEST_F(CrowdedServerTest, LeavesNobodyWaitingWhereNoDescriptorIsFree) {
  boost::asio::io_context io;
  tcp::socket late(io);
  late.open(tcp::v4());
  const int lowest_free = ::dup(STDIN_FILENO);
  ::close(lowest_free);
  rlimit usual{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit none{.rlim_cur = static_cast<rlim_t>(lowest_free), .rlim_max = usual.rlim_max};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &none), 0);
  late.connect(Door());
  EXPECT_TRUE(Ends(late));
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &usual), 0);
  EXPECT_EQ(HttpClient(server_->port()).Call("GET", "/livez").status, 200);
}

TEST_F(CrowdedServerTest, TellsSomeThatThereIsNoRoomAndClosesForTheRest) {
  ApiServerOptions options = Options();
  options.connections_max = 1;
  options.refusals_max = 2;
  StartWith(options);
  HttpClient in(server_->port());
  EXPECT_EQ(in.Call("GET", "/livez").status, 200);
  HttpClient told(server_->port());
  HttpClient silent(server_->port());
  EXPECT_ANY_THROW(HttpClient(server_->port()));
  ExpectProblem(told.Call("POST", "/v1/ledgers/main/transfers", "{}"), 503, "overloaded");
  EXPECT_TRUE(told.AtEnd());
  EXPECT_TRUE(silent.AtEnd()) << "who says nothing is left after a moment";
  EXPECT_EQ(in.Call("GET", "/livez").status, 200);
  EXPECT_EQ(metrics_.counter("paxledger_http_connections_refused_total").value(), 3U);
}

TEST_F(CrowdedServerTest, AsksForNoPassPhrase) {
  ApiServerOptions options = Options();
  options.key_path = directory_ + "/encrypted.key";
  const std::string command = absl::StrCat("openssl pkey -in ", files_.key,
                                           " -aes256 -passout pass:secret -out ", options.key_path, " 2>&1");
  ASSERT_EQ(std::system(command.c_str()), 0);
  ApiServer server(options, service_, clock_, metrics_);
  EXPECT_EQ(server.Listen().code(), absl::StatusCode::kInvalidArgument);
}

}  // namespace
}  // namespace paxledger
