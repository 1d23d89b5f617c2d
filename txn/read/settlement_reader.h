#pragma once

#include <span>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/context/settlement_questions.h"
#include "txn/read/reader.h"

/// Reads of settlements on a shard that is hosted here. They run on the event loop.
namespace paxledger {

/// Waits until the accounts can gain no line up to their cut-offs, and reads their totals there (settlements.md rule 4).
/// Errors: kInvalidArgument  a cut-off is in the future
///         kUnavailable, kDeadlineExceeded, kDataLoss
Task<absl::StatusOr<SettlementsAnswer>> ReadSettlementBases(NodeContext* node, Reader* reader,
                                                            SettlementsQuestion question, Deadline deadline);

/// Sets StatementLine::settlement of the lines that a settlement covers. They are lines of `account`, and have their `of_settlement`.
void NameCoveringSettlements(ShardMachine& machine, const LedgerKey& account, std::span<StatementLine> lines);

}  // namespace paxledger
