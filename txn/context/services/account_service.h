#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "txn/context/requests.h"

namespace paxledger {

/// Opens, changes and reads accounts. System tables and stored documents are accounts too, and need only this.
/// Threads: see LedgerService.
class AccountService {
 public:
  virtual ~AccountService() = default;

  virtual void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                            Done<std::vector<OpenAccountResult>> done) = 0;
  /// Answers when the settings are in force (rule 14). A refusal is success of this call.
  /// Errors: kUnavailable, kResourceExhausted  nothing happened
  ///         kDeadlineExceeded                 UNKNOWN: read the account
  virtual void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                             DoneOr<ChangeAccountResult> done) = 0;
  /// A dry run of `ChangeAccount`. The result has no account.
  virtual void TryOutChange(ChangeAccountRequest request, Deadline deadline,
                            DoneOr<ChangeAccountResult> done) = 0;
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                           DoneOr<AccountRead> done) = 0;
  /// Accounts whose id starts with `prefix` and is above `after`. Each shard is read after a barrier.
  virtual void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit,
                            ReadMode mode, Deadline deadline, DoneOr<AccountPage> done) = 0;
};

}  // namespace paxledger
