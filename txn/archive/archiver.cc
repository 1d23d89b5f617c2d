#include "txn/archive/archiver.h"

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "txn/shard/journal/decoded_entry.h"

namespace paxledger {
namespace {

constexpr absl::Duration kArchiveLookEvery = absl::Milliseconds(250);
constexpr int64_t kMicrosPerSecond = 1'000'000;
constexpr int64_t kRetryUsMin = 250'000;
constexpr uint32_t kRetryDoublingsMax = 5;
// Each object that is rejected stays in the store, so those attempts slow down to about one in an hour.
constexpr uint32_t kRejectedDoublingsMax = 14;
constexpr size_t kTailEntriesPerLook = 64;
constexpr int64_t kReadFailureShownUs = 600'000'000;
constexpr int64_t kLineSumsUs = 30'000'000;

}  // namespace

Archiver::Archiver(NodeContext& node, const Registrar& registrar, std::function<int64_t()> keep_local_s)
    : node_(node), keep_local_s_(std::move(keep_local_s)), writer_(node, registrar), pruner_(node) {}

void Archiver::Start() {
  if (node_.options().archive.workers == nullptr) return;
  // Shown as 0 from the start.
  node_.counter("paxledger_archive_failures_total");
  node_.counter("paxledger_archive_segments_written_total");
  node_.counter("paxledger_archive_written_bytes_total");
  node_.counter("paxledger_archive_scrubbed_segments_total");
  node_.ports().metrics->gauge("paxledger_archive_damaged_segments");
  node_.tasks().Spawn(RunWriting());
  node_.tasks().Spawn(RunPruning());
}

bool Archiver::enabled() const {
  return node_.options().archive.workers != nullptr && IsActive(Feature::kArchive, node_.level());
}

int64_t Archiver::KeepLocalMicros() const {
  return node_.options().archive.keep_local_us.value_or(keep_local_s_() * kMicrosPerSecond);
}

// --- what is due ----------------------------------------------------------------------------------------------------

// The record of a segment is an entry too. Without this search, an idle shard would archive its own records for ever.
void Archiver::SearchTail(ShardId shard, Tail* tail) {
  ShardMachine& machine = node_.machine(shard);
  const LogIndex after = machine.archive().archived_through();
  if (tail->after != after || tail->searched > machine.applied()) *tail = {after, after, std::nullopt};
  for (size_t n = 0;
       n < kTailEntriesPerLook && !tail->first.has_value() && tail->searched < machine.applied(); ++n) {
    const absl::StatusOr<SharedBytes> value = node_.replica().ReadEntry(shard, Next(tail->searched));
    if (!value.ok()) return;
    tail->searched = Next(tail->searched);
    const absl::StatusOr<DecodedEntry> entry = DecodedEntry::View(**value);
    if (entry.ok() && std::ranges::count(entry->envelope().commands, MachineId::kTxn, &Command::machine) > 0)
      tail->first = LogTime{entry->envelope().stamp_us};
  }
}

std::optional<SegmentWork> Archiver::WorkOf(ShardId shard, int64_t delay_us_min) {
  if (std::optional<SegmentRecord> defective = pruner_.Defective(shard))
    return SegmentWork{defective->through, defective};
  ShardWork& work = work_[shard];
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  const LogIndex pruned = std::max(catalog.pruned_through(), node_.replica().Status(shard).pruned);
  for (const ArchiveCatalog::Segment& segment :
       catalog.SegmentsAfter(std::max(work.inherited_after, pruned))) {
    if (!pruner_.IsOwn(segment)) return SegmentWork{segment.through, SegmentRecord(segment)};
    work.inherited_after = segment.through;
  }
  SearchTail(shard, &work.tail);
  const int64_t delay_us =
      std::max(std::min(KeepLocalMicros(), node_.options().archive.delay_us_max), delay_us_min);
  if (!work.tail.first.has_value() || work.tail.first->value > node_.wall_us() - delay_us)
    return std::nullopt;
  return SegmentWork{work.tail.searched, std::nullopt};
}

// The writer of the last segment goes on. The others follow in the order of the members, each after a further wait.
bool Archiver::IsMyTurn(ShardId shard, const SegmentWork& due) {
  ShardWork& work = work_[shard];
  if (std::exchange(work.waiting_for, due.needed) != due.needed) work.waiting_since_us = node_.now_us();
  const ReplicaId self = node_.options().self;
  std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  const SegmentRecord previous =
      catalog.EndingAt(due.replaced.has_value() ? due.replaced->after : catalog.archived_through());
  auto first = std::ranges::find(members, previous.writer);
  if (first == members.end())
    first = members.begin() + static_cast<std::ptrdiff_t>(shard.value % members.size());
  std::ranges::rotate(members, first);
  std::erase_if(members,
                [&](ReplicaId member) { return member != self && !node_.ports().transport->IsUp(member); });
  const auto place = std::ranges::find(members, self);
  return place != members.end() && node_.now_us() - work.waiting_since_us >=
                                       (place - members.begin()) * node_.options().archive.takeover_us;
}

bool Archiver::IsPruningDue(ShardId shard) {
  const ArchiveCatalog::Segment* next = pruner_.Next(shard);
  return next != nullptr && pruner_.IsOwn(*next) && next->until.value <= node_.wall_us() - KeepLocalMicros();
}

bool Archiver::IsDue(ShardId shard) {
  if (!enabled()) return false;
  if (WorkOf(shard, 0).has_value() || IsPruningDue(shard) || pruner_.NeedsSweep(shard)) return true;
  const Tail& tail = work_[shard].tail;
  return !tail.first.has_value() && tail.searched < node_.machine(shard).applied();
}

// --- the work -------------------------------------------------------------------------------------------------------

void Archiver::Note(ShardId shard, const absl::Status& status, Retry* retry) {
  if (status.ok()) {
    if (retry->failures > 1)
      Log(LogLevel::kInfo, "archive", "archiving works again").With("shard", shard.value);
    *retry = Retry();
    return;
  }
  node_.counter("paxledger_archive_failures_total").Add();
  // A single failure is usual while a replica starts or catches up.
  if (retry->failures > 0 && (retry->failures == 1 || status.code() != retry->error.code())) {
    Log(LogLevel::kWarn, "archive",
        "archiving is delayed. The history stays on this node, and the node will try again")
        .With("shard", shard.value)
        .With("why", ToStd(status.message()));
  }
  const uint32_t doublings_max =
      absl::IsDataLoss(status) && absl::IsDataLoss(retry->error) ? kRejectedDoublingsMax : kRetryDoublingsMax;
  retry->not_before_us = node_.now_us() + (kRetryUsMin << std::min(retry->failures++, doublings_max));
  retry->error = status;
}

Task<void> Archiver::RunWriting() {
  while (!stopped_) {
    bool wrote = false;
    for (ShardId shard; enabled() && !stopped_ && shard.value < node_.shards(); ++shard.value) {
      if (!node_.Hosts(shard)) continue;
      Retry& retry = work_[shard].writing;
      std::optional<SegmentWork> due = WorkOf(shard, node_.options().archive.delay_us_min);
      if (!due.has_value()) retry = Retry();
      if (!due.has_value() || !IsMyTurn(shard, *due) || node_.now_us() < retry.not_before_us) continue;
      const absl::Status written = co_await writer_.Write(shard, *std::move(due));
      Note(shard, written, &retry);
      wrote = wrote || written.ok();
    }
    co_await SleepFor(*node_.ports().executor, wrote ? absl::Milliseconds(1) : kArchiveLookEvery);
  }
}

Task<void> Archiver::RunPruning() {
  while (!stopped_) {
    constexpr int64_t kDiskCacheIdleUs = 3'600'000'000;
    const EnginePressure disk = node_.ports().engine->pressure();
    node_.history().cache().FreeDisk(disk.little_room || disk.no_room ? 0 : kDiskCacheIdleUs);
    for (ShardId shard; !stopped_ && shard.value < node_.shards(); ++shard.value) {
      Retry& retry = work_[shard].pruning;
      const bool restores = node_.replica().Status(shard).needs_whole_journal;
      if (!restores) pruner_.AbandonRestore(shard);
      const bool due = restores || (enabled() && node_.Hosts(shard) && IsPruningDue(shard));
      if (!due) retry = Retry();
      if (due && node_.now_us() >= retry.not_before_us) {
        Task<absl::Status> step = restores
                                      ? pruner_.RestoreJournal(shard)
                                      : pruner_.Prune(shard, LogTime{node_.wall_us() - KeepLocalMicros()});
        const absl::Status done = co_await std::move(step);
        Note(shard, done, &retry);
      }
      if (enabled() && node_.Hosts(shard)) co_await pruner_.LinkOlder(shard);
      if (node_.Hosts(shard) && pruner_.NeedsSweep(shard)) co_await pruner_.Sweep(shard);
    }
    co_await SleepFor(*node_.ports().executor, kArchiveLookEvery);
  }
}

void Archiver::Look(ShardId shard) {
  if (stopped_) return;
  if (node_.machine(shard).line_sums().has_wanted() && summing_.insert(shard).second)
    node_.tasks().Spawn(SupplyLineSums(shard));
  if (node_.options().archive.workers != nullptr) return Measure(shard);
  if (!sweeping_ && pruner_.NeedsSweep(shard)) node_.tasks().Spawn(SweepOnce(shard));
}

Task<void> Archiver::SweepOnce(ShardId shard) {
  sweeping_ = true;
  co_await pruner_.Sweep(shard);
  sweeping_ = false;
}

// Best effort: a vote that still lacks a sum asks for it again.
Task<void> Archiver::SupplyLineSums(ShardId shard) {
  const Deadline deadline{node_.now_us() + kLineSumsUs};
  std::vector<LineSum> sums;
  for (const LineRange& range : node_.machine(shard).TakeWantedLineSums()) {
    const auto add_up = [&] { return node_.machine(shard).SumLines(range); };
    const absl::StatusOr<LineSum> sum = co_await node_.history().Read(shard, deadline, add_up);
    if (sum.ok()) sums.push_back(*sum);
    co_await LetOthersRun(*node_.ports().executor);
    if (!node_.Hosts(shard)) break;
  }
  if (!sums.empty() && node_.Hosts(shard))
    node_.replica()
        .Submit(shard, MachineId::kArchive, EncodeArchiveCommand(sums), Urgency::kNow, 0)
        .IgnoreError();
  summing_.erase(shard);
}

// --- reports --------------------------------------------------------------------------------------------------------

// By the age of the history, so that work which is too slow shows as well as work which fails.
void Archiver::Measure(ShardId shard) {
  const Tail& tail = work_[shard].tail;
  int64_t own_us = 0;
  if (enabled() && WorkOf(shard, 0).has_value() && tail.first.has_value())
    own_us = node_.wall_us() - tail.first->value -
             std::min(KeepLocalMicros(), node_.options().archive.delay_us_max);
  if (const ArchiveCatalog::Segment* next = pruner_.Next(shard); enabled() && next != nullptr)
    own_us = std::max(own_us, node_.wall_us() - next->until.value - KeepLocalMicros());
  by_overdue_.erase({std::exchange(work_[shard].overdue_us, own_us), shard});
  if (own_us > 0) by_overdue_.emplace(own_us, shard);
  while (!by_overdue_.empty() && !node_.Hosts(by_overdue_.rbegin()->second))
    by_overdue_.erase(std::prev(by_overdue_.end()));
  const int64_t overdue_us = by_overdue_.empty() ? 0 : by_overdue_.rbegin()->first;
  node_.ports().metrics->gauge("paxledger_archive_overdue_seconds").Set(overdue_us / kMicrosPerSecond);
}

ArchiveReport Archiver::Report() const {
  ArchiveReport report{node_.options().archive.workers != nullptr, {}};
  if (const absl::Status read = node_.history().cache().RecentFailure(kReadFailureShownUs); !read.ok())
    report.last_error = absl::StrCat("a read failed in the last 10 minutes: ", read.message());
  for (const auto& [shard, work] : work_) {
    for (const Retry* retry : {&work.writing, &work.pruning}) {
      if (!retry->error.ok() && node_.replica().Hosts(shard))
        report.last_error = absl::StrCat("shard ", shard.value, ": ", retry->error.message());
    }
  }
  return report;
}

ShardArchiveReport Archiver::ReportOf(ShardId shard) {
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  return {.archived_through = catalog.archived_through(),
          .archived_until = catalog.EndingAt(catalog.archived_through()).until,
          .pruned_through = pruner_.Removed(shard),
          .segments = catalog.segments().size(),
          .bytes = catalog.archived_bytes(),
          .due = IsDue(shard)};
}

}  // namespace paxledger
