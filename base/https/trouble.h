#pragma once

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>

#include <boost/asio/error.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ssl/error.hpp>
#include <cstdint>
#include <string>

#include "absl/strings/str_cat.h"

/// Part of connection.h: what keeps a client from an API server, in words that say what to do.
namespace paxledger {

/// Whether waiting may help.
enum class Outlook : uint8_t {
  kMayPass,  // it starts, is slow, or went away a moment ago
  kAbsent,  // nobody is there: where nobody ever was, it is more likely a wrong address than a node that starts
  kLasting,  // a certificate, or what is no API server at all
};

struct DoorTrouble {
  std::string text;  // empty: none
  Outlook outlook = Outlook::kMayPass;
};

inline constexpr char kNodesOnly[] =
    "it asks for a server certificate: this is the port for the other servers of the cluster, not the HTTPS "
    "port";

inline DoorTrouble LookupTrouble(const std::string& host, const boost::system::error_code& error) {
  return {absl::StrCat("the name '", host, "' cannot be resolved: ", error.message()), Outlook::kAbsent};
}

inline DoorTrouble ConnectTrouble(const boost::system::error_code& error) {
  if (error == boost::asio::error::connection_refused)
    return {"connection refused: is the server running, and is this its HTTPS port?", Outlook::kAbsent};
  return {error.message(), Outlook::kAbsent};
}

/// The names and addresses that a certificate is for.
inline std::string NamesOf(const X509* certificate) {
  std::string names;
  auto* found = static_cast<GENERAL_NAMES*>(
      certificate == nullptr ? nullptr
                             : X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(found); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(found, i);
    std::string text;
    if (name->type == GEN_DNS) {
      text.assign(reinterpret_cast<const char*>(ASN1_STRING_get0_data(name->d.dNSName)),
                  static_cast<size_t>(ASN1_STRING_length(name->d.dNSName)));
    } else if (name->type == GEN_IPADD) {
      const unsigned char* bytes = ASN1_STRING_get0_data(name->d.iPAddress);
      if (ASN1_STRING_length(name->d.iPAddress) == 4)
        text = absl::StrCat(bytes[0], ".", bytes[1], ".", bytes[2], ".", bytes[3]);
    }
    if (!text.empty()) absl::StrAppend(&names, names.empty() ? "" : ", ", text);
  }
  GENERAL_NAMES_free(found);
  return names.empty() ? "no name" : names;
}

/// What is wrong with the certificate that is being checked.
inline std::string CertificateTrouble(X509_STORE_CTX* checked, const std::string& host,
                                      const std::string& ca_file) {
  const int error = X509_STORE_CTX_get_error(checked);
  switch (error) {
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return absl::StrCat("its certificate is for ", NamesOf(X509_STORE_CTX_get_current_cert(checked)),
                          " and not for ", host, ": use a name that it lists");
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return "its certificate has expired: it must be renewed, unless this machine's clock is wrong";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "its certificate is not valid yet: is this machine's clock right?";
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
      return absl::StrCat("its certificate is not signed by the CA in '", ca_file,
                          "': use the CA file of this cluster");
    default:
      return absl::StrCat("its certificate was rejected: ", X509_verify_cert_error_string(error));
  }
}

/// Of a handshake that failed. `certificate`: what was wrong with it, if anything.
inline DoorTrouble HandshakeTrouble(const boost::system::error_code& error, const std::string& certificate) {
  if (!certificate.empty()) return {certificate, Outlook::kLasting};
  if (error.category() != boost::asio::error::get_ssl_category()) return {error.message()};
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_HTTP_REQUEST:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
    case SSL_R_UNKNOWN_PROTOCOL:
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
      return {absl::StrCat("it does not respond with TLS: is this the HTTPS port? (", error.message(), ")"),
              Outlook::kLasting};
    case SSL_R_SSLV3_ALERT_HANDSHAKE_FAILURE:
      return {kNodesOnly, Outlook::kLasting};
    default:
      return {absl::StrCat("TLS: ", error.message())};
  }
}

/// Of a connection that broke later. Lasting is only what TLS 1.3 tells then of the handshake: nobody has read the request.
inline DoorTrouble ExchangeTrouble(const boost::system::error_code& error) {
  const bool refused =
      error.category() == boost::asio::error::get_ssl_category() &&
      ERR_GET_REASON(static_cast<unsigned long>(error.value())) == SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED;
  if (refused) return {kNodesOnly, Outlook::kLasting};
  return {error.message()};
}

}  // namespace paxledger
