#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "absl/status/statusor.h"

namespace paxledger {

/// The one secret that all nodes of a cluster share for their API servers. Other secrets are derived from it when they are
/// needed, so that none of them is stored in a journal.
/// Threads: any.
class DoorKey {
 public:
  static constexpr size_t kBytesMin = 32;

  /// The bytes of the file as they are, but for white space at their end.
  /// Errors: kNotFound         the file cannot be read
  ///         kInvalidArgument  fewer than kBytesMin bytes
  static absl::StatusOr<DoorKey> Read(const std::string& path);
  static DoorKey Of(std::string_view secret);

  /// 32 bytes for the purpose that `info` names: HKDF-SHA256 (RFC 5869) without salt.
  std::string Derive(std::string_view info) const;
  /// 16 hexadecimal digits that tell two keys apart, and may be shown.
  std::string id() const;

 private:
  explicit DoorKey(std::string extracted) : extracted_(std::move(extracted)) {}

  std::string extracted_;
};

/// 32 bytes.
std::string HmacSha256(std::string_view key, std::string_view text);

/// Takes the same time wherever two texts of one length differ.
bool SameSecret(std::string_view a, std::string_view b);

}  // namespace paxledger
