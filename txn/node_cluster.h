#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "cluster/balance/load_survey.h"
#include "cluster/balance/move_scheduler.h"
#include "cluster/cluster_machine.h"
#include "cluster/cluster_report.h"
#include "cluster/mover_task.h"
#include "cluster/registrar.h"
#include "replication/core/state_machine.h"
#include "txn/context/node_context.h"
#include "txn/node_fleet.h"

namespace paxledger {

/// A node's part in running the cluster: the machine of the directory beside that of shard 0's ledger, who is there, and
/// where replicas belong.
/// Owns:    those. Borrows the context.
/// Threads: the node's strand.
class NodeCluster {
 public:
  explicit NodeCluster(NodeContext& node);
  ~NodeCluster() { tasks_.Abandon(); }

  /// Errors: kDataLoss
  [[nodiscard]] absl::Status Recover();
  void Start();
  /// Takes no steps any more; the directory is still passed on.
  void Stop() { mover_.Stop(); }
  /// What drives a shard's log: the machine of its ledger, and of shard 0 the directory's beside it.
  StateMachine& MachineOf(ShardId shard, StateMachine& ledger);

  void Handle(ReplicaId from, const AppMessage& message);
  Registrar& registrar() { return registrar_; }
  const Registrar& registrar() const { return registrar_; }
  NodeFleet& fleet() { return fleet_; }
  const NodeFleet& fleet() const { return fleet_; }
  ClusterReport Report();
  Task<LoadReport> ReadLoad() { return survey_.Run(); }
  /// Registrar::Propose, of what can be asked for now.
  /// Errors: kFailedPrecondition  not now; says what to do first
  Task<absl::StatusOr<DirectoryResult>> Propose(DirectoryCommand command, Deadline deadline);

 private:
  /// Counts the load of a shard. The entries of shard 0 go to the directory's machine first: its row is older than any checkpoint of the ledger
  /// that holds the same entry.
  class HostedShard : public StateMachine {
   public:
    HostedShard(NodeCluster& cluster, ShardId shard) : cluster_(cluster), shard_(shard) {}
    void set_ledger(StateMachine& ledger) { ledger_ = &ledger; }
    LogIndex applied() const override;
    void Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) override;
    bool ReadAhead(std::string_view value, absl::AnyInvocable<void()> done) override {
      return ledger_->ReadAhead(value, std::move(done));
    }
    Digest journal() const override { return ledger_->journal(); }
    void Checkpoint(absl::AnyInvocable<void()> done) override { ledger_->Checkpoint(std::move(done)); }
    absl::StatusOr<CheckpointMark> CheckpointIn(EngineSnapshot& rows) const override {
      return ledger_->CheckpointIn(rows);
    }
    std::unique_ptr<RowsCheck> CheckRows() const override { return ledger_->CheckRows(); }
    void Release(absl::AnyInvocable<void()> done) override;
    absl::Status Reload(RowsCheck* seen) override;

   private:
    NodeCluster& cluster_;
    ShardId shard_;
    StateMachine* ledger_ = nullptr;
  };

  absl::Status MayRaise(const RaiseLevel& raise) const;
  /// What an operator said of the disk here becomes known to all, and stays so.
  void TellWord();
  Task<void> ProposeWord(DiskWord word);

  NodeContext& node_;
  ClusterMachine machine_;
  std::map<ShardId, HostedShard> hosted_;
  Registrar registrar_;
  MoverTask mover_;
  LoadSurvey survey_;
  MoveScheduler scheduler_;
  NodeFleet fleet_;
  TaskGroup tasks_;
};

}  // namespace paxledger
