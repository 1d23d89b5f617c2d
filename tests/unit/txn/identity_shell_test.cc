// A disk that is not the one that its peers knew: emptied, or an old image of it (consensus.md rules 1 and 18, ADR 0010).
#include "absl/strings/str_cat.h"
#include "gtest/gtest.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr uint32_t kVictim = 3;

class ReplicaIdentity : public testing::Test {
 protected:
  ReplicaIdentity() {
    cluster_.Fund("alice", 100);
    cluster_.network().on_rejected = [this](uint32_t node) { rejected_ = node; };
  }
  void Restart() {
    cluster_.Kill(kVictim);
    cluster_.StartNode(kVictim);
    cluster_.RunFor(absl::Seconds(1));
  }
  /// Each process dies before it could speak to anybody; its incarnation is durable by then.
  void StartSeveralTimesAlone() {
    cluster_.Isolate(kVictim);
    for (int i = 0; i < 5; ++i) {
      cluster_.StartNode(kVictim);
      cluster_.RunFor(absl::Seconds(1));
      cluster_.Kill(kVictim);
    }
    cluster_.network().HealAll();
  }
  void StartWithAll() {
    cluster_.StartNode(kVictim);
    cluster_.RunFor(absl::Seconds(5));
  }

  ShellCluster cluster_;
  uint32_t rejected_ = 0;
};

TEST_F(ReplicaIdentity, ANodeThatStartedSeveralTimesAloneIsHeard) {
  cluster_.Kill(kVictim);
  StartSeveralTimesAlone();
  StartWithAll();
  EXPECT_EQ(rejected_, 0u);
  cluster_.Fund("bob", 100);
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
}

TEST_F(ReplicaIdentity, AnEmptiedDiskIsRefusedHoweverOftenItWasStartedAlone) {
  cluster_.Kill(kVictim);
  sim::Rows nothing[kTableCount];
  cluster_.DiskOf(kVictim).Replace(nothing);
  StartSeveralTimesAlone();
  StartWithAll();
  EXPECT_EQ(rejected_, kVictim);
}

TEST_F(ReplicaIdentity, AnOldImageIsRefusedHoweverOftenItWasStartedAlone) {
  sim::Rows image[kTableCount];
  cluster_.Kill(kVictim);
  cluster_.DiskOf(kVictim).CopyRowsTo(image);
  StartWithAll();
  Restart();
  cluster_.Kill(kVictim);
  cluster_.DiskOf(kVictim).Replace(image);
  StartSeveralTimesAlone();
  StartWithAll();
  EXPECT_EQ(rejected_, kVictim);
}

// The release of level 1 asks nobody. If it knew the emptied disk, that disk would vote without the votes that it has lost.
TEST(RolledBackNode, RejectsADiskThatItAdmittedOnlyBecauseItAsked) {
  ShellCluster cluster(1, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, 1);
  uint32_t rejected = 0;
  cluster.network().on_rejected = [&rejected](uint32_t node) { rejected = node; };
  const auto restart = [&cluster](uint32_t id) {
    cluster.Kill(id);
    cluster.StartNode(id);
    cluster.RunFor(absl::Seconds(2));
  };
  cluster.machines_remember = true;
  for (uint32_t id = 1; id <= cluster.nodes(); ++id) restart(id);
  cluster.Fund("alice", 100);

  cluster.Kill(2);
  cluster.Kill(kVictim);
  sim::Rows nothing[kTableCount];
  cluster.DiskOf(kVictim).Replace(nothing);
  cluster.Isolate(kVictim);
  cluster.StartNode(kVictim);
  cluster.RunFor(absl::Seconds(1));
  cluster.Kill(kVictim);
  cluster.ForgetDisk(kVictim);
  cluster.network().HealAll();
  cluster.StartNode(kVictim);
  cluster.RunFor(absl::Seconds(2));
  ASSERT_EQ(rejected, 0U);
  ASSERT_NE(cluster.node(kVictim).replica().disk_standing(), DiskStanding::kSure);

  cluster.machines_remember = false;
  cluster.level_max = 1;
  restart(kVictim);
  restart(1);
  EXPECT_EQ(rejected, kVictim);
}

/// The same disks where machines remember them (consensus.md rules 22 to 24).
class RememberedDisk : public ReplicaIdentity {
 protected:
  RememberedDisk() {
    cluster_.machines_remember = true;
    for (uint32_t id = 1; id <= 3; ++id) {  // the release before counted no writes
      cluster_.Kill(id);
      cluster_.StartNode(id);
      EXPECT_TRUE(cluster_.RunUntil([&] { return Standing(id) == DiskStanding::kSure; }));
    }
    cluster_.Fund("bob", 100);
  }
  int sure_ = 0;
  DiskStanding Standing(uint32_t id) { return cluster_.node(id).replica().disk_standing(); }
  bool IsHealed() {
    return cluster_.RunUntil([&] { return Standing(kVictim) == DiskStanding::kSure && cluster_.Settled(); });
  }
};

TEST_F(RememberedDisk, AProcessThatWasKilledIsSureOfIt) {
  const uint64_t healed = cluster_.Hits("disk.healed");
  EXPECT_EQ(healed, 3u);
  Restart();
  EXPECT_EQ(Standing(kVictim), DiskStanding::kSure);
  EXPECT_EQ(cluster_.Hits("disk.healed"), healed);
}

TEST_F(RememberedDisk, ACopyThatIsPutBackIsKnownAndHealed) {
  sim::Rows image[kTableCount];
  cluster_.DiskOf(kVictim).CopyRowsTo(image);
  cluster_.Fund("carol", 100);
  cluster_.Kill(kVictim);
  cluster_.DiskOf(kVictim).Replace(image);
  cluster_.Isolate(kVictim);
  cluster_.StartNode(kVictim);
  cluster_.RunFor(absl::Seconds(5));
  EXPECT_EQ(Standing(kVictim), DiskStanding::kSetBack);
  EXPECT_EQ(cluster_.node(kVictim).replica().DiskWaitsFor().size(), 2u);
  EXPECT_EQ(cluster_.node(kVictim).replica().TrustDisk().code(), absl::StatusCode::kFailedPrecondition);
  cluster_.network().HealAll();
  EXPECT_TRUE(IsHealed());
  EXPECT_EQ(cluster_.Hits("disk.set_back"), 1u);
  EXPECT_EQ(rejected_, 0u);
  Restart();
  EXPECT_TRUE(IsHealed());
  EXPECT_EQ(rejected_, 0u)
      << "its processes are heard from then on, though the disk never had the newest that was seen";
}

TEST_F(RememberedDisk, AReplicaThatIsLeftKnowsOfLaterWrites) {
  sim::Rows image[kTableCount];
  cluster_.DiskOf(kVictim).CopyRowsTo(image);
  cluster_.Fund("carol", 100);
  cluster_.RunFor(absl::Seconds(1));
  cluster_.Kill(kVictim);
  cluster_.Kill(1);
  cluster_.DiskOf(kVictim).Replace(image);
  cluster_.ForgetDisk(kVictim);  // another machine
  cluster_.StartNode(kVictim);
  EXPECT_TRUE(cluster_.RunUntil([&] { return Standing(kVictim) == DiskStanding::kSetBack; }));
  EXPECT_EQ(cluster_.Hits("disk.heard_newer"), 1u);
  cluster_.StartNode(1);
  EXPECT_TRUE(IsHealed());
}

TEST_F(RememberedDisk, AfterAPlannedStopTheNodeThatIsLeftVouchesForIt) {
  for (uint32_t lost : {1u, 2u}) {
    bool drained = false;
    cluster_.node(kVictim).Drain([&drained] { drained = true; });
    ASSERT_TRUE(cluster_.RunUntil([&] { return drained; }));
    cluster_.Kill(kVictim);
    cluster_.ForgetDisk(kVictim);
    const uint64_t noted = cluster_.Hits("disk.noted");
    cluster_.Kill(lost);
    cluster_.StartNode(kVictim);
    cluster_.RunFor(absl::Seconds(2));
    // One of the two was told.
    const bool is_sure = Standing(kVictim) == DiskStanding::kSure;
    EXPECT_EQ(cluster_.Hits("disk.noted"), noted + (is_sure ? 1 : 0));
    sure_ += is_sure ? 1 : 0;
    cluster_.StartNode(lost);
    EXPECT_TRUE(cluster_.RunUntil(
        [&] { return Standing(kVictim) == DiskStanding::kSure || cluster_.now_us() > 900'000'000; },
        absl::Seconds(1'000)));
    EXPECT_TRUE(IsHealed());
  }
  EXPECT_EQ(sure_, 1) << "the same one each time";
}

TEST_F(RememberedDisk, AMachineThatStartedAnewWaitsForAllOrForAWord) {
  cluster_.Kill(kVictim);
  cluster_.ForgetDisk(kVictim);
  cluster_.Kill(1);
  cluster_.StartNode(kVictim);
  cluster_.RunFor(absl::Seconds(5));
  EXPECT_EQ(Standing(kVictim), DiskStanding::kInDoubt);
  EXPECT_EQ(cluster_.Hits("disk.in_doubt"), 4u);
  EXPECT_EQ(cluster_.node(kVictim).replica().DiskWaitsFor(), std::vector<ReplicaId>{ReplicaId{1}});
  EXPECT_FALSE(cluster_.node(2).replica().HasQuorum()) << "one of three votes";
  EXPECT_TRUE(cluster_.node(kVictim).replica().TrustDisk().ok());
  EXPECT_TRUE(cluster_.RunUntil([&] { return Standing(kVictim) == DiskStanding::kSure; }));
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.node(2).replica().HasQuorum(); }));
}

TEST_F(RememberedDisk, AProcessWhoseMachineWentBackInTimeVotesNoMore) {
  int ended = 0;
  auto watch = [&] { cluster_.node(kVictim).replica().set_set_back_handler([&] { ++ended; }); };
  watch();
  cluster_.RunFor(absl::Seconds(10));
  // The victim goes on where it was, and for all others time has passed.
  auto resume = [&] {
    for (uint32_t id : {1u, 2u}) cluster_.clock(id).Skip(8'000'000);
  };
  resume();
  EXPECT_TRUE(cluster_.RunUntil([&] { return ended == 1; }, absl::Seconds(1)))
      << "those who are there say so";
  EXPECT_EQ(cluster_.Hits("resume.noticed"), 1u);
  const uint64_t healed = cluster_.Hits("disk.healed");
  Restart();
  EXPECT_TRUE(IsHealed());
  EXPECT_EQ(cluster_.Hits("disk.healed"), healed + 1) << "the next one asks";
  // The others started anew meanwhile.
  watch();
  cluster_.RunFor(absl::Seconds(10));
  for (uint32_t id : {1u, 2u}) cluster_.Kill(id);
  cluster_.RunFor(absl::Milliseconds(100));  // what they said last is read
  resume();
  const uint64_t doubted = cluster_.Hits("resume.doubted");
  for (uint32_t id : {1u, 2u}) cluster_.StartNode(id);
  EXPECT_TRUE(cluster_.RunUntil([&] { return ended == 2; }, absl::Seconds(3)));
  EXPECT_GT(cluster_.Hits("resume.doubted"), doubted);
}

// Two machines run from one image: the one that is behind ends, and asks.
TEST_F(RememberedDisk, AProcessThatLacksWhatItToldIsRefused) {
  int ended = 0;
  cluster_.node(kVictim).replica().set_set_back_handler([&] { ++ended; });
  cluster_.RunFor(absl::Seconds(1));
  const Lineage process = cluster_.node(kVictim).replica().lineage();
  for (int i = 0; i < 3; ++i) {
    cluster_.Fund(absl::StrCat("customer", i), 100);
    cluster_.RunFor(absl::Seconds(11));
  }
  auto admit = [&](uint64_t written) {
    std::optional<Admission> answer;
    cluster_.node(1).replica().AdmitPeer(ReplicaId{kVictim}, {process, {process.incarnation, 0, 0}, written},
                                         [&](Admission admitted) { answer = admitted; });
    EXPECT_TRUE(cluster_.RunUntil([&] { return answer.has_value(); }));
    return answer;
  };
  EXPECT_EQ(admit(cluster_.node(kVictim).replica().written()), Admission::kAdmitted);
  EXPECT_EQ(admit(1), Admission::kSetBack);
  EXPECT_EQ(ended, 0) << "it was another that said so";
  cluster_.node(kVictim).replica().OnSetBack();
  EXPECT_EQ(ended, 1);
}

TEST_F(RememberedDisk, AWordIsKnownToAllFromThenOn) {
  bool raised = false;
  cluster_.node(1).ChangeCluster({"raise", 0, RaiseLevel{2}}, cluster_.In(1, absl::Seconds(5)),
                                 [&](const auto& result) { raised = result.ok(); });
  ASSERT_TRUE(cluster_.RunUntil([&] { return raised; }));
  cluster_.Kill(kVictim);
  cluster_.ForgetDisk(kVictim);
  cluster_.Kill(1);
  cluster_.StartNode(kVictim);
  cluster_.RunFor(absl::Seconds(2));
  const uint64_t written = cluster_.node(kVictim).replica().written();
  ASSERT_TRUE(cluster_.node(kVictim).replica().TrustDisk().ok());
  auto known = [&](uint32_t id) { return cluster_.node(id).registrar().directory().trusted_disks; };
  ASSERT_TRUE(cluster_.RunUntil([&] { return !known(2).empty(); }));
  cluster_.StartNode(1);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !known(1).empty() && !known(kVictim).empty(); }));
  EXPECT_EQ(known(1).size(), 1u);
  EXPECT_EQ(known(1).front().number, ReplicaId{kVictim});
  EXPECT_GE(known(1).front().write, written);
  EXPECT_EQ(known(1), known(kVictim));
  Restart();
  EXPECT_EQ(known(kVictim).size(), 1u);
}

// It was answered by all, and then one was lost before what was open was decided.
TEST_F(RememberedDisk, WhatWasOpenWaitsForOneThatIsLostOrForAWord) {
  cluster_.Kill(kVictim);
  cluster_.ForgetDisk(kVictim);
  cluster_.network().Cut(1, 2);  // what node 1 proposes nobody else hears of
  cluster_.Pay(1, "open", "alice", "bob", 1, absl::Milliseconds(300));
  cluster_.StartNode(kVictim);
  ASSERT_TRUE(cluster_.RunUntil([&] { return Standing(kVictim) == DiskStanding::kSure; }));
  cluster_.Kill(1);
  cluster_.network().HealAll();
  cluster_.RunFor(absl::Seconds(10));
  Replica& replica = cluster_.node(kVictim).replica();
  EXPECT_EQ(replica.disk_doubt(), DiskStanding::kInDoubt);
  EXPECT_EQ(replica.DiskWaitsFor(), std::vector<ReplicaId>{ReplicaId{1}});
  EXPECT_TRUE(replica.TrustDisk().ok());
  EXPECT_TRUE(cluster_.RunUntil([&] { return replica.disk_doubt() == DiskStanding::kSure; }));
  EXPECT_EQ(cluster_.Pay(2, "after", "alice", "bob", 7).state, TransactionState::kCommitted);
}

}  // namespace
}  // namespace paxledger
