#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/rules.h"

namespace paxledger::audit {

/// Closed periods: the cut of each is the latest of its gates, and its report is what the journals add up to (corrections.md rules 8 and 9).
/// Memory:  two sums for each account of a ledger that has periods, and two for each period that it has lines in until that is judged.
/// Format:  docs/internals/formats.md#closed-periods
class Periods {
 public:
  Periods(const AssetNames& assets, Findings& findings) : assets_(assets), findings_(findings) {}

  /// Before the first entry of any journal: the reports of these are made again. Of others only gates and cuts are checked.
  void Foresee(std::vector<PeriodRecord> periods);
  struct Line {
    std::string_view ledger;
    std::string_view id;
    const FoldedAccount* account = nullptr;  // must outlive this
    Side side = Side::kDebit;
    Amount amount = 0;
    std::optional<Day> on;  // else it is of the day of...
    int64_t at_us = 0;
  };
  void Add(const Line& line);
  /// The journal has it: after the one before it.
  void Record(const Place& place, PeriodRecord period);

  /// Of a shard, as far as it is folded.
  struct Standing {
    const ShardRules* rules = nullptr;
    int64_t clock_us = 0;
    int64_t oldest_vote_us = 0;  // none that is in doubt, or yet to come, is earlier
  };
  bool waiting() const { return !recorded_.empty(); }
  /// Judges the periods whose gates all shards have, with all votes from before them finished.
  void Settle(const std::vector<Standing>& shards);
  /// Those that a shard should have had long since.
  void FindUngated(const std::vector<Standing>& shards);
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  struct Sums {
    const FoldedAccount* account = nullptr;
    Amount debits = 0;
    Amount credits = 0;
  };
  using SumsById = std::map<std::string, Sums, std::less<>>;
  struct Foreseen {
    PeriodRecord period;
    SumsById moved;
  };
  struct Ledger {
    std::vector<Foreseen> periods;  // ascending, and each begins where the one before it ends
    size_t done = 0;                // so many of them are in...
    SumsById opening;
    void TakeNextIntoOpening();
  };
  struct Recorded {
    Place place;
    PeriodRecord period;
  };
  /// False: not yet.
  bool Judge(const Recorded& recorded, const std::vector<Standing>& shards);
  void Remake(const Recorded& recorded);
  /// Of the first period that is not done.
  Digest HashOfReport(Ledger& ledger) const;
  void Find(Check check, const Recorded& recorded, std::string_view what, std::string expected,
            std::string found);

  const AssetNames& assets_;
  Findings& findings_;
  std::map<std::string, Ledger, std::less<>> ledgers_;
  std::map<std::string, Day> open_from_;  // by ledger: the day after its last record
  std::vector<Recorded> recorded_;        // and not judged yet
};

}  // namespace paxledger::audit
