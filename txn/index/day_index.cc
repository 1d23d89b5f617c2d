#include "txn/index/day_index.h"

#include <algorithm>
#include <memory>

#include "base/bytes.h"
#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

constexpr int kTopLevel = 2;
constexpr int kBitsOfLevel = 5;
constexpr char kLine = 'l';
constexpr char kSum = 's';

absl::Status Damaged() { return absl::DataLossError("a row of the index by days is damaged"); }

uint32_t SpanOf(Date date, int level) {
  return static_cast<uint32_t>(date.value - kDateMin.value) >> (kBitsOfLevel * level);
}

std::string AccountKey(const std::string& prefix, char kind, std::string_view account) {
  return (prefix + kind).append(account) + '\0';
}

std::string SumKey(const std::string& prefix, std::string_view account, int level, uint32_t span) {
  std::string key = AccountKey(prefix, kSum, account) + static_cast<char>(level);
  AppendBigEndian32(&key, span);
  return key;
}

std::string LineKeyOf(const std::string& prefix, std::string_view account, Date date, const LineKey& line) {
  std::string key = AccountKey(prefix, kLine, account);
  AppendBigEndian32(&key, SpanOf(date, 0));
  AppendLineKey(&key, line);
  return key;
}

/// `place`: its key behind the account.
absl::StatusOr<std::pair<Date, LedgerLine>> DecodeLine(std::string_view place, std::string_view value) {
  constexpr size_t kDayBytes = 4;
  std::optional<LineKey> key =
      place.size() > kDayBytes ? ParseLineKey(place.substr(kDayBytes)) : std::nullopt;
  if (!key.has_value()) return Damaged();
  LedgerLine line;
  line.key = *std::move(key);
  ByteReader in(value);
  line.side = in.U8() == 0 ? Side::kDebit : Side::kCredit;
  line.amount = ReadAmount(in);
  line.body_at = LogIndex{in.Varint()};
  line.command = static_cast<uint32_t>(in.Varint());
  if (!in.AtEnd()) return Damaged();
  return std::pair(Date{static_cast<int32_t>(ReadBigEndian32(place) + int64_t{kDateMin.value})},
                   std::move(line));
}

absl::StatusOr<DaySum> DecodeSum(std::string_view value) {
  ByteReader in(value);
  const DaySum sum{{ReadAmount(in), ReadAmount(in)}, LogTime{in.I64()}, ReadDate(in)};
  if (!in.AtEnd()) return Damaged();
  return sum;
}

Amount& OnSide(PostedSums& sums, Side side) { return side == Side::kDebit ? sums.debits : sums.credits; }

void AddTo(DaySum* sum, const DaySum& more) {
  sum->sums.debits += more.sums.debits;
  sum->sums.credits += more.sums.credits;
  sum->latest = std::max(sum->latest, more.latest);
  sum->last = std::max(sum->last, more.last);
}

}  // namespace

void DayRows::Add(std::string_view account, Date date, const LedgerLine& line, EngineBatch* batch) {
  std::string value;
  ByteWriter out(&value);
  out.U8(static_cast<uint8_t>(line.side));
  WriteAmount(out, line.amount);
  out.Varint(line.body_at.value);
  out.Varint(line.command);
  batch->Add(EngineBatch::Put{Table::kState, LineKeyOf(prefix_, account, date, line.key), std::move(value)});
  DaySum one{{}, line.key.committed_at, date};
  OnSide(one.sums, line.side) = line.amount;
  for (int level = 0; level <= kTopLevel; ++level)
    AddTo(&sums_[SumKey(prefix_, account, level, SpanOf(date, level))], one);
}

absl::StatusOr<bool> DayRows::AddSums(Engine& engine, size_t count, EngineBatch* batch) {
  for (; count > 0 && !sums_.empty(); --count) {
    auto gathered = sums_.extract(sums_.begin());
    DaySum& sum = gathered.mapped();
    const absl::StatusOr<std::optional<std::string>> row = engine.Get(Table::kState, gathered.key());
    if (!row.ok()) return row.status();
    if (const std::optional<std::string>& kept = *row) {
      const absl::StatusOr<DaySum> before = DecodeSum(*kept);
      if (!before.ok()) return before.status();
      AddTo(&sum, *before);
    }
    std::string value;
    ByteWriter out(&value);
    WriteAmount(out, sum.sums.debits);
    WriteAmount(out, sum.sums.credits);
    out.I64(sum.latest.value);
    WriteDate(out, sum.last);
    batch->Add(EngineBatch::Put{Table::kState, std::move(gathered.key()), std::move(value)});
  }
  return sums_.empty();
}

absl::StatusOr<PostedSums> DayReader::Through(std::string_view account, Date date) {
  PostedSums sums;
  if (date < kDateMin) return sums;
  if (absl::Status added = AddSpans(account, date, kTopLevel, 0, UINT32_MAX, &sums); !added.ok())
    return added;
  return sums;
}

absl::Status DayReader::AddSpans(std::string_view account, Date date, int level, uint32_t first,
                                 uint32_t last, PostedSums* sums) {
  last = std::min(last, SpanOf(date, level));
  const std::unique_ptr<EngineCursor> rows = rows_.Scan(Table::kState, SumKey(prefix_, account, level, first),
                                                        SumKey(prefix_, account, level, last + 1));
  for (; rows->valid(); rows->Next()) {
    const absl::StatusOr<DaySum> span = DecodeSum(rows->value());
    if (!span.ok()) return span.status();
    const bool whole = span->last <= date && span->latest <= cut_;
    absl::Status status;
    if (whole || level == 0) {
      sums->debits += span->sums.debits;
      sums->credits += span->sums.credits;
      if (!whole) status = TakeOffLater(account, span->last, sums);
    } else {
      const uint32_t inner = ReadBigEndian32(rows->key().substr(rows->key().size() - 4)) << kBitsOfLevel;
      status = AddSpans(account, date, level - 1, inner, inner + (1U << kBitsOfLevel) - 1, sums);
    }
    if (!status.ok()) return status;
  }
  return rows->status();
}

absl::Status DayReader::TakeOffLater(std::string_view account, Date date, PostedSums* sums) {
  const size_t account_bytes = AccountKey(prefix_, kLine, account).size();
  const std::unique_ptr<EngineCursor> rows =
      rows_.Scan(Table::kState, LineKeyOf(prefix_, account, date, {LogTime{cut_.value + 1}, "", 0}),
                 LineKeyOf(prefix_, account, Next(date), {}));
  for (; rows->valid(); rows->Next()) {
    const auto dated = DecodeLine(rows->key().substr(account_bytes), rows->value());
    if (!dated.ok()) return dated.status();
    OnSide(*sums, dated->second.side) -= dated->second.amount;
  }
  return rows->status();
}

absl::StatusOr<std::vector<std::pair<Date, LedgerLine>>> DayReader::Lines(const DayLinesRequest& request,
                                                                          size_t limit) {
  const std::string& account = request.account;
  std::string begin = LineKeyOf(prefix_, account, request.from, {});
  absl::StatusOr<PostedSums> totals = PostedSums{};
  if (request.after.has_value()) {
    begin = LineKeyOf(prefix_, account, request.after->date, request.after->key) + '\0';
    totals = request.after->totals;
  } else {
    totals = Through(account, Date{request.from.value - 1});
  }
  if (!totals.ok()) return totals.status();
  const size_t account_bytes = AccountKey(prefix_, kLine, account).size();
  const std::string end = LineKeyOf(prefix_, account, Next(request.through), {});
  std::vector<std::pair<Date, LedgerLine>> lines;
  if (begin >= end) return lines;
  std::unique_ptr<EngineCursor> rows = rows_.Scan(Table::kState, begin, end);
  while (rows->valid() && lines.size() < limit) {
    auto dated = DecodeLine(rows->key().substr(account_bytes), rows->value());
    if (!dated.ok()) return dated.status();
    auto& [date, line] = *dated;
    if (line.key.committed_at > cut_) {  // and so is the rest of its day
      rows = rows_.Scan(Table::kState, LineKeyOf(prefix_, account, Next(date), {}), end);
      continue;
    }
    OnSide(*totals, line.side) += line.amount;
    line.debits_after = totals->debits;
    line.credits_after = totals->credits;
    lines.push_back(*std::move(dated));
    rows->Next();
  }
  if (!rows->status().ok()) return rows->status();
  return lines;
}

}  // namespace paxledger
