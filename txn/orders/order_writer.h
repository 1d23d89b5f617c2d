#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/orders/order_reader.h"
#include "txn/orders/replay_finder.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"

namespace paxledger {

enum class Effect : uint8_t { kReal, kDryRun };

/// Runs each capture, void, adjustment, refund and expiry, and each new order that has sources or shares. It reads the state, plans the
/// transfers and sends them. It plans a derived transaction again if the state changes before the votes (orders.md rule 4).
/// Threads: the node's strand.
class OrderWriter {
 public:
  struct Parts {
    Coordinator& coordinator;
    DryRun& dry_run;
    TransactionReader& transactions;
    OrderReader& orders;
  };
  OrderWriter(NodeContext& node, Parts parts)
      : node_(node), parts_(parts), replays_(parts.transactions, parts.orders) {}

  /// See PaymentService::ExecuteFollowUp and TryOutFollowUp.
  Task<absl::StatusOr<FollowUpResult>> Run(FollowUpRequest request, Effect effect, LogTime after,
                                           Deadline deadline);
  /// See PaymentService::PreviewFollowUp.
  Task<absl::StatusOr<FollowUpPreview>> Preview(FollowUpRequest request, Deadline deadline);
  /// See PaymentService::DrawFromSources.
  Task<absl::StatusOr<FollowUpResult>> Draw(SourcedRequest request, LogTime after, Deadline deadline);
  /// Ends a transaction that is held as one, and has timed out.
  Task<absl::StatusOr<FollowUpResult>> Expire(const LedgerKey& order, Deadline deadline);

 private:
  /// A request on a transaction. The coordinator shares it, to plan again.
  struct Job {
    FollowUpRequest request;
    TransferRead order;  // with its standby legs, and without rows
    BodyForm form;
    Effect effect;
    LogTime after;
    ReadScope scope;
    bool is_form_final = false;  // all attempts under one id must have the same digest
  };
  using Sent = absl::StatusOr<FollowUpResult>;

  Task<absl::StatusOr<std::shared_ptr<Job>>> Begin(FollowUpRequest request, Effect effect, LogTime after,
                                                   Deadline deadline);
  Task<Sent> RunInForm(std::shared_ptr<Job> job);
  /// The id may belong to the same request in another form: from before an upgrade, or from before the order's limit was near.
  Task<Sent> RunInRecordedForm(std::shared_ptr<Job> job, Sent first);
  Task<absl::StatusOr<Expansion>> Expand(std::shared_ptr<Job> job, ReadScope scope);
  /// For a request without an id. `body` is null if the request could not be planned.
  Task<Replay> FindLast(const Job* job, const Expansion* body, ReadScope scope);
  /// A full refund of a payment whose earlier refunds were all given back must be a part, which the shards of both accounts count.
  Task<absl::Status> MakePartIfRestored(Expansion* body, ReadScope scope);
  Task<absl::StatusOr<Expansion>> ExpandDraw(SourcedRequest request, std::vector<ShardId> shards,
                                             LogTime after, ReadScope scope);

  /// The result has the transfers that its outcome is about.
  Task<Sent> SendDerived(Expansion first, Expander expand, Effect effect, ReadScope scope);
  Task<FollowUpResult> AsRecorded(FollowUpResult sent, Deadline deadline);
  /// After a conflict, it also tries the dates that the same request got at another time.
  Task<Sent> SendStated(const Job* job, Expansion body);
  Task<absl::StatusOr<TransactionResult>> SendOnce(const Job* job, Expansion body);
  /// Before level 7 no shard can record a decline. The id may have an outcome all the same, and that comes first.
  Task<absl::StatusOr<TransactionResult>> DeclineUnrecorded(Expansion body, Deadline deadline);
  /// The row of the payment, after its partial refund `done`.
  Task<std::optional<FollowUp>> ReadRefunded(const FollowUpResult* done, ReadScope scope);

  NodeContext& node_;
  Parts parts_;
  ReplayFinder replays_;
};

}  // namespace paxledger
