#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"

namespace paxledger::backup {

// Files of the age format, version 1 (https://age-encryption.org/v1), for X25519 keys: whoever has a public key can write what only the owner of
// the private one can read. The program `age` reads and writes the same files.

/// A public key.
/// Units:   `text` is "age1…"; `key` has 32 bytes.
struct Recipient {
  std::string key;

  /// Errors: kInvalidArgument  not one; says what it is instead, where that is known
  [[nodiscard]] static absl::StatusOr<Recipient> FromText(std::string_view text);
  std::string text() const;
};

/// A private key.
struct Identity {
  std::string key;

  static Identity Make();
  Recipient recipient() const;
  /// "AGE-SECRET-KEY-1…"
  std::string text() const;
};

/// The private keys in the text of a file as `age-keygen` writes it: one a line; lines of # are comments.
/// Errors: kInvalidArgument  there is none, or a line is something else
[[nodiscard]] absl::StatusOr<std::vector<Identity>> ReadIdentities(std::string_view text);

/// `recipients`: one at least; each of them can read it alone.
std::string Encrypt(std::string_view plain, std::span<const Recipient> recipients);

/// Errors: kPermissionDenied  it was written for other keys
///         kDataLoss          it is damaged, cut off, or no file of age
[[nodiscard]] absl::StatusOr<std::string> Decrypt(std::string_view sealed,
                                                  std::span<const Identity> identities);

}  // namespace paxledger::backup
