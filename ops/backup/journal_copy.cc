#include "ops/backup/journal_copy.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/fold/journal_format.h"
#include "base/planted.h"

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
  const absl::StatusOr<audit::JournalPage> page = audit::ReadJournalPage(bytes);
  if (!page.ok()) return page.status();
  const audit::PageHead& head = page->head;
  if (head.cluster_id != cluster_id_)
    return absl::DataLossError(
        absl::StrCat("the endpoints now belong to a different cluster: ", head.cluster_id));
  if (head.shard != shard || head.shards != marks_.size() || page->first != next(shard))
    return absl::DataLossError("the node returned a journal page that was not requested");
  Mark& mark = marks_[shard.value];
  if (head.applied < mark.index) return Taken::kBehind;
  if (page->entries.empty() && head.applied >= page->first) return Taken::kBehind;
  Mark to = mark;
  LogIndex at = page->first;
  for (const audit::JournalEntry& entry : page->entries) {
    const Digest value = Sha256(entry.value);
    if (at == mark.index) {
      if (Sha256(mark.chain_before.view(), value.view()) != mark.chain) return Taken::kOther;
    } else {
      const bool readable = audit::ReadJournalValue(entry.value, &value_);
      to = {at, Sha256(to.chain.view(), value.view()), to.chain,
            readable ? audit::TimeOfEntry(value_, to.clock_us) : to.clock_us + 1};
      if (readable && main_ledger_.empty()) NoteMainLedger();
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

void JournalCopy::NoteMainLedger() {
  for (const audit::Command& command : value_.commands) {
    if (command.kind != audit::CommandKind::kOpenAccount || audit::ClientsName(command.ledger) != "main")
      continue;
    main_ledger_ = command.ledger == "main" ? "spread" : "together";
  }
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
