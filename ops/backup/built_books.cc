#include "ops/backup/built_books.h"

#include <algorithm>
#include <utility>

#include "audit/fold/journal_format.h"
#include "base/limits.h"
#include "ops/backup/book_builder.h"
#include "txn/shard/audit_pages.h"

namespace paxledger::backup {
namespace {

constexpr size_t kAccountsAtOnce = 1000;
constexpr uint64_t kMinFreeBytes = 64 << 20;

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
                     .stop = [](DiskFailure) {}};
  for (uint32_t shard = 0; shard < options.shards; ++shard) build.hosted.insert(ShardId{shard});
  absl::StatusOr<std::unique_ptr<BookBuilder>> builder = BookBuilder::Open(std::move(build));
  if (!builder.ok()) return builder.status();
  return std::unique_ptr<BuiltBooks>(new BuiltBooks(std::move(options), *std::move(builder)));
}

absl::Status BuiltBooks::Add(ShardId shard, std::string_view value) { return builder_->Add(shard, value); }
void BuiltBooks::Finish() { builder_->Finish(); }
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

std::vector<BuiltBooks::AccountLine> BuiltBooks::AccountsOf(std::string_view ledger) const {
  std::vector<AccountLine> lines;
  for (uint32_t shard = 0; shard < options_.shards; ++shard) {
    for (std::string after;;) {
      const std::vector<AccountRow> rows =
          builder_->machine(ShardId{shard}).ListAllAccounts(after, kAccountsAtOnce);
      for (const AccountRow& row : rows) {
        if (audit::ClientsName(row.key.ledger) != ledger) continue;
        const Totals& totals = row.account.totals;
        lines.push_back({row.key.id, row.account.spec.asset, totals.debits_posted, totals.credits_posted,
                         totals.debits_pending, totals.credits_pending});
      }
      if (rows.size() < kAccountsAtOnce) break;
      after = audit::KeyOf(rows.back().key.ledger, rows.back().key.id);
    }
  }
  std::sort(lines.begin(), lines.end(),
            [](const AccountLine& a, const AccountLine& b) { return a.id < b.id; });
  return lines;
}

}  // namespace paxledger::backup
