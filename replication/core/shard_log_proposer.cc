// The proposer of a shard log: fast path, Prepare, duels (consensus.md rules 1-5, 12-14).
#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/limits.h"
#include "replication/core/shard_log.h"

namespace paxledger {
namespace {
constexpr uint32_t kBackoffDoublingsMax = 5;
constexpr int64_t kBackoffUnitMinUs = 500;
constexpr size_t kEnvelopeHeadBytes = 64;  // at most, before the commands
}  // namespace

bool ShardLog::WantsEntry() const {
  bool lazy_due = lazy_since_us_ != 0 && moment_.now_us >= lazy_since_us_ + limits::kLazyCommandDelayUs;
  return urgent_ > 0 || lazy_due || !batches_.empty() || complete_through_ > chosen_ || WantsChange();
}

// Rules 1 and 2: only this incarnation, and only where its own record is untouched.
bool ShardLog::MayUseBallotZero(LogIndex index) const {
  if (!owns_next() || peer_chosen_ > chosen_ || HeldBack(index)) return false;
  const auto slot = slots_.find(index.value);
  return slot == slots_.end() || slot->second.HighestPromise().none();
}

void ShardLog::MaybePropose(Effects& out) {
  if (phase_ != Phase::kIdle) return ProposeAhead(out);
  if (!may_vote() || !WantsEntry() || moment_.now_us < EarliestWhileBehind()) return;
  LogIndex index = Next(chosen_);
  Slot& slot = SlotAt(index);
  if (HasOwnValue() && MayUseBallotZero(index)) {
    ProposeFast(index, slot, out);
    return ProposeAhead(out);
  }
  if (moment_.now_us < EarliestPrepare(slot)) return;
  StartPrepare(index, slot, out);
}

// Behind a peer the chosen values are fetched, not voted on again. Where nobody sends them (the one peer that knew the outcome
// may be dead), a Prepare at the next index finds the value with the acceptors; it is safe at any index (rule 12).
int64_t ShardLog::EarliestWhileBehind() const {
  return peer_chosen_ > chosen_ ? behind_since_us_ + 6 * RetransmitAfter() : 0;
}

int64_t ShardLog::EarliestPrepare(const Slot& slot) const {
  // Rule 13: learn before preparing: somebody else's ballot gets its time first.
  bool others = slot.touched() && slot.latest().promised.replica() != options_.self;
  return std::max(not_before_us_, others ? slot.touched_at_us + Patience() : 0);
}

void ShardLog::ProposeFast(LogIndex index, Slot& slot, Effects& out) {
  const Batch& batch = MintBatch(index);
  ballot_ = BallotZero();
  by_all_ = false;
  phase_ = Phase::kProposing;
  slot.Accept(ballot_, batch.digest, batch.value);
  // It saves messages only if the next proposal comes before the notice. Acceptors apply bulk work while the owner does.
  slot.votes_to_owner = moment_.now_us < busy_until_us_ && IsOnlyAwaitedHere(index) &&
                        std::ranges::count(batch.commands, Urgency::kBulk, &PendingCommand::urgency) == 0;
  highest_seen_ = std::max(highest_seen_, index);
  Persist(index, slot, out);
  SendToAll(index, slot, Reason::kReport, out);  // early (rule 3): no vote of ours until it is durable
}

void ShardLog::StartPrepare(LogIndex index, Slot& slot, Effects& out) {
  Ballot highest = slot.HighestPromise();
  ballot_ = Ballot::Of(highest.none() ? 1 : highest.round() + 1, options_.self);
  by_all_ = false;
  phase_ = Phase::kPromising;
  Mark("shard_log.prepare");
  slot.Promise(ballot_);
  slot.sent_at_us = moment_.now_us;
  Persist(index, slot, out);
  if (Bug("consensus.prepare_before_durable")) SendToAll(index, slot, Reason::kAsk, out);
}

void ShardLog::ContinueProposer(LogIndex index, Slot& slot, Effects& out) {
  if (phase_ == Phase::kIdle || index != Next(chosen_)) return;
  if (slot.HighestPromise() > ballot_) {
    LoseBallot(out);
    return;
  }
  if (phase_ == Phase::kPromising && slot.durable().promised == ballot_ && MayPropose(index, slot)) {
    ProposeUnderPromise(index, slot, out);
  }
}

// Rule 24: who may have forgotten a vote is no witness that there was none, unless nobody is missing.
bool ShardLog::MayPropose(LogIndex index, const Slot& slot) {
  const Slot::Promised promised = slot.Promises(ballot_, configuration_, options_.self);
  by_all_ = promised.all == configuration_.members.size() && !Bug("lineage.all_wait");
  if (by_all_ || Bug("lineage.partial_counts")) return by_all_ || promised.all >= configuration_.majority();
  return !HeldBack(index) && promised.whole >= configuration_.majority();
}

// Rule 5. The records of those who promised this ballot are enough: whatever is chosen below it, one of them accepted. One
// that others reported is repeated where its bytes are here; they may be nowhere else than with a replica that is dead, and
// then nothing may wait for them.
Record ShardLog::HighestAccepted(const Slot& slot) const {
  Record known = slot.latest();
  Record promised = slot.latest();
  for (const PeerView& view : slot.peers()) {
    const Record& record = view.record;
    bool first_found = Bug("consensus.lower_value_adopted") && !known.accepted.none();
    if (record.accepted > known.accepted && !first_found) known = record;
    if (record.promised == ballot_ && record.accepted > promised.accepted) promised = record;
  }
  bool held = known.accepted.none() || slot.ValueOf(known.digest) != nullptr;
  if (!held) Mark("shard_log.bytes_elsewhere");
  return held || Bug("consensus.waits_for_lost_value") ? known : promised;
}

// The value with the highest accepted ballot, byte for byte; only if there is none, ours.
void ShardLog::ProposeUnderPromise(LogIndex index, Slot& slot, Effects& out) {
  Record best = HighestAccepted(slot);
  SharedBytes value;
  Digest digest;
  if (!best.accepted.none() && !Bug("consensus.found_value_ignored")) {
    Mark("shard_log.adopt");
    digest = best.digest;
    value = slot.ValueOf(digest);
    if (value == nullptr) return;  // asked for again by Retransmit
  } else if (HasOwnValue()) {
    const Batch& batch = MintBatch(index);
    digest = batch.digest;
    value = batch.value;
  } else {
    Mark("shard_log.noop");
    value = MintNoop();
    digest = Sha256(*value);
  }
  phase_ = Phase::kProposing;
  slot.Accept(ballot_, digest, std::move(value));
  highest_seen_ = std::max(highest_seen_, index);
  Persist(index, slot, out);
  SendToAll(index, slot, Reason::kReport, out);
}

// Rule 13: wait a random time of one to four round trips, doubling to a bound.
void ShardLog::LoseBallot(Effects&) {
  Mark("shard_log.lost_ballot");
  phase_ = Phase::kIdle;
  ballot_ = Ballot{};
  if (Bug("consensus.no_backoff")) return;
  int64_t unit_us = std::max(kBackoffUnitMinUs, moment_.round_trip_us)
                    << std::min(lost_ballots_, kBackoffDoublingsMax);
  ++lost_ballots_;
  not_before_us_ = moment_.now_us + random_.Between(unit_us, 4 * unit_us);
}

// A payment waits for the entry before its own, and replicas apply an entry as a whole. So entries take little bulk work while payments arrive,
// but enough to keep up with them. Over slow links or disks they take more, because the processor would otherwise be idle.
size_t ShardLog::BulkBytesMax(size_t other_bytes) const {
  constexpr int64_t kLatelyUs = 1'000'000;
  constexpr int64_t kFullEntryUs = 50'000;
  constexpr int64_t kFastCommitUs = 3'000;
  constexpr size_t kBytesBesidePayments = 8 << 10;
  constexpr int64_t kSlowUs = 200'000;  // more than queueing can cause
  const bool alone = moment_.now_us - others_came_us_ > kLatelyUs;
  const size_t least = alone ? limits::kAppliedBytesPerTurn : std::max(kBytesBesidePayments, 2 * other_bytes);
  const int64_t commit_us = last_commit_us_ > kSlowUs ? last_commit_us_ : least_commit_us_.value();
  const auto idle_us = static_cast<size_t>(std::max<int64_t>(commit_us - (alone ? 0 : kFastCommitUs), 0));
  const size_t entries = batches_.empty() ? 1 : limits::kWindowMax;  // that share this time
  return std::min(least + limits::kEntryBytesMax * idle_us / kFullEntryUs / entries, limits::kEntryBytesMax);
}

// One value of ours per index: a second ballot at the same index repeats it.
const ShardLog::Batch& ShardLog::MintBatch(LogIndex index) {
  if (!batches_.empty() && batches_.front().index == index) return batches_.front();
  Batch batch;
  batch.index = index;
  batch.made_us = moment_.now_us;
  size_t bytes = kEnvelopeHeadBytes;
  size_t bulk_bytes = 0;
  std::vector<std::string_view> commands;
  while (!queue_.empty()) {
    PendingCommand& command = queue_.front();
    const size_t size = command.bytes->size();
    if (moment_.now_us >= command.expires_us) {
      queued_bytes_ -= size;
      if (command.urgency != Urgency::kLazy) --urgent_;
      queue_.pop_front();
      continue;
    }
    if (!commands.empty() && bytes + size > limits::kEntryBytesMax) break;
    if (command.urgency == Urgency::kBulk) {
      // Some of it in every entry, however many others come.
      if (bulk_bytes > 0 && bulk_bytes + size > BulkBytesMax(bytes - bulk_bytes)) break;
      bulk_bytes += size;
    }
    bytes += size;
    queued_bytes_ -= size;
    if (command.urgency != Urgency::kLazy) --urgent_;
    commands.push_back(*command.bytes);
    batch.commands.push_back(std::move(command));
    queue_.pop_front();
  }
  lazy_since_us_ = queue_.size() > urgent_ ? moment_.now_us : 0;
  batch.value = std::make_shared<const std::string>(EncodeEnvelope(HeadOfBatch(index), commands));
  batch.digest = Sha256(*batch.value);
  batch.window_end = LogIndex{index.value + PeekEnvelope(*batch.value).window};
  return batches_.emplace_back(std::move(batch));
}

// Rule 5: a no-op keeps the owner of the index before, so that a read never steals locality.
SharedBytes ShardLog::MintNoop() const {
  Owner owner = Bug("consensus.noop_takes_ownership") ? self() : owner_;
  const EnvelopeHead head =
      HeadAt(Next(chosen_), owner, Bug("pipeline.noop_drops_window") ? chosen_ : window_end_);
  return std::make_shared<const std::string>(EncodeEnvelope(head, {}));
}

// transactions.md rule 9.
int64_t ShardLog::Stamp() const {
  return moment_.stamp_max_us == 0 ? moment_.wall_us : std::min(moment_.wall_us, moment_.stamp_max_us);
}

}  // namespace paxledger
