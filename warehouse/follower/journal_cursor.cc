#include "warehouse/follower/journal_cursor.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::warehouse {
namespace {

constexpr size_t kPageEntries = 1000;

}  // namespace

JournalCursor::JournalCursor(JournalSource& source, ShardId shard, Place after, size_t recent_bytes)
    : source_(source),
      shard_(shard),
      place_(std::move(after)),
      recent_(
          [&source, shard](LogIndex index) -> absl::StatusOr<SharedBytes> {
            absl::StatusOr<std::string> value = source.ReadEntry(shard, index);
            if (!value.ok()) return value.status();
            return std::make_shared<const std::string>(*std::move(value));
          },
          {kPageEntries, recent_bytes}) {}

absl::Status JournalCursor::Contradiction(std::string_view what) const {
  return absl::DataLossError(absl::StrCat("entry ", place_.index.value, " of shard ", shard_.value, " ",
                                          ToAbsl(what), ". Check the cluster with `ledgerctl audit run`"));
}

absl::Status JournalCursor::ReadPage(Visitor visit) {
  const absl::StatusOr<std::string> bytes = source_.ReadJournal(shard_, Next(place_.index), kPageEntries);
  if (!bytes.ok()) return bytes.status();
  const absl::StatusOr<JournalPage> page = ParseJournalPage(*bytes);
  if (!page.ok()) return page.status();
  if (page->first != Next(place_.index)) return Contradiction("is not followed by the next page");
  for (const JournalPage::Entry& entry : page->entries) {
    if (absl::Status visited = Visit(entry.value, entry.row, visit); !visited.ok()) return visited;
  }
  if (!page->entries.empty()) place_.sha256 = Sha256(page->entries.back().value).hex();
  end_ = page->head.applied;
  return absl::OkStatus();
}

absl::Status JournalCursor::Visit(std::string_view value, std::string_view row_bytes, Visitor visit) {
  place_.index = Next(place_.index);
  const absl::StatusOr<const DecodedEntry*> added =
      recent_.Add(place_.index, std::make_shared<const std::string>(value));
  if (!added.ok()) return added.status();
  const DecodedEntry entry =
      **added;  // a lookup may drop the original while `commands_` points into its bytes
  const absl::StatusOr<EntryRow> row =
      row_bytes.empty() ? EntryRow{} : DecodeEntryRow(place_.index, row_bytes);
  if (!row.ok()) return row.status();
  int64_t not_before_us = 0;
  uint32_t transaction = 0;
  commands_.resize(entry.size());
  commits_.assign(entry.size(), std::nullopt);
  for (uint32_t i = 0; i < commands_.size(); ++i) {
    if (!entry.Read(i, &commands_[i])) commands_[i] = {};
    not_before_us = std::max(not_before_us, commands_[i].not_before_us);
    if (transaction < row->transactions.size() && IsCommitOf(commands_[i], row->transactions[transaction]))
      commits_[i] = transaction++;
  }
  if (transaction != row->transactions.size()) return Contradiction("posted more than its commands explain");
  place_.clock = EntryTime(entry.envelope(), place_.clock, not_before_us);
  return visit({entry.envelope(), commands_, commits_, *row});
}

bool JournalCursor::IsCommitOf(const CommandView& command, const PostedTransaction& posted) const {
  if (command.kind == CommandKind::kExecute)
    return posted.body_at == place_.index && posted.command == command.position;
  return command.kind == CommandKind::kFinish && command.decision.kind == DecisionKind::kCommitted &&
         command.id == posted.id && command.decision.committed_at == posted.committed_at;
}

absl::StatusOr<const CommandView*> JournalCursor::FindBody(const PostedTransaction& posted) {
  absl::StatusOr<const CommandView*> found =
      posted.body_at == place_.index && posted.command < commands_.size()
          ? &commands_[posted.command]
          : recent_.FindBody(posted.body_at, posted.command);
  if (!found.ok()) return found;
  const CommandView& command = **found;
  if ((command.kind != CommandKind::kExecute && command.kind != CommandKind::kPrepare) ||
      command.id != posted.id)
    return Contradiction("refers to the body of another transaction");
  return found;
}

}  // namespace paxledger::warehouse
