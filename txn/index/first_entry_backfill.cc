#include "txn/index/first_entry_backfill.h"

#include <algorithm>
#include <set>
#include <utility>

#include "txn/shard/journal/decoded_entry.h"

namespace paxledger {

bool FirstEntryBackfill::HasWork(ShardId shard) {
  if (stopped_ || !node_.Hosts(shard)) return false;
  ShardMachine& machine = node_.machine(shard);
  return machine.first_entries().unknown_until() >
         (machine.first_entries().is_wanted() ? LogIndex{} : machine.archive().pruned_through());
}

void FirstEntryBackfill::Look(ShardId shard) {
  if (HasWork(shard) && !std::exchange(running_, true)) node_.tasks().Spawn(Run(shard));
}

Task<void> FirstEntryBackfill::Run(ShardId shard) {
  constexpr int64_t kFetchOldEntryUs = 5'000'000;
  constexpr size_t kCommandsPerTurn = 1024;
  constexpr size_t kLookupsPerCheckpoint = 65'536;
  constexpr size_t kCommandsPerRead = 8;  // that cost about as much
  for (size_t work = 0; HasWork(shard);) {
    const LogIndex index = node_.machine(shard).first_entries().unknown_until();
    absl::StatusOr<SharedBytes> value =
        co_await node_.replica().FetchEntry(shard, index, Deadline{node_.now_us() + kFetchOldEntryUs});
    const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(std::move(value));
    if (!entry.ok() || !HasWork(shard) || node_.machine(shard).first_entries().unknown_until() != index)
      break;
    std::set<std::string_view> ledgers;
    ShardMachine& machine = node_.machine(shard);
    size_t unwritten = 0;
    entry->ForEachCommand([&](const CommandView& command) {
      if (command.kind != CommandKind::kClose) ledgers.insert(command.ledger);
      if (command.kind == CommandKind::kPrepare) machine.NoteOlderPrepare(command);
      if (command.kind <= CommandKind::kPrepare)
        unwritten = std::max(unwritten, machine.AddMissingCaptures(command, index));
    });
    machine.NoteOlderEntry(ledgers);
    if (unwritten >= kLookupsPerCheckpoint) {
      const Completion<bool> written(*node_.ports().executor);
      machine.Checkpoint([written] { written.Set(true); });
      const bool done = co_await written;
      (void)done;
    }
    work += kCommandsPerRead + entry->size();
    if (work >= kCommandsPerTurn)
      co_await SleepFor(*node_.ports().executor,
                        absl::Milliseconds(2 * std::exchange(work, 0) / kCommandsPerTurn));
  }
  running_ = false;
}

}  // namespace paxledger
