#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/boxed.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/calendar.h"
#include "ledger/paid_for.h"
#include "ledger/settlement_terms.h"

namespace paxledger {

/// What a transfer does. Recorded in the log: numbers are stable and never reused.
enum class TransferKind : uint8_t {
  kMove = 0,    // moves the amount at once
  kHold = 1,    // moves it to pending, until it is posted, voided or expired (transactions.md rule 12)
  kPost = 2,    // moves what a hold holds, or a part, for good
  kVoid = 3,    // gives up what a hold holds
  kExpire = 4,  // the same, by the cluster, once the hold's time is over
  kReverse =
      5,  // moves the amount of a posted transfer back, once (rule 13), or a part of it (`TransferExtras::paid`)
  kPlan = 6,    // moves nothing: the cluster posts a kMove on its day (corrections.md rule 6)
  kCancel = 7,  // gives a plan up
  kAdjust = 8,  // gives an open hold a new amount, a new timeout, or both (orders.md rule 2)
};
/// It is about an earlier transfer (`Transfer::of`). It is alone in its transaction, unless it is a refund or the transaction is derived.
inline constexpr bool FollowsUp(TransferKind kind) {
  return kind >= TransferKind::kPost && kind != TransferKind::kPlan;
}
inline constexpr bool IsAboutPlan(TransferKind kind) {
  return kind == TransferKind::kPlan || kind == TransferKind::kCancel;
}
/// It resolves a hold, whole or in part.
inline constexpr bool ResolvesHold(TransferKind kind) {
  return kind == TransferKind::kPost || kind == TransferKind::kVoid || kind == TransferKind::kExpire;
}
inline constexpr bool ChangesHold(TransferKind kind) {
  return ResolvesHold(kind) || kind == TransferKind::kAdjust;
}

enum class AmountMode : uint8_t {
  kExact = 0,
  kUpTo = 1,    // what the accounts can bear, at most the amount (rule 15)
  kSettle = 2,  // what the debit account earned up to a cut-off (settlements.md)
};

/// Which figure of an account a condition is about.
enum class BalanceKind : uint8_t { kAvailable = 0, kBalance = 1 };
enum class Comparison : uint8_t { kAtLeast = 0, kAtMost = 1 };

/// A transfer is refused unless this holds of an account just before it.
struct Condition {
  std::string account;  // in the transaction's ledger
  BalanceKind figure = BalanceKind::kAvailable;
  Comparison comparison = Comparison::kAtLeast;
  Amount amount = 0;
  friend bool operator==(const Condition&, const Condition&) = default;
};

/// Lets a capture or an adjustment raise a leg of an open order although that leg holds nothing (orders.md rule 10).
struct Reopening {
  LogTime expires_at;     // of the order's open legs; 0: never
  std::string drawn_for;  // of a standby leg: a booked leg of the same share
  friend bool operator==(const Reopening&, const Reopening&) = default;
};

/// How much a source may pay, besides its `max`. Recorded in the log.
enum class SourceReach : uint8_t {
  kBalance = 0,    // what it has available
  kOverdraft = 1,  // that, and the account's overdraft
  kUnlimited = 2,  // whatever the account's own limit allows
};

/// How a leg of a declared order counts in the customer's net (orders.md rule 14). Recorded in the log.
enum class CustomerRole : uint8_t {
  kUndeclared = 0,
  kPays = 1,
  kReceives = 2,
  kNone = 3,  // the order is declared, but the leg is between other parties
};

/// What few transfers have.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): grouped by format level
struct TransferExtras {
  Amount paid = 0;                   // of a kReverse that is a part: what the original moved
  std::optional<Date> effective_on;  // its business day, in the place of `effective_at_us`
  std::optional<Date> concerns;      // of a correction: the day that it is about
  std::optional<Date> execute_on;    // of a kPlan...
  std::optional<Date> retry_until;   // ...which is tried until this day ends; nullopt: the same
  std::string plan;                  // of a kMove that the cluster made: the plan that it carries out...
  uint32_t plan_try = 0;             // ...and in which hour since that was due, from 1
  int64_t notice_us = 0;             // of a kHold: so long before it expires an event says so
  Personal personal;
  // From level 8 on (orders.md).
  bool force = false;         // balance and spending limits do not apply
  bool over_capture = false;  // of a kPost: the amount may exceed the hold
  bool as_one = false;        // of a leg that is held as one with the others, and of what changes such a hold
  std::optional<Amount> min_balance;      // of kUpTo: what the debit account keeps
  std::optional<Amount> expected;         // of a kAdjust: what must be held before it
  std::optional<int64_t> new_timeout_us;  // of a kAdjust: from its commit; 0: never
  /// The payment whose refundable amount this changes. A kHold is then a pending refund, and reserves its amount. What resolves that hold
  /// gives back what it does not capture. A kReverse undoes a refund, and gives back its amount.
  std::string payment;
  Amount payment_amount = 0;  // what that payment moved
  // From level 13 on.
  std::optional<Reopening> reopens;
  /// Of a request that may raise one hold that was drawn from a source: the most that the source pays in all. An increase also needs
  /// its available balance.
  std::optional<Amount> source_max;
  SourceReach source_reach = SourceReach::kBalance;  // goes with `source_max`
  /// Of a leg that was 0 when its order was created, and of all that follows it. No stored leg has its code and reference, so each of
  /// these transfers repeats them.
  bool unbooked = false;
  bool over_refund = false;           // of a forced, derived refund: it may exceed what is refundable
  std::string name;                   // of a leg of an order, and of all that follows it
  std::optional<PaidFor> paid_for;    // of a refund that another account pays, and of what follows it
  Boxed<SettlementTerms> settlement;  // of kSettle
  Boxed<SettlementLink> of_settlement;
  // From level 14 on.
  CustomerRole customer = CustomerRole::kUndeclared;  // of a leg of an order, and of all that follows it
  bool advice = false;     // with `force`: it also passes freezes, and is not spending (orders.md rule 19)
  bool of_advice = false;  // it captures, adjusts or ends a hold that is an advice
  friend bool operator==(const TransferExtras&, const TransferExtras&) = default;
};

/// Calls `visit(name, member)` for each extra that is one field of a request. The API parses, compares and shows these through this
/// function, and `backup resend` sends them. An `int64_t` is a duration: microseconds here, and seconds in the API.
void ForEachRequestField(const auto& visit) {
  visit("effective_date", &TransferExtras::effective_on);
  visit("concerns", &TransferExtras::concerns);
  visit("execute_on", &TransferExtras::execute_on);
  visit("retry_until", &TransferExtras::retry_until);
  visit("notice_seconds", &TransferExtras::notice_us);
  visit("force", &TransferExtras::force);
  visit("advice", &TransferExtras::advice);
  visit("min_balance", &TransferExtras::min_balance);
}

/// One movement of money as the client asked for it.
struct Transfer {
  std::string id;             // of a transaction of one: the transaction's; else "{transaction}~{n}"
  std::string debit_account;  // in the transaction's ledger, unless `debit_ledger` names another
  std::string credit_account;
  Amount amount = 0;  // 0 only of a kPost (all that is held), a part (the rest), kVoid, kExpire or kCancel
  std::string asset;  // empty: the accounts' own
  int64_t effective_at_us = 0;  // bookkeeping date; 0: none
  std::string code;
  std::string reference;
  std::string metadata;  // a JSON object as the client wrote it, or empty
  TransferKind kind = TransferKind::kMove;
  AmountMode amount_mode =
      AmountMode::kExact;   // any other: only of a kMove or kHold that is alone in its transaction
  bool keeps_rest = false;  // of a kPost: what it does not post stays held
  int64_t timeout_us = 0;   // of a kHold: until it expires; 0: never
  std::string of{};         // the id of the transfer that this one follows up
  std::string debit_ledger{};
  std::string credit_ledger{};
  std::vector<Condition> conditions{};
  Boxed<TransferExtras> extras{};
  friend bool operator==(const Transfer&, const Transfer&) = default;
};

/// State that the transfers of a derived transaction were computed from. The shard that has it votes only while it is unchanged.
struct Guard {
  enum class Of : uint8_t {
    kTransfer =
        0,  // `left` and `used` are `remaining` and `posted` of its follow-up row; `status` is 0 if it has none
    kAccount = 1,     // `left` is what the account has available, or `used` if that is less
    kDeficit = 2,     // `left` is how far the account's available balance is below zero
    kExpiry = 3,      // `left` is the time at which the hold expires
    kOverdraft = 4,   // `left` is how far the account may be debited below zero
    kLastChange = 5,  // `left` is FingerprintOfChange of what last changed the hold
    kSetShare = 6,    // `left` is the amount that an adjustment set for this share; a kLastChange guards it
  };
  Of of = Of::kTransfer;
  ShardId shard;
  std::string id;  // in the transaction's ledger
  uint8_t status = 0;
  Amount left = 0;
  Amount used = 0;
  friend bool operator==(const Guard&, const Guard&) = default;
};

/// The request behind a transaction whose transfers depend on state (orders.md rule 4). The digest covers only the first four fields, so
/// that a retry is a replay, and each attempt may have other transfers.
struct Derivation {
  TransferKind action = TransferKind::kMove;  // kMove: it draws from sources
  std::string order;                          // the transaction that it acts on; empty for kMove
  std::string request;                        // the API request's body without its id, in a fixed spelling
  std::vector<ShardId> shards;                // of all accounts that any attempt may touch, ascending
  std::vector<Guard> guards{};
  Amount total = 0;  // that the order held or paid, in its first asset
  Amount left = 0;   // of that, what was still held or refundable
  friend bool operator==(const Derivation&, const Derivation&) = default;
};

/// Who sent a request.
struct Author {
  std::string caller;  // the name of the key or token; empty: unknown
  std::string person;
  friend bool operator==(const Author&, const Author&) = default;
};

/// What is stored with a transaction but is outside its digest, because a retry may differ in it. From level 13 on.
struct Submission {
  Author author;
  std::optional<Amount>
      max_amount{};             // a shard votes Blocked while a transfer would move more (orders.md rule 12)
  bool ignores_expiry = false;  // it may change an open hold after its timeout, because expiries are paused
  /// It waits only for the expiry of holds that timed out by this time (transactions.md rule 23). 0: by the time of the vote.
  int64_t overdue_until_us = 0;
  Author approved_by{};  // from level 14 on
  friend bool operator==(const Submission&, const Submission&) = default;
};

/// A list of transfers that commits as a whole. Its canonical encoding is hashed into the idempotency digest.
struct Transaction {
  std::string ledger;
  std::string id;
  std::vector<Transfer> transfers;
  Boxed<Derivation> derived{};
  Boxed<Submission> submission{};
  friend bool operator==(const Transaction&, const Transaction&) = default;
};

/// Of a `Transfer` or a view of one: it gives back a part of a payment, or what is left of it.
inline bool IsPart(const auto& transfer) {
  return transfer.kind == TransferKind::kReverse && transfer.extras->paid != 0;
}

inline bool IsPendingRefund(const auto& transfer) {
  return transfer.kind == TransferKind::kHold && !transfer.extras->payment.empty();
}

/// It may capture a hold that has timed out or ended. The end of a pending refund or settlement has made its amount payable again.
inline bool MayCaptureLate(const auto& transfer) {
  return transfer.extras->advice && transfer.kind == TransferKind::kPost && transfer.amount != 0 &&
         transfer.extras->payment.empty() && !transfer.extras->of_settlement.any();
}

/// No spending limit counts it, now or in a later count.
inline bool IsExemptFromSpending(const auto& transfer) {
  return transfer.extras->advice || transfer.extras->of_advice;
}

/// The id of the transfer that it captures, voids, adjusts or refunds; empty: there is none.
inline std::string_view FollowedId(const auto& transfer) {
  if (IsPendingRefund(transfer)) return transfer.extras->payment;
  return transfer.of;
}

/// Of a `Transaction` or a view of one. A second transfer is the settlement's fee.
inline bool IsSettlement(const auto& transaction) {
  return !transaction.transfers.empty() && transaction.transfers.front().amount_mode == AmountMode::kSettle;
}

/// It has a forced transfer or an advice.
inline bool IsForced(const Transaction& transaction) {
  return std::ranges::any_of(transaction.transfers, [](const Transfer& leg) { return leg.extras->force; });
}

/// It is a declared order, or follows one.
inline bool IsDeclared(const Transaction& transaction) {
  return !transaction.transfers.empty() &&
         transaction.transfers.front().extras->customer != CustomerRole::kUndeclared;
}

/// Of a `Transfer` or a view of one: it only moves the account's cut-off.
inline bool SettlesNothing(const auto& transfer) {
  return transfer.amount_mode == AmountMode::kSettle && transfer.amount == 0;
}

/// Its digest covers only its request, and each attempt computes its transfers from the current state (orders.md rule 4).
inline bool IsExpanded(const auto& transaction) {
  return transaction.derived.any() || IsSettlement(transaction);
}

/// The transaction's part of a transfer's id or ledger key.
inline std::string_view TransactionPart(std::string_view transfer) {
  return transfer.substr(0, transfer.find('~'));
}

/// The day that it names, if any (corrections.md rule 5).
inline std::optional<Date> NamedDate(const auto& transfer, const Calendar& calendar) {
  if (transfer.effective_at_us != 0) return calendar.DateOf(LogTime{transfer.effective_at_us});
  return transfer.extras->effective_on;
}

/// Where the accounts of a transfer are.
inline LedgerKey DebitKey(const Transaction& transaction, const Transfer& transfer) {
  return {transfer.debit_ledger.empty() ? transaction.ledger : transfer.debit_ledger, transfer.debit_account};
}
inline LedgerKey CreditKey(const Transaction& transaction, const Transfer& transfer) {
  return {transfer.credit_ledger.empty() ? transaction.ledger : transfer.credit_ledger,
          transfer.credit_account};
}

}  // namespace paxledger
