#pragma once

#include <cstdint>

#include "base/digest.h"
#include "base/level.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_catalog.h"
#include "txn/shard/archive/line_sums.h"
#include "txn/shard/books.h"
#include "txn/shard/shard_machine.h"
#include "txn/shard/tables/account_cache.h"
#include "txn/shard/tables/fence_table.h"
#include "txn/shard/tables/follow_up_table.h"
#include "txn/shard/tables/id_index.h"
#include "txn/shard/tables/outbox.h"
#include "txn/shard/tables/recent_changes.h"
#include "txn/shard/tables/rules_table.h"
#include "txn/shard/tables/settlement_table.h"
#include "txn/shard/tables/statement_table.h"
#include "txn/shard/tables/transfer_index.h"
#include "txn/shard/tables/transfer_tree.h"
#include "txn/shard/tables/try_table.h"

namespace paxledger {

/// All that a shard's journal folds into, at the index `applied`. The state digest is over accounts, tries in
/// doubt, follow-ups, settlements, rules, finished ids and archived segments; each of them keeps its own part up to date. Statements, lookups, tree and outbox follow
/// from the journal alone, and are in no digest.
/// Threads: the node's strand.
struct ShardState {
  ShardState(const ShardMachineOptions& options, Engine& engine)
      : shard(options.shard),
        shards(options.shards),
        digest(options.cluster_id),
        accounts(options.shard, options.cached_accounts_max, engine, books, digest, options.memory.get()),
        tries(options.shard, digest),
        rules(options.shard, options.shards, digest),
        follow_ups(options.shard, options.shards, engine, digest, rules, accounts, options.memory.get(),
                   options.cached_accounts_max),
        settlements(options.shard, engine, digest),
        ids(options.shard, engine, digest, options.memory.get()),
        archive(options.shard, digest, options.segments),
        line_sums(options.shard, digest),
        statements(options.shard, engine, &archive),
        lookups(options.shard, engine),
        tree(options.shard, engine, &archive),
        outbox(options.shard, options.events_kept_min, engine, &archive),
        first_entries(options.shard) {}

  const ShardId shard;
  const uint32_t shards;
  LogIndex applied;
  LogTime clock;   // of the entry at `applied`
  Digest journal;  // chain over the value digests; none at index 0
  /// The first entry of level 7, from which on that level's rules hold for good: a proposer that lags may still write an older one.
  bool strict() const { return strict_since != LogTime{}; }
  LogTime strict_since;  // 0: there was none
  /// Transactions that were committed by entries up to this one lack the lookups of level 7 on this replica; 0: none does.
  LogIndex lookups_missing_until;
  /// Of the entry that is being applied, or of the last one. It is not stored, so after a restart reads assume the newest.
  uint32_t level = kLevelMax;
  FenceTable fences;
  MultisetDigest digest;
  Books books;
  AccountCache accounts;
  TryTable tries;
  RulesTable rules;
  FollowUpTable follow_ups;
  SettlementTable settlements;
  IdIndex ids;
  ArchiveCatalog archive;
  LineSums line_sums;
  StatementTable statements;
  TransferIndex lookups;
  TransferTree tree;
  Outbox outbox;
  FirstEntries first_entries;
  RecentChanges recent;
  ChangeLog changes;
};

}  // namespace paxledger
