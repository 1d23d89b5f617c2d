#include "absl/strings/str_cat.h"
#include "api/answers/render.h"
#include "api/requests/cursors.h"

namespace paxledger {

namespace {

void AppendLine(std::string* out, const StatementLine& line, Side normal_side) {
  const LedgerLine& posting = line.line;
  JsonFields to(out);
  to.Text("transfer_id", line.transfer_id).TextOrNull("transaction_id", posting.key.transaction);
  to.Text("side", posting.side == Side::kDebit ? "debit" : "credit").Amount("amount", posting.amount);
  to.TextOrNull("counterpart", line.counterpart).TextIfAny("counterpart_ledger", line.counterpart_ledger);
  AddTime(to, "committed_at", posting.key.committed_at.value);
  AddTime(to, "effective_at", line.effective_at_us);
  to.TextOrNull("code", line.code).TextOrNull("reference", line.reference);
  AddPostedTotals(to, normal_side, posting.debits_after, posting.credits_after);
}

void AppendAsset(const AssetBalances& asset, std::string* out) {
  JsonFields(out)
      .Text("asset", asset.asset)
      .Number("accounts", asset.accounts)
      .Amount("debits_posted", asset.debits_posted)
      .Amount("credits_posted", asset.credits_posted)
      .Amount("debit_balances", asset.debit_balances)
      .Amount("credit_balances", asset.credit_balances);
}

void AppendEvent(const CommittedEvent& event, std::string* out) {
  JsonFields to(out);
  to.Text("id", absl::StrCat(event.shard.value, "-", event.at.batch.value, "-", event.at.item));
  to.Text("type", "transaction.committed").Number("shard", event.shard.value);
  AddTime(to, "committed_at", event.committed_at.value);
  TransferRead record;
  record.transaction = event.transaction;
  record.result.state = TransactionState::kCommitted;
  record.result.committed_at = event.committed_at;
  record.result.moved = event.moved;
  record.result.shards = event.participants;
  AppendTransaction(to.Value("transaction"), event.transaction.id, record);
}

}  // namespace

HttpResponse RenderTrialBalance(std::string_view ledger, const TrialBalance& balance) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("ledger", ledger), "at", balance.at.value);
    to.List("data", balance.assets, AppendAsset);
  }
  return response;
}

HttpResponse RenderTransfers(const TransferListRequest& request, const TransferPage& page) {
  HttpResponse response;
  TransferListRequest next = request;
  next.after = page.next;
  {
    JsonFields to(&response.body);
    to.List("data", page.transfers,
            [](const auto& listed, std::string* out) { AppendTransfer(out, listed.of, listed.transfer); });
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor", page.has_more ? EncodeTransfersCursor(next) : std::string());
  }
  return response;
}

HttpResponse RenderStatement(const StatementRequest& request, const StatementPage& page) {
  HttpResponse response;
  response.body.reserve(256 + 400 * page.lines.size());
  std::string next;
  if (page.has_more) {
    next = EncodeStatementCursor(
        {request.account, request.from, request.until, request.order, page.lines.back().line.key});
  }
  {
    JsonFields to(&response.body);
    to.Text("account", request.account.id).TextOrNull("asset", page.spec.asset);
    AddTime(to, "closed_until", page.closed_until.value);
    to.List("data", page.lines, [&](const StatementLine& line, std::string* out) {
      AppendLine(out, line, page.spec.normal_side);
    });
    to.Flag("has_more", page.has_more).TextOrNull("next_cursor", next);
  }
  return response;
}

HttpResponse RenderEvents(const std::string& ledger, const EventsPage& page) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", page.events, AppendEvent);
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor", EncodeEventsCursor({ledger, page.next, page.era}));
  }
  return response;
}

std::string RenderEventStream(const std::string& ledger, const EventsPage& page) {
  std::string out;
  if (page.events.empty()) {
    // Its place moves on all the same, past the events of other ledgers.
    out.append(": still here\nid: ").append(EncodeEventsCursor({ledger, page.next, page.era})).append("\n\n");
    return out;
  }
  EventsCursor cursor{ledger, page.from, page.era};
  for (const CommittedEvent& event : page.events) {
    // Behind this event: who saw it last goes on there.
    cursor.positions[event.shard.value] = {event.at.batch, event.at.item + 1};
    out.append("id: ").append(EncodeEventsCursor(cursor));
    out.append("\nevent: transaction.committed\ndata: ");
    AppendEvent(event, &out);
    out.append("\n\n");
  }
  return out;
}

}  // namespace paxledger
