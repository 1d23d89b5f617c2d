// HTTP as programs and proxies write it (RFC 9110, 9112): bytes that are sent, and what the API server says to them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "api/http/wire/limits.h"
#include "tests/integration/api_server_fixture.h"
#include "tests/integration/http_test_client.h"

namespace paxledger {
namespace {

namespace asio = boost::asio;

constexpr char kPay[] = R"({"id":"pay-1","debit_account":"a","credit_account":"b","amount":"5"})";

enum class After : uint8_t { kGoesOn, kEnds };

struct Form {
  const char* name;
  std::string sent;
  std::vector<int> statuses;
  After after = After::kGoesOn;
  std::string header = {};  // of the last answer, in lower case: "name: value"
};

/// "$" stands for what every request has, "#" for a payment with its length.
std::string Request(std::string_view text) {
  const std::string payment =
      absl::StrCat("Content-Type: application/json\r\nContent-Length: ", sizeof(kPay) - 1, "\r\n\r\n", kPay);
  return absl::StrReplaceAll(ToAbsl(text),
                             {{"$", "Host: h\r\nAuthorization: Bearer all\r\n"}, {"#", payment}});
}

const std::string kAccount = "/v1/ledgers/main/accounts/alice HTTP/1.1\r\n";
const std::string kPayment = "POST /v1/ledgers/main/transfers HTTP/1.1\r\n$";
const std::string kSums = "GET /v1/ledgers/main/trial-balance?at=2025-01-01T00:00:00";
const std::vector<Form> kForms = {
    {"AbsoluteTarget", "GET https://h:7101" + kAccount + "$\r\n", {200}},
    {"EmptyLineBetween", "GET " + kAccount + "$\r\n\r\nGET " + kAccount + "$\r\n", {200, 200}},
    {"TypedByHand", "GET /livez HTTP/1.1\nHost: h\n\n", {200}},
    {"EscapedPath", "GET /v1/%6Cedgers/m%61in/accounts/%61lice HTTP/1.1\r\n$\r\n", {200}},
    {"EscapedSlashIsNone", "GET /v1/ledgers%2Fmain/accounts/alice HTTP/1.1\r\n$\r\n", {404}},
    {"OffsetUnescaped", kSums + "+00:00 HTTP/1.1\r\n$\r\n", {200}},
    {"OffsetEscaped", kSums + "%2B00:00 HTTP/1.1\r\n$\r\n", {200}},
    {"Head", "HEAD " + kAccount + "$Connection: close\r\n\r\n", {200}, After::kEnds},
    {"Options",
     "OPTIONS " + kAccount + "Host: h\r\n\r\n",
     {200},
     After::kGoesOn,
     "allow: GET, HEAD, PATCH, OPTIONS"},
    {"OptionsOfTheServer",
     "OPTIONS * HTTP/1.1\r\nHost: h\r\n\r\n",
     {200},
     After::kGoesOn,
     "content-length: 0"},
    {"OptionsOfNothing", "OPTIONS /v2 HTTP/1.1\r\nHost: h\r\n\r\n", {404}},
    {"MethodInLowerCase", "get " + kAccount + "$\r\n", {405}, After::kGoesOn, "allow: GET, HEAD, PATCH"},
    {"HostTwice", "GET /livez HTTP/1.1\r\nHost: h\r\nHost: h\r\n\r\n", {400}},
    {"CloseInAList",
     "GET /livez HTTP/1.1\r\nHost: h\r\nConnection: close, keep-alive\r\n\r\n",
     {200},
     After::kEnds},
    {"TransferCodings", kPayment + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", {400}, After::kEnds},
    {"ChunksOfOld",
     "POST /v1/ledgers?dry_run=true HTTP/1.0\r\n$Content-Type: application/json\r\nConnection: "
     "keep-alive\r\n"
     "Transfer-Encoding: chunked\r\n\r\n10\r\n{\"id\":\"case-te\"}\r\n0\r\n\r\nGET /livez "
     "HTTP/1.1\r\nHost: h\r\n\r\n",
     {200},
     After::kEnds},
    {"TooMuchAroundChunks",
     kPayment + "Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n1;" +
         std::string(limits::kHeaderBytesMax, 'x'),
     {431},
     After::kEnds},
    // Who asks whether to send a body is told at once, and nothing was sent.
    {"ExpectWithAWrongKey",
     "POST /v1/ledgers/main/transfers HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer no\r\nContent-Length: "
     "9\r\n"
     "Content-Type: application/json\r\nExpect: 100-continue\r\n\r\n",
     {401},
     After::kEnds},
    {"ExpectWithTheBody", kPayment + "Expect: 100-Continue\r\n#", {201}},
    {"ExpectSomethingElse", kPayment + "Expect: 200-ok\r\n#", {417}},
    {"ExpectOfOld",
     "POST /v1/ledgers/main/transfers HTTP/1.0\r\n$Expect: 100-continue\r\n#",
     {201},
     After::kEnds},
    {"CompressedBody",
     kPayment + "Content-Encoding: gzip\r\n#",
     {415},
     After::kGoesOn,
     "accept-encoding: identity"},
    {"BodyAsItIs", kPayment + "Content-Encoding: Identity\r\n#", {201}},
    {"OtherMediaType",
     kPayment + "Content-Length: 1\r\nContent-Type: text/xml\r\n\r\n<",
     {415},
     After::kGoesOn,
     "accept: application/json"},
    {"AnswerMustBeCompressed", kPayment + "Accept-Encoding: gzip, identity;q=0\r\n#", {406}},
    {"NothingButGzip", kPayment + "Accept-Encoding: gzip, *; q=0.0\r\n#", {406}},
    {"RatherGzip", kPayment + "Accept-Encoding: gzip;q=1.0, identity; q=0.5, *;q=0\r\n#", {201}},
};

class HttpFormsTest : public ApiServerTest {};

TEST_F(HttpFormsTest, AreAnsweredAsTheStandardHasIt) {
  for (const Form& form : kForms) {
    SCOPED_TRACE(form.name);
    HttpClient client(server_->port());
    const bool is_head = form.sent.starts_with("HEAD");
    client.Send(Request(form.sent));
    HttpAnswer answer;
    for (const int status : form.statuses) {
      answer = is_head ? client.ReadHead() : client.Read();
      EXPECT_EQ(answer.status, status) << answer.body;
    }
    if (!form.header.empty()) {
      const std::string name = form.header.substr(0, form.header.find(':'));
      EXPECT_EQ(name + ": " + answer.headers[name], form.header);
    }
    if (form.after == After::kEnds) {
      EXPECT_TRUE(client.AtEnd());
    } else {
      EXPECT_EQ(client.Call("GET", "/livez").status, 200) << "the connection goes on";
    }
  }
}

TEST_F(HttpFormsTest, AnEmptyLineBehindARequestBeginsNoOther) {
  HttpClient client(server_->port());
  client.Send("GET /livez HTTP/1.1\r\nHost: h\r\n\r\n\r\n");
  EXPECT_EQ(client.Read().status, 200);
  std::this_thread::sleep_for(std::chrono::milliseconds(800));  // twice what a header may take
  EXPECT_EQ(client.Call("GET", "/livez").status, 200) << "and no answer to a request that never was";
}

TEST_F(HttpFormsTest, ARefusalIsReadByWhoSendsAllOfItsBodyFirst) {
  HttpClient client(server_->port());
  const size_t bytes = 48 << 20;
  EXPECT_TRUE(client.Send(absl::StrCat(
      "POST /v1/ledgers/main/transfers HTTP/1.1\r\nHost: h\r\nContent-Length: ", bytes, "\r\n\r\n")));
  const std::string piece(1 << 20, ' ');
  for (size_t sent = 0; sent < bytes; sent += piece.size()) ASSERT_TRUE(client.Send(piece)) << sent;
  ExpectProblem(client.Read(), 413, "body_too_large");
}

TEST_F(HttpFormsTest, WhoSpeaksWithoutTlsIsToldSo) {
  asio::io_context io;
  asio::ip::tcp::socket plain(io);
  plain.connect(asio::ip::tcp::endpoint(asio::ip::make_address("127.0.0.1"), server_->port()));
  const std::string request = Request("POST /v1/ledgers/main/transfers HTTP/1.1\r\n$#");
  asio::write(plain, asio::buffer(request));
  std::string answer;
  boost::system::error_code error;
  asio::read(plain, asio::dynamic_buffer(answer), error);
  EXPECT_EQ(error, asio::error::eof);
  EXPECT_THAT(answer, testing::StartsWith("HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain"));
  EXPECT_THAT(answer, testing::EndsWith("https:// for its http://\n"));
  EXPECT_EQ(service_.executed(), 0u);
}

TEST_F(HttpFormsTest, WhoWaitsForEventsKeepsNobodyFromPaying) {
  ApiServerOptions options = Options();
  options.event_streams_max = 1;
  options.requests_in_flight_max = 1;
  StartWith(options);
  HttpClient waiting(server_->port());
  waiting.Send(HttpClient::Request("GET", "/v1/ledgers/main/events?wait=30"));
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  HttpClient client(server_->port());
  EXPECT_EQ(client.Call("POST", "/v1/ledgers/main/transfers", kPay).status, 201);
  ExpectProblem(client.Call("GET", "/v1/ledgers/main/events?wait=30"), 429, "overloaded");
  service_.Commit(1);
  EXPECT_EQ(waiting.Read().status, 200);
}

TEST_F(HttpFormsTest, WhatIsAnnouncedAndNeverSentKeepsNobodyFromPaying) {
  ApiServerOptions options = Options();
  options.body_bytes_in_flight_max = limits::kBodyBytesMax;
  options.body_deadline = absl::Seconds(20);
  StartWith(options);
  std::vector<std::unique_ptr<HttpClient>> silent;
  for (int i = 0; i < 3; ++i) {
    silent.push_back(std::make_unique<HttpClient>(server_->port()));
    silent.back()->Send(absl::StrCat(
        "POST /v1/ledgers/main/transfers/batch HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer all\r\n"
        "Content-Type: application/json\r\nContent-Length: ",
        limits::kBodyBytesMax, "\r\n\r\n{"));
  }
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  HttpClient client(server_->port());
  EXPECT_EQ(client.Call("POST", "/v1/ledgers/main/transfers", kPay).status, 201);
  const std::string large = std::string(200 << 10, ' ') + kPay;
  EXPECT_EQ(client.Call("POST", "/v1/ledgers/main/transfers", large).status, 201);
}

}  // namespace
}  // namespace paxledger
