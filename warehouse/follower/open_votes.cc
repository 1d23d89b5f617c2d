#include "warehouse/follower/open_votes.h"

#include <algorithm>
#include <string>

#include "txn/shard/placement.h"

namespace paxledger::warehouse {
namespace {

// Recovery decides a transaction within seconds. If its home still knows nothing of it after this time, no vote is waiting.
constexpr int64_t kAbandonedAfterUs = 600'000'000;

}  // namespace

void OpenVotes::Prepared(const CommandView& prepare, Place place) {
  const auto [found, is_new] = votes_.try_emplace(prepare.digest);
  Vote& vote = found->second;
  if (is_new) vote = {{std::string(prepare.ledger), std::string(prepare.id)}, 0, place, place.at, false};
  vote.attempt = std::max(vote.attempt, prepare.attempt);
}

void OpenVotes::Finished(const CommandView& finish) {
  const auto found = votes_.find(finish.digest);
  if (found == votes_.end()) return;
  if (finish.decision.kind != DecisionKind::kAborted || finish.attempt >= found->second.attempt)
    votes_.erase(found);
}

LogTime OpenVotes::ClosedUntil(LogTime clock) const {
  for (const auto& [digest, vote] : votes_) clock = std::min(clock, LogTime{vote.not_before.value - 1});
  return clock;
}

LogIndex OpenVotes::FirstEntry(LogIndex otherwise) const {
  for (const auto& [digest, vote] : votes_) otherwise = std::min(otherwise, vote.first.entry);
  return otherwise;
}

absl::Status OpenVotes::Settle(Source& source, LogTime cast_until, LogTime moment) {
  using enum TransactionFate::Kind;
  for (auto next = votes_.begin(); next != votes_.end();) {
    const auto current = next++;
    Vote& vote = current->second;
    if (vote.is_committed || vote.first.at > cast_until || vote.not_before > moment) continue;
    const absl::StatusOr<TransactionFate> fate =
        source.ReadFate({std::string(ClientsName(vote.key.ledger)), vote.key.id});
    if (!fate.ok()) return fate.status();
    const bool was_repeated = fate->kind == kCommitted && fate->committed_at < vote.first.at;
    const bool was_abandoned =
        fate->kind == kNotFound && vote.first.at.value + kAbandonedAfterUs < moment.value;
    if (was_repeated || was_abandoned || fate->kind == kNotCommitted) {
      votes_.erase(current);
      continue;
    }
    // Whatever is not decided yet will have a commit time after `moment` (transactions.md rule 11).
    vote.is_committed = fate->kind == kCommitted;
    vote.not_before = vote.is_committed ? fate->committed_at : LogTime{moment.value + 1};
  }
  return absl::OkStatus();
}

void OpenVotes::ForgetCommitted(LogTime moment) {
  absl::erase_if(votes_, [moment](const auto& one) {
    return one.second.is_committed && one.second.not_before <= moment;
  });
}

}  // namespace paxledger::warehouse
