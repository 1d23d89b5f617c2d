#include "ledger/order_terms.h"

#include <algorithm>
#include <utility>

#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"

namespace paxledger {
namespace {

/// Pairs the sources of one leg of the request with the booked legs from `*next` on.
OrderTerms::Share ReadSourcedShare(const Transaction& order, JsonValue sources, Amount owed, size_t* next,
                                   OrderTerms* terms) {
  OrderTerms::Share share{{}, *next};
  const Transfer& first = order.transfers[*next];
  for (const JsonValue source : sources) {
    const std::string_view account = JsonMemberText(source, "account");
    const Amount max = ParseAmount(JsonMemberText(source, "max")).value_or(kTransferAmountMax);
    const size_t number = terms->booked + terms->standby.size();
    if (max == 0) continue;
    if (owed != 0 && *next < terms->booked && order.transfers[*next].debit_account == account) {
      owed -= std::min(owed, order.transfers[*next].amount);
      share.parts.push_back({(*next)++, max});
    } else if (first.kind == TransferKind::kHold && number < limits::kTransfersPerTransactionMax) {
      Transfer& leg = terms->standby.emplace_back(first);
      leg.id = DerivedTransferId(order.id, number, number + 1);
      leg.debit_account = account;
      leg.amount = 0;
      leg.conditions.clear();
      share.parts.push_back({number, max});
    }
  }
  return share;
}

}  // namespace

OrderTerms TermsOfOrder(const Transaction& order) {
  OrderTerms terms;
  terms.booked =
      static_cast<size_t>(std::ranges::find_if(order.transfers, IsStandby) - order.transfers.begin());
  size_t next = 0;
  const auto add_plain = [&] {
    terms.shares.push_back({{{next, std::nullopt}}, next});
    ++next;
  };
  JsonDocument request;
  // The transaction's metadata is stored in each leg, two levels deeper than it was sent.
  const bool has_request = HasSources(order) && request.ParseRecord(order.derived->request).ok();
  if (const std::optional<JsonValue> legs =
          has_request ? JsonMember(request.root(), "transfers") : std::nullopt) {
    for (const JsonValue leg : *legs) {
      if (next == terms.booked) break;
      if (const std::optional<JsonValue> sources = JsonMember(leg, "sources")) {
        const Amount amount = ParseAmount(JsonMemberText(leg, "amount")).value_or(0);
        OrderTerms::Share share = ReadSourcedShare(order, *sources, amount, &next, &terms);
        if (!share.parts.empty()) terms.shares.push_back(std::move(share));
      } else {
        add_plain();
      }
    }
  }
  while (next < terms.booked) add_plain();
  return terms;
}

std::string LegId(const Transaction& transaction, size_t number) {
  if (HasSources(transaction)) return transaction.transfers[number].id;
  return DerivedTransferId(transaction.id, number, transaction.transfers.size());
}

std::optional<Amount> SourceMaxOf(const Transaction& order, std::string_view leg_id) {
  if (!HasSources(order)) return std::nullopt;
  const OrderTerms terms = TermsOfOrder(order);
  for (const OrderTerms::Share& share : terms.shares) {
    for (const auto& [leg, max] : share.parts) {
      if ((leg < terms.booked ? order.transfers[leg] : terms.standby[leg - terms.booked]).id == leg_id)
        return max;
    }
  }
  return std::nullopt;
}

}  // namespace paxledger
