// The exact bytes of response heads and chunks.
#include "api/http/server/response_writer.h"

#include <gtest/gtest.h>

#include <string>

namespace paxledger {
namespace {

TEST(ResponseWriter, KeepsTheOrderOfRepeatedHeaders) {
  HttpResponse response;
  response.status = 201;
  response.body = "{}";
  response.AddHeader("Vary", "Accept");
  response.AddHeader("Request-Id", "r");
  response.AddHeader("Vary", "Origin");
  std::string out;
  AppendResponseHead(response, {.date = "today"}, &out);
  EXPECT_EQ(out,
            "HTTP/1.1 201 Created\r\nDate: today\r\nContent-Type: application/json\r\nContent-Length: 2\r\n"
            "Cache-Control: no-store\r\nVary: Accept\r\nRequest-Id: r\r\nVary: Origin\r\nConnection: "
            "close\r\n\r\n");
}

TEST(ResponseWriter, AnnouncesKeepAliveOnlyToHttp10) {
  HttpResponse response;
  response.content_type = "";
  response.AddHeader("Cache-Control", "public");
  const std::string head = "HTTP/1.1 200 OK\r\nDate: today\r\nContent-Length: 0\r\nCache-Control: public\r\n";
  for (const bool is_http_1_1 : {false, true}) {
    std::string out;
    AppendResponseHead(response, {.date = "today", .is_http_1_1 = is_http_1_1, .keep_alive = true}, &out);
    EXPECT_EQ(out, head + (is_http_1_1 ? "\r\n" : "Connection: keep-alive\r\n\r\n"));
  }
}

TEST(ResponseWriter, WritesChunksAndContinue) {
  std::string out;
  AppendBodyChunk("abcdefghijklmnopqrstuvwxyz", &out);
  AppendLastBodyChunk(&out);
  EXPECT_EQ(out, "1a\r\nabcdefghijklmnopqrstuvwxyz\r\n0\r\n\r\n");
  EXPECT_EQ(ContinueResponse(), "HTTP/1.1 100 Continue\r\n\r\n");
}

}  // namespace
}  // namespace paxledger
