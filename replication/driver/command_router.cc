#include "replication/driver/command_router.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "base/check.h"
#include "base/mark.h"
#include "replication/core/command_lifetime.h"
#include "replication/core/limits.h"

namespace paxledger {

CommandRouter::CommandRouter(const ReplicaOptions& options, const ReplicaPorts& ports, ShardReplicas& shards,
                             Peers& peers, DiskWatch& disk, ReplicaTurn& turn)
    : options_(options),
      ports_(ports),
      shards_(shards),
      peers_(peers),
      disk_(disk),
      turn_(turn),
      owners_(options.self, options.members, options.shards),
      proposals_(options.shards),
      proposing_(options.shards) {
  Check(options.routing.empty() || options.routing.size() == options.shards,
        "the creation document says of every shard how it is routed");
  for (const ShardReplica& shard : shards_) {
    owners_.SetMembers(shard.id, shard.heard.members.members);
    if (!options.routing.empty()) owners_.SetRouting(shard.id, options.routing[shard.id.value]);
  }
}

void CommandRouter::Route(ShardId id, PendingCommand command, uint32_t attempt) {
  ShardReplica& shard = shards_[id];
  if (shard.log == nullptr || !shard.log->may_vote()) return RouteElsewhere(id, std::move(command), attempt);
  Router::Choice choice = owners_.Choose(id, attempt);
  // A Prepare from here would wait for the disk.
  if (choice.to == options_.self && !disk_.HasRoom(choice.to) && !shard.log->owns_next()) {
    choice = {ElsewhereWithRoom(id, attempt).value_or(choice.to), true};
  }
  if (choice.to == options_.self || command.hops >= kHopsMax) {
    if (choice.takes_over) command.hops = kHopsMax;
    return Gather(id, std::move(command));
  }
  // Who is to take over does so, even where the owner looks well from there.
  if (choice.takes_over) command.hops = kHopsMax - 1;
  Forward(choice.to, id, std::move(command));
}

void CommandRouter::Take(ReplicaId from, ForwardedCommands& forwarded) {
  ShardReplica& shard = shards_[forwarded.shard];
  // What is not known here yet may say that the next index is this replica's. To send the commands back would make the two
  // duel; in the queue they wait until it is known, and go on to the owner if it is another.
  bool behind = shard.log != nullptr && shard.log->chosen() < forwarded.chosen;
  if (behind) turn_.Step(shard, event::ToldChosen{from, forwarded.chosen});
  for (SharedBytes& bytes : forwarded.commands) {
    PendingCommand command{std::move(bytes), forwarded.urgency,
                           std::max(behind ? kHopsMax : 0, forwarded.hops + 1)};
    if (shard.log == nullptr || !shard.log->may_vote()) {
      RouteElsewhere(shard.id, std::move(command), 0);
    } else if (command.hops < kHopsMax && shard.OwnedElsewhere(options_.self)) {
      Route(shard.id, std::move(command), 0);
    } else {
      Gather(shard.id, std::move(command));
    }
  }
}

void CommandRouter::Gather(ShardId shard, PendingCommand command) {
  if (command.expires_us == INT64_MAX)
    command.expires_us = ports_.clock->MonotonicMicros() + kCommandLifetimeUs;
  proposals_[shard.value].push_back(std::move(command));
  proposing_.Add(shard);
}

// What came when this replica owned the shard, and has lost it in the same turn, must not take it back.
void CommandRouter::RouteAnew(ShardReplica& shard) {
  if (!shard.OwnedElsewhere(options_.self)) return;
  std::vector<PendingCommand>& proposals = proposals_[shard.id.value];
  for (PendingCommand& command : std::exchange(proposals, {})) {
    if (command.hops < kHopsMax) {
      Route(shard.id, std::move(command), 0);
    } else {
      proposals.push_back(std::move(command));
    }
  }
}

// What went in a circle is dropped: whoever waits for it submits it again.
void CommandRouter::RouteElsewhere(ShardId id, PendingCommand command, uint32_t attempt) {
  if (command.hops >= kHopsBeforeDrop) return;
  Router::Choice choice = owners_.Choose(id, attempt);
  if (attempt == 0 && choice.to != options_.self && LooksWell(choice.to)) {
    if (choice.takes_over) command.hops = std::max(command.hops, kHopsMax - 1);
    return Forward(choice.to, id, std::move(command));
  }
  std::vector<ReplicaId> hosts = HostsOf(id);
  if (hosts.empty()) return;
  Forward(hosts[attempt % hosts.size()], id, std::move(command));
}

std::optional<ReplicaId> CommandRouter::ElsewhereWithRoom(ShardId shard, uint32_t attempt) const {
  std::vector<ReplicaId> able = shards_[shard].members().members;
  std::erase_if(able, [this](ReplicaId id) {
    return id == options_.self || !ports_.transport->IsUp(id) || !disk_.HasRoom(id);
  });
  if (able.empty()) return std::nullopt;
  return able[(shard.value + attempt) % able.size()];
}

void CommandRouter::Forward(ReplicaId to, ShardId id, PendingCommand command) {
  if (command.expires_us != INT64_MAX && ports_.clock->MonotonicMicros() >= command.expires_us) return;
  uint64_t group = (uint64_t{id.value} << 9) | (uint64_t{command.hops & 0x7f} << 2) |
                   static_cast<uint64_t>(command.urgency);
  ForwardedCommands& forwarded = forwards_[{to, group}];
  forwarded.shard = id;
  forwarded.hops = command.hops;
  forwarded.urgency = command.urgency;
  if (const ShardReplica& shard = shards_[id]; shard.hosted()) forwarded.chosen = shard.log->chosen();
  forwarded.commands.push_back(std::move(command.bytes));
}

void CommandRouter::Propose() {
  proposing_.ForEach([this](ShardId id) {
    ShardReplica& shard = shards_[id];
    if (shard.frozen) return;
    std::vector<PendingCommand>& proposals = proposals_[id.value];
    RouteAnew(shard);
    if (!proposals.empty()) turn_.Step(shard, event::Proposed{std::exchange(proposals, {})});
    if (proposals.empty()) proposing_.Remove(id);
  });
}

void CommandRouter::Send() {
  if (forwards_.empty()) return;
  const int64_t now_us = ports_.clock->MonotonicMicros();
  for (auto& [key, forwarded] : forwards_) {
    forwarded_at_us_[key.first] = now_us;
    ports_.transport->Send(key.first, std::move(forwarded));
  }
  forwards_.clear();
}

bool CommandRouter::idle() const {
  return forwards_.empty() && std::all_of(shards_.begin(), shards_.end(), [this](const ShardReplica& shard) {
           return !shard.hosted() || proposals_[shard.id.value].empty();
         });
}

std::vector<ReplicaId> CommandRouter::HostsOf(ShardId id) const {
  const ShardReplica& shard = shards_[id];
  std::vector<ReplicaId> hosts = shard.members().members;
  std::erase(hosts, options_.self);
  auto rank = [&](ReplicaId replica) {
    bool up = ports_.transport->IsUp(replica);
    bool suspected = !LooksWell(replica);
    return std::make_tuple(!up, suspected, !peers_.IsNear(replica), replica != shard.heard.owner.replica,
                           replica);
  };
  std::sort(hosts.begin(), hosts.end(), [&](ReplicaId a, ReplicaId b) { return rank(a) < rank(b); });
  auto silent = std::find_if(hosts.begin(), hosts.end(), [this](ReplicaId host) { return !LooksWell(host); });
  if (silent != hosts.begin()) hosts.erase(silent, hosts.end());
  return hosts;
}

std::vector<ReplicaId> CommandRouter::SourcesOf(ShardId shard) const {
  std::vector<ReplicaId> hosts = HostsOf(shard);
  // Who left keeps its rows until a majority has the whole journal (rule 16), and may be the only one who has it now.
  const int64_t now_us = ports_.clock->MonotonicMicros();
  for (const auto& [replica, said] : shards_[shard].heard.durable) {
    bool listed = std::find(hosts.begin(), hosts.end(), replica) != hosts.end();
    if (!listed && said.IsFresh(now_us)) hosts.push_back(replica);
  }
  std::erase_if(hosts, [this](ReplicaId host) { return !ports_.transport->IsUp(host); });
  return hosts;
}

std::optional<ReplicaId> CommandRouter::SourceOf(ShardId shard, uint32_t turn) const {
  std::vector<ReplicaId> hosts = SourcesOf(shard);
  if (hosts.empty()) return std::nullopt;
  return hosts[turn % hosts.size()];
}

std::vector<Owner> CommandRouter::HeirsOf(const Configuration& members) const {
  std::vector<Owner> heirs;
  for (const auto& [id, peer] : peers_.all()) {
    if (members.Contains(id) && owners_.HealthOf(id) == Health::kUp) heirs.push_back({id, peer.incarnation});
  }
  return heirs;
}

int64_t CommandRouter::MajorityRoundTrip(const Configuration& members) const {
  return ToMajority(members, &PeerWatch::round_trip_us);
}

uint64_t CommandRouter::QuorumDistance(const Configuration& members) const {
  return static_cast<uint64_t>(ToMajority(members, &PeerWatch::distance_us));
}

bool CommandRouter::AreAllWithin(const Configuration& members, int64_t distance_us) const {
  return std::ranges::all_of(members.members, [&](ReplicaId member) {
    if (member == options_.self) return true;
    const Peers::Peer* peer = peers_.Find(member);
    if (peer == nullptr || owners_.HealthOf(member) != Health::kUp) return false;
    const int64_t measured_us = peer->watch.distance_us();
    return measured_us != 0 && measured_us <= distance_us;
  });
}

void CommandRouter::UpdateOwnDistances() {
  for (const ShardReplica& shard : shards_) {
    if (shard.hosted())
      owners_.NoteDistance(shard.id, options_.self, QuorumDistance(shard.log->configuration()));
  }
}

int64_t CommandRouter::ToMajority(const Configuration& members, int64_t (PeerWatch::*measure)() const) const {
  std::array<int64_t, limits::kReplicasMax> round_trips{};
  size_t known = 0;
  for (ReplicaId member : members.members) {
    const Peers::Peer* peer = peers_.Find(member);
    if (peer == nullptr || owners_.HealthOf(member) != Health::kUp) continue;
    round_trips[known++] = (peer->watch.*measure)();
  }
  if (known == 0) return 0;
  std::sort(round_trips.begin(), round_trips.begin() + static_cast<std::ptrdiff_t>(known));
  return round_trips[std::min(std::max<size_t>(members.majority() - 1, 1), known) - 1];
}

bool CommandRouter::UpdateHealth(int64_t now_us) {
  const PeerWatch* reference = peers_.ReferenceLink(now_us);
  // In a single data centre, no other replica can take over from a slow peer. Sending everything again would only make it slower.
  const bool can_fail_over =
      std::ranges::any_of(peers_.all(), [this](const auto& peer) { return !peers_.IsNear(peer.first); });
  bool lost = false;
  unreached_.clear();
  for (const auto& [id, peer] : peers_.all()) {
    const bool silent = can_fail_over && peer.watch.Silent(now_us);
    const bool jammed = reference != nullptr && peer.watch.JammedBeside(*reference);
    Health health =
        jammed || silent || !disk_.HasRoom(id) || spared_.contains(id) ? Health::kSuspected : Health::kUp;
    if (!ports_.transport->IsUp(id)) health = Health::kDown;
    if (health == Health::kDown || jammed || silent) {
      unreached_.push_back(id);
      owners_.fitness().ForgetLinks(id);
    }
    if (health == Health::kSuspected && owners_.HealthOf(id) == Health::kUp) Mark("replica.suspects");
    lost = owners_.SetHealth(id, health, now_us) || lost;
  }
  return lost;
}

bool CommandRouter::LooksWell(ReplicaId peer) const {
  const OwnerFitness& fitness = owners_.fitness();
  return owners_.HealthOf(peer) == Health::kUp && !fitness.IsReportedLost(peer) &&
         !fitness.Misses(peer, options_.self);
}

bool CommandRouter::NoteCondition(ReplicaId node, const NodeCondition& condition, int64_t now_us) {
  if (std::ranges::binary_search(unreached_, node)) return false;
  const OwnerFitness& fitness = owners_.fitness();
  // It may have passed commands from here on, over a link that has failed or has been replaced since.
  const auto forwarded = forwarded_at_us_.find(node);
  const bool is_relay = forwarded != forwarded_at_us_.end() && now_us - forwarded->second < kRelayUs;
  const bool is_news = std::ranges::any_of(peers_.all(), [&](const auto& peer) {
    const bool misses = std::ranges::count(condition.unreached, peer.first) > 0;
    return misses != fitness.Misses(node, peer.first) && (is_relay || (misses && LooksWell(peer.first)));
  });
  owners_.fitness().Note(node, condition, now_us);
  return is_news;
}

void CommandRouter::HandOverNext(int64_t now_us) {
  for (const Router::HandOver& next : owners_.LeaveIfUnfit(now_us)) {
    Mark("replica.unfit_hands_over");
    HandOver(next);
  }
  if (spared_.contains(options_.self)) return HandOverAll();
  if (const std::optional<Router::HandOver> next = owners_.NextHandOver(now_us)) HandOver(*next);
}

// Rule 14: with the incarnation last heard from the receiver.
void CommandRouter::HandOver(const Router::HandOver& next) {
  ShardReplica& shard = shards_[next.shard];
  const Peers::Peer* peer = peers_.Find(next.to);
  if (peer == nullptr || shard.log == nullptr || !shard.log->owns_next()) return;
  Mark("replica.hands_over");
  turn_.Step(shard, event::HandOver{Owner{next.to, peer->incarnation}});
}

void CommandRouter::HandOverAll() {
  size_t turn = 0;
  for (ShardReplica& shard : shards_) {
    if (shard.log == nullptr || !shard.log->owns_next()) continue;
    std::vector<Owner> heirs = HeirsOf(shard.log->configuration());
    if (!heirs.empty()) turn_.Step(shard, event::HandOver{heirs[turn++ % heirs.size()]});
  }
}

}  // namespace paxledger
