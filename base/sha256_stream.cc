#include "base/sha256_stream.h"

#include <openssl/evp.h>

#include "base/check.h"

namespace paxledger {

Sha256Stream::Sha256Stream() : context_(EVP_MD_CTX_new(), &EVP_MD_CTX_free) {
  Check(context_ != nullptr && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1,
        "OpenSSL has SHA-256");
}

void Sha256Stream::Add(std::string_view piece) {
  Check(EVP_DigestUpdate(context_.get(), piece.data(), piece.size()) == 1, "a hash that was begun goes on");
}

Digest Sha256Stream::End() {
  Digest digest;
  Check(EVP_DigestFinal_ex(context_.get(), digest.bytes.data(), nullptr) == 1, "a hash that was begun ends");
  return digest;
}

}  // namespace paxledger
