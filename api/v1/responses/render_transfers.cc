#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/check.h"
#include "ledger/formats/request_fields.h"
#include "ledger/formats/settlement_json.h"
#include "ledger/payments/order_terms.h"
#include "ledger/transfer_type.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

const FollowUp* RowOf(const TransferRead& record, size_t n) {
  return n < record.follow_ups.size() && record.follow_ups[n].has_value() ? &*record.follow_ups[n] : nullptr;
}

/// How a transfer stands: a hold that was committed is pending until it is resolved, and a plan planned.
std::string_view StatusOf(const TransferRead& record, size_t n) {
  const TransferKind kind = record.transaction.transfers[n].kind;
  if (record.result.state != TransactionState::kCommitted ||
      (kind != TransferKind::kHold && kind != TransferKind::kPlan))
    return StatusName(record.result.state);
  const FollowUp* follow_up = RowOf(record, n);
  if (follow_up == nullptr) return kind == TransferKind::kHold ? "pending" : "planned";
  switch (follow_up->status) {
    case FollowUpStatus::kHeld:
      return "pending";
    case FollowUpStatus::kPosted:
      return "posted";
    case FollowUpStatus::kVoided:
      return "voided";
    case FollowUpStatus::kExpired:
      return "expired";
    case FollowUpStatus::kReversed:
    case FollowUpStatus::kRefunded:
      return "posted";
    case FollowUpStatus::kPlanned:
      return "planned";
    case FollowUpStatus::kExecuted:
      return "executed";
    case FollowUpStatus::kLapsed:
      return "lapsed";
  }
  return "";
}

void AddOutcome(JsonFields& to, std::string_view status, std::string_view transaction_id,
                std::string_view ledger, const TransactionResult& result) {
  const bool refused = result.state == TransactionState::kRefused;
  to.Text("status", status).TextOrNull("refusal", refused ? OutcomeCode(result.refusal) : std::string_view());
  to.Text("transaction_id", transaction_id).TextIfAny("ledger", ledger);
  AddTime(to, "committed_at", result.state == TransactionState::kCommitted ? result.committed_at.value : 0);
  to.IdList("shards", result.shards);
}

void AddAuthor(JsonFields& to, const Transaction& transaction, Scopes may) {
  if (!transaction.submission.any() || !may.Has(Scope::kTransfersRead)) return;
  for (const auto& [name, who] : {std::pair("author", &transaction.submission->author),
                                  std::pair("approved_by", &transaction.submission->approved_by)}) {
    if (!who->caller.empty())
      JsonFields(to.Value(name)).Text("caller", who->caller).TextIfAny("person", who->person);
  }
}

/// Whether the ledger computed the accounts or the amount of the transfer from something that the caller may not read.
bool RevealsUnreadable(const Transaction& transaction, const Transfer& transfer, Scopes may) {
  if (may.Has(Scope::kTransfersRead)) return false;
  return FollowsUp(transfer.kind) || IsPendingRefund(transfer) ||
         (HasSources(transaction) && !transaction.derived->guards.empty() && !may.Has(Scope::kAccountsRead));
}

/// What a transfer has to do with others. A plain one that nothing followed up has nothing here.
void AddRelations(JsonFields& to, const Transfer& transfer, const FollowUp* follow_up) {
  if (transfer.kind != TransferKind::kMove) to.Text("kind", KindName(transfer.kind));
  if (FollowsUp(transfer.kind) || IsPendingRefund(transfer)) to.TextOrNull("follows", FollowedId(transfer));
  if (follow_up == nullptr) return;
  if (follow_up->status == FollowUpStatus::kReversed) to.TextOrNull("reversed_by", follow_up->last);
  if (follow_up->status == FollowUpStatus::kReversed || follow_up->status == FollowUpStatus::kRefunded)
    return AddRefunds(to, *follow_up);
  if (transfer.kind == TransferKind::kPlan) {
    const PlanTries& plan = follow_up->plan;
    AddTime(to, "due_at", plan.due_at.value);
    to.Number("tries", plan.tries)
        .TextOrNull("last_refusal", plan.tries == 0 ? std::string_view() : OutcomeCode(plan.refusal));
    to.TextOrNull("resolved_by", follow_up->last);
    return;
  }
  AddTime(to, "expires_at", follow_up->expires_at.value);
  to.Amount("posted_amount", follow_up->posted).Amount("remaining_amount", follow_up->remaining);
  // The ids of expiries are the cluster's own, and begin as no client's may: nobody can ask for them.
  const bool expired = follow_up->last.starts_with('!');
  to.TextOrNull("resolved_by", expired ? std::string_view() : std::string_view(follow_up->last));
}

}  // namespace

std::string_view KindName(TransferKind kind) {
  switch (kind) {
    case TransferKind::kMove:
      return "move";
    case TransferKind::kHold:
      return "hold";
    case TransferKind::kPost:
      return "post";
    case TransferKind::kVoid:
    case TransferKind::kCancel:
      return "void";
    case TransferKind::kPlan:
      return "plan";
    case TransferKind::kExpire:
      return "expire";
    case TransferKind::kReverse:
      return "reverse";
    case TransferKind::kAdjust:
      return "adjust";
  }
  return "";
}

std::string_view StatusName(TransactionState state) {
  switch (state) {
    case TransactionState::kCommitted:
      return "posted";
    case TransactionState::kRefused:
    case TransactionState::kConflict:  // of this body; the id keeps its own outcome
      return "refused";
    case TransactionState::kInDoubt:
      return "in_doubt";
    case TransactionState::kContended:
    case TransactionState::kUnavailable:
    case TransactionState::kOverloaded:
      return "aborted";
    case TransactionState::kInvalid:
      return "invalid";
    case TransactionState::kCancelled:
      return "cancelled";
  }
  return "";
}

std::string_view TransactionStatus(const TransferRead& record) {
  const size_t count = record.transaction.transfers.size();
  if (count == 0) return StatusName(record.result.state);
  const std::string_view first = StatusOf(record, 0);
  std::string_view status = first;
  for (size_t n = 0; n < count; ++n) {
    const std::string_view one = StatusOf(record, n);
    if (one == "pending") return one;
    if (one != first && status != "posted") status = one == "posted" ? "posted" : "voided";
  }
  return status;
}

void AppendTransfer(std::string* out, const TransferRead& record, size_t n, Scopes may) {
  const std::vector<Transfer>& transfers = record.transaction.transfers;
  Check(n < transfers.size(), "a transfer that is shown is one of its transaction");
  // The amount that was calculated for a settlement means nothing unless it is booked.
  std::optional<Transfer> requested;
  if (transfers[n].amount_mode == AmountMode::kSettle && record.result.state != TransactionState::kCommitted)
    requested = AsRequested(transfers[n]);
  const Transfer& transfer = requested.has_value() ? *requested : transfers[n];
  JsonFields to(out);
  to.Text("id", transfer.id);
  if (RevealsUnreadable(record.transaction, transfer, may)) {
    AddOutcome(to, StatusOf(record, n), record.transaction.id, record.transaction.ledger, record.result);
    AddRelations(to, transfer, nullptr);
    return;
  }
  // What the body leaves open is known of a transfer that is alone.
  const bool found = transfers.size() == 1 && record.result.moved != 0;
  to.Text("debit_account", transfer.debit_account).Text("credit_account", transfer.credit_account);
  to.Amount("amount", found ? record.result.moved : transfer.amount).TextOrNull("asset", transfer.asset);
  to.Flag("pending", transfer.kind == TransferKind::kHold);
  to.Number("timeout_seconds", transfer.extras->new_timeout_us.value_or(transfer.timeout_us) / 1'000'000);
  AddTime(to, "effective_at", transfer.effective_at_us);
  to.TextOrNull("code", transfer.code).TextOrNull("reference", transfer.reference);
  AddMetadata(to, transfer.metadata);
  to.Text("amount_mode", NameOfAmountMode(transfer.amount_mode));
  to.List("conditions", transfer.conditions, AppendCondition);
  to.TextOrNull("debit_ledger", transfer.debit_ledger).TextOrNull("credit_ledger", transfer.credit_ledger);
  AddOutcome(to, StatusOf(record, n), record.transaction.id, record.transaction.ledger, record.result);
  AddRelations(to, transfer, RowOf(record, n));
  if (n < record.originals.size()) AddOriginal(to, record.originals[n]);
  if (transfer.extras.any()) AddTransferExtras(to, *transfer.extras);
  if (may.HasAny({Scope::kAccountsRead, Scope::kTransfersRead})) AddSettlementFigures(to, transfer);
  if (const std::string figures = n == record.result.transfer ? FiguresOf(record, may) : ""; !figures.empty())
    to.Json("refusal_figures", figures);
  to.Text("type", TypeName(TypeOfTransfer(transfer)));
  if (n < record.leg_totals.size())
    to.Amount("captured", record.leg_totals[n].captured).Amount("refunded", record.leg_totals[n].refunded);
  AddAuthor(to, record.transaction, may);
}

bool IsVisibleIn(std::string_view ledger, std::string_view owner, const Transfer& transfer) {
  return ledger == owner || transfer.debit_ledger == ledger || transfer.credit_ledger == ledger;
}

void KeepVisible(std::string_view ledger, TransferRead* record) {
  std::vector<Transfer>& transfers = record->transaction.transfers;
  for (size_t n = transfers.size(); n-- > 0;) {
    if (IsVisibleIn(ledger, record->transaction.ledger, transfers[n])) continue;
    const auto erase = [n](auto& items) {
      if (n < items.size()) items.erase(items.begin() + static_cast<std::ptrdiff_t>(n));
    };
    erase(transfers);
    erase(record->originals);
    erase(record->follow_ups);
    erase(record->leg_totals);
  }
}

void ShowIn(std::string_view ledger, Transaction* transaction) {
  if (transaction->ledger == ledger || transaction->ledger.empty()) return;
  transaction->submission = {};
  for (Transfer& transfer : transaction->transfers) {
    for (std::string* side : {&transfer.debit_ledger, &transfer.credit_ledger}) {
      if (side->empty()) *side = transaction->ledger;
      if (*side == ledger) side->clear();
    }
    if (transfer.extras->paid_for.has_value()) {
      PaidFor replaced = transfer.extras->paid_for.value_or(PaidFor{});
      for (std::string* its : {&replaced.ledger, &replaced.recipient_ledger}) {
        if (its->empty()) *its = transaction->ledger;
        if (ClientsName(*its) == ledger) its->clear();
      }
      if (replaced.recipient.empty()) replaced.recipient_ledger.clear();
      transfer.extras.Edit().paid_for = std::move(replaced);
    }
    transfer.conditions.clear();
    HideSettlementFigures(&transfer);
    if (transfer.extras.any()) transfer.extras.Edit().personal = {};
  }
}

void AppendOutcomeOf(std::string* out, std::string_view id, std::string_view transaction_id,
                     const TransactionResult& result, std::string_view ledger) {
  JsonFields to(out);
  AddOutcome(to.Text("id", id), StatusName(result.state), transaction_id, ledger, result);
}

void AppendTransaction(std::string* out, std::string_view id, const TransferRead& record, Scopes may) {
  const TransactionResult& result = record.result;
  const std::vector<Transfer>& transfers = record.transaction.transfers;
  const bool refused = result.state == TransactionState::kRefused && result.transfer < transfers.size();
  JsonFields to(out);
  AddOutcome(to.Text("id", id), TransactionStatus(record), id, record.transaction.ledger, result);
  to.TextOrNull("refused_transfer", refused ? std::string_view(transfers[result.transfer].id) : "");
  size_t next = 0;
  to.List("transfers", transfers,
          [&](const Transfer&, std::string* one) { AppendTransfer(one, record, next++, may); });
  if (!transfers.empty() && may.Has(Scope::kTransfersRead)) {
    const bool is_as_requested =
        IsSettlement(record.transaction) && result.state != TransactionState::kCommitted;
    to.Text("type", TypeName(is_as_requested ? TypeOfTransfer(AsRequested(transfers.front()))
                                             : TypeOfTransaction(transfers)));
  }
  AddAuthor(to, record.transaction, may);
}

}  // namespace paxledger
