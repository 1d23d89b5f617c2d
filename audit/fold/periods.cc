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
    std::vector<Foreseen>& known = ledgers_[period.ledger].periods;
    // Behind a gap it is not known where a period begins in time; `Record` finds one that the journal has.
    if (period.from == (known.empty() ? kFirstDay : known.back().period.through + 1))
      known.push_back({std::move(period), {}});
  }
}

void Periods::Add(const Line& line) {
  const auto found = ledgers_.find(line.ledger);
  if (found == ledgers_.end()) return;
  Ledger& ledger = found->second;
  const auto into =
      std::partition_point(ledger.periods.begin(), ledger.periods.end(), [&](const Foreseen& f) {
        return line.on.has_value() ? f.period.through < *line.on : f.period.ends_at_us <= line.at_us;
      });
  if (into == ledger.periods.end()) return;
  // One that comes too late for its own period has a finding of its own.
  SumsById& all =
      static_cast<size_t>(into - ledger.periods.begin()) < ledger.done ? ledger.opening : into->moved;
  auto sums = all.find(line.id);
  if (sums == all.end()) sums = all.emplace(line.id, Sums{line.account, 0, 0}).first;
  (line.side == Side::kDebit ? sums->second.debits : sums->second.credits) += line.amount;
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
  Remake(recorded);
  return true;
}

void Periods::Ledger::TakeNextIntoOpening() {
  for (const auto& [id, moved] : std::exchange(periods[done++].moved, {})) {
    Sums& sums = opening[id];
    sums = {moved.account, sums.debits + moved.debits, sums.credits + moved.credits};
  }
}

void Periods::Remake(const Recorded& recorded) {
  const PeriodRecord& period = recorded.period;
  const auto found = ledgers_.find(period.ledger);
  if (found == ledgers_.end()) return;
  Ledger& ledger = found->second;
  const auto is_next = [&](auto compare) {
    return ledger.done < ledger.periods.size() &&
           compare(ledger.periods[ledger.done].period.through, period.through);
  };
  while (is_next(std::less<>())) ledger.TakeNextIntoOpening();
  if (!is_next(std::equal_to<>())) return;
  if (ledger.periods[ledger.done].period != period) {
    Find(Check::kTotalsEqualFold, recorded, "is stored differently in the replica than in the journal", "",
         "");
  } else if (const Digest made = HashOfReport(ledger); made != period.report) {
    Find(Check::kTotalsEqualFold, recorded, "has a report that does not match the journals", made.hex(),
         period.report.hex());
  }
  ledger.TakeNextIntoOpening();
}

Digest Periods::HashOfReport(Ledger& ledger) const {
  const Foreseen& next = ledger.periods[ledger.done];
  for (const auto& [id, moved] : next.moved) ledger.opening[id].account = moved.account;
  Sha256Stream report;
  report.Add(HeadText(next.period));
  const char* separator = "\n";
  for (const auto& [id, before] : ledger.opening) {
    const auto found = next.moved.find(id);
    const Sums moved = found == next.moved.end() ? Sums{} : found->second;
    const Side side = before.account->normal_side.value_or(Side::kCredit);
    report.Add(absl::StrCat(
        std::exchange(separator, ",\n"), R"({"account":")", id, R"(","asset":")",
        assets_.Name(before.account->asset), R"(","normal_side":")",
        side == Side::kDebit ? "debit" : "credit", R"(","opening":")",
        BalanceText(side, before.debits, before.credits), R"(","debits":")", AmountText(moved.debits),
        R"(","credits":")", AmountText(moved.credits), R"(","closing":")",
        BalanceText(side, before.debits + moved.debits, before.credits + moved.credits), R"("})"));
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
