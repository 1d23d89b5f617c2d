#include "ledger/payments/refunds/refund_options.h"

#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "base/planted.h"
#include "ledger/payments/follow_up_bodies.h"

namespace paxledger {
namespace {

/// The numbers of the legs, by id and by name. An id wins over an equal name.
using LegNumbers = std::map<std::string_view, std::vector<size_t>>;

LegNumbers NumberLegs(const Transaction& order, const OrderTerms& terms) {
  LegNumbers numbers(terms.legs_by_name.begin(), terms.legs_by_name.end());
  for (size_t i = 0; i < order.transfers.size(); ++i) numbers[order.transfers[i].id] = {i};
  return numbers;
}

absl::Status UnknownLeg(std::string_view field, const std::string& leg) {
  return InvalidField(field, "lists " + leg + ", which is not the name or id of a leg of the transaction");
}

absl::Status CheckRefundsPayment(const FollowUpRequest& request, const Transaction& order) {
  if (request.paid_by.empty() && !request.over_refund) return absl::OkStatus();
  const std::string_view field = request.over_refund ? "over_refund" : "paid_by";
  const Transfer& first = order.transfers.front();
  if (first.kind == TransferKind::kReverse || !first.extras->payment.empty())
    return InvalidField(field, "cannot be used to undo a refund, which repays the accounts that paid it");
  if (IsSettlement(order) || first.extras->of_settlement.any())
    return InvalidField(field, "cannot be used for a settlement, whose refund returns what was paid out");
  return absl::OkStatus();
}

/// Why `account` cannot pay the refund of leg `i`; empty: it can.
std::string_view PayerProblem(const Transaction& order, const LegOptions& options, size_t i,
                              const std::string& account) {
  if (options.kept[i]) return ", but keep lists that leg too";
  if (!options.paid_by[i].empty() && options.paid_by[i] != account)
    return ", but another entry gives that leg another account";
  if (DebitKey(order, order.transfers[i]) == LedgerKey{order.ledger, account})
    return ", but that account receives the leg's refund";
  return "";
}

/// By replaced account, the account that takes its place on both sides.
using Replacements = std::map<LedgerKey, std::string>;

absl::StatusOr<Replacements> FindReplacements(const std::vector<FlowLeg>& legs, const LegOptions& options,
                                              bool is_declared) {
  std::map<LedgerKey, WideAmount> gains;
  for (size_t i = 0; i < legs.size(); ++i) {
    gains[legs[i].debit].Add(legs[i].amount);
    if (options.paid_by[i].empty()) gains[legs[i].credit] = gains[legs[i].credit] - legs[i].amount;
  }
  Replacements replacements;
  for (size_t i = 0; i < legs.size(); ++i) {
    const WideAmount& gain = gains[legs[i].credit];
    const bool would_gain = legs[i].amount != 0 && gain != WideAmount{} && !gain.is_negative();
    if (options.paid_by[i].empty() || (!is_declared && !would_gain)) continue;
    if (replacements.emplace(legs[i].credit, options.paid_by[i]).first->second != options.paid_by[i])
      return InvalidField("paid_by", "names two accounts in place of " + legs[i].credit.id + ": name one");
  }
  return replacements;
}

/// Why an account cannot be replaced on both sides; empty: it can.
std::string_view ReplacementProblem(const OrderState& state, const Payers& payers, const LedgerKey& account) {
  const Transaction& order = (state.FirstOrder() == nullptr ? state : *state.FirstOrder()).order.transaction;
  const OrderTerms terms = TermsOfOrder(order);
  bool is_payer = payers.contains(account);
  for (size_t i = 0; i < order.transfers.size(); ++i) {
    const Transfer& leg = order.transfers[i];
    const std::optional<ShareRule>& rule = terms.LineOf(i).rule;
    if (rule.has_value() && rule->is_rest && DebitKey(order, leg) == account)
      return ", which only passes the money on: name the leg that pays the seller";
    if (const int sign = SignOf(leg.extras->customer))
      is_payer = is_payer || (sign > 0 ? DebitKey(order, leg) : CreditKey(order, leg)) == account;
  }
  return is_payer ? ", which pays the order and would not get its refund" : "";
}

}  // namespace

absl::StatusOr<LegOptions> OptionsByLeg(const FollowUpRequest& request, const Transaction& order,
                                        const OrderTerms& terms) {
  const size_t count = order.transfers.size();
  LegOptions options{std::vector<bool>(count), std::vector<std::string>(count),
                     std::vector<std::string>(count)};
  if (!request.has_refund_options()) return options;
  if (absl::Status fits = CheckRefundsPayment(request, order); !fits.ok()) return fits;
  const LegNumbers numbers = NumberLegs(order, terms);
  for (const std::string& leg : request.keep) {
    const auto found = numbers.find(leg);
    if (found == numbers.end()) return UnknownLeg("keep", leg);
    for (const size_t i : found->second) options.kept[i] = true;
  }
  for (const auto& [leg, account] : request.paid_by) {
    const auto found = numbers.find(leg);
    if (found == numbers.end()) return UnknownLeg("paid_by", leg);
    for (const size_t i : found->second) {
      if (const std::string_view problem = PayerProblem(order, options, i, account); !problem.empty())
        return InvalidField("paid_by", absl::StrCat("names ", account, " for ", leg, ToAbsl(problem)));
      options.paid_by[i] = account;
    }
  }
  for (size_t i = 0; i < count; ++i) {
    if (CreditKey(order, order.transfers[i]) == LedgerKey{order.ledger, options.paid_by[i]})
      options.paid_by[i].clear();
  }
  return options;
}

absl::Status ReplaceWholeAccounts(const FollowUpRequest& request, const OrderState& state,
                                  const std::vector<Amount>& asked, const Payers& payers,
                                  LegOptions* options) {
  const bool is_declared = IsDeclared(state.order.transaction);
  if (request.paid_by.empty() || (request.recorded && !is_declared) || Bug("order.paid_by_one_side"))
    return absl::OkStatus();
  const auto reject = [is_declared](const std::string& reason) {
    return is_declared ? InvalidField("paid_by", reason) : BreaksGuard("paid_by", reason);
  };
  const std::vector<FlowLeg> legs = FlowOf(state.order, asked);
  const absl::StatusOr<Replacements> replacements = FindReplacements(legs, *options, is_declared);
  if (!replacements.ok()) return replacements.status();
  for (const auto& [account, other] : *replacements) {
    if (const std::string_view problem = ReplacementProblem(state, payers, account); !problem.empty())
      return reject(absl::StrCat("would replace ", account.id, ToAbsl(problem)));
  }
  for (size_t i = 0; i < legs.size(); ++i) {
    if (legs[i].amount == 0) continue;
    LedgerKey paying =
        options->paid_by[i].empty() ? legs[i].credit : LedgerKey{request.ledger, options->paid_by[i]};
    LedgerKey receiving = legs[i].debit;
    if (const auto other = replacements->find(legs[i].credit); other != replacements->end())
      paying = {request.ledger, options->paid_by[i] = other->second};
    if (const auto other = replacements->find(receiving); other != replacements->end())
      receiving = {request.ledger, options->received_by[i] = other->second};
    if (paying == receiving)
      return reject("would make " + paying.id +
                    " refund a leg to itself: list that leg in keep, or name another account");
    if (!options->received_by[i].empty() && !IsActive(Feature::kDeclaredOrders, request.level))
      return reject("would let " + legs[i].debit.id +
                    " gain from the refund. Before format level 14, list the legs that it paid in keep");
  }
  return absl::OkStatus();
}

void ApplyPaidBy(const LegOptions& options, size_t leg, Transfer* refund) {
  const std::string& paying = options.paid_by[leg];
  const std::string& receiving = options.received_by[leg];
  if (paying.empty() && receiving.empty()) return;
  PaidFor replaced{refund->debit_account, refund->debit_ledger, IsPendingRefund(*refund) ? refund->amount : 0,
                   !paying.empty()};
  if (!paying.empty()) {
    refund->debit_account = paying;
    refund->debit_ledger.clear();
  }
  if (!receiving.empty()) {
    replaced.recipient = std::exchange(refund->credit_account, receiving);
    replaced.recipient_ledger = std::exchange(refund->credit_ledger, {});
  }
  refund->extras.Edit().paid_for = std::move(replaced);
}

absl::Status CheckPayingAccounts(const FollowUpRequest& request, const Chart& chart) {
  for (const auto& [leg, account] : request.paid_by) {
    const AccountClass* its_class = chart.ClassOf(account);
    if (its_class != nullptr && its_class->pays_refunds) continue;
    return InvalidField("paid_by",
                        absl::StrCat("names ", account, " for ", leg,
                                     ", but that account is not in a class that has pays_refunds in the "
                                     "ledger's chart of accounts"));
  }
  return absl::OkStatus();
}

}  // namespace paxledger
