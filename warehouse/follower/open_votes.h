#pragma once

#include <cstdint>

#include "absl/container/flat_hash_map.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "txn/shard/command_view.h"
#include "warehouse/follower/source.h"

namespace paxledger::warehouse {

/// The cross-shard transactions for which one shard's journal has a Prepare but no Finish yet. Each may still add statement lines with a commit
/// time in the past, so a window must end before it.
class OpenVotes {
 public:
  /// Where a shard's journal can be read again from.
  struct Place {
    LogIndex entry;
    LogTime at;
  };

  void Prepared(const CommandView& prepare, Place place);
  void Finished(const CommandView& finish);

  bool empty() const { return votes_.empty(); }
  /// `clock`, or less: no open transaction can have a commit time up to this one.
  LogTime ClosedUntil(LogTime clock) const;
  /// The first entry with an open vote, if that is before `otherwise`.
  LogIndex FirstEntry(LogIndex otherwise) const;

  /// A repeated Prepare gets no Finish, and the journal does not show that it was a repetition. So this asks the cluster about each vote that
  /// was cast by `cast_until` and keeps a window from ending at `moment`.
  [[nodiscard]] absl::Status Settle(Source& source, LogTime cast_until, LogTime moment);
  /// Forgets what is known to be committed by `moment`. Call it when the whole journal up to then was read without finding its Finish.
  void ForgetCommitted(LogTime moment);

 private:
  struct Vote {
    LedgerKey key;
    uint32_t attempt = 0;
    Place first;
    LogTime not_before;  // its commit time
    bool is_committed = false;
  };
  absl::flat_hash_map<Digest, Vote> votes_;
};

}  // namespace paxledger::warehouse
