#include "tests/sim/backup_checker.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "audit/fold/journal_format.h"
#include "backup/format/journal_feed.h"
#include "backup/format/listing.h"
#include "backup/replay/recovery_point.h"
#include "backup/writer/copier.h"
#include "base/mark.h"
#include "base/random.h"
#include "tests/sim/restored_cluster.h"
#include "tests/unit/backup/backup_world.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int kCopies = 3;
constexpr int64_t kCopyUs = 30 * kSecondUs;  // long enough for what was lost to be copied again
constexpr uint64_t kMicrosAhead = 500'000;   // one shard may be copied so much later than another

/// Of a replica that has the whole journal; none: it is nowhere whole.
std::optional<std::vector<std::string>> JournalOf(SimCluster& cluster, ShardId shard) {
  for (uint32_t machine = 1; machine <= cluster.size(); ++machine) {
    if (!cluster.counts(machine) || !cluster.hosts(machine, shard)) continue;
    Node& node = *cluster.node(machine);
    std::vector<std::string> journal;
    for (LogIndex index{1}; index <= node.machine(shard).applied(); index = Next(index)) {
      const absl::StatusOr<SharedBytes> value = node.replica().ReadEntry(shard, index);
      if (!value.ok()) break;
      journal.push_back(**value);
    }
    if (journal.size() == node.machine(shard).applied().value) return journal;
  }
  return std::nullopt;
}

/// By entry, its time.
std::vector<int64_t> TimesOf(const std::vector<std::string>& journal) {
  std::vector<int64_t> times;
  audit::JournalValue value;
  for (const std::string& bytes : journal) {
    const int64_t before_us = times.empty() ? 0 : times.back();
    times.push_back(audit::ReadJournalValue(bytes, &value) ? audit::TimeOfEntry(value, before_us)
                                                           : before_us + 1);
  }
  return times;
}

struct Journals : backup::JournalSink {
  absl::Status Take(const backup::CopiedEntry& entry) override {
    of[entry.shard.value].emplace_back(entry.value);
    last_us = std::max(last_us, entry.mark.clock_us);
    return absl::OkStatus();
  }
  std::vector<std::vector<std::string>> of;
  int64_t last_us = SimClock::kEpochUs;
};

std::string Restore(const SimCluster& cluster, const backup::FakeCluster& door, backup::MemoryStore& store,
                    const backup::BackupListing& listing, const std::vector<backup::Identity>& keys,
                    Random& random) {
  const int64_t until_us = backup::RestorableUntil(listing);
  if (until_us <= 0) return "";
  const bool newest = random.Chance(1, 2);
  const int64_t at_us = until_us - static_cast<int64_t>(random.Below(10 * kSecondUs));
  const absl::StatusOr<backup::Cut> cut =
      newest ? backup::NewestCut(store, listing, keys) : backup::CutAt(store, listing, keys, at_us);
  if (!cut.ok()) return absl::StrCat("the backup has no cut: ", cut.status().message());
  if (!newest && (cut->at_us > at_us || cut->at_us < at_us - 2 * kSecondUs))
    return "the restored time is not within the clock skew before the one that was asked for";
  if (newest) Mark("backup.newest_restored");
  if (!newest) Mark("backup.moment_restored");
  Journals journals;
  journals.of.resize(cut->shards.size());
  const absl::Status fed = backup::FeedJournal(store, listing, keys, cut->shards, journals);
  if (!fed.ok()) return absl::StrCat("the backup cannot be restored: ", fed.message());
  for (uint32_t shard = 0; shard < journals.of.size(); ++shard) {
    const std::vector<std::string>& restored = journals.of[shard];
    const std::vector<std::string>& whole = door.journals[shard];
    const std::vector<int64_t> times = TimesOf(whole);
    const auto due = static_cast<size_t>(
        std::upper_bound(times.begin(), times.end(), newest ? until_us : cut->at_us) - times.begin());
    const bool fits =
        newest ? restored.size() >= due && restored.size() <= whole.size() : restored.size() == due;
    if (!fits || !std::equal(restored.begin(), restored.end(), whole.begin()))
      return absl::StrCat("the restored journal of shard ", shard,
                          " is not that of its moment: ", restored.size(), " entries for ", due);
  }
  return CheckRestoredCluster(cluster, journals.of, journals.last_us, random.Next());
}

}  // namespace

std::string CheckBackup(SimCluster& cluster, uint64_t seed) {
  Random random(seed);
  backup::FakeCluster door(cluster.shards());
  std::vector<std::vector<int64_t>> times;
  int64_t last_us = 0;
  for (uint32_t shard = 0; shard < cluster.shards(); ++shard) {
    std::optional<std::vector<std::string>> journal = JournalOf(cluster, ShardId{shard});
    if (!journal.has_value()) return "";
    door.journals[shard] = *std::move(journal);
    times.push_back(TimesOf(door.journals[shard]));
    if (!times.back().empty()) last_us = std::max(last_us, times.back().back());
  }
  door.entries_per_page = 50;
  backup::MemoryStore store;
  backup::ManualClock clock;
  const backup::Identity key = backup::Identity::Make();
  // Two processes write to one store, whose clocks, and so their names, are in any order.
  auto name = [&random] { return absl::StrCat(1'000'000'000 + random.Below(1'000'000'000)); };
  const backup::CopierOptions options{{key.recipient()}, kSecondUs, 32 << 20, name};
  std::array<backup::Copier, 2> copiers = {backup::Copier(door, store, clock, options),
                                           backup::Copier(door, store, clock, options)};
  int64_t copied_us = last_us - static_cast<int64_t>(random.Below(20 * kSecondUs));
  for (int copy = 1; copy <= kCopies; ++copy) {
    copied_us += static_cast<int64_t>(random.Below(8 * kSecondUs));
    clock.wall_us = copied_us;
    door.seen.clear();
    for (const std::vector<int64_t>& of : times) {
      const int64_t until_us = copied_us + static_cast<int64_t>(random.Below(kMicrosAhead));
      door.seen.push_back(
          static_cast<uint64_t>(std::upper_bound(of.begin(), of.end(), until_us) - of.begin()));
    }
    const bool lossy = copy < kCopies && random.Chance(1, 4);
    if (lossy) Mark("backup.object_lost");
    for (backup::Copier& copier : copiers) {
      if (copy < kCopies && random.Chance(1, 3)) continue;
      store.loses_next = lossy;  // for each copier, or the other one would cover the gap
      for (const int64_t end_us = clock.now_us + kCopyUs; clock.now_us < end_us;) {
        const absl::StatusOr<int64_t> wait_us = copier.Turn();
        if (!wait_us.ok()) return absl::StrCat("the backup stopped: ", wait_us.status().message());
        clock.now_us += *wait_us + 1000;
      }
    }
  }
  const absl::StatusOr<backup::BackupListing> listing = backup::ReadListing(store, backup::kCluster);
  if (!listing.ok()) return absl::StrCat("the backup cannot be read: ", listing.status().message());
  if (listing->has_hole()) return "the backup misses something long after it was lost";
  return Restore(cluster, door, store, *listing, {key}, random);
}

}  // namespace paxledger::sim
