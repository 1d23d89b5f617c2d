#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "replication/store/engine.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

class AccountCache;
struct EarlierAccounts;

/// A range of a ledger's accounts on one shard, as they were after one entry, however long it takes to read them.
/// Threads: the node's strand.
class AccountSnapshot {
 public:
  /// The accounts whose ids begin with `prefix`, and are not below `from`.
  struct Range {
    std::string_view ledger;
    std::string_view prefix{};
    std::string_view from{};
  };
  AccountSnapshot(ShardId shard, Engine& engine, AccountCache& accounts, const Range& range);

  /// Up to `count` more, in order of id; fewer only at the end.
  /// Errors: kDataLoss     a row is damaged
  ///         kUnavailable  the shard's state was replaced
  absl::StatusOr<std::vector<AccountRow>> Next(size_t count);

 private:
  ShardId shard_;
  std::unique_ptr<EngineSnapshot> rows_;
  std::shared_ptr<EarlierAccounts> earlier_;
};

}  // namespace paxledger
