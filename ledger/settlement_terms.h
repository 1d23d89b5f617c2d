#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "ledger/account.h"
#include "ledger/share_rules.h"

/// What a settlement and its follow-ups store (docs/internals/settlements.md).
namespace paxledger {

/// Withholds a fraction of the credits in the `window_us` before the cut-off.
struct ReserveRule {
  uint64_t numerator = 0;
  uint64_t denominator = 0;  // 0: there is no reserve
  int64_t window_us = 0;
  bool of_net = false;  // it withholds a fraction of the credits less the debits
  bool any() const { return denominator != 0; }
  friend bool operator==(const ReserveRule&, const ReserveRule&) = default;
};

/// A share of what a settlement can pay, which goes to another account of its ledger.
struct PayoutFee {
  std::string credit_account{};  // empty: there is no fee
  ShareRule rule{};
  bool any() const { return !credit_account.empty(); }
  friend bool operator==(const PayoutFee&, const PayoutFee&) = default;
};

/// A settlement that was voided or refunded, and how much of it came back.
struct FailedSettlement {
  std::string id;
  Amount amount = 0;
  friend bool operator==(const FailedSettlement&, const FailedSettlement&) = default;
};

/// How the amount of a settlement was calculated.
struct SettlementFigures {
  std::string previous;        // the account's last settlement; empty: there was none
  LogTime after;               // the cut-off of that one
  WideAmount brought_forward;  // may be negative
  Amount credits = 0;
  Amount debits = 0;
  Amount reserved = 0;
  std::vector<FailedSettlement> failed;  // since `previous`
  Amount fee = 0;
  friend bool operator==(const SettlementFigures&, const SettlementFigures&) = default;
};

struct SettlementTerms {
  LogTime until{};
  ReserveRule reserve{};
  // The request's amount and kind. Those of the transfer say what is paid.
  Amount max_amount = 0;
  bool pending = false;
  // These two are outside the digest.
  std::optional<Amount> recorded_amount{};     // it pays this much, whatever is due
  std::optional<SettlementFigures> figures{};  // nullopt: not calculated yet, or hidden from the reader
  // From level 14 on.
  Amount min_amount = 0;  // after the fee; it pays nothing rather than less
  PayoutFee fee{};
  Amount recorded_fee = 0;  // goes with `recorded_amount`

  bool has_payout_rules() const { return min_amount != 0 || fee.any() || reserve.of_net; }
  friend bool operator==(const SettlementTerms&, const SettlementTerms&) = default;
};

/// Marks a capture, void or refund of a settlement, and whatever follows those.
struct SettlementLink {
  std::string id;            // of the settlement
  Side side = Side::kDebit;  // where this transfer has the settled account
  friend bool operator==(const SettlementLink&, const SettlementLink&) = default;
};

}  // namespace paxledger
