#include "txn/index/pass/index_set.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/planted.h"
#include "txn/index/day_run.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

std::vector<IndexName> PlacesOf(const IndexName& name) {
  if (!IsSearchIndex(name.kind)) return {name};
  return {{IndexKind::kWords, name.ledger}, {IndexKind::kOtherWords, name.ledger}};
}

bool RulesCallFor(IndexKind kind, const LedgerRules& rules) {
  if (kind == IndexKind::kDays) return rules.closed_through.has_value() || !rules.calendar.shifts.empty();
  return kind == IndexKind::kClasses ? !rules.chart.empty() : rules.search.any();
}

/// True only if the ledger has no line on the shard.
bool HasNoLines(ShardMachine& machine, std::string_view ledger) {
  // The first few accounts of a ledger that is in use usually decide it.
  for (const size_t limit : {size_t{16}, size_t{1000}}) {
    const std::vector<AccountRow> rows = machine.ListAccounts(ledger, "", "", limit);
    if (std::ranges::any_of(rows, [](const AccountRow& row) { return row.chain.lines != 0; })) return false;
    if (rows.size() < limit) return true;
  }
  return false;
}

}  // namespace

std::string IndexSet::SharedPositionKey() const { return StateRowKey(shard_, StateRow::kIndexHead, ""); }

absl::Status IndexSet::Load() {
  const std::string prefix = SharedPositionKey();
  IndexHead shared;
  const std::unique_ptr<EngineCursor> row = rows_.Scan(Table::kState, prefix, PrefixEnd(prefix));
  for (; row->valid(); row->Next()) {
    // An index whose head is damaged is rebuilt.
    IndexHead head = DecodeIndexHead(row->value()).value_or(IndexHead());
    const std::string_view rest = row->key().substr(prefix.size());
    if (rest.empty()) {
      shared = std::move(head);
      continue;
    }
    if (head.shares_position && shared.at > head.at)
      std::tie(head.at, head.clock) = std::tie(shared.at, shared.clock);
    const IndexName name{static_cast<IndexKind>(rest.front()), std::string(rest.substr(1))};
    if (Bug("date.shift_added_twice") && name.kind == IndexKind::kDays) head.at.value /= 2;
    indexes_.emplace(name, LedgerIndex{name, name.Prefix(shard_), std::move(head)});
  }
  return row->status();
}

void IndexSet::Request(const IndexName& name) {
  if (requested_.insert(PlacesOf(name).front()).second) outdated_.insert(name.ledger);
}

void IndexSet::Discard(const IndexName& name) {
  Request(name);
  outdated_.insert(name.ledger);
  for (IndexName& place : PlacesOf(name)) discarded_.insert(std::move(place));
}

std::vector<const LedgerIndex*> IndexSet::Find(const IndexName& name) const {
  std::vector<const LedgerIndex*> found;
  for (const IndexName& place : PlacesOf(name)) {
    const auto index = indexes_.find(place);
    if (index != indexes_.end() && index->second.pass != nullptr && !discarded_.contains(place))
      found.push_back(&index->second);
  }
  return found;
}

bool IndexSet::NeedsUpdate(const ShardMachine& machine, uint32_t level) const {
  return level != level_ || machine.rules().changes() != rules_seen_ || !outdated_.empty();
}

void IndexSet::Update(ShardMachine& machine, uint32_t level) {
  if (std::exchange(level_, level) != level) {
    for (const auto& [name, index] : indexes_) outdated_.insert(name.ledger);
  }
  for (const IndexName& name : std::exchange(discarded_, {})) Remove(name);
  machine.rules().AddChangedSince(&rules_seen_, &outdated_);
  for (const std::string& ledger : std::exchange(outdated_, {})) UpdateLedger(machine, ledger);
}

void IndexSet::UpdateLedger(ShardMachine& machine, const std::string& ledger) {
  if (!IsShardOfLedger(shard_, ledger, shards_)) return;
  const auto rules = std::make_shared<const LedgerRules>(machine.rules().Of(ledger).rules);
  for (const IndexKind kind : {IndexKind::kDays, IndexKind::kWords, IndexKind::kClasses})
    UpdateIndex(machine, {{kind, ledger}, rules, EditionOf(kind, *rules, level_)});
}

void IndexSet::UpdateIndex(ShardMachine& machine, const Wanted& wanted) {
  const std::vector<IndexName> places = PlacesOf(wanted.name);
  std::vector<LedgerIndex*> editions;
  for (const IndexName& place : places) {
    if (const auto found = indexes_.find(place); found != indexes_.end()) editions.push_back(&found->second);
  }
  if (std::ranges::any_of(editions, [&](const LedgerIndex* index) {
        return index->head.rules_version > wanted.rules->version;
      })) {
    for (const LedgerIndex* index : editions)
      changed_.insert(index->name);  // the shared position goes on without them
    return;
  }
  // An old edition is of use only while it is ahead of the others.
  std::ranges::sort(editions, std::greater(), [&](const LedgerIndex* index) {
    return std::pair(index->pass != nullptr ? index->pass->position.index : index->head.at,
                     index->head.edition == wanted.edition);
  });
  const bool is_needed = RulesCallFor(wanted.name.kind, *wanted.rules) || requested_.contains(wanted.name);
  bool exists = false;
  for (size_t i = 0; i < editions.size(); ++i) {
    LedgerIndex& index = *editions[i];
    if (!exists && index.head.edition == wanted.edition) {
      exists = true;
      Join(index, wanted.rules);
    } else if (i > 0 || !is_needed || !KeepOldEdition(index, wanted)) {
      Remove(IndexName(index.name));
    }
  }
  if (exists || !is_needed) return;
  Start(machine, indexes_.contains(places.front()) ? places.back() : places.front(), wanted);
}

bool IndexSet::KeepOldEdition(LedgerIndex& index, const Wanted& wanted) {
  if (!IsSearchIndex(index.name.kind) || !index.head.is_packed) return false;
  if (index.pass != nullptr) return true;
  LedgerRules old = *wanted.rules;
  old.search = index.head.search;
  if (EditionOf(index.name.kind, old, level_) != index.head.edition) return false;
  Join(index, std::make_shared<const LedgerRules>(std::move(old)));
  return true;
}

void IndexSet::Start(ShardMachine& machine, const IndexName& name, const Wanted& wanted) {
  const std::string prefix = name.Prefix(shard_);
  if (emptied_.erase(name) == 0 && !obsolete_.contains(name) &&
      !rows_.Scan(Table::kState, prefix, PrefixEnd(prefix))->exhausted())
    obsolete_.emplace(name, prefix);
  if (obsolete_.contains(name)) return;  // `NoteDeleted` brings the ledger back
  const JournalPosition start = !IsSearchIndex(name.kind) && HasNoLines(machine, name.ledger)
                                    ? JournalPosition{machine.applied(), machine.clock()}
                                    : machine.PositionBefore(name.ledger);
  IndexHead head{wanted.edition, wanted.rules->version, start.index, start.clock};
  head.lists_moved = name.kind == IndexKind::kDays && IsActive(Feature::kIndexRuns, level_);
  Join(indexes_.emplace(name, LedgerIndex{name, prefix, std::move(head)}).first->second, wanted.rules);
  has_new_index_ = true;
}

void IndexSet::Join(LedgerIndex& index, std::shared_ptr<const LedgerRules> rules) {
  index.rules = std::move(rules);
  index.level = level_;
  if (IsSearchIndex(index.name.kind)) index.head.search = index.rules->search;
  if (index.pass != nullptr) index.head.clock = index.pass->position.clock;
  if (IsActive(Feature::kIndexRuns, level_)) index.head.BeginPacking();
  changed_.insert(index.name);
  if (index.pass != nullptr) return;
  auto pass = std::ranges::find_if(passes_,
                                   [&](const IndexPass& one) { return one.position.index >= index.head.at; });
  if (pass == passes_.end() || pass->position.index != index.head.at)
    pass = passes_.insert(pass, IndexPass{{index.head.at, {}}});
  // Older releases stored the time only for search indexes, and no other needs it.
  pass->position.clock = std::max(pass->position.clock, index.head.clock);
  pass->ledgers[index.name.ledger].push_back(&index);
  index.pass = &*pass;
  NoteChange(index);
}

void IndexSet::Remove(const IndexName& name) {
  const auto found = indexes_.find(name);
  if (found == indexes_.end()) return;
  if (IndexPass* pass = found->second.pass) {
    std::erase(pass->ledgers[name.ledger], &found->second);
    if (pass->ledgers[name.ledger].empty()) pass->ledgers.erase(name.ledger);
    if (pass->ledgers.empty() && pass == shared_) shared_ = nullptr;
    passes_.remove_if([](const IndexPass& one) { return one.ledgers.empty(); });
  }
  tail_bytes_ -= found->second.tail_bytes;
  obsolete_.emplace(name, found->second.prefix);
  changed_.erase(name);
  indexes_.erase(found);
}

void IndexSet::NoteDeleted(const IndexName& name) {
  outdated_.insert(name.ledger);
  obsolete_.erase(name);
  emptied_.insert(name);
}

void IndexSet::NoteChange(LedgerIndex& index) {
  changed_.insert(index.name);
  if (!index.head.undecided.empty()) index.pass->undecided.insert(index.name.ledger);
  tail_bytes_ -= index.tail_bytes;
  index.tail_bytes = index.rows.bytes() + (index.day_tail == nullptr ? 0 : index.day_tail->bytes());
  tail_bytes_ += index.tail_bytes;
}

std::list<IndexPass>::iterator IndexSet::Advance(std::list<IndexPass>::iterator pass,
                                                 JournalPosition position) {
  has_moved_ = true;
  pass->position = position;
  auto kept = std::next(pass);
  if (kept == passes_.end() || kept->position.index != position.index) return kept;
  if (pass->ledgers.size() > kept->ledgers.size()) std::swap(pass, kept);
  kept->position.clock = std::max(kept->position.clock, pass->position.clock);
  for (const auto& [ledger, indexes] : pass->ledgers) {
    outdated_.insert(ledger);  // it may have an old edition that can go now
    for (LedgerIndex* index : indexes) {
      kept->ledgers[ledger].push_back(index);
      index->pass = &*kept;
      NoteChange(*index);
    }
  }
  if (&*pass == shared_) shared_ = nullptr;
  passes_.erase(pass);
  return kept;
}

void IndexSet::PrepareRun() {
  const auto largest =
      std::ranges::max_element(passes_, {}, [](const IndexPass& pass) { return pass.ledgers.size(); });
  const IndexPass* shared =
      largest != passes_.end() && IsActive(Feature::kIndexRuns, level_) ? &*largest : nullptr;
  for (const IndexPass& pass : passes_) {
    if (&pass == shared && &pass == shared_) continue;
    for (const auto& [ledger, indexes] : pass.ledgers) {
      for (const LedgerIndex* index : indexes) changed_.insert(index->name);
    }
  }
  shared_ = shared;
  for (const IndexName& name : changed_) {
    LedgerIndex& index = indexes_.at(name);
    index.head.shares_position = shared != nullptr && index.pass == shared;
    if (index.pass != nullptr)
      std::tie(index.head.at, index.head.clock) =
          std::tie(index.pass->position.index, index.pass->position.clock);
  }
}

IndexSet::Run IndexSet::MakeRun() const {
  Run run;
  const auto put_head = [&run](std::string key, const IndexHead& head) {
    run.batch.Add(EngineBatch::Put{Table::kState, std::move(key), EncodeIndexHead(head)});
    if (head.is_packed) run.batch.Need(LevelOf(Feature::kIndexRuns));
  };
  for (const IndexName& name : changed_) {
    const LedgerIndex& index = indexes_.at(name);
    index.rows.AppendTo(&run.batch);
    const bool is_sound = index.day_tail == nullptr ||
                          AppendDayRun(rows_, index.prefix, index.head, *index.day_tail, &run.batch).ok();
    if (!is_sound) run.damaged.push_back(name);
    put_head(name.HeadKey(shard_), is_sound ? index.head : IndexHead());
  }
  for (const auto& [name, from] : obsolete_) put_head(name.HeadKey(shard_), {});
  if (shared_ != nullptr)
    put_head(SharedPositionKey(), {.at = shared_->position.index, .clock = shared_->position.clock});
  return run;
}

IndexSet::Tails IndexSet::TakeWrittenTails() {
  Tails tails;
  for (const IndexName& name : std::exchange(changed_, {})) {
    LedgerIndex& index = indexes_.at(name);
    tails.emplace_back(std::exchange(index.rows, {}), std::move(index.day_tail));
    index.tail_bytes = 0;
  }
  tail_bytes_ = 0;
  has_moved_ = has_new_index_ = false;
  return tails;
}

}  // namespace paxledger
