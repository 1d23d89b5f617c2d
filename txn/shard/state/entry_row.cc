#include "txn/shard/state/entry_row.h"

#include <algorithm>
#include <bit>
#include <cstring>

#include "base/check.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/entry_lines.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 2;
// Of the byte that begins a posting; the number of the transfer stands above them.
constexpr uint64_t kCreditFlag = 1;
constexpr uint64_t kLateFlag = 2;                        // an older line was committed at its time or later
constexpr uint64_t kChainHasExempt = uint64_t{1} << 32;  // above PostingChain::unindexed

// From level 13 on, this is added to the lateness of a deferred line, which is -1 if it is not late. Older tools ignore that field.
constexpr int64_t kDeferredMark = (int64_t{1} << 57) + 1;  // over 4,000 years
static_assert(LineKey::kDeferredRank >= limits::kDerivedTransfersMax);

[[gnu::always_inline]] inline void WritePlaceBefore(ByteCursor& out, LogIndex index, PostingPlace place) {
  if (place.index.value == 0) return out.Varint(0);
  out.Varint(index.value - place.index.value + 1);
  out.Varint(place.slot);
}

PostingPlace ReadPlaceBefore(ByteReader& in, LogIndex index) {
  uint64_t distance = in.Varint();
  if (distance == 0) return {};
  if (distance > index.value) {
    in.Fail();
    return {};
  }
  return {LogIndex{index.value - (distance - 1)}, static_cast<uint32_t>(in.Varint())};
}

void WritePosting(ByteWriter& out, LogIndex index, LogTime committed_at, const Posting& posting) {
  const int64_t late_us = std::max<int64_t>(posting.older_until.value - committed_at.value, -1) +
                          (posting.deferred ? kDeferredMark : 0);
  const uint64_t flags = (posting.side == Side::kCredit ? kCreditFlag : 0) | (late_us >= 0 ? kLateFlag : 0);
  out.Write(4 * ByteCursor::kVarintMax + 3 * ByteCursor::kTrimmedMax, [&](ByteCursor& to) {
    to.Varint(uint64_t{posting.transfer} << 2 | flags);
    if (late_us >= 0) to.Varint(static_cast<uint64_t>(late_us));
    to.Trimmed(posting.amount);
    WritePlaceBefore(to, index, posting.previous);
    to.Trimmed(posting.debits_posted);
    to.Trimmed(posting.credits_posted);
  });
}

Posting ReadPosting(ByteReader& in, LogIndex index, LogTime committed_at) {
  Posting posting;
  uint64_t head = in.Varint();
  if (head >> 2 >= limits::kDerivedTransfersMax) in.Fail();
  posting.transfer = static_cast<uint32_t>(head >> 2);
  posting.side = (head & kCreditFlag) != 0 ? Side::kCredit : Side::kDebit;
  int64_t late_us = (head & kLateFlag) != 0 ? ReadTime(in) : -1;
  posting.deferred = late_us >= kDeferredMark - 1;
  if (posting.deferred) late_us -= kDeferredMark;
  posting.amount = ReadAmount(in);
  posting.previous = ReadPlaceBefore(in, index);
  posting.debits_posted = ReadAmount(in);
  posting.credits_posted = ReadAmount(in);
  if (posting.previous.index.value != 0) posting.older_until = LogTime{committed_at.value + late_us};
  return posting;
}

/// Moves over the fields of a row without decoding them. Past the end it sees zeros, so check `ok()` after the last field.
class FieldSkipper {
 public:
  explicit FieldSkipper(std::string_view bytes) : bytes_(bytes) {}

  bool ok() const { return at_ <= bytes_.size(); }
  uint32_t offset() const { return static_cast<uint32_t>(at_); }
  uint8_t TakeByte() { return ByteAt(at_++); }
  /// A varint that counts something in the row.
  uint32_t TakeCount() {
    uint32_t count = 0;
    for (unsigned shift = 0; shift < 32; shift += 7) {
      const uint8_t byte = TakeByte();
      count |= uint32_t{byte & 0x7fu} << shift;
      if (byte < 0x80) return count;
    }
    at_ = bytes_.size() + 1;
    return 0;
  }
  void SkipBytes() {
    const uint32_t length = TakeCount();
    at_ += length;
  }
  void SkipVarint() {
    uint64_t word = 0;
    if (at_ + sizeof(word) <= bytes_.size()) {
      std::memcpy(&word, bytes_.data() + at_, sizeof(word));
      if (const uint64_t last_bytes = ~word & 0x8080'8080'8080'8080; last_bytes != 0) {
        at_ += static_cast<size_t>(std::countr_zero(last_bytes)) / 8 + 1;
        return;
      }
    }
    while (TakeByte() >= 0x80) {
    }
  }
  /// The fields of ReadPosting.
  void SkipPosting() {
    if ((SkipShortVarint() & kLateFlag) != 0) SkipVarint();
    SkipAmount();
    const bool has_previous = ByteAt(at_) != 0;
    SkipVarint();
    if (has_previous) SkipVarint();
    SkipAmount();
    SkipAmount();
  }
  /// For a varint that usually has one byte. Returns its first byte.
  uint8_t SkipShortVarint() {
    const uint8_t first = TakeByte();
    if (first >= 0x80) SkipVarint();
    return first;
  }

 private:
  uint8_t ByteAt(size_t at) const { return at < bytes_.size() ? static_cast<uint8_t>(bytes_[at]) : 0; }
  void SkipAmount() { at_ += size_t{1} + ByteAt(at_); }

  std::string_view bytes_;
  size_t at_ = 0;
};

}  // namespace

absl::Status EntryLines::Open(LogIndex index, std::string_view bytes, uint32_t last_slot) {
  index_ = index;
  bytes_ = bytes;
  lines_.clear();
  FieldSkipper in(bytes);
  const uint32_t transactions = in.TakeByte() == kVersion ? in.TakeCount() : 0;
  for (uint32_t n = 0; n < transactions && in.ok(); ++n) {
    in.SkipBytes();  // the id
    const uint32_t committed_at = in.offset();
    in.SkipVarint();
    in.SkipShortVarint();  // the entry of the body
    in.SkipVarint();       // the command there
    for (uint32_t left = in.TakeCount(); left > 0 && in.ok(); --left) {
      lines_.push_back({n, committed_at, in.offset()});
      if (lines_.size() > last_slot) return absl::OkStatus();
      in.SkipPosting();
    }
  }
  return absl::DataLossError("the row of a journal entry is damaged, or lacks a line");
}

absl::StatusOr<EntryLines::Line> EntryLines::At(uint32_t slot) const {
  if (slot >= lines_.size()) return absl::DataLossError("a chain of postings is broken");
  const Offsets& offsets = lines_[slot];
  ByteReader time(bytes_.substr(offsets.committed_at));
  ByteReader posting(bytes_.substr(offsets.posting));
  const LogTime committed_at{ReadTime(time)};
  Line line{ReadPosting(posting, index_, committed_at), committed_at};
  if (!time.ok() || !posting.ok()) return absl::DataLossError("a line of a journal entry's row is damaged");
  line.posting.transaction = offsets.transaction;
  return line;
}

uint64_t EntryRow::LeafOf(uint32_t slot) const {
  const auto debits = std::count_if(postings.begin() + slot, postings.end(),
                                    [](const Posting& posting) { return posting.side == Side::kDebit; });
  return transfers - static_cast<uint64_t>(debits);
}

std::string EncodeEntryRow(LogIndex index, const EntryRow& row) {
  ByteBuffer bytes;
  bytes.Room(8 + row.transactions.size() * 56 + row.postings.size() * 24);
  ByteWriter out(&bytes);
  out.U8(kVersion);
  out.Varint(row.transactions.size());
  size_t next = 0;
  for (uint32_t n = 0; n < row.transactions.size(); ++n) {
    const PostedTransaction& transaction = row.transactions[n];
    Check(transaction.body_at <= index, "a body stands in the entry that commits it, or before");
    size_t end = next;
    while (end < row.postings.size() && row.postings[end].transaction == n) ++end;
    out.Write(ByteCursor::BytesMax(transaction.id) + 4 * ByteCursor::kVarintMax, [&](ByteCursor& to) {
      to.Bytes(transaction.id);
      to.Varint(static_cast<uint64_t>(transaction.committed_at.value));
      to.Varint(index.value - transaction.body_at.value);
      to.Varint(transaction.command);
      to.Varint(end - next);
    });
    for (; next < end; ++next) WritePosting(out, index, transaction.committed_at, row.postings[next]);
  }
  Check(next == row.postings.size(), "postings stand in the order of their transactions");
  out.Varint(row.changes.size());
  for (uint32_t command : row.changes) out.Varint(command);
  out.Varint(row.transfers);
  for (uint32_t n = 0; n < row.transactions.size(); ++n) {
    if (row.transactions[n].held == 0) continue;
    out.Varint(n);
    WriteAmount(out, row.transactions[n].held);
  }
  for (size_t slot = 0; slot < row.postings.size(); ++slot) {
    if (row.postings[slot].exempt == 0) continue;
    out.Varint(row.transactions.size() + slot);
    WriteAmount(out, row.postings[slot].exempt);
  }
  return std::string(bytes.view());
}

absl::StatusOr<EntryRow> DecodeEntryRow(LogIndex index, std::string_view bytes) {
  ByteReader in(bytes);
  EntryRow row;
  if (in.U8() != kVersion) in.Fail();
  uint64_t transactions = in.Varint();
  constexpr size_t kUsualBytesMin = 16;
  row.transactions.reserve(std::min<uint64_t>(transactions, bytes.size() / kUsualBytesMin));
  row.postings.reserve(2 * row.transactions.capacity());
  for (uint32_t n = 0; n < transactions && in.ok(); ++n) {
    PostedTransaction& transaction = row.transactions.emplace_back();
    transaction.id = std::string(in.Bytes());
    transaction.committed_at = LogTime{ReadTime(in)};
    uint64_t distance = in.Varint();
    if (distance > index.value) in.Fail();
    transaction.body_at = LogIndex{index.value - distance};
    transaction.command = static_cast<uint32_t>(in.Varint());
    uint64_t postings = in.Varint();
    for (uint64_t i = 0; i < postings && in.ok(); ++i) {
      row.postings.push_back(ReadPosting(in, index, transaction.committed_at));
      row.postings.back().transaction = n;
    }
  }
  uint64_t changes = in.Varint();
  for (uint64_t i = 0; i < changes && in.ok(); ++i) row.changes.push_back(static_cast<uint32_t>(in.Varint()));
  row.transfers = in.Varint();
  for (uint64_t least = 0; in.ok() && in.remaining() > 0;) {
    const uint64_t n = in.Varint();
    const Amount amount = ReadAmount(in);
    const size_t count = row.transactions.size();  // the postings are numbered after the transactions
    if (n < least || n >= count + row.postings.size() || amount == 0) in.Fail();
    if (in.ok()) (n < count ? row.transactions[n].held : row.postings[n - count].exempt) = amount;
    least = n + 1;
  }
  if (!in.AtEnd()) return absl::DataLossError("the row of what an entry did is damaged");
  return row;
}

void WritePostingChain(ByteWriter& out, const PostingChain& chain) {
  out.Write(6 * ByteCursor::kVarintMax + ByteCursor::kTrimmedMax, [&chain](ByteCursor& to) {
    to.Varint(chain.lines);
    if (chain.lines == 0) return;
    to.Varint(chain.newest.index.value);
    to.Varint(chain.newest.slot);
    to.Varint(static_cast<uint64_t>(chain.latest.value));
    to.Varint(static_cast<uint64_t>(chain.indexed_until.value));
    to.Varint(chain.unindexed | (chain.exempt != 0 ? kChainHasExempt : 0));
    if (chain.exempt != 0) to.Trimmed(chain.exempt);
  });
}

PostingChain ReadPostingChain(ByteReader& in) {
  PostingChain chain;
  chain.lines = in.Varint();
  if (chain.lines == 0) return chain;
  chain.newest.index = LogIndex{in.Varint()};
  chain.newest.slot = static_cast<uint32_t>(in.Varint());
  chain.latest = LogTime{ReadTime(in)};
  chain.indexed_until = LogTime{ReadTime(in)};
  const uint64_t unindexed = in.Varint();
  chain.unindexed = static_cast<uint32_t>(unindexed);
  if ((unindexed & kChainHasExempt) != 0) chain.exempt = ReadAmount(in);
  return chain;
}

}  // namespace paxledger
