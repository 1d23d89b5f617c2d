#include "api/http/server/request_parser.h"

#include <algorithm>
#include <array>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_split.h"
#include "api/http/wire/limits.h"
#include "base/bytes.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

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

}  // namespace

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
  const std::optional<std::string_view> line =
      TakeLine(bytes, state_ == State::kChunkSize ? kChunkLineFree : 0);
  if (!line.has_value()) return false;
  if (state_ == State::kChunkSize) {
    OnChunkSize(*line);
  } else if (state_ == State::kStart) {
    if (!line->empty()) OnRequestLine(*line);
  } else if (!line->empty()) {
    OnField(*line);
  } else if (state_ == State::kTrailers) {
    state_ = State::kDone;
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

void RequestParser::OnRequestLine(std::string_view line) {
  const size_t first = line.find(' ');
  const size_t last = line.rfind(' ');
  if (first == last || !IsToken(line.substr(0, first)))
    return Malformed("this is not an HTTP request: it must begin with METHOD TARGET HTTP/1.1");
  const std::string_view target = line.substr(first + 1, last - first - 1);
  const std::string_view version = line.substr(last + 1);
  const bool is_http_1 = version.size() == 8 && version.starts_with("HTTP/1.") &&
                         absl::ascii_isdigit(static_cast<uint8_t>(version.back()));
  if (!is_http_1) return Malformed("the HTTP version must be 1.1 or 1.0");
  if (target.empty() ||
      std::any_of(target.begin(), target.end(), [](char c) { return c == ' ' || IsControl(c); }))
    return Malformed("the URL has characters that must be percent-encoded");
  std::optional<std::string> origin = OriginForm(target);
  if (!origin.has_value()) return Malformed("the URL has no host");
  request_.method = line.substr(0, first);
  request_.target = *std::move(origin);
  is_http_1_1_ = version.back() != '0';
  state_ = State::kFields;
}

void RequestParser::OnField(std::string_view line) {
  if (line.front() == ' ' || line.front() == '\t')
    return Malformed("a header continues on another line, which is not supported");
  const size_t colon = line.find(':');
  const std::string_view name = line.substr(0, colon);
  if (colon == std::string_view::npos || !IsToken(name)) return Malformed("a header is not \"Name: value\"");
  const std::string_view value = WithoutBlanks(line.substr(colon + 1));
  if (!IsFieldText(value)) return Malformed("a header has control characters");
  if (state_ == State::kTrailers) return;
  const auto is = [name](std::string_view other) {
    return name.size() == other.size() && absl::EqualsIgnoreCase(ToAbsl(name), ToAbsl(other));
  };
  for (size_t i = 0; i < kFields.size(); ++i) {
    const Field& field = kFields[i];
    if (!is(field.name)) continue;
    std::string& slot = request_.*field.value;
    const uint32_t seen = uint32_t{1} << i;
    const bool again = (fields_seen_ & seen) != 0;
    fields_seen_ |= seen;
    if (again && field.again == Again::kIgnored) return;
    if (again && field.again == Again::kWrong) request_.repeated_header = field.name;
    if (again && field.again == Again::kList) slot.push_back(',');
    if (field.again != Again::kList) slot.clear();
    slot.append(value);
    return;
  }
  if (is("Connection")) return OnConnection(value);
  if (is("Content-Length")) return OnContentLength(value);
  if (!is("Transfer-Encoding")) return;
  transfer_coding_.append(std::exchange(is_chunked_, true) ? "," : "").append(value);
}

void RequestParser::OnConnection(std::string_view value) {
  for (const absl::string_view part : absl::StrSplit(ToAbsl(value), ',')) {
    const absl::string_view option = absl::StripAsciiWhitespace(part);
    if (absl::EqualsIgnoreCase(option, "close")) says_close_ = true;
    if (absl::EqualsIgnoreCase(option, "keep-alive")) says_keep_alive_ = true;
  }
}

void RequestParser::OnContentLength(std::string_view value) {
  // A proxy may join equal ones (RFC 9112, 6.3).
  for (const absl::string_view part : absl::StrSplit(ToAbsl(value), ',')) {
    const std::string_view digits = WithoutBlanks(ToStd(part));
    const bool is_number =
        !digits.empty() && digits.find_first_not_of("0123456789") == std::string_view::npos;
    if (!is_number) return Malformed("Content-Length is not a number");
    const uint64_t length = ParseUint64(digits).value_or(UINT64_MAX);
    if (length_.value_or(length) != length)
      return Malformed("Content-Length is given twice, with two values");
    length_ = length;
  }
}

void RequestParser::OnHeadEnd() {
  if (is_http_1_1_ && (fields_seen_ & kHostSeen) == 0) return Malformed("Host is missing");
  if (!HasOnly(kHostBytes, request_.host)) return Malformed("the Host header is not a valid host");
  if (is_chunked_) {
    // Whoever skips what he does not know would find another end.
    if (!absl::EqualsIgnoreCase(transfer_coding_, "chunked"))
      return Malformed("the only Transfer-Encoding that is supported is chunked");
    if (length_.has_value())
      return Malformed("a request must not have both Content-Length and Transfer-Encoding");
    if (line_end_ != LineEnd::kCrLf) return Malformed("the lines of a chunked request must end with CR LF");
  }
  // A proxy of HTTP/1.0 passes chunks on without knowing where they end (RFC 9112, 6.1).
  keep_alive_ = !says_close_ && (is_http_1_1_ || (says_keep_alive_ && !is_chunked_));
  if (!is_http_1_1_) request_.expect.clear();
  left_ = length_.value_or(0);
  if (left_ > BodyBytesMax(request_)) return Refuse(Refusal::kBodyTooLarge, "the body is too large");
  request_.body.reserve(static_cast<size_t>(std::min(left_, kBodyReserveMax)));
  state_ = is_chunked_ ? State::kChunkSize : left_ > 0 ? State::kBody : State::kDone;
}

std::optional<uint64_t> RequestParser::content_length() const {
  if (is_chunked_) return std::nullopt;
  return length_.value_or(0);
}

void RequestParser::OnChunkSize(std::string_view line) {
  size_t digits = 0;
  uint64_t size = 0;
  while (digits < line.size() && digits <= kChunkDigitsMax &&
         absl::ascii_isxdigit(static_cast<uint8_t>(line[digits]))) {
    const char c = absl::ascii_tolower(static_cast<uint8_t>(line[digits++]));
    size = size * 16 + static_cast<uint64_t>(c <= '9' ? c - '0' : c - 'a' + 10);
  }
  const std::string_view extensions = WithoutBlanks(line.substr(digits));
  const bool sound = digits > 0 && digits <= kChunkDigitsMax && IsFieldText(extensions) &&
                     (extensions.empty() || extensions.front() == ';');
  if (!sound) return Malformed("the size of a chunk is not a hexadecimal number");
  if (size > BodyBytesMax(request_) - request_.body.size())
    return Refuse(Refusal::kBodyTooLarge, "the body is too large");
  left_ = size;
  state_ = size > 0 ? State::kChunkData : State::kTrailers;
}

void RequestParser::TakeBody(std::string_view* bytes) {
  const auto taken = static_cast<size_t>(std::min<uint64_t>(left_, bytes->size()));
  request_.body.append(bytes->substr(0, taken));
  bytes->remove_prefix(taken);
  left_ -= taken;
  if (left_ == 0) state_ = is_chunked_ ? State::kChunkEnd : State::kDone;
}

}  // namespace paxledger
