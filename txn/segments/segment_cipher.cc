#include "txn/segments/segment_cipher.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <memory>

#include "base/bytes.h"
#include "base/check.h"

namespace paxledger {
namespace {

const unsigned char* Unsigned(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

}  // namespace

Digest KeyedDigest(std::string_view key, std::string_view message) {
  Digest digest;
  Check(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), Unsigned(message), message.size(),
             digest.bytes.data(), nullptr) != nullptr,
        "OpenSSL computes an HMAC");
  return digest;
}

bool SegmentCipher::Run(Direction direction, uint64_t block, std::string* tag, std::string* bytes) const {
  std::string nonce(4, '\0');
  AppendBigEndian64(&nonce, block);
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> context(EVP_CIPHER_CTX_new(),
                                                                                EVP_CIPHER_CTX_free);
  auto* data = reinterpret_cast<unsigned char*>(bytes->data());
  int written = 0;
  Check(context != nullptr &&
            EVP_CipherInit_ex(context.get(), EVP_aes_256_gcm(), nullptr, key_.bytes.data(), Unsigned(nonce),
                              static_cast<int>(direction)) == 1 &&
            EVP_CipherUpdate(context.get(), data, &written, data, static_cast<int>(bytes->size())) == 1,
        "OpenSSL runs AES-GCM");
  const auto exchange_tag = [&](int how) {
    return tag->size() == kTagBytes && EVP_CIPHER_CTX_ctrl(context.get(), how, kTagBytes, tag->data()) == 1;
  };
  std::array<unsigned char, EVP_MAX_BLOCK_LENGTH> unused{};
  if (direction == Direction::kDecrypt && !exchange_tag(EVP_CTRL_GCM_SET_TAG)) return false;
  if (EVP_CipherFinal_ex(context.get(), unused.data(), &written) != 1) return false;
  return direction == Direction::kDecrypt || exchange_tag(EVP_CTRL_GCM_GET_TAG);
}

std::string SegmentCipher::Encrypt(uint64_t block, std::string* bytes) const {
  std::string tag(kTagBytes, '\0');
  Check(Run(Direction::kEncrypt, block, &tag, bytes), "OpenSSL encrypts");
  return tag;
}

bool SegmentCipher::Decrypt(uint64_t block, std::string tag, std::string* bytes) const {
  return Run(Direction::kDecrypt, block, &tag, bytes);
}

}  // namespace paxledger
