#include "tests/sim/operators.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/limits.h"
#include "replication/net/message_rules.h"
#include "txn/context/node_messages.h"

namespace paxledger::sim {
namespace {

constexpr absl::Duration kAskAgain = absl::Milliseconds(200);
constexpr uint32_t kDataCentresMax = 5;
constexpr int64_t kNonsenseEveryUs = 3'000'000;
constexpr int64_t kFinishEveryUs = 10'000'000;
constexpr char kAddress[] = "host:1";  // machines find each other by their numbers here

/// Neither does it vote anywhere, nor keep a journal for those who lack some of it (ClusterView::ReplicasOf), as far as is known of all shards.
bool HoldsNothing(const ClusterReport& seen, ReplicaId node) {
  return std::all_of(seen.shards.begin(), seen.shards.end(), [node](const ShardPlace& place) {
    return IsHeard(place.view) && !place.view.members.Contains(node) && !place.view.hosts.contains(node);
  });
}

std::string Garbage(Random& random) {
  std::string bytes(random.Below(40), '\0');
  for (char& c : bytes) c = static_cast<char>(random.Next());
  return bytes;
}

/// Shards that there are, the first one that there is not, and one that no cluster has.
ShardId AnyShard(Random& random, uint32_t shards) {
  const uint32_t strange[] = {static_cast<uint32_t>(random.Below(shards)), shards, limits::kShardsMax - 1,
                              UINT32_MAX};
  return ShardId{strange[random.Below(std::size(strange))]};
}

/// Malformed, or about what is not there. Never a lie that could be true: about who promised or accepted what a node must believe its
/// peers, as about what is chosen.
PeerMessage Nonsense(Random& random, uint32_t shards) {
  const ShardId shard = AnyShard(random, shards);
  const auto garbage = std::make_shared<const std::string>(Garbage(random));
  PaxosMessage paxos;
  paxos.shard = shard;
  paxos.index = LogIndex{random.Next() | uint64_t{1} << 63};
  RowsRequest rows;
  rows.shard = shard;
  rows.session = random.Next();
  rows.kind = random.Chance(1, 2) ? RowsKind::kState : RowsKind::kLog;
  rows.part = random.Below(3);
  rows.parts_end = random.Below(3);
  RowsHead head;
  head.session = random.Next();
  RowsPart part;
  part.session = random.Next();
  part.rows = garbage;
  const uint32_t machine = static_cast<uint32_t>(random.Below(4));
  const std::string host = EncodeClusterMessage(HostShard{shard, 0});
  std::string question;
  AppendNodeMessage(Question{random.Next(), 1'000, PostedQuestion{shard, LogIndex{random.Next()}}},
                    &question);
  AppendNodeMessage(WatchTry{random.Next(), shard, Try{{"main", "nobody"}, Sha256("nothing"), 1}}, &question);
  const PeerMessage all[] = {
      paxos,
      FetchRequest{shard, LogIndex{random.Below(2)}, LogIndex{random.Next()}},
      FetchRequest{shard, LogIndex{0}, LogIndex{5}},
      FetchAnswer{shard, {{LogIndex{1}, std::make_shared<const std::string>("nonsense")}}, LogIndex{1}},
      BarrierRequest{shard, random.Next()},
      BarrierAnswer{shard, random.Next(), LogIndex{}, LogIndex{}},
      ForwardedCommands{.shard = shard, .hops = UINT32_MAX, .commands = {}},
      ForwardedCommands{.shard = shard, .commands = {garbage}},
      rows,
      head,
      part,
      AppMessage{machine, *garbage},
      AppMessage{static_cast<uint32_t>(MachineId::kCluster), host},
      AppMessage{static_cast<uint32_t>(MachineId::kTxn), question},
  };
  return all[random.Below(std::size(all))];
}

}  // namespace

Operators::Operators(SimCluster& cluster, const Plan& plan, uint64_t seed)
    : cluster_(cluster),
      plan_(plan),
      random_(seed),
      strand_(cluster.scheduler(), 0),
      door_(cluster, strand_, plan, random_.Next()),
      numbers_left_(plan.joins_max),
      data_centres_(plan.data_centres) {}

Operators::~Operators() {
  strand_.Kill();
  tasks_.Abandon();
}

void Operators::Start() {
  Every(plan_.add_node_every_us, &Operators::AddNode);
  Every(plan_.remove_node_every_us, &Operators::RemoveNode);
  Every(plan_.add_data_centre_every_us, &Operators::AddDataCentre);
  Every(plan_.pause_timers_every_us, &Operators::PauseTimers);
  if (plan_.upgrade) Every(kFinishEveryUs, &Operators::FinishUpgrade);
  if (plan_.converts) Every(kFinishEveryUs / 3, &Operators::FinishUpgrade);
  Every(kNonsenseEveryUs, &Operators::SayAbsurdThings);
  Every(kNonsenseEveryUs, &Operators::Intrude);
}

void Operators::Finish() {
  finishing_ = true;
  door_.Calm();
}

void Operators::Every(int64_t interval_us, Act act) {
  if (interval_us == 0) return;
  cluster_.scheduler().After(random_.Between(interval_us / 2, interval_us * 3 / 2), EventKind::kFault,
                             nullptr, [this, interval_us, act] {
                               if (finishing_) return;
                               tasks_.Spawn((this->*act)());
                               Every(interval_us, act);
                             });
}

void Operators::OnLoss(uint32_t machine) {
  // Its old number, and the one that `ledgerctl cluster replace` gives out in vain.
  if (plan_.replace_after_us > 0 && TakeNumbers(2)) tasks_.Spawn(ReplaceNode(machine));
}

bool Operators::TakeNumbers(uint32_t count) {
  if (count > numbers_left_) return false;
  numbers_left_ -= count;
  return true;
}

// --- the acts -------------------------------------------------------------------------------------------------------

Task<void> Operators::AddNode() {
  uint32_t neighbour = AnyMachine();
  if (!cluster_.usable(neighbour)) co_return;
  bool joined = co_await Join(cluster_.DataCentreOf(neighbour));
  if (joined) ++done_["node added"];
}

Task<void> Operators::AddDataCentre() {
  if (data_centres_ >= kDataCentresMax || numbers_left_ == 0) co_return;
  bool joined = co_await Join(absl::StrCat("dc", ++data_centres_));
  if (joined) ++done_["data centre added"];
}

Task<bool> Operators::Join(std::string data_centre) {
  if (!TakeNumbers(1)) co_return false;
  std::string name = absl::StrCat("late", ++names_);
  DirectoryResult added = co_await Change(paxledger::AddNode{name, data_centre, kAddress});
  if (added.outcome != DirectoryOutcome::kDone) co_return false;
  // As `ledgerd run` on a machine without data: it asks until a node knows of it.
  while (true) {
    ClusterMessage answer = co_await AskAsGuest(name, AskDirectory{});
    auto* news = std::get_if<DirectoryNews>(&answer);
    Check(news != nullptr, "who asks for the directory gets it");
    const NodeEntry* self = news->directory.FindName(name);
    if (self != nullptr) {
      uint32_t number = self->number.value;
      cluster_.Install(number, name, data_centre, std::move(news->directory));
      co_return true;
    }
    co_await SleepFor(strand_, kAskAgain);
  }
}

Task<void> Operators::RemoveNode() {
  std::string name = cluster_.NameOf(AnyMachine());
  DirectoryResult drained = co_await Change(SetNodeState{name, NodeState::kDraining});
  if (drained.outcome != DirectoryOutcome::kDone) co_return;  // the last of its data centre, or gone already
  bool empty = co_await WaitUntilEmpty(name, drained.version);
  if (!empty) co_return;
  DirectoryResult removed = co_await Change(SetNodeState{name, NodeState::kGone});
  if (removed.outcome == DirectoryOutcome::kDone) ++done_["node removed"];
}

/// False: it is not drained any more, or cannot be.
Task<bool> Operators::WaitUntilEmpty(std::string name, uint64_t version) {
  while (true) {
    co_await SleepFor(strand_, kAskAgain);
    Door::Send<ClusterReport> send = [](SimCluster::Gate gate, Deadline, auto done) {
      gate.node.ReadCluster(std::move(done));
    };
    absl::StatusOr<ClusterReport> seen = co_await door_.Call(AnyMachine(), std::move(send));
    // Who has not heard of the drain yet does not know what is to move.
    if (!seen.ok() || seen->directory.version < version) continue;
    const NodeEntry* node = seen->directory.FindName(name);
    if (node == nullptr || node->state != NodeState::kDraining) co_return false;
    if (HoldsNothing(*seen, node->number)) co_return true;
    if (finishing_ && WaitsForLost(*seen)) co_return false;
  }
}

/// Those who are to take a drained node's replicas may be lost for good, and nobody replaced them.
bool Operators::WaitsForLost(const ClusterReport& seen) const {
  return std::any_of(seen.shards.begin(), seen.shards.end(), [this](const ShardPlace& place) {
    const auto* waiting = std::get_if<move::Waiting>(&place.step);
    return waiting != nullptr && cluster_.lost(waiting->node.value);
  });
}

Task<void> Operators::ReplaceNode(uint32_t machine) {
  co_await SleepFor(strand_, absl::Microseconds(plan_.replace_after_us));
  std::string name = cluster_.NameOf(machine);
  // An operator may give its number up first; the machine asks for one of its own all the same.
  if (random_.Chance(1, 2)) {
    DirectoryResult given_up = co_await Change(paxledger::ReplaceNode{.name = name});
    (void)given_up;
  }
  cluster_.Scrap(machine);
  const bool keeps_data = plan_.loss == Plan::Loss::kDeath && !plan_.upgrade && random_.Chance(1, 2);
  // As `ledgerd rejoin`: the wish has one name, however often it is made.
  DirectoryCommand wish{.request = NewRequest(), .change = paxledger::ReplaceNode{.name = name}};
  while (true) {
    ClusterMessage answer = co_await AskAsGuest(name, ProposeCommand{1, wish});
    auto* told = std::get_if<CommandDone>(&answer);
    Check(told != nullptr, "who asks for a number is told what became of that");
    if (told->result.has_value() && told->result->outcome != DirectoryOutcome::kDone) co_return;  // removed
    if (told->result.has_value()) {
      const uint32_t number = told->result->number.value;
      const std::string data_centre = cluster_.DataCentreOf(machine);
      if (keeps_data) {
        cluster_.InstallWithDiskOf(machine, number, name, data_centre, std::move(told->directory));
      } else {
        cluster_.Install(number, name, data_centre, std::move(told->directory));
      }
      ++done_[keeps_data ? "node replaced, with its disk" : "node replaced"];
      co_return;
    }
    co_await SleepFor(strand_, kAskAgain);
  }
}

/// Once: where a node still runs the older release it is refused.
Task<void> Operators::FinishUpgrade() {
  RaiseLevel raise{.level = plan_.level};
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (cluster_.lost(machine)) raise.without.push_back(cluster_.NameOf(machine));
  }
  DirectoryCommand command{.request = NewRequest(), .change = std::move(raise)};
  Door::Send<absl::StatusOr<DirectoryResult>> send = [command](SimCluster::Gate gate, Deadline deadline,
                                                               auto done) {
    gate.node.ChangeCluster(command, deadline, std::move(done));
  };
  absl::StatusOr<absl::StatusOr<DirectoryResult>> answer = co_await door_.Call(AnyMachine(), std::move(send));
  if (answer.ok()) ++done_[answer->ok() ? "upgrade finished" : "upgrade not finished yet"];
}

Task<void> Operators::PauseTimers() {
  SettingChange change{.key = {.name = std::string(kTimersPausedName)}, .value = "1"};
  const DirectoryResult paused = co_await Change(change);
  if (paused.outcome == DirectoryOutcome::kDone) ++done_["timers paused"];
  co_await SleepFor(strand_, absl::Microseconds(random_.Between(0, plan_.pause_timers_every_us)));
  change.value.clear();
  const DirectoryResult resumed = co_await Change(change);
  if (resumed.outcome == DirectoryOutcome::kDone) ++done_["timers resumed"];
}

Task<void> Operators::SayAbsurdThings() {
  const uint32_t from = AnyMachine();
  const uint32_t to = AnyMachine();
  const PeerMessage message = Nonsense(random_, plan_.shards);
  if (from == to || !cluster_.network().MakeUp(from, to, message)) co_return;
  ++done_[CheckPeerMessage(message).ok() ? "absurd message heard" : "absurd message refused"];
}

Task<void> Operators::Intrude() {
  const uint32_t via = AnyMachine();
  if (!cluster_.serving(via)) co_return;
  Directory forged = cluster_.node(via)->registrar().directory();
  forged.version += 1'000;
  for (NodeEntry& node : forged.nodes) node.state = NodeState::kGone;
  forged.pins.clear();
  const ClusterMessage said[] = {
      DirectoryNews{forged}, HostShard{AnyShard(random_, plan_.shards), 0}, CommandDone{},
      ProposeCommand{1, {NewRequest(), 0, SetNodeState{cluster_.NameOf(via), NodeState::kDraining}}}};
  const std::string bytes = EncodeClusterMessage(said[random_.Below(std::size(said))]);
  cluster_.Enter(via, [bytes](SimCluster::Gate gate) {
    gate.node.registrar().HandleGuest("stranger", bytes, [](const ClusterMessage&) {
      Check(false, "who has no number is not answered what only peers may ask");
    });
  });
  ++done_["guest overreached"];
}

// --- how they are heard ---------------------------------------------------------------------------------------------

Task<DirectoryResult> Operators::Change(SimCluster::DirectoryChange change) {
  DirectoryCommand command{.request = NewRequest(), .change = std::move(change)};
  while (true) {
    Door::Send<absl::StatusOr<DirectoryResult>> send = [command](SimCluster::Gate gate, Deadline deadline,
                                                                 auto done) {
      gate.node.ChangeCluster(command, deadline, std::move(done));
    };
    absl::StatusOr<absl::StatusOr<DirectoryResult>> answer =
        co_await door_.Call(AnyMachine(), std::move(send));
    bool told = answer.ok() && answer->ok();
    if (told) co_return **answer;
    co_await SleepFor(strand_, kAskAgain);
  }
}

Task<ClusterMessage> Operators::AskAsGuest(std::string name, ClusterMessage question) {
  while (true) {
    Door::Send<ClusterMessage> send = [name, bytes = EncodeClusterMessage(question)](SimCluster::Gate gate,
                                                                                     Deadline, auto done) {
      auto reply = std::make_shared<decltype(done)>(std::move(done));
      gate.node.registrar().HandleGuest(name, bytes,
                                        [reply](const ClusterMessage& answer) { (*reply)(answer); });
    };
    absl::StatusOr<ClusterMessage> answer = co_await door_.Call(AnyMachine(), std::move(send));
    if (answer.ok()) co_return *std::move(answer);
    co_await SleepFor(strand_, kAskAgain);
  }
}

}  // namespace paxledger::sim
