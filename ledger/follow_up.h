#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "base/boxed.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/calendar.h"
#include "ledger/outcome.h"
#include "ledger/paid_for.h"

namespace paxledger {

enum class FollowUpStatus : uint8_t {
  kHeld = 1,      // a hold, open at least in part
  kPosted = 2,    // a hold of which something was posted, and nothing is held any more
  kVoided = 3,    // a hold that was given up
  kExpired = 4,   // a hold whose time ran out
  kReversed = 5,  // a posted transfer that was moved back
  kRefunded = 6,  // one of which a part was
  kPlanned = 7,   // a plan that is open; one that was given up is kVoided
  kExecuted = 8,
  kLapsed = 9,  // its last try was refused
};

/// When a plan is tried (corrections.md rule 7).
struct PlanTries {
  LogTime due_at;  // 0: it is no plan
  LogTime until;   // no try is due from then on
  int64_t every_us = 0;
  uint32_t tries = 0;  // the last one that was refused...
  Outcome refusal = Outcome::kCommitted;
  LogTime next_at;  // ...and when the one after it is due
  /// The business days that `due_at` and `until` were computed from. Recorded from level 7 on.
  struct Days {
    Date first;
    Date last;
    friend bool operator==(const Days&, const Days&) = default;
  };
  std::optional<Days> days{};

  LogTime TimeOfTry(uint32_t number) const { return LogTime{due_at.value + every_us * (number - 1)}; }
  friend bool operator==(const PlanTries&, const PlanTries&) = default;
};

/// A refund of a payment was undone. The days before that still have the refund (orders.md rule 18).
struct UndoneRefund {
  LogTime at;       // in the latest business day on which one was undone; 0: none was
  Amount room = 0;  // what refunds with an earlier date may still take
  friend bool operator==(const UndoneRefund&, const UndoneRefund&) = default;
};

/// What became of a hold, a plan, or a transfer that was reversed, as the shard of one of its accounts knows it
/// (transactions.md rules 12 and 13). Of a payment that was refunded in parts the amounts are: paid, refundable, refunded.
struct FollowUp {
  FollowUpStatus status = FollowUpStatus::kHeld;
  Amount held = 0;       // at first
  Amount remaining = 0;  // held now
  Amount posted = 0;     // of what was held
  LogTime
      expires_at;  // of a hold; 0: never. The credit account's shard has 0, or from level 13 a time that is not earlier
  // Of a hold, as ledger keys.
  std::string debit_account;
  std::string credit_account;
  std::string last;      // the transaction that followed it up last; empty: none did
  LogTime counted_at{};  // of a hold, where an account here had limits on spending: when it was voted on
  LogTime notice_at{};   // of a hold, on its debit account's shard: when an event says that it will expire
  PlanTries plan{};
  Boxed<UndoneRefund> undone{};  // of a payment, from level 13 on
  // Of a hold, as in TransferExtras.
  bool as_one = false;
  std::string payment{};
  Amount payment_amount = 0;
  Boxed<PaidFor> paid_for{};
  bool advice = false;

  /// What captures of a hold may still take. Once it has ended, only an advice can take that (orders.md rule 20).
  Amount uncaptured() const {
    return status == FollowUpStatus::kHeld ? remaining : held - std::min(held, posted);
  }
  friend bool operator==(const FollowUp&, const FollowUp&) = default;
};

}  // namespace paxledger
