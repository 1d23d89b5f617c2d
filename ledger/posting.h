#pragma once

#include <utility>

#include "ledger/account.h"

namespace paxledger {

/// What a transfer does to one side of one account.
struct Leg {
  Side side = Side::kDebit;
  Amount amount = 0;     // that is posted
  Amount held = 0;       // that becomes pending
  Amount released = 0;   // that is pending no more: what of it is posted, and what is given up
  bool at_most = false;  // in doubt: what is posted may turn out to be less (transactions.md rule 15)
  /// Where it counts against limits on spending: when it was voted on, or the hold that it releases. 0: it does not.
  LogTime counts_at{};
  /// Of a leg that is held as one with others (orders.md rule 1). The account's pending total has only the net of those legs, so it falls
  /// by `covered`, which is at most `amount`. `held` and `released` count only for clearing accounts and spending limits.
  bool netted = false;
  Amount covered = 0;
  /// The part of `amount` that earlier legs of its transaction pay for, so that it takes no room under the limit (transactions.md rule 6).
  Amount funded = 0;
  Amount exempt =
      0;  // the part of `amount` that is no spending because of an advice; 0 on the account's other side
  friend bool operator==(const Leg&, const Leg&) = default;
};

/// `leg` once it is decided that `amount` is moved or held.
inline Leg Decided(Leg leg, Amount amount) {
  if (std::exchange(leg.at_most, false)) (leg.held != 0 ? leg.held : leg.amount) = amount;
  return leg;
}

/// How much `leg` adds to the account's amount in doubt.
Amount AddedInDoubt(const Leg& leg);

/// Counts `leg` among the reservations in doubt (transactions.md rule 6).
void Reserve(Account& account, const Leg& leg);
/// Takes it out again: it became a posting, or nothing.
void Release(Account& account, const Leg& leg);

/// Books `leg` on an account whose limits were judged.
void Post(Account& account, const Leg& leg);
/// Books `leg` on a clearing account, which nothing limits: its totals, like the sums of a shard, count
/// modulo 2^128.
void PostToClearing(Account& account, const Leg& leg);

}  // namespace paxledger
