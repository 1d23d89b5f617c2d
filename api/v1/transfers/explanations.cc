#include "api/v1/transfers/explanations.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "api/v1/common/missing_transfer.h"
#include "base/json/json_fields.h"
#include "ledger/formats/refund_details.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/stored_request.h"

namespace paxledger {
namespace {

/// The id of the last capture of the transfer `hold`; empty: it is no hold, nothing of it was captured, or that cannot be read now.
Task<std::string> LastCapture(ApiContext& context, std::string ledger, std::string hold, Deadline deadline) {
  const LedgerKey key{ledger, TransactionOfTransfer(hold).value_or("")};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), deadline);
  LedgerKey last{ledger, ""};
  Amount captured = 0;
  for (size_t i = 0; read.ok() && i < read->follow_ups.size(); ++i) {
    const std::optional<FollowUp>& row = read->follow_ups[i];
    const Transfer& transfer = read->transaction.transfers[i];
    if (transfer.id != hold || transfer.kind != TransferKind::kHold || !row.has_value()) continue;
    last.id = TransactionPart(row->last);
    captured = row->posted;
  }
  if (captured == 0) co_return "";
  const auto capture_in = [&hold](const Transaction& one) {
    const auto found = std::ranges::find(one.transfers, hold, &Transfer::of);
    return found != one.transfers.end() && found->kind == TransferKind::kPost ? found->id : "";
  };
  const absl::StatusOr<TransferRead> ended_by =
      co_await context.node.Ask(&PaymentService::ReadTransaction, last, std::string(), deadline);
  const std::string ending = ended_by.ok() ? capture_in(ended_by->transaction) : "";
  for (size_t i = 0; !ending.empty() && i < ended_by->transaction.transfers.size(); ++i) {
    if (ended_by->transaction.transfers[i].id == ending && AmountOf(*ended_by, i) == captured)
      co_return ending;
  }
  // The rest was voided or has expired, or there are other captures, which can be late ones.
  SearchRequest follow_ups;
  follow_ups.ledger = ledger;
  follow_ups.filters.follows = hold;
  follow_ups.limit = limits::kPageItemsDefault;
  const absl::StatusOr<SearchPage> found =
      co_await context.node.Ask(&HistoryService::Search, follow_ups, deadline);
  for (size_t i = 0; found.ok() && i < found->transfers.size(); ++i) {
    if (std::string id = capture_in(found->transfers[i].of->transaction); !id.empty()) co_return id;
  }
  co_return ending;
}

/// What was held when the request for a whole transaction was declined: of its total, or of the declined leg. nullopt: too much to record.
std::optional<Amount> HeldAtDecline(const TransferRead& record) {
  const Derivation& derived = *record.transaction.derived;
  const auto guard =
      std::ranges::find(derived.guards, record.transaction.transfers[record.result.transfer].of, &Guard::id);
  // A name can cover several legs, so the coordinator has recorded their sum.
  const bool by_leg = record.result.refusal == Outcome::kAmountExceedsPending &&
                      record.transaction.transfers[record.result.transfer].extras->name.empty() &&
                      !ReadFollowUpRequest(derived).value_or(FollowUpRequest{}).amounts.empty();
  if (by_leg && guard != derived.guards.end()) return guard->left;
  return derived.total == 0 && derived.left == ~Amount{0} ? std::nullopt : std::optional(derived.left);
}

/// What became of a transfer; nullopt: nothing, or that cannot be read.
Task<std::optional<FollowUp>> ReadRow(ApiContext& context, const Call& call, std::string id) {
  const LedgerKey key{call.ledger, std::string(TransactionPart(id))};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
  for (size_t i = 0; read.ok() && i < read->follow_ups.size(); ++i) {
    if (read->transaction.transfers[i].id == id) co_return read->follow_ups[i];
  }
  co_return std::nullopt;
}

/// Empty unless the transaction that the transfer `id` belongs to was declined.
Task<std::string> ExplainNotPending(ApiContext& context, const Call& call, std::string id) {
  const LedgerKey key{call.ledger, std::string(TransactionPart(id))};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
  if (!read.ok() || read->result.state != TransactionState::kRefused) co_return "";
  co_return absl::StrCat(key.id, " was declined, so it holds nothing");
}

/// Names the payment that the caller probably means.
Task<std::string> ExplainNotPosted(ApiContext& context, const Call& call, std::string id,
                                   TransactionResult* result) {
  std::string members;
  const std::optional<FollowUp> row = co_await ReadRow(context, call, id);
  if (!row.has_value()) co_return members;
  const bool is_scheduled = row->status == FollowUpStatus::kExecuted;
  std::string payment = row->last;
  if (!is_scheduled) payment = co_await LastCapture(context, call.ledger, id, call.deadline);
  if (payment.empty()) co_return members;
  JsonFields(&members).Text("posted_by", payment);
  result->reason = absl::StrCat(
      id, is_scheduled ? " is a scheduled transfer: refund its payment " : " is a hold: refund its capture ",
      payment, " instead");
  co_return members;
}

/// Empty if the caller may not read the accounts.
Task<std::string> NameAssetsOf(ApiContext& context, const Call& call, const Transaction& transaction,
                               const Transfer& transfer) {
  if (!call.permit.scopes().Has(Scope::kAccountsRead)) co_return "";
  std::vector<std::string> parts;
  const std::vector<LedgerKey> accounts = {DebitKey(transaction, transfer), CreditKey(transaction, transfer)};
  for (const LedgerKey& account : accounts) {
    const absl::StatusOr<AccountRead> read = co_await context.node.Ask(
        &AccountService::ReadAccount, account, ReadMode::kSnapshot, LogTime{}, call.deadline);
    if (!read.ok()) continue;
    if (const std::optional<Account>& found = read->account)
      parts.push_back(absl::StrCat(account.id, " is in ", found->spec.asset));
  }
  if (parts.empty()) co_return "";
  co_return absl::StrCat(ToAbsl(KindOf(Outcome::kAssetMismatch).title), " (", absl::StrJoin(parts, ", and "),
                         ")");
}

std::string ExplainShares(const Derivation& derived, const std::string& name) {
  return absl::StrCat("the shares of ", name.empty() ? "the order" : name, " need ",
                      WideAmount(derived.total).Text(), ", but the amount is only ",
                      WideAmount(derived.left).Text());
}

std::string ExplainExcessRefund(const TransferRead& record) {
  const RefundDetails details = DetailsOfRefund(*record.result.figures, record.transaction);
  return absl::StrCat(ToAbsl(KindOf(Outcome::kRefundExceedsPayment).title), " (",
                      WideAmount(details.paid).Text(), " paid, ", WideAmount(details.refunded).Text(),
                      " refunded, ", WideAmount(details.refundable).Text(), " refundable)");
}

std::string ExplainFunds(const Call& call, const Transaction& transaction, const Transfer& declined) {
  const Derivation& derived = *transaction.derived;
  if (HasSources(transaction) && derived.total != 0) {
    if (!call.permit.scopes().Has(Scope::kAccountsRead)) return "its sources have insufficient funds";
    return absl::StrCat("its sources can pay only ", WideAmount(derived.left).Text(), " of ",
                        WideAmount(derived.total).Text());
  }
  if (declined.extras->source_max.has_value())
    return absl::StrCat(
        "the increase exceeds the max or the available balance of the hold's source. To draw it from the "
        "other sources, send the request to /transactions/",
        ToAbsl(TransactionPart(declined.of)));
  if (ChangesHold(declined.kind) && transaction.transfers.size() == 1 &&
      std::ranges::count(derived.guards, Guard::Of::kAccount, &Guard::of) != 0)
    return "the increase exceeds the max or the available balance of its sources";
  if (declined.amount_mode == AmountMode::kUpTo)
    return absl::StrCat("there is nothing to move: ", declined.debit_account, " has insufficient funds, or ",
                        declined.credit_account, " is at its limit");
  // The sender of a refund need not know its accounts.
  const bool may_know = FollowedId(declined).empty() || call.permit.scopes().Has(Scope::kTransfersRead);
  if (!may_know)
    return ChangesHold(declined.kind) ? "" : "the account that pays the refund has insufficient funds";
  return absl::StrCat("the account ", declined.debit_account, " has insufficient funds");
}

}  // namespace

Task<std::string> ExplainDecline(ApiContext& context, const Call& call, TransferRead* record) {
  TransactionResult& result = record->result;
  const Transaction& transaction = record->transaction;
  std::string members;
  if (result.state != TransactionState::kRefused || result.transfer >= transaction.transfers.size())
    co_return members;
  const Transfer& declined = transaction.transfers[result.transfer];
  const bool may_read = call.permit.scopes().Has(Scope::kTransfersRead);
  const bool exceeds_hold = result.refusal == Outcome::kAmountExceedsPending;
  if (result.refusal == Outcome::kHeldAsOne) {
    result.reason =
        absl::StrCat(declined.of, " is held as one with other legs: send the request to /transactions/",
                     ToAbsl(TransactionPart(declined.of)));
  } else if (result.refusal == Outcome::kInsufficientFunds) {
    result.reason = ExplainFunds(call, transaction, declined);
  } else if (result.refusal == Outcome::kSharesExceedAmount && (may_read || declined.of.empty())) {
    result.reason = ExplainShares(*transaction.derived, declined.extras->name);
  } else if (result.refusal == Outcome::kAssetMismatch) {
    result.reason = co_await NameAssetsOf(context, call, transaction, declined);
  } else if (result.refusal == Outcome::kDatedBeforePayment) {
    result.reason =
        "the refund is dated before its payment, or before an earlier refund of that payment was undone";
  } else if (result.refusal == Outcome::kRefundExceedsPayment && result.figures->bound == Bound::kRefund &&
             may_read) {
    result.reason = ExplainExcessRefund(*record);
  } else if (result.refusal == Outcome::kNotPending && may_read) {
    result.reason = co_await ExplainNotPending(context, call, declined.of);
  } else if (result.refusal == Outcome::kNotPosted && may_read) {
    members = co_await ExplainNotPosted(context, call, declined.of, &result);
  } else if (result.refusal == Outcome::kUnexpectedAmount || exceeds_hold) {
    std::optional<Amount> held;
    if (may_read && transaction.derived.any()) {
      held = HeldAtDecline(*record);
    } else if (may_read && !exceeds_hold) {
      const std::optional<FollowUp> row = co_await ReadRow(context, call, declined.of);
      if (row.has_value()) held = row->remaining;
    }
    result.reason = KindOf(result.refusal).title;
    if (held.has_value()) {
      JsonFields(&members).Amount("held", *held);
      absl::StrAppend(&result.reason, " (", WideAmount(*held).Text(), " is held)");
    }
    if (exceeds_hold && declined.extras->payment.empty())
      result.reason += ". To capture more, set over_capture to true, or raise the hold with /adjust first";
  }
  co_return members;
}

HttpResponse NoSuchLeg(const Call& call, const Transaction& transaction) {
  const std::vector<Transfer>& legs = transaction.transfers;
  if (legs.size() < 2 || !call.permit.scopes().Has(Scope::kTransfersRead)) return NoSuchTransfer(call);
  return ProblemAt(
      ApiCode::kTransferNotFound, call.path,
      absl::StrCat(transaction.id, " is a transaction of ", legs.size(), " transfers. Use /transactions/",
                   transaction.id, ", or the id of one leg, such as ", legs.front().id));
}

Task<HttpResponse> ExplainNotFound(ApiContext& context, const Call& call) {
  const LedgerKey key{call.ledger, std::string(TransactionPart(call.id))};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
  const bool is_booked = read.ok() && read->result.state == TransactionState::kCommitted;
  co_return NoSuchLeg(call, is_booked ? read->transaction : Transaction{});
}

}  // namespace paxledger
