#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "backup/resend/recorded_amounts.h"
#include "backup/resend/resend_tally.h"

namespace paxledger::backup {

/// Sends recorded transactions so that each moves its recorded amounts, and no scheduled transfer is paid twice.
/// Borrows all that it is given.
class TransactionSender {
 public:
  /// `all`: the transactions that will be sent.
  TransactionSender(Client& client, const std::string& ledger, const std::vector<RecordedTransaction>& all,
                    ResendTally& tally);

  /// Call this before anything else is sent: the cluster may pay a scheduled transfer at any moment.
  [[nodiscard]] absl::Status VoidScheduledTransfers();
  /// A transaction that would be declined is added to the tally, and not sent.
  /// Errors: those of `AnswerStatus`
  [[nodiscard]] absl::Status Send(const RecordedTransaction& recorded);
  /// After `Send`: it pays a scheduled transfer that is still open, so the cluster has yet to book it.
  bool IsLeftToCluster(const RecordedTransaction& recorded) const {
    return left_to_cluster_.contains(recorded.transaction.transfers.front().extras->plan);
  }

 private:
  absl::StatusOr<boost::json::object> ReadTransfer(const std::string& id);
  /// Empty if the cluster does not have the transfer.
  absl::StatusOr<std::string> StatusOf(const std::string& id);
  bool IsBooked(const Transfer& transfer);
  bool IsThereSealed(const Transfer& transfer);
  ClientAnswer DryRun(const std::vector<std::string>& original, Transaction* transaction);
  absl::Status SendScheduled(const RecordedTransaction& recorded);
  absl::Status SendScheduledPayment(RecordedTransaction payment);
  absl::Status Book(const RecordedTransaction& recorded);
  absl::Status Count(const Transaction& transaction, const ClientAnswer& answer);

  Client& client_;
  const std::string& ledger_;
  ResendTally& tally_;
  // By the id of the scheduled transfer.
  std::map<std::string, const RecordedTransaction*> unsent_voids_;
  std::set<std::string> paid_;
  std::set<std::string> left_to_cluster_;
};

}  // namespace paxledger::backup
