#include "ops/ledgerctl/cli/table.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

/// Columns beside it hold bytes, not characters: all cells are ASCII but for what clients named their
/// accounts.
size_t Width(std::string_view cell) {
  return static_cast<size_t>(
      std::count_if(cell.begin(), cell.end(), [](char c) { return (c & 0xC0) != 0x80; }));
}

bool LooksNumeric(std::string_view cell) {
  return !cell.empty() && cell.find_first_not_of("0123456789.,+-%") == std::string_view::npos;
}

}  // namespace

void TextTable::Add(std::vector<std::string> row) {
  for (std::string& cell : row) cell = Shown(cell);
  rows_.push_back(std::move(row));
}

void TextTable::DropEmptyColumns() {
  if (rows_.size() == 1) return;
  for (size_t c = rows_.front().size(); c-- > 0;) {
    const auto has_cell = [c](const std::vector<std::string>& row) {
      return c < row.size() && !row[c].empty();
    };
    if (std::any_of(rows_.begin() + 1, rows_.end(), has_cell)) continue;
    for (std::vector<std::string>& row : rows_) {
      if (c < row.size()) row.erase(row.begin() + static_cast<std::ptrdiff_t>(c));
    }
  }
}

std::string TextTable::Render() const {
  std::vector<size_t> widths;
  std::vector<bool> numeric;
  for (size_t r = 0; r < rows_.size(); ++r) {
    widths.resize(std::max(widths.size(), rows_[r].size()), 0);
    numeric.resize(widths.size(), rows_.size() > 1);
    for (size_t c = 0; c < rows_[r].size(); ++c) {
      widths[c] = std::max(widths[c], Width(rows_[r][c]));
      if (r > 0 && !LooksNumeric(rows_[r][c])) numeric[c] = false;
    }
  }
  std::string out;
  for (const auto& row : rows_) {
    std::string line;
    for (size_t c = 0; c < row.size(); ++c) {
      const std::string gap(widths[c] - Width(row[c]), ' ');
      line += numeric[c] ? gap + row[c] : row[c] + gap;
      line += "  ";
    }
    line.erase(line.find_last_not_of(' ') + 1);
    out += line + "\n";
  }
  return out;
}

std::string Grouped(uint64_t number) {
  std::string digits = std::to_string(number);
  for (size_t at = digits.size(); at > 3;) {
    at -= 3;
    digits.insert(at, 1, ',');
  }
  return digits;
}

}  // namespace paxledger
