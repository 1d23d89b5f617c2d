#include "replication/net/tls_setup.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include <ctime>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/https/tls_policy.h"
#include "base/node_name.h"

namespace paxledger {
namespace {

std::string OpenSslError() {
  unsigned long code = ERR_get_error();
  char text[256] = "unknown error";
  if (code != 0) ERR_error_string_n(code, text, sizeof(text));
  ERR_clear_error();
  return text;
}

absl::Status Bad(std::string_view what, const std::string& file, std::string_view why) {
  return absl::InvalidArgumentError(absl::StrCat(ToAbsl(what), " ", file, ": ", ToAbsl(why)));
}

/// Names the file that holds the certificate at fault, which need not be the node's own.
absl::Status ExplainFailedVerification(X509_STORE_CTX* check, const TlsFiles& files) {
  const int error = X509_STORE_CTX_get_error(check);
  const int depth = X509_STORE_CTX_get_error_depth(check);
  const X509* culprit = X509_STORE_CTX_get_current_cert(check);
  const bool expired = error == X509_V_ERR_CERT_HAS_EXPIRED;
  if (depth == 0 || culprit == nullptr || (!expired && error != X509_V_ERR_CERT_NOT_YET_VALID)) {
    return Bad("certificate", files.certificate,
               absl::StrCat("cannot be verified with the CA file ", files.ca, ": ",
                            X509_verify_cert_error_string(error), ": replace it with a valid certificate"));
  }
  char subject[256] = "";
  X509_NAME_oneline(X509_get_subject_name(culprit), subject, sizeof(subject));
  std::tm limit{};
  ASN1_TIME_to_tm(expired ? X509_get0_notAfter(culprit) : X509_get0_notBefore(culprit), &limit);
  char time[32] = "";
  std::strftime(time, sizeof(time), "%Y-%m-%dT%H:%M:%SZ", &limit);
  const std::string why =
      absl::StrCat("CA certificate ", subject, expired ? " expired at " : " is not valid before ", time,
                   ": check this machine's clock, or replace that CA certificate in this file");
  if (depth >= X509_STORE_CTX_get_num_untrusted(check)) return Bad("CA file", files.ca, "the " + why);
  return Bad("certificate", files.certificate, "the intermediate " + why);
}

absl::Status CheckOwnCertificate(SSL_CTX* context, const TlsFiles& files, std::string_view own_name) {
  X509* own = SSL_CTX_get0_certificate(context);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                        &X509_STORE_CTX_free);
  if (X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context), own, chain) != 1) {
    return Bad("certificate", files.certificate, OpenSslError());
  }
  if (X509_verify_cert(check.get()) != 1) return ExplainFailedVerification(check.get(), files);
  if (!CertificateCarries(own, own_name)) {
    return Bad("certificate", files.certificate, absl::StrCat("was not issued for ", ToAbsl(own_name)));
  }
  if (std::string_view why = UnfitForPeers(own); !why.empty())
    return Bad("certificate", files.certificate, why);
  return absl::OkStatus();
}

}  // namespace

void TlsContextDeleter::operator()(ssl_ctx_st* context) const { SSL_CTX_free(context); }

std::string PeerCertificateName(std::string_view node, std::string_view cluster_id) {
  return absl::StrCat(ToAbsl(node), ".", ToAbsl(cluster_id));
}

bool IsPeerCertificateName(std::string_view name) {
  size_t dot = name.find('.');
  return dot != std::string_view::npos && IsNodeName(name.substr(0, dot)) &&
         IsClusterId(name.substr(dot + 1));
}

bool CertificateCarries(x509_st* certificate, std::string_view name) {
  // OpenSSL takes a name that begins with a dot for all names that end so.
  if (certificate == nullptr || !IsPeerCertificateName(name)) return false;
  return X509_check_host(certificate, name.data(), name.size(),
                         X509_CHECK_FLAG_NO_WILDCARDS | X509_CHECK_FLAG_ALWAYS_CHECK_SUBJECT, nullptr) == 1;
}

std::string_view UnfitForPeers(x509_st* certificate) {
  // Who may sign certificates is not who they are for: its key lies elsewhere, and is not on a node's disk.
  if (X509_check_ca(certificate) == 1) return "is a CA certificate, not a node certificate";
  if (X509_check_purpose(certificate, X509_PURPOSE_SSL_CLIENT, 0) != 1)
    return "is not valid for TLS client authentication";
  if (X509_check_purpose(certificate, X509_PURPOSE_SSL_SERVER, 0) != 1)
    return "is not valid for TLS server authentication";
  return "";
}

absl::StatusOr<TlsContext> MakePeerTlsContext(const TlsFiles& files, std::string_view own_name) {
  ERR_clear_error();
  TlsContext context(SSL_CTX_new(TLS_method()));
  SSL_CTX* raw = context.get();
  if (raw == nullptr || SSL_CTX_set_min_proto_version(raw, TLS1_3_VERSION) != 1) {
    return absl::InternalError(absl::StrCat("cannot set up TLS: ", OpenSslError()));
  }
  if (SSL_CTX_use_certificate_chain_file(raw, files.certificate.c_str()) != 1) {
    return Bad("certificate", files.certificate, OpenSslError());
  }
  if (SSL_CTX_use_PrivateKey_file(raw, files.key.c_str(), SSL_FILETYPE_PEM) != 1 ||
      SSL_CTX_check_private_key(raw) != 1) {
    return Bad("private key", files.key, OpenSslError());
  }
  if (!TrustCaFile(raw, files.ca.c_str())) return Bad("CA", files.ca, OpenSslError());
  SSL_CTX_set_verify(raw, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_session_cache_mode(raw, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(raw, 0);
  SSL_CTX_set_mode(raw, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
  absl::Status usable = CheckOwnCertificate(raw, files, own_name);
  if (!usable.ok()) return usable;
  return context;
}

}  // namespace paxledger
