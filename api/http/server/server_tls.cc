#include "api/http/server/server_tls.h"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/server/ticket_keys.h"
#include "base/check.h"
#include "base/https/tls_policy.h"

namespace paxledger {
namespace {

int SelectHttp11(SSL*, const unsigned char** out, unsigned char* out_size, const unsigned char* in,
                 unsigned in_size, void*) {
  static constexpr unsigned char kProtocols[] = "\x08http/1.1";
  unsigned char* chosen = nullptr;
  const int result =
      SSL_select_next_proto(&chosen, out_size, kProtocols, sizeof(kProtocols) - 1, in, in_size);
  *out = chosen;
  return result == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

absl::Status ReadCertificate(const ServerTls::Files& files, SSL_CTX* context) {
  ERR_clear_error();
  // OpenSSL would ask the terminal for the pass phrase of an encrypted key, and wait.
  SSL_CTX_set_default_passwd_cb(context, [](char*, int, int, void*) { return 0; });
  if (SSL_CTX_use_certificate_chain_file(context, files.certificate.c_str()) != 1) {
    return absl::InvalidArgumentError(
        absl::StrCat("cannot use the certificate '", files.certificate, "': ", TakeOpenSslError()));
  }
  if (SSL_CTX_use_PrivateKey_file(context, files.key.c_str(), SSL_FILETYPE_PEM) != 1) {
    return absl::InvalidArgumentError(
        absl::StrCat("cannot use the private key '", files.key, "': ", TakeOpenSslError()));
  }
  if (SSL_CTX_check_private_key(context) != 1) {
    ERR_clear_error();
    return absl::InvalidArgumentError(absl::StrCat(
        "the private key '", files.key, "' does not belong to the certificate '", files.certificate, "'"));
  }
  return absl::OkStatus();
}

void Harden(SSL_CTX* context) {
  SSL_CTX_set_min_proto_version(context, MinimumTlsVersion());
  SSL_CTX_set_options(context,
                      SSL_OP_NO_RENEGOTIATION | SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_NO_COMPRESSION);
  SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20");
  // Thousands of idle connections should not each keep 34 KB of buffers.
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
  // Tickets resume sessions without a table of them here.
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_alpn_select_cb(context, SelectHttp11, nullptr);
}

/// Where a context keeps its ServerTls. Asio uses the slot for application data.
int ServerTlsSlot() {
  static const int slot = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return slot;
}

}  // namespace

/// A certificate, and the keys of the tickets for the sessions that began with it.
struct ServerTls::Identity {
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> certificate{SSL_CTX_new(TLS_server_method()),
                                                                SSL_CTX_free};
  TicketKeys ticket_keys{absl::ToInt64Microseconds(kTicketKeyPeriod)};
};

absl::Status ServerTls::LoadCertificate(const Files& files) {
  auto identity = std::make_shared<Identity>();
  Check(identity->certificate != nullptr, "OpenSSL creates a context");
  if (absl::Status read = ReadCertificate(files, identity->certificate.get()); !read.ok()) return read;
  const std::lock_guard lock(mutex_);
  newest_ = std::move(identity);
  return absl::OkStatus();
}

// A handshake that is under way during a renewal must not get a ticket under the new keys.
ServerTls::Identity& ServerTls::IdentityOf(SSL* connection) {
  using Held = std::shared_ptr<Identity>;
  static const int slot = SSL_get_ex_new_index(
      0, nullptr, nullptr, nullptr,
      [](void*, void* held, CRYPTO_EX_DATA*, int, long, void*) { delete static_cast<Held*>(held); });
  if (SSL_get_ex_data(connection, slot) == nullptr) {
    const std::lock_guard lock(mutex_);
    Check(SSL_set_ex_data(connection, slot, new Held(newest_)) == 1, "there is memory for a connection");
  }
  return **static_cast<Held*>(SSL_get_ex_data(connection, slot));
}

void ServerTls::Configure(SSL_CTX* context) {
  Harden(context);
  const auto present = [](SSL* connection, void* self) {
    SSL_CTX* from = static_cast<ServerTls*>(self)->IdentityOf(connection).certificate.get();
    STACK_OF(X509)* chain = nullptr;
    SSL_CTX_get0_chain_certs(from, static_cast<void*>(&chain));
    return SSL_use_cert_and_key(connection, SSL_CTX_get0_certificate(from), SSL_CTX_get0_privatekey(from),
                                chain, 1);
  };
  SSL_CTX_set_cert_cb(context, present, this);

  const auto prepare_ticket = [](SSL* connection, unsigned char* key_name, unsigned char* iv,
                                 EVP_CIPHER_CTX* cipher, EVP_MAC_CTX* mac, int seals) {
    auto& self = *static_cast<ServerTls*>(SSL_CTX_get_ex_data(SSL_get_SSL_CTX(connection), ServerTlsSlot()));
    TicketKeys& keys = self.IdentityOf(connection).ticket_keys;
    const TicketKeys::Ticket ticket{key_name, iv, cipher, mac};
    const int64_t now_us = self.clock_.MonotonicMicros();
    if (seals != 0) return keys.PrepareToSeal(ticket, now_us) ? 1 : -1;
    constexpr int kResumeWithNewTicket = 2;
    return keys.PrepareToOpen(ticket, now_us) ? kResumeWithNewTicket : 0;
  };
  SSL_CTX_set_ex_data(context, ServerTlsSlot(), this);
  SSL_CTX_set_tlsext_ticket_key_evp_cb(context, prepare_ticket);
}

}  // namespace paxledger
