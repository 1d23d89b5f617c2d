#include "backup/copy/spool.h"

#include <rocksdb/db.h>
#include <rocksdb/options.h>

#include <utility>

namespace paxledger::backup {

namespace {

absl::Status SpoolStatus(const rocksdb::Status& status) {
  return status.ok() ? absl::OkStatus()
                     : absl::FailedPreconditionError("cannot use the scratch folder: " + status.ToString());
}

}  // namespace

Spool::Spool(std::unique_ptr<rocksdb::DB> db) : db_(std::move(db)) {}
Spool::Spool(Spool&&) noexcept = default;
Spool& Spool::operator=(Spool&&) noexcept = default;
Spool::~Spool() = default;

absl::StatusOr<Spool> Spool::Open(const std::string& folder) {
  rocksdb::Options options;
  options.create_if_missing = true;
  options.write_buffer_size = 16 << 20;
  options.compression = rocksdb::kNoCompression;
  options.max_open_files = 256;
  options.avoid_flush_during_shutdown = true;
  rocksdb::DB* db = nullptr;
  if (absl::Status opened = SpoolStatus(rocksdb::DB::Open(options, folder, &db)); !opened.ok()) return opened;
  return Spool(std::unique_ptr<rocksdb::DB>(db));
}

void Spool::Put(char section, std::string_view key, std::string_view value) {
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  status_.Update(SpoolStatus(db_->Put(options, key_.assign(1, section).append(key), value)));
}

absl::StatusOr<bool> Spool::Has(char section, std::string_view key) {
  std::string value;
  const rocksdb::Status found = db_->Get({}, key_.assign(1, section).append(key), &value);
  if (!found.ok() && !found.IsNotFound()) return SpoolStatus(found);
  return found.ok();
}

absl::Status Spool::ForEach(
    char section, absl::FunctionRef<absl::Status(std::string_view key, std::string_view value)> take) {
  if (!status_.ok()) return status_;
  rocksdb::ReadOptions options;
  options.fill_cache = false;
  const std::unique_ptr<rocksdb::Iterator> row(db_->NewIterator(options));
  for (row->Seek({&section, 1}); row->Valid() && row->key()[0] == section; row->Next()) {
    absl::Status taken = take(row->key().ToStringView().substr(1), row->value().ToStringView());
    if (!taken.ok()) return taken;
  }
  return SpoolStatus(row->status());
}

}  // namespace paxledger::backup
