#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "absl/status/statusor.h"
#include "backup/replay/recorded_change.h"
#include "backup/replay/replayed_ledgers.h"
#include "backup/resend/resend_tally.h"

namespace paxledger::backup {

/// For a resend of one ledger: finds the payments of other ledgers on its accounts that the new cluster does not have yet.
/// Borrows the client and the tally.
class MissingPayments {
 public:
  MissingPayments(Client& client, std::string ledger, ResendTally& tally)
      : client_(client), ledger_(std::move(ledger)), tally_(tally) {}

  /// Takes any transfer of the backup.
  void Add(const Booked& booked);
  /// Why the change has to wait; empty: no earlier payment that it could block is missing. Ask in the order of time.
  /// Errors: those of `AnswerStatus`
  [[nodiscard]] absl::StatusOr<std::string> WaitsFor(const RecordedChange& change);

 private:
  struct Payment {
    LedgerKey transfer;
    bool is_scheduled = false;
  };
  struct Queue {
    std::multimap<int64_t, Payment> unchecked;
    std::string missing;
  };

  Client& client_;
  const std::string ledger_;
  ResendTally& tally_;
  std::map<std::string, Queue> queues_;  // by account; "": of the whole ledger
};

}  // namespace paxledger::backup
