#pragma once

#include "txn/context/services/account_service.h"
#include "txn/context/services/accounting_service.h"
#include "txn/context/services/audit_service.h"
#include "txn/context/services/cluster_service.h"
#include "txn/context/services/history_service.h"
#include "txn/context/services/payment_service.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

/// All services of a node: the only seam between the API threads and its event loop. A caller that needs one of them takes only that one.
/// Threads: any; `done` is called once, on the event loop, so it should only hand over.
class LedgerService : public AccountService,
                      public PaymentService,
                      public HistoryService,
                      public AccountingService,
                      public AuditService,
                      public ClusterService {
 public:
  // What follows from names alone. A ledger that was never asked for here may be taken for one that is spread.
  virtual LedgerPlacement main_placement() const = 0;
  virtual ShardId ShardOf(const LedgerKey& account) const = 0;
  /// A transaction that was read here, as its digest is taken.
  virtual Transaction AsRecorded(Transaction transaction) const = 0;
};

}  // namespace paxledger
