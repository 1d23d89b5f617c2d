#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/container/inlined_vector.h"
#include "absl/status/status.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/posting.h"
#include "replication/store/engine.h"
#include "txn/shard/command.h"
#include "txn/shard/tables/account_cache.h"
#include "txn/shard/tables/follow_up_table.h"
#include "txn/shard/tables/settlement_table.h"
#include "txn/shard/tables/transfer_index.h"

namespace paxledger {

/// What a Prepared try does to one account of this shard.
struct ReservedLeg {
  CachedAccount* account = nullptr;
  ShardId counterpart;    // of the transfer's other account; this shard: nothing is cleared
  uint32_t transfer = 0;  // its number in the body
  Leg leg;
  /// The account stays as it is until the try is decided (transactions.md rule 6): its exact value was needed.
  bool exact = false;
  /// Of a debit: the ledger key of the transfer's other account. It points into the ResolvedCommand, or into the try once that is recorded.
  std::string_view credit_account;
};

/// An account that a try opens if it commits (accounting.md rule 2).
struct Opening {
  Opening(std::string key, AccountSpec spec);
  std::unique_ptr<CachedAccount> owned;  // null once the cache has adopted it
  CachedAccount* account;
};

/// What an attempt that was voted Prepared does to this shard if it commits.
struct Booking {
  absl::InlinedVector<ReservedLeg, 2> legs;
  std::vector<Opening> openings;
  std::vector<Claim> claims;           // the try of a plan has its claim whatever the vote is
  std::vector<Lookup> lookups;         // most of them only at the home of the id
  Boxed<SettlementChange> settlement;  // on the shard of the settled account
};

/// A try in doubt: its vote is recorded and it is not finished here.
struct OpenTry : Booking {
  uint64_t sequence = 0;  // age: of two, the lower was recorded first
  std::string key;        // ledger key of the id
  Digest digest;
  uint32_t attempt = 1;
  VoteKind kind = VoteKind::kBlocked;  // the vote, in its parts
  LogTime at;
  Amount amount = 0;
  Uint128 expansion = 0;
  Outcome refusal = Outcome::kCommitted;
  uint32_t transfer = 0;
  Boxed<RefusalFigures> figures;
  std::vector<Blocker> blockers;
  std::vector<ShardId> participants;
  int64_t deadline_us = 0;
  LogIndex body_at;
  uint32_t body_command = 0;          // of the entry at `body_at`
  ReplicaId made_by;                  // see Vote; no part of the state, so not known after a recovery
  std::vector<char> credit_accounts;  // of its legs
  bool id_row_possible = true;        // the index of ids may hold a record of the id
  bool persisted = false;             // a checkpoint holds its row
  std::list<OpenTry>::iterator self;

  Try OfTry() const;
  Vote AsVote() const;
  InDoubt AsInDoubt() const;
};

/// The tries in doubt of a shard, by id and by age (transactions.md rule 1: a vote belongs to a whole try).
/// Owns:    the tries; addresses stay good until `Remove`.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state, #state-digest
class TryTable {
 public:
  using OfId = absl::InlinedVector<OpenTry*, 1>;

  TryTable(ShardId shard, MultisetDigest& digest) : shard_(shard), digest_(digest) {}

  /// The tries of an id, one per digest; nullptr: none.
  const OfId* Find(std::string_view key) const;
  OpenTry* Find(std::string_view key, const Digest& digest) const;
  /// The try that is following up the transfer of that key, of which there is at most one (rules 12, 13); nullptr: none.
  OpenTry* Claimant(std::string_view key) const;
  /// The try that opens the account of that ledger key, of which there is at most one; nullptr: none.
  OpenTry* Opener(std::string_view account) const;
  /// The same for all ledger keys that begin with `prefix`; each try once, oldest first.
  std::vector<const OpenTry*> Openers(std::string_view prefix) const;
  /// Takes the next sequence number, and enters the reservations on their accounts and the try in the state
  /// digest.
  OpenTry& Add(OpenTry&& opened);
  /// Undoes `Add`.
  void Remove(OpenTry& opened);
  /// Oldest first.
  const std::list<OpenTry>& all() const { return tries_; }
  /// Up to `limit` tries whose deadline is before `time_us`, oldest first.
  std::vector<InDoubt> DueBefore(int64_t time_us, size_t limit);
  uint64_t next_sequence() const { return next_sequence_; }

  /// Adds rows for what was opened, and deletions for what was removed, since the last call.
  void AppendRows(EngineBatch* batch);
  /// Loads the rows; the accounts' own sums must agree with the reservations.
  [[nodiscard]] absl::Status Recover(Engine& engine, AccountCache& accounts, uint64_t next_sequence);
  /// Adds what a row is of the state digest.
  /// Errors: kDataLoss  it is damaged
  static absl::Status AddRow(std::string_view value, MultisetDigest* digest);

 private:
  OpenTry& Enter(OpenTry&& opened);
  absl::Status CheckSums() const;

  ShardId shard_;
  MultisetDigest& digest_;
  uint64_t next_sequence_ = 1;
  std::list<OpenTry> tries_;
  int64_t earliest_deadline_us_ = INT64_MAX;  // a lower bound
  absl::flat_hash_map<std::string, OfId> by_id_;
  absl::flat_hash_map<std::string, OpenTry*> claimants_;  // by the transfer that is followed up
  std::map<std::string, OpenTry*, std::less<>> openers_;  // by the account
  std::vector<uint64_t> removed_;                         // sequences of persisted tries that are gone
};

}  // namespace paxledger
