#include "replication/driver/routing.h"

#include <algorithm>
#include <utility>

#include "base/check.h"

namespace paxledger {
namespace {
constexpr uint32_t kTriesOfSilent = 3;
// An unfit replica is itself the likely cause of the silence, and its Prepare would only disturb the others.
constexpr uint32_t kTriesOfSilentIfUnfit = 8;
constexpr uint64_t kDistanceToleranceUs = 2'500;
// In one call, so that a node with many shards spends little time on finding that all is well.
constexpr uint32_t kHandOverLooksMax = 32;
// How long a link must have been broken. When a node fails, its peers notice that up to 250 ms apart, and that must move no other shard.
constexpr int64_t kBrokenForOwnerUs = 400'000;
// A wrong heir costs less, and two members that do not reach each other take a shard from each other until they agree on the third.
constexpr int64_t kBrokenForHeirUs = 100'000;
}  // namespace

Router::Router(ReplicaId self, const std::vector<ReplicaId>& members, uint32_t shards) : self_(self) {
  shards_.resize(shards);
  for (Shard& shard : shards_) shard.members = members;
  for (ReplicaId member : members) health_[member] = member == self ? Health::kUp : Health::kDown;
  health_[self] = Health::kUp;
  for (uint32_t shard = 0; shard < shards; ++shard) Resolve(shard);
}

void Router::SetMembers(ShardId shard, std::vector<ReplicaId> members) {
  Check(!members.empty(), "a shard has members");
  shards_.at(shard.value).members = std::move(members);
  Resolve(shard.value);
}

void Router::SetRouting(ShardId shard, ShardRouting routing) {
  shards_.at(shard.value).routing = routing;
  Resolve(shard.value);
}

void Router::SetOwner(ShardId id, ReplicaId owner, LogIndex chosen) {
  Shard& shard = shards_.at(id.value);
  shard.chosen = chosen;
  if (shard.owner == owner) return;
  shard.owner = owner;
  Resolve(id.value);
}

void Router::NoteChosenAt(ShardId id, ReplicaId replica, LogIndex chosen) {
  LogIndex& known = shards_.at(id.value).chosen_at[replica];
  known = std::max(known, chosen);
}

void Router::NoteDistance(ShardId shard, ReplicaId replica, uint64_t distance_us) {
  shards_.at(shard.value).distance_us[replica] = distance_us;
}

bool Router::SetHealth(ReplicaId replica, Health health, int64_t now_us) {
  Health& known = health_[replica];
  if (known == health) return false;
  bool lost = known == Health::kUp;
  bool matters = lost || health == Health::kUp;
  known = health;
  now_us_ = now_us;
  if (health == Health::kDown) fitness_.Forget(replica);
  // A suspected peer still gets commands if no other is better, and they are lost with its connection.
  if (!matters) return health == Health::kDown;
  changed_us_ = now_us;
  // In the order of the shards, so that others with the same view come to the same heirs.
  for (uint32_t shard = 0; shard < shards_.size(); ++shard) Resolve(shard);
  return lost;
}

Health Router::HealthOf(ReplicaId replica) const {
  auto it = health_.find(replica);
  return it == health_.end() ? Health::kDown : it->second;
}

bool Router::Has(const std::vector<ReplicaId>& members, ReplicaId replica) {
  return std::find(members.begin(), members.end(), replica) != members.end();
}

/// A primary that is no member any more is none.
bool Router::HasPrimary(const Shard& shard) {
  return shard.routing.mode == ShardMode::kPrimary && Has(shard.members, shard.routing.primary);
}

ReplicaId Router::Preferred(ShardId id) const {
  const Shard& shard = shards_.at(id.value);
  bool primary = HasPrimary(shard);
  // An owner that took over keeps the shard until it hands it back: its fast path is worth more than the primary's Prepare.
  if (shard.owner != ReplicaId{} && (!primary || Up(shard.owner))) return shard.owner;
  if (primary) return shard.routing.primary;
  return shard.members[id.value % shard.members.size()];
}

Router::Choice Router::Choose(ShardId id, uint32_t attempt) const {
  const Shard& shard = shards_.at(id.value);
  const bool is_patient =
      attempt < kTriesOfSilent || (attempt < kTriesOfSilentIfUnfit &&
                                   GradeOf(shard, self_, kBrokenForHeirUs) == OwnerFitness::Grade::kUnfit);
  const ReplicaId to = is_patient ? shard.writer : self_;
  return {to, shard.owner != ReplicaId{} && to != shard.owner};
}

void Router::Resolve(uint32_t number) {
  Shard& shard = shards_[number];
  ReplicaId preferred = Preferred(ShardId{number});
  if (Up(preferred)) {
    Assign(shard, preferred);
  } else if (!Up(shard.writer) || !Has(shard.members, shard.writer) ||
             GradeOf(shard, shard.writer, kBrokenForHeirUs) == OwnerFitness::Grade::kUnfit) {
    Assign(shard, FewestOf(shard, number));
  }
}

void Router::Assign(Shard& shard, ReplicaId writer) {
  if (shard.writer == writer) return;
  if (shard.writer != ReplicaId{}) --load_[shard.writer];
  shard.writer = writer;
  ++load_[writer];
}

/// The living member that has the fewest shards; of equals the shard's number decides, so that one shard more or less is not
/// always the same replica's. Where none is living, this replica.
ReplicaId Router::FewestOf(const Shard& shard, uint32_t number) const {
  ReplicaId best;
  for (size_t k = 0; k < shard.members.size(); ++k) {
    ReplicaId member = shard.members[(number + k) % shard.members.size()];
    if (!Up(member) || GradeOf(shard, member, kBrokenForHeirUs) == OwnerFitness::Grade::kUnfit) continue;
    if (best == ReplicaId{} || LoadOf(member) < LoadOf(best)) best = member;
  }
  return best == ReplicaId{} ? self_ : best;
}

uint32_t Router::LoadOf(ReplicaId replica) const {
  auto it = load_.find(replica);
  return it == load_.end() ? 0 : it->second;
}

bool Router::MayReceive(const Shard& shard, ReplicaId replica) const {
  if (replica == self_ || !Up(replica)) return false;
  if (!Has(shard.members, replica)) return false;
  auto known = shard.chosen_at.find(replica);
  return known != shard.chosen_at.end() && known->second.value + kLagMax >= shard.chosen.value &&
         IsFit(shard, replica);
}

OwnerFitness::Grade Router::GradeOf(const Shard& shard, ReplicaId replica, int64_t broken_for_us) const {
  if (fitness_.AreAllFit()) return OwnerFitness::Grade::kFit;
  std::vector<ReplicaId> up = shard.members;
  std::erase_if(up, [this](ReplicaId member) { return !Up(member); });
  return fitness_.Of(replica, shard.members, up, now_us_ - broken_for_us);
}

bool Router::IsFit(const Shard& shard, ReplicaId replica) const {
  return GradeOf(shard, replica, kBrokenForOwnerUs) == OwnerFitness::Grade::kFit;
}

Router::Distance Router::DistanceOf(const Shard& shard, ReplicaId replica) const {
  uint64_t best_us = UINT64_MAX;
  uint64_t own_us = 0;
  for (ReplicaId member : shard.members) {
    if (!Up(member) || (member != replica && !IsFit(shard, member))) continue;
    const auto known = shard.distance_us.find(member);
    // An older release balances by count alone, so it would keep handing shards back to a far member.
    if (known == shard.distance_us.end() || known->second == 0) return Distance::kNear;
    best_us = std::min(best_us, known->second);
    if (member == replica) own_us = known->second;
  }
  const uint64_t excess_us = own_us - std::min(own_us, best_us);
  const uint64_t tolerance_us = best_us / 4 + kDistanceToleranceUs;
  if (excess_us <= tolerance_us) return Distance::kNear;
  return excess_us <= 2 * tolerance_us ? Distance::kBetween : Distance::kFar;
}

std::optional<ReplicaId> Router::ReceiverOf(const Shard& shard) const {
  if (HasPrimary(shard)) {
    if (!MayReceive(shard, shard.routing.primary)) return std::nullopt;
    return shard.routing.primary;
  }
  std::optional<ReplicaId> receiver;
  uint32_t fewest = DistanceOf(shard, self_) == Distance::kFar ? UINT32_MAX : LoadOf(self_);
  for (ReplicaId member : shard.members) {
    if (!MayReceive(shard, member)) continue;
    uint32_t load = LoadOf(member);
    // With one shard fewer it would only change places with this replica.
    if (load + (receiver.has_value() ? 1 : 2) > fewest) continue;
    if (DistanceOf(shard, member) != Distance::kNear) continue;
    receiver = member;
    fewest = load;
  }
  return receiver;
}

std::vector<Router::HandOver> Router::LeaveIfUnfit(int64_t now_us) {
  now_us_ = now_us;
  std::vector<HandOver> due;
  if (fitness_.AreAllFit()) return due;
  const auto count = static_cast<uint32_t>(shards_.size());
  for (uint32_t k = 0; k < std::min(count, kHandOverLooksMax); ++k) {
    const uint32_t number = std::exchange(fitness_turn_, (fitness_turn_ + 1) % count);
    Resolve(number);
    const Shard& shard = shards_[number];
    if (shard.owner != self_ || GradeOf(shard, self_, kBrokenForOwnerUs) != OwnerFitness::Grade::kUnfit)
      continue;
    std::vector<ReplicaId> receivers = shard.members;
    std::erase_if(receivers, [&](ReplicaId member) { return !MayReceive(shard, member); });
    if (!receivers.empty()) due.push_back({ShardId{number}, receivers[number % receivers.size()]});
  }
  return due;
}

std::optional<Router::HandOver> Router::NextHandOver(int64_t now_us) {
  if (now_us < changed_us_ + kSettledUs || now_us < handed_over_us_ + kHandOverEveryUs) return std::nullopt;
  const auto count = static_cast<uint32_t>(shards_.size());
  const uint32_t looks = std::min(count, kHandOverLooksMax);
  for (uint32_t k = 0; k < looks; ++k) {
    uint32_t number = (turn_ + k) % count;
    const Shard& shard = shards_[number];
    if (shard.owner != self_) continue;
    std::optional<ReplicaId> receiver = ReceiverOf(shard);
    if (!receiver.has_value()) continue;
    turn_ = number + 1;
    handed_over_us_ = now_us;
    return HandOver{ShardId{number}, *receiver};
  }
  turn_ = (turn_ + looks) % count;
  return std::nullopt;
}

}  // namespace paxledger
