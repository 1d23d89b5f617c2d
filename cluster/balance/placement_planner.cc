#include "cluster/balance/placement_planner.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cluster/placement.h"

namespace paxledger {
namespace {

std::set<std::string> ActiveDataCentres(const Directory& directory) {
  std::set<std::string> names;
  for (const NodeEntry& node : directory.nodes) {
    if (node.state == NodeState::kActive) names.insert(node.data_centre);
  }
  return names;
}

std::vector<ReplicaId> ActiveNodesByName(const Directory& directory, std::string_view data_centre) {
  std::vector<ReplicaId> nodes;
  for (const NodeEntry& node : directory.nodes) {
    if (node.state == NodeState::kActive && node.data_centre == data_centre) nodes.push_back(node.number);
  }
  std::ranges::sort(nodes, {},
                    [&](ReplicaId node) -> std::string_view { return directory.Find(node)->name; });
  return nodes;
}

/// True also for a number that the directory has forgotten, so that a plan removes it.
bool IsIn(std::string_view data_centre, ReplicaId number, const Directory& directory) {
  const NodeEntry* node = directory.Find(number);
  return node == nullptr || node->data_centre == data_centre;
}

void AddSorted(ReplicaId node, std::vector<ReplicaId>& nodes) {
  nodes.insert(std::ranges::lower_bound(nodes, node), node);
}

/// The placement in one data centre, while it is being planned. Nodes are indexes into `nodes_`.
class DataCentrePlan {
 public:
  DataCentrePlan(const Directory& directory, std::string_view data_centre, uint32_t shards);

  /// The node that has the shard after the plan. There must be one.
  ReplicaId TargetOf(uint32_t shard) const { return nodes_.at(shards_[shard].target); }
  /// Returns false if the move is for another data centre, or has no effect.
  bool Take(const QueuedMove& move);
  void EvenOutCounts();
  void EvenOutLoad(std::span<const uint64_t> loads);
  void Store(Directory& directory) const;

 private:
  static constexpr size_t kNoNode = SIZE_MAX;
  struct Shard {
    size_t current = kNoNode;
    size_t target = kNoNode;
    bool pinned = false;  // by an operator
  };
  struct Holdings {
    size_t count = 0;
    std::set<uint32_t> movable;
  };
  /// Moves `shard` to the node `to`, which may give `returned` back.
  struct Step {
    uint32_t shard = 0;
    size_t to = kNoNode;
    std::optional<uint32_t> returned;
  };

  size_t IndexOf(ReplicaId number) const {
    const auto at = std::ranges::find(nodes_, number);
    return at == nodes_.end() ? kNoNode : static_cast<size_t>(at - nodes_.begin());
  }
  size_t Emptiest() const {
    return static_cast<size_t>(std::ranges::min_element(held_, {}, &Holdings::count) - held_.begin());
  }
  void Assign(uint32_t shard, size_t node);
  std::optional<Step> NextStepByLoad(std::span<const uint64_t> loads) const;

  std::string data_centre_;
  std::vector<ReplicaId> nodes_;
  std::vector<Holdings> held_;  // by node, after the plan
  std::vector<Shard> shards_;
};

DataCentrePlan::DataCentrePlan(const Directory& directory, std::string_view data_centre, uint32_t shards)
    : data_centre_(data_centre),
      nodes_(ActiveNodesByName(directory, data_centre)),
      held_(nodes_.size()),
      shards_(shards) {
  for (uint32_t shard = 0; shard < shards && shard < directory.automatic_pins.size(); ++shard) {
    for (const ReplicaId node : directory.automatic_pins[shard])
      shards_[shard].current = std::min(shards_[shard].current, IndexOf(node));
  }
  for (const Pin& pin : directory.pins) {
    const NodeEntry* node = directory.FindName(pin.node);
    const size_t index = node == nullptr ? kNoNode : IndexOf(node->number);
    if (index != kNoNode && pin.shard.value < shards)
      shards_[pin.shard.value] = {.current = index, .pinned = true};
  }
  for (uint32_t shard = 0; shard < shards; ++shard) {
    if (shards_[shard].current != kNoNode) Assign(shard, shards_[shard].current);
  }
  for (const QueuedMove& move : directory.queued_moves) Take(move);
}

void DataCentrePlan::Assign(uint32_t shard, size_t node) {
  Shard& place = shards_[shard];
  if (place.target != kNoNode) {
    --held_[place.target].count;
    held_[place.target].movable.erase(shard);
  }
  place.target = node;
  ++held_[node].count;
  if (!place.pinned) held_[node].movable.insert(shard);
}

bool DataCentrePlan::Take(const QueuedMove& move) {
  const size_t node = IndexOf(move.to);
  if (node == kNoNode || move.shard.value >= shards_.size()) return false;
  const Shard& place = shards_[move.shard.value];
  if (place.pinned || place.target == node) return false;
  Assign(move.shard.value, node);
  return true;
}

void DataCentrePlan::EvenOutCounts() {
  if (nodes_.empty()) return;
  for (uint32_t shard = 0; shard < shards_.size(); ++shard) {
    if (shards_[shard].target == kNoNode) Assign(shard, Emptiest());
  }
  const auto count_if_movable = [](const Holdings& held) { return held.movable.empty() ? 0 : held.count; };
  for (;;) {
    const Holdings& fullest = *std::ranges::max_element(held_, {}, count_if_movable);
    const size_t emptiest = Emptiest();
    if (count_if_movable(fullest) <= held_[emptiest].count + 1) return;
    Assign(*fullest.movable.rbegin(), emptiest);
  }
}

// It ends, because each step lowers the sum of the squares of the nodes' loads.
void DataCentrePlan::EvenOutLoad(std::span<const uint64_t> loads) {
  while (const std::optional<Step> step = NextStepByLoad(loads)) {
    if (step->returned.has_value()) Assign(*step->returned, shards_[step->shard].target);
    Assign(step->shard, step->to);
  }
}

std::optional<DataCentrePlan::Step> DataCentrePlan::NextStepByLoad(std::span<const uint64_t> loads) const {
  std::vector<uint64_t> totals(nodes_.size());
  std::vector<std::optional<uint32_t>> idlest(nodes_.size());
  for (uint32_t shard = 0; shard < shards_.size(); ++shard) {
    const size_t node = shards_[shard].target;
    totals[node] += loads[shard];
    if (!shards_[shard].pinned && (!idlest[node].has_value() || loads[shard] < loads[*idlest[node]]))
      idlest[node] = shard;
  }
  std::vector<size_t> busiest_first(nodes_.size());
  std::iota(busiest_first.begin(), busiest_first.end(), size_t{0});
  std::ranges::sort(busiest_first, std::greater(),
                    [&](size_t node) { return std::pair(totals[node], node); });

  for (const size_t from : busiest_first) {
    if (totals[from] < kBusyLoadMin) break;
    std::optional<Step> best;
    uint64_t peak_to_beat = totals[from] * 9 / 10 + 1;
    for (size_t to = 0; to < nodes_.size(); ++to) {
      const bool swaps = held_[to].count + 1 != held_[from].count;
      if (to == from || (swaps && !idlest[to].has_value())) continue;
      const std::optional<uint32_t> returned = swaps ? idlest[to] : std::nullopt;
      const uint64_t back = returned.has_value() ? loads[*returned] : 0;
      for (const uint32_t shard : held_[from].movable) {
        const uint64_t peak = std::max(totals[from] - loads[shard] + back, totals[to] - back + loads[shard]);
        if (peak >= peak_to_beat) continue;
        peak_to_beat = peak;
        best = Step{shard, to, returned};
      }
    }
    if (best.has_value()) return best;
  }
  return std::nullopt;
}

void DataCentrePlan::Store(Directory& directory) const {
  const auto is_here = [&](ReplicaId node) { return IsIn(data_centre_, node, directory); };
  std::erase_if(directory.queued_moves, [&](const QueuedMove& move) { return is_here(move.to); });
  directory.automatic_pins.resize(shards_.size());
  for (uint32_t shard = 0; shard < shards_.size(); ++shard) {
    const Shard& place = shards_[shard];
    std::erase_if(directory.automatic_pins[shard], is_here);
    if (place.target == kNoNode) continue;
    const size_t now = place.current == kNoNode ? place.target : place.current;
    AddSorted(nodes_[now], directory.automatic_pins[shard]);
    if (now != place.target) directory.queued_moves.push_back({ShardId{shard}, nodes_[place.target]});
  }
  std::ranges::sort(directory.queued_moves);
}

}  // namespace

void PlaceEvenly(uint32_t shards, Directory& directory) {
  directory.automatic_pins.assign(shards, {});
  const std::set<std::string> data_centres = ActiveDataCentres(directory);
  for (const std::string& data_centre : data_centres) {
    const std::vector<ReplicaId> nodes = ActiveNodesByName(directory, data_centre);
    // Data centres also take turns to own shards. If the two cycles have a common divisor, some nodes would own all their shards.
    const size_t shift = std::gcd(nodes.size(), data_centres.size()) > 1 ? 1 : 0;
    for (size_t shard = 0; shard < shards; ++shard)
      AddSorted(nodes[(shard + shift * (shard / nodes.size())) % nodes.size()],
                directory.automatic_pins[shard]);
  }
}

void PinCurrentPlacement(uint32_t shards, Directory& directory) {
  if (directory.automatic_pins.empty()) directory.automatic_pins = WantedPlacement(directory, shards);
}

void PlanByCount(std::string_view data_centre, uint32_t shards, Directory& directory) {
  DataCentrePlan plan(directory, data_centre, shards);
  plan.EvenOutCounts();
  plan.Store(directory);
}

bool QueueMoves(std::span<const QueuedMove> moves, uint32_t shards, Directory& directory) {
  Directory planned = directory;
  PinCurrentPlacement(shards, planned);
  bool changed = false;
  for (const std::string& data_centre : ActiveDataCentres(planned)) {
    DataCentrePlan plan(planned, data_centre, shards);
    for (const QueuedMove& move : moves) changed = plan.Take(move) || changed;
    plan.Store(planned);
  }
  if (changed) directory = std::move(planned);
  return changed;
}

bool StartQueuedMove(const QueuedMove& move, Directory& directory) {
  const NodeEntry* to = directory.Find(move.to);
  if (to == nullptr || std::erase(directory.queued_moves, move) == 0) return false;
  std::vector<ReplicaId>& nodes = directory.automatic_pins[move.shard.value];
  std::erase_if(nodes, [&](ReplicaId node) { return IsIn(to->data_centre, node, directory); });
  AddSorted(move.to, nodes);
  return true;
}

void RenumberPlacement(ReplicaId old_number, ReplicaId new_number, Directory& directory) {
  for (std::vector<ReplicaId>& nodes : directory.automatic_pins) {
    if (std::erase(nodes, old_number) > 0) AddSorted(new_number, nodes);
  }
  for (QueuedMove& move : directory.queued_moves) {
    if (move.to == old_number) move.to = new_number;
  }
  std::ranges::sort(directory.queued_moves);
}

RebalancePlan PlanRebalance(const Directory& directory, std::span<const uint64_t> loads) {
  const auto shards = static_cast<uint32_t>(loads.size());
  Directory pinned = directory;
  PinCurrentPlacement(shards, pinned);
  RebalancePlan rebalance{.moves = {}, .result = Placement(shards)};
  for (const std::string& data_centre : ActiveDataCentres(pinned)) {
    const DataCentrePlan before(pinned, data_centre, shards);
    DataCentrePlan after = before;
    after.EvenOutCounts();
    after.EvenOutLoad(loads);
    for (uint32_t shard = 0; shard < shards; ++shard) {
      AddSorted(after.TargetOf(shard), rebalance.result[shard]);
      if (after.TargetOf(shard) != before.TargetOf(shard))
        rebalance.moves.push_back({ShardId{shard}, before.TargetOf(shard), after.TargetOf(shard)});
    }
  }
  std::ranges::sort(rebalance.moves);
  return rebalance;
}

}  // namespace paxledger
