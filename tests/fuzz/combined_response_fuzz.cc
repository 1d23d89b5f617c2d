// The C++ client reads a combined response: each call gets at most one response, its own, wherever the bytes are cut.
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/random.h"
#include "clients/cpp/src/combined_calls.h"
#include "tests/fuzz/words.h"

namespace paxledger {
namespace {

constexpr size_t kCallCount = 3;
constexpr size_t kInputBytesMax = 4 << 10;

/// The status and the body, by the position of the call.
using PartResults = std::map<size_t, std::pair<int, std::string>>;

std::string PartResponse(size_t number, int status, std::string_view body) {
  return absl::StrCat("HTTP/1.1 ", status, " Reason\r\nPart: ", number, "\r\nContent-Length: ", body.size(),
                      "\r\n\r\n", ToAbsl(body));
}

/// The seed inputs, and pieces of them.
const std::vector<std::string>& Words() {
  static const std::vector<std::string> words = {
      PartResponse(0, 201, R"({"id":"t1"})"),
      PartResponse(1, 422, R"({"code":"insufficient_funds"})"),
      PartResponse(2, 200, ""),
      PartResponse(kCallCount, 201, "{}"),
      "HTTP/1.1 201 Created\r\n",
      "Part: 1\r\n",
      "Part: ",
      "Content-Length: ",
      "Content-Length: 2\r\n\r\n{}",
      "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n",
      "Admission-Level: ",
      "Doors-Version: ",
      "\r\n",
  };
  return words;
}

/// Feeds `bytes` in pieces of at most `piece_bytes_max`; 0 means in one piece.
PartResults ReadParts(std::string_view bytes, size_t piece_bytes_max) {
  CombinedCalls calls;
  for (size_t number = 0; number < kCallCount; ++number) {
    calls.parts.push_back(std::make_shared<ClientCall>());
    calls.parts.back()->endpoint = number;  // identifies the call
  }
  PartResults results;
  Random random(piece_bytes_max);
  while (!bytes.empty()) {
    const size_t size = piece_bytes_max == 0 ? bytes.size() : 1 + random.Below(piece_bytes_max);
    const std::string_view piece = bytes.substr(0, size);
    bytes.remove_prefix(piece.size());
    calls.Feed(piece, [&](const CombinedCalls::CallPtr& call, ClientResponse response) {
      Check(results.try_emplace(call->endpoint, response.status, std::move(response.body)).second,
            "no call gets two responses");
    });
  }
  for (size_t number = 0; number < kCallCount; ++number)
    Check((calls.parts[number] == nullptr) == results.contains(number), "a call without a response remains");
  return results;
}

}  // namespace
}  // namespace paxledger

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace paxledger;
  if (size < 1) return 0;
  const size_t piece_bytes_max = size_t{1} + data[0];
  std::string bytes = ExpandWords({reinterpret_cast<const char*>(data + 1), size - 1}, Words());
  if (bytes.size() > kInputBytesMax) bytes.resize(kInputBytesMax);
  Check(ReadParts(bytes, 0) == ReadParts(bytes, piece_bytes_max),
        "responses are the same wherever their bytes are cut");

  // A round trip: inside a response, the same bytes are only a body, even if they look like responses.
  const std::string rendered = PartResponse(2, 201, bytes) + PartResponse(0, 422, bytes);
  PartResults expected;
  expected.try_emplace(2, 201, bytes);
  Check(ReadParts(std::string_view(rendered).substr(0, rendered.size() - 1), piece_bytes_max) == expected,
        "an incomplete response is not passed on");
  expected.try_emplace(0, 422, bytes);
  Check(ReadParts(rendered, piece_bytes_max) == expected, "each call gets its own response");
  return 0;
}
