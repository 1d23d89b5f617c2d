#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "api/http/wire/limits.h"
#include "audit/proof/signing.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "services/auth/auth.h"
#include "services/auth/console_sign_in.h"
#include "services/http_client/address.h"
#include "services/runtime/books_origin.h"
#include "services/webhooks/options.h"
#include "txn/context/ledger_service.h"

namespace paxledger {

namespace audit {
class ReportDesk;
}
class DoorKey;
class Monitor;
class Outbound;
class TokenVerifier;
class Tracer;
class Vault;
class WriteGate;

struct ApiServerOptions {
  std::string address = "127.0.0.1";
  uint16_t port = 0;             // 0: any free one
  std::string certificate_path;  // PEM, the chain
  std::string key_path;          // PEM
  std::string data_centre;       // shown on the front page
  std::string cluster_id = {};   // in which the books began, as what is signed names it
  BooksOrigin origin = {};
  std::shared_ptr<const audit::SigningKey> signing_key = {};  // the data centre's, for what it vouches for
  std::vector<ApiKey> keys;
  audit::ReportDesk* reports = nullptr;  // must outlive the server; null: it makes none
  size_t threads = 1;
  size_t connections_max = limits::kConnectionsMax;
  size_t refusals_max = 64;  // clients beyond those who are being told so; past it they are closed at once
  size_t requests_in_flight_max = limits::kRequestsInFlightMax;
  size_t event_streams_max = limits::kEventStreamsMax;
  size_t body_bytes_in_flight_max = limits::kBodyBytesInFlightMax;
  absl::Duration handshake_deadline = absl::Seconds(10);
  absl::Duration header_deadline = absl::Seconds(10);  // from the first byte of a request
  absl::Duration body_deadline = absl::Seconds(10);    // and longer by what came at 64 KiB a second
  absl::Duration idle_deadline = absl::Seconds(60);
  absl::Duration write_deadline = absl::Seconds(30);
  Monitor* monitor = nullptr;  // must outlive the server; null: it has none
  Vault* vault =
      nullptr;  // must outlive the server and the service's last question; null: it keeps no personal data
  std::string client_ca_path = {};  // PEM; empty: no client is asked for a certificate
  // Each of these must outlive the server.
  TokenVerifier* tokens = nullptr;    // null: it knows no issuer
  const DoorKey* door_key = nullptr;  // null: it signs no webhooks and no tokens
  Outbound* outbound = nullptr;       // null: it calls nobody
  Tracer* tracer = nullptr;           // null: it makes no spans
  WebhookOptions webhooks = {};
  std::vector<ConsoleSignIn> console_sign_ins = {};
  std::vector<IpNetwork> trusted_proxies =
      {};  // whose X-Forwarded-For counts; empty: no client's address is recorded
  std::vector<std::string> public_origins = {};  // besides the nodes' own, whose pages may call the API
  std::shared_ptr<WriteGate> write_gate =
      {};  // shared with the node; null: the server makes one without a lease
  std::optional<int64_t> undelete_us = {};  // how long a deletion can be undone; nullopt: 30 days
};

/// The HTTPS door (openapi.yaml): TLS, HTTP/1.1, JSON and the keys of clients on threads of its own;
/// `LedgerService` answers. Where all places are taken, those that were silent for long are closed, and who comes
/// meanwhile is answered 503.
/// Owns:    its threads and connections. Borrows service, clock and metrics, which must outlive it; the
///          service may answer after `Stop`, and nobody hears it.
/// Threads: one caller, never one of its own threads.
class ApiServer {
 public:
  ApiServer(ApiServerOptions options, LedgerService& service, Clock& clock, Metrics& metrics);
  ~ApiServer();
  ApiServer(const ApiServer&) = delete;
  ApiServer& operator=(const ApiServer&) = delete;

  /// Reads certificate and keys, and takes the port. Nothing is answered before `Start`.
  /// Errors: kInvalidArgument  the certificate, its key, the address or an API key in the options cannot be
  /// used
  ///         kAlreadyExists    the port is taken
  ///         kUnavailable      another failure of the machine
  [[nodiscard]] absl::Status Listen();
  /// After Listen.
  uint16_t port() const;
  void Start();
  /// From now on these keys are known. What streams to one that is gone ends, and its connections with it. After Listen; any thread.
  /// Errors: kInvalidArgument  a key cannot be used; then all stays as it is
  [[nodiscard]] absl::Status ReplaceKeys(const std::vector<ApiKey>& keys);
  /// Reads the certificate and its key again, for all connections from now on. After Listen; any thread.
  /// Errors: kInvalidArgument  they cannot be used; then all stays as it is
  [[nodiscard]] absl::Status RenewCertificate();
  /// Trusts the CAs in this PEM file for client certificates from now on; with an empty path, none. Open
  /// connections whose certificate is affected are closed. After Listen; any thread.
  /// Errors: kInvalidArgument  the file cannot be used; nothing changes
  [[nodiscard]] absl::Status ReplaceClientAuthorities(const std::string& path);
  /// From now on there is room for so many clients; where more are there, idle ones are asked to leave. Any thread.
  void LimitConnections(size_t connections_max);
  /// Says "not ready" from now on, and serves on. Any thread.
  void AnnounceStop();
  /// Accepts nobody new, says "not ready", closes idle connections and waits until the requests in flight are
  /// answered.
  /// Errors: kDeadlineExceeded  some were still open after `timeout`; `Stop` cuts them off
  [[nodiscard]] absl::Status Drain(absl::Duration timeout);
  /// Closes what is open and joins the threads. Does nothing the second time.
  void Stop();

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace paxledger
