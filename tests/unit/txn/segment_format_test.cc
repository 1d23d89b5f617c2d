#include "txn/segments/segment_format.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/random.h"
#include "tests/sim/write_once_store.h"
#include "txn/shard/archive/archive_catalog.h"

namespace paxledger {
namespace {

class OneObject : public WriteOnceStore {
 public:
  absl::Status Put(const std::string& /*name*/, std::string_view content) override {
    bytes = content;
    return absl::OkStatus();
  }
  absl::StatusOr<std::string> GetRange(const std::string& /*name*/, uint64_t offset, uint64_t size) override {
    return bytes.substr(offset, size);
  }
  std::string bytes;
};

SegmentRows RandomRows(Random& random) {
  SegmentRows rows;
  for (std::string& series : rows) {
    uint64_t number = 0;
    for (uint64_t count = random.Below(40); count > 0; --count) {
      number += 1 + random.Below(3);
      AppendHistoryRow(&series,
                       {number, "secret" + std::string(random.Below(90), static_cast<char>(random.Next()))});
    }
  }
  return rows;
}

SegmentRecord SegmentOf(uint64_t after, uint64_t through, std::string_view name) {
  SegmentRecord segment;
  segment.cluster_id = "one";
  segment.after = LogIndex{after};
  segment.through = LogIndex{through};
  segment.name = Sha256(name);
  return segment;
}

TEST(SegmentFormat, GivesBackItsRowsAndFindsEachOfThem) {
  const ArchiveKeys keys = {std::string(32, 'n'), std::string(32, 'o')};
  for (uint64_t seed = 1; seed <= 50; ++seed) {
    Random random(seed);
    const SegmentRows rows = RandomRows(random);
    SegmentRecord segment = SegmentOf(0, 200, "");
    OneObject store;
    store.bytes = EncodeSegment(rows, {keys[seed % 2], 1 + random.Below(600), 0}, &segment);
    EXPECT_EQ(store.bytes.find("secret"), std::string::npos);
    EXPECT_EQ(FetchSegment(store, ShardId{}, segment, keys).value(), rows);
    const SegmentIndex index =
        DecodeSegmentIndex(store.bytes.substr(0, segment.index_bytes), segment, keys).value();
    const std::vector<HistoryRow> wanted = ParseHistoryRows(RowsOf(rows, Series::kEntryRows)).value();
    for (const HistoryRow& row : wanted) {
      const size_t number = index.Find(Series::kEntryRows, row.number).value();
      const SegmentIndex::Block& place = index.blocks[number];
      const auto block =
          DecodeSegmentBlock(index, number, store.bytes.substr(place.offset, place.stored_bytes)).value();
      EXPECT_EQ(*block->From(row.number), row);
    }
    EXPECT_FALSE(index.Find(Series::kEntryRows, 1000).has_value());
  }
}

TEST(SegmentFormat, NoticesEveryChangedByteAndAWrongKey) {
  const ArchiveKeys keys = {std::string(32, 'k')};
  Random random(7);
  SegmentRecord segment = SegmentOf(0, 200, "");
  const std::string object = EncodeSegment(RandomRows(random), {keys[0], 500, 0}, &segment);
  OneObject store;
  for (size_t at = 0; at < object.size(); ++at) {
    store.bytes = object;
    store.bytes[at] = static_cast<char>(object[at] ^ 1);
    ASSERT_TRUE(absl::IsDataLoss(FetchSegment(store, ShardId{}, segment, keys).status())) << at;
  }
  store.bytes = object;
  EXPECT_TRUE(
      absl::IsPermissionDenied(FetchSegment(store, ShardId{}, segment, {std::string(32, 'x')}).status()));
}

TEST(SegmentFormat, TheNameFollowsFromContentClusterAndAttempt) {
  const std::string key(32, 'k');
  Random random(7);
  const SegmentRows rows = RandomRows(random);
  const auto name = [&](const SegmentRows& content, const char* cluster, uint64_t attempt) {
    SegmentRecord segment = SegmentOf(0, 200, "");
    segment.cluster_id = cluster;
    EncodeSegment(content, {key, 500, attempt}, &segment);
    return segment.name;
  };
  EXPECT_EQ(name(rows, "one", 0), name(rows, "one", 0));
  EXPECT_NE(name(rows, "one", 0), name(rows, "two", 0));
  EXPECT_NE(name(rows, "one", 0), name(rows, "one", 1));
  EXPECT_NE(name(rows, "one", 0), name(RandomRows(random), "one", 0));
}

TEST(ArchiveKeyFile, IsReadAsPeopleSaveIt) {
  const std::string text =
      "\xef\xbb\xbf# new\r\n" + std::string(64, 'A') + "\r\n\r\n  " + std::string(64, 'b');
  EXPECT_EQ(ParseArchiveKeys(text).value(), (ArchiveKeys{std::string(32, '\xaa'), std::string(32, '\xbb')}));
  EXPECT_EQ(ParseArchiveKeys("\n" + std::string(63, 'a')).status().message(),
            "line 2 is not a key of 64 hexadecimal digits");
  EXPECT_FALSE(ParseArchiveKeys("# none\n").ok());
}

TEST(ArchiveCatalogTest, RecordsOnlyWhatContinuesOrReplaces) {
  MultisetDigest digest("cluster");
  ArchiveCatalog catalog(ShardId{}, digest, nullptr);
  catalog.Record(SegmentOf(0, 10, "first"), LogIndex{12});
  const Digest after_first = digest.value();
  catalog.Record(SegmentOf(0, 10, "first"), LogIndex{13});
  catalog.Record(SegmentOf(0, 11, "rival"), LogIndex{14});
  catalog.Record(SegmentOf(11, 13, "leaves a hole"), LogIndex{15});
  catalog.Record(SegmentOf(10, 16, "is in the future"), LogIndex{16});
  SegmentRecord replacement = SegmentOf(0, 10, "second");
  replacement.replaces = Sha256("first");
  replacement.chain = Sha256("another journal");
  catalog.Record(replacement, LogIndex{17});
  EXPECT_EQ(digest.value(), after_first);
  replacement.chain = Digest{};
  catalog.Record(replacement, LogIndex{18});
  catalog.Record(SegmentOf(10, 18, "next"), LogIndex{19});
  ASSERT_EQ(catalog.segments().size(), 2U);
  EXPECT_EQ(catalog.EndingAt(LogIndex{10}), replacement);
  EXPECT_EQ(catalog.archived_through(), LogIndex{18});
  EXPECT_TRUE(IsArchiveUnavailable(catalog.Find(Series::kJournal, 3).status()));
}

}  // namespace
}  // namespace paxledger
