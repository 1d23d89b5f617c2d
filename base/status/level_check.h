#pragma once

#include <cstdint>

#include "absl/status/status.h"
#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "base/status/cause.h"

namespace paxledger {

/// Every reader of the journal calls this for each entry. To skip an entry that it does not understand would give wrong balances.
/// Errors: kFailedPrecondition, with Cause::kNewerFormat
inline absl::Status CheckFormatLevel(uint64_t level) {
  if (level <= kLevelMax) return absl::OkStatus();
  return WithCause(
      absl::FailedPreconditionError(absl::StrCat("the journal has an entry of format level ", level,
                                                 ", but this release reads only levels up to ", kLevelMax,
                                                 ": upgrade ledgerctl and ledgerd on this machine to the "
                                                 "cluster's release, and run the command again")),
      Cause::kNewerFormat);
}

}  // namespace paxledger
