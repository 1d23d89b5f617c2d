#include "txn/write/follow_ups.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "base/async/join.h"
#include "base/status/cause.h"
#include "ledger/limits.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/standby_legs.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// One question to a shard, and where its results go.
struct RowsWanted {
  FollowUpsQuestion question;
  std::vector<std::optional<FollowUp>*> rows{};
};

Task<absl::Status> ReadWantedRows(NodeContext& node, RowsWanted wanted, ReadScope scope) {
  const ShardId shard = wanted.question.shard;
  absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node, shard, std::move(wanted.question), scope);
  if (!answer.ok()) co_return answer.status();
  if (answer->follow_ups.size() != wanted.rows.size())
    co_return absl::UnavailableError("another node sent a response that does not match the request");
  for (size_t i = 0; i < wanted.rows.size(); ++i) *wanted.rows[i] = std::move(answer->follow_ups[i]);
  co_return absl::OkStatus();
}

Task<absl::Status> ReadIfFound(TransactionReader& reader, LedgerKey key, Deadline deadline,
                               TransferRead* read) {
  absl::StatusOr<TransferRead> one = co_await reader.Read(std::move(key), {}, deadline);
  if (!one.ok()) co_return absl::IsNotFound(one.status()) ? absl::OkStatus() : one.status();
  *read = *std::move(one);
  co_return absl::OkStatus();
}

}  // namespace

Task<absl::StatusOr<TransferRead>> FollowUps::ReadTransaction(LedgerKey key, std::string recovery_token,
                                                              ReadScope scope) {
  absl::StatusOr<TransferRead> read = co_await reader_.Read(std::move(key), std::move(recovery_token), scope);
  if (!read.ok() || read->result.state != TransactionState::kCommitted) co_return read;
  absl::Status added = co_await AddFollowUps({&*read, 1}, scope);
  if (!added.ok()) co_return added;
  co_return read;
}

Task<absl::StatusOr<TransferRead>> FollowUps::Cancel(LedgerKey key, Deadline deadline) {
  absl::StatusOr<TransferRead> read = co_await reader_.Cancel(std::move(key), deadline);
  if (!read.ok() || read->result.state != TransactionState::kCommitted) co_return read;
  const absl::Status added = co_await AddFollowUps({&*read, 1}, deadline);
  if (!added.ok()) co_return added;
  co_return read;
}

Task<absl::StatusOr<std::vector<TransferRead>>> FollowUps::ReadMany(std::vector<LedgerKey> keys,
                                                                    size_t bytes_max, ReadScope scope) {
  constexpr size_t kAskedAtOnce = 64;
  std::vector<TransferRead> reads(keys.size());
  size_t done = 0;
  for (size_t bytes = 0; done < keys.size() && bytes < bytes_max;) {
    std::vector<size_t> asked;
    JoinAll all(node_.tasks(), *node_.ports().executor);
    for (; done < keys.size() && bytes < bytes_max && asked.size() < kAskedAtOnce; ++done) {
      co_await YieldIfDue(*node_.ports().executor);
      if (std::optional<TransferRead> here = reader_.ReadCommitted(keys[done])) {
        reads[done] = *std::move(here);
        bytes += RoughBytes(reads[done].transaction);
      } else {
        asked.push_back(done);
        all.Spawn(ReadIfFound(reader_, keys[done], scope, &reads[done]));
      }
    }
    absl::Status failure = co_await all.Done();
    if (!failure.ok()) co_return failure;
    for (const size_t i : asked) bytes += RoughBytes(reads[i].transaction);
  }
  reads.resize(done);
  absl::Status added = co_await AddFollowUps(reads, scope);
  if (!added.ok()) co_return added;
  co_return reads;
}

Task<absl::Status> FollowUps::AddFollowUps(std::span<TransferRead> reads, ReadScope scope) {
  const auto is_committed = [](const TransferRead& read) {
    return read.result.state == TransactionState::kCommitted;
  };
  std::map<ShardId, RowsWanted> by_shard;
  size_t legs = 0;
  JoinAll rows(node_.tasks(), *node_.ports().executor);
  const auto ask = [&] {
    for (auto& [shard, wanted] : std::exchange(by_shard, {}))
      rows.Spawn(ReadWantedRows(node_, std::move(wanted), scope));
    legs = 0;
  };
  for (TransferRead& read : reads) {
    if (!is_committed(read)) continue;
    AddStandbyLegs(&read);
    const Transaction& transaction = read.transaction;
    // A shard reads the legs of one transaction at one time, so they stay in one question.
    if (legs != 0 && legs + transaction.transfers.size() > limits::kTransfersPerTransactionMax) ask();
    co_await YieldIfDue(*node_.ports().executor);
    legs += transaction.transfers.size();
    read.follow_ups.assign(transaction.transfers.size(), std::nullopt);
    for (size_t i = 0; i < transaction.transfers.size(); ++i) {
      const LedgerKey debit = DebitKey(transaction, transaction.transfers[i]);
      const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node_.shards());
      RowsWanted& wanted = by_shard[shard];
      wanted.question.shard = shard;
      wanted.question.transfers.push_back({transaction.ledger, LegId(transaction, i)});
      wanted.rows.push_back(&read.follow_ups[i]);
    }
  }
  ask();
  absl::Status status = co_await rows.Done();
  if (!status.ok()) co_return status;
  JoinAll names(node_.tasks(), *node_.ports().executor);
  for (TransferRead& read : reads) {
    if (!is_committed(read)) continue;
    co_await YieldIfDue(*node_.ports().executor);
    DropUnusedStandbyLegs(&read);
    names.Spawn(NameRefunds(&read, scope));
  }
  status = co_await names.Done();
  co_return status;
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

Task<absl::StatusOr<FollowUpsAnswer>> FollowUps::ReadHere(FollowUpsQuestion question, ReadScope scope) {
  const absl::Status reached = co_await node_.Reach(question.shard, scope);
  if (!reached.ok()) co_return reached;
  FollowUpsAnswer answer;
  // What was acknowledged has its votes, and may lack its Finish. Whoever follows a transfer up from here on is not waited for.
  std::vector<InDoubt> doubts;
  if (!node_.Hosts(question.shard)) co_return MovedAway();
  for (const LedgerKey& transfer : question.transfers) {
    co_await YieldIfDue(*node_.ports().executor);
    if (!node_.Hosts(question.shard)) co_return MovedAway();
    std::ranges::move(node_.machine(question.shard).DoubtsAbout(transfer), std::back_inserter(doubts));
  }
  absl::Status finished = co_await settler_.FinishDecided(question.shard, std::move(doubts), scope);
  if (!finished.ok()) co_return finished;
  answer.follow_ups.reserve(question.transfers.size());
  // The legs of one transaction are read at one time.
  for (auto first = question.transfers.begin(); first != question.transfers.end();) {
    const auto end = std::find_if(first, question.transfers.end(), [&](const LedgerKey& leg) {
      return leg.ledger != first->ledger || TransactionPart(leg.id) != TransactionPart(first->id);
    });
    co_await YieldIfDue(*node_.ports().executor);
    if (!node_.Hosts(question.shard)) co_return MovedAway();
    node_.machine(question.shard).AppendFollowUps({std::exchange(first, end), end}, &answer.follow_ups);
  }
  co_return answer;
}

}  // namespace paxledger
