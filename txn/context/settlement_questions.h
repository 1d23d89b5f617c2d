#pragma once

#include <vector>

#include "base/strong_id.h"
#include "ledger/settlement.h"

namespace paxledger {

struct SettlementCut {
  LedgerKey account;
  LogTime until;
  LogTime reserve_after;  // the reserve is a part of the credits after this time; `until` if there is none
  bool of_net = false;    // it also needs the debits after that time
};

/// What settlements need to know of accounts of one shard (settlements.md rule 4).
struct SettlementsQuestion {
  ShardId shard;
  std::vector<SettlementCut> cuts{};
};
struct SettlementsAnswer {
  std::vector<SettlementBasis> bases;  // one for each cut; the default if there is no such account
};

}  // namespace paxledger
