#include "backup/format/age.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "backup/format/bech32.h"
#include "base/bytes.h"
#include "base/check.h"

namespace paxledger::backup {
namespace {

constexpr std::string_view kVersionLine = "age-encryption.org/v1\n";
constexpr std::string_view kRecipientPrefix = "age";
constexpr std::string_view kIdentityPrefix = "age-secret-key-";
constexpr absl::string_view kStanza = "-> X25519 ";
constexpr size_t kKeyBytes = 32;
constexpr size_t kFileKeyBytes = 16;
constexpr size_t kNonceBytes = 16;
constexpr size_t kTagBytes = 16;
constexpr size_t kChunkBytes = 64 << 10;
constexpr size_t kChunkNonceBytes = 12;

const unsigned char* Bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}
unsigned char* Bytes(std::string& text) { return reinterpret_cast<unsigned char*>(text.data()); }

// --- keys -----------------------------------------------------------------------------------------------------------

struct FreeKey {
  void operator()(EVP_PKEY* key) const { EVP_PKEY_free(key); }
  void operator()(EVP_PKEY_CTX* context) const { EVP_PKEY_CTX_free(context); }
  void operator()(EVP_CIPHER_CTX* context) const { EVP_CIPHER_CTX_free(context); }
};
using KeyPointer = std::unique_ptr<EVP_PKEY, FreeKey>;

std::string RandomBytes(size_t count) {
  std::string bytes(count, '\0');
  Check(RAND_bytes(Bytes(bytes), static_cast<int>(count)) == 1, "the machine gives random numbers");
  return bytes;
}

KeyPointer PrivateKey(std::string_view key) {
  KeyPointer made(EVP_PKEY_new_raw_private_key(EVP_PKEY_X25519, nullptr, Bytes(key), key.size()));
  Check(made != nullptr, "32 bytes are an X25519 key");
  return made;
}

std::string PublicOf(std::string_view private_key) {
  std::string key(kKeyBytes, '\0');
  size_t size = key.size();
  Check(EVP_PKEY_get_raw_public_key(PrivateKey(private_key).get(), Bytes(key), &size) == 1,
        "a private key has a public one");
  return key;
}

/// What both sides know; nothing where the public key is one of the few that give the same to everybody.
std::optional<std::string> SharedSecret(std::string_view private_key, std::string_view public_key) {
  const KeyPointer mine = PrivateKey(private_key);
  const KeyPointer theirs(
      EVP_PKEY_new_raw_public_key(EVP_PKEY_X25519, nullptr, Bytes(public_key), public_key.size()));
  const std::unique_ptr<EVP_PKEY_CTX, FreeKey> context(EVP_PKEY_CTX_new(mine.get(), nullptr));
  std::string secret(kKeyBytes, '\0');
  size_t size = secret.size();
  if (theirs == nullptr || EVP_PKEY_derive_init(context.get()) != 1 ||
      EVP_PKEY_derive_set_peer(context.get(), theirs.get()) != 1 ||
      EVP_PKEY_derive(context.get(), Bytes(secret), &size) != 1)
    return std::nullopt;
  return secret;
}

std::string Hmac(std::string_view key, std::string_view text) {
  std::string mac(kKeyBytes, '\0');
  // OpenSSL takes an empty key for none given.
  const std::string_view some = key.empty() ? std::string_view("\0", 1) : key;
  Check(HMAC(EVP_sha256(), some.data(), static_cast<int>(some.size()), Bytes(text), text.size(), Bytes(mac),
             nullptr) != nullptr,
        "HMAC-SHA-256 works");
  return mac;
}

/// HKDF-SHA-256 (RFC 5869), 32 bytes.
std::string DerivedKey(std::string_view secret, std::string_view salt, std::string_view purpose) {
  return Hmac(Hmac(salt, secret), absl::StrCat(ToAbsl(purpose), "\x01"));
}

// --- ChaCha20-Poly1305 ----------------------------------------------------------------------------------------------

/// Appends `in`, sealed.
void Seal(std::string_view key, std::string_view nonce, std::string_view in, std::string* out) {
  const std::unique_ptr<EVP_CIPHER_CTX, FreeKey> context(EVP_CIPHER_CTX_new());
  const size_t at = out->size();
  out->resize(at + in.size() + kTagBytes);
  unsigned char* to = Bytes(*out) + at;
  int size = 0;
  Check(EVP_EncryptInit_ex(context.get(), EVP_chacha20_poly1305(), nullptr, Bytes(key), Bytes(nonce)) == 1 &&
            EVP_EncryptUpdate(context.get(), to, &size, Bytes(in), static_cast<int>(in.size())) == 1 &&
            EVP_EncryptFinal_ex(context.get(), to + size, &size) == 1 &&
            EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_GET_TAG, kTagBytes, to + in.size()) == 1,
        "ChaCha20-Poly1305 works");
}

/// Appends what was sealed. False: it was not, with this key and nonce.
bool Open(std::string_view key, std::string_view nonce, std::string_view sealed, std::string* out) {
  if (sealed.size() < kTagBytes) return false;
  const std::string_view in = sealed.substr(0, sealed.size() - kTagBytes);
  std::string tag(sealed.substr(in.size()));
  const std::unique_ptr<EVP_CIPHER_CTX, FreeKey> context(EVP_CIPHER_CTX_new());
  const size_t at = out->size();
  out->resize(at + in.size() + 1);  // so that there is a place even for nothing
  unsigned char* to = Bytes(*out) + at;
  int size = 0;
  const bool good =
      EVP_DecryptInit_ex(context.get(), EVP_chacha20_poly1305(), nullptr, Bytes(key), Bytes(nonce)) == 1 &&
      EVP_DecryptUpdate(context.get(), to, &size, Bytes(in), static_cast<int>(in.size())) == 1 &&
      EVP_CIPHER_CTX_ctrl(context.get(), EVP_CTRL_AEAD_SET_TAG, kTagBytes, tag.data()) == 1 &&
      EVP_DecryptFinal_ex(context.get(), to + size, &size) == 1;
  out->resize(good ? at + in.size() : at);
  return good;
}

/// Of a chunk: its number, and whether it is the last.
std::string ChunkNonce(uint64_t number, bool last) {
  std::string nonce(kChunkNonceBytes - 1 - sizeof number, '\0');
  AppendBigEndian64(&nonce, number);
  nonce.push_back(last ? '\x01' : '\0');
  return nonce;
}

// --- the head of a file ---------------------------------------------------------------------------------------------

std::string Base64(std::string_view bytes) {
  std::string text = absl::Base64Escape(ToAbsl(bytes));
  while (!text.empty() && text.back() == '=') text.pop_back();
  return text;
}

/// Nothing: not `size` bytes, or not as `Base64` writes them.
std::optional<std::string> ReadBase64(absl::string_view text, size_t size) {
  std::string bytes;
  if (!absl::Base64Unescape(text, &bytes) || bytes.size() != size || Base64(bytes) != text)
    return std::nullopt;
  return bytes;
}

/// The key that the file's key is sealed with for a recipient.
std::string WrapKey(std::string_view secret, std::string_view share, std::string_view recipient) {
  return DerivedKey(secret, absl::StrCat(ToAbsl(share), ToAbsl(recipient)), "age-encryption.org/v1/X25519");
}

std::string Stanza(std::string_view file_key, const Recipient& recipient) {
  const std::string once = RandomBytes(kKeyBytes);
  const std::string share = PublicOf(once);
  const std::optional<std::string> secret = SharedSecret(once, recipient.key);
  Check(secret.has_value(), "a recipient's key was checked when it was read");
  std::string sealed;
  Seal(WrapKey(*secret, share, recipient.key), std::string(kChunkNonceBytes, '\0'), file_key, &sealed);
  return absl::StrCat(kStanza, Base64(share), "\n", Base64(sealed), "\n");
}

/// The file's key, where a stanza was made for one of the identities.
std::optional<std::string> OpenStanza(absl::string_view share_text, absl::string_view body,
                                      std::span<const Identity> identities) {
  const std::optional<std::string> share = ReadBase64(share_text, kKeyBytes);
  const std::optional<std::string> sealed = ReadBase64(body, kFileKeyBytes + kTagBytes);
  if (!share.has_value() || !sealed.has_value()) return std::nullopt;
  for (const Identity& identity : identities) {
    const std::optional<std::string> secret = SharedSecret(identity.key, *share);
    std::string file_key;
    if (secret.has_value() && Open(WrapKey(*secret, *share, identity.recipient().key),
                                   std::string(kChunkNonceBytes, '\0'), *sealed, &file_key))
      return file_key;
  }
  return std::nullopt;
}

absl::Status Damaged(absl::string_view what) { return absl::DataLossError(what); }

/// The next line, without its end; takes it from `rest`. Nothing: there is no whole one.
std::optional<absl::string_view> TakeLine(absl::string_view* rest) {
  const size_t end = rest->find('\n');
  if (end == absl::string_view::npos) return std::nullopt;
  const absl::string_view line = rest->substr(0, end);
  rest->remove_prefix(end + 1);
  return line;
}

/// Reads the head, and leaves `rest` behind it.
absl::StatusOr<std::string> OpenHead(absl::string_view* rest, std::span<const Identity> identities) {
  const absl::string_view all = *rest;
  if (!absl::ConsumePrefix(rest, ToAbsl(kVersionLine)))
    return Damaged("the encrypted data is not in age version 1 format");
  std::optional<std::string> file_key;
  for (;;) {
    const std::optional<absl::string_view> line = TakeLine(rest);
    if (!line.has_value()) return Damaged("the encryption header is truncated");
    if (absl::StartsWith(*line, "--- ")) {
      if (!file_key.has_value())
        return absl::PermissionDeniedError("the data was encrypted for a different key");
      const size_t signed_bytes = static_cast<size_t>(line->data() - all.data()) + 3;
      const std::string mac = Hmac(DerivedKey(*file_key, "", "header"), ToStd(all.substr(0, signed_bytes)));
      const std::optional<std::string> given = ReadBase64(line->substr(4), mac.size());
      if (!given.has_value() || CRYPTO_memcmp(given->data(), mac.data(), mac.size()) != 0)
        return Damaged("the encryption header was modified");
      return *std::move(file_key);
    }
    if (!absl::StartsWith(*line, "-> ")) return Damaged("the encryption header is damaged");
    // The body ends with the first line of fewer than 64 characters.
    std::string body;
    for (std::optional<absl::string_view> part;;) {
      part = TakeLine(rest);
      if (!part.has_value()) return Damaged("the encryption header is truncated");
      absl::StrAppend(&body, *part);
      if (part->size() < 64) break;
    }
    absl::string_view share = *line;
    if (!file_key.has_value() && absl::ConsumePrefix(&share, kStanza))
      file_key = OpenStanza(share, body, identities);
  }
}

}  // namespace

absl::StatusOr<Recipient> Recipient::FromText(std::string_view text) {
  const absl::string_view trimmed = absl::StripAsciiWhitespace(ToAbsl(text));
  if (absl::StartsWithIgnoreCase(trimmed, ToAbsl(kIdentityPrefix)))
    return absl::InvalidArgumentError(
        "this is the private key, which is needed only to read the backup: give the public key, which begins "
        "with age1");
  if (absl::StartsWith(trimmed, "ssh-"))
    return absl::InvalidArgumentError("SSH keys are not supported: create a key with `ledgerctl backup key`");
  absl::StatusOr<std::string> key = ReadBech32(kRecipientPrefix, ToStd(trimmed));
  if (!key.ok()) return key.status();
  if (key->size() != kKeyBytes) return absl::InvalidArgumentError("the key has the wrong length");
  if (!SharedSecret(RandomBytes(kKeyBytes), *key).has_value())
    return absl::InvalidArgumentError("the key is invalid: no private key can match it");
  return Recipient{*std::move(key)};
}

std::string Recipient::text() const { return Bech32(kRecipientPrefix, key); }

Identity Identity::Make() { return {RandomBytes(kKeyBytes)}; }
Recipient Identity::recipient() const { return {PublicOf(key)}; }
std::string Identity::text() const { return absl::AsciiStrToUpper(Bech32(kIdentityPrefix, key)); }

absl::StatusOr<std::vector<Identity>> ReadIdentities(std::string_view text) {
  if (absl::StartsWith(ToAbsl(text), ToAbsl(kVersionLine)) ||
      absl::StartsWith(ToAbsl(text), "-----BEGIN AGE"))
    return absl::InvalidArgumentError(
        "the key file is encrypted with a passphrase: decrypt it with `age --decrypt`, and use the resulting "
        "file");
  std::vector<Identity> identities;
  size_t number = 0;
  for (absl::string_view line : absl::StrSplit(ToAbsl(text), '\n')) {
    ++number;
    line = absl::StripAsciiWhitespace(line);
    if (line.empty() || line.front() == '#') continue;
    if (absl::StartsWithIgnoreCase(line, "age1"))
      return absl::InvalidArgumentError(
          absl::StrCat("line ", number, " is a public key; the private one begins with AGE-SECRET-KEY-1"));
    absl::StatusOr<std::string> key = ReadBech32(kIdentityPrefix, ToStd(line));
    if (!key.ok() || key->size() != kKeyBytes) {
      return absl::InvalidArgumentError(absl::StrCat(
          "line ", number,
          " is not a private key: ", key.ok() ? "the key has the wrong length" : key.status().message()));
    }
    identities.push_back({*std::move(key)});
  }
  if (identities.empty())
    return absl::InvalidArgumentError(
        "the file contains no private key: expected a line that begins with AGE-SECRET-KEY-1");
  return identities;
}

std::string Encrypt(std::string_view plain, std::span<const Recipient> recipients) {
  Check(!recipients.empty(), "somebody can read it");
  const std::string file_key = RandomBytes(kFileKeyBytes);
  std::string out(kVersionLine);
  for (const Recipient& recipient : recipients) out += Stanza(file_key, recipient);
  out += "---";
  absl::StrAppend(&out, " ", Base64(Hmac(DerivedKey(file_key, "", "header"), out)), "\n");
  const std::string nonce = RandomBytes(kNonceBytes);
  out += nonce;
  const std::string key = DerivedKey(file_key, nonce, "payload");
  out.reserve(out.size() + plain.size() + (plain.size() / kChunkBytes + 1) * kTagBytes);
  for (uint64_t number = 0;; ++number) {
    const std::string_view chunk = plain.substr(0, kChunkBytes);
    plain.remove_prefix(chunk.size());
    Seal(key, ChunkNonce(number, plain.empty()), chunk, &out);
    if (plain.empty()) return out;
  }
}

absl::StatusOr<std::string> Decrypt(std::string_view sealed, std::span<const Identity> identities) {
  absl::string_view rest = ToAbsl(sealed);
  const absl::StatusOr<std::string> file_key = OpenHead(&rest, identities);
  if (!file_key.ok()) return file_key.status();
  if (rest.size() < kNonceBytes) return Damaged("the encrypted data is truncated after its header");
  const std::string key = DerivedKey(*file_key, ToStd(rest.substr(0, kNonceBytes)), "payload");
  rest.remove_prefix(kNonceBytes);
  std::string plain;
  plain.reserve(rest.size() + 1);
  for (uint64_t number = 0;; ++number) {
    const absl::string_view chunk = rest.substr(0, kChunkBytes + kTagBytes);
    rest.remove_prefix(chunk.size());
    const bool last = rest.empty();
    // Only a file that holds nothing has a chunk that does.
    const bool needless = number > 0 && chunk.size() <= kTagBytes;
    if (needless || !Open(key, ChunkNonce(number, last), ToStd(chunk), &plain))
      return Damaged(last ? "the encrypted data is truncated, or its end was modified"
                          : "the encrypted data was modified");
    if (last) return plain;
  }
}

}  // namespace paxledger::backup
