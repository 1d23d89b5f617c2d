#include "ops/backup/built_books.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "audit/fold/journal_format.h"
#include "cluster/settings.h"
#include "ops/backup/book_builder.h"
#include "services/settings/settings_saver.h"
#include "txn/shard/audit_pages.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/entry_row.h"
#include "txn/write/sandbox_names.h"

namespace paxledger::backup {
namespace {

constexpr size_t kAccountsAtOnce = 1000;
constexpr uint64_t kMinFreeBytes = 64 << 20;

/// By the votes that are there: no later one can come.
Decision DecisionOf(const InDoubt& doubt, BookBuilder& books) {
  std::vector<ShardVote> votes;
  for (ShardId participant : doubt.participants) {
    std::optional<Vote> vote = books.machine(participant).FindVote(doubt.vote.of);
    if (vote.has_value() && vote->kind == VoteKind::kFinished &&
        vote->finished.kind == DecisionKind::kCommitted)
      return vote->finished;
    if (!vote.has_value() || vote->kind != VoteKind::kPrepared) return Decision{};
    votes.push_back({participant, *std::move(vote)});
  }
  return Decide(votes);
}

/// Bodies out of the journal of a shard. Those that are asked for one after the other lie in few entries.
class Bodies {
 public:
  Bodies(BookBuilder& books, ShardId shard) : books_(books), shard_(shard) {}
  absl::StatusOr<Transaction> Of(const PostedTransaction& posted) {
    constexpr size_t kKept = 64;
    if (entries_.size() > kKept) entries_.erase(entries_.begin());
    Entry& entry = entries_[posted.body_at];
    if (entry.value.empty()) {
      absl::StatusOr<std::string> value = books_.ReadValue(shard_, posted.body_at);
      if (!value.ok()) return value.status();
      entry.value = *std::move(value);
      entry.envelope = DecodeEnvelope(entry.value).value_or(Envelope{});
    }
    if (posted.command < entry.envelope.commands.size()) {
      TxnCommand command =
          DecodeTxnCommand(entry.envelope.commands[posted.command].bytes).value_or(CloseCommand{});
      if (auto* execute = std::get_if<ExecuteCommand>(&command)) return std::move(execute->body);
      if (auto* prepare = std::get_if<PrepareCommand>(&command)) return std::move(prepare->body);
    }
    return absl::DataLossError("the journal does not hold the body of transaction " + posted.id);
  }

 private:
  struct Entry {
    std::string value;
    Envelope envelope;  // points into it
  };
  BookBuilder& books_;
  ShardId shard_;
  std::map<LogIndex, Entry> entries_;
};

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
absl::Status TakeRow(const EntryRow& row, Bodies& bodies, ShardMachine& machine,
                     absl::FunctionRef<bool(std::string_view)> is_emptied,
                     absl::FunctionRef<void(const BuiltBooks::Booked&)> take) {
  auto posting = row.postings.begin();
  for (uint32_t number = 0; number < row.transactions.size(); ++number) {
    const absl::StatusOr<Transaction> body = bodies.Of(row.transactions[number]);
    if (!body.ok()) return body.status();
    std::vector<Amount> posted(body->transfers.size());
    for (; posting != row.postings.end() && posting->transaction == number; ++posting)
      posted.at(posting->transfer) = posting->amount;
    if (is_emptied(body->ledger)) continue;
    const Transaction known = AsClientsKnowIt(*body);
    for (size_t i = 0; i < posted.size(); ++i) {
      const Account* debit = machine.FindAccount(DebitKey(*body, body->transfers[i]));
      if (debit != nullptr)
        take({known, known.transfers[i], posted[i], debit->spec.asset,
              row.transactions[number].committed_at.value});
    }
  }
  return absl::OkStatus();
}

}  // namespace

BuiltBooks::BuiltBooks(Options options, std::unique_ptr<BookBuilder> builder)
    : options_(std::move(options)), builder_(std::move(builder)) {}
BuiltBooks::~BuiltBooks() = default;

absl::StatusOr<std::unique_ptr<BuiltBooks>> BuiltBooks::Open(Options options) {
  BuildOptions build{.data_dir = options.folder,
                     .shards = options.shards,
                     .hosted = {},
                     .books = options.books,
                     .level = 1,
                     .engine_memory_bytes = options.memory_bytes / 2,
                     .accounts_memory_bytes = options.memory_bytes / 8 * 3,
                     .id_filters_memory_bytes = options.memory_bytes / 8,
                     .min_free_bytes = kMinFreeBytes,
                     .stop = [stop = options.on_disk_failure](DiskFailure) { stop(); }};
  for (uint32_t shard = 0; shard < options.shards; ++shard) build.hosted.insert(ShardId{shard});
  absl::StatusOr<std::unique_ptr<BookBuilder>> builder = BookBuilder::Open(std::move(build));
  if (!builder.ok()) return builder.status();
  return std::unique_ptr<BuiltBooks>(new BuiltBooks(std::move(options), *std::move(builder)));
}

absl::Status BuiltBooks::Add(ShardId shard, std::string_view value) { return builder_->Add(shard, value); }
void BuiltBooks::Finish() { builder_->Finish(); }

// Nodes check an object of the archive for the last time after archive.keep_local_s, so a snapshot must not rely on a younger one.
absl::StatusOr<SnapshotContents> BuiltBooks::PrepareSnapshot() {
  const SettingSpec& spec = *FindSetting("archive.keep_local_s");
  const LedgerKey key{std::string(kBookOfAccess), RowIdOfSetting({.name = spec.name})};
  const Account* row =
      builder_->machine(ShardOfAccount(key.ledger, key.id, options_.shards)).FindAccount(key);
  const std::optional<SavedSetting> saved =
      row == nullptr ? std::nullopt : DecodeSavedSetting(row->spec.metadata);
  const int64_t keep_local_s = spec.Read(saved.has_value() ? saved->value : "").value_or(spec.preset);
  return builder_->PrepareSnapshot(absl::ToInt64Microseconds(absl::Seconds(keep_local_s)));
}

bool BuiltBooks::IsPruned(ShardId shard) const {
  return builder_->machine(shard).archive().pruned_through() != LogIndex{};
}
absl::Status BuiltBooks::Close() { return builder_->Close(); }
Digest BuiltBooks::ChainOf(ShardId shard) const { return builder_->machine(shard).journal(); }
LogIndex BuiltBooks::applied(ShardId shard) const { return builder_->machine(shard).applied(); }
Digest BuiltBooks::StateOf(ShardId shard) const { return builder_->machine(shard).digests().state; }

absl::StatusOr<merkle::Tree> BuiltBooks::TreeOf(ShardId shard) const {
  TransferTree& tree = builder_->machine(shard).tree();
  const absl::StatusOr<Digest> root = merkle::Root(
      [&tree](uint32_t level, uint64_t number) { return tree.Subtree(level, number); }, tree.size());
  if (!root.ok()) return root.status();
  return merkle::Tree{tree.size(), *root};
}

absl::StatusOr<std::string> BuiltBooks::ReadPage(const audit::PageWish& wish) const {
  ShardMachine& machine = builder_->machine(wish.shard);
  const PageOrigin origin{options_.cluster_id, "backup", options_.shards, wish.shard};
  if (wish.part == audit::PagePart::kAccounts)
    return AccountsPage(origin, machine, wish.after, kAccountsAtOnce);
  if (wish.part != audit::PagePart::kJournal)
    return absl::UnimplementedError("a backup has no sums by class");
  std::string page;
  LogIndex index{std::max<uint64_t>(wish.from.value, 1)};
  AppendJournalHead(origin, machine, index, &page);
  for (; index <= machine.applied() && page.size() < limits::kAuditPageBytesMax; index = Next(index)) {
    const absl::StatusOr<std::string> value = builder_->ReadValue(wish.shard, index);
    const absl::StatusOr<std::string> row = machine.ReadEntryRow(index);
    if (!value.ok()) return value.status();
    if (!row.ok()) return row.status();
    AppendJournalEntry(*value, *row, &page);
  }
  return page;
}

uint64_t BuiltBooks::GenerationOfSandbox(std::string_view ledger) const {
  if (!ledger.starts_with(kSandboxPrefix)) return 0;
  const LedgerKey key{std::string(kBookOfLedgers), std::string(ledger)};
  const Account* entry =
      builder_->machine(ShardOfAccount(key.ledger, key.id, options_.shards)).FindAccount(key);
  return entry == nullptr ? 0 : GenerationOf(*entry);
}

bool BuiltBooks::IsEmptied(std::string_view books) const {
  const std::string_view ledger = ClientsName(books);
  const uint64_t generation = GenerationOfSandbox(ledger);
  return generation != 0 && !IsOfGeneration(books, generation);
}

std::vector<BuiltBooks::AccountLine> BuiltBooks::AccountsOf(std::string_view ledger) const {
  std::vector<AccountLine> lines;
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    for (std::string after;;) {
      const std::vector<AccountRow> rows =
          builder_->machine(ShardId{shard}).ListAllAccounts(after, kAccountsAtOnce);
      for (const AccountRow& row : rows) {
        if (audit::ClientsName(row.key.ledger) != ledger || IsEmptied(row.key.ledger)) continue;
        lines.push_back({row.key.id, row.account});
      }
      if (rows.size() < kAccountsAtOnce) break;
      after = audit::KeyOf(rows.back().key.ledger, rows.back().key.id);
    }
  }
  std::sort(lines.begin(), lines.end(),
            [](const AccountLine& a, const AccountLine& b) { return a.id < b.id; });
  return lines;
}

absl::Status BuiltBooks::DecideInFlight() {
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    for (const InDoubt& doubt : builder_->machine(ShardId{shard}).AllReserved()) {
      const std::string finish = EncodeCommand(
          MachineId::kTxn, EncodeTxnCommand(FinishCommand{doubt.vote.of, DecisionOf(doubt, *builder_)}));
      if (absl::Status added = Add(ShardId{shard}, EncodeEnvelope(Owner{}, 0, {finish})); !added.ok())
        return added;
    }
  }
  return absl::OkStatus();
}

absl::Status BuiltBooks::ForEachTransfer(absl::FunctionRef<void(const Booked&)> take) const {
  const auto is_emptied = [this](std::string_view books) { return IsEmptied(books); };
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    ShardMachine& machine = builder_->machine(ShardId{shard});
    Bodies bodies(*builder_, ShardId{shard});
    for (LogIndex index{1}; index <= machine.applied(); index = Next(index)) {
      const absl::StatusOr<std::string> bytes = machine.ReadEntryRow(index);
      if (!bytes.ok()) return bytes.status();
      if (bytes->empty()) continue;
      const absl::StatusOr<EntryRow> row = DecodeEntryRow(index, *bytes);
      if (!row.ok()) return row.status();
      if (absl::Status taken = TakeRow(*row, bodies, machine, is_emptied, take); !taken.ok()) return taken;
    }
  }
  return absl::OkStatus();
}

}  // namespace paxledger::backup
