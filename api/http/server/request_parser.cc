#include "api/http/server/request_parser.h"

#include <algorithm>
#include <array>
#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/error.hpp>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "api/http/wire/limits.h"
#include "base/bytes.h"
#include "base/text/fields.h"

namespace paxledger {

namespace http = boost::beast::http;

namespace {

constexpr std::string_view kLengthMax = "18446744073709551615";  // the largest that Beast can read
constexpr size_t kChunkDigitsMax = 16;
constexpr size_t kChunkLineFree = kChunkDigitsMax + 2;  // what a chunk costs without extensions
constexpr uint64_t kBodyReserveMax = 256 << 10;         // what is announced has not come yet

/// What a second header of a name means.
enum class Again : uint8_t {
  kWrong,
  kList,     // the list goes on
  kIgnored,  // a proxy that traces may add its own
};

struct Field {
  std::string_view name;
  std::string HttpRequest::* value;
  Again again;
};

constexpr std::array kFields = {
    Field{"Host", &HttpRequest::host, Again::kWrong},
    Field{"Authorization", &HttpRequest::authorization, Again::kWrong},
    Field{"Content-Type", &HttpRequest::content_type, Again::kWrong},
    Field{"Content-Encoding", &HttpRequest::content_encoding, Again::kList},
    Field{"Accept", &HttpRequest::accept, Again::kList},
    Field{"Accept-Encoding", &HttpRequest::accept_encoding, Again::kList},
    Field{"Expect", &HttpRequest::expect, Again::kList},
    Field{"If-Match", &HttpRequest::if_match, Again::kList},
    Field{"Prefer", &HttpRequest::prefer, Again::kList},
    Field{"Books-Id", &HttpRequest::books_id, Again::kList},
    Field{"Idempotency-Key", &HttpRequest::idempotency_key, Again::kWrong},
    Field{"Last-Event-ID", &HttpRequest::last_event_id, Again::kWrong},
    Field{"Request-Timeout-Ms", &HttpRequest::request_timeout_ms, Again::kWrong},
    Field{"Consistency-Token", &HttpRequest::consistency_token, Again::kWrong},
    Field{"Request-Id", &HttpRequest::request_id, Again::kIgnored},
    Field{"traceparent", &HttpRequest::traceparent, Again::kIgnored},
    Field{"Origin", &HttpRequest::origin, Again::kWrong},
    Field{"Access-Control-Request-Method", &HttpRequest::access_control_request_method, Again::kWrong},
    Field{"Sandbox-Outcome", &HttpRequest::sandbox_outcome, Again::kWrong},
    Field{"tracestate", &HttpRequest::tracestate, Again::kList},
    Field{"X-Request-Id", &HttpRequest::proxy_request_id, Again::kIgnored},
    Field{"X-Forwarded-For", &HttpRequest::forwarded_for, Again::kList},
};
constexpr uint32_t kHostSeen = 1;

constexpr std::array<bool, 256> BytesOf(std::string_view others) {
  std::array<bool, 256> allowed{};
  for (size_t c = 'a'; c <= 'z'; ++c) allowed[c] = true;
  for (size_t c = 'A'; c <= 'Z'; ++c) allowed[c] = true;
  for (size_t c = '0'; c <= '9'; ++c) allowed[c] = true;
  for (const char c : others) allowed[static_cast<uint8_t>(c)] = true;
  return allowed;
}
constexpr std::array<bool, 256> kTokenBytes = BytesOf("!#$%&'*+-.^_`|~");
constexpr std::array<bool, 256> kHostBytes = BytesOf("-._~%!$&'()*+,;=:[]");

bool HasOnly(const std::array<bool, 256>& allowed, std::string_view text) {
  return std::all_of(text.begin(), text.end(), [&](char c) { return allowed[static_cast<uint8_t>(c)]; });
}
bool IsToken(std::string_view text) { return !text.empty() && HasOnly(kTokenBytes, text); }

bool IsControl(char c) { return static_cast<uint8_t>(c) < 0x20 || c == 0x7F; }
/// Without control characters but tabs: a proxy might end the line at one.
bool IsFieldText(std::string_view text) {
  return std::none_of(text.begin(), text.end(), [](char c) { return IsControl(c) && c != '\t'; });
}

std::string_view WithoutBlanks(std::string_view text) {
  const size_t begin = text.find_first_not_of(" \t");
  if (begin == std::string_view::npos)
    return text.substr(0, 0);  // absl::StrSplit makes nothing of one without data
  return text.substr(begin, text.find_last_not_of(" \t") + 1 - begin);
}

/// The path and query of a target in absolute form (RFC 9112, 3.2.2), of others all of it; nullopt: it names no host.
std::optional<std::string> OriginForm(std::string_view target) {
  const absl::string_view text = ToAbsl(target);
  const size_t scheme = absl::StartsWithIgnoreCase(text, "https://")  ? 8
                        : absl::StartsWithIgnoreCase(text, "http://") ? 7
                                                                      : 0;
  if (scheme == 0) return std::string(target);
  target.remove_prefix(scheme);
  const std::string_view host = target.substr(0, target.find_first_of("/?#"));
  if (host.empty() || !HasOnly(kHostBytes, host)) return std::nullopt;
  target.remove_prefix(host.size());
  std::string origin = target.starts_with('/') ? "" : "/";
  origin.append(target);
  return origin;
}

bool IsSameWord(std::string_view a, std::string_view b) {
  return a.size() == b.size() && absl::EqualsIgnoreCase(ToAbsl(a), ToAbsl(b));
}

bool EndsWithHttp1(std::string_view line) {
  return line.substr(0, line.size() - 1).ends_with(" HTTP/1.") &&
         absl::ascii_isdigit(static_cast<uint8_t>(line.back()));
}

/// Explains why Beast rejected a request line. Its error code alone would blame the version for a space in the URL.
std::string_view RequestLineError(std::string_view line, boost::beast::error_code error) {
  if (error == http::error::bad_method || line.find(' ') == line.rfind(' '))
    return "this is not an HTTP request: it must begin with METHOD TARGET HTTP/1.1";
  if (!EndsWithHttp1(line)) return "the HTTP version must be 1.1 or 1.0";
  if (error == boost::system::errc::destination_address_required) return "the URL has no host";
  return "the URL has characters that must be percent-encoded";
}

/// Says what is wrong with a header line that Beast has rejected, or that Beast does not get to see.
std::optional<std::string_view> FieldLineError(std::string_view line) {
  if (line.front() == ' ' || line.front() == '\t')
    return "a header continues on another line, which is not supported";
  const size_t colon = line.find(':');
  if (colon == std::string_view::npos || !IsToken(line.substr(0, colon)))
    return "a header is not \"Name: value\"";
  if (!IsFieldText(line.substr(colon))) return "a header has control characters";
  return std::nullopt;
}

}  // namespace

/// Stores what Beast parses directly in an HttpRequest, so that unused headers cost no allocation.
class RequestParser::BeastParser final : public http::basic_parser<true> {
 public:
  using Error = boost::beast::error_code;

  BeastParser() { header_limit(UINT32_MAX); }  // TakeLine enforces the limit

  /// Parses one line of the head, which comes without its line ending. If `raw` is not empty, it starts with that line.
  Error PutLine(std::string_view line, std::string_view raw) {
    // Beast needs CR LF, and one more byte that shows that the line is not folded. It does not consume that byte.
    const size_t size = line.size() + 2;
    std::string copy;
    if (raw.size() <= size || raw[line.size()] != '\r' || raw[size] == ' ' || raw[size] == '\t') {
      copy = absl::StrCat(ToAbsl(line), "\r\n\r");
      raw = copy;
    }
    Error error;
    const size_t taken = put(boost::asio::const_buffer(raw.data(), size + 1), error);
    return taken == size && error == http::error::need_more ? Error() : error;
  }

  HttpRequest& request() { return request_; }
  bool is_http_1_1() const { return is_http_1_1_; }
  bool has_host() const { return (fields_seen_ & kHostSeen) != 0; }
  bool has_length() const { return has_length_; }
  bool is_at_chunk_end() const { return is_at_chunk_end_; }

 private:
  using Text = boost::beast::string_view;

  void on_request_impl(http::verb, Text method, Text target, int version, Error& error) override {
    std::optional<std::string> origin = OriginForm(target);
    if (!origin.has_value()) {
      error = make_error_code(boost::system::errc::destination_address_required);
      return;
    }
    request_.method = std::string_view(method);
    request_.target = *std::move(origin);
    is_http_1_1_ = version == 11;
    body_limit(BodyBytesMax(request_));
  }

  void on_field_impl(http::field known, Text name, Text value, Error&) override {
    if (known == http::field::content_length) has_length_ = true;
    for (size_t i = 0; i < kFields.size(); ++i) {
      const Field& field = kFields[i];
      if (!IsSameWord(name, field.name)) continue;
      std::string& slot = request_.*field.value;
      const uint32_t seen = uint32_t{1} << i;
      const bool again = (fields_seen_ & seen) != 0;
      fields_seen_ |= seen;
      if (again && field.again == Again::kIgnored) return;
      if (again && field.again == Again::kWrong) request_.repeated_header = field.name;
      if (again && field.again == Again::kList) slot.push_back(',');
      if (field.again != Again::kList) slot.clear();
      slot.append(value.data(), value.size());
      return;
    }
  }

  void on_body_init_impl(const boost::optional<uint64_t>& length, Error&) override {
    request_.body.reserve(static_cast<size_t>(std::min(length.value_or(0), kBodyReserveMax)));
  }

  size_t on_body_impl(Text bytes, Error&) override {
    request_.body.append(bytes.data(), bytes.size());
    return bytes.size();
  }

  size_t on_chunk_body_impl(uint64_t left, Text bytes, Error& error) override {
    is_at_chunk_end_ = left == bytes.size();
    return on_body_impl(bytes, error);
  }

  void on_response_impl(int, Text, int, Error&) override {}
  void on_header_impl(Error&) override {}
  void on_chunk_header_impl(uint64_t, Text, Error&) override {}
  void on_finish_impl(Error&) override {}

  HttpRequest request_;
  uint32_t fields_seen_ = 0;  // one bit for each entry of kFields
  bool is_http_1_1_ = false;
  bool has_length_ = false;
  bool is_at_chunk_end_ = false;
};

RequestParser::RequestParser() : RequestParser(std::make_unique<BeastParser>()) {}
RequestParser::RequestParser(std::unique_ptr<BeastParser> beast) : beast_(std::move(beast)) {}
RequestParser::RequestParser(RequestParser&&) noexcept = default;
RequestParser& RequestParser::operator=(RequestParser&&) noexcept = default;
RequestParser::~RequestParser() = default;

void RequestParser::Reset() {
  // A Beast parser reads only one message. An assignment would keep the memory of the last body.
  std::destroy_at(beast_.get());
  std::construct_at(beast_.get());
  *this = RequestParser(std::move(beast_));
}

HttpRequest& RequestParser::request() { return beast_->request(); }

bool RequestParser::is_http_1_1() const { return beast_->is_http_1_1(); }

bool RequestParser::keep_alive() const {
  // A proxy of HTTP/1.0 passes chunks on without knowing where they end (RFC 9112, 6.1).
  return has_head() && beast_->keep_alive() && (is_http_1_1() || !beast_->chunked());
}

std::optional<uint64_t> RequestParser::content_length() const {
  if (beast_->chunked()) return std::nullopt;
  return beast_->content_length().value_or(0);
}

size_t RequestParser::Put(std::string_view bytes) {
  const size_t given = bytes.size();
  const bool had_head = has_head();
  while (!is_refused() && has_head() == had_head) {
    const bool goes_on = Step(&bytes);
    if (!goes_on) break;
  }
  return given - bytes.size();
}

bool RequestParser::Step(std::string_view* bytes) {
  switch (state_) {
    case State::kBody:
    case State::kChunkData:
      if (bytes->empty()) return false;
      TakeBody(bytes);
      return true;
    case State::kChunkEnd:
      if (bytes->size() < 2) return false;
      if (!bytes->starts_with("\r\n")) Malformed("a chunk is longer than its declared size");
      bytes->remove_prefix(2);
      state_ = State::kChunkSize;
      return true;
    case State::kDone:
      return false;
    case State::kStart:
    case State::kFields:
    case State::kChunkSize:
    case State::kTrailers:
      break;
  }
  const std::string_view raw = *bytes;
  const std::optional<std::string_view> line =
      TakeLine(bytes, state_ == State::kChunkSize ? kChunkLineFree : 0);
  if (!line.has_value()) return false;
  if (state_ == State::kChunkSize) {
    OnChunkSize(*line);
  } else if (state_ == State::kStart) {
    if (!line->empty()) OnRequestLine(*line, raw);
  } else if (state_ == State::kTrailers) {
    OnTrailer(*line);
  } else if (!line->empty()) {
    OnField(*line, raw);
  } else {
    OnHeadEnd();
  }
  return true;
}

void RequestParser::Refuse(Refusal refusal, std::string_view reason) {
  if (is_refused()) return;
  refusal_ = refusal;
  reason_ = reason;
}

std::optional<std::string_view> RequestParser::TakeLine(std::string_view* bytes, size_t free) {
  const size_t newline = bytes->find('\n');
  const bool ends = newline != std::string_view::npos;
  const size_t size = ends ? newline + 1 : bytes->size();
  const size_t counted = size - std::min(size, free);
  if (overhead_ + counted > limits::kHeaderBytesMax) {
    Refuse(Refusal::kHeaderTooLarge, "the header is too large");
    return std::nullopt;
  }
  if (!ends) return std::nullopt;
  overhead_ += counted;
  std::string_view line = bytes->substr(0, newline);
  bytes->remove_prefix(size);
  const LineEnd end = line.ends_with('\r') ? LineEnd::kCrLf : LineEnd::kLf;
  if (end == LineEnd::kCrLf) line.remove_suffix(1);
  if (state_ == State::kStart) {
    line_end_ = end;
  } else if (end != line_end_) {
    // Who types a request ends all lines so; in the midst of others it hides one from a proxy.
    Malformed("the header lines have mixed line endings: all must end with CR LF");
    return std::nullopt;
  }
  return line;
}

void RequestParser::OnRequestLine(std::string_view line, std::string_view raw) {
  // A later minor version counts as 1.1 (RFC 9110, 2.5), but Beast would reject it.
  const BeastParser::Error error =
      line.back() > '1' && EndsWithHttp1(line)
          ? beast_->PutLine(absl::StrCat(ToAbsl(line.substr(0, line.size() - 1)), "1"), {})
          : beast_->PutLine(line, raw);
  if (error) return Malformed(RequestLineError(line, error));
  state_ = State::kFields;
}

void RequestParser::OnField(std::string_view line, std::string_view raw) {
  const std::string_view name = line.substr(0, line.find(':'));
  const bool is_coding = IsSameWord(name, "Transfer-Encoding");
  const bool is_connection = IsSameWord(name, "Connection");
  const bool is_odd_length =
      IsSameWord(name, "Content-Length") &&
      (line.size() > name.size() + kLengthMax.size() || absl::StrContains(ToAbsl(line), ','));
  // Beast would treat Proxy-Connection as Connection, so that header is dropped.
  if (!is_coding && !is_connection && !is_odd_length && !IsSameWord(name, "Proxy-Connection"))
    return ParseField(line, raw);
  if (const auto error = FieldLineError(line)) return Malformed(*error);
  const std::string_view value = WithoutBlanks(line.substr(name.size() + 1));
  if (is_connection) OnConnection(value);
  if (is_odd_length) OnContentLength(value);
  if (is_coding)
    (transfer_coding_.has_value() ? transfer_coding_->append(",") : transfer_coding_.emplace()).append(value);
}

void RequestParser::ParseField(std::string_view line, std::string_view raw) {
  const BeastParser::Error error = beast_->PutLine(line, raw);
  if (!error) return;
  if (error == http::error::bad_content_length) return Malformed("Content-Length is not a number");
  if (error == http::error::multiple_content_length)
    return Malformed("Content-Length is given twice, with two values");
  Malformed(FieldLineError(line).value_or("a header is not valid"));
}

/// Passes on only the options that matter, because Beast would reject a request for any option that is not a token.
void RequestParser::OnConnection(std::string_view value) {
  const auto parse = [this](std::string_view raw) { ParseField(raw.substr(0, raw.find('\r')), raw); };
  for (const absl::string_view part : absl::StrSplit(ToAbsl(value), ',')) {
    const std::string_view option = WithoutBlanks(ToStd(part));
    if (IsSameWord(option, "close")) parse("Connection:close\r\n\r");
    if (IsSameWord(option, "keep-alive")) parse("Connection:keep-alive\r\n\r");
  }
}

/// Caps each number of the list, so that a length beyond 64 bits is reported as too large, not as malformed.
void RequestParser::OnContentLength(std::string_view value) {
  for (const absl::string_view part : absl::StrSplit(ToAbsl(value), ',')) {
    const std::string_view digits = WithoutBlanks(ToStd(part));
    const bool overflows = !digits.empty() &&
                           digits.find_first_not_of("0123456789") == std::string_view::npos &&
                           !ParseUint64(digits).has_value();
    ParseField(absl::StrCat("Content-Length:", ToAbsl(overflows ? kLengthMax : digits)));
    if (is_refused()) return;
  }
}

void RequestParser::OnHeadEnd() {
  if (is_http_1_1() && !beast_->has_host()) return Malformed("Host is missing");
  if (!HasOnly(kHostBytes, request().host)) return Malformed("the Host header is not a valid host");
  if (!is_http_1_1()) request().expect.clear();
  if (!transfer_coding_.has_value()) return ParseFraming("\r\n", State::kBody);
  // Beast skips codings that it does not know, so a proxy could find another end of the body.
  if (!IsSameWord(*transfer_coding_, "chunked"))
    return Malformed("the only Transfer-Encoding that is supported is chunked");
  if (beast_->has_length())
    return Malformed("a request must not have both Content-Length and Transfer-Encoding");
  if (line_end_ != LineEnd::kCrLf) return Malformed("the lines of a chunked request must end with CR LF");
  ParseFraming("Transfer-Encoding:chunked\r\n\r\n", State::kChunkSize);
}

/// Drops the extensions after checking them. Beast would allow control characters in a quoted one.
void RequestParser::OnChunkSize(std::string_view line) {
  const std::string_view digits = line.substr(0, line.find_first_not_of("0123456789abcdefABCDEF"));
  const std::string_view extensions = WithoutBlanks(line.substr(digits.size()));
  const bool sound = !digits.empty() && digits.size() <= kChunkDigitsMax && IsFieldText(extensions) &&
                     (extensions.empty() || extensions.front() == ';');
  if (!sound) return Malformed("the size of a chunk is not a hexadecimal number");
  if (digits.find_first_not_of('0') == std::string_view::npos) {
    state_ = State::kTrailers;  // Beast gets the last chunk after the trailers
    return;
  }
  // Beast reads the CR LF that ends a chunk together with the next size.
  ParseFraming(absl::StrCat(beast_->is_at_chunk_end() ? "\r\n" : "", ToAbsl(digits), "\r\n"),
               State::kChunkData);
}

/// Drops trailers after checking them. Beast would treat them as headers, which no proxy has inspected.
void RequestParser::OnTrailer(std::string_view line) {
  if (line.empty())
    return ParseFraming(beast_->is_at_chunk_end() ? "\r\n0\r\n\r\n" : "0\r\n\r\n", State::kDone);
  if (const auto error = FieldLineError(line)) Malformed(*error);
}

void RequestParser::ParseFraming(std::string_view bytes, State next) {
  BeastParser::Error error;
  beast_->put(boost::asio::const_buffer(bytes.data(), bytes.size()), error);
  if (error == http::error::body_limit) return Refuse(Refusal::kBodyTooLarge, "the body is too large");
  if (error) return Malformed("the framing of the body is not valid");
  state_ = beast_->is_done() ? State::kDone : next;
}

void RequestParser::TakeBody(std::string_view* bytes) {
  BeastParser::Error error;
  bytes->remove_prefix(beast_->put(boost::asio::const_buffer(bytes->data(), bytes->size()), error));
  if (error) return Malformed("the framing of the body is not valid");
  if (beast_->is_at_chunk_end()) state_ = State::kChunkEnd;
  if (beast_->is_done()) state_ = State::kDone;
}

}  // namespace paxledger
