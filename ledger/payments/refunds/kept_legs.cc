#include "ledger/payments/refunds/kept_legs.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "ledger/payments/order_flow.h"

namespace paxledger {
namespace {

class LegLowering {
 public:
  LegLowering(std::vector<FlowLeg> legs, const std::set<LedgerKey>& pass_through) : legs_(std::move(legs)) {
    for (const LedgerKey& account : pass_through) accounts_.try_emplace(account);
    for (size_t i = 0; i < legs_.size(); ++i) {
      if (Junction* debit = Find(legs_[i].debit)) debit->outgoing.push_back(i);
      if (Junction* credit = Find(legs_[i].credit)) credit->incoming.push_back(i);
    }
  }

  void Lower(size_t leg, Amount to) {
    NoteLowered(leg, WideAmount(std::exchange(legs_[leg].amount, to) - to));
  }

  void NoteLowered(size_t leg, const WideAmount& by) {
    if (Junction* debit = Find(legs_[leg].debit)) debit->surplus = debit->surplus + by;
    if (Junction* credit = Find(legs_[leg].credit)) credit->surplus = credit->surplus - by;
  }

  /// Passes each surplus upstream (kCredit: the incoming legs are lowered), or each shortfall downstream (kDebit).
  bool Balance(Side side) {
    // Without a cycle, each round finishes at least one account.
    for (size_t round = 0; round <= accounts_.size(); ++round) {
      bool changed = false;
      for (auto& [key, account] : accounts_) {
        const WideAmount excess = side == Side::kCredit ? account.surplus : WideAmount{} - account.surplus;
        if (excess.is_negative() || excess == WideAmount{}) continue;
        if (!LowerTogether(side == Side::kCredit ? account.incoming : account.outgoing, excess)) return false;
        account.surplus = {};
        changed = true;
      }
      if (!changed) return true;
    }
    return false;
  }

  std::vector<Amount> amounts() const {
    std::vector<Amount> amounts(legs_.size());
    std::ranges::transform(legs_, amounts.begin(), &FlowLeg::amount);
    return amounts;
  }

 private:
  struct Junction {
    std::vector<size_t> incoming;
    std::vector<size_t> outgoing;
    WideAmount surplus;  // by how much its net has risen; it can be negative
  };

  Junction* Find(const LedgerKey& account) {
    const auto found = accounts_.find(account);
    return found == accounts_.end() ? nullptr : &found->second;
  }

  bool LowerTogether(const std::vector<size_t>& numbers, const WideAmount& by) {
    std::vector<FlowLeg> legs;
    WideAmount sum;
    for (const size_t number : numbers) sum.Add(legs.emplace_back(legs_[number]).amount);
    if (sum.high != 0) return false;
    const std::optional<std::vector<Amount>> lowered =
        sum <= by ? std::vector<Amount>(legs.size()) : ScaleLegs(legs, (sum - by).low, sum.low);
    if (!lowered.has_value()) return false;
    for (size_t n = 0; n < numbers.size(); ++n) Lower(numbers[n], (*lowered)[n]);
    return true;
  }

  std::vector<FlowLeg> legs_;
  std::map<LedgerKey, Junction> accounts_;
};

}  // namespace

std::set<LedgerKey> PassThroughAccounts(const std::vector<FlowLeg>& legs) {
  std::map<LedgerKey, WideAmount> nets;
  for (const FlowLeg& leg : legs) {
    if (leg.amount == 0) continue;
    nets[leg.credit].Add(leg.amount);
    nets[leg.debit] = nets[leg.debit] - leg.amount;
  }
  std::set<LedgerKey> accounts;
  for (const auto& [account, net] : nets) {
    if (net == WideAmount{}) accounts.insert(account);
  }
  return accounts;
}

ItemsOfLegs FindItems(const OrderTerms& terms, const std::vector<size_t>& numbers) {
  ItemsOfLegs of_lines(terms.lines.size());
  for (size_t i = 0; i < of_lines.size(); ++i) {
    const std::optional<ShareRule>& rule = terms.lines[i].rule;
    if (!rule.has_value()) continue;
    const size_t base = rule->of.front();
    of_lines[i] = of_lines[base] = of_lines[base].value_or(base);
  }
  ItemsOfLegs items;
  for (const size_t leg : numbers) items.push_back(of_lines[terms.line_of_leg[leg]]);
  return items;
}

std::vector<FlowLeg> SeparateItems(std::vector<FlowLeg> legs, const ItemsOfLegs& items,
                                   const std::set<LedgerKey>& accounts) {
  for (size_t i = 0; i < items.size(); ++i) {
    const std::optional<size_t> item = items[i];
    for (LedgerKey* account : {&legs[i].debit, &legs[i].credit}) {
      if (item.has_value() && accounts.contains(*account)) *account = SubAccount(*account, *item);
    }
  }
  return legs;
}

std::optional<std::vector<Amount>> WithoutKeptLegs(std::vector<FlowLeg> legs, const std::vector<bool>& kept,
                                                   const std::vector<Amount>& excess,
                                                   const std::set<LedgerKey>& pass_through,
                                                   const ItemsOfLegs& items) {
  std::vector<Amount> amounts(legs.size());
  for (size_t i = 0; i < legs.size(); ++i) amounts[i] = kept[i] ? 0 : legs[i].amount;
  const auto balance = [&](const std::vector<FlowLeg>& flow, const std::set<LedgerKey>& junctions) {
    LegLowering lowering(flow, junctions);
    for (size_t i = 0; i < flow.size(); ++i) {
      lowering.Lower(i, amounts[i]);
      lowering.NoteLowered(i, WideAmount{} - excess[i]);
    }
    const bool has_ended = lowering.Balance(Side::kCredit) && lowering.Balance(Side::kDebit);
    amounts = lowering.amounts();
    return has_ended;
  };
  const std::vector<FlowLeg> by_item = SeparateItems(legs, items, pass_through);
  const std::set<LedgerKey> balanced = PassThroughAccounts(by_item);
  std::set<LedgerKey> of_items;
  for (size_t i = 0; i < legs.size(); ++i) {
    for (const auto side : {&FlowLeg::debit, &FlowLeg::credit}) {
      const LedgerKey& account = by_item[i].*side;
      if (account == legs[i].*side) continue;
      of_items.insert(account);
      if (balanced.contains(account)) legs[i].*side = account;
    }
  }
  if (!balance(by_item, of_items) || !balance(legs, pass_through)) return std::nullopt;
  return amounts;
}

}  // namespace paxledger
