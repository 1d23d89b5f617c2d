#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "ledger/payments/order_state.h"

namespace paxledger {

/// The sources whose balances a capture or an adjustment of `order` depends on, each without its balance. A request that stays within
/// the hold usually depends on none.
SourceBalances SourcesToRead(const FollowUpRequest& request, const Transaction& order);

/// Decides which sources pay for one capture or adjustment of an open order (orders.md rule 10). Pure.
/// Owns: nothing. Its arguments must outlive it.
class SourceDraws {
 public:
  /// `captured` and `held` have an amount for each leg.
  SourceDraws(const FollowUpRequest& request, const OrderState& state, const OrderTerms& terms,
              const std::vector<Amount>& captured, const std::vector<Amount>& held);

  struct Result {
    std::vector<Amount> legs;
    std::optional<size_t> short_leg{};  // a leg whose source cannot pay its amount
  };
  /// Divides the amount of each share between its sources: first what they hold, and then what they can add, each time in their order.
  Result Divide(const std::vector<Amount>& shares) const;
  /// For a request that names the amounts of the legs itself.
  Result Check(std::vector<Amount> legs) const;

  /// On the balances that the result depends on.
  void AddGuards(const Result& result, ShardId shard, std::vector<Guard>* guards) const;

  /// Whether the request may give the leg more than it holds.
  bool CanRaise(size_t leg) const;

 private:
  /// What each source would have without the order's hold, after the legs without sources have these amounts.
  FundsBySource FundsWith(const std::vector<Amount>& shares) const;
  /// How much the source of `part` may pay from now on.
  Amount RoomOf(const OrderTerms::Part& part) const;

  const FollowUpRequest& request_;
  const OrderState& state_;
  const std::vector<Transfer>& legs_;
  const OrderTerms& terms_;
  const std::vector<Amount>& captured_;
  const std::vector<Amount>& held_;
};

}  // namespace paxledger
