#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/indexes/index_sums.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/rules.h"

namespace paxledger::audit {

/// Closed periods: the cut of each is the latest of its gates, and its report is what the journals add up to (corrections.md rules 8 and 9).
/// Format:  docs/internals/formats.md#closed-periods
class Periods {
 public:
  Periods(const AssetNames& assets, Findings& findings) : assets_(assets), findings_(findings) {}

  /// Before the first entry of any journal: the reports of these can then be made again even if the calendar has changed.
  void Foresee(std::vector<PeriodRecord> periods);
  /// `day`, or the nearest day of the foreseen period that has the time `at_us`.
  Day WithinPeriod(std::string_view ledger, int64_t at_us, Day day) const;

  /// The journal has it: after the one before it.
  void Record(const Place& place, PeriodRecord period);

  /// Of a shard, as far as it is folded.
  struct Standing {
    const ShardRules* rules = nullptr;
    int64_t clock_us = 0;
    int64_t oldest_vote_us = 0;  // none that is in doubt, or yet to come, is earlier
    ShardBooks* books = nullptr;
    IndexSums* sums = nullptr;
  };
  bool waiting() const { return !recorded_.empty(); }
  /// Judges the periods whose gates all shards have, with all votes from before them finished.
  void Settle(const std::vector<Standing>& shards);
  /// Those that a shard should have had long since.
  void FindUngated(const std::vector<Standing>& shards);
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in, uint8_t version);
  /// Reports that could not be made again.
  uint64_t skipped() const { return skipped_; }

 private:
  struct Recorded {
    Place place;
    PeriodRecord period;
  };
  /// False: not yet.
  bool Judge(const Recorded& recorded, const std::vector<Standing>& shards);
  void Remake(const Recorded& recorded, const std::vector<Standing>& shards);
  Digest HashOfReport(const PeriodRecord& period, const std::vector<Standing>& shards) const;
  void Find(Check check, const Recorded& recorded, std::string_view what, std::string expected,
            std::string found);

  const AssetNames& assets_;
  Findings& findings_;
  std::map<std::string, std::vector<PeriodRecord>, std::less<>> foreseen_;  // by ledger, without gaps
  uint64_t skipped_ = 0;
  std::map<std::string, Day> open_from_;  // by ledger: the day after its last record
  std::vector<Recorded> recorded_;        // and not judged yet
};

}  // namespace paxledger::audit
