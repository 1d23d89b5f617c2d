#include "txn/shard/id_store/id_store_check.h"

#include "base/bytes.h"
#include "txn/shard/id_store/run_filter.h"
#include "txn/shard/tables/id_index.h"

namespace paxledger {
namespace {

uint64_t HashOf(const IdPointer& pointer) {
  return Checksum64({reinterpret_cast<const char*>(&pointer), sizeof(pointer)});
}

absl::Status Expect(bool holds) {
  return holds ? absl::OkStatus()
               : absl::DataLossError("the blocks, runs and filters of the id store do not match");
}

}  // namespace

absl::Status IdStoreCheck::AddRun(std::string_view value) {
  const absl::StatusOr<IdRun> run = IdRun::Decode(value);
  if (!run.ok()) return run.status();
  runs_.emplace(run->number, *run);
  runs_checksum_ += Checksum64(value);
  rows_due_ += run->pages() + 1;
  return absl::OkStatus();
}

absl::Status IdStoreCheck::AddPage(std::string_view key, std::string_view value) {
  if (key.size() != sizeof(uint64_t) + sizeof(uint32_t)) return Expect(false);
  const auto found = runs_.find(ReadBigEndian64(key));
  const uint32_t page = ReadBigEndian32(key.substr(sizeof(uint64_t)));
  if (found == runs_.end() || page >= found->second.pages())
    return absl::OkStatus();  // of an interrupted checkpoint
  const IdRun& run = found->second;
  --rows_due_;
  if (page == 0) pointers_.clear();
  if (absl::Status read = run.ReadPage(page, value, &pointers_); !read.ok() || page + 1 < run.pages())
    return read;
  for (const IdPointer& pointer : pointers_) unmatched_ += HashOf(pointer);
  return Expect(pointers_.size() == run.size &&
                Checksum64(RunFilter::Build(pointers_)) == run.filter_checksum);
}

absl::Status IdStoreCheck::AddFilter(std::string_view key, std::string_view value) {
  if (key.size() != sizeof(uint64_t)) return Expect(false);
  const auto found = runs_.find(ReadBigEndian64(key));
  if (found == runs_.end()) return absl::OkStatus();
  --rows_due_;
  return Expect(Checksum64(value) == found->second.filter_checksum);
}

absl::Status IdStoreCheck::AddBlock(std::string_view key, std::string_view value, MultisetDigest* digest) {
  if (key.size() != sizeof(uint64_t)) return Expect(false);
  const uint64_t block = ReadBigEndian64(key);
  if (block >= head_.blocks) return absl::OkStatus();
  --rows_due_;
  IdBlockReader changes(value);
  while (changes.Next()) {
    unmatched_ -= HashOf({IdFingerprint(head_.seed, changes.key()), block});
    if (absl::Status added = IdIndex::AddChange(changes.key(), changes.now(), changes.before(), digest);
        !added.ok())
      return added;
  }
  return Expect(changes.ok());
}

absl::Status IdStoreCheck::End() const {
  return Expect(runs_checksum_ == head_.runs_checksum && rows_due_ == 0 && unmatched_ == 0);
}

}  // namespace paxledger
