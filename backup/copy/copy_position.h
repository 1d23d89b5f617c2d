#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "backup/replay/recovery_point.h"

namespace paxledger::backup {

/// How far a copy has come. Without it, a run starts again from the first transaction, and the cluster treats those that it has as retries.
/// Format:  docs/internals/formats.md#copy-position
struct CopyPosition {
  std::string copy_id{};       // names the source, the copy and its time of creation
  int64_t sent_until_us = 0;   // every transaction up to this commit time is in the copy
  std::optional<Cut> end{};    // set once the last part has begun, which no later transaction may follow
  std::string end_as_given{};  // --at
  bool is_compared = false;    // the balances were equal; holds may have expired since
  bool was_partial = false;    // a run had --partial, so the operator moves a live ledger
};

std::string EncodeCopyPosition(const CopyPosition& position);
/// Errors: kDataLoss  the bytes are damaged
[[nodiscard]] absl::StatusOr<CopyPosition> DecodeCopyPosition(std::string_view bytes);

}  // namespace paxledger::backup
