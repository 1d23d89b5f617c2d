#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "base/async/task.h"
#include "base/strong_id.h"
#include "cluster/cluster_report.h"
#include "cluster/load_meter.h"
#include "cluster/registrar.h"

namespace paxledger {

/// Collects the load and the disk space of all nodes on request, and responds when another node asks. It sends nothing in the meantime.
/// Borrows: the ports and the registrar, which outlive it.
/// Threads: the node's event loop.
class LoadSurvey {
 public:
  LoadSurvey(ReplicaId self, uint32_t shards, ReplicaPorts ports, Registrar& registrar)
      : self_(self), shards_(shards), ports_(ports), registrar_(registrar), meter_(shards) {}

  LoadMeter& meter() { return meter_; }
  void Handle(ReplicaId from, const ClusterMessage& message);
  /// Waits at most a second for the nodes that are up. Asks no other node while the format level is too low.
  Task<LoadReport> Run();

 private:
  struct Round {
    Completion<bool> done;
    std::set<ReplicaId> waiting_for;
    std::vector<LoadSample> samples;
    std::map<ReplicaId, bool> has_disk_space;
  };

  ToldLoad OwnLoad(uint64_t ticket) const;
  void Receive(ReplicaId from, const ToldLoad& told);

  ReplicaId self_;
  uint32_t shards_;
  ReplicaPorts ports_;
  Registrar& registrar_;
  LoadMeter meter_;
  uint64_t next_ticket_ = 1;
  std::map<uint64_t, Round> rounds_;  // by ticket
};

}  // namespace paxledger
