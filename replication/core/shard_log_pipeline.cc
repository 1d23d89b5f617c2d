// Several entries in flight: windows, and proposals ahead of the next index (consensus.md rules 27 to 32).
#include <algorithm>

#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/shard_log.h"

namespace paxledger {
namespace {

// A window makes takeovers slower, so it is extended only this long after a command had to wait.
constexpr int64_t kBusyForUs = 1'000'000;
// Enough for another proposer to get through two windows, with a Prepare at each index.
constexpr int64_t kContestedRoundTrips = int64_t{4} * limits::kWindowMax;

}  // namespace

void ShardLog::NoteRival(const PaxosMessage& message) {
  const Ballot ballot = std::max(message.mine.promised, message.proposed);
  if (ballot.none() || ballot.round() == 0 || ballot.replica() == options_.self) return;
  contested_until_us_ = moment_.now_us + (kContestedRoundTrips * moment_.round_trip_us);
}

bool ShardLog::WantsWindow() const {
  return moment_.may_pipeline && !WantsChange() && moment_.now_us >= contested_until_us_ &&
         waited_at_us_ != 0 && moment_.now_us < waited_at_us_ + kBusyForUs;
}

int64_t ShardLog::EarliestAhead() const {
  if (phase_ != Phase::kProposing || ballot_.round() != 0 || batches_.empty()) return INT64_MAX;
  const Batch& last = batches_.back();
  const LogIndex index = Next(last.index);
  // Rule 28: only a chosen value grants ballot 0.
  if (index > (Bug("pipeline.unchosen_window_used") ? last.window_end : window_end_)) return INT64_MAX;
  if (!MayUseBallotZero(index)) return INT64_MAX;
  // Rule 31: the window is filled at once, except for its last index, which gets the change.
  if (WantsChange()) return index < last.window_end ? 0 : INT64_MAX;
  // Entries that left together would also return together, and commands would wait in between.
  return urgent_ == 0 ? INT64_MAX : last.made_us + (last_commit_us_ / limits::kWindowMax);
}

void ShardLog::ProposeAhead(Effects& out) {
  while (EarliestAhead() <= moment_.now_us) {
    Mark("shard_log.proposed_ahead");
    const LogIndex index = Next(batches_.back().index);
    ProposeFast(index, SlotAt(index), out);
  }
}

bool ShardLog::IsProposedAhead(LogIndex index, const Slot& slot) const {
  return !batches_.empty() && index > Next(chosen_) && index <= batches_.back().index &&
         slot.latest().accepted == BallotZero();
}

void ShardLog::BeginNextIndex() {
  const bool in_flight = !batches_.empty() && SlotAt(Next(chosen_)).HighestPromise() == BallotZero();
  phase_ = in_flight ? Phase::kProposing : Phase::kIdle;
  ballot_ = in_flight ? BallotZero() : Ballot{};
  if (in_flight) by_all_ = false;
  not_before_us_ = 0;
}

// Rules 27 and 30.
EnvelopeHead ShardLog::HeadAt(LogIndex index, Owner owner, LogIndex window_end) const {
  EnvelopeHead head{owner, Stamp(), {}, moment_.level};
  head.window = static_cast<uint32_t>(std::max(window_end, Next(index)).value - index.value);
  // A chosen window proves that the level was raised, even if this node has not heard of that yet.
  if (head.window > 1) head.level = std::max(head.level, LevelOf(Feature::kPipeline));
  return head;
}

EnvelopeHead ShardLog::HeadOfBatch(LogIndex index) const {
  const bool is_ahead = index > Next(chosen_);
  const bool is_inside = is_ahead || window_end_ > index;
  const bool is_owner =
      owner_ == self() || (Bug("pipeline.holder_by_node_number") && owner_.replica == options_.self);
  if (is_inside && !is_owner && !Bug("pipeline.takeover_ignores_window")) {
    // Rule 29: the former owner may have used ballot 0 at the following indexes.
    Mark("shard_log.took_over_in_window");
    return HeadAt(index, Owner{options_.self, {}},
                  Bug("pipeline.takeover_drops_window") ? index : window_end_);
  }
  LogIndex end = is_ahead && !Bug("pipeline.window_shrinks") ? batches_.back().window_end : window_end_;
  if (WantsWindow()) end = LogIndex{index.value + limits::kWindowMax};
  EnvelopeHead head = HeadAt(index, self(), end);
  if (!is_inside || Bug("pipeline.handover_in_window")) head.owner = hand_over_.value_or(self());
  if (change_.has_value() && (!is_inside || Bug("pipeline.members_change_in_window"))) {
    head.change = change_->change;
    // Rule 16: an owner that leaves must name another.
    if (head.change.remove == head.owner.replica) head.owner = change_->next;
  }
  return head;
}

// On an idle shard, nobody would decide the indexes below a vote that a failed owner has left.
void ShardLog::CompleteLeftovers() {
  constexpr uint32_t kUnansweredMin = 2;
  for (auto at = slots_.upper_bound(Next(chosen_).value);
       at != slots_.end() && at->first <= window_end_.value; ++at) {
    if (at->second.unanswered >= kUnansweredMin)
      complete_through_ = std::max(complete_through_, LogIndex{at->first});
  }
}

}  // namespace paxledger
