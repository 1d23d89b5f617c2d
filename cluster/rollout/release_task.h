#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string_view>

#include "base/async/task.h"
#include "cluster/registrar.h"
#include "cluster/rollout/release_judge.h"

namespace paxledger {

/// A node's part in the release that is under way: it counts its payments, and where it is the living node with the lowest number it gathers
/// the counts of all, judges, and proposes the verdict. Two that do so at once do no harm. Without a release nothing runs.
/// Owns:    its timer and tasks. Borrows the rest.
/// Threads: the node's strand.
class ReleaseTask {
 public:
  /// Without a majority for so long nobody can tell a node that a release was taken back, so it drops it by itself.
  static constexpr int64_t kCutOffUs = 30'000'000;

  /// `on_change`: `in_force` changed, though the directory did not.
  ReleaseTask(ReplicaId self, ReplicaPorts ports, Replica& replica, Registrar& registrar,
              std::function<void()> on_change);
  ~ReleaseTask() { tasks_.Abandon(); }

  /// After each change of the directory.
  void Follow();
  /// Takes AskCounts and ToldCounts.
  void Handle(ReplicaId from, const ClusterMessage& message);
  /// nullptr: none.
  const SettingChange* in_force() const { return release_.has_value() && !cut_off_ ? &*release_ : nullptr; }

  /// nullopt: payments of this account are not counted.
  std::optional<uint64_t> LotFor(std::string_view ledger, std::string_view account) const;
  PaymentCounts& counts() { return counts_; }

 private:
  void Look();
  void Gather();
  bool IsJudge() const;
  PaymentCounts TakeCounts();
  Task<void> Propose(ReleaseVerdict verdict);
  AskCounts question() const { return {release_->version, release_->step}; }

  const ReplicaId self_;
  const ReplicaPorts ports_;
  Replica& replica_;
  Registrar& registrar_;
  const std::function<void()> on_change_;
  std::optional<SettingChange> release_;
  PaymentCounts counts_;
  std::optional<ReleaseJudge> judge_;
  std::map<ReplicaId, PaymentCounts> round_;
  bool looking_ = false;
  bool cut_off_ = false;
  int64_t in_touch_us_ = 0;
  int64_t round_ends_us_ = 0;
  TaskGroup tasks_;
};

}  // namespace paxledger
