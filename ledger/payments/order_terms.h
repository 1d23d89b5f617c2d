#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/share_deductions.h"
#include "ledger/share_rules.h"
#include "ledger/transfer.h"

namespace paxledger {

/// How the legs of a committed transaction relate to its request (orders.md rules 9, 10 and 13). A transaction with sources, names or share
/// rules stores its request, so the terms are read from there and never change.
struct OrderTerms {
  struct Part {
    size_t leg = 0;                    // among the booked legs, followed by the standby legs
    std::optional<Amount> source_max;  // nullopt: the request named the debit account
    SourceReach reach = SourceReach::kBalance;
  };
  /// One leg of the request. Unless the order is held as one, those of 0 are left out.
  struct Share {
    std::vector<Part> parts;  // one for each source, in their order
    size_t booked_leg = 0;    // the first of them that paid; if none did, its first standby leg
    std::optional<ShareRule>
        rule{};           // only in an order that is held as one; it names legs by their position in `shares`
    size_t position = 0;  // in `lines`
    bool has_sources() const { return parts.front().source_max.has_value(); }
  };

  /// One leg of the request, even if it is 0.
  struct Line {
    std::string name;
    std::optional<ShareRule> rule;  // it names legs by their position in `lines`
    CustomerRole customer = CustomerRole::kUndeclared;
    std::vector<size_t> legs{};  // one for each source; none if it was 0 and is not held
  };

  std::vector<Share> shares;
  std::vector<Line> lines;
  DeductedFrom deducted_from;       // by the positions in `lines`
  std::vector<size_t> line_of_leg;  // for each booked leg and each standby leg
  size_t booked = 0;                // the number of booked legs
  std::vector<Transfer>
      standby;  // holds of 0, for the legs and sources that paid nothing when the order was created
  /// All legs with that name, including standby legs. A leg of 0 in an order that is not held has none.
  std::map<std::string, std::vector<size_t>, std::less<>> legs_by_name;

  const Line& LineOf(size_t leg) const { return lines[line_of_leg[leg]]; }
  bool has_rules() const {
    return std::ranges::any_of(shares, [](const Share& share) { return share.rule.has_value(); });
  }
};

/// Its legs were computed from a stored request, because it has sources, names or share rules.
inline bool HasSources(const Transaction& transaction) {
  return transaction.derived.any() && transaction.derived->action == TransferKind::kMove;
}

/// With which sign a leg counts in what the customer of a declared order pays.
inline int SignOf(CustomerRole role) {
  return role == CustomerRole::kPays ? 1 : (role == CustomerRole::kReceives ? -1 : 0);
}

inline bool IsStandby(const Transfer& leg) { return leg.kind == TransferKind::kHold && leg.amount == 0; }

/// Standby legs that were appended to `order` are ignored.
OrderTerms TermsOfOrder(const Transaction& order);

/// The id of a booked leg, or of a standby leg that was appended.
std::string LegId(const Transaction& transaction, size_t number);

/// Stands for the id in a hold's `last` in a guard.
Amount FingerprintOfChange(std::string_view id);

/// nullopt: the leg was not drawn from a source.
std::optional<OrderTerms::Part> SourceOf(const Transaction& order, std::string_view leg_id);

}  // namespace paxledger
