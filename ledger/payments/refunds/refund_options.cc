#include "ledger/payments/refunds/refund_options.h"

#include <cstddef>
#include <map>
#include <string_view>

#include "absl/strings/str_cat.h"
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

}  // namespace

absl::StatusOr<LegOptions> OptionsByLeg(const FollowUpRequest& request, const Transaction& order,
                                        const OrderTerms& terms) {
  const size_t count = order.transfers.size();
  LegOptions options{std::vector<bool>(count), std::vector<std::string>(count)};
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
