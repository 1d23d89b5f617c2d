#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "audit/reconcile/statement_gaps.h"
#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// The statements of one bank account, and what they show together. It points into the worksheet's claims.
struct BalanceChain {
  uint64_t id = 0;
  bool is_accepted = false;  // it is the first, the settings list it, or a person has explained it
  bool is_listed = false;
  std::vector<RegisteredStatement> statements{};
  std::vector<files::Claims> claims{};
  std::vector<const FileRecord*> records{};  // of each of the claims
  BankDays days{};
  std::optional<BankBalances> balances{};
  std::vector<files::Failure> failures{};
};

/// One chain for each bank account. An accepted account that continues the first is another name for it, and joins its chain.
/// `days`: by chain.
std::vector<BalanceChain> FollowChains(const Worksheet& sheet, const std::map<uint64_t, BankDays>& days);

/// The id of the line that stands for the failed check of a bank account.
std::string AccountLineId(uint64_t chain);

}  // namespace paxledger::audit
