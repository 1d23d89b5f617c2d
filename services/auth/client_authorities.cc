#include "services/auth/client_authorities.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>

#include <utility>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "services/auth/small_file.h"

namespace paxledger {
namespace {

constexpr size_t kCaFileBytesMax = 4 << 20;

/// Null if there is no certificate, or a damaged one: a half-written file must not lock out clients.
std::shared_ptr<X509_STORE> ParseAuthorities(const std::string& pem) {
  std::shared_ptr<X509_STORE> store(X509_STORE_new(), X509_STORE_free);
  const std::unique_ptr<BIO, decltype(&BIO_free)> in(
      BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free);
  Check(store != nullptr && in != nullptr, "there is memory for authorities");
  X509_STORE_set_flags(store.get(), X509_V_FLAG_PARTIAL_CHAIN);  // an authority need not be a root
  ERR_clear_error();
  bool found = false;
  while (X509* authority = PEM_read_bio_X509(in.get(), nullptr, nullptr, nullptr)) {
    X509_STORE_add_cert(store.get(), authority);
    X509_free(authority);
    found = true;
  }
  const bool complete = ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
  ERR_clear_error();
  return found && complete ? store : nullptr;
}

}  // namespace

absl::Status ClientAuthorities::Load(const std::string& path) {
  std::shared_ptr<X509_STORE> store;
  Digest digest;
  if (!path.empty()) {
    const absl::StatusOr<std::string> pem = ReadSmallFile(path, kCaFileBytesMax);
    if (!pem.ok()) return absl::InvalidArgumentError(pem.status().message());
    store = ParseAuthorities(*pem);
    if (store == nullptr)
      return absl::InvalidArgumentError(absl::StrCat(path, " has no certificate, or a damaged one"));
    digest = Sha256(*pem);
  }
  const std::lock_guard lock(mutex_);
  if (version_ != 0 && digest == digest_) return absl::OkStatus();
  store_ = std::move(store);
  digest_ = digest;
  ++version_;
  return absl::OkStatus();
}

uint64_t ClientAuthorities::Apply(SSL* connection) const {
  const std::lock_guard lock(mutex_);
  if (version_ == 0) return 0;
  // A ticket remembers the verdict of its first handshake, and OpenSSL resumes it only in the same context.
  SSL_set_session_id_context(connection, digest_.bytes.data(), sizeof(digest_.bytes));
  if (store_ == nullptr) {
    SSL_set_verify(connection, SSL_VERIFY_NONE, nullptr);
  } else {
    SSL_set1_verify_cert_store(connection, store_.get());
    // The handshake continues whatever the verdict, as AskForClientCertificates describes.
    SSL_set_verify(connection, SSL_VERIFY_PEER, [](int, X509_STORE_CTX*) { return 1; });
  }
  return version_;
}

bool ClientAuthorities::ConfirmsHandshake(SSL* connection) const {
  std::shared_ptr<X509_STORE> store;
  {
    const std::lock_guard lock(mutex_);
    store = store_;
  }
  X509* certificate = SSL_get0_peer_certificate(connection);
  if (certificate == nullptr) return true;
  if (store == nullptr) return false;
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                              X509_STORE_CTX_free);
  const bool trusted =
      check != nullptr &&
      X509_STORE_CTX_init(check.get(), store.get(), certificate, SSL_get_peer_cert_chain(connection)) == 1 &&
      X509_STORE_CTX_set_default(check.get(), "ssl_client") == 1 && X509_verify_cert(check.get()) == 1;
  ERR_clear_error();  // the next connection of this thread would report them as its own
  return trusted == (SSL_get_verify_result(connection) == X509_V_OK);
}

}  // namespace paxledger
