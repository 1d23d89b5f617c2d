#include "txn/write/follow_ups.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/status/cause.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "ledger/order_terms.h"
#include "txn/shard/placement.h"
#include "txn/write/standby_legs.h"

namespace paxledger {
namespace {

constexpr int64_t kSweepEveryUs = 250'000;
constexpr int64_t kExpiryTimeUs = 5'000'000;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// Whether `last`, which ended the hold `now`, moved what `asked` says; 0 says all that was held, as a number may do too.
bool SameAmount(const TransferRead& last, Amount asked, const FollowUp& now) {
  const Amount said = last.transaction.transfers.front().amount;
  if (said == asked) return true;
  return said == 0 ? asked == last.result.moved : asked == 0 && now.held != 0 && now.posted == now.held;
}

/// Whether `asked` says all that `before` said, which followed the same transfer up. The amounts are compared apart.
bool SameWords(const FollowUpRequest& request, const Transfer& before, const Transfer& asked) {
  const bool same_metadata =
      before.metadata == asked.metadata ||
      (request.same_metadata != nullptr && request.same_metadata(before.metadata, asked.metadata));
  TransferExtras extras = *asked.extras;
  extras.source_max = before.extras->source_max;  // it depends on the format level
  return before.kind == asked.kind && !before.keeps_rest && !asked.keeps_rest && before.code == asked.code &&
         before.reference == asked.reference && before.effective_at_us == asked.effective_at_us &&
         *before.extras == extras && same_metadata;
}

/// The transaction that ends a hold whose time is over: the same whoever makes it, under an id that no client can name.
Transaction ExpiryOf(const LedgerKey& hold, const FollowUp& follow_up, ShardId arbiter) {
  const LedgerKey debit = SplitLedgerKey(follow_up.debit_account);
  const LedgerKey credit = SplitLedgerKey(follow_up.credit_account);
  Transaction transaction{hold.ledger, PlacedTransactionId(absl::StrCat("!", hold.id), arbiter), {}};
  Transfer& expiry = transaction.transfers.emplace_back();
  expiry.id = transaction.id;
  expiry.kind = TransferKind::kExpire;
  expiry.of = hold.id;
  expiry.debit_account = debit.id;
  expiry.credit_account = credit.id;
  if (debit.ledger != hold.ledger) expiry.debit_ledger = debit.ledger;
  if (credit.ledger != hold.ledger) expiry.credit_ledger = credit.ledger;
  if (!follow_up.payment.empty()) {
    expiry.extras.Edit().payment = follow_up.payment;
    expiry.extras.Edit().payment_amount = follow_up.payment_amount;
  }
  return transaction;
}

}  // namespace

FollowUps::FollowUps(NodeContext& node, Settler& settler, Coordinator& coordinator, TransactionReader& reader,
                     DryRun& dry_run)
    : node_(node),
      settler_(settler),
      coordinator_(coordinator),
      reader_(reader),
      dry_run_(dry_run),
      stop_(node.wakes()),
      expired_(node.counter("paxledger_holds_expired_total")) {}

// --- for clients ----------------------------------------------------------------------------------------------------

bool IsLasting(Outcome reason) {
  return reason == Outcome::kAlreadyResolved || reason == Outcome::kAlreadyReversed ||
         reason == Outcome::kNotPending || reason == Outcome::kNotPosted ||
         reason == Outcome::kPendingExpired || reason == Outcome::kHeldAsOne;
}

absl::Status CheckDecided(const TransferRead& original) {
  if (original.result.state == TransactionState::kInDoubt)
    return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its id is free for another attempt, so no refusal could stand.
  if (original.result.state == TransactionState::kContended)
    return absl::NotFoundError("the transfer was aborted and had no effect");
  if (original.result.state == TransactionState::kCancelled)
    return absl::NotFoundError("the id was cancelled, so no transfer is booked under it");
  return absl::OkStatus();
}

absl::Status CheckSize(const Transaction& follow_up) {
  const bool refunds = follow_up.derived->action == TransferKind::kReverse;
  const char* advice =
      refunds ? "refund a smaller amount first, or refund each capture by its own id" : "split it";
  if (follow_up.transfers.size() > limits::kTransfersPerTransactionMax)
    return InvalidField("transfers", absl::StrCat("the request would book ", follow_up.transfers.size(),
                                                  " transfers, which is more than ",
                                                  limits::kTransfersPerTransactionMax, ": ", advice));
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, follow_up);
  if (bytes.size() <= limits::kTransactionBytesMax) return absl::OkStatus();
  const auto has_notes = [](const Transfer& leg) { return !leg.reference.empty() || !leg.metadata.empty(); };
  if (std::ranges::any_of(follow_up.transfers, has_notes))
    advice = "each leg repeats the reference and metadata, so shorten them";
  return InvalidField("transfers", absl::StrCat("the request is too large for one transaction: ", advice));
}

Task<absl::StatusOr<RefundDating>> FollowUps::ReadDating(FollowUpRequest request, Transaction original,
                                                         LogTime committed_at, Deadline deadline) {
  RefundDating dating;
  for (const std::string& ledger : DatingLedgers(request, original)) {
    const ShardId shard = ShardOfRules(ledger, node_.shards());
    absl::StatusOr<KeptRules> kept = co_await AskShard(node_, shard, RulesQuestion{shard, ledger}, deadline);
    if (!kept.ok()) co_return kept.status();
    dating.calendars[ledger] = std::move(kept->rules.calendar);
  }
  // A node of an older release would take the dated body for another request.
  if (node_.strict()) dating.now = std::max(LogTime{node_.wall_us()}, committed_at);
  dating.undoes_refunds = IsActive(Feature::kOrders, node_.level());
  if (!IsActive(Feature::kOrderChecks, node_.level()) || !CapturesRefund(request, original)) co_return dating;
  for (const Transfer& refund : original.transfers) {
    if (!IsPendingRefund(refund) || dating.payments.contains(refund.extras->payment)) continue;
    const LedgerKey key{original.ledger, std::string(TransactionPart(refund.extras->payment))};
    const absl::StatusOr<TransferRead> read = co_await reader_.Read(key, {}, deadline);
    if (IsArchiveUnavailable(read.status())) co_return read.status();
    if (!read.ok() || read->result.state != TransactionState::kCommitted)
      co_return absl::UnavailableError("the payment of the pending refund could not be read");
    for (const Transfer& payment : read->transaction.transfers)
      dating.payments[payment.id] = {payment, read->result.committed_at};
  }
  co_return dating;
}

Task<absl::StatusOr<FollowUpBody>> FollowUps::Compose(FollowUpRequest request, Deadline deadline) {
  const LedgerKey key{request.ledger, std::string(TransactionPart(request.of))};
  absl::StatusOr<TransferRead> original = co_await reader_.Read(key, {}, deadline);
  if (!original.ok()) co_return original.status();
  if (const absl::Status decided = CheckDecided(*original); !decided.ok()) co_return decided;
  if (!request.of_transaction) AddStandbyLegs(&*original);
  const absl::StatusOr<RefundDating> dating =
      co_await ReadDating(request, original->transaction, original->result.committed_at, deadline);
  if (!dating.ok()) co_return dating.status();
  absl::StatusOr<FollowUpBody> body = ComposeFollowUp(request, *original, *dating, node_.shards());
  if (!body.ok()) co_return body;
  absl::Status sound = request.of_transaction ? CheckSize(body->transaction) : absl::OkStatus();
  const Transfer& first = body->transaction.transfers.front();
  if (first.kind == TransferKind::kReverse && !IsPart(first) && !body->decline.any() &&
      dating->undoes_refunds)
    sound = co_await MakePartIfRestored(&*body, deadline);
  if (!sound.ok()) co_return sound;
  co_return body;
}

Task<absl::Status> FollowUps::MakePartIfRestored(FollowUpBody* body, Deadline deadline) {
  const absl::StatusOr<std::optional<FollowUp>> read = co_await ReadFollowed(body->transaction, deadline);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const FollowUp row = read->value_or(FollowUp{});
  if (row.held == 0) co_return absl::OkStatus();
  // A retry must have the form of the first request, whatever happened to the payment since.
  const absl::StatusOr<TransferRead> own =
      co_await reader_.Read({body->transaction.ledger, body->transaction.id}, {}, deadline);
  if (!own.ok() && !absl::IsNotFound(own.status())) co_return AsUnavailable(own.status());
  const bool recorded = own.ok() && !own->transaction.transfers.empty();
  Transfer& refund = body->transaction.transfers.front();
  if (recorded ? IsPart(own->transaction.transfers.front()) : row.posted == 0)
    refund.extras.Edit().paid = refund.amount;
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::optional<FollowUp>>> FollowUps::ReadFollowed(Transaction transaction,
                                                                      Deadline deadline) {
  const Transfer& transfer = transaction.transfers.front();
  const bool refunds = transfer.kind == TransferKind::kReverse || IsPendingRefund(transfer);
  const LedgerKey debit = refunds ? CreditKey(transaction, transfer) : DebitKey(transaction, transfer);
  const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node_.shards());
  FollowUpsQuestion question{shard, {{transaction.ledger, std::string(FollowedId(transfer))}}};
  absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), deadline);
  if (!answer.ok()) co_return answer.status();
  if (answer->follow_ups.empty()) co_return std::nullopt;
  co_return std::move(answer->follow_ups.front());
}

Task<absl::StatusOr<FollowUpResult>> FollowUps::Run(FollowUpRequest request, Effect effect, LogTime after,
                                                    Deadline deadline) {
  absl::StatusOr<FollowUpBody> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  // First, so that a replay records no decline under the id that was made for it.
  absl::StatusOr<std::optional<FollowUpResult>> same = co_await FindSame(request, *body, deadline);
  if (!same.ok()) co_return same.status();
  if (std::optional<FollowUpResult>& replay = *same) co_return *std::move(replay);
  absl::StatusOr<TransactionResult> result = co_await Send(*body, effect, after, deadline);
  const auto is_dated = [](const FollowUpBody::PaymentDate& date) {
    return date != FollowUpBody::PaymentDate{};
  };
  if (result.ok() && result->state == TransactionState::kConflict &&
      std::ranges::any_of(body->payment_dates, is_dated))
    result = co_await SendWithOtherDates(&*body, *std::move(result), effect, after, deadline);
  if (!result.ok()) co_return result.status();
  if (result->state == TransactionState::kRefused) {  // an earlier attempt may have won meanwhile
    same = co_await FindSame(request, *body, deadline);
    if (!same.ok()) co_return same.status();
    if (std::optional<FollowUpResult>& replay = *same) co_return *std::move(replay);
  }
  // Each attempt of a request without an id gets another one, so an earlier attempt may still be booked.
  if (request.id.empty() && result->state == TransactionState::kRefused && !IsLasting(result->refusal))
    result->unrecorded = true;
  FollowUpResult answer{std::move(body->transaction), *std::move(result)};
  if (effect == Effect::kReal && request.refunds_in_part() && !request.of_transaction &&
      answer.result.state == TransactionState::kCommitted) {
    const absl::StatusOr<std::optional<FollowUp>> payment =
        co_await ReadFollowed(answer.transaction, deadline);
    answer.original = payment.value_or(std::nullopt);
  }
  co_return answer;
}

Task<absl::StatusOr<Transaction>> FollowUps::Preview(FollowUpRequest request, Deadline deadline) {
  absl::StatusOr<FollowUpBody> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  const absl::StatusOr<std::optional<FollowUpResult>> same = co_await FindSame(request, *body, deadline);
  if (!same.ok()) co_return same.status();
  if (same->has_value() || body->decline.any()) body->transaction.transfers.clear();
  co_return std::move(body->transaction);
}

Task<absl::StatusOr<TransactionResult>> FollowUps::Send(FollowUpBody body, Effect effect, LogTime after,
                                                        Deadline deadline) {
  absl::StatusOr<TransactionResult> result;
  if (body.decline.any() && !node_.strict()) {
    result = co_await DeclineUnrecorded(std::move(body), deadline);
  } else if (effect == Effect::kDryRun) {
    result = co_await dry_run_.Run(std::move(body.transaction), deadline, body.decline);
  } else {
    // Committed later than what it follows up, which may not be finished yet on the shards that both are on (rule 9). A decline lifts no
    // clock: auditors of older releases skip its command.
    after = body.decline.any() ? LogTime{} : std::max(after, body.after);
    result = co_await coordinator_.ExecuteOne(std::move(body.transaction), body.decline, after, deadline);
  }
  co_return result;
}

Task<absl::StatusOr<TransactionResult>> FollowUps::SendWithOtherDates(FollowUpBody* body,
                                                                      TransactionResult conflict,
                                                                      Effect effect, LogTime after,
                                                                      Deadline deadline) {
  absl::StatusOr<TransferRead> recorded =
      co_await reader_.Read({body->transaction.ledger, body->transaction.id}, {}, deadline);
  if (!recorded.ok()) co_return AsUnavailable(recorded.status());
  // The home may have bound the id to an attempt whose body it never saw.
  std::vector<Transaction> candidates = {recorded->transaction};
  if (recorded->transaction.transfers.empty()) candidates = OtherDatings(*body);
  absl::StatusOr<TransactionResult> result = std::move(conflict);
  for (const Transaction& candidate : candidates) {
    if (!AdoptDates(candidate, body)) continue;
    result = co_await Send(*body, effect, after, deadline);
    if (!result.ok() || result->state != TransactionState::kConflict) break;
  }
  co_return result;
}

Task<absl::StatusOr<TransactionResult>> FollowUps::DeclineUnrecorded(FollowUpBody body, Deadline deadline) {
  TransactionResult result;
  // Only a date can have been right before: what else is declined here always was.
  if (body.decline.reason == Outcome::kDatedBeforePayment) {
    const absl::StatusOr<TransferRead> recorded =
        co_await reader_.Read({body.transaction.ledger, body.transaction.id}, {}, deadline);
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

Task<absl::StatusOr<std::optional<FollowUpResult>>> FollowUps::FindSame(FollowUpRequest request,
                                                                        FollowUpBody body,
                                                                        Deadline deadline) {
  if (!request.id.empty() || (body.decline.any() && body.decline.reason != Outcome::kDatedBeforePayment))
    co_return std::nullopt;
  // To go on without knowing would deny what an earlier attempt has done.
  const absl::StatusOr<std::optional<FollowUp>> read = co_await ReadFollowed(body.transaction, deadline);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const std::optional<FollowUp>& followed = *read;
  if (!followed.has_value() || followed->last.empty() || followed->last != TransactionPart(followed->last))
    co_return std::nullopt;
  absl::StatusOr<TransferRead> last = co_await reader_.Read({request.ledger, followed->last}, {}, deadline);
  if (!last.ok()) co_return AsUnavailable(last.status());
  if (last->transaction.transfers.empty() || last->transaction.derived.any()) co_return std::nullopt;
  AdoptDates(last->transaction, &body);
  Transfer& asked = body.transaction.transfers.front();
  // An earlier attempt may have been booked as a part (MakePartIfRestored). Only its generated id tells it from a client's partial refund.
  const bool has_generated_id = last->transaction.id.find('@') == request.stem.size() ||
                                last->transaction.id.starts_with(kApprovedIdPrefix);
  if (has_generated_id && asked.kind == TransferKind::kReverse && IsPart(last->transaction.transfers.front()))
    asked.extras.Edit().paid = asked.amount;
  if (!SameWords(request, last->transaction.transfers.front(), asked) ||
      !SameAmount(*last, asked.amount, *followed))
    co_return std::nullopt;
  last->result.replayed = true;
  co_return FollowUpResult{std::move(last->transaction), std::move(last->result)};
}

// --- what became of transfers ---------------------------------------------------------------------------------------

Task<absl::StatusOr<TransferRead>> FollowUps::ReadTransaction(LedgerKey key, std::string recovery_token,
                                                              Deadline deadline) {
  absl::StatusOr<TransferRead> read =
      co_await reader_.Read(std::move(key), std::move(recovery_token), deadline);
  if (!read.ok() || read->result.state != TransactionState::kCommitted) co_return read;
  absl::Status added = co_await AddFollowUps(&*read, deadline);
  if (!added.ok()) co_return added;
  co_return read;
}

Task<absl::StatusOr<TransferRead>> FollowUps::Cancel(LedgerKey key, Deadline deadline) {
  absl::StatusOr<TransferRead> read = co_await reader_.Cancel(std::move(key), deadline);
  if (!read.ok() || read->result.state != TransactionState::kCommitted) co_return read;
  const absl::Status added = co_await AddFollowUps(&*read, deadline);
  if (!added.ok()) co_return added;
  co_return read;
}

Task<absl::Status> FollowUps::AddFollowUps(TransferRead* read, Deadline deadline) {
  const Transaction& transaction = read->transaction;
  AddStandbyLegs(read);
  read->follow_ups.assign(transaction.transfers.size(), std::nullopt);
  std::map<ShardId, std::vector<size_t>> by_shard;
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const LedgerKey debit = DebitKey(transaction, transaction.transfers[i]);
    by_shard[ShardOfAccount(debit.ledger, debit.id, node_.shards())].push_back(i);
  }
  for (const auto& [shard, transfers] : by_shard) {
    FollowUpsQuestion question{shard, {}};
    for (size_t i : transfers) {
      question.transfers.push_back({transaction.ledger, LegId(transaction, i)});
    }
    absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), deadline);
    if (!answer.ok()) co_return answer.status();
    if (answer->follow_ups.size() != transfers.size())
      co_return absl::UnavailableError("another node sent a response that does not match the request");
    for (size_t k = 0; k < transfers.size(); ++k)
      read->follow_ups[transfers[k]] = std::move(answer->follow_ups[k]);
  }
  DropUnusedStandbyLegs(read);
  const absl::Status named = co_await NameRefunds(read, deadline);
  co_return named;
}

Task<absl::Status> FollowUps::NameRefunds(TransferRead* read, Deadline deadline) {
  const std::vector<Transfer>& payments = read->transaction.transfers;
  if (payments.size() < 2) co_return absl::OkStatus();
  std::set<std::string> transactions;
  for (const std::optional<FollowUp>& row : read->follow_ups) {
    if (row.has_value() && row->status == FollowUpStatus::kReversed &&
        row->last == TransactionPart(row->last))
      transactions.insert(row->last);
  }
  std::map<std::pair<std::string, std::string>, std::string> refunds;  // by transaction and payment
  for (const std::string& id : transactions) {
    const absl::StatusOr<TransferRead> refund =
        co_await reader_.Read({read->transaction.ledger, id}, {}, deadline);
    if (!refund.ok()) co_return AsUnavailable(refund.status());
    for (const Transfer& one : refund->transaction.transfers)
      refunds[{id, std::string(FollowedId(one))}] = one.id;
  }
  for (size_t i = 0; i < payments.size(); ++i) {
    std::optional<FollowUp>& row = read->follow_ups[i];
    if (!row.has_value()) continue;
    if (const auto refund = refunds.find({row->last, payments[i].id}); refund != refunds.end())
      row->last = refund->second;
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<FollowUpsAnswer>> FollowUps::ReadHere(FollowUpsQuestion question, Deadline deadline) {
  absl::StatusOr<LogIndex> barrier = co_await node_.replica().ReadBarrier(question.shard, deadline);
  if (!barrier.ok()) co_return barrier.status();
  FollowUpsAnswer answer;
  // What was acknowledged has its votes, and may lack its Finish. Whoever follows a transfer up from here on is not waited for.
  std::vector<InDoubt> doubts;
  if (!node_.Hosts(question.shard)) co_return MovedAway();
  for (const LedgerKey& transfer : question.transfers) {
    ShardMachine::FollowUpNow now = node_.machine(question.shard).FindFollowUp(transfer);
    std::move(now.doubts.begin(), now.doubts.end(), std::back_inserter(doubts));
  }
  absl::Status finished = co_await settler_.FinishDecided(question.shard, std::move(doubts), deadline);
  if (!finished.ok()) co_return finished;
  if (!node_.Hosts(question.shard)) co_return MovedAway();
  for (const LedgerKey& transfer : question.transfers)
    answer.follow_ups.push_back(node_.machine(question.shard).FindFollowUp(transfer).follow_up);
  co_return answer;
}

// --- expiry ---------------------------------------------------------------------------------------------------------

Task<void> FollowUps::Sweep(std::function<void(ShardId)> besides) {
  for (;;) {
    bool stopped = co_await stop_.Wait(node_.now_us() + kSweepEveryUs);
    if (stopped) co_return;
    for (ShardId shard : node_.HostedShards()) {
      Expire(shard);
      besides(shard);
    }
  }
}

void FollowUps::Stop() { stop_.Set(); }

void FollowUps::Expire(ShardId shard) {
  if (node_.timers_paused()) return;
  const LogTime until{node_.wall_us() - settler_.StaggerMicros(shard)};
  for (const auto& [hold, follow_up] : expiry_scans_[shard].Next(node_.machine(shard), until)) {
    if (follow_up.as_one || !expiring_.insert(hold).second) continue;  // OrderWriter ends those held as one
    Mark("txn.hold_expired");
    std::vector<Transaction> expiry;
    expiry.push_back(ExpiryOf(hold, follow_up, shard));
    coordinator_.Execute(std::move(expiry), LogTime{}, Deadline{node_.now_us() + kExpiryTimeUs},
                         [this, sent = hold](const std::vector<TransactionResult>& results) {
                           expiring_.erase(sent);
                           if (results.front().state == TransactionState::kCommitted) expired_.Add();
                         });
  }
}

}  // namespace paxledger
