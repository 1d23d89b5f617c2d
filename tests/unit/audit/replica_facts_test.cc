// What a report says of how the data centres compare.
#include "audit/jobs/replica_facts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace paxledger::audit {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

constexpr int64_t kNowUs = 1'000'000'000'000'000;

/// Two shards, compared at entry 9 in three data centres.
struct Compared {
  Compared() {
    for (ShardComparison& comparison : shards) {
      comparison.agreement = Agreement::kAgree;
      comparison.at = LogIndex{9};
      for (uint16_t i = 1; i <= 3; ++i) {
        comparison.replicas.push_back(
            {ReplicaId{i}, "dc" + std::to_string(i), LogIndex{9}, LogTime{7}, LogIndex{9}, true});
      }
    }
    node.shards.resize(2);
    report.verdict = Verdict::kPass;
    report.shards.resize(2);
    for (ShardFacts& shard : report.shards) shard.until = LogIndex{9};
  }
  const AuditReport& Add() {
    AddReplicas(shards, node, kNowUs, &report);
    return report;
  }
  std::vector<ShardComparison> shards = std::vector<ShardComparison>(2);
  NodeReport node;
  AuditReport report;
};

TEST(AddReplicas, EqualOnesPassWhereverTheyAre) {
  Compared all;
  all.node.shards[1].hosted = false;  // another node of the data centre has it
  EXPECT_TRUE(IsWhole(all.shards, all.report));
  EXPECT_EQ(all.Add().verdict, Verdict::kPass);
  EXPECT_EQ(all.report.replicas.size(), 6u);
  EXPECT_THAT(all.report.not_checked, IsEmpty());
}

TEST(AddReplicas, TheNodeSaysWhoseDisksWereTrusted) {
  Compared all;
  all.node.trusted_disks = {{"dc2", ReplicaId{2}, 300, 7}};
  ASSERT_EQ(all.Add().trusted_disks.size(), 1u);
  EXPECT_EQ(all.report.trusted_disks[0].node, "dc2");
  EXPECT_EQ(all.report.trusted_disks[0].write, 300u);
  EXPECT_EQ(all.report.verdict, Verdict::kPass);
}

TEST(AddReplicas, AShardWithoutEntriesHasNothingToCompare) {
  Compared all;
  for (ReplicaComparison& replica : all.shards[1].replicas)
    replica.applied = replica.compared_at = LogIndex{};
  all.report.shards[1].until = LogIndex{};
  EXPECT_TRUE(IsWhole(all.shards, all.report));
  EXPECT_EQ(all.Add().verdict, Verdict::kPass);
}

TEST(AddReplicas, AShardOfWhichNobodyAnswersWasNotCompared) {
  Compared all;
  for (ReplicaComparison& replica : all.shards[1].replicas)
    replica.applied = replica.compared_at = LogIndex{};
  EXPECT_FALSE(IsWhole(all.shards, all.report));
  EXPECT_EQ(all.Add().verdict, Verdict::kIncomplete);
  EXPECT_EQ(all.report.not_checked.size(), 3u);
}

TEST(AddReplicas, NamesTheDataCentreThatWasNotCompared) {
  Compared all;
  for (ShardComparison& comparison : all.shards)
    comparison.replicas[2] = {ReplicaId{3}, "dc3", LogIndex{}, LogTime{}, LogIndex{}, true};
  EXPECT_FALSE(IsWhole(all.shards, all.report));
  EXPECT_EQ(all.Add().verdict, Verdict::kIncomplete);
  ASSERT_EQ(all.report.not_checked.size(), 1u);
  EXPECT_THAT(all.report.not_checked[0], HasSubstr("whether dc3 has the same data: for 2 shards"));
}

TEST(AddReplicas, ADifferenceIsFoundThoughNobodyHereKnewOfIt) {
  Compared all;
  all.shards[1].replicas[1].agrees = false;
  EXPECT_EQ(all.Add().verdict, Verdict::kFail);
  ASSERT_EQ(all.report.findings.size(), 1u);
  EXPECT_EQ(all.report.findings[0].data_centre, "dc2");
  EXPECT_EQ(all.report.findings[0].index, LogIndex{9});
}

TEST(AddReplicas, WhatWasHealedIsToldForADay) {
  Compared all;
  Divergence& healed = all.node.shards[0].comparison.divergence.emplace();
  healed = {LogIndex{5}, kNowUs - 1, {ReplicaId{3}}, {{"main/bob", "credits 7", "credits 5"}}, true};
  EXPECT_EQ(all.Add().verdict, Verdict::kFail);
  ASSERT_EQ(all.report.findings.size(), 1u);
  EXPECT_THAT(all.report.findings[0].text,
              HasSubstr("in dc3 differed from the other replicas; it has been repaired"));
  EXPECT_EQ(all.report.findings[0].ids, std::vector<std::string>{"main/bob"});

  Compared later;
  later.node.shards[0].comparison.divergence = healed;
  later.node.shards[0].comparison.divergence->noticed_at_us = kNowUs - int64_t{2} * 86'400 * 1'000'000;
  EXPECT_EQ(later.Add().verdict, Verdict::kPass);
}

}  // namespace
}  // namespace paxledger::audit
