#include "backup/writer/journal_copy.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/format/next_mark.h"
#include "base/planted.h"
#include "txn/shard/journal/pages.h"
#include "txn/shard/placement.h"

namespace paxledger::backup {

JournalCopy::JournalCopy(std::string cluster_id, std::vector<Mark> copied, std::string main_ledger)
    : cluster_id_(std::move(cluster_id)),
      main_ledger_(std::move(main_ledger)),
      marks_(std::move(copied)),
      cut_(marks_),
      links_(marks_.size(), Link::kOpen) {}

LogIndex JournalCopy::next(ShardId shard) const {
  const LogIndex last = marks_[shard.value].index;
  return links_[shard.value] == Link::kAsked ? last : Next(last);
}

absl::StatusOr<JournalCopy::Taken> JournalCopy::Take(ShardId shard, std::string bytes) {
  const absl::StatusOr<JournalPage> page = ParseJournalPage(bytes);
  if (!page.ok()) return page.status();
  const PageHead& head = page->head;
  if (head.cluster_id != cluster_id_)
    return absl::DataLossError(
        absl::StrCat("the endpoints now belong to a different cluster: ", ToAbsl(head.cluster_id)));
  if (head.shard != shard || head.shards != marks_.size() || page->first != next(shard))
    return absl::DataLossError("the node returned a journal page that was not requested");
  Mark& mark = marks_[shard.value];
  if (head.applied < mark.index) return Taken::kBehind;
  if (page->entries.empty() && head.applied >= page->first) return Taken::kBehind;
  Mark to = mark;
  LogIndex at = page->first;
  for (const JournalPage::Entry& entry : page->entries) {
    if (at != mark.index) {
      to = NextMark(to, entry.value, [this](const CommandView& command) { NoteMainLedger(command); });
    } else if (Sha256(mark.chain_before.view(), Sha256(entry.value).view()) != mark.chain) {
      return Taken::kOther;
    }
    at = Next(at);
  }
  const bool all = to.index == head.applied;
  if (all && to.chain != head.journal) return Taken::kOther;
  Link& link = links_[shard.value];
  if (!all && link == Link::kOpen && mark.index.value > 0) {
    link = Link::kAsked;
    return Taken::kMore;
  }
  link = Link::kKnown;
  const bool any = to.index > mark.index;
  mark = to;
  if (!any) return all ? Taken::kAll : Taken::kMore;
  bytes_ += bytes.size();
  pages_.push_back(std::move(bytes));
  return all ? Taken::kAll : Taken::kMore;
}

void JournalCopy::NoteMainLedger(const CommandView& command) {
  if (main_ledger_.empty() && command.kind == CommandKind::kOpenAccount &&
      ClientsName(command.ledger) == "main")
    main_ledger_ = command.ledger == "main" ? "spread" : "together";
}

Slice JournalCopy::Cut() {
  Slice slice;
  slice.head.cluster_id = cluster_id_;
  for (uint32_t shard = 0; shard < marks_.size(); ++shard) {
    if (marks_[shard].index != cut_[shard].index)
      slice.head.parts.push_back({ShardId{shard}, cut_[shard], marks_[shard]});
  }
  slice.pages = std::exchange(pages_, {});
  if (Bug("backup.slice_skipped") && cut_.front().index.value > 0) slice.pages.clear();
  slice.tree_heads = std::exchange(tree_heads_, {});
  bytes_ = 0;
  cut_ = marks_;
  return slice;
}

}  // namespace paxledger::backup
