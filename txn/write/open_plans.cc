#include "txn/write/open_plans.h"

#include <vector>

#include "txn/context/ledger_lookup.h"

namespace paxledger {

Task<absl::StatusOr<std::optional<LedgerKey>>> FindOpenPlan(NodeContext& node, LedgerKey account,
                                                            Deadline deadline) {
  const TransferIndex::Range range{account.ledger, LookupKind::kOpenPlans, account.id, {}, 1};
  const absl::StatusOr<std::vector<LineKey>> plans = co_await LookUpInLedger(node, range, deadline);
  if (!plans.ok()) co_return plans.status();
  if (plans->empty()) co_return std::nullopt;
  const LineKey& plan = plans->front();
  co_return LedgerKey{plan.ledger.empty() ? account.ledger : plan.ledger, plan.transaction};
}

}  // namespace paxledger
