#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/bytes.h"

/// The tables of a warehouse export, which are the same in files and in PostgreSQL. docs/reference/warehouse-schema.md describes each column.
namespace paxledger::warehouse {

enum class ColumnType : uint8_t { kText, kInteger, kAmount, kTime, kDate, kBoolean, kJson };

struct Column {
  std::string_view name;
  ColumnType type = ColumnType::kText;
};

struct TableSchema {
  std::string_view name;
  std::span<const Column> columns;
  std::string_view primary_key;  // empty: only files have the table
};

enum TableNumber : uint8_t {
  kTransfers,
  kStatementLines,
  kAccountChanges,
  kTreeHashes,
  kCalendars,
  kAnnotationChanges,
  kTableCount
};
/// Those that analysts query.
inline constexpr std::array<TableNumber, 5> kDataTables = {kTransfers, kStatementLines, kAccountChanges,
                                                           kCalendars, kAnnotationChanges};
const std::array<TableSchema, kTableCount>& Tables();

enum class RowFormat : uint8_t {
  kNdjson,
  kCopyText,  // the text format of PostgreSQL's COPY
};

/// Encodes the rows of one table. Give each row's values in the order of its columns; the last one ends the row.
class RowWriter {
 public:
  RowWriter(TableNumber table, RowFormat format) : columns_(Tables()[table].columns), format_(format) {}

  RowWriter& Null();
  /// Null if it is empty.
  RowWriter& Text(std::string_view text);
  /// The same for a value that needs no escaping, such as an amount, a time or a hash.
  RowWriter& Plain(std::string_view text);
  RowWriter& Integer(uint64_t number);
  RowWriter& Signed(int64_t number);
  RowWriter& Money(Uint128 amount);
  RowWriter& Flag(bool flag);  // tidy:allow(bool) it is the value
  /// Null if it is empty.
  RowWriter& Json(std::string_view json);

  uint64_t rows() const { return rows_; }
  const std::string& text() const { return text_; }
  /// Keeps its memory for the next rows.
  void Clear();

 private:
  void BeginValue();
  RowWriter& EndValue();

  std::span<const Column> columns_;
  RowFormat format_;
  size_t next_ = 0;
  uint64_t rows_ = 0;
  std::string text_;
};

}  // namespace paxledger::warehouse
