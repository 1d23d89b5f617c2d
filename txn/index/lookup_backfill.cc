#include "txn/index/lookup_backfill.h"

#include <utility>

#include "base/mark.h"
#include "txn/shard/state/entry_row.h"
#include "txn/write/body_reader.h"

namespace paxledger {
namespace {

constexpr size_t kWorkPerTurn = 256;  // entries and transactions
constexpr absl::Duration kPause = absl::Milliseconds(2);
constexpr size_t kRowsPerCheckpoint = 65'536;
constexpr int64_t kFetchUs = 5'000'000;

}  // namespace

void LookupBackfill::Look(ShardId shard) {
  // One shard at a time, so that payments keep most of the strand.
  if (stopped_ || running_ || node_.machine(shard).lookups_missing_until() == LogIndex{}) return;
  running_ = true;
  node_.tasks().Spawn(Run(shard));
}

Task<void> LookupBackfill::Run(ShardId shard) {
  const uint64_t generation = node_.machine(shard).generation();
  const auto may_go_on = [&] {
    return !stopped_ && node_.Hosts(shard) && node_.machine(shard).generation() == generation;
  };
  for (size_t work = 0; may_go_on();) {
    const LogIndex index = node_.machine(shard).lookups_missing_until();
    if (index == LogIndex{}) break;
    const auto found = co_await Read(shard, index, &work);
    if (!found.ok() || !may_go_on()) break;
    if (node_.machine(shard).lookups_missing_until() != index) continue;
    if (node_.machine(shard).AddMissingLookups(*found) >= kRowsPerCheckpoint || index.value == 1) {
      const Completion<bool> written(*node_.ports().executor);
      node_.machine(shard).Checkpoint([written] { written.Set(true); });
      const bool done = co_await written;
      (void)done;
    }
    if (work < kWorkPerTurn && index.value > 1) continue;
    work = 0;
    int64_t left = 0;
    for (const ShardId hosted : node_.HostedShards())
      left += static_cast<int64_t>(node_.machine(hosted).lookups_missing_until().value);
    left_.Set(left);
    co_await SleepFor(*node_.ports().executor, kPause);
  }
  running_ = false;
}

Task<absl::StatusOr<std::vector<ShardMachine::MissingLookups>>> LookupBackfill::Read(ShardId shard,
                                                                                     LogIndex index,
                                                                                     size_t* work) {
  ++*work;
  std::vector<ShardMachine::MissingLookups> found;
  const absl::StatusOr<std::string> bytes =
      co_await node_.history().ReadEntryRow(shard, index, Deadline{node_.now_us() + kFetchUs});
  if (!bytes.ok()) co_return bytes.status();
  if (bytes->empty()) co_return found;
  const absl::StatusOr<EntryRow> row = DecodeEntryRow(index, *bytes);
  if (!row.ok()) co_return row.status();
  BodyReader bodies(node_, shard);
  for (const PostedTransaction& posted : row->transactions) {
    ++*work;
    absl::StatusOr<const TransactionView*> body = bodies.Read(posted.body_at, posted.command);
    if (!body.ok()) {
      const absl::Status fetched = co_await bodies.Fetch(posted.body_at, Deadline{node_.now_us() + kFetchUs});
      if (!fetched.ok()) co_return fetched;
      body = bodies.Read(posted.body_at, posted.command);
    }
    if (!body.ok()) co_return body.status();
    ShardMachine::MissingLookups one{{}, posted.committed_at, {posted.body_at, posted.command}, {}};
    AddStrictLookups(**body, shard, node_.shards(), &one.lookups);
    if (one.lookups.empty()) continue;
    AppendLedgerKey(&one.transaction, (*body)->ledger, (*body)->id);
    found.push_back(std::move(one));
  }
  co_return found;
}

}  // namespace paxledger
