#include "txn/orders/order_writer.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "base/mark.h"
#include "base/status/cause.h"
#include "ledger/payments/moved_amounts.h"
#include "ledger/payments/source_bodies.h"
#include "ledger/payments/standby_legs.h"
#include "ledger/payments/stored_request.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr absl::Duration kDryRunPause = absl::Milliseconds(20);

/// Whether what is declined for this reason can never be booked, under any id.
bool IsLasting(Outcome reason) {
  return reason == Outcome::kAlreadyResolved || reason == Outcome::kAlreadyReversed ||
         reason == Outcome::kNotPending || reason == Outcome::kNotPosted ||
         reason == Outcome::kPendingExpired || reason == Outcome::kHeldAsOne;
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

bool Ends(const absl::StatusOr<FollowUpResult>& sent, TransactionState state) {
  return sent.ok() && sent->result.state == state;
}

/// Of the order with shares that `state.order` is or follows.
std::optional<SharePayers> PayersIn(const OrderState& state) {
  if (state.payers_of_shares.has_value() || state.order.result.state != TransactionState::kCommitted)
    return state.payers_of_shares;
  return PayersOfShares(state.order.transaction);
}

/// The amounts that the payment's row will have, if its shard is here and still lacks the Finish of the committed refund. Nothing else can
/// change a claimed row, so this saves the round trip of that Finish.
std::optional<FollowUp> RowAfterClaim(NodeContext& node, const FollowUpResult& done) {
  const Transaction& body = done.transaction;
  const Transfer& refund = body.transfers.front();
  const LedgerKey payer = CreditKey(body, refund);
  const LedgerKey payment{body.ledger, std::string(FollowedId(refund))};
  const ShardId shard = ShardOfAccount(payer.ledger, payer.id, node.shards());
  const Amount paid = IsPendingRefund(refund) ? refund.extras->payment_amount : refund.extras->paid;
  const auto is_refund = [&body](const InDoubt& doubt) { return doubt.vote.of.key.id == body.id; };
  if (paid == 0 || !node.Hosts(shard) ||
      std::ranges::none_of(node.machine(shard).DoubtsAbout(payment), is_refund))
    return std::nullopt;
  std::vector<std::optional<FollowUp>> rows;
  node.machine(shard).AppendFollowUps({&payment, 1}, &rows);
  FollowUp row = rows.front().value_or(FollowUp{});
  row.held = paid;
  row.posted += refund.amount != 0 ? refund.amount : done.result.moved;
  row.remaining = paid - std::min(paid, row.posted);
  return row;
}

}  // namespace

Task<absl::StatusOr<std::shared_ptr<OrderWriter::Job>>> OrderWriter::Begin(FollowUpRequest request,
                                                                           Effect effect, LogTime after,
                                                                           Deadline deadline) {
  const ReadScope scope = node_.NewScope(deadline, request.began_us);
  request.level = node_.level();
  request.timers_paused = request.kind != TransferKind::kExpire && node_.timers_paused();
  const LedgerKey key{request.ledger,
                      request.of_transaction ? request.of : std::string(TransactionPart(request.of))};
  absl::StatusOr<TransferRead> order = co_await parts_.transactions.Read(key, {}, deadline);
  if (!order.ok()) co_return BeforeSending(order.status());
  if (const absl::Status decided = CheckDecided(*order); !decided.ok()) co_return decided;
  absl::StatusOr<FollowUpRequest> meant = RequestOn(*order, std::move(request));
  if (!meant.ok()) co_return meant.status();
  const BodyForm form = FormOf(*meant, *order);
  if (const absl::Status readable = CheckReadable(*order); form == BodyForm::kDerived && !readable.ok())
    co_return readable;
  AddStandbyLegs(&*order);
  co_return std::make_shared<Job>(Job{*std::move(meant), *std::move(order), form, effect, after, scope});
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Run(FollowUpRequest request, Effect effect, LogTime after,
                                                      Deadline deadline) {
  const absl::StatusOr<std::shared_ptr<Job>> begun =
      co_await Begin(std::move(request), effect, after, deadline);
  if (!begun.ok()) co_return begun.status();
  const Job& job = **begun;
  Sent done = co_await RunInForm(*begun);
  // A request that is rejected now may have been valid in an earlier state, or in an earlier release.
  const bool is_rejected = absl::IsInvalidArgument(done.status()) || absl::IsAborted(done.status());
  const bool may_differ = job.form != BodyForm::kStated || job.request.kind == TransferKind::kReverse;
  if (!job.request.id.empty() && may_differ && (is_rejected || Ends(done, TransactionState::kConflict)))
    done = co_await RunInRecordedForm(*begun, std::move(done));
  if (effect == Effect::kReal && job.request.refunds_in_part() && !job.request.of_transaction &&
      Ends(done, TransactionState::kCommitted))
    done->original = co_await ReadRefunded(&*done, job.scope);
  co_return done;
}

Task<OrderWriter::Sent> OrderWriter::RunInForm(std::shared_ptr<Job> job) {
  const bool has_id = !job->request.id.empty();
  const absl::StatusOr<Expansion> body = co_await Expand(job, job->scope);
  Replay replay = std::nullopt;
  // First, so that a replay records no decline under the id that was made for it.
  if (!has_id) replay = co_await FindLast(job.get(), body.ok() ? &*body : nullptr, job->scope);
  if (!replay.ok()) co_return BeforeSending(replay.status());
  if (std::optional<FollowUpResult>& found = *replay) co_return *std::move(found);
  if (!body.ok()) co_return body.status();
  const Expander again = [this, job] { return Expand(job, node_.NewScope(job->scope)); };
  Task<Sent> sending = job->form == BodyForm::kStated ? SendStated(job.get(), *body)
                                                      : SendDerived(*body, again, job->effect, job->scope);
  Sent done = co_await std::move(sending);
  if (has_id || !Ends(done, TransactionState::kRefused)) co_return done;
  replay = co_await FindLast(job.get(), &*body,
                             Deadline(job->scope));  // an earlier attempt may have won meanwhile
  if (!replay.ok()) co_return BeforeSending(replay.status());
  if (std::optional<FollowUpResult>& found = *replay) co_return *std::move(found);
  // Each attempt of a request without an id gets another one, so an earlier attempt may still be booked.
  done->result.unrecorded = done->result.unrecorded || !IsLasting(done->result.refusal);
  co_return done;
}

Task<OrderWriter::Sent> OrderWriter::RunInRecordedForm(std::shared_ptr<Job> job, Sent first) {
  const LedgerKey key{job->request.ledger, job->request.id};
  Replay replay = co_await replays_.FindEqual(key, DescribeRequest(job->request, job->order), job->scope);
  if (!replay.ok() && !first.ok()) co_return replay.status();
  if (replay.ok() && replay->has_value()) co_return std::move(*replay).value_or(FollowUpResult{});
  if (job->request.needs_derivation() || IsDeclared(job->order.transaction)) co_return first;
  const absl::StatusOr<TransferRead> recorded = co_await parts_.transactions.Read(key, {}, job->scope);
  if (!recorded.ok() && !first.ok()) co_return first;
  // The home may have bound the id to an attempt whose body it never saw.
  const bool is_known = recorded.ok() && !recorded->transaction.transfers.empty();
  const bool was_derived =
      is_known ? recorded->transaction.derived.any() : first.ok() && job->form == BodyForm::kStated;
  const auto other = std::make_shared<Job>(*job);
  other->form = was_derived ? BodyForm::kGuarded : BodyForm::kStated;
  other->is_form_final = true;
  const bool may_be_guarded =
      job->form == BodyForm::kStated && first.ok() && IsActive(Feature::kDeclaredOrders, job->request.level);
  if (was_derived ? !may_be_guarded : first.ok() && job->form == BodyForm::kStated) co_return first;
  other->request.recorded =
      other->request.recorded || (is_known && !was_derived);  // no guard may reject its replay
  if (!was_derived && other->request.ceiling != MovedAmounts{})
    other->request.ceiling.reset();  // that body states its amounts
  Sent second = co_await RunInForm(other);
  const bool is_no_better = absl::IsInvalidArgument(second.status()) ||
                            Ends(second, TransactionState::kInvalid) ||
                            (Ends(second, TransactionState::kConflict) && (was_derived || !first.ok()));
  co_return is_no_better ? std::move(first) : std::move(second);
}

Task<Replay> OrderWriter::FindLast(const Job* job, const Expansion* body, ReadScope scope) {
  Derivation asked = DescribeRequest(job->request, job->order);
  Replay replay = std::nullopt;
  if (job->form == BodyForm::kDerived) {
    replay = co_await replays_.FindLastEqual(job->request.ledger, std::move(asked), scope);
  } else if (body != nullptr) {
    replay = co_await replays_.FindSame(job->request, std::move(asked), *body, scope);
  }
  co_return replay;
}

Task<absl::StatusOr<Expansion>> OrderWriter::Expand(std::shared_ptr<Job> job, ReadScope scope) {
  FollowUpRequest request = job->request;
  absl::StatusOr<OrderState> state = co_await parts_.orders.ReadFor(&request, &job->order, job->form, scope);
  if (!state.ok()) co_return BeforeSending(state.status());
  if (!std::exchange(job->is_form_final, true) && job->form == BodyForm::kStated &&
      NeedsGuards(*state, request))
    job->form = BodyForm::kGuarded;
  const bool is_derived = job->form == BodyForm::kDerived;
  if (const absl::Status readable = CheckReadable(state->order); is_derived && !readable.ok())
    co_return readable;
  if (is_derived && request.id.empty()) request.id = request.stem;
  absl::StatusOr<Expansion> body = Plan(*state, request, job->form, ShardsOfAccounts(node_.shards()));
  // Freeing thousands of legs takes milliseconds.
  while (!state->captures.empty()) {
    co_await YieldIfDue(*node_.ports().executor);
    state->captures.pop_back();
  }
  if (!body.ok()) co_return body;
  body->after = std::max(body->after, job->after);
  if (body->decline.any()) co_return body;
  if (is_derived && request.ceiling.has_value() &&
      !IsWithin(AmountsMovedBy(body->transaction, state->order, PayersIn(*state)), *request.ceiling))
    co_return absl::AbortedError(
        "the transaction changed while the request was checked against the approval rules");
  const Transfer& first = body->transaction.transfers.front();
  if (is_derived || first.kind != TransferKind::kReverse || IsPart(first) || !state->dating.undoes_refunds)
    co_return body;
  const absl::Status sound = co_await MakePartIfRestored(&*body, scope);
  if (!sound.ok()) co_return sound;
  co_return body;
}

Task<absl::Status> OrderWriter::MakePartIfRestored(Expansion* body, ReadScope scope) {
  const absl::StatusOr<std::optional<FollowUp>> read =
      co_await parts_.orders.ReadFollowed(body->transaction, scope);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const FollowUp row = read->value_or(FollowUp{});
  if (row.held == 0) co_return absl::OkStatus();
  // A retry must have the form of the first request, whatever happened to the payment since.
  const absl::StatusOr<TransferRead> own =
      co_await parts_.transactions.Read({body->transaction.ledger, body->transaction.id}, {}, scope);
  if (!own.ok() && !absl::IsNotFound(own.status())) co_return AsUnavailable(own.status());
  const bool recorded = own.ok() && !own->transaction.transfers.empty();
  Transfer& refund = body->transaction.transfers.front();
  if (recorded ? IsPart(own->transaction.transfers.front()) : row.posted == 0)
    refund.extras.Edit().paid = refund.amount;
  co_return absl::OkStatus();
}

Task<absl::StatusOr<FollowUpPreview>> OrderWriter::Preview(FollowUpRequest request, Deadline deadline) {
  const absl::StatusOr<std::shared_ptr<Job>> begun =
      co_await Begin(std::move(request), Effect::kDryRun, LogTime{}, deadline);
  if (!begun.ok()) co_return begun.status();
  const Job& job = **begun;
  if (const absl::Status readable = CheckReadable(job.order); !readable.ok()) co_return readable;
  absl::StatusOr<Expansion> body = co_await Expand(*begun, job.scope);
  if (!body.ok()) co_return body.status();
  const Transaction& target = job.order.transaction;
  absl::StatusOr<OrderState> state = co_await parts_.orders.ReadHolds({target.ledger, target.id}, job.scope);
  if (!state.ok()) co_return BeforeSending(state.status());
  Replay replay = std::nullopt;
  if (job.form != BodyForm::kDerived && job.request.id.empty())
    replay = co_await FindLast(&job, &*body, job.scope);
  if (!replay.ok()) co_return replay.status();
  if (replay->has_value() || body->decline.any() ||
      (job.form != BodyForm::kDerived && !SetOpenAmounts(state->order, &body->transaction)))
    co_return FollowUpPreview{};
  const absl::Status has_payers = co_await parts_.orders.AddPayers(&*state, deadline);
  if (!has_payers.ok()) co_return BeforeSending(has_payers);
  FollowUpPreview preview{AmountsMovedBy(body->transaction, state->order, PayersIn(*state)), {}, {}};
  if (preview.moves.empty() || job.request.kind != TransferKind::kReverse) co_return preview;
  if (std::ranges::count(target.transfers, TransferKind::kPost, &Transfer::kind) != 0) {
    const LedgerKey order{target.ledger, std::string(FollowedTransaction(target))};
    state = co_await parts_.orders.ReadHolds(order, job.scope);
    if (!state.ok()) co_return BeforeSending(state.status());
    if (const absl::Status readable = CheckReadable(state->order); !readable.ok()) co_return readable;
  }
  DescribePayment(state->order, &preview);
  co_return preview;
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
    return ExpandDraw(request, {shards.begin(), shards.end()}, after, node_.NewScope(deadline));
  };
  Sent done = absl::FailedPreconditionError("the accounts are on several shards");
  if (!is_spread) {
    const ReadScope scope = node_.NewScope(deadline);
    absl::StatusOr<Expansion> first = co_await expand();
    if (!first.ok()) done = first.status();
    if (first.ok()) done = co_await SendDerived(*std::move(first), expand, effect, scope);
  }
  // An earlier attempt may have needed fewer sources, and fitted into one transaction. Or it named a ledger that did not exist yet, and so
  // had other shards, which are part of the digest.
  const bool is_conflict = done.ok() && done->result.state == TransactionState::kConflict;
  const bool may_have_moved = (is_spread || is_conflict) && NamesOtherLedger(transaction);
  if (!absl::IsInvalidArgument(done.status()) && !may_have_moved) co_return done;
  const Derivation asked{TransferKind::kMove, {}, RequestText(request), {}};
  Replay equal = co_await replays_.FindEqual({transaction.ledger, transaction.id}, asked, deadline);
  if (!equal.ok()) co_return equal.status();
  if (std::optional<FollowUpResult>& replay = *equal) co_return *std::move(replay);
  co_return done;
}

Task<absl::StatusOr<Expansion>> OrderWriter::ExpandDraw(SourcedRequest request, std::vector<ShardId> shards,
                                                        LogTime after, ReadScope scope) {
  SourceBalances balances;
  for (const std::vector<FundingSource>& sources : request.sources) {
    for (const FundingSource& source : sources) {
      if (source.reach != SourceReach::kUnlimited) balances.try_emplace(source.account);
    }
  }
  const absl::Status read = co_await parts_.orders.ReadSources(request.transaction.ledger, &balances, scope);
  if (!read.ok()) co_return BeforeSending(read);
  Expansion expansion = ExpandSources(request, balances, shards.front(), node_.level());
  expansion.transaction.derived.Edit().shards = std::move(shards);
  if (IsDeclared(expansion.transaction)) {
    const Transfer& first = expansion.transaction.transfers.front();
    absl::StatusOr<std::optional<std::string>> asset = first.asset;
    if (first.asset.empty())
      asset = co_await parts_.orders.ReadAsset(DebitKey(expansion.transaction, first), scope);
    if (!asset.ok()) co_return BeforeSending(asset.status());
    RequireCustomerAsset(*asset, &expansion);
  }
  if (const absl::Status fits = CheckSize(expansion.transaction, node_.level()); !fits.ok()) co_return fits;
  expansion.after = after;
  co_return expansion;
}

Task<OrderWriter::Sent> OrderWriter::SendDerived(Expansion first, Expander expand, Effect effect,
                                                 ReadScope scope) {
  for (absl::StatusOr<Expansion> expansion = std::move(first);; expansion = co_await expand()) {
    if (!expansion.ok()) co_return expansion.status();
    FollowUpResult sent{expansion->transaction, {}};
    if (effect == Effect::kReal) {
      sent.result = co_await parts_.coordinator.ExecuteDerived(*std::move(expansion), expand, scope);
      // The coordinator also gives up if the request has become invalid.
      if (sent.result.state == TransactionState::kContended && !scope.Passed(node_.now_us())) {
        expansion = co_await expand();
        if (absl::IsInvalidArgument(expansion.status())) co_return expansion.status();
      }
    } else {
      absl::StatusOr<TransactionResult> tried =
          co_await parts_.dry_run.Run(sent.transaction, scope, expansion->decline);
      if (!tried.ok()) co_return tried.status();
      sent.result = *std::move(tried);
      if (sent.result.state == TransactionState::kContended && !scope.Passed(node_.now_us())) {
        co_await SleepFor(*node_.ports().executor, kDryRunPause);
        scope = node_.NewScope(scope);
        continue;
      }
      if (!sent.result.replayed) co_return sent;
    }
    FollowUpResult recorded = co_await AsRecorded(std::move(sent), scope);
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

Task<OrderWriter::Sent> OrderWriter::SendStated(const Job* job, Expansion body) {
  absl::StatusOr<TransactionResult> result = co_await SendOnce(job, body);
  const auto is_dated = [](const Expansion::PaymentDate& date) { return date != Expansion::PaymentDate{}; };
  if (result.ok() && result->state == TransactionState::kConflict &&
      std::ranges::any_of(body.payment_dates, is_dated)) {
    const absl::StatusOr<TransferRead> recorded =
        co_await parts_.transactions.Read({body.transaction.ledger, body.transaction.id}, {}, job->scope);
    if (!recorded.ok()) co_return AsUnavailable(recorded.status());
    // The home may have bound the id to an attempt whose body it never saw.
    std::vector<Transaction> candidates = {recorded->transaction};
    if (recorded->transaction.transfers.empty()) candidates = OtherDatings(body);
    for (const Transaction& candidate : candidates) {
      if (!AdoptDates(candidate, &body)) continue;
      result = co_await SendOnce(job, body);
      if (!result.ok() || result->state != TransactionState::kConflict) break;
    }
  }
  if (!result.ok()) co_return result.status();
  co_return FollowUpResult{std::move(body.transaction), *std::move(result)};
}

Task<absl::StatusOr<TransactionResult>> OrderWriter::SendOnce(const Job* job, Expansion body) {
  absl::StatusOr<TransactionResult> result;
  if (body.decline.any() && !node_.strict()) {
    result = co_await DeclineUnrecorded(std::move(body), job->scope);
  } else if (job->effect == Effect::kDryRun) {
    result = co_await parts_.dry_run.Run(std::move(body.transaction), job->scope, body.decline);
  } else {
    // Committed later than what it follows up, which may not be finished yet on the shards that both are on (transactions.md rule 9). A decline lifts no
    // clock: auditors of older releases skip its command.
    const LogTime after = body.decline.any() ? LogTime{} : body.after;
    result =
        co_await parts_.coordinator.ExecuteOne(std::move(body.transaction), body.decline, after, job->scope);
  }
  co_return result;
}

Task<absl::StatusOr<TransactionResult>> OrderWriter::DeclineUnrecorded(Expansion body, Deadline deadline) {
  TransactionResult result;
  // Only a date can have been right before: what else is declined here always was.
  if (body.decline.reason == Outcome::kDatedBeforePayment) {
    const absl::StatusOr<TransferRead> recorded =
        co_await parts_.transactions.Read({body.transaction.ledger, body.transaction.id}, {}, deadline);
    if (!recorded.ok() && !absl::IsNotFound(recorded.status())) co_return recorded.status();
    result.state = TransactionState::kConflict;  // which has the caller compare the two bodies
    if (recorded.ok()) co_return result;
  }
  result.state = TransactionState::kRefused;
  result.refusal = body.decline.reason;
  result.transfer = body.decline.transfer;
  result.unrecorded = true;
  co_return result;
}

Task<std::optional<FollowUp>> OrderWriter::ReadRefunded(const FollowUpResult* done, ReadScope scope) {
  if (std::optional<FollowUp> claimed = RowAfterClaim(node_, *done)) co_return claimed;
  absl::StatusOr<std::optional<FollowUp>> row = co_await parts_.orders.ReadFollowed(done->transaction, scope);
  // The scope's barrier came before the refund, so only the row itself can show that it has the refund.
  if (row.ok() && row->value_or(FollowUp{}).last != done->transaction.id)
    row = co_await parts_.orders.ReadFollowed(done->transaction, Deadline(scope));
  co_return row.value_or(std::nullopt);
}

Task<absl::StatusOr<FollowUpResult>> OrderWriter::Expire(const LedgerKey& order, Deadline deadline) {
  Mark("order.expired");
  FollowUpRequest request;
  request.ledger = order.ledger;
  request.of = order.id;
  request.of_transaction = true;
  request.kind = TransferKind::kExpire;
  request.id = "!" + order.id;  // no client can name it, and every node sends the same request
  return Run(std::move(request), Effect::kReal, LogTime{}, deadline);
}

}  // namespace paxledger
