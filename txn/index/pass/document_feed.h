#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "txn/index/pass/index_changes.h"
#include "txn/index/pass/journal_slice.h"
#include "txn/index/search/words.h"

namespace paxledger {

/// Turns the commands of a slice into documents of search indexes. A Prepare waits until its Finish, so that all replicas give documents the
/// same numbers, which cursors hold.
class DocumentFeed {
 public:
  using Place = IndexHead::Undecided;

  /// Borrows `slice` and `changes`.
  DocumentFeed(ShardId shard, uint32_t shards, JournalSlice& slice, IndexChanges& changes)
      : shard_(shard), shards_(shards), slice_(slice), changes_(changes) {}

  /// Whether a command that no row lists may still become a document.
  bool NeedsOutcome(const CommandView& command);
  /// Takes over the Prepares that the index waits for.
  void Resume(LedgerIndex& index);
  void Add(const CommandView& command, const Place& place, const CommandOutcome& outcome);
  /// Puts the Prepares that still wait into the heads.
  void Suspend();

 private:
  using Indexes = absl::InlinedVector<LedgerIndex*, 4>;

  /// The search indexes of the ledgers that the command is about.
  Indexes IndexesOf(const CommandView& command);
  bool IsIndexedHere(const LedgerIndex& index, const CommandView& command,
                     const TransferView& transfer) const;
  bool HasDocuments(const LedgerIndex& index, const CommandView& command) const;
  void AddTransaction(LedgerIndex& index, const CommandView& command, const Place& place,
                      const CommandOutcome& outcome);
  void AddTransfers(LedgerIndex& index, const CommandView& command, const Place& place,
                    const CommandOutcome& outcome);
  void AddFinished(const CommandView& finish);
  std::span<const std::string_view> WordsOfAccount(const LedgerIndex& index, const CommandView& command);
  void AddAccount(LedgerIndex& index, const CommandView& command, const Place& place,
                  const CommandOutcome& outcome);
  void AddAnnotations(const CommandView& command, const Place& place, const CommandOutcome& outcome);

  const ShardId shard_;
  const uint32_t shards_;
  JournalSlice& slice_;
  IndexChanges& changes_;
  std::map<std::pair<Digest, LedgerIndex*>, Place> waiting_;
  // An entry may hold a command twice.
  std::set<std::pair<Digest, LedgerIndex*>> taken_;
  std::set<std::pair<std::string_view, LedgerIndex*>> opened_;
  std::set<std::string_view> first_annotations_;  // the ids of their accounts
  std::set<std::string> annotated_ledgers_;       // `changes_` keeps a view of a name
  CommandView prepare_;
  DocumentWords words_;
};

}  // namespace paxledger
