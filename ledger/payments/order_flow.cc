#include "ledger/payments/order_flow.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <utility>

#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/share_payers.h"

namespace paxledger {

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

OrderFlow::OrderFlow(const TransferRead& order) : terms_(TermsOfOrder(order.transaction)) {
  std::vector<Amount> own(order.transaction.transfers.size());
  for (size_t i = 0; i < own.size(); ++i) own[i] = AmountOf(order, i);
  legs_ = FlowOf(order, own);
  for (size_t i = 0; i < own.size(); ++i)
    RestoreReplacedAccount(order.transaction, order.transaction.transfers[i], &legs_[i]);
  if (const std::optional<Payers> payers = PayersOfShares(order.transaction)) {
    payers_ = hold_payers_ = share_payers_ = *payers;
    return;
  }
  MergeSources();
  // What a standby payer receives from other legs was not set off when the order was created, and so never is.
  const Payers paying = PayingParties(legs_);
  const Payers late_payers = SeparateLatePayers(order.transaction, paying);
  for (size_t i = terms_.booked; i < legs_.size(); ++i) {
    if (paying.contains(legs_[i].debit)) legs_[i].debit = {"", order.transaction.transfers[i].id};
  }
  MergeSources();
  for (size_t i = 0; i < own.size(); ++i) {
    if (order.transaction.transfers[i].kind != TransferKind::kHold) own[i] = 0;
  }
  if (std::ranges::count(own, 0U) == std::ssize(own))
    merged_into_.clear();  // its sources are never drawn again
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

void OrderFlow::MergeSources() {
  merged_into_.clear();
  for (const OrderTerms::Share& share : terms_.shares) {
    if (share.booked_leg >= terms_.booked) continue;
    for (const OrderTerms::Part& part : share.parts) {
      LedgerKey source = PartyOf(legs_[part.leg].debit);
      LedgerKey first = PartyOf(legs_[share.booked_leg].debit);
      if (source != first) merged_into_.emplace(std::move(source), std::move(first));
    }
  }
}

Payers OrderFlow::WithSponsors(Payers payers, const std::vector<FlowLeg>& legs) const {
  if (merged_into_.empty()) return payers;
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
    leg.debit = PartyOf(std::move(leg.debit));
    leg.credit = PartyOf(std::move(leg.credit));
  }
  Payers payers = PayersOf(legs);
  for (const auto& [source, into] : merged_into_) {
    if (payers.contains(PartyOf(into))) payers.insert(source);
  }
  return payers;
}

LedgerKey OrderFlow::PartyOf(LedgerKey account) const {
  for (auto into = merged_into_.find(account); into != merged_into_.end(); into = merged_into_.find(account))
    account = into->second;
  return account;
}

Payers OrderFlow::RefundedTo(const std::vector<Amount>& captured, const std::vector<Amount>& held) const {
  return Total(captured, payers_) + Total(held, payers_) == WideAmount{} ? PayersOf(With(captured)) : payers_;
}

std::vector<FlowLeg> OrderFlow::With(const std::vector<Amount>& amounts) const {
  std::vector<FlowLeg> legs = legs_;
  for (size_t i = 0; i < legs.size(); ++i) legs[i].amount = amounts[i];
  return legs;
}

WideAmount OrderFlow::Total(const std::vector<Amount>& amounts, const Payers& payers) const {
  return TotalOf(With(amounts), legs_.front().asset, payers);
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
    shares.legs.push_back({PartyOf(leg.debit), PartyOf(leg.credit), leg.asset, sum(own)});
    shares.captured.push_back(sum(captured));
    shares.held.push_back(sum(held));
  }
  return shares;
}

}  // namespace paxledger
