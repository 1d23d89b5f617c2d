#pragma once

#include <openssl/ssl.h>

#include <algorithm>
#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/url/parse.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/https/response_parser.h"
#include "base/https/tls_policy.h"
#include "base/https/trouble.h"

/// A connection to a node's API, for the C++ client and for ledgerd's own commands. Each includes it once: Asio and Beast compile slowly.
namespace paxledger {

struct ClientCall;

/// A proxy that is reached with HTTP CONNECT.
struct ForwardProxy {
  std::string host;
  uint16_t port = 0;
  std::string header;  // Proxy-Authorization with its line end, or empty
};

/// Errors: kInvalidArgument, without the URL, because it may have a password
inline absl::StatusOr<ForwardProxy> ParseForwardProxy(const std::string& url) {
  const auto parsed = boost::urls::parse_uri(url);
  if (!parsed || parsed->scheme() != "http" || parsed->encoded_host().empty() ||
      (parsed->has_port() && parsed->port_number() == 0))
    return absl::InvalidArgumentError("the proxy must be http://HOST:PORT or http://USER:PASSWORD@HOST:PORT");
  ForwardProxy proxy{parsed->host_address(), parsed->has_port() ? parsed->port_number() : uint16_t{80}, ""};
  if (parsed->has_userinfo())
    proxy.header = absl::StrCat("Proxy-Authorization: Basic ",
                                absl::Base64Escape(parsed->user() + ":" + parsed->password()), "\r\n");
  return proxy;
}

/// Where a connection leads, and the TLS session that shortens the next handshake.
struct ClientEndpointAddress {
  std::string url;
  std::string host;
  uint16_t port = 0;
  bool numeric = false;  // an IP address: connected without a name lookup, and no SNI
  std::string ca_file;   // who may sign its certificate
  std::shared_ptr<SSL_SESSION> session;
  size_t first = 0;    // of the addresses of a name, the one to begin with
  std::string prefix;  // the path of a gateway, without a final slash
  std::optional<ForwardProxy> proxy;

  std::string authority() const {
    return absl::StrCat(absl::StrContains(host, ':') ? "[" + host + "]" : host, ":", port);
  }
};

/// Errors: kInvalidArgument
inline absl::StatusOr<ClientEndpointAddress> ParseEndpoint(const std::string& url) {
  const auto parsed = boost::urls::parse_uri(url);
  if (!parsed || parsed->scheme() != "https" || parsed->encoded_host().empty()) {
    return absl::InvalidArgumentError(
        absl::StrCat("endpoint '", url, "' is not of the form https://host:port"));
  }
  uint32_t port = 443;
  const std::string named(parsed->port());
  if (!named.empty() && (!absl::SimpleAtoi(named, &port) || port < 1 || port > UINT16_MAX))
    return absl::InvalidArgumentError(absl::StrCat("endpoint '", url, "' must have a port from 1 to 65535"));
  ClientEndpointAddress address;
  address.url = url;
  address.host = parsed->host_address();
  address.port = static_cast<uint16_t>(port);
  address.prefix = std::string(parsed->encoded_path());
  while (address.prefix.ends_with('/')) address.prefix.pop_back();
  if ((address.prefix + "/").starts_with("/v1/")) address.prefix.clear();  // the API's own path
  boost::system::error_code error;
  boost::asio::ip::make_address(address.host, error);
  address.numeric = !error;
  return address;
}

/// Makes `tls` accept only `MinimumTlsVersion()` or later, and only servers whose certificate is signed by a CA in `ca_file`.
/// Errors: kInvalidArgument  the file cannot be read
inline absl::Status TrustOnly(const std::string& ca_file, boost::asio::ssl::context& tls) {
  ERR_clear_error();
  if (!TrustCaFile(tls.native_handle(), ca_file.c_str()))
    return absl::InvalidArgumentError(absl::StrCat("CA file '", ca_file, "': ", TakeOpenSslError()));
  SSL_CTX_set_verify(tls.native_handle(), SSL_VERIFY_PEER, nullptr);
  SSL_CTX_set_min_proto_version(tls.native_handle(), MinimumTlsVersion());
  return absl::OkStatus();
}

/// Where an SSL object keeps the address that it was made for.
inline int SessionSlot() {
  static const int slot = SSL_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return slot;
}

/// Keeps the newest ticket of an endpoint for its next connection.
inline int KeepSession(SSL* ssl, SSL_SESSION* session) {
  auto* address = static_cast<ClientEndpointAddress*>(SSL_get_ex_data(ssl, SessionSlot()));
  if (address == nullptr) return 0;
  address->session = std::shared_ptr<SSL_SESSION>(session, SSL_SESSION_free);
  return 1;  // the reference is ours now
}

/// One TLS connection with one exchange at a time.
/// Owns:    the socket. Keeps itself alive while an operation is under way.
/// Threads: the client's.
class ClientConnection : public std::enable_shared_from_this<ClientConnection> {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void OnReady(ClientConnection& connection) = 0;
    /// Of the body of a 200, where it `streams`; OnResponse comes without a body then.
    virtual void OnPiece(ClientConnection& connection, std::string_view piece) = 0;
    virtual void OnResponse(ClientConnection& connection, ClientResponse response) = 0;
    /// Called once; the connection does nothing more.
    virtual void OnLost(ClientConnection& connection, DoorTrouble why) = 0;
  };

  ClientConnection(boost::asio::io_context& io, boost::asio::ssl::context& tls,
                   ClientEndpointAddress& address, Owner& owner, size_t endpoint_index)
      : endpoint(endpoint_index), address_(address), owner_(owner), resolver_(io), stream_(io, tls) {}

  void Open();
  /// Only when ready and idle.
  void Exchange(std::string request) {
    Check(ready_ && !lost_, "an exchange needs a ready connection");
    out_ = std::move(request);
    is_request_sent_ = false;
    // A server may reject a request before it has read the body, and then stop reading or close. So the
    // response is read during the upload, and it is the read that reports a broken connection.
    boost::asio::async_write(stream_, boost::asio::buffer(out_),
                             [self = shared_from_this()](boost::system::error_code error, size_t) {
                               self->is_request_sent_ = !error;
                             });
    Read();
  }
  /// Reports the loss and closes.
  void Lose(DoorTrouble why) {
    if (lost_) return;
    Close();
    owner_.OnLost(*this, std::move(why));
  }
  /// What it waits for, where that takes too long.
  DoorTrouble Slowness() const;
  /// Closes without a report.
  void Close() {
    lost_ = true;
    boost::system::error_code ignored;
    resolver_.cancel();
    stream_.lowest_layer().close(ignored);
  }
  bool ready() const { return ready_; }
  SSL* ssl() { return stream_.native_handle(); }

  // The owner's notes.
  const size_t endpoint;
  std::shared_ptr<ClientCall> call;  // the exchange under way
  int64_t began_us = 0;              // the exchange
  bool reads_location = false;       // it reads the Location of a 202, so its answer is not the request's
  bool streams = false;              // the body is given on as it comes
  bool wants_html = false;           // otherwise a page is not given on
  int64_t expires_us = 0;            // when opening, or the exchange, has taken too long
  int64_t idle_since_us = 0;

 private:
  using Tcp = boost::asio::ip::tcp;
  static constexpr size_t kReadBytes = 32 << 10;

  enum class Phase : uint8_t { kLookup, kConnect, kHandshake };

  void Connect(const Tcp::resolver::results_type& addresses);
  void OpenTunnel();
  void ReadTunnel();
  void Handshake();
  bool ExpectName();
  void Read();
  void Take(size_t bytes);
  void TakeEnd(const boost::system::error_code& error);
  void Deliver();

  ClientEndpointAddress& address_;
  Owner& owner_;
  Tcp::resolver resolver_;
  boost::asio::ssl::stream<Tcp::socket> stream_;
  std::string out_;
  boost::beast::flat_buffer in_;
  ResponseParser parser_;
  Phase phase_ = Phase::kLookup;
  std::string certificate_trouble_;
  bool is_request_sent_ = false;
  bool ready_ = false;
  bool lost_ = false;
};

inline DoorTrouble ClientConnection::Slowness() const {
  if (ready_) return {"it did not respond in time"};
  switch (phase_) {
    case Phase::kLookup:
      return {absl::StrCat("the name '", address_.host, "' could not be resolved in time")};
    case Phase::kConnect:
      return {
          "the connection was not accepted in time: is the address right, and does a firewall let it "
          "through?"};
    case Phase::kHandshake:
      return {
          "it accepts connections but does not respond: is it still starting, and is this its HTTPS port?"};
  }
  return {};
}

inline void ClientConnection::Open() {
  const std::optional<ForwardProxy>& proxy = address_.proxy;
  if (address_.numeric && !proxy.has_value()) {
    boost::system::error_code error;
    const auto ip = boost::asio::ip::make_address(address_.host, error);
    Check(!error, "a numeric endpoint was parsed before");
    return Connect(Tcp::resolver::results_type::create(Tcp::endpoint(ip, address_.port), address_.host,
                                                       std::to_string(address_.port)));
  }
  const std::string& host = proxy.has_value() ? proxy->host : address_.host;
  resolver_.async_resolve(host, std::to_string(proxy.has_value() ? proxy->port : address_.port),
                          [self = shared_from_this(), host](boost::system::error_code error,
                                                            const Tcp::resolver::results_type& found) {
                            if (self->lost_) return;
                            if (error) return self->Lose(LookupTrouble(host, error));
                            self->Connect(found);
                          });
}

inline void ClientConnection::Connect(const Tcp::resolver::results_type& addresses) {
  phase_ = Phase::kConnect;
  std::vector<Tcp::endpoint> in_turn(addresses.begin(), addresses.end());
  if (!in_turn.empty())
    std::ranges::rotate(in_turn,
                        in_turn.begin() + static_cast<std::ptrdiff_t>(address_.first % in_turn.size()));
  boost::asio::async_connect(
      stream_.lowest_layer(), in_turn,
      [self = shared_from_this()](boost::system::error_code error, const Tcp::endpoint&) {
        if (self->lost_) return;
        const bool has_proxy = self->address_.proxy.has_value();
        if (!error) return has_proxy ? self->OpenTunnel() : self->Handshake();
        DoorTrouble why = ConnectTrouble(error);
        if (has_proxy) why.text = "cannot connect to the proxy: " + error.message();
        self->Lose(std::move(why));
      });
}

inline void ClientConnection::OpenTunnel() {
  out_ = absl::StrCat("CONNECT ", address_.authority(), " HTTP/1.1\r\nHost: ", address_.authority(), "\r\n",
                      address_.proxy->header, "\r\n");
  // If it fails, so does the read.
  boost::asio::async_write(stream_.next_layer(), boost::asio::buffer(out_),
                           [self = shared_from_this()](boost::system::error_code, size_t) {
                             self->out_.clear();
                             if (!self->lost_) self->ReadTunnel();
                           });
}

// Only the status counts: a 2xx to CONNECT has no body, whatever its header says (RFC 9110, 9.3.6). No byte
// of TLS can follow it yet, because the client speaks first.
inline void ClientConnection::ReadTunnel() {
  boost::asio::async_read_until(
      stream_.next_layer(), boost::asio::dynamic_buffer(out_, ResponseParser::kHeaderBytesMax), "\r\n\r\n",
      [self = shared_from_this()](boost::system::error_code error, size_t header_bytes) {
        if (self->lost_) return;
        if (error == boost::asio::error::not_found)
          return self->Lose({"the proxy's response has a header larger than 64 KiB"});
        if (error) return self->Lose({"the proxy did not respond: " + error.message()});
        if (!self->out_.starts_with("HTTP/")) return self->Lose({"the proxy did not respond with HTTP"});
        const std::string status = self->out_.substr(self->out_.find(' ') + 1, 3);
        self->out_.erase(0, header_bytes);
        if (status.starts_with('1')) return self->ReadTunnel();
        if (status.starts_with('2')) return self->Handshake();
        const bool lasts = status.starts_with('4') && status != "408" && status != "429";
        self->Lose({"the proxy responded with " + status, lasts ? Outlook::kLasting : Outlook::kMayPass});
      });
}

/// The certificate must be for this host. OpenSSL checks it, which says then what is wrong.
inline bool ClientConnection::ExpectName() {
  X509_VERIFY_PARAM* expected = SSL_get0_param(stream_.native_handle());
  const std::string& host = address_.host;
  return (address_.numeric ? X509_VERIFY_PARAM_set1_ip_asc(expected, host.c_str())
                           : X509_VERIFY_PARAM_set1_host(expected, host.data(), host.size())) == 1;
}

inline void ClientConnection::Handshake() {
  phase_ = Phase::kHandshake;
  boost::system::error_code ignored;
  stream_.lowest_layer().set_option(Tcp::no_delay(true), ignored);
  if (!ExpectName())
    return Lose(
        {"a certificate cannot name this address: use the name of the server instead", Outlook::kLasting});
  stream_.set_verify_callback(
      [this](const bool sound, boost::asio::ssl::verify_context& checked) {
        if (!sound && certificate_trouble_.empty())
          certificate_trouble_ = CertificateTrouble(checked.native_handle(), address_.host, address_.ca_file);
        return sound;
      },
      ignored);
  SSL* ssl = stream_.native_handle();
  if (!address_.numeric) {
    SSL_set_tlsext_host_name(ssl, address_.host.c_str());
  }
  if (address_.session != nullptr) {
    SSL_set_session(ssl, address_.session.get());
  }
  stream_.async_handshake(boost::asio::ssl::stream_base::client,
                          [self = shared_from_this()](boost::system::error_code error) {
                            if (self->lost_) return;
                            if (error) return self->Lose(HandshakeTrouble(error, self->certificate_trouble_));
                            self->ready_ = true;
                            self->owner_.OnReady(*self);
                          });
}

inline void ClientConnection::Read() {
  stream_.async_read_some(in_.prepare(kReadBytes),
                          [self = shared_from_this()](boost::system::error_code error, size_t bytes) {
                            if (self->lost_) return;
                            if (error) return self->TakeEnd(error);
                            self->Take(bytes);
                          });
}

inline void ClientConnection::Take(size_t bytes) {
  in_.commit(bytes);
  in_.consume(parser_.Put({static_cast<const char*>(in_.data().data()), in_.size()}));
  if (!parser_.error().empty()) return Lose({parser_.error()});
  if (streams && parser_.has_header()) {
    const ClientResponse& response = parser_.response();
    if (response.status == 200 && response.has_request_id && (wants_html || !response.is_html) &&
        !response.body.empty())
      owner_.OnPiece(*this, parser_.TakeBody());
  }
  if (!parser_.is_done()) return Read();
  Deliver();
}

inline void ClientConnection::TakeEnd(const boost::system::error_code& error) {
  // Asio reports `eof` only after a close_notify.
  const auto closure = error == boost::asio::error::eof ? ResponseParser::Closure::kCloseNotify
                                                        : ResponseParser::Closure::kAbrupt;
  if (!parser_.IsCompleteAt(closure)) return Lose(ExchangeTrouble(error));
  Deliver();
}

inline void ClientConnection::Deliver() {
  ClientResponse response = parser_.Release();
  // What is left of this exchange would be taken for a part of the next one.
  if (!is_request_sent_ || in_.size() > 0) response.keep_alive = false;
  owner_.OnResponse(*this, std::move(response));
}

}  // namespace paxledger
