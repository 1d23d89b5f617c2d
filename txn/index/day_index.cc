#include "txn/index/day_index.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace paxledger {

namespace {

constexpr size_t kDayBytes = 4;
constexpr int kRowsPerSeek = 24;  // that cost about as much
constexpr size_t kMovedDaysMax = 64;

auto OrderOfDated(const std::pair<Date, LedgerLine>& line) { return std::tie(line.first, line.second.key); }

absl::Status DayKeyDamaged() { return absl::DataLossError("a key of the day index is damaged"); }

}  // namespace

absl::Status DayReader::LoadTopSpans(std::string_view account) {
  if (account == account_) return absl::OkStatus();
  const std::string begin = keys_.Sum(account, kTopSumLevel, 0);
  const std::string recent = keys_.Sum(account, kRecentSumLevel, 0);
  const bool ascends = !account_.empty() && account > account_;
  account_.clear();
  std::unique_ptr<EngineCursor> row = std::exchange(later_sums_, nullptr);
  const auto is_behind = [&] { return row->valid() && row->key() < begin; };
  for (int skipped = 0; row != nullptr && skipped < kRowsPerSeek && is_behind(); ++skipped) row->Next();
  if (!ascends || row == nullptr || is_behind())
    row = index_.rows->Scan(Table::kState, begin, ascends ? keys_.EndOfSums() : recent + '\0');
  for (top_spans_.clear(); row->valid() && row->key() <= recent; row->Next()) {
    const absl::StatusOr<DaySums> sums = DecodeDaySums(row->value());
    if (!sums.ok()) return sums.status();
    for (const DaySum& sum : *sums) top_spans_.push_back({sum, row->key() == recent ? 0 : kTopSumLevel});
  }
  if (!row->status().ok()) return row->status();
  account_ = account;
  if (ascends) later_sums_ = std::move(row);
  return absl::OkStatus();
}

absl::StatusOr<PostedSums> DayReader::Through(std::string_view account, Date date) {
  Summing summing{date};
  if (date < kDateMin) return summing.sums;
  absl::Status status = LoadTopSpans(account);
  for (const Span& span : top_spans_) status.Update(AddSpan(span, &summing));
  for (const Date day : summing.days_with_later_lines) status.Update(TakeOffLater(day, &summing.sums));
  if (!status.ok()) return status;
  AddTail(&summing);
  return summing.sums;
}

absl::Status DayReader::AddSpan(const Span& span, Summing* summing) {
  const auto& [sum, level] = span;
  if (SpanOfDay(sum.last, level) > SpanOfDay(summing->date, level)) return absl::OkStatus();
  if (level == 0 || (sum.last <= summing->date && sum.latest <= cut_)) {
    summing->sums.debits += sum.sums.debits;
    summing->sums.credits += sum.sums.credits;
    if (sum.latest > cut_) summing->days_with_later_lines.insert(sum.last);
    return absl::OkStatus();
  }
  const std::unique_ptr<EngineCursor> row = index_.rows->Scan(
      Table::kState, keys_.Sum(account_, level - 1, SpanOfDay(sum.last, level) << kBitsPerSumLevel),
      keys_.Sum(account_, level - 1, SpanOfDay(std::min(sum.last, summing->date), level - 1) + 1));
  for (; row->valid(); row->Next()) {
    const absl::StatusOr<DaySums> inner = DecodeDaySums(row->value());
    if (!inner.ok()) return inner.status();
    if (absl::Status added = AddSpan({inner->front(), level - 1}, summing); !added.ok()) return added;
  }
  return row->status();
}

absl::Status DayReader::TakeOffLater(Date date, PostedSums* sums) {
  const std::string end = keys_.Lines(account_, Next(date));
  const std::unique_ptr<EngineCursor> row =
      index_.rows->Scan(Table::kState, keys_.Line(account_, date, {LogTime{cut_.value + 1}, "", 0}), end);
  for (std::vector<DayLine> lines; row->valid(); row->Next(), lines.clear()) {
    if (row->key().size() < end.size()) return DayKeyDamaged();
    if (absl::Status decoded = DecodeLinesRow(row->key().substr(end.size()), row->value(), &lines);
        !decoded.ok())
      return decoded;
    for (const DayLine& line : lines)
      SumOfSide(*sums, line.side) -= line.committed_at > cut_ ? line.amount : 0;
  }
  return row->status();
}

void DayReader::AddTail(Summing* summing) const {
  if (index_.day_tail == nullptr) return;
  index_.day_tail->Read(account_, [&](DayTail::Pieces pieces) {
    std::vector<DayLine> near_cut;
    for (const DayTail::Piece& piece : pieces) {
      if (piece.sum.last > summing->date || piece.earliest > cut_) continue;
      summing->sums.debits += piece.sum.sums.debits;
      summing->sums.credits += piece.sum.sums.credits;
      if (piece.sum.latest > cut_) piece.AppendLines(&near_cut);
    }
    for (const DayLine& line : near_cut)
      SumOfSide(summing->sums, line.side) -= line.committed_at > cut_ ? line.amount : 0;
  });
}

void DayReader::AddWanted(const DayLinesRequest& request, Date date, const std::vector<DayLine>& found,
                          DatedLines* lines) const {
  for (const DayLine& line : found) {
    if (line.committed_at > cut_) continue;
    LineKey key = line.key();
    if (request.after.has_value() && request.after->date == date && key <= request.after->key) continue;
    lines->emplace_back(
        date,
        LedgerLine{std::move(key), line.side, line.amount, 0, 0, line.body.entry, line.body.command, {}});
  }
}

absl::Status DayReader::ReadStoredLines(const DayLinesRequest& request, size_t limit, DatedLines* lines) {
  const std::string& account = request.account;
  const std::string begin = request.after.has_value()
                                ? keys_.Line(account, request.after->date, request.after->key) + '\0'
                                : keys_.Lines(account, request.from);
  const std::string end = keys_.Lines(account, Next(request.through));
  if (begin >= end) return absl::OkStatus();
  std::unique_ptr<EngineCursor> row = index_.rows->Scan(Table::kState, begin, end);
  for (std::vector<DayLine> found; row->valid() && lines->size() < limit; found.clear()) {
    if (row->key().size() < end.size()) return DayKeyDamaged();
    if (absl::Status decoded = DecodeLinesRow(row->key().substr(end.size()), row->value(), &found);
        !decoded.ok())
      return decoded;
    const Date date = DayInKey(row->key().substr(end.size() - kDayBytes));
    AddWanted(request, date, found, lines);
    if (found.back().committed_at > cut_) {  // and so is the rest of its day
      row = index_.rows->Scan(Table::kState, keys_.Lines(account, Next(date)), end);
    } else {
      row->Next();
    }
  }
  return row->status();
}

DayReader::DatedLines DayReader::ReadTailLines(const DayLinesRequest& request, size_t limit) const {
  DatedLines lines;
  if (index_.day_tail == nullptr) return lines;
  const std::pair first = request.after.has_value()
                              ? std::pair(request.after->date, request.after->key.committed_at)
                              : std::pair(request.from, LogTime{});
  index_.day_tail->Read(request.account, [&](DayTail::Pieces pieces) {
    std::pair last = first;  // no line among the first `limit` is later
    for (const DayTail::Piece& piece : pieces) {
      const Date date = piece.sum.last;
      if (date > request.through || piece.earliest > cut_ || std::pair(date, piece.sum.latest) < first)
        continue;
      if (lines.size() < limit) last = std::max(last, std::pair(date, piece.sum.latest));
      if (std::pair(date, piece.earliest) > last) continue;
      std::vector<DayLine> found;
      piece.AppendLines(&found);
      AddWanted(request, date, found, &lines);
    }
  });
  return lines;
}

absl::StatusOr<DayReader::DatedLines> DayReader::Lines(const DayLinesRequest& request, size_t limit) {
  absl::StatusOr<PostedSums> totals = request.after.has_value()
                                          ? request.after->totals
                                          : Through(request.account, Date{request.from.value - 1});
  if (!totals.ok()) return totals.status();
  DatedLines lines;
  if (absl::Status read = ReadStoredLines(request, limit, &lines); !read.ok()) return read;
  std::ranges::move(ReadTailLines(request, limit), std::back_inserter(lines));
  if (!std::ranges::is_sorted(lines, {}, OrderOfDated)) std::ranges::sort(lines, {}, OrderOfDated);
  lines.resize(std::min(lines.size(), limit));
  for (auto& [date, line] : lines) {
    SumOfSide(*totals, line.side) += line.amount;
    line.debits_after = totals->debits;
    line.credits_after = totals->credits;
  }
  return lines;
}

absl::StatusOr<std::optional<std::vector<std::string>>> DayReader::Moved(Date from, Date through,
                                                                         const std::string& after,
                                                                         size_t limit) {
  std::optional<std::vector<std::string>> moved;
  if (!index_.head.lists_moved) return moved;
  std::set<std::string, std::less<>> first;
  if (index_.day_tail != nullptr)
    std::ranges::move(index_.day_tail->Moved(from, through, after, limit), std::inserter(first, first.end()));
  const std::string end = keys_.Moved(Next(through), "");
  for (size_t seeks = 0; from <= through; ++seeks) {
    if (seeks == kMovedDaysMax) return moved;
    const std::string day = keys_.Moved(from, "");
    const std::unique_ptr<EngineCursor> row = index_.rows->Scan(Table::kState, day + after + '\0', end);
    for (; row->valid() && row->key().starts_with(day); row->Next()) {
      const std::string_view account = row->key().substr(day.size());
      if (first.size() == limit && account >= *first.rbegin()) break;
      first.emplace(account);
      if (first.size() > limit) first.erase(std::prev(first.end()));
    }
    if (!row->status().ok()) return row->status();
    if (!row->valid()) break;
    if (row->key().size() < end.size()) return DayKeyDamaged();
    from = std::max(Next(from), DayInKey(row->key().substr(end.size() - kDayBytes)));
  }
  moved.emplace(first.begin(), first.end());
  return moved;
}

absl::StatusOr<bool> DayReader::OmitsFromMoved(std::string_view account, Date date) {
  bool is_in_tail = false;
  if (index_.day_tail != nullptr) {
    index_.day_tail->Read(account, [&](DayTail::Pieces pieces) {
      is_in_tail = std::ranges::binary_search(pieces, date, {},
                                              [](const DayTail::Piece& piece) { return piece.sum.last; });
    });
  }
  if (is_in_tail || !index_.head.lists_moved) return false;
  const absl::StatusOr<std::optional<std::string>> row =
      index_.rows->Get(Table::kState, keys_.Moved(date, account));
  if (!row.ok()) return row.status();
  return !row->has_value();
}

}  // namespace paxledger
