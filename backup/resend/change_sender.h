#pragma once

#include <string>

#include "backup/replay/recorded_changes.h"
#include "backup/resend/resend.h"

namespace paxledger::backup {

// A request that the cluster declines is added to the tally. Errors: those of `AnswerStatus`.

/// An account that exists stays as it is.
[[nodiscard]] absl::Status OpenAccount(Client& client, const LedgerKey& key, AccountSpec spec,
                                       ResendTally* tally);

/// Sends only the fields that the change altered, and nothing if the cluster is already past it. `last` is the last change of the same thing
/// that will be sent.
[[nodiscard]] absl::Status SendChange(Client& client, const std::string& ledger, const RecordedChange& change,
                                      const RecordedChange& last, ResendTally* tally);

}  // namespace paxledger::backup
