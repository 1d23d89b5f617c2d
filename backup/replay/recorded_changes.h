#pragma once

#include <string>
#include <vector>

#include "backup/replay/replayer.h"
#include "ledger/account.h"

namespace paxledger::backup {

/// A request that changed a ledger without moving money.
struct RecordedChange {
  enum class Kind : uint8_t { kLedger, kSettings, kChart, kOpening, kAccount, kPeriod, kAnnotations };
  Kind kind;
  int64_t at_us = 0;
  std::string subject{};  // the id of the account or transaction, or the last day of the period
  uint64_t version = 0;   // that the account, the chart, the settings or the annotations have after it
  std::string before{};   // of kSettings, kAccount and kAnnotations: the fields as JSON
  std::string after{};    // the same, or the body of the request; empty for kOpening
  AccountSpec spec{};     // of kOpening
  bool has_personal_data = false;

  std::string_view kind_name() const;
  /// Stands in the column of transaction ids. No transaction has such an id.
  std::string id() const;
};

/// In the order of time. Accounts that the chart opened on their first credit have no opening.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::StatusOr<std::vector<RecordedChange>> ChangesOf(Replayer& replayed,
                                                                    const std::string& ledger);

}  // namespace paxledger::backup
