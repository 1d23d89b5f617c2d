#include "txn/orders/bulk_reader.h"

#include <map>
#include <utility>

#include "absl/container/flat_hash_map.h"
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
  Job job{{}, 0, deadline, std::move(visit)};
  absl::flat_hash_map<std::pair<absl::string_view, absl::string_view>, size_t> numbers(keys.size());
  std::map<std::pair<ShardId, LogIndex>, std::vector<Committed>> by_entry;
  for (size_t i = 0; i < keys.size(); ++i) {
    const LedgerKey& key = keys[i];
    const auto [found, is_new] = numbers.try_emplace({key.ledger, key.id}, job.wanted.size());
    const size_t number = found->second;
    if (is_new) job.wanted.push_back({&key, {}});
    job.wanted[number].positions.push_back(i);
    if (!is_new) continue;
    co_await YieldIfDue(*node_.ports().executor);
    const ShardId home = ShardOfTransaction(key.ledger, key.id, node_.shards());
    if (!node_.Hosts(home)) continue;
    if (const std::optional<HoldOrigin> hold = node_.machine(home).FindHoldOrigin(key)) {
      const Decision decision{DecisionKind::kCommitted, Outcome::kCommitted, 0, hold->committed_at,
                              hold->amount};
      by_entry[{home, hold->body.entry}].push_back({number, decision, hold->body.command});
      continue;
    }
    const std::vector<TransactionRecord> records = node_.machine(home).FindTransaction(key);
    if (records.empty() || !IsCommitted(records.front())) continue;
    const TransactionRecord& record = records.front();
    by_entry[{home, record.body_at}].push_back(
        {number, record.decision.value_or(Decision{}), std::nullopt, record.of.digest, record.of.attempt});
  }
  for (auto& [place, committed] : by_entry)
    co_await ReadEntry(place.first, place.second, std::move(committed), &job);
  std::erase_if(job.wanted, [](const Wanted& wanted) { return wanted.positions.empty(); });
  if (job.wanted.empty()) co_return;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t n = 0; n < kReadsInFlightMax && job.next < job.wanted.size(); ++n) all.Spawn(ReadRest(&job));
  const absl::Status done = co_await all.Done();
  (void)done;  // each read has its own status
}

Task<void> BulkReader::ReadEntry(ShardId shard, LogIndex index, std::vector<Committed> committed, Job* job) {
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(node_.replica().ReadEntry(shard, index));
  if (!entry.ok()) co_return;
  absl::flat_hash_map<Digest, Committed*> sought;
  for (Committed& one : committed) {
    if (!one.command.has_value()) sought.emplace(one.digest, &one);
  }
  CommandView view;
  const auto read_body = [&](uint32_t command) {
    return command < entry->size() && entry->Read(command, &view) && view.kind <= CommandKind::kPrepare;
  };
  for (uint32_t command = 0; command < entry->size() && !sought.empty(); ++command) {
    const auto found = read_body(command) ? sought.find(view.digest) : sought.end();
    if (found == sought.end() || found->second->attempt != view.attempt) continue;
    found->second->command = command;
    sought.erase(found);
    co_await YieldIfDue(*node_.ports().executor);
  }
  for (const Committed& one : committed) {
    if (!one.command.has_value() || !read_body(*one.command)) continue;
    absl::StatusOr<TransferRead> read = TransferRead{view.body.Own(), ResultOf(one.decision), {}};
    const auto positions = std::exchange(job->wanted[one.wanted].positions, {});
    for (const size_t position : positions) {
      job->visit(position, read);
      co_await YieldIfDue(*node_.ports().executor);
    }
  }
}

Task<absl::Status> BulkReader::ReadRest(Job* job) {
  while (job->next < job->wanted.size()) {
    const Wanted& wanted = job->wanted[job->next++];
    absl::StatusOr<TransferRead> read = co_await reader_.Read(*wanted.key, {}, job->deadline);
    for (const size_t position : wanted.positions) {
      job->visit(position, read);
      co_await YieldIfDue(*node_.ports().executor);
    }
  }
  co_return absl::OkStatus();
}

}  // namespace paxledger
