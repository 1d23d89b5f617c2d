#include "api/v1/requests/cursors.h"

#include <algorithm>

#include "absl/strings/escaping.h"
#include "base/bytes.h"
#include "base/digest.h"
#include "base/limits.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"

namespace paxledger {

namespace {

constexpr uint8_t kStatementVersion = 2;
constexpr uint8_t kEventsVersion = 3;
constexpr uint8_t kTransfersVersion = 4;
constexpr uint8_t kEventsOfRestoredVersion = 5;
constexpr uint8_t kKeptVersion = 6;
constexpr uint8_t kCrossLedgerEventsVersion = 7;
constexpr uint8_t kSparseEventsVersion = 8;
constexpr uint8_t kSettlementLinesVersion = 20;
constexpr size_t kSumBytes = 4;

std::string Seal(std::string bytes) {
  ByteWriter(&bytes).U32(static_cast<uint32_t>(Checksum64(bytes)));
  return absl::WebSafeBase64Escape(bytes);
}

/// The bytes that were sealed under `version`; nullopt: this is no such cursor.
std::optional<std::string> Unseal(std::string_view text, uint8_t version) {
  std::string bytes;
  if (!absl::WebSafeBase64Unescape(ToAbsl(text), &bytes) || bytes.size() <= kSumBytes) return std::nullopt;
  const std::string_view sealed(bytes.data(), bytes.size() - kSumBytes);
  ByteReader sum(std::string_view(bytes).substr(sealed.size()));
  const bool intact = sum.U32() == static_cast<uint32_t>(Checksum64(sealed));
  if (!intact || static_cast<uint8_t>(bytes[0]) != version) return std::nullopt;
  return std::string(sealed.substr(1));
}

/// What a cursor says goes to other nodes, which mind the bounds.
LogTime ReadLogTime(ByteReader& in) {
  const int64_t at = in.I64();
  if (at < 0 || at > kLogTimeMaxUs) in.Fail();
  return LogTime{at};
}

/// What level 7 adds to a place ends its cursor, and only if there is any.
void WriteStrictPlace(ByteWriter& out, const LineKey& place) {
  if (place.vote == VotePosition{} && place.ledger.empty()) return;
  out.Varint(place.vote.entry.value);
  out.U32(place.vote.command);
  out.Bytes(place.ledger);
}

void ReadStrictPlace(ByteReader& in, LineKey* place) {
  if (in.remaining() == 0) return;
  place->vote = {LogIndex{in.Varint()}, in.U32()};
  place->ledger = in.Bytes();
  const auto is_printable = [](char c) { return static_cast<unsigned char>(c) > ' '; };
  if (place->ledger.size() > limits::kLedgerBytesMax || !std::ranges::all_of(place->ledger, is_printable))
    in.Fail();
  if (place->vote.entry == LogIndex{} && (place->vote.command != 0 || place->ledger.empty())) in.Fail();
}

void WriteEventPosition(ByteWriter& out, QueuePosition position) {
  out.Varint(position.batch.value);
  out.Varint(position.item);
}

QueuePosition ReadEventPosition(ByteReader& in) {
  const LogIndex batch{in.Varint()};
  const uint64_t item = in.Varint();
  if (item > UINT32_MAX) in.Fail();
  return {batch, static_cast<uint32_t>(item)};
}

/// Leaves out the shards without a position, which are nearly all for a ledger that stays on one shard.
std::string EncodeSparseEventsCursor(const EventsCursor& cursor) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kSparseEventsVersion);
  out.U32(cursor.era);
  out.U8(cursor.cross_ledger ? 1 : 0);
  out.Bytes(cursor.ledger);
  out.Varint(cursor.positions.size());
  for (size_t shard = 0; shard < cursor.positions.size(); ++shard) {
    if (cursor.positions[shard] == QueuePosition{}) continue;
    out.Varint(shard);
    WriteEventPosition(out, cursor.positions[shard]);
  }
  return Seal(std::move(bytes));
}

std::optional<EventsCursor> DecodeSparseEventsCursor(std::string_view bytes) {
  ByteReader in(bytes);
  EventsCursor cursor;
  cursor.era = in.U32();
  const uint8_t cross_ledger = in.U8();
  cursor.cross_ledger = cross_ledger == 1;
  cursor.ledger = in.Bytes();
  const uint64_t count = in.Varint();
  if (cross_ledger > 1 || count > limits::kShardsMax) return std::nullopt;
  cursor.positions.resize(count);
  while (in.ok() && in.remaining() > 0) {
    const uint64_t shard = in.Varint();
    if (shard >= count) return std::nullopt;
    cursor.positions[shard] = ReadEventPosition(in);
  }
  if (!in.AtEnd()) return std::nullopt;
  return cursor;
}

}  // namespace

std::string EncodeStatementCursor(const StatementCursor& cursor) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(cursor.settlement.empty() ? kStatementVersion : kSettlementLinesVersion);
  if (!cursor.settlement.empty()) out.Bytes(cursor.settlement);
  out.Bytes(cursor.account.ledger);
  out.Bytes(cursor.account.id);
  out.I64(cursor.from.value);
  out.I64(std::min(cursor.until.value, kLogTimeMaxUs));
  out.U8(static_cast<uint8_t>(cursor.order));
  out.I64(cursor.after.committed_at.value);
  out.Bytes(cursor.after.transaction);
  out.U32(cursor.after.rank());
  WriteStrictPlace(out, cursor.after);
  return Seal(std::move(bytes));
}

std::optional<StatementCursor> DecodeStatementCursor(std::string_view text) {
  std::optional<std::string> bytes = Unseal(text, kSettlementLinesVersion);
  const bool has_settlement = bytes.has_value();
  if (!has_settlement) bytes = Unseal(text, kStatementVersion);
  if (!bytes.has_value()) return std::nullopt;
  ByteReader in(*bytes);
  StatementCursor cursor;
  if (has_settlement) cursor.settlement = ReadId(in);
  cursor.account.ledger = in.Bytes();
  cursor.account.id = in.Bytes();
  cursor.from = ReadLogTime(in);
  cursor.until = ReadLogTime(in);
  const uint8_t order = in.U8();
  if (order > static_cast<uint8_t>(LineOrder::kNewestFirst)) return std::nullopt;
  cursor.order = static_cast<LineOrder>(order);
  cursor.after.committed_at = ReadLogTime(in);
  cursor.after.transaction = ReadId(in);
  cursor.after.set_rank(in.U32());
  ReadStrictPlace(in, &cursor.after);
  if (cursor.after.transfer >= limits::kDerivedTransfersMax) in.Fail();
  if (!in.AtEnd()) return std::nullopt;
  return cursor;
}

std::string EncodeTransfersCursor(const TransferListRequest& request) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kTransfersVersion);
  for (const std::string* text : {&request.ledger, &request.account, &request.code, &request.reference})
    out.Bytes(*text);
  out.U8(request.status.has_value() ? static_cast<uint8_t>(*request.status) : 0);
  out.I64(request.after.committed_at.value);
  out.Bytes(request.after.transaction);
  out.U32(request.after.rank());
  WriteStrictPlace(out, request.after);
  return Seal(std::move(bytes));
}

std::optional<TransferListRequest> DecodeTransfersCursor(std::string_view text) {
  const std::optional<std::string> bytes = Unseal(text, kTransfersVersion);
  if (!bytes.has_value()) return std::nullopt;
  ByteReader in(*bytes);
  TransferListRequest request;
  for (std::string* field : {&request.ledger, &request.account, &request.code, &request.reference}) {
    *field = in.Bytes();
    if (field->size() > limits::kReferenceBytesMax) in.Fail();
  }
  const uint8_t status = in.U8();
  if (status > static_cast<uint8_t>(FollowUpStatus::kExpired)) in.Fail();
  if (status != 0) request.status = static_cast<FollowUpStatus>(status);
  request.after.committed_at = ReadLogTime(in);
  request.after.transaction = in.Bytes();
  request.after.set_rank(in.U32());
  ReadStrictPlace(in, &request.after);
  if (request.after.transaction.size() > limits::kTransferIdBytesMax ||
      request.after.transfer >= limits::kDerivedTransfersMax) {
    in.Fail();
  }
  if (!in.AtEnd()) return std::nullopt;
  return request;
}

std::string SealKeptCursor(std::string_view bytes) {
  return Seal(std::string(1, kKeptVersion).append(bytes));
}
std::optional<std::string> UnsealKeptCursor(std::string_view text) { return Unseal(text, kKeptVersion); }

uint32_t EraOf(std::string_view cluster_id, std::string_view books) {
  return cluster_id == books ? 0 : std::max(static_cast<uint32_t>(Checksum64(cluster_id)), uint32_t{1});
}

std::string EncodeEventsCursor(const EventsCursor& cursor) {
  if (std::ranges::find(cursor.positions, QueuePosition{}) != cursor.positions.end())
    return EncodeSparseEventsCursor(cursor);
  std::string bytes;
  ByteWriter out(&bytes);
  const uint8_t own_version = cursor.era == 0 ? kEventsVersion : kEventsOfRestoredVersion;
  out.U8(cursor.cross_ledger ? kCrossLedgerEventsVersion : own_version);
  if (cursor.era > 0 || cursor.cross_ledger) out.Varint(cursor.era);
  out.Bytes(cursor.ledger);
  out.Varint(cursor.positions.size());
  for (const QueuePosition& position : cursor.positions) WriteEventPosition(out, position);
  return Seal(std::move(bytes));
}

std::optional<EventsCursor> DecodeEventsCursor(std::string_view text) {
  if (const std::optional<std::string> sparse = Unseal(text, kSparseEventsVersion))
    return DecodeSparseEventsCursor(*sparse);
  EventsCursor cursor;
  std::optional<std::string> bytes = Unseal(text, kEventsVersion);
  const bool has_era = !bytes.has_value();
  if (has_era) bytes = Unseal(text, kEventsOfRestoredVersion);
  cursor.cross_ledger = !bytes.has_value();
  if (cursor.cross_ledger) bytes = Unseal(text, kCrossLedgerEventsVersion);
  if (!bytes.has_value()) return std::nullopt;
  ByteReader in(*bytes);
  if (has_era) {
    const uint64_t era = in.Varint();
    if ((era == 0 && !cursor.cross_ledger) || era > UINT32_MAX) in.Fail();
    cursor.era = static_cast<uint32_t>(era);
  }
  cursor.ledger = in.Bytes();
  const uint64_t count = in.Varint();
  if (count > limits::kShardsMax) return std::nullopt;
  for (uint64_t i = 0; i < count && in.ok(); ++i) cursor.positions.push_back(ReadEventPosition(in));
  if (!in.AtEnd()) return std::nullopt;
  return cursor;
}

}  // namespace paxledger
