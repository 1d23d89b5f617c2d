#include "ledger/payments/source_bodies.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/wide_amount.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/stored_request.h"
#include "ledger/share_deductions.h"

namespace paxledger {
namespace {

std::vector<Guard> GuardsOf(const SourcedRequest& request, const std::vector<Amount>& amounts,
                            const SourceBalances& balances, ShardId shard) {
  std::map<std::string, Amount> wanted;
  const auto want = [&](const std::string& account, Amount amount) {
    wanted[account] = std::min(wanted[account] + amount, kTransferAmountMax);
  };
  for (size_t i = 0; i < request.sources.size(); ++i) {
    const Transfer& leg = request.transaction.transfers[i];
    if (request.sources[i].empty() && leg.debit_ledger.empty()) want(leg.debit_account, amounts[i]);
    for (const FundingSource& source : request.sources[i])
      want(source.account, std::min(source.most, amounts[i]));
  }
  std::vector<Guard> guards;
  for (const auto& source : balances) guards.push_back(GuardOfSource(source, shard, wanted[source.first]));
  return guards;
}

void CountCredit(const Transfer& leg, FundsBySource* funds) {
  const auto source = leg.credit_ledger.empty() ? funds->find(leg.credit_account) : funds->end();
  if (source == funds->end()) return;
  source->second.exists = true;  // if the chart does not open it, the shard declines this leg
  // A leg that is held on its own can be voided on its own, so it funds nothing.
  if (leg.kind == TransferKind::kMove || leg.extras->as_one) source->second.credits.Add(leg.amount);
}

/// Appends the transfers that pay `leg`, and takes their amounts from `funds`.
void Draw(const Transfer& leg, const std::vector<FundingSource>& sources, FundsBySource* funds,
          Expansion* expansion) {
  std::vector<Transfer>& transfers = expansion->transaction.transfers;
  const size_t first = transfers.size();
  const auto append = [&](const FundingSource& source, Amount amount) {
    Transfer& part = transfers.emplace_back(leg);
    part.debit_account = source.account;
    part.amount = amount;
    if (transfers.size() > first + 1)
      part.conditions.clear();  // they are about the state before the transfer
  };
  Amount owed = leg.amount;
  // The record shows what the earlier sources would pay, and what that leaves for this one.
  const auto decline = [&](const FundingSource& source, Outcome reason) {
    while (transfers.size() > first && (owed == 0 || transfers.back().debit_account == source.account)) {
      owed += transfers.back().amount;
      transfers.pop_back();
    }
    if (!expansion->decline.any()) expansion->decline = {reason, static_cast<uint32_t>(transfers.size())};
    append(source, owed);
  };
  for (const FundingSource& source : sources) {
    SourceFunds& left = (*funds)[source.account];
    if (!left.exists && source.reach != SourceReach::kUnlimited)
      return decline(source, Outcome::kDebitAccountNotFound);
    const Amount amount = left.UpTo(std::min(owed, source.most), source.reach);
    if (amount != 0) append(source, amount);
    left.debits.Add(amount);
    owed -= amount;
  }
  if (owed == 0) return;
  if (!expansion->decline.any()) {
    expansion->transaction.derived.Edit().total = leg.amount;
    expansion->transaction.derived.Edit().left = leg.amount - owed;
  }
  decline(sources.back(), Outcome::kInsufficientFunds);
}

/// A credit or an overdraft first covers a deficit, which the guard of the available balance does not see.
void AddDeficitGuards(const SourcedRequest& request, const SourceBalances& balances,
                      const FundsBySource& funds, ShardId shard, std::vector<Guard>* guards) {
  std::set<std::string_view> overdrawn;
  for (const std::vector<FundingSource>& sources : request.sources) {
    for (const FundingSource& source : sources) {
      if (source.reach == SourceReach::kOverdraft) overdrawn.insert(source.account);
    }
  }
  for (const auto& [account, balance] : balances) {
    if (!balance.has_value()) continue;
    const bool uses_overdraft = overdrawn.contains(account);
    if (balance->available == 0 && (uses_overdraft || funds.at(account).credits != WideAmount{}))
      guards->push_back({Guard::Of::kDeficit, shard, account, 1, balance->deficit, 0});
    if (uses_overdraft) guards->push_back(GuardOfOverdraft(account, *balance, shard));
  }
}

}  // namespace

Guard GuardOfOverdraft(const std::string& account, const SourceBalance& balance, ShardId shard) {
  return {Guard::Of::kOverdraft, shard, account, 1, balance.overdraft, 0};
}

Guard GuardOfSource(const SourceBalances::value_type& source, ShardId shard, Amount wanted) {
  const auto& [account, balance] = source;
  return {Guard::Of::kAccount,
          shard,
          account,
          balance.has_value() ? uint8_t{1} : uint8_t{0},
          std::min(balance.value_or(SourceBalance{}).available, wanted),
          wanted};
}

void RequireCustomerAsset(const std::optional<std::string>& asset, Expansion* order) {
  if (!asset.has_value() && !order->decline.any()) order->decline = {Outcome::kDebitAccountNotFound, 0};
  for (Transfer& leg : order->transaction.transfers) {
    if (leg.asset.empty() && SignOf(leg.extras->customer) != 0) leg.asset = asset.value_or("");
  }
}

Expansion ExpandSources(const SourcedRequest& request, const SourceBalances& balances, ShardId shard,
                        uint32_t level) {
  const Transaction& asked = request.transaction;
  const ShareAmounts shares = AmountsOfNewOrder(asked.transfers, request.rules);
  Derivation derived{TransferKind::kMove,
                     {},
                     RequestText(request),
                     {shard},
                     GuardsOf(request, shares.amounts, balances, shard)};
  Expansion expansion{{asked.ledger, asked.id, {}, Boxed(std::move(derived)), asked.submission}, {}, {}};
  FundsBySource funds;
  for (const auto& [account, balance] : balances) {
    const SourceBalance before = balance.value_or(SourceBalance{});
    funds[account] = {balance.has_value(), before.available, before.deficit, before.overdraft};
  }
  for (size_t i = 0; i < asked.transfers.size(); ++i) {
    Transfer leg = asked.transfers[i];
    leg.amount = shares.amounts[i];
    if (leg.amount == 0) continue;
    if (shares.exceeded == i && !expansion.decline.any()) {
      expansion.transaction.derived.Edit().total = shares.needed;
      expansion.transaction.derived.Edit().left = shares.available;
      expansion.decline = {Outcome::kSharesExceedAmount,
                           static_cast<uint32_t>(expansion.transaction.transfers.size())};
    }
    if (request.sources[i].empty()) {
      expansion.transaction.transfers.push_back(leg);
      if (leg.debit_ledger.empty() && funds.contains(leg.debit_account))
        funds[leg.debit_account].debits.Add(leg.amount);
    } else {
      Draw(leg, request.sources[i], &funds, &expansion);
    }
    if (IsActive(Feature::kOrderChecks, level)) CountCredit(leg, &funds);
  }
  AddDeficitGuards(request, balances, funds, shard, &expansion.transaction.derived.Edit().guards);
  // Legs of 0 can join the only booked leg later, and must then be held as one with it.
  const bool has_legs_of_zero = std::ranges::count(shares.amounts, 0U) != 0;
  NumberTransfers(
      asked.transfers.front().extras->as_one && !has_legs_of_zero ? HeldAs::kOne : HeldAs::kTheyAre,
      &expansion.transaction);
  return expansion;
}

}  // namespace paxledger
