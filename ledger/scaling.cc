#include "ledger/scaling.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace paxledger {
namespace {

struct Net {
  std::string_view asset;
  WideAmount out;
  WideAmount in;
};

std::map<LedgerKey, Net> NetsOf(const std::vector<FlowLeg>& legs) {
  std::map<LedgerKey, Net> nets;
  for (const FlowLeg& leg : legs) {
    nets[leg.debit].out.Add(leg.amount);
    nets[leg.credit].in.Add(leg.amount);
    nets[leg.debit].asset = nets[leg.credit].asset = leg.asset;
  }
  return nets;
}

/// A closed flow whose edges carry `units + rest / whole`. What enters a node leaves it, so no node has exactly one fractional edge.
class Circulation {
 public:
  Circulation(Amount part, Amount whole) : part_(part), whole_(whole) {}

  size_t AddNode() {
    edges_at_.emplace_back();
    return edges_at_.size() - 1;
  }

  /// Adds an edge with the scaled amount, which flows backwards if it is negative. False: the amount or its share is too large.
  bool AddEdge(size_t from, size_t to, WideAmount amount) {
    if (amount.is_negative()) {
      std::swap(from, to);
      amount = WideAmount{} - amount;
    }
    if (amount > WideAmount(kTransferAmountMax)) return false;
    Edge edge{from, to, 0, 0};
    // Long multiplication, since the product can have 254 bits.
    for (int bit = 126; bit >= 0; --bit) {
      if (!Add(&edge, edge.units, edge.rest)) return false;
      if ((amount.low >> bit & 1) != 0 && !Add(&edge, part_ / whole_, part_ % whole_)) return false;
    }
    if (edge.units == kTransferAmountMax && edge.rest != 0) return false;
    edges_at_[from].push_back(edges_.size());
    edges_at_[to].push_back(edges_.size());
    edges_.push_back(edge);
    return true;
  }

  void Round() {
    for (size_t first = 0; first < edges_.size(); ++first) {
      while (edges_[first].rest != 0) Push(CycleFrom(edges_[first].from));
    }
  }

  Amount units(size_t edge) const { return edges_[edge].units; }

 private:
  struct Edge {
    size_t from;
    size_t to;
    Amount units;
    Amount rest;
  };
  struct Step {
    size_t edge;
    bool forward;
  };

  bool Add(Edge* edge, Amount units, Amount rest) const {
    edge->rest += rest;
    edge->units += units + edge->rest / whole_;
    edge->rest %= whole_;
    return edge->units <= kTransferAmountMax;
  }

  /// A cycle of fractional edges, in either direction, that can be reached from `node`.
  std::vector<Step> CycleFrom(size_t node) {
    constexpr size_t kUnseen = SIZE_MAX;
    std::vector<size_t> seen_at(edges_at_.size(), kUnseen);
    std::vector<Step> path;
    while (seen_at[node] == kUnseen) {
      seen_at[node] = path.size();
      const size_t next = *std::ranges::find_if(edges_at_[node], [&](size_t edge) {
        return edges_[edge].rest != 0 && (path.empty() || edge != path.back().edge);
      });
      path.push_back({next, edges_[next].from == node});
      node = path.back().forward ? edges_[next].to : edges_[next].from;
    }
    path.erase(path.begin(), path.begin() + static_cast<std::ptrdiff_t>(seen_at[node]));
    return path;
  }

  /// Pushes flow around the cycle until an edge is whole, in the direction that needs less.
  void Push(const std::vector<Step>& cycle) {
    Amount along = whole_;
    Amount against = whole_;
    for (const Step& step : cycle) {
      const Amount rest = edges_[step.edge].rest;
      along = std::min(along, step.forward ? whole_ - rest : rest);
      against = std::min(against, step.forward ? rest : whole_ - rest);
    }
    for (const Step& step : cycle) {
      Edge& edge = edges_[step.edge];
      if (step.forward == (along <= against)) {
        Add(&edge, 0, std::min(along, against));
      } else {
        edge.rest -= std::min(along, against);
      }
    }
  }

  Amount part_;
  Amount whole_;
  std::vector<Edge> edges_;
  std::vector<std::vector<size_t>> edges_at_;
};

}  // namespace

Payers PayersOf(const std::vector<FlowLeg>& legs) {
  Payers payers;
  for (const auto& [account, net] : NetsOf(legs)) {
    if (net.out > net.in) payers.insert(account);
  }
  return payers;
}

WideAmount TotalOf(const std::vector<FlowLeg>& legs, std::string_view asset) {
  return TotalOf(legs, asset, PayersOf(legs));
}

WideAmount NetOutflow(const std::vector<FlowLeg>& legs, std::string_view asset, const Payers& payers) {
  WideAmount net;
  for (const FlowLeg& leg : legs) {
    if (leg.asset != asset) continue;
    if (payers.contains(leg.debit)) net.Add(leg.amount);
    if (payers.contains(leg.credit)) net = net - leg.amount;
  }
  return net;
}

WideAmount TotalOf(const std::vector<FlowLeg>& legs, std::string_view asset, const Payers& payers) {
  const WideAmount net = NetOutflow(legs, asset, payers);
  return net.is_negative() ? WideAmount{} : net;
}

WideAmount HighestTotalOf(const std::vector<FlowLeg>& legs) {
  constexpr size_t kTriedAccountsMax = 10;
  std::map<LedgerKey, unsigned> bits;  // of the accounts that can end up as payers or as payees
  for (const auto& [account, net] : NetsOf(legs)) {
    if (net.in != WideAmount{} && net.out != WideAmount{} && bits.size() < kTriedAccountsMax)
      bits.emplace(account, 1U << bits.size());
  }
  const unsigned choices = 1U << bits.size();
  std::map<std::pair<unsigned, unsigned>, WideAmount> between;
  for (const FlowLeg& leg : legs) between[{bits[leg.debit], bits[leg.credit]}].Add(leg.amount);
  WideAmount highest;
  for (unsigned paying = 0; paying < choices; ++paying) {
    WideAmount total;
    for (const auto& [ends, amount] : between) {
      if ((ends.first & ~paying) == 0 && (ends.second & paying) == 0) total.Add(amount);
    }
    highest = std::max(highest, total);
  }
  return highest;
}

std::optional<std::vector<Amount>> ScaleLegs(const std::vector<FlowLeg>& legs, Amount part, Amount whole) {
  return ScaleLegs(legs, part, whole, PayersOf(legs));
}

std::optional<std::vector<Amount>> ScaleLegs(const std::vector<FlowLeg>& legs, Amount part, Amount whole,
                                             const Payers& payers) {
  if (whole == 0 || whole > kTransferAmountMax || part > kTransferAmountMax) return std::nullopt;
  Circulation flow(part, whole);
  const std::map<LedgerKey, Net> nets = NetsOf(legs);
  std::map<LedgerKey, size_t> nodes;
  for (const auto& [account, net] : nets) nodes[account] = flow.AddNode();
  bool fits = true;
  for (const FlowLeg& leg : legs)
    fits = fits && flow.AddEdge(nodes[leg.debit], nodes[leg.credit], leg.amount);
  // For each asset a source feeds the payers, a sink drains the payees, and the total returns from the sink to the source.
  struct Ends {
    size_t source;
    size_t sink;
    WideAmount total;
  };
  std::map<std::string_view, Ends> assets;
  for (const auto& [account, net] : nets) {
    if (!assets.contains(net.asset)) assets[net.asset] = {flow.AddNode(), flow.AddNode(), {}};
    Ends& ends = assets[net.asset];
    const bool counts = payers.contains(account);  // the sink feeds the others directly
    if (counts) ends.total.Add(net.out - net.in);
    fits = fits && flow.AddEdge(counts ? ends.source : ends.sink, nodes[account], net.out - net.in);
  }
  for (const auto& [asset, ends] : assets) fits = fits && flow.AddEdge(ends.sink, ends.source, ends.total);
  if (!fits) return std::nullopt;
  flow.Round();
  std::vector<Amount> amounts(legs.size());
  for (size_t i = 0; i < legs.size(); ++i) amounts[i] = flow.units(i);
  return amounts;
}

}  // namespace paxledger
