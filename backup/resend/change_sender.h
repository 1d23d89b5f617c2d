#pragma once

#include <map>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/replay/recorded_change.h"
#include "backup/resend/change_series.h"
#include "backup/resend/resend_tally.h"

namespace paxledger::backup {

/// Repeats changes that moved no money, each at most once. After it has made a change that somebody can undo, it cancels an id that it derives
/// from the change. That *receipt* tells a later run not to make the change again.
/// A request that the cluster declines is added to the tally. Errors: those of `AnswerStatus`. Borrows the client and the tally.
class ChangeSender {
 public:
  /// `cluster_id`: of the backup.
  ChangeSender(Client& client, std::string cluster_id, ResendTally& tally)
      : client_(client), cluster_id_(std::move(cluster_id)), tally_(tally) {}

  /// Before anything is sent, give it every recorded change of each series that has a listed change, in the order of time.
  [[nodiscard]] absl::Status AddListed(const RecordedChange& change);
  void AddSkipped(const RecordedChange& change);

  /// An account that exists stays as it is.
  [[nodiscard]] absl::Status OpenAccount(const LedgerKey& key, AccountSpec spec);
  /// `waits_for`: why the change must not be made yet; empty: it may. The reason is reported only if the change is still missing.
  [[nodiscard]] absl::Status Send(const RecordedChange& change, const std::string& waits_for);

 private:
  absl::StatusOr<ChangeSeries::Step> Plan(const RecordedChange& change);
  absl::Status CancelId(const RecordedChange& change);
  std::string ReceiptPath(const RecordedChange& change) const;
  absl::StatusOr<bool> HasReceipt(const RecordedChange& change);
  absl::Status WriteReceipt(const RecordedChange& change);

  Client& client_;
  const std::string cluster_id_;
  ResendTally& tally_;
  std::map<LedgerKey, ChangeSeries> series_;
  std::map<LedgerKey, size_t> positions_;  // in its series, by the id of the change
};

/// The request that makes the change in that ledger, whatever state it is in. The change is neither kOpening nor kByHand.
ClientRequest RequestOf(const RecordedChange& change, std::string_view ledger);

}  // namespace paxledger::backup
