#include "tests/sim/core_facts.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "absl/strings/str_cat.h"

namespace paxledger::sim {

CoreFacts::CoreFacts(uint32_t founders) {
  for (uint32_t r = 1; r <= founders; ++r) members_.members.push_back(ReplicaId{static_cast<uint16_t>(r)});
}

uint32_t CoreFacts::BitsOf(const Configuration& members) {
  uint32_t bits = 0;
  for (ReplicaId member : members.members) bits |= 1U << member.value;
  return bits;
}

std::string CoreFacts::Note(ReplicaId replica, const CoreOutput& output) {
  std::string wrong = output.failure;
  auto note = [&wrong](std::string found) {
    if (wrong.empty()) wrong = std::move(found);
  };
  // Writes become durable before anything is done about them.
  for (const BallotValue& vote : output.votes) note(NoteVote(replica, vote));
  for (const BallotValue& proposal : output.proposals) note(NoteProposal(proposal));
  for (const ChosenEntry& entry : output.applied) note(CheckApplied(entry));
  return wrong;
}

CoreFacts::BallotFact& CoreFacts::FactOf(const BallotValue& said) {
  // Nobody speaks of an index beyond the last chosen window, so the members there are known.
  if (facts_.size() <= said.index.value)
    facts_.resize(said.index.value + 1, IndexFacts{BitsOf(members_), {}, {}});
  std::vector<BallotFact>& ballots = facts_[said.index.value].ballots;
  auto at = std::ranges::lower_bound(ballots, said.ballot, {}, &BallotFact::ballot);
  if (at == ballots.end() || at->ballot != said.ballot) {
    at = ballots.insert(at, BallotFact{said.ballot, said.digest, 0});
  }
  return *at;
}

std::string CoreFacts::NoteProposal(const BallotValue& proposal) {
  if (FactOf(proposal).digest != proposal.digest) {
    return absl::StrCat("two values were proposed at index ", proposal.index.value, " and ballot ",
                        BallotName(proposal.ballot));
  }
  if (proposal.index > window_end_) {
    return absl::StrCat("a value was proposed at index ", proposal.index.value,
                        " before the index before it was chosen, and outside of a window");
  }
  const std::vector<BallotFact>& ballots = facts_[proposal.index.value].ballots;
  if (ballots.size() > 1 && ballots[1].ballot.round() == 0)
    return absl::StrCat("two values were proposed at index ", proposal.index.value, " in round 0");
  return CheckNoop(proposal);
}

std::string CoreFacts::CheckNoop(const BallotValue& proposal) const {
  if (proposal.value == nullptr) return {};
  absl::StatusOr<Envelope> envelope = DecodeEnvelope(*proposal.value);
  const auto is_noop = [](const Command& command) { return command.machine == MachineId::kNoop; };
  bool noop = envelope.ok() && std::ranges::all_of(envelope->commands, is_noop) && envelope->change.none();
  if (!noop || std::ranges::count(heirs_, envelope->owner) > 0) return {};
  // Empty entries also fill a window (rule 31): its owner's at ballot 0, and those of others without an incarnation.
  const BallotFact& lowest = facts_[proposal.index.value].ballots.front();
  if (lowest.ballot == Ballot::Of(0, envelope->owner.replica) && lowest.digest == proposal.digest) return {};
  if (envelope->owner.replica != ReplicaId{} && envelope->owner.incarnation == Incarnation{}) return {};
  const std::optional<ChosenFact>& before = facts_[proposal.index.value - 1].chosen;
  Owner owner = before.has_value() && before->value != nullptr ? PeekEnvelope(*before->value).owner : Owner{};
  if (envelope->owner == owner) return {};
  return absl::StrCat("a no-op at index ", proposal.index.value, " gives the shard to replica ",
                      envelope->owner.replica.value, ", though replica ", owner.replica.value, " owned it");
}

std::string CoreFacts::NoteVote(ReplicaId replica, const BallotValue& vote) {
  BallotFact& fact = FactOf(vote);
  fact.voters |= 1U << replica.value;
  fact.value = vote.value;
  std::string wrong;
  // A majority ahead counts once the indexes before it are chosen.
  for (LogIndex index = vote.index;
       wrong.empty() && index <= Next(highest_chosen_) && index.value < facts_.size(); index = Next(index))
    wrong = CountVotes(index);
  return wrong;
}

std::string CoreFacts::CountVotes(LogIndex index) {
  const IndexFacts& at = facts_[index.value];
  for (const BallotFact& fact : at.ballots) {
    if (std::popcount(fact.voters & at.members) <= std::popcount(at.members) / 2) continue;
    if (!at.chosen.has_value()) {
      if (std::string wrong = Choose(index, fact); !wrong.empty()) return wrong;
    } else if (at.chosen->digest != fact.digest) {
      return absl::StrCat("two values are chosen at index ", index.value, ": at ", BallotName(at.chosen->at),
                          " and ", BallotName(fact.ballot));
    }
  }
  return {};
}

std::string CoreFacts::Choose(LogIndex index, const BallotFact& fact) {
  facts_[index.value].chosen = ChosenFact{index, fact.ballot, fact.digest, fact.value};
  highest_chosen_ = index;
  const EnvelopeHead head = fact.value != nullptr ? PeekEnvelope(*fact.value) : EnvelopeHead{};
  members_ = Changed(members_, head.change, index).value_or(members_);
  const LogIndex end_before = std::exchange(window_end_, LogIndex{index.value + head.window});
  if (window_end_ < end_before) return absl::StrCat("the window shrinks at index ", index.value);
  if (end_before == index) {
    owner_ = head.owner;
    return {};
  }
  if (!head.change.none()) return absl::StrCat("members change inside a window, at index ", index.value);
  if (head.owner != owner_ && head.owner.incarnation != Incarnation{})
    return absl::StrCat("another process becomes the owner inside a window, at index ", index.value);
  return {};
}

std::string CoreFacts::CheckApplied(const ChosenEntry& entry) const {
  bool voted = entry.index.value < facts_.size() && facts_[entry.index.value].chosen.has_value();
  if (!voted) {
    return absl::StrCat("index ", entry.index.value,
                        " was applied before a majority of durable votes chose it");
  }
  if (facts_[entry.index.value].chosen->digest != entry.digest) {
    return absl::StrCat("another value than the chosen one was applied at index ", entry.index.value);
  }
  return {};
}

std::vector<ChosenFact> CoreFacts::Chosen() const {
  std::vector<ChosenFact> chosen;
  for (const IndexFacts& facts : facts_) {
    if (facts.chosen.has_value()) chosen.push_back(*facts.chosen);
  }
  return chosen;
}

void CoreFacts::WriteState(StateWriter& out) const {
  for (const IndexFacts& facts : facts_) {
    out.Number(facts.ballots.size());
    for (const BallotFact& fact : facts.ballots) {
      out.Number(fact.ballot.packed);
      out.Value(fact.digest);
      out.Number(fact.voters);
    }
    out.Value(facts.chosen.has_value() ? facts.chosen->digest : Digest());
  }
  for (Owner heir : heirs_) {
    out.Number(heir.replica.value);
    out.Number(heir.incarnation.value);
  }
}

}  // namespace paxledger::sim
