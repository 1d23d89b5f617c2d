#pragma once

#include <memory>
#include <mutex>
#include <string>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "base/clock.h"

struct ssl_ctx_st;  // OpenSSL's SSL_CTX
struct ssl_st;      // and SSL

namespace paxledger {

/// The TLS settings of the API server, its certificate, and the keys of its session tickets.
/// The context itself holds no certificate: OpenSSL keeps one for each key type, so an earlier one would
/// stay in use beside a new one of another type. Each handshake gets the newest certificate instead.
/// Owns:    the certificate and the keys. Borrows `clock`. Must outlive the context's handshakes.
/// Threads: any.
class ServerTls {
 public:
  /// A ticket key seals new tickets for this long, and opens tickets for twice as long.
  static constexpr absl::Duration kTicketKeyPeriod = absl::Hours(1);

  explicit ServerTls(Clock& clock) : clock_(clock) {}

  struct Files {
    std::string certificate;  // PEM, with the chain
    std::string key;          // PEM
  };
  /// Later handshakes use only this certificate, and resume no earlier session.
  /// Errors: kInvalidArgument  the files are unusable, and the previous certificate stays in use
  [[nodiscard]] absl::Status LoadCertificate(const Files& files);

  /// Call it once, after a certificate is loaded and before the first connection.
  void Configure(ssl_ctx_st* context);

 private:
  struct Identity;

  /// The identity that was the newest when the handshake of `connection` first needed one.
  Identity& IdentityOf(ssl_st* connection);

  Clock& clock_;
  std::mutex mutex_;
  std::shared_ptr<Identity> newest_;  // guarded by mutex_
};

}  // namespace paxledger
