#include "txn/index/indexer.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "txn/index/pass/index_builder.h"

namespace paxledger {

namespace {

/// A restart reads this much of the journal again.
constexpr int64_t kTailAgeMaxUs = 30'000'000;
/// A new index has read more than its age says.
constexpr int64_t kNewTailAgeMaxUs = 1'000'000;
constexpr int64_t kRetryRoundUs = 1'000'000;
constexpr int64_t kStopWithinUs = 2'000'000;

absl::Status NotServedHere() { return absl::UnavailableError("the shard is served by other nodes now"); }

}  // namespace

Indexer::Indexer(NodeContext& node)
    : node_(node),
      tail_bytes_(node.ports().metrics->gauge("paxledger_index_memory_bytes")),
      lag_(node.ports().metrics->gauge("paxledger_index_lag_entries")) {
  node.counter("paxledger_index_runs_total");
}

absl::StatusOr<std::shared_ptr<IndexBuilder>> Indexer::BuilderOf(ShardId shard) {
  if (!node_.Hosts(shard)) return NotServedHere();
  Work& work = work_[shard];
  if (work.builder != nullptr && work.builder->is_valid()) return work.builder;
  auto builder = std::make_shared<IndexBuilder>(node_, shard);
  if (!builder->is_valid()) return NotServedHere();
  if (absl::Status loaded = builder->indexes().Load(); !loaded.ok()) return loaded;
  builder->indexes().Update(node_.machine(shard), node_.level());
  work.builder = builder;
  WakeAll(work);  // to request their indexes again
  return builder;
}

uint64_t Indexer::CurrentEdition(ShardId shard, const IndexName& name) {
  return EditionOf(name.kind, node_.machine(shard).rules().Of(name.ledger).rules, node_.level());
}

Task<absl::StatusOr<IndexView>> Indexer::Reach(ShardId shard, IndexName name, Deadline deadline,
                                               AcceptsEdition accepts) {
  Work& work = work_[shard];
  const LogIndex needed = node_.machine(shard).applied();
  const uint64_t round = work.rounds_begun + 1;
  // The response that it is being built must still reach the client.
  const int64_t until_us = node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 4 * 3;
  const auto wakeup = std::make_shared<Wakeup>(node_.wakes());
  for (;;) {
    const absl::StatusOr<std::shared_ptr<IndexBuilder>> builder =
        stopped_ ? NotServedHere() : BuilderOf(shard);
    if (!builder.ok()) co_return builder.status();
    (*builder)->indexes().Request(name);
    const uint64_t edition = CurrentEdition(shard, name);
    absl::Status failure = work.failure;
    LogIndex reached;
    for (const LedgerIndex* index : (*builder)->indexes().Find(name)) {
      if (index->head.edition != edition &&
          (accepts == nullptr || !index->head.is_packed || !accepts(*index->rules)))
        continue;
      if (index->pass->position.index >= needed) co_return (*builder)->ViewOf(*index);
      if (index->pass->position.index < reached) continue;
      reached = index->pass->position.index;
      failure = work.failure.ok() ? index->pass->failure : work.failure;
    }
    if (work.rounds_ended >= round && !failure.ok()) co_return failure;
    if (node_.now_us() >= until_us)
      co_return absl::FailedPreconditionError(absl::StrCat("the index has read ", reached.value, " of the ",
                                                           needed.value, " entries of shard ", shard.value));
    work.waiting.push_back(wakeup);
    work.again = work.again || work.rounds_begun < round;
    Begin(shard);
    const bool woken = co_await wakeup->Wait(until_us);
    (void)woken;
  }
}

std::optional<IndexHead> Indexer::HeadOf(ShardId shard, const IndexName& name) {
  const std::shared_ptr<IndexBuilder> builder = BuilderOf(shard).value_or(nullptr);
  if (builder == nullptr) return std::nullopt;
  for (const LedgerIndex* index : builder->indexes().Find(name)) {
    if (index->head.edition == CurrentEdition(shard, name)) return index->head;
  }
  return std::nullopt;
}

std::set<std::string> Indexer::Ledgers(ShardId shard, const std::string& from, size_t limit) {
  std::set<std::string> ledgers;
  const std::shared_ptr<IndexBuilder> builder = BuilderOf(shard).value_or(nullptr);
  if (builder == nullptr) return ledgers;
  for (const IndexPass& pass : builder->indexes().passes()) {
    auto at = pass.ledgers.lower_bound(from);
    for (size_t taken = 0; at != pass.ledgers.end() && taken < limit; ++at, ++taken)
      ledgers.insert(at->first);
  }
  while (ledgers.size() > limit) ledgers.erase(std::prev(ledgers.end()));
  return ledgers;
}

void Indexer::Rebuild(ShardId shard, const IndexName& name) {
  if (const std::shared_ptr<IndexBuilder> builder = BuilderOf(shard).value_or(nullptr))
    builder->indexes().Discard(name);
  Begin(shard);
}

bool Indexer::HasRequest(ShardId shard, const IndexName& first, const std::string& end) {
  const std::shared_ptr<IndexBuilder> builder = BuilderOf(shard).value_or(nullptr);
  return builder != nullptr && builder->indexes().HasRequest(first, end);
}

void Indexer::Measure(ShardId shard) {
  Work& work = work_[shard];
  size_t bytes = 0;
  uint64_t lag = 0;
  if (work.builder != nullptr && work.builder->is_valid()) {
    IndexSet& indexes = work.builder->indexes();
    const LogIndex applied = node_.machine(shard).applied();
    bytes = indexes.tail_bytes();
    if (!indexes.passes().empty())
      lag = applied.value - std::min(applied, indexes.passes().front().position.index).value;
    if (work.unwritten_since_us == 0) work.unwritten_since_us = node_.now_us();
    if (!indexes.has_unwritten()) work.unwritten_since_us = 0;
  }
  shards_with_tails_ = shards_with_tails_ + (bytes > 0 ? 1 : 0) - (work.tail_bytes > 0 ? 1 : 0);
  tail_bytes_.Add(static_cast<int64_t>(bytes - std::exchange(work.tail_bytes, bytes)));
  lag_.Add(static_cast<int64_t>(lag - std::exchange(work.lag, lag)));
}

void Indexer::Look(ShardId shard) {
  if (node_.now_us() >= next_sweep_us_) {
    next_sweep_us_ = node_.now_us() + kRetryRoundUs;
    for (auto& [other, work] : work_) {
      if (work.running || work.builder == nullptr || work.builder->is_valid()) continue;
      work.builder.reset();
      Measure(other);
    }
  }
  const std::shared_ptr<IndexBuilder> builder = stopped_ ? nullptr : BuilderOf(shard).value_or(nullptr);
  if (builder == nullptr) return;
  Measure(shard);
  const Work& work = work_[shard];
  IndexSet& indexes = builder->indexes();
  const bool has_work = work.lag > 0 || indexes.NeedsUpdate(node_.machine(shard), node_.level()) ||
                        !indexes.obsolete().empty() || IsRunDue(work, indexes);
  if (has_work && node_.now_us() >= work.next_round_us) Begin(shard);
}

void Indexer::Begin(ShardId shard) {
  if (!std::exchange(work_[shard].running, true)) node_.tasks().Spawn(Run(shard));
}

void Indexer::WakeAll(Work& work) {
  for (const std::weak_ptr<Wakeup>& waiting : std::exchange(work.waiting, {})) {
    if (const std::shared_ptr<Wakeup> wakeup = waiting.lock()) wakeup->Set();
  }
}

Task<void> Indexer::Run(ShardId shard) {
  Work& work = work_[shard];
  for (bool more = true; more;) {
    co_await LetOthersRun(*node_.ports().executor);
    work.again = false;
    ++work.rounds_begun;
    const absl::StatusOr<std::shared_ptr<IndexBuilder>> builder = BuilderOf(shard);
    absl::StatusOr<bool> is_behind = false;
    if (builder.ok()) is_behind = co_await Round(shard, builder->get());
    work.failure = builder.ok() ? is_behind.status() : builder.status();
    work.rounds_ended = work.rounds_begun;
    if (!work.failure.ok() || std::exchange(work.has_stalled, false)) {
      work.next_round_us = node_.now_us() + kRetryRoundUs;
      WakeAll(work);
    }
    more = work.again || is_behind.value_or(false);
  }
  work.running = false;
}

Task<absl::StatusOr<bool>> Indexer::Round(ShardId shard, IndexBuilder* builder) {
  Work& work = work_[shard];
  IndexSet& indexes = builder->indexes();
  const LogIndex applied = node_.machine(shard).applied();
  if (indexes.NeedsUpdate(node_.machine(shard), node_.level())) WakeAll(work);
  absl::Status status = co_await WriteIfDue(shard, builder);
  if (!status.ok()) co_return status;
  if (stopped_) co_return false;
  std::list<IndexPass>& passes = indexes.passes();
  for (auto pass = passes.begin(); pass != passes.end() && pass->position.index < applied && !stopped_;) {
    const LogIndex until =
        std::next(pass) == passes.end() ? applied : std::min(applied, std::next(pass)->position.index);
    const absl::StatusOr<JournalPosition> reached = co_await builder->Step(&*pass, until);
    // A pass that waits for the archive must not hold up the others.
    pass->failure = reached.status();
    pass = reached.ok() ? indexes.Advance(pass, *reached) : std::next(pass);
    work.has_stalled = work.has_stalled || !reached.ok();
    WakeAll(work);
  }
  if (!indexes.obsolete().empty() && !node_.ports().engine->pressure().no_room) {
    status = co_await builder->DeleteSome(indexes.obsolete().begin()->first);
    if (status.ok()) co_return true;
  }
  if (!status.ok() || !builder->is_valid()) co_return status.ok() ? NotServedHere() : status;
  Measure(shard);
  co_return indexes.NeedsUpdate(node_.machine(shard), node_.level()) || IsFull(work) ||
      std::ranges::any_of(
          passes, [&](const IndexPass& pass) { return pass.failure.ok() && pass.position.index < applied; });
}

// The tails of all shards share the memory, and those that are larger than the average make room.
bool Indexer::IsFull(const Work& work) const {
  const size_t budget = node_.options().index_memory_bytes;
  return static_cast<size_t>(tail_bytes_.value()) >= budget && work.tail_bytes * shards_with_tails_ >= budget;
}

bool Indexer::IsRunDue(const Work& work, const IndexSet& indexes) {
  const int64_t age_max_us = indexes.has_new_index() ? kNewTailAgeMaxUs : kTailAgeMaxUs;
  return indexes.has_unwritten() &&
         (stopped_ || IsFull(work) || node_.now_us() >= work.unwritten_since_us + age_max_us);
}

Task<absl::Status> Indexer::WriteIfDue(ShardId shard, IndexBuilder* builder) {
  IndexSet& indexes = builder->indexes();
  // First, so that no run has a damaged tail.
  indexes.Update(node_.machine(shard), node_.level());
  Measure(shard);
  const Work& work = work_[shard];
  if (!IsRunDue(work, indexes) && !(indexes.has_unwritten() && Fault("index.run_early")))
    co_return absl::OkStatus();
  const EnginePressure pressure = node_.ports().engine->pressure();
  if (pressure.no_room || pressure.backlogged)
    co_return IsFull(work) ? absl::UnavailableError("the disk is too full or too busy to update the index")
                           : absl::OkStatus();
  absl::Status written = co_await builder->WriteRun();
  Measure(shard);
  co_return written;
}

Task<void> Indexer::Stop() {
  stopped_ = true;
  for (auto& [shard, work] : work_) {
    work.again = work.running || (work.builder != nullptr && work.builder->indexes().has_unwritten());
    if (work.again) Begin(shard);
  }
  const int64_t until_us = node_.now_us() + kStopWithinUs;
  while (node_.now_us() < until_us &&
         std::ranges::any_of(work_, [](const auto& shard) { return shard.second.running; }))
    co_await SleepFor(*node_.ports().executor, absl::Milliseconds(5));
}

}  // namespace paxledger
