#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "files/claims/bank_account.h"
#include "files/payments/lacking_rows.h"
#include "files/rows/balances.h"

namespace paxledger::files {

/// What an import found by its claims.
struct ImportChecks {
  std::vector<CheckResult> results;
  /// Why nothing is booked without --take-doubtful, with what to do; empty: the rows can be booked.
  std::string objection;
  std::vector<std::string> findings;  // all failures, also those that leave the rows right
  bool is_correction = false;         // of a statement that was imported
};

/// The claims of the recent imports of one series.
/// Format:  docs/internals/formats.md#imported-ids
class ImportedClaims {
 public:
  /// What a later import gives to `Recall`.
  static std::string Encode(const Balances& balances);
  /// Returns how that import compares with the file of `balances`.
  ImportLikeness Recall(std::string_view encoded, const Balances& balances);
  /// Of a statement of which only the days and a hash of the closing balance are known.
  void RecallBalance(Day first_day, Day last_day, uint64_t closing_hash);
  static uint64_t HashOf(const Number& balance);

  ImportChecks Check(const File& file, const Balances& balances) const;

 private:
  struct Import {
    AccountFingerprint account;  // without endings: it names none
    std::vector<Claims> statements;
  };
  struct HashedBalance {
    Day first_day = 0, last_day = 0;
    uint64_t closing = 0;
  };
  /// The file's own, and then the earlier ones of its account.
  std::vector<Claims> Comparable(const Balances& balances, const AccountFingerprint& account) const;

  std::vector<Import> imports_;
  std::vector<HashedBalance> hashed_;
};

}  // namespace paxledger::files
