#pragma once

#include <map>
#include <memory>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// Opens accounts: a command of the account's shard, idempotent by id and fields (transactions.md, Words).
/// Threads: the node's strand.
class AccountOpener {
 public:
  explicit AccountOpener(NodeContext& node);

  /// See AccountService::OpenAccounts.
  void Open(std::vector<OpenAccountRequest> requests, Deadline deadline,
            absl::AnyInvocable<void(std::vector<OpenAccountResult>)> done);
  size_t in_flight() const { return in_flight_; }

 private:
  struct Batch;
  struct Split;
  struct Parts;
  void OpenPartSoon(std::shared_ptr<Parts> parts);
  void OpenPart(const std::shared_ptr<Parts>& parts);
  void OpenHere(std::vector<OpenAccountRequest> requests, Deadline deadline,
                absl::AnyInvocable<void(std::vector<OpenAccountResult>)> done);
  Task<void> OpenElsewhere(std::shared_ptr<Split> split, std::vector<size_t> items, Deadline deadline);
  /// Marks `items` as failed, until a host says more.
  std::map<ReplicaId, std::vector<size_t>> ByHost(Split& split, const std::vector<size_t>& items,
                                                  uint32_t round);
  Task<absl::Status> OpenAt(ReplicaId host, std::shared_ptr<Split> split, std::vector<size_t> items,
                            Deadline deadline);
  Task<void> Drive(std::unique_ptr<Batch> owned);
  std::vector<ShardId> AnswerKnown(Batch& batch);
  void FailUnanswered(Batch& batch, const absl::Status& failure);
  void Answer(Batch& batch);
  bool AnswerHere(const OpenAccountRequest& request, OpenAccountResult* result);
  bool SendOpen(Batch& batch, uint32_t round);
  /// This node has lost the majority of every shard that the batch still waits for.
  bool IsCutOff(const Batch& batch) const;
  void GiveUpMoved(Batch& batch, std::vector<size_t>* moved);
  Task<void> OpenMoved(Batch& batch, std::vector<size_t> moved);

  NodeContext& node_;
  size_t in_flight_ = 0;
  Counter& opened_;
};

}  // namespace paxledger
