#pragma once

#include <cstdint>
#include <functional>

#include "absl/status/status.h"

namespace paxledger {

enum class DiskDamage : uint8_t {
  kFile,  // a file of the database is missing, or fails a checksum
  kRow,   // the database returned a row that makes no sense
};

using DamageHandler = std::function<void(DiskDamage, const absl::Status&)>;

/// A node sets this while no database is open, to end the process and repair the database at the next start (ADR 0054).
inline DamageHandler& ProcessDamageHandler() {
  static DamageHandler handler;
  return handler;
}

/// Calls the handler if there is one and `status` is kDataLoss. Otherwise it returns `status`.
/// Threads: any.
inline absl::Status ReportDamage(DiskDamage damage, absl::Status status) {
  if (absl::IsDataLoss(status) && ProcessDamageHandler() != nullptr) ProcessDamageHandler()(damage, status);
  return status;
}

}  // namespace paxledger
