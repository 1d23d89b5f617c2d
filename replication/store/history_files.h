#pragma once

#include <cstddef>
#include <memory>
#include <string_view>

#include "rocksdb/db.h"
#include "rocksdb/table_properties.h"

namespace paxledger {

/// Keys of kHistory that share this many bytes (a shard and a kind) form one ascending series. No ingested file spans two series, so a new
/// file overlaps no other, goes to the lowest level and stays there.
inline constexpr size_t kSeriesPrefixBytes = 5;

/// By its first bytes, compression would gain nothing, as for Merkle tiles and blocks of ids.
bool IsMostlyHashes(std::string_view value);

/// Makes RocksDB compact each file that has a range deletion. Nothing else would carry the deletion down to the rows that it covers.
std::shared_ptr<rocksdb::TablePropertiesCollectorFactory> CompactRangeDeletions();

/// Joins adjacent small files of each series, so that light traffic does not leave a great number of them. Large files are not touched.
void JoinSmallFiles(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family);

}  // namespace paxledger
