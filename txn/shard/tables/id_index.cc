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
  out.Raw(record.digest.view());
  out.Varint(record.attempt);
  out.Varint(record.body_at.value);
  WriteDecision(out, record.decision);
}

void EncodeEntry(const IdEntry& entry, std::string* bytes) {
  bytes->clear();
  ByteWriter out(bytes);
  out.Varint(entry.made_by.value);
  out.Varint(entry.records.size());
  for (const IdRecord& record : entry.records) WriteRecord(out, record);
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

// The newest version that a reader at checkpoint `base` may see.
absl::StatusOr<std::string> VisibleVersion(std::string_view row, LogIndex base) {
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

std::string RowKey(ShardId shard, std::string_view key) {
  std::string row;
  row.reserve(kRowPrefixBytes + key.size());
  AppendBigEndian32(&row, shard.value);
  row.push_back(static_cast<char>(TableRow::kId));
  row.append(key);
  return row;
}

/// `bytes`: room.
Digest ElementOf(const MultisetDigest& digest, std::string_view key, const IdRecord& record,
                 std::string* bytes) {
  bytes->clear();
  ByteWriter out(bytes);
  out.U8(kIdElement);
  out.Bytes(key);
  WriteRecord(out, record);
  return digest.Element(*bytes);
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
      filter_(memory),
      self_(std::make_shared<IdIndex*>(this)) {}

void IdIndex::Know(IdFilter ids) {
  if (Bug("txn.filter_not_recovered")) return;
  filter_ = std::move(ids);
  knows_all_ = true;
}

absl::Status IdIndex::Recover(LogIndex base) {
  base_ = base;
  if (knows_all_ || Bug("txn.filter_not_recovered")) return absl::OkStatus();
  std::unique_ptr<EngineCursor> rows =
      engine_.Scan(Table::kTables, RowKey(shard_, {}), PrefixEnd(RowKey(shard_, {})));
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
    if (self.expired() || !page.ok()) return;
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

std::string IdIndex::ReadRow(std::string_view key) {
  if (learning_ == nullptr && !filter_.MayContain(key)) return {};
  absl::StatusOr<std::optional<std::string>> row = engine_.Get(Table::kTables, RowKey(shard_, key));
  if (!row.ok()) StopOnDamage(row.status());
  if (!row->has_value()) return {};
  absl::StatusOr<std::string> version = VisibleVersion(**row, base_);
  if (!version.ok()) StopOnDamage(version.status());
  return *std::move(version);
}

void IdIndex::Prefetch(std::string_view key) const {
  active_->Prefetch(key);
  frozen_->Prefetch(key);
  filter_.Prefetch(key);
}

const IdEntry* IdIndex::Find(std::string_view key) {
  const PackedChanges::Row* changed = active_->Find(key);
  if (changed == nullptr) changed = frozen_->Find(key);
  if (changed != nullptr) {
    loaded_ = Decoded(changed->now);
    return &loaded_;
  }
  const std::string version = ReadRow(key);
  if (version.empty()) return nullptr;
  loaded_ = Decoded(version);
  return &loaded_;
}

absl::Status IdIndex::AddRow(std::string_view key, std::string_view value, LogIndex base,
                             MultisetDigest* digest) {
  absl::StatusOr<std::string> version = VisibleVersion(value, base);
  if (!version.ok()) return version.status();
  if (version->empty()) return absl::OkStatus();
  absl::StatusOr<IdEntry> entry = DecodeEntry(*version);
  if (!entry.ok()) return entry.status();
  std::string room;
  for (const IdRecord& record : entry->records) digest->Add(ElementOf(*digest, key, record, &room));
  return absl::OkStatus();
}

void IdIndex::Put(std::string_view key, IdRecord record, LogIndex made_by, RowHint hint) {
  std::string row;
  std::string_view before;
  IdEntry entry;
  if (const PackedChanges::Row* changed = active_->Find(key)) {
    entry = Decoded(changed->now);
  } else if (const PackedChanges::Row* frozen = frozen_->Find(key)) {
    before = frozen->now;
  } else if (hint == RowHint::kPossible) {
    row = ReadRow(key);
    before = row;
  }
  if (!before.empty()) entry = Decoded(before);
  if (entry.records.empty()) filter_.Add(key);
  entry.made_by = made_by;
  digest_.Add(ElementOf(digest_, key, record, &element_));
  const auto old = std::find_if(entry.records.begin(), entry.records.end(),
                                [&](const IdRecord& known) { return known.digest == record.digest; });
  if (old == entry.records.end()) {
    entry.records.push_back(record);
  } else {
    digest_.Remove(ElementOf(digest_, key, *old, &element_));
    *old = record;
  }
  EncodeEntry(entry, &scratch_);
  active_->Put(key, scratch_, before);
}

absl::AnyInvocable<void(std::string* packed) const> IdIndex::Freeze() {
  Check(frozen_->empty(), "one checkpoint at a time");
  std::swap(frozen_, active_);
  active_->Clear(frozen_->size());
  if (frozen_->empty()) return nullptr;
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
  base_ = base;
  frozen_->Clear(0);
}

}  // namespace paxledger
