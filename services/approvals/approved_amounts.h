#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json/json_document.h"
#include "base/json/json_fields.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// The amounts that a checker is shown, and that an approved request may not exceed.
/// Format:  docs/internals/formats.md#approvals
class ApprovedAmounts {
 public:
  using LedgerFilter = std::function<bool(std::string_view ledger)>;

  ApprovedAmounts() = default;
  /// What a request moves in `ledgers`.
  ApprovedAmounts(const MovedAmounts& moves, const std::vector<std::string>& ledgers);

  /// Whether a request may run that now moves so much, and needs the approval of `ledgers`.
  bool Allow(const MovedAmounts& moves, const std::vector<std::string>& ledgers) const;

  void Encode(JsonFields& row) const;
  static ApprovedAmounts Decode(JsonValue row);
  /// Adds the API's members, if the request moves money.
  void AddTo(JsonFields& to, const LedgerFilter& may_see) const;

 private:
  MovedAmounts listed_;
  std::string
      others_digest_;  // of the amounts that do not fit an approval's row, which may not change at all
};

}  // namespace paxledger
