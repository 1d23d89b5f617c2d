#include "ledger/payments/holds/source_draws.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <utility>

#include "base/level.h"
#include "base/planted.h"

namespace paxledger {
namespace {

/// Null: the account is not a source, or its balance was not read.
SourceFunds* FundsOf(FundsBySource& funds, const std::string& ledger, const std::string& account) {
  const auto found = ledger.empty() ? funds.find(account) : funds.end();
  return found == funds.end() ? nullptr : &found->second;
}

/// It states the amounts of legs, and they may exceed the holds.
bool RaisesByLeg(const FollowUpRequest& request) {
  return request.over_capture || (request.kind == TransferKind::kAdjust && !request.amounts.empty());
}

bool IsOpen(const TransferRead& order, size_t leg) {
  const FollowUp* row = RowOfTransfer(order, leg);
  return row != nullptr && row->status == FollowUpStatus::kHeld;
}

}  // namespace

SourceBalances SourcesToRead(const FollowUpRequest& request, const Transaction& order) {
  SourceBalances sources;
  if (!HasSources(order) || request.kind == TransferKind::kReverse ||
      (request.amount == 0 && !RaisesByLeg(request)))
    return sources;
  for (const OrderTerms::Share& share : TermsOfOrder(order).shares) {
    for (const OrderTerms::Part& part : share.parts) {
      if (share.has_sources() && part.reach != SourceReach::kUnlimited)
        sources.try_emplace(order.transfers[part.leg].debit_account);
    }
  }
  const auto funds_source = [&](const Transfer& leg) {
    return leg.extras->as_one && sources.contains(leg.credit_account);
  };
  if (request.kind == TransferKind::kPost && !request.over_capture &&
      std::ranges::none_of(order.transfers, funds_source))
    sources.clear();
  return sources;
}

SourceDraws::SourceDraws(const FollowUpRequest& request, const OrderState& state, const OrderTerms& terms,
                         const std::vector<Amount>& captured, const std::vector<Amount>& held)
    : request_(request),
      state_(state),
      legs_(state.order.transaction.transfers),
      terms_(terms),
      captured_(captured),
      held_(held) {}

FundsBySource SourceDraws::FundsWith(const std::vector<Amount>& shares) const {
  FundsBySource pending;
  for (size_t i = 0; i < legs_.size() && !state_.sources.empty(); ++i) {
    const Transfer& leg = legs_[i];
    if (!IsOpen(state_.order, i)) continue;  // what it released is in the balance already
    if (leg.debit_ledger.empty()) pending[leg.debit_account].credits.Add(held_[i]);
    if (leg.credit_ledger.empty() && leg.extras->as_one) pending[leg.credit_account].debits.Add(held_[i]);
  }
  FundsBySource funds;
  for (const auto& [account, balance] : state_.sources) {
    const SourceBalance now = balance.value_or(SourceBalance{});
    funds[account] = {true, WideAmount(now.available) + pending[account].UpTo(kTransferAmountMax),
                      now.deficit, now.overdraft};
  }
  std::set<std::string_view> drawn_later;  // as when the order was created, a credit funds only later legs
  for (size_t n = shares.size(); n-- > 0;) {
    const OrderTerms::Share& share = terms_.shares[n];
    const Transfer& leg = legs_[share.booked_leg];
    SourceFunds* credited = FundsOf(funds, leg.credit_ledger, leg.credit_account);
    if (credited != nullptr && leg.extras->as_one && drawn_later.contains(leg.credit_account))
      credited->credits.Add(shares[n]);
    if (share.has_sources()) {
      for (const OrderTerms::Part& part : share.parts) drawn_later.insert(legs_[part.leg].debit_account);
    } else if (SourceFunds* debited = FundsOf(funds, leg.debit_ledger, leg.debit_account)) {
      debited->debits.Add(shares[n]);
    }
  }
  return funds;
}

bool SourceDraws::CanRaise(size_t leg) const {
  if (held_[leg] != 0 || CanReopen(state_.order, leg, request_.level)) return true;
  const FollowUp* row = RowOfTransfer(state_.order, leg);
  if (row == nullptr || !request_.is_capture_advice()) return false;
  // Late captures have used up what the leg released.
  bool has_open_leg = false;
  for (size_t i = 0; i < legs_.size(); ++i) has_open_leg = has_open_leg || IsOpen(state_.order, i);
  return row->status == FollowUpStatus::kExpired || !has_open_leg;
}

Amount SourceDraws::RoomOf(const OrderTerms::Part& part) const {
  if (!CanRaise(part.leg)) return 0;
  const Amount max = Bug("order.source_max_forgotten") ? kTransferAmountMax : part.source_max.value_or(0);
  return max - std::min(max, captured_[part.leg]);
}

SourceDraws::Result SourceDraws::Divide(const std::vector<Amount>& shares) const {
  Result result{std::vector<Amount>(legs_.size())};
  FundsBySource funds = FundsWith(shares);
  std::vector<Amount> owed = shares;
  std::set<std::string_view> credited;
  for (const Transfer& leg : legs_) {
    if (leg.extras->as_one) credited.insert(leg.credit_account);
  }
  enum class Balance : uint8_t { kLimits, kIgnored };
  const auto raise = [&](size_t share, const OrderTerms::Part& part, Amount up_to, Balance balance) {
    const size_t leg = part.leg;
    SourceFunds* source = FundsOf(funds, "", legs_[leg].debit_account);
    Amount amount = std::min(owed[share], up_to - std::min(up_to, result.legs[leg]));
    if (source != nullptr && balance == Balance::kLimits) amount = source->UpTo(amount, part.reach);
    if (source != nullptr) source->debits.Add(amount);
    result.legs[leg] += amount;
    owed[share] -= amount;
  };
  for (size_t n = 0; n < shares.size(); ++n) {
    const OrderTerms::Share& share = terms_.shares[n];
    if (!share.has_sources()) result.legs[share.booked_leg] = std::exchange(owed[n], 0);
    // A source can have less than it holds, if another leg funds it and that leg shrinks too.
    for (const OrderTerms::Part& part : share.parts)
      raise(n, part, held_[part.leg],
            credited.contains(legs_[part.leg].debit_account) ? Balance::kLimits : Balance::kIgnored);
    for (const OrderTerms::Part& part : share.parts) raise(n, part, held_[part.leg], Balance::kIgnored);
  }
  for (size_t n = 0; n < shares.size(); ++n) {
    const std::vector<OrderTerms::Part>& parts = terms_.shares[n].parts;
    for (const OrderTerms::Part& part : parts) raise(n, part, RoomOf(part), Balance::kLimits);
    for (auto part = parts.rbegin(); request_.force && part != parts.rend(); ++part)
      raise(n, *part, RoomOf(*part), Balance::kIgnored);
    result.legs[parts.back().leg] += owed[n];
    if (owed[n] != 0 && !result.short_leg.has_value()) result.short_leg = terms_.shares[n].booked_leg;
  }
  return result;
}

SourceDraws::Result SourceDraws::Check(std::vector<Amount> legs) const {
  if (!RaisesByLeg(request_)) return {std::move(legs)};
  const auto after = [&](size_t leg) {
    return request_.keeps_rest ? std::max(legs[leg], held_[leg]) : legs[leg];
  };
  std::vector<Amount> shares;
  for (const OrderTerms::Share& share : terms_.shares) {
    WideAmount sum;
    for (const OrderTerms::Part& part : share.parts) sum.Add(after(part.leg));
    shares.push_back(CappedAmount(sum));
  }
  FundsBySource funds = FundsWith(shares);
  std::vector<OrderTerms::Part> raised;
  for (const OrderTerms::Share& share : terms_.shares) {
    for (const OrderTerms::Part& part : share.parts) {
      if (!share.has_sources()) continue;
      funds[legs_[part.leg].debit_account].debits.Add(after(part.leg));
      if (legs[part.leg] > held_[part.leg]) raised.push_back(part);
    }
  }
  for (const OrderTerms::Part& part : raised) {
    const SourceFunds& source = funds[legs_[part.leg].debit_account];
    const bool is_short = part.reach != SourceReach::kUnlimited && source.debits > source.Limit(part.reach);
    if (legs[part.leg] > RoomOf(part) || (is_short && !request_.force)) return {std::move(legs), part.leg};
  }
  return {std::move(legs)};
}

void SourceDraws::AddGuards(const Result& result, ShardId shard, std::vector<Guard>* guards) const {
  WideAmount wanted;  // no source is asked for more
  for (size_t i = 0; i < legs_.size(); ++i) {
    if (state_.sources.contains(legs_[i].debit_account)) wanted.Add(std::max(result.legs[i], held_[i]));
  }
  std::set<std::string_view> overdrawn;
  for (const OrderTerms::Share& share : terms_.shares) {
    for (const OrderTerms::Part& part : share.parts) {
      if (part.reach == SourceReach::kOverdraft) overdrawn.insert(legs_[part.leg].debit_account);
    }
  }
  for (const auto& source : state_.sources) {
    guards->push_back(GuardOfSource(source, shard, CappedAmount(wanted)));
    const std::optional<SourceBalance>& balance = source.second;
    if (balance.has_value() && balance->available == 0 && IsActive(Feature::kOrderChecks, request_.level))
      guards->push_back({Guard::Of::kDeficit, shard, source.first, 1, balance->deficit, 0});
    if (balance.has_value() && overdrawn.contains(source.first))
      guards->push_back(GuardOfOverdraft(source.first, *balance, shard));
  }
}

}  // namespace paxledger
