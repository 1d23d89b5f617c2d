// Session tickets of the API server, with handshakes in memory and a clock that the test moves.
#include "api/http/server/server_tls.h"

#include <gtest/gtest.h>
#include <openssl/ssl.h>
#include <unistd.h>

#include <filesystem>
#include <memory>
#include <string>

#include "absl/strings/str_cat.h"
#include "tests/integration/test_certificates.h"

namespace paxledger {
namespace {

class SessionTickets : public testing::TestWithParam<int>, public Clock {
 protected:
  using Context = std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)>;
  using Endpoint = std::unique_ptr<SSL, decltype(&SSL_free)>;
  using Session = std::shared_ptr<SSL_SESSION>;
  struct Connection {
    Endpoint client;
    Endpoint server;
  };

  void SetUp() override {
    std::filesystem::create_directories(folder_);
    Renew();
    tls_.Configure(server_.get());
    SSL_CTX_set_max_proto_version(client_.get(), GetParam());
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  int64_t WallMicros() override { return now_us_; }
  int64_t MonotonicMicros() override { return now_us_; }
  void Pass(absl::Duration time) { now_us_ += absl::ToInt64Microseconds(time); }

  void Renew() {
    const TestCertificates::Files files = TestCertificates(folder_).Issue("node");
    ASSERT_TRUE(tls_.LoadCertificate({.certificate = files.certificate, .key = files.key}).ok());
  }

  /// The server has answered the client's hello.
  Connection Begin(const Session& session = nullptr) {
    Connection connection{{SSL_new(client_.get()), SSL_free}, {SSL_new(server_.get()), SSL_free}};
    BIO* client_end = nullptr;
    BIO* server_end = nullptr;
    BIO_new_bio_pair(&client_end, 0, &server_end, 0);
    SSL_set_bio(connection.client.get(), client_end, client_end);
    SSL_set_bio(connection.server.get(), server_end, server_end);
    SSL_set_session(connection.client.get(), session.get());
    SSL_connect(connection.client.get());
    SSL_accept(connection.server.get());
    return connection;
  }
  /// Returns the session with the newest ticket.
  static Session Complete(const Connection& connection) {
    SSL_connect(connection.client.get());
    EXPECT_EQ(SSL_accept(connection.server.get()), 1);
    char byte = 0;
    SSL_read(connection.client.get(), &byte, 1);  // takes the tickets
    SSL_shutdown(connection.client.get());        // otherwise the session is not resumable
    return {SSL_get1_session(connection.client.get()), SSL_SESSION_free};
  }
  bool Resumes(const Session& session) {
    // A client uses a session of TLS 1.3 only once.
    const Connection connection = Begin({SSL_SESSION_dup(session.get()), SSL_SESSION_free});
    Complete(connection);
    return SSL_session_reused(connection.server.get()) == 1;
  }

 private:
  const std::string folder_ = absl::StrCat(testing::TempDir(), "server_tls_test.", ::getpid());
  int64_t now_us_ = 0;
  ServerTls tls_{*this};
  Context server_{SSL_CTX_new(TLS_server_method()), SSL_CTX_free};
  Context client_{SSL_CTX_new(TLS_client_method()), SSL_CTX_free};
};

TEST_P(SessionTickets, AKeySealsForOnePeriodAndOpensForTwo) {
  const Session first = Complete(Begin());
  EXPECT_TRUE(Resumes(first));
  Pass(ServerTls::kTicketKeyPeriod);
  const Session second = Complete(Begin());
  EXPECT_TRUE(Resumes(first));
  Pass(ServerTls::kTicketKeyPeriod);
  EXPECT_FALSE(Resumes(first));
  EXPECT_TRUE(Resumes(second));
}

TEST_P(SessionTickets, NoSessionOfAnEarlierCertificateIsResumed) {
  const Session before = Complete(Begin());
  const Connection under_way = Begin();
  Renew();
  const Session during = Complete(under_way);
  EXPECT_FALSE(Resumes(before));
  EXPECT_FALSE(Resumes(during));
  EXPECT_TRUE(Resumes(Complete(Begin())));
}

INSTANTIATE_TEST_SUITE_P(Versions, SessionTickets, testing::Values(TLS1_2_VERSION, TLS1_3_VERSION));

}  // namespace
}  // namespace paxledger
