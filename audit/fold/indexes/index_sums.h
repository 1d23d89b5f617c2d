#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "audit/fold/annotations.h"
#include "audit/fold/indexes/index_pages.h"
#include "audit/fold/indexes/search_words.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"

namespace paxledger::audit {

/// Most transfers may have the same code. Its rows are split by time, so that a rotation can stop among them.
inline constexpr uint64_t kLookupSpanUs = 4'000'000;

/// Some rows of an index, added up.
struct RowSum {
  uint64_t rows = 0;
  uint64_t checksum = 0;
  PostedPair posted{};

  RowSum& operator+=(const RowSum& other);
  RowSum operator-() const { return {-rows, -checksum, {-posted.debits, -posted.credits}}; }
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);
};

/// What the indexes of one shard must contain, by its journal (ADR 0055). It keeps one sum for each *bucket*: the lines of an account on a
/// day, the transfers with a code or reference, or a run of search documents.
/// Format:  docs/internals/formats.md#audit-rows
class IndexSums {
 public:
  struct Collection {
    uint64_t documents = 0;
    uint64_t bucket = 0;  // the first document of the last bucket
    LogIndex last_entry;
  };
  struct Ledger {
    Rules rules;  // that the sums are made by
    uint64_t lines = 0;
    std::array<Collection, 4> collections{};
    bool is_used = false;
    bool has_old_days = false;   // some lines were dated by another calendar
    bool has_old_words = false;  // some documents were made by other settings
    Span day_span{};             // of `day`, the last result of `DayOf`
    Day day = 0;
  };

  IndexSums(ShardId shard, uint32_t shards, TableCache& cache);

  /// From now on, only the sums by day are kept, which the reports of periods need.
  void KeepOnlyDays() { is_complete_ = false; }
  /// Takes rules unless it has newer ones. Given before the replay, a ledger's current rules apply to all of its history, as in a replica.
  /// True: earlier lines may be of other days now.
  bool UseRules(std::string_view ledger, const Rules& rules);
  /// Whether all sums are those of the current rules. If not, only a replay from the first entry can check the indexes.
  bool IsCurrent() const;
  bool KnowsDays(std::string_view ledger) const;
  Day DayOf(std::string_view ledger, const BodyTransfer& transfer, int64_t committed_at_us);

  /// `oldest_vote_us`: no transaction that is not finished yet will be committed earlier.
  void BeginEntry(LogIndex index, int64_t at_us, uint64_t level, int64_t oldest_vote_us);
  struct Committed {
    const Body& body;
    int64_t at_us = 0;
    int64_t voted_at_us = 0;
    Amount decided = 0;
    const RowTransaction* claim = nullptr;
  };
  void AddTransaction(const Committed& committed);
  void AddLine(const Committed& committed, uint32_t transfer, Side side, Amount amount, Day day);
  void AddAccount(const Command& command, uint64_t version);
  void AddAnnotation(const Annotation& annotation);
  /// The journal does not say which transfers were declined. So these documents get buckets without checksums.
  void CountDeclined(std::string_view ledger, uint64_t documents);

  static std::string PrefixOf(AuditedIndex index, std::string_view ledger);
  static std::string DaysPrefixOf(std::string_view ledger, std::string_view account);
  std::map<Day, RowSum> DaysOf(std::string_view ledger, std::string_view account, Day first);

  // For the check.
  StoredTable<RowSum>& buckets() { return buckets_; }
  /// What was added since the last check; nullptr: there was none.
  StoredTable<RowSum>* changed() { return changed_.has_value() ? &*changed_ : nullptr; }
  const Ledger& ledger(std::string_view name) { return LedgerOf(name); }
  uint64_t transfer_rows() const { return transfer_rows_; }
  /// Those that this audit has added.
  uint64_t new_transfer_rows() const { return new_transfer_rows_; }
  /// What the buckets have of rows that were committed after `cut_us`; nullopt: not known any more.
  std::optional<std::map<std::string, RowSum, std::less<>>> AddedAfter(int64_t cut_us);
  struct LastCheck {
    int64_t cut_us = 0;
    std::string rotation;  // the bucket at which the next one goes on
  };
  LastCheck& last_check() { return last_check_; }

  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);
  /// In the place of `Read`, for a checkpoint without sums.
  void StartMidway() { is_complete_ = has_all_days_ = false; }

 private:
  struct Recent {
    RowSum sum;
    std::string bucket;
    int64_t at_us = 0;
  };
  Ledger& LedgerOf(std::string_view name);
  bool IsHere(std::string_view ledger, std::string_view account) const;
  void Add(std::string bucket, const RowSum& sum, int64_t at_us = 0);
  void AddLookup(const Committed& committed, uint32_t transfer, std::string_view ledger, char kind,
                 std::string_view word);
  void AddCodeAndReference(const Committed& committed, uint32_t transfer, std::string_view ledger);
  void AddTransferDocument(const Committed& committed, uint32_t transfer, std::string_view ledger);
  void AddDocuments(std::string_view ledger, SearchCollection collection, const RowSum& sum);

  const ShardId shard_;
  const uint32_t shards_;
  TableCache& cache_;
  StoredTable<RowSum> buckets_;
  std::optional<StoredTable<RowSum>> changed_;
  std::map<std::string, Ledger, std::less<>> ledgers_;
  // A replica is asked for its rows up to a time, but the journal has them in another order. These may be later than that time.
  std::deque<Recent> recent_;
  int64_t forgotten_us_ = 0;  // the latest that is not in `recent_`
  uint64_t new_transfer_rows_ = 0;
  uint64_t transfer_rows_ = 0;
  int64_t strict_since_us_ = INT64_MAX;  // the first entry of level 7
  LastCheck last_check_;
  uint32_t generation_ = 0;  // how many saved audits this one builds on
  bool is_complete_ = true;
  bool has_all_days_ = true;

  // Of the current entry.
  LogIndex entry_;
  int64_t entry_at_us_ = 0;
  std::set<std::string> opened_;
};

}  // namespace paxledger::audit
