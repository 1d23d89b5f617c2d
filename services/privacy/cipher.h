#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// How personal text is sealed (corrections.md rule 14).
/// Format:  docs/internals/personal-data-formats.md
namespace paxledger {

/// Of AES-256-SIV.
using SecretKey = std::array<char, 64>;
/// Names a subject of one ledger of one set of books.
using SubjectId = std::array<uint8_t, 16>;

template <class Byte, size_t n>
std::string_view BytesIn(const std::array<Byte, n>& bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), n};
}
/// Zeros where `bytes` has another size.
template <class Array>
Array ArrayOf(std::string_view bytes) {
  Array array{};
  if (bytes.size() == array.size()) bytes.copy(reinterpret_cast<char*>(array.data()), array.size());
  return array;
}

SubjectId IdOfSubject(std::string_view books, std::string_view ledger, std::string_view subject);
SecretKey NewSecretKey();
/// Eight bytes, which tell nothing of the key.
std::string IdOfKey(const SecretKey& key);

/// AES-256-SIV (RFC 5297): the tag, then as many bytes as `clear`, which is not empty. The same input gives the same bytes.
std::string Encipher(const SecretKey& key, std::string_view bound_to, std::string_view clear);
/// nullopt: made with another key or for something else, or changed since.
std::optional<std::string> Decipher(const SecretKey& key, std::string_view bound_to, std::string_view bytes);

/// Where a text stands; it opens nowhere else.
struct TextPlace {
  enum class Kind : uint8_t { kAccount = 1, kTransfer = 2 };
  std::string ledger;
  Kind kind = Kind::kAccount;
  std::string id;
};

/// The same bytes for all spellings of one JSON text. nullopt: it is none, or too long for the journal.
std::optional<std::string> SealText(const SecretKey& key, const TextPlace& place, std::string_view json);
/// The JSON text, with its members in the order of their names. nullopt: as of `Decipher`.
std::optional<std::string> OpenText(const SecretKey& key, const TextPlace& place, std::string_view sealed);
std::string_view KeyIdIn(std::string_view sealed);

}  // namespace paxledger
