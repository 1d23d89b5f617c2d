#include "api/v1/responses/render_orders.h"

#include <algorithm>

#include "api/v1/responses/render.h"
#include "ledger/payments/order_state.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/refunds/broken_guards.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

/// Empty unless all legs have the same.
std::string_view SharedText(const std::vector<Transfer>& legs, std::string Transfer::* text) {
  const bool shared = !legs.empty() && std::ranges::all_of(legs, [&](const Transfer& leg) {
    return leg.*text == legs.front().*text;
  });
  return shared ? legs.front().*text : std::string_view();
}

void AppendOrderTotals(const OrderTotals& totals, std::string* out) {
  JsonFields to(out);
  to.Text("asset", totals.asset)
      .Text("total", totals.total.Text())
      .Text("held", totals.held.Text())
      .Text("captured", totals.captured.Text());
  to.Text("refunded", totals.refunded.Text()).Text("refundable", totals.refundable.Text());
}

void AppendSummary(const TransferRead& read, const std::pair<WideAmount, std::string>& total,
                   BrokenGuard broken, std::string* out) {
  const Transaction& transaction = read.transaction;
  const Transfer& first = transaction.transfers.front();
  TransferKind kind = IsPendingRefund(first) ? TransferKind::kReverse : first.kind;
  if (transaction.derived.any()) kind = transaction.derived->action;
  JsonFields to(out);
  to.Text("id", transaction.id).Text("kind", KindName(kind)).Text("status", TransactionStatus(read));
  to.Text("type", TypeName(TypeOfTransaction(transaction.transfers)));
  to.TextIfAny("follows", FollowedTransaction(transaction));
  AddTime(to, "committed_at", read.result.committed_at.value);
  if (total.first != WideAmount{}) to.Text("amount", total.first.Text()).Text("asset", total.second);
  to.TextIfAny("warning", NameOfBrokenGuard(broken));
}

/// Empty unless it is a declared order.
std::vector<std::string> ItemNames(const TransferRead& order) {
  std::vector<std::string> names;
  if (order.result.state != TransactionState::kCommitted || !IsDeclared(order.transaction) ||
      !HasSources(order.transaction))
    return names;
  const OrderTerms terms = TermsOfOrder(order.transaction);
  for (const OrderTerms::Line& line : terms.lines) {
    if (!line.rule.has_value()) names.push_back(line.name);
  }
  return names;
}

}  // namespace

void AddOrderFields(std::string* object, const TransferRead& record) {
  const std::vector<Transfer>& legs = record.transaction.transfers;
  std::string fields;
  {
    JsonFields to(&fields);
    to.TextIfAny("reference", SharedText(legs, &Transfer::reference))
        .TextIfAny("code", SharedText(legs, &Transfer::code));
    if (const std::string_view metadata = SharedText(legs, &Transfer::metadata); !metadata.empty())
      AddMetadata(to, metadata);
    to.TextIfAny("follows", FollowedTransaction(record.transaction));
    if (!record.totals.empty()) to.List("totals", record.totals, AppendOrderTotals);
  }
  AddMembers(object, fields);
}

void AddRelated(std::string* object, const TransferRead& order, const std::vector<TransferRead>& related,
                const std::optional<SharePayers>& inherited) {
  const auto totals = TotalsOfRelated(order, related, inherited);
  const std::vector<BrokenGuard> broken = FindBrokenGuards(order, related);
  size_t next = 0;
  std::string fields;
  {
    JsonFields to(&fields);
    to.List("related", related, [&](const TransferRead& read, std::string* out) {
      AppendSummary(read, totals[next], broken[next], out);
      ++next;
    });
    if (const std::vector<std::string> items = ItemNames(order); !items.empty())
      to.List("item_names", items,
              [](const std::string& name, std::string* out) { AppendJsonString(out, name); });
  }
  AddMembers(object, fields);
}

}  // namespace paxledger
