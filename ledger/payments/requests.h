#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/level.h"
#include "ledger/share_rules.h"
#include "ledger/transfer.h"

/// The requests that create an order, and those that capture, void, adjust or refund one.
namespace paxledger {

/// How much some transfers move in one ledger and asset (orders.md rule 12).
struct MovedAmount {
  Amount net = 0;  // the sum of the accounts' net outflows
  Amount max = 0;  // the same, or more if a later request by leg could make it more
  friend bool operator==(const MovedAmount&, const MovedAmount&) = default;
};
using MovedAmounts = std::map<std::pair<std::string, std::string>,
                              MovedAmount>;  // by the clients' name of the ledger, and asset

/// Posts, voids or adjusts a hold, voids a plan, or reverses a posted transfer (transactions.md rules 12 and 13).
struct FollowUpRequest {  // NOLINT(clang-analyzer-optin.performance.Padding): grouped by level
  std::string ledger;
  std::string of;                           // a transfer's id: "{transaction}", or "{transaction}~{n}"
  TransferKind kind = TransferKind::kPost;  // kPost, kVoid, kReverse, kAdjust
  std::string
      id;  // of the new transaction; empty: one is made of `stem`, and doing the same again is a replay
  std::string stem;   // unique, where `id` is empty
  Amount amount = 0;  // kPost, where 0 is all that is held; kReverse: a part
  std::string code;
  std::string reference;
  std::string metadata;
  bool keeps_rest = false;  // kPost, with an amount
  bool rest = false;        // kReverse: what the parts before have left
  /// `of` is a transaction, and all its transfers are followed up as one. Those that `amounts` names by so much; by 0: not at all.
  /// `amount` is then a part of its total.
  bool of_transaction = false;
  bool only_named = false;  // the transfers that `amounts` does not name are left alone
  bool force = false;
  bool over_capture = false;
  bool pending = false;  // kReverse: the refund is a hold
  std::map<std::string, Amount> amounts{};
  int64_t effective_at_us = 0;  // kPost, kReverse
  std::optional<Date> effective_on{};
  std::optional<Date> concerns{};
  /// Whether two texts of metadata mean the same; null: only equal bytes do.
  bool (*same_metadata)(std::string_view, std::string_view) = nullptr;
  std::optional<int64_t> timeout_us{};  // of a pending refund, or the new one of a kAdjust
  std::optional<Amount> expected{};     // kAdjust
  Author author{};
  std::optional<MovedAmounts> ceiling{};  // it has no effect while it would move more than this
  uint32_t level = kLevelMax;             // the cluster's format level; the node sets it
  bool timers_paused = false;             // likewise
  // Of the refund of a transaction. Legs are given by name or id.
  bool over_refund = false;  // it may exceed what is refundable
  std::set<std::string> keep{};
  std::map<std::string, std::string> paid_by{};  // the account that pays in place of the leg's credit account
  // Of a request on a transaction, from level 14 on.
  std::set<std::string> only{};  // the items of a declared order that it acts on; empty: all
  bool takes_others =
      false;  // it says so; without that, `amounts` leaves the other items of a declared order alone
  bool recorded = false;           // a refund books `amounts` as they are, without share rules and guards
  bool advice = false;             // with `force` (orders.md rules 19 and 20)
  bool may_change_advices = true;  // the caller may capture, adjust or void a hold that is an advice
  Author approved_by{};
  int64_t began_us = 0;  // when the client's request arrived, by the node's monotonic clock; 0: not known

  bool has_refund_options() const { return !keep.empty() || !paid_by.empty() || over_refund; }

  /// It needs an id of its own: done again it would be another one.
  bool refunds_in_part() const {
    return kind == TransferKind::kReverse && (amount != 0 || rest || of_transaction || pending);
  }
  /// It needs an id for the same reason, or because it can follow an equal request.
  bool needs_id() const {
    return refunds_in_part() || keeps_rest || kind == TransferKind::kAdjust || is_capture_advice();
  }
  bool is_capture_advice() const { return advice && kind == TransferKind::kPost; }
  /// Whether it can force money past a limit that no hold has authorised.
  bool may_force_amount() const { return force && (!is_capture_advice() || over_capture); }
  /// What is stored with its transaction from level 13 on, apart from a ceiling.
  Submission submission() const {
    return {.author = author, .ignores_expiry = timers_paused, .approved_by = approved_by};
  }
  /// Only a derived transaction can carry it out.
  bool needs_derivation() const {
    if (has_refund_options() || !only.empty() || (recorded && of_transaction)) return true;
    return of_transaction && (kind != TransferKind::kReverse || amount != 0 || rest || only_named || pending);
  }
};

/// What a capture or refund would book now, if the balances allowed it.
struct FollowUpPreview {
  MovedAmounts moves;  // empty: it would be declined or replayed
  std::string order;  // of a refund: the transaction that began the payment, which is not one of its captures
  MovedAmounts paid;  // by that transaction, with what it still holds
  bool is_open = false;  // it holds something, so it can still be raised
};

/// An account that a transfer draws from.
struct FundingSource {
  std::string account;  // in the transaction's ledger
  Amount most = kTransferAmountMax;
  SourceReach reach = SourceReach::kBalance;
};

/// A transaction in which some legs have a name, a share rule in place of an amount, or sources in place of a debit account.
struct SourcedRequest {
  Transaction transaction;
  std::vector<std::vector<FundingSource>>
      sources;  // one list for each transfer; empty: it names its debit account
  bool dry_run = false;
  ShareRules rules{};  // empty, or one for each transfer; the amount of a transfer with a rule is not used
};

}  // namespace paxledger
