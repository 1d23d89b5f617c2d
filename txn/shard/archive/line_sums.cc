#include "txn/shard/archive/line_sums.h"

#include <optional>
#include <utility>

#include "base/bytes.h"
#include "base/level.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kLineSumsElement = 7;

Digest LineSumsElement(const MultisetDigest& digest, std::string_view row) {
  return digest.Element(static_cast<char>(kLineSumsElement) + std::string(row));
}

}  // namespace

const LineSum* RecentLineSums::Find(const LineRange& range) const {
  const auto found = sums_.find(range);
  return found == sums_.end() ? nullptr : &found->second;
}

bool RecentLineSums::Add(const LineSum& sum) {
  if (!sums_.emplace(sum.range, sum).second) return false;
  order_.push_back(sum.range);
  if (order_.size() > kKept) {
    sums_.erase(order_.front());
    order_.pop_front();
  }
  return true;
}

std::string RecentLineSums::Encode() const {
  std::string bytes;
  ByteWriter out(&bytes);
  for (const LineRange& range : order_) WriteLineSum(out, sums_.at(range));
  return bytes;
}

void LineSums::Record(std::span<const LineSum> sums) {
  bool added = false;
  for (const LineSum& sum : sums) {
    added = recorded_.Add(sum) || added;
    wanted_.erase(sum.range);
  }
  if (!added) return;
  if (!row_.empty()) digest_.Remove(LineSumsElement(digest_, row_));
  row_ = recorded_.Encode();
  AddRow(row_, &digest_);
  changed_ = true;
}

const LineSum* LineSums::Require(const LineRange& range) {
  const LineSum* sum = recorded_.Find(range);
  if (sum != nullptr) return sum;
  ++misses_;
  if (wanted_.size() < RecentLineSums::kKept) wanted_.insert(range);
  return nullptr;
}

std::vector<LineRange> LineSums::TakeWanted() {
  std::vector<LineRange> ranges;
  while (!wanted_.empty() && ranges.size() < kLineSumsPerCommandMax)
    ranges.push_back(wanted_.extract(wanted_.begin()).value());
  return ranges;
}

LineSums::Unfinished LineSums::TakeUnfinished(const LineRange& range) {
  const auto kept = unfinished_.extract(range);
  return kept.empty() ? Unfinished{{range}, range} : kept.mapped();
}

void LineSums::KeepUnfinished(const Unfinished& unfinished) {
  if (unfinished_.size() == RecentLineSums::kKept) unfinished_.erase(unfinished_.begin());
  unfinished_.emplace(unfinished.sum.range, unfinished);
}

void LineSums::AppendRows(EngineBatch* batch) {
  if (!std::exchange(changed_, false)) return;
  batch->Need(LevelOf(Feature::kArchive));
  batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kLineSums, {}), row_});
}

absl::Status LineSums::Recover(Engine& engine) {
  absl::StatusOr<std::optional<std::string>> row =
      engine.Get(Table::kState, StateRowKey(shard_, StateRow::kLineSums, {}));
  if (!row.ok() || !row->has_value()) return row.status();
  row_ = **std::move(row);
  ByteReader in(row_);
  while (in.ok() && in.remaining() > 0) recorded_.Add(ReadLineSum(in));
  return in.AtEnd() ? absl::OkStatus()
                    : absl::DataLossError("the row of sums over archived lines is damaged");
}

void LineSums::AddRow(std::string_view value, MultisetDigest* digest) {
  digest->Add(LineSumsElement(*digest, value));
}

}  // namespace paxledger
