#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/wire/message.h"

namespace paxledger {

/// Reads one request of HTTP/1.1 or 1.0 (RFC 9112) from bytes that may be cut anywhere: what is read does not depend on where. What a
/// proxy before it could end elsewhere is refused, so that no request hides inside another.
/// Boost.Beast does the parsing. This class checks each raw line before Beast sees it (ADR 0053).
/// Limits: a header with the extensions of its chunks and its trailers `kHeaderBytesMax`; a body `kBodyBytesMax`.
///     while (!parser.has_head() && !parser.is_refused()) bytes.remove_prefix(parser.Put(bytes));   // and more bytes
class RequestParser {
 public:
  enum class Refusal : uint8_t { kNone, kMalformed, kHeaderTooLarge, kBodyTooLarge };

  RequestParser();
  RequestParser(RequestParser&&) noexcept;
  RequestParser& operator=(RequestParser&&) noexcept;
  ~RequestParser();

  /// Prepares for the next request. Unlike a new parser, this allocates nothing.
  void Reset();

  /// Takes what it can of `bytes` and says how much; the rest is to be given again, with what follows it. Stops behind the head, and behind
  /// the request.
  size_t Put(std::string_view bytes);

  /// Something has come but empty lines, which may stand before a request.
  bool has_begun() const { return state_ != State::kStart; }
  bool has_head() const { return state_ >= State::kBody; }
  bool is_done() const { return state_ == State::kDone; }
  bool is_refused() const { return refusal_ != Refusal::kNone; }
  Refusal refusal() const { return refusal_; }
  /// Of a refusal, for whoever sent it.
  std::string_view reason() const { return reason_; }

  HttpRequest& request();
  // What the head says of the connection and of the body; once there is one.
  bool is_http_1_1() const;
  bool keep_alive() const;
  /// nullopt: it is sent in chunks, and nobody knows.
  std::optional<uint64_t> content_length() const;

 private:
  class BeastParser;

  enum class State : uint8_t {
    kStart,
    kFields,
    kBody,  // from here on there is a head
    kChunkSize,
    kChunkData,
    kChunkEnd,
    kTrailers,
    kDone
  };
  enum class LineEnd : uint8_t { kUnknown, kLf, kCrLf };

  explicit RequestParser(std::unique_ptr<BeastParser> beast);

  /// False: it needs more bytes.
  bool Step(std::string_view* bytes);
  void Refuse(Refusal refusal, std::string_view reason);
  void Malformed(std::string_view reason) { Refuse(Refusal::kMalformed, reason); }
  /// A whole line without its end; nullopt: it is not there yet, or is refused. `free`: its first bytes, which no limit counts.
  std::optional<std::string_view> TakeLine(std::string_view* bytes, size_t free);
  /// `raw` is the input from the start of `line` on.
  void OnRequestLine(std::string_view line, std::string_view raw);
  void OnField(std::string_view line, std::string_view raw);
  void ParseField(std::string_view line, std::string_view raw = {});
  void OnConnection(std::string_view value);
  void OnContentLength(std::string_view value);
  void OnHeadEnd();
  void OnChunkSize(std::string_view line);
  void OnTrailer(std::string_view line);
  /// Gives Beast the end of the head or a chunk size, and continues in the state `next`.
  void ParseFraming(std::string_view bytes, State next);
  void TakeBody(std::string_view* bytes);

  std::unique_ptr<BeastParser> beast_;  // a pointer keeps Beast out of this header
  State state_ = State::kStart;
  Refusal refusal_ = Refusal::kNone;
  LineEnd line_end_ = LineEnd::kUnknown;
  size_t overhead_ = 0;                         // of what kHeaderBytesMax bounds
  std::optional<std::string> transfer_coding_;  // the lists of all such headers
  std::string_view reason_;
};

}  // namespace paxledger
