#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>

#include "absl/status/status.h"
#include "base/digest.h"

struct ssl_st;         // OpenSSL's SSL
struct x509_store_st;  // and X509_STORE

namespace paxledger {

/// The CAs of client certificates, which can be replaced while connections are open.
/// Until the first `Load`, connections keep the settings of their TLS context.
/// Threads: any.
class ClientAuthorities {
 public:
  /// Trusts exactly the CAs in this PEM file from now on. With an empty path, no client is asked for a
  /// certificate.
  /// Errors: kInvalidArgument  the file is unreadable, incomplete or has no certificate; nothing changes
  [[nodiscard]] absl::Status Load(const std::string& path);
  /// Changes whenever the CAs do.
  uint64_t version() const { return version_.load(std::memory_order_acquire); }

  /// Before a handshake. Sessions that began under other CAs will not be resumed. Returns the version used.
  uint64_t Apply(ssl_st* connection) const;
  /// Whether the current CAs give the same verdict on the client's certificate as its handshake did.
  /// A resumed session has lost its intermediate certificates, so false may only mean "connect again".
  bool ConfirmsHandshake(ssl_st* connection) const;

 private:
  mutable std::mutex mutex_;
  std::shared_ptr<x509_store_st> store_;  // guarded by mutex_; null: no certificates are requested
  Digest digest_;                         // guarded by mutex_; of the file
  std::atomic<uint64_t> version_{0};      // written under mutex_
};

}  // namespace paxledger
