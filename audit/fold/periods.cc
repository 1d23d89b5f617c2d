#include "audit/fold/periods.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/in_flight.h"
#include "base/sha256_stream.h"

namespace paxledger::audit {
namespace {

std::string BalanceText(Side normal_side, Amount debits, Amount credits) {
  const Amount plus = normal_side == Side::kDebit ? debits : credits;
  const Amount minus = normal_side == Side::kDebit ? credits : debits;
  return plus >= minus ? AmountText(plus - minus) : absl::StrCat("-", AmountText(minus - plus));
}

std::string HeadText(const PeriodRecord& period) {
  const std::string from = period.from == kFirstDay ? "null" : absl::StrCat("\"", DayText(period.from), "\"");
  return absl::StrCat(R"({"ledger":")", ToAbsl(ClientsName(period.ledger)), R"(","from":)", from,
                      R"(,"through":")", DayText(period.through), R"(","ends_at":")",
                      MomentText(period.ends_at_us), R"(","cut":")", MomentText(period.cut_us),
                      R"(","accounts":[)");
}

}  // namespace

void Periods::Foresee(std::vector<PeriodRecord> periods) {
  std::sort(periods.begin(), periods.end(),
            [](const PeriodRecord& a, const PeriodRecord& b) { return a.through < b.through; });
  for (PeriodRecord& period : periods) {
    std::vector<PeriodRecord>& known = foreseen_[period.ledger];
    // Behind a gap it is not known where a period begins in time; `Record` finds one that the journal has.
    if (period.from == (known.empty() ? kFirstDay : known.back().through + 1))
      known.push_back(std::move(period));
  }
}

Day Periods::WithinPeriod(std::string_view ledger, int64_t at_us, Day day) const {
  const auto found = foreseen_.find(ledger);
  if (found == foreseen_.end() || found->second.empty()) return day;
  const std::vector<PeriodRecord>& periods = found->second;
  const auto period = std::ranges::upper_bound(periods, at_us, {}, &PeriodRecord::ends_at_us);
  if (period == periods.end()) return std::max(day, periods.back().through + 1);
  return std::min(std::max(day, period->from), period->through);
}

void Periods::Record(const Place& place, PeriodRecord period) {
  Day& open_from = open_from_.try_emplace(period.ledger, kFirstDay).first->second;
  const Recorded& recorded = recorded_.emplace_back(Recorded{place, std::move(period)});
  if (recorded.period.from != open_from)
    Find(Check::kTimeMonotonic, recorded, "does not begin where the one before it ends", DayText(open_from),
         DayText(recorded.period.from));
  open_from = std::min(recorded.period.through + 1, kLastDay);
}

void Periods::Settle(const std::vector<Standing>& shards) {
  for (Recorded& recorded : std::exchange(recorded_, {})) {
    if (!Judge(recorded, shards)) recorded_.push_back(std::move(recorded));
  }
}

void Periods::Find(Check check, const Recorded& recorded, std::string_view what, std::string expected,
                   std::string found) {
  const PeriodRecord& period = recorded.period;
  findings_.Add(check, recorded.place, {},
                absl::StrCat("the period of ledger ", ToAbsl(ClientsName(period.ledger)), " through ",
                             DayText(period.through), " ", ToAbsl(what)),
                std::move(expected), std::move(found));
}

bool Periods::Judge(const Recorded& recorded, const std::vector<Standing>& shards) {
  const PeriodRecord& period = recorded.period;
  int64_t cut_us = 0;
  int64_t ends_at_us = period.ends_at_us;
  for (const Standing& shard : shards) {
    const ShardRules::Gate* gate = shard.rules->GateOf(period.ledger, period.through);
    if (gate == nullptr || shard.oldest_vote_us <= gate->at_us) return false;
    cut_us = std::max(cut_us, gate->at_us);
    if (gate->through == period.through && gate->ends_at_us != period.ends_at_us)
      ends_at_us = gate->ends_at_us;
  }
  if (cut_us != period.cut_us)
    Find(Check::kTimeMonotonic, recorded, "was not cut at the time of its latest period lock",
         MomentText(cut_us), MomentText(period.cut_us));
  if (ends_at_us != period.ends_at_us)
    Find(Check::kTimeMonotonic, recorded, "does not end when its last day does", MomentText(ends_at_us),
         MomentText(period.ends_at_us));
  Remake(recorded, shards);
  return true;
}

void Periods::Remake(const Recorded& recorded, const std::vector<Standing>& shards) {
  const PeriodRecord& period = recorded.period;
  const std::vector<PeriodRecord>& foreseen = foreseen_[period.ledger];
  const auto stored = std::ranges::find(foreseen, period.through, &PeriodRecord::through);
  const auto knows_days = [&](const Standing& shard) { return shard.sums->KnowsDays(period.ledger); };
  if (stored != foreseen.end() && *stored != period) {
    Find(Check::kTotalsEqualFold, recorded, "is stored differently in the replica than in the journal", "",
         "");
  } else if (stored == foreseen.end() && !std::ranges::all_of(shards, knows_days)) {
    ++skipped_;
  } else if (const Digest made = HashOfReport(period, shards); made != period.report) {
    Find(Check::kTotalsEqualFold, recorded, "has a report that does not match the journals", made.hex(),
         period.report.hex());
  }
}

Digest Periods::HashOfReport(const PeriodRecord& period, const std::vector<Standing>& shards) const {
  std::vector<StoredTable<FoldedAccount>::Cursor> accounts;
  std::map<std::string, size_t> next;  // the shard of each cursor's account
  for (const Standing& shard : shards) {
    const auto& cursor = accounts.emplace_back(shard.books->accounts().Scan(KeyOf(period.ledger, "")));
    if (cursor.valid()) next.emplace(cursor.key(), accounts.size() - 1);
  }
  Sha256Stream report;
  report.Add(HeadText(period));
  for (const char* separator = "\n"; !next.empty(); next.erase(next.begin())) {
    const auto& [id, shard] = *next.begin();
    const FoldedAccount account = accounts[shard].value();
    accounts[shard].Next();
    if (accounts[shard].valid()) next.emplace(accounts[shard].key(), shard);
    RowSum within;
    RowSum later;
    for (const auto& [day, sum] : shards[shard].sums->DaysOf(period.ledger, id, period.from))
      (day <= period.through ? within : later) += sum;
    const PostedPair& moved = within.posted;
    const PostedPair closing{account.totals.debits_posted - later.posted.debits,
                             account.totals.credits_posted - later.posted.credits};
    if (closing == PostedPair()) continue;
    const Side side = account.normal_side.value_or(Side::kCredit);
    report.Add(absl::StrCat(
        std::exchange(separator, ",\n"), R"({"account":")", id, R"(","asset":")", assets_.Name(account.asset),
        R"(","normal_side":")", side == Side::kDebit ? "debit" : "credit", R"(","opening":")",
        BalanceText(side, closing.debits - moved.debits, closing.credits - moved.credits), R"(","debits":")",
        AmountText(moved.debits), R"(","credits":")", AmountText(moved.credits), R"(","closing":")",
        BalanceText(side, closing.debits, closing.credits), R"("})"));
  }
  report.Add("\n]}\n");
  return report.End();
}

void Periods::FindUngated(const std::vector<Standing>& shards) {
  for (const Recorded& recorded : recorded_) {
    const PeriodRecord& period = recorded.period;
    for (size_t shard = 0; shard < shards.size(); ++shard) {
      // Journals end at different times, those of a backup too.
      if (shards[shard].clock_us - kFinishWithinUs <= period.cut_us ||
          shards[shard].rules->GateOf(period.ledger, period.through) != nullptr)
        continue;
      Find(Check::kTimeMonotonic, recorded, absl::StrCat("was closed without a period lock in shard ", shard),
           absl::StrCat("a period lock by ", MomentText(period.cut_us)), "nothing");
    }
  }
}

}  // namespace paxledger::audit
