#include "services/annotations/annotation_store.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/status/cause.h"
#include "services/runtime/gather.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

absl::Status RequireBooked(const absl::StatusOr<TransferRead>& read) {
  if (absl::IsNotFound(read.status())) return absl::NotFoundError("");
  if (!read.ok()) return read.status();
  const TransactionState state = read->result.state;
  if (state == TransactionState::kCommitted) return absl::OkStatus();
  if (state == TransactionState::kInDoubt)
    return absl::UnavailableError("the outcome of the transaction is not known yet");
  return absl::NotFoundError("the request with this id was not booked, so it has no annotations");
}

}  // namespace

LedgerKey AnnotationStore::WithStoredName(LedgerKey transaction) const {
  transaction.ledger = node_.service().AsRecorded({transaction.ledger, transaction.id, {}}).ledger;
  return transaction;
}

Task<absl::StatusOr<AnnotationRecord>> AnnotationStore::ReadRecord(LedgerKey stored, LogTime after,
                                                                   Deadline deadline) {
  const LedgerKey key = AnnotationAccountOf(stored, node_.service().shards());
  const absl::StatusOr<AccountRead> read =
      co_await node_.Ask(&AccountService::ReadAccount, key, ReadMode::kStrong, after, deadline);
  // This node's clock is far behind `after`, which no client has sent.
  if (absl::IsInvalidArgument(read.status())) co_return AsUnavailable(read.status());
  if (!read.ok()) co_return read.status();
  co_return AnnotationsIn(read->account, std::move(stored));
}

Task<absl::StatusOr<AnnotationRecord>> AnnotationStore::Read(LedgerKey transaction, Deadline deadline) {
  for (;;) {
    const LedgerKey stored = WithStoredName(transaction);
    // Only a booked transaction has a record, so its body, which may be in the archive, is not needed.
    absl::StatusOr<AnnotationRecord> record = co_await ReadRecord(stored, LogTime{}, deadline);
    if (!record.ok() || record->version > 0) co_return record;
    const absl::StatusOr<TransferRead> read =
        co_await node_.Ask(&PaymentService::ReadTransaction, transaction, std::string(), deadline);
    if (const absl::Status booked = RequireBooked(read); !booked.ok()) co_return booked;
    if (WithStoredName(transaction) != stored) continue;  // a sandbox was emptied meanwhile
    if (read->result.shards.size() == 1) co_return record;
    // The commit time may come from another shard's clock. A restore to a point in time must not keep an annotation without its transaction.
    record = co_await ReadRecord(stored, read->result.committed_at, deadline);
    co_return record;
  }
}

Task<absl::StatusOr<std::vector<AnnotationRecord>>> AnnotationStore::ReadBooked(std::string ledger,
                                                                                std::vector<std::string> ids,
                                                                                Deadline deadline) {
  const std::string stored = WithStoredName({std::move(ledger), ""}).ledger;
  std::vector<AnnotationRecord> records;
  while (records.size() < ids.size()) {
    const size_t first = records.size();
    const auto ask = [&](size_t i, auto done) {
      node_.service().ReadAccount(AnnotationAccountOf({stored, ids[first + i]}, node_.service().shards()),
                                  ReadMode::kStrong, LogTime{}, deadline, std::move(done));
    };
    const auto reads = co_await Gather<absl::StatusOr<AccountRead>>(
        node_.queue(), std::min(limits::kBegunPerTurn, ids.size() - first), ask);
    if (!reads.ok()) co_return reads.status();
    for (const absl::StatusOr<AccountRead>& read : *reads) {
      if (!read.ok()) co_return read.status();
      absl::StatusOr<AnnotationRecord> record = AnnotationsIn(read->account, {stored, ids[records.size()]});
      if (!record.ok()) co_return record.status();
      records.push_back(*std::move(record));
    }
  }
  co_return records;
}

Task<absl::StatusOr<bool>> AnnotationStore::Propose(const AnnotationRecord* next, Deadline deadline) {
  const LedgerKey key = AnnotationAccountOf(next->transaction, node_.service().shards());
  Account account;
  account.spec.asset = EntryAsset(LedgerPlacement::kSpread);
  account.spec.metadata = EncodeAnnotationRecord(*next);
  if (next->version > 1) {
    ChangeAccountRequest change{key, next->version - 1, SettingsOf(account)};
    const absl::StatusOr<ChangeAccountResult> changed =
        co_await node_.Ask(&AccountService::ChangeAccount, std::move(change), deadline);
    if (!changed.ok()) co_return changed.status();
    co_return changed->status == ChangeStatus::kDone;
  }
  std::vector<OpenAccountRequest> open{{key, account.spec}};
  const absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await node_.Ask(&AccountService::OpenAccounts, std::move(open), deadline);
  if (!results.ok()) co_return results.status();
  const OpenAccountResult& opened = results->at(0);
  if (!opened.failure.ok()) co_return opened.failure;
  co_return opened.status == OpenStatus::kOpened || opened.status == OpenStatus::kExists;
}

Task<absl::StatusOr<AnnotationStore::WriteResult>> AnnotationStore::Write(AnnotationRecord next,
                                                                          Deadline deadline) {
  const absl::StatusOr<bool> is_current = co_await Propose(&next, deadline);
  if (!is_current.ok()) co_return is_current.status();
  WriteResult result{true, next};
  if (*is_current) co_return result;
  const absl::StatusOr<AnnotationRecord> current = co_await ReadRecord(next.transaction, LogTime{}, deadline);
  const std::optional<bool> was_applied = current.ok() ? IsInHistoryOf(*current, next) : std::nullopt;
  if (!was_applied.has_value())
    co_return absl::DeadlineExceededError("it is unknown whether the annotations were changed");
  result = {*was_applied, *current};
  co_return result;
}

}  // namespace paxledger
