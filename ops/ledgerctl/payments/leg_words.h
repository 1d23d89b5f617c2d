#pragma once

#include <boost/json/object.hpp>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/json/transfer_json.h"
#include "ops/ledgerctl/cli/words/change_words.h"

/// The legs of `ledgerctl transaction create` and `hold`: DEBIT,CREDIT,AMOUNT[,FIELD=VALUE...].
namespace paxledger {

/// ACCOUNT[=MAX][=overdraft|unlimited]
struct SourceWord {
  std::string account;
  std::string max{};    // a decimal; empty: none
  std::string reach{};  // "overdraft", "unlimited" or empty
};

/// Example: "via,fees,share,name=fee,of=fare,less=tax+booking,rate=25/100"
struct LegWord {
  MoveWord move;                                // its amount is a decimal, "share" or "rest"
  std::vector<SourceWord> sources{};            // empty: DEBIT is one account
  std::map<std::string, std::string> fields{};  // as they were written

  bool IsShare() const { return move.amount == "share" || move.amount == "rest"; }
  const std::string& FirstDebit() const {
    return sources.empty() ? move.debit_account : sources.front().account;
  }
  /// Whether it says more than TransferFields can hold.
  bool HasRules() const;
};

/// It checks the form. The server checks the names and the rate.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<LegWord> ParseLeg(const std::string& word);

/// Borrows: the accounts of `leg`.
/// Errors: kInvalidArgument  a maximum is not an amount of `asset`
[[nodiscard]] absl::StatusOr<std::vector<SourceFields>> SourcesOf(const LegWord& leg, std::string_view asset);

/// Adds the name, the code, the share and the reach of each source to `json`, which AppendTransferJson wrote for this leg.
/// Errors: kInvalidArgument  an amount is not one of the leg's asset
[[nodiscard]] absl::Status AddLegRules(const LegWord& leg, boost::json::object* json);

}  // namespace paxledger
