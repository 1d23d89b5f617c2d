#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "txn/shard/tables/follow_up_table.h"

/// A claim that changes nothing. It keeps other tries off a row that its try only guards, until that try is finished (orders.md rule 4).
/// Format: docs/internals/formats.md#shard-state
namespace paxledger {

inline constexpr uint32_t kTransferOfGuardClaim = UINT32_MAX;

inline Claim GuardClaim(std::string key) {
  return {TransferKind::kExpire, kTransferOfGuardClaim, std::move(key), 0, 0, {}, {}, {}};
}

inline bool IsGuardClaim(const Claim& claim) { return claim.transfer == kTransferOfGuardClaim; }

}  // namespace paxledger
