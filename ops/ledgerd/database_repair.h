#pragma once

#include <memory>

#include "absl/status/statusor.h"
#include "cluster/genesis.h"
#include "replication/store/rocks_engine.h"

namespace paxledger {

/// Opens a node's database. If it is damaged, this first replaces it with a copy of its readable rows (ADR 0054). Damage that is found later
/// ends the process, and the next call repairs it.
/// Errors: those of RocksEngine::Open. With kDataLoss, the node must rejoin
[[nodiscard]] absl::StatusOr<std::unique_ptr<RocksEngine>> OpenOrRepairDatabase(
    const RocksEngineOptions& options, const Genesis& genesis, Executor& executor, Metrics& metrics);

}  // namespace paxledger
