#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backup/replay/replayed_ledgers.h"
#include "clients/cpp/client.h"

namespace paxledger::backup {

struct ResendOptions {
  std::string ledger;
  std::map<std::string, size_t> ids;  // see ReadIdList
  ShowProgress show_progress;
};

struct ResendTally {
  uint64_t posted = 0;
  uint64_t there = 0;  // the cluster already had them
  std::vector<std::string> refused;
  std::vector<std::string> notes;
  uint64_t changes = 0;  // of the ledger, its chart, its periods or its accounts
};

/// Sends transactions and changes of a replayed backup to a cluster, in their original order. It is safe to repeat. `tally` is valid after an error too.
/// Errors: kInvalidArgument  an id is not in the backup, and nothing was sent; those of `AnswerStatus`
[[nodiscard]] absl::Status Resend(Client& client, Replayer& replayed, const ResendOptions& options,
                                  ResendTally* tally);

}  // namespace paxledger::backup
