// CSV and TSV: RFC 4180, and what programs make of it.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/ascii.h"
#include "base/planted.h"
#include "base/text/csv.h"
#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/text.h"
#include "files/formats/formats.h"

namespace paxledger::files {
namespace {

constexpr size_t kRecordsTried = 500;

/// What keeps a spreadsheet from taking text for a number or a formula: ="0012", '0012, '=x.
void Unwrap(std::string* cell) {
  if (cell->size() > 2 && cell->starts_with("=\"") && cell->find('"', 2) == cell->size() - 1) {
    *cell = cell->substr(2, cell->size() - 3);
  } else if (cell->size() > 1 && cell->front() == '\'' && IsDigit((*cell)[1])) {
    cell->erase(0, 1);
  } else {
    UnmarkCsvField(cell);
  }
}

/// WeChat Pay puts a back-tick before every value. One cell alone may be text that begins with it.
void RemoveBackTicks(Cells* cells) {
  if (cells->size() < 2 || !cells->front().starts_with('`') ||
      !std::ranges::all_of(*cells, [](const std::string& cell) { return cell.empty() || cell[0] == '`'; }))
    return;
  for (std::string& cell : *cells) cell.erase(0, 1);
}

class RecordCutter {
 public:
  RecordCutter(const Spool& text, char delimiter) : lines_(text), delimiter_(1, delimiter) {}

  /// False at the end, and where `status` is not OK. Empty lines are none.
  bool Next(Record* record) {
    do {
      if (!NextLine()) return false;
    } while (rest_.empty());
    record->line = line_;
    record->cells.clear();
    do {
      std::string cell = NextCell();
      Unwrap(&cell);
      // Spreadsheets fill up with separators.
      if (!cell.empty() || record->cells.size() < kColumnsMax) record->cells.push_back(std::move(cell));
    } while (status_.ok() && record->cells.size() <= kColumnsMax && Take(&rest_, delimiter_));
    RemoveBackTicks(&record->cells);
    record->unended = unended_;
    return status_.ok();
  }
  const absl::Status& status() const { return status_; }

 private:
  bool NextLine() {
    const uint64_t offset = lines_.offset();
    const std::optional<std::string_view> line = lines_.NextLine();
    rest_ = line.value_or("");
    ++line_;
    unended_ = lines_.offset() == offset + rest_.size();
    if (rest_.size() > kRecordBytesMax)
      status_ = Unreadable("line ", line_, ": more than ", kRecordBytesMax, " bytes in a row");
    return line.has_value() && status_.ok();
  }

  std::string NextCell() {
    if (delimiter_ != " ") TakeAll(&rest_, " ");
    if (!Take(&rest_, "\"")) return std::string(TakeBytes(&rest_, rest_.find(delimiter_)));
    const uint64_t opened = line_;
    std::string cell;
    while (true) {
      cell += TakeBytes(&rest_, rest_.find('"'));
      if (Take(&rest_, "\"\"")) {
        cell += '"';
      } else if (Take(&rest_, "\"")) {
        break;
      } else if (cell.size() <= kFieldBytesMax && NextLine()) {
        cell += '\n';
        if (Bug("files.line_in_quotes_twice")) ++line_;
      } else {
        status_.Update(Unreadable("line ", opened,
                                  ": a quote is not closed within 64 KiB or before the end of the file"));
        return "";
      }
    }
    const std::string_view behind = TakeBytes(&rest_, rest_.find(delimiter_));
    if (Trim(behind).empty()) return cell;
    if (opened != line_)
      status_ = Unreadable("line ", opened,
                           ": a quote opens here, but closes in the middle of a field on line ", line_);
    return Cat("\"", cell, "\"", behind);
  }

  SpoolReader lines_;
  std::string delimiter_;
  std::string_view rest_;
  uint64_t line_ = 0;
  bool unended_ = false;
  absl::Status status_;
};

std::string NameOf(char delimiter) {
  return delimiter == '\t' ? "tab" : delimiter == ' ' ? "space" : std::string(1, delimiter);
}

/// Whether a header is found with it, and how many records have one number of fields.
std::pair<bool, size_t> Fit(const Spool& head, char delimiter, IsHeader is_header) {
  std::pair<bool, size_t> fit;
  std::map<size_t, size_t> by_width;
  RecordCutter cutter(head, delimiter);
  Record record;
  for (size_t i = 0; i < kRecordsTried && cutter.Next(&record); ++i) {
    if (!fit.first && is_header(record.cells)) {
      if (record.cells.size() == 1) return {true, 0};
      fit.first = true;
    }
    if (record.cells.size() > 1) fit.second = std::max(fit.second, ++by_width[record.cells.size()]);
  }
  return fit;
}

absl::StatusOr<char> FindDelimiter(const Spool& text, std::string_view told, IsHeader is_header) {
  const Spool head(text.Read(0, kRecordBytesMax));
  std::optional<char> requested;
  if (!told.empty()) requested = told == "tab" ? '\t' : told == "space" ? ' ' : told.front();
  if (requested.has_value() && Fit(head, *requested, is_header).first) return *requested;
  std::vector<std::pair<std::pair<bool, size_t>, char>> fits;
  for (char delimiter : {',', ';', '\t', '|'}) fits.emplace_back(Fit(head, delimiter, is_header), delimiter);
  std::ranges::sort(fits, std::greater(),
                    [](const auto& fit) { return std::tuple(fit.first, fit.second == ',', fit.second); });
  const auto& [best, delimiter] = fits.front();
  // A file that was saved again with another one proves that by its header.
  if (requested.has_value() && !best.first) return *requested;
  if (best.second > 0 && best == fits[1].first)
    return AskFor("delimiter", "the delimiter could be ", Quoted(NameOf(delimiter)), " or ",
                  Quoted(NameOf(fits[1].second)), ": add --delimiter");
  return delimiter;
}

}  // namespace

absl::Status ReadDelimited(const Spool& text, std::string_view told, IsHeader is_header, Table* table) {
  const std::string head = absl::AsciiStrToLower(text.Read(0, 6));
  std::string_view named = head;
  Take(&named, "\"");
  const bool names_it = Take(&named, "sep=") && named.find_first_of(",;\t|:^~") == 0;
  const absl::StatusOr<char> delimiter = names_it ? named.front() : FindDelimiter(text, told, is_header);
  if (!delimiter.ok()) return delimiter.status();
  table->format = *delimiter == '\t' ? "TSV" : "CSV";
  table->delimiter = NameOf(*delimiter);
  RecordCutter cutter(text, *delimiter);
  Record record;
  if (names_it) cutter.Next(&record);
  while (cutter.Next(&record)) {
    if (absl::Status added = table->Add(record); !added.ok()) return added;
  }
  return cutter.status();
}

}  // namespace paxledger::files
