#include "txn/write/follow_ups.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "base/mark.h"
#include "ledger/encoding.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kSweepEveryUs = 250'000;
constexpr size_t kExpiredPerSweep = 64;  // of one shard
constexpr int64_t kExpiryTimeUs = 5'000'000;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

FollowUpResult Refused(FollowUpBody body) {
  FollowUpResult result;
  result.transaction = std::move(body.transaction);
  result.result.state = TransactionState::kRefused;
  result.result.refusal = body.refusal;
  result.result.transfer = body.transfer;
  return result;
}

/// Whether `last`, which ended the hold `now`, moved what `asked` says; 0 says all that was held, as a number may do too.
bool SameAmount(const TransferRead& last, Amount asked, const FollowUp& now) {
  const Amount said = last.transaction.transfers.front().amount;
  if (said == asked) return true;
  return said == 0 ? asked == last.result.moved : asked == 0 && now.held != 0 && now.posted == now.held;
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

Task<absl::StatusOr<FollowUpBody>> FollowUps::Compose(FollowUpRequest request, Deadline deadline) {
  const LedgerKey key{request.ledger, request.of.substr(0, request.of.find('~'))};
  absl::StatusOr<TransferRead> original = co_await reader_.Read(key, {}, deadline);
  if (!original.ok()) co_return original.status();
  if (original->result.state == TransactionState::kInDoubt)
    co_return absl::UnavailableError("the outcome of the transfer is not known yet");
  // Its id is free for another attempt, so no refusal could stand.
  if (original->result.state == TransactionState::kContended)
    co_return absl::NotFoundError("the transfer was aborted: nothing of it happened");
  absl::StatusOr<KeptRules> kept = KeptRules{};
  if (request.effective_at_us != 0 || request.effective_on.has_value()) {
    const ShardId shard = ShardOfRules(request.ledger, node_.shards());
    kept = co_await AskShard(node_, shard, RulesQuestion{shard, request.ledger}, deadline);
    if (!kept.ok()) co_return kept.status();
  }
  absl::StatusOr<FollowUpBody> body =
      ComposeFollowUp(request, *original, kept->rules.calendar, node_.shards());
  if (!body.ok() || !request.of_transaction) co_return body;
  // Each of its transfers repeats the texts of the request.
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, body->transaction);
  if (bytes.size() > limits::kTransactionBytesMax)
    co_return absl::InvalidArgumentError(
        "are too many for one transaction with such texts: shorten reference and metadata");
  co_return body;
}

Task<std::optional<FollowUp>> FollowUps::ReadFollowed(Transaction transaction, Deadline deadline) {
  const Transfer& transfer = transaction.transfers.front();
  const LedgerKey debit = transfer.kind == TransferKind::kReverse ? CreditKey(transaction, transfer)
                                                                  : DebitKey(transaction, transfer);
  const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node_.shards());
  FollowUpsQuestion question{shard, {{transaction.ledger, transfer.of}}};
  absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), deadline);
  if (!answer.ok() || answer->follow_ups.empty()) co_return std::nullopt;
  co_return std::move(answer->follow_ups.front());
}

Task<absl::StatusOr<FollowUpResult>> FollowUps::Execute(FollowUpRequest request, LogTime after,
                                                        Deadline deadline) {
  absl::StatusOr<FollowUpBody> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  if (body->refusal != Outcome::kCommitted) co_return Refused(*std::move(body));
  Completion<std::vector<TransactionResult>> done(*node_.ports().executor);
  std::vector<Transaction> transactions;
  transactions.push_back(body->transaction);
  // Committed later than what it follows up, which may not be finished yet on the shards that both are on (rule 9).
  after = std::max(after, body->original_at);
  coordinator_.Execute(std::move(transactions), after, deadline,
                       [done](std::vector<TransactionResult> results) { done.Set(std::move(results)); });
  std::vector<TransactionResult> results = co_await done;
  FollowUpResult result{std::move(body->transaction), std::move(results.front())};
  if (request.refunds_in_part() && !request.of_transaction &&
      result.result.state == TransactionState::kCommitted)
    result.original = co_await ReadFollowed(result.transaction, deadline);
  FollowUpResult answer = co_await OrSame(std::move(request), std::move(result), deadline);
  co_return answer;
}

Task<absl::StatusOr<FollowUpResult>> FollowUps::TryOut(FollowUpRequest request, Deadline deadline) {
  absl::StatusOr<FollowUpBody> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  if (body->refusal != Outcome::kCommitted) co_return Refused(*std::move(body));
  absl::StatusOr<TransactionResult> tried = co_await dry_run_.Run(body->transaction, deadline);
  if (!tried.ok()) co_return tried.status();
  FollowUpResult result{std::move(body->transaction), *std::move(tried)};
  FollowUpResult answer = co_await OrSame(std::move(request), std::move(result), deadline);
  co_return answer;
}

Task<FollowUpResult> FollowUps::OrSame(FollowUpRequest request, FollowUpResult result, Deadline deadline) {
  // Whatever it was refused for: who did not name it may have done it before.
  if (result.result.state != TransactionState::kRefused || !request.id.empty()) co_return result;
  const Transfer& transfer = result.transaction.transfers.front();
  const std::optional<FollowUp> followed = co_await ReadFollowed(result.transaction, deadline);
  if (!followed.has_value() || followed->last.empty()) co_return result;
  const FollowUp& now = *followed;
  absl::StatusOr<TransferRead> last = co_await reader_.Read({request.ledger, now.last}, {}, deadline);
  if (!last.ok() || last->transaction.transfers.empty()) co_return result;
  const Transfer& before = last->transaction.transfers.front();
  const bool same = before.kind == transfer.kind && !IsPart(before) &&
                    SameAmount(*last, transfer.amount, now) && !before.keeps_rest;
  if (!same) co_return result;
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

Task<absl::Status> FollowUps::AddFollowUps(TransferRead* read, Deadline deadline) {
  const Transaction& transaction = read->transaction;
  read->follow_ups.assign(transaction.transfers.size(), std::nullopt);
  std::map<ShardId, std::vector<size_t>> by_shard;
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const LedgerKey debit = DebitKey(transaction, transaction.transfers[i]);
    by_shard[ShardOfAccount(debit.ledger, debit.id, node_.shards())].push_back(i);
  }
  for (const auto& [shard, transfers] : by_shard) {
    FollowUpsQuestion question{shard, {}};
    for (size_t i : transfers) {
      question.transfers.push_back(
          {transaction.ledger, DerivedTransferId(transaction.id, i, transaction.transfers.size())});
    }
    absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), deadline);
    if (!answer.ok()) co_return answer.status();
    if (answer->follow_ups.size() != transfers.size())
      co_return absl::UnavailableError("a host answered another question");
    for (size_t k = 0; k < transfers.size(); ++k)
      read->follow_ups[transfers[k]] = std::move(answer->follow_ups[k]);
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
  const LogTime until{node_.wall_us() - settler_.StaggerMicros(shard)};
  for (const auto& [hold, follow_up] : node_.machine(shard).ExpiredHolds(until, kExpiredPerSweep)) {
    if (!expiring_.insert(hold).second) continue;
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
