#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// The rules of ledgers: reads them where their versions are given out, changes them there, and brings them to the shards that need them
/// (corrections.md rule 4).
/// Errors: kUnavailable, kDeadlineExceeded, kResourceExhausted  what was to be changed may be, on some shards
/// Threads: the node's strand.
class RulesKeeper {
 public:
  explicit RulesKeeper(NodeContext& node) : node_(node) {}

  Task<absl::StatusOr<LedgerRules>> Read(std::string ledger, Deadline deadline);
  /// See AccountingService::ChangeRules.
  Task<absl::StatusOr<LedgerRules>> Change(RulesRequest request, Deadline deadline);
  /// Asks for `next` as the version that it names; gives what the ledger has then, which may be somebody else's.
  Task<absl::StatusOr<LedgerRules>> Propose(std::string ledger, LedgerRules next, Deadline deadline);
  enum class Reach : uint8_t { kAllShards, kOwnShards };
  /// Waits until those shards have this version or a later one. Returns what each of them has, indexed by shard.
  Task<absl::StatusOr<std::vector<KeptRules>>> Spread(std::string ledger, LedgerRules rules, Reach reach,
                                                      Deadline deadline);
  /// For a read that met a shard with other rules, as a change leaves them whose sender died. Never OK: it says why the read failed.
  Task<absl::Status> Mend(std::string ledger, LedgerRules rules, Deadline deadline);

  /// Of a shard that is hosted here.
  Task<absl::StatusOr<KeptRules>> AnswerHere(RulesQuestion question, ReadScope scope);
  Task<absl::StatusOr<ChartVersion>> ChartHere(ChartQuestion question, Deadline deadline);

 private:
  NodeContext& node_;
};

}  // namespace paxledger
