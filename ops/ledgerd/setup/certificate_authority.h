#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"

/// Creates secrets, and issues X.509 certificates. Keys and certificates are PEM text.
namespace paxledger {

struct CertificateAuthority {
  std::string key;
  std::string certificates;  // one of them belongs to `key`
};

enum class CertificateUse : uint8_t {
  kServer,
  kPeer,  // server and client authentication
};

struct CertificateRequest {
  std::string common_name;
  std::vector<std::string> names;  // DNS names and IP addresses
  CertificateUse use = CertificateUse::kServer;
  int days = 0;
};

struct CertificateSummary {
  std::vector<std::string> names;  // DNS names and IP addresses
  std::string expires;             // YYYY-MM-DD
};

/// `bytes` secure random bytes, in hexadecimal.
std::string RandomHex(size_t bytes);

/// A P-256 key.
std::string NewPrivateKey();

/// A self-signed CA certificate.
/// Errors: kInvalidArgument  the key cannot be used
absl::StatusOr<std::string> NewAuthorityCertificate(const std::string& key, const std::string& name,
                                                    int days);

/// The certificate expires with the CA's own at the latest.
/// Errors: kInvalidArgument  a key cannot be used, or the CA has no valid certificate for its key
absl::StatusOr<std::string> IssueCertificate(const CertificateAuthority& authority, const std::string& key,
                                             const CertificateRequest& request);

/// Empty if `certificate` is not one.
CertificateSummary Summarise(const std::string& certificate);

/// Whether one of the certificates in `issuers` signed `certificate`. Expiry is ignored.
bool IsIssuedBy(const std::string& certificate, const std::string& issuers);

bool CertifiesKey(const std::string& certificate, const std::string& key);

/// A DNS name in lower case, or an IP address in its usual notation.
/// Errors: kInvalidArgument  a certificate cannot list it
absl::StatusOr<std::string> CanonicalHost(const std::string& host);

}  // namespace paxledger
