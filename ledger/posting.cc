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
  return side == Side::kDebit ? account.doubt.Edit().debit_holds : account.doubt.Edit().credit_holds;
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

/// The amounts of a leg, as they count for spending limits or for the account's totals.
struct Movement {
  Amount amount;
  Amount held;
  Amount released;
};

/// The part of the amount that was pending before.
Amount FromHold(const Movement& leg) { return std::min(leg.amount, leg.released); }
Amount Spent(const Movement& leg) { return leg.amount - FromHold(leg) + leg.held; }
Amount Freed(const Movement& leg) { return leg.released - FromHold(leg); }

/// What `leg` does to the totals of its own account.
Movement OnTotals(const Leg& leg) {
  return {leg.amount, leg.netted ? 0 : leg.held, leg.netted ? leg.covered : leg.released};
}

bool HasDetails(const Leg& leg, const Movement& moved) {
  return moved.held != 0 || moved.released != 0 || leg.funded != 0;
}

/// What was voted on in an earlier window is nothing to this one (corrections.md rule 11).
void InItsWindows(Account& account, const Leg& leg, void (*change)(SpendingWindow&, const Movement&)) {
  if (leg.counts_at == LogTime{} || !account.windows.any()) return;
  SpendingWindows& windows = account.windows.Edit();
  for (SpendingWindow* window : {&windows.day, &windows.month}) {
    if (leg.counts_at >= window->since || (window->has_all_holds && (leg.held != 0 || leg.released != 0)))
      change(*window, {leg.amount, leg.held, leg.released});
  }
}

}  // namespace

Amount AddedInDoubt(const Leg& leg) { return Spent(OnTotals(leg)); }

void Reserve(Account& account, const Leg& leg) {
  InItsWindows(account, leg, [](SpendingWindow& window, const Movement& counted) {
    window.in_doubt += Spent(counted);
    window.freed += Freed(counted);
  });
  const Movement moved = OnTotals(leg);
  Amount& sum = InDoubt(account, leg.side);
  sum += Spent(moved);
  Check(sum >= Spent(moved), "reservations were judged not to overflow");
  if (!HasDetails(leg, moved)) return;
  HoldsInDoubt& holds = HoldsOf(account, leg.side);
  holds.posted += FromHold(moved);
  holds.freed += Freed(moved);
  holds.held += moved.held;
  account.doubt.Edit().funded += leg.funded;
}

void Release(Account& account, const Leg& leg) {
  InItsWindows(account, leg, [](SpendingWindow& window, const Movement& counted) {
    Take(window.in_doubt, Spent(counted));
    Take(window.freed, Freed(counted));
  });
  const Movement moved = OnTotals(leg);
  Take(InDoubt(account, leg.side), Spent(moved));
  if (!HasDetails(leg, moved)) return;
  HoldsInDoubt& holds = HoldsOf(account, leg.side);
  Take(holds.posted, FromHold(moved));
  Take(holds.freed, Freed(moved));
  Take(holds.held, moved.held);
  Take(account.doubt.Edit().funded, leg.funded);
  if (!account.doubt.any()) account.doubt = {};
}

void Post(Account& account, const Leg& leg) {
  if (Bug("limit.old_window_gives_room") && leg.released > leg.amount &&
      leg.counts_at != LogTime{INT64_MAX}) {
    Leg recounted = leg;
    recounted.counts_at = LogTime{INT64_MAX};
    return Post(account, recounted);
  }
  InItsWindows(account, leg, [](SpendingWindow& window, const Movement& counted) {
    window.spent = window.spent - std::min(window.spent, Freed(counted)) + Spent(counted);
  });
  const Movement moved = OnTotals(leg);
  Amount& pending = Pending(account, leg.side);
  Check(pending >= moved.released, "what is released was held");
  pending = pending - moved.released + moved.held;
  Check(pending >= moved.held, "holds were judged not to overflow");
  Amount& sum = Posted(account, leg.side);
  sum += moved.amount;
  Check(sum >= moved.amount, "postings were judged not to overflow");
}

void PostToClearing(Account& account, const Leg& leg) {
  Posted(account, leg.side) += leg.amount;
  Pending(account, leg.side) += leg.held - leg.released;
}

}  // namespace paxledger
