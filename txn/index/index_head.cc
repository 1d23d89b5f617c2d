#include "txn/index/index_head.h"

#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kStrictWords = 2;  // in the edition

}  // namespace

std::string IndexName::HeadKey(ShardId shard) const {
  return StateRowKey(shard, StateRow::kIndexHead, static_cast<char>(kind) + ledger);
}

std::string IndexName::Prefix(ShardId shard) const {
  return StateRowKey(shard, StateRow::kIndex, static_cast<char>(kind) + ledger + '\0');
}

uint64_t EditionOf(IndexKind kind, const LedgerRules& rules, uint32_t level) {
  LedgerRules counted;
  counted.calendar.day_us = rules.calendar.day_us;
  counted.calendar.shifts = rules.calendar.shifts;
  if (kind == IndexKind::kWords) counted.search = rules.search;
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kind == IndexKind::kWords && IsActive(Feature::kStrictOrder, level) ? kStrictWords : kVersion);
  WriteLedgerRules(out, counted);
  if (kind == IndexKind::kClasses) out.U64(rules.chart.fingerprint());
  return Checksum64(bytes);
}

std::string EncodeIndexHead(const IndexHead& head) {
  std::string row;
  ByteWriter out(&row);
  out.U8(kVersion);
  out.U64(head.edition);
  out.Varint(head.rules_version);
  out.Varint(head.at.value);
  out.I64(head.clock.value);
  for (size_t i = 0; i < kCollections; ++i) {
    out.Varint(head.counts[i]);
    out.Varint(head.sealed[i]);
  }
  for (const IndexHead::Undecided& one : head.undecided) {
    out.Varint(one.index.value);
    out.Varint(one.command);
    out.I64(one.at.value);
  }
  return row;
}

absl::StatusOr<IndexHead> DecodeIndexHead(std::string_view row) {
  ByteReader in(row);
  if (in.U8() != kVersion) in.Fail();
  IndexHead head{in.U64(), in.Varint(), LogIndex{in.Varint()}, LogTime{in.I64()}};
  for (size_t i = 0; i < kCollections; ++i) {
    head.counts[i] = in.Varint();
    head.sealed[i] = in.Varint();
  }
  while (in.ok() && in.remaining() > 0)
    head.undecided.push_back({LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint()), LogTime{in.I64()}});
  if (!in.AtEnd()) return absl::DataLossError("the head of an index is damaged");
  return head;
}

}  // namespace paxledger
