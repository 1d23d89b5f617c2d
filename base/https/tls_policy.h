#pragma once

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>

#include <algorithm>
#include <string>
#include <system_error>

#include "base/check.h"

/// The rules that our TLS clients and servers share.
namespace paxledger {

/// TLS 1.2, or the minimum in this machine's OpenSSL configuration if that is higher. A context that Asio
/// has created no longer tells, because Asio sets its minimum to TLS 1.0.
inline int MinimumTlsVersion() {
  static const int version = [] {
    SSL_CTX* configured = SSL_CTX_new(TLS_method());
    Check(configured != nullptr, "OpenSSL creates a context");
    const auto minimum = static_cast<int>(SSL_CTX_get_min_proto_version(configured));
    SSL_CTX_free(configured);
    return std::max(minimum, TLS1_2_VERSION);
  }();
  return version;
}

/// Trusts every certificate in the PEM file `path`. By default, OpenSSL trusts an intermediate CA only
/// together with its root. Returns false, and leaves an error in OpenSSL's queue, if the file is unusable.
[[nodiscard]] inline bool TrustCaFile(SSL_CTX* context, const char* path) {
  X509_STORE_set_flags(SSL_CTX_get_cert_store(context), X509_V_FLAG_PARTIAL_CHAIN);
  return SSL_CTX_load_verify_file(context, path) == 1;
}

/// Describes the first error in OpenSSL's queue, and empties the queue.
inline std::string TakeOpenSslError() {
  const unsigned long code = ERR_get_error();
  ERR_clear_error();
  if (ERR_SYSTEM_ERROR(code)) return std::system_category().message(ERR_GET_REASON(code));
  const char* reason = ERR_reason_error_string(code);
  return reason != nullptr ? reason : "unknown error";
}

}  // namespace paxledger
