#include "txn/index/index_probes.h"

#include <algorithm>

#include "base/bytes.h"
#include "base/digest.h"
#include "ledger/limits.h"
#include "replication/core/limits.h"
#include "txn/context/audit_requests.h"
#include "txn/index/day_index.h"
#include "txn/index/search/word_index.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/line_key.h"
#include "txn/shard/tables/transfer_index.h"

namespace paxledger {

namespace {

constexpr size_t kRowsPerStep = 256;
constexpr uint64_t kDocumentsPerStep = 64;
constexpr uint64_t kDayNumberMax = kDateMax.value - kDateMin.value;

bool IsOfKind(const IndexProbes& request, IndexKind kind) {
  return request.index == static_cast<uint32_t>(kind);
}

Date DateOfNumber(uint64_t number) {
  return Date{static_cast<int32_t>(std::min(number, kDayNumberMax)) + kDateMin.value};
}

std::string IdentityOf(const LineKey& line) {
  std::string text;
  ByteWriter out(&text);
  out.Bytes(line.transaction);
  out.Varint(line.transfer);
  out.I64(line.committed_at.value);
  return text;
}

void CountRow(std::string_view text, ProbeSum* sum) {
  ++sum->rows;
  sum->checksum += Checksum64(text);
}

absl::Status StepDays(const IndexView& index, const IndexProbes& request, const IndexProbe& probe,
                      ProbeSum* sum) {
  DayReader days(index, request.cut);
  DayLinesRequest range{request.ledger, probe.begin, DateOfNumber(probe.from), DateOfNumber(probe.to)};
  range.after = {range.from, {LogTime{request.since.value + 1}, "", 0}, {}};
  if (sum->resume.size() > 4)
    range.after = {DateOfNumber(ReadBigEndian32(sum->resume)),
                   ParseLineKey(sum->resume.substr(4)).value_or(LineKey()),
                   {}};
  const auto lines = days.Lines(range, kRowsPerStep);
  if (!lines.ok()) return lines.status();
  std::optional<Date> checked;
  for (const auto& [date, line] : *lines) {
    if (std::exchange(checked, date) != date && days.OmitsFromMoved(probe.begin, date).value_or(true))
      continue;
    std::string text = IdentityOf(line.key);
    ByteWriter out(&text);
    out.I64(date.value);
    out.U8(static_cast<uint8_t>(line.side));
    out.U128(line.amount);
    out.Varint(line.body_at.value);
    out.Varint(line.command);
    CountRow(text, sum);
  }
  sum->resume.clear();
  if (lines->size() == kRowsPerStep) {
    AppendBigEndian32(&sum->resume, static_cast<uint32_t>(lines->back().first.value - kDateMin.value));
    AppendLineKey(&sum->resume, lines->back().second.key);
    return absl::OkStatus();
  }
  const absl::StatusOr<PostedSums> opening = days.Through(probe.begin, Date{range.through.value - 1});
  const absl::StatusOr<PostedSums> closing = days.Through(probe.begin, range.through);
  sum->opening = opening.value_or(PostedSums());
  sum->closing = closing.value_or(PostedSums());
  return opening.ok() ? closing.status() : opening.status();
}

absl::Status StepSearch(const IndexView& index, const IndexProbes& request, const IndexProbe& probe,
                        ProbeSum* sum) {
  const auto collection = static_cast<uint8_t>(probe.begin.front());
  const uint64_t count = index.head.collections[collection].documents;
  // An empty range asks for documents that should not exist. That can be told only while no later entry is indexed.
  const uint64_t end =
      probe.from == probe.to && index.head.at == request.as_of ? count : std::min(probe.to, count);
  const uint64_t first = std::min(end, sum->resume.size() == 8 ? ReadBigEndian64(sum->resume) : probe.from);
  const uint64_t next = std::min(end, first + kDocumentsPerStep);
  sum->resume.clear();
  if (next < end) AppendBigEndian64(&sum->resume, next);
  const auto documents = FindableDocuments(index, static_cast<Collection>(collection), {first, next});
  if (!documents.ok()) return documents.status();
  for (const std::string& document : *documents) CountRow(document, sum);
  return absl::OkStatus();
}

absl::Status StepTransfers(const IndexView& index, const IndexProbes& request, const IndexProbe& probe,
                           ProbeSum* sum) {
  const std::string begin = index.prefix + std::max(probe.begin, std::exchange(sum->resume, {}));
  const std::string end = index.prefix + probe.end;
  if (begin >= end) return absl::OkStatus();
  const std::unique_ptr<EngineCursor> rows = index.rows->Scan(Table::kTables, begin, end);
  for (size_t taken = 0; rows->valid() && taken < kRowsPerStep; rows->Next(), ++taken) {
    const std::string_view key = rows->key().substr(index.prefix.size());
    const absl::StatusOr<LookupRow> row = DecodeLookupRow(key, rows->value());
    if (!row.ok()) return row.status();
    const bool is_later =
        row->place.committed_at > request.cut && row->place.committed_at <= index.head.clock;
    // Whoever reads the captures of an order checks them against its holds.
    const bool is_capture = row->word[row->word.find('\0') + 1] == static_cast<char>(LookupKind::kCaptures);
    if (!is_capture && !is_later && row->made_by <= index.head.at)
      CountRow(IdentityOf(row->place).append(row->word).append(row->place.ledger), sum);
  }
  if (rows->valid()) sum->resume = rows->key().substr(index.prefix.size());
  return rows->status();
}

}  // namespace

std::optional<IndexProbes> DecodeIndexProbes(std::string_view bytes) {
  ByteReader in(bytes);
  IndexProbes request{in.U8(),
                      std::string(in.Bytes()),
                      LogIndex{in.Varint()},
                      LogTime{in.I64()},
                      LogTime{in.I64()},
                      std::string(in.Bytes()),
                      {}};
  const bool searches = IsOfKind(request, IndexKind::kWords);
  while (in.ok() && in.remaining() > 0 && request.probes.size() < limits::kPageItemsMax) {
    const IndexProbe& probe = request.probes.emplace_back(
        IndexProbe{std::string(in.Bytes()), std::string(in.Bytes()), in.Varint(), in.Varint()});
    if (searches && (probe.begin.size() != 1 || static_cast<uint8_t>(probe.begin.front()) >= kCollections))
      in.Fail();
  }
  const bool is_known =
      searches || IsOfKind(request, IndexKind::kDays) || request.index == AuditPageRequest::kTransferIndex;
  const bool has_times =
      request.since >= LogTime{} && request.since <= request.cut && request.cut.value <= kLogTimeMaxUs;
  if (!in.AtEnd() || !is_known || !has_times || request.probes.empty()) return std::nullopt;
  return request;
}

absl::Status StepProbe(const IndexView& index, const IndexProbes& request, const IndexProbe& probe,
                       ProbeSum* sum) {
  if (IsOfKind(request, IndexKind::kDays)) return StepDays(index, request, probe, sum);
  return IsOfKind(request, IndexKind::kWords) ? StepSearch(index, request, probe, sum)
                                              : StepTransfers(index, request, probe, sum);
}

}  // namespace paxledger
