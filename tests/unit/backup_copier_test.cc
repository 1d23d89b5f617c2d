#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/fold/journal_format.h"
#include "ops/backup/archive.h"
#include "ops/backup/copier.h"
#include "ops/backup/slice.h"
#include "tests/unit/backup_world.h"

namespace paxledger::backup {
namespace {

using ::testing::HasSubstr;

constexpr int64_t kSecondUs = 1'000'000;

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
          const absl::StatusOr<audit::JournalPage> page = audit::ReadJournalPage(bytes);
          std::vector<std::string>& journal = journals[page->head.shard.value];
          uint64_t index = page->first.value;
          for (const audit::JournalEntry& entry : page->entries) {
            if (journal.size() < index) journal.resize(index);
            journal[index++ - 1] = std::string(entry.value);
          }
        }
      }
    }
    return journals;
  }

  FakeCluster cluster_;
  MemoryStore store_;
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
  EXPECT_FALSE(ReadArchive(store_, kCluster)->has_hole());
}

TEST_F(CopierTest, ASecondInWhichNothingIsNewWritesNothing) {
  cluster_.Append(0, 1);
  ASSERT_TRUE(Run(3).ok());
  const int puts = store_.puts;
  ASSERT_TRUE(Run(5).ok());
  EXPECT_LE(store_.puts, puts + 1);  // how far it is, every ten seconds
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
  EXPECT_TRUE(ReadArchive(store_, kCluster)->has_hole());
  ASSERT_TRUE(Run(70).ok());
  EXPECT_EQ(Stored(), cluster_.journals);
  EXPECT_FALSE(ReadArchive(store_, kCluster)->has_hole());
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

TEST_F(CopierTest, ADoorThatRefusesIsLeftAloneForASecond) {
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
