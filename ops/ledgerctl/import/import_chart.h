#pragma once

#include <boost/json.hpp>
#include <map>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "clients/cpp/client.h"
#include "ledger/chart.h"

namespace paxledger {

/// What a ledger's chart of accounts says about the accounts that an import opens.
class ImportChart {
 public:
  /// It stays without classes if the ledger has no chart, or the key may not read it.
  /// Errors: those of ReadObject
  [[nodiscard]] absl::Status Read(Client& client, const std::string& ledger_path);

  /// The settings with which a first credit would open the account, or else those that its class requires, and the normal side of its type. They are fields of a request, and
  /// may lack the asset and the limit. nullptr: there are none.
  const boost::json::object* SettingsOf(std::string_view id) const;
  /// Whether an account that the import opens gets the normal side debit.
  bool IsDebitNormal(std::string_view id) const;
  bool Forbids(std::string_view id) const { return chart_.strict() && chart_.ClassOf(id) == nullptr; }

 private:
  Chart chart_;
  std::map<std::string, boost::json::object> settings_;  // by pattern
};

}  // namespace paxledger
