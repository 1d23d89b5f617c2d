#include "txn/shard/tables/id_index.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/planted.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kIdElement = 3;
constexpr size_t kLearntBytes = size_t{1} << 20;

void WriteRecord(ByteWriter& out, const IdRecord& record) {
  out.Write(sizeof(Digest) + 2 * ByteCursor::kVarintMax, [&record](ByteCursor& to) {
    to.Fixed(record.digest);
    to.Varint(record.attempt);
    to.Varint(record.body_at.value);
  });
  WriteDecision(out, record.decision);
}

std::string_view EncodeEntry(LogIndex made_by, std::span<const IdRecord> records, ByteBuffer* bytes) {
  bytes->Clear();
  ByteWriter out(bytes);
  out.Varint(made_by.value);
  out.Varint(records.size());
  for (const IdRecord& record : records) WriteRecord(out, record);
  return bytes->view();
}

absl::StatusOr<IdEntry> DecodeEntry(std::string_view bytes) {
  ByteReader in(bytes);
  IdEntry entry;
  entry.made_by = LogIndex{in.Varint()};
  uint64_t count = in.Varint();
  for (uint64_t i = 0; i < count && in.ok(); ++i) {
    IdRecord& record = entry.records.emplace_back();
    record.digest = Digest::FromRaw(in.Raw(32));
    record.attempt = ReadAttempt(in);
    record.body_at = LogIndex{in.Varint()};
    record.decision = ReadDecision(in);
  }
  if (!in.AtEnd()) return absl::DataLossError("the row of an id is damaged");
  return entry;
}

std::string RowKey(ShardId shard, std::string_view key) {
  std::string row;
  row.reserve(kRowPrefixBytes + key.size());
  AppendBigEndian32(&row, shard.value);
  row.push_back(static_cast<char>(TableRow::kId));
  row.append(key);
  return row;
}

auto ElementOf(std::string_view key, const IdRecord& record) {
  return [key, &record](ByteWriter& out) {
    out.U8(kIdElement);
    out.Bytes(key);
    WriteRecord(out, record);
  };
}

IdEntry Decoded(std::string_view version) {
  absl::StatusOr<IdEntry> entry = DecodeEntry(version);
  if (!entry.ok()) StopOnDamage(entry.status());
  return *std::move(entry);
}

}  // namespace

const IdRecord* IdEntry::Find(const Digest& digest) const {
  for (const IdRecord& record : records) {
    if (record.digest == digest) return &record;
  }
  return nullptr;
}

IdIndex::IdIndex(ShardId shard, Engine& engine, MultisetDigest& digest, StateMemory* memory)
    : shard_(shard),
      engine_(engine),
      digest_(digest),
      store_(shard, engine, memory),
      filter_(memory),
      self_(std::make_shared<IdIndex*>(this)) {}

void IdIndex::Know(IdFilter ids) {
  if (Bug("txn.filter_not_recovered")) return;
  filter_ = std::move(ids);
  knows_all_ = true;
}

absl::Status IdIndex::Recover(LogIndex base) {
  base_ = base;
  return LearnRows(RowKey(shard_, {}));
}

absl::Status IdIndex::Recover(const HistoryLayout& layout) {
  has_store_ = true;
  base_ = layout.conversion.base;
  if (!layout.conversion.has_ids()) ForgetRows();
  const absl::Status status = store_.Recover(layout.ids);
  return status.ok() && has_rows_ ? LearnRows(layout.conversion.next) : status;
}

LogIndex IdIndex::CreateStore(uint64_t seed) {
  has_store_ = true;
  store_.Create(seed);
  if (base_ == LogIndex{}) ForgetRows();
  return base_;
}

void IdIndex::ForgetRows() {
  has_rows_ = false;
  filter_ = IdFilter();
  learning_.reset();
}

absl::Status IdIndex::LearnRows(std::string_view begin) {
  if (knows_all_ || Bug("txn.filter_not_recovered")) return absl::OkStatus();
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kTables, begin, PrefixEnd(RowKey(shard_, {})));
  for (size_t learnt = 0; rows->valid(); rows->Next()) {
    if (++learnt > kLearntAtOnce) {
      learning_ = engine_.Snapshot();
      LearnFrom(std::string(rows->key()));
      break;
    }
    filter_.Add(rows->key().substr(kRowPrefixBytes));
  }
  return rows->status();
}

void IdIndex::LearnFrom(std::string begin) {
  auto learn = [this, self = std::weak_ptr<IdIndex*>(self_)](absl::StatusOr<EnginePage> page) {
    // Where rows cannot be read, whoever looks for one of them finds out.
    if (self.expired() || !has_rows_) return;
    learning_failed_ = !page.ok();
    if (learning_failed_) return;
    PackedRowReader rows(page->rows);
    while (rows.Next()) filter_.Add(rows.key().substr(kRowPrefixBytes));
    if (page->next.empty()) {
      learning_.reset();
    } else {
      LearnFrom(std::move(page->next));
    }
  };
  learning_->Read(Table::kTables, std::move(begin), PrefixEnd(RowKey(shard_, {})), kLearntBytes,
                  std::move(learn));
}

absl::StatusOr<std::string> IdIndex::EntryInRow(std::string_view row, LogIndex base) {
  ByteReader in(row);
  if (in.U8() != kVersion) in.Fail();
  std::string_view current = in.Bytes();
  std::string_view before = in.Bytes();
  if (!in.AtEnd()) return absl::DataLossError("the row of an id is damaged");
  for (std::string_view version : {current, before}) {
    ByteReader head(version);
    uint64_t made_by = head.Varint();
    if (!version.empty() && !head.ok()) return absl::DataLossError("the row of an id is damaged");
    bool of_checkpoint = made_by <= base.value || Bug("txn.rows_of_no_checkpoint");
    if (!version.empty() && of_checkpoint) return std::string(version);
  }
  return std::string();
}

std::string IdIndex::ReadStored(std::string_view key) {
  if (!has_store_) return ReadRow(key);
  absl::StatusOr<std::string> entry = store_.Find(key);
  if (!entry.ok() && released_) return {};
  if (!entry.ok()) StopOnDamage(entry.status());
  return entry->empty() && has_rows_ ? ReadRow(key) : *std::move(entry);
}

std::string IdIndex::ReadRow(std::string_view key) {
  if (learning_ == nullptr && !filter_.MayContain(key)) return {};
  absl::StatusOr<std::optional<std::string>> row = engine_.Get(Table::kTables, RowKey(shard_, key));
  if (!row.ok()) StopOnDamage(row.status());
  if (!row->has_value()) return {};
  absl::StatusOr<std::string> version = EntryInRow(**row, base_);
  if (!version.ok()) StopOnDamage(version.status());
  return *std::move(version);
}

void IdIndex::Prefetch(const HashedKey& key) const {
  active_->Prefetch(key);
  frozen_->Prefetch(key);
  if (has_store_) store_.Prefetch(key.bytes);
  if (has_rows_) filter_.Prefetch(key.bytes);
}

const IdEntry* IdIndex::Find(const HashedKey& key) {
  const PackedChanges::Row* changed = active_->Find(key);
  if (changed == nullptr) changed = frozen_->Find(key);
  if (changed != nullptr) {
    loaded_ = Decoded(changed->now);
    return &loaded_;
  }
  if (!has_rows_ && !store_.MayContain(key.bytes)) return nullptr;
  const std::string version = ReadStored(key.bytes);
  if (version.empty()) return nullptr;
  loaded_ = Decoded(version);
  return &loaded_;
}

absl::Status IdIndex::AddRow(std::string_view key, std::string_view value, LogIndex base,
                             MultisetDigest* digest) {
  absl::StatusOr<std::string> version = EntryInRow(value, base);
  if (!version.ok()) return version.status();
  return AddChange(key, *version, {}, digest);
}

absl::Status IdIndex::AddChange(std::string_view key, std::string_view now, std::string_view before,
                                MultisetDigest* digest) {
  const absl::StatusOr<IdEntry> added = now.empty() ? IdEntry() : DecodeEntry(now);
  if (!added.ok()) return added.status();
  const absl::StatusOr<IdEntry> removed = before.empty() ? IdEntry() : DecodeEntry(before);
  if (!removed.ok()) return removed.status();
  for (const IdRecord& record : added->records) digest->AddWritten(ElementOf(key, record));
  for (const IdRecord& record : removed->records) digest->RemoveWritten(ElementOf(key, record));
  return absl::OkStatus();
}

void IdIndex::Put(const HashedKey& key, const IdRecord& record, LogIndex made_by, RowHint hint) {
  const PackedChanges::Row* changed = active_->Find(key);
  if (changed == nullptr) changed = frozen_->Find(key);
  if (changed != nullptr) return PutBeside(key, record, made_by, changed->now);
  if (hint == RowHint::kPossible) {
    if (const std::string stored = ReadStored(key.bytes); !stored.empty())
      return PutBeside(key, record, made_by, stored);
  }
  if (!has_store_) filter_.Add(key.bytes);
  scratch_.Clear();
  ByteWriter entry(&scratch_);
  entry.Varint(made_by.value);
  entry.Varint(1);  // records
  const size_t head_bytes = scratch_.size();
  WriteRecord(entry, record);
  const std::string_view encoded = scratch_.view().substr(head_bytes);
  digest_.AddWritten([&](ByteWriter& out) {
    out.Write(1 + ByteCursor::BytesMax(key.bytes) + encoded.size(), [&](ByteCursor& to) {
      to.U8(kIdElement);
      to.Bytes(key.bytes);
      to.Raw(encoded);
    });
  });
  active_->Put(key, scratch_.view(), {});
}

void IdIndex::PutBeside(const HashedKey& key, const IdRecord& record, LogIndex made_by,
                        std::string_view current) {
  IdEntry entry = Decoded(current);
  digest_.AddWritten(ElementOf(key.bytes, record));
  const auto old = std::find_if(entry.records.begin(), entry.records.end(),
                                [&](const IdRecord& known) { return known.digest == record.digest; });
  if (old == entry.records.end()) {
    entry.records.push_back(record);
  } else {
    digest_.RemoveWritten(ElementOf(key.bytes, *old));
    *old = record;
  }
  active_->Put(key, EncodeEntry(made_by, entry.records, &scratch_), current);
}

std::shared_ptr<const PackedChanges> IdIndex::FreezeChanges() {
  Check(frozen_->empty(), "one checkpoint at a time");
  std::swap(frozen_, active_);
  active_->Clear(frozen_->size());
  return frozen_;
}

absl::AnyInvocable<void(std::string* packed) const> IdIndex::Freeze() {
  if (FreezeChanges()->empty()) return nullptr;
  // Nothing changes there until the rows are written.
  return [shard = shard_, changes = std::shared_ptr<const PackedChanges>(frozen_)](std::string* packed) {
    std::string key = RowKey(shard, {});
    std::string value;
    constexpr size_t kUsualRowBytes = 112;
    packed->reserve(packed->size() + changes->size() * kUsualRowBytes);
    for (const auto& [id, change] : changes->Sorted()) {
      key.resize(kRowPrefixBytes);
      key.append(ToStd(id));
      value.clear();
      ByteWriter out(&value);
      out.U8(kVersion);
      out.Bytes(change.now);
      out.Bytes(change.before);
      AppendPackedRow(packed, key, value);
    }
  };
}

void IdIndex::RowsWritten(LogIndex base) {
  Check(base >= base_, "checkpoints go forward");
  if (!has_store_) base_ = base;
  frozen_->Clear(0);
}

}  // namespace paxledger
