#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/digest.h"

namespace paxledger {

/// HMAC-SHA256.
Digest KeyedDigest(std::string_view key, std::string_view message);

/// AES-256-GCM for the blocks of one segment. A block's number is its nonce, so the key must differ for each content.
class SegmentCipher {
 public:
  static constexpr size_t kTagBytes = 16;

  explicit SegmentCipher(const Digest& key) : key_(key) {}

  /// Encrypts in place, and returns the tag.
  std::string Encrypt(uint64_t block, std::string* bytes) const;
  /// Decrypts in place. False: the bytes, the tag or the key are wrong.
  [[nodiscard]] bool Decrypt(uint64_t block, std::string tag, std::string* bytes) const;

 private:
  enum class Direction : uint8_t { kDecrypt = 0, kEncrypt = 1 };
  bool Run(Direction direction, uint64_t block, std::string* tag, std::string* bytes) const;

  Digest key_;
};

}  // namespace paxledger
