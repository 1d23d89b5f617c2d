// The record of annotations, and what the auditor finds in one.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "audit/fold/annotations.h"
#include "base/limits.h"
#include "ledger/limits.h"
#include "tests/unit/audit/audit_world.h"
#include "tests/unit/txn/shard/annotation_commands.h"

namespace paxledger {
namespace {

AnnotationRecord FirstAnnotations(const std::string& id) {
  return NextAnnotationRecord({{"main", id}}, R"({"a":1})", {"key", "kim"});
}

TEST(AnnotationRecords, HaveStableBytesAndPlaces) {
  EXPECT_EQ(EncodeAnnotationRecord(FirstAnnotations("t")), std::string("\1\4main\1t\1\7{\"a\":1}\3key\3kim"));
  const LedgerKey account = AnnotationAccountOf({"shop!0003", "t"}, 8);
  EXPECT_EQ(account.ledger, "!annotations!0003");
  EXPECT_EQ(account.id, Sha256(std::string("shop!0003\0t", 11)).hex().substr(0, 40));
}

TEST(AnnotationRecords, TheLargestFitsAnAccountAndBothReadersAcceptIt) {
  const std::string author(limits::kAuthorBytesMax, 'p');
  const AnnotationRecord largest{
      {std::string(limits::kLedgerBytesMax, 'l'), std::string(limits::kTransactionIdBytesMax, 't')},
      UINT64_MAX,
      R"({"a":")" + std::string(limits::kAnnotationsBytesMax - 8, 'v') + R"("})",
      {author, author},
      std::vector<uint64_t>(kAnnotationChecksumsMax, 7)};
  const std::string bytes = EncodeAnnotationRecord(largest);
  EXPECT_LE(bytes.size(), limits::kMetadataBytesMax);
  EXPECT_TRUE(DecodeAnnotationRecord(bytes) == largest);
  EXPECT_EQ(audit::ReadAnnotation(bytes).value_or(audit::Annotation{}).fields, largest.annotations);
  for (const std::string& damaged :
       {bytes.substr(0, bytes.size() - 1), bytes + 'x', '\2' + bytes.substr(1)}) {
    EXPECT_FALSE(DecodeAnnotationRecord(damaged).has_value());
    EXPECT_FALSE(audit::ReadAnnotation(damaged).has_value());
  }
}

TEST(AnnotationRecords, TellWhichOfTwoWritersWon) {
  const AnnotationRecord won = FirstAnnotations("t");
  AnnotationRecord lost = won;
  lost.annotations = R"({"a":2})";
  AnnotationRecord current = won;
  for (size_t later = 0; later <= kAnnotationChecksumsMax; ++later) {
    EXPECT_EQ(IsInHistoryOf(current, won), std::optional(true)) << later;
    EXPECT_EQ(IsInHistoryOf(current, lost), std::optional(false)) << later;
    current = NextAnnotationRecord(current, "{}", {});
    EXPECT_TRUE(DecodeAnnotationRecord(EncodeAnnotationRecord(current)) == current);
  }
  EXPECT_EQ(IsInHistoryOf(current, won), std::nullopt);
}

/// Applies the command on the shard of `account`, and audits.
std::string AuditAfter(World& world, const AnnotationRecord& record, const LedgerKey& account) {
  const ShardId shard = ShardOfAccount(account.ledger, account.id, kShards);
  world.shards[shard.value]->Apply({WriteAnnotations(record, account)}, world.Now());
  return Text(AuditedBooks(world.shards).Audit());
}

std::string AuditAfter(World& world, const AnnotationRecord& record) {
  return AuditAfter(world, record, AnnotationAccountOf(record.transaction, kShards));
}

TEST(AuditOfAnnotations, PassesForBookedTransactions) {
  World world;
  const AnnotationRecord first = FirstAnnotations("fund-bob");
  EXPECT_EQ(AuditAfter(world, first), "pass");
  EXPECT_EQ(AuditAfter(world, NextAnnotationRecord(first, "{}", {})), "pass");
  // It is committed by its votes, before any shard has finished it.
  ASSERT_EQ(world.VoteOn(Pay("voted", world.alice, world.bob, 1)).kind, DecisionKind::kCommitted);
  EXPECT_EQ(AuditAfter(world, FirstAnnotations("voted")), "pass");
}

TEST(AuditOfAnnotations, FindsThoseOfATransactionThatIsNotBooked) {
  World world;
  ASSERT_EQ(world.Run(Pay("declined", world.alice, world.bob, 5000)).kind, DecisionKind::kRefused);
  for (const std::string id : {"declined", "unknown"})
    EXPECT_THAT(AuditAfter(world, FirstAnnotations(id)), testing::HasSubstr(id + " was annotated, but"));
}

TEST(AuditOfAnnotations, FindsAMisplacedOrDamagedRecord) {
  World world;
  EXPECT_THAT(
      AuditAfter(world, FirstAnnotations("fund-bob"), AnnotationAccountOf({"main", "other"}, kShards)),
      testing::HasSubstr("stored in the wrong place"));
  AnnotationRecord damaged = FirstAnnotations("fund-alice");
  damaged.annotations = "[]";
  EXPECT_THAT(AuditAfter(world, damaged), testing::HasSubstr("a record of annotations cannot be read"));
}

}  // namespace
}  // namespace paxledger
