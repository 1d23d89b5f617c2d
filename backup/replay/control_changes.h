#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backup/replay/recorded_change.h"
#include "ledger/account.h"

/// What a restore does to the rows of the system ledgers, which hold API keys, approvals, webhooks and other controls.
/// Each kind of row is repeated by a resend, or listed, or needs neither. A row of any other kind is listed as `unknown_row`.
namespace paxledger::backup {

/// Takes the writes of system rows, and gives the controls that differ from their last state. It does no I/O.
class ControlHistory {
 public:
  /// See `ForEachChange` for the meaning of the time.
  explicit ControlHistory(std::optional<int64_t> after_us) : after_us_(after_us) {}

  /// Keeps only the controls of one ledger that are still in force, so its memory does not grow with the history.
  static ControlHistory InForce(std::string ledger);

  /// Call it for each write that took effect, in the order of the row's versions. `row` names its system ledger without a shard.
  void Add(LedgerKey row, int64_t at_us, std::string_view value);
  /// Returns the controls of the rows so far, and forgets those rows.
  std::vector<RecordedChange> Take();

 private:
  struct Replaced {
    std::string value;  // empty: the row did not exist
    int64_t at_us = 0;
    uint64_t by_write = 0;
  };
  struct Row {
    std::string value;
    int64_t written_us = 0;
    uint64_t writes = 0;
    uint64_t access_change = 0;  // see AccessChange::number
    std::vector<Replaced> replaced;
  };

  const std::optional<int64_t> after_us_;
  std::string only_ledger_;  // empty: all
  std::map<LedgerKey, Row> rows_;
};

}  // namespace paxledger::backup
