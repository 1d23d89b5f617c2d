#include "replication/core/shard_log.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {
constexpr int64_t kRetransmitMinUs = 60'000;
constexpr int64_t kPatienceMinUs = 4'000;
}  // namespace

ShardLog::ShardLog(ShardLogOptions options, Random& random) : options_(std::move(options)), random_(random) {
  Check(std::is_sorted(options_.members.begin(), options_.members.end()), "members are sorted");
  Check(options_.members.size() <= limits::kReplicasMax, "a shard has at most kReplicasMax replicas");
  configuration_ = {options_.members_since, options_.members};
  chosen_digest_ = options_.genesis;
}

void ShardLog::RestoreChosen(LogIndex chosen, Owner owner, const Digest& digest,
                             std::optional<Configuration> members, uint32_t window) {
  chosen_ = chosen;
  window_end_ = LogIndex{chosen.value + (Bug("pipeline.restart_forgets_window") ? 1 : window)};
  owner_ = owner;
  chosen_digest_ = digest;
  highest_seen_ = chosen;
  if (members.has_value()) configuration_ = *std::move(members);
}

void ShardLog::RestoreRecord(LogIndex index, const Record& record, SharedBytes value) {
  Check(index > chosen_, "records are restored above the chosen index");
  SlotAt(index).Restore(record, std::move(value));
  if (!record.accepted.none()) highest_seen_ = std::max(highest_seen_, index);
}

Effects ShardLog::Step(const ShardLogEvent& event, const Moment& moment) {
  moment_ = moment;
  Effects out;
  std::visit([&](const auto& e) { On(e, out); }, event);
  SendNoticeIfDue(out);
  PlanWake(out);
  CheckInvariants();
  return out;
}

void ShardLog::On(const event::Tick&, Effects& out) {
  CompleteLeftovers();
  MaybePropose(out);
  Retransmit(out);
  MaybeFetch(out);
}

void ShardLog::On(const event::Received& e, Effects& out) {
  const PaxosMessage& m = e.message;
  if (e.from == options_.self) return;
  NoteRival(m);
  LearnHint(e.from, m);
  Advance(out);
  if (m.index <= chosen_ && !Bug("consensus.chosen_answered_empty")) {
    // Rule 20: about a chosen index the answer is "chosen", never an empty record.
    if (m.chosen < chosen_ && (m.ask || !m.proposed.none())) SendChosenHint(e.from, m.index, out);
    MaybePropose(out);
    MaybeFetch(out);
    return;
  }
  if (m.index == Next(chosen_) && !configuration_.Contains(e.from)) {
    // Rule 16: who is no member under the configuration in force here only learns; what it holds counts nowhere.
    if (m.ask) SendChosenHint(e.from, m.index, out);
    MaybePropose(out);
    MaybeFetch(out);
    return;
  }
  if (!m.proposed.none() || !m.mine.accepted.none()) highest_seen_ = std::max(highest_seen_, m.index);
  Slot& slot = SlotAt(m.index);
  // Below where it is silent this replica knows that it lost records, and counts as having none.
  if (voting_ && vouched() && m.index > options_.silent_below && BeliefIsNewer(slot, m.yours)) {
    Mark("shard_log.lost_data");
    voting_ = false;
  }
  NoteDoubleProposal(slot, m, out);
  if (!out.fatal.empty()) return;
  slot.Merge(e.from, m.mine);
  slot.peer(e.from).partial = m.partial;
  HoldValue(slot, m);
  if (!m.proposed.none()) slot.votes_to_owner = m.votes_to_owner;
  if (Bug("consensus.old_members_counted")) CountVotes(slot);
  if (may_vote() && ConsiderVote(m.index, slot, m)) {
    Persist(m.index, slot, out);
  } else if (slot.settled()) {
    const PeerView& peer = slot.peer(e.from);
    bool told = peer.was_told && peer.told == slot.durable();
    if (m.ask) {
      SendTo(e.from, m.index, slot, Reason::kAnswer, out);
    } else if (m.yours != slot.durable() && !told) {
      SendTo(e.from, m.index, slot, Reason::kReport, out);
    }
  }
  ContinueProposer(m.index, slot, out);
  Advance(out);
  MaybePropose(out);
  MaybeFetch(out);
}

void ShardLog::On(const event::Persisted& e, Effects& out) {
  NoteDurable(e.serial, out);
  auto it = slots_.find(e.index.value);
  if (it == slots_.end()) return;  // chosen meanwhile
  Slot& slot = it->second;
  Record before = slot.Persisted(e.serial);
  const Record& durable = slot.durable();
  if (durable == before) return;
  if (durable.accepted != before.accepted) {
    ReportVote(e.index, slot, out);
    // Rule 16: a lagging acceptor may not know yet that its proposer is a member.
    ReplicaId proposer = durable.accepted.replica();
    if (!configuration_.Contains(proposer)) SendTo(proposer, e.index, slot, Reason::kReport, out);
  } else if (durable.promised == ballot_ && phase_ == Phase::kPromising) {
    // Rule 2: a Prepare leaves only now that the proposer's own promise is durable.
    SendToAll(e.index, slot, Reason::kAsk, out);
  } else if (ReplicaId asker = durable.promised.replica();
             asker != options_.self && configuration_.Contains(asker)) {
    SendTo(asker, e.index, slot, Reason::kAnswer, out);
  }
  ContinueProposer(e.index, slot, out);
  Advance(out);
  MaybePropose(out);
}

void ShardLog::On(const event::Proposed& e, Effects& out) {
  for (const PendingCommand& command : e.commands) {
    queued_bytes_ += command.bytes->size();
    if (command.urgency == Urgency::kNow) others_came_us_ = moment_.now_us;
    if (command.urgency != Urgency::kLazy) {
      ++urgent_;
      if (!batches_.empty()) waited_at_us_ = moment_.now_us;
    } else if (lazy_since_us_ == 0) {
      lazy_since_us_ = moment_.now_us;
    }
    queue_.push_back(command);
  }
  if (!may_vote()) return ReturnQueueIfNotOwner(out);
  MaybePropose(out);
}

void ShardLog::On(const event::CompletionWanted& e, Effects& out) {
  complete_through_ = std::max(complete_through_, e.through);
  if (may_vote() && complete_through_ > chosen_ && asked_about_ < Next(chosen_)) {
    // Rule 11: ask for the outcome first; the Prepare comes after another wait.
    asked_about_ = Next(chosen_);
    not_before_us_ = std::max(not_before_us_, moment_.now_us + Patience());
    SendToAll(asked_about_, SlotAt(asked_about_), Reason::kAsk, out);
  }
  MaybePropose(out);
}

void ShardLog::On(const event::HandOver& e, Effects& out) {
  if (!owns_next()) return;
  hand_over_ = e.next;
  MaybePropose(out);
}

void ShardLog::On(const event::ToldChosen& e, Effects& out) {
  NoteChosenAt(e.from, e.chosen);
  MaybeFetch(out);
}

void ShardLog::On(const event::PeerUp& e, Effects& out) {
  if (!may_vote() || e.peer == options_.self || !configuration_.Contains(e.peer)) return;
  auto it = slots_.find(chosen_.value + 1);
  if (it != slots_.end() && it->second.touched()) {
    SendTo(e.peer, Next(chosen_), it->second, Reason::kAsk, out);
  } else if (chosen_ > LogIndex{0}) {
    SendChosenHint(e.peer, Next(chosen_), out);  // rule 4: whoever knows the outcome tells the others
  }
  for (const Batch& batch : batches_) {
    if (batch.index > Next(chosen_)) SendTo(e.peer, batch.index, SlotAt(batch.index), Reason::kAsk, out);
  }
  // A fetch may have been lost with the old connection.
  if (e.peer == peer_chosen_at_ && std::exchange(fetched_at_us_, 0) != 0) MaybeFetch(out);
}

void ShardLog::On(const event::Retired&, Effects& out) {
  voting_ = false;
  ReturnQueueIfNotOwner(out);
}

// Whatever was heard of the process before it, or gathered with its help, counts no more; what is chosen stays chosen. Promises that others
// gave are asked for again.
void ShardLog::On(const event::Asked&, Effects& out) {
  if (Bug("lineage.nobody_forgets")) return;
  by_all_ = false;
  for (auto& [index, slot] : slots_) slot.ForgetPeers();
  if (phase_ == Phase::kPromising) SendToAll(Next(chosen_), SlotAt(Next(chosen_)), Reason::kAsk, out);
}

void ShardLog::On(const event::Vouched& e, Effects& out) {
  options_.forgotten = e.forgotten;
  ForgetForgotten();
  if (HeldBack(Next(chosen_))) Mark("shard_log.held_back");
  AnswerEarlierPrepare(out);
  MaybePropose(out);
}

bool ShardLog::owes_outcome() const {
  return notice_at_us_ != 0 ||
         (!batches_.empty() && !slots_.empty() && slots_.begin()->second.votes_to_owner);
}

void ShardLog::On(const event::OutcomeWanted&, Effects&) {
  if (notice_at_us_ != 0) notice_at_us_ = moment_.now_us;
  if (!batches_.empty()) batches_.front().is_awaited = true;
}

bool ShardLog::vouched() const {
  const Forgotten& forgotten = options_.forgotten;
  if (forgotten.through == LogIndex{}) return true;
  if (forgotten.through == Forgotten::kNotAsked) return false;
  return std::all_of(configuration_.members.begin(), configuration_.members.end(), [&](ReplicaId member) {
    return member == options_.self ||
           std::find(forgotten.asked.begin(), forgotten.asked.end(), member) != forgotten.asked.end();
  });
}

// Every index is decided at which a vote may have been forgotten, and nobody is left who could have heard of another one. Who is no member by
// then never was one before.
void ShardLog::ForgetForgotten() {
  if (chosen_ >= options_.forgotten.through && (vouched() || !member())) options_.forgotten = {};
}

LogIndex ShardLog::HighestRecord() const {
  LogIndex highest = std::max(chosen_, options_.silent_below);
  if (options_.forgotten.through != Forgotten::kNotAsked)
    highest = std::max(highest, options_.forgotten.through);
  for (auto it = slots_.rbegin(); it != slots_.rend(); ++it) {
    if (it->second.touched()) return std::max(highest, LogIndex{it->first});
  }
  return highest;
}

bool ShardLog::owns_next() const {
  if (Bug("consensus.ballot_zero_after_restart")) return owner_.replica == options_.self;
  return owner_ == self() && may_vote();
}

bool ShardLog::may_vote() const {
  const bool forgot = chosen_ < options_.silent_below && !Bug("consensus.dropped_votes_forgotten");
  return voting_ && member() && !admitted_by_.has_value() && !forgot && vouched();
}

LogIndex ShardLog::HighestDurable() const {
  if (Bug("consensus.barrier_highest_chosen")) return chosen_;
  // Rule 24: what it may have accepted counts as well.
  const LogIndex least = std::max(chosen_, options_.forgotten.through);
  if (Bug("pipeline.barrier_stops_at_gap") && !slots_.contains(chosen_.value + 1)) return least;
  for (auto it = slots_.rbegin(); it != slots_.rend(); ++it) {
    if (!it->second.durable().accepted.none()) return std::max(least, LogIndex{it->first});
  }
  return least;
}

// --- acceptor -------------------------------------------------------------------------------------------------------

bool ShardLog::ConsiderVote(LogIndex index, Slot& slot, const PaxosMessage& m) {
  bool changed = false;
  Ballot asked = std::max(m.mine.promised, m.proposed);
  // Rule 16: a promise needs the configuration in force, so every value below; a lagging acceptor only accepts. It answers
  // the Prepare once it knows them (`AnswerEarlierPrepare`).
  if (index == Next(chosen_) && asked > slot.latest().promised) {
    slot.Promise(asked);
    changed = true;
  }
  const bool held_back = HeldBack(index) && !Bug("lineage.accepts_any");
  if (!held_back || m.by_all) changed |= ConsiderAccept(slot, m.proposed, m.proposed_digest);
  // A relayed vote is a proposal as well: its ballot was proposed with that value.
  if (!held_back) changed |= ConsiderAccept(slot, m.mine.accepted, m.mine.digest);
  if (changed) slot.touched_at_us = moment_.now_us;
  return changed;
}

void ShardLog::AnswerEarlierPrepare(Effects& out) {
  auto it = slots_.find(chosen_.value + 1);
  if (it == slots_.end() || !may_vote()) return;
  Ballot asked = it->second.HighestPrepare(configuration_);
  if (asked <= it->second.latest().promised) return;
  Mark("shard_log.answered_earlier_prepare");
  it->second.Promise(asked);
  Persist(Next(chosen_), it->second, out);
}

bool ShardLog::ConsiderAccept(Slot& slot, Ballot ballot, const Digest& digest) {
  bool below_promise = ballot < slot.latest().promised && !Bug("consensus.accept_below_promise");
  if (ballot.none() || below_promise || ballot <= slot.latest().accepted) return false;
  SharedBytes value = slot.ValueOf(digest);
  if (value == nullptr || !AcceptableStamp(ballot, value)) return false;
  slot.Accept(ballot, digest, std::move(value));
  return true;
}

void ShardLog::HoldValue(Slot& slot, const PaxosMessage& m) const {
  if (m.value == nullptr) return;
  const Digest& digest = m.proposed.none() ? m.mine.digest : m.proposed_digest;
  if (slot.ValueOf(digest) != nullptr || Sha256(*m.value) != digest) return;
  slot.Hold(digest, m.value);
}

// transactions.md rule 9: only a fresh value may be refused for its stamp. A proposal of a later round may repeat a value
// that is possibly chosen, and refusing it would wedge the shard.
bool ShardLog::AcceptableStamp(Ballot ballot, const SharedBytes& value) const {
  bool fresh = ballot.round() == 0 || Bug("consensus.stamp_refused_when_adopting");
  if (!fresh || moment_.stamp_max_us == 0) return true;
  return PeekEnvelope(*value).stamp_us <= moment_.stamp_max_us + limits::kClockSkewMaxUs;
}

// Rule 18: peers believe only what we reported as durable; if that is more than we hold, our disk lost data.
bool ShardLog::BeliefIsNewer(const Slot& slot, const Record& belief) const {
  if (Bug("consensus.emptied_disk_votes")) return false;
  return belief.promised > slot.durable().promised || belief.accepted > slot.durable().accepted;
}

// Rule 8: one value per ballot, or somebody reused a ballot, and nothing here can be trusted.
void ShardLog::NoteDoubleProposal(const Slot& slot, const PaxosMessage& m, Effects& out) const {
  auto contradicts = [](const Record& known, Ballot ballot, const Digest& digest) {
    return !ballot.none() && known.accepted == ballot && known.digest != digest;
  };
  auto either = [&](const Record& known) {
    return contradicts(known, m.proposed, m.proposed_digest) ||
           contradicts(known, m.mine.accepted, m.mine.digest);
  };
  bool twice = either(slot.latest());
  for (const PeerView& view : slot.peers()) twice = twice || either(view.record);
  if (twice) out.fatal = "two values were proposed at one ballot (consensus.md rule 8)";
}

// --- messages -------------------------------------------------------------------------------------------------------

void ShardLog::Persist(LogIndex index, Slot& slot, Effects& out) {
  RecordWrite write;
  write.index = index;
  write.serial = next_serial_++;
  write.record = slot.latest();
  if (!Bug("consensus.vote_before_value")) write.value = slot.value();  // rule 8
  write.chosen_through = chosen_;
  slot.Writing(write.serial);
  slot.touched_at_us = moment_.now_us;
  slot.unanswered = 0;
  out.persist.push_back(std::move(write));
}

void ShardLog::SendTo(ReplicaId to, LogIndex index, Slot& slot, Reason reason, Effects& out) {
  if (!may_vote()) return;
  PeerView& peer = slot.peer(to);
  PaxosMessage m;
  m.shard = options_.shard;
  m.index = index;
  m.mine = slot.durable();
  if (Bug("consensus.revealed_before_durable")) m.mine = slot.latest();
  if (Bug("consensus.prepare_before_durable") && phase_ == Phase::kPromising) m.mine.promised = ballot_;
  m.yours = peer.record;
  m.partial = HeldBack(index);
  m.ask = reason == Reason::kAsk;
  m.chosen = chosen_;
  m.chosen_digest = chosen_digest_;
  bool proposing = phase_ == Phase::kProposing && slot.latest().accepted == ballot_ && Next(chosen_) == index;
  Digest wanted;
  if ((proposing || IsProposedAhead(index, slot)) && peer.record.accepted != slot.latest().accepted) {
    m.proposed = slot.latest().accepted;
    m.proposed_digest = slot.latest().digest;
    m.by_all = proposing && by_all_;
    m.votes_to_owner = slot.votes_to_owner && m.proposed == BallotZero();
    wanted = m.proposed_digest;
  } else if (reason == Reason::kAnswer && m.mine.promised > m.mine.accepted) {
    // An answer to a Prepare carries the value that the proposer may have to complete.
    wanted = m.mine.digest;
  }
  if (!wanted.none() && peer.record.digest != wanted &&
      (reason != Reason::kReport || peer.offered != wanted)) {
    m.value = slot.ValueOf(wanted);
    peer.offered = wanted;
  }
  peer.told = m.mine;
  peer.was_told = true;
  out.send.push_back({to, std::move(m)});
}

void ShardLog::SendToAll(LogIndex index, Slot& slot, Reason reason, Effects& out) {
  slot.sent_at_us = moment_.now_us;
  if (may_vote()) notice_at_us_ = 0;  // every message says what is chosen
  for (ReplicaId member : configuration_.members) {
    if (member != options_.self) SendTo(member, index, slot, reason, out);
  }
}

bool ShardLog::IsOnlyAwaitedHere(LogIndex index) const {
  const auto is_local = [](const PendingCommand& command) { return command.hops == 0; };
  return moment_.acceptors_are_near && !WantsChange() && !batches_.empty() &&
         batches_.front().index == index && std::ranges::all_of(batches_.front().commands, is_local);
}

// Rule 3: every replica reports its vote to all others, so that each learns the outcome by itself. That only makes it faster, so reports
// to replicas that do not wait for the entry can be left out. To the protocol, those are lost messages.
void ShardLog::ReportVote(LogIndex index, Slot& slot, Effects& out) {
  const Ballot ballot = slot.durable().accepted;
  const bool is_own = ballot == BallotZero();
  if (is_own ? !IsOnlyAwaitedHere(index) : !slot.votes_to_owner || ballot.round() != 0)
    return SendToAll(index, slot, Reason::kReport, out);
  if (is_own) {
    Mark("shard_log.own_vote_left_out");
  } else {
    Mark("shard_log.voted_to_owner");
    slot.sent_at_us = moment_.now_us;
  }
  for (const ReplicaId member : configuration_.members) {
    if (member == options_.self) continue;
    if (member == ballot.replica()) SendTo(member, index, slot, Reason::kReport, out);
    PeerView& peer = slot.peer(member);
    peer.told = slot.durable();
    peer.was_told = true;
  }
}

void ShardLog::SendNoticeIfDue(Effects& out) {
  if (notice_at_us_ == 0 || moment_.now_us < notice_at_us_) return;
  notice_at_us_ = 0;
  for (const ReplicaId member : configuration_.members) {
    if (member != options_.self) SendChosenHint(member, chosen_, out);
  }
}

void ShardLog::SendChosenHint(ReplicaId to, LogIndex index, Effects& out) const {
  PaxosMessage m;
  m.shard = options_.shard;
  m.index = index;
  m.chosen = chosen_;
  m.chosen_digest = chosen_digest_;
  out.send.push_back({to, std::move(m)});
}

// Only the window and the highest index: what lies between follows from them, and a replica far behind holds many.
void ShardLog::Retransmit(Effects& out) {
  if (slots_.empty()) return;
  auto at = slots_.begin();
  for (const uint64_t last = std::max(at->first, window_end_.value); at != slots_.end() && at->first <= last;
       ++at)
    RetransmitSlot(LogIndex{at->first}, at->second, out);
  if (at != slots_.end()) RetransmitSlot(LogIndex{slots_.rbegin()->first}, slots_.rbegin()->second, out);
}

void ShardLog::RetransmitSlot(LogIndex index, Slot& slot, Effects& out) {
  constexpr uint32_t kDoublingsMax = 4;
  constexpr uint32_t kFreshRepeatsMax = 2;
  // Others' votes have decided it, but no peer has said so, and the value never arrived.
  const bool lacks_value = slot.decided.has_value() && peer_chosen_ <= chosen_;
  if ((!slot.touched() && !lacks_value) || !slot.settled()) return;
  bool active = phase_ != Phase::kIdle && index == Next(chosen_);
  // A vote that nobody seems to finish: its outcome may have been lost on the way here.
  int64_t wait_us = (active || IsProposedAhead(index, slot) ? RetransmitAfter() : 4 * RetransmitAfter())
                    << std::min(slot.unanswered, kDoublingsMax);
  if (moment_.now_us - std::max(slot.sent_at_us, slot.touched_at_us) < wait_us) return;
  ++slot.unanswered;
  if (active && slot.unanswered > kFreshRepeatsMax && StampWasRefused(slot)) {
    Mark("shard_log.refused_stamp");
    StartPrepare(index, slot, out);
    return;
  }
  SendToAll(index, slot, Reason::kAsk, out);
}

// Acceptors refuse a fresh value for its stamp, for as long as clocks differ (transactions.md rule 9); under a later round they
// may not.
bool ShardLog::StampWasRefused(const Slot& slot) const {
  if (phase_ != Phase::kProposing || ballot_.round() > 0) return false;
  if (Bug("consensus.refused_stamp_insisted_on")) return false;
  return std::any_of(slot.peers().begin(), slot.peers().end(), [&](const PeerView& view) {
    return view.record.promised == ballot_ && view.record.accepted < ballot_;
  });
}

// --- bookkeeping ----------------------------------------------------------------------------------------------------

int64_t ShardLog::RetransmitAfter() const { return std::max(kRetransmitMinUs, 4 * moment_.round_trip_us); }
int64_t ShardLog::Patience() const { return std::max(kPatienceMinUs, 2 * moment_.round_trip_us); }

void ShardLog::PlanWake(Effects& out) const {
  auto wake = [&](int64_t at) { out.wake_at_us = std::min(out.wake_at_us, at); };
  if (may_vote() && phase_ == Phase::kIdle) {
    if (WantsEntry()) {
      auto it = slots_.find(chosen_.value + 1);
      int64_t earliest = it == slots_.end() ? not_before_us_ : EarliestPrepare(it->second);
      wake(std::max(earliest, EarliestWhileBehind()));
    } else if (lazy_since_us_ != 0) {
      wake(lazy_since_us_ + limits::kLazyCommandDelayUs);
    }
  }
  wake(EarliestAhead());
  if (notice_at_us_ != 0) wake(notice_at_us_);
  if (peer_chosen_ > chosen_) {
    wake(std::max(behind_since_us_ + Patience(),
                  fetched_at_us_ == 0 ? 0 : fetched_at_us_ + FetchAgainAfter()));
  }
  if (!slots_.empty()) wake(moment_.now_us + RetransmitAfter());
}

void ShardLog::CheckInvariants() const {
  // The ends of the map, since a replica far behind holds many and each step touches one of these, as a rule.
  if (!slots_.empty()) {
    Check(slots_.begin()->first > chosen_.value || Bug("consensus.chosen_answered_empty"),
          "what is chosen is no longer voted on");
    slots_.begin()->second.CheckInvariants();
    slots_.rbegin()->second.CheckInvariants();
  }
  Check(batches_.empty() || batches_.front().index == Next(chosen_),
        "a batch belongs to the index in flight");
  Check(phase_ == Phase::kIdle || !ballot_.none(), "a proposer has a ballot");
  Check(urgent_ <= queue_.size(), "urgent commands are in the queue");
}

}  // namespace paxledger
