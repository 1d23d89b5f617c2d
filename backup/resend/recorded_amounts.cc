#include "backup/resend/recorded_amounts.h"

#include <map>
#include <set>
#include <utility>

#include "ledger/encoding.h"
#include "ledger/payments/stored_request.h"
#include "ledger/transfer_type.h"

namespace paxledger::backup {

namespace {

bool HasAmount(TransferType type) { return type <= TransferType::kAdjustment; }

bool LeavesAmountOpen(const Transfer& transfer) {
  return transfer.amount_mode != AmountMode::kExact ||
         (transfer.amount == 0 && MovesMoney(TypeOfTransfer(transfer)));
}

/// An adjustment that lists a share sets it for good, so it must list only those that the original request listed.
void LeaveSharesToTheirRules(const RecordedTransaction& recorded, std::map<std::string, Amount>* by_leg) {
  const Derivation& derived = *recorded.transaction.derived;
  const OrderTerms& terms = recorded.terms;
  const auto id_of = [&](size_t leg) {
    return DerivedTransferId(derived.order, leg, leg == 0 ? terms.booked : leg + 1);
  };
  std::set<std::string_view> set_shares;
  for (const Guard& guard : derived.guards) {
    if (guard.of == Guard::Of::kSetShare) set_shares.insert(guard.id);
  }
  for (const OrderTerms::Share& share : terms.shares) {
    if (!share.rule.has_value()) continue;
    const bool is_set = set_shares.contains(id_of(share.booked_leg));
    if (is_set) by_leg->try_emplace(id_of(share.booked_leg), 0);
    for (const OrderTerms::Part& part : share.parts) {
      if (!is_set) by_leg->erase(id_of(part.leg));
    }
  }
}

std::string RequestByLeg(const RecordedTransaction& recorded, Guards guards) {
  const Transaction& transaction = recorded.transaction;
  std::map<std::string, Amount> by_leg;
  for (size_t i = 0; i < recorded.legs.size(); ++i)
    by_leg[recorded.legs[i]] += HasAmount(TypeOfTransfer(transaction.transfers[i])) ? recorded.amounts[i] : 0;
  // A share that is not listed would follow its rule, and an adjustment would leave such a leg as it is. The guards name every leg.
  const auto has_name = [](const Transfer& transfer) { return !transfer.extras->name.empty(); };
  if (ChangesHold(transaction.derived->action) && std::ranges::any_of(transaction.transfers, has_name)) {
    for (const Guard& guard : transaction.derived->guards) {
      if (guard.of == Guard::Of::kTransfer && guard.left != 0) by_leg.try_emplace(guard.id, 0);
    }
  }
  LeaveSharesToTheirRules(recorded, &by_leg);
  FollowUpRequest request = ReadFollowUpRequest(*transaction.derived).value_or(FollowUpRequest{});
  request.amount = 0;
  request.rest = false;
  request.keep.clear();
  request.only.clear();
  request.takes_others = false;
  request.recorded = guards == Guards::kSkip && request.kind == TransferKind::kReverse;
  request.only_named = transaction.derived->action != TransferKind::kAdjust;
  request.amounts = std::move(by_leg);
  return RequestText(request);
}

/// The request on a whole transaction that does what a refund without a derivation did.
Derivation RefundOfTransaction(const RecordedTransaction& recorded) {
  const std::vector<Transfer>& refunds = recorded.transaction.transfers;
  const Transfer& first = refunds.front();
  FollowUpRequest request;
  request.kind = TransferKind::kReverse;
  request.code = first.code;
  request.reference = first.reference;
  request.metadata = first.metadata;
  request.effective_at_us = first.effective_at_us;
  request.effective_on = first.extras->effective_on;
  request.concerns = first.extras->concerns;
  request.force = first.extras->force;
  request.advice = first.extras->advice;
  request.pending = IsPendingRefund(first);
  if (first.timeout_us != 0) request.timeout_us = first.timeout_us;
  request.recorded = request.only_named = true;
  for (size_t i = 0; i < refunds.size(); ++i)
    request.amounts[std::string(FollowedId(refunds[i]))] = recorded.amounts[i];
  return {TransferKind::kReverse, std::string(TransactionPart(FollowedId(first))), RequestText(request), {}};
}

/// `paid` has the booked legs of these sources. Those after the last one that paid stay as they are, for later increases.
void FixSources(const std::vector<const Transfer*>& paid, std::vector<FundingSource>* sources) {
  size_t next = 0;
  for (FundingSource& source : *sources) {
    if (next == paid.size() || source.most == 0) continue;
    const Amount amount = paid[next]->debit_account == source.account ? paid[next++]->amount : 0;
    source.reach = SourceReach::kUnlimited;
    if (next != paid.size()) source.most = amount;
  }
}

/// The request of a committed order, changed so that each source pays what it paid then, whatever the balances are now. The order keeps its
/// names, share rules and legs of 0, which later requests need. Returns nullopt if no leg has a name.
std::optional<std::string> RequestWithFixedSources(const Transaction& order) {
  const OrderTerms terms = TermsOfOrder(order);
  std::optional<SourcedRequest> request = ReadOrderRequest(*order.derived);
  if (terms.legs_by_name.empty() || !request.has_value()) return std::nullopt;
  for (const OrderTerms::Share& share : terms.shares) {
    if (!share.has_sources()) continue;
    std::vector<const Transfer*> paid;
    for (const OrderTerms::Part& part : share.parts) {
      if (part.leg < terms.booked) paid.push_back(&order.transfers[part.leg]);
    }
    FixSources(paid, &request->sources[share.position]);
  }
  return RequestText(*request);
}

}  // namespace

bool WouldMoveOtherAmounts(const RecordedTransaction& recorded, const boost::json::object& dry_run) {
  const Transaction& transaction = recorded.transaction;
  if (!transaction.derived.any() && !LeavesAmountOpen(transaction.transfers.front())) return false;
  std::map<std::pair<std::string, std::string>, Amount> differences;  // by accounts; they may wrap around
  // The response to a settlement is its first transfer.
  for (size_t i = 0; i < (IsSettlement(transaction) ? 1 : transaction.transfers.size()); ++i) {
    const Transfer& transfer = transaction.transfers[i];
    differences[{transfer.debit_account, transfer.credit_account}] += recorded.amounts[i];
  }
  for (const boost::json::object& transfer : dry_run.contains("transfers")
                                                 ? JsonObjects(dry_run, "transfers")
                                                 : std::vector<boost::json::object>(1, dry_run))
    differences[{JsonText(transfer, "debit_account"), JsonText(transfer, "credit_account")}] -=
        JsonAmount(transfer, "amount");
  return HasAmount(TypeOfTransaction(transaction.transfers)) &&
         std::ranges::any_of(differences, [](const auto& pair) { return pair.second != 0; });
}

Transaction WithRecordedAmounts(const RecordedTransaction& recorded, Guards guards) {
  Transaction exact = recorded.transaction;
  if (!HasAmount(TypeOfTransaction(exact.transfers))) return exact;
  // It stays a settlement, so that it moves the cut-off and no later one pays the same lines.
  if (IsSettlement(exact)) {
    SettlementTerms& terms = exact.transfers.front().extras.Edit().settlement.Edit();
    terms.recorded_amount = exact.transfers.front().amount;
    terms.recorded_fee = terms.figures.value_or(SettlementFigures{}).fee;
    return exact;
  }
  if (guards == Guards::kSkip && !exact.derived.any()) {
    exact.derived = Boxed(RefundOfTransaction(recorded));
    return exact;
  }
  if (!exact.derived->order.empty()) {
    exact.derived.Edit().request = RequestByLeg(recorded, guards);
    return exact;
  }
  if (std::optional<std::string> request = RequestWithFixedSources(exact)) {
    exact.derived.Edit().request = *std::move(request);
    return exact;
  }
  exact.derived = {};
  for (size_t i = 0; i < exact.transfers.size(); ++i) {
    Transfer& transfer = exact.transfers[i];
    if (!LeavesAmountOpen(transfer)) continue;
    transfer.amount = recorded.amounts[i];
    transfer.amount_mode = AmountMode::kExact;
    transfer.extras.Edit().min_balance.reset();
  }
  return exact;
}

}  // namespace paxledger::backup
