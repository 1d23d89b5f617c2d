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
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/checks.h"
#include "replication/store/engine.h"
#include "txn/shard/books.h"
#include "txn/shard/state/entry_row.h"
#include "txn/shard/state/state_memory.h"
#include "txn/shard/tables/class_totals.h"
#include "txn/shard/tables/packed_accounts.h"

namespace paxledger {

struct OpenTry;

/// An account in memory.
struct CachedAccount {
  std::string key;  // ledger key
  Account account;
  PostingChain chain;  // none for a clearing account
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
  bool clearing = false;
  bool recent = true;  // for eviction: used since the hand passed
  /// It belongs to a try that opens it if it commits, and is not in the cache (accounting.md rule 2).
  bool provisional = false;
  uint32_t bytes = 0;        // of memory, about
  uint32_t group_epoch = 0;  // of ClassTotals, when `group` was looked up
  GroupTotals* group = nullptr;
};

/// Asks the processor to fetch all of `object` from memory.
template <class T>
void PrefetchObject(const T* object) {
  constexpr size_t kLineBytes = 64;
  for (size_t at = 0; at < sizeof(T); at += kLineBytes)
    __builtin_prefetch(reinterpret_cast<const char*>(object) + at);
}

/// An account as its row holds it.
struct StoredAccount {
  Account account;
  PostingChain chain;
};

/// The accounts of one shard: a cache over the rows in kState, bounded by bytes for all shards of the node. Pinned are those that are newer than
/// their row, those with reservations and clearing accounts; of the others, the ones not used lately are
/// packed, and later forgotten.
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
  CachedAccount* Find(std::string_view key);
  /// The same for a start, which a damaged row does not stop: a peer's state takes the place of this one.
  /// Errors: kDataLoss  its row is damaged
  absl::StatusOr<CachedAccount*> Load(std::string_view key);
  /// `Find` will not read the disk.
  bool IsInMemory(std::string_view key) const;
  /// nullptr: not in memory, or packed.
  CachedAccount* FindCached(std::string_view key) const;
  /// `Find` by the parts of the key. It is fastest for the accounts of the last `Prefetch`, in their order.
  CachedAccount* Find(std::string_view ledger, std::string_view id);
  /// This account will be asked for soon.
  void Expect(std::string_view ledger, std::string_view id);
  /// Has the processor fetch the expected accounts that are in memory, side by side.
  void Prefetch();
  /// The same for these keys, one after another.
  void Prefetch(std::span<const std::string> keys) const;
  /// Caches a row that is known to be current, unless the account is cached already. A damaged row is left for `Find` to report.
  void Offer(std::string_view key, std::string_view row);
  /// How many accounts came from the disk, and how many checkpoints were completed.
  uint64_t loads() const { return loads_; }
  uint64_t checkpoints() const { return checkpoints_; }
  size_t changed() const { return dirty_.size(); }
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
  /// Loads the clearing accounts.
  [[nodiscard]] absl::Status Recover();

  /// Accounts that are newer than their rows and whose key is in [begin, end), in order of key.
  std::vector<CachedAccount*> NewerThanRows(std::string_view begin, std::string_view end,
                                            size_t limit = SIZE_MAX) const;
  /// Sorts up to `limit` of those accounts ahead of that call. True: all are sorted.
  bool SortChanged(size_t limit) const;
  /// kDataLoss: not the row of an account.
  static absl::StatusOr<StoredAccount> DecodeRow(std::string_view value);
  /// Adds what a row is of the state digest.
  static absl::Status AddRow(std::string_view key, std::string_view value, MultisetDigest* digest);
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
  };

  bool OverBound() const;
  /// nullptr: it is not packed.
  CachedAccount* Unpack(std::string_view key);
  /// Of the account at the hand.
  void Evict();
  /// Valid until `scratch_` is used again.
  std::string_view EncodeRow(const CachedAccount& account, std::string_view suffix = {});
  CachedAccount& Insert(std::string_view key, StoredAccount stored);
  CachedAccount& Insert(std::unique_ptr<CachedAccount> owned);
  /// `elements_` has one for each account.
  void AddElements(std::span<const Touched> accounts);
  void AddRowOf(CachedAccount& account);

  ShardId shard_;
  size_t clean_max_;
  Engine& engine_;
  Books& books_;
  MultisetDigest& digest_;
  StateMemory* memory_;
  PackedAccounts packed_;  // has none of `accounts_`
  size_t bytes_ = 0;       // of `accounts_`
  absl::flat_hash_set<Slot, SlotHash, SlotEqual> accounts_;
  std::vector<CachedAccount*> ring_;  // all accounts, in the order in which the hand looks at them
  size_t hand_ = 0;
  size_t inserted_ = 0;  // since the last `Shrink`
  std::vector<Touched> touched_;
  std::vector<CachedAccount*> dirty_;
  std::vector<CachedAccount*> writing_;
  // The first accounts of those two, by key. Lists add the others, so that payments do not pay for the order.
  mutable absl::btree_map<std::string_view, CachedAccount*> ordered_dirty_, ordered_writing_;
  size_t rows_made_ = 0;         // of `writing_`, the first so many
  EngineBatch* rows_ = nullptr;  // takes them; null: all are made
  uint64_t loads_ = 0;
  uint64_t checkpoints_ = 0;
  std::vector<size_t> expected_hashes_;
  std::vector<CachedAccount*> expected_;  // guesses by hash, which `Find` verifies
  size_t next_expected_ = 0;
  Sha256Batch elements_;
  ByteBuffer scratch_;
  ClassTotals class_totals_;
};

}  // namespace paxledger
