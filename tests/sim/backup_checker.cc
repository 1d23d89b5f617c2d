#include "tests/sim/backup_checker.h"

#include <algorithm>
#include <array>
#include <limits>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "audit/fold/journal_format.h"
#include "base/mark.h"
#include "base/random.h"
#include "ops/backup/archive.h"
#include "ops/backup/copier.h"
#include "ops/backup/cut.h"
#include "ops/backup/journal_feed.h"
#include "tests/unit/audit_books.h"
#include "tests/unit/backup_world.h"
#include "tests/unit/test_shard.h"

namespace paxledger::sim {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int kCopies = 3;
constexpr int64_t kCopyUs = 30 * kSecondUs;  // long enough for what was lost to be copied again
constexpr uint64_t kMicrosAhead = 500'000;   // one shard may be copied so much later than another

using Shards = std::vector<std::unique_ptr<TestShard>>;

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

/// Decides a try by the votes that are there: none later can come.
Decision DecisionOf(const InDoubt& doubt, Shards& shards) {
  Decision decision;
  decision.kind = DecisionKind::kAborted;
  std::vector<ShardVote> votes;
  for (ShardId participant : doubt.participants) {
    std::optional<Vote> vote = shards[participant.value]->machine->FindVote(doubt.vote.of);
    if (!vote.has_value() || vote->kind == VoteKind::kSuperseded) return decision;
    if (vote->kind == VoteKind::kFinished) return vote->finished;
    votes.push_back({participant, *std::move(vote)});
  }
  return Decide(votes);
}

/// As the settler of a cluster that starts on these books.
std::string Settle(Shards& shards) {
  constexpr int kRoundsMax = 10'000;
  for (int round = 0; round < kRoundsMax; ++round) {
    std::vector<InDoubt> open;
    for (std::unique_ptr<TestShard>& shard : shards) {
      open = shard->machine->Overdue(std::numeric_limits<int64_t>::max());
      if (!open.empty()) break;
    }
    if (open.empty()) return "";
    const InDoubt& doubt = open.front();
    const Decision decision = DecisionOf(doubt, shards);
    for (ShardId participant : doubt.participants) {
      TestShard& shard = *shards[participant.value];
      // Who has not heard of it is told to record nothing any more, before all are told the outcome.
      if (!shard.machine->FindVote(doubt.vote.of).has_value())
        shard.Apply({ResolveCommand{doubt.vote.of, doubt.participants}});
      shard.Apply({FinishCommand{doubt.vote.of, decision}});
    }
  }
  return "what was in flight is never decided";
}

class Replay : public backup::JournalSink {
 public:
  explicit Replay(Shards& shards) : shards_(shards) {}
  absl::Status Take(const backup::CopiedEntry& entry) override {
    TestShard& shard = *shards_[entry.shard.value];
    shard.journal.emplace_back(entry.value);
    shard.Replay();
    return absl::OkStatus();
  }

 private:
  Shards& shards_;
};

std::string Restore(backup::MemoryStore& store, const backup::ArchiveView& archive,
                    const std::vector<backup::Identity>& keys, Random& random) {
  const int64_t until_us = backup::RestorableUntil(archive);
  if (until_us <= 0) return "";
  const bool newest = random.Chance(1, 2);
  const int64_t at_us = until_us - static_cast<int64_t>(random.Below(10 * kSecondUs));
  const absl::StatusOr<backup::Cut> cut =
      newest ? backup::NewestCut(store, archive, keys) : backup::CutAt(store, archive, keys, at_us);
  if (!cut.ok()) return absl::StrCat("the backup has no cut: ", cut.status().message());
  Mark(newest ? "backup.newest_restored" : "backup.moment_restored");
  Shards shards;
  for (uint32_t shard = 0; shard < cut->shards.size(); ++shard)
    shards.push_back(std::make_unique<TestShard>(ShardId{shard}, static_cast<uint32_t>(cut->shards.size())));
  Replay replay(shards);
  const absl::Status fed = backup::FeedJournal(store, archive, keys, cut->shards, replay);
  if (!fed.ok()) return absl::StrCat("the backup cannot be restored: ", fed.message());
  for (const std::unique_ptr<TestShard>& shard : shards) {
    if (shard->machine->in_doubt() > 0) Mark("backup.in_flight_at_the_cut");
  }
  if (std::string open = Settle(shards); !open.empty()) return absl::StrCat("in the restored books ", open);
  AuditedBooks books(shards);
  const audit::AuditReport report = books.Audit();
  if (report.findings.empty() && report.in_flight.empty() && report.not_checked.empty()) return "";
  if (report.findings.empty()) return "the audit of the restored books is not complete";
  const audit::Finding& first = report.findings.front();
  return absl::StrCat("the audit of the restored books found in shard ", first.shard.value, " at index ",
                      first.index.value, ": ", first.text);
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
    if (copy < kCopies && random.Chance(1, 4)) {
      store.loses_next = true;
      Mark("backup.object_lost");
    }
    for (backup::Copier& copier : copiers) {
      if (copy < kCopies && random.Chance(1, 3)) continue;
      for (const int64_t end_us = clock.now_us + kCopyUs; clock.now_us < end_us;) {
        const absl::StatusOr<int64_t> wait_us = copier.Turn();
        if (!wait_us.ok()) return absl::StrCat("the backup stopped: ", wait_us.status().message());
        clock.now_us += *wait_us + 1000;
      }
    }
  }
  const absl::StatusOr<backup::ArchiveView> archive = backup::ReadArchive(store, backup::kCluster);
  if (!archive.ok()) return absl::StrCat("the backup cannot be read: ", archive.status().message());
  if (archive->has_hole()) return "the backup misses something long after it was lost";
  return Restore(store, *archive, {key}, random);
}

}  // namespace paxledger::sim
