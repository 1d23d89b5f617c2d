#include "replication/store/history_files.h"

#include <bitset>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "rocksdb/metadata.h"

namespace paxledger {
namespace {

constexpr uint64_t kSmallFileBytes = 1 << 20;
constexpr size_t kFilesPerJoin = 16;

class RangeDeletionCollector : public rocksdb::TablePropertiesCollector {
 public:
  rocksdb::Status AddUserKey(const rocksdb::Slice& /*key*/, const rocksdb::Slice& /*value*/,
                             rocksdb::EntryType type, rocksdb::SequenceNumber /*sequence*/,
                             uint64_t /*file_size*/) override {
    found_ = found_ || type == rocksdb::kEntryRangeDeletion;
    return rocksdb::Status::OK();
  }
  rocksdb::Status Finish(rocksdb::UserCollectedProperties* /*properties*/) override {
    return rocksdb::Status::OK();
  }
  rocksdb::UserCollectedProperties GetReadableProperties() const override { return {}; }
  const char* Name() const override { return "RangeDeletionCollector"; }
  bool NeedCompact() const override { return found_; }

 private:
  bool found_ = false;
};

class RangeDeletionCollectors : public rocksdb::TablePropertiesCollectorFactory {
 public:
  rocksdb::TablePropertiesCollector* CreateTablePropertiesCollector(Context /*context*/) override {
    return std::make_unique<RangeDeletionCollector>().release();
  }
  const char* Name() const override { return "RangeDeletionCollectors"; }
};

std::string_view SeriesOf(std::string_view key) { return key.substr(0, kSeriesPrefixBytes); }

}  // namespace

bool IsMostlyHashes(std::string_view value) {
  std::bitset<256> seen;
  for (const char byte : value.substr(0, 512)) seen.set(static_cast<uint8_t>(byte));
  return seen.count() > 180;  // 512 random bytes have about 221 different values, and text has fewer than 100
}

std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> CompactRangeDeletions() {
  return std::make_shared<RangeDeletionCollectors>();
}

void JoinSmallFiles(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family) {
  rocksdb::ColumnFamilyMetaData metadata;
  db.GetColumnFamilyMetaData(family, &metadata);
  const rocksdb::LevelMetaData& lowest = metadata.levels.back();
  rocksdb::CompactionOptions options;
  options.compression = rocksdb::kDisableCompressionOption;  // use the family's setting
  std::vector<std::string> adjacent;
  std::string_view series;
  for (const rocksdb::SstFileMetaData& file : lowest.files) {
    const bool small = file.size < kSmallFileBytes && !file.being_compacted;
    if (!small || SeriesOf(file.smallestkey) != series) adjacent.clear();
    series = SeriesOf(file.largestkey);
    if (small) adjacent.push_back(file.name);
    if (adjacent.size() < kFilesPerJoin) continue;
    // A conflict or a lack of space leaves the files for the next call. A failed write stops the process through the error listener.
    db.CompactFiles(options, family, adjacent, lowest.level).PermitUncheckedError();
    adjacent.clear();
  }
}

}  // namespace paxledger
