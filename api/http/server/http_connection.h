#pragma once

#include <array>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "api/http/server/connection_list.h"
#include "api/http/server/exchange.h"
#include "api/http/server/request_parser.h"
#include "base/async/task.h"

namespace paxledger {

/// One client: reads requests, has them done and writes the answers, one after the other, so that pipelined
/// requests are answered in their order. Silent clients, and those that send slowly, are cut off by deadlines; who reads slowly is
/// served for as long as he reads at all.
/// Owns:    its socket. Borrows `shared` and `room`.
/// Threads: the thread of `shared`.
class HttpConnection {
 public:
  HttpConnection(boost::asio::ip::tcp::socket socket, boost::asio::ssl::context& tls,
                 ConnectionShared& shared, DoorRoom& room);
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;

  /// From the handshake to the end. The connection must live until it returns.
  Task<void> Run();
  /// To be called a few times a second: acts on deadlines.
  void Tick(int64_t now_us);
  /// Ends it as soon as no request is under way. `shared.closing` is set before.
  void Drain();
  /// Ends it at once.
  void Cut();

 private:
  using ErrorCode = boost::system::error_code;
  struct IoResult {
    ErrorCode error;
    size_t bytes = 0;
  };
  struct PeekByte;  // awaiters
  struct ReadSome;
  struct WriteAll;
  struct Handshake;
  struct Shutdown;
  struct DiscardSome;

  enum class Phase : uint8_t { kHandshake, kIdle, kHead, kBody, kWork, kWrite, kClose };
  /// How it ends: what the client may still be sending is read and dropped, or its TLS session breaks, so that it notices.
  enum class End : uint8_t { kPlain, kLinger, kBreak };
  enum class Got : uint8_t {
    kAll,
    kNothing,  // the client went away, or was silent for too long
    kProblem,  // `response_` says what is wrong with it
  };

  /// The TLS session; false: there is none.
  Task<bool> Greet();
  /// Tells who spoke HTTP without TLS what to do instead.
  Task<void> AnswerPlainHttp();
  Task<bool> ServeOne();
  Task<bool> ServeCombined(Permit permit);
  Task<Got> ReadHead();
  Task<Got> ReadBody();
  Task<bool> Fill();
  Task<HttpResponse> AnswerOf(Call call);
  Task<bool> Write(HttpResponse response);
  /// For a client that knows no chunks: the whole body, if it is soon there and small, or why there is none; else its beginning.
  Task<HttpResponse> Gather(HttpResponse response);
  /// The body of `stream`, in chunks where the client knows them, after the head.
  Task<bool> WriteStream(BodyStream& stream);
  Task<bool> WriteOut();
  Task<void> Close();
  Task<void> Linger();
  void BreakTls();

  /// If the credential has ended, a stream is cut at once, and any other connection is closed after its response.
  void CheckCredential();
  /// Whether the client CAs have changed in a way that affects this client's certificate.
  bool NeedsNewHandshake();
  void Enter(Phase phase, absl::Duration deadline);
  /// Gives a client that reads more time, and gives back what others wait for.
  void WatchWrite(int64_t now_us);
  std::string_view Received() const;
  /// Of the request under way; empty where it cannot be shown.
  std::string_view Path();
  Got Refuse(ApiCode code, std::string detail = "");
  Got RefuseParse();
  /// A connection counts for the ledger of its first request with a credential. Returns the last response if that ledger has too many.
  std::optional<HttpResponse> AdmitConnection(const Call& call);
  /// Counts what has come of the body. False: there is no room for it.
  bool HoldBody();
  /// What stands against reading the body; nullopt: nothing.
  std::optional<HttpResponse> AdmitBody(uint64_t announced);

  boost::asio::ssl::stream<boost::asio::ip::tcp::socket> stream_;
  ConnectionShared& shared_;
  DoorRoom& room_;
  boost::beast::flat_buffer in_;
  std::string out_;
  std::shared_ptr<const ClientCertificate> certificate_;  // null: the client showed none
  std::optional<IpAddress> peer_;                         // only if the node has trusted proxies
  uint64_t authorities_version_ = 0;  // of the client CAs that it was last checked against
  bool needs_new_handshake_ = false;
  RequestParser parser_;
  std::optional<Exchange> exchange_;  // of the request of `parser_`
  Permit permit_;                     // of the last request
  bool streams_ = false;              // its answer is a stream, which may go on for long
  HttpResponse response_;
  Phase phase_ = Phase::kHandshake;
  int64_t deadline_us_ = INT64_MAX;
  bool timed_out_ = false;
  bool cut_ = false;
  bool keep_alive_ = false;
  End end_ = End::kPlain;
  Slots::Slot connection_slot_;  // from its first request with a valid credential
  Slots::Slot body_slot_;        // of a large body, until its response is ready
  bool head_only_ = false;
  std::shared_ptr<BodyStream> body_stream_;  // that is being written
  int64_t looked_us_ = 0;                    // at the socket's queue...
  int queued_ = 0;                           // ...which had so many bytes that the client had not taken
};

}  // namespace paxledger
