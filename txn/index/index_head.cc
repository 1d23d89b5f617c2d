#include "txn/index/index_head.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/digest.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kStrictWords = 2;  // in the edition
constexpr uint8_t kPackedVersion = 2;
constexpr uint64_t kDocumentsMax = uint64_t{1} << 48;

void WritePackedFields(ByteWriter& out, const IndexHead& head) {
  out.U8(head.shares_position ? 1 : 0);
  out.U8(head.lists_moved ? 1 : 0);
  for (const CollectionHead& one : head.collections) {
    if (one.documents == 0) continue;
    for (size_t tier = 1; tier < kSegmentTiers; ++tier) out.Varint(one.blocks[tier]);
    out.Varint(one.first_packed);
    out.Varint(one.first_paged);
    out.I64(one.newest.value);
    out.Varint(one.merging_tier);
    out.Bytes(one.merged_word);
  }
  LedgerRules rules;
  rules.version = 1;
  rules.search = head.search;
  WriteLedgerRules(out, rules);
}

void ReadPackedFields(ByteReader& in, IndexHead* head) {
  head->BeginPacking();
  head->shares_position = in.U8() != 0;
  head->lists_moved = in.U8() != 0;
  for (CollectionHead& one : head->collections) {
    if (one.documents == 0) continue;
    for (size_t tier = 1; tier < kSegmentTiers; ++tier) {
      one.blocks[tier] = in.Varint();
      if (one.blocks[tier] > one.blocks[tier - 1] || one.blocks[tier] % BlocksOfTier(tier) != 0) in.Fail();
    }
    one.first_packed = in.Varint();
    one.first_paged = in.Varint();
    one.newest = LogTime{in.I64()};
    one.merging_tier = in.Varint();
    one.merged_word = in.Bytes();
    if (one.merging_tier >= kSegmentTiers || one.first_packed % kPackDocuments != 0) in.Fail();
  }
  head->search = ReadLedgerRules(in).search;
}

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
  if (IsSearchIndex(kind)) counted.search = rules.search;
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(IsSearchIndex(kind) && IsActive(Feature::kStrictOrder, level) ? kStrictWords : kVersion);
  WriteLedgerRules(out, counted);
  if (kind == IndexKind::kClasses) out.U64(rules.chart.fingerprint());
  return Checksum64(bytes);
}

void IndexHead::BeginPacking() {
  if (std::exchange(is_packed, true)) return;
  for (CollectionHead& one : collections) {
    one.first_packed = (one.documents + kPackDocuments - 1) / kPackDocuments * kPackDocuments;
    one.first_paged = one.blocks[0];
    for (size_t tier = 1; tier < kSegmentTiers; ++tier)
      one.blocks[tier] = one.first_paged / BlocksOfTier(tier) * BlocksOfTier(tier);
    if (one.documents > 0) one.newest = clock;
  }
}

std::string EncodeIndexHead(const IndexHead& head) {
  std::string row;
  ByteWriter out(&row);
  out.U8(head.is_packed ? kPackedVersion : kVersion);
  out.U64(head.edition);
  out.Varint(head.rules_version);
  out.Varint(head.at.value);
  out.I64(head.clock.value);
  for (const CollectionHead& one : head.collections) {
    out.Varint(one.documents);
    out.Varint(one.blocks[0]);
  }
  if (head.is_packed) WritePackedFields(out, head);
  for (const IndexHead::Undecided& one : head.undecided) {
    out.Varint(one.index.value);
    out.Varint(one.command);
    out.I64(one.at.value);
  }
  return row;
}

absl::StatusOr<IndexHead> DecodeIndexHead(std::string_view row) {
  ByteReader in(row);
  const uint8_t version = in.U8();
  if (version != kVersion && version != kPackedVersion) in.Fail();
  IndexHead head{in.U64(), in.Varint(), LogIndex{in.Varint()}, LogTime{in.I64()}};
  for (CollectionHead& one : head.collections) {
    one.documents = in.Varint();
    one.blocks[0] = in.Varint();
    if (one.documents > kDocumentsMax || one.blocks[0] > one.documents / kBlockDocuments) in.Fail();
  }
  if (version == kPackedVersion) ReadPackedFields(in, &head);
  while (in.ok() && in.remaining() > 0)
    head.undecided.push_back({LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint()), LogTime{in.I64()}});
  if (std::ranges::any_of(head.undecided,
                          [&](const IndexHead::Undecided& one) { return one.index > head.at; }))
    in.Fail();
  if (!in.AtEnd()) return absl::DataLossError("the head of an index is damaged");
  return head;
}

}  // namespace paxledger
