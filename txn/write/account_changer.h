#pragma once

#include <optional>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Changes the settings of accounts: a command of the account's shard, which sets a gate while something is in doubt there
/// (transactions.md rule 14); what is in doubt is then driven to its end, and the command sent again.
/// Threads: the node's strand.
class AccountChanger {
 public:
  AccountChanger(NodeContext& node, Settler& settler);

  /// See AccountService::ChangeAccount.
  Task<absl::StatusOr<ChangeAccountResult>> Change(ChangeAccountRequest request, Deadline deadline);

 private:
  /// The change closes an account that is open, as far as this replica knows.
  bool Closes(const ChangeAccountRequest& request, ShardId shard);
  /// Makes sure that the account has no open plan, and gets none before `until` (corrections.md rule 17). nullopt: it may be closed; else
  /// the result of the change.
  /// Errors: kUnavailable  nothing was changed
  Task<absl::StatusOr<std::optional<ChangeAccountResult>>> KeepPlansAway(LedgerKey account, LogTime* until,
                                                                         Deadline deadline);
  /// `closing_until`: from `KeepPlansAway`, or 0.
  Task<absl::StatusOr<ChangeAccountResult>> ChangeHere(ChangeAccountRequest request, LogTime closing_until,
                                                       Deadline deadline);

  NodeContext& node_;
  Settler& settler_;
  Counter& changed_;
};

}  // namespace paxledger
