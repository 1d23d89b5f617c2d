#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/http/wire/message.h"
#include "txn/context/read_requests.h"
#include "txn/context/write_requests.h"

namespace paxledger::sim {

/// The requests of the simulated clients as HTTP, and what its answers say in the words of `LedgerService`. Nothing is taken
/// from the cluster but the answer itself.
/// Errors: kInvalidArgument  the answer is none that openapi.yaml allows for a well-formed request
/// A transaction of one or of several, or the follow-up of a transfer.
HttpRequest PostRequest(const Transaction& transaction);
absl::StatusOr<TransactionResult> ReadPosted(const HttpResponse& response);
/// `reason` of a follow-up that was told that there is nothing to follow up.
inline constexpr char kNoSuchTransfer[] = "no such transfer";

/// Asks for all settings but metadata.
HttpRequest ChangeSettingsRequest(const LedgerKey& key, const AccountSettings& settings);
struct ChangeAnswer {
  uint64_t in_force = 0;  // the version that has these settings; 0: not known to be
  bool refused = false;
};
absl::StatusOr<ChangeAnswer> ReadChanged(const HttpResponse& response);

HttpRequest OpenAccountsRequest(const std::vector<OpenAccountRequest>& accounts);
absl::StatusOr<std::vector<OpenAccountResult>> ReadOpened(const HttpResponse& response, size_t count);

HttpRequest GetAccountRequest(const LedgerKey& key);
/// The inner status is that of the read.
absl::StatusOr<absl::StatusOr<AccountRead>> ReadAccountAnswer(const HttpResponse& response);

/// Of a transaction of one transfer.
HttpRequest GetTransferRequest(const LedgerKey& key, const std::string& recovery_token);
absl::StatusOr<absl::StatusOr<TransferRead>> ReadTransferAnswer(const HttpResponse& response,
                                                                const LedgerKey& key);

}  // namespace paxledger::sim
