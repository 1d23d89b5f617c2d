#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "base/async/task.h"
#include "base/random.h"
#include "cluster/cluster_message.h"
#include "cluster/cluster_report.h"
#include "tests/sim/door.h"
#include "tests/sim/plan.h"
#include "tests/sim/sim_cluster.h"

namespace paxledger::sim {

/// Those who change who is in the cluster, as `ledgerctl cluster` does, and the machines that join it, as `ledgerd run` and `ledgerd
/// rejoin` do: they ask one node after the other until they are answered. What moves shards then is the nodes' own. And those who
/// may speak to nodes, and talk nonsense: that must end nobody and change nothing.
/// Owns:    their tasks. Borrows the rest.
class Operators {
 public:
  Operators(SimCluster& cluster, const Plan& plan, uint64_t seed);
  ~Operators();

  void Start();
  /// Begins nothing more; what was begun comes to its end.
  void Finish();
  bool finished() const { return tasks_.running() == 0; }
  /// The machine's disk is lost for good.
  void OnLoss(uint32_t machine);
  void OnDeath(uint32_t machine) { door_.OnDeath(machine); }
  /// How often each act came to its end.
  const std::map<std::string, uint64_t>& done() const { return done_; }

 private:
  using Act = Task<void> (Operators::*)();
  void Every(int64_t interval_us, Act act);
  Task<void> AddNode();
  Task<void> AddDataCentre();
  Task<void> RemoveNode();
  Task<void> FinishUpgrade();
  Task<void> PauseTimers();
  Task<void> ReplaceNode(uint32_t machine);
  /// A peer says what no node would.
  Task<void> SayAbsurdThings();
  /// Somebody with a certificate, but without a number, says what only peers may.
  Task<void> Intrude();

  /// Whether a machine joined.
  Task<bool> Join(std::string data_centre);
  Task<bool> WaitUntilEmpty(std::string name, uint64_t version);
  Task<DirectoryResult> Change(SimCluster::DirectoryChange change);
  /// What a node answers to one that is no peer, but has a certificate of this name.
  Task<ClusterMessage> AskAsGuest(std::string name, ClusterMessage question);
  /// False: the simulator has no room for so many more machines.
  bool TakeNumbers(uint32_t count);
  bool WaitsForLost(const ClusterReport& seen) const;
  std::string NewRequest() { return absl::StrCat("act-", ++requests_); }
  uint32_t AnyMachine() { return 1 + static_cast<uint32_t>(random_.Below(cluster_.size())); }

  SimCluster& cluster_;
  const Plan& plan_;
  Random random_;
  SimExecutor strand_;
  Door door_;
  TaskGroup tasks_;
  uint32_t numbers_left_;
  uint32_t data_centres_;
  uint64_t requests_ = 0;
  uint64_t names_ = 0;
  bool finishing_ = false;
  std::map<std::string, uint64_t> done_;
};

}  // namespace paxledger::sim
