#include "base/https/response_parser.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace paxledger {
namespace {

using Closure = ResponseParser::Closure;
using testing::HasSubstr;

/// Passes `bytes` in pieces of `step`, and returns what the parser left unused.
std::string PutInSteps(ResponseParser& parser, std::string_view bytes, size_t step) {
  std::string unused;
  for (size_t at = 0; at < bytes.size(); at += step) {
    unused += bytes.substr(at, step);
    unused.erase(0, parser.Put(unused));
  }
  return unused;
}

std::string HeaderOfSize(size_t size) {
  const std::string start = "HTTP/1.1 204 No Content\r\nPadding: ";
  return start + std::string(size - start.size() - 4, 'x') + "\r\n\r\n";
}

TEST(ResponseParser, ReadsTheFinalResponseWhereverItsBytesAreCut) {
  const std::string bytes =
      "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 102\r\nLocation: /interim\r\n\r\n"
      "HTTP/1.1 201\r\nTransfer-Encoding: chunked\r\n\r\n"
      "2;a=b\r\n{}\r\n0\r\nIdempotent-Replayed: true\r\n\r\nnext";
  for (size_t step = 1; step <= bytes.size(); ++step) {
    ResponseParser parser;
    EXPECT_EQ(PutInSteps(parser, bytes, step), "next") << step;
    ASSERT_TRUE(parser.is_done()) << step << parser.error();
    const ClientResponse response = parser.Release();
    EXPECT_EQ(response.status, 201);
    EXPECT_EQ(response.body, "{}");
    EXPECT_EQ(response.location, "");
    EXPECT_FALSE(response.replayed) << "a trailer is not a header";
    EXPECT_TRUE(response.keep_alive);
  }
}

TEST(ResponseParser, ExpectsNoBodyAfter204Or304) {
  for (const std::string status : {"204", "304"}) {
    ResponseParser parser;
    EXPECT_EQ(PutInSteps(parser, "HTTP/1.1 " + status + " X\r\nContent-Length: 9\r\n\r\n", 100), "");
    EXPECT_TRUE(parser.is_done());
  }
}

TEST(ResponseParser, LimitsTheHeaderWhereverItsBytesAreCut) {
  for (const size_t step : {size_t{1000}, size_t{1} << 20}) {
    ResponseParser at_limit;
    PutInSteps(at_limit, HeaderOfSize(ResponseParser::kHeaderBytesMax), step);
    EXPECT_TRUE(at_limit.is_done()) << at_limit.error();
    ResponseParser above_limit;
    PutInSteps(above_limit, HeaderOfSize(ResponseParser::kHeaderBytesMax + 1), step);
    EXPECT_THAT(above_limit.error(), HasSubstr("larger than 64 KiB"));
  }
}

TEST(ResponseParser, RejectsEndlessAndForeignInput) {
  std::string interim;
  while (interim.size() <= ResponseParser::kHeaderBytesMax) interim += "HTTP/1.1 102 Processing\r\n\r\n";
  const std::string chunked = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
  for (const std::string& bytes :
       {interim, chunked + "1;" + std::string(100'000, 'x'), chunked + "0\r\nA: " + std::string(100'000, 'x'),
        "HTTP/1.1 200 OK\r\n\r\n" + std::string(ResponseParser::kBodyBytesMax + 1, 'x'),
        std::string("HTTP/1.1 101 Switching Protocols\r\n\r\n"), std::string("SSH-2.0"),
        std::string("HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n")}) {
    ResponseParser parser;
    PutInSteps(parser, bytes, 32 << 10);
    EXPECT_NE(parser.error(), "") << bytes.substr(0, 60);
    EXPECT_FALSE(parser.IsCompleteAt(Closure::kCloseNotify));
  }
}

TEST(ResponseParser, TellsTheEndOfABodyFromItsTruncation) {
  struct Case {
    std::string bytes;
    bool with_close_notify;
    bool without;
  };
  const std::string ok = "HTTP/1.1 200 OK\r\n";
  for (const Case& one : {
           Case{ok + "Content-Type: text/csv\r\n\r\na,b\n", true, false},
           Case{ok + "Content-Type: application/json; charset=utf-8\r\n\r\n{\"a\":{}}", true, true},
           Case{ok + "Content-Type: application/json\r\n\r\n{\"a\":{}", false, false},
           Case{"HTTP/1.0 403 Forbidden\r\n\r\n<html>", true, true},
           Case{"HTTP/1.1 422 X\r\nContent-Type: application/problem+json\r\n\r\n{\"co", false, false},
           Case{ok + "Content-Length: 18446744073709551615\r\n\r\na,b\n", false, false},
           Case{ok + "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n", false, false},
           Case{ok, false, false},
           Case{"HTTP/1.1 100 Continue\r\n\r\n", false, false},
       }) {
    ResponseParser parser;
    PutInSteps(parser, one.bytes, 7);
    EXPECT_EQ(parser.IsCompleteAt(Closure::kCloseNotify), one.with_close_notify) << one.bytes;
    EXPECT_EQ(parser.IsCompleteAt(Closure::kAbrupt), one.without) << one.bytes;
    if (one.with_close_notify) EXPECT_FALSE(parser.Release().keep_alive);
  }
}

}  // namespace
}  // namespace paxledger
