#pragma once

#include <cstdint>
#include <string>

#include "base/strong_id.h"
#include "ledger/transfer.h"
#include "tests/sim/hold_fold.h"

namespace paxledger::sim {

/// A place in the log of a shard. Positions count its commands.
struct Moment {
  int64_t position = 0;
  LogTime at;
};

/// A transfer of a committed transaction, as one shard carried it out.
struct Carried {
  const Transaction* body = nullptr;
  uint32_t number = 0;  // among its transfers
  std::string id;
  ShardId shard;
  Moment voted;
  int64_t done = 0;
  LogTime committed_at;
  Moved moved;

  const Transfer& transfer() const { return body->transfers[number]; }
};

}  // namespace paxledger::sim
