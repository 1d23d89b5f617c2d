#include "txn/index/row_overlay.h"

#include <algorithm>
#include <utility>

#include "base/bulk/key_order.h"

namespace paxledger {

size_t RowOverlay::Layer::LowerBound(std::string_view key) const {
  const auto is_before = [key](const std::shared_ptr<const Row>& row) { return row->key < key; };
  return static_cast<size_t>(std::ranges::partition_point(rows, is_before) - rows.begin());
}

void RowOverlay::Layer::Add(std::shared_ptr<const Row> row) {
  constexpr size_t kBytesPerRow = 144;
  const std::optional<std::string>& value = row->value;
  bytes += kBytesPerRow + row->key.size() + (value.has_value() ? value->capacity() : 0);
  rows.push_back(std::move(row));
}

void RowOverlay::Apply(EngineBatch batch) {
  if (batch.empty()) return;
  std::vector<std::shared_ptr<const Row>> rows;
  std::vector<std::string_view> keys;
  for (EngineBatch::Change& change : batch.TakeChanges()) {
    auto* put = std::get_if<EngineBatch::Put>(&change);
    rows.push_back(std::make_shared<Row>(
        put != nullptr ? Row{std::move(put->key), std::move(put->value)}
                       : Row{std::move(std::get<EngineBatch::Delete>(change).key), std::nullopt}));
    keys.emplace_back(rows.back()->key);
  }
  auto layer = std::make_shared<Layer>();
  const std::vector<uint32_t> order = KeyOrder(keys);
  for (size_t i = 0; i < order.size(); ++i) {
    if (i + 1 == order.size() || keys[order[i + 1]] != keys[order[i]]) layer->Add(rows[order[i]]);
  }
  layers_.push_back(std::move(layer));
  while (layers_.size() > 1 && 2 * layers_.back()->rows.size() >= layers_[layers_.size() - 2]->rows.size())
    MergeNewest();
}

void RowOverlay::MergeNewest() {
  const Layer& older = *layers_[layers_.size() - 2];
  auto merged = std::make_shared<Layer>();
  auto old = older.rows.begin();
  for (const std::shared_ptr<const Row>& row : layers_.back()->rows) {
    for (; old != older.rows.end() && (*old)->key < row->key; ++old) merged->Add(*old);
    if (old != older.rows.end() && (*old)->key == row->key) ++old;
    merged->Add(row);
  }
  for (; old != older.rows.end(); ++old) merged->Add(*old);
  layers_.pop_back();
  layers_.back() = std::move(merged);
}

void RowOverlay::AppendTo(EngineBatch* batch) const {
  if (layers_.empty()) return;
  RowOverlay flat = *this;
  while (flat.layers_.size() > 1) flat.MergeNewest();
  for (const std::shared_ptr<const Row>& row : flat.layers_.front()->rows) {
    if (const std::optional<std::string>& value = row->value) {
      batch->Add(EngineBatch::Put{Table::kState, row->key, *value});
    } else {
      batch->Add(EngineBatch::Delete{Table::kState, row->key});
    }
  }
}

size_t RowOverlay::bytes() const {
  size_t bytes = 0;
  for (const std::shared_ptr<const Layer>& layer : layers_) bytes += layer->bytes;
  return bytes;
}

class OverlaidRows::Cursor : public EngineCursor {
 public:
  struct Range {
    std::shared_ptr<const RowOverlay::Layer> layer;
    size_t next;
    size_t end;
  };
  Cursor(std::unique_ptr<EngineCursor> stored, std::vector<Range> ranges)
      : stored_(std::move(stored)), ranges_(std::move(ranges)) {
    Settle();
  }

  bool valid() const override { return changed_ != nullptr || stored_->valid(); }
  std::string_view key() const override { return changed_ != nullptr ? changed_->key : stored_->key(); }
  std::string_view value() const override { return changed_ != nullptr ? changed_value_ : stored_->value(); }
  absl::Status status() const override { return stored_->status(); }
  void Next() override {
    if (changed_ == nullptr) stored_->Next();
    Settle();
  }

 private:
  /// Removes the first change from the ranges, unless a stored row comes before it or could not be read.
  const RowOverlay::Row* TakeChange() {
    const RowOverlay::Row* first = nullptr;
    for (const Range& range : ranges_) {
      if (range.next < range.end && (first == nullptr || range.layer->rows[range.next]->key <= first->key))
        first = range.layer->rows[range.next].get();
    }
    if (first == nullptr || (stored_->valid() ? stored_->key() < first->key : !stored_->status().ok()))
      return nullptr;
    for (Range& range : ranges_) {
      if (range.next < range.end && range.layer->rows[range.next]->key == first->key) ++range.next;
    }
    if (stored_->valid() && stored_->key() == first->key) stored_->Next();
    return first;
  }

  void Settle() {
    for (changed_ = TakeChange(); changed_ != nullptr; changed_ = TakeChange()) {
      if (const std::optional<std::string>& value = changed_->value) {
        changed_value_ = *value;
        return;
      }
    }
  }

  std::unique_ptr<EngineCursor> stored_;
  std::vector<Range> ranges_;
  const RowOverlay::Row* changed_ = nullptr;  // null: the current row is the stored one
  std::string_view changed_value_;
};

absl::StatusOr<std::optional<std::string>> OverlaidRows::Get(Table table, std::string_view key) {
  for (size_t i = changes_.layers_.size(); table == Table::kState && i-- > 0;) {
    const RowOverlay::Layer& layer = *changes_.layers_[i];
    const size_t at = layer.LowerBound(key);
    if (at < layer.rows.size() && layer.rows[at]->key == key) return layer.rows[at]->value;
  }
  return stored_->Get(table, key);
}

std::unique_ptr<EngineCursor> OverlaidRows::Scan(Table table, std::string_view begin, std::string_view end) {
  std::vector<Cursor::Range> ranges;
  for (const std::shared_ptr<const RowOverlay::Layer>& layer : changes_.layers_) {
    Cursor::Range range{layer, layer->LowerBound(begin),
                        end.empty() ? layer->rows.size() : layer->LowerBound(end)};
    if (table == Table::kState && range.next < range.end) ranges.push_back(std::move(range));
  }
  if (ranges.empty()) return stored_->Scan(table, begin, end);
  return std::make_unique<Cursor>(stored_->Scan(table, begin, end), std::move(ranges));
}

}  // namespace paxledger
