#pragma once

#include <string>

#include "backup/replay/replayed_ledgers.h"
#include "backup/resend/id_list.h"
#include "backup/resend/resend_tally.h"
#include "clients/cpp/client.h"

namespace paxledger::backup {

struct ResendOptions {
  std::string cluster_id;  // of the backup
  std::string ledger;      // that all ids belong to; empty: the list is of all ledgers
  IdList ids;
  ShowProgress show_progress;
};

/// Sends transactions and changes of a replayed backup to a cluster, in one order of time (ADR 0080). It is safe to repeat, and overwrites no
/// newer change. `tally` is valid after an error too.
/// Errors: kInvalidArgument  an id is not in the backup, and nothing was sent; those of `AnswerStatus`
[[nodiscard]] absl::Status Resend(Client& client, Replayer& replayed, const ResendOptions& options,
                                  ResendTally* tally);

}  // namespace paxledger::backup
