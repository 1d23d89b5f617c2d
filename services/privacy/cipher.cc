#include "services/privacy/cipher.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <algorithm>
#include <charconv>
#include <memory>

#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/json/canonical_json.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

constexpr int kTagBytes = 16;
constexpr size_t kKeyIdBytes = 8;
constexpr size_t kPaddedTo = 64;
constexpr int kZerosMax = 40;  // that a number is written out with

enum class Way : uint8_t { kDecipher = 0, kEncipher = 1 };
using Cipher = std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)>;

const unsigned char* In(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

Cipher Begin(const SecretKey& key, Way way) {
  static const EVP_CIPHER* const siv = EVP_CIPHER_fetch(nullptr, "AES-256-SIV", nullptr);
  Cipher cipher(EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free);
  Check(siv != nullptr && cipher != nullptr &&
            EVP_CipherInit_ex2(cipher.get(), siv, In(BytesIn(key)), nullptr, static_cast<int>(way),
                               nullptr) == 1,
        "OpenSSL has AES-256-SIV");
  return cipher;
}

bool Run(const Cipher& cipher, std::string_view bound_to, std::string_view in, char* to) {
  auto* out = reinterpret_cast<unsigned char*>(to);
  int size = 0;
  return EVP_CipherUpdate(cipher.get(), nullptr, &size, In(bound_to), static_cast<int>(bound_to.size())) ==
             1 &&
         EVP_CipherUpdate(cipher.get(), out, &size, In(in), static_cast<int>(in.size())) == 1 &&
         EVP_CipherFinal_ex(cipher.get(), out, &size) == 1;
}

std::string Encode(const TextPlace& place) {
  std::string bytes = "paxledger personal 1";
  ByteWriter out(&bytes);
  out.Bytes(place.ledger);
  out.U8(static_cast<uint8_t>(place.kind));
  out.Bytes(place.id);
  return bytes;
}

/// "15e-1" as "1.5", "1e2" as "100".
void AppendPlainNumber(std::string* out, std::string_view number) {
  const size_t e = number.find('e');
  int exponent = 0;
  if (e != std::string_view::npos) std::from_chars(&number[e] + 1, number.data() + number.size(), exponent);
  if (exponent == 0 || exponent > kZerosMax || exponent < -kZerosMax) {
    out->append(number);
    return;
  }
  std::string digits(number.substr(0, e));
  if (exponent > 0) {
    out->append(digits).append(static_cast<size_t>(exponent), '0');
    return;
  }
  const auto places = static_cast<size_t>(-exponent);
  if (digits.size() <= places) digits.insert(0, places + 1 - digits.size(), '0');
  out->append(digits.insert(digits.size() - places, "."));
}

/// Many programs would take the canonical spelling of a whole number for a fraction.
std::string WithPlainNumbers(std::string_view json) {
  std::string out;
  bool in_string = false;
  while (!json.empty()) {
    const char c = json.front();
    size_t size = in_string && c == '\\' ? 2 : 1;
    if (!in_string && c >= '0' && c <= '9') {
      size = json.find_first_of(",]}");
      AppendPlainNumber(&out, json.substr(0, size));
    } else {
      out.append(json.substr(0, size));
    }
    if (c == '"') in_string = !in_string;
    json.remove_prefix(std::min(size, json.size()));
  }
  return out;
}

}  // namespace

SubjectId IdOfSubject(std::string_view books, std::string_view ledger, std::string_view subject) {
  std::string bytes = "paxledger subject 1";
  ByteWriter out(&bytes);
  for (const std::string_view part : {books, ledger, subject}) out.Bytes(part);
  return ArrayOf<SubjectId>(Sha256(bytes).view().substr(0, sizeof(SubjectId)));
}

SecretKey NewSecretKey() {
  SecretKey key;
  Check(RAND_priv_bytes(reinterpret_cast<unsigned char*>(key.data()), sizeof(key)) == 1,
        "the machine has randomness");
  return key;
}

std::string IdOfKey(const SecretKey& key) {
  return std::string(Sha256("paxledger key 1", BytesIn(key)).view().substr(0, kKeyIdBytes));
}

std::string Encipher(const SecretKey& key, std::string_view bound_to, std::string_view clear) {
  const Cipher cipher = Begin(key, Way::kEncipher);
  std::string bytes(kTagBytes + clear.size(), '\0');
  Check(!clear.empty() && Run(cipher, bound_to, clear, &bytes[kTagBytes]) &&
            EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, kTagBytes, bytes.data()) == 1,
        "a text that is not empty can be enciphered");
  return bytes;
}

std::optional<std::string> Decipher(const SecretKey& key, std::string_view bound_to, std::string_view bytes) {
  if (bytes.size() <= kTagBytes) return std::nullopt;
  const Cipher cipher = Begin(key, Way::kDecipher);
  std::string tag(bytes.substr(0, kTagBytes));
  std::string clear(bytes.size() - kTagBytes, '\0');
  if (EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_SET_TAG, kTagBytes, tag.data()) != 1 ||
      !Run(cipher, bound_to, bytes.substr(kTagBytes), clear.data()))
    return std::nullopt;
  return clear;
}

std::optional<std::string> SealText(const SecretKey& key, const TextPlace& place, std::string_view json) {
  JsonDocument document;
  if (!document.Parse(json).ok()) return std::nullopt;
  std::string clear;
  AppendCanonicalJson(&clear, document.root());
  clear.resize((clear.size() + kPaddedTo - 1) / kPaddedTo * kPaddedTo, ' ');
  std::string sealed = IdOfKey(key) + Encipher(key, Encode(place), clear);
  if (sealed.size() > limits::kSealedBytesMax) return std::nullopt;
  return sealed;
}

std::optional<std::string> OpenText(const SecretKey& key, const TextPlace& place, std::string_view sealed) {
  if (KeyIdIn(sealed) != IdOfKey(key)) return std::nullopt;
  std::optional<std::string> clear = Decipher(key, Encode(place), sealed.substr(kKeyIdBytes));
  if (!clear.has_value()) return std::nullopt;
  clear->resize(clear->find_last_not_of(' ') + 1);
  return WithPlainNumbers(*clear);
}

std::string_view KeyIdIn(std::string_view sealed) { return sealed.substr(0, kKeyIdBytes); }

}  // namespace paxledger
