#include "audit/fold/scratch.h"

#include <fcntl.h>
#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/table.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <sstream>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/sha256_stream.h"

namespace paxledger::audit {
namespace {

constexpr uint8_t kVersion = 4;
constexpr uint8_t kVersionWithoutRows = 3;
constexpr size_t kSignatureBytes = 64;
constexpr size_t kMemtableBytes = 16 << 20;
constexpr double kFilterBitsPerId = 10;
// Whatever the number of ids.
constexpr size_t kCacheBytes = 32 << 20;
constexpr int kOpenFilesMax = 64;
constexpr int kFileGrowthPerLevel = 8;
constexpr char kRunKey[] = "\x01run";  // no id begins so

rocksdb::Slice SliceOf(std::string_view bytes) { return {bytes.data(), bytes.size()}; }

std::string KeyOfRow(std::string_view key) { return std::string("\x06").append(key); }

rocksdb::Options OptionsOf() {
  rocksdb::Options options;
  options.create_if_missing = true;
  options.write_buffer_size = kMemtableBytes;
  options.memtable_whole_key_filtering = true;
  options.memtable_prefix_bloom_size_ratio = 0.05;
  options.compression = rocksdb::kNoCompression;
  options.max_open_files = kOpenFilesMax;
  // By default the open files are divided among 64 caches. Two files that shared one would evict each other at every lookup.
  options.table_cache_numshardbits = 0;
  // Files grow with their level, so that each level has only a few and all of them can stay open.
  options.target_file_size_multiplier = kFileGrowthPerLevel;
  rocksdb::BlockBasedTableOptions table;
  // Nearly every id that is looked up is new.
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(kFilterBitsPerId));
  table.block_cache = rocksdb::NewLRUCache(kCacheBytes);
  table.cache_index_and_filter_blocks = true;
  // In pieces, since all of a file's would not fit.
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return options;
}

std::string SignedText(std::string_view checkpoint) {
  return absl::StrCat("paxledger audit checkpoint 1\n", Sha256(checkpoint).hex());
}

bool SyncFolder(const std::string& path) {
  const int folder = open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = folder >= 0 && fsync(folder) == 0;
  if (folder >= 0) close(folder);
  return synced;
}

/// In the place of what is there, whole or not at all. Durable when it returns.
absl::Status ReplaceFile(const std::string& folder, const std::string& name, std::string_view bytes) {
  const std::string path = absl::StrCat(folder, "/", name);
  const std::string fresh = path + ".new";
  const int file = open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  bool written = file >= 0;
  while (written && !bytes.empty()) {
    const ssize_t n = write(file, bytes.data(), bytes.size());
    written = n > 0;
    if (written) bytes.remove_prefix(static_cast<size_t>(n));
  }
  written = written && fsync(file) == 0;
  if (file >= 0) close(file);
  if (written && rename(fresh.c_str(), path.c_str()) == 0 && SyncFolder(folder)) return absl::OkStatus();
  return absl::UnavailableError(absl::StrCat(path, " cannot be written"));
}

}  // namespace

absl::StatusOr<std::unique_ptr<Scratch>> Scratch::Open(const std::string& folder,
                                                       std::optional<SigningKey> key) {
  // In a node the threads are those of the engine too, which has one of each kind: an audit must not keep it busy.
  for (const rocksdb::Env::Priority kind : {rocksdb::Env::HIGH, rocksdb::Env::LOW})
    rocksdb::Env::Default()->IncBackgroundThreadsIfNeeded(2, kind);
  rocksdb::DB* db = nullptr;
  const rocksdb::Status opened = rocksdb::DB::Open(OptionsOf(), folder, &db);
  if (!opened.ok()) return absl::InvalidArgumentError(absl::StrCat(folder, ": ", opened.ToString()));
  std::unique_ptr<Scratch> scratch(new Scratch(folder, std::unique_ptr<rocksdb::DB>(db), std::move(key)));
  if (absl::Status read = scratch->ReadCheckpoint(); !read.ok()) return read;
  if (absl::Status begun = scratch->BeginRun(); !begun.ok()) return begun;
  if (scratch->saved_accounts_.has_value() && scratch->saved_accounts_ != scratch->HashAccounts())
    return absl::DataLossError(absl::StrCat("the accounts in ", folder,
                                            " were altered or damaged: remove the folder to start again"));
  return scratch;
}

Scratch::Scratch(std::string folder, std::unique_ptr<rocksdb::DB> db, std::optional<SigningKey> key)
    : folder_(std::move(folder)), db_(std::move(db)), key_(std::move(key)) {}
Scratch::~Scratch() = default;

absl::Status Scratch::ReadCheckpoint() {
  const std::string path = folder_ + "/checkpoint";
  std::ifstream file(path, std::ios::binary);
  if (!file || !key_.has_value()) return absl::OkStatus();
  std::ostringstream content;
  content << file.rdbuf();
  const std::string bytes = std::move(content).str();
  if (!bytes.empty() && bytes.front() != kVersion && bytes.front() != kVersionWithoutRows)
    return absl::DataLossError(
        absl::StrCat(path, " was written by a different version: remove the folder to start again"));
  const absl::Status damaged = absl::DataLossError(absl::StrCat(
      path, " was altered or damaged, or signed with another key: remove the folder to start again"));
  if (bytes.size() < kSignatureBytes) return damaged;
  const std::string_view body = std::string_view(bytes).substr(0, bytes.size() - kSignatureBytes);
  if (!key_->public_key().Verifies(SignedText(body), std::string_view(bytes).substr(body.size())))
    return damaged;
  ByteReader in(body);
  in.U8();  // the version
  run_ = in.Varint();
  for (uint64_t n = in.Varint(); n > 0 && in.ok(); --n) lost_.push_back(in.Varint());
  saved_ = in.Bytes();
  if (bytes.front() == kVersion) saved_accounts_ = Digest::FromRaw(in.Raw(32));
  return in.AtEnd() ? absl::OkStatus() : damaged;
}

// Whatever began since the checkpoint came to nothing.
absl::Status Scratch::BeginRun() {
  const uint64_t saved_by = run_;
  const rocksdb::Status found = db_->Get(rocksdb::ReadOptions(), kRunKey, &value_);
  if (found.ok()) {
    ByteReader in(value_);
    run_ = std::max(run_, in.Varint());
  }
  for (uint64_t run = saved_by + 1; run <= run_; ++run) lost_.push_back(run);
  ++run_;
  std::string number;
  ByteWriter(&number).Varint(run_);
  rocksdb::WriteOptions options;
  options.sync = true;
  const rocksdb::Status put = db_->Put(options, kRunKey, number);
  if (put.ok()) return absl::OkStatus();
  return absl::UnavailableError(absl::StrCat(folder_, ": ", put.ToString()));
}

std::optional<IdFate> Scratch::Find(std::string_view key) {
  const rocksdb::Status found = db_->Get(rocksdb::ReadOptions(), SliceOf(key), &value_);
  if (found.IsNotFound()) return std::nullopt;
  ByteReader in(value_);
  const uint64_t run = in.Varint();
  IdFate fate;
  fate.kind = static_cast<IdFate::Kind>(in.U8());
  fate.body = in.U64();
  fate.at_us = in.I64();
  if (in.remaining() > 0) fate.figure = in.U128();
  if (!found.ok() || !in.AtEnd()) {
    status_ = absl::DataLossError(absl::StrCat(folder_, " is damaged: ", found.ToString()));
    return std::nullopt;
  }
  if (std::binary_search(lost_.begin(), lost_.end(), run)) return std::nullopt;
  return fate;
}

void Scratch::Put(std::string_view key, const IdFate& fate) {
  value_.clear();
  ByteWriter out(&value_);
  out.Varint(run_);
  out.U8(static_cast<uint8_t>(fate.kind));
  out.U64(fate.body);
  out.I64(fate.at_us);
  if (fate.figure != 0) out.U128(fate.figure);
  rocksdb::WriteOptions options;
  options.disableWAL = true;  // `Save` makes it durable
  const rocksdb::Status put = db_->Put(options, SliceOf(key), value_);
  if (!put.ok()) status_ = absl::UnavailableError(absl::StrCat(folder_, ": ", put.ToString()));
}

class Scratch::Cursor : public RowCursor {
 public:
  Cursor(Scratch& scratch, const std::string& prefix, std::string_view first)
      : scratch_(scratch), end_(prefix) {
    end_.resize(end_.find_last_not_of('\xFF') + 1);
    ++end_.back();
    bound_ = end_;
    rocksdb::ReadOptions options;
    options.iterate_upper_bound = &bound_;
    options.fill_cache = prefix.size() > 2;  // not for a whole table
    rows_.reset(scratch.db_->NewIterator(options));
    rows_->Seek(prefix + std::string(first));
  }

  bool Next() override {
    if (!value_.empty()) rows_->Next();
    for (value_ = {}; rows_->Valid(); rows_->Next()) {
      value_ = scratch_.VisibleValue(rows_->value().ToStringView());
      if (!value_.empty()) return true;
    }
    scratch_.NoteError(rows_->status());
    return false;
  }
  std::string_view key() const override { return rows_->key().ToStringView().substr(1); }
  std::string_view value() const override { return value_; }

 private:
  Scratch& scratch_;
  std::string end_;
  rocksdb::Slice bound_;
  std::unique_ptr<rocksdb::Iterator> rows_;
  std::string_view value_;
};

void Scratch::NoteError(const rocksdb::Status& status) {
  if (!status.ok() && !status.IsNotFound())
    status_ = absl::UnavailableError(absl::StrCat(folder_, ": ", status.ToString()));
}

std::string_view Scratch::VisibleValue(std::string_view stored, uint64_t ignored_run) {
  if (stored.empty()) return {};
  ByteReader in(stored);
  const uint64_t run = in.Varint();
  const std::string_view value = in.Bytes();
  if (!in.ok()) NoteError(rocksdb::Status::Corruption("a row is malformed"));
  if (run != ignored_run && !std::ranges::binary_search(lost_, run)) return value;
  return HasCheckpoint() ? in.Raw(in.remaining()) : std::string_view();
}

std::string_view Scratch::ReadStored(const std::string& key) {
  const rocksdb::Status found = db_->Get(rocksdb::ReadOptions(), key, &value_);
  NoteError(found);
  return found.ok() ? value_ : std::string_view();
}

std::string Scratch::GetRow(std::string_view key) {
  return std::string(VisibleValue(ReadStored(KeyOfRow(key))));
}

void Scratch::PutRow(std::string_view key, std::string_view value, RowAge age) {
  const std::string stored_key = KeyOfRow(key);
  std::string stored;
  ByteWriter out(&stored);
  out.Varint(run_);
  out.Bytes(value);
  // A row that this audit has erased looks new, but has a saved value.
  has_erased_ = has_erased_ || value.empty();
  if (HasCheckpoint() && (age == RowAge::kStored || has_erased_))
    out.Raw(VisibleValue(ReadStored(stored_key), run_));
  rocksdb::WriteOptions options;
  options.disableWAL = true;
  NoteError(db_->Put(options, stored_key, stored));
}

std::unique_ptr<RowCursor> Scratch::ScanRows(std::string_view prefix, std::string_view first) {
  return std::make_unique<Cursor>(*this, KeyOfRow(prefix), first);
}

void Scratch::DiscardRows(std::string_view begin, std::string_view end) {
  NoteError(
      db_->DeleteRange(rocksdb::WriteOptions(), db_->DefaultColumnFamily(), KeyOfRow(begin), KeyOfRow(end)));
}

Digest Scratch::HashAccounts() {
  Sha256Stream hash;
  std::string row;
  for (const auto rows = ScanRows(std::string(1, static_cast<char>(StateTable::kAccounts)), ""); rows->Next();
       row.clear()) {
    ByteWriter out(&row);
    out.Bytes(rows->key());
    out.Bytes(rows->value());
    hash.Add(row);
  }
  return hash.End();
}

bool Scratch::Clear() {
  if (unlink((folder_ + "/checkpoint").c_str()) != 0 || !SyncFolder(folder_)) return false;
  saved_.clear();
  NoteError(db_->DeleteRange(rocksdb::WriteOptions(), db_->DefaultColumnFamily(), "", "\xFF"));
  NoteError(db_->CompactRange(rocksdb::CompactRangeOptions(), nullptr, nullptr));
  run_ = 0;
  lost_.clear();
  status_.Update(BeginRun());
  return status_.ok();
}

absl::Status Scratch::Save(std::string_view saved) {
  Check(key_.has_value(), "what is saved is signed");
  if (!status_.ok()) return status_;
  const rocksdb::Status flushed = db_->Flush(rocksdb::FlushOptions());
  if (!flushed.ok()) return absl::UnavailableError(absl::StrCat(folder_, ": ", flushed.ToString()));
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.Varint(run_);
  out.Varint(lost_.size());
  for (uint64_t run : lost_) out.Varint(run);
  out.Bytes(saved);
  out.Raw(HashAccounts().view());
  out.Raw(key_->Sign(SignedText(bytes)));
  return ReplaceFile(folder_, "checkpoint", bytes);
}

absl::Status Scratch::SaveAndContinue(std::string_view saved) {
  // After a failure, it is unknown which checkpoint the next audit will find, so nothing more may be saved.
  status_ = Save(saved);
  if (status_.ok()) status_ = BeginRun();
  return status_;
}

}  // namespace paxledger::audit
