#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"

namespace paxledger {

/// What a text of somebody else may ask for.
struct CsvBounds {
  size_t fields = SIZE_MAX;  // of a record
  size_t field_bytes = SIZE_MAX;
};

/// Records of a CSV text, as RFC 4180 has them: quoted fields with doubled quotes, delimiters and line ends
/// inside them; LF or CRLF; a byte order mark is skipped, and so are empty lines. The marks of AppendCsvField are taken off. Borrows: the
/// text.
class CsvReader {
 public:
  CsvReader(std::string_view text, char delimiter, CsvBounds bounds = {});

  /// False at the end, and where `status()` is not OK any more. The strings of `fields` are reused.
  bool Next(std::vector<std::string>* fields);
  /// kInvalidArgument, with the line: a quote that never closes, text after one that does, or more than the bounds allow.
  const absl::Status& status() const { return status_; }
  /// Of the record read last, from 1.
  size_t line() const { return record_line_; }

 private:
  bool ReadField(std::string* field);
  void ReadQuoted(std::string* field);
  void Fail(std::string_view what);

  std::string_view text_;
  char delimiter_;
  CsvBounds bounds_;
  size_t at_ = 0;
  size_t line_ = 1;
  size_t record_line_ = 0;
  absl::Status status_;
};

/// Appends a cell of text, quoted where it must be, and so that no spreadsheet takes it for a formula: a ' stands before text that begins with
/// = + - or @, also in full width and after blanks, a tab or a line end. It stands as well where such a text follows a separator, for a program
/// that splits there. CsvReader takes these marks off again. Numbers are no text: they are appended as they are.
///     =1+1    '=1+1            '=1+1    ''=1+1            bill;-7    "bill;'-7"
void AppendCsvField(std::string* out, std::string_view text);
/// Takes these marks off a cell that was read.
void UnmarkCsvField(std::string* text);

}  // namespace paxledger
