#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/amount.h"
#include "ops/ledgerctl/import/import_chart.h"

namespace paxledger {

/// What `ledgerctl import` was asked to do with a file of payments.
struct ImportOptions {
  std::string asset;
  uint32_t scale = 0;
  bool advice = false;  // of the rows, their fees and the funding

  std::string open_limit;  // the limit rule of opened accounts; empty: open none
  /// What each source gets first. "": nothing, "exact": the sum of its rows, else a decimal amount.
  std::string fund;
  std::string fund_id = "fund-{account}";
  std::string funding_account;
  bool is_default_funder = false;  // the user named it neither in a flag nor in a row
  std::string fund_date;           // a business day; empty: none
  /// The user did not choose `fund_date`. It then gives way to a closed period, and to the date of an earlier funding.
  bool picks_fund_date = false;

  // A second file, of accounts to be opened and funded whether or not a payment names them.
  std::string account_id;
  std::string account_fund;  // template of a decimal amount; empty: not funded

  ImportChart chart{};  // its settings come before `open_limit`
};

/// Each account of a file of payments once, and the money each gets first.
struct ImportPlan {
  struct Funding {
    std::string id;
    uint32_t account = 0;
    Amount amount = 0;
    bool is_debt = false;  // the account pays the funding account
  };

  std::vector<std::string> accounts;
  std::vector<Funding> fundings;

  uint32_t AccountNumber(std::string_view id);

 private:
  absl::flat_hash_map<std::string, uint32_t> numbers_;
};

/// `fund-{account}`; where that is too long for an id, the account's digest stands for it, so that it stays the same.
std::string FundingId(const ImportOptions& options, const std::string& account);

}  // namespace paxledger
