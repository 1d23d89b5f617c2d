#include "txn/index/day_rows.h"

#include <algorithm>
#include <optional>

#include "ledger/encoding.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {

namespace {

constexpr char kLinesRow = 'l';
constexpr char kMovedRow = 'm';
constexpr char kSumRow = 's';
constexpr uint8_t kPackedLines = 2;  // a single line begins with its side

constexpr uint64_t kLineIsCredit = 1;
constexpr uint64_t kLineHasVote = 2;
constexpr uint64_t kLineIsLate = 4;
constexpr int kLineFlagBits = 3;

absl::Status DayRowDamaged() { return absl::DataLossError("a row of the day index is damaged"); }

void WriteAmountAndBody(ByteWriter& out, const DayLine& line) {
  WriteAmount(out, line.amount);
  out.Varint(line.body.entry.value);
  out.Varint(line.body.command);
}

void ReadAmountAndBody(ByteReader& in, DayLine* line) {
  line->amount = ReadAmount(in);
  line->body = {LogIndex{in.Varint()}, static_cast<uint32_t>(in.Varint())};
}

}  // namespace

LineKey DayLine::key() const {
  LineKey line{committed_at, std::string(transaction), 0, is_ordered_by_vote ? body : VotePosition{}};
  line.set_rank(rank);
  return line;
}

void DaySum::Add(const DaySum& more) {
  sums.debits += more.sums.debits;
  sums.credits += more.sums.credits;
  latest = std::max(latest, more.latest);
  last = std::max(last, more.last);
}

uint32_t SpanOfDay(Date date, int level) {
  return static_cast<uint32_t>(date.value - kDateMin.value) >> (kBitsPerSumLevel * level);
}

Date DayInKey(std::string_view bytes) {
  return Date{static_cast<int32_t>(ReadBigEndian32(bytes) + int64_t{kDateMin.value})};
}

std::string DayKeys::Begin(char kind, std::string_view account) const {
  std::string key;
  key.reserve(prefix_.size() + account.size() + (kind == kLinesRow ? 72 : 8));
  key.append(prefix_).append(1, kind).append(account).push_back('\0');
  return key;
}

std::string DayKeys::Lines(std::string_view account, Date date) const {
  std::string key = Begin(kLinesRow, account);
  AppendBigEndian32(&key, SpanOfDay(date, 0));
  return key;
}

std::string DayKeys::Line(std::string_view account, Date date, const LineKey& line) const {
  std::string key = Lines(account, date);
  AppendLineKey(&key, line);
  return key;
}

std::string DayKeys::Sum(std::string_view account, int level, uint32_t span) const {
  std::string key = Begin(kSumRow, account) + static_cast<char>(level);
  AppendBigEndian32(&key, span);
  return key;
}

std::string DayKeys::EndOfSums() const { return prefix_ + static_cast<char>(kSumRow + 1); }

std::string DayKeys::Moved(Date date, std::string_view account) const {
  std::string key = prefix_ + kMovedRow;
  AppendBigEndian32(&key, SpanOfDay(date, 0));
  key.append(account);
  return key;
}

void WritePackedLine(ByteWriter& out, const DayLine& line) {
  out.Varint(uint64_t{line.rank} << kLineFlagBits | (line.side == Side::kCredit ? kLineIsCredit : 0) |
             (line.is_ordered_by_vote ? kLineHasVote : 0) | (line.is_late ? kLineIsLate : 0));
  WriteAmountAndBody(out, line);
  out.I64(line.committed_at.value);
  out.Bytes(line.transaction);
}

absl::Status ReadPackedLines(std::string_view packed, std::vector<DayLine>* lines) {
  ByteReader in(packed);
  do {
    DayLine& line = lines->emplace_back();
    const uint64_t flags = in.Varint();
    line.rank = static_cast<uint32_t>(flags >> kLineFlagBits);
    line.side = (flags & kLineIsCredit) != 0 ? Side::kCredit : Side::kDebit;
    line.is_ordered_by_vote = (flags & kLineHasVote) != 0;
    line.is_late = (flags & kLineIsLate) != 0;
    ReadAmountAndBody(in, &line);
    line.committed_at = LogTime{in.I64()};
    line.transaction = in.Bytes();
  } while (in.ok() && in.remaining() > 0);
  return in.ok() ? absl::OkStatus() : DayRowDamaged();
}

std::string EncodeLinesRow(std::span<const DayLine> lines) {
  if (lines.size() == 1) {
    std::string value(1, static_cast<char>(lines.front().side));
    ByteWriter out(&value);
    WriteAmountAndBody(out, lines.front());
    return value;
  }
  ByteBuffer value;
  value.Room(lines.size() * (32 + lines.front().transaction.size()));
  ByteWriter out(&value);
  out.U8(kPackedLines);
  for (const DayLine& line : lines) WritePackedLine(out, line);
  return std::string(value.view());
}

absl::Status DecodeLinesRow(std::string_view line_key, std::string_view value, std::vector<DayLine>* lines) {
  ByteReader in(value);
  const uint8_t first = in.U8();
  if (first == kPackedLines) return ReadPackedLines(value.substr(1), lines);
  const std::optional<LineKey> key = ParseLineKey(line_key);
  if (!key.has_value()) return DayRowDamaged();
  DayLine& line = lines->emplace_back();
  line.transaction = line_key.substr(line_key.rfind(key->transaction), key->transaction.size());
  line.committed_at = key->committed_at;
  line.rank = key->rank();
  line.is_ordered_by_vote = key->vote != VotePosition{};
  line.side = first == 0 ? Side::kDebit : Side::kCredit;
  ReadAmountAndBody(in, &line);
  return in.AtEnd() ? absl::OkStatus() : DayRowDamaged();
}

std::string EncodeDaySums(const DaySums& sums) {
  std::string value;
  ByteWriter out(&value);
  for (const DaySum& sum : sums) {
    WriteAmount(out, sum.sums.debits);
    WriteAmount(out, sum.sums.credits);
    out.I64(sum.latest.value);
    WriteDate(out, sum.last);
  }
  return value;
}

absl::StatusOr<DaySums> DecodeDaySums(std::string_view value) {
  ByteReader in(value);
  DaySums sums;
  do {
    sums.push_back({{ReadAmount(in), ReadAmount(in)}, LogTime{in.I64()}, ReadDate(in)});
  } while (in.ok() && in.remaining() > 0);
  if (!in.ok()) return DayRowDamaged();
  return sums;
}

}  // namespace paxledger
