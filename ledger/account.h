#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/amount.h"
#include "base/boxed.h"
#include "base/bytes.h"
#include "base/strong_id.h"

namespace paxledger {

enum class Side : uint8_t { kDebit = 0, kCredit = 1 };

enum class LimitRule : uint8_t {
  kNone = 0,
  kDebitsMustNotExceedCredits = 1,
  kCreditsMustNotExceedDebits = 2,
};

enum class Frozen : uint8_t { kNone = 0, kDebits = 1, kCredits = 2, kBoth = 3 };

/// Names an account or a transaction within a cluster; the two kinds are separate namespaces (transactions.md, Words).
struct LedgerKey {
  std::string ledger;
  std::string id;
  friend bool operator==(const LedgerKey&, const LedgerKey&) = default;
  friend auto operator<=>(const LedgerKey&, const LedgerKey&) = default;
  template <class H>
  friend H AbslHashValue(H state, const LedgerKey& key) {
    return H::combine(std::move(state), key.ledger, key.id);
  }
};

/// What belongs to a person (corrections.md rule 14).
struct Personal {
  std::string subject;  // empty: there is nothing
  std::string sealed;   // under the subject's key; may be empty
  std::string clear;    // only until a door has sealed it: no encoding has it
  friend bool operator==(const Personal&, const Personal&) = default;
};

/// The most that may lower an account's balance.
struct SpendingLimits {
  std::optional<Amount> payment;  // in one transaction
  std::optional<Amount> day;
  std::optional<Amount> month;
  bool any() const { return payment.has_value() || day.has_value() || month.has_value(); }
  friend bool operator==(const SpendingLimits&, const SpendingLimits&) = default;
};

/// Settings that few accounts have.
struct AccountExtras {
  SpendingLimits spending;
  std::optional<Amount> low_balance;  // an event says when the balance falls below it
  Personal personal;
  friend bool operator==(const AccountExtras&, const AccountExtras&) = default;
};

/// What was voted on from `since` until before `until` (corrections.md rule 11).
struct SpendingWindow {
  LogTime since;
  LogTime until;
  Amount spent = 0;
  Amount in_doubt = 0;
  Amount freed = 0;  // of `spent`: holds that are being given up in doubt
  /// It was counted from the account's totals, so it also has the holds from before `since` (corrections.md rule 12).
  bool has_all_holds = false;
  friend bool operator==(const SpendingWindow&, const SpendingWindow&) = default;
};
struct SpendingWindows {
  SpendingWindow day;
  SpendingWindow month;
  friend bool operator==(const SpendingWindows&, const SpendingWindows&) = default;
};

/// The posted total of an account's spending side when this day and this month began: where its first windows count from.
struct SpendingOrigin {
  LogTime day_since;
  LogTime month_since;
  Amount posted_before_day = 0;
  Amount posted_before_month = 0;
  friend bool operator==(const SpendingOrigin&, const SpendingOrigin&) = default;
};

/// What the client says when it opens an account; the same again is a replay, other fields are a conflict.
struct AccountSpec {
  std::string asset;  // "USD/2"
  Side normal_side = Side::kCredit;
  LimitRule limit = LimitRule::kNone;
  Amount overdraft = 0;  // with a limit: how far it may be crossed
  std::string metadata;  // a JSON object as the client wrote it, or empty
  Boxed<AccountExtras> extras{};
  friend bool operator==(const AccountSpec&, const AccountSpec&) = default;
};

struct Totals {
  Amount debits_posted = 0;
  Amount credits_posted = 0;
  Amount debits_pending = 0;
  Amount credits_pending = 0;
  friend bool operator==(const Totals&, const Totals&) = default;
};

/// What the tries in doubt may do to the pending total of one side of an account.
struct HoldsInDoubt {
  Amount held = 0;    // of the side's amount in doubt, what would only be pending
  Amount posted = 0;  // that would leave pending and be posted
  Amount freed = 0;   // that would leave pending for nothing
  friend bool operator==(const HoldsInDoubt&, const HoldsInDoubt&) = default;
};

/// What only holds and transactions of several legs add to an account's amounts in doubt.
struct DoubtDetails {
  HoldsInDoubt debit_holds;
  HoldsInDoubt credit_holds;
  Amount funded = 0;  // the sum of Leg::funded, on the side that has the limit
  friend bool operator==(const DoubtDetails&, const DoubtDetails&) = default;
};

/// An account as a fold over its shard's journal.
struct Account {
  AccountSpec spec;
  Totals totals;
  // Sums of the reservations in doubt (transactions.md rule 6); part of neither the balance nor the totals.
  Amount debits_in_doubt = 0;  // that would be added, posted or pending
  Amount credits_in_doubt = 0;
  Boxed<DoubtDetails> doubt{};
  Frozen frozen = Frozen::kNone;
  bool closed = false;
  uint64_t version = 1;  // of the settings, not of the balances
  LogTime opened_at;
  /// A change of the settings waits for what is in doubt: until then nothing new is reserved here (transactions.md rule 14).
  LogTime gate_until;
  /// Checksum of the fields that it was opened with, once they were changed; else 0. Opening it again is still a replay.
  uint64_t opened_as = 0;
  Boxed<SpendingWindows> windows{};  // while it has limits on spending
};

/// What may change of an account after it was opened.
struct AccountSettings {
  LimitRule limit = LimitRule::kNone;
  Amount overdraft = 0;
  std::string metadata;
  Frozen frozen = Frozen::kNone;
  bool closed = false;
  Boxed<AccountExtras> extras{};
  friend bool operator==(const AccountSettings&, const AccountSettings&) = default;
};

/// Whether a change may give an account a balance limit that it is already beyond.
enum class NewLimit : uint8_t { kMustHold = 0, kForced = 1 };

inline AccountSettings SettingsOf(const Account& account) {
  return {account.spec.limit, account.spec.overdraft, account.spec.metadata,
          account.frozen,     account.closed,         account.spec.extras};
}

inline bool AnythingInDoubt(const Account& account) {
  return account.debits_in_doubt != 0 || account.credits_in_doubt != 0 || account.doubt.any();
}

/// How much of the amount in doubt on `side` is not available to other transactions.
inline Amount ReservedInDoubt(const Account& account, Side side) {
  const bool debit = side == Side::kDebit;
  const bool is_limited = debit == (account.spec.limit == LimitRule::kDebitsMustNotExceedCredits);
  return (debit ? account.debits_in_doubt : account.credits_in_doubt) -
         (is_limited ? account.doubt->funded : 0);
}

}  // namespace paxledger
