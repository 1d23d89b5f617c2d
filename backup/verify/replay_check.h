#pragma once

#include <cstdint>
#include <map>

#include "backup/replay/replayer.h"
#include "backup/verify/result.h"
#include "base/merkle.h"
#include "base/strong_id.h"

namespace paxledger::backup {

/// Compares a replay with the signed tree heads in the backup. Each difference, also that of a state digest, becomes a finding.
/// Borrows: the result and the workspace.
class ReplayCheck {
 public:
  /// `entries`: how many there will be.
  ReplayCheck(VerifyResult& result, const Workspace& workspace, uint64_t entries)
      : result_(result), workspace_(workspace), progress_{"restore", 0, entries} {}

  /// One check can follow several replayers, one after the other.
  ReplayHooks HooksFor(Replayer& replayer);

 private:
  absl::Status ReadHeads(const Slice& slice);
  void AfterEntry(const CopiedEntry& entry);
  void CompareHeads(ShardId shard);
  void AddDifference(ShardId shard, const char* what, const char* who);

  Replayer* replayer_ = nullptr;
  VerifyResult& result_;
  const Workspace& workspace_;
  RunProgress progress_;
  std::map<ShardId, std::map<LogIndex, merkle::Tree>> heads_;  // that were not reached yet
};

}  // namespace paxledger::backup
