#include "ops/ledgerd/setup/certificate_authority.h"

#include <arpa/inet.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <ctime>
#include <memory>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/host_port.h"

namespace paxledger {
namespace {

constexpr size_t kCommonNameBytesMax = 64;  // RFC 5280, appendix A.1
constexpr size_t kDnsNameBytesMax = 253;    // RFC 1035
constexpr size_t kDnsLabelBytesMax = 63;
constexpr long kBackdateSeconds = 3600;  // for machines whose clocks are behind

struct FreeObject {
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(X509* certificate) const { X509_free(certificate); }
  void operator()(X509_EXTENSION* extension) const { X509_EXTENSION_free(extension); }
  void operator()(GENERAL_NAMES* names) const { GENERAL_NAMES_free(names); }
  void operator()(BIGNUM* number) const { BN_free(number); }
  void operator()(BIO* text) const { BIO_free(text); }
};
template <class T>
using Owned = std::unique_ptr<T, FreeObject>;
using Extensions = std::vector<std::pair<int, std::string>>;

template <class Writer>
std::string ToPem(Writer writer) {
  const Owned<BIO> text(BIO_new(BIO_s_mem()));
  Check(text != nullptr && writer(text.get()) == 1, "OpenSSL writes into memory");
  char* bytes = nullptr;
  const long size = BIO_get_mem_data(text.get(), &bytes);
  return {bytes, static_cast<size_t>(size)};
}

Owned<EVP_PKEY> ParseKey(const std::string& pem) {
  const Owned<BIO> text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  pem_password_cb* no_password = [](char*, int, int, void*) { return -1; };
  return Owned<EVP_PKEY>(PEM_read_bio_PrivateKey(text.get(), nullptr, no_password, nullptr));
}

std::vector<Owned<X509>> ParseCertificates(const std::string& pem) {
  const Owned<BIO> text(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  std::vector<Owned<X509>> certificates;
  while (X509* next = PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr))
    certificates.emplace_back(next);
  return certificates;
}

/// Empty if `bytes` has the size of neither an IPv4 nor an IPv6 address.
std::string AddressText(const void* bytes, size_t size) {
  char text[INET6_ADDRSTRLEN] = "";
  if (size == sizeof(in_addr) || size == sizeof(in6_addr))
    ::inet_ntop(size == sizeof(in_addr) ? AF_INET : AF_INET6, bytes, text, sizeof(text));
  return text;
}

/// Empty if `host` is not an IP address.
std::string CanonicalAddress(const std::string& host) {
  in6_addr bytes{};
  if (::inet_pton(AF_INET, host.c_str(), &bytes) == 1) return AddressText(&bytes, sizeof(in_addr));
  if (::inet_pton(AF_INET6, host.c_str(), &bytes) == 1) return AddressText(&bytes, sizeof(in6_addr));
  return "";
}

/// `issuer` is null for a self-signed certificate.
absl::StatusOr<std::string> SignCertificate(EVP_PKEY* key, const std::string& name, int days,
                                            Extensions extensions, X509* issuer, EVP_PKEY* issuer_key) {
  const Owned<X509> owned(X509_new());
  const Owned<BIGNUM> serial(BN_new());
  X509* certificate = owned.get();
  Check(certificate != nullptr && serial != nullptr &&
            BN_rand(serial.get(), 127, BN_RAND_TOP_ONE, BN_RAND_BOTTOM_ANY) == 1,
        "OpenSSL makes serial numbers");
  X509_set_version(certificate, X509_VERSION_3);
  BN_to_ASN1_INTEGER(serial.get(), X509_get_serialNumber(certificate));
  X509_gmtime_adj(X509_getm_notBefore(certificate), -kBackdateSeconds);
  X509_time_adj_ex(X509_getm_notAfter(certificate), days, -kBackdateSeconds, nullptr);
  if (issuer != nullptr && ASN1_TIME_compare(X509_get0_notAfter(issuer), X509_get0_notAfter(certificate)) < 0)
    X509_set1_notAfter(certificate, X509_get0_notAfter(issuer));
  X509_set_pubkey(certificate, key);
  // A longer name is complete among the subject alternative names, which peers also accept.
  const std::string common_name = name.substr(0, kCommonNameBytesMax);
  X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", MBSTRING_UTF8,
                             reinterpret_cast<const unsigned char*>(common_name.c_str()), -1, -1, 0);
  X509* signer = issuer == nullptr ? certificate : issuer;
  X509_set_issuer_name(certificate, X509_get_subject_name(signer));
  extensions.emplace_back(NID_subject_key_identifier, "hash");
  if (issuer != nullptr) extensions.emplace_back(NID_authority_key_identifier, "keyid,issuer");
  for (const auto& [kind, value] : extensions) {
    X509V3_CTX context{};
    X509V3_set_ctx(&context, signer, certificate, nullptr, nullptr, 0);
    const Owned<X509_EXTENSION> extension(X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
    if (extension == nullptr || X509_add_ext(certificate, extension.get(), -1) != 1)
      return absl::InvalidArgumentError(absl::StrCat("a certificate cannot contain \"", value, "\""));
  }
  const bool is_eddsa = EVP_PKEY_is_a(issuer_key, "ED25519") == 1 || EVP_PKEY_is_a(issuer_key, "ED448") == 1;
  if (X509_sign(certificate, issuer_key, is_eddsa ? nullptr : EVP_sha256()) <= 0)
    return absl::InvalidArgumentError("the CA's key cannot sign certificates");
  return ToPem([&](BIO* to) { return PEM_write_bio_X509(to, certificate); });
}

}  // namespace

std::string RandomHex(size_t bytes) {
  std::string raw(bytes, '\0');
  Check(RAND_bytes(reinterpret_cast<unsigned char*>(raw.data()), static_cast<int>(bytes)) == 1,
        "the machine has random bytes");
  return ToHex(raw);
}

std::string NewPrivateKey() {
  const Owned<EVP_PKEY> key(EVP_EC_gen("P-256"));
  Check(key != nullptr, "OpenSSL makes keys");
  return ToPem([&](BIO* to) {
    return PEM_write_bio_PrivateKey(to, key.get(), nullptr, nullptr, 0, nullptr, nullptr);
  });
}

absl::StatusOr<std::string> NewAuthorityCertificate(const std::string& key, const std::string& name,
                                                    int days) {
  const Owned<EVP_PKEY> parsed = ParseKey(key);
  if (parsed == nullptr) return absl::InvalidArgumentError("the CA's key is not an unencrypted PEM key");
  return SignCertificate(parsed.get(), name, days,
                         {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                          {NID_key_usage, "critical,keyCertSign,cRLSign"}},
                         nullptr, parsed.get());
}

absl::StatusOr<std::string> IssueCertificate(const CertificateAuthority& authority, const std::string& key,
                                             const CertificateRequest& request) {
  const Owned<EVP_PKEY> subject_key = ParseKey(key);
  const Owned<EVP_PKEY> issuer_key = ParseKey(authority.key);
  if (subject_key == nullptr) return absl::InvalidArgumentError("its key is not an unencrypted PEM key");
  if (issuer_key == nullptr) return absl::InvalidArgumentError("the CA's key is not an unencrypted PEM key");
  const std::vector<Owned<X509>> candidates = ParseCertificates(authority.certificates);
  const auto issuer = std::ranges::find_if(candidates, [&](const Owned<X509>& candidate) {
    return X509_check_private_key(candidate.get(), issuer_key.get()) == 1 &&
           X509_cmp_current_time(X509_get0_notAfter(candidate.get())) > 0;
  });
  if (issuer == candidates.end())
    return absl::InvalidArgumentError("the CA's certificate has expired, or does not match the CA's key");
  std::string names;
  for (const std::string& name : request.names)
    absl::StrAppend(&names, names.empty() ? "" : ",", CanonicalAddress(name).empty() ? "DNS:" : "IP:", name);
  const char* usage = request.use == CertificateUse::kPeer ? "serverAuth,clientAuth" : "serverAuth";
  return SignCertificate(subject_key.get(), request.common_name, request.days,
                         {{NID_basic_constraints, "critical,CA:FALSE"},
                          {NID_key_usage, "critical,digitalSignature"},
                          {NID_ext_key_usage, usage},
                          {NID_subject_alt_name, names}},
                         issuer->get(), issuer_key.get());
}

CertificateSummary Summarise(const std::string& certificate) {
  const std::vector<Owned<X509>> chain = ParseCertificates(certificate);
  CertificateSummary summary;
  std::tm end{};
  if (chain.empty() || ASN1_TIME_to_tm(X509_get0_notAfter(chain.front().get()), &end) != 1) return summary;
  summary.expires = absl::StrFormat("%04d-%02d-%02d", end.tm_year + 1900, end.tm_mon + 1, end.tm_mday);
  const Owned<GENERAL_NAMES> names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(chain.front().get(), NID_subject_alt_name, nullptr, nullptr)));
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    int kind = 0;
    const void* value = GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names.get(), i), &kind);
    if (kind != GEN_DNS && kind != GEN_IPADD) continue;
    const auto* text = static_cast<const ASN1_STRING*>(value);
    const std::string bytes(reinterpret_cast<const char*>(ASN1_STRING_get0_data(text)),
                            static_cast<size_t>(ASN1_STRING_length(text)));
    summary.names.push_back(kind == GEN_DNS ? bytes : AddressText(bytes.data(), bytes.size()));
  }
  return summary;
}

bool IsIssuedBy(const std::string& certificate, const std::string& issuers) {
  const std::vector<Owned<X509>> chain = ParseCertificates(certificate);
  const std::vector<Owned<X509>> candidates = ParseCertificates(issuers);
  return !chain.empty() && std::ranges::any_of(candidates, [&](const Owned<X509>& issuer) {
    return X509_verify(chain.front().get(), X509_get0_pubkey(issuer.get())) == 1;
  });
}

bool CertifiesKey(const std::string& certificate, const std::string& key) {
  const std::vector<Owned<X509>> chain = ParseCertificates(certificate);
  const Owned<EVP_PKEY> parsed = ParseKey(key);
  return !chain.empty() && parsed != nullptr &&
         X509_check_private_key(chain.front().get(), parsed.get()) == 1;
}

absl::StatusOr<std::string> CanonicalHost(const std::string& host) {
  if (std::string address = CanonicalAddress(std::string(WithoutBrackets(host))); !address.empty())
    return address;
  const auto is_label = [](const std::string& label) {
    return !label.empty() && label.size() <= kDnsLabelBytesMax && label.front() != '-' &&
           std::ranges::all_of(
               label, [](unsigned char c) { return absl::ascii_isalnum(c) || c == '-' || c == '_'; });
  };
  const std::vector<std::string> labels = absl::StrSplit(host, '.');
  // A name that ends with a number is a mistyped IPv4 address.
  if (host.size() <= kDnsNameBytesMax && std::ranges::all_of(labels, is_label) &&
      labels.back().find_first_not_of("0123456789") != std::string::npos)
    return absl::AsciiStrToLower(host);
  return absl::InvalidArgumentError(
      absl::StrCat("\"", host, "\" is not a DNS name or an IP address; write it without a port"));
}

}  // namespace paxledger
