#include "ledger/payments/order_flow.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>

#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/share_payers.h"

namespace paxledger {
namespace {

/// At least 0.
WideAmount HighestOf(const std::map<LedgerKey, WideAmount>& nets) {
  WideAmount highest;
  for (const auto& [party, net] : nets) {
    if (!net.is_negative()) highest = std::max(highest, net);
  }
  return highest;
}

}  // namespace

std::vector<FlowLeg> FlowOf(const TransferRead& order, const std::vector<Amount>& amounts) {
  const Transaction& transaction = order.transaction;
  std::vector<FlowLeg> legs;
  for (size_t i = 0; i < amounts.size(); ++i) {
    const Transfer& leg = transaction.transfers[i];
    const bool named = !leg.asset.empty() || i >= order.result.assets.size();
    legs.push_back({DebitKey(transaction, leg), CreditKey(transaction, leg),
                    named ? leg.asset : order.result.assets[i], amounts[i]});
  }
  return legs;
}

LedgerKey SubAccount(LedgerKey account, size_t line) {
  account.id.append("\n").append(std::to_string(line));  // no id has that character
  return account;
}

OrderFlow::OrderFlow(const TransferRead& order, const std::optional<SharePayers>& of_order)
    : terms_(TermsOfOrder(order.transaction)), returns_money_(ReturnsMoney(order.transaction)) {
  const Transaction& transaction = order.transaction;
  std::vector<Amount> own(transaction.transfers.size());
  for (size_t i = 0; i < own.size(); ++i) own[i] = AmountOf(order, i);
  legs_ = FlowOf(order, own);
  for (size_t i = 0; i < own.size(); ++i)
    RestoreReplacedAccounts(transaction, transaction.transfers[i], &legs_[i]);
  if (IsDeclared(transaction)) {
    DeclareCustomer(transaction);
  } else if (of_order.has_value()) {
    payers_ = PayersOfFollowUp(transaction, legs_, of_order->accounts);
    parties_ = of_order->parties;
    has_fixed_payers_ = true;
  } else if (std::optional<SharePayers> payers = PayersOfShares(transaction)) {
    payers_ = std::move(payers->accounts);
    parties_ = std::move(payers->parties);
  } else {
    FindNetPayers(transaction, std::move(own));
    return;
  }
  hold_payers_ = share_payers_ = payers_;
}

void OrderFlow::DeclareCustomer(const Transaction& order) {
  const LedgerKey customer;
  for (size_t i = 0; i < legs_.size(); ++i) {
    if (const int sign = SignOf(order.transfers[i].extras->customer))
      ((sign > 0) != returns_money_ ? legs_[i].debit : legs_[i].credit) = customer;
    if (returns_money_) payers_.insert({legs_[i].debit, legs_[i].credit});
  }
  payers_.erase(customer);
  if (!returns_money_) payers_.insert(customer);
  has_fixed_payers_ = true;
}

void OrderFlow::AddToPool(size_t leg, PoolSide side, size_t pool) {
  LedgerKey& account = (side == PoolSide::kPaysIn) != returns_money_ ? legs_[leg].credit : legs_[leg].debit;
  if (account == LedgerKey{}) return;  // the customer
  const bool is_payer = payers_.contains(account);
  account = SubAccount(std::move(account), pool);
  for (Payers* payers : {&payers_, &hold_payers_, &share_payers_}) {
    if (is_payer) payers->insert(account);
  }
}

void OrderFlow::FindNetPayers(const Transaction& order, std::vector<Amount> own) {
  merged_ = PartiesOfSources(terms_, legs_);
  // What a standby payer receives from other legs was not set off when the order was created, and so never is.
  const Payers paying = PayingParties(legs_);
  const Payers late_payers = SeparateLatePayers(order, paying);
  for (size_t i = terms_.booked; i < legs_.size(); ++i) {
    if (paying.contains(legs_[i].debit)) legs_[i].debit = {"", order.transfers[i].id};
  }
  parties_ = merged_ = PartiesOfSources(terms_, legs_);
  for (size_t i = 0; i < own.size(); ++i) {
    if (order.transfers[i].kind != TransferKind::kHold) own[i] = 0;
  }
  if (std::ranges::count(own, 0U) == std::ssize(own)) merged_.clear();  // its sources are never drawn again
  payers_ = WithSponsors(PayingParties(legs_), legs_);
  share_payers_ = PayingParties(With(own));
  hold_payers_ = WithSponsors(share_payers_, With(own));
  for (Payers* payers : {&payers_, &share_payers_, &hold_payers_})
    payers->insert(late_payers.begin(), late_payers.end());
}

Payers OrderFlow::SeparateLatePayers(const Transaction& order, const Payers& paying) {
  Payers late_payers;
  std::set<LedgerKey> credited;
  for (size_t i = 0; !terms_.standby.empty() && i < legs_.size(); ++i) credited.insert(legs_[i].credit);
  for (size_t i = terms_.booked; i < legs_.size(); ++i) {
    const Transfer& leg = order.transfers[i];
    if (!leg.extras->unbooked || (credited.contains(legs_[i].debit) && !paying.contains(legs_[i].debit)))
      continue;
    legs_[i].debit = {"", leg.id};
    late_payers.insert(legs_[i].debit);
  }
  return late_payers;
}

Payers OrderFlow::WithSponsors(Payers payers, const std::vector<FlowLeg>& legs) const {
  if (merged_.empty()) return payers;
  std::set<LedgerKey> credited;
  for (const FlowLeg& leg : legs) {
    if (leg.amount != 0) credited.insert(leg.credit);
  }
  for (const OrderTerms::Share& share : terms_.shares) {
    if (share.booked_leg >= terms_.booked) credited.insert(legs[share.booked_leg].credit);
  }
  for (const FlowLeg& leg : legs) {
    if (!credited.contains(leg.debit)) payers.insert(leg.debit);
  }
  return payers;
}

Payers OrderFlow::PayingParties(std::vector<FlowLeg> legs) const {
  for (FlowLeg& leg : legs) {
    leg.debit = PartyOf(merged_, std::move(leg.debit));
    leg.credit = PartyOf(merged_, std::move(leg.credit));
  }
  Payers payers = PayersOf(legs);
  for (const auto& [source, into] : merged_) {
    if (payers.contains(PartyOf(merged_, into))) payers.insert(source);
  }
  return payers;
}

Payers OrderFlow::RefundedTo(const std::vector<Amount>& captured, const std::vector<Amount>& held) const {
  const bool are_used = has_fixed_payers_ || Total(captured, payers_) + Total(held, payers_) != WideAmount{};
  return are_used ? payers_ : PayersOf(With(captured));
}

OrderFlow OrderFlow::WithHoldPayers(const Payers& payers) const {
  OrderFlow flow = *this;
  flow.hold_payers_ = flow.share_payers_ = payers;
  for (const LedgerKey& account : hold_payers_) {
    if (!share_payers_.contains(account)) flow.share_payers_.erase(account);  // a sponsor
  }
  return flow;
}

std::vector<FlowLeg> OrderFlow::With(const std::vector<Amount>& amounts) const {
  std::vector<FlowLeg> legs = legs_;
  for (size_t i = 0; i < legs.size(); ++i) legs[i].amount = amounts[i];
  return legs;
}

WideAmount OrderFlow::Total(const std::vector<Amount>& amounts, const Payers& payers) const {
  return TotalOf(With(amounts), legs_.front().asset, payers);
}

std::map<LedgerKey, WideAmount> OrderFlow::NetsOfParties(const std::vector<Amount>& amounts,
                                                         const Payers& payers, std::string_view asset) const {
  std::map<LedgerKey, WideAmount> nets;
  for (size_t i = 0; i < legs_.size(); ++i) {
    const FlowLeg& leg = legs_[i];
    if (leg.asset != (asset.empty() ? legs_.front().asset : asset)) continue;
    for (const LedgerKey* account : {&leg.debit, &leg.credit}) {
      if (payers.contains(*account) == returns_money_) continue;
      WideAmount& net = nets[PartyOf(parties_, *account)];
      net = (account == &leg.debit) != returns_money_ ? net + amounts[i] : net - amounts[i];
    }
  }
  return nets;
}

Payers OrderFlow::Counted(const std::vector<Amount>& amounts, const Payers& payers,
                          std::string_view asset) const {
  const std::map<LedgerKey, WideAmount> nets = NetsOfParties(amounts, payers, asset);
  WideAmount total;
  for (const auto& [party, net] : nets) total.Add(net);
  // Otherwise an amount could come from what one payer owes another, and a refund would charge the customer.
  if (total.is_negative() || total == WideAmount{}) return payers;
  if (HighestOf(nets) <= total) return payers;
  Payers counted = payers;
  for (const FlowLeg& leg : legs_) {
    for (const LedgerKey* account : {&leg.debit, &leg.credit}) {
      const auto net = nets.find(PartyOf(parties_, *account));
      if (net == nets.end() || !net->second.is_negative()) continue;
      if (returns_money_) counted.insert(*account);
      if (!returns_money_) counted.erase(*account);
    }
  }
  return counted;
}

WideAmount OrderFlow::Reported(const std::vector<Amount>& amounts, const Payers& payers,
                               std::string_view asset) const {
  return TotalOf(With(amounts), asset.empty() ? legs_.front().asset : asset, Counted(amounts, payers, asset));
}

WideAmount OrderFlow::HighestNet(const std::vector<Amount>& amounts, const Payers& payers) const {
  return HighestOf(NetsOfParties(amounts, payers, {}));
}

OrderShares OrderFlow::Shares(const std::vector<Amount>& captured, const std::vector<Amount>& held) const {
  OrderShares shares{{}, share_payers_, {}, {}};
  std::vector<Amount> own(legs_.size());
  std::ranges::transform(legs_, own.begin(), &FlowLeg::amount);
  for (const OrderTerms::Share& share : terms_.shares) {
    const auto sum = [&share](const std::vector<Amount>& amounts) {
      WideAmount total;
      for (const OrderTerms::Part& part : share.parts) total.Add(amounts[part.leg]);
      return CappedAmount(total);
    };
    const FlowLeg& leg = legs_[share.booked_leg];
    shares.legs.push_back({PartyOf(merged_, leg.debit), PartyOf(merged_, leg.credit), leg.asset, sum(own)});
    shares.captured.push_back(sum(captured));
    shares.held.push_back(sum(held));
  }
  return shares;
}

}  // namespace paxledger
