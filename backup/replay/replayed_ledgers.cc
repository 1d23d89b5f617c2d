#include "backup/replay/replayed_ledgers.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "backup/replay/replayer.h"
#include "ledger/encoding.h"
#include "txn/shard/journal/command_lookup.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"
#include "txn/write/sandbox_names.h"

namespace paxledger::backup {
namespace {

constexpr size_t kAccountsAtOnce = 1000;
constexpr CommandLookup::Capacity kEntriesKept{64, 256 << 20};

Transaction AsClientsKnowIt(Transaction body) {
  const auto rename = [](std::string& ledger) { ledger.resize(ClientsName(ledger).size()); };
  rename(body.ledger);
  for (Transfer& transfer : body.transfers) {
    rename(transfer.debit_ledger);
    rename(transfer.credit_ledger);
  }
  return body;
}

/// The transfers of an entry that debit accounts of its shard.
absl::Status TakeRow(const EntryRow& row, CommandLookup& journal, Replayer& replayed, ShardId shard,
                     absl::FunctionRef<void(std::span<const Booked>)> take) {
  std::vector<Booked> part;
  auto posting = row.postings.begin();
  for (uint32_t number = 0; number < row.transactions.size(); ++number) {
    const PostedTransaction& place = row.transactions[number];
    const absl::StatusOr<const CommandView*> command = journal.FindBody(place.body_at, place.command);
    if (!command.ok()) return command.status();
    const Transaction body = (*command)->body.Own();
    std::vector<Amount> posted(body.transfers.size());
    for (; posting != row.postings.end() && posting->transaction == number; ++posting)
      posted.at(posting->transfer) = posting->amount;
    if (IsEmptied(replayed, body.ledger)) continue;
    const Transaction known = AsClientsKnowIt(body);
    for (size_t i = 0; i < posted.size(); ++i) {
      const Account* debit = replayed.machine(shard).FindAccount(DebitKey(body, body.transfers[i]));
      if (debit == nullptr) continue;
      part.push_back({known, known.transfers[i], posted[i], debit->spec.asset, place.committed_at.value,
                      place.held, body.ledger, shard});
    }
    if (!part.empty()) take(part);
    part.clear();
  }
  return absl::OkStatus();
}

}  // namespace

absl::Status ReadReplayed(const BackupSource& source, const BackupListing& listing, const Cut& cut,
                          const Workspace& workspace, absl::FunctionRef<absl::Status(Replayer&)> read) {
  const absl::StatusOr<std::unique_ptr<Replayer>> opened =
      Replayer::Open(ToolOptions(listing, workspace.data_dir(), workspace));
  if (!opened.ok()) return opened.status();
  Replayer& replayer = **opened;
  RunProgress progress{"replay", listing.from.entries(), JournalPosition{cut.shards, {}}.entries()};
  const auto count = [&](const CopiedEntry&) {
    ++progress.done;
    workspace.show_progress(progress);
  };
  absl::Status status = replayer.Replay({source, listing, listing.from, cut.shards}, {.after_entry = count});
  workspace.show_progress({});
  if (status.ok()) status = replayer.DecideInFlight();
  if (!status.ok()) return status;
  replayer.Finish();
  return read(replayer);
}

uint64_t GenerationOfSandbox(Replayer& replayed, std::string_view ledger) {
  if (!ledger.starts_with(kSandboxPrefix)) return 0;
  const LedgerKey key{std::string(kBookOfLedgers), std::string(ledger)};
  const Account* entry = replayed.FindAccount(key);
  return entry == nullptr ? 0 : GenerationOf(*entry);
}

bool IsEmptied(Replayer& replayed, std::string_view stored_ledger) {
  const uint64_t generation = GenerationOfSandbox(replayed, ClientsName(stored_ledger));
  return generation != 0 && !IsOfGeneration(stored_ledger, generation);
}

void ForEachAccount(Replayer& replayed, absl::FunctionRef<bool(const AccountRow&)> take) {
  for (uint32_t shard = 0; shard < replayed.shards(); ++shard) {
    for (std::string after; replayed.Hosts(ShardId{shard});) {
      const std::vector<AccountRow> rows =
          replayed.machine(ShardId{shard}).ListAllAccounts(after, kAccountsAtOnce);
      for (const AccountRow& row : rows) {
        if (!IsEmptied(replayed, row.key.ledger) && !take(row)) return;
      }
      if (rows.size() < kAccountsAtOnce) break;
      after.clear();
      AppendLedgerKey(&after, rows.back().key.ledger, rows.back().key.id);
    }
  }
}

std::vector<AccountLine> AccountsOf(Replayer& replayed, std::string_view ledger) {
  std::vector<AccountLine> lines;
  ForEachAccount(replayed, [&](const AccountRow& row) {
    if (ClientsName(row.key.ledger) == ledger) lines.push_back({row.key.id, row.account});
    return true;
  });
  std::ranges::sort(lines, {}, &AccountLine::id);
  return lines;
}

absl::StatusOr<std::optional<Transaction>> FindCommitted(Replayer& replayed, const LedgerKey& key) {
  const ShardId home = ShardOfTransaction(key.ledger, key.id, replayed.shards());
  std::optional<Transaction> found;
  for (const TransactionRecord& record : replayed.machine(home).FindTransaction(key)) {
    if (record.decision.value_or(Decision{}).kind != DecisionKind::kCommitted) continue;
    const absl::StatusOr<DecodedEntry> entry = DecodedEntry::Own(replayed.ReadValue(home, record.body_at));
    if (!entry.ok()) return entry.status();
    entry->ForEachCommand([&](const CommandView& command) {
      // An earlier attempt in the same entry may have other transfers.
      if (command.kind <= CommandKind::kPrepare && command.id == key.id && command.ledger == key.ledger &&
          command.digest == record.of.digest && (!found.has_value() || command.attempt == record.of.attempt))
        found = AsClientsKnowIt(command.body.Own());
    });
  }
  return found;
}

absl::Status ForEachTransfer(Replayer& replayed, absl::FunctionRef<void(const Booked&)> take) {
  return ForEachPart(replayed, [&take](std::span<const Booked> part) { std::ranges::for_each(part, take); });
}

absl::Status ForEachPart(Replayer& replayed, absl::FunctionRef<void(std::span<const Booked>)> take) {
  for (uint32_t shard = 0; shard < replayed.shards(); ++shard) {
    ShardMachine& machine = replayed.machine(ShardId{shard});
    CommandLookup journal([&](LogIndex index) { return replayed.ReadValue(ShardId{shard}, index); },
                          kEntriesKept);
    for (LogIndex index{1}; index <= machine.applied(); index = Next(index)) {
      const absl::StatusOr<std::string> bytes = machine.ReadEntryRow(index);
      if (!bytes.ok()) return bytes.status();
      if (bytes->empty()) continue;
      const absl::StatusOr<EntryRow> row = DecodeEntryRow(index, *bytes);
      if (!row.ok()) return row.status();
      if (absl::Status taken = TakeRow(*row, journal, replayed, ShardId{shard}, take); !taken.ok())
        return taken;
    }
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
