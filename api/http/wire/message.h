#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/wire/limits.h"
#include "base/async/task.h"
#include "base/text/dot_segments.h"

namespace paxledger {

struct ClientCertificate;

/// A request as it came, without the headers that nobody asks for.
struct HttpRequest {
  std::string method;
  std::string target;
  std::string host;
  std::string authorization;
  std::string content_type;
  std::string content_encoding;
  std::string idempotency_key;
  std::string if_match;
  std::string request_timeout_ms;
  std::string accept;
  std::string accept_encoding;
  std::string expect;  // of HTTP/1.1, where it means something
  std::string last_event_id;
  std::string prefer;
  std::string consistency_token;
  std::string request_id;
  std::string traceparent;
  std::string repeated_header;  // the name of one of these that came twice; empty: none did
  std::string body;
  std::string books_id{};
  std::string origin{};
  std::string access_control_request_method{};
  std::string sandbox_outcome{};
  std::string tracestate{};
  std::string proxy_request_id{};  // X-Request-Id
  std::string forwarded_for{};
  std::shared_ptr<const ClientCertificate> certificate{};  // of the connection; null: the client showed none
  std::string client_address{};                            // empty unless the node has trusted proxies
};

/// The body holds several requests (docs/reference/combined-requests.md).
inline constexpr std::string_view kCombinedMediaType = "application/http";
inline bool IsCombined(const HttpRequest& request) {
  return std::string_view(request.content_type).substr(0, request.content_type.find(';')) ==
         kCombinedMediaType;
}

/// Known before the route is: only a statement may have more than limits::kBodyBytesMax.
inline constexpr size_t kStatementBytesMax = 64 << 20;
inline size_t BodyBytesMax(const HttpRequest& request) {
  const std::string_view path = std::string_view(request.target).substr(0, request.target.find('?') + 1);
  return path.ends_with("/audit/statements?") ? kStatementBytesMax : limits::kBodyBytesMax;
}

/// A body that is made while it is sent, piece by piece.
class BodyStream {
 public:
  virtual ~BodyStream() = default;
  /// The next piece, which is not empty, once there is one; nullopt: the body ends here. Called when the piece before was written.
  virtual Task<std::optional<std::string>> Next() = 0;
  /// Asked at the end. Where the body is not whole the connection is cut, so that the client learns it.
  virtual bool whole() const { return true; }
  /// Whether it goes on for as long as somebody listens: each piece is news, and nobody waits for the end.
  virtual bool is_endless() const { return false; }
  /// The piece before is on its way for long, since the client reads slowly: gives back what others wait for.
  virtual void Rest() {}
};

/// An answer, without what the connection adds to every one (length, date, Request-Id).
struct HttpResponse {
  int status = 200;
  std::string_view content_type = "application/json";  // empty: there is no body, nor would there be one
  std::string headers;                                 // lines of "Name: value\r\n"
  std::string body;
  std::shared_ptr<BodyStream> stream{};  // instead of `body`

  /// `value` must hold no control characters: nothing that a client sent goes here unchecked.
  void AddHeader(std::string_view name, std::string_view value) {
    headers.append(name).append(": ").append(value).append("\r\n");
  }
  void AddLocation(std::string_view target) {
    // Almost every payment comes here, and has no reason to copy its path.
    if (target.find("/.") == std::string_view::npos) return AddHeader("Location", target);
    AddHeader("Location", EscapeDotSegments(std::string(target)));
  }
};

/// "Created"; "Unknown" for a status that this server never sends.
std::string_view StatusReason(int status);

}  // namespace paxledger
