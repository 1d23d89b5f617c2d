#include "ledger/payments/share_payers.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/formats/shard_names.h"
#include "ledger/payments/order_flow.h"
#include "ledger/payments/stored_request.h"
#include "ledger/share_deductions.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

/// Fixed parts and bounds count for less and less as an order is raised.
ShareRules RatesAlone(ShareRules rules) {
  for (std::optional<ShareRule>& rule : rules) {
    if (!rule.has_value()) continue;
    rule->fixed = rule->min = 0;
    rule->max = kTransferAmountMax;
  }
  return rules;
}

/// By the ledgers' names in the request.
Payers RequestedPayers(const SourcedRequest& request) {
  const std::vector<Transfer>& legs = request.transaction.transfers;
  const ShareRules& rules = request.rules;
  const std::vector<LegAccounts> accounts = AccountsOfLegs(legs);
  const DeductedFrom from = FindDeductions(rules, accounts);
  const std::vector<Amount> by_rates = AmountsOfNewOrder(legs, RatesAlone(rules)).amounts;
  const std::vector<Amount> amounts = AmountsOfNewOrder(legs, rules).amounts;

  std::vector<std::set<LedgerKey>> debited(legs.size());  // the debit account, or all sources
  std::vector<size_t> roots;                              // the leg with an amount at which each chain begins
  std::map<LedgerKey, WideAmount> spent;
  std::map<LedgerKey, WideAmount> earned;
  for (size_t i = 0; i < legs.size(); ++i) {
    const std::optional<ShareRule>& rule = rules[i];
    if (request.sources[i].empty()) debited[i].insert(accounts[i].debit);
    for (const FundingSource& source : request.sources[i]) debited[i].insert({"", source.account});
    roots.push_back(rule.has_value() ? roots[rule->of.front()] : i);
    const std::set<LedgerKey>& buyers = debited[roots[i]];
    for (const LedgerKey& account : debited[i])
      spent[account].Add(buyers.contains(account) && !from[i].has_value() ? amounts[i] : 0);
    const bool is_cashback = rule.has_value() && buyers.contains(accounts[i].credit);
    if (!is_cashback) earned[accounts[i].credit].Add(std::max(amounts[i], by_rates[i]));
  }
  Payers payers;
  for (const auto& [account, amount] : spent) {
    if (const auto income = earned.find(account); income == earned.end() || amount > income->second)
      payers.insert(account);
  }
  return payers;
}

void Join(const LedgerKey& account, const LedgerKey& other, Parties* parties) {
  LedgerKey party = PartyOf(*parties, account);
  LedgerKey into = PartyOf(*parties, other);
  if (party != into) parties->emplace(std::move(party), std::move(into));
}

}  // namespace

LedgerKey PartyOf(const Parties& parties, LedgerKey account) {
  for (auto into = parties.find(account); into != parties.end(); into = parties.find(account))
    account = into->second;
  return account;
}

Parties PartiesOfSources(const OrderTerms& terms, const std::vector<FlowLeg>& legs) {
  Parties parties;
  for (const OrderTerms::Share& share : terms.shares) {
    if (share.booked_leg >= terms.booked) continue;
    for (const OrderTerms::Part& part : share.parts) {
      if (part.leg < legs.size()) Join(legs[part.leg].debit, legs[share.booked_leg].debit, &parties);
    }
  }
  return parties;
}

bool ReturnsMoney(const Transaction& transaction) {
  const Transfer& first = transaction.transfers.front();
  return (first.kind == TransferKind::kReverse) == first.extras->payment.empty();
}

std::optional<SharePayers> PayersOfShares(const Transaction& order) {
  const std::optional<SourcedRequest> request =
      HasSources(order) && !IsDeclared(order) ? ReadOrderRequest(*order.derived) : std::nullopt;
  if (!request.has_value() ||
      std::ranges::none_of(request->rules, [](const auto& rule) { return rule.has_value(); }))
    return std::nullopt;
  const Payers requested = RequestedPayers(*request);
  Payers payers;
  for (const Transfer& leg : order.transfers) {
    if (requested.contains({std::string(ClientsName(leg.debit_ledger)), leg.debit_account}))
      payers.insert(DebitKey(order, leg));
    if (requested.contains({std::string(ClientsName(leg.credit_ledger)), leg.credit_account}))
      payers.insert(CreditKey(order, leg));
  }
  Parties parties;  // a source that paid nothing has no leg, but can still receive one
  for (const std::vector<FundingSource>& sources : request->sources) {
    for (const FundingSource& source : sources)
      Join({order.ledger, source.account}, {order.ledger, sources.front().account}, &parties);
  }
  return SharePayers{std::move(payers), std::move(parties)};
}

void RestoreReplacedAccounts(const Transaction& transaction, const Transfer& transfer, FlowLeg* leg) {
  const std::optional<PaidFor>& replaced = transfer.extras->paid_for;
  if (!replaced.has_value()) return;
  const bool undoes = TypeOfTransfer(transfer) == TransferType::kRefundReversal;
  (undoes ? leg->credit : leg->debit) =
      LedgerKey{std::string(replaced->LedgerOr(transaction.ledger)), replaced->account};
  if (replaced->recipient.empty()) return;
  (undoes ? leg->debit : leg->credit) =
      LedgerKey{std::string(replaced->RecipientLedgerOr(transaction.ledger)), replaced->recipient};
}

bool NeedsPayersOfOrder(const TransferRead& follow_up) {
  const Transaction& body = follow_up.transaction;
  const auto has_name = [](const Transfer& leg) { return !leg.extras->name.empty(); };
  if (follow_up.result.state != TransactionState::kCommitted || body.derived->order.empty() ||
      IsDeclared(body) || std::ranges::none_of(body.transfers, has_name) ||
      TypeOfTransaction(body.transfers) > TransferType::kHold)
    return false;
  std::vector<FlowLeg> legs = OrderFlow(follow_up).legs();
  const bool returns_money = ReturnsMoney(body);
  std::map<LedgerKey, std::pair<WideAmount, WideAmount>> out_and_in;
  for (FlowLeg& leg : legs) {
    if (returns_money) std::swap(leg.debit, leg.credit);
    out_and_in[leg.debit].first.Add(leg.amount);
    out_and_in[leg.credit].second.Add(leg.amount);
  }
  std::vector<WideAmount> paid;
  for (const auto& [account, sums] : out_and_in) {
    const auto& [out, in] = sums;
    if (out == in || out == WideAmount{}) continue;
    if (in != WideAmount{}) return true;
    paid.push_back(out);
  }
  // A payer can also be among those that only receive, and then the request's amount is less.
  const Amount asked = ReadFollowUpRequest(*body.derived).value_or(FollowUpRequest{}).amount;
  return paid.size() > 1 || (asked != 0 && paid != std::vector{WideAmount(asked)});
}

Payers PayersOfFollowUp(const Transaction& follow_up, const std::vector<FlowLeg>& legs,
                        const Payers& of_order) {
  Payers inherited;
  std::map<std::string_view, std::vector<FlowLeg>> by_asset;
  for (const FlowLeg& leg : legs) {
    by_asset[leg.asset].push_back(leg);
    // What the order's payers get back is what all other accounts pay.
    for (const LedgerKey* account : {&leg.debit, &leg.credit}) {
      if (of_order.contains(*account) != ReturnsMoney(follow_up)) inherited.insert(*account);
    }
  }
  for (const auto& [asset, in_asset] : by_asset) {
    if (TotalOf(in_asset, asset, inherited) != WideAmount{}) continue;
    for (const FlowLeg& leg : in_asset) {
      inherited.erase(leg.debit);
      inherited.erase(leg.credit);
    }
    inherited.merge(PayersOf(in_asset));
  }
  return inherited;
}

}  // namespace paxledger
