#include "txn/segments/disk_cache.h"

#include <fcntl.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>

namespace paxledger {

struct DiskBlockCache::File {
  File(int opened, uint64_t room) : descriptor(opened), size_max(room) {}
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() { ::close(descriptor); }

  const int descriptor;
  const uint64_t size_max;
  uint64_t size = 0;
};

std::shared_ptr<DiskBlockCache::File> DiskBlockCache::FileToWrite() {
  constexpr size_t kFiles = 8;
  if (!files_.empty() && files_.back()->size < files_.back()->size_max) return files_.back();
  struct statvfs disk{};
  if (::statvfs(folder_.c_str(), &disk) != 0) return nullptr;
  uint64_t room = uint64_t{disk.f_bavail} * disk.f_frsize;
  for (const std::shared_ptr<File>& file : files_) room += file->size;
  if (files_.size() == kFiles) {
    const std::shared_ptr<File> oldest = std::move(files_.front());
    files_.pop_front();
    const std::scoped_lock lock(mutex_);
    std::erase_if(blocks_, [&oldest](const auto& block) { return block.second.file == oldest; });
  }
  const int opened = ::open(folder_.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
  return opened < 0
             ? nullptr
             : files_.emplace_back(std::make_shared<File>(opened, std::min(bytes_max_, room / 4) / kFiles));
}

void DiskBlockCache::Add(const Key& key, const HistoryBlock& block) {
  constexpr size_t kPartBytes = 16 << 10;
  const std::scoped_lock writing(writing_);
  Stored stored{FileToWrite(), {}};
  if (stored.file == nullptr) return;
  File& file = *stored.file;
  if (::pwrite(file.descriptor, block.bytes.data(), block.bytes.size(), static_cast<off_t>(file.size)) !=
      std::ssize(block.bytes))
    return;
  const char* begin = block.bytes.data();
  for (const HistoryRow& row : block.rows) {
    const std::string_view part(begin, row.value.data() + row.value.size());
    if (part.size() < kPartBytes && &row != &block.rows.back()) continue;
    stored.parts.push_back({row.number, file.size, part.size(), Checksum64(part)});
    file.size += part.size();
    begin += part.size();
  }
  const std::scoped_lock lock(mutex_);
  blocks_.insert_or_assign(key, std::move(stored));
}

bool DiskBlockCache::Has(const Key& key) const {
  const std::scoped_lock lock(mutex_);
  return blocks_.contains(key);
}

std::shared_ptr<const HistoryBlock> DiskBlockCache::Find(const Key& key, uint64_t from) {
  const std::scoped_lock lock(mutex_);
  const auto found = blocks_.find(key);
  if (found == blocks_.end()) return nullptr;
  const auto& [file, parts] = found->second;
  const auto part = std::ranges::lower_bound(parts.begin(), parts.end() - 1, from, {}, &Part::last);
  auto block = std::make_shared<HistoryBlock>();
  block->bytes.resize(part->size);
  if (::pread(file->descriptor, block->bytes.data(), part->size, static_cast<off_t>(part->offset)) ==
          std::ssize(block->bytes) &&
      Checksum64(block->bytes) == part->checksum)
    block->rows = ParseHistoryRows(block->bytes).value_or(std::vector<HistoryRow>());
  if (!block->rows.empty()) return block;
  blocks_.erase(found);
  return nullptr;
}

void DiskBlockCache::Clear() {
  const std::scoped_lock writing(writing_);
  const std::deque<std::shared_ptr<File>> closed_last = std::exchange(files_, {});
  const std::scoped_lock lock(mutex_);
  blocks_.clear();
}

}  // namespace paxledger
