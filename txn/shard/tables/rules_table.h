#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/rules.h"
#include "replication/store/engine.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

/// Whether a shard replaces `before` with `rules` in an entry at `at`. It does not if they are older, open a closed day, close a day that is
/// not over, or skip a version on `home`, the shard that assigns the ledger's versions.
bool RulesTakeEffect(const LedgerRules& before, const LedgerRules& rules, LogTime at, ShardId shard,
                     ShardId home);

/// The rules of those ledgers that have any, as one shard knows them (corrections.md rules 4 and 8). All are in memory.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the digest.
/// Threads: the node's strand.
/// Format:  docs/internals/formats.md#ledger-rules
class RulesTable {
 public:
  using All = std::map<std::string, KeptRules, std::less<>>;

  RulesTable(ShardId shard, uint32_t shards, MultisetDigest& digest)
      : shard_(shard), shards_(shards), digest_(digest) {}

  /// Of version 0 where there are none. Good until the next `Set`.
  const KeptRules& Of(std::string_view ledger) const;
  const All& all() const { return kept_; }
  /// Counts the changes since the table was created. Each recovered row is one.
  uint64_t changes() const { return changes_; }
  /// Adds the ledgers whose rules have changed since `changes()` was `*seen`, and updates `*seen`.
  void AddChangedSince(uint64_t* seen, std::set<std::string>* ledgers) const;
  /// Takes them if `RulesTakeEffect`.
  void Set(std::string_view ledger, const LedgerRules& rules, LogTime at, VotePosition command = {});

  /// Adds the rows of all that changed since the last call.
  void AppendRows(EngineBatch* batch);
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status Recover(Engine& engine);
  /// Adds what a row is of the state digest.
  static void AddRow(std::string_view ledger, std::string_view value, MultisetDigest* digest);

 private:
  /// `ledger` is a key of `kept_`.
  void NoteChange(std::string_view ledger);

  ShardId shard_;
  uint32_t shards_;
  MultisetDigest& digest_;
  All kept_;
  const KeptRules none_{};
  std::set<std::string> changed_;
  uint64_t changes_ = 0;
  std::map<std::string_view, uint64_t> last_change_;
  std::map<uint64_t, std::string_view> by_last_change_;
};

}  // namespace paxledger
