#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>

#include <utility>

#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "base/durable_file.h"
#include "warehouse/usage/usage_store.h"

namespace paxledger::warehouse {
namespace {

rocksdb::Options DatabaseOptions() {
  rocksdb::Options options;
  options.create_if_missing = true;
  options.write_buffer_size = 16 << 20;
  options.memtable_whole_key_filtering = true;
  options.memtable_prefix_bloom_size_ratio = 0.05;
  options.compression = rocksdb::kNoCompression;  // most keys are hashes
  options.max_open_files = 256;
  options.table_cache_numshardbits = 0;
  options.target_file_size_multiplier = 8;  // so that all files can stay open
  options.keep_log_file_num = 2;
  rocksdb::BlockBasedTableOptions table;
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));  // nearly every id that is looked up is new
  table.block_cache = rocksdb::NewLRUCache(32 << 20);
  table.cache_index_and_filter_blocks = true;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return options;
}

class UsageFolder : public UsageStore {
 public:
  UsageFolder(std::string folder, rocksdb::DB* db) : folder_(std::move(folder)), db_(db) {}

  absl::StatusOr<std::string> Get(std::string_view key) override {
    std::string value;
    const rocksdb::Status read = db_->Get({}, key, &value);
    if (!read.ok() && !read.IsNotFound()) return StatusOf(read);
    return value;
  }

  absl::Status Scan(std::string_view first, std::string_view end, Visitor visit) override {
    const std::unique_ptr<rocksdb::Iterator> at(db_->NewIterator({}));
    for (at->Seek(first); at->Valid() && at->key().ToStringView() < end; at->Next())
      visit(at->key().ToStringView(), at->value().ToStringView());
    return StatusOf(at->status());
  }

  absl::Status Write(const Rows& rows) override {
    rocksdb::WriteBatch batch;
    for (const auto& [key, value] : rows) {
      if (const rocksdb::Status added = batch.Put(key, value); !added.ok()) return StatusOf(added);
    }
    return Commit(&batch);
  }

  absl::Status Clear() override {
    rocksdb::WriteBatch batch;
    const rocksdb::Status added = batch.DeleteRange("", "\xff");  // each key begins with a letter
    return added.ok() ? Commit(&batch) : StatusOf(added);
  }

 private:
  absl::Status Commit(rocksdb::WriteBatch* batch) {
    rocksdb::WriteOptions options;
    options.sync = true;
    return StatusOf(db_->Write(options, batch));
  }

  absl::Status StatusOf(const rocksdb::Status& status) const {
    if (status.ok()) return absl::OkStatus();
    return absl::InternalError(absl::StrCat("the state folder ", folder_, " failed: ", status.ToString()));
  }

  std::string folder_;
  std::unique_ptr<rocksdb::DB> db_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<UsageStore>> OpenUsageFolder(const std::string& folder) {
  if (const absl::Status made = MakeFolder(folder, 0700); !made.ok())
    return absl::FailedPreconditionError(made.message());
  rocksdb::DB* db = nullptr;
  // In a subfolder, so that it cannot open the database of an audit or a node by mistake.
  const rocksdb::Status opened = rocksdb::DB::Open(DatabaseOptions(), folder + "/usage", &db);
  if (opened.ok()) return std::make_unique<UsageFolder>(folder, db);
  if (absl::StrContains(opened.ToString(), "While lock file"))
    return absl::FailedPreconditionError(
        absl::StrCat("another process is using the state folder ", folder, ". Wait until it ends"));
  return absl::FailedPreconditionError(absl::StrCat("the state folder ", folder,
                                                    " cannot be opened: ", opened.ToString(),
                                                    ". If it is damaged, remove it to count again"));
}

}  // namespace paxledger::warehouse
