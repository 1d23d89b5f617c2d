#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "base/digest.h"
#include "txn/shard/archive/history_block.h"

namespace paxledger {

/// Keeps fetched blocks of the archive on the node's disk, so that an export, which goes from account to account, fetches each only once.
/// The files have no names, so they end with the process. The oldest is dropped first. Any failure is a miss.
/// Threads: any.
class DiskBlockCache {
 public:
  using Key = std::pair<Digest, size_t>;  // a segment's name, and the number of a block

  /// It never takes more than a quarter of the space that would be free without it.
  DiskBlockCache(std::string folder, uint64_t bytes_max)
      : folder_(std::move(folder)), bytes_max_(bytes_max) {}

  /// It writes, so do not call it on the event loop.
  void Add(const Key& key, const HistoryBlock& block);
  bool Has(const Key& key) const;
  /// A part of the block that has its first row from `from` on. Null: it is not here.
  std::shared_ptr<const HistoryBlock> Find(const Key& key, uint64_t from);
  /// Frees the disk.
  void Clear();

 private:
  struct File;
  struct Part {
    uint64_t last = 0;  // row
    uint64_t offset = 0;
    uint64_t size = 0;
    uint64_t checksum = 0;
  };
  struct Stored {
    std::shared_ptr<File> file;
    std::vector<Part> parts;
  };

  /// The file that has room for the next block, or null.
  std::shared_ptr<File> FileToWrite();

  const std::string folder_;
  const uint64_t bytes_max_;
  std::mutex writing_;  // guards `files_`, and is taken first
  std::deque<std::shared_ptr<File>> files_;
  mutable std::mutex mutex_;  // guards `blocks_`
  std::map<Key, Stored> blocks_;
};

}  // namespace paxledger
