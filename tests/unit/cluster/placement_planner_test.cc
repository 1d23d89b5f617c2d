// Automatic placement, through the commands that change the directory.
#include "cluster/balance/placement_planner.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/random.h"
#include "base/text/hex.h"
#include "cluster/balance/move_scheduler.h"
#include "cluster/cluster_message.h"
#include "cluster/directory_command.h"
#include "cluster/genesis.h"
#include "cluster/placement.h"
#include "cluster/rollout/release_plan.h"
#include "cluster/settings.h"
#include "gmock/gmock.h"
#include "gtest/gtest.h"

namespace paxledger::planner_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

std::string NodeName(uint64_t data_centre, uint64_t index) {
  return absl::StrCat("dc", data_centre, "-", 100 + index);
}

Genesis NewGenesis(uint64_t nodes_per_data_centre, uint32_t shards) {
  std::vector<Member> members;
  for (uint64_t dc = 1; dc <= 3; ++dc) {
    for (uint64_t i = 0; i < nodes_per_data_centre; ++i)
      members.push_back(
          {{}, NodeName(dc, i), absl::StrCat("dc", dc), absl::StrCat("host:", members.size() + 1)});
  }
  Random random(1);
  Genesis genesis = CreateGenesis(shards, std::move(members), random).value();
  genesis.level = kLevelMax;
  return genesis;
}

/// A directory of three data centres. Every command, and every result, goes through its encoding.
struct Fleet {
  explicit Fleet(const Genesis& genesis) : shards(genesis.shards), directory(CreationDirectory(genesis)) {}
  Fleet(uint64_t nodes_per_data_centre, uint32_t shard_count)
      : Fleet(NewGenesis(nodes_per_data_centre, shard_count)) {}

  DirectoryOutcome Do(decltype(DirectoryCommand::change) change) {
    const DirectoryCommand command{absl::StrCat("r", ++requests), 0, std::move(change)};
    EXPECT_EQ(DecodeDirectoryCommand(EncodeDirectoryCommand(command)).value(), command);
    const Directory before = directory;
    const DirectoryOutcome outcome = ApplyDirectoryCommand(command, shards, directory).outcome;
    EXPECT_TRUE(directory == before || directory.version == before.version + 1);
    EXPECT_EQ(DecodeDirectory(EncodeDirectory(directory)).value(), directory);
    return outcome;
  }
  void Add(uint64_t data_centre, uint64_t index) {
    EXPECT_EQ(Do(AddNode{NodeName(data_centre, index), absl::StrCat("dc", data_centre), "host:1"}),
              DirectoryOutcome::kDone);
  }
  void StartMoves(size_t most = SIZE_MAX) {
    for (; most > 0 && !directory.queued_moves.empty(); --most)
      ASSERT_TRUE(StartQueuedMove(QueuedMove(directory.queued_moves.front()), directory));
  }
  void Queue(const RebalancePlan& plan) {
    Rebalance rebalance;
    for (const RebalanceMove& move : plan.moves)
      rebalance.moves.push_back({move.shard, directory.Find(move.to)->name});
    EXPECT_EQ(Do(rebalance), DirectoryOutcome::kDone);
  }
  Placement Wanted() const { return WantedPlacement(directory, shards); }
  /// The shards of each active node of a data centre.
  std::map<std::string, std::set<uint32_t>> Holdings(uint64_t data_centre) const {
    std::map<std::string, std::set<uint32_t>> held;
    const Placement placement = Wanted();
    for (const NodeEntry& node : directory.nodes) {
      if (node.state != NodeState::kActive || node.data_centre != absl::StrCat("dc", data_centre)) continue;
      std::set<uint32_t>& own = held[node.name];
      for (uint32_t shard = 0; shard < shards; ++shard) {
        if (std::ranges::binary_search(placement[shard], node.number)) own.insert(shard);
      }
    }
    return held;
  }
  std::multiset<std::set<uint32_t>> Groups(uint64_t data_centre) const {
    std::multiset<std::set<uint32_t>> groups;
    for (const auto& [name, held] : Holdings(data_centre)) groups.insert(held);
    return groups;
  }
  void ExpectEvenCounts() const {
    for (uint64_t dc = 1; dc <= 3; ++dc) {
      const auto holdings = Holdings(dc);
      for (const auto& [name, held] : holdings) {
        EXPECT_GE(held.size(), shards / holdings.size()) << name;
        EXPECT_LE(held.size(), (shards + holdings.size() - 1) / holdings.size()) << name;
      }
    }
  }
  void ExpectSameGroups() const {
    EXPECT_EQ(Groups(1), Groups(2));
    EXPECT_EQ(Groups(1), Groups(3));
  }
  uint64_t PeakLoad(uint64_t data_centre, const std::vector<uint64_t>& loads) const {
    uint64_t peak = 0;
    for (const std::set<uint32_t>& group : Groups(data_centre)) {
      uint64_t sum = 0;
      for (const uint32_t shard : group) sum += loads[shard];
      peak = std::max(peak, sum);
    }
    return peak;
  }

  uint32_t shards;
  Directory directory;
  int requests = 0;
};

std::vector<uint64_t> SkewedLoads(uint32_t shards, Random& random) {
  std::vector<uint64_t> loads(shards);
  for (uint64_t& load : loads) load = random.Below(random.Chance(1, 8) ? 1'000'000 : 2'000);
  return loads;
}

TEST(PlacementPlanner, ANewClusterIsEvenWithoutAnyMove) {
  for (const uint64_t nodes : {1U, 2U, 3U, 4U, 7U, 32U}) {
    for (const uint32_t shards : {1U, 12U, 96U, 1024U}) {
      SCOPED_TRACE(absl::StrCat(nodes, " nodes, ", shards, " shards"));
      const Genesis genesis = NewGenesis(nodes, shards);
      const Fleet fleet(genesis);
      fleet.ExpectEvenCounts();
      fleet.ExpectSameGroups();
      EXPECT_EQ(CreationPlacement(genesis), fleet.Wanted());
      EXPECT_THAT(PlanRebalance(fleet.directory, std::vector<uint64_t>(shards)).moves, IsEmpty());
    }
  }
}

TEST(PlacementPlanner, AGenesisDocumentWithoutTheFieldKeepsItsHashPlacement) {
  const Genesis even = NewGenesis(4, 12);
  EXPECT_EQ(ParseGenesis(FormatGenesis(even), "file").value(), even);
  Genesis old = even;
  old.even_placement = false;
  EXPECT_THAT(FormatGenesis(old), testing::Not(HasSubstr("replica_placement")));
  EXPECT_THAT(CreationDirectory(ParseGenesis(FormatGenesis(old), "file").value()).automatic_pins, IsEmpty());
  EXPECT_NE(GenesisDigest(old), GenesisDigest(even));
  Genesis too_early = even;
  too_early.level = 12;
  EXPECT_THAT(ParseGenesis(FormatGenesis(too_early), "file").status().message(),
              HasSubstr("replica_placement"));
}

// Genesis documents and stored logs depend on these results.
TEST(PlacementPlanner, GoldenPlans) {
  using Shards = std::set<uint32_t>;
  Fleet fleet(3, 12);
  EXPECT_THAT(fleet.Groups(1), ElementsAre(Shards{0, 5, 7, 9}, Shards{1, 3, 8, 10}, Shards{2, 4, 6, 11}));
  EXPECT_THAT(Fleet(2, 6).Groups(1), ElementsAre(Shards{0, 2, 4}, Shards{1, 3, 5}));
  fleet.Add(1, 3);
  fleet.StartMoves();
  EXPECT_EQ(fleet.Holdings(1)[NodeName(1, 3)], (Shards{9, 10, 11}));
  fleet.Do(SetNodeState{NodeName(1, 0), NodeState::kDraining});
  EXPECT_THAT(fleet.Groups(1), ElementsAre(Shards{0, 1, 3, 8}, Shards{2, 4, 5, 6}, Shards{7, 9, 10, 11}));
}

TEST(PlacementPlanner, GoldenBytes) {
  const Directory directory{
      .version = 4,
      .next_number = 3,
      .nodes = {{.number = ReplicaId{1}, .name = "a", .data_centre = "d", .machine = "m"},
                {.number = ReplicaId{2}, .name = "b", .data_centre = "d"}},
      .pins = {},
      .level = 13,
      .automatic_pins = {{ReplicaId{1}}, {ReplicaId{1}}},
      .queued_moves = {{ShardId{1}, ReplicaId{2}}}};
  const std::string bytes = EncodeDirectory(directory);
  EXPECT_EQ(ToHex(bytes),
            "03040302"
            "01000101610164000000"
            "02000101620164000000"
            "000d00"
            "016d00"
            "0201010101"
            "010102");
  for (size_t i = 0; i < bytes.size(); ++i) EXPECT_FALSE(DecodeDirectory(bytes.substr(0, i)).ok());
  Directory unsound = directory;
  unsound.queued_moves[0].shard = ShardId{2};
  EXPECT_FALSE(DecodeDirectory(EncodeDirectory(unsound)).ok());
  unsound = directory;
  unsound.level = 12;
  EXPECT_FALSE(DecodeDirectory(EncodeDirectory(unsound)).ok());

  EXPECT_EQ(ToHex(EncodeDirectoryCommand({"r", 0, SetNodeMachine{"a", "m"}})), "010172000d0161016d");
  EXPECT_EQ(ToHex(EncodeDirectoryCommand({"r", 0, Rebalance{{{ShardId{5}, "b"}}}})), "010172000e01050162");
  EXPECT_EQ(ToHex(EncodeDirectoryCommand({"r", 0, StartMove{{ShardId{5}, ReplicaId{2}}}})),
            "010172000f050200");
  const ClusterMessage told = ToldLoad{7, true, {{ShardId{5}, 3, 9}}};
  EXPECT_EQ(ToHex(EncodeClusterMessage(told)), "010a070101050309");
  EXPECT_EQ(DecodeClusterMessage(EncodeClusterMessage(told)).value(), told);
  EXPECT_EQ(ToHex(EncodeClusterMessage(AskLoad{7})), "010907");
}

TEST(PlacementPlanner, AnUpgradeAloneStartsNoMoves) {
  Genesis genesis = NewGenesis(4, 96);
  genesis.even_placement = false;
  genesis.level = 12;
  Fleet fleet(genesis);
  const Placement hashed = fleet.Wanted();
  EXPECT_EQ(fleet.Do(Rebalance{{{ShardId{0}, NodeName(1, 0)}}}), DirectoryOutcome::kLevelTooLow);
  EXPECT_EQ(fleet.Do(SetNodeMachine{NodeName(1, 0), "m"}), DirectoryOutcome::kLevelTooLow);
  fleet.Do(RaiseLevel{kLevelMax});
  fleet.Do(SetNodeMachine{NodeName(1, 0), "m"});
  EXPECT_EQ(fleet.Wanted(), hashed);
  EXPECT_THAT(fleet.directory.queued_moves, IsEmpty());

  const RebalancePlan plan = PlanRebalance(fleet.directory, std::vector<uint64_t>(96));
  ASSERT_FALSE(plan.moves.empty());
  fleet.Queue(plan);
  EXPECT_EQ(fleet.Wanted(), hashed) << "no move has started";
  fleet.StartMoves();
  fleet.ExpectEvenCounts();
}

TEST(PlacementPlanner, ANewNodeGetsItsShareAndNothingElseMoves) {
  for (uint64_t nodes = 1; nodes <= 12; ++nodes) {
    Fleet fleet(nodes, 96);
    const Placement before = fleet.Wanted();
    fleet.Add(2, nodes);
    EXPECT_EQ(fleet.Wanted(), before);
    EXPECT_THAT(fleet.directory.queued_moves, SizeIs(96 / (nodes + 1)));
    for (const QueuedMove& move : fleet.directory.queued_moves)
      EXPECT_EQ(fleet.directory.Find(move.to)->name, NodeName(2, nodes));
  }
}

TEST(PlacementPlanner, CountsDifferByAtMostOneAfterAnyChangesOfNodes) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    Fleet fleet(1 + random.Below(4), static_cast<uint32_t>(1 + random.Below(100)));
    for (uint64_t step = 0; step < 30; ++step) {
      const uint64_t dc = 1 + random.Below(3);
      const std::string name = fleet.directory.nodes[random.Below(fleet.directory.nodes.size())].name;
      const uint64_t action = random.Below(7);
      if (action <= 1) fleet.Add(dc, 10 + step);
      if (action == 2) fleet.Do(SetNodeState{name, NodeState::kDraining});
      if (action == 3)
        fleet.Do(SetNodeState{name, random.Chance(1, 2) ? NodeState::kActive : NodeState::kGone});
      if (action == 4) fleet.Do(ReplaceNode{name});
      if (action == 5) fleet.Queue(PlanRebalance(fleet.directory, SkewedLoads(fleet.shards, random)));
      if (action == 6) fleet.StartMoves(random.Below(30));
      if (fleet.directory.automatic_pins.empty()) continue;
      EXPECT_EQ(fleet.Wanted(), fleet.directory.automatic_pins) << "no replica is left to the hash";
    }
    fleet.StartMoves();
    fleet.ExpectEvenCounts();
  }
}

TEST(PlacementPlanner, DataCentresThatGrowAlikeKeepTheSameGroups) {
  for (uint64_t seed = 1; seed <= 50; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    Fleet fleet(1, 96);
    std::map<uint64_t, uint64_t> sizes{{1, 1}, {2, 1}, {3, 1}};
    while (sizes[1] + sizes[2] + sizes[3] < 15) {
      const uint64_t dc = 1 + random.Below(3);
      if (sizes[dc] < 5) fleet.Add(dc, sizes[dc]++);
      fleet.StartMoves(random.Below(40));
    }
    fleet.StartMoves();
    // The groups would also be the same if nothing had moved.
    EXPECT_EQ(fleet.Groups(1).size(), 5U);
    fleet.ExpectEvenCounts();
    fleet.ExpectSameGroups();
    fleet.Queue(PlanRebalance(fleet.directory, SkewedLoads(96, random)));
    fleet.StartMoves();
    for (uint64_t dc = 1; dc <= 3; ++dc) fleet.Do(SetNodeState{NodeName(dc, 2), NodeState::kDraining});
    fleet.ExpectSameGroups();
  }
}

TEST(PlacementPlanner, TwoBusyShardsOnOneNodeAreSeparated) {
  Fleet fleet(4, 12);
  std::vector<uint64_t> loads(12, 10);
  loads[0] = loads[4] = 50'000;
  ASSERT_EQ(fleet.Wanted()[0], fleet.Wanted()[4]);
  const RebalancePlan plan = PlanRebalance(fleet.directory, loads);
  EXPECT_THAT(plan.moves, SizeIs(6)) << "one swap in each data centre";
  fleet.Queue(plan);
  fleet.StartMoves();
  for (uint64_t dc = 1; dc <= 3; ++dc) EXPECT_EQ(fleet.PeakLoad(dc, loads), 50'020U);
  EXPECT_THAT(PlanRebalance(fleet.directory, loads).moves, IsEmpty());
}

TEST(PlacementPlanner, AMoveByLoadMustGainATenth) {
  const Fleet fleet(2, 4);
  EXPECT_THAT(PlanRebalance(fleet.directory, std::vector<uint64_t>{9000, 0, 1000, 0}).moves, SizeIs(6));
  EXPECT_THAT(PlanRebalance(fleet.directory, std::vector<uint64_t>{9001, 0, 999, 0}).moves, IsEmpty());
  EXPECT_THAT(PlanRebalance(fleet.directory, std::vector<uint64_t>{290, 0, 290, 0}).moves, IsEmpty())
      << "not busy";
}

TEST(PlacementPlanner, ARebalanceNeverRaisesThePeakAndASecondPlanIsEmpty) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    const bool largest = seed == 1;
    Fleet fleet(largest ? 32 : 2 + random.Below(7),
                static_cast<uint32_t>(largest ? 1024 : 1 + random.Below(100)));
    const std::vector<uint64_t> loads = SkewedLoads(fleet.shards, random);
    const uint64_t peak = fleet.PeakLoad(1, loads);
    const RebalancePlan plan = PlanRebalance(fleet.directory, loads);
    fleet.Queue(plan);
    EXPECT_THAT(PlanRebalance(fleet.directory, loads).moves, IsEmpty()) << "while the moves are queued";
    fleet.StartMoves();
    EXPECT_EQ(fleet.Wanted(), plan.result);
    EXPECT_THAT(PlanRebalance(fleet.directory, loads).moves, IsEmpty());
    EXPECT_LE(fleet.PeakLoad(1, loads), peak);
    fleet.ExpectEvenCounts();
    fleet.ExpectSameGroups();
  }
}

TEST(PlacementPlanner, AnOperatorsPinOutranksEveryPlan) {
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    Fleet fleet(3, 24);
    for (uint64_t pins = random.Below(30); pins > 0; --pins)
      fleet.Do(PinShard{ShardId{static_cast<uint32_t>(random.Below(24))}, NodeName(1, random.Below(2))});
    fleet.Add(1, 3);
    const std::vector<uint64_t> loads = SkewedLoads(24, random);
    fleet.Queue(PlanRebalance(fleet.directory, loads));
    fleet.StartMoves();
    EXPECT_THAT(PlanRebalance(fleet.directory, loads).moves, IsEmpty());
    for (const Pin& pin : fleet.directory.pins)
      EXPECT_TRUE(fleet.Holdings(1)[pin.node].contains(pin.shard.value));
    for (uint32_t shard = 0; shard < 24; ++shard) fleet.Do(UnpinShard{ShardId{shard}, ""});
    fleet.StartMoves();
    fleet.ExpectEvenCounts();
  }
}

TEST(PlacementPlanner, AReplacedNodeKeepsItsShardsAndItsQueuedMoves) {
  Fleet fleet(2, 12);
  fleet.Add(1, 2);
  fleet.StartMoves(2);
  Fleet untouched = fleet;
  fleet.Do(ReplaceNode{NodeName(1, 2)});
  EXPECT_EQ(fleet.Holdings(1), untouched.Holdings(1));
  fleet.StartMoves();
  untouched.StartMoves();
  EXPECT_EQ(fleet.Holdings(1), untouched.Holdings(1));
}

TEST(PlacementPlanner, ARebalanceWithOneWrongMoveChangesNothing) {
  Fleet fleet(3, 12);
  fleet.Do(SetNodeState{NodeName(1, 2), NodeState::kDraining});
  const Directory before = fleet.directory;
  const Pin good{ShardId{0}, NodeName(1, 1)};
  EXPECT_EQ(fleet.Do(Rebalance{{good, {ShardId{12}, NodeName(1, 1)}}}), DirectoryOutcome::kUnknownShard);
  EXPECT_EQ(fleet.Do(Rebalance{{good, {ShardId{1}, "nobody"}}}), DirectoryOutcome::kUnknownNode);
  EXPECT_EQ(fleet.Do(Rebalance{{good, {ShardId{1}, NodeName(1, 2)}}}), DirectoryOutcome::kNotActive);
  EXPECT_EQ(fleet.directory, before);
}

TEST(MoveScheduler, SkipsTargetsThatAreSilentOrLackDiskSpace) {
  LoadReport report;
  report.directory.queued_moves = {
      {ShardId{0}, ReplicaId{1}}, {ShardId{1}, ReplicaId{2}}, {ShardId{2}, ReplicaId{3}}};
  report.has_disk_space = {{ReplicaId{2}, false}, {ReplicaId{3}, true}};
  EXPECT_EQ(NextQueuedMove(report), report.directory.queued_moves[2]);
  report.has_disk_space[ReplicaId{3}] = false;
  EXPECT_EQ(NextQueuedMove(report), std::nullopt);
}

TEST(LoadMeter, CountsEachCommandOfTheLastTenMinutesOnce) {
  constexpr int64_t kMinuteUs = 60'000'000;
  const auto count = [](LoadMeter& meter, uint64_t first_minute, uint64_t last_minute) {
    for (uint64_t minute = first_minute; minute <= last_minute; ++minute) {
      Envelope entry;
      entry.stamp_us = static_cast<int64_t>(minute) * kMinuteUs;
      entry.commands.assign(5, Command{MachineId::kTxn, "transfer"});
      entry.commands.push_back({MachineId::kNoop, "level"});
      meter.Count(ShardId{1}, LogIndex{minute}, entry);
    }
  };
  LoadMeter left(2), joined(2);
  count(left, 1, 27);
  count(left, 1, 27);
  count(joined, 25, 30);
  std::vector<LoadSample> samples = left.Samples();
  EXPECT_THAT(samples, SizeIs(kLoadMinutes));
  EXPECT_THAT(ShardLoads(samples, 2, 27 * kMinuteUs), ElementsAre(0, 50));
  for (const LoadSample& sample : joined.Samples()) samples.push_back(sample);
  EXPECT_THAT(ShardLoads(samples, 2, 30 * kMinuteUs), ElementsAre(0, 50)) << "the shard moved";
  EXPECT_THAT(ShardLoads(samples, 2, 39 * kMinuteUs), ElementsAre(0, 5));
  EXPECT_THAT(ShardLoads(samples, 2, 40 * kMinuteUs), ElementsAre(0, 0));
}

/// In each data centre, the first and the third node share the machine "a".
Fleet FleetOnMachines() {
  Fleet fleet(3, 12);
  for (uint64_t dc = 1; dc <= 3; ++dc) {
    for (uint64_t i = 0; i < 3; ++i) fleet.Do(SetNodeMachine{NodeName(dc, i), i == 1 ? "b" : "a"});
  }
  return fleet;
}

TEST(MachineLabels, OnlyTheNodesOfOneMachineCanBeCordonedTogether) {
  Fleet fleet = FleetOnMachines();
  const auto cordon = [&](uint64_t dc, uint64_t index) {
    return PlanChange({.key = {.name = "node.cordon", .node = NodeName(dc, index)}, .value = "1"},
                      fleet.directory);
  };
  const SettingChange concurrent = cordon(2, 0).value();
  fleet.Do(cordon(1, 0).value());
  fleet.Do(cordon(1, 2).value());
  EXPECT_THAT(cordon(1, 1).status().message(), HasSubstr("ledgerctl cluster uncordon --machine a"));
  EXPECT_FALSE(cordon(2, 0).ok()) << "the same label in another data centre";
  fleet.Do(concurrent);
  EXPECT_THAT(CordonedNodes(fleet.directory), ElementsAre(ReplicaId{1}, ReplicaId{3}));
  for (const NodeEntry& node : fleet.directory.nodes) {
    EXPECT_EQ(Settings(ValuesInForce(fleet.directory), nullptr, node).Of(Setting::kNodeRest) == 1,
              CordonedNodes(fleet.directory).contains(node.number))
        << node.name;
  }
}

TEST(MachineLabels, AnUpgradeCompletesOneMachineBeforeTheNext) {
  Fleet fleet = FleetOnMachines();
  for (const uint64_t index : {0U, 2U, 1U}) {
    EXPECT_EQ(NextToUpgrade("2.0", fleet.directory)->name, NodeName(1, index));
    fleet.Do(PlanChange({.key = {"node.program"}, .value = "2.0", .at_once = true}, fleet.directory).value());
  }
}

}  // namespace
}  // namespace paxledger::planner_test
