#include "api/http/server/http_connection.h"

#include <linux/sockios.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>
#include <coroutine>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "api/http/server/client_address.h"
#include "api/http/server/combined_request.h"
#include "api/http/server/response_writer.h"
#include "api/http/wire/limits.h"
#include "api/v1/common/routes.h"
#include "base/check.h"
#include "base/metrics/turn_meter.h"
#include "services/auth/client_certificate.h"

namespace paxledger {

namespace asio = boost::asio;

namespace {

constexpr size_t kReadBytes = 16 << 10;  // a TLS record
constexpr int64_t kSlowestBytesPerSecond = 64 << 10;
constexpr size_t kOutBytesKept = 64 << 10;
// A body up to this long is read although its request is refused: cheaper than a new connection. None is refused for want of room.
constexpr uint64_t kPoliteBodyBytesMax = kDrawnBodyBytesMax;
constexpr absl::Duration kCloseDeadline = absl::Seconds(2);
// A client that reads no answer before it has sent its body gets so long to do it; as nginx has it.
constexpr absl::Duration kLingerDeadline = absl::Seconds(30);
constexpr absl::Duration kLingerSilence = absl::Seconds(5);
constexpr int64_t kLookUs = 1'000'000;  // between two looks at what a client takes
constexpr int kUnansweredMs = 60'000;   // after it a client that answers no packet is gone
// What is gathered for a client of HTTP/1.0, to say how long it is.
constexpr size_t kGatherBytesMax = 1 << 20;
constexpr int64_t kGatherUs = 2'000'000;

/// The time of an upload does not count, or a large body on a slow link would arrive with none left.
void ExtendTimeout(int64_t upload_us, Call* call) {
  call->deadline.monotonic_us += upload_us;
  if (call->unlimited_since_us.has_value()) *call->unlimited_since_us += upload_us;
}

void ResumeInTurn(std::coroutine_handle<> task) {
  const Turn turn;
  task.resume();
}

}  // namespace

// Each awaiter starts one operation of Asio and resumes the task from its completion, which never runs inside
// the start.

/// Looks at the first byte and leaves it there.
struct HttpConnection::PeekByte {
  HttpConnection& connection;
  char byte = 0;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    connection.stream_.next_layer().async_receive(asio::buffer(&byte, 1), asio::socket_base::message_peek,
                                                  [this, task](ErrorCode error, size_t bytes) {
                                                    result = {error, bytes};
                                                    ResumeInTurn(task);
                                                  });
  }
  char await_resume() noexcept { return result.error ? '\0' : byte; }
};

struct HttpConnection::ReadSome {
  HttpConnection& connection;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    connection.stream_.async_read_some(connection.in_.prepare(kReadBytes),
                                       [this, task](ErrorCode error, size_t bytes) {
                                         result = {error, bytes};
                                         ResumeInTurn(task);
                                       });
  }
  IoResult await_resume() noexcept { return result; }
};

struct HttpConnection::WriteAll {
  HttpConnection& connection;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    asio::async_write(connection.stream_, asio::buffer(connection.out_),
                      [this, task](ErrorCode error, size_t bytes) {
                        result = {error, bytes};
                        ResumeInTurn(task);
                      });
  }
  IoResult await_resume() noexcept { return result; }
};

struct HttpConnection::Handshake {
  HttpConnection& connection;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    connection.stream_.async_handshake(asio::ssl::stream_base::server, [this, task](ErrorCode error) {
      result.error = error;
      ResumeInTurn(task);
    });
  }
  IoResult await_resume() noexcept { return result; }
};

struct HttpConnection::Shutdown {
  HttpConnection& connection;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    connection.stream_.async_shutdown([this, task](ErrorCode error) {
      result.error = error;
      ResumeInTurn(task);
    });
  }
  IoResult await_resume() noexcept { return result; }
};

/// Reads past TLS, for what nobody will look at.
struct HttpConnection::DiscardSome {
  HttpConnection& connection;
  IoResult result;
  bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> task) {
    connection.stream_.next_layer().async_read_some(connection.in_.prepare(kReadBytes),
                                                    [this, task](ErrorCode error, size_t bytes) {
                                                      result = {error, bytes};
                                                      ResumeInTurn(task);
                                                    });
  }
  IoResult await_resume() noexcept { return result; }
};

HttpConnection::HttpConnection(asio::ip::tcp::socket socket, asio::ssl::context& tls,
                               ConnectionShared& shared, DoorRoom& room)
    : stream_(std::move(socket), tls), shared_(shared), room_(room) {
  ErrorCode ignored;
  stream_.next_layer().set_option(asio::ip::tcp::no_delay(true), ignored);
  // A stream of events waits for hours, and heartbeats to a machine that is gone would pile up for a quarter of one.
  // The kernel applies this time to a client that stops reading too, so it must be longer than the write deadline.
  const int unanswered_ms = static_cast<int>(std::clamp<int64_t>(
      absl::ToInt64Milliseconds(2 * shared_.options.write_deadline), kUnansweredMs, INT32_MAX));
  (void)setsockopt(stream_.next_layer().native_handle(), IPPROTO_TCP, TCP_USER_TIMEOUT, &unanswered_ms,
                   sizeof(unanswered_ms));
}

void HttpConnection::Enter(Phase phase, absl::Duration deadline) {
  phase_ = phase;
  timed_out_ = false;
  deadline_us_ = deadline == absl::InfiniteDuration()
                     ? INT64_MAX
                     : shared_.api.clock.MonotonicMicros() + absl::ToInt64Microseconds(deadline);
}

void HttpConnection::WatchWrite(int64_t now_us) {
  const int64_t allowed_us = absl::ToInt64Microseconds(shared_.options.write_deadline);
  if (looked_us_ == 0) looked_us_ = now_us;
  // Always look before the deadline cuts the connection: the delay may have been this thread's, not the client's.
  if (now_us < deadline_us_ && now_us - looked_us_ < std::min(kLookUs, allowed_us / 4)) return;
  looked_us_ = now_us;
  int queued = 0;
  const bool known = ioctl(stream_.next_layer().native_handle(), SIOCOUTQ, &queued) == 0;
  if (known && queued != std::exchange(queued_, queued)) deadline_us_ = now_us + allowed_us;
  if (body_stream_ != nullptr) body_stream_->Rest();
}

void HttpConnection::Tick(int64_t now_us) {
  if (phase_ == Phase::kWrite) WatchWrite(now_us);
  CheckCredential();
  if (now_us < deadline_us_ || timed_out_) return;
  timed_out_ = true;
  shared_.metrics.deadlines_passed.Add();
  ErrorCode ignored;
  if (phase_ == Phase::kClose || phase_ == Phase::kWrite || phase_ == Phase::kHandshake) return Cut();
  stream_.next_layer().cancel(ignored);
}

void HttpConnection::Drain() {
  if (phase_ != Phase::kIdle) return;
  ErrorCode ignored;
  stream_.next_layer().cancel(ignored);
}

void HttpConnection::CheckCredential() {
  if (permit_.stands() && !NeedsNewHandshake()) return;
  if (streams_ && (phase_ == Phase::kWork || phase_ == Phase::kWrite)) return Cut();
  Drain();
}

bool HttpConnection::NeedsNewHandshake() {
  if (certificate_ == nullptr || needs_new_handshake_) return needs_new_handshake_;
  const uint64_t version = shared_.client_authorities.version();
  if (std::exchange(authorities_version_, version) != version)
    needs_new_handshake_ = !shared_.client_authorities.ConfirmsHandshake(stream_.native_handle());
  return needs_new_handshake_;
}

void HttpConnection::Cut() {
  cut_ = true;
  ErrorCode ignored;
  stream_.next_layer().close(ignored);
}

Task<void> HttpConnection::Run() {
  const bool greeted = co_await Greet();
  if (!greeted) {
    shared_.metrics.handshakes_failed.Add();
    Cut();
    co_return;
  }
  while (!cut_) {
    const bool goes_on = co_await ServeOne();
    if (!goes_on) break;
  }
  co_await Close();
  connection_slot_.reset();
}

Task<bool> HttpConnection::Greet() {
  Enter(Phase::kHandshake, shared_.options.handshake_deadline);
  // A session begins with a record of type 22, a request with a method.
  const char first = co_await PeekByte{*this, 0, {}};
  if (first >= 'A' && first <= 'Z') {
    co_await AnswerPlainHttp();
    co_return false;
  }
  authorities_version_ = shared_.client_authorities.Apply(stream_.native_handle());
  IoResult handshake = co_await Handshake{*this, {}};
  if (handshake.error) co_return false;
  certificate_ = CertificateOf(stream_.native_handle());
  if (!shared_.options.trusted_proxies.empty()) {
    const asio::ip::address peer = stream_.next_layer().remote_endpoint(handshake.error).address();
    if (handshake.error) co_return false;
    peer_ =
        peer.is_v4() ? IpAddress::OfIpv4(peer.to_v4().to_bytes().data()) : IpAddress{peer.to_v6().to_bytes()};
  }
  co_return true;
}

Task<void> HttpConnection::AnswerPlainHttp() {
  shared_.metrics.CountRequest(400);
  const std::string response = HttpsRequiredResponse();
  // A new connection has room for a line; where it has not, nobody reads it.
  (void)send(stream_.next_layer().native_handle(), response.data(), response.size(),
             MSG_DONTWAIT | MSG_NOSIGNAL);
  co_await Linger();
}

std::string_view HttpConnection::Received() const {
  return {static_cast<const char*>(in_.data().data()), in_.size()};
}

Task<bool> HttpConnection::Fill() {
  IoResult read = co_await ReadSome{*this, {}};
  if (!read.error) in_.commit(read.bytes);
  co_return !read.error;
}

std::string_view HttpConnection::Path() { return PathOf(parser_.request()); }

HttpConnection::Got HttpConnection::Refuse(ApiCode code, std::string detail) {
  response_ = ProblemAt(code, Path(), std::move(detail));
  keep_alive_ = false;
  end_ = End::kLinger;
  return Got::kProblem;
}

HttpConnection::Got HttpConnection::RefuseParse() {
  switch (parser_.refusal()) {
    case RequestParser::Refusal::kHeaderTooLarge:
      return Refuse(ApiCode::kHeaderTooLarge,
                    absl::StrCat("the headers, including chunk framing, can have at most ",
                                 limits::kHeaderBytesMax, " bytes"));
    case RequestParser::Refusal::kBodyTooLarge:
      return Refuse(ApiCode::kBodyTooLarge,
                    absl::StrCat("a body may have at most ", BodyBytesMax(parser_.request()), " bytes"));
    case RequestParser::Refusal::kNone:
    case RequestParser::Refusal::kMalformed:
      break;
  }
  return Refuse(ApiCode::kMalformedRequest, std::string(parser_.reason()));
}

Task<HttpConnection::Got> HttpConnection::ReadHead() {
  parser_.Reset();
  exchange_.emplace(shared_, parser_.request());
  head_only_ = false;
  keep_alive_ = false;
  Enter(in_.size() == 0 ? Phase::kIdle : Phase::kHead,
        in_.size() == 0 ? shared_.options.idle_deadline : shared_.options.header_deadline);
  while (true) {
    if (in_.size() > 0) {
      in_.consume(parser_.Put(Received()));
      if (parser_.is_refused()) co_return RefuseParse();
      if (parser_.has_head()) break;
      const bool has_begun = parser_.has_begun() || in_.size() > 0;
      // An empty line behind a request begins none, and nobody must be told that the next one came too slowly.
      if (has_begun && phase_ == Phase::kIdle) Enter(Phase::kHead, shared_.options.header_deadline);
      if (!has_begun && phase_ == Phase::kHead) Enter(Phase::kIdle, shared_.options.idle_deadline);
    }
    if (phase_ == Phase::kIdle && shared_.closing) co_return Got::kNothing;
    const bool filled = co_await Fill();
    if (!filled && timed_out_ && phase_ == Phase::kHead) {
      co_return Refuse(ApiCode::kRequestTimeout,
                       "the header did not arrive in time; this attempt had no effect. Retry the request");
    }
    if (!filled) co_return Got::kNothing;
  }
  // No 401: a new handshake may show that the client is still trusted, and clients retry after a close.
  if (NeedsNewHandshake()) co_return Got::kNothing;
  HttpRequest& head = parser_.request();
  head.certificate = certificate_;
  if (peer_.has_value())
    head.client_address = ClientAddress(*peer_, head.forwarded_for, shared_.options.trusted_proxies);
  keep_alive_ = parser_.keep_alive();
  head_only_ = head.method == "HEAD";
  exchange_->Open();
  co_return Got::kAll;
}

Task<HttpConnection::Got> HttpConnection::ReadBody() {
  if (parser_.is_done()) co_return Got::kAll;
  Enter(Phase::kBody, shared_.options.body_deadline);
  const int64_t allowed_us = absl::ToInt64Microseconds(shared_.options.body_deadline);
  const int64_t began_us = shared_.api.clock.MonotonicMicros();
  if (!parser_.request().expect.empty() && in_.size() == 0) {
    out_ = ContinueResponse();
    IoResult written = co_await WriteAll{*this, {}};
    if (written.error) co_return Got::kNothing;
  }
  while (true) {
    if (in_.size() > 0) {
      in_.consume(parser_.Put(Received()));
      if (parser_.is_refused()) co_return RefuseParse();
      const bool has_room = HoldBody();
      if (!has_room)
        co_return Refuse(ApiCode::kOverloaded,
                         "too many concurrent large requests; this attempt had no effect. Retry in a moment");
      if (parser_.is_done()) co_return Got::kAll;
    }
    // What has come at a fair pace earns more time, so that only slow clients are cut off; silence earns none.
    const auto received = static_cast<int64_t>(parser_.request().body.size());
    deadline_us_ = std::min(began_us + allowed_us + received * 1'000'000 / kSlowestBytesPerSecond,
                            shared_.api.clock.MonotonicMicros() + allowed_us);
    const bool filled = co_await Fill();
    if (!filled && timed_out_)
      co_return Refuse(ApiCode::kRequestTimeout,
                       "the body did not arrive in time; this attempt had no effect. Retry the request");
    if (!filled) co_return Got::kNothing;
  }
}

std::optional<HttpResponse> HttpConnection::AdmitConnection(const Call& call) {
  if (connection_slot_ != nullptr || call.permit.principal == nullptr) return std::nullopt;
  connection_slot_ = room_.connections.Take(exchange_->claimant());
  if (connection_slot_ != nullptr) return std::nullopt;
  shared_.metrics.connections_refused.Add();
  keep_alive_ = false;
  Problem problem{
      KindOf(ApiCode::kOverloaded),
      "this node has no more client connections for this ledger or key; this attempt had no effect. "
      "Use an open connection, or retry at another endpoint",
      call.path,
      {}};
  problem.kind.status = 503;  // another node may have room
  return RenderProblem(problem);
}

bool HttpConnection::HoldBody() {
  const size_t bytes = parser_.request().body.size();
  if (bytes <= kPoliteBodyBytesMax) return true;
  if (body_slot_ != nullptr) return room_.body_bytes.Grow(body_slot_, bytes);
  body_slot_ = room_.body_bytes.Take(exchange_->claimant(), bytes);
  return body_slot_ != nullptr;
}

std::optional<HttpResponse> HttpConnection::AdmitBody(uint64_t announced) {
  // What has come counts, not what others announced: they may never send it.
  const bool has_room =
      announced <= kPoliteBodyBytesMax || room_.body_bytes.HasRoom(exchange_->claimant(), announced);
  if (has_room) return std::nullopt;
  return ProblemAt(ApiCode::kOverloaded, Path(),
                   "too many concurrent large requests; this attempt had no effect. Retry in a moment");
}

Task<HttpResponse> HttpConnection::AnswerOf(Call call) {
  Enter(Phase::kWork, absl::InfiniteDuration());
  permit_ = call.permit;
  streams_ = false;
  const bool only_reads = call.only_reads();
  HttpResponse response = co_await exchange_->Answer(std::move(call));
  if (only_reads && NeedsNewHandshake()) Cut();
  streams_ = response.stream != nullptr;
  co_return response;
}

/// True: the connection may carry another request.
Task<bool> HttpConnection::ServeOne() {
  Got got = co_await ReadHead();
  if (got == Got::kNothing) co_return false;
  if (got == Got::kProblem) {
    co_await Write(std::move(response_));
    co_return false;
  }
  const uint64_t announced =
      parser_.is_done() ? 0 : parser_.content_length().value_or(uint64_t{limits::kBodyBytesMax});
  std::variant<Call, HttpResponse> admitted =
      Admit(parser_.request(), Routes(), shared_.api.authenticator, shared_.api.clock);
  std::optional<HttpResponse> refused;
  if (HttpResponse* problem = std::get_if<HttpResponse>(&admitted)) {
    refused = std::move(*problem);
  } else {
    exchange_->Attribute(std::get<Call>(admitted));
    refused = AdmitConnection(std::get<Call>(admitted));
    if (!refused.has_value()) refused = AdmitBody(announced);
  }
  // Who asked whether to send the body is told now, and may then send it or another request: nobody could tell which.
  const bool asked = announced > 0 && !parser_.request().expect.empty() && in_.size() == 0;
  // A short body is read in any case, and tells a retry where nothing in the head does.
  const bool by_head = asked || announced > kPoliteBodyBytesMax;
  const bool is_combined =
      !refused.has_value() && TakesCombined(std::get<Call>(admitted).route) && IsCombined(parser_.request());
  if (by_head && !refused.has_value() && !is_combined)
    refused = exchange_->Judge(std::get<Call>(admitted), parser_.content_length().value_or(0));
  if (by_head && refused.has_value()) {
    keep_alive_ = false;
    end_ = End::kLinger;
    co_await Write(*std::move(refused));
    co_return false;
  }
  const int64_t admitted_us = shared_.api.clock.MonotonicMicros();
  got = co_await ReadBody();
  if (got == Got::kAll && NeedsNewHandshake()) got = Got::kNothing;
  if (is_combined && got == Got::kAll) {
    const bool goes_on = co_await ServeCombined(std::get<Call>(admitted).permit);
    co_return goes_on;
  }
  if (!refused.has_value() && got == Got::kAll) {
    Call& call = std::get<Call>(admitted);
    call.body = std::move(parser_.request().body);
    ExtendTimeout(shared_.api.clock.MonotonicMicros() - admitted_us, &call);
    if (!by_head) refused = exchange_->Judge(call, call.body.size());
    if (!refused.has_value()) refused = co_await AnswerOf(std::move(call));
  }
  body_slot_.reset();
  if (got == Got::kNothing) co_return false;
  if (got == Got::kProblem) refused = std::move(response_);
  const bool written = co_await Write(*std::move(refused));
  co_return written&& keep_alive_;
}

Task<bool> HttpConnection::ServeCombined(Permit permit) {
  Enter(Phase::kWork, absl::InfiniteDuration());
  permit_ = std::move(permit);
  streams_ = false;  // if the key is revoked meanwhile, the outcomes are still reported
  exchange_->LeaveCountingToParts();
  const auto combined = std::make_shared<CombinedRequest>(shared_);
  HttpResponse response = co_await combined->Start(parser_.request(), std::move(parser_.request().body));
  const bool written = co_await Write(std::move(response));
  Enter(Phase::kWork, absl::InfiniteDuration());
  co_await combined->Join();
  body_slot_.reset();
  co_return written&& keep_alive_;
}

Task<bool> HttpConnection::Write(HttpResponse response) {
  if (response.stream != nullptr && !parser_.is_http_1_1() && !head_only_ && !response.stream->is_endless()) {
    response = co_await Gather(std::move(response));
  }
  if (shared_.closing) keep_alive_ = false;
  exchange_->Close(&response);
  // To a client of HTTP/1.0 the end of the connection is the end of a stream.
  if (response.stream != nullptr && !parser_.is_http_1_1()) keep_alive_ = false;
  out_.clear();
  AppendResponseHead(response,
                     {.date = shared_.date, .is_http_1_1 = parser_.is_http_1_1(), .keep_alive = keep_alive_},
                     &out_);
  if (!head_only_) out_.append(response.body);
  const bool written = co_await WriteOut();
  if (!written || response.stream == nullptr || head_only_) co_return written;
  body_stream_ = std::move(response.stream);
  const bool streamed = co_await WriteStream(*body_stream_);
  body_stream_.reset();
  co_return streamed;
}

Task<HttpResponse> HttpConnection::Gather(HttpResponse response) {
  Enter(Phase::kWork, absl::InfiniteDuration());
  const int64_t until_us = shared_.api.clock.MonotonicMicros() + kGatherUs;
  while (!cut_ && response.body.size() < kGatherBytesMax && shared_.api.clock.MonotonicMicros() < until_us) {
    std::optional<std::string> piece = co_await response.stream->Next();
    CheckCredential();
    if (piece.has_value()) {
      response.body.append(*piece);
      continue;
    }
    if (!response.stream->whole())
      co_return ProblemAt(ApiCode::kUnavailable, Path(),
                          "the server could not produce the complete response; this attempt had no effect. "
                          "Retry the request");
    response.stream.reset();
    break;
  }
  co_return response;
}

Task<bool> HttpConnection::WriteOut() {
  Enter(Phase::kWrite, shared_.options.write_deadline);
  looked_us_ = 0;
  queued_ = -1;  // what an earlier write had queued says nothing about this one
  IoResult written = co_await WriteAll{*this, {}};
  if (out_.capacity() > kOutBytesKept) std::string().swap(out_);
  co_return !written.error && !cut_;
}

Task<bool> HttpConnection::WriteStream(BodyStream& stream) {
  const bool chunked = parser_.is_http_1_1();
  while (true) {
    Enter(Phase::kWork, absl::InfiniteDuration());
    std::optional<std::string> piece = co_await stream.Next();
    CheckCredential();
    if (cut_) co_return false;
    const bool ends = !piece.has_value();
    if (ends && !stream.whole()) {
      if (!chunked) end_ = End::kBreak;
      co_return false;
    }
    if (ends && !chunked) co_return true;
    out_.clear();
    if (ends) {
      AppendLastBodyChunk(&out_);
    } else if (chunked) {
      AppendBodyChunk(*piece, &out_);
    } else {
      out_.append(*piece);
    }
    const bool written = co_await WriteOut();
    if (ends || !written) co_return written;
  }
}

Task<void> HttpConnection::Close() {
  if (end_ == End::kBreak) BreakTls();
  if (cut_) co_return;
  Enter(Phase::kClose, kCloseDeadline);
  IoResult shut = co_await Shutdown{*this, {}};
  // A socket closed over unread input resets the connection, and the client may lose the answer: so read on.
  if (end_ == End::kLinger && !cut_ && shut.error != asio::error::eof) co_await Linger();
  Cut();
}

Task<void> HttpConnection::Linger() {
  Enter(Phase::kClose, kLingerDeadline);
  const int64_t until_us = deadline_us_;
  ErrorCode ignored;
  (void)stream_.next_layer().shutdown(asio::ip::tcp::socket::shutdown_send, ignored);
  in_.consume(in_.size());
  while (!cut_) {
    deadline_us_ =
        std::min(until_us, shared_.api.clock.MonotonicMicros() + absl::ToInt64Microseconds(kLingerSilence));
    IoResult read = co_await DiscardSome{*this, {}};
    if (read.error) break;
  }
}

/// Whoever reads up to the end of the connection, as HTTP/1.0 has it, takes an end of the session for that of the body, and many a proxy
/// any end. None overlooks a record that cannot be deciphered: an alert in clear, "internal error".
void HttpConnection::BreakTls() {
  static constexpr std::string_view kAlert("\x15\x03\x03\x00\x02\x02\x50", 7);
  const int socket = stream_.next_layer().native_handle();
  const auto sent = send(socket, kAlert.data(), kAlert.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  ErrorCode ignored;
  if (sent != static_cast<ssize_t>(kAlert.size()))
    (void)stream_.next_layer().set_option(asio::socket_base::linger(true, 0), ignored);
  Cut();
}

}  // namespace paxledger
