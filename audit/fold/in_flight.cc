#include "audit/fold/in_flight.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/journal_format.h"

namespace paxledger::audit {

InFlightBook::InFlightBook(std::vector<int64_t> clocks, Findings& findings)
    : clocks_(std::move(clocks)), findings_(findings) {
  for (int64_t clock_us : clocks_) now_us_ = std::max(now_us_, clock_us);
}

void InFlightBook::Add(const Digest& digest, const Waiting& waiting) {
  InFlight& one = left_[digest];
  if (one.id.empty()) {
    const size_t zero = waiting.key.find('\0');
    one.ledger = ClientsName(std::string_view(waiting.key).substr(0, zero));
    one.id = waiting.key.substr(zero + 1);
  }
  if (std::find(one.waiting_for.begin(), one.waiting_for.end(), waiting.shard) != one.waiting_for.end())
    return;
  one.waiting_for.push_back(waiting.shard);
  one.age_us = std::max(one.age_us, now_us_ - waiting.since_us);
  Judge(waiting);
}

void InFlightBook::Judge(const Waiting& waiting) {
  const uint32_t shard = waiting.shard.value;
  if (shard < clocks_.size() && clocks_[shard] - waiting.since_us <= kFinishWithinUs) {
    if (now_us_ - waiting.since_us > kFinishWithinUs) ++unknown_;
    return;
  }
  const std::string name = NameOfKey(waiting.key);
  const bool committed = waiting.standing == Standing::kCommitted;
  findings_.Add(
      Check::kTransactionsFinish, {waiting.shard, LogIndex{}, 0}, waiting.key,
      committed ? absl::StrCat("transaction ", name,
                               " was committed and finished in other shards, but never in shard ", shard)
                : absl::StrCat("transaction ", name, " was voted on in shard ", shard,
                               ", but never finished there"),
      absl::StrCat("finished within ", kFinishWithinUs / 1'000'000, " s of ", waiting.since_us), "nothing");
}

void InFlightBook::Report(AuditReport* report) const {
  for (const auto& [digest, one] : left_) report->in_flight.push_back(one);
  std::sort(report->in_flight.begin(), report->in_flight.end(), [](const InFlight& a, const InFlight& b) {
    return a.age_us != b.age_us ? a.age_us > b.age_us : a.id < b.id;
  });
  if (unknown_ == 0) return;
  report->not_checked.push_back(
      absl::StrCat("whether ", unknown_,
                   " old transactions were finished, in shards whose journals end long "
                   "before the others'"));
}

}  // namespace paxledger::audit
