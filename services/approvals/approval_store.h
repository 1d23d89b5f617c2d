#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/approvals/approval.h"
#include "services/approvals/four_eyes.h"
#include "services/system_tables/system_table.h"

namespace paxledger {

struct KeptFourEyes {
  FourEyes rules;
  uint64_t version = 0;  // 0: none were ever set
};

/// A refund, among those that add up with it.
struct SmallRefund {
  std::string payment;
  std::string name;  // see SmallRefunds::Add
  Amount amount = 0;
  Amount from = 0;
  bool is_trial = false;  // it is not stored
};

struct ApprovalPage {
  std::vector<Approval> approvals;  // newest first
  bool has_more = false;
};

/// The newest approval of the requests that have one digest.
struct LatestApproval {
  std::optional<Approval> approval;
  uint64_t version = 0;  // of the row that names it
};

/// Written before an approval is approved and removed when it has ended, so that a few rows say what there is to finish.
struct DueApproval {
  LedgerKey key;
  uint64_t version = 0;  // that it had while it was pending
  int64_t since_us = 0;
};

/// Stores approval rules, approvals and their requests. Reads are strong unless they say otherwise.
/// Errors:  those of `SystemTable`; kDataLoss if a row cannot be decoded.
/// Format:  docs/internals/formats.md#approvals
/// Threads: that of the rows.
class ApprovalStore {
 public:
  ApprovalStore(NodeClient& node, SystemRows& rows);

  Task<absl::StatusOr<KeptFourEyes>> ReadRules(std::string ledger, Deadline deadline);
  /// False: they have another version.
  Task<absl::StatusOr<bool>> WriteRules(const KeptFourEyes& kept, Deadline deadline);
  /// False: no ledger ever had rules.
  Task<absl::StatusOr<bool>> HasRules(Deadline deadline);
  /// Of all ledgers where something needs approval.
  Task<absl::StatusOr<std::vector<FourEyes>>> ListRules(Deadline deadline);
  /// False: the refund needs approval. Of concurrent refunds, each sees the others.
  Task<absl::StatusOr<bool>> CountRefund(SmallRefund refund, Deadline deadline);

  /// Errors: kNotFound
  Task<absl::StatusOr<Approval>> Read(LedgerKey key, Deadline deadline);
  /// Writes it if it still has its version, which then grows. False: another writer was first.
  Task<absl::StatusOr<bool>> Write(Approval* approval, Deadline deadline);
  Task<absl::StatusOr<ApprovalPage>> List(LedgerKey after, size_t limit, Deadline deadline);
  /// How many other approvals of the person who asks for `next` are pending in its ledger.
  Task<absl::StatusOr<size_t>> CountPending(const Approval& next, Deadline deadline);
  Task<absl::StatusOr<LatestApproval>> FindLatest(std::string digest, Deadline deadline);
  /// Stores the request, and makes `approval` the one that follows `latest`. False: another writer was first.
  Task<absl::StatusOr<bool>> Begin(Approval approval, const WaitingRequest& request,
                                   const LatestApproval& latest, Deadline deadline);
  Task<absl::StatusOr<WaitingRequest>> LoadRequest(const Approval& approval, Deadline deadline);
  /// Ends an approved request, unless another node has. `approval` becomes what is stored.
  Task<absl::Status> RecordEnding(Approval* approval, Approval::Ending ending, Deadline deadline);

  /// False: too many of its ledger are due. Before format level 13, all ledgers share that limit.
  Task<absl::StatusOr<bool>> AddDue(DueApproval due, Deadline deadline);
  /// Removes those that name an earlier version than the approval has. It must not be kApproved.
  Task<absl::Status> RemoveDue(const Approval& approval, Deadline deadline);
  /// A local read.
  Task<absl::StatusOr<std::vector<DueApproval>>> PeekDue(Deadline deadline);

 private:
  /// The event that writing this state of the approval causes, if any.
  Task<absl::StatusOr<std::optional<RowEvent>>> EventOf(const Approval& approval, Deadline deadline);

  NodeClient& node_;
  SystemRows& rows_;
  SystemTable<FourEyes> rules_;
  SystemTable<SmallRefunds> refunds_;
  SystemTable<Approval> approvals_;
  SystemTable<std::vector<DueApproval>> due_;
};

}  // namespace paxledger
