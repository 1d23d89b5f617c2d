#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "base/bytes.h"
#include "txn/shard/command.h"

namespace paxledger {

/// The short-lived fences on the accounts of one shard. A read fence blocks writes so that a strong read can finish (transactions.md rule
/// 10c); a plan fence blocks new scheduled transfers while the account is being closed (corrections.md rule 17). Both expire by log time,
/// so a node that dies leaves none behind.
/// Owns:    its part of the checkpoint's head row. It is in no digest.
/// Threads: the node's strand.
/// Format:  docs/internals/formats.md#shard-state
class FenceTable {
 public:
  static constexpr int64_t kReadFenceUs = 1'000'000;  // at most
  /// After a read fence, writes get this many times as long as it lasted.
  static constexpr int64_t kPauseFactor = 3;

  struct Fences {
    LogTime writes_since;  // of the last read fence; 0: there was none
    LogTime writes_until;
    LogTime plans_until;

    bool BlockWrites(LogTime at) const { return at < writes_until; }
    bool BlockPlans(LogTime at) const { return at < plans_until; }
    /// No read fence is accepted before this time.
    LogTime NextReadFence() const {
      return LogTime{writes_until.value + kPauseFactor * (writes_until.value - writes_since.value)};
    }
  };

  /// `account`: its ledger key. All 0 if it has none.
  Fences On(std::string_view account) const {
    const auto found = fences_.find(account);
    return found == fences_.end() ? Fences{} : found->second;
  }
  /// Calls `visit(account, since)` for each read fence that blocks writes at `at`.
  void ForEachReadFence(LogTime at, const auto& visit) const {
    for (const auto& [account, fences] : fences_) {
      if (fences.BlockWrites(at)) visit(account, fences.writes_since);
    }
  }
  /// Applies a FenceCommand with the time `named`, in an entry of the time `now`.
  void Apply(std::string_view account, FenceAction action, LogTime named, LogTime now);
  void LiftPlanFence(std::string_view account);
  /// Drops what has no effect from `now` on.
  void Forget(LogTime now);

  bool empty() const { return fences_.empty(); }
  void Write(ByteWriter& out) const;
  void Read(ByteReader& in);

 private:
  std::map<std::string, Fences, std::less<>> fences_;
};

}  // namespace paxledger
