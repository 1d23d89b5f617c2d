#pragma once

#include <memory>
#include <string>

#include "absl/status/statusor.h"
#include "base/async/executor.h"
#include "replication/store/engine.h"

namespace paxledger {

/// The rows in the data directory of a node that does not run, as far as its write-ahead log can be read. Nothing is written there, and to ask for
/// it is a bug.
/// Errors: kDataLoss, kInternal  there is no database, or it is damaged
[[nodiscard]] absl::StatusOr<std::unique_ptr<Engine>> OpenReadOnlyEngine(const std::string& data_dir,
                                                                         Executor& executor);

}  // namespace paxledger
