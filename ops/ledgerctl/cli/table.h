#pragma once

#include <string>
#include <utility>
#include <vector>

namespace paxledger {

/// Rows for people: columns as wide as their widest cell, those of numbers alone to the right. Each row is one line, whatever its cells
/// hold: they are Shown (terminal.h).
class TextTable {
 public:
  explicit TextTable(std::vector<std::string> header) { Add(std::move(header)); }
  void Add(std::vector<std::string> row);
  /// Removes each column that has only its header. A table without rows stays as it is.
  void DropEmptyColumns();
  std::string Render() const;

 private:
  std::vector<std::vector<std::string>> rows_;
};

/// 1234567 is "1,234,567".
std::string Grouped(uint64_t number);

}  // namespace paxledger
