#include "audit/fold/payments/line_history.h"

#include <algorithm>
#include <utility>

namespace paxledger::audit {
namespace {

// Each ledger in the cache has an open page in memory.
constexpr size_t kLogPageBytes = 512;
constexpr size_t kAccountChunkBytes = 256;

struct HistoryLine {
  int64_t at_us = 0;
  Side side = Side::kDebit;
  Amount amount = 0;
};

void WriteShortAmount(ByteWriter& out, Amount amount) {
  out.Varint(static_cast<uint64_t>(amount));
  out.Varint(static_cast<uint64_t>(amount >> 64));
}

Amount ReadShortAmount(ByteReader& in) {
  const Amount low = in.Varint();
  return low | Amount{in.Varint()} << 64;
}

void WriteHistoryLine(ByteWriter& out, const HistoryLine& line) {
  out.Varint(static_cast<uint64_t>(line.at_us) << 1 | (line.side == Side::kCredit ? 1 : 0));
  WriteShortAmount(out, line.amount);
}

HistoryLine ReadHistoryLine(ByteReader& in) {
  const uint64_t head = in.Varint();
  return {static_cast<int64_t>(head >> 1), (head & 1) != 0 ? Side::kCredit : Side::kDebit,
          ReadShortAmount(in)};
}

void AddLineTo(SideSums* sums, const HistoryLine& line) {
  (line.side == Side::kDebit ? sums->debits : sums->credits) += line.amount;
}

/// Nearly all lines take 4 to 8 bytes. The time is a signed step from `before_us`, with its sign in the lowest bit.
void WriteLogLine(ByteWriter& out, uint64_t account, const HistoryLine& line, int64_t before_us) {
  const auto high = static_cast<uint64_t>(line.amount >> 64);
  const uint64_t step = static_cast<uint64_t>(line.at_us) - static_cast<uint64_t>(before_us);
  out.Varint(account << 2 | (high != 0 ? 2 : 0) | (line.side == Side::kCredit ? 1 : 0));
  out.Varint((step >> 63) != 0 ? ~(step << 1) : step << 1);
  out.Varint(static_cast<uint64_t>(line.amount));
  if (high != 0) out.Varint(high);
}

/// Replaces `line`, which is the one before it. Returns the number of its account.
uint64_t ReadLogLine(ByteReader& in, HistoryLine* line) {
  const uint64_t head = in.Varint();
  const uint64_t step = in.Varint();
  line->at_us =
      static_cast<int64_t>(static_cast<uint64_t>(line->at_us) + ((step & 1) != 0 ? ~(step >> 1) : step >> 1));
  line->side = (head & 1) != 0 ? Side::kCredit : Side::kDebit;
  line->amount = (head & 2) != 0 ? ReadShortAmount(in) : Amount{in.Varint()};
  return head >> 2;
}

std::string HistoryKey(HistoryAccount account) {
  std::string key = KeyOf(account.ledger, "");
  AppendBigEndian64(&key, account.number);
  return key;
}

std::string ChunkKey(HistoryAccount account, uint64_t position) {
  std::string key = HistoryKey(account);
  AppendBigEndian64(&key, position);
  return key;
}

}  // namespace

LineHistory::LineHistory(ShardId shard, TableCache& cache)
    : cache_(cache),
      head_(cache, TablePrefix(StateTable::kLinesHead, shard.value)),
      logs_(cache, TablePrefix(StateTable::kLineLogs, shard.value)),
      accounts_(cache, TablePrefix(StateTable::kAccountLines, shard.value)),
      chunks_(cache, TablePrefix(StateTable::kLineChunks, shard.value)) {}

void LineHistory::BeginEntry(LogIndex index, int64_t clock_us) {
  Head& head = head_[""];
  if (std::exchange(head.last_entry, index.value) + 1 != index.value) head.complete_after_us = clock_us;
}

void LineHistory::IndexByAccount(std::string_view ledger) {
  if (IsIndexed(ledger)) return;
  const Log log = logs_[ledger];
  logs_[ledger] = {log.accounts, true, 0, 0, {}};
  for (uint64_t page = 0; page < log.pages; ++page) {
    const std::string key = ChunkKey({ledger, 0}, page);
    IndexPage(ledger, chunks_[key].lines);
    chunks_.Erase(key);
    cache_.FlushIfFull();
  }
  IndexPage(ledger, log.open_page);
}

void LineHistory::IndexPage(std::string_view ledger, std::string_view page) {
  HistoryLine line;
  for (ByteReader in(page); in.ok() && in.remaining() > 0;) {
    const uint64_t number = ReadLogLine(in, &line);
    AddToAccount({ledger, number}, line.at_us, line.side, line.amount);
  }
}

bool LineHistory::Add(HistoryAccount account, int64_t committed_at_us, Side side, Amount amount) {
  Log& log = logs_[account.ledger];
  if (log.is_indexed) return AddToAccount(account, committed_at_us, side, amount);
  ByteWriter out(&log.open_page);
  WriteLogLine(out, account.number, {committed_at_us, side, amount},
               std::exchange(log.last_us, committed_at_us));
  if (log.open_page.size() >= kLogPageBytes) {
    chunks_.Insert(ChunkKey({account.ledger, 0}, log.pages++), {{}, 0, std::exchange(log.open_page, {})});
    log.last_us = 0;
  }
  return true;
}

void LineHistory::Close(HistoryAccount account, int64_t until_us) {
  accounts_[HistoryKey(account)].closed_until_us = until_us;
}

bool LineHistory::AddToAccount(HistoryAccount account, int64_t committed_at_us, Side side, Amount amount) {
  AccountLines& lines = accounts_[HistoryKey(account)];
  const HistoryLine line{committed_at_us, side, amount};
  ByteWriter out(&lines.open.lines);
  WriteHistoryLine(out, line);
  AddLineTo(&lines.all, line);
  lines.open.latest_us = std::max(lines.open.latest_us, committed_at_us);
  lines.lag_us = std::max(lines.lag_us, lines.open.latest_us - committed_at_us);
  if (lines.open.lines.size() >= kAccountChunkBytes)
    chunks_.Insert(ChunkKey(account, lines.chunks++),
                   std::exchange(lines.open, {lines.all, lines.open.latest_us, {}}));
  return committed_at_us > lines.closed_until_us;
}

std::optional<SideSums> LineHistory::SumAfter(HistoryAccount account, int64_t at_us) {
  if (at_us < head_[""].complete_after_us) return std::nullopt;
  const AccountLines& lines = accounts_[HistoryKey(account)];
  if (lines.open.latest_us <= at_us) return SideSums{};
  const auto chunk_at = [&](uint64_t number) {
    return number == lines.chunks ? lines.open : chunks_.Get(ChunkKey(account, number));
  };
  uint64_t first = 0;  // with a later line
  for (uint64_t last = lines.chunks; first < last;) {
    const uint64_t middle = first + (last - first) / 2;
    if (chunk_at(middle).latest_us > at_us) {
      last = middle;
    } else {
      first = middle + 1;
    }
  }
  SideSums earlier = chunk_at(first).before;
  for (uint64_t number = first; number <= lines.chunks; ++number) {
    const Chunk chunk = chunk_at(number);
    for (ByteReader in(chunk.lines); in.ok() && in.remaining() > 0;) {
      if (const HistoryLine line = ReadHistoryLine(in); line.at_us <= at_us) AddLineTo(&earlier, line);
    }
    if (chunk.latest_us - lines.lag_us > at_us) break;
  }
  return SideSums{lines.all.debits - earlier.debits, lines.all.credits - earlier.credits};
}

void LineHistory::Head::Write(ByteWriter& out) const {
  out.Varint(last_entry);
  out.I64(complete_after_us);
}

void LineHistory::Head::Read(ByteReader& in) { *this = {in.Varint(), in.I64()}; }

void LineHistory::Log::Write(ByteWriter& out) const {
  out.Varint(accounts);
  out.U8(is_indexed ? 1 : 0);
  out.Varint(pages);
  out.I64(last_us);
  out.Bytes(open_page);
}

void LineHistory::Log::Read(ByteReader& in) {
  *this = {in.Varint(), in.U8() != 0, in.Varint(), in.I64(), std::string(in.Bytes())};
}

void LineHistory::Chunk::Write(ByteWriter& out) const {
  WriteShortAmount(out, before.debits);
  WriteShortAmount(out, before.credits);
  out.I64(latest_us);
  out.Bytes(lines);
}

void LineHistory::Chunk::Read(ByteReader& in) {
  *this = {{ReadShortAmount(in), ReadShortAmount(in)}, in.I64(), std::string(in.Bytes())};
}

void LineHistory::AccountLines::Write(ByteWriter& out) const {
  WriteShortAmount(out, all.debits);
  WriteShortAmount(out, all.credits);
  out.I64(lag_us);
  out.I64(closed_until_us);
  out.Varint(chunks);
  open.Write(out);
}

void LineHistory::AccountLines::Read(ByteReader& in) {
  *this = {{ReadShortAmount(in), ReadShortAmount(in)}, in.I64(), in.I64(), in.Varint(), {}};
  open.Read(in);
}

}  // namespace paxledger::audit
