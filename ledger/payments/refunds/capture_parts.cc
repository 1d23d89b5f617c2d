#include "ledger/payments/refunds/capture_parts.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>

#include "ledger/limits.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/refunds/kept_legs.h"

namespace paxledger {
namespace {

using AmountsByPayment = std::vector<std::vector<Amount>>;

// How many payments one search may look at. It runs on the event loop.
constexpr size_t kBalancingStepsMax = 500'000;

AmountsByPayment OldestFirst(const std::vector<std::vector<LegPayment>>& payments,
                             std::vector<Amount> asked) {
  AmountsByPayment parts(payments.size());
  for (size_t leg = 0; leg < payments.size(); ++leg) {
    for (const LegPayment& payment : payments[leg]) {
      const bool is_last = &payment == &payments[leg].back();
      parts[leg].push_back(is_last ? asked[leg] : std::min(asked[leg], payment.refundable()));
      asked[leg] -= parts[leg].back();
    }
  }
  return parts;
}

/// For one account, this is a flow problem. A capture that takes too much back from it trades an amount of some leg with another capture,
/// and so on, up to one that takes too little.
class CaptureBalancer {
 public:
  /// It changes `parts`, also if it then fails.
  CaptureBalancer(const Transaction& order, const std::vector<std::vector<LegPayment>>& payments,
                  AmountsByPayment* parts)
      : legs_(payments.size()) {
    std::map<const TransferRead*, size_t> numbers;
    for (size_t i = 0; i < legs_.size(); ++i) {
      for (size_t n = 0; n < payments[i].size(); ++n) {
        const size_t capture = numbers.try_emplace(payments[i][n].read, numbers.size()).first->second;
        legs_[i].parts.push_back({&payments[i][n], &(*parts)[i][n], capture});
      }
      accounts_[CreditKey(order, order.transfers[i])].push_back({&legs_[i], true});
      accounts_[DebitKey(order, order.transfers[i])].push_back({&legs_[i], false});
    }
    captures_ = numbers.size();
  }

  bool Run() {
    const auto has_excess = [](const Part& part) {
      return WideAmount(part.payment->refunded) + *part.amount > WideAmount(part.payment->paid);
    };
    for (const Leg& leg : legs_) {
      if (std::ranges::any_of(leg.parts, has_excess)) return false;
    }
    std::erase_if(accounts_, [this](const auto& account) { return !PassesThrough(account.second); });
    for (const auto& [key, ends] : accounts_) {
      for (const LegEnd& end : ends) ++end.leg->balanced_ends;
    }
    for (bool changed = true; changed;) {
      changed = false;
      for (const auto& [key, ends] : accounts_) {
        std::vector<WideAmount> nets = Nets(ends, Refunded);
        for (size_t capture = 0; capture < captures_; ++capture) {
          while (nets[capture] != WideAmount{} && !nets[capture].is_negative()) {
            // A trade of a leg between two such accounts unbalances the other one.
            if (!Trade(ends, capture, 1, &nets) && !Trade(ends, capture, 2, &nets)) return false;
            changed = true;
          }
        }
      }
    }
    return true;
  }

 private:
  struct LegEnd;
  struct Part {
    const LegPayment* payment;
    Amount* amount;
    size_t capture;
  };
  struct Leg {
    std::vector<Part> parts;
    int balanced_ends = 0;              // how many of its two accounts must be balanced
    const LegEnd* traded_at = nullptr;  // the other end must not undo that trade
  };
  struct LegEnd {
    Leg* leg;
    bool is_incoming;

    /// By how much `part` can raise or lower its capture's net.
    Amount Room(const Part& part, bool raises) const {
      return raises == is_incoming ? part.payment->refundable() - *part.amount : *part.amount;
    }
  };
  struct Hop {
    const LegEnd* end = nullptr;
    const Part* from = nullptr;
    const Part* to = nullptr;
  };

  static Amount Paid(const Part& part) { return part.payment->paid; }
  static Amount Refunded(const Part& part) { return part.payment->refunded + *part.amount; }

  /// For each capture, the sum over the account's incoming legs, less that over its outgoing ones.
  std::vector<WideAmount> Nets(const std::vector<LegEnd>& ends, Amount (*figure)(const Part&)) {
    std::vector<WideAmount> nets(captures_);
    for (const LegEnd& end : ends) {
      steps_ += captures_;
      for (const Part& part : end.leg->parts) {
        WideAmount& net = nets[part.capture];
        net = end.is_incoming ? net + figure(part) : net - figure(part);
      }
    }
    return nets;
  }

  /// Whether its net is 0 in each capture, and in all refunds together.
  bool PassesThrough(const std::vector<LegEnd>& ends) {
    if (std::ranges::any_of(Nets(ends, Paid), [](const WideAmount& net) { return net != WideAmount{}; }))
      return false;
    WideAmount sum;
    for (const WideAmount& net : Nets(ends, Refunded)) sum.Add(net);
    return sum == WideAmount{};
  }

  /// Moves some of the net of `start` to a capture whose net is negative. False: none was reached.
  bool Trade(const std::vector<LegEnd>& ends, size_t start, int balanced_ends_max,
             std::vector<WideAmount>* nets) {
    std::vector<Hop> hops(captures_);  // by the capture that they reach
    const auto is_reached = [&](const Part& part) {
      return part.capture == start || hops[part.capture].end != nullptr;
    };
    for (bool grew = true; grew && steps_ < kBalancingStepsMax;) {
      grew = false;
      for (const LegEnd& end : ends) {
        const Leg& leg = *end.leg;
        steps_ += captures_;
        if (leg.balanced_ends > balanced_ends_max || (leg.traded_at != nullptr && leg.traded_at != &end))
          continue;
        const auto from = std::ranges::find_if(
            leg.parts, [&](const Part& part) { return is_reached(part) && end.Room(part, false) != 0; });
        if (from == leg.parts.end()) continue;
        for (const Part& to : leg.parts) {
          if (is_reached(to) || end.Room(to, true) == 0) continue;
          hops[to.capture] = {&end, &*from, &to};
          grew = true;
          if (!(*nets)[to.capture].is_negative()) continue;
          MoveAlong(hops, start, to.capture, nets);
          return true;
        }
      }
    }
    return false;
  }

  static void MoveAlong(const std::vector<Hop>& hops, size_t start, size_t goal,
                        std::vector<WideAmount>* nets) {
    Amount moved = CappedAmount(std::min((*nets)[start], WideAmount{} - (*nets)[goal]));
    for (size_t at = goal; at != start; at = hops[at].from->capture) {
      const auto& [end, from, to] = hops[at];
      moved = std::min({moved, end->Room(*from, false), end->Room(*to, true)});
    }
    for (size_t at = goal; at != start; at = hops[at].from->capture) {
      const auto& [end, from, to] = hops[at];
      *(end->is_incoming ? from : to)->amount -= moved;
      *(end->is_incoming ? to : from)->amount += moved;
      end->leg->traded_at = end;
    }
    (*nets)[start] = (*nets)[start] - moved;
    (*nets)[goal].Add(moved);
  }

  std::vector<Leg> legs_;
  std::map<LedgerKey, std::vector<LegEnd>> accounts_;
  size_t captures_ = 0;
  size_t steps_ = 0;
};

/// What the refunds of these amounts take from each account, less what they give it.
std::map<LedgerKey, WideAmount> RefundNets(const TransferRead& order, const std::vector<Amount>& amounts) {
  std::map<LedgerKey, WideAmount> nets;
  for (const FlowLeg& leg : FlowOf(order, amounts)) {
    nets[leg.credit].Add(leg.amount);
    nets[leg.debit] = nets[leg.debit] - leg.amount;
  }
  return nets;
}

size_t CountTransfers(const AmountsByPayment& parts) {
  size_t count = 0;
  for (const std::vector<Amount>& of_leg : parts)
    count += of_leg.size() - static_cast<size_t>(std::ranges::count(of_leg, Amount{0}));
  return count;
}

}  // namespace

AmountsByPayment DivideRefund(const TransferRead& order, const std::vector<std::vector<LegPayment>>& payments,
                              const std::vector<Amount>& asked) {
  AmountsByPayment oldest_first = OldestFirst(payments, asked);
  if (std::ranges::all_of(payments, [](const auto& of_leg) { return of_leg.size() <= 1; }))
    return oldest_first;
  AmountsByPayment balanced = oldest_first;
  if (CaptureBalancer(order.transaction, payments, &balanced).Run() &&
      CountTransfers(balanced) <= limits::kTransfersPerTransactionMax)
    return balanced;
  return oldest_first;
}

std::set<LedgerKey> UnbalancedAccounts(const OrderState& capture, const Transaction& refund) {
  const std::vector<Transfer>& legs = capture.order.transaction.transfers;
  if (std::ranges::count(legs, TransferKind::kPost, &Transfer::kind) == 0) return {};
  std::map<std::string_view, Amount> by_id;
  for (const Transfer& transfer : refund.transfers) by_id[FollowedId(transfer)] = transfer.amount;
  std::vector<Amount> paid, refunded, asked;
  for (const std::vector<LegPayment>& of_leg : PaymentsOf(capture)) {
    const LegTotals totals = TotalsOfLeg(of_leg);
    asked.push_back(by_id[legs[paid.size()].id]);
    paid.push_back(totals.captured);
    refunded.push_back(totals.refunded);
  }
  const std::map<LedgerKey, WideAmount> before = RefundNets(capture.order, refunded);
  const std::map<LedgerKey, WideAmount> change = RefundNets(capture.order, asked);
  std::set<LedgerKey> accounts = PassThroughAccounts(FlowOf(capture.order, paid));
  std::erase_if(accounts, [&](const LedgerKey& account) {
    return before.at(account) == WideAmount{} || change.at(account) == WideAmount{};
  });
  return accounts;
}

absl::Status CheckRefundableAlone(std::string_view capture, const std::set<LedgerKey>& unbalanced,
                                  const OrderState& order) {
  const std::vector<std::vector<LegPayment>> payments = PaymentsOf(order);
  std::vector<Amount> of_capture(payments.size()), of_others(payments.size());
  for (size_t leg = 0; leg < payments.size(); ++leg) {
    for (const LegPayment& payment : payments[leg])
      (payment.read->transaction.id == capture ? of_capture : of_others)[leg] += payment.refunded;
  }
  std::map<LedgerKey, WideAmount> own = RefundNets(order.order, of_capture);
  std::map<LedgerKey, WideAmount> others = RefundNets(order.order, of_others);
  for (const LedgerKey& account : unbalanced) {
    if (others[account] == WideAmount{} || others[account].is_negative() == own[account].is_negative())
      continue;
    return InvalidField(
        "transfers",
        "is needed, because earlier refunds were divided between this capture and others. What is left of it "
        "would "
        "change the balance of an account that the money only passed through: refund the order " +
            order.order.transaction.id + " instead, or give each leg's amount");
  }
  return absl::OkStatus();
}

}  // namespace paxledger
