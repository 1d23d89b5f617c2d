#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "services/runtime/node_client.h"
#include "txn/shard/annotation_record.h"

namespace paxledger {

/// Reads and replaces the annotations of transactions. Ledgers are given by the names that clients use. Every read is strong.
/// Errors:  those of `NodeClient::Ask`; kUnavailable; kDataLoss  a record is damaged
/// Threads: that of the client.
class AnnotationStore {
 public:
  explicit AnnotationStore(NodeClient& node) : node_(node) {}

  /// A version that follows the result gets a later time than the transaction's commit.
  /// Errors: kNotFound  nothing is booked under the id; the message says why, or is empty if the id is unknown
  Task<absl::StatusOr<AnnotationRecord>> Read(LedgerKey transaction, Deadline deadline);
  /// For transactions that are known to be booked. The results are in the order of `ids`.
  Task<absl::StatusOr<std::vector<AnnotationRecord>>> ReadBooked(std::string ledger,
                                                                 std::vector<std::string> ids,
                                                                 Deadline deadline);

  struct WriteResult {
    bool is_written = false;  // otherwise another writer was first, and this record is never applied
    AnnotationRecord current;
  };
  /// Stores `next`, a result of `NextAnnotationRecord`, unless its version exists.
  /// Errors: kDeadlineExceeded  the outcome is unknown
  Task<absl::StatusOr<WriteResult>> Write(AnnotationRecord next, Deadline deadline);

 private:
  LedgerKey WithStoredName(LedgerKey transaction) const;
  Task<absl::StatusOr<AnnotationRecord>> ReadRecord(LedgerKey stored, LogTime after, Deadline deadline);
  /// False: another writer was first, or has already replaced `next`.
  Task<absl::StatusOr<bool>> Propose(const AnnotationRecord* next, Deadline deadline);

  NodeClient& node_;
};

}  // namespace paxledger
