#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <vector>

#include "base/level.h"
#include "base/status/cause.h"
#include "tests/unit/audit/audit_books.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/journal/command_lookup.h"
#include "txn/shard/journal/decoded_entry.h"

namespace paxledger {

namespace {

std::string EntryAtLevel(uint32_t level, const TxnCommand& command) {
  return EncodeEnvelope(Owner{}, 50,
                        {EncodeCommand(MachineId::kTxn, "no command"),
                         EncodeCommand(MachineId::kTxn, EncodeTxnCommand(command))},
                        {}, level);
}

void ExpectUpgradeAdvice(const absl::Status& status) {
  EXPECT_EQ(CauseOf(status), Cause::kNewerFormat) << status;
  EXPECT_THAT(std::string(status.message()), testing::HasSubstr("upgrade ledgerctl"));
}

TEST(JournalReading, AKnownLevelSkipsWhatTheShardSkips) {
  for (uint32_t level = 1; level <= kLevelMax; ++level) {
    TestShard shard;
    shard.journal = {EntryAtLevel(level, CloseCommand{LogTime{70}}),
                     EntryAtLevel(level, Open("a", Unlimited()))};
    shard.Replay();
    std::vector<CommandKind> kinds;
    LogTime at;
    for (const std::string& value : shard.journal)
      at = DecodedEntry::View(value).value().ForEachCommand(
          [&](const CommandView& command) { kinds.push_back(command.kind); }, at);
    EXPECT_EQ(kinds, (std::vector{CommandKind::kClose, CommandKind::kOpenAccount}));
    EXPECT_EQ(at, LogTime{71});
    EXPECT_EQ(at, shard.machine->clock());
  }
}

TEST(JournalReading, ANewerLevelIsCopiedButNotRead) {
  const std::string newer = EntryAtLevel(kLevelMax + 1, Open("a", Unlimited()));
  ExpectUpgradeAdvice(DecodedEntry::View(newer).status());
  EXPECT_EQ(DecodedEntry::SkimAnyLevel(newer, [](const CommandView&) {}, LogTime{7}), LogTime{50});
  EXPECT_TRUE(absl::IsDataLoss(DecodedEntry::View(newer.substr(0, 30)).status()));
}

TEST(JournalReading, TheAuditorGivesNoVerdictOnANewerLevel) {
  TestShard shard;
  shard.Apply({Open("a", Unlimited()), Open("b", Unlimited())});
  shard.level = kLevelMax + 1;
  shard.Apply({Execute(Pay("t", "a", "b", 5))});
  AuditedBooks pages(std::vector{&shard});
  IdsInMemory ids;
  ExpectUpgradeAdvice(audit::Auditor(pages, ids, nullptr).Run().status());
}

TEST(JournalReading, ALookupChecksThePlaceAndKeepsTheLastEntries) {
  std::vector<uint64_t> reads;
  const auto read = [&](LogIndex index) {
    reads.push_back(index.value);
    return std::make_shared<const std::string>(
        EntryAtLevel(1, Execute(Pay(std::to_string(index.value), "a", "b", 5))));
  };
  CommandLookup lookup(read, {2, 1 << 20});
  for (const uint64_t index : {9U, 1U, 9U, 2U, 1U, 9U})
    EXPECT_EQ(lookup.FindBody(LogIndex{index}, 1).value()->id, std::to_string(index));
  EXPECT_EQ(reads, (std::vector<uint64_t>{9, 1, 2, 9}));
  EXPECT_TRUE(absl::IsDataLoss(lookup.FindBody(LogIndex{9}, 0).status()));
  EXPECT_TRUE(absl::IsDataLoss(lookup.FindBody(LogIndex{9}, 2).status()));
  EXPECT_TRUE(absl::IsDataLoss(lookup.FindRules(LogIndex{9}, 1).status()));
}

TEST(CommandLookup, DecodesACommandOnceForAllItsLegs) {
  const auto entry = std::make_shared<std::string>(EntryAtLevel(1, Execute(Pay("t", "a", "b", 5))));
  CommandLookup lookup([&](LogIndex /*index*/) -> absl::StatusOr<SharedBytes> { return entry; });
  ASSERT_TRUE(lookup.FindBody(LogIndex{1}, 1).ok());
  std::ranges::fill(*entry, '\xff');  // it could not be decoded again
  EXPECT_TRUE(lookup.FindBody(LogIndex{1}, 1).ok());
}

}  // namespace

}  // namespace paxledger
