#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_flow.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/source_bodies.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/transfer_type.h"

namespace paxledger {

/// A transaction and what became of it. The reads have their follow-up rows, and the order has all of its standby legs.
struct OrderState {
  TransferRead order;
  std::vector<TransferRead> captures;       // transactions that captured holds of the order, oldest first
  SourceBalances sources{};                 // only for a request that depends on them
  std::vector<Guard> last_change_guards{};  // likewise; see set_shares.h
  /// Of the order with shares that `order` follows, if it needs them; see share_payers.h.
  std::optional<SharePayers> payers_of_shares{};
  RefundDating dating{};
  /// The order that `order` follows, with its captures, if the request needs it (NeedsFirstOrder in plan.h).
  std::shared_ptr<const OrderState> first_order{};
  absl::Status first_order_unread{};  // why it is missing although it is needed

  /// The order that began the payment; null: it was not read.
  const OrderState* FirstOrder() const {
    return FollowedTransaction(order.transaction).empty() ? this : first_order.get();
  }
};

/// A transfer that moved money for a leg of an order: the leg itself, or a capture of it. Points into an OrderState.
struct LegPayment {
  const TransferRead* read = nullptr;
  size_t number = 0;
  Amount paid = 0;
  Amount refunded = 0;

  Amount refundable() const { return LegTotals{paid, refunded}.refundable(); }
};

/// The follow-up row of a transfer; null if it has none.
const FollowUp* RowOfTransfer(const TransferRead& read, size_t number);

/// Whether a leg that holds nothing can be raised with its order. One that was voided on its own, or has expired, cannot.
bool CanReopen(const TransferRead& order, size_t leg, uint32_t level);

/// For each leg of the order, its payments, oldest first.
std::vector<std::vector<LegPayment>> PaymentsOf(const OrderState& state);

/// For each leg of `state.order`, the leg of its first order that it is or follows. Empty: that order was not read.
std::vector<size_t> LegsInFirstOrder(const OrderState& state);

LegTotals TotalsOfLeg(const std::vector<LegPayment>& payments);

/// Whether the captures account for all that the order's holds say was captured.
bool HasAllCaptures(const OrderState& state);

/// Sets the order's totals, by asset in the order of the legs, and those of each leg. It has none unless it is committed and moves or holds
/// money. Those of a capture or a refund need `payers_of_shares`.
void AddTotals(OrderState* state);

/// After `over_refund`, one leg can have something left while another was refunded beyond its payment. The payers can then get back only
/// what they have not got back in total. nullopt: no leg has an excess, so the legs alone decide.
std::optional<WideAmount> RefundCap(const std::vector<LegTotals>& legs, const WideAmount& captured,
                                    const WideAmount& refunded);

/// For each transaction that follows `order`, in commit order: its part of the order's total, and the asset. One that is no part of that
/// total, such as the capture of a fee alone, has its own total. `inherited`: the payers of the order with shares that `order` follows, if it
/// needs them (share_payers.h).
std::vector<std::pair<WideAmount, std::string>> TotalsOfRelated(TransferRead order,
                                                                const std::vector<TransferRead>& related,
                                                                const std::optional<SharePayers>& inherited);

/// It has holds, or it acts on legs that are held as one. Every request on it as a whole is derived.
bool IsHeldOrCaptured(const TransferRead& read);

}  // namespace paxledger
