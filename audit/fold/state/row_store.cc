#include "audit/fold/state/row_store.h"

namespace paxledger::audit {

namespace {

class MemoryCursor : public RowCursor {
 public:
  using Rows = std::map<std::string, std::string, std::less<>>;
  MemoryCursor(const Rows& rows, std::string_view prefix, std::string_view first)
      : prefix_(prefix), next_(rows.lower_bound(prefix_ + std::string(first))), end_(rows.end()) {}

  bool Next() override {
    while (next_ != end_ && next_->first.starts_with(prefix_)) {
      current_ = next_++;
      if (!current_->second.empty()) return true;
    }
    return false;
  }
  std::string_view key() const override { return current_->first; }
  std::string_view value() const override { return current_->second; }

 private:
  std::string prefix_;
  Rows::const_iterator current_, next_, end_;
};

}  // namespace

std::string MemoryRows::GetRow(std::string_view key) {
  const auto found = rows_.find(key);
  return found == rows_.end() ? "" : found->second;
}

void MemoryRows::PutRow(std::string_view key, std::string_view value, RowAge /*age*/) {
  rows_[std::string(key)] = value;
}

std::unique_ptr<RowCursor> MemoryRows::ScanRows(std::string_view prefix, std::string_view first) {
  return std::make_unique<MemoryCursor>(rows_, prefix, first);
}

void MemoryRows::DiscardRows(std::string_view begin, std::string_view end) {
  rows_.erase(rows_.lower_bound(begin), rows_.lower_bound(end));
}

}  // namespace paxledger::audit
