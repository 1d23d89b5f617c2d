#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// Encrypts text under the key of an upload. That key is destroyed when the upload expires.
/// Threads: the job's; every call waits.
/// Errors:  kUnavailable, kDeadlineExceeded  the key cannot be stored or found now; kCancelled
class UploadCipher {
 public:
  virtual ~UploadCipher() = default;

  /// By the clock, without waiting.
  virtual bool HasExpired(const Upload& upload) const = 0;
  /// Creates the key if there is none, after scheduling its destruction. `clear` is not empty.
  [[nodiscard]] virtual absl::StatusOr<std::string> Encrypt(const Upload& upload, std::string_view clear) = 0;
  /// nullopt: the upload has expired.
  /// Errors: kDataLoss  the key does not open it
  [[nodiscard]] virtual absl::StatusOr<std::optional<std::string>> Decrypt(const Upload& upload,
                                                                           std::string_view encrypted) = 0;
  /// A secret that never expires, with which the numbers of bank accounts are hashed. It is created on first use.
  [[nodiscard]] virtual absl::StatusOr<std::string> KeyOfBankAccounts() = 0;
};

}  // namespace paxledger::audit
