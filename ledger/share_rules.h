#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/account.h"

/// Legs whose amounts are computed from earlier legs: rates, fixed fees and a rest (orders.md rule 13).
namespace paxledger {

/// A fraction. One that a request states is from 0 to 1, and in lowest terms.
struct Rate {
  Amount numerator = 0;
  Amount denominator = 1;
  friend bool operator==(const Rate&, const Rate&) = default;
};
/// Reads "25/100". Returns nullopt unless it is a fraction from 0 to 1 of numbers up to kTransferAmountMax.
std::optional<Rate> ParseRate(std::string_view text);
std::string RateText(const Rate& rate);

enum class Rounding : uint8_t { kHalfUp, kHalfEven, kDown, kUp };
std::optional<Rounding> ParseRounding(std::string_view name);
std::string_view RoundingName(Rounding rounding);

/// Exact for every amount, although the product can have 255 bits. A rate above 1 gives at most kTransferAmountMax.
Amount ApplyRate(Amount amount, const Rate& rate, Rounding rounding);

/// Legs are identified by their position in the request.
struct ShareRule {
  std::vector<size_t> of{0};  // ascending; it is a share of their sum
  std::vector<size_t> less{};
  Rate rate{};
  Amount fixed = 0;
  Amount min = 0;
  Amount max = kTransferAmountMax;
  Rounding rounding = Rounding::kHalfUp;
  bool is_rest = false;
  /// It debits the account that `of` credits, and so is a part of that leg. For a share of a share, see share_deductions.h.
  bool is_deducted = false;
  /// What the share is in a new order. SetProportions turns that into `rate`, which applies from then on.
  std::optional<Amount> amount{};
  friend bool operator==(const ShareRule&, const ShareRule&) = default;
};

/// What the rule gives for `base`, which is the sum of `of` after those of `less` were subtracted.
Amount ShareOf(Amount base, const ShareRule& rule, Rounding rounding);

/// What the share is at least, if its leg is not 0.
Amount FixedPartOf(const ShareRule& rule);

/// One leg of an order, and what one request does with it.
struct ShareInput {
  const ShareRule* rule = nullptr;  // it names only earlier legs; null: the leg has `amount`
  std::optional<Amount> amount{};   // what the request moves or holds, whatever the rule says
  Amount captured = 0;
  Amount held = 0;
  Amount ceiling = kTransferAmountMax;  // for a share that is paid on top
};

struct ShareOptions {
  bool keeps_rest = false;       // it is a capture that is not final
  bool takes_leftovers = false;  // a share whose leg holds nothing any more gets what it still holds itself
};

struct ShareAmounts {
  std::vector<Amount> amounts;
  /// For each leg: it is a share that gives up the rest of its hold. Its amount may then exceed the hold.
  std::vector<bool> replaces_hold;
  std::optional<size_t> exceeded{};  // the first leg that is too small for its shares
  Amount needed = 0;                 // by the shares that are deducted from that leg and its pool
  Amount available = 0;              // in that pool
};

/// Applies the rules to everything that is captured, including this request, and returns what each leg lacks of that. The deducted shares
/// of a leg never get more than is left of it, and its rest gets exactly the remainder.
/// Time: linear in the number of legs.
ShareAmounts ApplyShares(const std::vector<ShareInput>& legs, ShareOptions options);

/// One item for each leg of a request. nullopt: the leg has an amount.
using ShareRules = std::vector<std::optional<ShareRule>>;
/// The amounts of a new order. `amounts` is used for the legs without a rule. `rules` may be empty.
ShareAmounts ApplyShares(const std::vector<Amount>& amounts, const ShareRules& rules);

/// Gives each rule with an `amount` its rate. `amounts` are those of the new order.
void SetProportions(const std::vector<Amount>& amounts, ShareRules* rules);

}  // namespace paxledger
