#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace paxledger {

/// A key with its hash, so that several tables can look for it without hashing it again. Borrows the bytes.
/// The hash differs in each process, so that no client can choose keys that collide. It must never reach a vote, a digest or a stored order.
struct HashedKey {
  HashedKey() = default;
  /// `known_hash` is that of an earlier HashedKey of these bytes.
  HashedKey(std::string_view key, size_t known_hash) : bytes(key), hash(known_hash) {}
  // NOLINTBEGIN(google-explicit-constructor) a caller with one lookup passes its key as it is
  HashedKey(std::string_view key);
  HashedKey(const std::string& key) : HashedKey(std::string_view(key)) {}
  HashedKey(const char* key) : HashedKey(std::string_view(key)) {}
  // NOLINTEND(google-explicit-constructor)

  std::string_view bytes;
  size_t hash = 0;  // 0: it has none
};

}  // namespace paxledger
