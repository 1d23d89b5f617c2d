#pragma once

#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "base/digest.h"

struct ssl_ctx_st;  // OpenSSL's SSL_CTX
struct ssl_st;      // and SSL

namespace paxledger {

/// What a client proved in the TLS handshake: that it has the private key of this certificate.
struct ClientCertificate {
  Digest sha256;  // of its DER form
  /// Its subject's alternative names (DNS names in lower case, URIs, mail addresses), each as it stands there, without a
  /// prefix. Empty unless the client CA vouches for the certificate.
  std::vector<std::string> names;
};

/// Makes a server ask its clients for a certificate. One who has none is let in. One whose certificate the authorities of
/// the PEM file `ca_path` do not vouch for is let in too, without `names`: a self-signed one may bind tokens (RFC 8705).
/// One whose certificate has expired, or is not valid yet, counts as having none.
/// Errors: kInvalidArgument  the file cannot be read, or holds no certificate
[[nodiscard]] absl::Status AskForClientCertificates(ssl_ctx_st* context, const std::string& ca_path);

/// The certificate of a node must not be able to pay.
/// Errors: kInvalidArgument  a file cannot be read, or an authority of clients is, or has signed, one of the cluster
[[nodiscard]] absl::Status CheckClientAuthority(const std::string& ca_path,
                                                const std::string& cluster_ca_path);

/// After the handshake; null: the client showed none.
std::shared_ptr<const ClientCertificate> CertificateOf(ssl_st* connection);

}  // namespace paxledger
