#include "txn/shard/transfer_index.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "absl/status/status.h"
#include "base/check.h"
#include "base/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;

/// What the keys of all transfers with this word begin with.
std::string WordKey(ShardId shard, std::string_view ledger, LookupKind kind, std::string_view value) {
  std::string key;
  AppendBigEndian32(&key, shard.value);
  key.push_back(static_cast<char>(TableRow::kLookup));
  key.append(ledger).push_back('\0');
  key.push_back(static_cast<char>(kind));
  AppendBigEndian32(&key, static_cast<uint32_t>(value.size()));
  key.append(value);
  return key;
}

void AppendPlace(std::string* key, const LineKey& place) {
  AppendBigEndian64(key, static_cast<uint64_t>(place.committed_at.value));
  key->append(place.transaction).push_back('\0');
  AppendBigEndian32(key, place.transfer);
}

/// kDataLoss: it is none.
absl::StatusOr<LineKey> PlaceOf(std::string_view bytes) {
  constexpr size_t kTimeBytes = 8;
  constexpr size_t kTailBytes = 5;
  if (bytes.size() <= kTimeBytes + kTailBytes) return absl::DataLossError("the row of a lookup is damaged");
  LineKey place;
  place.committed_at = LogTime{static_cast<int64_t>(ReadBigEndian64(bytes))};
  place.transaction = std::string(bytes.substr(kTimeBytes, bytes.size() - kTimeBytes - kTailBytes));
  place.transfer = ReadBigEndian32(bytes.substr(bytes.size() - 4));
  return place;
}

absl::StatusOr<LogIndex> MadeBy(std::string_view value) {
  ByteReader in(value);
  if (in.U8() != kVersion) in.Fail();
  const LogIndex index{in.Varint()};
  if (!in.AtEnd()) return absl::DataLossError("the row of a lookup is damaged");
  return index;
}

}  // namespace

std::vector<Lookup> LookupsOf(const TransactionView& body) {
  std::vector<Lookup> lookups;
  for (uint32_t i = 0; i < body.transfers.size(); ++i) {
    const TransferView& transfer = body.transfers[i];
    if (IsAboutPlan(transfer.kind))
      continue;  // programs that know no plans would take them for money that moved
    if (!transfer.code.empty()) lookups.push_back({LookupKind::kCode, std::string(transfer.code), i});
    if (!transfer.reference.empty())
      lookups.push_back({LookupKind::kReference, std::string(transfer.reference), i});
  }
  return lookups;
}

void WriteLookup(ByteWriter& out, const Lookup& lookup) {
  out.U8(static_cast<uint8_t>(lookup.kind));
  out.Bytes(lookup.value);
  out.Varint(lookup.transfer);
}

Lookup ReadLookup(ByteReader& in) {
  Lookup lookup;
  const uint8_t kind = in.U8();
  if (kind < static_cast<uint8_t>(LookupKind::kCode) || kind > static_cast<uint8_t>(LookupKind::kReference))
    in.Fail();
  lookup.kind = static_cast<LookupKind>(kind);
  lookup.value = in.Bytes();
  const uint64_t transfer = in.Varint();
  if (transfer >= limits::kTransfersPerTransactionMax) in.Fail();
  lookup.transfer = static_cast<uint32_t>(transfer);
  return lookup;
}

void TransferIndex::Add(std::string_view transaction, const std::vector<Lookup>& lookups,
                        LogTime committed_at, LogIndex index) {
  if (lookups.empty()) return;
  const LedgerKey key = SplitLedgerKey(transaction);
  for (const Lookup& lookup : lookups) {
    std::string row = WordKey(shard_, key.ledger, lookup.kind, lookup.value);
    AppendPlace(&row, {committed_at, key.id, lookup.transfer});
    active_.emplace(std::move(row), index);
  }
}

std::vector<LineKey> TransferIndex::Find(const Range& range, LogIndex as_of) const {
  const std::string word = WordKey(shard_, range.ledger, range.kind, range.value);
  std::string begin = word;
  if (range.after.committed_at != LogTime{}) {
    AppendPlace(&begin, range.after);
    begin.push_back('\0');
  }
  const std::string end = PrefixEnd(word);
  // Rows that were ingested for a checkpoint that a crash prevented come again from the replay: the same ones.
  std::map<std::string, LogIndex, std::less<>> found;
  for (const Rows* rows : {&active_, &frozen_}) {
    size_t taken = 0;
    for (auto at = rows->lower_bound(begin); at != rows->end() && at->first < end && taken < range.limit;
         ++at, ++taken)
      found.insert(*at);
  }
  std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kTables, begin, end);
  for (size_t taken = 0; rows->valid() && taken < range.limit; rows->Next()) {
    absl::StatusOr<LogIndex> made_by = MadeBy(rows->value());
    if (!made_by.ok()) StopOnDamage(made_by.status());
    if (*made_by > as_of) continue;
    found.emplace(rows->key(), *made_by);
    ++taken;
  }
  if (!rows->status().ok()) StopOnDamage(rows->status());
  std::vector<LineKey> places;
  for (const auto& [key, index] : found) {
    if (places.size() == range.limit) break;
    absl::StatusOr<LineKey> place = PlaceOf(std::string_view(key).substr(word.size()));
    if (!place.ok()) StopOnDamage(place.status());
    places.push_back(*std::move(place));
  }
  return places;
}

void TransferIndex::Freeze(std::vector<EngineRow>* rows) {
  Check(frozen_.empty(), "one checkpoint at a time");
  frozen_.swap(active_);
  for (const auto& [key, index] : frozen_) {
    std::string value;
    ByteWriter out(&value);
    out.U8(kVersion);
    out.Varint(index.value);
    rows->push_back({key, std::move(value)});
  }
}

}  // namespace paxledger
