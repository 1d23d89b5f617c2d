#include "api/v1/responses/render_feeds.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/cursors.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/responses/render_orders.h"

namespace paxledger {

namespace {

void AppendLine(std::string* out, const StatementLine& line, Side normal_side) {
  const LedgerLine& posting = line.line;
  JsonFields to(out);
  to.Text("transfer_id", line.transfer_id)
      .TextOrNull("transaction_id", posting.key.transaction)
      .TextIfAny("ledger", line.ledger);
  to.Text("side", posting.side == Side::kDebit ? "debit" : "credit").Amount("amount", posting.amount);
  to.TextOrNull("counterpart", line.counterpart).TextIfAny("counterpart_ledger", line.counterpart_ledger);
  AddTime(to, "committed_at", posting.key.committed_at.value);
  AddTime(to, "effective_at", line.effective_at_us);
  AddDate(to, "effective_date", line.effective_on);
  AddDate(to, "date", line.date);
  AddDate(to, "concerns", line.concerns);
  to.TextOrNull("code", line.code).TextOrNull("reference", line.reference).TextIfAny("name", line.name);
  to.TextIfAny("settlement", line.settlement).TextIfAny("of_settlement", line.of_settlement);
  AddOriginal(to, *line.original);
  AddPostedTotals(to, normal_side, posting.debits_after, posting.credits_after);
  to.Text("type", TypeName(line.type));
}

void AppendAsset(const AssetBalances& asset, std::string* out) {
  JsonFields(out)
      .Text("asset", asset.asset)
      .Number("accounts", asset.accounts)
      .Text("debits_posted", asset.debits_posted.Text())
      .Text("credits_posted", asset.credits_posted.Text())
      .Text("debit_balances", asset.debit_balances.Text())
      .Text("credit_balances", asset.credit_balances.Text());
}

}  // namespace

std::string_view TypeOf(const CommittedEvent& event, std::string_view ledger, const EventFilter& filter) {
  if (filter.types == 0) return "transaction.committed";
  if (event.notice.any()) return NameOf(event.notice->type);
  const std::optional<EventType> type = filter.Select(event.transaction, ledger);
  return type.has_value() ? NameOf(*type)
                          : NameOf(EventTypeOf(TypeOfTransaction(event.transaction.transfers)));
}

void AppendEvent(const CommittedEvent& event, std::string_view ledger, const EventsForm& form,
                 std::string* out) {
  JsonFields to(out);
  to.Text("id", EventId(event.shard, event.at, form.restores));
  to.Text("type", TypeOf(event, ledger, form.filter))
      .Number("shard", event.shard.value)
      .TextIfAny("ledger", event.ledger);
  AddTime(to, form.filter.types == 0 ? "committed_at" : "at", event.committed_at.value);
  if (event.transaction.transfers.empty()) return AddNotice(to, *event.notice, ledger);
  TransferRead record;
  record.transaction = event.transaction;
  record.originals = event.originals;
  KeepVisible(ledger, &record);
  ShowIn(ledger, &record.transaction);
  TransactionResult& result = record.result;
  result.state = event.notice.any() ? TransactionState::kRefused : TransactionState::kCommitted;
  result.refusal = event.notice->decision.refusal;
  result.transfer = event.notice->decision.transfer;
  result.figures = event.notice->decision.figures;
  result.committed_at = event.committed_at;
  result.moved = event.moved;
  result.shards = event.participants;
  Scopes may = form.may;
  may.Add({Scope::kTransfersRead});  // an event shows its transfers
  std::string* transaction = to.Value("transaction");
  AppendTransaction(transaction, event.transaction.id, record, may);
  AddOrderFields(transaction, record);
}

HttpResponse RenderTrialBalance(std::string_view ledger, const TrialBalance& balance) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    // The schema has no null here, so a cluster without entries shows the earliest time.
    AddTime(to.Text("ledger", ledger), "at", std::max(balance.at, LogTime{1}).value);
    to.List("data", balance.assets, AppendAsset);
  }
  return response;
}

HttpResponse RenderStatement(const StatementRequest& request, const StatementPage& page) {
  std::string next;
  if (page.has_more) {
    next = EncodeStatementCursor(
        {request.account, request.from, request.until, request.order, page.lines.back().line.key});
  }
  return RenderStatement(request.account.id, page, next);
}

HttpResponse RenderStatement(std::string_view account, const StatementPage& page,
                             std::string_view next_cursor) {
  HttpResponse response;
  response.body.reserve(256 + 400 * page.lines.size());
  {
    JsonFields to(&response.body);
    to.Text("account", account).TextOrNull("asset", page.spec.asset);
    AddTime(to, "closed_until", page.closed_until.value);
    to.List("data", page.lines, [&](const StatementLine& line, std::string* out) {
      AppendLine(out, line, page.spec.normal_side);
    });
    to.Flag("has_more", page.has_more).TextOrNull("next_cursor", next_cursor);
  }
  return response;
}

HttpResponse RenderEvents(const std::string& ledger, const EventsPage& page, const EventsForm& form) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", page.events,
            [&](const CommittedEvent& event, std::string* out) { AppendEvent(event, ledger, form, out); });
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor",
                    EncodeEventsCursor({ledger, page.next, page.era, form.filter.cross_ledger}));
  }
  return response;
}

std::string RenderEventStream(const std::string& ledger, const EventsPage& page, const EventsForm& form) {
  std::string out;
  if (page.events.empty()) {
    // Its place moves on all the same, past the events of other ledgers.
    out.append(": still here\nid: ")
        .append(EncodeEventsCursor({ledger, page.next, page.era, form.filter.cross_ledger}))
        .append("\n\n");
    return out;
  }
  EventsCursor cursor{ledger, page.from, page.era, form.filter.cross_ledger};
  for (const CommittedEvent& event : page.events) {
    // Behind this event: who saw it last goes on there.
    cursor.positions[event.shard.value] = {event.at.batch, event.at.item + 1};
    out.append("id: ").append(EncodeEventsCursor(cursor));
    out.append("\nevent: ").append(TypeOf(event, ledger, form.filter)).append("\ndata: ");
    AppendEvent(event, ledger, form, &out);
    out.append("\n\n");
  }
  return out;
}

}  // namespace paxledger
