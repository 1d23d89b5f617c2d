#include "txn/segments/segment_cache.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/scheduler.h"
#include "tests/sim/write_once_store.h"
#include "txn/segments/disk_cache.h"

namespace paxledger {
namespace {

/// One object, whose reads all take `latency`.
class SlowStore : public ArchiveWorkers, private WriteOnceStore {
 public:
  explicit SlowStore(Executor& executor) : executor_(executor) {}
  void Run(Lane /*lane*/, absl::AnyInvocable<void(ObjectStore&)> job,
           absl::AnyInvocable<void()> done) override {
    executor_.After(latency, [this, job = std::move(job), done = std::move(done)]() mutable {
      job(*this);
      done();
    });
  }

  std::string object;
  absl::Duration latency = absl::Milliseconds(20);

 private:
  absl::Status Put(const std::string& /*name*/, std::string_view /*bytes*/) override {
    return absl::UnimplementedError("the cache writes nothing");
  }
  absl::StatusOr<std::string> GetRange(const std::string& /*name*/, uint64_t offset, uint64_t size) override {
    return object.substr(offset, size);
  }

  Executor& executor_;
};

/// A segment with one entry in each block.
class SegmentCacheTest : public testing::Test {
 protected:
  static constexpr uint64_t kEntries = 1000;

  SegmentCacheTest() {
    SegmentRows rows;
    for (uint64_t entry = 1; entry <= kEntries; ++entry)
      AppendHistoryRow(&RowsOf(rows, Series::kJournal), {entry, "entry"});
    segment_.cluster_id = "one";
    segment_.through = LogIndex{kEntries};
    store_.object = EncodeSegment(rows, {keys_->front(), 1, 0}, &segment_);
  }

  Task<void> Read(uint64_t entry) {
    const Deadline deadline{clock_.MonotonicMicros() + 5'000'000};
    absl::Status status = cache_.Find(ShardId{}, segment_, Series::kJournal, entry).status();
    while (SegmentCache::IsMiss(status)) {
      status = co_await cache_.Load(status, deadline);
      if (status.ok()) status = cache_.Find(ShardId{}, segment_, Series::kJournal, entry).status();
    }
    results_.push_back(status.ToString());
  }
  void RunFor(absl::Duration time) {
    scheduler_.RunUntil(scheduler_.now_us() + absl::ToInt64Microseconds(time));
  }

  sim::Scheduler scheduler_;
  sim::SimExecutor executor_{scheduler_, 1};
  sim::SimClock clock_{scheduler_};
  Metrics metrics_;
  SlowStore store_{executor_};
  const std::shared_ptr<const ArchiveKeys> keys_ = std::make_shared<ArchiveKeys>(1, std::string(32, 'k'));
  SegmentRecord segment_;
  SegmentCache cache_{{.workers = &store_, .keys = keys_}, executor_, clock_, metrics_};
  std::vector<std::string> results_;
  TaskGroup tasks_;
};

TEST_F(SegmentCacheTest, ServesAPageThatNeedsMoreBlocksThanItFetchesAtOnce) {
  for (uint64_t entry = 1; entry <= kEntries; ++entry) tasks_.Spawn(Read(entry));
  RunFor(absl::Seconds(5));
  EXPECT_EQ(results_, std::vector<std::string>(kEntries, "OK"));
}

TEST_F(SegmentCacheTest, FailsAtOnceWhileTheStoreIsSilentAndRecoversByItself) {
  tasks_.Spawn(Read(1));
  RunFor(absl::Seconds(1));
  store_.latency = absl::Hours(1);
  tasks_.Spawn(Read(100));
  RunFor(absl::Seconds(5));
  store_.latency = absl::Milliseconds(20);
  tasks_.Spawn(Read(200));
  EXPECT_THAT(results_,
              testing::ElementsAre("OK", testing::HasSubstr("in time"), testing::HasSubstr("silent")));
  // The first request still hangs.
  RunFor(absl::Seconds(10));
  tasks_.Spawn(Read(300));
  RunFor(absl::Seconds(5));
  EXPECT_EQ(results_.back(), "OK");
}

TEST(DiskBlockCache, ReturnsEachRowAndDropsTheOldestBlocks) {
  DiskBlockCache cache(testing::TempDir(), 1 << 20);
  HistoryBlock block;
  for (uint64_t row = 1; row <= 100; ++row)
    AppendHistoryRow(&block.bytes, {2 * row, std::string(10 * row, 'x')});
  for (ByteReader in(block.bytes); in.remaining() > 0;) block.rows.push_back({in.Varint(), in.Bytes()});
  for (size_t number = 0; number < 100; ++number) cache.Add({Digest{}, number}, block);
  EXPECT_EQ(cache.Find({Digest{}, 0}, 1), nullptr);
  for (const auto& [number, bytes] : block.rows) {
    const std::shared_ptr<const HistoryBlock> part = cache.Find({Digest{}, 99}, number - 1);
    ASSERT_NE(part, nullptr);
    const auto& [found_number, found_bytes] = *part->From(number - 1);
    EXPECT_EQ(std::pair(found_number, found_bytes), std::pair(number, bytes));
  }
  cache.Clear();
  EXPECT_FALSE(cache.Has({Digest{}, 99}));
}

}  // namespace
}  // namespace paxledger
