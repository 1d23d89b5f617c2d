#include "txn/shard/tables/current_windows.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "base/mark.h"
#include "ledger/posting.h"
#include "ledger/spending.h"
#include "txn/shard/tables/statement_scan.h"

namespace paxledger {
namespace {

/// The account's posted total on `side`, of the lines that were committed before `at`.
Amount PostedBefore(ShardState& state, const CachedAccount& account, Side side, LogTime at) {
  StatementScan scan(account.key, account.chain, state.applied,
                     {LogTime{}, LogTime{at.value - 1}, LineOrder::kNewestFirst, std::nullopt, 1});
  const absl::StatusOr<StatementScan::Progress> done = scan.Step(state.statements, SIZE_MAX);
  if (!done.ok()) StopOnDamage(done.status());
  if (scan.lines().empty()) return 0;
  return side == Side::kDebit ? scan.lines().front().debits_after : scan.lines().front().credits_after;
}

/// `window` has only its bounds.
SpendingWindow Recounted(ShardState& state, const CachedAccount& account, SpendingWindow window) {
  Mark("limit.window_recounted");
  const Side side = SpendingSide(account.account);
  const Totals totals = TotalsForSpending(state, account);
  const Amount used = side == Side::kDebit ? totals.debits_posted + totals.debits_pending
                                           : totals.credits_posted + totals.credits_pending;
  window.spent = used - PostedBefore(state, account, side, window.since);
  Account reserved;
  reserved.windows = Boxed(SpendingWindows{window, window});
  for (const OpenTry* open : account.reservations) {
    for (const ReservedLeg& leg : open->legs) {
      if (leg.account == &account) Reserve(reserved, leg.leg);
    }
  }
  return reserved.windows->day;
}

}  // namespace

Totals TotalsForSpending(ShardState& state, const CachedAccount& account) {
  Totals totals = account.account.totals;
  if (state.level < kLevelOfOrderChecks) return totals;
  const bool debits = SpendingSide(account.account) == Side::kDebit;
  WideAmount held;
  for (const std::string& key : state.follow_ups.HoldsOn(account.key, "", SIZE_MAX)) {
    const FollowUp& hold = *state.follow_ups.Find(key);
    if ((debits ? hold.debit_account : hold.credit_account) == account.key) held.Add(hold.remaining);
  }
  const WideAmount room = ~Amount{0} - (debits ? totals.debits_posted : totals.credits_posted);
  (debits ? totals.debits_pending : totals.credits_pending) = std::min(held, room).low;
  return totals;
}

SpendingWindows CurrentWindows(ShardState& state, const CachedAccount& account, LogTime at) {
  const Calendar& calendar = state.rules.Of(LedgerOfKey(account.key)).rules.calendar;
  const SpendingWindows& kept = *account.account.windows;
  if (!state.strict()) return WindowsAt(kept, calendar, at);
  SpendingWindows windows = WindowsAt({}, calendar, at);
  for (SpendingWindow SpendingWindows::* which : {&SpendingWindows::day, &SpendingWindows::month}) {
    const SpendingWindow& last = kept.*which;
    SpendingWindow& window = windows.*which;
    if (last.until <= window.since) continue;  // nothing was spent in the current one
    window = last.since == window.since
                 ? SpendingWindow{last.since, window.until, last.spent, last.in_doubt, last.freed}
                 : Recounted(state, account, window);
  }
  return windows;
}

}  // namespace paxledger
