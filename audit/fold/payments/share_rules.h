#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "audit/fold/journal_format.h"
#include "base/bytes.h"
#include "base/json/json_document.h"

/// The auditor's own reading of an order's share rules (orders.md rule 13).
namespace paxledger::audit {

/// `amount * part / whole`, rounded down. `part` is at most `whole`, which is below 2^127.
Amount FractionOf(Amount amount, Amount part, Amount whole);

/// What `rate` makes of `base`, if it is rounded in this way.
Amount ValueOf(const BodyRate& rate, Amount base, std::string_view round);

/// One leg of an order's request.
struct RequestedLeg : BodyRate {
  enum class Kind : uint8_t { kAmount, kOnTop, kDeducted, kRest };
  Kind kind = Kind::kAmount;
  std::string name;
  uint64_t of = 0;  // an earlier leg, as are those of `less`
  std::vector<uint64_t> less;
  bool is_set = false;      // an adjustment has replaced its rule by `fixed`
  uint64_t first_part = 0;  // the number of its first booked leg, or else of its first standby leg
  /// The first leg of the pool that the share is deducted from, if that is not `of`.
  std::optional<uint64_t> deducted_from{};
  std::vector<uint64_t> also_of{};  // it is a share of the sum of these and `of`
  std::optional<uint64_t>
      pooled_with{};           // the first of the legs that have a deducted share in common with it
  bool states_amount = false;  // in `fixed`, until SetProportions makes that a rate
};
using RequestedLegs = std::vector<RequestedLeg>;

/// `legs` is the request's `transfers`. `first_part` is left to the caller.
RequestedLegs ReadRequestedLegs(JsonValue legs);
bool HasShares(const RequestedLegs& legs);
/// `amounts` are those of the new order.
void SetProportions(const std::vector<Amount>& amounts, RequestedLegs* legs);

void WriteRequestedLegs(ByteWriter& out, const RequestedLegs& legs);
RequestedLegs ReadRequestedLegs(ByteReader& in);

/// What one request does to one leg.
struct LegChange {
  Amount captured = 0;  // before the request
  Amount held = 0;
  Amount amount = 0;       // that the request captures or holds
  bool is_listed = false;  // the request states that amount
};

/// The fields of a request that decide how its shares are computed. The defaults are those of a new order.
struct ChangeTerms {
  bool is_final = true;
  bool may_exceed_hold = true;
  bool has_total = false;
  bool takes_others = false;  // it lists legs, and those that it leaves out get what they hold
};

struct RecomputedShares {
  std::vector<Amount> amounts;
  bool exceed = false;  // the request should have been declined
};

/// What each leg should get. The `amount` of a leg without a share, or of one that is listed, is taken as it is.
RecomputedShares RecomputeShares(const RequestedLegs& legs, const std::vector<LegChange>& changes,
                                 ChangeTerms terms);

}  // namespace paxledger::audit
