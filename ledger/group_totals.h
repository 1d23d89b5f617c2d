#pragma once

#include <cstdint>

#include "base/bytes.h"
#include "base/wide_amount.h"
#include "ledger/account.h"

namespace paxledger {

/// Sums over accounts of one asset. The arithmetic is modular, so a value can also hold a change.
struct GroupTotals {
  uint64_t accounts = 0;
  WideAmount debits_posted{};
  WideAmount credits_posted{};
  WideAmount debits_pending{};
  WideAmount credits_pending{};
  WideAmount debit_balances{};  // debits less credits, of the accounts where that is positive

  /// Of one account.
  static GroupTotals Of(const Totals& totals) {
    const Amount surplus =
        totals.debits_posted > totals.credits_posted ? totals.debits_posted - totals.credits_posted : 0;
    return {
        1,      totals.debits_posted, totals.credits_posted, totals.debits_pending, totals.credits_pending,
        surplus};
  }
  /// Credits less debits, of the other accounts.
  WideAmount credit_balances() const { return debit_balances + credits_posted - debits_posted; }

  void Add(const GroupTotals& more) {
    accounts += more.accounts;
    debits_posted.Add(more.debits_posted);
    credits_posted.Add(more.credits_posted);
    debits_pending.Add(more.debits_pending);
    credits_pending.Add(more.credits_pending);
    debit_balances.Add(more.debit_balances);
  }
  void Subtract(const GroupTotals& less) {
    accounts -= less.accounts;
    debits_posted = debits_posted - less.debits_posted;
    credits_posted = credits_posted - less.credits_posted;
    debits_pending = debits_pending - less.debits_pending;
    credits_pending = credits_pending - less.credits_pending;
    debit_balances = debit_balances - less.debit_balances;
  }
  friend bool operator==(const GroupTotals&, const GroupTotals&) = default;
};

/// Reads a modular difference as a signed number.
inline bool IsNegative(const WideAmount& difference) { return difference.high >> 63 != 0; }

/// Format:  docs/internals/formats.md#class-sums
void WriteWideAmount(ByteWriter& out, const WideAmount& amount);
WideAmount ReadWideAmount(ByteReader& in);
void WriteGroupTotals(ByteWriter& out, const GroupTotals& totals);
GroupTotals ReadGroupTotals(ByteReader& in);

}  // namespace paxledger
