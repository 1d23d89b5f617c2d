#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "backup/writer/copier.h"
#include "tests/unit/backup/backup_world.h"
#include "txn/shard/journal/pages.h"

namespace paxledger::backup {
namespace {

using ::testing::HasSubstr;

constexpr int64_t kSecondUs = 1'000'000;

/// Can forbid deleting, and records every name that was given a second content or stored a second time.
class StrictStore : public MemoryStore {
 public:
  absl::Status Put(const std::string& name, std::string_view bytes) override {
    if (const auto found = objects.find(name); found != objects.end()) {
      rewritten.push_back(name);
      return found->second == bytes ? absl::OkStatus() : absl::AlreadyExistsError(name);
    }
    absl::Status put = MemoryStore::Put(name, bytes);
    if (loses_response_of.empty() || !absl::StrContains(name, loses_response_of)) return put;
    loses_response_of.clear();
    return absl::UnavailableError("no response");
  }
  absl::Status Remove(const std::string& name) override {
    return may_delete ? MemoryStore::Remove(name) : absl::PermissionDeniedError(name);
  }
  absl::StatusOr<std::vector<StoredObject>> Find(const std::vector<std::string>& names) override {
    if (!find_failure.ok()) return find_failure;
    return MemoryStore::Find(names);
  }

  std::vector<std::string> rewritten;
  std::string loses_response_of;  // a part of a name
  absl::Status find_failure = absl::OkStatus();
  bool may_delete = true;
};

class CopierTest : public testing::Test {
 protected:
  CopierTest() : cluster_(2) { Start(); }

  void Start() {
    copier_.emplace(cluster_, store_, clock_, CopierOptions{{key_.recipient()}, kSecondUs, 32 << 20, [this] {
                                                              return absl::StrCat("writer", ++writers_);
                                                            }});
  }
  /// Lets the copier work for so long, by its own clock.
  absl::Status Run(int64_t seconds) {
    const int64_t until_us = clock_.now_us + seconds * kSecondUs;
    while (clock_.now_us < until_us) {
      const absl::StatusOr<int64_t> wait_us = copier_->Turn();
      if (!wait_us.ok()) return wait_us.status();
      clock_.now_us += *wait_us + 1000;
    }
    return absl::OkStatus();
  }
  /// The journals in the store, put together from its slices.
  std::vector<std::vector<std::string>> Stored() {
    std::vector<std::vector<std::string>> journals(cluster_.journals.size());
    for (const auto& [name, object] : store_.objects) {
      if (name.ends_with(".json")) continue;
      const absl::StatusOr<std::vector<std::string_view>> slices = SplitObject(object);
      for (std::string_view one : *slices) {
        const absl::StatusOr<Slice> slice = OpenSlice(one, std::vector<Identity>{key_});
        EXPECT_TRUE(slice.ok()) << slice.status();
        for (const std::string& bytes : slice->pages) {
          const absl::StatusOr<JournalPage> page = ParseJournalPage(bytes);
          std::vector<std::string>& journal = journals[page->head.shard.value];
          uint64_t index = page->first.value;
          for (const JournalPage::Entry& entry : page->entries) {
            if (journal.size() < index) journal.resize(index);
            journal[index++ - 1] = std::string(entry.value);
          }
        }
      }
    }
    return journals;
  }

  FakeCluster cluster_;
  StrictStore store_;
  ManualClock clock_;
  Identity key_ = Identity::Make();
  int writers_ = 0;
  std::optional<Copier> copier_;
};

TEST_F(CopierTest, CopiesAllAndGoesOn) {
  cluster_.Append(0, 10);
  cluster_.Append(1, 4);
  ASSERT_TRUE(Run(2).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_GT(copier_->complete_at_us(), 0);
  cluster_.Append(1, 5);
  ASSERT_TRUE(Run(2).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_FALSE(ReadListing(store_, kCluster)->has_hole());
}

TEST_F(CopierTest, ASecondInWhichNothingIsNewWritesNothing) {
  cluster_.Append(0, 1);
  ASSERT_TRUE(Run(3).ok());
  const int puts = store_.puts;
  ASSERT_TRUE(Run(5).ok());
  EXPECT_LE(store_.puts, puts + 1);  // how far it is, every ten seconds
}

TEST_F(CopierTest, ReadsAsManyPagesWith1024ShardsAsWith16) {
  std::vector<int> reads;
  for (const uint32_t shards : {16U, 1024U}) {
    store_.objects.clear();
    cluster_ = FakeCluster(shards);
    Start();
    ASSERT_TRUE(Run(4).ok());
    cluster_.reads = 0;
    for (int second = 0; second < 20; ++second) {
      cluster_.Append(shards - 1, 1);
      ASSERT_TRUE(Run(1).ok());
    }
    reads.push_back(cluster_.reads);
    ASSERT_TRUE(Run(2).ok());
    EXPECT_EQ(Stored(), cluster_.journals);
  }
  EXPECT_LE(reads[1], reads[0] * 6 / 5);
}

TEST_F(CopierTest, FindsAReplacedJournalOfTheSameLengthAmongManyIdleShards) {
  cluster_ = FakeCluster(96);
  cluster_.Append(50, 5);
  ASSERT_TRUE(Run(3).ok());
  cluster_.GoBack(50, 4);
  cluster_.Append(50, 1, "other ");
  EXPECT_EQ(Run(20).code(), absl::StatusCode::kAborted);
}

TEST_F(CopierTest, TheNextProcessGoesOnWhereTheLastOneEnded) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  Start();
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(2).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_EQ(copier_->copied_entries(), 3U);
}

TEST_F(CopierTest, AStoreThatIsAwayOnlyDelays) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  store_.failure = absl::UnavailableError("away");
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(30).ok());
  EXPECT_EQ(copier_->trouble(), "away");
  const int64_t complete_at_us = copier_->complete_at_us();
  store_.failure = absl::OkStatus();
  ASSERT_TRUE(Run(3).ok());
  EXPECT_EQ(copier_->trouble(), "");
  EXPECT_GT(copier_->complete_at_us(), complete_at_us);
  EXPECT_EQ(Stored(), cluster_.journals);
}

TEST_F(CopierTest, WhatTheStoreLosesIsCopiedAgain) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  store_.loses_next = true;
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(3).ok());
  EXPECT_NE(Stored(), cluster_.journals);
  EXPECT_TRUE(ReadListing(store_, kCluster)->has_hole());
  ASSERT_TRUE(Run(70).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_FALSE(ReadListing(store_, kCluster)->has_hole());
}

TEST_F(CopierTest, WithoutDeleteRightsEachNameIsWrittenOnce) {
  store_.may_delete = false;
  for (int second = 0; second < 140; ++second) {
    cluster_.Append(0, 1);
    ASSERT_TRUE(Run(1).ok());
  }
  ASSERT_TRUE(Run(60).ok());
  EXPECT_THAT(store_.rewritten, testing::IsEmpty());
  EXPECT_EQ(writers_, 1);
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "writer1", 1, 64)));
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "writer1", 65, 128)));
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_FALSE(ReadListing(store_, kCluster)->has_hole());
}

TEST_F(CopierTest, AnUploadWithoutAResponseIsRepeatedWithTheSameContent) {
  ASSERT_TRUE(Run(2).ok());
  store_.loses_response_of = "progress";
  ASSERT_TRUE(Run(30).ok());
  EXPECT_EQ(store_.rewritten.size(), 1U);
  EXPECT_EQ(writers_, 1);
}

TEST_F(CopierTest, ANameThatIsTakenStartsANewWriter) {
  ASSERT_TRUE(Run(2).ok());
  store_.objects[SliceName(kCluster, "writer1", 1, 1)] = "foreign";
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(5).ok());
  EXPECT_EQ(writers_, 2);
  EXPECT_EQ(ReadListing(store_, kCluster)->whole[0].index.value, 3U);
}

TEST_F(CopierTest, ACheckThatFailsIsReportedAndCopyingGoesOn) {
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(2).ok());
  store_.find_failure = absl::UnavailableError("no listing");
  ASSERT_TRUE(Run(15).ok());
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(2).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_THAT(copier_->trouble(), HasSubstr("no listing"));
  store_.find_failure = absl::OkStatus();
  ASSERT_TRUE(Run(3).ok());
  EXPECT_EQ(copier_->trouble(), "");
}

TEST_F(CopierTest, AStoreThatLostEverythingIsNotReportedAsUpToDate) {
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(15).ok());
  store_.objects.clear();
  cluster_.Append(0, 3);
  ASSERT_TRUE(Run(15).ok());
  const int64_t complete_at_us = copier_->complete_at_us();
  ASSERT_TRUE(Run(30).ok());
  EXPECT_EQ(copier_->complete_at_us(), complete_at_us);
  EXPECT_THAT(copier_->trouble(), HasSubstr("the right disk is mounted"));
}

TEST_F(CopierTest, AStoreThatNeverLetUsInEndsIt) {
  store_.failure = absl::PermissionDeniedError("wrong keys");
  EXPECT_TRUE(absl::IsPermissionDenied(Run(2)));
}

TEST_F(CopierTest, AReplicaThatIsLateIsNoChangeOfHistory) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  cluster_.late_by = 4;
  ASSERT_TRUE(Run(60).ok());
  cluster_.late_by = 0;
  cluster_.Append(0, 1);
  ASSERT_TRUE(Run(2).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
}

TEST_F(CopierTest, BooksThatWentBackStopIt) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  cluster_.GoBack(0, 7);
  const absl::Status ended = Run(60);
  EXPECT_TRUE(absl::IsAborted(ended)) << ended;
  EXPECT_THAT(ended.ToString(), HasSubstr("the backup has 10 entries of shard 0"));
}

TEST_F(CopierTest, BooksThatWentBackAndOnStopIt) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  const auto before = cluster_.journals;
  // Far more than a page, so that no checksum is seen before they would be taken.
  cluster_.GoBack(0, 7);
  cluster_.Append(0, 100, "another ");
  EXPECT_TRUE(absl::IsAborted(Run(60)));
  EXPECT_EQ(Stored(), before);
}

TEST_F(CopierTest, TheSameWhileItWasNotWatching) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  const auto before = cluster_.journals;
  cluster_.GoBack(0, 7);
  cluster_.Append(0, 100, "another ");
  Start();
  EXPECT_TRUE(absl::IsAborted(Run(60)));
  EXPECT_EQ(Stored(), before);
}

TEST_F(CopierTest, WithoutAMajorityNothingIsSaidOfTheHistory) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  cluster_.GoBack(0, 7);
  cluster_.has_majority = false;
  EXPECT_TRUE(Run(60).ok());
  cluster_.has_majority = true;
  EXPECT_TRUE(absl::IsAborted(Run(60)));
}

TEST_F(CopierTest, AServerThatRefusesIsLeftAloneForASecond) {
  cluster_.Append(0, 10);
  ASSERT_TRUE(Run(2).ok());
  cluster_.failure = absl::UnavailableError("429");
  const int reads = cluster_.reads;
  ASSERT_TRUE(Run(10).ok());
  EXPECT_LE(cluster_.reads - reads, 11);
  EXPECT_GE(cluster_.moves, 9);
}

}  // namespace
}  // namespace paxledger::backup
