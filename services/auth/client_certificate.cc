#include "services/auth/client_certificate.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "absl/status/statusor.h"
#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "base/check.h"

namespace paxledger {
namespace {

using Certificate = std::unique_ptr<X509, decltype(&X509_free)>;

absl::StatusOr<std::vector<Certificate>> ReadCertificates(const std::string& path) {
  std::vector<Certificate> all;
  if (BIO* file = BIO_new_file(path.c_str(), "r")) {
    while (X509* one = PEM_read_bio_X509(file, nullptr, nullptr, nullptr)) all.emplace_back(one, X509_free);
    BIO_free(file);
  }
  ERR_clear_error();
  if (all.empty()) return absl::InvalidArgumentError(absl::StrCat("no certificate can be read from ", path));
  return all;
}

/// Empty: of another kind. Names are compared without their kind, so none may look like one of another: an authority
/// that is bound to some URIs could else write any as a DNS name.
std::string TextOf(const GENERAL_NAME* name) {
  int kind = 0;
  const void* value = GENERAL_NAME_get0_value(name, &kind);
  if (kind != GEN_DNS && kind != GEN_URI && kind != GEN_EMAIL) return "";
  const auto* string = static_cast<const ASN1_STRING*>(value);
  std::string text(reinterpret_cast<const char*>(ASN1_STRING_get0_data(string)),
                   static_cast<size_t>(ASN1_STRING_length(string)));
  const int looks_like = absl::StrContains(text, ':')   ? GEN_URI
                         : absl::StrContains(text, '@') ? GEN_EMAIL
                                                        : GEN_DNS;
  if (kind != looks_like || !std::all_of(text.begin(), text.end(), absl::ascii_isgraph)) return "";
  if (kind == GEN_DNS) absl::AsciiStrToLower(&text);
  return text;
}

std::vector<std::string> NamesOf(const X509* certificate) {
  auto* names =
      static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  std::vector<std::string> texts;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i) {
    std::string text = TextOf(sk_GENERAL_NAME_value(names, i));
    if (!text.empty()) texts.push_back(std::move(text));
  }
  GENERAL_NAMES_free(names);
  return texts;
}

}  // namespace

absl::Status AskForClientCertificates(SSL_CTX* context, const std::string& ca_path) {
  const absl::StatusOr<std::vector<Certificate>> authorities = ReadCertificates(ca_path);
  if (!authorities.ok()) return authorities.status();
  // A store of its own: whatever else the context trusts vouches for no client.
  X509_STORE* store = X509_STORE_new();
  Check(store != nullptr, "there is memory for authorities");
  for (const Certificate& authority : *authorities) X509_STORE_add_cert(store, authority.get());
  X509_STORE_set_flags(store, X509_V_FLAG_PARTIAL_CHAIN);  // an authority need not be a root
  SSL_CTX_set0_verify_cert_store(context, store);
  // The handshake goes on whatever is found; CertificateOf reads the verdict, which a resumed session keeps.
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER, [](int, X509_STORE_CTX*) { return 1; });
  constexpr unsigned char kSessions[] = "paxledger door";  // without a name no session is resumed
  SSL_CTX_set_session_id_context(context, kSessions, sizeof(kSessions));
  return absl::OkStatus();
}

absl::Status CheckClientAuthority(const std::string& ca_path, const std::string& cluster_ca_path) {
  const absl::StatusOr<std::vector<Certificate>> of_clients = ReadCertificates(ca_path);
  if (!of_clients.ok()) return of_clients.status();
  const absl::StatusOr<std::vector<Certificate>> of_cluster = ReadCertificates(cluster_ca_path);
  if (!of_cluster.ok()) return of_cluster.status();
  for (const Certificate& client : *of_clients) {
    for (const Certificate& cluster : *of_cluster) {
      EVP_PKEY* key = X509_get0_pubkey(client.get());
      const bool vouches =
          EVP_PKEY_eq(key, X509_get0_pubkey(cluster.get())) == 1 || X509_verify(cluster.get(), key) == 1;
      ERR_clear_error();
      if (vouches)
        return absl::InvalidArgumentError(absl::StrCat(ca_path,
                                                       " is also a certificate authority of the cluster's "
                                                       "nodes; use a separate CA for client certificates"));
    }
  }
  return absl::OkStatus();
}

std::shared_ptr<const ClientCertificate> CertificateOf(SSL* connection) {
  const X509* shown = SSL_get0_peer_certificate(connection);
  if (shown == nullptr) return nullptr;
  auto certificate = std::make_shared<ClientCertificate>();
  const bool valid = X509_cmp_current_time(X509_get0_notBefore(shown)) < 0 &&
                     X509_cmp_current_time(X509_get0_notAfter(shown)) > 0 &&
                     X509_digest(shown, EVP_sha256(), certificate->sha256.bytes.data(), nullptr) == 1;
  if (valid && SSL_get_verify_result(connection) == X509_V_OK) certificate->names = NamesOf(shown);
  ERR_clear_error();  // the next connection of this thread would take them for its own
  if (!valid) return nullptr;
  return certificate;
}

}  // namespace paxledger
