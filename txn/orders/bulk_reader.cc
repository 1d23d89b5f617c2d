#include "txn/orders/bulk_reader.h"

#include <utility>

#include "base/async/join.h"
#include "replication/core/envelope.h"
#include "txn/shard/command_view.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr size_t kReadsInFlightMax = 256;

bool IsCommitted(const TransactionRecord& record) {
  return record.decision.has_value() && record.decision->kind == DecisionKind::kCommitted;
}

}  // namespace

Task<void> BulkReader::ForEach(std::vector<LedgerKey> keys, Deadline deadline, Visit visit) {
  Job job{{}, deadline, std::move(visit)};
  std::map<std::pair<ShardId, LogIndex>, std::vector<TransactionRecord>> by_entry;
  for (size_t i = 0; i < keys.size(); ++i) {
    const LedgerKey& key = keys[i];
    std::vector<size_t>& positions = job.unread[key];
    positions.push_back(i);
    if (positions.size() > 1) continue;
    co_await YieldIfDue(*node_.ports().executor);
    const ShardId home = ShardOfTransaction(key.ledger, key.id, node_.shards());
    if (!node_.Hosts(home)) continue;
    std::vector<TransactionRecord> records = node_.machine(home).FindTransaction(key);
    if (!records.empty() && IsCommitted(records.front()))
      by_entry[{home, records.front().body_at}].push_back(std::move(records.front()));
  }
  for (auto& [place, records] : by_entry)
    co_await ReadEntry(place.first, place.second, std::move(records), &job);
  if (job.unread.empty()) co_return;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t n = 0; n < kReadsInFlightMax && !job.unread.empty(); ++n) all.Spawn(ReadRest(&job));
  const absl::Status done = co_await all.Done();
  (void)done;  // each read has its own status
}

Task<void> BulkReader::ReadEntry(ShardId shard, LogIndex index, std::vector<TransactionRecord> records,
                                 Job* job) {
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(node_.replica().ReadEntry(shard, index));
  if (!entry.ok()) co_return;
  std::map<Digest, const TransactionRecord*> wanted;
  for (const TransactionRecord& record : records) wanted.emplace(record.of.digest, &record);
  CommandView view;
  for (uint32_t position = 0; position < entry->size() && !wanted.empty(); ++position) {
    if (!entry->Read(position, &view) || view.kind > CommandKind::kPrepare) continue;
    const auto found = wanted.find(view.digest);
    if (found == wanted.end() || found->second->of.attempt != view.attempt) continue;
    const TransactionRecord& record = *found->second;
    wanted.erase(found);
    TransferRead read{view.body.Own(), ResultOf(record.decision.value_or(Decision{})), {}};
    const auto unread = job->unread.extract(record.of.key);
    co_await VisitAll(std::move(unread.mapped()), std::move(read), job);
  }
}

Task<absl::Status> BulkReader::ReadRest(Job* job) {
  while (!job->unread.empty()) {
    const auto unread = job->unread.extract(job->unread.begin());
    absl::StatusOr<TransferRead> read = co_await reader_.Read(unread.key(), {}, job->deadline);
    co_await VisitAll(std::move(unread.mapped()), std::move(read), job);
  }
  co_return absl::OkStatus();
}

Task<void> BulkReader::VisitAll(std::vector<size_t> positions, absl::StatusOr<TransferRead> read, Job* job) {
  for (const size_t position : positions) {
    job->visit(position, read);
    co_await YieldIfDue(*node_.ports().executor);
  }
}

}  // namespace paxledger
