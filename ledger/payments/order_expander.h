#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "absl/status/statusor.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_state.h"

namespace paxledger {

/// Adds the shards of the transaction's accounts, also of replaced ones, to the ascending `shards`.
void AddShardsOf(const Transaction& transaction, ShardOf shard_of, std::vector<ShardId>* shards);
/// Holds while nothing has followed up the transfer since it was read.
Guard GuardOfRow(const TransferRead& read, size_t number, ShardOf shard_of);

/// What the expansions of all requests on a whole transaction have in common (orders.md rule 4). It borrows its arguments, and runs once.
class OrderExpander {
 public:
  OrderExpander(const FollowUpRequest& request, const OrderState& state, ShardOf shard_of);
  virtual ~OrderExpander() = default;

  /// See Plan.
  absl::StatusOr<Expansion> Run();

 protected:
  /// Appends the transfers and the guards for a committed order.
  virtual absl::Status Expand(const OrderFlow& flow) = 0;

  void AddGuard(const TransferRead& read, size_t number);
  /// Appends one transfer that follows up a transfer of `read`.
  void Append(TransferKind kind, const TransferRead& read, size_t number, Amount amount);
  /// Makes the body one transfer that stands for the request, and is declined.
  absl::Status Declined(Outcome reason, const TransferRead& read, size_t number);
  static absl::Status CannotScale();
  /// Errors: kInvalidArgument  one payer would pay or get back more than the request's amount
  absl::Status CheckAmount(const WideAmount& highest_net) const;
  /// For each leg, whether `only` lists it. Errors: kInvalidArgument  it lists something that is no item
  absl::StatusOr<std::vector<bool>> SelectedLegs(const OrderTerms& terms) const;
  /// What a request without `amount` asks of each leg. `full` is what a leg gets that the request does not list. The
  /// amount of a name is divided among its legs in their order, each up to `full`, and the last one that has any gets the excess.
  std::vector<Amount> AskedByLeg(std::vector<Amount> full) const;
  /// What `transfers` lists under the leg's name. A key that is also the id of a leg means that leg.
  std::optional<Amount> AmountByName(const Transfer& leg) const;
  /// That amount of each hold's row, and 0 for the other legs.
  std::vector<Amount> OfHolds(Amount FollowUp::* figure) const;
  /// What a decline reports. With a total of 0 it reports no sums, which is better than ones that were cut off.
  void SetSums(const WideAmount& total, const WideAmount& left);

  const FollowUpRequest& request_;
  const OrderState& state_;
  const TransferRead& order_;
  const std::vector<Transfer>& legs_;
  ShardOf shard_of_;
  FollowUpRequest of_leg_;  // the request, without what is about the whole
  Expansion body_;
  Derivation derived_;

 private:
  absl::Status CheckRequest() const;
  absl::Status CheckListedLegs() const;
  OrderFlow MakeFlow() const;
};

}  // namespace paxledger
