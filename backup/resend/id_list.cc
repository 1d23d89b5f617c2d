#include "backup/resend/id_list.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_replace.h"
#include "base/bytes.h"
#include "base/text/csv.h"

namespace paxledger::backup {
namespace {

/// Reads up to the header; gives the column of the ids.
std::optional<size_t> FindColumn(CsvReader& reader) {
  constexpr int kTitleRowsMax = 20;
  std::vector<std::string> cells;
  for (int row = 0; row < kTitleRowsMax && reader.Next(&cells); ++row) {
    for (size_t column = 0; column < cells.size(); ++column) {
      if (absl::EqualsIgnoreCase(absl::StrReplaceAll(cells[column], {{" ", ""}, {"_", ""}}), "transactionid"))
        return column;
    }
  }
  return std::nullopt;
}

absl::StatusOr<std::map<std::string, size_t>> ReadColumn(CsvReader reader, size_t column) {
  std::map<std::string, size_t> ids;
  bool has_rows = false;
  const auto is_blank = [](const std::string& cell) { return absl::StripAsciiWhitespace(cell).empty(); };
  for (std::vector<std::string> cells; reader.Next(&cells);) {
    has_rows = has_rows || !std::ranges::all_of(cells, is_blank);
    const absl::string_view id = column < cells.size() ? absl::StripAsciiWhitespace(cells[column]) : "";
    if (!id.empty()) ids.emplace(id, reader.line());
  }
  if (!reader.status().ok()) return reader.status();
  if (has_rows && ids.empty()) return absl::InvalidArgumentError("the file has rows, but no transaction ids");
  return ids;
}

}  // namespace

absl::StatusOr<std::map<std::string, size_t>> ReadIdList(std::string_view text) {
  if (text.find('\0') != std::string_view::npos)
    return absl::InvalidArgumentError("the file is UTF-16 or is not text: save it as CSV in UTF-8");
  const std::string lines = absl::StrReplaceAll(ToAbsl(text), {{"\r\n", "\n"}, {"\r", "\n"}});
  for (char delimiter : {',', ';', '\t', '|'}) {
    CsvReader reader(lines, delimiter);
    if (const std::optional<size_t> column = FindColumn(reader)) return ReadColumn(reader, *column);
  }
  return ReadColumn(CsvReader(lines, ','), 0);
}

}  // namespace paxledger::backup
