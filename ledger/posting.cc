#include "ledger/posting.h"

#include <algorithm>

#include "base/check.h"
#include "base/planted.h"

namespace paxledger {
namespace {

Amount& InDoubt(Account& account, Side side) {
  return side == Side::kDebit ? account.debits_in_doubt : account.credits_in_doubt;
}

HoldsInDoubt& HoldsOf(Account& account, Side side) {
  return side == Side::kDebit ? account.debit_holds_in_doubt : account.credit_holds_in_doubt;
}

Amount& Posted(Account& account, Side side) {
  return side == Side::kDebit ? account.totals.debits_posted : account.totals.credits_posted;
}

Amount& Pending(Account& account, Side side) {
  return side == Side::kDebit ? account.totals.debits_pending : account.totals.credits_pending;
}

void Take(Amount& sum, Amount amount) {
  Check(sum >= amount, "a reservation is released once");
  sum -= amount;
}

/// The part of the amount that was pending before.
Amount FromHold(const Leg& leg) { return std::min(leg.amount, leg.released); }
Amount Spent(const Leg& leg) { return leg.amount - FromHold(leg) + leg.held; }
Amount Freed(const Leg& leg) { return leg.released - FromHold(leg); }

/// What `leg` does to the totals of its own account.
Leg OnTotals(const Leg& leg) { return leg.netted ? Leg{leg.side, leg.amount, 0, leg.covered} : leg; }

/// What was voted on in an earlier window is nothing to this one (corrections.md rule 11).
void InItsWindows(Account& account, const Leg& leg, void (*change)(SpendingWindow&, const Leg&)) {
  if (leg.counts_at == LogTime{} || !account.windows.any()) return;
  SpendingWindows& windows = account.windows.Edit();
  for (SpendingWindow* window : {&windows.day, &windows.month}) {
    if (leg.counts_at >= window->since) change(*window, leg);
  }
}

}  // namespace

Amount AddedInDoubt(const Leg& leg) { return Spent(OnTotals(leg)); }

void Reserve(Account& account, Leg leg) {
  InItsWindows(account, leg, [](SpendingWindow& window, const Leg& counted) {
    window.in_doubt += Spent(counted);
    window.freed += Freed(counted);
  });
  leg = OnTotals(leg);
  HoldsInDoubt& holds = HoldsOf(account, leg.side);
  holds.posted += FromHold(leg);
  holds.freed += Freed(leg);
  holds.held += leg.held;
  Amount& sum = InDoubt(account, leg.side);
  sum += Spent(leg);
  Check(sum >= Spent(leg), "reservations were judged not to overflow");
}

void Release(Account& account, Leg leg) {
  InItsWindows(account, leg, [](SpendingWindow& window, const Leg& counted) {
    Take(window.in_doubt, Spent(counted));
    Take(window.freed, Freed(counted));
  });
  leg = OnTotals(leg);
  HoldsInDoubt& holds = HoldsOf(account, leg.side);
  Take(holds.posted, FromHold(leg));
  Take(holds.freed, Freed(leg));
  Take(holds.held, leg.held);
  Take(InDoubt(account, leg.side), Spent(leg));
}

void Post(Account& account, Leg leg) {
  if (Bug("limit.old_window_gives_room") && Freed(leg) != 0) leg.counts_at = LogTime{INT64_MAX};
  InItsWindows(account, leg, [](SpendingWindow& window, const Leg& counted) {
    window.spent = window.spent - std::min(window.spent, Freed(counted)) + Spent(counted);
  });
  leg = OnTotals(leg);
  Amount& pending = Pending(account, leg.side);
  Check(pending >= leg.released, "what is released was held");
  pending = pending - leg.released + leg.held;
  Check(pending >= leg.held, "holds were judged not to overflow");
  Amount& sum = Posted(account, leg.side);
  sum += leg.amount;
  Check(sum >= leg.amount, "postings were judged not to overflow");
}

void PostToClearing(Account& account, Leg leg) {
  Posted(account, leg.side) += leg.amount;
  Pending(account, leg.side) += leg.held - leg.released;
}

}  // namespace paxledger
