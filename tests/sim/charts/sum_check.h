#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace paxledger::sim {

inline constexpr char kWalletPattern[] = "user:*:cash";

/// Times and days are as the API writes them, so they sort as text.
struct BookedLeg {
  std::string debit_account;
  std::string credit_account;
  int64_t amount = 0;
  bool is_held = false;
  std::string day;  // empty: today
  std::string committed_at;
};

/// What the clients know when every request has its outcome.
struct KnownBooks {
  std::vector<BookedLeg> legs;
  std::map<std::string, std::string> wallets;  // when each was opened
};

/// Adds the legs of the response to a booked transaction.
void AddBookedLegs(const std::string& response, KnownBooks* books);

/// Checks the response to a read of sums or of a balance sheet: it balances, it has exactly what was committed by its moment, and that
/// moment is not before `acknowledged`.
void CheckSumRead(const KnownBooks& books, const std::string& response, const std::string& acknowledged);

}  // namespace paxledger::sim
