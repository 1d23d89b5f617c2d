#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"
#include "base/strong_id.h"

namespace paxledger::audit {

/// Assets by number, so that an account does not repeat the name.
class AssetNames {
 public:
  uint32_t NumberOf(std::string_view name);
  const std::string& Name(uint32_t number) const { return names_[number]; }
  size_t size() const { return names_.size(); }
  /// As docs/formats.md#audit-checkpoint has it.
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  std::map<std::string, uint32_t, std::less<>> numbers_;
  std::vector<std::string> names_;
};

/// What a transfer does to one side of an account.
struct Moved {
  Amount posted = 0;
  Amount held = 0;      // becomes pending
  Amount released = 0;  // is pending no more
  friend bool operator==(const Moved&, const Moved&) = default;
};

struct FoldedAccount {
  uint32_t asset = 0;
  std::optional<Side>
      normal_side;  // nullopt: an old checkpoint did not keep it, and no page has said it since
  Settings settings;
  uint64_t version = 1;
  int64_t opened_at_us = 0;
  Totals totals;
  bool reported = false;         // its totals are known to differ from the replica's: said once
  int64_t nonzero_since_us = 0;  // when its balance last left zero
  // See ClassSum. They are of no use if the calendar changed after a line, or an old checkpoint did not keep them.
  uint64_t weighted_debits = 0;
  uint64_t weighted_credits = 0;
  bool days_known = true;
  uint64_t history_number = 0;  // that stands for it in LineHistory; 0: it has none yet

  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);
};

/// The accounts of one shard, as its journal adds them up. Checks with every posting that the account is there, may be posted to
/// and keeps its limit; with every entry that debits are credits; and against pages of the replica's own accounts.
class ShardBooks {
 public:
  ShardBooks(ShardId shard, AssetNames& assets, Findings& findings, TableCache& cache)
      : shard_(shard),
        assets_(assets),
        findings_(findings),
        accounts_(cache, TablePrefix(StateTable::kAccounts, shard.value)) {}

  /// nullptr: nobody opened it. Valid until the end of the command.
  FoldedAccount* Find(std::string_view key);
  /// nullptr: it was there already.
  FoldedAccount* Open(const Place& place, std::string_view key, const Command& command);
  /// Of an account that is not there yet, and that a chart opens.
  void OpenByCredit(int64_t at_us, std::string_view key, const FirstCredit& opens);
  /// The ledger's lines may be of other days now.
  void ForgetDays(std::string_view ledger);
  /// The replica says that the settings came into force. nullptr: they cannot have.
  FoldedAccount* Change(const Place& place, std::string_view key, const Command& command);

  struct Posting {
    std::string_view account;
    std::string_view transaction;  // ledger key
    Side side = Side::kDebit;
    Moved moved;
    bool forced = false;
    bool netted = false;  // `PostNet` changes the pending total and checks the limit
    bool advice = false;
  };
  /// The account, or nullptr where there is none.
  FoldedAccount* Post(const Place& place, const Posting& posting);
  /// What legs that are held as one do to an account together.
  struct NetPosting {
    Totals before;              // any of them was posted
    Amount debits_pending = 0;  // the changes, modulo 2^128
    Amount credits_pending = 0;
    bool forced = false;
  };
  static bool IsBeyondLimit(const FoldedAccount& account);
  void PostNet(const Place& place, std::string_view key, std::string_view transaction,
               const NetPosting& posting);
  /// The other half of the double entry, where the other account is on `counterpart`.
  void PostClearing(const Place& place, ShardId counterpart, uint32_t asset, Side side, const Moved& moved);
  void EndEntry(const Place& place);

  /// `page` follows the account `after`, and is of the index that this stands at.
  void Compare(const AccountsPage& page, std::string_view after);

  StoredTable<FoldedAccount>& accounts() { return accounts_; }
  /// Their keys, by the other shard and the asset.
  const std::map<std::pair<ShardId, uint32_t>, std::string>& clearing() const { return clearing_; }
  void Write(ByteWriter& out) const;
  /// `clock_us`: of the shard when it was written.
  void Read(ByteReader& in, uint8_t version, int64_t clock_us);

 private:
  void CheckLimit(const Place& place, std::string_view key, std::string_view by,
                  const FoldedAccount& account);
  void Count(uint32_t asset, Side side, const Moved& moved);
  void CompareOne(const Place& place, const AccountRow& row, FoldedAccount account);

  ShardId shard_;
  AssetNames& assets_;
  Findings& findings_;
  StoredTable<FoldedAccount> accounts_;
  std::map<std::pair<ShardId, uint32_t>, std::string> clearing_;
  std::vector<Totals> sums_;       // by asset, over all accounts, modulo 2^128
  std::vector<uint32_t> changed_;  // assets, by the entry under way
};

/// Ledger key of the clearing account towards `counterpart`.
std::string ClearingKey(ShardId counterpart, std::string_view asset);
inline bool IsClearingKey(std::string_view key) { return !key.empty() && key.front() == '\0'; }

}  // namespace paxledger::audit
