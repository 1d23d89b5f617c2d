#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/level.h"
#include "base/status/cause.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/outcome.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/refusal.h"
#include "ledger/settlement.h"
#include "ledger/share_rules.h"
#include "ledger/transfer.h"
#include "txn/shard/state/shard_values.h"

/// Requests that change accounts or book transactions, and their results.
namespace paxledger {

struct OpenAccountRequest {
  LedgerKey key;
  AccountSpec spec;
};

/// New settings for an account, made of those that it had at `version`: whoever changed it meanwhile wins.
struct ChangeAccountRequest {
  LedgerKey key;
  uint64_t version = 0;
  AccountSettings settings;
  std::optional<SpendingOrigin> base{};  // the node adds it
  NewLimit new_limit = NewLimit::kMustHold;
};

struct ChangeAccountResult {
  /// kDone, kNotFound, kOtherVersion (nothing happened: read it again), or kRefused.
  ChangeStatus status = ChangeStatus::kNotFound;
  Outcome refusal = Outcome::kCommitted;
  Account account;                       // as it is here now; not where it was not found
  std::optional<LedgerKey> open_plan{};  // kRefused: it cannot be closed because of this scheduled transfer
};

struct OpenAccountResult {
  /// kUnavailable, kResourceExhausted: nothing happened. kDeadlineExceeded: unknown; ask again with the same fields.
  absl::Status failure;
  OpenStatus status = OpenStatus::kOpened;
  Account account;                   // as it is here now
  std::string unmet_requirements{};  // kRequirementNotMet: which ones, for people
};

/// Turns the request for a settlement into what `result` says was booked. Leaves other transactions alone.
inline void ShowSettled(const TransactionResult& result, Transaction* transaction) {
  if (!result.settlement.any() || !IsSettlement(*transaction)) return;
  SetSettled(result.settlement, result.moved, transaction);
}

/// An approved request without an id is booked under this prefix and the approval's id.
inline constexpr std::string_view kApprovedIdPrefix = "approval-";

/// About what a transaction takes in memory, or as JSON.
inline size_t RoughBytes(const Transaction& transaction) {
  size_t bytes = 256;
  for (const Transfer& transfer : transaction.transfers) bytes += 512 + transfer.metadata.size();
  return bytes;
}

/// The follow-up and its outcome. Where it is refused the transaction is as it was asked for.
struct FollowUpResult {
  Transaction transaction;
  TransactionResult result;
  std::optional<FollowUp>
      original{};  // of one part: how what it follows up stands now, where that could be read
  std::vector<Original> originals{};  // as in TransferRead, where they could be read
};

/// Captures and voids of holds or of held transactions, each with an id.
struct HoldBatchRequest {
  std::string ledger;
  std::vector<FollowUpRequest> items;
  bool own_ledger_only = false;  // an item whose hold has an account in another ledger gets kPermissionDenied
};

struct HoldBatchResult {
  std::vector<absl::StatusOr<FollowUpResult>> items;  // errors as of PaymentService::ExecuteFollowUp
};

}  // namespace paxledger
