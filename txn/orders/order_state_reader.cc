// The reads of OrderReader that come before a request on an order is planned.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "base/status/cause.h"
#include "ledger/checks.h"
#include "ledger/payments/holds/set_shares.h"
#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/refunds/order_limit.h"
#include "ledger/payments/refunds/refund_options.h"
#include "ledger/payments/share_payers.h"
#include "txn/orders/order_reader.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

/// The shards that have the rows of the transaction's legs, or only of `leg` if that is not empty.
void AddShardsOfRows(const Transaction& transaction, std::string_view leg, uint32_t count,
                     std::set<ShardId>* shards) {
  for (const Transfer& transfer : transaction.transfers) {
    if (leg.empty() || transfer.id == leg)
      shards->insert(ShardOfAccount(DebitKey(transaction, transfer).ledger, transfer.debit_account, count));
  }
}

/// Reading it again would fail in the same way.
bool IsTooMuchToRead(const absl::Status& status) {
  return absl::IsInvalidArgument(status) || absl::IsFailedPrecondition(status);
}

}  // namespace

Task<absl::StatusOr<OrderState>> OrderReader::ReadFor(const FollowUpRequest* request,
                                                      const TransferRead* order, BodyForm form,
                                                      ReadScope scope) {
  absl::StatusOr<OrderState> state = co_await ReadOrders(request, order, form, scope);
  if (!state.ok()) co_return state;
  absl::Status status;
  if (form == BodyForm::kDerived) {
    if (state->order.result.state == TransactionState::kCommitted)
      state->sources = SourcesToRead(*request, state->order.transaction);
    status = co_await ReadSources(request->ledger, &state->sources, scope);
    if (status.ok()) status = co_await ReadSetShares(request, &*state, scope);
  }
  if (status.ok() && !request->paid_by.empty()) {
    const RulesQuestion question{ShardOfRules(request->ledger, node_.shards()), request->ledger};
    const absl::StatusOr<KeptRules> kept = co_await AskShard(node_, question.shard, question, scope);
    status = kept.ok() ? CheckPayingAccounts(*request, kept->rules.chart) : kept.status();
  }
  if (status.ok()) status = co_await ReadDating(request, &*state, scope);
  if (!status.ok()) co_return status;
  co_return state;
}

Task<absl::StatusOr<OrderState>> OrderReader::ReadOrders(const FollowUpRequest* request,
                                                         const TransferRead* order, BodyForm form,
                                                         ReadScope scope) {
  const Transaction& target = order->transaction;
  const bool refunds = request->kind == TransferKind::kReverse;
  const bool is_readable = order->result.state == TransactionState::kCommitted && CheckReadable(*order).ok();
  const bool needs_payers = is_readable && NeedsPayersOfOrder(*order);
  const bool needs_first = NeedsFirstOrder(*request, *order);
  absl::StatusOr<TransferRead> first = absl::NotFoundError("the order of the transaction was not found");
  if (needs_payers || needs_first) {
    const LedgerKey followed{target.ledger, std::string(FollowedTransaction(target))};
    first = co_await ReadFirstOrder(followed, scope);
  }
  if (!first.ok() && !absl::IsNotFound(first.status())) co_return first.status();
  const bool reads_first = needs_first && first.ok() && NeedsRowsOf(*first, *request, *order);
  const bool checks_limit =
      is_readable && FollowedTransaction(target).empty() && NeedsRowsOf(*order, *request, *order);
  const bool reads_rows = form == BodyForm::kDerived || reads_first || checks_limit;

  std::set<ShardId> shards;
  if (reads_rows || refunds || request->id.empty())
    AddShardsOfRows(target, reads_rows || request->of_transaction ? std::string_view() : request->of,
                    node_.shards(), &shards);
  if (reads_first) AddShardsOfRows(first->transaction, {}, node_.shards(), &shards);
  for (const std::string& ledger : DatingLedgers(*request, target))
    shards.insert(ShardOfRules(ledger, node_.shards()));
  if (!request->paid_by.empty()) shards.insert(ShardOfRules(request->ledger, node_.shards()));
  const absl::Status reached = co_await node_.ReachAll(std::move(shards), scope);
  if (!reached.ok()) co_return reached;

  const LedgerKey key{target.ledger, target.id};
  absl::StatusOr<OrderState> state;
  if (reads_rows && refunds) state = co_await ReadWithCaptures(key, scope);
  if (reads_rows && !refunds) state = co_await ReadHolds(key, scope);
  if (!reads_rows) state = OrderState{*order, {}};
  if (form != BodyForm::kDerived && IsTooMuchToRead(state.status())) {
    const absl::Status allowed = CheckUnreadOrder(*order, *request, state.status());
    if (!allowed.ok()) co_return allowed;
    state = OrderState{*order, {}};
  }
  if (!state.ok()) co_return state;
  if (needs_payers && first.ok()) state->payers_of_shares = PayersOfShares(first->transaction);
  state->first_order_unread = first.status();
  if (!reads_first) co_return state;
  absl::StatusOr<OrderState> of_first =
      co_await ReadWithCaptures({target.ledger, first->transaction.id}, scope);
  if (!of_first.ok() && !IsTooMuchToRead(of_first.status())) co_return of_first;
  state->first_order_unread = of_first.status();
  if (of_first.ok()) {
    state->first_order = std::make_shared<const OrderState>(*std::move(of_first));
  } else if (const absl::Status allowed = CheckUnreadOrder(*first, *request, of_first.status());
             !allowed.ok()) {
    co_return allowed;
  }
  co_return state;
}

Task<absl::Status> OrderReader::ReadSetShares(const FollowUpRequest* request, OrderState* state,
                                              Deadline deadline) {
  const LedgerKey change{request->ledger, ChangeWithSetShares(*request, state->order)};
  if (change.id.empty()) co_return absl::OkStatus();
  const absl::StatusOr<TransferRead> read = co_await parts_.transactions.Read(change, {}, deadline);
  if (!read.ok()) co_return AsUnavailable(read.status());
  if (read->result.state != TransactionState::kCommitted || read->transaction.transfers.empty())
    co_return absl::UnavailableError("the last change of the transaction could not be read");
  state->last_change_guards = read->transaction.derived->guards;
  co_return absl::OkStatus();
}

Task<absl::Status> OrderReader::ReadSources(std::string ledger, SourceBalances* balances, ReadScope scope) {
  for (auto& [account, balance] : *balances) {
    const LedgerKey key{ledger, account};
    const absl::StatusOr<AccountRead> read =
        co_await parts_.accounts.ReadAccount(key, ReadMode::kSnapshot, LogTime{}, scope);
    if (!read.ok()) co_return read.status();
    if (const std::optional<Account>& found = read->account)
      balance = SourceBalance{AvailableToDebit(*found), DeficitOf(*found), DebitOverdraftOf(*found)};
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::optional<std::string>>> OrderReader::ReadAsset(LedgerKey account, ReadScope scope) {
  if (const std::string* known = AssetOf(node_, account)) co_return *known;
  const absl::StatusOr<AccountRead> read =
      co_await parts_.accounts.ReadAccount(std::move(account), ReadMode::kSnapshot, LogTime{}, scope);
  if (!read.ok()) co_return read.status();
  if (const std::optional<Account>& found = read->account) co_return found->spec.asset;
  co_return std::nullopt;
}

Task<absl::Status> OrderReader::ReadDating(const FollowUpRequest* request, OrderState* state,
                                           ReadScope scope) {
  const Transaction& original = state->order.transaction;
  RefundDating& dating = state->dating;
  LogTime committed_at = state->order.result.committed_at;
  std::set<std::string> ledgers = DatingLedgers(*request, original);
  for (const TransferRead& capture : state->captures) {
    co_await YieldIfDue(*node_.ports().executor);
    committed_at = std::max(committed_at, capture.result.committed_at);
    ledgers.merge(DatingLedgers(*request, capture.transaction));
  }
  for (const std::string& ledger : ledgers) {
    const ShardId shard = ShardOfRules(ledger, node_.shards());
    absl::StatusOr<KeptRules> kept = co_await AskShard(node_, shard, RulesQuestion{shard, ledger}, scope);
    if (!kept.ok()) co_return kept.status();
    dating.calendars[ledger] = std::move(kept->rules.calendar);
  }
  // A node of an older release would take the dated body for another request.
  if (node_.strict()) dating.now = std::max(LogTime{node_.wall_us()}, committed_at);
  dating.undoes_refunds = IsActive(Feature::kOrders, node_.level());
  if (!IsActive(Feature::kOrderChecks, node_.level()) || !CapturesRefund(*request, original))
    co_return absl::OkStatus();
  for (const Transfer& refund : original.transfers) {
    if (!IsPendingRefund(refund) || dating.payments.contains(refund.extras->payment)) continue;
    const LedgerKey key{original.ledger, std::string(TransactionPart(refund.extras->payment))};
    const absl::StatusOr<TransferRead> read = co_await parts_.transactions.Read(key, {}, scope);
    if (IsArchiveUnavailable(read.status())) co_return read.status();
    if (!read.ok() || read->result.state != TransactionState::kCommitted)
      co_return absl::UnavailableError("the payment of the pending refund could not be read");
    for (const Transfer& payment : read->transaction.transfers)
      dating.payments[payment.id] = {payment, read->result.committed_at};
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::optional<FollowUp>>> OrderReader::ReadFollowed(Transaction transaction,
                                                                        ReadScope scope) {
  const Transfer& transfer = transaction.transfers.front();
  const bool refunds = transfer.kind == TransferKind::kReverse || IsPendingRefund(transfer);
  const LedgerKey debit = refunds ? CreditKey(transaction, transfer) : DebitKey(transaction, transfer);
  const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node_.shards());
  FollowUpsQuestion question{shard, {{transaction.ledger, std::string(FollowedId(transfer))}}};
  absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), scope);
  if (!answer.ok()) co_return answer.status();
  if (answer->follow_ups.empty()) co_return std::nullopt;
  co_return std::move(answer->follow_ups.front());
}

}  // namespace paxledger
