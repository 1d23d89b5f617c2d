#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// The rules of ledgers: reads them where their versions are given out, changes them there, and brings them to all other shards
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
  /// Until every shard has this version or a later one; gives what each has.
  Task<absl::StatusOr<std::vector<KeptRules>>> Spread(std::string ledger, LedgerRules rules,
                                                      Deadline deadline);
  /// For a read that met a shard with other rules, as a change leaves them whose sender died. Never OK: it says why the read failed.
  Task<absl::Status> Mend(std::string ledger, LedgerRules rules, Deadline deadline);

  /// Of a shard that is hosted here.
  Task<absl::StatusOr<KeptRules>> AnswerHere(RulesQuestion question, Deadline deadline);
  Task<absl::StatusOr<ChartVersion>> ChartHere(ChartQuestion question, Deadline deadline);

 private:
  NodeContext& node_;
};

}  // namespace paxledger
