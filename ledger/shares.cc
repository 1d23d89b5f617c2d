#include "ledger/shares.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include "base/planted.h"

namespace paxledger {
namespace {

using LegAmounts = std::vector<Amount>;

constexpr int kCorrectionMax = 2;  // minor units by which a rounded share may be moved

/// `a - b`, as far as it matters for a correction.
int SmallDifference(const WideAmount& a, const WideAmount& b) {
  const WideAmount far(kCorrectionMax + 2);
  return (a - b).is_negative() ? -static_cast<int>(std::min(b - a, far).low)
                               : static_cast<int>(std::min(a - b, far).low);
}

/// Finds a closed flow of a few units in which each edge stays within its bounds.
class Correction {
 public:
  struct Bounds {
    int min = 0;
    int max = 0;
  };

  explicit Correction(size_t nodes) : edges_at_(nodes) {}

  void AddEdge(size_t from, size_t to, Bounds bounds) {
    edges_at_[from].push_back(edges_.size());
    edges_at_[to].push_back(edges_.size());
    edges_.push_back({from, to, bounds, 0});
  }

  /// False: there is no such flow.
  bool Solve() {
    for (Edge& edge : edges_) {
      if (edge.bounds.min > edge.bounds.max) return false;
      for (; edge.flow < edge.bounds.min; ++edge.flow) {
        if (!PushOne(edge.to, edge.from)) return false;
      }
      for (; edge.flow > edge.bounds.max; --edge.flow) {
        if (!PushOne(edge.from, edge.to)) return false;
      }
    }
    return true;
  }

  int flow(size_t edge) const { return edges_[edge].flow; }

 private:
  struct Edge {
    size_t from;
    size_t to;
    Bounds bounds;
    int flow;
  };

  /// Sends one unit along a shortest path that has room for it.
  bool PushOne(size_t start, size_t end) {
    std::vector<Edge*> reached_by(edges_at_.size());
    std::vector<size_t> queue = {start};
    for (size_t next = 0; next < queue.size() && reached_by[end] == nullptr; ++next) {
      for (const size_t number : edges_at_[queue[next]]) {
        Edge& edge = edges_[number];
        const bool forward = edge.from == queue[next];
        const size_t other = forward ? edge.to : edge.from;
        const bool has_room = forward ? edge.flow < edge.bounds.max : edge.flow > edge.bounds.min;
        if (!has_room || other == start || reached_by[other] != nullptr) continue;
        reached_by[other] = &edge;
        queue.push_back(other);
      }
    }
    for (size_t node = end; node != start;) {
      Edge* edge = reached_by[node];
      if (edge == nullptr) return false;
      edge->flow += edge->to == node ? 1 : -1;
      node = edge->to == node ? edge->from : edge->to;
    }
    return true;
  }

  std::vector<Edge> edges_;
  std::vector<std::vector<size_t>> edges_at_;
};

class ShareSplitter {
 public:
  ShareSplitter(const OrderShares& order, Amount amount)
      : order_(order),
        asset_(order.legs.front().asset),
        amount_(amount),
        captured_(NetOutflow(FlowWith(order.captured), asset_, order.payers)),
        held_(NetOutflow(FlowWith(order.held), asset_, order.payers)),
        raises_((held_ - amount).is_negative()) {}

  std::optional<LegAmounts> Split() const {
    if (held_ == WideAmount(amount_)) return order_.held;
    if (Bug("order.rest_is_scaled")) return Scale(FlowWith(order_.held), amount_);
    if (const std::optional<LegAmounts> target = Scale(order_.legs, captured_ + amount_);
        target.has_value() && HasOwnShares()) {
      for (const Nets nets : {Nets::kWithinHold, Nets::kFree}) {
        for (int units = 1; units <= kCorrectionMax; ++units) {
          if (std::optional<LegAmounts> split = StepTo(*target, units, nets)) return split;
        }
      }
    }
    if (!raises_) return Scale(FlowWith(order_.held), amount_);
    std::optional<LegAmounts> raised = Scale(order_.legs, WideAmount(amount_) - held_);
    for (size_t i = 0; raised.has_value() && i < raised->size(); ++i) {
      (*raised)[i] += order_.held[i];
      if ((*raised)[i] > kTransferAmountMax) return std::nullopt;
    }
    return raised;
  }

 private:
  /// kWithinHold: rounding takes nothing from an account that the hold has not reserved, so it cannot cause a decline.
  enum class Nets : uint8_t { kWithinHold, kFree };

  /// The amounts of a leg, or the net outflows of an account.
  struct Position {
    WideAmount own;
    WideAmount captured;
    WideAmount held;
    WideAmount target;
  };

  std::vector<FlowLeg> FlowWith(const LegAmounts& amounts) const {
    std::vector<FlowLeg> legs = order_.legs;
    for (size_t i = 0; i < legs.size(); ++i) legs[i].amount = amounts[i];
    return legs;
  }

  std::optional<LegAmounts> Scale(const std::vector<FlowLeg>& legs, const WideAmount& total) const {
    const WideAmount whole = TotalOf(legs, asset_, order_.payers);
    if (whole.high != 0 || total.high != 0) return std::nullopt;
    return ScaleLegs(legs, total.low, whole.low, order_.payers);
  }

  /// Whether what is captured and held together is still in the order's proportions.
  bool HasOwnShares() const {
    const std::optional<LegAmounts> shares = Scale(order_.legs, captured_ + held_);
    for (size_t i = 0; shares.has_value() && i < shares->size(); ++i) {
      const int off = SmallDifference(WideAmount(order_.captured[i]) + order_.held[i], (*shares)[i]);
      if (std::abs(off) > kCorrectionMax) return false;
    }
    return shares.has_value();
  }

  /// A decrease leaves between nothing and what is held. An increase goes on from what is held, in the direction of the order.
  Correction::Bounds BoundsOf(const Position& at, int units) const {
    const int none = SmallDifference(at.captured, at.target);
    const int all = SmallDifference(at.captured + at.held, at.target);
    if (!raises_) return {std::max(-units, std::min(none, all)), std::min(units, std::max(none, all))};
    if (at.own.is_negative()) return {-units, std::min(units, all)};
    return {std::max(-units, all), units};
  }

  /// What each leg lacks of `target`. Two roundings need not agree, so a leg may be up to `units` from its target.
  std::optional<LegAmounts> StepTo(const LegAmounts& target, int units, Nets nets) const {
    // No edge joins the first two nodes, so the payers' total does not change.
    constexpr size_t kPayers = 0, kOthers = 1;
    struct Node {
      size_t number;
      size_t fed_by;
      Position net;
    };
    std::map<LedgerKey, Node> nodes;
    Correction correction(2 * target.size() + 2);
    for (size_t i = 0; i < target.size(); ++i) {
      const FlowLeg& leg = order_.legs[i];
      const auto node_of = [&](const LedgerKey& account) -> Node& {
        const bool pays = leg.asset == asset_ && order_.payers.contains(account);
        return nodes.try_emplace(account, Node{nodes.size() + 2, pays ? kPayers : kOthers, {}}).first->second;
      };
      Node& debit = node_of(leg.debit);
      Node& credit = node_of(leg.credit);
      const Position at{leg.amount, order_.captured[i], order_.held[i], target[i]};
      for (const auto sum : {&Position::own, &Position::captured, &Position::held, &Position::target}) {
        (debit.net.*sum).Add(at.*sum);
        credit.net.*sum = credit.net.*sum - at.*sum;
      }
      correction.AddEdge(debit.number, credit.number, BoundsOf(at, leg.amount == 0 ? 0 : units));
    }
    for (const auto& [account, node] : nodes) {
      const int room = node.net.own == WideAmount{} ? 0 : units;
      correction.AddEdge(node.fed_by, node.number,
                         nets == Nets::kFree ? Correction::Bounds{-room, room} : BoundsOf(node.net, room));
    }
    if (!correction.Solve()) return std::nullopt;
    LegAmounts step(target.size());
    for (size_t i = 0; i < step.size(); ++i) {
      step[i] = target[i] - order_.captured[i] + static_cast<Amount>(correction.flow(i));  // modulo 2^128
      if (step[i] > kTransferAmountMax) return std::nullopt;
    }
    return step;
  }

  const OrderShares& order_;
  std::string_view asset_;
  Amount amount_;
  WideAmount captured_;  // totals, which can be negative
  WideAmount held_;
  bool raises_;
};

}  // namespace

std::optional<std::vector<Amount>> SplitByShares(const OrderShares& order, Amount amount) {
  return ShareSplitter(order, amount).Split();
}

}  // namespace paxledger
