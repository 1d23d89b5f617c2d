#pragma once

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/error.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/json/json_document.h"
#include "base/priority.h"
#include "base/text/fields.h"

namespace paxledger {

struct ClientResponse {
  int status = 0;
  std::string body;
  std::string location;
  std::string retry_after;
  bool replayed = false;
  bool keep_alive = true;
  std::optional<uint64_t> doors_version;
  bool closing = false;  // its node is about to stop
  std::optional<AdmissionLevel> level;
  bool has_request_id = false;  // which a node adds to every response
  bool is_html = false;
  bool is_json = false;
  std::optional<uint64_t> part;  // its position in a combined response
};

/// Reads HTTP/1.1 responses, one after another, to any method but HEAD and CONNECT. It skips interim (1xx)
/// responses and ignores trailers.
/// Source: RFC 9112, sections 6.3 and 9.8
class ResponseParser {
 public:
  /// Of the header together with all interim responses. It also bounds a chunk's header and the trailers.
  static constexpr size_t kHeaderBytesMax = 64 << 10;
  /// Of `response().body`. A caller that takes the body away as it arrives can read any length.
  static constexpr size_t kBodyBytesMax = 64 << 20;

  /// How the connection ended.
  enum class Closure : uint8_t { kCloseNotify, kAbrupt };

  /// Returns how many bytes it used. Pass the rest again when more has arrived. It stops at the end of a
  /// response, and at an error.
  size_t Put(std::string_view bytes) {
    size_t used = 0;
    while (error_.empty() && !is_done() && used < bytes.size()) {
      const size_t step = has_header() ? PutBody(bytes.substr(used)) : PutHeader(bytes.substr(used));
      if (step == 0) break;
      used += step;
    }
    return used;
  }

  /// Whether the response is complete if the connection ends here. Only one without a length and without
  /// chunks can be. Many servers close without close_notify, and a proxy may send it after half a body, so
  /// JSON is judged by its syntax. Of any other error response only the status matters.
  bool IsCompleteAt(Closure closure) const {
    if (!has_header() || !message_->need_eof()) return false;
    const ClientResponse& read = message_->response;
    if (read.is_json && !is_streamed_) return JsonDocument().ParseRecord(read.body).ok();
    return closure == Closure::kCloseNotify || read.status >= 300;
  }

  /// Empty if there is none. After an error, the parser uses no more bytes.
  const std::string& error() const { return error_; }
  bool has_header() const { return message_.has_value(); }
  bool is_done() const { return has_header() && message_->is_done(); }

  // These need `has_header()`.
  const ClientResponse& response() const { return message_->response; }
  /// Removes the part of the body that has arrived.
  std::string TakeBody() {
    is_streamed_ = true;
    return std::exchange(message_->response.body, {});
  }
  /// Prepares for the next response.
  ClientResponse Release() {
    ClientResponse response = std::move(message_->response);
    response.keep_alive = message_->keep_alive();
    message_.reset();
    interim_bytes_ = 0;
    is_streamed_ = false;
    return response;
  }

 private:
  using ErrorCode = boost::system::error_code;
  using Text = boost::beast::string_view;

  // Beast's response_parser would throw for a long trailer, and would allocate whatever Content-Length says.
  class Message final : public boost::beast::http::basic_parser<false> {
   public:
    ClientResponse response;

   private:
    void on_response_impl(int status, Text, int, ErrorCode&) override { response.status = status; }
    void on_field_impl(boost::beast::http::field, Text name, Text value, ErrorCode&) override {
      if (!is_header_done()) ReadField(name, {value.data(), value.size()});
    }
    size_t on_body_impl(Text bytes, ErrorCode&) override {
      response.body.append(bytes.data(), bytes.size());
      return bytes.size();
    }
    size_t on_chunk_body_impl(uint64_t, Text bytes, ErrorCode& error) override {
      return on_body_impl(bytes, error);
    }
    void on_request_impl(boost::beast::http::verb, Text, Text, int, ErrorCode&) override {}
    void on_header_impl(ErrorCode&) override {}
    void on_body_init_impl(const boost::optional<uint64_t>&, ErrorCode&) override {}
    void on_chunk_header_impl(uint64_t, Text, ErrorCode&) override {}
    void on_finish_impl(ErrorCode&) override {}

    void ReadField(Text name, std::string_view value) {
      using boost::beast::iequals;
      if (iequals(name, "Content-Type")) {
        response.is_html = value.find("html") != std::string_view::npos;
        const std::string_view type = value.substr(0, value.find_first_of("; "));
        response.is_json = type.ends_with("/json") || type.ends_with("+json");
      } else if (iequals(name, "Request-Id")) {
        response.has_request_id = true;
      } else if (iequals(name, "Location")) {
        response.location = value;
      } else if (iequals(name, "Retry-After")) {
        response.retry_after = value;
      } else if (iequals(name, "Idempotent-Replayed")) {
        response.replayed = value == "true";
      } else if (iequals(name, "Doors-Version")) {
        response.doors_version = ParseUint64(value);
      } else if (iequals(name, "Door-Closing")) {
        response.closing = true;
      } else if (iequals(name, "Admission-Level")) {
        response.level = ParseAdmissionLevel(value);
      } else if (iequals(name, "Part")) {
        response.part = ParseUint64(value);
      }
    }
  };

  size_t Fail(std::string error) {
    message_.reset();
    error_ = std::move(error);
    return 0;
  }

  // Beast gets a header only as a whole, because its own limit depends on where the bytes are cut.
  size_t PutHeader(std::string_view bytes) {
    constexpr std::string_view kStart = "HTTP/";
    if (!kStart.starts_with(bytes.substr(0, kStart.size()))) return Fail("not HTTP: no status line");
    const size_t bytes_max = kHeaderBytesMax - interim_bytes_;
    const size_t end = bytes.substr(0, bytes_max).find("\r\n\r\n");
    if (end == std::string_view::npos)
      return bytes.size() < bytes_max ? 0 : Fail("the response's header is larger than 64 KiB");
    const size_t size = end + 4;
    if (const ErrorCode error = ParseHeader(bytes.substr(0, size)))
      return Fail("not HTTP: " + error.message());
    const int status = message_->response.status;
    if (status < 100 || status == 101) return Fail("not HTTP: unexpected status " + std::to_string(status));
    if (status < 200) {
      message_.reset();
      interim_bytes_ += size;
    }
    return size;
  }

  ErrorCode ParseHeader(std::string_view header) {
    // Beast needs the space after the status, which some servers leave out together with the reason.
    constexpr size_t kStatusEnd = std::string_view("HTTP/1.1 200").size();
    std::string with_space;
    if (header.find('\r') == kStatusEnd) header = with_space.assign(header).insert(kStatusEnd, " ");
    message_.emplace();
    message_->header_limit(kHeaderBytesMax + 1);
    message_->body_limit(boost::none);
    ErrorCode error;
    message_->put(boost::asio::buffer(header), error);
    return error;
  }

  size_t PutBody(std::string_view bytes) {
    ErrorCode error;
    const size_t used = message_->put(boost::asio::buffer(bytes), error);
    if (error && error != boost::beast::http::error::need_more) return Fail("not HTTP: " + error.message());
    if (error && bytes.size() - used > kHeaderBytesMax)
      return Fail("the response has a chunk header or trailers larger than 64 KiB");
    if (message_->response.body.size() > kBodyBytesMax) return Fail("the response is larger than 64 MiB");
    return used;
  }

  std::optional<Message> message_;  // set once the header of the final response is read
  size_t interim_bytes_ = 0;
  bool is_streamed_ = false;
  std::string error_;
};

}  // namespace paxledger
