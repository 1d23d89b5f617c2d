#include "txn/orders/order_writer.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "base/mark.h"
#include "base/status/cause.h"
#include "ledger/checks.h"
#include "ledger/payments/holds/set_shares.h"
#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/moved_amounts.h"
#include "ledger/payments/refunds/capture_parts.h"
#include "ledger/payments/refunds/refund_options.h"
#include "ledger/payments/source_bodies.h"
#include "ledger/payments/stored_request.h"
#include "ledger/transfer_type.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr absl::Duration kDryRunPause = absl::Milliseconds(20);

bool HasOutcome(const TransactionResult& result) {
  return result.state == TransactionState::kCommitted || result.state == TransactionState::kRefused;
}

Derivation Describe(const FollowUpRequest& request) {
  return {request.kind, request.of, RequestText(request), {}};
}
Derivation Describe(const SourcedRequest& request) {
  return {TransferKind::kMove, {}, RequestText(request), {}};
}

bool NamesOtherLedger(const Transaction& transaction) {
  return std::ranges::any_of(transaction.transfers, [](const Transfer& leg) {
    return !leg.debit_ledger.empty() || !leg.credit_ledger.empty();
  });
}

/// Nothing was sent when a read fails.
absl::Status BeforeSending(const absl::Status& status) {
  return absl::IsDeadlineExceeded(status) ? absl::UnavailableError("the request timed out") : status;
}

/// Only a capture that is not balanced costs a read of its order.
Task<absl::Status> CheckRefundOfCapture(OrderReader& orders, const OrderState* target,
                                        const Transaction* refund, Deadline deadline) {
  const std::set<LedgerKey> unbalanced = UnbalancedAccounts(*target, *refund);
  if (unbalanced.empty()) co_return absl::OkStatus();
  const Transaction& capture = target->order.transaction;
  const LedgerKey key{capture.ledger, std::string(FollowedTransaction(capture))};
  const absl::StatusOr<OrderState> order = co_await orders.ReadWithCaptures(key, deadline);
  co_return order.ok() ? CheckRefundableAlone(capture.id, unbalanced, *order) : BeforeSending(order.status());
}

}  // namespace

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Run(FollowUpRequest request, Effect effect, LogTime after,
                                                      Deadline deadline) {
  request.level = node_.level();
  request.timers_paused = node_.timers_paused();
  bool derives = request.needs_derivation();
  if (!derives && request.of_transaction && IsActive(Feature::kOrders, node_.level())) {
    const absl::StatusOr<TransferRead> order =
        co_await parts_.transactions.Read({request.ledger, request.of}, {}, deadline);
    if (!order.ok()) co_return order.status();
    if (const absl::Status decided = CheckDecided(*order); !decided.ok()) co_return decided;
    derives = FormOf(request, *order) == BodyForm::kDerived;
  }
  absl::StatusOr<FollowUpResult> done;
  if (derives) {
    done = co_await FollowUpOrder(request, effect, after, deadline);
    // At an earlier level the request had no derivation, and the id may belong to that body.
    if (!done.ok() || done->result.state != TransactionState::kConflict || request.needs_derivation())
      co_return done;
    const absl::StatusOr<TransferRead> recorded =
        co_await parts_.transactions.Read({request.ledger, request.id}, {}, deadline);
    if (recorded.ok() && recorded->transaction.derived.any()) co_return done;
    if (request.ceiling != MovedAmounts{}) request.ceiling.reset();  // that body states its amounts
  }
  absl::StatusOr<FollowUpResult> plain =
      co_await parts_.follow_ups.Run(std::move(request), effect, after, deadline);
  co_return derives&& plain.ok() && plain->result.state == TransactionState::kInvalid ? std::move(done)
                                                                                      : std::move(plain);
}

Task<absl::StatusOr<FollowUpPreview>> OrderWriter::Preview(FollowUpRequest request, Deadline deadline) {
  request.level = node_.level();
  absl::StatusOr<OrderState> state =
      co_await parts_.orders.ReadHolds({request.ledger, std::string(TransactionPart(request.of))}, deadline);
  if (!state.ok()) co_return BeforeSending(state.status());
  if (const absl::Status readable = CheckReadable(state->order); !readable.ok()) co_return readable;
  const absl::StatusOr<Transaction> body = co_await ExpandOnly(request, &state->order, deadline);
  if (!body.ok()) co_return body.status();
  const absl::StatusOr<std::optional<Payers>> payers =
      co_await parts_.orders.ReadPayersOfShares(&state->order, deadline);
  if (!payers.ok()) co_return BeforeSending(payers.status());
  FollowUpPreview preview{AmountsMovedBy(*body, state->order, *payers), {}, {}};
  if (preview.moves.empty() || request.kind != TransferKind::kReverse) co_return preview;
  const Transaction& target = state->order.transaction;
  if (std::ranges::count(target.transfers, TransferKind::kPost, &Transfer::kind) != 0) {
    const LedgerKey order{request.ledger, std::string(FollowedTransaction(target))};
    state = co_await parts_.orders.ReadHolds(order, deadline);
    if (!state.ok()) co_return BeforeSending(state.status());
    if (const absl::Status readable = CheckReadable(state->order); !readable.ok()) co_return readable;
  }
  DescribePayment(state->order, &preview);
  co_return preview;
}

Task<absl::StatusOr<Transaction>> OrderWriter::ExpandOnly(FollowUpRequest request, const TransferRead* target,
                                                          Deadline deadline) {
  if (FormOf(request, *target) == BodyForm::kStated) {
    absl::StatusOr<Transaction> body = co_await parts_.follow_ups.Preview(request, deadline);
    if (body.ok() && !SetOpenAmounts(*target, &*body)) body->transfers.clear();
    co_return body;
  }
  if (request.id.empty()) request.id = request.stem;
  absl::StatusOr<Expansion> expansion = co_await ExpandFollowUp(request, LogTime{}, deadline);
  if (!expansion.ok()) co_return expansion.status();
  if (expansion->decline.any()) expansion->transaction.transfers.clear();
  co_return std::move(expansion->transaction);
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::FollowUpOrder(FollowUpRequest request, Effect effect,
                                                                LogTime after, Deadline deadline) {
  const bool has_id = !request.id.empty();
  absl::StatusOr<std::optional<FollowUpResult>> equal = std::nullopt;
  if (!has_id) {
    equal = co_await FindLastEqual(request, deadline);
    if (!equal.ok()) co_return equal.status();
    if (std::optional<FollowUpResult>& replay = *equal) co_return *std::move(replay);
    request.id = request.stem;
  }
  const Expander expand = [this, request, after, deadline] {
    return ExpandFollowUp(request, after, deadline);
  };
  absl::StatusOr<FollowUpResult> done = co_await Send(expand, effect, deadline);
  const bool refused = done.ok() && done->result.state == TransactionState::kRefused;
  if (has_id && (absl::IsInvalidArgument(done.status()) || absl::IsAborted(done.status()))) {
    // It may have been valid in an earlier state.
    equal = co_await FindEqual({request.ledger, request.id}, Describe(request), deadline);
  } else if (!has_id && refused) {
    equal = co_await FindLastEqual(request, deadline);  // an earlier attempt may have won meanwhile
    done->result.unrecorded = done->result.unrecorded || !IsLasting(done->result.refusal);
  }
  if (!equal.ok()) co_return equal.status();
  if (std::optional<FollowUpResult>& replay = *equal) co_return *std::move(replay);
  co_return done;
}

Task<absl::StatusOr<Expansion>> OrderWriter::ExpandFollowUp(FollowUpRequest request, LogTime after,
                                                            Deadline deadline) {
  const LedgerKey key{request.ledger, request.of};
  Task<absl::StatusOr<OrderState>> reading = request.kind == TransferKind::kReverse
                                                 ? parts_.orders.ReadWithCaptures(key, deadline)
                                                 : parts_.orders.ReadHolds(key, deadline);
  absl::StatusOr<OrderState> state = co_await std::move(reading);
  if (!state.ok()) co_return BeforeSending(state.status());
  if (const absl::Status readable = CheckReadable(state->order); !readable.ok()) co_return readable;
  if (state->order.result.state == TransactionState::kCommitted)
    state->sources = SourcesToRead(request, state->order.transaction);
  const absl::Status sources = co_await ReadSources(request.ledger, &state->sources, deadline);
  if (!sources.ok()) co_return sources;
  const absl::Status set_shares = co_await ReadSetShares(&request, &*state, deadline);
  if (!set_shares.ok()) co_return set_shares;
  const absl::StatusOr<std::optional<Payers>> payers =
      co_await parts_.orders.ReadPayersOfShares(&state->order, deadline);
  if (!payers.ok()) co_return BeforeSending(payers.status());
  if (!request.paid_by.empty()) {
    const RulesQuestion question{ShardOfRules(request.ledger, node_.shards()), request.ledger};
    const absl::StatusOr<KeptRules> kept = co_await AskShard(node_, question.shard, question, deadline);
    if (!kept.ok()) co_return BeforeSending(kept.status());
    if (const absl::Status allowed = CheckPayingAccounts(request, kept->rules.chart); !allowed.ok())
      co_return allowed;
  }
  Transaction payments = state->order.transaction;
  LogTime committed_at = state->order.result.committed_at;
  std::set<std::string> calendars;
  for (const TransferRead& capture : state->captures) {
    co_await YieldIfDue(*node_.ports().executor);
    committed_at = std::max(committed_at, capture.result.committed_at);
    // Hundreds of captures need the same few calendars.
    const size_t known = calendars.size();
    calendars.merge(DatingLedgers(request, capture.transaction));
    if (calendars.size() == known) continue;
    payments.transfers.insert(payments.transfers.end(), capture.transaction.transfers.begin(),
                              capture.transaction.transfers.end());
  }
  const absl::StatusOr<RefundDating> dating =
      co_await parts_.follow_ups.ReadDating(request, std::move(payments), committed_at, deadline);
  if (!dating.ok()) co_return BeforeSending(dating.status());
  state->payers_of_shares = *payers;
  state->dating = *dating;
  absl::StatusOr<Expansion> expansion =
      Plan(*state, request, BodyForm::kDerived, ShardsOfAccounts(node_.shards()));
  // Freeing thousands of legs takes milliseconds.
  while (!state->captures.empty()) {
    co_await YieldIfDue(*node_.ports().executor);
    state->captures.pop_back();
  }
  if (!expansion.ok()) co_return expansion;
  if (request.kind == TransferKind::kReverse && request.amounts.empty() && !expansion->decline.any()) {
    const absl::Status allowed =
        co_await CheckRefundOfCapture(parts_.orders, &*state, &expansion->transaction, deadline);
    if (!allowed.ok()) co_return allowed;
  }
  if (request.ceiling.has_value() && !expansion->decline.any() &&
      !IsWithin(AmountsMovedBy(expansion->transaction, state->order, *payers), *request.ceiling))
    co_return absl::AbortedError(
        "the transaction changed while the request was checked against the approval rules");
  expansion->after = std::max(expansion->after, after);
  co_return expansion;
}

Task<absl::StatusOr<std::optional<FollowUpResult>>> OrderWriter::FindEqual(LedgerKey key, Derivation asked,
                                                                           Deadline deadline) {
  absl::StatusOr<TransferRead> read = co_await parts_.transactions.Read(std::move(key), {}, deadline);
  if (absl::IsNotFound(read.status())) co_return std::nullopt;
  if (!read.ok()) co_return AsUnavailable(read.status());
  const Derivation& derived = *read->transaction.derived;
  if (!HasOutcome(read->result) || derived.action != asked.action || derived.order != asked.order ||
      derived.request != asked.request)
    co_return std::nullopt;
  read->result.replayed = true;
  co_return FollowUpResult{std::move(read->transaction), std::move(read->result)};
}

Task<absl::StatusOr<std::optional<FollowUpResult>>> OrderWriter::FindLastEqual(FollowUpRequest request,
                                                                               Deadline deadline) {
  const absl::StatusOr<OrderState> state =
      co_await parts_.orders.ReadHolds({request.ledger, request.of}, deadline);
  if (!state.ok()) co_return BeforeSending(state.status());
  std::set<std::string> ids;
  for (const std::optional<FollowUp>& row : state->order.follow_ups) {
    if (row.has_value() && !row->last.empty() && !row->last.starts_with('!'))
      ids.insert(std::string(TransactionPart(row->last)));
  }
  for (const std::string& id : ids) {
    absl::StatusOr<std::optional<FollowUpResult>> equal =
        co_await FindEqual({request.ledger, id}, Describe(request), deadline);
    if (!equal.ok() || equal->has_value()) co_return equal;
  }
  co_return std::nullopt;
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Draw(SourcedRequest request, LogTime after,
                                                       Deadline deadline) {
  const Transaction& transaction = request.transaction;
  std::set<ShardId> shards;
  const auto add = [&](const LedgerKey& account) {
    shards.insert(ShardOfAccount(account.ledger, account.id, node_.shards()));
  };
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const Transfer& leg = transaction.transfers[i];
    add(CreditKey(transaction, leg));
    if (request.sources[i].empty()) add(DebitKey(transaction, leg));
    for (const FundingSource& source : request.sources[i]) add({transaction.ledger, source.account});
  }
  const bool is_spread =
      shards.size() > 1 && !std::ranges::all_of(request.sources, &std::vector<FundingSource>::empty);
  const Effect effect = request.dry_run ? Effect::kDryRun : Effect::kReal;
  const Expander expand = [this, request, shards, after, deadline] {
    return ExpandDraw(request, {shards.begin(), shards.end()}, after, deadline);
  };
  absl::StatusOr<FollowUpResult> done = absl::FailedPreconditionError("the accounts are on several shards");
  if (!is_spread) done = co_await Send(expand, effect, deadline);
  // An earlier attempt may have needed fewer sources, and fitted into one transaction. Or it named a ledger that did not exist yet, and so
  // had other shards, which are part of the digest.
  const bool is_conflict = done.ok() && done->result.state == TransactionState::kConflict;
  const bool may_have_moved = (is_spread || is_conflict) && NamesOtherLedger(transaction);
  if (!absl::IsInvalidArgument(done.status()) && !may_have_moved) co_return done;
  absl::StatusOr<std::optional<FollowUpResult>> equal =
      co_await FindEqual({transaction.ledger, transaction.id}, Describe(request), deadline);
  if (!equal.ok()) co_return equal.status();
  if (std::optional<FollowUpResult>& replay = *equal) co_return *std::move(replay);
  co_return done;
}

Task<absl::Status> OrderWriter::ReadSetShares(const FollowUpRequest* request, OrderState* state,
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

Task<absl::Status> OrderWriter::ReadSources(std::string ledger, SourceBalances* balances, Deadline deadline) {
  for (auto& [account, balance] : *balances) {
    const LedgerKey key{ledger, account};
    const absl::StatusOr<AccountRead> read =
        co_await parts_.accounts.ReadAccount(key, ReadMode::kSnapshot, LogTime{}, deadline);
    if (!read.ok()) co_return BeforeSending(read.status());
    if (const std::optional<Account>& found = read->account)
      balance = SourceBalance{AvailableToDebit(*found), DeficitOf(*found), DebitOverdraftOf(*found)};
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<Expansion>> OrderWriter::ExpandDraw(SourcedRequest request, std::vector<ShardId> shards,
                                                        LogTime after, Deadline deadline) {
  SourceBalances balances;
  for (const std::vector<FundingSource>& sources : request.sources) {
    for (const FundingSource& source : sources) {
      if (source.reach != SourceReach::kUnlimited) balances.try_emplace(source.account);
    }
  }
  const absl::Status read = co_await ReadSources(request.transaction.ledger, &balances, deadline);
  if (!read.ok()) co_return read;
  Expansion expansion = ExpandSources(request, balances, shards.front(), node_.level());
  expansion.transaction.derived.Edit().shards = std::move(shards);
  if (const absl::Status fits = CheckSize(expansion.transaction, node_.level()); !fits.ok()) co_return fits;
  expansion.after = after;
  co_return expansion;
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Send(Expander expand, Effect effect, Deadline deadline) {
  for (;;) {
    absl::StatusOr<Expansion> expansion = co_await expand();
    if (!expansion.ok()) co_return expansion.status();
    FollowUpResult sent{expansion->transaction, {}};
    if (effect == Effect::kReal) {
      sent.result = co_await parts_.coordinator.ExecuteDerived(*std::move(expansion), expand, deadline);
    } else {
      absl::StatusOr<TransactionResult> tried =
          co_await parts_.dry_run.Run(sent.transaction, deadline, expansion->decline);
      if (!tried.ok()) co_return tried.status();
      sent.result = *std::move(tried);
      if (sent.result.state == TransactionState::kContended && !deadline.Passed(node_.now_us())) {
        co_await SleepFor(*node_.ports().executor, kDryRunPause);
        continue;
      }
      if (!sent.result.replayed) co_return sent;
    }
    FollowUpResult recorded = co_await AsRecorded(std::move(sent), deadline);
    co_return recorded;
  }
}

Task<FollowUpResult> OrderWriter::AsRecorded(FollowUpResult sent, Deadline deadline) {
  if (HasOutcome(sent.result)) {
    absl::StatusOr<TransferRead> read =
        co_await parts_.transactions.Read({sent.transaction.ledger, sent.transaction.id}, {}, deadline);
    if (read.ok() && read->result.state == sent.result.state && !read->transaction.transfers.empty()) {
      sent.transaction = std::move(read->transaction);
      sent.result.assets = std::move(read->result.assets);
      co_return sent;
    }
    // The amounts are part of the outcome.
    sent.result.state = TransactionState::kInDoubt;
  }
  if (sent.result.state == TransactionState::kInDoubt) {
    sent.transaction.transfers.clear();
    sent.result.assets.clear();
  }
  co_return sent;
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Expire(const LedgerKey& order, Deadline deadline) {
  Mark("order.expired");
  FollowUpRequest request;
  request.ledger = order.ledger;
  request.of = order.id;
  request.of_transaction = true;
  request.kind = TransferKind::kExpire;
  request.level = node_.level();
  request.id = "!" + order.id;  // no client can name it, and every node sends the same request
  const Expander expand = [this, request, deadline] { return ExpandFollowUp(request, LogTime{}, deadline); };
  return Send(expand, Effect::kReal, deadline);
}

}  // namespace paxledger
