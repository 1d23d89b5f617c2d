#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/container/flat_hash_set.h"
#include "absl/status/status.h"
#include "absl/strings/string_view.h"
#include "base/bulk/hashed_key.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/checks.h"
#include "replication/store/engine.h"
#include "txn/shard/account_log/account_log.h"
#include "txn/shard/books.h"
#include "txn/shard/state/entry_row.h"
#include "txn/shard/state/packed_table.h"
#include "txn/shard/state/state_memory.h"
#include "txn/shard/tables/class_totals.h"

namespace paxledger {

struct OpenTry;

/// An account's part of HeldTotals. It is in no digest.
struct HeldAmounts {
  WideAmount debits;
  WideAmount credits;
  friend bool operator==(const HeldAmounts&, const HeldAmounts&) = default;
};

/// An account as its row holds it.
struct StoredAccount {
  Account account;
  PostingChain chain;  // none for a clearing account
  Boxed<HeldAmounts> held{};
};

/// An account in memory.
struct CachedAccount : StoredAccount {
  std::string key;  // ledger key
  size_t hash = 0;  // of the key, while it is in the cache
  AssetBook* book = nullptr;
  std::vector<OpenTry*> reservations;  // tries that are Prepared here, oldest first
  uint32_t exact = 0;                  // legs of these that need the account to stay as it is
  Boxed<OwnLegs> own;                  // of the transaction that is being judged; zero between judgements
  Digest element;                      // its part of the state digest, where `element_known`
  bool element_known = false;
  bool in_digest = false;  // false: opened by the entry that is being applied
  bool touched = false;    // by the entry that is being applied
  bool dirty = false;      // changed since the last checkpoint began
  bool writing = false;    // in the checkpoint that is being written...
  bool row_due = false;    // ...and its row was not made yet
  bool is_new = false;     // no checkpoint has made its row
  bool clearing = false;
  bool recent = true;  // for eviction: used since the hand passed
  /// It belongs to a try that opens it if it commits, and is not in the cache (accounting.md rule 2).
  bool provisional = false;
  uint32_t bytes = 0;        // of memory, about
  uint32_t group_epoch = 0;  // of ClassTotals, when `group` was looked up
  GroupTotals* group = nullptr;
  size_t dirty_at = 0;  // its position among the dirty ones
  LogPlace logged;
  uint64_t changed_after = 0;  // the number of the last snapshot before its last change

  bool newer_than_row() const { return dirty || writing || logged.any(); }
};

/// Asks the processor to fetch all of `object` from memory.
template <class T>
void PrefetchObject(const T* object) {
  constexpr size_t kLineBytes = 64;
  for (size_t at = 0; at < sizeof(T); at += kLineBytes)
    __builtin_prefetch(reinterpret_cast<const char*>(object) + at);
}

class AccountCache;

/// Encoded rows by ledger key.
using AccountRows = absl::btree_map<std::string, std::string>;

/// What an AccountSnapshot needs besides the rows of its moment. The cache adds an account that was newer than its row then, before that account
/// changes or may leave memory.
struct EarlierAccounts {
  const AccountCache* cache = nullptr;  // null: it is gone
  uint64_t number = 0;                  // of the snapshot, from 1
  std::string begin;                    // of the ledger keys that are still to be read
  std::string end;
  AccountRows rows;
};

/// The accounts of one shard: a cache over the rows in kState and the account log, bounded by bytes for all shards of the node. Pinned are
/// those with reservations, clearing accounts, and those that are newer than their rows and cannot be appended to the log. Of the others, the
/// ones not used lately are packed. They are forgotten later, unless they have a live record in the log.
/// Owns:    the accounts; a pointer stays good while the account is pinned, others until `EndEntry`.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state, #state-digest
class AccountCache {
 public:
  /// `clean_max`: how many that are not pinned are kept where there is no `memory`.
  AccountCache(ShardId shard, size_t clean_max, Engine& engine, Books& books, MultisetDigest& digest,
               StateMemory* memory = nullptr);
  ~AccountCache();
  AccountCache(const AccountCache&) = delete;
  AccountCache& operator=(const AccountCache&) = delete;

  /// nullptr: no such account. Reads its row where it is not in memory; a damaged one stops the process.
  CachedAccount* Find(const HashedKey& key);
  /// The same, where `guess` is from `Guess` in this entry.
  CachedAccount* Find(const HashedKey& key, CachedAccount* guess) {
    if (guess == nullptr || guess->key != key.bytes) return Find(key);
    guess->recent = true;
    return guess;
  }
  /// The same for a start, which a damaged row does not stop: a peer's state takes the place of this one.
  /// Errors: kDataLoss  its row is damaged
  absl::StatusOr<CachedAccount*> Load(const HashedKey& key);
  /// `Find` will not read the disk.
  bool IsInMemory(const HashedKey& key) const;
  /// nullptr: not in memory, or packed.
  CachedAccount* FindCached(const HashedKey& key) const;
  /// Has the processor fetch what `Guess` reads.
  void Prefetch(size_t hash) const;
  /// An unpacked account with that hash, or null. It does not read the account, but has the processor fetch it.
  CachedAccount* Guess(size_t hash) const;
  /// Caches a row that is known to be current, unless the account is cached already. A damaged row is left for `Find` to report.
  void Offer(std::string_view key, std::string_view row);
  /// How many accounts came from the disk, and how many checkpoints were completed.
  uint64_t loads() const { return loads_; }
  uint64_t checkpoints() const { return checkpoints_; }
  size_t changed() const { return dirty_.size() + log_.appended_early(); }
  /// Opens an account that is not there, as part of the entry being applied.
  CachedAccount& Create(std::string_view key, Account account);
  /// The same for a provisional account, whose address stays good.
  void Adopt(std::unique_ptr<CachedAccount> account, LogTime opened_at);
  /// The clearing account towards `counterpart` (transactions.md rule 16), opened at `at` where it is
  /// missing.
  CachedAccount& Clearing(AssetBook& book, ShardId counterpart, LogTime at);

  /// Must come before every change of an account.
  void Touch(CachedAccount& account);
  /// Ends an entry: brings digest and books up to date with what it touched, and forgets accounts over the
  /// bound.
  void EndEntry();
  /// Forgets accounts over the bound. Ends the life of pointers to accounts that are not pinned.
  void Shrink();

  /// Begins the rows of all accounts that changed since the last call, as they are now. `rows` takes them, bit by bit, until `AddRows` says
  /// that they are all there. The accounts stay pinned until `RowsWritten`.
  void BeginRows(EngineBatch* rows);
  /// Makes `count` more; true: that was all.
  bool AddRows(size_t count);
  void RowsWritten();
  AccountLog& log() { return log_; }
  /// Loads the accounts of the log, and the clearing accounts.
  [[nodiscard]] absl::Status Recover(AccountBlocks blocks = {});

  /// The first accounts from `begin` and below `end` that may have no row yet. An empty `end` is no limit.
  AccountRows WithoutRows(std::string_view begin, std::string_view end, size_t limit = SIZE_MAX) const;
  /// What the row of the account would be now. nullopt: the stored row is current, or the account has changed since that snapshot began.
  /// Valid until the next call.
  std::optional<std::string_view> NewerRow(const HashedKey& key, uint64_t snapshot) const;
  /// Begins a snapshot of these ledger keys. It ends when the caller drops the result.
  std::shared_ptr<EarlierAccounts> BeginSnapshot(std::string begin, std::string end);
  /// kDataLoss: not the row of an account.
  static absl::StatusOr<StoredAccount> DecodeRow(std::string_view value);
  /// Adds what a row is of the state digest.
  static absl::Status AddRow(std::string_view key, std::string_view value, MultisetDigest* digest);
  static absl::Status RemoveRow(std::string_view key, std::string_view value, MultisetDigest* digest);
  size_t size() const { return accounts_.size(); }
  ClassTotals& class_totals() { return class_totals_; }

 private:
  struct Touched {
    CachedAccount* account;
    Totals before;
  };
  /// The table keeps each key's hash, so that it can grow, and an account can be prefetched, without reading the account.
  struct Slot {
    size_t hash;
    std::unique_ptr<CachedAccount> account;
  };
  struct Wanted {
    size_t hash;
    std::optional<std::string_view> key;  // nullopt: any account with that hash
  };
  struct WantedRecord : AccountLog::LiveRecord {};
  struct SlotHash {
    using is_transparent = void;
    size_t operator()(const auto& slot_or_wanted) const { return slot_or_wanted.hash; }
  };
  struct SlotEqual {
    using is_transparent = void;
    bool operator()(const Slot& a, const Slot& b) const {
      return a.hash == b.hash && a.account->key == b.account->key;
    }
    bool operator()(const Slot& slot, const Wanted& wanted) const {
      return slot.hash == wanted.hash && (!wanted.key.has_value() || slot.account->key == *wanted.key);
    }
    bool operator()(const Slot& slot, const WantedRecord& wanted) const {
      return slot.hash == wanted.hash && slot.account->logged.IsAt(wanted.block, wanted.position);
    }
  };

  /// Changed accounts can go to the log before their checkpoint.
  bool AppendsEarly() const { return log_.is_allowed() && rows_ == nullptr; }
  size_t CountPinned() const;
  bool OverBound() const;
  void MarkDirty(CachedAccount& account);
  /// Moves some accounts whose rows are durable from `logged_` to `packed_`.
  void ReleaseRetired(size_t count);
  /// Moves the account with this key and value out of `table`.
  absl::StatusOr<CachedAccount*> Unpack(PackedTable& table, const HashedKey& key, std::string_view packed);
  /// Of the account at the hand. False: it has to stay.
  bool Evict();
  /// Valid until `scratch_` is used again.
  std::string_view EncodeRow(const CachedAccount& account) const;
  absl::StatusOr<CachedAccount*> InsertRow(const HashedKey& key, std::string_view row);
  CachedAccount& Insert(std::unique_ptr<CachedAccount> owned, size_t hash);
  CachedAccount& Open(std::unique_ptr<CachedAccount> owned);
  /// `elements_` has one for each account.
  void AddElements(std::span<const Touched> accounts);
  void KeepForSnapshots(const CachedAccount& account);
  void KeepForSnapshots(std::string_view key, uint64_t changed_after,
                        absl::FunctionRef<std::string_view()> row);
  /// Of a changed account: its record or its row.
  void AddRowOf(CachedAccount& account);
  /// Of an unchanged account whose record is in a retired block.
  void Retire(CachedAccount& account);
  void PutRow(CachedAccount& account);
  void Retire(const AccountLog::LiveRecord& record);

  ShardId shard_;
  size_t clean_max_;
  Engine& engine_;
  Books& books_;
  MultisetDigest& digest_;
  StateMemory* memory_;
  AccountLog log_;
  // An account is in one of these three at most.
  PackedTable logged_;  // newer than their rows, so they must stay
  PackedTable packed_;  // equal their rows
  absl::flat_hash_set<Slot, SlotHash, SlotEqual> accounts_;
  size_t bytes_ = 0;                  // of `accounts_`
  std::vector<CachedAccount*> ring_;  // all accounts, in the order in which the hand looks at them
  size_t hand_ = 0;
  size_t inserted_ = 0;  // since the last `Shrink`
  std::vector<Touched> touched_;
  std::vector<CachedAccount*> dirty_;
  std::vector<CachedAccount*> writing_;  // null: it is in the log now
  size_t appended_ = 0;                  // of those
  std::vector<size_t> retiring_;  // the hashes of packed accounts whose rows the running checkpoint writes
  std::vector<size_t> retired_;   // the same of durable checkpoints
  absl::btree_map<std::string_view, CachedAccount*> new_dirty_,
      new_writing_;              // those of them that have no row
  size_t rows_made_ = 0;         // of `writing_`, the first so many
  EngineBatch* rows_ = nullptr;  // takes them; null: all are made
  uint64_t loads_ = 0;
  uint64_t checkpoints_ = 0;
  std::vector<std::weak_ptr<EarlierAccounts>> snapshots_;
  uint64_t snapshots_begun_ = 0;
  Sha256Batch elements_;
  mutable ByteBuffer scratch_;
  ClassTotals class_totals_;
};

}  // namespace paxledger
