#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/indexes/index_pages.h"
#include "audit/fold/indexes/index_sums.h"
#include "audit/fold/page_source.h"

namespace paxledger::audit {

/// Reads all pages of the list. The replica first posts the transactions that are committed, but still in flight.
/// Errors: those of the source
absl::StatusOr<IndexList> ListIndexes(PageSource& source, ShardId shard, const std::string& data_centre);

/// One shard, as far as it is replayed.
struct ReplayedShard {
  ShardId shard;
  LogIndex index;
  int64_t cut_us = 0;  // all that was committed up to here is replayed
  ShardBooks& books;
  IndexSums& sums;
  Findings& findings;
};

/// Compares the indexes of a shard's replicas with the auditor's own sums (ADR 0055). No entry may be replayed after this.
class IndexCheck {
 public:
  /// Each replica's list was read after the replay.
  IndexCheck(PageSource& source, const ReplayedShard& shard, std::vector<IndexList> replicas);

  /// How many rows the indexes should have.
  uint64_t rows() const { return rows_; }
  /// Checks the rows that were added since the last audit, and returns their number.
  uint64_t CheckChanged();
  /// Checks about `budget` rows, from where the last audit stopped, and returns their number.
  uint64_t CheckInRotation(uint64_t budget);
  uint64_t CheckAll();

  /// What could not be checked, and why.
  const std::set<std::string>& not_checked() const { return not_checked_; }

 private:
  bool IsKept(AuditedIndex index, std::string_view ledger) const;
  RowSum UpToCut(std::string_view bucket, RowSum sum) const;
  /// `changed`: the only lines to check; empty: the days that the rotation reaches. Returns false if it ends among them.
  bool ProbeAccount(std::string_view ledger, std::string_view id, const Totals& totals,
                    const std::map<Day, RowSum>& changed);
  /// Of the last `sum.rows` documents of the bucket, which has `documents`.
  void ProbeDocuments(std::string_view ledger, std::string_view bucket, uint64_t documents,
                      const RowSum& sum);
  // These return false when the budget is spent.
  bool RotateDays(const std::string& ledger);
  bool RotateSearch(const std::string& ledger);
  bool RotateTransfers();
  bool MayGoOn(std::string bucket);
  /// Where the rotation starts among the buckets with this prefix; nullopt: after them.
  std::optional<std::string> StartWithin(const std::string& prefix) const;

  /// Without `expected`, the replicas must only agree with each other.
  void Queue(AuditedIndex index, std::string_view ledger, Probe probe, uint64_t rows,
             std::optional<ProbeResult> expected);
  void Send();
  absl::StatusOr<std::vector<ProbeResult>> Ask(const IndexList& replica);
  void AddFinding(const IndexList& replica, const Probe& probe, const ProbeResult& expected,
                  const ProbeResult& found);

  PageSource& source_;
  ReplayedShard shard_;
  std::vector<IndexList> replicas_;
  std::set<std::string> ledgers_;
  std::map<std::string, RowSum, std::less<>> after_cut_;
  const IndexSums::LastCheck last_;
  std::string start_;
  uint64_t rows_ = 0;
  uint64_t checked_ = 0;
  uint64_t budget_ = 0;
  ProbeRequest request_;
  std::vector<std::optional<ProbeResult>> expected_;
  std::set<std::string> not_checked_;
};

}  // namespace paxledger::audit
