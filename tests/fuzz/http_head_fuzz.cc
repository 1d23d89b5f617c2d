// Requests on a connection: wherever their bytes are cut they are the same; each ends where a plain reading of its head has it end, so
// that none hides in another; limits hold.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "api/http/server/client_address.h"
#include "api/http/server/request_parser.h"
#include "api/http/wire/limits.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/random.h"
#include "base/text/dot_segments.h"

namespace paxledger {
namespace {

/// A byte from 128 on stands for one of these, or random bytes would hardly ever make a request.
const std::vector<std::string>& Words() {
  static const std::vector<std::string> words = {
      "GET / HTTP/1.1\r\nHost: h\r\n",
      "POST /p HTTP/1.1\r\nHost: h\r\n",
      "POST /p HTTP/1.0\r\n",
      "GET / HTTP/1.1\nHost: h\n",
      "\r\n",
      "\r\n\r\n",
      "Content-Length",
      "Transfer-Encoding",
      ": ",
      "chunked",
      "identity",
      ", ",
      "Transfer-Encoding: chunked\r\n",
      "Content-Length: 5\r\n",
      "Connection: keep-alive\r\n",
      "0\r\n\r\n",
      "3\r\nabc\r\n",
      "3;x=\"y\"\r\nabc\r\n",
      "12345",
      "X: ",
      "https://h/",
      "800000\r\n",
      std::string(5000, 'x'),
  };
  return words;
}

std::string Spell(const uint8_t* data, size_t size) {
  std::string text;
  for (size_t i = 0; i < size; ++i) {
    const size_t word = data[i] - size_t{128};
    if (data[i] >= 128 && word < Words().size()) {
      text.append(Words()[word]);
    } else {
      text.push_back(static_cast<char>(data[i]));
    }
  }
  return text;
}

struct Seen {
  size_t begin = 0;  // in all bytes
  size_t end = 0;
  std::string method;
  std::string target;
  std::string body;
  bool operator==(const Seen&) const = default;
};
struct Connection {
  std::vector<Seen> requests;
  RequestParser::Refusal refusal = RequestParser::Refusal::kNone;
  bool operator==(const Connection&) const = default;
};

template <class PieceSize>
Connection Read(std::string_view bytes, PieceSize next_piece) {
  constexpr size_t kChunkLineFree = 18;
  Connection connection;
  RequestParser parser;
  size_t begin = 0, taken = 0, come = 0;
  while (come < bytes.size()) {
    come = std::min(bytes.size(), come + next_piece());
    while (taken < come) {
      const size_t more = parser.Put(bytes.substr(taken, come - taken));
      taken += more;
      Check(parser.request().body.size() <= limits::kBodyBytesMax, "a body has its bound");
      if (parser.is_refused()) {
        connection.refusal = parser.refusal();
        return connection;
      }
      if (parser.is_done()) {
        HttpRequest& request = parser.request();
        connection.requests.push_back(
            {begin, taken, request.method, request.target, std::move(request.body)});
        if (!parser.keep_alive()) return connection;
        parser = RequestParser();
        begin = taken;
      } else if (more == 0) {
        break;
      }
    }
    Check(come - taken <= limits::kHeaderBytesMax + kChunkLineFree,
          "what waits for the end of a line has its bound");
  }
  return connection;
}

/// Where chunks end, by a reading that looks at nothing but sizes; 0: nowhere.
size_t EndOfChunks(std::string_view bytes, size_t at, std::string* body) {
  while (at < bytes.size()) {
    const size_t size = std::strtoull(std::string(bytes.substr(at, 17)).c_str(), nullptr, 16);
    const size_t line_end = bytes.find("\r\n", at);
    if (line_end == std::string_view::npos) return 0;
    if (size == 0) {
      const size_t end = bytes.find("\r\n\r\n", line_end);
      return end == std::string_view::npos ? 0 : end + 4;
    }
    if (size > bytes.size()) return 0;
    body->append(bytes.substr(line_end + 2, size));
    at = line_end + 2 + size + 2;
  }
  return 0;
}

/// The reading of a proxy that takes any control character for the end of a line, and blanks for nothing: what he might find there.
void CheckFraming(std::string_view bytes, const Seen& seen) {
  size_t begin = seen.begin;
  while (begin < bytes.size() && (bytes[begin] == '\r' || bytes[begin] == '\n')) ++begin;
  const std::string_view text = bytes.substr(begin);
  const size_t crlf = text.find("\r\n\r\n"), lf = text.find("\n\n");
  const size_t head_end =
      std::min(crlf == std::string_view::npos ? crlf : crlf + 4, lf == std::string_view::npos ? lf : lf + 2);
  Check(head_end != std::string_view::npos, "a head ends with an empty line");
  Check(head_end <= limits::kHeaderBytesMax, "a head has its bound");
  std::string line;
  size_t length = 0;
  bool chunked = false;
  const size_t fields = text.find('\n');  // what stands before is no header, however it begins
  for (const char c : text.substr(fields, head_end - fields)) {
    if (static_cast<uint8_t>(c) >= 0x20) {
      if (c != ' ') line.push_back(absl::ascii_tolower(static_cast<uint8_t>(c)));
      continue;
    }
    if (c == '\t') continue;
    if (absl::StartsWith(line, "content-length:")) length = std::strtoull(line.c_str() + 15, nullptr, 10);
    if (absl::StartsWith(line, "transfer-encoding:")) {
      Check(line == "transfer-encoding:chunked", "no other coding is read");
      chunked = true;
    }
    line.clear();
  }
  std::string body;
  size_t end = begin + head_end + length;
  if (chunked) {
    end = EndOfChunks(bytes, begin + head_end, &body);
  } else {
    body = text.substr(head_end, length);
  }
  Check(end == seen.end, "a request ends where its head says");
  Check(body == seen.body, "a body is what stands there");
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  if (size < 1) return 0;
  const std::string bytes = Spell(data + 1, size - 1);
  const Connection whole = Read(bytes, [&] { return bytes.size(); });
  Random random(data[0]);
  const size_t longest = data[0] % 2 == 0 ? 3 : 100;
  const Connection cut = Read(bytes, [&] { return 1 + random.Below(longest); });
  Check(whole == cut, "requests are the same wherever their bytes are cut");
  for (const Seen& seen : whole.requests) CheckFraming(bytes, seen);
  const std::string raw(reinterpret_cast<const char*>(data), size);
  const IpNetwork proxies = *IpNetwork::Parse("10.0.0.0/8");
  Check(IpAddress::Parse(ClientAddress(proxies.first, raw, {&proxies, 1})).has_value(),
        "a client has an address");
  Check(ClientAddress(proxies.first, raw + ",192.0.2.7", {&proxies, 1}) == "192.0.2.7",
        "a client cannot choose its address");
  Check(EscapeDotSegments(EscapeDotSegments(raw)) == EscapeDotSegments(raw), "no dot segment is left");
  return 0;
}
