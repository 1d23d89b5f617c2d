#include "txn/orders/bulk_reader.h"

#include <utility>

#include "base/async/join.h"
#include "replication/core/envelope.h"
#include "txn/shard/command_view.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr size_t kEntriesBetweenPauses = 8;

bool IsCommitted(const TransactionRecord& record) {
  return record.decision.has_value() && record.decision->kind == DecisionKind::kCommitted;
}

}  // namespace

Task<BulkReader::Reads> BulkReader::Read(std::vector<LedgerKey> keys, Deadline deadline) {
  Reads reads;
  std::map<std::pair<ShardId, LogIndex>, std::vector<TransactionRecord>> by_entry;
  for (const LedgerKey& key : keys) {
    if (!reads.try_emplace(key).second) continue;
    if (reads.size() % limits::kBegunPerTurn == 0) co_await LetOthersRun(*node_.ports().executor);
    const ShardId home = ShardOfTransaction(key.ledger, key.id, node_.shards());
    if (!node_.Hosts(home)) continue;
    std::vector<TransactionRecord> records = node_.machine(home).FindTransaction(key);
    if (!records.empty() && IsCommitted(records.front()))
      by_entry[{home, records.front().body_at}].push_back(std::move(records.front()));
  }
  size_t entries = 0;
  for (const auto& [place, records] : by_entry) {
    if (++entries % kEntriesBetweenPauses == 0) co_await LetOthersRun(*node_.ports().executor);
    if (node_.Hosts(place.first)) ReadEntry(place.first, place.second, records, &reads);
  }
  for (auto next = reads.begin(); next != reads.end();) {
    std::vector<Reads::iterator> missing;
    for (; next != reads.end() && missing.size() < limits::kBegunPerTurn; ++next) {
      if (!next->second.ok()) missing.push_back(next);
    }
    if (missing.empty()) break;
    JoinAll all(node_.tasks(), *node_.ports().executor);
    for (const Reads::iterator& one : missing) all.Spawn(ReadOne(one->first, deadline, &one->second));
    const absl::Status done = co_await all.Done();
    (void)done;  // each read has its own status
  }
  co_return reads;
}

void BulkReader::ReadEntry(ShardId shard, LogIndex index, const std::vector<TransactionRecord>& records,
                           Reads* reads) {
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(node_.replica().ReadEntry(shard, index));
  if (!entry.ok()) return;
  std::map<Digest, const TransactionRecord*> wanted;
  for (const TransactionRecord& record : records) wanted.emplace(record.of.digest, &record);
  CommandView view;
  for (uint32_t position = 0; position < entry->size() && !wanted.empty(); ++position) {
    if (!entry->Read(position, &view) || view.kind > CommandKind::kPrepare) continue;
    const auto found = wanted.find(view.digest);
    if (found == wanted.end() || found->second->of.attempt != view.attempt) continue;
    const TransactionRecord& record = *found->second;
    (*reads)[record.of.key] =
        TransferRead{view.body.Own(), ResultOf(record.decision.value_or(Decision{})), {}};
    wanted.erase(found);
  }
}

Task<absl::Status> BulkReader::ReadOne(LedgerKey key, Deadline deadline, absl::StatusOr<TransferRead>* read) {
  *read = co_await reader_.Read(std::move(key), {}, deadline);
  co_return absl::OkStatus();
}

}  // namespace paxledger
