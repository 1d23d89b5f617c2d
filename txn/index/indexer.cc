#include "txn/index/indexer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/planted.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

constexpr int64_t kFollowEveryUs = 1'000'000;

/// nullopt: there is none.
template <class Rows>
absl::StatusOr<std::optional<IndexHead>> ReadHead(Rows& rows, ShardId shard, const IndexName& name) {
  const absl::StatusOr<std::optional<std::string>> row = rows.Get(Table::kState, name.HeadKey(shard));
  if (!row.ok()) return row.status();
  const std::optional<std::string>& bytes = *row;
  if (!bytes.has_value()) return std::optional<IndexHead>();
  // One that cannot be read is made anew.
  absl::StatusOr<IndexHead> head = DecodeIndexHead(*bytes);
  return std::optional(head.ok() ? *std::move(head) : IndexHead{});
}

/// True only if the ledger has no line on the shard. Its index then need not read the shard's history.
bool IsUnused(ShardMachine& machine, std::string_view ledger) {
  constexpr size_t kAccountsLookedAt = 1000;
  const std::vector<AccountRow> rows = machine.ListAccounts(ledger, "", "", kAccountsLookedAt);
  return rows.size() < kAccountsLookedAt &&
         std::ranges::all_of(rows, [](const AccountRow& row) { return row.chain.lines == 0; });
}

}  // namespace

Task<absl::StatusOr<IndexView>> Indexer::Reach(ShardId shard, IndexName name, Deadline deadline) {
  Work& work = work_[shard];
  work.asked.insert(name);
  const LogIndex needed = node_.machine(shard).applied();
  const uint64_t pass = work.passes_begun + 1;
  // The answer that it is being built must still reach who asked.
  const int64_t until_us = node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 4 * 3;
  const auto wakeup = std::make_shared<Wakeup>(node_.wakes());
  for (;;) {
    if (stopped_ || !node_.Hosts(shard))
      co_return absl::UnavailableError("the shard is served by other nodes now");
    IndexView view{node_.ports().engine->Snapshot(), name.Prefix(shard), {}};
    absl::StatusOr<std::optional<IndexHead>> head = ReadHead(*view.rows, shard, name);
    if (!head.ok()) co_return head.status();
    view.head = std::move(*head).value_or(IndexHead{});
    const bool current =
        !work.discarded.contains(name) &&
        view.head.edition ==
            EditionOf(name.kind, node_.machine(shard).rules().Of(name.ledger).rules, node_.level());
    const bool passed = work.passes_ended >= pass;
    if (passed && !work.failure.ok()) co_return work.failure;
    if (const auto stalled = work.stalled.find(name); passed && stalled != work.stalled.end())
      co_return stalled->second;
    if (current && view.head.at >= needed && (view.head.undecided.empty() || passed)) co_return view;
    if (node_.now_us() >= until_us) {
      co_return absl::FailedPreconditionError(absl::StrCat("the index has read ",
                                                           current ? view.head.at.value : 0, " of the ",
                                                           needed.value, " entries of shard ", shard.value));
    }
    view.rows.reset();
    work.waiting.push_back(wakeup);
    work.again = true;
    Begin(shard);
    const bool woken = co_await wakeup->Wait(until_us);
    (void)woken;
  }
}

void Indexer::Rebuild(ShardId shard, const IndexName& name) {
  Work& work = work_[shard];
  work.asked.insert(name);
  work.discarded.insert(name);
  work.again = true;
  Begin(shard);
}

void Indexer::Look(ShardId shard) {
  if (node_.machine(shard).rules().all().empty() && !work_.contains(shard)) return;
  const Work& work = work_[shard];
  if (work.done != node_.machine(shard).applied() && node_.now_us() >= work.ended_us + kFollowEveryUs)
    Begin(shard);
}

void Indexer::Begin(ShardId shard) {
  if (!stopped_ && !std::exchange(work_[shard].running, true)) node_.tasks().Spawn(Run(shard));
}

Task<void> Indexer::Run(ShardId shard) {
  Work& work = work_[shard];
  for (bool more = true; more;) {
    co_await LetOthersRun(*node_.ports().executor);
    work.again = false;
    const uint64_t pass = ++work.passes_begun;
    const absl::StatusOr<bool> behind = co_await Pass(shard);
    work.failure = behind.status();
    work.passes_ended = pass;
    for (const std::weak_ptr<Wakeup>& waiting : std::exchange(work.waiting, {})) {
      if (const std::shared_ptr<Wakeup> wakeup = waiting.lock()) wakeup->Set();
    }
    more = !stopped_ && (work.again || behind.value_or(false));
  }
  work.running = false;
  work.ended_us = node_.now_us();
}

Task<absl::StatusOr<bool>> Indexer::Pass(ShardId shard) {
  if (!node_.Hosts(shard)) co_return absl::UnavailableError("the shard is served by other nodes now");
  const EnginePressure pressure = node_.ports().engine->pressure();
  if (pressure.no_room || pressure.backlogged)
    co_return absl::UnavailableError("the disk is too full or too busy to update the index");
  const LogIndex target = node_.machine(shard).applied();
  const uint64_t generation = node_.machine(shard).generation();
  absl::StatusOr<std::vector<IndexLane>> lanes = LanesOf(shard);
  if (!lanes.ok()) co_return lanes.status();
  // Those that have caught up with each other read the journal together.
  std::map<std::pair<IndexKind, LogIndex>, std::vector<IndexLane*>> groups;
  for (IndexLane& lane : *lanes) {
    if (lane.HasWork(target)) groups[{lane.name.kind, lane.head.at}].push_back(&lane);
  }
  std::map<IndexName, absl::Status> stalled;
  for (const auto& [place, group] : groups) {
    if (!node_.Hosts(shard) || node_.machine(shard).generation() != generation)
      co_return absl::UnavailableError("the shard is served by other nodes now");
    std::vector<IndexName> restarted;
    for (const IndexLane* lane : group) {
      if (lane->anew) restarted.push_back(lane->name);
    }
    IndexStep step(node_, shard, group);
    absl::Status stepped = co_await step.Run(target);
    if (!stepped.ok() && !IsArchiveUnavailable(stepped) && !absl::IsDataLoss(stepped)) co_return stepped;
    for (size_t i = 0; stepped.ok() && i < restarted.size(); ++i) work_[shard].discarded.erase(restarted[i]);
    // An index that waits for the archive, or has a damaged row, must not hold up the others.
    for (const IndexLane* lane : group) {
      if (!stepped.ok()) stalled.emplace(lane->name, stepped);
    }
  }
  const bool behind = std::ranges::any_of(
      *lanes, [&](const IndexLane& lane) { return lane.head.at < target && !stalled.contains(lane.name); });
  if (!behind && stalled.empty()) work_[shard].done = target;
  work_[shard].stalled = std::move(stalled);
  co_return behind;
}

absl::StatusOr<std::vector<IndexLane>> Indexer::LanesOf(ShardId shard) {
  Work& work = work_[shard];
  const RulesTable& table = node_.machine(shard).rules();
  std::set<IndexName> names = work.asked;
  for (const auto& [ledger, kept] : table.all()) {
    const std::vector<ShardId> own = ShardsOfLedger(ledger, node_.shards());
    if (!std::ranges::binary_search(own, shard)) continue;
    if (kept.rules.closed_through.has_value() || !kept.rules.calendar.shifts.empty())
      names.insert({IndexKind::kDays, ledger});
    if (!kept.rules.chart.empty()) names.insert({IndexKind::kClasses, ledger});
    if (kept.rules.search.any()) names.insert({IndexKind::kWords, ledger});
  }
  std::vector<IndexLane> lanes;
  for (const IndexName& name : names) {
    const LedgerRules& rules = table.Of(name.ledger).rules;
    absl::StatusOr<std::optional<IndexHead>> read = ReadHead(*node_.ports().engine, shard, name);
    if (!read.ok()) return read.status();
    IndexHead head = std::move(*read).value_or(IndexHead{});
    if (head.rules_version > rules.version) continue;  // the state is replayed from a checkpoint
    const uint64_t edition = EditionOf(name.kind, rules, node_.level());
    const bool anew = head.edition != edition || work.discarded.contains(name);
    if (anew) head = IndexHead{edition, rules.version, LogIndex{}};
    const bool archived = node_.machine(shard).archive().archived_through() != LogIndex{};
    const bool may_skip = name.kind == IndexKind::kClasses || (name.kind == IndexKind::kDays && archived);
    if (anew && may_skip && IsUnused(node_.machine(shard), name.ledger))
      head.at = node_.machine(shard).applied();
    if (Bug("date.shift_added_twice") && name.kind == IndexKind::kDays && work.met.insert(name).second)
      head.at.value /= 2;
    lanes.push_back({name, rules, std::move(head), anew, node_.level()});
  }
  return lanes;
}

}  // namespace paxledger
