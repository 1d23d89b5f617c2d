#include "txn/index/day_run.h"

#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "base/mark.h"

namespace paxledger {

namespace {

constexpr size_t kRecentDaysMax = 16;
constexpr int64_t kScannedRowsPerGet = 12;  // that cost about as much

class DayRunWriter {
 public:
  DayRunWriter(EngineReader& rows, const std::string& prefix, const IndexHead& head, EngineBatch* batch)
      : rows_(rows), keys_(prefix), head_(head), batch_(*batch) {}

  absl::Status AddAccount(std::string_view account, DayTail::Pieces pieces) {
    account_ = account;
    std::string recent_key = keys_.Sum(account, kRecentSumLevel, 0);
    absl::StatusOr<DaySums> recent = head_.is_packed ? ReadRecentSums(recent_key) : DaySums();
    if (!recent.ok()) return recent.status();
    const auto stored_days = static_cast<ptrdiff_t>(recent->size());
    for (auto piece = pieces.begin(); piece != pieces.end();) {
      DaySum day{{}, {}, piece->sum.last};
      for (lines_.clear(); piece != pieces.end() && piece->sum.last == day.last; ++piece) {
        piece->AppendLines(&lines_);
        day.Add(piece->sum);
      }
      if (absl::Status added = AddLines(day.last); !added.ok()) return added;
      DaySum* stored =
          std::ranges::find(recent->begin(), recent->begin() + stored_days, day.last, &DaySum::last);
      if (stored != recent->begin() + stored_days) {
        stored->Add(day);
        continue;
      }
      recent->push_back(day);
      if (head_.lists_moved) Put(keys_.Moved(day.last, account), "");
    }
    if (!head_.is_packed) return AddToLevels(*recent);
    // The last day is likely to change again.
    DaySums older;
    if (recent->size() > kRecentDaysMax || Fault("index.days_summed_early")) {
      older = std::exchange(*recent, DaySums{recent->back()});
      older.pop_back();
    }
    Put(std::move(recent_key), EncodeDaySums(*recent));
    return AddToLevels(older);
  }

 private:
  void Put(std::string key, std::string value) {
    batch_.Add(EngineBatch::Put{Table::kState, std::move(key), std::move(value)});
  }

  absl::StatusOr<DaySums> ReadSums(const std::string& key) {
    const absl::StatusOr<std::optional<std::string>> row = rows_.Get(Table::kState, key);
    if (!row.ok()) return row.status();
    const std::optional<std::string>& value = *row;
    return value.has_value() ? DecodeDaySums(*value) : DaySums();
  }

  /// Keys ascend. One scan finds them, until it has cost more than reading each row by its key.
  absl::StatusOr<DaySums> ReadRecentSums(const std::string& key) {
    if (scan_budget_ < 0) return ReadSums(key);
    if (sums_ == nullptr) sums_ = rows_.Scan(Table::kState, key, keys_.EndOfSums());
    for (scan_budget_ += kScannedRowsPerGet; sums_->valid() && sums_->key() < key; sums_->Next()) {
      if (--scan_budget_ < 0) return ReadSums(key);
    }
    if (!sums_->status().ok()) return sums_->status();
    return sums_->valid() && sums_->key() == key ? DecodeDaySums(sums_->value()) : DaySums();
  }

  absl::Status AddToLevels(const DaySums& days) {
    std::map<std::string, DaySum> sums;
    for (const DaySum& day : days) {
      for (int level = 0; level <= kTopSumLevel; ++level)
        sums[keys_.Sum(account_, level, SpanOfDay(day.last, level))].Add(day);
    }
    for (auto& [key, sum] : sums) {
      const absl::StatusOr<DaySums> stored = ReadSums(key);
      if (!stored.ok()) return stored.status();
      for (const DaySum& before : *stored) sum.Add(before);
      Put(key, EncodeDaySums({sum}));
    }
    return absl::OkStatus();
  }

  /// The lines of two rows must not interleave, so rows that end after the first new line are written again.
  absl::Status TakeLaterRows(Date date) {
    const size_t day_bytes = keys_.Lines(account_, date).size();
    const std::unique_ptr<EngineCursor> row = rows_.Scan(
        Table::kState, keys_.Line(account_, date, lines_.front().key()), keys_.Lines(account_, Next(date)));
    for (taken_.clear(); row->valid(); row->Next()) {
      const EngineRow& kept =
          taken_.emplace_back(EngineRow{std::string(row->key()), std::string(row->value())});
      absl::Status decoded = DecodeLinesRow(
          std::string_view(kept.key).substr(std::min(day_bytes, kept.key.size())), kept.value, &lines_);
      if (!decoded.ok()) return decoded;
      batch_.Add(EngineBatch::Delete{Table::kState, kept.key});
    }
    std::ranges::sort(lines_, {}, &DayLine::order);
    return row->status();
  }

  absl::Status AddLines(Date date) {
    if (!std::ranges::is_sorted(lines_, {}, &DayLine::order)) std::ranges::sort(lines_, {}, &DayLine::order);
    if (head_.is_packed && lines_.front().is_late) {
      if (absl::Status taken = TakeLaterRows(date); !taken.ok()) return taken;
    }
    for (std::span<const DayLine> left = lines_; !left.empty();) {
      const std::span<const DayLine> row =
          left.first(std::min(left.size(), head_.is_packed ? kLinesPerRow : 1));
      Put(keys_.Line(account_, date, row.back().key()), EncodeLinesRow(row));
      left = left.subspan(row.size());
    }
    return absl::OkStatus();
  }

  EngineReader& rows_;
  const DayKeys keys_;
  const IndexHead& head_;
  EngineBatch& batch_;
  std::unique_ptr<EngineCursor> sums_;
  int64_t scan_budget_ = 4 * kScannedRowsPerGet;
  std::string_view account_;
  std::vector<DayLine> lines_;   // of one day
  std::deque<EngineRow> taken_;  // some of `lines_` point here
};

}  // namespace

absl::Status AppendDayRun(EngineReader& rows, const std::string& prefix, const IndexHead& head,
                          const DayTail& tail, EngineBatch* batch) {
  DayRunWriter writer(rows, prefix, head, batch);
  for (const auto& [account, pieces] : tail.Sorted()) {
    if (absl::Status added = writer.AddAccount(account, pieces); !added.ok()) return added;
  }
  return absl::OkStatus();
}

}  // namespace paxledger
