// What bytes are which request (RFC 9112), wherever they are cut.
#include "api/http/server/request_parser.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/common/query.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

/// "METHOD target body +" of each request, "+" where the connection goes on; then what ends it. `cut`: where the bytes come in two pieces.
std::string Read(std::string_view bytes, size_t cut) {
  std::string seen;
  RequestParser parser;
  std::string in;
  for (const std::string_view piece : {bytes.substr(0, cut), bytes.substr(cut)}) {
    in.append(piece);
    while (!in.empty()) {
      const size_t taken = parser.Put(in);
      in.erase(0, taken);
      if (parser.is_refused()) return seen + "refused";
      if (parser.is_done()) {
        const HttpRequest& request = parser.request();
        absl::StrAppend(&seen, request.method, " ", request.target, " ", request.body,
                        parser.keep_alive() ? "+" : "", "\n");
        if (!parser.keep_alive()) return seen;
        parser = RequestParser();
      } else if (taken == 0) {
        break;
      }
    }
  }
  return parser.has_begun() || !in.empty() ? seen + "more" : seen;
}

struct Form {
  const char* name;
  std::string bytes;
  std::string read;
};

std::string Head(std::string_view fields) {
  return absl::StrCat("POST /p HTTP/1.1\r\nHost: h\r\n", ToAbsl(fields), "\r\n");
}
std::string Old(std::string_view fields) {
  return absl::StrCat("POST /p HTTP/1.0\r\n", ToAbsl(fields), "\r\n");
}

const std::vector<Form> kForms = {
    {"Plain", "GET / HTTP/1.1\r\nHost: h\r\n\r\n", "GET / +\n"},
    {"Two", "GET /a HTTP/1.1\r\nHost: h\r\n\r\nGET /b HTTP/1.1\r\nHost: h\r\n\r\n", "GET /a +\nGET /b +\n"},
    {"EmptyLines", "\r\n\r\nGET /a HTTP/1.1\r\nHost: h\r\n\r\n\r\nGET /b HTTP/1.1\r\nHost: h\r\n\r\n\r\n",
     "GET /a +\nGET /b +\n"},
    {"TypedByHand", "GET /a HTTP/1.1\nHost: h\n\n", "GET /a +\n"},
    {"LineEndsMixed", "GET /a HTTP/1.1\r\nHost: h\nContent-Length: 3\r\n\r\nabc", "refused"},
    {"BareCr", "GET /a HTTP/1.1\r\nHost: h\rContent-Length: 3\r\n\r\nabc", "refused"},
    {"LaterMinorVersion", "GET / HTTP/1.7\r\nHost: h\r\n\r\n", "GET / +\n"},
    {"Http2", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "refused"},
    {"Http09", "GET /\r\n\r\n", "refused"},
    {"LowerCaseVersion", "GET / http/1.1\r\nHost: h\r\n\r\n", "refused"},
    {"SpaceInTarget", "GET /a b HTTP/1.1\r\nHost: h\r\n\r\n", "refused"},
    // Targets
    {"AbsoluteTarget", "GET https://h:1/a?b=c HTTP/1.1\r\nHost: h\r\n\r\n", "GET /a?b=c +\n"},
    {"AbsoluteTargetOfAProxy", "GET HTTP://h HTTP/1.1\r\nHost: other\r\n\r\n", "GET / +\n"},
    {"AbsoluteTargetWithAQuery", "GET http://[::1]:7?a=b HTTP/1.1\r\nHost: h\r\n\r\n", "GET /?a=b +\n"},
    {"AbsoluteTargetWithoutHost", "GET http:///a HTTP/1.1\r\nHost: h\r\n\r\n", "refused"},
    {"TargetWithAUser", "GET http://u@h/a HTTP/1.1\r\nHost: h\r\n\r\n", "refused"},
    {"Server", "OPTIONS * HTTP/1.1\r\nHost: h\r\n\r\n", "OPTIONS * +\n"},
    // Headers
    {"NoHost", "GET / HTTP/1.1\r\n\r\n", "refused"},
    {"EmptyHost", "GET / HTTP/1.1\r\nHost:\r\n\r\n", "GET / +\n"},
    {"HostWithASlash", "GET / HTTP/1.1\r\nHost: h/x\r\n\r\n", "refused"},
    {"NoBlankBehindTheColon", "GET / HTTP/1.1\r\nhOST:h\r\ncONNECTION:CLOSE\r\n\r\n", "GET / \n"},
    {"BlankBeforeTheColon", Head("Content-Length : 3\r\n") + "abc", "refused"},
    {"FoldedLine", Head("X: a\r\n b\r\n"), "refused"},
    {"FoldedFirstLine", "GET / HTTP/1.1\r\n Host: h\r\n\r\n", "refused"},
    {"NoColon", Head("Nothing\r\n"), "refused"},
    {"NoName", Head(": x\r\n"), "refused"},
    {"Nul", Head(std::string("X: a\0b\r\n", 8)), "refused"},
    // Whether the connection goes on
    {"Close", Head("Connection: close\r\n"), "POST /p \n"},
    {"CloseInAList", Head("Connection: Keep-Alive, x ,Close\r\n"), "POST /p \n"},
    {"CloseInOneOfTwo", Head("Connection: close\r\nConnection: keep-alive\r\n"), "POST /p \n"},
    {"OldCloses", Old(""), "POST /p \n"},
    {"OldKeepsAlive", Old("Connection: TE, keep-alive\r\n"), "POST /p +\n"},
    // Lengths
    {"Length", Head("Content-Length: 3\r\n") + "abcGET", "POST /p abc+\nmore"},
    {"EqualLengths", Head("Content-Length: 3\r\ncontent-length: 3, 03\r\n") + "abc", "POST /p abc+\n"},
    {"DifferentLengths", Head("Content-Length: 3\r\nContent-Length: 4\r\n") + "abcd", "refused"},
    {"NegativeLength", Head("Content-Length: -3\r\n"), "refused"},
    {"LengthWithASign", Head("Content-Length: +3\r\n") + "abc", "refused"},
    {"LengthInHex", Head("Content-Length: 0x3\r\n") + "abc", "refused"},
    {"NoLength", Head("Content-Length:\r\n"), "refused"},
    {"HugeLength", Head("Content-Length: 99999999999999999999999\r\n"), "refused"},
    // Chunks
    {"Chunks", Head("Transfer-Encoding: Chunked\r\n") + "3\r\nabc\r\n0A ;x=\"y\"\r\n0123456789\r\n0\r\n\r\n",
     "POST /p abc0123456789+\n"},
    {"Trailers",
     Head("Transfer-Encoding: chunked\r\n") + "1\r\na\r\n0\r\nContent-Length: 9\r\nHost: x\r\n\r\n",
     "POST /p a+\n"},
    {"ChunksOfOldEndTheConnection",
     Old("Connection: keep-alive\r\nTransfer-Encoding: chunked\r\n") + "1\r\na\r\n0\r\n\r\n", "POST /p a\n"},
    {"LengthAndChunks", Head("Content-Length: 3\r\nTransfer-Encoding: chunked\r\n") + "0\r\n\r\n", "refused"},
    {"GzipThenChunked", Head("Transfer-Encoding: gzip, chunked\r\n") + "0\r\n\r\n", "refused"},
    {"GzipInAnotherLine", Head("Transfer-Encoding: gzip\r\nTransfer-Encoding: chunked\r\n") + "0\r\n\r\n",
     "refused"},
    {"ChunkedTwice", Head("Transfer-Encoding: chunked, chunked\r\n") + "0\r\n\r\n", "refused"},
    {"ChunkedNotLast", Head("Transfer-Encoding: chunked, identity\r\n") + "0\r\n\r\n", "refused"},
    {"UnknownCoding", Head("Transfer-Encoding: xchunked\r\n") + "0\r\n\r\n", "refused"},
    {"QuotedCoding", Head("Transfer-Encoding: \"chunked\"\r\n") + "0\r\n\r\n", "refused"},
    {"NoCoding", Head("Transfer-Encoding:\r\n"), "refused"},
    {"ChunkWithoutSize", Head("Transfer-Encoding: chunked\r\n") + ";x\r\n", "refused"},
    {"ChunkWithASign", Head("Transfer-Encoding: chunked\r\n") + "+3\r\nabc\r\n0\r\n\r\n", "refused"},
    {"ChunkLongerThanItSays", Head("Transfer-Encoding: chunked\r\n") + "3\r\nabcd\r\n0\r\n\r\n", "refused"},
    {"ChunkSizeWraps", Head("Transfer-Encoding: chunked\r\n") + "10000000000000003\r\nabc\r\n0\r\n\r\n",
     "refused"},
    {"ChunkLineEndsInLf", Head("Transfer-Encoding: chunked\r\n") + "3;x\nabc\r\n0\r\n\r\n", "refused"},
    {"ChunksTypedByHand", "POST / HTTP/1.1\nHost: h\nTransfer-Encoding: chunked\n\n0\n\n", "refused"},
    // Forms that Beast alone would read differently
    {"ProxyConnection", Head("Proxy-Connection: close\r\n"), "POST /p +\n"},
    {"ConnectionOptionIsNoToken", Head("Connection: a b, close\r\n"), "POST /p \n"},
    {"ConnectionInATrailer", Head("Transfer-Encoding: chunked\r\n") + "0\r\nConnection: close\r\n\r\n",
     "POST /p +\n"},
    {"LooseExtensions", Head("Transfer-Encoding: chunked\r\n") + "1 \r\na\r\n1;\"\r\nb\r\n00;\r\n\r\n",
     "POST /p ab+\n"},
    {"LfInAQuotedExtension", Head("Transfer-Encoding: chunked\r\n") + "1;x=\"\n\"\r\na\r\n0\r\n\r\n",
     "refused"},
    {"LongHeader", Head("X: " + std::string(8200, 'x') + "\r\n"), "POST /p +\n"},
};

TEST(RequestParser, ReadsTheSameWhereverBytesAreCut) {
  for (const Form& form : kForms) {
    for (size_t cut = 0; cut <= form.bytes.size(); ++cut)
      ASSERT_EQ(Read(form.bytes, cut), form.read) << form.name << ", cut at " << cut;
  }
}

TEST(RequestParser, BoundsHeaderExtensionsAndTrailersTogether) {
  const std::string chunked = Head("Transfer-Encoding: chunked\r\n");
  const std::string half(limits::kHeaderBytesMax / 2, 'x');
  const std::string extension = "1;" + half + "\r\na\r\n";
  const std::string trailer = "0\r\nX: " + half + "\r\n\r\n";
  const auto refusal = [](std::string_view bytes) {
    RequestParser parser;
    size_t taken = 0;
    do {
      taken = parser.Put(bytes);
      bytes.remove_prefix(taken);
    } while (taken > 0 && !parser.is_done() && !parser.is_refused());
    return parser.refusal();
  };
  using Refusal = RequestParser::Refusal;
  EXPECT_EQ(refusal(chunked + extension + "0\r\n\r\n"), Refusal::kNone);
  EXPECT_EQ(refusal(chunked + trailer), Refusal::kNone);
  EXPECT_EQ(refusal(chunked + extension + extension), Refusal::kHeaderTooLarge);
  EXPECT_EQ(refusal(chunked + extension + trailer), Refusal::kHeaderTooLarge);
  EXPECT_EQ(refusal(chunked + "1;" + half + half), Refusal::kHeaderTooLarge) << "before its line ends";
  EXPECT_EQ(refusal(Head("X: " + half + half + "\r\n")), Refusal::kHeaderTooLarge);
  // Small chunks are dear, and no fault.
  std::string many = chunked;
  for (size_t i = 0; i < limits::kHeaderBytesMax; ++i) many += "1\r\na\r\n";
  EXPECT_EQ(refusal(many + "0\r\n\r\n"), Refusal::kNone);
  const std::string most =
      absl::StrCat(absl::Hex(limits::kBodyBytesMax), "\r\n", std::string(limits::kBodyBytesMax, 'a'), "\r\n");
  EXPECT_EQ(refusal(chunked + most + "0\r\n\r\n"), Refusal::kNone);
  EXPECT_EQ(refusal(chunked + most + "1\r\n"), Refusal::kBodyTooLarge);
  EXPECT_EQ(refusal(Head(absl::StrCat("Content-Length: ", limits::kBodyBytesMax + 1, "\r\n"))),
            Refusal::kBodyTooLarge);
}

TEST(RequestParser, KnowsWhichHeadersComeOnce) {
  RequestParser parser;
  parser.Put(
      Head("Accept: a/b\r\nACCEPT: c/d\r\nRequest-Id: r1\r\nRequest-Id: r2\r\nExpect: 100-Continue\r\n"
           "If-Match: \"1\"\r\nIf-Match: \"2\"\r\n"));
  EXPECT_EQ(parser.request().accept, "a/b,c/d");
  EXPECT_EQ(parser.request().if_match, "\"1\",\"2\"");
  EXPECT_EQ(parser.request().request_id, "r1");
  EXPECT_EQ(parser.request().expect, "100-Continue");
  EXPECT_EQ(parser.request().repeated_header, "");
  for (const char* name : {"Host", "Authorization", "Idempotency-Key", "Content-Type"}) {
    RequestParser twice;
    twice.Put(Head(absl::StrCat(name, ":\r\n", name, ": a\r\n")));
    EXPECT_EQ(twice.request().repeated_header, name);
  }
}

TEST(RequestParser, ExplainsAnErrorAsSoonAsItsLineEnds) {
  const std::string start = "GET / HTTP/1.1\r\n";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"GET /\r\n", "not an HTTP request"},
      {"GET / H\r\n", "HTTP version"},
      {"GET /a b HTTP/1.1\r\n", "percent-encoded"},
      {"GET http:/// HTTP/1.1\r\n", "no host"},
      {start + "X: a\r\n b\r\n", "continues on another line"},
      {start + "\rX: a\r\n", "Name: value"},
      {start + "X: a\rb\r\n", "control characters"},
      {start + "Content-Length: 3,\r\n", "not a number"},
      {start + "Content-Length: 3, 4\r\n", "two values"},
      {Head("Content-Length:18446744073709551616\r\n"), "too large"},
  };
  for (const auto& [bytes, reason] : cases) {
    RequestParser parser;
    parser.Put(bytes);
    EXPECT_THAT(std::string(parser.reason()), testing::HasSubstr(reason)) << bytes;
  }
}

TEST(RequestParser, KeepsNoTrailersAndNothingOfTheLastRequest) {
  RequestParser parser;
  parser.Put(Head("Authorization: a\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n"));
  parser.Put("1\r\na\r\n0\r\nAuthorization: b\r\n\r\n");
  ASSERT_TRUE(parser.is_done());
  EXPECT_EQ(parser.request().authorization, "a");
  parser.Reset();
  parser.Put(Head(""));
  ASSERT_TRUE(parser.is_done());
  EXPECT_TRUE(parser.keep_alive());
  EXPECT_EQ(parser.request().authorization, "");
  EXPECT_EQ(parser.request().repeated_header, "");
  EXPECT_EQ(parser.request().body, "");
}

TEST(ParseQuery, ReadsAPlusAsWhoeverWroteItMeansIt) {
  const std::vector<std::pair<const char*, const char*>> cases = {
      {"a+b", "a b"},        // HTML forms, URLEncoder, urlencode
      {"a%20b", "a b"},      // curl --data-urlencode, encodeURIComponent
      {"a%2Bb+c", "a+b c"},  //
      {"a+b%20c", "a+b c"},  // encodeURI and java.net.URI leave a '+' as it is
      {"%2b", "+"},
  };
  for (const auto& [text, meant] : cases) {
    std::vector<QueryParameter> query;
    ASSERT_TRUE(ParseQuery(absl::StrCat("reference=", text), &query));
    EXPECT_EQ(query[0].value, meant) << text;
  }
}

TEST(ReadTimeParameter, FindsThePlusOfAnOffset) {
  for (const char* text :
       {"2026-01-01T00:00:00Z", "2026-01-01T00:00:00+00:00", "2026-01-01T00:00:00%2B00:00"}) {
    Call call;
    ASSERT_TRUE(ParseQuery(absl::StrCat("at=", text), &call.query));
    std::vector<FieldError> errors;
    EXPECT_EQ(ReadTimeParameter(call, "at", &errors), LogTime{1'767'225'600'000'000}) << text;
  }
  Call call;
  ASSERT_TRUE(ParseQuery("at=2026-01-01+00:00", &call.query));
  std::vector<FieldError> errors;
  EXPECT_EQ(ReadTimeParameter(call, "at", &errors), std::nullopt);
}

}  // namespace
}  // namespace paxledger
