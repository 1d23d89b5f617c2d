#pragma once

#include <string>
#include <string_view>

#include "api/http/wire/message.h"

// Serializes responses with Boost.Beast (ADR 0053). The caller sends the bytes.
namespace paxledger {

/// What the connection contributes to the head of a response.
struct ResponseFraming {
  std::string_view date;
  bool is_http_1_1 = true;  // the version of the request
  bool keep_alive = false;
};

/// Appends the status line, the headers and the empty line.
void AppendResponseHead(const HttpResponse& response, const ResponseFraming& framing, std::string* out);
/// Appends one chunk of a streamed body. `bytes` must not be empty.
void AppendBodyChunk(std::string_view bytes, std::string* out);
void AppendLastBodyChunk(std::string* out);

/// The interim response to `Expect: 100-continue`.
std::string ContinueResponse();
/// The complete response to a client that sent HTTP without TLS.
std::string HttpsRequiredResponse();

}  // namespace paxledger
