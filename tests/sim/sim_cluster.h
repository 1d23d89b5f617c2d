#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/async/task.h"
#include "base/metrics/metrics.h"
#include "base/random.h"
#include "cluster/directory_command.h"
#include "replication/driver/guarded_clock.h"
#include "tests/sim/plan.h"
#include "tests/sim/scheduler.h"
#include "tests/sim/sim_api.h"
#include "tests/sim/sim_engine.h"
#include "tests/sim/sim_memory.h"
#include "tests/sim/sim_network.h"
#include "txn/ledger_names.h"
#include "txn/node.h"

namespace paxledger::sim {

/// The machines of a simulated cluster, one or more in each data centre: what survives a crash (disk, clock), and the process that runs
/// there, which is the production node over simulated ports. A machine bears the number that the cluster's directory gave to its
/// node; whoever gets another number is another machine.
/// Owns:    everything simulated. A dead process is destroyed, its coroutines where they stand; the shells of its ports stay
///          until the end, since events still name them.
class SimCluster {
 public:
  SimCluster(const Plan& plan, uint64_t seed);
  ~SimCluster();

  Scheduler& scheduler() { return scheduler_; }
  SimNetwork& network() { return network_; }
  /// The highest number that a machine bears or bore; some below may never have been borne.
  uint32_t size() const { return size_; }
  /// The highest number that one may bear.
  uint32_t capacity() const { return static_cast<uint32_t>(machines_.size()) - 1; }
  uint32_t shards() const { return plan_.shards; }
  /// The only one in use, as the books call it.
  const std::string& ledger() const { return ledger_; }

  /// What a request that has come in meets.
  struct Gate {
    Node& node;
    LedgerService& service;  // of the node, as clients know it
    SimApi& api;
  };

  /// Before any boots: the cluster goes on with these journals of another one, by shard, as after `ledgerd restore`.
  /// It has another id, and uses the same object store.
  void BeginWith(const std::vector<std::vector<std::string>>& journals,
                 std::shared_ptr<SimObjectStore> store);
  static constexpr char kFirstId[] = "simulated";
  const std::shared_ptr<SimObjectStore>& store() const { return store_; }
  /// Of a machine that runs. nullptr: it has no archive, or its release knows none.
  SimArchiveWorkers* archive_workers(uint32_t machine) { return machines_[machine].process->archive.get(); }
  const Plan& plan() const { return plan_; }

  /// A machine with an empty disk, of a node that was given `number` after the cluster began; `heard` is what it was told then.
  void Install(uint32_t number, std::string name, std::string data_centre, Directory heard);
  /// The same, with the disk of a machine that was scrapped.
  void InstallWithDiskOf(uint32_t scrapped, uint32_t number, std::string name, std::string data_centre,
                         Directory heard);
  /// Its process ends, and none starts there again: the machine is dead, or another took its place.
  void Scrap(uint32_t machine);
  /// A later machine bears the name of its node.
  bool IsReplaced(uint32_t machine) const;
  /// A process runs there, or may be started.
  bool usable(uint32_t machine) const { return machines_[machine].usable; }
  void set_usable(uint32_t machine, bool usable) { machines_[machine].usable = usable; }
  /// Whoever runs and is not lost has a number that the newest directory of all names.
  bool OnlyMembersRun();

  /// Machines are numbered from 1, as replicas are.
  void Boot(uint32_t machine);
  void Crash(uint32_t machine, SimNetwork::Death death);
  void Pause(uint32_t machine);
  void Resume(uint32_t machine);
  SimClock& clock(uint32_t machine) { return machines_[machine].clock; }

  /// A process runs on the machine that hosts a replica of the shard.
  bool hosts(uint32_t machine, ShardId shard);
  /// Everybody that counts sees every shard where the directory wants it, and holds what is his and nothing else. A shard that is
  /// wanted on the lost machine goes nowhere.
  bool InPlace();
  /// No replica that counts lacks entries of the time before the snapshot that it took.
  bool JournalsWhole();
  /// All machines serve, and each shard could lose any one of them.
  bool IsSound();
  /// It was created at level 7 or above.
  bool began_strict() const { return !plan_.upgrade && IsActive(Feature::kStrictOrder, plan_.level); }
  /// An upgrade is under way, and a node that serves may still read by the rules of before level 7.
  bool MayReadByOldRules();
  /// Null: no process runs.
  Node* node(uint32_t machine);
  /// It accepts requests: it has recovered and its incarnation is durable.
  bool serving(uint32_t machine) const { return running(machine) && machines_[machine].process->ready; }
  /// Counts the processes that ran on the machine.
  uint64_t life(uint32_t machine) const { return machines_[machine].lives; }
  bool running(uint32_t machine) const { return machines_[machine].process != nullptr; }
  /// It was asked to end.
  bool draining(uint32_t machine) const { return running(machine) && machines_[machine].process->draining; }
  bool paused(uint32_t machine) const {
    return running(machine) && machines_[machine].process->strand.paused();
  }
  SimDisk& disk(uint32_t machine) { return machines_[machine].disk; }
  SimMemory& memory(uint32_t machine) { return machines_[machine].memory; }
  /// Between two lives: the disk is as it once was, though all that came after was told to others.
  void SetBack(uint32_t machine, Rows (&rows)[kTableCount]);
  /// The process on the machine finds itself in another cluster's network.
  void MoveTo(uint32_t machine, SimNetwork& network) {
    machines_[machine].process->transport.MoveTo(network);
  }
  /// Between two lives: disk and memory of the machine are those that it has in `past`, which has no more use for it.
  void TakeOver(uint32_t machine, SimCluster& past);
  /// It has less than an earlier process had called durable, and has not been answered by all others since.
  bool set_back(uint32_t machine) const { return machines_[machine].is_old_copy; }
  /// Whoever waits for one that is lost for good is told by an operator that its disk is the newest there was, where that is true.
  void TellTheTruth();
  /// Of one machine, though the others may well come back.
  void TellTheTruthOf(uint32_t machine);
  /// Nobody that counts has a disk that may be an older copy.
  bool DisksAreSure();
  /// The newest life of `machine` that `peer` has greeted; 0: none.
  uint64_t life_met(uint32_t machine, uint32_t peer) const {
    auto at = lives_met_.find({machine, peer});
    return at == lives_met_.end() ? 0 : at->second;
  }
  /// An operator's acts, on the strand of a machine that serves. A drained process ends by itself.
  void HandOver(uint32_t machine);
  using DirectoryChange = decltype(DirectoryCommand::change);
  void Wish(uint32_t via, DirectoryChange change);
  /// Its node's; empty: no machine bears the number.
  const std::string& NameOf(uint32_t machine) const { return machines_[machine].name; }
  const std::string& DataCentreOf(uint32_t machine) const { return machines_[machine].data_centre; }
  void Drain(uint32_t machine);
  /// From here on nothing is expected of the machine: its data centre is dead, or its disk has lost something. It must do no
  /// harm, and the others settle without it.
  void Lose(uint32_t machine) { machines_[machine].lost = true; }
  bool lost(uint32_t machine) const { return machines_[machine].lost; }
  /// It serves, and what it holds must be what everybody holds.
  bool counts(uint32_t machine) const { return serving(machine) && !lost(machine); }
  /// Somebody wrote another state of the shard to the machine's disk, between two lives. It differs from the others' until it is cured.
  void NoteAltered(uint32_t machine, ShardId shard) { altered_.insert({machine, shard.value}); }
  void NoteCured(uint32_t machine, ShardId shard) { altered_.erase({machine, shard.value}); }
  bool altered(uint32_t machine, ShardId shard) const { return altered_.contains({machine, shard.value}); }
  /// Runs `request` on the strand of a machine that serves, when it comes to it.
  void Enter(uint32_t machine, absl::AnyInvocable<void(Gate)> request);
  /// No request comes in any more: those who asked were told what became of it in another world.
  void CloseDoor() { door_closed_ = true; }
  /// A read barrier on the strand of a machine that serves; `done` is not called where the process dies before.
  void AskBarrier(uint32_t machine, ShardId shard, absl::Duration patience,
                  absl::AnyInvocable<void(absl::StatusOr<LogIndex>)> done);

  // Hooks of the checkers and clients.
  std::function<void(uint32_t machine)> on_recovered;  // before it serves
  std::function<void(uint32_t machine)> on_work;       // after each piece of work of its strand
  std::function<void(uint32_t machine)> on_death;
  std::function<void(uint32_t machine)> on_ingested;  // a file of rows, to its disk
  /// It has died of itself: of a failed write, refused by its peers, or drained.
  std::function<void(uint32_t machine)> on_end;
  std::function<void(std::string what)> on_failure;

 private:
  struct Process {
    Process(SimCluster& cluster, uint32_t machine, uint64_t seed);
    GuardedClock guarded_clock;  // unused by a release that does not know transactions.md rule 19
    SimExecutor strand;
    Random random;
    SimEngine engine;
    SimTransport transport;
    Metrics metrics;
    std::unique_ptr<SimArchiveWorkers> archive;  // null: there is none
    std::unique_ptr<LedgerNames> names;          // what the node answers comes through it
    std::unique_ptr<Node> node;
    std::unique_ptr<SimApi> api;
    TaskGroup probes;
    bool must_wait = false;  // it knows that its disk is an older copy, and some member has not responded
    bool ready = false;
    bool draining = false;
    void GuardClock(ReplicaPorts* ports);
    /// Nothing of it runs any more.
    void Die();
  };
  struct Machine {
    explicit Machine(const Scheduler& scheduler) : clock(scheduler) {}
    SimDisk disk;
    SimMemory memory;
    SimClock clock;
    std::unique_ptr<Process> process;
    uint64_t lives = 0;
    std::string name;
    std::string data_centre;
    Directory heard;  // before its first process started
    bool usable = false;
    bool inherits = false;  // its disk was another's
    bool lost = false;
    bool is_old_copy = false;  // until it was healed
  };
  Directory Creation() const;
  NodeOptions OptionsOf(uint32_t machine) const;
  ArchiveOptions ArchiveOf(Process& process);
  void Bury(uint32_t machine);
  void CheckLevel(uint32_t machine);
  void CheckOlderCopy(uint32_t machine);
  void OnFailedWrite(uint32_t machine);
  void OnRejected(uint32_t machine);
  void OnGone(uint32_t machine);
  /// Of the release that is installed there for the next life.
  uint32_t LevelForNext(uint32_t machine);
  void Retire(uint32_t machine, const char* why);
  void EndSoon(uint32_t machine, const char* why);

  const Plan& plan_;
  const std::string ledger_;
  Random random_;
  Scheduler scheduler_;
  SimNetwork network_;
  std::shared_ptr<SimObjectStore> store_;
  std::vector<Machine> machines_;  // [0] is unused
  std::vector<std::unique_ptr<Process>> dead_;
  Directory creation_;
  Placement first_members_;
  uint32_t size_ = 0;
  std::vector<LogIndex> begun_at_;  // see NodeOptions
  uint32_t level_ = 1;              // the highest that any node has seen in force
  uint64_t wishes_ = 0;
  bool door_closed_ = false;
  std::map<std::pair<uint32_t, uint32_t>, uint64_t> lives_met_;  // by machine and peer
  std::set<std::pair<uint32_t, uint32_t>> altered_;              // machine and shard
};

}  // namespace paxledger::sim
