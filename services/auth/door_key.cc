#include "services/auth/door_key.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "services/auth/small_file.h"

namespace paxledger {

std::string HmacSha256(std::string_view key, std::string_view text) {
  std::string out(32, '\0');
  const unsigned char* made = HMAC(EVP_sha256(), key.empty() ? "" : key.data(), static_cast<int>(key.size()),
                                   reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                   reinterpret_cast<unsigned char*>(out.data()), nullptr);
  Check(made != nullptr, "OpenSSL has HMAC-SHA256");
  return out;
}

bool SameSecret(std::string_view a, std::string_view b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

absl::StatusOr<DoorKey> DoorKey::Read(const std::string& path) {
  absl::StatusOr<std::string> secret = ReadSmallFile(path, 4096);
  if (!secret.ok()) return secret.status();
  absl::StripTrailingAsciiWhitespace(&*secret);
  if (secret->size() < kBytesMin)
    return absl::InvalidArgumentError(
        absl::StrCat(path, " has fewer than ", kBytesMin,
                     " bytes; generate a signing secret with `openssl rand -hex 32`"));
  return Of(*secret);
}

DoorKey DoorKey::Of(std::string_view secret) { return DoorKey(HmacSha256(std::string(32, '\0'), secret)); }

std::string DoorKey::Derive(std::string_view info) const {
  return HmacSha256(extracted_, std::string(info) + '\x01');
}

std::string DoorKey::id() const { return ToHex(Derive("paxledger door key id").substr(0, 8)); }

}  // namespace paxledger
